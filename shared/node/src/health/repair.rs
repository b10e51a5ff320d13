//! The repairs of a node. Only a state chooses one, because tenants can get text into logs. None rewrites a setting.

use base64::{Engine as _, engine::general_purpose::STANDARD};
use serde_json::json;
use upkeep::{
    Error, Result,
    installer::Bundle,
    machine::DISABLE_FSTAB_SWAP,
    maintenance::Permit,
    ssh::{Host, Script},
    ui::list,
};

use super::{causes::disk::unused_images, gather::read};
use crate::images::{Image, Pruning, amount};

pub(super) const REPAIR: Script = Script::on_node(include_str!("repair.sh"));

/// One change on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Repair {
    /// Starts a unit.
    Start(String),
    /// Restarts a unit that runs.
    Restart(String),
    /// Lets each boot start a unit.
    Enable(String),
    /// Continues the process of a component that a signal has stopped.
    Resume(&'static str, u32),
    /// Turns swap off until the next boot.
    SwapOff,
    /// Writes the certificate of the CA from the kubeconfig of the kubelet.
    RestoreCa,
    /// Lets the kubelet request a new certificate and write its kubeconfig. It keeps this server, if it has one.
    Bootstrap(Option<String>),
    /// Removes images that nothing uses, and that the node has pulled.
    PruneImages(Vec<Image>),
}

/// What a kubelet needs to request a certificate. It has no `Debug`, because of the token.
#[derive(Clone, Default)]
pub struct Bootstrap {
    /// The URL of the API server.
    pub server: String,
    /// The certificate of the CA, in Base64.
    pub ca: String,
    /// A bootstrap token.
    pub token: String,
}

impl Bootstrap {
    /// `ca` is in PEM.
    pub fn new(server: &str, ca: &str, token: &str) -> Self {
        Self {
            server: server.to_owned(),
            ca: STANDARD.encode(ca),
            token: token.to_owned(),
        }
    }

    /// In one line.
    pub fn kubeconfig(&self) -> String {
        let cluster = json!({"server": self.server, "certificate-authority-data": self.ca});
        let kubeconfig = json!({
            "apiVersion": "v1", "kind": "Config", "current-context": "join",
            "clusters": [{"name": "kubernetes", "cluster": cluster}],
            "users": [{"name": "join", "user": {"token": self.token}}],
            "contexts": [{"name": "join", "context": {"cluster": "kubernetes", "user": "join"}}],
        });
        kubeconfig.to_string()
    }
}

impl Repair {
    /// Its name in documents.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Start(_) => "start-unit",
            Self::Restart(_) => "restart-unit",
            Self::Enable(_) => "enable-unit",
            Self::Resume(..) => "resume",
            Self::SwapOff => "swap-off",
            Self::RestoreCa => "restore-ca",
            Self::Bootstrap(_) => "bootstrap-kubelet",
            Self::PruneImages(_) => "prune-images",
        }
    }

    /// Its line in a preview.
    pub fn planned(&self) -> String {
        match self {
            Self::Start(unit) => format!("start {unit}"),
            Self::Restart(unit) if unit == "docker" => "restart docker, which can end all its containers".to_owned(),
            Self::Restart(unit) => format!("restart {unit}; containers keep running"),
            Self::Enable(unit) => format!("enable {unit}: the next boot would not start it"),
            Self::Resume(name, _) => format!("send SIGCONT to {name}"),
            Self::SwapOff => "turn swap off until the next boot: the kubelet does not start with it".to_owned(),
            Self::PruneImages(images) => {
                let names = images.iter().map(|image| image.tags.first().unwrap_or(&image.id));
                format!(
                    "remove {} that nothing uses now: {}",
                    amount(images),
                    list(names, usize::MAX)
                )
            }
            Self::RestoreCa => "write pki/ca.crt from the copy in kubelet.conf".to_owned(),
            Self::Bootstrap(_) => {
                "back up the credentials of the kubelet, and let it request new ones with a temporary token".to_owned()
            }
        }
    }

    /// What follows `node/NAME`.
    pub fn result(&self) -> String {
        match self {
            Self::Start(unit) => format!("{unit} started"),
            Self::Restart(unit) => format!("{unit} restarted"),
            Self::Enable(unit) => format!("{unit} enabled"),
            Self::Resume(name, _) => format!("{name} resumed"),
            Self::SwapOff => {
                format!("swap turned off; '{DISABLE_FSTAB_SWAP}; systemctl mask swap.target' there keeps it off")
            }
            Self::PruneImages(images) => format!("pruned: {}", amount(images)),
            Self::RestoreCa => "pki/ca.crt restored".to_owned(),
            Self::Bootstrap(_) => "certificate kubelet.conf issued".to_owned(),
        }
    }

    /// The next diagnosis shows whether it has helped. Only [`Repair::Bootstrap`] needs `bootstrap`.
    ///
    /// # Errors
    /// The node cannot be reached, or a command fails there.
    pub async fn apply(&self, permit: Permit<'_>, host: &Host, bootstrap: Option<&Bootstrap>) -> Result<()> {
        let (function, argument): (&str, String) = match self {
            Self::Start(unit) | Self::Restart(unit) if Bundle::of_unit(unit).is_some() => ("queue_unit", unit.clone()),
            Self::Start(unit) | Self::Restart(unit) => ("start_unit", unit.clone()),
            Self::Enable(unit) => ("enable_unit", unit.clone()),
            Self::Resume(_, process) => ("resume", process.to_string()),
            Self::SwapOff => ("swap_off", String::new()),
            Self::RestoreCa => ("restore_ca", String::new()),
            Self::Bootstrap(own) => {
                let mut bootstrap: Bootstrap = bootstrap
                    .cloned()
                    .ok_or_else(|| Error::failed("the kubelet needs a bootstrap token"))?;
                bootstrap.server = own.clone().unwrap_or(bootstrap.server);
                ("bootstrap", bootstrap.kubeconfig())
            }
            Self::PruneImages(images) => return Box::pin(prune(permit, host, images)).await,
        };
        host.call(REPAIR, &[function, &argument], b"", permit.step_timeout.0)
            .await?;
        Ok(())
    }
}

/// A pod can have started since the preview, and runtimes also remove an image that is in use.
async fn prune(permit: Permit<'_>, host: &Host, images: &[Image]) -> Result<()> {
    let unused: Vec<Image> = read(host, &[], |own, _| unused_images(own, &Pruning::default()))
        .await?
        .unwrap_or_default();
    if !images.iter().all(|image| unused.contains(image)) {
        return Err(Error::failed(format!(
            "the images of node/{} have changed since the preview",
            host.node()
        ))
        .next_run("re-run"));
    }
    let ids = images.iter().map(|image| image.id.as_str());
    let words: Vec<&str> = ["remove_images"].into_iter().chain(ids).collect();
    let said: Vec<u8> = host.call(REPAIR, &words, b"", permit.step_timeout.0).await?;
    match read(host, &[], |own, _| own.images()).await? {
        Some(left) if left.all.iter().all(|image| !words.contains(&image.id.as_str())) => Ok(()),
        _ => Err(
            Error::failed(format!("cannot remove the images of node/{}", host.node()))
                .caused_by(
                    String::from_utf8_lossy(&said)
                        .lines()
                        .next()
                        .unwrap_or("its runtime does not confirm it"),
                )
                .hint("a runtime needs some space even for that: delete another file first"),
        ),
    }
}
