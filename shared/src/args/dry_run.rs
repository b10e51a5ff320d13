//! `--dry-run[=none|client|server]`.

use clap::ValueEnum;

use crate::ui::Ui;

/// How much a run may do.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
pub enum DryRun {
    /// Change the cluster.
    #[default]
    #[value(aliases = ["false", "False", "FALSE", "f", "F", "0"])]
    None,
    /// Show what would happen.
    #[value(aliases = ["true", "True", "TRUE", "t", "T", "1"])]
    Client,
    /// Also ask the API server, by dry run.
    Server,
}

impl DryRun {
    /// The meaning of the flag, which may have no value: then it means `client`.
    pub fn of(flag: Option<Option<Self>>) -> Self {
        flag.map_or(Self::None, |value| value.unwrap_or(Self::Client))
    }

    /// Warns about a flag without a value, as kubectl does.
    pub fn warn(flag: Option<Option<Self>>, ui: &Ui) {
        if flag == Some(None) {
            ui.warning("--dry-run without a value is deprecated and means --dry-run=client");
        }
    }

    /// The value of the flag.
    pub fn name(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Client => "client",
            Self::Server => "server",
        }
    }

    /// What kubectl adds to its lines.
    pub fn suffix(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Client => " (dry run)",
            Self::Server => " (server dry run)",
        }
    }
}
