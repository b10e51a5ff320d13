//! An image that the node lacks, and cannot pull.

use upkeep::hint::{Hints, run};

use super::super::Cause;
use crate::{
    health::{
        Reading,
        case::Case,
        settings::Setting,
        steps::{by_reference, replace},
    },
    images::{Images, means},
};

fn has(images: &Images, reference: &str) -> bool {
    let mut names = images
        .all
        .iter()
        .flat_map(|image| image.tags.iter().chain(&image.digests));
    names.any(|name| means(reference, name))
}

/// `pause`, for `example.com/library/pause:3.9`.
fn short_name(reference: &str) -> &str {
    let last: &str = reference.rsplit('/').next().unwrap_or_default();
    last.split([':', '@']).next().unwrap_or_default()
}

/// Nothing if no node has a substitute: then the rest of the error says why the pull fails.
pub fn missing(case: &Case<'_>, reference: &str) -> Option<Cause> {
    let node: &Reading = case.node;
    let images: Images = node.images().filter(|images| !has(images, reference))?;
    let is_pause: bool = short_name(reference) == "pause";
    let mut owners = [case.component]
        .into_iter()
        .chain(node.runtimes())
        .map(|component| case.about(component));
    let named: Option<(Setting, Case<'_>)> = owners.find_map(|owner| {
        let setting: Setting = owner
            .settings
            .iter()
            .rfind(|setting| setting.value == reference)?
            .clone();
        Some((setting, owner))
    });
    // Any release of the pause image works.
    let other_pause = |(setting, owner): &(Setting, Case<'_>)| {
        let mut tags = images.all.iter().flat_map(|image| &image.tags);
        let other: &String = tags.find(|tag| is_pause && short_name(tag) == "pause")?;
        Some(replace(owner, setting, reference, other).prefixed(format!("the node has {other}; to use it")))
    };
    let hint: Hints = from_peer(case, reference)
        .or_else(|| named.as_ref().and_then(other_pause))
        .or_else(|| named.as_ref().and_then(|(setting, owner)| by_reference(owner, setting)))?;
    let text: String = format!("the node lacks the image {reference}, and cannot pull it");
    let cause: Cause = match is_pause {
        true => Cause::new("pause-image", text, hint),
        false => Cause::new("missing-image", text, hint),
    };
    Some(named.iter().fold(cause, |cause, (setting, _)| cause.at(setting)))
}

fn from_peer(case: &Case<'_>, reference: &str) -> Option<Hints> {
    let runtime: &str = case.node.runtimes().last()?.name();
    let is_holder = |peer: &&Reading| {
        peer.runtimes()
            .last()
            .is_some_and(|component| component.name() == runtime)
            && peer.images().is_some_and(|images| has(&images, reference))
    };
    let peer: &Reading = case.others.iter().find(is_holder)?;
    let (save, load): (String, String) = match runtime {
        "containerd" => (ctr_images(peer, "export"), ctr_images(case.node, "import")),
        "crio" => ("podman save".to_owned(), "podman load".to_owned()),
        _ => ("docker save".to_owned(), "docker load".to_owned()),
    };
    Some(run(
        format!("to copy it from node {}, on this machine", peer.name),
        format!("{}{save} {reference} | {}{load}", peer.login, case.node.login),
    ))
}

/// Without `--local`, ctr 2 can exit before the end of the archive is in the pipe. Release 1.6 lacks that flag.
fn ctr_images(node: &Reading, verb: &str) -> String {
    match node.containerd_major() {
        Some(2..) => format!("ctr -n k8s.io images {verb} --local -"),
        _ => format!("ctr -n k8s.io images {verb} -"),
    }
}
