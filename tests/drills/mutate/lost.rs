//! A stray copy of a file, a damaged file of state, or a lost name or route. Some hit all workers, so no comparison helps.

use super::{
    damage::{Damage, start, stop},
    dice::Dice,
};
use crate::{
    nodes::errors::{BY_ADDRESS, BY_NAME, LOST_RESOLVER},
    site::Site,
};

/// Prints `OWNER FILE` for what the kubelet and its runtime have written themselves.
const STATE: &str = "find /var/lib/kubelet -maxdepth 1 -type f -name '*state*' -printf 'kubelet %p\\n' | sort
command -v dockerd >/dev/null || find /var/lib/containerd/io.* -maxdepth 1 -name '*.db' -printf 'containerd %p\\n' | sort";

pub fn choose(site: &Site, dice: &mut Dice) -> Damage {
    let workers: Vec<&'static str> = dice.pick(&[&["w1"][..], &["w2"], &["w1", "w2"]]).to_vec();
    let (nodes, damage): (Vec<&'static str>, Damage) = match dice.below(5) {
        0 => (vec!["cp1"], stray_copy(site, dice)),
        1 => (vec![workers[0]], state(site, workers[0], dice)),
        2 => (workers, around("kubelet", BY_NAME, BY_ADDRESS, "kubernetes.default")),
        3 => {
            let undo: &str = "sed -i /^resolvConf:/d /var/lib/kubelet/config.yaml";
            (workers, around("kubelet", LOST_RESOLVER, undo, "resolv.conf"))
        }
        _ => {
            let route: String = format!(
                "{} 10.77.0.{}",
                dice.pick(&["blackhole", "unreachable", "prohibit"]),
                dice.pick(&["11", "8/29"])
            );
            let (add, delete) = (format!("ip route add {route}"), format!("ip route del {route} || :"));
            (workers, around("kubelet", &add, &delete, "no route"))
        }
    };
    Damage { nodes, ..damage }
}

fn around(owner: &str, change: &str, undo: &str, name: &str) -> Damage {
    let [apply, undo] = [change, undo].map(|line| format!("{}; {line}; {}", stop(owner), start(owner)));
    Damage::new(apply, undo, name.to_owned())
}

/// One flag of the copy lacks a character.
fn stray_copy(site: &Site, dice: &mut Dice) -> Damage {
    let owner: &str = dice.pick(&["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]);
    let file: String = format!("/etc/kubernetes/manifests/{owner}.yaml");
    let copy: String = format!("{file}{}", dice.pick(&[".bak", ".orig", "~", ".save", ".1"]));
    let flags: String = site.sh("cp1", &format!("grep -oE -e '--[a-z-]{{6,}}=' {file}"));
    let flag: &str = dice.pick(&Vec::from_iter(flags.lines()));
    let (at, _) = dice.slip(flag, 2);
    let edit: String = format!("sed 's/{flag}/{}{}/' {file} >{copy}", &flag[..at], &flag[at + 1..]);
    around(owner, &edit, &format!("rm -f {copy}"), &copy)
}

fn state(site: &Site, node: &str, dice: &mut Dice) -> Damage {
    let listed: String = site.sh(node, STATE);
    let (owner, file) = dice.pick(&Vec::from_iter(listed.lines())).split_once(' ').unwrap();
    let change: &str = dice.pick(&[
        "truncate -s $(($(stat -c %s $f) / 3)) $f",
        "head -c $(stat -c %s /opt/drill/original) /dev/zero >$f",
        "yes | head -c $(($(stat -c %s $f) / 2)) | dd of=$f bs=$(($(stat -c %s $f) / 4)) seek=1 conv=notrunc",
    ]);
    // After a step that has set all state aside, the old file fits nothing.
    let undo: String = format!("ls -d /var/lib/{owner}/damaged.* || cp -p /opt/drill/original {file}");
    let apply: String = format!("f={file}; rm -rf /var/lib/{owner}/damaged.*; cp -p $f /opt/drill/original; {change}");
    around(owner, &apply, &undo, file.rsplit('/').next().unwrap())
}
