//! The script that reads a node.

use upkeep::ssh::Script;

use crate::facts::{INSTALLERS, RESTORE};

/// Prints the [machine](upkeep::machine), where `crictl` is (or else `etcdctl`) and the processes of etcd,
/// then the files and folders that the input names, one pattern in each line. For `=PATH`, it prints only that path
/// without links. It changes nothing.
///
/// It prints [`sections`](upkeep::ssh::sections()). `printf` is part of `sh`, so a key never becomes the argument of a
/// process.
///
/// Other users of the node decide nothing. Pods and users can run an etcd of their own: that of the control plane uses the
/// network of the node, and belongs to root or to the owner of its data. A link with the name `etcd` can start any program
/// of root, such as `su`, so the name of the file counts as well. Only root can read the links of such processes. A manifest
/// counts only if it and its folder belong to root or to the owner of `/etc/kubernetes`. Names with a line break would look like other sections.
pub const READ: Script = Script::on_node(concat!(
    include_str!("processes.sh"),
    include_str!("kubeconfig.sh"),
    include_str!("control_plane.sh"),
    include_str!("read.sh")
))
.reading();

/// The script returns the end of each file, up to this number of bytes.
pub const FILE: usize = 32_768;
/// A longer output is cut, in bytes. Then its last section is missing.
pub const OUTPUT: usize = 4_000_000;

/// The CA, the certificate and the key with which kubeadm itself queries etcd.
pub const CLIENT: [&str; 3] = [
    "/etc/kubernetes/pki/etcd/ca.crt",
    "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
    "/etc/kubernetes/pki/etcd/healthcheck-client.key",
];

/// The log of etcd, one file for each start.
pub const LOGS: &str = "/var/log/pods/kube-system_etcd-";

/// The settings of other installers, and the files and folders of kubeadm.
pub const PATHS: [&str; 17] = [
    INSTALLERS[0].config,
    INSTALLERS[1].config,
    INSTALLERS[2].config,
    RESTORE,
    "/etc/kubernetes/manifests/*",
    "/etc/kubernetes/pki/etcd",
    "/etc/kubernetes/pki/etcd/server.crt",
    "/etc/kubernetes/pki/*.crt",
    "/etc/kubernetes/*/",
    CLIENT[0],
    CLIENT[1],
    CLIENT[2],
    "/etc/kubernetes/pki/etcd/peer.crt",
    "/var/lib/etcd",
    "/var/lib/etcd/member/snap",
    "/var/lib/etcd/member/wal",
    "/var/log/pods/kube-system_etcd-*/etcd/*.log",
];

#[cfg(all(test, unix))]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::{
        fs,
        io::Write as _,
        os::unix::fs::{chown, symlink},
        process::{Command, Stdio},
    };

    use upkeep::ssh::sections;

    use super::*;

    fn run(input: &str) -> Vec<u8> {
        let mut sh = Command::new("sh");
        let sh = sh.env("LC_ALL", "C").args(["-c", &READ.text()]);
        let mut sh = sh.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        sh.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        let output = sh.wait_with_output().unwrap();
        assert!(output.status.success());
        output.stdout
    }

    /// Only root's own processes count, so without root this finds nothing anyway.
    #[test]
    fn a_link_to_another_program_is_not_etcd() {
        let folder = tempfile::tempdir().unwrap();
        let link = folder.path().join("etcd");
        symlink("/bin/sh", &link).unwrap();
        let mut other = Command::new(&link);
        let mut other = other
            .args(["-c", "read -r line"])
            .stdin(Stdio::piped())
            .spawn()
            .unwrap();
        let output = run("");
        drop(other.stdin.take());
        other.wait().unwrap();
        let output = String::from_utf8_lossy(&output);
        assert!(!output.contains(&link.display().to_string()), "{output}");
    }

    #[test]
    fn the_script_reads_files_and_folders() {
        let folder = tempfile::tempdir().unwrap();
        let inner = folder.path().join("a $(id) 'b'");
        fs::create_dir(&inner).unwrap();
        let certificate = inner.join("ca.crt");
        fs::write(&certificate, "kind: Pod\né: 1\n").unwrap();
        // Other users cannot add manifests or sections.
        let manifest = inner.join("etcd.yaml");
        fs::write(&manifest, "kind: Pod").unwrap();
        // Fails without root, whose file it is not anyway.
        let _ = chown(&manifest, Some(1000), None);
        fs::create_dir(folder.path().join("x\nuser 1 \n0")).unwrap();
        let root = folder.path().display();
        let input = format!("{root}/*/\n{root}/missing\n{root}/*/etcd.yaml\n{root}/*/ca.crt\n");
        let output = run(&input);
        let all = sections(&output);
        let kinds: Vec<&str> = all.iter().map(|section| section.kind.as_str()).collect();
        let kinds: Vec<&str> = kinds
            .into_iter()
            .skip_while(|kind| *kind != "client")
            .filter(|kind| !["process", "environment", "installer", "service"].contains(kind))
            .collect();
        assert_eq!(kinds, ["client", "folder", "disk", "file", "clock"]);
        let file = all.iter().find(|section| section.kind == "file").unwrap();
        assert_eq!(file.content, "kind: Pod\né: 1".as_bytes());
        assert!(file.name.ends_with(&certificate.display().to_string()), "{}", file.name);
    }
}
