//! What the script printed about a node, including the key of a client certificate, and the facts in it.

mod manifest;
mod service;

use std::collections::{BTreeMap, BTreeSet};

use upkeep::{
    installer::KUBEADM,
    machine::Machine,
    ssh::{Section, sections},
    tls::{Shown, Tls, Trust, identity, roots},
};

use crate::client::Handshakes;

pub use self::manifest::data_folder;
use self::{
    manifest::{manifest, other_pod},
    service::Service,
};
use super::script::{CLIENT, FILE, LOGS, OUTPUT, PATHS};
use crate::{
    facts::{
        Disk, Folder, INSTALLERS, Layout, Local, Manifest, Pod, RESTORE,
        control_plane::{COMPONENTS, ControlPlane, LEAVES},
        flag,
    },
    gather::config,
};

/// Lines of the log that are kept.
const LINES: usize = 200;
/// Flags of a process that are kept.
const FLAGS: usize = 1_000;

/// The sections of an output that is not too long.
fn parts(output: &[u8]) -> Vec<Section<'_>> {
    sections(output.get(..OUTPUT).unwrap_or(output))
}

/// The output of the script. It has no `Debug`, because it contains a key.
#[derive(Default)]
pub struct Raw {
    machine: Machine,
    /// The path of `crictl`, else that of `etcdctl`.
    tool: String,
    /// Seconds since 1970, at the beginning and at the end of the script.
    clocks: Vec<i64>,
    processes: Vec<Vec<String>>,
    /// The server of k3s runs, which contains etcd.
    has_k3s: bool,
    installer: Layout,
    service: Service,
    control_plane: ControlPlane,
    folders: BTreeMap<String, Folder>,
    files: BTreeMap<String, File>,
}

struct File {
    /// In seconds since 1970.
    modified: i64,
    content: Vec<u8>,
}

impl Raw {
    /// Reads the output of the first run.
    pub fn new(output: &[u8]) -> Self {
        let sections = parts(output);
        let mut raw = Self {
            machine: Machine::from_sections(&sections),
            ..Self::default()
        };
        for section in sections {
            let text = String::from_utf8_lossy(section.content);
            match section.kind.as_str() {
                "k3s" => raw.has_k3s = true,
                "installer" => {
                    raw.installer = raw.installer.min(match section.name.as_str() {
                        "rke2" => Layout::Rke2,
                        "k3s" => Layout::K3s,
                        _ => Layout::Systemd,
                    })
                }
                "environment" => raw
                    .processes
                    .last_mut()
                    .into_iter()
                    .for_each(|flags| flags.extend(config::flags(&text).into_iter().take(FLAGS))),
                "pod" => raw.control_plane.other_pods.extend(other_pod(&section.name, &text)),
                "service" => raw.service = Service(text.into_owned()),
                "endpoint" => raw.control_plane.endpoint = text.into_owned(),
                "started" => raw
                    .control_plane
                    .started
                    .extend(text.parse().map(|time| (section.name, time))),
                "client" => raw.tool = text.into_owned(),
                "clock" => raw.clocks.extend(text.parse::<i64>()),
                // A process that has just ended has no command line.
                "process" if !text.is_empty() => {
                    raw.processes
                        .push(text.lines().take(FLAGS).map(str::to_owned).collect());
                }
                _ => raw.add(section),
            }
        }
        raw
    }

    /// Whether nothing is missing: the script prints the clock first and last.
    pub fn is_complete(&self) -> bool {
        self.clocks.len() == 2
    }

    /// Adds the files and folders of another run.
    pub fn extend(&mut self, output: &[u8]) {
        parts(output).into_iter().for_each(|section| self.add(section));
    }

    fn add(&mut self, section: Section<'_>) {
        let text = || String::from_utf8_lossy(section.content);
        let path = |name: &str| name.trim_end_matches('/').to_owned();
        match section.kind.as_str() {
            "folder" => self.folders.entry(path(&section.name)).or_default().entries = entries(&text()),
            "disk" => self.folders.entry(path(&section.name)).or_default().disk = disk(&text()),
            "real" if !section.content.is_empty() => {
                self.control_plane
                    .real_paths
                    .insert(section.name.clone(), text().into_owned());
            }
            "file" if section.content.len() <= FILE => {
                if let Some((modified, path)) = section.name.split_once(' ') {
                    let file = File {
                        modified: modified.parse().unwrap_or_default(),
                        content: section.content.to_vec(),
                    };
                    self.files.insert(path.to_owned(), file);
                }
            }
            _ => {}
        }
    }

    /// Files and folders that flags name instead of the defaults of kubeadm, as lines for the script.
    pub fn missing(&self, local: &Local) -> Vec<String> {
        let flag = |name: &str| local.flag(name).map(str::to_owned);
        let mut wanted = vec![local.data().to_owned(), local.snap(), local.wal()];
        // The manifests of other static pods can be beside a copy.
        let folder = local.manifests.first().map(Manifest::folder);
        wanted.extend(
            folder
                .filter(|folder| !self.folders.contains_key(*folder))
                .map(str::to_owned),
        );
        wanted.extend(
            ["trusted-ca-file", "peer-cert-file", "config-file"]
                .into_iter()
                .filter_map(flag),
        );
        if self.client_files(local).is_none() {
            wanted.extend(["cert-file", "key-file"].into_iter().filter_map(flag));
        }
        wanted.extend(self.service.files().map(str::to_owned));
        let plane: &ControlPlane = &local.control_plane;
        if plane.certificates() != KUBEADM.certificates {
            let files = LEAVES
                .iter()
                .flat_map(|leaf| [leaf.file, leaf.ca])
                .filter(|file| file.starts_with("pki/"));
            wanted.extend(files.chain(["pki/etcd"]).map(|file| plane.path(file)));
            wanted.push(plane.certificates());
        }
        // The script expands patterns as root, but a process of another user can have these flags.
        let is_path = |path: &str| path.starts_with('/') && !path.contains(['\n', '*', '?', '[', '\\']);
        // A link can lead to the file of kubeadm.
        let mut compared: Vec<String> = Vec::new();
        for leaf in &LEAVES {
            if let Some(file) = local.foreign_file(leaf).filter(|file| is_path(file)) {
                wanted.push(file.to_owned());
                compared.extend([file.to_owned(), plane.path(leaf.file)]);
            }
        }
        let mut seen: BTreeSet<String> = PATHS.map(str::to_owned).into();
        wanted.retain(|path| is_path(path) && seen.insert(path.clone()));
        wanted.extend(
            compared
                .iter()
                .filter(|path| is_path(path))
                .map(|path| format!("={path}")),
        );
        wanted
    }

    /// The CA, a client certificate and its key: those of kubeadm, else those of the member itself.
    fn client_files(&self, local: &Local) -> Option<[&[u8]; 3]> {
        let content = |path: &str| Some(self.files.get(path)?.content.as_slice());
        let ca = content(local.flag("trusted-ca-file").unwrap_or(CLIENT[0]))?;
        let own = || Some((content(local.flag("cert-file")?)?, content(local.flag("key-file")?)?));
        let of_kubeadm = content(CLIENT[1])
            .zip(content(CLIENT[2]))
            .filter(|_| local.layout().installer().is_none());
        let (certificate, key) = of_kubeadm.or_else(own)?;
        Some([ca, certificate, key])
    }

    /// TLS with these files. Nothing if they are missing or invalid.
    pub fn handshakes(&self, local: &Local) -> Option<Handshakes> {
        let [ca, certificate, key] = self.client_files(local)?;
        let tls = Tls {
            trust: Trust::Roots(roots(ca).ok()?),
            identity: Some(identity(certificate, key).ok()?),
        };
        Handshakes::new(&tls).ok()
    }

    /// The facts, without the key. `sent` and `received` are the times around the run, in milliseconds since 1970.
    pub fn local(&self, node: &str, address: &str, (sent, received): (i64, i64)) -> Local {
        let manifests: Vec<Manifest> = self.manifests("etcd");
        let content = |path: &str| self.files.get(path).map_or(&[][..], |file| &file.content);
        let of_service: Option<Vec<String>> = (self.service.is_loaded()).then(|| {
            self.service
                .command(|path| String::from_utf8_lossy(content(path)).into_owned())
        });
        let command = self.processes.first().or(manifests.first().map(|first| &first.command));
        let command = command.or(of_service.as_ref());
        let settings = self.settings(command);
        let is_embedded = self.has_k3s && settings.as_ref().is_some_and(|(layout, _)| *layout == Layout::K3s);
        let pod = settings.map(|(layout, command)| Pod {
            layout,
            // As the kubelet names it.
            name: format!("etcd-{node}"),
            node: node.to_owned(),
            ip: Some(address.to_owned()),
            command,
            ..Pod::default()
        });
        let certificates = self.files.iter().map(|(path, file)| (path, Shown::all(&file.content)));
        let certificates = certificates.filter(|(_, all)| !all.is_empty());
        // A clock shows whole seconds. The first command runs after `sent`, the last one before `received`.
        let clock = match self.clocks.as_slice() {
            [first, .., last] => Some((
                last.saturating_mul(1_000).saturating_sub(received),
                first.saturating_add(1).saturating_mul(1_000).saturating_sub(sent),
            )),
            _ => None,
        };
        Local {
            is_root: self.machine.is_root,
            machine_id: self.machine.id.clone(),
            is_running: is_embedded || !self.processes.is_empty(),
            restore: self
                .files
                .get(RESTORE)
                .map(|file| serde_json::from_slice(&file.content).unwrap_or_default()),
            pod,
            manifests,
            installer: self.installer,
            control_plane: self.control_plane(),
            has_unit: self.service.is_loaded(),
            folders: self.folders.clone(),
            certificates: certificates.map(|(path, all)| (path.clone(), all)).collect(),
            log: self.log(),
            kubelet: self
                .machine
                .units
                .iter()
                .find(|unit| unit.name == "kubelet")
                .map(|unit| unit.state.clone())
                .unwrap_or_default(),
            has_only_etcdctl: self.tool.ends_with("/etcdctl"),
            clock,
        }
    }

    /// Within the same second, `mv manifests old` has put the later one inside the other.
    fn manifests(&self, name: &str) -> Vec<Manifest> {
        let mut all: Vec<Manifest> = self.files.iter().filter_map(|file| manifest(name, file)).collect();
        all.sort_by_key(|manifest| (manifest.rank(), !manifest.folder().ends_with("/manifests")));
        all
    }

    fn control_plane(&self) -> ControlPlane {
        let mut plane = ControlPlane {
            manifests: COMPONENTS
                .map(|name| (name, self.manifests(name)))
                .into_iter()
                .filter(|(_, found)| !found.is_empty())
                .collect(),
            now: self.clocks.last().copied().unwrap_or_default(),
            ..self.control_plane.clone()
        };
        plane.written = LEAVES
            .iter()
            .filter_map(|leaf| Some((leaf.file, self.files.get(&plane.path(leaf.file))?.modified)))
            .collect();
        plane
    }

    /// The installer and the flags of the member. A command line with a data directory needs no file, which may be old.
    fn settings(&self, command: Option<&Vec<String>>) -> Option<(Layout, Vec<String>)> {
        let needs_file = command.is_none_or(|command| flag(command, "data-dir").is_none());
        let by_file = INSTALLERS.iter().filter(|_| needs_file).find_map(|installer| {
            let mut flags = config::flags(&String::from_utf8_lossy(&self.files.get(installer.config)?.content));
            flags.extend(command.into_iter().flatten().cloned());
            Some((installer.layout, flags))
        });
        by_file.or_else(|| {
            let mut flags: Vec<String> = command?.clone();
            if let Some(file) = flag(&flags, "config-file").and_then(|path| self.files.get(path)) {
                flags.extend(config::flags(&String::from_utf8_lossy(&file.content)));
            }
            Some((Layout::of_paths(&flags), flags))
        })
    }

    /// The end of the latest log, without the time and the stream that the container runtime adds to each line.
    fn log(&self) -> Vec<String> {
        let logs = self.files.iter().filter(|(path, _)| path.starts_with(LOGS));
        let Some((_, latest)) = logs.max_by_key(|(path, file)| (file.modified, *path)) else {
            return Vec::new();
        };
        let text = String::from_utf8_lossy(&latest.content);
        // The shell removes the last line break.
        let is_cut = latest.content.len() + 1 >= FILE;
        let mut follows_part = false;
        let mut lines: Vec<String> = Vec::new();
        for (number, line) in text.lines().enumerate() {
            let (message, is_part) = log_line(line);
            // The runtime splits long lines. Parts are left out, because they can
            // begin inside the name of an object, which a tenant chooses.
            let is_part = is_part || (is_cut && number == 0);
            if !is_part && !follows_part {
                lines.extend(message);
            }
            follows_part = is_part;
        }
        lines.split_off(lines.len().saturating_sub(LINES))
    }
}

/// The message, and whether it continues in the next line. Docker writes JSON; others write `TIME STREAM P|F MESSAGE`.
fn log_line(line: &str) -> (Option<String>, bool) {
    if let Ok(entry) = serde_json::from_str::<serde_json::Value>(line)
        && let Some(text) = entry["log"].as_str()
    {
        return (Some(text.trim_end().to_owned()), !text.ends_with('\n'));
    }
    let mut words = line.splitn(4, ' ').skip(2);
    let is_part: bool = words.next() == Some("P");
    (words.next().map(str::to_owned), is_part)
}

/// Each line has a size and a name.
fn entries(text: &str) -> BTreeMap<String, u64> {
    let entry = |line: &str| {
        let (size, name) = line.split_once(' ')?;
        Some((name.to_owned(), size.parse().ok()?))
    };
    text.lines().filter_map(entry).collect()
}

/// The second line of `df -Pk`.
fn disk(text: &str) -> Option<Disk> {
    let words: Vec<&str> = text.lines().nth(1)?.split_ascii_whitespace().collect();
    let [device, size, _, free, ..] = words.as_slice() else {
        return None;
    };
    let bytes = |text: &str| Some(text.parse::<u64>().ok()?.saturating_mul(1_024));
    Some(Disk {
        device: (*device).to_owned(),
        size: bytes(size)?,
        free: bytes(free)?,
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
