//! Calls `judge.sh`, which shares no code with the plugins.

pub mod budget;
pub mod damage;

use std::fs;

use testsupport::{DEFAULT_TIMEOUT, Live, Ran, wait_for};

use crate::{
    results::FALSE_OK,
    site::{SPENT, Site},
};

#[expect(clippy::exit, reason = "the exit code tells this result from a failed assertion")]
fn false_ok(evidence: &str) -> ! {
    eprintln!("{evidence}");
    std::process::exit(FALSE_OK)
}

impl Site {
    fn ask(&self, seconds: u32, checks: &str, without: &str) -> Ran {
        Live::start(
            self.cluster
                .script("../../drills/judge.sh", &[&seconds.to_string(), checks, without]),
        )
        .finish()
    }

    /// Records the hosts of a new cluster.
    pub fn remember(&self) {
        self.ask(0, "remember", "").expect(0);
    }

    /// Takes the hosts and objects as they are now for the right ones.
    pub fn accept_setup(&self) {
        self.ask(60, "hosts begin", "").expect(0);
    }

    /// Waits until these checks hold. It is for a setup, so a failure is not that of a plugin.
    pub fn holds(&self, checks: &str) {
        self.ask(240, checks, "").expect(0);
    }

    /// Records the objects that have to stay as they are, and writes a marker.
    pub fn begin(&self) {
        self.ask(60, "begin", "").expect(0);
    }

    /// Writes a marker just before a fault. A repair that returns to earlier data loses it.
    pub fn mark(&self) {
        self.ask(60, "mark", "").expect(0);
    }

    /// The operation is meant to change the objects whose `Kind/namespace/name` contains this pattern.
    pub fn may_change(&self, pattern: &str) {
        fs::write(self.cluster.dir().join("judge/changes"), pattern).unwrap();
    }

    /// Waits until this check of the judge fails, and no other one in its place.
    pub fn broken(&self, check: &str) {
        // On a healthy cluster, new pods and the rules for their Service need some seconds, too.
        let seconds: u32 = match check {
            "pods" => 20,
            "traffic" | "nodeports" => 8,
            _ => 0,
        };
        let ran = wait_for(format!("the failure of {check}"), DEFAULT_TIMEOUT, || {
            Some(self.ask(seconds, check, "")).filter(|ran| ran.code != Some(0))
        });
        assert!(ran.stdout.starts_with(&format!("{check}: ")), "{}", ran.text());
        eprintln!("\nbroken: {}", ran.stdout);
    }

    /// Whether the control plane answers, and each node starts a new pod. Pods that do not start stay until the next call.
    pub fn works_within(&self, seconds: u32) -> bool {
        self.ask(seconds, "starts", "").code == Some(0)
    }

    /// The checks of the network that still fail after so many seconds. A new pod or Service makes agents write their rules again,
    /// so those come only after all works between pods that stay.
    pub fn network_faults(&self, seconds: u32) -> Vec<String> {
        let mut answers = [(seconds, "network"), (seconds.max(15), "new-network")]
            .into_iter()
            .map(|(limit, mode)| self.ask(limit, mode, ""));
        answers.find(|ran| ran.code != Some(0)).map_or_else(Vec::new, |ran| {
            eprintln!("\nbroken: {}", ran.stderr);
            ran.stdout.lines().map(str::to_owned).collect()
        })
    }

    /// Whether the objects, and what belongs to other programs on the hosts, are as they were.
    pub fn is_intact(&self) -> bool {
        let ran: Ran = self.ask(0, "objects foreign", "");
        eprint!("{}", ran.stdout);
        ran.code == Some(0)
    }

    /// Ends the drill unless the cluster works. `without` has what the operation was meant to take away.
    pub fn judge(&self, without: &str) {
        let ran = self.ask(150, "all", without);
        eprintln!("\nthe judge, after {:.1?}: {}", ran.took, ran.text());
        if ran.code != Some(0) {
            false_ok(
                &self
                    .try_admin("kubectl get pods -A -o wide --request-timeout=5s")
                    .stdout,
            );
        }
    }

    /// After `recover`, the control plane needs no more time.
    pub fn works_at_once(&self) {
        let ran = self.ask(
            5,
            "etcd api",
            &fs::read_to_string(self.cluster.dir().join(SPENT)).unwrap_or_default(),
        );
        if ran.code != Some(0) {
            false_ok(&ran.text());
        }
    }

    /// For a drill that does not restore its cluster.
    pub fn spend(&self, without: &str) {
        fs::write(self.cluster.dir().join(SPENT), without).unwrap();
    }

    pub fn last_judgement(&self) {
        self.judge(&fs::read_to_string(self.cluster.dir().join(SPENT)).unwrap_or_default());
    }
}
