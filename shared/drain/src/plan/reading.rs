//! Reads as much of the cluster as the checks need.

use std::{collections::BTreeSet, time::Duration};

use futures::future::{OptionFuture, join, try_join};
use upkeep::{Result, args::DryRun, client::Connection, ui::Ui};

use super::greet;
use crate::{
    drive::probe::{self, Cordons},
    facts::{Facts, evacuation::Announcement},
    gather::{self, Lists, access::EVICT_PODS, locks::Locks},
    preflight::{self, capacity::candidates, preview::Preview},
    rules::options::{Options, Settings},
};

/// How many nodes are read for each kind of pod at first, and if none of them has room. Then all pods are read.
const SAMPLES: [usize; 2] = [8, 64];

pub(super) struct Reading {
    pub facts: Facts,
    /// The API version of evictions; `None` if the server has none.
    pub support: Option<&'static str>,
    pub rights: Rights,
}

/// What nearly every run has to ask the server. Asking it beside the lists saves a round trip.
pub(super) struct Rights {
    /// Whether the user is known to be allowed evictions in all namespaces.
    pub may_evict: bool,
    /// `None` in a dry run.
    pub cordons: Option<Cordons>,
}

pub(super) async fn read(
    ui: &Ui,
    connection: &Connection,
    lists: &Lists,
    options: &Options,
    locks: &Locks,
) -> Result<Reading> {
    let support = async {
        let release = greet(ui, connection).await.release();
        let version = connection.eviction_version(release).await;
        Ok((release, version.map_err(|error| connection.explain(&error))?))
    };
    // Without optimisation, each caller has several copies of a future on its stack, and a thread has only 2 MiB.
    let first = Box::pin(gather::first(connection, lists, options, locks));
    let ((mut facts, claims), (release, support)) = try_join(first, support).await?;
    facts.release = release;
    let (targets, sample) = (
        facts.targets.clone(),
        candidates(&facts, facts.on_targets(), SAMPLES[0]),
    );
    let wish = Announcement {
        reason: options.reason.clone(),
        exclude_lb: options.exclude_lb,
        ..Announcement::default()
    };
    let cordons = (options.dry_run == DryRun::None).then(|| probe::cordons(locks, &targets, &wish));
    let rights = async {
        let (may_evict, cordons) = join(connection.may(&EVICT_PODS), OptionFuture::from(cordons)).await;
        Ok(Rights {
            may_evict: may_evict.unwrap_or(false),
            cordons,
        })
    };
    let second = Box::pin(gather::second(lists, &mut facts, sample, options, (&claims, locks)));
    let ((), rights) = try_join(second, rights).await?;
    Ok(Reading { facts, support, rights })
}

/// Runs the checks, and reads more nodes for as long as a pod fits on none of the sample.
pub(super) async fn preview(lists: &Lists, facts: &mut Facts, settings: &Settings) -> Result<Preview> {
    let mut sizes = SAMPLES.into_iter().skip(1);
    loop {
        let preview: Preview = preflight::preview::preview(facts, settings);
        if preview.unplaced.is_empty() {
            return Ok(preview);
        }
        let unplaced = facts.pods.iter().filter(|pod| preview.unplaced.contains(&pod.uid));
        let nodes: Option<BTreeSet<String>> = sizes.next().map(|size| candidates(facts, unplaced, size));
        Box::pin(gather::more(lists, facts, nodes.unwrap_or_default())).await?;
    }
}

/// Shows a progress line if the reading takes longer than a second.
pub(super) async fn with_progress<T>(ui: &Ui, connection: &Connection, reading: impl Future<Output = T>) -> T {
    let mut reading = Box::pin(reading);
    if let Ok(done) = tokio::time::timeout(Duration::from_secs(1), &mut reading).await {
        return done;
    }
    // The line disappears when it is dropped.
    let live = ui.live();
    live.set(&format!("reading the cluster at {}", connection.server));
    reading.await
}
