//! The end of an operation. `recover` is done when the control plane and the kubeconfig of the user work.

use std::collections::BTreeSet;

use upkeep::{
    Error, Exit, Result,
    error::status,
    hint::{Remark, as_root},
    ssh::Host,
    ui::{command, escape, given_flags, list},
};
use upkeep_node::health::{Fault, Link, Outlook};

use super::runner::Runner;
use crate::{
    Id,
    access::Examination,
    decide::{Severity, outage},
    facts::Layout,
    plan::Operation,
    report as render,
};

const ADMIN: &str = "/etc/kubernetes/admin.conf";

impl Runner<'_> {
    /// Returns whether one is missing now.
    pub(super) fn note_working(&mut self) -> bool {
        let now: BTreeSet<Id> = self
            .cluster()
            .voters()
            .filter(|peer| peer.works())
            .map(|peer| peer.id())
            .collect();
        self.working.extend(&now);
        self.working != now
    }

    /// A member that has just worked gets the time of a step for its answer.
    async fn compare_data(&mut self) {
        let mut wait = self.run.waiting();
        self.note_working();
        loop {
            (self.observation.facts, self.observation.diagnosis) = self
                .access
                .diagnose_with(Examination::Kept(&self.observation.facts))
                .await;
            if !self.note_working()
                || wait
                    .pause("for all members to answer", &self.observation.diagnosis.summary())
                    .await
                    .is_err()
            {
                return;
            }
        }
    }

    pub(super) async fn verify(&mut self) -> Result<()> {
        let rest: Error = self.with_broken_links(Error::new(
            Exit::Incomplete,
            "the control plane has problems that this command does not repair",
        ));
        let rest: Error = self.plan.left.iter().chain(&self.left).fold(rest, Error::caused_by);
        if self.operation.compares_data() {
            self.compare_data().await;
        }
        let diagnosis = &self.observation.diagnosis;
        let has_failed = self.operation.leaves_problems(diagnosis, &self.cluster());
        self.plan.notes.extend(
            self.operation
                .unchecked(&self.observation.facts, diagnosis)
                .map(Remark::from),
        );
        let is_idle: bool = !self.run.has_begun() && !has_failed && rest.causes().is_empty();
        // The kubeconfig of the user can be the one thing that is broken.
        if is_idle && !self.operation.is_recovery() {
            self.ui.status("nothing to do");
        }
        self.ui.data(&render::verdict(diagnosis));
        let has_hints: bool = (self.operation.is_recovery() || has_failed) && self.show_findings();
        self.plan
            .notes
            .iter()
            .for_each(|note| self.ui.remark(Severity::Info, note));
        if has_failed && !self.observation.facts.lacks_etcd() {
            let error: Error = rest.reworded(|_| "etcd has problems that this command does not repair".to_owned());
            Err(if has_hints {
                error.hint("follow the hints above")
            } else {
                error
            })
        } else if has_failed || !rest.causes().is_empty() {
            Err(rest)
        } else if self.operation.is_recovery() {
            self.verify_access().await?;
            if is_idle {
                self.ui.status("nothing to do");
            }
            Ok(())
        } else {
            Ok(())
        }
    }

    /// The cause comes before the steps and the waits. Without a quorum, an unexplained fault is an effect of that.
    pub(super) fn show_faults(&mut self) {
        let cluster = self.cluster();
        let is_cause = |fault: &&Fault| match fault.outlook {
            Outlook::Lasts => true,
            Outlook::Settles if fault.evidence.is_empty() => false,
            _ => cluster.margin().has_quorum(),
        };
        for node in cluster
            .control_plane()
            .filter(|_| matches!(self.operation, Operation::Recover { .. }))
        {
            if let Some(fault) = node.local.control_plane.fault().filter(is_cause) {
                fault.show(self.ui, &node.name);
                self.shown.push((node.name.clone(), fault.clone()));
            }
        }
    }

    /// Returns whether one has a hint.
    pub(super) fn show_findings(&self) -> bool {
        // The member inside of a server that restarts comes and goes, so the warnings are its effects.
        let mut locals = self
            .observation
            .facts
            .machines
            .iter()
            .flat_map(|machine| &machine.local);
        let has_cause: bool = self.operation.is_recovery() && locals.any(|local| local.is_broken_server());
        let hidden: Severity = if has_cause { Severity::Warning } else { Severity::Info };
        let findings = self
            .observation
            .diagnosis
            .causes_first(&self.observation.facts)
            .into_iter()
            // The error of the run has the broken links.
            .filter(|finding| finding.severity > hidden && finding.id != "N1")
            .filter(|finding| {
                self.observation.facts.kubernetes.is_some()
                    || !self.operation.is_recovery()
                    || !outage::can_wait(finding)
            });
        let findings = Vec::from_iter(findings);
        for finding in &findings {
            self.ui.paragraph(&self.ui.styles().finding(finding, 8));
        }
        findings.iter().any(|finding| !finding.hints.is_empty())
    }

    /// Adds the first broken link of each node.
    pub(super) fn with_broken_links(&self, error: Error) -> Error {
        let cluster = self.cluster();
        let nodes = cluster
            .control_plane()
            .filter(|node| self.operation.is_recovery() && !node.local.explains_stopped_etcd());
        nodes.fold(error, |error, node| {
            let (name, plane) = (&node.name, &node.local.control_plane);
            match plane.fault() {
                Some(fault) => {
                    let is_shown: bool = self.shown.iter().any(|(on, shown)| on == name && shown == fault);
                    let text: String = if is_shown { fault.summary.clone() } else { fault.text() };
                    error.caused_by(format!("node {name}: {text}")).hint(&fault.hint)
                }
                None if plane.works() => error,
                None => {
                    let why: Option<&str> = plane.unexamined.as_deref().or(plane.health.unread);
                    let why: &str = why.unwrap_or("etcd has shown no quorum");
                    error.caused_by(format!("node {name}: its control plane is not tested: {why}"))
                }
            }
        })
    }

    async fn verify_access(&mut self) -> Result<()> {
        let cluster = self.cluster();
        let names: Vec<&String> = cluster.control_plane().map(|node| &node.name).collect();
        let Some(host) = names.first().and_then(|name| self.observation.hosts.get(*name)) else {
            if cluster.layout == Layout::Kubeadm {
                self.ui
                    .note("only etcd was checked: --sudo also checks the rest of the control plane");
            }
            return Ok(());
        };
        self.ui
            .status(&escape(&format!("the control plane works on {}", list(&names, 7))));
        for node in cluster.control_plane() {
            if let Some(fault) = &node
                .local
                .control_plane
                .health
                .fault
                .as_ref()
                .filter(|fault| fault.link == Link::PodNetwork)
            {
                self.ui.note(&escape(&format!(
                    "node {}: {}; {}",
                    node.name,
                    fault.text(),
                    fault.hint
                )));
            }
        }
        let unread: Vec<&String> = cluster
            .addresses
            .keys()
            .filter(|name| !self.powered_off.contains(name))
            .filter(|name| !self.observation.hosts.contains_key(*name))
            .collect();
        let rest: Result<()> = match unread.is_empty() {
            true => Ok(()),
            false => {
                let text: String = format!(
                    "SSH has not read {}, so nothing was repaired or renewed there",
                    list(unread, 7)
                );
                Err(Error::new(Exit::Incomplete, text)
                    .hint("run this command there too, or add --ssh-host=NODE=ADDRESS"))
            }
        };
        let admin: &str = cluster
            .layout
            .distribution()
            .map_or(ADMIN, |bundle| bundle.admin_kubeconfig);
        let Some(connection) = self.access.reconnect(self.ui).await else {
            self.ui.note("you have no kubeconfig");
            self.ui
                .hint(as_root("on these nodes", format!("export KUBECONFIG={admin}")));
            return rest;
        };
        // A load balancer needs a moment.
        let is_accepted = async || match connection.client.list_core_api_versions().await {
            Err(error) if status(&error).is_some_and(|status| status.code == 401) => Ok(false),
            answer => answer.map(|_| true).map_err(|error| connection.explain(&error)),
        };
        let is_accepted: bool = self
            .run
            .patiently("your kubeconfig", is_accepted)
            .await
            .map_err(|error| {
                Error::new(
                    Exit::Incomplete,
                    format!(
                        "your kubeconfig does not reach the control plane at {}",
                        connection.server
                    ),
                )
                .caused_by(error)
                .hint("check that address, and the load balancer")
            })?;
        if is_accepted && !matches!(self.operation, Operation::Recover { renew_certs: true, .. }) {
            return rest;
        }
        let why: String = match (is_accepted, connection.expired_certificate()) {
            (true, _) => "a copy of admin.conf keeps its old certificate".to_owned(),
            (false, Some(end)) => format!("the API server rejects your kubeconfig, whose certificate expired on {end}"),
            (false, None) => "the API server rejects your kubeconfig".to_owned(),
        };
        let line: String = renewal(host, admin, connection.user.as_deref().unwrap_or_default());
        let name: &str = admin.rsplit('/').next().unwrap_or_default();
        self.ui
            .warning(&format!("{why}; this gives your user the certificate of {name}:"));
        self.ui.status(&format!("  {line}"));
        self.plan.notes.push(format!("{why}: {line}").into());
        if is_accepted {
            return rest;
        }
        let error = Error::new(Exit::Incomplete, "kubectl does not work yet: run the command above");
        Err(rest.err().into_iter().fold(error, Error::caused_by).finally())
    }
}

/// It keeps the server and the other contexts of the kubeconfig.
fn renewal(host: &Host, admin: &str, user: &str) -> String {
    let read: String = host.by_hand(&format!("grep client-$part-data {admin}"));
    let set: String = format!(
        "kubectl config set-credentials {}",
        command(
            "--embed-certs",
            [user]
                .into_iter()
                .chain(given_flags(&["kubeconfig"]).iter().map(String::as_str))
        )
    );
    format!(
        "(d=$(mktemp -d) || exit; for part in certificate key; do {read} | tr -d ' ' | cut -d : -f 2 | base64 -d >$d/$part; done; \
         test -s $d/key && {set} --client-certificate=$d/certificate --client-key=$d/key; rm -r $d)"
    )
}
