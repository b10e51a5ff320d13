//! The tasks on a kubeadm node.

use std::{fs::File, io::Read as _, net::IpAddr, time::Duration};

use serde_json::{Value, json};
use upkeep::{
    Error, Result,
    maintenance::Permit,
    output::{Format, document},
    ssh::{Host, Script},
    ui::{Ui, human_bytes},
};

use super::snapshot::Progress;
use crate::{
    access::Look,
    decide::host,
    facts::Restore,
    plan::{Cluster, Node, Task},
};

const SCRIPT: Script = Script::on_node(include_str!("node.sh"));
/// A part of an upload, in bytes.
const PART: u64 = 16 << 20;

/// Runs a function of `node.sh`.
pub async fn change(_: Permit<'_>, host: &Host, words: &[&str], input: &[u8], limit: Duration) -> Result<()> {
    script(host, words, input, limit).await.map(drop)
}

pub async fn locks(host: &Host, limit: Duration) -> Result<Vec<String>> {
    Ok(script(host, &["locks"], b"", limit)
        .await?
        .lines()
        .map(str::to_owned)
        .collect())
}

async fn script(host: &Host, words: &[&str], input: &[u8], limit: Duration) -> Result<String> {
    let output = host.call(SCRIPT, words, input, limit).await?;
    Ok(String::from_utf8_lossy(&output).into_owned())
}

pub struct Target<'a> {
    host: &'a Host,
    node: &'a Node,
    manifest: &'a str,
    limit: Duration,
}

impl<'a> Target<'a> {
    pub fn of(look: &'a Look, cluster: &'a Cluster, name: &str, limit: Duration) -> Result<Self> {
        let find = || {
            let node = cluster.nodes.iter().find(|node| node.name == name)?;
            Some(Self {
                host: look.hosts.get(name)?,
                node,
                manifest: &node.manifest()?.path,
                limit,
            })
        };
        find().ok_or_else(|| cluster.no_access())
    }

    pub async fn run(&self, permit: Permit<'_>, task: &Task, ui: &Ui) -> Result<()> {
        let data = self.node.local.data();
        match task {
            Task::PutBack(files) => self.put_back(permit, files).await,
            Task::StartKubelet => self.call(permit, &["start_kubelet"], b"").await,
            Task::Issue { name, stem, hosts, .. } => {
                let address = self
                    .node
                    .peer_url()
                    .and_then(host)
                    .filter(|host| host.parse::<IpAddr>().is_ok());
                let (address, member, hosts) = (
                    json!(address.unwrap_or_default()),
                    json!(self.node.member()),
                    json!(hosts),
                );
                self.call(
                    permit,
                    &[
                        "issue",
                        name,
                        stem,
                        &address.to_string(),
                        &member.to_string(),
                        &hosts.to_string(),
                    ],
                    b"",
                )
                .await
            }
            Task::Stop => self.call(permit, &["stop", self.manifest, data], b"").await,
            Task::Start { flags, aside } => {
                let text = document(Format::Yaml, &with_flags(self.pod().await?, flags))?;
                self.put_back(permit, &self.node.moved_with_it()).await?;
                self.call(
                    permit,
                    &["start", self.manifest, data, aside.as_deref().unwrap_or_default()],
                    text.as_bytes(),
                )
                .await
            }
            Task::Record(record) => {
                self.call(permit, &["record"], json!(record).to_string().as_bytes())
                    .await
            }
            Task::Upload(record) => self.upload(permit, record, ui).await,
            Task::Restore(record) => {
                let (image, name, url) = (
                    self.image().await?,
                    self.node.member(),
                    self.node.peer_url().unwrap_or_default(),
                );
                let source = if record.checksum.is_some() { "upload" } else { "member" };
                self.call(
                    permit,
                    &[
                        "restore",
                        &image,
                        data,
                        source,
                        &record.token,
                        name,
                        url,
                        &record.bump.to_string(),
                    ],
                    b"",
                )
                .await
            }
            Task::Finish => self.call(permit, &["finish"], b"").await,
        }
    }

    /// Whether the node has the disk space and the program for a restore. `upload` is the size of a snapshot.
    pub async fn check_restore(&self, upload: Option<u64>) -> Result<()> {
        let (name, local) = (&self.node.name, &self.node.local);
        let database = local
            .folders
            .get(&local.snap())
            .and_then(|snap| snap.entries.get("db").copied());
        // The write-ahead log begins with two files of 64 MB.
        let needed = upload.map(|size| size * 2).or(database).unwrap_or_default() + 128_000_000;
        if local
            .folders
            .get(local.data())
            .and_then(|folder| folder.disk.as_ref())
            .is_some_and(|disk| disk.free < needed)
        {
            return Err(Error::refused(format!(
                "the restore needs {} of free space in {} on node {name}",
                human_bytes(needed),
                local.data()
            ))
            .hint("free space on that disk"));
        }
        match script(self.host, &["has_etcdutl", &self.image().await?], b"", self.limit)
            .await?
            .trim()
        {
            "yes" => Ok(()),
            _ => Err(Error::refused(format!(
                "node {name} has no etcdutl that can raise the revision, neither in the image of etcd nor in PATH"
            ))
            .hint("copy etcdutl 3.5.10 or later to /usr/local/bin on that node")),
        }
    }

    async fn call(&self, permit: Permit<'_>, words: &[&str], input: &[u8]) -> Result<()> {
        change(permit, self.host, words, input, self.limit).await
    }

    async fn put_back(&self, permit: Permit<'_>, files: &[String]) -> Result<()> {
        self.call(
            permit,
            &["put_back"]
                .into_iter()
                .chain(files.iter().map(String::as_str))
                .collect::<Vec<&str>>(),
            b"",
        )
        .await
    }

    async fn pod(&self) -> Result<Value> {
        let text = self
            .host
            .read_file(self.manifest, self.limit)
            .await?
            .unwrap_or_default();
        let pod = serde_yaml::from_str::<Value>(&String::from_utf8_lossy(&text)).ok();
        pod.filter(|pod| pod["spec"]["containers"][0]["command"].is_array())
            .ok_or_else(|| {
                Error::failed(format!(
                    "{} on node {} is not a manifest of kubeadm",
                    self.manifest, self.node.name
                ))
            })
    }

    async fn image(&self) -> Result<String> {
        Ok(self.pod().await?["spec"]["containers"][0]["image"]
            .as_str()
            .unwrap_or_default()
            .to_owned())
    }

    /// etcdutl verifies the checksum of the copy.
    async fn upload(&self, permit: Permit<'_>, record: &Restore, ui: &Ui) -> Result<()> {
        let failed = |error: std::io::Error| Error::failed(format!("cannot read {}", record.from)).caused_by(error);
        let file = File::open(&record.from).map_err(failed)?;
        let (size, mut progress) = (file.metadata().map_err(failed)?.len(), Progress::new(ui, "uploaded"));
        for offset in (0..size).step_by(PART as usize) {
            let mut part: Vec<u8> = Vec::new();
            (&file).take(PART).read_to_end(&mut part).map_err(failed)?;
            self.call(permit, &["upload", self.node.local.data(), &offset.to_string()], &part)
                .await?;
            progress.show(offset + part.len() as u64, size);
        }
        Ok(())
    }
}

/// Replaces the flags with which a member finds its cluster. `--force-new-cluster` would remove all other members.
fn with_flags(mut pod: Value, flags: &[String]) -> Value {
    let container = &mut pod["spec"]["containers"][0];
    for field in ["args", "command"] {
        let Some(words) = container.get_mut(field).and_then(Value::as_array_mut) else {
            continue;
        };
        let mut is_value = false;
        words.retain(|word| {
            let word = word.as_str().unwrap_or_default();
            let is_flag = word.starts_with("--initial-cluster");
            let is_replaced = std::mem::replace(&mut is_value, is_flag && !word.contains('='));
            !(is_flag || is_replaced || word.starts_with("--force-new-cluster"))
        });
        if field == "command" {
            words.extend(flags.iter().map(|flag| json!(flag)));
        }
    }
    pod
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_flags_of_the_cluster_change() {
        let pod = |command: &[&str]| json!({"spec": {"containers": [{"command": command, "image": "etcd"}]}});
        let old = pod(&[
            "etcd",
            "--initial-cluster",
            "a=b",
            "--name=a",
            "--force-new-cluster",
            "--initial-cluster-state=new",
        ]);
        assert_eq!(
            with_flags(old, &["--initial-cluster=c=d".to_owned()]),
            pod(&["etcd", "--name=a", "--initial-cluster=c=d"])
        );
    }
}
