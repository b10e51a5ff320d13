//! The real Velero server and its S3 plugin, on a host of their own. The bucket is in the memory of gofakes3 there.

use std::{fs, process::Command};

use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde_json::json;

use crate::{Cluster, DEFAULT_TIMEOUT, Hosts, Live, Ran, binaries, uplink, wait_for};

/// A server in the namespace `velero`. Dropping this stops it.
pub struct Velero {
    _session: Live,
    _hosts: Hosts,
}

impl Velero {
    /// Starts the bucket and the server on a host. It needs `/root/velero.conf` and `/root/plugins`.
    pub const SERVERS: &str = "export AWS_EC2_METADATA_DISABLED=true AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test
gofakes3 -backend=memory -host=127.0.0.1:9000 -initialbucket=backups -quiet &
KUBECONFIG=/root/velero.conf exec velero server --plugin-dir=/root/plugins --store-validation-frequency=2s";

    /// The storage location for that bucket.
    pub fn location() -> serde_json::Value {
        let config = json!({"region": "test", "s3Url": "http://127.0.0.1:9000", "s3ForcePathStyle": "true", "checksumAlgorithm": ""});
        json!({"apiVersion": "velero.io/v1", "kind": "BackupStorageLocation",
            "metadata": {"name": "default", "namespace": "velero"},
            "spec": {"provider": "aws", "default": true, "objectStorage": {"bucket": "backups"}, "config": config}})
    }

    /// Creates only the namespace and the custom resource definitions.
    pub fn define(cluster: &Cluster) {
        Self::client(cluster, "velero install --crds-only").expect(0);
        cluster.apply_value(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "velero"}}));
    }

    /// Runs a command line with the real client.
    pub fn client(cluster: &Cluster, line: &str) -> Ran {
        let mut shell = Command::new("/bin/sh");
        shell
            .env_clear()
            .envs(cluster.env())
            .env("PATH", binaries::folder())
            .args(["-c", line]);
        Ran::to_the_end(shell, DEFAULT_TIMEOUT)
    }

    /// Returns when its storage location is Available.
    pub fn start(cluster: &Cluster) -> Self {
        Self::define(cluster);
        cluster.create(Self::location());
        let hosts = Hosts::start(1);
        let host = hosts.host(1);
        for (program, folder) in [
            ("velero", "/usr/local/bin"),
            ("gofakes3", "/usr/local/bin"),
            ("velero-aws", "/root/plugins"),
        ] {
            host.install(program, &format!("{folder}/{program}"));
        }
        let [cert, key] =
            [cluster.client_cert(), cluster.client_key()].map(|file| STANDARD.encode(fs::read(file).unwrap()));
        uplink::log_in(
            cluster,
            host,
            "/root/velero.conf",
            "velero",
            &json!({"client-certificate-data": cert, "client-key-data": key}),
        );
        fs::write(host.root().join("root/velero.sh"), Self::SERVERS).unwrap();
        let mut session = uplink::run(cluster, &hosts, host, "sh /root/velero.sh");
        session.wait_for("marking as available");
        wait_for("the storage location", DEFAULT_TIMEOUT, || {
            (cluster.get("velero.io/v1/BackupStorageLocation", "velero", "default")?["status"]["phase"] == "Available")
                .then_some(())
        });
        Self {
            _session: session,
            _hosts: hosts,
        }
    }
}
