//! All checks before the first change, the preview, and the question.

use std::collections::BTreeSet;

use futures::future::try_join_all;
use upkeep::{
    Error, Result,
    access::Right,
    args::DryRun,
    lock::lease,
    maintenance::Question,
    report::ObjRef,
    ui::{list, plural},
};
use upkeep_drain::{Options, Plan, WorkloadName, outage_question};

use super::{
    Job, Work,
    decide::{Case, Step, order},
    facts::Scene,
    proofs, report,
};
use crate::options::Operation;

/// Findings of an evacuation that the steps handle.
const HANDLED: [&str; 6] = [
    "calico-ebpf",
    "etcd-member",
    "etcd-unknown",
    "kubelet-running",
    "node-silent",
    "daemonset",
];

impl Work<'_> {
    /// In the order of the run.
    pub(super) fn jobs(&self, mut scenes: Vec<Scene>) -> Result<Vec<Job>> {
        order::sort(&mut scenes, self.options);
        let (mut jobs, mut earlier, mut errors): (Vec<Job>, Vec<String>, Vec<Error>) = Default::default();
        for scene in scenes {
            let case = Case {
                earlier: &earlier,
                ..self.case(&scene, &[])
            };
            match case.next() {
                Ok(next) => {
                    self.report.borrow_mut().add(&case, &next);
                    earlier.extend(next.skip.is_none().then(|| scene.name.clone()));
                    jobs.push(Job {
                        scene,
                        confirmed: next.clone(),
                        next,
                        done: Vec::new(),
                        is_fresh: false,
                        proofs: None,
                    });
                }
                Err(error) => errors.push(error),
            }
        }
        // So that the user can repair all nodes at once.
        let last = errors.pop();
        errors.iter().for_each(|error| self.ui.error(error));
        last.map_or(Ok(jobs), Err)
    }

    /// Returns the pods that leave, and the workloads about whose outage the user has to be asked.
    pub(super) async fn preview(&self, jobs: &[Job]) -> Result<(Vec<ObjRef>, BTreeSet<WorkloadName>)> {
        let mut outages: BTreeSet<WorkloadName> = BTreeSet::new();
        let (mut warnings, mut pods): (Vec<String>, Vec<ObjRef>) = Default::default();
        for batch in self.batches(jobs) {
            let options = Options {
                delete: self.options.operation == Operation::Reset,
                ..self.drain_options(&jobs[batch])
            };
            if options.names.is_empty() {
                continue;
            }
            let mut plan = Plan::make(self.connection, options, None, self.run.identity(), self.time, &self.ui).await?;
            outages.extend(plan.unaccepted_outages());
            warnings.extend([plan.waive(&HANDLED), plan.dangers(&self.ui)].concat());
            plan.check(&self.ui)?;
            pods.extend(plan.pods());
        }
        self.check_rights(jobs).await?;
        try_join_all(jobs.iter().map(|job| self.check_later_steps(job))).await?;
        report::preview(&self.ui, &self.report.borrow());
        if !pods.is_empty() {
            let namespaces: BTreeSet<&String> = pods.iter().flat_map(|pod| &pod.namespace).collect();
            self.ui.paragraph(&format!(
                "This evicts {} in {}.",
                plural(pods.len(), "pod"),
                list(&namespaces, 5)
            ));
        }
        for job in jobs {
            warnings.extend(
                job.next
                    .warnings
                    .iter()
                    .map(|text| format!("node/{}: {text}", job.scene.name)),
            );
        }
        warnings.into_iter().for_each(|text| self.warn(text));
        Ok((pods, outages))
    }

    /// What the steps after the drain need.
    async fn check_later_steps(&self, job: &Job) -> Result<()> {
        if job.next.steps.contains(&Step::Reset)
            && let Some(refusal) = upkeep_cni::act::reset::refusals(self.connection, &self.host(&job.scene))
                .await?
                .pop()
        {
            return Err(self
                .case(&job.scene, &[])
                .refusal("its pod network could not be removed after the reset")
                .caused_by(refusal.reason)
                .hint(refusal.hint));
        }
        if job.next.steps.contains(&Step::Join) {
            self.check_join(&job.scene).await?;
        }
        proofs::check_possible(self, job).await
    }

    async fn check_rights(&self, jobs: &[Job]) -> Result<()> {
        let within = |namespace: &str, verb: &'static str, group: &'static str, resource: &'static str| Right {
            namespace: Some(namespace.to_owned()),
            ..Right::new(verb, group, resource, "")
        };
        let mut rights: Vec<Right> = ["create", "patch"]
            .map(|verb| within(lease::NAMESPACE, verb, "coordination.k8s.io", "leases"))
            .into();
        if jobs.iter().any(|job| job.next.steps.contains(&Step::Join)) {
            rights.extend(["create", "delete"].map(|verb| within("kube-system", verb, "", "secrets")));
            rights.push(Right::new("create", "", "nodes", ""));
        }
        let missing = self.explained(self.connection.lacks(rights).await)?;
        let text = format!("you are not allowed to {}", list(&missing, 5));
        match self.drain.dry_run {
            _ if missing.is_empty() => {}
            DryRun::Client => self.warn(text),
            _ => return Err(Error::failed(text).hint("ask for these permissions; docs/rbac has the roles")),
        }
        Ok(())
    }

    /// People mistake a reset for a reboot, and one cluster for another.
    pub(super) fn questions(&self, jobs: &[Job]) -> Vec<Question> {
        let changed: Vec<&Job> = jobs
            .iter()
            .filter(|job| job.next.steps.iter().any(|step| step.is_checked()))
            .collect();
        let (operation, cluster, nodes) = (
            self.options.operation,
            &self.connection.server,
            plural(changed.len(), "node"),
        );
        let ask = |text: String| Question::new(&format!("--{}", operation.name()), text, self.drain.yes);
        let by_name = |job: &Job| {
            let mut question: Question = ask(format!(
                "This resets node/{} of {cluster}. Type its name",
                job.scene.name
            ));
            question.name = Some(job.scene.name.clone());
            question
        };
        let outage = outage_question(self.outages.len()).map(|text| Question::new("an outage", text, false));
        let own: Vec<Question> = match operation {
            _ if changed.is_empty() => Vec::new(),
            Operation::Reboot => vec![ask(format!("Reboot {nodes} of {cluster}?"))],
            Operation::Shutdown => vec![ask(format!("Power off {nodes} of {cluster}?"))],
            Operation::PruneImages | Operation::Repair => vec![ask(format!("Remove the unused images of {nodes}?"))],
            Operation::Reset | Operation::Rejoin => changed.into_iter().map(by_name).collect(),
        };
        outage.into_iter().chain(own).collect()
    }
}
