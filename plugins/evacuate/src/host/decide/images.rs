//! `--prune-images`: which images stay, and why.

use serde::Serialize;
use upkeep::Result;
use wildmatch::WildMatch;

use super::Case;
use crate::host::facts::{Image, Images};

#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Judged {
    #[serde(flatten)]
    pub image: Image,
    /// Nothing if it is unused.
    pub kept_because: Option<&'static str>,
    pub removed: bool,
}

impl Case<'_> {
    pub fn check_prune(&self) -> Result<()> {
        if self.scene.node.as_ref().is_none_or(|node| node.is_cordoned) {
            return Err(self
                .refusal("it is cordoned: after a drain, the images of its pods look unused")
                .hint("prune before the drain, or when its pods are back"));
        }
        self.check_distribution()?;
        self.check_runtime(self.identified()?)
    }

    /// The largest first.
    pub fn judge(&self, images: Images) -> Result<Vec<Judged>> {
        let judge = |image: &Image| Judged {
            image: image.clone(),
            kept_because: kept(image, &images, &self.options.keep_images),
            removed: false,
        };
        let mut all: Vec<Judged> = images.all.iter().map(judge).collect();
        if images.pause.is_empty()
            && !all
                .iter()
                .any(|one| matches!(one.kept_because, Some("pause" | "keep-image")))
        {
            return Err(self
                .refusal("cannot determine its pause image, without which no pod starts")
                .hint("name it with --keep-image"));
        }
        all.sort_by_key(|one| std::cmp::Reverse(one.image.size));
        Ok(all)
    }
}

fn kept(image: &Image, images: &Images, patterns: &[String]) -> Option<&'static str> {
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
        ("keep-image", patterns.iter().any(matches)),
        ("pinned", image.is_pinned),
        ("in-use", is_in(&images.used)),
        (
            "imported",
            !image.digests.iter().any(is_pulled)
                || !image.tags.iter().all(has_source)
                || (images.hides_origin && !image.tags.is_empty()),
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
