//! A removal during which hosts, connections, servers or the command itself fail. The next run always finishes the work.

use std::fs;

use serde_json::json;
use testsupport::{CNI_TOOLS, Cluster, DEFAULT_TIMEOUT, Hosts, Live, Options, Ran, TestHost, wait_for};

use crate::{
    kit::{SITE, plain, run},
    nodes_only::{LOCK, UNLOCK},
    state::{assert_state, state},
};

pub const RESIDUE: [&str; 3] = ["sh", "-c", include_str!("residue.sh")];

/// Closes all SSH connections of a host.
const LOSE: &str = "pkill -KILL -f '^sshd.*: root@'";
/// Waits until [`release`].
pub const HOLD: &str = "while [ -e /run/faults ]; do sleep 0.1; done";
/// Leaves no space in `/run`, which is not a part of the disk.
const FILL_RUN: &str =
    r#"mount -o "remount,size=$(df --block-size=1 --output=used /run | tail -n 1 | tr -d ' ')" /run"#;

/// Hosts from which Calico has to be removed, and a last one that never had it.
struct Bed {
    hosts: Hosts,
    cluster: Cluster,
    /// The state of the last host.
    clean: Vec<String>,
    /// The flags for SSH to the others.
    login: Vec<String>,
}

impl Bed {
    /// Starts so many hosts with Calico. Nothing if this machine cannot run hosts.
    fn start(count: usize) -> Option<Self> {
        if !Hosts::can_run_with(&CNI_TOOLS) {
            return None;
        }
        let hosts = Hosts::start(count + 1);
        for host in hosts.iter() {
            host.exec(&SITE).expect(0);
            // Other CNIs use it as well.
            host.install("cni-portmap", "/opt/cni/bin/portmap");
        }
        let clean = state(hosts.host(count + 1));
        for host in hosts.iter().take(count) {
            host.exec(&RESIDUE).expect(0);
        }
        let cluster = Cluster::start(Options {
            controller_manager: false,
            scheduler: false,
            kwok: false,
            ..Options::default()
        });
        let login = [hosts.flags(), hosts.addresses()[..count].to_vec()].concat();
        Some(Self {
            hosts,
            cluster,
            clean,
            login,
        })
    }

    fn purge(&self, args: &[&str]) -> Ran {
        run(&self.cluster, &self.login, &[&["calico", "--yes"][..], args].concat())
    }

    /// Starts a removal, and does not wait for its end.
    fn begin(&self, mode: &str) -> Live {
        let mut command = plain(&["calico", "--yes", mode]);
        command.envs(self.cluster.env()).args(&self.login);
        Live::start(command)
    }

    /// Begins two removals at the same time, and waits until both want to change these hosts. [`release`] lets them.
    fn begin_two(&self, hosts: &[&TestHost]) -> [Live; 2] {
        for host in hosts {
            fail(host, "flock", "-n 9", "[12]", HOLD);
        }
        // Only one can have the lock of the pod network.
        let mut both = [self.begin("--rescue"), self.begin("--nodes-only")];
        wait_for("both commands to change the hosts", DEFAULT_TIMEOUT, || {
            for command in &mut both {
                assert!(command.is_running(), "{}", command.said());
            }
            hosts.iter().all(|host| faults(host) == 2).then_some(())
        });
        both
    }

    #[track_caller]
    fn assert_clean(&self) {
        for host in self.hosts.iter() {
            wait_for_end(host);
            assert_state(host, &self.clean);
        }
    }
}

/// Causes a fault on a host before some calls of a program. `arguments` and `number` are patterns of the shell: for the
/// arguments, and for how many such calls there have been.
pub fn fail(host: &TestHost, program: &str, arguments: &str, number: &str, fault: &str) {
    let script = include_str!("fault.sh");
    let script = script.replace("ARGUMENTS", arguments).replace("NUMBER", number);
    let install = r#"rm -f "/run/$0.calls" && printf %s "$1" >"/usr/local/bin/$0" && chmod 755 "/usr/local/bin/$0""#;
    host.exec(&["sh", "-c", install, program, &script.replace("FAULT", fault)])
        .expect(0);
}

/// How many faults there were on a host.
pub fn faults(host: &TestHost) -> usize {
    let lines = fs::read_to_string(host.root().join("run/faults"));
    lines.unwrap_or_default().lines().count()
}

/// Ends [`HOLD`].
pub fn release(host: &TestHost) {
    host.exec(&["rm", "/run/faults"]).expect(0);
}

/// Waits until commands have left nothing on a host: no process, no file and no lock.
fn wait_for_end(host: &TestHost) {
    // The file of the lock stays: to delete it would not be safe.
    const LEFT: &str = "find /run /tmp /var/tmp -name '*upkeep*' ! -name kubectl-upkeep.lock
        flock -n /run/kubectl-upkeep.lock true || echo locked";
    let what = format!("the end of all processes, files and locks on {}", host.name);
    wait_for(what, DEFAULT_TIMEOUT, || {
        // The connections of a killed command stay open for a minute.
        let is_left = |line: &String| line != "containerd" && !line.starts_with("sshd");
        let has_processes = host.processes().iter().any(is_left);
        let files = host.exec(&["sh", "-c", LEFT]).expect(0).stdout;
        (!has_processes && files.is_empty()).then_some(())
    });
}

/// Each host has another fault.
#[test]
fn hosts_and_connections_fail_at_every_step() {
    let Some(bed) = Bed::start(8) else {
        return;
    };
    let [reading, saving, changing, checking, frozen, full, read_only, runtime] =
        [1, 2, 3, 4, 5, 6, 7, 8].map(|number| bed.hosts.host(number));

    reading.sudo_denied();
    let login = [bed.hosts.sudo_flags(), bed.hosts.addresses()].concat();
    run(&bed.cluster, &login, &["calico", "--nodes-only", "--yes", "--node=cp1"])
        .expect(4)
        .says("cannot use sudo on node cp1")
        .says("NOPASSWD");

    let containerd = runtime.start_containerd();
    // The command reads a host before it asks, and after it has changed something. Each reading gets a second try.
    fail(reading, "ip", "-j -d addr", "[12]", LOSE);
    fail(
        checking,
        "ip",
        "-j -d addr",
        "*",
        &format!("[ -e /sys/class/net/vxlan.calico ] || {{ mkdir /run/once || mkdir /run/twice && {LOSE}; }}"),
    );
    fail(saving, "tar", "*", "1", LOSE);
    // While rules and links are switched off, while a new login confirms that, and while they are deleted. Before that, the
    // command waits once for the lock.
    fail(changing, "ip", "*-force -batch*", "1", LOSE);
    fail(changing, "flock", "9", "2", LOSE);
    fail(changing, "ipset", "-exist -", "1", LOSE);
    fail(frozen, "ipset", "-exist -", "1", "kill -STOP -1; kill -STOP $$");
    fail(runtime, "ipset", "-exist -", "1", "pkill -KILL -x containerd");
    full.fill_disk();
    full.exec(&["sh", "-c", FILL_RUN]).expect(0);
    read_only.read_only_etc();
    let before = [full, read_only].map(state);

    // Otherwise, it would wait half a minute for the frozen host.
    let patience = ["--ssh-option=ServerAliveInterval=2", "--ssh-option=ConnectTimeout=5"];
    let seen = bed.purge(&[&["--nodes-only"], &patience[..]].concat()).expect(4);
    for text in [
        "lost the SSH connection to node cp1",
        "lost the SSH connection to node cp2",
        "node/cp3 cleaned",
        "lost the SSH connection to node cp4",
        "node/cp4 may still have ",
        "cannot connect to node cp5 by SSH",
        "/run: No space left on device",
        "Calico stays on node cp7: /etc/cni/net.d is on a read-only file system",
        "node/cp8 may still have something, because it could not be checked",
    ] {
        seen.says(text);
    }
    assert_eq!(faults(changing), 3, "{}", seen.text());
    for (host, before) in [full, read_only].into_iter().zip(&before) {
        assert_state(host, before);
    }

    frozen.thaw();
    // Its disk stays full.
    full.exec(&["mount", "-o", "remount,size=64m", "/run"]).expect(0);
    read_only.exec(&["mount", "-o", "remount,bind,rw", "/etc"]).expect(0);
    drop(containerd);
    let _containerd = runtime.start_containerd();
    bed.hosts.iter().for_each(wait_for_end);
    bed.purge(&["--nodes-only"]).expect(0).says("node/cp6 cleaned");
    bed.assert_clean();
    // This also shows that all hosts still accept logins.
    bed.purge(&["--nodes-only"]).expect(0).says("nothing of Calico is left");
}

/// `rm --one-file-system` does not stop at a bind mount of the same file system.
#[test]
fn data_that_are_mounted_behind_a_symbolic_link_stay() {
    const MOUNT: &str = "mkdir -p /var/data /var/snap/microk8s/123/var/lib/calico/data && echo kept >/var/data/file &&
        ln -s 123 /var/snap/microk8s/current && mount --bind /var/data /var/snap/microk8s/123/var/lib/calico/data";
    let Some(bed) = Bed::start(1) else {
        return;
    };
    let host = bed.hosts.host(1);
    host.exec(&["sh", "-c", MOUNT]).expect(0);
    bed.purge(&["--nodes-only"]).expect(0).says("node/cp1 cleaned");
    assert_eq!(host.exec(&["cat", "/var/data/file"]).stdout, "kept\n");
    host.exec(&["test", "-e", "/var/snap/microk8s/123/var/lib/calico"])
        .expect(1);
}

/// iptables-save skips a table that has a rule of nft.
#[test]
fn rules_of_nft_hide_a_table_from_iptables() {
    let Some(bed) = Bed::start(1) else {
        return;
    };
    let host = bed.hosts.host(1);
    let rule = "ct state established accept";
    let add = format!("add chain ip filter site; add rule ip filter site {rule}");
    host.exec(&["nft", &add]).expect(0);
    host.exec(&["iptables-nft-save"]).says("`filter' is incompatible");

    bed.purge(&["--nodes-only"]).expect(0).says("node/cp1 cleaned");
    let table = host.exec(&["nft", "list table ip filter"]).expect(0);
    table
        .says(rule)
        .says_nothing_of("jump cali-INPUT")
        .says_nothing_of("4789");

    host.exec(&["nft", "flush chain ip filter site; delete chain ip filter site"])
        .expect(0);
    bed.assert_clean();
}

/// A node finishes the step that it has begun, and no node begins another one.
#[test]
fn an_interrupted_removal_begins_no_step() {
    let Some(bed) = Bed::start(2) else {
        return;
    };
    let [saving, deleting] = [1, 2].map(|number| bed.hosts.host(number));
    let before = state(saving);
    fail(saving, "tar", "*", "1", HOLD);
    fail(deleting, "ipset", "-exist -", "1", HOLD);
    let mut command = bed.begin("--nodes-only");
    wait_for("each host to be at its step", DEFAULT_TIMEOUT, || {
        assert!(command.is_running(), "{}", command.said());
        (faults(saving) == 1 && faults(deleting) == 1).then_some(())
    });
    command.signal("INT");
    command.wait_for("interrupted: finishing what has begun");
    [saving, deleting].into_iter().for_each(release);
    command
        .finish()
        .expect(130)
        .says("node/cp1 still has ")
        .says("error: interrupted\n  hint: re-run the same command to continue")
        .says("node/cp2 cleaned");
    assert_state(saving, &before);
    bed.purge(&["--nodes-only"]).expect(0).says("node/cp1 cleaned");
    bed.assert_clean();
}

/// A command is killed while each host is at another step. Then two remove the rest at the same time, and the API server
/// ends or restarts meanwhile.
#[test]
fn commands_and_the_api_server_end_at_any_time() {
    let Some(bed) = Bed::start(4) else {
        return;
    };
    let [saving, switching, confirming, deleting] = [1, 2, 3, 4].map(|number| bed.hosts.host(number));
    switching.exec(&["sh", "-c", LOCK]).expect(0);
    let before = [saving, switching].map(state);
    fail(saving, "tar", "*", "1", HOLD);
    fail(switching, "ip", "*-force -batch*", "1", HOLD);
    fail(confirming, "flock", "9", "2", HOLD);
    fail(deleting, "ipset", "-exist -", "1", HOLD);
    let mut killed = bed.begin("--nodes-only");
    wait_for("each host to be at its step", DEFAULT_TIMEOUT, || {
        assert!(killed.is_running(), "{}", killed.said());
        let mut hosts = [saving, switching, confirming, deleting].into_iter();
        hosts.all(|host| faults(host) == 1).then_some(())
    });
    drop(killed);
    for host in [saving, switching, confirming, deleting] {
        release(host);
        wait_for_end(host);
    }
    // Without its rules for SSH, nobody could log in to the second one.
    for (host, before) in [saving, switching].into_iter().zip(&before) {
        assert_state(host, before);
    }
    // A host finishes what it has begun.
    assert_state(deleting, &bed.clean);
    bed.purge(&["--nodes-only", "--dry-run=client"])
        .expect(0)
        .says("# node cp2");
    switching.exec(&["sh", "-c", UNLOCK]).expect(0);

    let kind = "rbac.authorization.k8s.io/v1/ClusterRole";
    for name in ["calico-node", "calico-node-viewer"] {
        let metadata = json!({"name": name});
        bed.cluster.create(
            json!({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": metadata, "rules": []}),
        );
    }
    let hosts = [saving, switching, confirming];
    let both = bed.begin_two(&hosts);
    bed.cluster.apiserver().kill();
    hosts.into_iter().for_each(release);
    let seen = both.map(|command| command.finish().expect(4).text());
    assert!(seen[0].contains("API objects were not deleted, because"), "{}", seen[0]);
    // The hosts could be the reason.
    assert!(
        seen.concat().contains("the API server was not ready without it"),
        "{}",
        seen.concat()
    );
    hosts.into_iter().for_each(wait_for_end);
    assert_state(saving, &before[0]);
    bed.purge(&["--rescue"])
        .expect(3)
        .says("cannot read from the API server whether it is still installed");

    bed.cluster.apiserver().restart();
    // `confirming` had already switched everything off.
    let hosts = [saving, switching];
    let both = bed.begin_two(&hosts);
    bed.cluster.apiserver().restart();
    hosts.into_iter().for_each(release);
    // Each can find that the other one is changing a host.
    for command in both {
        let seen = command.finish();
        assert!(matches!(seen.code, Some(0 | 4)), "{}", seen.text());
    }
    bed.purge(&["--rescue"]).expect(0);
    bed.assert_clean();
    assert_eq!(bed.cluster.get(kind, "", "calico-node"), None);
    assert!(bed.cluster.get(kind, "", "calico-node-viewer").is_some());
    bed.purge(&["--rescue"]).expect(0).says("nothing of Calico is left");
}
