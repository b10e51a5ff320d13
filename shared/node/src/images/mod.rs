//! The container images of a node: which ones stay, and why. `images.sh` reads and removes them.

mod parse;

use std::collections::BTreeSet;

use serde::Serialize;
use wildmatch::WildMatch;

pub use self::parse::parse;
use upkeep::ui::{human_bytes, plural};

/// The container images of a node.
#[derive(Debug, Clone, Default)]
pub struct Images {
    /// All that its runtime lists.
    pub all: Vec<Image>,
    /// The names and IDs in its pods and containers.
    pub used: Vec<String>,
    /// The names of the pause image in the settings of the runtime and the kubelet.
    pub pause: Vec<String>,
    /// CRI-O and Docker's containerd store give each tag a digest, also that of an image which was built or loaded.
    pub hides_origin: bool,
}

/// One image, with all its names.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct Image {
    /// Its hash.
    pub id: String,
    /// `example.com/web:1`.
    pub tags: Vec<String>,
    /// `example.com/web@sha256:...`.
    pub digests: Vec<String>,
    /// In bytes.
    pub size: u64,
    /// The runtime protects it from the kubelet.
    #[serde(skip)]
    pub is_pinned: bool,
}

/// What the user and the cluster say about the removal of images.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Pruning {
    /// `--prune-images`. Without it, no repair removes an image, because a registry may no longer have it.
    pub is_allowed: bool,
    /// `--keep-image`.
    pub patterns: Vec<String>,
    /// The images in the pod templates of the cluster: a CronJob, a scale-up or a rollback needs them later.
    pub of_workloads: BTreeSet<String>,
}

impl Pruning {
    /// The flags that give another command the same.
    pub fn flags(&self) -> Vec<String> {
        let kept = self.patterns.iter().map(|pattern| format!("--keep-image={pattern}"));
        let allowed: Option<String> = self.is_allowed.then(|| "--prune-images".to_owned());
        allowed.into_iter().chain(kept).collect()
    }
}

impl Images {
    /// No pod starts without the pause image, so nothing may be removed while it is unknown.
    pub fn protects_pause(&self, pruning: &Pruning) -> bool {
        let can_be_pause = |image: &Image| matches!(kept(image, self, pruning), Some("pause" | "keep-image"));
        !self.pause.is_empty() || self.all.iter().any(can_be_pause)
    }
}

/// `2 images of 30 MiB`. Images can share layers, and containerd reports the compressed size.
pub fn amount<'a>(images: impl IntoIterator<Item = &'a Image>) -> String {
    let sizes: Vec<u64> = images.into_iter().map(|image| image.size).collect();
    format!(
        "{} of {}",
        plural(sizes.len(), "image"),
        human_bytes(sizes.into_iter().fold(0, u64::saturating_add))
    )
}

/// Why an image stays. `None`: it may be removed.
pub fn kept(image: &Image, images: &Images, pruning: &Pruning) -> Option<&'static str> {
    let names = || {
        image
            .tags
            .iter()
            .chain(&image.digests)
            .map(String::as_str)
            .chain([image.id.as_str()])
    };
    let is_in = |list: &[String]| names().any(|name| list.iter().any(|other| means(other, name)));
    let matches = |pattern: &String| {
        names().flat_map(|name| [name, repository(name)]).any(|name| {
            [pattern.clone(), format!("*/{pattern}")]
                .iter()
                .any(|pattern| WildMatch::new(pattern).matches(name))
        })
    };
    // Only a pull gives an image the digest of a registry.
    let is_pulled = |digest: &String| !digest.starts_with("localhost/") && !last_part(digest).starts_with("import-");
    // A removal takes all names. An image from a mirror can have a tag of a registry that the node does not reach.
    let has_source = |tag: &String| image.digests.iter().any(|digest| repository(digest) == repository(tag));
    let reasons = [
        (
            "pause",
            is_in(&images.pause) || names().any(|name| last_part(name).contains("pause")),
        ),
        ("keep-image", pruning.patterns.iter().any(matches)),
        ("pinned", image.is_pinned),
        ("in-use", is_in(&images.used)),
        (
            "imported",
            !image.digests.iter().any(is_pulled)
                || !image.tags.iter().all(has_source)
                || (images.hides_origin && !image.tags.is_empty()),
        ),
        (
            "workload",
            names().any(|name| pruning.of_workloads.iter().any(|other| means(other, name))),
        ),
    ];
    reasons
        .into_iter()
        .find_map(|(reason, applies)| applies.then_some(reason))
}

/// Whether a reference can mean a name. Runtimes complete short ones in different ways, so each way counts.
pub fn means(reference: &str, name: &str) -> bool {
    if let Some((_, hash)) = reference.split_once("sha256:") {
        return !hash.is_empty() && name.ends_with(hash);
    }
    let short = reference
        .trim_start_matches("index.")
        .trim_start_matches("docker.io/")
        .trim_start_matches("library/");
    let tag = if repository(short) == short { ":latest" } else { "" };
    reference == name.trim_start_matches("sha256:") || format!("/{name}").ends_with(&format!("/{short}{tag}"))
}

/// Without the tag and the digest. A registry can have a port.
fn repository(name: &str) -> &str {
    let name = name.split('@').next().unwrap_or_default();
    name.rsplit_once(':')
        .filter(|(_, tag)| !tag.contains('/'))
        .map_or(name, |(repository, _)| repository)
}

fn last_part(name: &str) -> &str {
    repository(name).rsplit('/').next().unwrap_or_default()
}
