//! The flags of this run for a command that its output proposes.

use upkeep::ui::given_flags;

use super::Cli;

impl Cli {
    /// The flags with which another command reads this node in the same way.
    pub fn flags_for(&self, node: &str) -> Vec<String> {
        let mut flags = vec![format!("--node={node}")];
        flags.extend(self.access(|name| name == node));
        flags
    }

    /// The flags with which another command reads all nodes in the same way.
    pub fn flags(&self) -> Vec<String> {
        self.access(|_| true)
    }

    /// The flags for access to some nodes. [`upkeep::ui::command`] adds those for the cluster.
    fn access(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
        let mut flags = given_flags(&["catalogue"]);
        flags.extend(self.ssh.flags(is_wanted));
        // These commands are removals, which need SSH.
        flags.extend(self.via.is_pod().then(|| "--sudo".to_owned()));
        flags
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::*;

    #[test]
    fn what_was_given_is_given_again() {
        let node = "--node=cp1";
        let access = [
            "--ssh-identity=my key",
            "--ssh-user=admin",
            "--ssh-port=2222",
            "--ssh-option=ProxyJump=bastion",
            "--ssh-option=ConnectTimeout=3",
            "--ssh-host=cp1=10.0.0.1",
            "--sudo",
        ];
        let others = [
            "x",
            "calico",
            "--rescue",
            "--yes",
            "--node=cp1,cp2",
            "--ssh-host=cp2=10.0.0.2",
        ];
        let cli = Cli::parse_from(others.iter().chain(&access));
        assert_eq!(cli.flags_for("cp1"), [&[node][..], &access[..]].concat());
        assert_eq!(Cli::parse_from(["x", "calico"]).flags_for("cp1"), [node]);
        let (others, all): (Vec<String>, Vec<String>) = cli.flags().into_iter().partition(|flag| flag.contains("cp2"));
        assert_eq!(others, ["--ssh-host=cp2=10.0.0.2"]);
        assert_eq!(all, access);
    }
}
