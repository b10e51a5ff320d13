//! The switch for scripts that read the output of version 0.1.0 (docs/compatibility.md).

use super::Ui;
use crate::{Error, Result};

/// A variable and not a flag, so that the scripts need no change.
pub(super) const VARIABLE: &str = "KUBECTL_UPKEEP_OUTPUT_VERSION";

impl Ui {
    /// Whether result lines and the values in documents are those of version 1.
    pub fn is_version_1(&self) -> bool {
        self.inner.env.output_version.as_deref() == Some("1")
    }

    /// The current form of a result, or that of version 1 if the user has chosen it.
    pub fn versioned<T>(&self, current: T, version_1: T) -> T {
        if self.is_version_1() { version_1 } else { current }
    }

    pub(crate) fn check_output_version(&self) -> Result<()> {
        match self.inner.env.output_version.as_deref() {
            None | Some("1" | "2") => Ok(()),
            Some(other) => Err(Error::usage(format!("{VARIABLE} is {other:?}, but must be 1 or 2"))
                .hint("set it to 1 for the output of version 0.1.0, or unset it")),
        }
    }
}
