//! The unit of systemd that starts a member. It shows the settings while no process runs.

use crate::gather::config;

/// The output of `systemctl show`.
#[derive(Default)]
pub struct Service(pub String);

impl Service {
    fn values(&self, key: &str) -> impl Iterator<Item = &str> {
        let pairs = self.0.lines().filter_map(|line| line.split_once('='));
        // Old releases of systemd print `EnvironmentFile`.
        pairs
            .filter(move |(name, _)| name.trim_end_matches('s') == key)
            .map(|(_, value)| value)
    }

    pub fn is_loaded(&self) -> bool {
        self.values("LoadState").any(|state| state == "loaded")
    }

    /// Its files of variables.
    pub fn files(&self) -> impl Iterator<Item = &str> {
        self.values("EnvironmentFile")
            .filter_map(|value| value.split(" (").next())
    }

    /// Its command, and its variables as flags. `content` is that of a file.
    pub fn command(&self, content: impl Fn(&str) -> String) -> Vec<String> {
        let lines = self
            .values("ExecStart")
            .filter_map(|value| value.split_once("argv[]=")?.1.split(" ; ").next());
        let variables = self.values("Environment").map(|value| value.replace(' ', "\n"));
        let of_variables = variables
            .chain(self.files().map(content))
            .flat_map(|text| config::flags(&text));
        // The last value counts, and a flag wins over a variable.
        of_variables
            .chain(lines.flat_map(str::split_whitespace).map(str::to_owned))
            .collect()
    }
}
