//! The backup before a reset, from which a join restores labels, taints and files.

use std::path::Path;

use k8s_openapi::api::core::v1 as core;
use serde_json::{Value, json};
use upkeep::{
    Error, Result,
    backup::{self, RAW},
    input,
};
use upkeep_drain::undone;

use super::{
    Work,
    decide::{join::extra_files, kept},
    facts::{ENDPOINT, Node, Saved, Scene, Stage},
    machine,
};

const VERSION: u32 = 2;

impl Work<'_> {
    /// From the latest backup of this node in this cluster.
    pub(super) async fn saved(&self, name: &str) -> Result<Option<Saved>> {
        let cluster = self.saving.backup().await?.folder().parent();
        let runs = backup::runs("evacuate")
            .into_iter()
            .filter(|folder| folder.parent() == cluster);
        let mut found = runs.filter_map(|folder| read(&folder, name).transpose());
        found.next().transpose()
    }

    pub(super) async fn save(&self, scene: &Scene) -> Result<Saved> {
        let (name, backup) = (&scene.name, self.saving.backup().await?);
        let mut saved = scene.saved.clone().unwrap_or_default();
        if let Some(machine) = scene.read_machine().filter(|machine| !machine.files.is_empty()) {
            let words: Vec<&str> = ["pack"]
                .into_iter()
                .chain(machine.files.iter().map(String::as_str))
                .collect();
            let archive = backup.save_file(
                &format!("machines/{name}.tar.gz"),
                &machine::ask(&self.pinned(scene)?, &words).await?,
            )?;
            // Otherwise, an earlier backup has the complete files.
            let is_first: bool = saved.archive.is_none();
            if machine.stage != Stage::Changed || is_first {
                (saved.archive, saved.extra_files) = (Some(archive), extra_files(machine));
                saved.etcd_folder = machine.has_etcd_pod().then(|| machine.etcd_folder.clone());
                saved.certificate_names = kept::certificate_names(scene, machine);
                saved.server.clone_from(&machine.server);
                saved.api_server_flags.clone_from(&machine.api_server_flags);
            }
            if machine.has_whole_kubelet_files() || is_first {
                let words: Vec<&str> = ["pack_kubelet"]
                    .into_iter()
                    .chain(kept::kubelet_files(machine))
                    .collect();
                let files: Vec<u8> = machine::ask(&self.pinned(scene)?, &words).await?;
                saved.kubelet_archive = Some(backup.save_file(&format!("machines/{name}.kubelet.tar.gz"), &files)?);
                saved.kubelet_config.clone_from(&machine.kubelet_config);
                saved.kubelet_flags.clone_from(&machine.kubelet_flags);
            }
        }
        let mut object: Option<(core::Node, Value)> = None;
        if scene.node.is_some() {
            let (node, raw) = object.insert(self.explained(self.saving.look_at_node(name).await)?);
            saved = with_node(saved, node, raw);
        }
        if let Some(host) = scene.member(self.options).and_then(|member| member.hosts.first()) {
            saved
                .api_server_flags
                .entry("advertise-address".to_owned())
                .or_insert_with(|| host.clone());
        }
        if let Some(machine) = scene.read_machine() {
            saved.machine_id.clone_from(&machine.id);
            saved.kubelet_flags.insert(ENDPOINT.to_owned(), machine.cri_socket());
        }
        let saved = Saved {
            version: VERSION,
            address: self.host(scene).address().to_owned(),
            is_control_plane: scene.is_control_plane(self.options),
            ..saved
        };
        // First, because a folder with only the Node would hide the files of an earlier backup.
        backup.save_file(
            &format!("machines/{name}.json"),
            format!("{:#}\n", json!(saved)).as_bytes(),
        )?;
        if let Some((node, raw)) = object {
            self.saving
                .node(&node, &raw)
                .await
                .map_err(|reply| Error::failed(reply.text()))?;
        }
        let folder = backup.folder().display().to_string();
        if self.report.borrow_mut().backup.replace(folder.clone()).is_none() {
            self.ui
                .note(&format!("the backup can contain private keys; it is in {folder}"));
        }
        Ok(saved)
    }
}

/// `--delete` saves only the Node.
fn read(folder: &Path, name: &str) -> Result<Option<Saved>> {
    let own = folder.join(format!("machines/{name}.json"));
    let mut raw = folder.join(RAW).read_dir().into_iter().flatten().flatten();
    let raw = raw.find(|file| {
        file.file_name()
            .to_string_lossy()
            .split_once("-node-")
            .is_some_and(|(number, rest)| number.parse::<u32>().is_ok() && rest == format!("{name}.json"))
    });
    let Some(file) = own.exists().then(|| own.clone()).or(raw.map(|file| file.path())) else {
        return Ok(None);
    };
    backup::check_folder(folder)?;
    let invalid = |why: &dyn std::fmt::Display| {
        Error::failed(format!("cannot use the backup {}", file.display()))
            .caused_by(why)
            .hint("correct it, or move its folder aside")
    };
    let value: Value = input::documents(&backup::read_file(&file)?)
        .map_err(|why| invalid(&why))?
        .pop()
        .unwrap_or_default();
    match file == own {
        true if !(1..=VERSION).any(|known| value["version"] == known) => {
            Err(invalid(&format!("its version is not 1 or {VERSION}")))
        }
        true => serde_json::from_value(value).map(Some).map_err(|why| invalid(&why)),
        false => Ok(Some(with_node(
            Saved::default(),
            &serde_json::from_value(value.clone()).map_err(|why| invalid(&why))?,
            &value,
        ))),
    }
}

/// Without what evacuations and the controllers of Kubernetes have set.
fn with_node(saved: Saved, node: &core::Node, raw: &Value) -> Saved {
    let (known, spec) = (Node::from(node.clone()), node.spec.clone().unwrap_or_default());
    let is_set_by_hand = |taint: &core::Taint| {
        !taint.key.starts_with("node.kubernetes.io/") && !taint.key.starts_with("node.cloudprovider.")
    };
    Saved {
        machine_id: known.machine_id,
        address: known.ssh,
        is_control_plane: known.is_control_plane,
        labels: serde_json::from_value(undone(node, raw)["metadata"]["labels"].take()).unwrap_or_default(),
        taints: spec.taints.into_iter().flatten().filter(is_set_by_hand).collect(),
        provider_id: spec.provider_id,
        ..saved
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn released_machines_and_their_stages_open_whole() {
        assert_opens("format-3", 1);
        assert_opens("format-4", 2);
        assert_opens("format-5", 2);
        assert_opens("format-6", 2);
    }

    #[test]
    fn a_stored_member_has_its_folder_and_its_names() {
        for format in ["format-5", "format-6"] {
            let saved: Saved = opened(&sample(format, "member.json"));
            assert_eq!(saved.etcd_folder.as_deref(), Some("/srv/etcd"), "{format}");
            let names: String = json!(saved)["v3.certificateNames"].to_string();
            assert!(names.contains("by-hand.example"), "{format}: {names}");
        }
    }

    #[test]
    fn the_mark_of_carried_files_keeps_its_path() {
        let line: String = format!("\ncarried={}", sample("format-5", "carried"));
        assert!(include_str!("machine/main.sh").contains(&line), "{line}");
    }

    fn sample(format: &str, name: &str) -> String {
        fs::read_to_string(format!("../../tests/stored/{format}/{name}")).unwrap()
    }

    /// Asserts that no key is lost.
    fn opened(stored: &str) -> Saved {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("machines")).unwrap();
        fs::write(folder.path().join("machines/w1.json"), stored).unwrap();
        let saved: Saved = read(folder.path(), "w1").unwrap().unwrap();
        for (key, value) in stored.parse::<Value>().unwrap().as_object().unwrap() {
            assert_eq!(json!(saved)[key], *value, "{key}");
        }
        saved
    }

    fn assert_opens(format: &str, version: u32) {
        assert_eq!(opened(&sample(format, "machine.json")).version, version);
        let stage: String = sample(format, "stage").trim_end().to_owned();
        let output: String = format!("stage {} \n{stage}\n", stage.len());
        assert_eq!(machine::parse::machine(output.as_bytes()).stage, Stage::Changed);
    }
}
