//! The flags for connections by SSH.

use std::{env, path::PathBuf};

use super::address::is_address;
use crate::{
    args::{NODE, parse_bool, without_kind},
    error::Error,
};

const SUDO: &str = "KUBECTL_UPKEEP_SUDO";
const SSH_USER: &str = "KUBECTL_UPKEEP_SSH_USER";

/// The flags of all plugins that connect to nodes, to be flattened into the flags of a plugin.
#[derive(clap::Args, Debug, Clone, Default, PartialEq, Eq)]
#[command(next_help_heading = "SSH options")]
pub struct SshArgs {
    /// Log in to nodes as this user instead of the user that ssh would choose [env: KUBECTL_UPKEEP_SSH_USER]
    #[arg(long, value_name = "USER", env = if_set(SSH_USER), hide_env = true)]
    pub ssh_user: Option<String>,

    /// Connect to this port of nodes instead of the port that ssh would choose
    #[arg(long, value_name = "PORT", value_parser = clap::value_parser!(u16).range(1..))]
    pub ssh_port: Option<u16>,

    /// Log in with this private key
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    pub ssh_identity: Option<PathBuf>,

    /// Set this option of ssh_config, such as ProxyJump=bastion; can be repeated
    #[arg(long = "ssh-option", value_name = "KEY=VALUE", value_parser = parse_option)]
    pub ssh_options: Vec<String>,

    /// Connect to this address of a node instead of the address in the cluster; can be repeated
    #[arg(long = "ssh-host", value_name = "NODE=ADDRESS", value_parser = parse_host)]
    pub ssh_hosts: Vec<(String, String)>,

    /// Run commands on nodes as root, with sudo. Asks once for its password, or runs $SUDO_ASKPASS [env: KUBECTL_UPKEEP_SUDO]
    #[arg(long, env = if_set(SUDO), hide_env = true)]
    pub sudo: bool,
}

impl SshArgs {
    /// Whether the command line has one of them. The variables apply to every command, so they conflict with no flag.
    pub fn is_typed(&self) -> bool {
        let of_variables = Self {
            sudo: self.sudo && value_of(SUDO).is_some_and(|value| parse_bool(&value) == Ok(true)),
            ssh_user: value_of(SSH_USER),
            ..Self::default()
        };
        *self != of_variables && *self != Self::default()
    }

    /// Whether a command that also works without SSH should use it. A user name in the environment is not enough.
    pub fn is_wanted(&self) -> bool {
        self.sudo || self.is_typed()
    }

    /// What is wrong with the variables. clap would blame the flag, which the user has not typed.
    pub(crate) fn invalid_variable() -> Option<String> {
        let value: String = value_of(SUDO)?;
        let why: String = parse_bool(&value).err()?;
        Some(format!("invalid value {value:?} of the variable {SUDO}: {why}"))
    }

    /// The flags with which another command connects to the wanted nodes in the same way.
    pub fn flags(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
        let mut flags: Vec<String> = Vec::new();
        flags.extend(
            self.ssh_identity
                .iter()
                .map(|file| format!("--ssh-identity={}", file.display())),
        );
        flags.extend(self.ssh_user.iter().map(|user| format!("--ssh-user={user}")));
        flags.extend(self.ssh_port.iter().map(|port| format!("--ssh-port={port}")));
        flags.extend(self.ssh_options.iter().map(|option| format!("--ssh-option={option}")));
        let hosts = self.ssh_hosts.iter().filter(|(name, _)| is_wanted(name));
        flags.extend(hosts.map(|(name, address)| format!("--ssh-host={name}={address}")));
        flags.extend(self.sudo.then(|| "--sudo".to_owned()));
        flags
    }

    /// Whether `ssh` must not ask the user: `--ssh-option=BatchMode=yes`. `ssh` uses the first value.
    pub(super) fn is_batch(&self) -> bool {
        let mut options = self.ssh_options.iter().filter_map(|option| option.split_once('='));
        let mode = options.find(|(key, _)| key.eq_ignore_ascii_case("BatchMode"));
        mode.is_some_and(|(_, value)| value.trim().eq_ignore_ascii_case("yes"))
    }

    /// Fails if there is no private key at `--ssh-identity`: `ssh` would try others, and ask for a password.
    pub(super) fn check_identity(&self) -> Result<(), Error> {
        // ssh expands `~` itself.
        let is_path = |file: &&PathBuf| !file.to_string_lossy().starts_with('~');
        let Some(file) = self.ssh_identity.as_ref().filter(is_path) else {
            return Ok(());
        };
        file.metadata().map(drop).map_err(|error| {
            Error::failed(format!("cannot read the private key {}", file.display()))
                .caused_by(error)
                .hint("correct the path in --ssh-identity")
        })
    }
}

/// `None`: the variable is not set, or is empty.
fn value_of(variable: &str) -> Option<String> {
    env::var(variable).ok().filter(|value| !value.is_empty())
}

/// clap would take an empty variable for a value.
fn if_set(variable: &'static str) -> Option<&'static str> {
    value_of(variable).map(|_| variable)
}

/// An option as `ssh -o` takes it.
fn parse_option(text: &str) -> Result<String, String> {
    match text.split_once('=') {
        Some((key, _)) if !key.is_empty() && key.chars().all(|c| c.is_ascii_alphanumeric()) => Ok(text.to_owned()),
        _ => Err("must be KEY=VALUE".to_owned()),
    }
}

fn parse_host(text: &str) -> Result<(String, String), String> {
    match text.split_once('=') {
        Some((node, address)) if !node.is_empty() && is_address(address) => {
            Ok((without_kind(NODE, node).to_owned(), address.to_owned()))
        }
        Some((node, _)) if !node.is_empty() => {
            Err("ADDRESS must be an IP address, a host name or a Host of ssh_config".to_owned())
        }
        _ => Err("must be NODE=ADDRESS".to_owned()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(clap::Parser)]
    struct Plugin {
        #[command(flatten)]
        ssh: SshArgs,
    }

    fn parse(args: &[&str]) -> Result<SshArgs, clap::Error> {
        Plugin::try_parse_from(std::iter::once(&"x").chain(args)).map(|plugin| plugin.ssh)
    }

    #[test]
    fn each_flag_has_its_value() {
        let args = parse(&[
            "--ssh-user=admin",
            "--ssh-port",
            "2222",
            "--ssh-identity=key",
            "--ssh-option",
            "ProxyCommand=nc -X 5 %h %p",
            "--ssh-option=ConnectTimeout=3",
            "--ssh-host",
            "cp1=10.0.0.1",
            "--ssh-host=cp2=fe80::1%eth0",
            "--sudo",
        ]);
        let args = args.unwrap();
        assert_eq!((args.ssh_user.as_deref(), args.ssh_port), (Some("admin"), Some(2222)));
        assert_eq!(args.ssh_identity, Some(PathBuf::from("key")));
        assert_eq!(args.ssh_options, ["ProxyCommand=nc -X 5 %h %p", "ConnectTimeout=3"]);
        let hosts = [("cp1", "10.0.0.1"), ("cp2", "fe80::1%eth0")];
        assert_eq!(args.ssh_hosts, hosts.map(|(a, b)| (a.to_owned(), b.to_owned())));
        assert!(args.sudo && !parse(&[]).unwrap().sudo);
    }

    #[test]
    fn users_can_forbid_questions() {
        let is_batch = |args: &[&str]| parse(args).unwrap().is_batch();
        assert!(is_batch(&["--ssh-option=User=x", "--ssh-option=batchmode=yes"]));
        assert!(!is_batch(&["--ssh-option=BatchMode=no", "--ssh-option=BatchMode=yes"]));
        assert!(!is_batch(&[]));
    }

    #[test]
    fn the_private_key_must_exist() {
        let check = |path: &str| parse(&["--ssh-identity", path]).unwrap().check_identity();
        assert_eq!(check("Cargo.toml"), Ok(()));
        assert_eq!(check("~/key"), Ok(()));
        let error = check("/does/not/exist").unwrap_err();
        assert_eq!(error.headline(), "error: cannot read the private key /does/not/exist");
    }

    #[test]
    fn values_are_checked() {
        for bad in [
            "--ssh-port=0",
            "--ssh-port=65536",
            "--ssh-option=BatchMode",
            "--ssh-option==x",
            "--ssh-option=Match exec=x",
            "--ssh-host=cp1",
            "--ssh-host==10.0.0.1",
            "--ssh-host=cp1=",
            "--ssh-host=cp1=-oProxyCommand=x",
            "--ssh-host=cp1=$(id)",
        ] {
            assert!(parse(&[bad]).is_err(), "{bad}");
        }
    }
}
