//! What changes and failures do, step by step.

use serde::Serialize;
use upkeep::{
    Exit, Result, output,
    ui::{Styles, Ui, escape},
};
use upkeep_etcd::{Id, gate::Answer, quorum::Margin, whatif::Reply};

use super::{
    Form,
    narrow::{room, tables},
};
use crate::whatif::{Played, Topology};

/// Prints the steps. The exit code is 0 if etcd accepts all of them and writes work after each.
///
/// # Errors
/// A document that cannot be written.
///
/// `status` is the command that shows the status.
pub fn steps(ui: &Ui, form: Option<Form>, topology: &Topology, played: &[Played], status: &str) -> Result<Exit> {
    let is_fine = played
        .iter()
        .all(|played| played.doubt.is_none() && played.step.is_done() && is_writable(topology, played.step.margin));
    if let Some(form) = form.and_then(Form::document) {
        let document = Document {
            kind: "EtcdWhatIf",
            version: 1,
            before: line("now", None, topology, topology.cluster.margin()),
            steps: played.iter().map(|played| stepped(topology, played)).collect(),
        };
        ui.document(&output::document(form, &document)?);
    } else {
        ui.data(&rows(ui, topology, played));
        if topology.is_read_only {
            let text: &str = "\nnow: an alarm is active, so etcd accepts no writes";
            ui.prose(
                &ui.out_styles()
                    .with_hint(text, &upkeep::hint::run("to see the fix", status)),
            );
        }
        for played in played {
            if let Some(text) = remark(topology, played) {
                ui.prose(&format!("\n{}: {}", escape(&played.title), escape(&text)));
            }
        }
    }
    Ok(if is_fine { Exit::Done } else { Exit::Failed })
}

fn is_writable(topology: &Topology, margin: Margin) -> bool {
    margin.has_quorum() && !topology.is_read_only
}

fn rows(ui: &Ui, topology: &Topology, played: &[Played]) -> String {
    let styles = ui.out_styles();
    let with_servers = !topology.stacked.is_empty();
    let mut headers = vec![
        "STEP",
        "ETCD ANSWERS",
        "VOTERS",
        "NEED",
        "RUNNING",
        "CAN LOSE",
        "WRITES",
    ];
    if with_servers {
        headers.push("API SERVERS");
    }
    let cells = |title: &str, reply: String, margin: Margin, servers: Option<(usize, usize)>| {
        let writes = match is_writable(topology, margin) {
            true => styles.good("yes"),
            false => styles.bad("no"),
        };
        let mut cells = vec![
            escape(title),
            reply,
            margin.voters.to_string(),
            margin.need.to_string(),
            margin.healthy.to_string(),
            margin.can_lose().to_string(),
            writes,
        ];
        if with_servers {
            cells.push(servers.map_or_else(|| "-".to_owned(), |(alive, all)| format!("{alive}/{all}")));
        }
        cells
    };
    let mut all = vec![cells(
        "now",
        "-".to_owned(),
        topology.cluster.margin(),
        topology.api_servers_now(),
    )];
    all.extend(played.iter().map(|played| {
        let reply = match played.step.reply {
            None => "-".to_owned(),
            Some(Reply::Etcd(_)) if played.doubt.is_some() => styles.warn("unknown"),
            Some(reply) => word(styles, reply),
        };
        cells(&played.title, reply, played.step.margin, played.api_servers)
    }));
    tables(&headers, &all, room(ui))
}

fn word(styles: &Styles, reply: Reply) -> String {
    match reply {
        Reply::Etcd(Answer::Accepts) => styles.good("accepts"),
        Reply::Etcd(Answer::Refuses(_)) => styles.warn("refuses"),
        Reply::Etcd(Answer::Unknown) => "?".to_owned(),
        Reply::Etcd(Answer::TimesOut) => styles.bad("times out"),
        Reply::SkipsMinor { .. } | Reply::NeedsDowngrade { .. } => styles.warn("unsupported"),
    }
}

/// Details that are not in the table: the error of etcd, why writes stop, and the next command.
fn remark(topology: &Topology, played: &Played) -> Option<String> {
    let step = &played.step;
    let margin = step.margin;
    let said = match step.reply {
        Some(Reply::Etcd(Answer::Refuses(refusal))) => Some(format!("etcd says \"{refusal}\"")),
        Some(Reply::Etcd(Answer::TimesOut)) => Some("the cluster has no quorum to agree on it".to_owned()),
        Some(Reply::Etcd(Answer::Unknown)) if played.doubt.is_none() => {
            Some("the leader does not report how many raft entries the learner has".to_owned())
        }
        Some(Reply::SkipsMinor { first: (major, minor) }) => Some(format!(
            "etcd cannot skip a minor release: upgrade to {major}.{minor} first"
        )),
        Some(Reply::NeedsDowngrade { to: (major, minor) }) => Some(format!(
            "the member does not start with an older release: first run 'etcdctl downgrade enable {major}.{minor}' (etcd 3.6 or later)"
        )),
        Some(Reply::Etcd(Answer::Accepts)) if step.is_fatal => Some(format!(
            "etcd accepts it, and the cluster loses its quorum: {} voters, {} needed, {} healthy. Without a quorum it cannot be undone",
            margin.voters, margin.need, margin.healthy
        )),
        None if step.is_fatal => Some("the cluster loses its quorum: writes stop".to_owned()),
        _ => None,
    };
    let via = step.via.map(|id| {
        let name = topology.name(id);
        format!("only some members accept it: send the request to {name} (--endpoints)")
    });
    let note = played.note.clone().filter(|_| step.is_done());
    let all: Vec<String> = [said, played.doubt.clone(), via, note].into_iter().flatten().collect();
    (!all.is_empty()).then(|| all.join("; "))
}

/// Prints which failures of one member, and of two, stop writes.
///
/// # Errors
/// A document that cannot be written.
pub fn pairs(ui: &Ui, form: Option<Form>, topology: &Topology) -> Result<Exit> {
    let named = |sets: &[Vec<Id>]| -> Vec<String> {
        let name = |set: &Vec<Id>| set.iter().map(|id| topology.name(*id)).collect::<Vec<_>>().join(" + ");
        sets.iter().map(name).collect()
    };
    let (singles, mut pairs) = (topology.cluster.fatal(1), topology.cluster.fatal(2));
    let (ones, twos) = (named(&singles), named(&pairs));
    let exit = if ones.is_empty() && topology.cluster.margin().has_quorum() {
        Exit::Done
    } else {
        Exit::Failed
    };
    if let Some(form) = form.and_then(Form::document) {
        let document = Pairs {
            kind: "EtcdWhatIf",
            version: 1,
            before: line("now", None, topology, topology.cluster.margin()),
            fatal_failures: &ones,
            fatal_pairs: &twos,
        };
        ui.document(&output::document(form, &document)?);
        return Ok(exit);
    }
    if !topology.cluster.margin().has_quorum() {
        ui.data("The cluster has no quorum: writes do not work now.");
        return Ok(exit);
    }
    // Pairs that contain a member whose own failure stops writes say nothing new.
    let singles = singles.concat();
    pairs.retain(|pair| pair.iter().all(|id| !singles.contains(id)));
    let pairs = named(&pairs);
    for (what, sets) in [("one member", &ones), ("two members", &pairs)] {
        let text = match sets.as_slice() {
            [] if !ones.is_empty() => continue,
            [] => format!("No failure of {what} stops writes."),
            sets => format!(
                "Writes stop when {what} fail{}: {}",
                if what.starts_with("one") { "s" } else { "" },
                escape(&sets.join(", "))
            ),
        };
        ui.prose(&text);
    }
    Ok(exit)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document {
    kind: &'static str,
    version: u8,
    before: Line,
    steps: Vec<Line>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Pairs<'a> {
    kind: &'static str,
    version: u8,
    before: Line,
    fatal_failures: &'a [String],
    fatal_pairs: &'a [String],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Line {
    step: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    etcd_answers: Option<String>,
    voters: usize,
    quorum: usize,
    running: usize,
    can_lose: usize,
    is_writable: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    api_servers: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    remark: Option<String>,
}

fn line(step: &str, etcd_answers: Option<String>, topology: &Topology, margin: Margin) -> Line {
    Line {
        step: step.to_owned(),
        etcd_answers,
        voters: margin.voters,
        quorum: margin.need,
        running: margin.healthy,
        can_lose: margin.can_lose(),
        is_writable: is_writable(topology, margin),
        api_servers: None,
        remark: None,
    }
}

fn stepped(topology: &Topology, played: &Played) -> Line {
    let answers = played.step.reply.map(|reply| match reply {
        Reply::Etcd(Answer::Accepts) => "accepts".to_owned(),
        Reply::Etcd(Answer::Refuses(refusal)) => refusal.to_string(),
        Reply::Etcd(Answer::Unknown) => "unknown".to_owned(),
        Reply::Etcd(Answer::TimesOut) => "times out".to_owned(),
        Reply::SkipsMinor { .. } | Reply::NeedsDowngrade { .. } => "unsupported".to_owned(),
    });
    Line {
        api_servers: played.api_servers.map(|(working, _)| working),
        remark: remark(topology, played),
        ..line(&played.title, answers, topology, played.step.margin)
    }
}
