//! A cluster of the real kubeadm: three control plane nodes with stacked etcd, real kubelets, and machines that lose
//! power. There is one test, because the cluster takes a minute to start.

use std::{fs, io::Read as _, path::Path, process::Command, time::Duration};

use testsupport::{Kubeadm, Ran, stretched, wait_for};

use crate::kit::{findings, row};

/// The time limit of a run, including timeouts of the API server.
const PATIENCE: Duration = Duration::from_secs(60);
/// The time until members notice a failure.
const SOON: Duration = Duration::from_secs(60);

struct Seat<'a> {
    cluster: &'a Kubeadm,
}

impl Seat<'_> {
    /// The plugin in the network of the cluster.
    fn run(&self, args: &[&str]) -> Ran {
        let mut command = self.cluster.command(env!("CARGO_BIN_EXE_kubectl-etcd_status"));
        // Three control planes on one machine are slow.
        command.env_clear().arg("--timeout=10s").args(args);
        Ran::to_the_end(command, PATIENCE)
    }

    fn look(&self, kubeconfig: &Path, args: &[&str]) -> Ran {
        let kubeconfig = kubeconfig.display().to_string();
        self.run(&[&["--kubeconfig", &kubeconfig], args].concat())
    }

    /// Copies the client certificate of a control plane node.
    fn certificates(&self, into: &Path) -> Vec<String> {
        let file = |name: &str| {
            let text = self
                .cluster
                .host(1)
                .read(&["cat", &format!("/etc/kubernetes/pki/etcd/{name}")]);
            let path = into.join(name);
            fs::write(&path, text).unwrap();
            path.display().to_string()
        };
        vec![
            format!("--cacert={}", file("ca.crt")),
            format!("--cert={}", file("healthcheck-client.crt")),
            format!("--key={}", file("healthcheck-client.key")),
        ]
    }
}

#[test]
#[ignore = "takes minutes: run make test-kubeadm"]
fn w_kubeadm_with_nothing_but_a_kubeconfig() {
    if !Kubeadm::is_available() {
        return;
    }
    let cluster = Kubeadm::up();
    let seat = Seat { cluster: &cluster };
    let admin = cluster.kubeconfig();
    let ran = seat.look(&admin, &[]).expect(0);
    ran.says("OK 3/3 (need 2), can lose 1")
        .says("cp1")
        .says("cp2")
        .says("cp3")
        .says("leader");
    ran.says_nothing_of("WARN");
    // Every API server leads to all members.
    for number in 1..=3 {
        seat.look(&cluster.kubeconfig_of(number), &[]).expect(0).says("OK 3/3");
    }
    let operator = cluster.user_with_roles("operator", &["etcd-status-look", "etcd-status-nodes"]);
    let ran = wait_for("the roles to be in force", SOON, || {
        let ran = seat.look(&operator, &[]);
        ran.text().contains("OK 3/3").then_some(ran)
    });
    ran.expect(0).says_nothing_of("WARN");

    let folder = tempfile::tempdir().unwrap();
    let certificates = seat.certificates(folder.path());
    let certificates: Vec<&str> = certificates.iter().map(String::as_str).collect();
    let ran = seat.look(&admin, &certificates).expect(0);
    ran.says("OK 3/3 (need 2), can lose 1")
        .says("TERM")
        .says_nothing_of("was not checked");
    let seen = seat.look(&admin, &[&certificates[..], &["-o", "json"]].concat()).json();
    // The first control plane node bootstraps a new cluster if it loses its data.
    let trap = findings(&seen, "M9");
    assert_eq!(trap.len(), 1, "{seen:#}");
    assert!(trap[0]["evidence"].as_str().unwrap().contains("cp1"), "{trap:?}");

    one_machine_without_power(&seat, &operator);
    two_machines_without_power(&seat, &certificates);

    let dir = cluster.dir().to_owned();
    drop(cluster);
    // The logs stay when any test has failed.
    assert!(
        !dir.exists() || dir.join("keep").exists(),
        "{} is left behind",
        dir.display()
    );
    assert_eq!(left_behind(&dir), Vec::<String>::new());
}

fn one_machine_without_power(seat: &Seat<'_>, operator: &Path) {
    let admin = seat.cluster.kubeconfig();
    seat.cluster.host(3).power_off();
    let ran = wait_for("a leader that both follow", SOON, || {
        let ran = seat.look(&admin, &[]);
        ran.text().contains("AT RISK 2/3").then_some(ran)
    });
    ran.says("not healthy: cp3").says_nothing_of("M3");
    assert!(ran.took < stretched(Duration::from_secs(12)), "{:?}", ran.took);
    let seen = seat.look(&admin, &["-o", "json"]).expect(1).json();
    assert_ne!(row(&seen, "cp3")["state"], "Healthy");
    // Without permission for pods/exec, the remaining pod shows the name.
    seat.look(operator, &[]).expect(1).says("AT RISK 2/3").says("cp3");
    seat.look(&admin, &["what-if", "kill", "cp2"]).expect(1).says("0/3");
}

/// The API server then returns Forbidden or timeouts.
fn two_machines_without_power(seat: &Seat<'_>, certificates: &[&str]) {
    seat.cluster.host(2).power_off();
    let first = seat.cluster.kubeconfig_of(1);
    let ran = wait_for("the API server to notice", SOON, || {
        let ran = seat.look(&first, &[]);
        (!ran.text().contains("AT RISK")).then_some(ran)
    });
    ran.expect(1);
    let text = seat.look(&first, &[]).text();
    assert!(text.contains("UNKNOWN") || text.contains("LOST"), "{text}");
    assert!(!text.contains("AT RISK") && !text.contains("OK "), "{text}");
    // etcd itself still answers.
    let endpoint = format!("--endpoints=https://{}:2379", seat.cluster.host(1).address());
    let ran = seat.run(&[&[endpoint.as_str()], certificates].concat()).expect(1);
    ran.says("LOST 0/3 (need 2)")
        .says("cp1")
        .says("cp2")
        .says("cp3")
        .says("CRIT Q1");
}

/// Processes, mounts, links and cgroups of this machine that name the cluster.
fn left_behind(dir: &Path) -> Vec<String> {
    let mut left = Vec::new();
    let bed = dir.to_str().unwrap();
    for process in std::fs::read_dir("/proc").unwrap().flatten() {
        let mut environment = Vec::new();
        let open = std::fs::File::open(process.path().join("environ"));
        if open.and_then(|mut file| file.read_to_end(&mut environment)).is_ok()
            && String::from_utf8_lossy(&environment).contains(bed)
        {
            left.push(format!("process {}", process.path().display()));
        }
    }
    let mounts = std::fs::read_to_string("/proc/mounts").unwrap();
    left.extend(
        mounts
            .lines()
            .filter(|line| line.contains(bed))
            .map(|line| format!("mount {line}")),
    );
    let links = Command::new("ip").args(["link", "show"]).output().unwrap();
    let links = String::from_utf8_lossy(&links.stdout).into_owned();
    left.extend(
        links
            .lines()
            .filter(|line| line.contains("v-cp"))
            .map(|line| format!("link {line}")),
    );
    let of_v1 = std::fs::read_dir("/sys/fs/cgroup")
        .unwrap()
        .flatten()
        .map(|entry| entry.path());
    for hierarchy in of_v1.chain(["/sys/fs/cgroup".into()]) {
        let below = std::fs::read_dir(hierarchy).into_iter().flatten().flatten();
        // Their names contain the ID of the process that deletes them.
        let ours = below.filter(|entry| {
            let name = entry.file_name().into_string().unwrap_or_default();
            let owner = name.strip_prefix("upkeep-kubeadm-");
            owner.is_some_and(|owner| !Path::new("/proc").join(owner).exists())
        });
        left.extend(ours.map(|entry| format!("cgroup {}", entry.path().display())));
    }
    left
}
