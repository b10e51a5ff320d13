//! All drills. Those that leave their cluster unusable come last.

use crate::{etcd, guard, judge, locks, mutate, network, nodes, objects, site::Site, upgrade};

/// The two arguments of `bed.sh run`.
pub const CLUSTERS: [&str; 5] = ["old-single", "old-three", "new-single", "new-three", "new-bare"];

const ALL: &str = "single three";
const CALICO: &str = "new-single new-three";

pub static DRILLS: &[Drill] = &[
    drill("status", ALL, etcd::status::healthy),
    drill("judge", "single", judge::damage::each_alone),
    drill("stuck-objects", ALL, objects::never_deleted),
    drill("drain", ALL, nodes::drain::empty),
    drill("velero", ALL, nodes::drain::backup).needs("velero"),
    drill("prune-images", ALL, nodes::images::prune),
    drill("reboot", ALL, nodes::reboot::worker),
    drill("boot-swap", "single", nodes::boot::swap_partition),
    drill("boot-firewalld", "single", nodes::boot::firewalld),
    drill("boot-rule", "single", nodes::boot::rule_of_a_script),
    drill("shutdown", ALL, nodes::reboot::shutdown),
    drill("reset", ALL, nodes::reset::worker),
    drill("deleted-node", ALL, nodes::reset::deleted_worker),
    drill("repair", "single", nodes::repair::by_itself),
    drill("repair-hints", "single", nodes::repair::by_hand),
    drill("rejoin-in-vain", "single", nodes::repair::rejoin),
    drill("mistaken-init", "single", nodes::repair::mistaken_init),
    drill("full-disk", "new-single", nodes::images::full_disk),
    drill("rhel-tools", "new-single", nodes::kept::tools_of_rhel),
    drill("dead-node", ALL, nodes::drain::dead),
    drill("probe", ALL, network::doctor::probe),
    drill("ping-only", ALL, network::symptoms::only_icmp),
    drill("blocked-bgp", CALICO, network::symptoms::blocked_bgp),
    drill("full-pool", ALL, network::symptoms::full_pool),
    drill("chosen-link", "new-single", network::doctor::chosen_link),
    drill("moved-plugins", ALL, network::doctor::moved_plugins),
    drill("fix-roles", "single", network::doctor::without_new_pods),
    drill("expired-token", CALICO, network::doctor::expired_token),
    drill("tun-device", CALICO, network::doctor::tun_device),
    drill("legacy-rules", CALICO, network::doctor::legacy_rules),
    drill("remove-cni", ALL, network::removal::installed),
    drill("rescue-cni", ALL, network::removal::deleted_first),
    drill("lost-operator", "new-single", network::removal::operator_first),
    drill("defrag", "three", etcd::members::different_sizes),
    drill("members", "three", etcd::members::moved_removed_and_added),
    drill("dead-member", "three", etcd::members::dead),
    drill("copied-certs", "three", etcd::recover::copied_certificates),
    drill("deleted-member", "three", nodes::control_plane::deleted),
    drill("moved-manifests", ALL, etcd::recover::moved_manifests),
    drill("copied-pki", "three", etcd::recover::copied_pki),
    drill("expired-certs", ALL, etcd::control_plane::expired),
    drill("renew-certs", "three", etcd::control_plane::renewal),
    drill("virtual-ip", "single", etcd::virtual_ip::renewed_and_moved),
    drill("after-boot", ALL, etcd::control_plane::after_a_boot),
    drill("wrong-settings", "single", etcd::control_plane::wrong_settings),
    drill("broken-links", "single", etcd::links::broken_links),
    drill("lost-files", "single", etcd::links::lost_files),
    drill("addresses", "single", etcd::links::addresses),
    drill("lost-label", ALL, etcd::links::lost_label),
    drill("damaged-log", "single", etcd::restore::damaged_log),
    drill("endpoint", "old-three", nodes::history::endpoint),
    drill("second-address", "three", nodes::endpoint::second_address),
    drill("new-member", "old-three", etcd::members::new_node),
    drill("lost-unit", "old-single", nodes::history::lost_by_a_boot),
    drill("reboot-api", "single", nodes::reboot::only_control_plane),
    drill("on-the-node", ALL, etcd::local::as_root),
    drill("upgrade-nodes", "new-single", upgrade::reboot_and_reset).needs("previous"),
    drill("upgrade-restore", "new-single", upgrade::restore).needs("previous"),
    drill("docker-runtimes", "old-single", nodes::docker::two_runtimes),
    drill("docker-half-reset", "old-single", nodes::docker::half_reset),
    drill("locks", "three", locks::control_plane),
    drill("other-machine", "three", locks::other_machine),
    drill("kured", "new-three", locks::kured),
    drill("reboot-refusals", "new-three", nodes::reboot::refused),
    drill("reboot-stops", "new-three", nodes::reboot::stops),
    drill("reboot-all", "new-three", nodes::reboot::all),
    drill("reboot-cut", "new-three", nodes::reboot::interrupted),
    drill("prune-cut", "new-single", nodes::images::interrupted),
    drill("reset-refusals", "new-single", nodes::reset::refused),
    drill("reset-cut", "new-single", nodes::reset::interrupted),
    drill("member-refusals", "new-three", nodes::control_plane::refused),
    drill("member-cut", "new-three", nodes::control_plane::interrupted),
    drill("member-dead", "new-three", nodes::control_plane::dead),
    drill("wrong-member", "new-three", etcd::members::never_started),
    drill("recover-cut", "new-three", etcd::recover::interrupted),
    drill("power-failures", "new-three", etcd::status::power_failures),
    drill("hints-manifests", "new-three", etcd::hints::moved_manifests),
    drill("hints-certs", "new-three", etcd::hints::copied_certificates),
    drill("hints-sizes", "new-three", etcd::hints::different_sizes),
    drill("hints-join", "new-three", etcd::hints::failed_join),
    drill("restore-refusals", "new-three", etcd::unfit::nothing_is_changed),
    drill("restore-snapshot", "three", etcd::restore::snapshot),
    drill("restore-cut", "new-three", etcd::restore::interrupted),
    drill("lost-quorum", "three", etcd::restore::lost_quorum),
    drill("stale-copy", "three", etcd::restore::stale_copy),
    drill("random", "three", etcd::random::two_faults),
    drill("mutate", "single", mutate::seeds),
    drill("two-cnis", ALL, network::removal::one_of_two),
    drill("lost-machines", "new-three", etcd::restore::lost_machines),
    drill("hand-settings", "three", nodes::history::rejoin),
    drill("hand-files", "three", nodes::kept::control_plane),
    drill("hand-manifests", "old-single", etcd::control_plane::history),
    drill("to-cilium", CALICO, network::cilium::moves).needs("cilium"),
    drill("guard", "new-three", guard::every_command).needs("cilium"),
    drill("via-pod", "bare", network::via_pod::sees_the_same),
    drill("dual-stack", "bare", network::symptoms::dual_stack),
    drill("used-tunnel", "bare", network::removal::used_tunnel),
    drill("from-flannel", "bare", network::cilium::from_flannel).needs("cilium old"),
    drill("move-back", "new-single", network::cilium::back).needs("cilium"),
    drill("upgrade-move", "new-single", upgrade::move_to_cilium).needs("cilium previous"),
    drill("to-cilium-cut", "bare", network::cilium::interrupted).needs("cilium"),
    drill("remove-cilium", "bare", network::cilium::removal).needs("cilium"),
];

pub struct Drill {
    pub name: &'static str,
    /// Names of [`CLUSTERS`], or halves of them.
    pub clusters: &'static str,
    pub run: fn(&Site),
    /// Arguments of `build.sh`.
    pub needs: &'static str,
}

const fn drill(name: &'static str, clusters: &'static str, run: fn(&Site)) -> Drill {
    Drill {
        name,
        clusters,
        run,
        needs: "",
    }
}

impl Drill {
    const fn needs(self, part: &'static str) -> Self {
        Self { needs: part, ..self }
    }
}
