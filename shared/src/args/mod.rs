//! The configuration flags of kubectl, with its spelling and meaning.
//!
//! These are the flags as typed. [`crate::client`] applies them to the kubeconfig.

mod dry_run;
mod duration;
mod help;
mod names;
mod typos;

pub use dry_run::DryRun;
pub use duration::{parse_duration, parse_request_timeout};
pub use help::parse_with_pages;
pub use names::{NAMESPACE, NODE, is_kind, is_label, is_subdomain, namespace_name, node_name, without_kind};
pub use typos::meant;

use std::path::PathBuf;

use clap::builder::{OsStringValueParser, TypedValueParser};
use clap::{Arg, ArgAction};
use clap_complete::engine::ArgValueCompleter;

use crate::complete;

/// The flags of every kubectl command, to be flattened into the flags of a plugin.
#[derive(clap::Args, Debug, Clone, Default)]
#[command(next_help_heading = "Cluster options")]
pub struct KubeArgs {
    /// Use only this kubeconfig file
    #[arg(long, value_name = "FILE", value_parser = path(), value_hint = clap::ValueHint::FilePath)]
    pub kubeconfig: Option<PathBuf>,

    /// Use this context of the kubeconfig instead of the current one
    #[arg(long, value_name = "NAME", add = ArgValueCompleter::new(complete::contexts))]
    pub context: Option<String>,

    /// Use this namespace instead of the namespace of the context
    #[arg(long, short = 'n', value_name = "NAME", add = ArgValueCompleter::new(complete::namespaces))]
    pub namespace: Option<String>,

    /// Use this cluster of the kubeconfig instead of the cluster of the context
    #[arg(long, value_name = "NAME", add = ArgValueCompleter::new(complete::clusters))]
    pub cluster: Option<String>,

    /// Use this user of the kubeconfig instead of the user of the context
    #[arg(long, value_name = "NAME", add = ArgValueCompleter::new(complete::users))]
    pub user: Option<String>,

    /// Connect to this API server instead of the server in the kubeconfig
    #[arg(long, short = 's', value_name = "URL")]
    pub server: Option<String>,

    /// Authenticate with this bearer token
    #[arg(long, value_name = "TOKEN")]
    pub token: Option<Secret>,

    /// Impersonate this user or service account
    #[arg(long = "as", value_name = "USER")]
    pub impersonate: Option<String>,

    /// Impersonate this UID
    #[arg(long = "as-uid", value_name = "UID")]
    pub impersonate_uid: Option<String>,

    /// Impersonate this group; can be repeated
    #[arg(long = "as-group", value_name = "GROUP")]
    pub impersonate_groups: Vec<String>,

    /// Impersonate this extra attribute; can be repeated
    #[arg(long = "as-user-extra", value_name = "KEY=VALUE", value_parser = parse_extra)]
    pub impersonate_extra: Vec<(String, String)>,

    /// Verify the certificate of the API server with this CA (PEM)
    #[arg(long, value_name = "FILE", value_parser = path(), value_hint = clap::ValueHint::FilePath)]
    pub certificate_authority: Option<PathBuf>,

    /// Authenticate with this client certificate (PEM)
    #[arg(long, value_name = "FILE", value_parser = path(), value_hint = clap::ValueHint::FilePath)]
    pub client_certificate: Option<PathBuf>,

    /// Private key of the client certificate (PEM)
    #[arg(long, value_name = "FILE", value_parser = path(), value_hint = clap::ValueHint::FilePath)]
    pub client_key: Option<PathBuf>,

    /// Do not verify the certificate of the API server. Attackers can then read and change all traffic
    #[arg(
        long, value_name = "BOOL", num_args = 0..=1, require_equals = true,
        default_missing_value = "true", value_parser = parse_bool
    )]
    pub insecure_skip_tls_verify: Option<bool>,

    /// Expect this name in the certificate of the API server instead of its host name
    #[arg(long, value_name = "NAME")]
    pub tls_server_name: Option<String>,

    /// Time limit for one request, with a unit (1s, 2m, 3h) or in seconds; 0 means no limit [default: 60s]
    #[arg(long, value_name = "TIME", value_parser = parse_request_timeout)]
    pub request_timeout: Option<std::time::Duration>,

    /// Ignored, because the plugin caches nothing
    #[arg(long, value_name = "DIR", value_parser = path(), value_hint = clap::ValueHint::DirPath)]
    pub cache_dir: Option<PathBuf>,

    /// Do not request compressed responses
    #[arg(
        long, value_name = "BOOL", num_args = 0..=1, require_equals = true,
        default_missing_value = "true", value_parser = parse_bool
    )]
    pub disable_compression: Option<bool>,

    /// Log to stderr: 6 shows requests, 8 also connections
    #[arg(
        long = "v",
        short = 'v',
        value_name = "N",
        default_value_t = 0,
        hide_default_value = true
    )]
    pub verbosity: u8,
}

/// A value that `Debug` hides, so that it appears in no log or panic message.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Secret(pub String);

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret(...)")
    }
}

impl From<String> for Secret {
    fn from(text: String) -> Self {
        Self(text)
    }
}

/// Parses the value of `--flag=true` like Go's `strconv.ParseBool`.
///
/// # Errors
/// Any other value.
pub fn parse_bool(text: &str) -> Result<bool, String> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => Err("expected true or false".to_owned()),
    }
}

/// For `mut_args`: a flag of type `bool` also takes `=true` and `=false`, as in kubectl.
pub fn switch(flag: Arg) -> Arg {
    if !matches!(flag.get_action(), ArgAction::SetTrue) {
        return flag;
    }
    let flag = match flag.get_default_values() {
        [] => flag.default_value("false"),
        _ => flag,
    };
    flag.action(ArgAction::Set)
        .value_name("BOOL")
        .value_parser(parse_bool)
        .num_args(0..=1)
        .require_equals(true)
        .default_missing_value("true")
        .hide_default_value(true)
}

/// Also accepts an empty path: kubectl takes `--kubeconfig=` for an omitted flag.
fn path() -> impl TypedValueParser<Value = PathBuf> {
    OsStringValueParser::new().map(PathBuf::from)
}

fn parse_extra(text: &str) -> Result<(String, String), String> {
    match text.split_once('=') {
        Some((key, value)) if !key.is_empty() => Ok((key.to_owned(), value.to_owned())),
        _ => Err("must be KEY=VALUE".to_owned()),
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
        kube: KubeArgs,
        node: Option<String>,
    }

    fn parse(args: &[&str]) -> KubeArgs {
        Plugin::try_parse_from(std::iter::once(&"x").chain(args)).unwrap().kube
    }

    #[test]
    fn flags_are_spelt_as_in_kubectl() {
        let args = parse(&[
            "--kubeconfig=f",
            "--context",
            "c",
            "--cluster",
            "k",
            "--user",
            "u",
            "-n",
            "ns",
            "-s",
            "https://h",
            "--token",
            "t",
            "--as",
            "a",
            "--as-uid",
            "1",
            "--as-group",
            "g",
            "--as-group",
            "h",
            "--as-user-extra",
            "k=v=w",
            "--certificate-authority",
            "ca",
            "--client-certificate",
            "cert",
            "--client-key",
            "key",
            "--tls-server-name",
            "name",
            "--request-timeout",
            "5",
            "--cache-dir",
            "d",
            "--disable-compression",
            "--insecure-skip-tls-verify",
            "-v",
            "6",
        ]);
        assert_eq!(args.impersonate_groups, ["g", "h"]);
        assert_eq!(args.impersonate_extra, [("k".to_owned(), "v=w".to_owned())]);
        assert_eq!(args.request_timeout, Some(std::time::Duration::from_secs(5)));
        assert_eq!(
            (args.insecure_skip_tls_verify, args.disable_compression),
            (Some(true), Some(true))
        );
        assert_eq!(args.verbosity, 6);
        assert_eq!(
            parse(&["--v=8", "--insecure-skip-tls-verify=false"]).insecure_skip_tls_verify,
            Some(false)
        );
    }

    #[test]
    fn a_switch_does_not_swallow_the_next_word() {
        let plugin = Plugin::try_parse_from(["x", "--insecure-skip-tls-verify", "node-1"]).unwrap();
        assert_eq!(plugin.node.as_deref(), Some("node-1"));
    }

    #[test]
    fn a_token_is_not_in_debug_output() {
        assert!(!format!("{:?}", parse(&["--token", "s3cret"])).contains("s3cret"));
    }
}
