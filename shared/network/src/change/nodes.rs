//! Reads, saves and changes one node.

use k8s_openapi::jiff::Timestamp;
use upkeep::{Error, Result, ssh::Host};

use super::Permitted;
use crate::{
    act::{
        self,
        node::{Failure, SwitchedOff},
    },
    decide::plan::{Batch, Plan},
    facts::Local,
    gather,
};

impl Permitted<'_> {
    /// The node as it is now, after the step of a killed run has ended.
    pub async fn local(&self, host: &Host) -> Result<Local> {
        act::node::idle(host, self.options.step_timeout, &self.ui).await?;
        Ok(gather::node::read(host, &self.catalogue.files(), self.options.timeout)
            .await
            .local?)
    }

    /// Its rules, addresses, routes and CNI configurations.
    pub async fn save_node(&self, host: &Host) -> Result<()> {
        self.save_node_with(host, Vec::new()).await
    }

    /// The same with more files.
    pub async fn save_node_with(&self, host: &Host, files: Vec<String>) -> Result<()> {
        let (machine, output) =
            gather::node::read_with_output(host, &self.catalogue.files(), self.options.timeout).await;
        let local = machine.local?;
        let configs: Vec<String> = local
            .configs
            .iter()
            .map(|config| config.path.clone())
            .chain(files)
            .collect();
        let saved = act::node::backup(host, (&local, &output), &configs, self.options.timeout).await?;
        // A node can get several repairs.
        let name = format!(
            "{}+{}",
            act::names([host.node()]).concat(),
            Timestamp::now().as_millisecond()
        );
        act::write_backup(&self.backup, &name, &saved)
    }

    pub async fn run(&self, host: &Host, batches: &[Batch]) -> Result<()> {
        self.permit.step().await?;
        succeeded(
            host,
            act::node::apply(self.permit, host, batches, self.options.step_timeout).await?,
        )
    }

    /// For rules that the connection may need: the node restores them unless a new login works.
    pub async fn remove(&self, host: &Host, plan: &Plan) -> Result<()> {
        self.permit.step().await?;
        match act::node::switch_off(
            self.permit,
            host,
            &plan.switch_off,
            Some(&self.api),
            self.options.step_timeout,
        )
        .await?
        {
            SwitchedOff::Confirmed(failures) => succeeded(host, failures)?,
            SwitchedOff::Undone { .. } => {
                return Err(Error::failed(format!(
                    "node {} has restored the rules, because SSH or the API server needs them",
                    host.node()
                )));
            }
        }
        self.run(host, &plan.remove).await
    }
}

fn succeeded(host: &Host, mut failures: Vec<Failure>) -> Result<()> {
    failures.pop().map_or(Ok(()), |Failure { tool, said }| {
        Err(Error::failed(format!("{tool} failed on node {}", host.node())).caused_by(said))
    })
}
