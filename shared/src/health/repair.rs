//! The repairs of a node. Only a state chooses one, because tenants can get text into logs. None rewrites a setting.

use serde_json::json;

use crate::{
    Error, Result,
    machine::DISABLE_FSTAB_SWAP,
    maintenance::Permit,
    ssh::{Host, Script},
};

const REPAIR: Script = Script::on_node(include_str!("repair.sh"));

/// One change on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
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
}

/// What a kubelet needs to request a certificate. It has no `Debug`, because of the token.
#[derive(Default)]
#[non_exhaustive]
pub struct Bootstrap {
    /// The API server for new nodes.
    pub server: String,
    /// The certificate of the CA, in Base64.
    pub ca: String,
    /// A bootstrap token.
    pub token: String,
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
            Self::Start(unit) | Self::Restart(unit) => ("start_unit", unit.clone()),
            Self::Enable(unit) => ("enable_unit", unit.clone()),
            Self::Resume(_, process) => ("resume", process.to_string()),
            Self::SwapOff => ("swap_off", String::new()),
            Self::RestoreCa => ("restore_ca", String::new()),
            Self::Bootstrap(own) => {
                let Bootstrap { server, ca, token } =
                    bootstrap.ok_or_else(|| Error::failed("the kubelet needs a bootstrap token"))?;
                let cluster = json!({"server": own.as_ref().unwrap_or(server), "certificate-authority-data": ca});
                let kubeconfig = json!({
                    "apiVersion": "v1", "kind": "Config", "current-context": "bootstrap",
                    "clusters": [{"name": "kubernetes", "cluster": cluster}],
                    "users": [{"name": "bootstrap", "user": {"token": token}}],
                    "contexts": [{"name": "bootstrap", "context": {"cluster": "kubernetes", "user": "bootstrap"}}],
                });
                ("bootstrap", kubeconfig.to_string())
            }
        };
        host.call(REPAIR, &[function, &argument], b"", permit.step_timeout.0)
            .await?;
        Ok(())
    }
}
