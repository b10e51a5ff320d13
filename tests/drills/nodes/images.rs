//! `--prune-images`.

use testsupport::{Live, add_images};

use super::evacuate;
use crate::{
    k3s,
    site::{Site, until},
};

/// Only `old` is unused and can be pulled again. The registry runs on the node, and ends before the prune.
const DOCKER_IMAGES: &str =
    "echo '{version: 0.1, storage: {inmemory: {}}, http: {addr: \"127.0.0.1:5000\"}}' >/run/registry.yaml
systemd-run --unit=registry docker-registry serve /run/registry.yaml
until curl -s 127.0.0.1:5000; do sleep 0.1; done
for name in old mirrored plain base; do
    image=127.0.0.1:5000/$name:1
    echo $name >/run/$name; tar -cC /run $name | docker import - $image
    docker push $image; docker rmi $image; docker pull $image
done
docker tag 127.0.0.1:5000/mirrored:1 k8s.gcr.io/mirrored:1
docker create 127.0.0.1:5000/plain:1 /none
printf 'FROM 127.0.0.1:5000/base:1\nLABEL own=yes' | docker build -t built:1 -
tar -cC /run registry.yaml | docker import -
systemctl stop registry";

/// After it has removed an image, crictl waits until the test deletes a file.
const PAUSING_CRICTL: &str = r#"path=/usr/local/bin/crictl
echo '#!/bin/sh
/opt/drill/crictl "$@" || exit
case $* in *" rmi "*) ! mv /run/armed /run/paused || while [ -e /run/paused ]; do sleep 0.1; done; esac' |
    install /dev/stdin $path"#;

/// containerd learns of a new name a moment later.
pub fn add(site: &Site, names: &[&str]) {
    add_images(|words| site.cluster.host("w1").command(words), names);
    let has_all = |preview: String| {
        names
            .iter()
            .all(|name| preview.contains(&format!("example.test/{name}:")))
    };
    until("the images", || {
        has_all(site.evacuate("w1 --prune-images --dry-run=client").expect(0).stderr)
    });
}

pub fn prune(site: &Site) {
    let prune = |node: &str| {
        site.incident("evacuate NODE --prune-images --sudo", &format!("{node} --yes"))
            .expect(0)
    };
    if site.is_old {
        // Only the first has a crictl that works.
        for node in ["cp1", "w1"] {
            site.sh(node, DOCKER_IMAGES);
            let list: &str = "docker images --format '{{.Repository}}' | sort";
            let kept: String = site.sh(node, list).replace("127.0.0.1:5000/old\n", "");
            prune(node).says("pruned: 1 image of").says("other users of Docker");
            assert_eq!(site.sh(node, list), kept);
        }
        return;
    }
    add(site, &["pinned", "mirrored", "old", "nightly"]);
    site.admin("kubectl create cronjob nightly --image=example.test/nightly:1 --schedule='0 0 30 2 *'");
    site.sh(
        "w1",
        "ctr -n k8s.io images label example.test/pinned:1 io.cri-containerd.pinned=pinned",
    );
    site.sh(
        "w1",
        "ctr -n k8s.io images tag example.test/mirrored:1 k8s.gcr.io/mirrored:1",
    );
    // k3s pins the images that it imports.
    let pinned: &str = if site.cluster.is_k3s() { "2 pinned" } else { "1 pinned" };
    prune("w1").says(pinned).says("1 workload").says("pruned: 1 image of");
    site.admin("kubectl delete cronjob/nightly");
    site.run("evacuate w1 --reboot --yes --via=pod")
        .expect(3)
        .says("can cut off the kubelet");
    site.run("evacuate w1 --prune-images --yes --via=pod")
        .expect(0)
        .says("pruned: 1 image of");
    site.try_sh("w1", "ctr -n k8s.io images ls -q")
        .says("k8s.gcr.io/mirrored")
        .says_nothing_of("/old")
        .says_nothing_of("/nightly");
    assert_eq!(site.temporary_objects(), "");
}

pub fn interrupted(site: &Site) {
    let line: String = evacuate("w1 --prune-images --yes");
    site.sh("w1", PAUSING_CRICTL);
    for is_killed in [true, false] {
        add(site, &["old", "older"]);
        site.sh("w1", "touch /run/armed");
        let live = Live::start(site.command(&line));
        until("the first removal", || {
            site.try_sh("w1", "test -e /run/paused").code == Some(0)
        });
        if is_killed {
            live.signal("KILL")
        } else {
            site.cut("w1")
        }
        assert_eq!(live.finish().says_nothing_of("pruned").code, (!is_killed).then_some(4));
        site.sh("w1", "rm /run/paused");
        site.run(&line).expect(0);
        assert!(!site.sh("w1", "ctr -n k8s.io images ls -q").contains("/old"));
    }
    site.sh("w1", "rm /usr/local/bin/crictl");
}

/// Gives containerd a small disk of its own. The layers of containers, and what earlier repairs have set aside, stay.
const SMALL_DISK: &str = "systemctl stop $unit; layers=io.containerd.snapshotter.v1.overlayfs
mkdir -p /srv/disk; mount --bind $data /srv/disk; mount --make-private /srv/disk
mount -t tmpfs -o size=1g none $data; cd $data
tar -cC /srv/disk --exclude=$layers --exclude='damaged.*' . | tar -x; mkdir $layers; mount --bind /srv/disk/$layers $layers; systemctl start $unit";
/// Without its folder of the CRI, a container that has started meanwhile would stay in the database for ever.
const LARGE_DISK: &str =
    "systemctl stop $unit; cp -a $data/*.bolt $data/*.cri /srv/disk; umount -l $data /srv/disk; systemctl start $unit";

pub fn full_disk(site: &Site) {
    for (node, line) in [
        ("w1", evacuate("w1 --repair --yes")),
        ("cp1", site.etcd_line("recover --yes")),
    ] {
        // The containerd of k3s ends with the kubelet.
        let (unit, data, stop): (&str, &str, &str) = match site.cluster.is_k3s() {
            true => (k3s::unit(node), "/var/lib/rancher/k3s/agent/containerd", ":"),
            false => ("containerd", "/var/lib/containerd", "systemctl stop kubelet"),
        };
        let sh = |lines: &str| site.sh(node, &format!("unit={unit} data={data}\n{lines}"));
        sh(SMALL_DISK);
        add_images(|words| site.cluster.host(node).command(words), &["large", "old"]);
        sh(&format!(
            "cd $data; {stop}; cat /dev/zero >filler || truncate -s -2M filler"
        ));
        site.run(&line)
            .expect(4)
            .says("--prune-images")
            .says_nothing_of("pruned");
        site.run(&format!("{line} --prune-images --keep-image=old"))
            .expect(0)
            .says(&format!("the disk at {data} is full"))
            .says("pruned: 1 image of");
        site.sh(node, "ctr -n k8s.io images ls -q | grep /old");
        sh(LARGE_DISK);
    }
}
