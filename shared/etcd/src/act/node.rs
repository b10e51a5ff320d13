//! The tasks on a kubeadm node.

use std::{fs::File, io::Read as _, net::IpAddr, time::Duration};

use k8s_openapi::api::core::v1 as core;
use serde_json::{Value, json};
use upkeep::{
    Error, Result,
    installer::ETCD_SERVICE,
    maintenance::Permit,
    output::{Format, document},
    ssh::{Host, Script, sections},
    ui::{Ui, human_bytes},
};

use super::snapshot::Progress;
use crate::{
    Member, StoredMember,
    access::Observation,
    decide::host,
    facts::control_plane::{API_SERVER, CA},
    plan::{Cluster, Issued, Node, Task},
};

const SCRIPT: Script = Script::on_node(concat!(
    include_str!("../gather/machines/processes.sh"),
    include_str!("../gather/machines/kubeconfig.sh"),
    include_str!("certificates.sh"),
    include_str!("node.sh")
));
/// A part of an upload, in bytes.
const PART: u64 = 16 << 20;
const TOOL: &str = "/etc/kubernetes/kubectl-upkeep/etcdutl";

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
    let output = host.call(SCRIPT, &[&["", ""], words].concat(), input, limit).await?;
    Ok(String::from_utf8_lossy(&output).into_owned())
}

pub struct Target<'a> {
    pub host: &'a Host,
    node: &'a Node,
    manifest: &'a str,
    limit: Duration,
}

impl<'a> Target<'a> {
    pub fn of(observation: &'a Observation, cluster: &'a Cluster, name: &str, limit: Duration) -> Result<Self> {
        let find = || {
            let node = cluster.nodes.iter().find(|node| node.name == name)?;
            Some(Self {
                host: observation.hosts.get(name)?,
                node,
                manifest: node.manifest().map_or("", |manifest| &manifest.path),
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
            Task::StartService => self.call(permit, &["start_service", ETCD_SERVICE.unit], b"").await,
            Task::Repair(repair) => repair.apply(permit, self.host, None).await,
            Task::Restart(names) => {
                let words: Vec<&str> = ["restart"]
                    .into_iter()
                    .chain(names.iter().map(String::as_str))
                    .collect();
                self.call(permit, &words, b"").await
            }
            Task::RestartWatchers => self.call(permit, &["restart_addons"], b"").await,
            Task::Issue(all) => self.issue(permit, all).await.map(drop),
            Task::UploadTool(file) => {
                self.upload(permit, file, TOOL, ui).await?;
                self.call(permit, &["check_tool"], b"").await
            }
            Task::Stop => self.call(permit, &["stop", self.manifest], b"").await,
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
            Task::Upload(record) => {
                self.upload(permit, &record.from, &format!("{data}/upload.db"), ui)
                    .await
            }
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

    /// Returns the kubeconfigs of administrators that have failed, with the reasons. No component needs them.
    pub async fn issue(&self, _: Permit<'_>, all: &[Issued]) -> Result<Vec<(String, String)>> {
        let (node, plane) = (self.node, &self.node.local.control_plane);
        let address: Option<String> = plane
            .flag(API_SERVER, "advertise-address")
            .map(str::to_owned)
            .or(node.peer_url().and_then(host))
            .filter(|host| host.parse::<IpAddr>().is_ok());
        let hosts = |name: &str| all.iter().find(|one| one.leaf.name == name).map(|one| &one.hosts);
        let (name, services) = (
            node.local.kubelet_name().unwrap_or(node.member()),
            plane
                .flag(API_SERVER, "service-cluster-ip-range")
                .and_then(|ranges| ranges.split(',').next()),
        );
        let port: Option<u16> = plane.flag(API_SERVER, "secure-port").and_then(|port| port.parse().ok());
        let init = json!({"localAPIEndpoint": {"advertiseAddress": address, "bindPort": port},
            "nodeRegistration": {"name": name, "criSocket": "unix:///run/unused.sock"}});
        let cluster = json!({"networking": {"serviceSubnet": services}, "apiServer": {"certSANs": hosts("apiserver")},
            "etcd": {"local": {"serverCertSANs": hosts("etcd-server"), "peerCertSANs": hosts("etcd-peer")}}});
        let mut words: Vec<String> = vec![
            "issue".to_owned(),
            plane.certificates(),
            init.to_string(),
            cluster.to_string(),
        ];
        words.extend(
            all.iter()
                .flat_map(|one| [one.leaf.name.to_owned(), one.leaf.file.to_owned(), self.subject(one)]),
        );
        let output: String = script(
            self.host,
            &Vec::from_iter(words.iter().map(String::as_str)),
            b"",
            self.limit,
        )
        .await?;
        let failures = sections(output.as_bytes()).into_iter();
        Ok(failures
            .map(|section| (section.name, String::from_utf8_lossy(section.content).into_owned()))
            .collect())
    }

    /// The flags of kubeadm for a user of Kubernetes, between tabs. Another release would choose groups that have no rights.
    fn subject(&self, one: &Issued) -> String {
        let is_user: bool = one.leaf.ca == CA && one.leaf.name != "apiserver";
        let Some(old) = self.node.local.certificate(one.leaf.file).filter(|_| is_user) else {
            return String::new();
        };
        let groups = old.groups().into_iter().map(|group| format!("--org={group}"));
        Vec::from_iter(groups.chain([format!("--client-name={}", old.subject)])).join("\t")
    }

    /// All that its database names.
    pub async fn stored_members(&self) -> Result<Vec<Member>> {
        let lines: String = script(self.host, &["stored_members", self.node.local.data()], b"", self.limit).await?;
        Ok(lines
            .lines()
            .filter_map(|line| serde_json::from_str::<StoredMember>(line).ok())
            .map(Member::from)
            .collect())
    }

    /// Why etcdutl rejects the database of its stopped member. An error if it gives no verdict.
    pub async fn database_defect(&self) -> Result<Option<String>> {
        let (image, file) = (self.image().await?, format!("{}/db", self.node.local.snap()));
        let said: String = script(self.host, &["check_database", &image, &file], b"", self.limit).await?;
        match said.strip_prefix("damaged") {
            Some(why) => Ok(Some(format!("{:.200}", why.trim()))),
            None if said.trim() == "sound" => Ok(None),
            None => Err(Error::failed(
                "etcdutl is missing or too slow, or etcd has opened the file",
            )),
        }
    }

    /// The sizes and the paths of other databases on the node, the latest first.
    pub async fn spare_databases(&self) -> Result<Vec<(u64, String)>> {
        let lines: String = script(self.host, &["spare_databases", self.node.local.data()], b"", self.limit).await?;
        let each = lines.lines().filter_map(|line| {
            let (size, path) = line.split_once(' ')?;
            Some((size.parse().ok()?, path.to_owned()))
        });
        Ok(each.collect())
    }

    /// All Nodes, without the kubeconfig of the user.
    pub async fn nodes(&self) -> Result<Vec<core::Node>> {
        let list = serde_json::from_str::<Value>(&script(self.host, &["nodes"], b"", self.limit).await?);
        list.and_then(|mut list| serde_json::from_value(list["items"].take()))
            .map_err(|error| Error::failed("cannot list the nodes").caused_by(error))
    }

    /// Whether the node has the disk space for a restore. `upload` is the size of a snapshot.
    pub fn check_space(&self, upload: Option<u64>) -> Result<()> {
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
        Ok(())
    }

    /// Whether its program for a restore can raise the revision.
    pub async fn can_bump(&self) -> Result<bool> {
        let name = &self.node.name;
        match script(self.host, &["has_etcdutl", &self.image().await?], b"", self.limit)
            .await?
            .trim()
        {
            "bump-revision" => Ok(true),
            "initial-cluster" => Ok(false),
            _ => Err(Error::refused(format!(
                "node {name} has no etcdutl, neither in the image of etcd nor in PATH"
            ))
            .hint("add --etcdutl=FILE, with a build for that node")),
        }
    }

    async fn call(&self, _: Permit<'_>, words: &[&str], input: &[u8]) -> Result<()> {
        let urls: String = ["listen-client-urls", "advertise-client-urls"]
            .map(|flag| self.node.flag(flag).unwrap_or_default())
            .join(",")
            + ",https://127.0.0.1:2379";
        Ok(self
            .host
            .call(
                SCRIPT,
                &[&[self.node.local.data_flag(), &urls], words].concat(),
                input,
                self.limit,
            )
            .await
            .map(drop)?)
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
    async fn upload(&self, permit: Permit<'_>, from: &str, to: &str, ui: &Ui) -> Result<()> {
        let failed = |error: std::io::Error| Error::failed(format!("cannot read {from}")).caused_by(error);
        let file = File::open(from).map_err(failed)?;
        let (size, mut progress) = (file.metadata().map_err(failed)?.len(), Progress::new(ui, "uploaded"));
        for offset in (0..size).step_by(PART as usize) {
            let mut part: Vec<u8> = Vec::new();
            (&file).take(PART).read_to_end(&mut part).map_err(failed)?;
            self.call(permit, &["upload", to, &offset.to_string()], &part).await?;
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
