//! The commands with which k3s and RKE2 restore their etcd: one server becomes the only member, and the others join it.

use upkeep::{
    hint::{Hints, as_root, on_node, on_nodes, say},
    installer::Bundle,
    ui::quoted,
};

use super::{Cluster, cluster::Peer};

/// Where the user puts a snapshot.
const COPY: &str = "/root/restore.db";

impl Cluster {
    /// The nodes of members that SSH has not read. k3s and RKE2 do not name a member as its node.
    pub(super) fn node_names<'a>(&'a self, unread: impl Iterator<Item = &'a Peer>) -> Vec<&'a str> {
        match self.layout.distribution().is_some() && !self.unread.is_empty() {
            true => self.unread.iter().map(|(node, _)| node.as_str()).collect(),
            false => unread.map(|peer| peer.node.as_deref().unwrap_or(&peer.name)).collect(),
        }
    }

    /// `best` keeps its data, unless there is a `snapshot`.
    pub(super) fn reset_steps(&self, bundle: &Bundle, best: Option<&Peer>, snapshot: Option<&str>) -> Vec<Hints> {
        let of_member = |peer: &Peer| self.node_of(peer).map(|node| node.name.clone()).or(peer.node.clone());
        let read: Vec<String> = self.nodes.iter().map(|node| node.name.clone()).collect();
        let any = || snapshot.and(read.first().cloned());
        let first: String = best.and_then(of_member).or_else(any).unwrap_or("NODE".to_owned());
        let address: &str = self.addresses.get(&first).map_or("ADDRESS", String::as_str);
        let mut steps: Vec<Hints> =
            Vec::from_iter(snapshot.map(|file| say(format!("copy {file} to {COPY} on node {first}"))));
        steps.push(match read.is_empty() {
            true => as_root("on each server", bundle.stop),
            false => on_nodes(&read, bundle.stop),
        });
        steps.push(
            on_node(&first, reset(bundle, snapshot.is_some())).prefixed("with the flags of its unit, if it has any"),
        );
        let others: Vec<String> = read.into_iter().filter(|name| *name != first).collect();
        let join: String = join(bundle, address);
        steps.push(match others.is_empty() {
            true => as_root(
                "on each other server when it is back",
                format!("{}; {join}", bundle.stop),
            ),
            false => on_nodes(&others, &join),
        });
        let numbered = steps.into_iter().zip(1..);
        numbered
            .map(|(step, number)| step.prefixed(format!("in step {number}")))
            .collect()
    }
}

/// It refuses a reset while a setting names a server to join. With S3 in its settings, it would look for the snapshot there.
fn reset(bundle: &Bundle, has_snapshot: bool) -> String {
    let source: String = match has_snapshot {
        true => format!(" --cluster-reset-restore-path={COPY} --etcd-s3=false"),
        false => String::new(),
    };
    let (program, unit) = (Bundle::in_path(bundle.program), bundle.server_unit);
    format!("{program} server --cluster-reset{source} --server= && systemctl start {unit}")
}

/// Without its data, the server that has created the cluster would create another one. So each gets a server to join.
/// A flag overrides each file, and the installer writes `--server` into the unit, often with its value in the next line.
fn join(bundle: &Bundle, address: &str) -> String {
    let host: String = if address.contains(':') {
        format!("[{address}]")
    } else {
        quoted(address)
    };
    let (data, settings, unit, port) = (bundle.data, bundle.settings, bundle.server_unit, bundle.join_port);
    let url: String = format!("https://{host}:{port}");
    format!(
        "s={data}/server d={settings}.d; mv -T $s/db $s/db.$(date +%s); mkdir -p $d && \
         printf \"server: {url}\\ntoken-file: $s/token\\n\" >$d/rejoin.yaml && {} && \
         systemctl daemon-reload && systemctl start {unit}",
        replace_flag(unit, &url)
    )
}

fn replace_flag(unit: &str, url: &str) -> String {
    format!(
        "grep -l -e --server $(systemctl show --value -p FragmentPath -p DropInPaths {unit}) </dev/null | \
         xargs -r sed -i -zE \"s#(--server[^a-z-]+)https://[][A-Za-z0-9.:-]+#\\1{url}#\""
    )
}

#[cfg(all(test, target_os = "linux"))]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_flag_in_the_unit_names_the_new_server() {
        let folder = tempfile::tempdir().unwrap();
        let unit = folder.path().join("k3s.service");
        for flags in [
            "'--server' \\\n\t'https://OLD:6443' \\\n\t'--etcd-s3-endpoint=https://s3.example'",
            "'--server=https://OLD:6443'",
            "--server https://OLD:6443 --disable=traefik",
            "--cluster-init",
        ] {
            std::fs::write(&unit, flags.replace("OLD", "lost.example")).unwrap();
            let edit: String = replace_flag("k3s", "https://10.0.0.2:6443");
            let script: String = format!("systemctl() {{ echo {}; }}; {edit}", unit.display());
            let status = std::process::Command::new("sh").args(["-c", &script]).status();
            assert!(status.unwrap().success());
            assert_eq!(
                std::fs::read_to_string(&unit).unwrap(),
                flags.replace("OLD", "10.0.0.2")
            );
        }
    }
}
