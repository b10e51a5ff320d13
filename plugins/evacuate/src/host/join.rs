//! `kubeadm join` with a token of its own.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use k8s_openapi::api::core::v1::{Node, NodeSpec};
use kube::{Api, api::ObjectMeta};
use serde_json::json;
use upkeep::{Error, Result, ssh::HostError, ui::list};

use super::{
    Permitted, Work,
    decide::join::shared_files,
    facts::{Saved, Scene},
    machine,
};
use crate::{drive::patch::post_params, facts::Ready};

impl Work<'_> {
    /// Runs the checks of kubeadm while the node still works.
    pub(super) async fn check_join(&self, scene: &Scene) -> Result<()> {
        let case = self.case(scene, &[]);
        let configuration = case.join_configuration(case.identified()?, &Saved::default(), "unused.0000000000000000");
        let output: Vec<u8> = machine::ask(&self.pinned(scene)?, &["preflight", &configuration.to_string()]).await?;
        case.check_preflight(&String::from_utf8_lossy(&output))?;
        if scene.is_control_plane(self.options) {
            self.shared_keys(scene).await?;
        }
        Ok(())
    }

    /// An archive from another control plane node. It stays in memory.
    pub(super) async fn shared_keys(&self, scene: &Scene) -> Result<Vec<u8>> {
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
                    return Ok(machine::ask(&self.pinned(&donor)?, &[vec!["pack"], files].concat()).await?);
                }
                Ok(_) => error = error.caused_by(format!("node/{} has no pki/ca.key", node.name)),
                Err(why) => error = error.caused_by(why),
            }
        }
        Err(error.hint("give SSH access to one; with an external CA, join by hand"))
    }
}

impl Permitted<'_> {
    pub(super) async fn join(&self, scene: &Scene) -> Result<()> {
        let (name, saved, case) = (
            &scene.name,
            scene.saved.clone().unwrap_or_default(),
            self.case(scene, &[]),
        );
        if scene.node.is_some() {
            let is_ready = async || {
                Ok((self.node(name).await?.ready == Ready::True)
                    .then(|| "kubeadm cannot join while the Node is still Ready".to_owned()))
            };
            self.wait(name, "stop reporting", is_ready).await?;
        } else if !saved.labels.is_empty() {
            self.create_node(name, &saved).await?;
        }
        if let Some(archive) = saved.archive.as_ref().filter(|_| !saved.extra_files.is_empty()) {
            let content = std::fs::read(archive)
                .map_err(|error| Error::failed(format!("cannot read {}", archive.display())).caused_by(error))?;
            let words: Vec<&str> = ["unpack"]
                .into_iter()
                .chain(saved.extra_files.iter().map(String::as_str))
                .collect();
            self.act(scene, &words, &content).await?;
        }
        if saved.is_control_plane {
            self.act(scene, &["unpack"], &self.shared_keys(scene).await?).await?;
        }
        let token = self.run.patiently(name, async || self.create_token(name).await).await?;
        let cluster =
            json!({"server": self.kubeadm.server, "certificate-authority-data": STANDARD.encode(&self.kubeadm.ca)});
        let discovery = json!({
            "apiVersion": "v1", "kind": "Config", "current-context": "join",
            "clusters": [{"name": "kubernetes", "cluster": cluster}],
            "users": [{"name": "join", "user": {"token": token}}],
            "contexts": [{"name": "join", "context": {"cluster": "kubernetes", "user": "join"}}],
        });
        let machine = case.identified()?;
        let words = [
            "join",
            &case.join_configuration(machine, &saved, &token).to_string(),
            &discovery.to_string(),
        ];
        let evidence = match machine::act(self.permit, self.pinned(scene)?, &words, b"").await {
            Err(HostError::Script(evidence)) => evidence,
            // After a lost connection, kubeadm continues and needs the token. The next step or run deletes it.
            ended => return Ok(ended.map(drop)?),
        };
        drop(self.delete_token(name).await);
        let why = evidence.said.replace(&token, "TOKEN");
        let hint = if why.contains("[ERROR") {
            "fix that, or name the check in --ignore-preflight-errors"
        } else {
            ""
        };
        Err(Error::failed(format!("kubeadm join failed on node/{name}"))
            .caused_by(why)
            .hint(hint))
    }

    /// The kubelet takes it over. So the scheduler never sees the node without its taints.
    async fn create_node(&self, name: &str, saved: &Saved) -> Result<()> {
        let node = Node {
            metadata: ObjectMeta {
                name: Some(name.to_owned()),
                labels: Some(saved.labels.clone()),
                ..ObjectMeta::default()
            },
            spec: Some(NodeSpec {
                taints: Some(saved.taints.clone()),
                provider_id: saved.provider_id.clone(),
                ..NodeSpec::default()
            }),
            status: None,
        };
        self.explained(
            Api::<Node>::all(self.lists.client())
                .create(&post_params(), &node)
                .await,
        )?;
        self.ui.data(&format!("node/{name} created with its labels and taints"));
        Ok(())
    }

    pub(super) async fn await_join(&self, scene: &Scene) -> Result<()> {
        let name = &scene.name;
        self.run.patiently(name, async || self.delete_token(name).await).await?;
        let lacks = async || match self
            .node(name)
            .await
            .map_err(|error| error.reworded(|text| format!("cannot read its Node yet: {text}")))?
        {
            node if node.ready != Ready::True => Ok(Some("it is not Ready".to_owned())),
            node if node.is_control_plane && self.kubeadm.has_own_etcd => self.missing_member(scene).await,
            _ => Ok(None),
        };
        self.wait(name, "become Ready", lacks).await?;
        // For example that of the encryption of Secrets.
        let now = self
            .run
            .patiently(name, async || Ok(self.idle_machine(scene).await?))
            .await?
            .api_server_flags;
        let lost: Vec<String> = scene
            .saved
            .iter()
            .flat_map(|saved| saved.api_server_flags.keys())
            .filter(|flag| !now.is_empty() && !now.contains_key(*flag))
            .map(|flag| format!("--{flag}"))
            .collect();
        if !lost.is_empty() {
            self.warn(format!(
                "the API server of node/{name} lacks flags of its old manifest, which is in the backup: {}",
                list(lost, 10)
            ));
        }
        Ok(())
    }
}
