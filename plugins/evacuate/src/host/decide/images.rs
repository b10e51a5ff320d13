//! `--prune-images`: which images stay, and why.

use serde::Serialize;
use upkeep::Result;
use upkeep_node::images::{Image, Images, Pruning, kept};

use super::Case;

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
    pub fn judge(&self, images: Images, pruning: &Pruning) -> Result<Vec<Judged>> {
        let judge = |image: &Image| Judged {
            image: image.clone(),
            kept_because: kept(image, &images, pruning),
            removed: false,
        };
        let mut all: Vec<Judged> = images.all.iter().map(judge).collect();
        if !images.protects_pause(pruning) {
            return Err(self
                .refusal("cannot determine its pause image, without which no pod starts")
                .hint("name it with --keep-image"));
        }
        all.sort_by_key(|one| std::cmp::Reverse(one.image.size));
        Ok(all)
    }
}
