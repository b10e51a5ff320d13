//! Saves what users may need to restore a node by hand.

use std::{collections::BTreeSet, io, time::Duration};

use flate2::{Compression, write::GzEncoder};
use upkeep::ssh::{Host, HostError, Script};

use crate::{
    facts::{Backend, Family, Local, Table},
    gather::node::write_rules,
};

const STATE: Script = Script::on_node(include_str!("backup.sh"));

/// The input has a path in each line. Without its option, GNU tar changes names with a backslash. busybox has neither this
/// option nor another for lists of files. Without the second test of `find`, a name with a line break could be an option.
const FILES: Script = Script::new(FILES_TEXT);
const FILES_TEXT: &str = r#"set -f
IFS='
'
set -- $(while read -r path; do find "$path" -xdev ! -path "*$IFS*" \( -type f -size -1024k -o -type l \) 2>/dev/null; done)
test $# -gt 0 || exit 0
option=--no-unquote
tar $option -cf /dev/null /dev/null 2>/dev/null || option=
tar $option -czf - -- "$@"
code=$?
# GNU tar: a file has changed meanwhile.
test $code = 0 || test "$option $code" = '--no-unquote 1'"#;

/// Logs can be large, and nobody needs them to restore a node.
const LOGS: &str = "/var/log/";

/// What a node had before it was changed.
#[derive(Debug)]
pub struct NodeBackup {
    /// Rules, sets, addresses and routes as text, compressed with gzip.
    pub state: Vec<u8>,
    /// Configurations and other small files, as `tar.gz`. Files of 1 MiB and more are missing: those are programs, which
    /// come back when the CNI is installed again. Empty if there are none.
    pub files: Vec<u8>,
}

/// Reads the state of the network, and these files and folders. `limit` is for each of both. The rules come from `output`,
/// of which `local` was made: to read them again would take longer than all else.
///
/// # Errors
/// As [`Host::succeed`]. [`HostError::TooLarge`] if one of both has more than 16 MB.
pub async fn backup(
    host: &Host,
    (local, output): (&Local, &[u8]),
    paths: &[String],
    limit: Duration,
) -> Result<NodeBackup, HostError> {
    let paths = paths.iter().filter(|path| !path.starts_with(LOGS));
    let paths: String = paths.flat_map(|path| [path.as_str(), "\n"]).collect();
    let tables: String = hidden_tables(local);
    let state = host.succeed(STATE, tables.as_bytes(), limit);
    let files = async {
        match paths.is_empty() {
            true => Ok(Vec::new()),
            false => host.succeed(FILES, paths.as_bytes(), limit).await,
        }
    };
    let (rest, files) = tokio::try_join!(state, files)?;
    // gzip reads several compressed texts as one.
    let state = [rules(output).unwrap_or_default(), rest].concat();
    Ok(NodeBackup { state, files })
}

/// A line for each table of nftables that iptables does not show completely. nft would need seconds for the others.
fn hidden_tables(local: &Local) -> String {
    let is_hidden =
        |table: &&Table| table.id.backend == Backend::Nft && (table.is_incompatible || table.hidden.is_some());
    let of_iptables = local
        .tables
        .iter()
        .filter(is_hidden)
        .map(|table| match table.id.family {
            Family::V4 => format!("ip {}", table.id.name),
            Family::V6 => format!("ip6 {}", table.id.name),
        });
    let all: BTreeSet<String> = local
        .nft
        .iter()
        .map(|table| format!("{} {}", table.family, table.name))
        .chain(of_iptables)
        .collect();
    // nft would run what follows a `;` in a name.
    let is_plain = |line: &String| line.chars().all(|c| c.is_ascii_alphanumeric() || " _./-".contains(c));
    all.into_iter().filter(is_plain).map(|line| line + "\n").collect()
}

/// The rules in the output of a node, compressed with gzip. Writing to memory never fails.
fn rules(output: &[u8]) -> io::Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    write_rules(output, &mut encoder)?;
    encoder.finish()
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::{fs, os::unix::fs::symlink, process::Command};

    use super::*;
    use crate::act::node::tests::sh;

    #[test]
    fn small_files_are_saved() {
        let (folder, restored) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
        let name = r"a \x2d 'b'";
        fs::create_dir(folder.path().join("calico")).unwrap();
        fs::write(folder.path().join("calico").join(name), "token").unwrap();
        fs::write(folder.path().join("calico/program"), vec![0; 1 << 20]).unwrap();
        symlink("missing", folder.path().join("link")).unwrap();
        // Containers can choose such names.
        let option = "x\n--checkpoint=1\n--checkpoint-action=exec=touch hacked";
        fs::write(folder.path().join("calico").join(option), "").unwrap();
        let path = |name: &str| folder.path().join(name).display().to_string();
        let input = [path("calico"), path("gone"), path("link"), String::new()].join("\n");

        let output = sh("sh", FILES_TEXT, input.as_bytes());
        assert!(output.status.success(), "{output:?}");
        let archive = restored.path().join("files.tar.gz");
        fs::write(&archive, output.stdout).unwrap();
        let mut tar = Command::new("tar");
        tar.arg("-xzf").arg(&archive).arg("-C").arg(restored.path());
        assert!(tar.status().unwrap().success());
        let copy = restored.path().join(folder.path().strip_prefix("/").unwrap());
        assert_eq!(fs::read_to_string(copy.join("calico").join(name)).unwrap(), "token");
        assert!(!copy.join("calico/program").exists());
        assert_eq!(fs::read_dir(copy.join("calico")).unwrap().count(), 1);
        assert!(copy.join("link").is_symlink());
    }
}
