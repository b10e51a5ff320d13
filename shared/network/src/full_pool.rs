//! C09: after a plugin has found no free address, counts the used and the leaked ones.

use std::{collections::BTreeSet, net::IpAddr, time::Duration};

use ipnet::IpNet;
use kube::api::ListParams;
use serde_json::Value;
use upkeep::{
    finding::{Finding, Level},
    ssh::Script,
    ui::{list, plural},
};

use crate::{
    access::Access,
    checks::{Fix, Repair},
    decide::{
        configs::current,
        plan::{Batch, Tool},
    },
    diagnosis::Diagnosis,
    facts::{Local, RangeSource},
    gather::cluster::Reader,
    topic::on_nodes as finding,
};

const ID: &str = "C09";
/// `PATH SANDBOX` for each reservation of host-local. A new one has no sandbox: the runtime may not list it yet.
const RESERVED: Script = Script::new(
    r#"find /var/lib/cni/networks -type f \( -mmin -5 -print -o -exec awk 'FNR == 1 { print FILENAME, $1 }' {} + \)"#,
);

/// Replaces the findings that rest only on Events.
pub async fn count(access: &Access, reader: &Reader<'_>, limit: Duration, diagnosis: &mut Diagnosis) {
    let reported: Vec<Finding> = diagnosis
        .findings
        .extract_if(.., |found| found.id == ID && found.level == Level::Crit)
        .map(|found| found.finding)
        .collect();
    for report in reported {
        let mut others: Vec<String> = Vec::new();
        for node in &report.nodes {
            let counted = async {
                let output: Vec<u8> = access.host(node)?.succeed(RESERVED, b"", limit).await.ok()?;
                on_node(node, access.local(node)?, &String::from_utf8_lossy(&output))
            };
            match counted.await {
                Some((found, repair)) => {
                    diagnosis.findings.push(found.into());
                    diagnosis.repairs.extend(repair.map(Into::into));
                }
                None => others.push(node.clone()),
            }
        }
        if !others.is_empty() {
            diagnosis
                .findings
                .push(in_pools(access, reader, others).await.unwrap_or(report).into());
        }
    }
}

fn on_node(node: &str, local: &Local, output: &str) -> Option<(Finding, Option<Repair>)> {
    let (config, sandboxes) = (current(local)?, &local.runtime.sandboxes);
    let folder: String = format!("/var/lib/cni/networks/{}/", config.network);
    let lines = output
        .lines()
        .filter_map(|line| line.strip_prefix(&folder))
        .map(|line| line.split_once(' ').unwrap_or((line, "")));
    let all: Vec<(&str, &str)> = lines.filter(|(name, _)| name.parse::<IpAddr>().is_ok()).collect();
    let has_own_ipam: bool = config
        .plugins
        .iter()
        .flat_map(|plugin| &plugin.ipam)
        .any(|ipam| ipam != "host-local");
    if all.is_empty()
        || has_own_ipam
        || sandboxes.is_empty()
        || local.unread.keys().any(|what| what.starts_with("crictl pods"))
    {
        return None;
    }
    let leaked: BTreeSet<&str> = all
        .iter()
        .filter(|(_, id)| !id.is_empty() && sandboxes.iter().all(|sandbox| sandbox.id != id.trim()))
        .map(|(name, _)| *name)
        .collect();
    let found: Finding = finding(
        ID,
        vec![node.to_owned()],
        &format!(
            "its range has no free address: {} used, {} leaked",
            all.len() - leaked.len(),
            leaked.len()
        ),
    );
    if leaked.is_empty() {
        return Some((
            found.hint("move pods to other nodes, and lower maxPods of its kubelet"),
            None,
        ));
    }
    let fix = Fix::OnNode {
        text: format!(
            "delete {} in {folder}, whose sandboxes no longer exist",
            plural(leaked.len(), "reservation")
        ),
        batches: vec![Batch::new(
            Tool::Delete,
            leaked
                .iter()
                .map(|name| format!("{folder}{name}\0"))
                .collect::<String>(),
        )],
        undo: Vec::new(),
    };
    Some((
        found.hint("--fix releases the leaked ones"),
        Some(Repair {
            id: ID,
            nodes: [node.to_owned()].into(),
            fix,
        }),
    ))
}

async fn in_pools(access: &Access, reader: &Reader<'_>, nodes: Vec<String>) -> Option<Finding> {
    let blocks: Vec<Value> = reader
        .list(
            "ipamblocks",
            "/apis/crd.projectcalico.org/v1/ipamblocks",
            ListParams::default(),
            |mut block: Value| Some(block["spec"].take()),
        )
        .await;
    let pods = reader
        .select_metadata("pods", "/api/v1/pods", ListParams::default())
        .await?;
    let pods: BTreeSet<(&str, &str)> = pods.iter().map(|pod| (&*pod.namespace, &*pod.name)).collect();
    let full: Vec<String> = access
        .cluster
        .ranges
        .iter()
        .filter_map(|range| {
            let RangeSource::IpPool(name) = &range.source else {
                return None;
            };
            Some(format!(
                "IPPool {name} {}",
                in_pool(range.range.parse().ok()?, &blocks, &pods)?
            ))
        })
        .collect();
    (!full.is_empty()).then(|| finding(ID, nodes, &list(full, 3)).hint("add an IPPool; for leaked addresses, check that calico-kube-controllers runs: it releases them after 15 minutes"))
}

/// Nothing while it has room for another block.
fn in_pool(pool: IpNet, blocks: &[Value], pods: &BTreeSet<(&str, &str)>) -> Option<String> {
    let own = blocks.iter().filter(|block| {
        block["cidr"]
            .as_str()
            .and_then(|range| range.parse::<IpNet>().ok())
            .is_some_and(|range| pool.contains(&range))
    });
    let (mut free, mut used, mut leaked): (u64, u64, u64) = Default::default();
    for block in own {
        for place in block["allocations"].as_array()? {
            let holder: Option<&Value> = place
                .as_u64()
                .and_then(|place| block["attributes"].get(usize::try_from(place).ok()?))
                .map(|holder| &holder["secondary"]);
            match holder.map(|holder| holder["namespace"].as_str().zip(holder["pod"].as_str())) {
                None => free += 1,
                Some(Some(pod)) if !pods.contains(&pod) => leaked += 1,
                Some(_) => used += 1,
            }
        }
    }
    (Some(free + used + leaked) == 1_u64.checked_shl((pool.max_prefix_len() - pool.prefix_len()).into())).then(|| {
        format!("({pool}) has no free block: {used} used, {leaked} leaked, {free} free in blocks of other nodes")
    })
}
