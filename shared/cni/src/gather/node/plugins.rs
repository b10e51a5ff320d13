//! Asks the CNI plugins of a node for their versions. Container runtimes do the same.

use std::{collections::BTreeMap, time::Duration};

use serde::Deserialize;
use upkeep::ssh::{Host, HostError, Script, sections};

use crate::facts::PluginVersion;

/// Runs CNI plugins with `CNI_COMMAND=VERSION`. It changes nothing.
const PLUGINS: Script = Script::on_node(include_str!("plugins.sh")).reading();

/// The machines of ELF files, their names in Kubernetes, and the beginnings of `uname -m` of kernels that run them.
const MACHINES: [(&str, &str, &[&str]); 7] = [
    ("0300", "386", &["i", "x86_64"]),
    ("1500", "ppc64le", &["ppc64le"]),
    ("0016", "s390x", &["s390x"]),
    ("2800", "arm", &["arm", "aarch64"]),
    ("3e00", "amd64", &["x86_64"]),
    ("b700", "arm64", &["aarch64"]),
    ("f300", "riscv64", &["riscv64"]),
];
/// What shells report if a signal ends a damaged program: 128 and the number of the signal.
const CRASHES: [i32; 5] = [132, 134, 135, 136, 139];
/// What `timeout` reports.
const TIMED_OUT: [i32; 2] = [124, 143];
/// Why a connection can fail.
const FAILURES: [&str; 4] = [
    "Connection refused",
    "Connection timed out",
    "No route to host",
    "Network is unreachable",
];

/// What a node returned.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Answers {
    /// By the path of the plugin.
    pub versions: BTreeMap<String, PluginVersion>,
    /// Why the node cannot connect to the server.
    pub no_connection: Option<String>,
    /// Whether it has connected. If the test could not run, neither field is set.
    pub connects: bool,
}

/// Asks the plugins with these paths. If there is a server (address and port), also tests a connection to it.
pub async fn ask(
    host: &Host,
    paths: impl IntoIterator<Item = String>,
    server: Option<&(String, i32)>,
    limit: Duration,
) -> Result<Answers, HostError> {
    let paths = paths.into_iter().map(|path| format!("plugin {path}\n"));
    let server = server.map(|(address, port)| format!("server {address} {port}\n"));
    let input: String = paths.chain(server).collect();
    if input.is_empty() {
        return Ok(Answers::default());
    }
    let output = host.succeed(PLUGINS, input.as_bytes(), limit).await?;
    Ok(parse(&output))
}

fn parse(output: &[u8]) -> Answers {
    let mut answers = Answers::default();
    let mut kernel = String::new();
    for section in sections(output) {
        let text = String::from_utf8_lossy(section.content);
        match section.kind.as_str() {
            "machine" => kernel = text.into_owned(),
            "server" => (answers.no_connection, answers.connects) = (no_connection(&text), ended(&text).1 == Some(0)),
            "end" => {}
            kind => add(answers.versions.entry(section.name).or_default(), kind, &text, &kernel),
        }
    }
    answers
}

/// Adds what the script printed about a plugin.
fn add(version: &mut PluginVersion, kind: &str, text: &str, kernel: &str) {
    let (said, code) = ended(text);
    match kind {
        "format" => version.error = wrong_format(text, kernel),
        "version" if code == Some(0) => version.supported = supported(said),
        "version" => version.error = failure(said, code),
        "own" if code == Some(0) => version.own = own(said),
        _ => {}
    }
}

/// The output of a program, and its exit code in the last line.
fn ended(text: &str) -> (&str, Option<i32>) {
    let (said, code) = text.rsplit_once('\n').unwrap_or((text, ""));
    (said.trim(), code.parse().ok())
}

/// Why the kernel cannot run a program.
fn wrong_format(format: &str, kernel: &str) -> Option<String> {
    // A script, or a node without `od`.
    if format.is_empty() || format.starts_with("2321") {
        return None;
    }
    let machine = format.strip_prefix("7f454c46").and_then(|rest| rest.get(4..8));
    let Some(machine) = machine else {
        return Some("the file is damaged".to_owned());
    };
    let (_, name, kernels) = MACHINES.iter().find(|(known, ..)| *known == machine)?;
    let can_run = kernel.is_empty() || kernels.iter().any(|known| kernel.starts_with(known));
    (!can_run).then(|| format!("it is a program for {name}, but the node has {kernel}"))
}

/// The versions of the CNI specification, from the first JSON in the output.
fn supported(said: &str) -> Vec<String> {
    #[derive(Deserialize)]
    #[serde(rename_all = "camelCase")]
    struct Answer {
        supported_versions: Vec<String>,
    }
    let json = said.find('{').map_or("", |start| &said[start..]);
    let mut answers = serde_json::Deserializer::from_str(json).into_iter::<Answer>();
    let first = answers.next().and_then(Result::ok);
    first.map(|answer| answer.supported_versions).unwrap_or_default()
}

/// The version of the plugin itself. Most print the same JSON again.
fn own(said: &str) -> Option<String> {
    let line = said.lines().next()?;
    (!line.contains('{')).then(|| line.to_owned())
}

/// Why a program did not start, or did not work at all. Other errors can have many reasons.
fn failure(said: &str, code: Option<i32>) -> Option<String> {
    match code? {
        // `timeout: failed to run command '/opt/cni/bin/calico': No such file or directory`
        126 | 127 => said.rsplit(": ").next().map(str::to_owned),
        code if CRASHES.contains(&code) => Some(format!("it crashes with signal {}", code - 128)),
        _ => None,
    }
}

/// Why the connection to the server failed.
fn no_connection(text: &str) -> Option<String> {
    let (said, code) = ended(text);
    let failure = match code? {
        0 => None,
        // A busy node can need that time to start bash.
        code if TIMED_OUT.contains(&code) => said.contains("connecting").then_some("no response in 5 seconds"),
        _ => FAILURES.into_iter().find(|failure| said.contains(failure)),
    };
    failure.map(str::to_owned)
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::unwrap_used)]
mod tests;
