//! Removes the pod network from a machine after `kubeadm reset`.

use std::{slice, time::Duration};

use tokio::sync::{OnceCell, Semaphore};
use upkeep::{
    Error, Result,
    backup::Backup,
    client::Connection,
    maintenance::Permit,
    ssh::{Host, Script},
    ui::Ui,
};

use super::{Cleaner, STEP, node};
use crate::{
    catalogue::Catalogue,
    decide::{
        claim::blocks,
        gates::Refusal,
        removal::{Removal, outcome::Reason},
        reset,
        target::Mode,
    },
    facts::Local,
    gather,
};

const READING: Duration = Duration::from_secs(60);

pub(super) const READ_IPVS: &str = concat!(
    "ipvsadm -S -n && sets=$(ipset list -n) || exit\n",
    "for set in $sets; do case $set in KUBE-*NODE-PORT-*) ipset save \"$set\" || exit ;; esac; done"
);

/// The ports of the bridge, an empty line, and the interfaces in each other network namespace that has a process or a mount.
const READ_PORTS: Script = Script::on_node(
    r#"ip -o link | grep ' master cni0 '; echo
stat -Lc '%i %n' /proc/[0-9]*/ns/net /run/netns/* /run/docker/netns/* 2>/dev/null | sort -unk 1,1 | while read -r _ path; do
    [ "$path" -ef /proc/self/ns/net ] || nsenter --net="$path" ip -o link || [ ! -e "$path" ] || [ ! -L "$path" ] || exit
done"#,
);

/// Why [`clean`] would refuse after a reset, which ends all pods.
///
/// # Errors
/// The machine cannot be read.
pub async fn refusals(connection: &Connection, host: &Host) -> Result<Vec<Refusal>> {
    let usual = Catalogue::built_in()?;
    let patterns: Vec<String> = usual.files();
    let (cluster, (machine, _)) = tokio::join!(
        gather::cluster::read(connection, &usual),
        gather::node::read_with_output(host, &patterns, READING)
    );
    let mut local: Local = machine.local?;
    local.processes.retain(|process| !process.is_in_pod);
    local.unread.retain(|what, _| !what.starts_with("crictl"));
    (local.runtime.version, local.runtime.sandboxes) = ("without pods".to_owned(), Vec::new());
    if let Some((what, why)) = local.unread.iter().find(|(what, _)| what.contains("tables-legacy")) {
        let hint: &str = "install iptables-legacy there, or restart the node";
        return Ok(vec![Refusal::new(
            format!("cannot read its state: {what}: {why}"),
            hint,
        )]);
    }
    let catalogue = reset::catalogue(&usual, &local);
    let target = reset::target(&catalogue).ok_or_else(|| Error::failed("the catalogue lacks kube-proxy"))?;
    let plan = Removal {
        catalogue: &catalogue,
        cluster: &cluster,
        target: &target,
        mode: Mode::Reset,
    }
    .on(host.node(), &local);
    Ok(if plan.is_empty() { Vec::new() } else { plan.refusals })
}

/// Returns what could not be read or judged, and may still be there.
///
/// # Errors
/// The machine cannot be read, or something of the pod network is left.
pub async fn clean(
    permit: Permit<'_>,
    connection: &Connection,
    host: &Host,
    backup: &Backup,
    ui: &Ui,
) -> Result<Vec<Reason>> {
    let usual = Catalogue::built_in()?;
    let (patterns, mut cluster) = (usual.files(), gather::cluster::read(connection, &usual).await);
    let mut unsure: Vec<Reason> = Vec::new();
    // The bridge is free only after the sandboxes are removed.
    for name in ["network", "bridge"] {
        node::idle(host, STEP, ui).await?;
        let (machine, _) = gather::node::read_with_output(host, &patterns, READING).await;
        cluster
            .ranges
            .extend(blocks(slice::from_ref(&machine), &cluster, &usual));
        let local = machine.local?;
        let catalogue = reset::catalogue(&usual, &local);
        let target = reset::target(&catalogue).ok_or_else(|| Error::failed("the catalogue lacks kube-proxy"))?;
        let removal = Removal {
            catalogue: &catalogue,
            cluster: &cluster,
            target: &target,
            mode: Mode::Reset,
        };
        let plan = removal.on(host.node(), &local);
        if plan.refusals.is_empty()
            && let Err(error) = delete_ipvs(permit, host, &local).await
        {
            unsure.push(
                Reason::new(format!(
                    "the IPVS services of kube-proxy stay: {}",
                    Reason::from(error).text
                ))
                .hint("they end with the next reboot"),
            );
        }
        let cleaner = Cleaner {
            removal: &removal,
            patterns: &patterns,
            limit: READING,
            backup,
            unconfirmed: Semaphore::new(1),
            api: None,
            was_ready: OnceCell::new(),
            permit,
            is_interruptible: false,
            ui,
            at: &|_, _| (),
        };
        let outcome = cleaner
            .clean(host, &plan, &format!("{}.{name}", host.node()), None)
            .await;
        if !outcome.left.is_empty() {
            let left: Vec<String> = outcome
                .left
                .iter()
                .map(|(kind, count)| format!("{kind}: {count}"))
                .collect();
            let error = Error::failed(format!(
                "node/{} still has parts of the pod network ({})",
                host.node(),
                left.join(", ")
            ));
            return Err(outcome
                .reasons
                .into_iter()
                .fold(error, |error, reason| error.caused_by(reason.text).hint(reason.hint)));
        }
        unsure.extend(outcome.reasons);
        let has_ports: bool = local
            .links
            .iter()
            .any(|link| link.master.as_deref() == Some(reset::BRIDGE));
        match (name, has_ports) {
            ("network", true) => delete_abandoned_ports(permit, host).await?,
            (_, true) => unsure.push(Reason::new("cni0 stays, because other containers or interfaces use it")),
            (_, false) if plan.sandboxes.is_empty() => break,
            (_, false) => {}
        }
    }
    Ok(unsure)
}

/// A port can disappear by itself, so only the next reading shows the result.
async fn delete_abandoned_ports(permit: Permit<'_>, host: &Host) -> Result<()> {
    let output: Vec<u8> = host.succeed(READ_PORTS, b"", READING).await?;
    let text = String::from_utf8_lossy(&output);
    let (ports, peers) = text.split_once("\n\n").unwrap_or_default();
    node::apply(permit, host, reset::abandoned_ports(ports, peers).as_slice(), STEP).await?;
    Ok(())
}

/// Before the link and the sets that show whose they are.
async fn delete_ipvs(permit: Permit<'_>, host: &Host, local: &Local) -> Result<()> {
    if local.links.iter().all(|link| link.name != reset::IPVS_LINK) {
        return Ok(());
    }
    let saved = host.succeed(Script::on_node(READ_IPVS), b"", READING).await?;
    let batch = reset::ipvs(local, &String::from_utf8_lossy(&saved));
    node::apply(permit, host, batch.as_slice(), STEP)
        .await?
        .pop()
        .map_or(Ok(()), |failure| Err(Error::failed(failure.said)))
}
