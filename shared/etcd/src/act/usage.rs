//! Reads all keys in pages, and adds up their sizes.

use std::{cmp::Reverse, collections::BTreeMap, time::Duration};

use upkeep::{Error, Result, ui::Ui};

use crate::{
    access::{Access, Observation},
    facts::{Resource, Usage},
    plan::Cluster,
};

/// The most keys of a page, and its intended size in bytes. Values can have 1.5 MB.
const PAGE: (u32, u64) = (1_000, 4 << 20);
/// So many keys always fit into an answer.
const FEW: u32 = 8;
const MOST_RESOURCES: usize = 10_000;

/// Which resources fill the database. It needs no quorum.
///
/// # Errors
/// No member can be read.
pub async fn usage(access: &Access, ui: &Ui) -> Result<Usage> {
    read(&access.observe().await, ui).await
}

pub(super) async fn read(observation: &Observation, ui: &Ui) -> Result<Usage> {
    let cluster = Cluster::of(&observation.facts, &observation.diagnosis);
    let (row, link) = observation.source().ok_or_else(|| cluster.no_access())?;
    let (member, live) = (row.member.title(), ui.live());
    let mut sums: BTreeMap<String, (u64, u64)> = BTreeMap::new();
    // An argument of etcdctl cannot contain the byte 0. So each page begins with the last key of the one before.
    let (mut last, mut limit, mut count): (Vec<u8>, u32, usize) = (vec![1], FEW, 0);
    loop {
        let mut page = match link.keys(last.clone(), limit, Duration::from_secs(60)).await {
            Ok(page) => page,
            Err(_) if limit > FEW => {
                limit = FEW;
                continue;
            }
            Err(fault) if !cluster.has_list => return Err(cluster.no_access().caused_by(fault)),
            Err(fault) => return Err(Error::failed(format!("cannot read the keys of {member}")).caused_by(fault)),
        };
        page.keys.retain(|(key, _)| *key > last);
        let mut bytes: u64 = 1;
        for (key, size) in &page.keys {
            let name = (sums.len() < MOST_RESOURCES).then(|| Resource::name_of(&String::from_utf8_lossy(key)));
            let sum = sums
                .entry(name.unwrap_or_else(|| Resource::OTHER.to_owned()))
                .or_default();
            let size = (key.len() + size) as u64;
            *sum = (sum.0 + 1, sum.1 + size);
            bytes += size;
        }
        count += page.keys.len();
        live.set(&format!("reading the keys of {member}: {count}"));
        let Some((key, _)) = page.keys.pop().filter(|_| page.has_more) else {
            break;
        };
        last = key;
        limit = (u64::from(limit) * PAGE.1 / bytes).clamp(FEW.into(), PAGE.0.min(limit * 4).into()) as u32;
    }
    let mut resources: Vec<Resource> = sums
        .into_iter()
        .map(|(name, (objects, bytes))| Resource { name, objects, bytes })
        .collect();
    resources.sort_by_key(|resource| Reverse(resource.bytes));
    Ok(Usage {
        member,
        db_size: row.db_size.unwrap_or_default(),
        db_size_in_use: row.db_in_use.unwrap_or_default(),
        resources,
    })
}
