//! What differs from a working node or from kubeadm's configuration, and what has changed. A lead is no cause.

use std::{cmp::Reverse, time::Duration};

use upkeep::{installer::Bundle, ui::human_duration};

use super::{
    Link, Reading,
    case::Case,
    parts::{API_SERVER, CA, CONFIG, CONTROLLERS, ETCD, Part},
    settings::{HIDDEN, Setting, is_slip, parse},
    stored::{Stored, needed_resolver},
    system::authority,
};

/// In seconds: kubeadm writes all its files within this time.
const SETUP: i64 = 30;
/// Beginnings of keys whose values belong to one node.
const OWN: [&str; 8] = [
    "cluster-init",
    "node-label",
    "node-name",
    "--initial-cluster",
    "--provider-id",
    "providerID",
    "--node-labels",
    "Description",
];
/// Without an apostrophe: in a hint, single quotes mark the command.
const DEFAULTS: &str = "the default of kubeadm";

/// At least one of the two settings exists.
#[derive(Debug, Clone)]
pub struct Difference {
    pub(super) file: String,
    /// What the file has.
    pub own: Option<Setting>,
    /// What the reference has.
    pub usual: Option<Setting>,
    /// `node w2`.
    pub source: String,
}

impl Difference {
    pub(super) fn is_slip(&self) -> bool {
        self.own
            .iter()
            .zip(&self.usual)
            .any(|(own, usual)| is_slip(&own.text, &usual.text))
    }

    /// Both settings, as a sentence.
    pub fn text(&self) -> String {
        let Self { file, source, .. } = self;
        match (&self.own, &self.usual) {
            (Some(own), Some(usual)) => format!("{own}; {source} has {:.120}", usual.text),
            (Some(own), None) => format!("{own}; {source} lacks that"),
            (None, usual) => format!(
                "{file} lacks {:.120}; {source} has it",
                usual.as_ref().map_or("", |usual| &usual.text)
            ),
        }
    }
}

/// Where a file is compared with, and the content there as this node would have it.
fn reference(case: &Case<'_>, file: &str) -> Option<(String, String)> {
    let own: &Reading = case.own;
    if let Some(peer) = case.peer() {
        let translate = |line: &str| {
            // All nodes can use the API server on that one.
            if line.contains("server: ") && !case.part.is_pod() {
                return line.to_owned();
            }
            translated(line, peer, own)
        };
        let lines: Vec<String> = peer.file(file)?.lines().map(translate).collect();
        return Some((format!("node {}", peer.node), lines.join("\n")));
    }
    if file == CONFIG {
        return Stored::read(own).map(|stored| (format!("the ConfigMap {}", stored.name), stored.on_node()));
    }
    (file == case.part.manifest()).then_some(())?;
    let text: &str = own.ask("default", &format!("{} {}", case.part.name(), own.main_address()))?;
    (!text.is_empty()).then(|| (DEFAULTS.to_owned(), text.to_owned()))
}

/// A text of one node, with the name and the address of another.
pub(super) fn translated(text: &str, from: &Reading, to: &Reading) -> String {
    replace_word(
        &replace_word(text, &from.main_address(), &to.main_address()),
        &from.node,
        &to.node,
    )
}

fn replace_word(text: &str, old: &str, new: &str) -> String {
    let is_separator = |c: char| !c.is_alphanumeric() && !"-.".contains(c);
    let words = text
        .split_inclusive(is_separator)
        .map(|word| match word.trim_end_matches(is_separator) == old {
            true => word.replacen(old, new, 1),
            false => word.to_owned(),
        });
    words.collect()
}

pub(super) fn differences(case: &Case<'_>) -> Vec<Difference> {
    // Each member is unhealthy while etcd has no quorum.
    if case.symptom.link == Link::Etcd && case.symptom.part == case.own.holder(ETCD) && !case.is_down() {
        return Vec::new();
    }
    let mut files: Vec<String> = case.own.files(case.part);
    files.extend(
        case.peer()
            .into_iter()
            .flat_map(|peer| peer.files(case.part))
            .filter(|file| !case.own.has(file)),
    );
    files.sort();
    files.dedup();
    let mut all: Vec<Difference> = Vec::new();
    for file in files {
        let (Some(content), Some((source, usual))) = (case.own.file(&file), reference(case, &file)) else {
            continue;
        };
        let mut found: Vec<Difference> = compare(&file, content, &usual, &source);
        // kubeadm init and join name the entries of a kubeconfig differently, and a site chooses its networks and images.
        let is_kubeconfig: bool = case.own.kubeconfig(case.part).as_ref() == Some(&file);
        let is_choice = |own: &Setting| {
            ["cidr", "range", "cluster-name", "allocate-node"]
                .iter()
                .any(|part| own.key.contains(part))
        };
        found.retain(|one| match &one.own {
            Some(own) if is_kubeconfig && is_own_api_server(case.own, own) => false,
            own if is_kubeconfig => one.is_slip() || own.as_ref().is_some_and(|own| own.key == "server"),
            _ if fits_resolver(case.own, one) || is_of_first_server(case, one) => false,
            Some(own) if source == DEFAULTS => !is_choice(own) && (own.key != "image" || one.is_slip()),
            // kubeadm fills it in on each node.
            Some(own) if own.key == "containerRuntimeEndpoint" => case.peer().is_some(),
            _ => true,
        });
        all.extend(found);
    }
    // The deletion of a file changes its folder. A file that only the other node has ever had does not.
    let changed = |file: &str| {
        case.own
            .changed(file)
            .or_else(|| case.own.changed(file.rsplit_once('/')?.0))
    };
    all.sort_by_cached_key(|one| Reverse((changed(&one.file).unwrap_or(i64::MAX), one.is_slip(), one.own.is_some())));
    all
}

/// kubeadm can give the kubelet of a control plane node the API server there, while workers use a load balancer.
fn is_own_api_server(own: &Reading, setting: &Setting) -> bool {
    let flag = |key: &str| Some(own.setting(API_SERVER, key)?.value);
    let served = || Some((flag("--advertise-address")?, flag("--secure-port")?.parse().ok()?));
    setting.key == "server" && authority(&setting.value).is_some_and(|server| Some(server) == served())
}

/// The first server of a bundle joins no other one.
fn is_of_first_server(case: &Case<'_>, difference: &Difference) -> bool {
    let settings: Vec<&Setting> = difference.own.iter().chain(&difference.usual).collect();
    case.own.has_embedded_etcd() && matches!(settings[..], [only] if only.key == "server")
}

/// Whether only `resolvConf` differs, and the node has the one that it needs. Nodes can have different resolvers.
fn fits_resolver(own: &Reading, difference: &Difference) -> bool {
    let is_resolver: bool = difference
        .own
        .iter()
        .chain(&difference.usual)
        .all(|setting| setting.key == "resolvConf");
    is_resolver && difference.own.as_ref().map(|setting| setting.value.as_str()) == needed_resolver(own)
}

/// The settings in which a file differs from a reference. `source` names that.
pub fn compare(file: &str, content: &str, reference: &str, source: &str) -> Vec<Difference> {
    let [mut own, mut usual] = [content, reference].map(|text| {
        let mut settings: Vec<Setting> = parse(file, text);
        settings.retain(|one| {
            one.value.len() < 200 && one.value != HIDDEN && !OWN.iter().any(|key| one.key.starts_with(key))
        });
        settings
    });
    let mut take = |own: &Setting, fits: fn(&Setting, &Setting) -> bool| {
        let fitting = usual.iter().enumerate().filter(|(_, other)| fits(own, other));
        let (at, _) = fitting.min_by_key(|(_, other)| other.line.abs_diff(own.line))?;
        Some(usual.remove(at))
    };
    own.retain(|one| take(one, |a, b| a.key == b.key && a.value == b.value).is_none());
    let mut pairs: Vec<(Option<Setting>, Option<Setting>)> = Vec::new();
    for one in own {
        let other = take(&one, |a, b| is_slip(&a.text, &b.text)).or_else(|| take(&one, |a, b| a.key == b.key));
        pairs.push((Some(one), other));
    }
    pairs.extend(
        usual
            .into_iter()
            .filter(|one| !one.value.is_empty())
            .map(|one| (None, Some(one))),
    );
    let difference = |(own, usual): (Option<Setting>, Option<Setting>)| Difference {
        file: file.to_owned(),
        own,
        usual,
        source: source.to_owned(),
    };
    pairs.into_iter().map(difference).collect()
}

/// When a file or the program of a part has last changed, and which one. What kubeadm has written does not count.
fn latest_file(own: &Reading, part: Part) -> Option<(i64, String)> {
    let program: Option<String> = own.setting(part, "ExecStart").map(|start| start.value);
    let files = own.files(part).into_iter().chain(program);
    let (time, file) = files.filter_map(|file| Some((own.changed(&file)?, file))).max()?;
    let first: &str = own.bundled().map_or(CA, |_| Bundle::NODE_PASSWORD);
    (time > own.changed(first)? + SETUP).then_some((time, file))
}

/// A wrong setting of the kubelet or the runtime can first show in another part, and one of the API server in its clients.
pub(super) fn changed_last(case: &Case<'_>) -> Part {
    let own: &Reading = case.own;
    // A node that lacks only its pod network has working servers.
    let is_of_client: bool = case.symptom.link > Link::Etcd && case.symptom.link != Link::PodNetwork;
    let servers = own
        .static_pods()
        .into_iter()
        .filter(|part| !CONTROLLERS.contains(part) && is_of_client);
    let parts = own
        .runtimes()
        .into_iter()
        .chain([own.kubelet()])
        .chain(servers)
        .chain([case.part]);
    parts.max_by_key(|part| latest_file(own, *part)).unwrap_or(case.part)
}

pub(super) fn latest_change(case: &Case<'_>) -> Option<String> {
    let (time, file) = latest_file(case.own, case.part)?;
    let age = Duration::from_secs(case.own.now().abs_diff(time));
    Some(format!("{file} has changed {} ago", human_duration(age)))
}

pub(super) fn other_version(case: &Case<'_>) -> Option<String> {
    let Part::Unit(name) = case.part else { return None };
    let peer: &Reading = case.peer()?;
    let [own, usual] = [case.own, peer].map(|node| {
        let program: &str = Bundle::of_unit(name).map_or(name, |bundle| bundle.program);
        let mut words = node.ask("version", program)?.split([' ', ',', '\n']);
        words.find(|word| word.trim_start_matches('v').starts_with(|c: char| c.is_ascii_digit()))
    });
    let (own, usual) = own.zip(usual).filter(|(own, usual)| own != usual)?;
    Some(format!(
        "{} has version {own}; node {} has {usual}",
        case.part, peer.node
    ))
}
