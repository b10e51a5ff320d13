//! `--reboot` and `--shutdown`.

use upkeep::{
    Result,
    hint::{Hints, as_root},
    machine::DISABLE_FSTAB_SWAP,
    ssh::HostError,
    ui::{command, list},
};
use upkeep_drain::Ready;

use super::{Case, Next, Skip, Step, chosen, skipped};
use crate::{
    host::facts::{ENFORCING, Machine, Mount, Node, Reboot, Resident, Swap},
    options::Operation,
};

impl Case<'_> {
    pub(super) fn reboot(&self) -> Result<Next> {
        let (scene, options) = (self.scene, self.options);
        let is_reboot = options.operation == Operation::Reboot;
        if scene.node.is_none() {
            return Err(self.refusal("its Node was deleted"));
        }
        if let Some(next) = scene.reboot.as_ref().and_then(|record| self.continued(record)) {
            return Ok(next);
        }
        self.check_distribution()?;
        let machine = self.managed_machine()?;
        match machine.needs_reboot {
            _ if !options.if_needed || scene.has_own_cordon(options) || !self.done.is_empty() => {}
            Some(true) => {}
            Some(false) => return Ok(skipped(Skip::NotNeeded)),
            None => return Ok(skipped(Skip::Unknown)),
        }
        let mut next = Next::default();
        self.check_return(machine, &mut next)?;
        self.check_network_mounts(machine, &mut next)?;
        self.check_control_plane(&mut next)?;
        self.check_endpoint(&mut next)?;
        self.check_quorum(&mut next)?;
        let voters = scene
            .etcd
            .iter()
            .flat_map(|etcd| &etcd.members)
            .filter(|member| member.votes);
        next.steps = chosen([
            (Step::Drain, true),
            (Step::BeforeReboot, options.before_reboot.is_some()),
            (
                Step::MoveLeader,
                scene.member(options).is_some_and(|member| member.is_leader) && voters.count() > 1,
            ),
            (Step::Reboot, is_reboot),
            (Step::AwaitBoot, is_reboot),
            (Step::Uncordon, is_reboot),
            (Step::Shutdown, !is_reboot),
            (Step::AwaitOff, !is_reboot),
        ]);
        Ok(next)
    }

    /// What is left after the request of an earlier run. Nothing if that request had no effect.
    fn continued(&self, record: &Reboot) -> Option<Next> {
        let (scene, node) = (self.scene, self.scene.node.as_ref()?);
        let is_down = node.is_cordoned
            && scene
                .machine
                .as_ref()?
                .as_ref()
                .map_or_else(is_off, |machine| machine.state == "stopping");
        let has_booted = *scene.read_machine().map_or(&node.boot_id, |machine| &machine.boot_id) != record.boot_id;
        let steps = match self.options.operation {
            Operation::Shutdown if is_down => chosen([(Step::AwaitOff, !record.is_done)]),
            Operation::Reboot if is_down || has_booted => chosen([
                (Step::AwaitBoot, !record.is_done && node.is_cordoned),
                (Step::Uncordon, scene.has_own_cordon(self.options)),
            ]),
            _ => return None,
        };
        Some(Next {
            skip: steps.is_empty().then_some(Skip::AlreadyDone),
            steps,
            ..Next::default()
        })
    }

    /// The boot of the next node would turn on the same.
    pub fn check_gains(&self, record: &Reboot, now: &Machine) -> Result<()> {
        let gained: Vec<&String> = record.dormant.intersection(&now.available).collect();
        if let Some(first) = gained.first() {
            let why: String = format!("its boot has turned on {}, which was off", list(&gained, 10));
            let hint: Hints = as_root("to keep it off, on this node and the next ones", keep_off(first));
            self.stop("Services", why, &hint)?;
        }
        Ok(())
    }

    /// The next node would lose the same.
    pub fn check_settings(&self, record: &Reboot, now: &Machine) -> Result<()> {
        self.check_gains(record, now)?;
        let lost: Vec<&String> = record
            .settings
            .difference(&now.settings)
            .filter(|name| !now.available.contains(*name))
            .collect();
        if lost.is_empty() {
            return Ok(());
        }
        self.stop( "Services", format!("its boot has lost {}", list(lost, 10)), "on this node and the next ones, enable such units, and write such settings to /etc/sysctl.d and /etc/modules-load.d")
    }

    fn check_return(&self, machine: &Machine, next: &mut Next) -> Result<()> {
        let kubelet = machine
            .units
            .iter()
            .find(|unit| unit.is_kubelet() && unit.starts_at_boot);
        let is_needed = |name: &str| machine.socket.contains(name);
        let disabled = machine
            .units
            .iter()
            .find(|unit| unit.is_active() && !unit.starts_at_boot && (unit.is_kubelet() || is_needed(&unit.name)));
        if let Some(name) = disabled
            .map(|unit| unit.name.as_str())
            .or(kubelet.is_none().then_some("kubelet"))
        {
            self.check(
                next,
                "Services",
                format!("{name} would not start at boot"),
                as_root("on the node", format!("systemctl enable {name}")),
            )?;
        }
        // The distributions allow swap.
        if !machine.allows_swap && kubelet.is_some_and(|unit| unit.name == "kubelet") {
            for swap in &machine.swap {
                let (source, step) = match swap {
                    Swap::Fstab(device) => (format!("{device} in /etc/fstab"), DISABLE_FSTAB_SWAP.to_owned()),
                    Swap::Unit(unit) => (format!("the unit {unit}"), command("systemctl mask", [unit.as_str()])),
                };
                let why: String = format!("its kubelet would not start, because swap is turned on at boot: {source}");
                self.check(next, "Swap", why, as_root("on the node", &step))?;
            }
        }
        let services: Vec<&String> = dormant(machine).collect();
        if let Some(first) = services.first() {
            let why: String = format!("its boot would turn on {}, which is off now", list(&services, 10));
            let hint: Hints = as_root("to keep it off, on the node", keep_off(first));
            self.check(next, "Services", why, &hint)?;
        }
        Ok(())
    }

    /// The server of a volume can be a pod, and the pod network stops before the unmount.
    fn check_network_mounts(&self, machine: &Machine, next: &mut Next) -> Result<()> {
        let is_volume = |mount: &Mount| machine.volumes().any(|volume| volume.path == mount.path);
        for mount in machine.mounts.iter().filter(|mount| mount.is_network) {
            let path = &mount.path;
            if mount.hangs || (is_volume(mount) && self.done.contains(&Step::Drain)) {
                let state = if mount.hangs {
                    "does not respond"
                } else {
                    "is left after the drain"
                };
                self.check(
                    next,
                    "Mounts",
                    format!("its shutdown can hang: the network mount {path} {state}"),
                    "stop what uses it, and unmount it",
                )?;
            } else if !path.starts_with(&machine.kubelet_folder) {
                next.warnings
                    .push(format!("the network mount {path} can delay its shutdown and its boot"));
            }
        }
        Ok(())
    }
}

/// What a boot turns on, besides the kubelet and its runtime.
pub fn dormant(machine: &Machine) -> impl Iterator<Item = &String> {
    machine.dormant.iter().filter(|name| {
        machine
            .units
            .iter()
            .all(|unit| unit.name != name.trim_end_matches(".service"))
    })
}

fn keep_off(name: &str) -> String {
    match name {
        ENFORCING => format!("setenforce 0; sed -i s/^{ENFORCING}/SELINUX=permissive/ /etc/selinux/config"),
        unit => command("systemctl disable --now", [unit]),
    }
}

/// Whether a machine that is off, or on the way, would give this error.
pub fn is_off(error: &HostError) -> bool {
    matches!(
        error,
        HostError::Unreachable(_) | HostError::TimedOut(_) | HostError::Lost(_)
    )
}

/// What a node still lacks after its reboot. Ready is stale at first, for the node and for its pods.
pub fn missing(record: &Reboot, node: &Node, pods: &[Resident]) -> Option<String> {
    if node.boot_id == record.boot_id {
        return Some("its kubelet has not reported a new boot ID".to_owned());
    }
    if node.ready != Ready::True {
        return Some("it is not Ready".to_owned());
    }
    let is_late = |owner: &&String| {
        let mut own = pods.iter().filter(|pod| pod.owner == **owner).peekable();
        own.peek().is_some() && !own.any(|pod| pod.is_ready && pod.started >= Some(record.clock))
    };
    let late: Vec<&String> = record.awaited.iter().filter(is_late).collect();
    (!late.is_empty()).then(|| format!("pods are not Ready: {}", list(late, 2)))
}
