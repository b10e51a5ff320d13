//! What a start of k3s would do to its data, and the files that it writes again at each start.

use upkeep::{
    hint::{Hints, on_node, say},
    installer::Bundle,
    ui::command,
};

use super::{Cause, credentials::latest};
use crate::health::{
    Reading, Repair, case::Case, chain::State, components::KUBELET, reading::Entry, settings::Setting, steps::remove,
};

/// A server without its database would create an empty cluster. One that joins another server gets the data from there.
pub(crate) fn lost_data(case: &Case<'_>) -> Option<Cause> {
    let node: &Reading = case.node;
    let has_other_source = || {
        ["server", "datastore-endpoint"]
            .iter()
            .any(|name| node.option(name).is_some())
    };
    if case.symptom.state != State::Stopped || !node.is_bundled_server() || has_other_source() {
        return None;
    }
    for database in [Bundle::SQLITE, Bundle::ETCD_MEMBER] {
        node.entry(&node.in_data(database)?)?.defect()?;
    }
    let folder: String = node.in_data("server/db")?;
    let hint: Hints = on_node(&node.name, "lsblk -f; cat /etc/fstab").prefixed(
        "a start would create an empty cluster, so mount its disk or restore that folder first; for the disks",
    );
    Some(Cause::new("lost-data", format!("{folder} has no database"), hint).about(&folder))
}

/// With this setting, a start removes all other members of etcd, or fails.
pub(crate) fn pending_reset(case: &Case<'_>) -> Option<Cause> {
    let setting: Setting = case
        .node
        .option("cluster-reset")
        .filter(|one| case.is_down() && one.value != "false")?;
    let hint: Hints = remove(case, &setting).prefixed("to remove it");
    Some(Cause::new("cluster-reset", "its settings still order a reset of etcd", hint).at(&setting))
}

/// A start writes the kubeconfigs again, and renews the certificates that have expired.
pub(crate) fn own_files(case: &Case<'_>) -> Option<Cause> {
    let node: &Reading = case.node;
    if !node.is_bundle(case.component) || case.is_down() {
        return None;
    }
    let mut files: Vec<String> = vec![node.kubeconfig(KUBELET)?, node.in_data(Bundle::KUBELET_CERTIFICATE)?];
    files.extend(
        node.in_data(Bundle::API_SERVER_CERTIFICATE)
            .filter(|_| node.has_embedded_api_server()),
    );
    let (id, file, defect): (&str, &String, &str) = files.iter().find_map(|file| {
        let has_expired = || Some(latest(node.ask("certificates", file)?.as_bytes())?.not_after < node.now());
        match node.entry(file).and_then(Entry::defect) {
            Some(defect) => Some(("missing-file", file, defect)),
            None => has_expired()?.then_some(("expired-certificate", file, "has expired")),
        }
    })?;
    let unit: &str = case.component.name();
    let hint: Hints = say("a start writes it again").and(on_node(&node.name, command("systemctl restart", [unit])));
    let cause = Cause::new(id, format!("{file} {defect}"), hint).about(file);
    Some(cause.repaired_by(Some(Repair::Restart(unit.to_owned()))))
}
