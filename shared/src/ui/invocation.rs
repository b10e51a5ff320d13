//! The command line of this process, in a form that can be printed and pasted.
//!
//! It is a constant of the process. So no rule has to carry it to its hints, and no hint can forget it.

use std::{path::Path, sync::OnceLock};

use clap::{Arg, ArgMatches, Command, ValueHint, parser::ValueSource};

use super::shell::line;
use crate::input::is_pipe;

/// The flags of kubectl that choose the cluster and the user.
const TARGET: [&str; 15] = [
    "context",
    "kubeconfig",
    "cluster",
    "user",
    "server",
    "token",
    "as",
    "as-uid",
    "as-group",
    "as-user-extra",
    "certificate-authority",
    "client-certificate",
    "client-key",
    "insecure-skip-tls-verify",
    "tls-server-name",
];

/// Replaces the path of a pipe. Without the flag, a pasted command would use another cluster; with this, it fails.
const FILE: &str = "FILE";

static CURRENT: OnceLock<Invocation> = OnceLock::new();

#[derive(Debug, Default)]
pub(crate) struct Invocation {
    /// `kubectl evacuate`.
    program: String,
    words: Vec<String>,
    /// `--flag` or `--flag=value`.
    flags: Vec<String>,
}

impl Invocation {
    pub fn of(command: &Command, matches: &ArgMatches) -> Self {
        let mut invocation = Self {
            program: command.get_bin_name().unwrap_or(command.get_name()).to_owned(),
            ..Self::default()
        };
        let is_typed = |arg: &&Arg| matches.value_source(arg.get_id().as_str()) == Some(ValueSource::CommandLine);
        for arg in command.get_arguments().filter(is_typed) {
            let values = matches.get_raw(arg.get_id().as_str()).into_iter().flatten();
            let values: Vec<String> = values.map(|value| value.to_string_lossy().into_owned()).collect();
            match arg.get_long() {
                None => invocation.words.extend(values),
                Some("kubeconfig") if values == [""] => {}

                Some(name) if values.is_empty() => invocation.flags.push(format!("--{name}")),
                Some(name) => invocation
                    .flags
                    .extend(values.iter().map(|value| flag(arg, name, value))),
            }
        }
        invocation
    }

    /// Makes it that of the process.
    pub fn keep(mut self) {
        let list = std::env::var_os("KUBECONFIG").unwrap_or_default();
        if self.given(&["kubeconfig"]).is_empty() && std::env::split_paths(&list).any(|path| is_pipe(&path)) {
            self.flags.push(format!("--kubeconfig={FILE}"));
        }
        CURRENT.get_or_init(|| self);
    }

    fn given(&self, names: &[&str]) -> Vec<String> {
        let each = names
            .iter()
            .flat_map(|name| self.flags.iter().filter(move |flag| name_of(flag) == *name));
        each.cloned().collect()
    }

    fn with(&self, more: &[&str]) -> String {
        let is_replaced = |flag: &str| more.iter().any(|new| name_of(new) == name_of(flag));
        let kept = self.flags.iter().filter(|flag| !is_replaced(flag));
        let flags: Vec<&str> = kept.map(String::as_str).chain(more.iter().copied()).collect();
        let words: Vec<&str> = self.words.iter().map(String::as_str).collect();
        match words.iter().any(|word| word.starts_with('-')) {
            true => line(&self.program, [flags, vec!["--"], words].concat()),
            false => line(&self.program, [words, flags].concat()),
        }
    }
}

/// These flags of the command line, as `--flag=value`, not quoted.
pub fn given_flags(names: &[&str]) -> Vec<String> {
    CURRENT.get().map(|current| current.given(names)).unwrap_or_default()
}

/// The flags of the command line that choose the cluster and the user.
pub fn target_flags() -> Vec<String> {
    given_flags(&TARGET)
}

/// The same for a program that has only `--kubeconfig` and a flag for the context, such as `helm`. Nothing if these cannot
/// name the cluster and the user of `target`.
pub fn foreign_flags(target: &[String], context: &str) -> Option<Vec<String>> {
    let translate = |flag: &String| match name_of(flag) {
        "kubeconfig" => Some(flag.clone()),
        "context" => Some(flag.replacen("--context", context, 1)),
        _ => None,
    };
    target.iter().map(translate).collect()
}

/// The whole command line with more flags, which replace those of the same name.
pub fn rerun<'a>(more: impl IntoIterator<Item = &'a str>) -> String {
    let more: Vec<&str> = more.into_iter().collect();
    match CURRENT.get() {
        Some(current) => current.with(&more),
        None => line("COMMAND", more),
    }
}

fn name_of(flag: &str) -> &str {
    flag.trim_start_matches('-').split('=').next().unwrap_or_default()
}

fn flag(arg: &Arg, name: &str, value: &str) -> String {
    let is_switch = arg.is_require_equals_set() || !arg.get_action().takes_values();
    match name {
        _ if is_switch && value == "true" => format!("--{name}"),
        "token" if !value.is_empty() => "--token=TOKEN".to_owned(),
        "password" => "--password=PASSWORD".to_owned(),
        "etcd-user" => format!("--{name}={}", value.split(':').next().unwrap_or_default()),
        "server" | "endpoints" => format!("--{name}={}", without_password(value)),
        _ if arg.get_value_hint() == ValueHint::FilePath && is_pipe(Path::new(value)) => format!("--{name}={FILE}"),
        _ => format!("--{name}={value}"),
    }
}

fn without_password(url: &str) -> String {
    let (scheme, rest) = url.split_at(url.find("://").map_or(0, |at| at + 3));
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    format!("{scheme}{}{path}", authority.rsplit('@').next().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use clap::{Args as _, arg};

    use super::*;
    use crate::args::KubeArgs;

    fn typed(line: &str) -> Invocation {
        let own = [arg!([words] ...), arg!(-y - -yes), arg!(--force <FORCE>)];
        let command = KubeArgs::augment_args(Command::new("x").bin_name("kubectl x").args(own));
        Invocation::of(&command, &command.clone().get_matches_from(line.split(' ')))
    }

    #[test]
    fn the_target_has_no_secret_and_no_pipe() {
        let run = typed(
            "x -n shop -s https://me:s3cret@h:1/a@b --token s3cret --as-group a --as-group=b --kubeconfig /dev/fd/63",
        );
        assert_eq!(
            run.given(&TARGET).join(" "),
            "--kubeconfig=FILE --server=https://h:1/a@b --token=TOKEN --as-group=a --as-group=b"
        );
    }

    #[test]
    fn a_new_flag_replaces_the_given_one() {
        let again = |line: &str| typed(line).with(&["--force=strip"]);
        assert_eq!(
            again("x ns a --force wait -y --context $x"),
            "kubectl x ns a --yes '--context=$x' --force=strip"
        );
        assert_eq!(again("x role -- --all"), "kubectl x --force=strip -- role --all");
    }

    #[test]
    fn each_flag_of_kubectl_is_repeated_or_does_not_choose_the_target() {
        let command = KubeArgs::augment_args(Command::new("x"));
        let names = command.get_arguments().filter_map(Arg::get_long);
        let others: Vec<&str> = names.filter(|name| !TARGET.contains(name)).collect();
        assert_eq!(
            others,
            ["namespace", "request-timeout", "cache-dir", "disable-compression", "v"]
        );
    }
}
