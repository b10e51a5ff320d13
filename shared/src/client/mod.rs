//! Connects to the API server as kubectl does.
//!
//! In order: [`kubeconfig`] reads the files. [`choice`] chooses context, cluster and user, and applies the flags.
//! [`plain`] removes credentials from connections without TLS. [`config`] converts the result for kube-rs, with the
//! proxy from [`proxy`]. [`tls`] has the certificates, and [`transport`] makes the connections.
//!
//! [`session`] then sends every request. It adds credentials ([`credentials`], [`exec`]), limits time and size
//! ([`bounds`]) and shows warnings of the server ([`warnings`]). [`managed`] removes `managedFields` from responses,
//! and [`item`] decodes objects one by one. [`pace`] slows down watches that end immediately. [`served`]
//! chooses the API versions of old servers.
//!
//! The loader and the HTTP stack of kube-rs differ from kubectl, so they are not used unchanged: missing files, unknown
//! users, `NO_PROXY`, credentials without TLS, certificates, token files with a final line break, blocking credential
//! plugins, no retry after a 401, hidden retries.

mod bounds;
mod choice;
mod config;
mod credentials;
mod decoded;
mod exec;
mod item;
mod kubeconfig;
mod kubeconfig_file;
mod log;
mod managed;
mod pace;
mod pages;
mod plain;
mod proxy;
mod served;
mod server;
mod session;
mod shallow;
mod tls;
mod transport;
mod update;
mod warnings;

use std::sync::Arc;
use std::time::Duration;

use crate::args::KubeArgs;
use crate::error::{self, Error, Result};
use crate::ui::Ui;

pub use decoded::{Decoded, Lost, Name, Unread};
pub use item::Item;
pub use kubeconfig::{Names, names};
pub use log::log_to_stderr;
pub use managed::ManagedFields;
pub use pages::{fewer, pages};
pub use served::Feature;
pub use server::Server;
pub use shallow::{Shallow, TOO_DEEP};
pub use update::{TRIES, Write, update};

/// The program, for the user agent.
#[derive(Debug, Clone, Copy)]
pub struct Agent {
    /// The binary: `kubectl-evacuate`.
    pub name: &'static str,
    /// Its version, without `v`: `0.1.0`.
    pub version: &'static str,
}

impl Agent {
    /// `kubectl-evacuate/v0.1.0 (linux/amd64)`, with the names of Go for system and architecture, as other clients have
    /// in audit logs.
    pub fn user_agent(&self) -> String {
        let os = match std::env::consts::OS {
            "macos" => "darwin",
            os => os,
        };
        let arch = match std::env::consts::ARCH {
            "x86_64" => "amd64",
            "x86" => "386",
            "aarch64" => "arm64",
            "powerpc64" => "ppc64le",
            arch => arch,
        };
        format!("{}/v{} ({os}/{arch})", self.name, self.version)
    }
}

/// Time limits for the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// For one request and its response; for a watch until the response starts. `None` means no limit
    /// (`--request-timeout=0`).
    pub request: Option<Duration>,
    /// Between two events of a watch. The server ends a watch after 60 s, so only a dead connection reaches this limit.
    pub idle: Duration,
}

impl Limits {
    /// 60 s for a request, and 75 s between two events of a watch.
    pub const DEFAULT: Self = Self {
        request: Some(Duration::from_secs(60)),
        idle: Duration::from_secs(75),
    };

    /// Requests end with the `--timeout` of a plugin, unless `--request-timeout` is set.
    pub fn within(args: &KubeArgs, timeout: Duration) -> Self {
        match args.request_timeout {
            Some(_) => Self::from_args(args),
            None => Self {
                request: Some(timeout),
                ..Self::DEFAULT
            },
        }
    }

    /// The default, with the value of `--request-timeout`.
    pub fn from_args(args: &KubeArgs) -> Self {
        let request = args.request_timeout.or(Self::DEFAULT.request);
        Self {
            request: request.filter(|limit| !limit.is_zero()),
            ..Self::DEFAULT
        }
    }
}

/// Settings of plugins and tests, in addition to the flags.
#[derive(Debug, Clone, Copy)]
pub struct Options {
    /// Time limits for the server.
    pub limits: Limits,
    /// Whether a credential plugin can ask the user. False during shell completion.
    pub interactive: bool,
}

impl Options {
    fn from_args(args: &KubeArgs) -> Self {
        Self {
            limits: Limits::from_args(args),
            interactive: true,
        }
    }
}

/// A client and its settings.
#[derive(Clone)]
pub struct Connection {
    /// The client; cheap to clone.
    pub client: kube::Client,
    /// The namespace of `-n`, else of the context, else of the pod, else `default`.
    pub namespace: String,
    /// The address of the API server, `https://host:port`.
    pub server: String,
    /// The name of the context, if there is one.
    pub context: Option<String>,
    /// The name of the user entry, if there is one.
    pub user: Option<String>,
    /// The program.
    pub agent: Agent,
    warnings: Arc<warnings::Warnings>,
    versions: Arc<served::Versions>,
    impersonates: bool,
    certificate_end: Option<jiff::Timestamp>,
}

/// An extension of a request whose `Warning:` headers do not concern the user.
#[derive(Debug, Clone, Copy)]
pub struct WithoutWarnings;

impl Connection {
    /// Whether `--as` or the kubeconfig names another user. Then no request can choose its own.
    pub fn impersonates(&self) -> bool {
        self.impersonates
    }

    /// The day on which the client certificate of the kubeconfig expired. `None`: it is valid, or there is none.
    pub fn expired_certificate(&self) -> Option<String> {
        let end = self.certificate_end.filter(|end| *end < jiff::Timestamp::now())?;
        Some(end.strftime("%Y-%m-%d").to_string())
    }

    /// Shows a warning once per run. Escapes the text.
    pub fn warn_once(&self, text: &str) {
        self.warnings.say(text);
    }

    /// The same connection, whose responses keep `managedFields`.
    pub fn with_managed_fields(&self) -> Self {
        let inner = self.client.clone();
        let service = tower::service_fn(move |mut request: http::Request<kube::client::Body>| {
            request.extensions_mut().insert(ManagedFields::Bounded);
            let inner = inner.clone();
            async move { inner.send(request).await }
        });
        Self {
            client: kube::Client::new(service, &self.namespace),
            ..self.clone()
        }
    }

    /// The same connection to a server that is known to be down. Each request fails at once, and so waits for no time limit.
    pub fn failing_with(&self, error: Error) -> Self {
        let service = tower::service_fn(move |_: http::Request<kube::client::Body>| {
            std::future::ready(Err::<http::Response<kube::client::Body>, Error>(error.clone()))
        });
        Self {
            client: kube::Client::new(service, &self.namespace),
            ..self.clone()
        }
    }

    /// Whether no kubeconfig has chosen its server.
    pub fn has_default_server(&self) -> bool {
        self.server.trim_end_matches('/') == error::DEFAULT_SERVER
    }

    /// The error as kubectl would print it.
    pub fn explain(&self, error: &kube::Error) -> Error {
        let explained: Error = error::from_kube(error, &self.server);
        let is_rejected: bool = error::status(error).is_some_and(|status| status.code == 401);
        match self.expired_certificate().filter(|_| is_rejected) {
            Some(day) => explained.caused_by(format!("the client certificate of your kubeconfig expired on {day}")),
            None => explained,
        }
    }
}

/// Connects with the flags of a command line. Reads files and may run a credential plugin, but sends no request yet.
///
/// # Errors
/// An invalid kubeconfig, a name that it does not contain, or missing credentials.
pub async fn connect(args: &KubeArgs, agent: &Agent, ui: &Ui) -> Result<Connection> {
    connect_with(args, agent, ui, Options::from_args(args)).await
}

/// As [`connect`], but responses keep `managedFields`, which show who has set which field.
///
/// # Errors
/// As [`connect`].
pub async fn connect_with_managed_fields(args: &KubeArgs, agent: &Agent, ui: &Ui) -> Result<Connection> {
    open(args, agent, ui, Options::from_args(args), ManagedFields::Bounded).await
}

/// As [`connect`], with other limits.
///
/// # Errors
/// As [`connect`].
pub async fn connect_with(args: &KubeArgs, agent: &Agent, ui: &Ui, options: Options) -> Result<Connection> {
    open(args, agent, ui, options, ManagedFields::LeftOut).await
}

async fn open(
    args: &KubeArgs,
    agent: &Agent,
    ui: &Ui,
    options: Options,
    managed_fields: ManagedFields,
) -> Result<Connection> {
    let sources = kubeconfig::Sources::from_env(args.kubeconfig.clone());
    let choice = choice::choose(&kubeconfig::load(&sources)?, args)?;
    let mut choice = choice::fall_back(choice, args, &choice::Pod::from_env())?;
    let proxies = proxy::Proxies::from_env();
    if let Some(warning) = plain::leave_out(&mut choice)? {
        ui.warning(&warning);
    }
    let tls = tls::Settings::read(&choice)?;
    let certificate_end = tls.certificate_end();
    let config = config::build(&choice, &proxies, &agent.user_agent())?;
    let server = config::shown(&config.cluster_url);
    let versions: Arc<served::Versions> = Arc::default();
    let client = session::open(config, tls, &choice, options, managed_fields, Arc::clone(&versions), ui).await;
    let client = client.map_err(|error| config::explain(&error, &server))?;
    Ok(Connection {
        client,
        certificate_end,
        impersonates: choice.user.impersonate.is_some(),
        namespace: choice.namespace.unwrap_or_else(|| "default".to_owned()),
        server,
        context: choice.context,
        user: args
            .impersonate
            .clone()
            .or(Some(choice.user_name))
            .filter(|name| !name.is_empty()),
        agent: *agent,
        versions,
        warnings: Arc::new(warnings::Warnings::new(ui.clone())),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_user_agent_is_built_like_kubectls() {
        let text = Agent {
            name: "kubectl-evacuate",
            version: "0.1.0",
        }
        .user_agent();
        assert!(text.starts_with("kubectl-evacuate/v0.1.0 ("), "{text}");
        #[cfg(all(target_os = "linux", target_arch = "x86_64"))]
        assert!(text.ends_with(" (linux/amd64)"), "{text}");
    }

    #[test]
    fn a_request_timeout_of_zero_is_no_limit() {
        let with = |seconds| {
            Limits::from_args(&KubeArgs {
                request_timeout: Some(Duration::from_secs(seconds)),
                ..KubeArgs::default()
            })
        };
        assert_eq!(Limits::from_args(&KubeArgs::default()), Limits::DEFAULT);
        assert_eq!(with(0).request, None);
        assert_eq!(with(5).request, Some(Duration::from_secs(5)));
        assert_eq!(with(5).idle, Limits::DEFAULT.idle);
    }
}
