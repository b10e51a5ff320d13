//! What every command needs: the options, the cluster, and what is known about finalizers.

use std::time::{Duration, Instant};

use k8s_openapi::jiff::SignedDuration;
use upkeep::{
    Error, Exit, Result,
    about::Minor,
    args::KubeArgs,
    client::{Agent, Connection, connect_with_managed_fields},
    discovery::Discovery,
    ui::{Ui, human_duration},
};

use crate::{
    facts::{Facts, Key},
    gather::ApiReader,
    knowledge::Knowledge,
    options::Options,
};

const AGENT: Agent = Agent {
    name: "kubectl-finalize",
    version: env!("CARGO_PKG_VERSION"),
};

pub struct Context<'a> {
    pub options: &'a Options,
    pub ui: &'a Ui,
    pub connection: Connection,
    pub discovery: Discovery,
    pub knowledge: Knowledge,
    /// When the command began.
    pub began: Instant,
    /// How far the API server's clock is ahead of this machine's.
    pub skew: SignedDuration,
    /// The Kubernetes release of the server. Nothing if it is unknown.
    pub release: Option<Minor>,
    /// The version of the server as it reports it.
    pub version: String,
}

impl<'a> Context<'a> {
    /// Connects, and reads what the server serves.
    pub async fn connect(options: &'a Options, kube: &KubeArgs, ui: &'a Ui, knowledge: Knowledge) -> Result<Self> {
        let late = |_| {
            Error::new(
                Exit::Deadline,
                "the API server did not respond in time; nothing was changed",
            )
        };
        let began = Instant::now();
        let limit = options.time_limit;
        let connected = tokio::time::timeout(limit, connect_with_managed_fields(kube, &AGENT, ui)).await;
        let connection = connected.map_err(late)??;
        let asked = async { futures::join!(Discovery::ask(&connection), connection.ask_server()) };
        let (discovery, server) = tokio::time::timeout(limit, asked).await.map_err(late)?;
        server.untested(&AGENT).iter().for_each(|text| ui.warning(text));
        let discovery = discovery?;
        warn_of_skew(ui, server.skew);
        Ok(Self {
            options,
            ui,
            connection,
            discovery,
            knowledge,
            began,
            skew: server.skew,
            release: server.release(),
            version: server.version.map(|(text, _)| text).unwrap_or_default(),
        })
    }

    /// Until `--timeout` is over.
    pub fn time_left(&self) -> Duration {
        self.options.time_limit.saturating_sub(self.began.elapsed())
    }

    pub fn reader(&self) -> ApiReader<'_> {
        ApiReader::new(&self.connection, &self.discovery, self.options.chunk_size)
    }

    /// Nothing is known yet about the target.
    pub fn facts(&self, target: Key) -> Facts {
        Facts {
            release: self.release,
            version: self.version.clone(),
            ..Facts::of(&self.discovery, target, self.skew)
        }
    }
}

fn warn_of_skew(ui: &Ui, skew: SignedDuration) {
    if skew.is_zero() {
        return;
    }
    let seconds = human_duration(Duration::from_secs(skew.as_secs().unsigned_abs()));
    let way = if skew.is_negative() { "ahead of" } else { "behind" };
    ui.warning(&format!(
        "the clock of this machine is {seconds} {way} the clock of the API server; finalize uses the server's clock"
    ));
}
