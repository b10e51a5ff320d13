//! `kubeadm join` with a token of its own.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use jiff::{SignedDuration, Timestamp};
use k8s_openapi::api::core::v1::{Node, NodeSpec, Secret};
use kube::{
    Api,
    api::{DeleteParams, ObjectMeta},
};
use ring::{digest, rand};
use serde_json::json;
use upkeep::{Error, Result, ui::list};

use super::{
    Work,
    decide::join::shared_files,
    facts::{Saved, Scene},
    records::is_missing,
};
use crate::{drive::patch::post_params, facts::Ready};

/// kubeadm itself gives up earlier. It matters only if this program is killed.
const LIFETIME: SignedDuration = SignedDuration::from_mins(15);

fn token_text(bytes: &[u8]) -> String {
    bytes
        .iter()
        .filter_map(|byte| char::from_digit(u32::from(byte % 32), 32))
        .collect()
}

/// The public part of the token. It follows from the node, so that a second run finds the token of a killed one.
fn token_id(node: &str) -> String {
    token_text(&digest::digest(&digest::SHA256, node.as_bytes()).as_ref()[..6])
}

impl Work<'_> {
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
        let token = self.patiently(name, async || self.create_token(name).await).await?;
        let cluster =
            json!({"server": self.kubeadm.server, "certificate-authority-data": STANDARD.encode(&self.kubeadm.ca)});
        let discovery = json!({
            "apiVersion": "v1", "kind": "Config", "current-context": "join",
            "clusters": [{"name": "kubernetes", "cluster": cluster}],
            "users": [{"name": "join", "user": {"token": token}}],
            "contexts": [{"name": "join", "context": {"cluster": "kubernetes", "user": "join"}}],
        });
        let configuration = case.join_configuration(case.identified()?, &saved, &token);
        let joined = self
            .act(
                scene,
                &["join", &configuration.to_string(), &discovery.to_string()],
                b"",
            )
            .await;
        // The next step tries again.
        drop(self.delete_token(name).await);
        joined.map(drop).map_err(|error| {
            let why = error
                .causes()
                .first()
                .unwrap_or(&error.to_string())
                .replace(&token, "TOKEN");
            let hint = if why.contains("[ERROR") {
                "fix that, or name the check in --ignore-preflight-errors"
            } else {
                ""
            };
            Error::failed(format!("kubeadm join failed on node/{name}"))
                .caused_by(why)
                .hint(hint)
        })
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
            donor.machine = Some(self.idle_machine(&self.host(&donor)).await);
            match self
                .case(&donor, &[])
                .identified()
                .map(|machine| shared_files(machine, self.kubeadm.has_own_etcd))
            {
                Ok(files) if files.contains(&"pki/ca.key") => {
                    return self.act(&donor, &[vec!["pack"], files].concat(), b"").await;
                }
                Ok(_) => error = error.caused_by(format!("node/{} has no pki/ca.key", node.name)),
                Err(why) => error = error.caused_by(why),
            }
        }
        Err(error.hint("give SSH access to one; with an external CA, join by hand"))
    }

    async fn create_token(&self, node: &str) -> Result<String> {
        let random = rand::generate::<[u8; 16]>(&rand::SystemRandom::new())
            .map_err(|_| Error::failed("the system gives no random numbers"))?;
        let (id, secret) = (token_id(node), token_text(&random.expose()));
        let fields = [
            ("token-id", id.as_str()),
            ("token-secret", &secret),
            ("description", &format!("kubectl evacuate {node} --rejoin")),
            ("expiration", &format!("{:.0}", Timestamp::now() + LIFETIME)),
            ("usage-bootstrap-authentication", "true"),
            ("auth-extra-groups", "system:bootstrappers:kubeadm:default-node-token"),
        ];
        let object = Secret {
            metadata: ObjectMeta {
                name: Some(format!("bootstrap-token-{id}")),
                ..ObjectMeta::default()
            },
            type_: Some("bootstrap.kubernetes.io/token".to_owned()),
            string_data: Some(fields.map(|(key, value)| (key.to_owned(), value.to_owned())).into()),
            ..Secret::default()
        };
        self.delete_token(node).await?;
        self.explained(self.secrets().create(&post_params(), &object).await)?;
        Ok(format!("{id}.{secret}"))
    }

    fn secrets(&self) -> Api<Secret> {
        Api::namespaced(self.lists.client(), "kube-system")
    }

    async fn delete_token(&self, node: &str) -> Result<()> {
        match self
            .secrets()
            .delete(&format!("bootstrap-token-{}", token_id(node)), &DeleteParams::default())
            .await
        {
            Err(error) if is_missing(&error) => Ok(()),
            answer => self.explained(answer).map(drop),
        }
    }

    pub(super) async fn await_join(&self, scene: &Scene) -> Result<()> {
        let name = &scene.name;
        self.patiently(name, async || self.delete_token(name).await).await?;
        let lacks = async || match self.node(name).await? {
            node if node.ready != Ready::True => Ok(Some("it is not Ready".to_owned())),
            node if node.is_control_plane && self.kubeadm.has_own_etcd => self.missing_member(scene).await,
            _ => Ok(None),
        };
        self.wait(name, "become Ready", lacks).await?;
        // For example that of the encryption of Secrets.
        let now = self.idle_machine(&self.host(scene)).await?.api_server_flags;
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
