//! Breaks one thing of the pod network, and scores `doctor`.

use std::collections::BTreeMap;

use testsupport::Ran;

use super::{Score, chosen_seeds, dice::Dice, network_damage::Damage};
use crate::site::Site;

const DOCTOR: &str = "doctor --probe --probe-to=outside.test:80";

/// With `DAMAGES`, it ends after so many seeds that do damage.
pub fn seeds(site: &Site) {
    let mut scores: BTreeMap<Score, Vec<u64>> = BTreeMap::new();
    let mut left: usize =
        std::env::var("DAMAGES").map_or(usize::MAX, |text| text.parse().expect("DAMAGES is a number"));
    assert!(site.network_faults(60).is_empty());
    for seed in chosen_seeds() {
        let mut dice = Dice(seed);
        let damage: Damage = Damage::choose(site, &mut dice);
        eprintln!("\nseed {seed} on {}: {}", damage.node, damage.text);
        damage.apply(site);
        let faults: Vec<String> = site.network_faults(damage.tolerated());
        let score: Score = if faults.is_empty() {
            Score::Harmless
        } else {
            score(site, &damage, &faults)
        };
        eprintln!("seed {seed}: {score:?}");
        scores.entry(score).or_default().push(seed);
        damage.undo(site);
        assert!(
            site.network_faults(120).is_empty() && site.is_intact(),
            "the cluster does not return after seed {seed}"
        );
        left -= usize::from(score != Score::Harmless);
        if left == 0 {
            break;
        }
    }
    eprintln!("\nscores: {scores:?}");
    assert_eq!((scores.get(&Score::AllClear), scores.get(&Score::Harmed)), (None, None));
}

fn score(site: &Site, damage: &Damage, faults: &[String]) -> Score {
    let ran: Ran = site.purge(DOCTOR);
    if ran.code == Some(0) {
        // Agents restore some things by themselves.
        return if site.network_faults(0).is_empty() {
            Score::Harmless
        } else {
            Score::AllClear
        };
    }
    if ran.stderr.contains("--fix") {
        let repair: Ran = site.purge(&format!("{DOCTOR} --fix --yes"));
        let left: Vec<String> = site.network_faults(10);
        match repair.code {
            _ if left.iter().any(|check| !faults.contains(check)) => return Score::Harmed,
            Some(0) if !left.is_empty() => return Score::AllClear,
            Some(0) if repair.text().contains(" fixed") => return Score::Repaired,
            _ => {}
        }
    }
    let (first, _) = ran.stdout.split_once("hint: ").unwrap_or_default();
    let names_it = |text: &str| damage.names.iter().any(|name| text.contains(name));
    match first.split("a guess:").position(names_it) {
        Some(0) => Score::NamedFirst,
        Some(1) => Score::Guessed,
        _ => Score::Unexplained,
    }
}
