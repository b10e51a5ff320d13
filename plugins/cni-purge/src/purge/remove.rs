//! The changes, in order: nodes, API objects, and then the wait for kubelets.

use futures::future::join_all;
use tokio::sync::{OnceCell, Semaphore};
use upkeep::{backup::Backup, client::Connection, maintenance::Permit, ssh::Pending, ui::escape};

use super::{Installed, Run};
use crate::{
    act::{self, Cleaner},
    catalogue::Entry,
    decide::{
        gates::cluster_refusals,
        removal::{
            Removal,
            outcome::{ObjectLeft, Outcome, Report},
        },
        target::Mode,
    },
    facts::Objects,
    gather,
    render::purge as render,
};

impl Run<'_> {
    /// Removes the CNI from all nodes at the same time, and then from the cluster.
    pub(super) async fn remove(&self, objects: Option<&Objects>, backup: &Backup, permit: Permit<'_>) -> Report {
        let (preview, format) = (self.preview, self.format);
        let patterns = self.removal.catalogue.files();
        let pending = Pending::default();
        let has_agent = self.installed.is_some_and(Installed::has_agent);
        if let Some(installed) = self.installed
            && let Err(left) = installed.delete_agent(self, backup, permit).await
        {
            return Report {
                nodes: Vec::new(),
                objects: vec![left],
                backup: Some(backup.folder().display().to_string()),
            };
        }
        // From here on, an agent that still runs is a refusal.
        let deleted = Removal {
            mode: Mode::Rescue,
            ..*self.removal
        };
        let at = |node: &str, step: &'static str| pending.step(&escape(node), step);
        let mut cleaner = self.cleaner(&patterns, backup, permit, &at);
        if has_agent {
            cleaner.removal = &deleted;
        }
        let names = act::names(preview.nodes.iter().map(|plan| plan.node.as_str()));
        let work = preview.nodes.iter().zip(&names).map(async |(plan, name)| {
            let host = self.access.host(&plan.node)?;
            let work = async {
                if has_agent {
                    cleaner.agent_ended(&host).await;
                }
                if self.installed.is_some_and(|installed| installed.detaches_late(self)) {
                    // The next step reports what is left.
                    drop(cleaner.detach(&host, plan, &format!("{name}+installed")).await);
                }
                cleaner
                    .clean(
                        &host,
                        plan,
                        name,
                        self.access
                            .seen
                            .get(&plan.node)
                            .filter(|seen| !has_agent && !seen.output.is_empty()),
                    )
                    .await
            };
            let outcome = pending.until(&escape(&plan.node), work).await;
            let flags = self.cli.flags_for(&plan.node);
            render::report::node(self.ui, format, &preview.cni, &flags, &outcome);
            Some(outcome)
        });
        let line = |nodes: &str| format!("removing {} from {nodes}", escape(&preview.title));
        let outcomes = pending.show(self.ui, self.access.hosts.as_ref(), line, join_all(work));
        let nodes: Vec<Outcome> = outcomes.await.into_iter().flatten().collect();
        let mut left = Vec::new();
        if let Some(api) = &self.access.connection {
            if let Some(objects) = objects.filter(|objects| has_agent || !objects.is_empty()) {
                left = self.remove_objects(api, objects, &nodes, backup, permit).await;
            }
            left.extend(self.hung_pods(api, &nodes, permit).await);
        }
        let has_files = backup.folder().read_dir().is_ok_and(|mut files| files.next().is_some());
        Report {
            nodes,
            objects: left,
            backup: has_files.then(|| backup.folder().display().to_string()),
        }
    }

    pub(super) fn cleaner<'a>(
        &'a self,
        patterns: &'a [String],
        backup: &'a Backup,
        permit: Permit<'a>,
        at: &'a dyn Fn(&str, &'static str),
    ) -> Cleaner<'a> {
        Cleaner {
            removal: self.removal,
            patterns,
            limit: self.cli.timeout,
            backup,
            unconfirmed: Semaphore::new(act::UNCONFIRMED),
            api: self.access.connection.as_ref(),
            was_ready: OnceCell::new(),
            permit,
            is_interruptible: true,
            ui: self.ui,
            at,
        }
    }

    /// Waits until kubelets have deleted the pods that could not stop. Returns those that still exist.
    async fn hung_pods(&self, api: &Connection, outcomes: &[Outcome], permit: Permit<'_>) -> Vec<ObjectLeft> {
        let stopped = self.preview.stopped(outcomes);
        if stopped.is_empty() || permit.signal().get().is_some() {
            return Vec::new();
        }
        let pending = Pending::default();
        let work = act::pods::deleted(api, &stopped);
        let work = pending.until("the Terminating pods", work);
        let line = |pods: &str| format!("waiting until kubelet has deleted {pods}");
        let found = tokio::select! {
            found = pending.show(self.ui, None, line, work) => found,
            () = permit.stopped() => return Vec::new(),
        };
        found.unwrap_or_else(|error| {
            let text = "cannot check whether kubelet has deleted the Terminating pods";
            self.ui.warning(&format!("{text}: {}", escape(&error)));
            Vec::new()
        })
    }

    /// Whether the CNI is installed by now, or that is unknown. The nodes can have needed an hour, and tools such as Argo CD
    /// create again what a user has deleted. Then the objects are in use.
    async fn installed_again(&self, api: &Connection) -> Option<String> {
        let cluster = gather::cluster::read(api, self.removal.catalogue).await;
        let refusals = cluster_refusals(&cluster, self.removal.target);
        refusals.into_iter().next().map(|refusal| refusal.reason)
    }

    /// Deletes the API objects, if no node has anything of the CNI any more. Returns those that stay.
    async fn remove_objects(
        &self,
        api: &Connection,
        objects: &Objects,
        outcomes: &[Outcome],
        backup: &Backup,
        permit: Permit<'_>,
    ) -> Vec<ObjectLeft> {
        let not_clean = self.preview.not_clean(outcomes);
        let reason = match not_clean.is_empty() {
            true => self.installed_again(api).await,
            false => Some(render::objects_stay(self.preview, &not_clean)),
        };
        let Some(reason) = reason else {
            let entries: Vec<&Entry> = self.removal.target.entries().collect();
            return match gather::objects::on_nodes(api, &entries).await {
                Ok(nodes) => {
                    act::objects::remove(
                        api,
                        &Objects {
                            nodes,
                            ..objects.clone()
                        },
                        backup,
                        self.ui,
                        permit,
                    )
                    .await
                }
                Err(reason) => vec![ObjectLeft {
                    name: "all".to_owned(),
                    reason,
                }],
            };
        };
        let nodes = objects.nodes.iter().map(|residue| format!("node/{}", residue.node));
        let names = objects.names().into_iter().chain(nodes);
        names
            .map(|name| ObjectLeft {
                name,
                reason: reason.clone(),
            })
            .collect()
    }
}
