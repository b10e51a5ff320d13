//! What a join needs. All of it is read before the reset too, while a refusal costs nothing.

use std::path::Path;

use serde_json::{Value, json};
use upkeep::{Error, Result, ssh::Host, ui::list};
use upkeep_drain::Ready;

use super::{
    Work,
    decide::{
        join::{is_of_kubeadm, is_shared, shared_files},
        manifests::{Carried, carried},
    },
    facts::{Manifests, Saved, Scene, Stage},
    machine,
};

const IN_USE: [&str; 2] = ["show_manifests", "/etc/kubernetes"];

/// Empty if the backup has none.
pub fn archive(path: Option<&Path>) -> Result<Vec<u8>> {
    path.map_or(Ok(Vec::new()), |path| {
        std::fs::read(path).map_err(|error| Error::failed(format!("cannot read {}", path.display())).caused_by(error))
    })
}

impl Work<'_> {
    /// Runs the checks of kubeadm while the node still works.
    pub(super) async fn check_join(&self, scene: &Scene) -> Result<()> {
        let case = self.case(scene, &[]);
        let configuration = case.join_configuration(case.identified()?, &Saved::default(), "unused.0000000000000000");
        let output: Vec<u8> = machine::ask(&self.pinned(scene)?, &["preflight", &configuration.to_string()]).await?;
        case.check_preflight(&String::from_utf8_lossy(&output))?;
        let words = ["discover", self.kubeadm.server.as_str()];
        let failure: Vec<u8> = machine::ask_with(&self.pinned(scene)?, &words, self.kubeadm.ca.as_bytes()).await?;
        case.check_discovery(String::from_utf8_lossy(&failure).trim())?;
        super::health::before_join(self, scene).await?;
        if scene.is_control_plane(self.options) {
            for one in self.control_plane_files(scene).await?.1 {
                let origin: &str = if one.is_borrowed {
                    "gets from another node"
                } else {
                    "keeps"
                };
                self.warn(format!(
                    "node/{}: {} {origin} what kubeadm-config lacks: {}",
                    scene.name,
                    one.name,
                    list(&one.differences, 20)
                ));
            }
        }
        archive(scene.saved.as_ref().and_then(|saved| saved.kubelet_archive.as_deref())).map(drop)
    }

    /// The keys of the cluster, and the changes of its manifests.
    pub(super) async fn control_plane_files(&self, scene: &Scene) -> Result<(Vec<u8>, Vec<Carried>)> {
        let (case, host, saved) = (
            self.case(scene, &[]),
            self.pinned(scene)?,
            scene.saved.clone().unwrap_or_default(),
        );
        let (machine, (donor, keys)) = (case.identified()?, self.shared_keys(scene).await?);
        let is_saved: bool = saved.archive.is_some() && (machine.stage == Stage::Changed || machine.files.is_empty());
        let own: Manifests = match is_saved {
            true => machine::manifests(&host, &["archived_manifests"], &archive(saved.archive.as_deref())?).await?,
            false => machine::manifests(&host, &IN_USE, b"").await?,
        };
        let init: Value = self.init_configuration(scene)?;
        let new: Manifests = machine::manifests(
            &host,
            &["new_manifests", &self.kubeadm.etcd_folder],
            format!("{init}\n---\n{}\n", self.kubeadm.cluster).as_bytes(),
        )
        .await?;
        if new.len() < 3 {
            return Err(case.refusal("kubeadm has not shown the manifests that a join writes"));
        }
        let all: Vec<Carried> = carried(&own, &machine::manifests(&donor, &IN_USE, b"").await?, &new);
        let returns = |path: &str| {
            path.strip_prefix("/etc/kubernetes/").is_some_and(|file| {
                is_of_kubeadm(file)
                    || is_shared(file)
                    || (is_saved && saved.extra_files.iter().any(|extra| extra == file))
            })
        };
        let files = all
            .iter()
            .flat_map(|one| &one.files)
            .map(String::as_str)
            .filter(|path| !returns(path));
        let missing: Vec<u8> = machine::ask(&host, &Vec::from_iter(["missing"].into_iter().chain(files))).await?;
        match String::from_utf8_lossy(&missing).lines().next() {
            Some(path) => Err(case
                .refusal(format!("its control plane needs {path}, which the machine lacks"))
                .hint(format!("copy it there from node/{}", donor.node()))),
            None => Ok((keys, all)),
        }
    }

    /// With it, the phases of `kubeadm init` write the same files as the join of this node.
    pub(super) fn init_configuration(&self, scene: &Scene) -> Result<Value> {
        let case = self.case(scene, &[]);
        let machine = case.identified()?;
        let mut saved = Saved {
            is_control_plane: true,
            ..scene.saved.clone().unwrap_or_default()
        };
        if !machine.api_server_flags.is_empty() {
            saved.api_server_flags.clone_from(&machine.api_server_flags);
        }
        let join: Value = case.join_configuration(machine, &saved, "");
        Ok(
            json!({"apiVersion": self.kubeadm.cluster["apiVersion"], "kind": "InitConfiguration",
            "localAPIEndpoint": join["controlPlane"]["localAPIEndpoint"],
            "nodeRegistration": {"name": scene.name, "criSocket": machine.cri_socket()}}),
        )
    }

    /// An archive from another control plane node. It stays in memory.
    async fn shared_keys(&self, scene: &Scene) -> Result<(Host, Vec<u8>)> {
        let mut error = Error::refused(format!(
            "node/{} needs the keys of another control plane node",
            scene.name
        ));
        for node in scene
            .others
            .iter()
            .filter(|node| node.is_control_plane && node.ready == Ready::True)
        {
            let mut donor = Scene {
                name: node.name.clone(),
                node: Some(node.clone()),
                ..Scene::default()
            };
            donor.machine = Some(self.idle_machine(&donor).await);
            match self
                .case(&donor, &[])
                .identified()
                .map(|machine| shared_files(machine, self.kubeadm.has_own_etcd))
            {
                Ok(files) if files.contains(&"pki/ca.key") => {
                    let host: Host = self.pinned(&donor)?;
                    return Ok((
                        host.clone(),
                        machine::ask(&host, &[vec!["pack"], files].concat()).await?,
                    ));
                }
                Ok(_) => error = error.caused_by(format!("node/{} has no pki/ca.key", node.name)),
                Err(why) => error = error.caused_by(why),
            }
        }
        Err(error.hint("give SSH access to one; with an external CA, join by hand"))
    }
}
