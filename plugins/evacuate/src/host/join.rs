//! `kubeadm join` with a token of its own.

use k8s_openapi::api::core::v1::{Node, NodeSpec};
use kube::{Api, api::ObjectMeta};
use serde_json::json;
use upkeep::{Error, Result, ssh::HostError, ui::list};
use upkeep_drain::{Ready, post_params};
use upkeep_node::health::Bootstrap;

use super::{
    Permitted,
    before_join::archive,
    decide::kept::add_names,
    facts::{Saved, Scene},
    health, machine,
};

impl Permitted<'_> {
    pub(super) async fn join(&self, scene: &Scene) -> Result<()> {
        let (name, saved, case) = (
            &scene.name,
            scene.saved.clone().unwrap_or_default(),
            self.case(scene, &[]),
        );
        let (keys, carried) = match saved.is_control_plane {
            true => self.control_plane_files(scene).await?,
            false => Default::default(),
        };
        if scene.node.is_some() {
            let is_ready = async || {
                Ok((self.node(name).await?.ready == Ready::True)
                    .then(|| "kubeadm cannot join while the Node is still Ready".to_owned()))
            };
            self.wait(name, "stop reporting", is_ready).await?;
        } else if !saved.labels.is_empty() {
            self.create_node(name, &saved).await?;
        }
        if saved.archive.is_some() && !saved.extra_files.is_empty() {
            let content: Vec<u8> = archive(saved.archive.as_deref())?;
            let words: Vec<&str> = ["unpack"]
                .into_iter()
                .chain(saved.extra_files.iter().map(String::as_str))
                .collect();
            self.act(scene, &words, &content).await?;
        }
        if saved.is_control_plane {
            self.act(scene, &["unpack"], &keys).await?;
            self.issue_certificates(scene, &saved).await?;
        }
        let token = self.run.patiently(name, async || self.create_token(name).await).await?;
        let discovery: String = Bootstrap::new(&self.kubeadm.server, &self.kubeadm.ca, &token).kubeconfig();
        let machine = case.identified()?;
        let is_plain = |url: &&str| url.chars().all(|c| c.is_ascii_alphanumeric() || ":/.-[]".contains(c));
        let words = [
            "join",
            &case.join_configuration(machine, &saved, &token).to_string(),
            &discovery,
            if machine.kubeadm < Some(22) && saved.is_control_plane {
                "--experimental-patches=patches"
            } else {
                ""
            },
            if case.kubelet_differences().is_empty() {
                "config.yaml"
            } else {
                "nothing"
            },
            Some(saved.server.as_str()).filter(is_plain).unwrap_or_default(),
        ];
        let patches: Vec<String> = carried
            .iter()
            .map(|one| format!("{}={}", one.name, json!(one.patch)))
            .collect();
        let words: Vec<&str> = words.into_iter().chain(patches.iter().map(String::as_str)).collect();
        let evidence = match machine::act(
            self.permit,
            self.pinned(scene)?,
            &words,
            &archive(saved.kubelet_archive.as_deref())?,
        )
        .await
        {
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
        let error = Error::failed(format!("kubeadm join failed on node/{name}"));
        Err(health::explain(self, scene, error).await.caused_by(why).hint(hint))
    }

    /// A join would give them only the names in `kubeadm-config`.
    async fn issue_certificates(&self, scene: &Scene, saved: &Saved) -> Result<()> {
        let mut cluster = self.kubeadm.cluster.clone();
        let words: Vec<&str> = [vec!["issue"], add_names(&mut cluster, &saved.certificate_names)].concat();
        let configuration: String = format!("{}\n---\n{cluster}\n", self.init_configuration(scene)?);
        self.act(scene, &words, configuration.as_bytes()).await.map(drop)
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
        health::unless_broken(self, scene, self.wait(name, "become Ready", lacks)).await?;
        let now = self
            .run
            .patiently(name, async || Ok(self.idle_machine(scene).await?))
            .await?;
        let wanted: usize = now
            .files
            .iter()
            .filter(|file| file.matches('/').count() == 1 && file.starts_with("manifests/") && file.ends_with(".yaml"))
            .count();
        let late = async || {
            let (ready, late): (Vec<_>, Vec<_>) = self
                .residents(name)
                .await?
                .into_iter()
                .filter(|pod| pod.owner.ends_with(&format!("-{name}")))
                .partition(|pod| pod.is_ready);
            Ok((ready.len() < wanted).then(|| {
                format!(
                    "{} of {wanted} are Ready; not Ready: [{}]",
                    ready.len(),
                    list(late.iter().map(|pod| &pod.owner), 2)
                )
            }))
        };
        health::unless_broken(self, scene, self.wait(name, "start its static pods", late)).await?;
        super::proofs::after_join(self, scene).await?;
        if let Some(saved) = scene
            .saved
            .as_ref()
            .filter(|saved| !saved.server.is_empty() && saved.server != now.server)
        {
            self.warn(format!(
                "the kubelet of node/{name} now uses {}, because {} did not answer",
                now.server, saved.server
            ));
        }
        Ok(())
    }
}
