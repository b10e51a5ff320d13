//! What the next boot of a machine changes: swap, services and SELinux.

use std::collections::BTreeSet;

use upkeep::machine::Properties;

use crate::host::facts::{ENFORCING, Swap};

/// The targets that each boot starts.
const BOOT_TARGETS: [&str; 3] = ["sysinit.target", "basic.target", "multi-user.target"];

/// Static units, those of D-Bus, and snapd start on demand.
fn is_daemon(unit: Properties<'_>) -> bool {
    unit.get("Id").ends_with(".service")
        && !unit.get("Id").starts_with("snapd")
        && unit.get("SubState") == "running"
        && unit.get("Type") != "dbus"
        && ["enabled", "enabled-runtime", "disabled"].contains(&unit.get("UnitFileState"))
}

fn starts_at_boot(unit: Properties<'_>) -> bool {
    unit.is_enabled() && unit.get("WantedBy").split(' ').any(|by| BOOT_TARGETS.contains(&by))
}

/// Unlike a unit that has finished its work, or whose condition has failed.
fn is_kept_off(unit: Properties<'_>) -> bool {
    let was_never_started: bool = unit.get("ConditionTimestampMonotonic") == "0";
    let would_stay: bool = unit.get("RemainAfterExit") == "yes" || unit.get("Id") == "firewalld.service";
    let was_stopped: bool = would_stay && unit.get("ConditionResult") == "yes";
    unit.get("ActiveState") == "inactive" && (was_never_started || was_stopped)
}

/// Names of units, and [`ENFORCING`].
#[derive(Debug, Default)]
pub struct Services {
    pub daemons: BTreeSet<String>,
    /// They are active, or a socket or a timer starts them.
    pub available: BTreeSet<String>,
    /// They are off, and the next boot turns them on.
    pub dormant: BTreeSet<String>,
}

/// `mode` is `/sys/fs/selinux/enforce`, and `config` is `/etc/selinux/config`.
pub fn services(shown: &str, mode: &str, config: &str) -> Services {
    let mut services = Services::default();
    for unit in Properties::all(shown) {
        let name: &str = unit.get("Id");
        if is_daemon(unit) {
            services.daemons.insert(name.to_owned());
        }
        if unit.is_active() {
            services
                .available
                .extend(unit.get("Triggers").split_whitespace().chain([name]).map(str::to_owned));
        }
        if starts_at_boot(unit) && is_kept_off(unit) {
            services.dormant.insert(name.to_owned());
        }
    }
    if mode == "1" {
        services.available.insert(ENFORCING.to_owned());
    } else if mode == "0" && config.lines().any(|line| line.trim() == ENFORCING) {
        services.dormant.insert(ENFORCING.to_owned());
    }
    services.dormant.retain(|name| !services.available.contains(name));
    services
}

/// `units` and `masked` have a name in each line. A device can start its swap unit although `swap.target` is masked.
pub fn swap(fstab: &str, units: &str, masked: &str) -> Vec<Swap> {
    let is_masked = |unit: &str| masked.lines().any(|name| name == unit);
    let starts = |unit: &str| !is_masked(unit) && (unit.starts_with("dev-") || !is_masked("swap.target"));
    let entries = fstab.lines().filter_map(|line| {
        let mut fields = line.split_whitespace();
        let (source, kind, options) = (fields.next()?, fields.nth(1)?, fields.next().unwrap_or_default());
        let is_swap: bool = !source.starts_with('#') && kind == "swap";
        let is_automatic: bool = options.split(',').all(|option| option != "noauto");
        (is_swap && is_automatic && starts(&swap_unit(source))).then(|| Swap::Fstab(source.to_owned()))
    });
    entries
        .chain(
            units
                .lines()
                .filter(|unit| starts(unit))
                .map(|unit| Swap::Unit(unit.to_owned())),
        )
        .collect()
}

/// The name that systemd gives an entry of `/etc/fstab`.
fn swap_unit(source: &str) -> String {
    let path: String = match source.split_once('=') {
        Some((tag, value)) => format!("dev/disk/by-{}/{}", tag.to_ascii_lowercase(), value.trim_matches('"')),
        None => source.trim_start_matches('/').to_owned(),
    };
    path.replace('-', "\\x2d").replace('/', "-") + ".swap"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_masked_target_keeps_only_swap_files_off() {
        for (entry, masked, starts) in [
            ("/dev/sda2 none swap sw 0 0", "swap.target", true),
            ("UUID=a-b\tswap\tswap\tdefaults", "swap.target", true),
            ("UUID=a-b swap swap defaults", r"dev-disk-by\x2duuid-a\x2db.swap", false),
            ("/swap.img none swap", "", true),
            ("/swap.img none swap sw", "swap.target", false),
            ("/dev/sda2 none swap sw,noauto", "", false),
            (" #/dev/sda2 none swap sw", "", false),
            ("/dev/sda2 /swap ext4 defaults", "", false),
        ] {
            assert_eq!(!swap(entry, "", masked).is_empty(), starts, "{entry} {masked}");
        }
    }

    #[test]
    fn a_service_is_dormant_if_a_person_has_kept_it_off() {
        for (properties, is_dormant) in [
            ("Id=firewalld.service ConditionResult=yes", true),
            ("Id=firewalld.service ConditionResult=yes UnitFileState=disabled", false),
            ("Id=iptables.service ConditionResult=yes RemainAfterExit=yes", true),
            ("Id=new.service ConditionResult=no ConditionTimestampMonotonic=0", true),
            ("Id=finished.service ConditionResult=yes", false),
            ("Id=skipped.service ConditionResult=no RemainAfterExit=yes", false),
        ] {
            let shown = format!("{properties} ActiveState=inactive UnitFileState=enabled WantedBy=multi-user.target");
            assert_eq!(
                !services(&shown.replace(' ', "\n"), "", "").dormant.is_empty(),
                is_dormant,
                "{properties}"
            );
        }
        assert!(services("", "0", "SELINUX=enforcing\n").dormant.contains(ENFORCING));
        assert!(
            services("", "0", "# SELINUX=enforcing\nSELINUX=permissive")
                .dormant
                .is_empty()
        );
    }

    #[test]
    fn a_socket_stands_for_its_service() {
        let socket = |state: &str| {
            services(
                &format!("Id=iscsid.socket\nActiveState={state}\nTriggers=iscsid.service"),
                "",
                "",
            )
        };
        assert!(socket("active").available.contains("iscsid.service"));
        assert!(socket("inactive").available.is_empty());
    }
}
