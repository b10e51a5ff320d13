//! `kubectl upkeep`: the first step of each drill that breaks a cluster, and its own drills.

use std::{
    fs,
    path::PathBuf,
    process::Command,
    sync::{
        Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, Instant},
};

use testsupport::{Live, Ran};

use crate::{
    etcd::faults::SIGN,
    nodes::repair::{FREE_DISK, with_restart},
    site::Site,
};

const LINE: &str = "upkeep --sudo";
/// The words of the commands that diagnose or repair.
const REPAIRS: [&str; 3] = [" --repair", "cni-purge doctor", "etcd-status recover"];
/// Faults need some time to show. For longer, the step waits only while the screen says that something is starting.
const PATIENCE: Duration = Duration::from_secs(25);
const STARTING: Duration = Duration::from_secs(135);

/// What `kubectl upkeep` has done in this drill.
#[derive(Default)]
pub struct Overviews {
    has_run: AtomicBool,
    is_judged: AtomicBool,
    /// They fail the drill only at its end, so that it still tests the repair.
    mistakes: Mutex<Vec<String>>,
}

/// upkeep stops at its time limit, which a very slow node exceeds. Its last line then waits longer.
pub fn longer_run(ran: &Ran) -> Option<&str> {
    let last: &str = ran.stdout.lines().last()?.trim();
    (ran.code == Some(4) && last.starts_with("kubectl upkeep --sudo --timeout=")).then_some(last)
}

impl Site {
    /// It keeps the saved addresses apart, because some drills test the other plugins without them.
    pub fn use_state_of_upkeep(&self, command: &mut Command) {
        if !self.keeps_records() {
            let own: PathBuf = self.cluster.dir().join("upkeep-state");
            self.forget_records(&own);
            command.env("XDG_STATE_HOME", own);
        }
        command.env_remove("UPKEEP_FACTS");
    }

    pub fn upkeep(&self, line: &str) -> Ran {
        let mut command = self.command(line);
        self.use_state_of_upkeep(&mut command);
        let ran: Ran = Live::start(command).finish();
        eprintln!("{}after {:.1?}", ran.text(), ran.took);
        ran
    }

    /// Runs it before the first diagnosis or repair of a drill. It must end with a verdict, whatever is broken.
    pub fn upkeep_before(&self, line: &str) {
        let is_repair: bool = REPAIRS.iter().any(|words| line.contains(words));
        if is_repair && !self.overviews.has_run.swap(true, Ordering::Relaxed) {
            let ran: Ran = self.upkeep(LINE);
            if !matches!(ran.code, Some(0 | 1 | 4)) || !ran.stdout.contains(" Deletions ") {
                self.mistake(format!("it has no verdict:\n{}", ran.text()));
            }
        }
    }

    /// Runs it before `repair`, for the first fault of a drill. Its first problem has to contain `cause`. Its last line has to
    /// begin with `plugin`, or be a command that `repair` prints.
    #[track_caller]
    pub fn upkeep_first(&self, cause: &str, plugin: &str, repair: impl FnOnce() -> Ran) -> Ran {
        if self.overviews.is_judged.swap(true, Ordering::Relaxed) {
            return repair();
        }
        self.overviews.has_run.store(true, Ordering::Relaxed);
        let began = Instant::now();
        let has_cause = |ran: &Ran| {
            ran.stdout
                .split("\n\n")
                .nth(1)
                .is_some_and(|first| first.contains(cause))
        };
        let overview: Ran = loop {
            let mut ran: Ran = self.upkeep(LINE);
            if let Some(longer) = longer_run(&ran) {
                ran = self.upkeep(longer.trim_start_matches("kubectl "));
            }
            let limit: Duration = if ran.stdout.contains("\nstarting ") {
                STARTING
            } else {
                PATIENCE
            };
            if has_cause(&ran) || began.elapsed() > limit {
                break ran;
            }
            std::thread::sleep(Duration::from_secs(2));
        };
        let repaired: Ran = repair();
        let last: &str = overview.stdout.lines().last().unwrap_or_default().trim();
        if overview.code != Some(1) || !has_cause(&overview) {
            self.mistake(format!("{cause:?} is not its first problem:\n{}", overview.text()));
        } else if !last.starts_with(&format!("kubectl {plugin}")) && !repaired.text().contains(last) {
            self.mistake(format!(
                "its last line does not lead to the repair:\n{}",
                overview.text()
            ));
        } else {
            eprintln!("\nupkeep has named the fault first, and leads to the repair: {last}");
        }
        repaired
    }

    fn mistake(&self, text: String) {
        self.overviews.mistakes.lock().unwrap().push(text);
    }

    pub fn judge_upkeep(&self) {
        let mistakes = self.overviews.mistakes.lock().unwrap();
        assert!(mistakes.is_empty(), "kubectl upkeep: {}", mistakes.join("\n"));
    }

    /// With and without SSH, until `is_over`.
    fn gives_no_alarm(&self, mut is_over: impl FnMut() -> bool) {
        while !is_over() {
            for line in ["upkeep", LINE] {
                let ran: Ran = self.upkeep(line);
                if ran.code != Some(0) {
                    self.mistake(format!("a false alarm:\n{}", ran.text()));
                }
            }
            let ran: Ran = self.purge("doctor");
            if ran.code == Some(1) {
                self.mistake(format!("a false alarm of doctor:\n{}", ran.text()));
            }
        }
    }
}

/// A rolling update of the CNI, and the first minute after a reboot.
pub fn while_starting(site: &Site) {
    if !site.cluster.is_k3s() {
        site.may_change("DaemonSet/.*(calico-node|flannel)");
        let agent: &str = if site.is_old {
            "-n kube-flannel ds/kube-flannel-ds"
        } else {
            "-n kube-system ds/calico-node"
        };
        site.admin(&format!("kubectl rollout restart {agent}"));
        let mut rollout = Live::start(site.shell(&format!("kubectl rollout status --timeout=5m {agent}")));
        site.gives_no_alarm(|| !rollout.is_running());
        rollout.finish().expect(0);
    }
    site.cluster.host("w1").power_off();
    site.power_on("w1");
    let began = Instant::now();
    site.gives_no_alarm(|| began.elapsed() > Duration::from_secs(60));
}

/// What only SSH shows, and a report about it.
pub fn machines(site: &Site) {
    site.show("upkeep", "upkeep").expect(0);
    site.upkeep(LINE)
        .expect(0)
        .says("the first certificate expires in 36")
        .says("the fullest disk");

    site.sh(
        "w1",
        "mount -o remount,size=256m /run; head -c $(($(stat -fc '%a * %S' /run) - 8000000)) /dev/zero >/run/filler",
    );
    site.upkeep(LINE).expect(1).says("node w1: the disk at /run is");
    site.sh("w1", FREE_DISK);

    site.sh("cp1", &format!("days=20; {SIGN}"));
    let due: Ran = site.upkeep(LINE).expect(1);
    let line: &str = due
        .says("the first certificate expires in 19 days")
        .stdout
        .lines()
        .last()
        .unwrap()
        .trim();
    site.paste(&format!("{line} --yes")).expect(0);

    // A setting and the log of the kubelet both contain it.
    const SECRET: &str = "hunter2xyzzy";
    with_restart(
        site,
        &format!(r#"sed -i 's/"$/ --{SECRET}=10.9.8.7"/' /var/lib/kubelet/kubeadm-flags.env"#),
    );
    site.upkeep_first("does not know a flag", "evacuate node/w1", || {
        site.evacuate("w1 --repair --yes").expect(4)
    });
    site.upkeep("upkeep --sudo --report=report.md").expect(1).says(SECRET);
    let report: String = fs::read_to_string(site.cluster.dir().join("report.md")).unwrap();
    eprintln!("{report}");
    assert!(report.contains("node <node-1>: the kubelet does not start"));
    for private in [SECRET, "10.9.8.7", "10.77.", "w1", "cp1", "viewer"] {
        assert!(!report.contains(private), "{private}");
    }
    with_restart(
        site,
        &format!("sed -i 's/ --{SECRET}=10.9.8.7//' /var/lib/kubelet/kubeadm-flags.env"),
    );

    // It accepts connections, and never answers.
    site.sh("w2", "pkill -STOP -x sshd");
    let frozen: Ran = site.upkeep(LINE);
    site.sh("w2", "pkill -CONT -x sshd");
    assert!(frozen.took < Duration::from_secs(30));
    frozen.expect(4).says("node w2").says("the API server is ready");

    site.sh("w1", "systemctl stop kubelet");
    site.wait_silent("w1");
    site.upkeep("upkeep")
        .expect(1)
        .says("has 1 problem")
        .says("\n  kubectl upkeep --sudo\n");
    let line: String = site
        .show("upkeep-fault", LINE)
        .expect(1)
        .stdout
        .lines()
        .last()
        .unwrap()
        .trim()
        .to_owned();
    site.paste(&format!("{line} --yes")).expect(0);
}
