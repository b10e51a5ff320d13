//! The time limit of a run, and the line that shows what it still waits for.

use std::{
    cell::{Cell, RefCell},
    collections::BTreeMap,
    time::{Duration, Instant},
};

use upkeep::{
    ssh::Hosts,
    ui::{Live, Ui, list},
};

use crate::facts::{Missing, Read};

const TICK: Duration = Duration::from_millis(200);
/// A quicker run shows no line.
const QUIET: Duration = Duration::from_secs(1);

pub struct Clock<'a> {
    limit: Duration,
    hosts: Option<&'a Hosts>,
    live: Live,
    /// It moves on while the user answers a question of ssh.
    began: Cell<Instant>,
    last_tick: Cell<Instant>,
    /// For each part: how many of its readings still run, and when the last one has ended.
    parts: RefCell<BTreeMap<&'static str, (usize, Duration)>>,
}

impl<'a> Clock<'a> {
    pub fn start(limit: Duration, hosts: Option<&'a Hosts>, ui: &Ui) -> Self {
        Self {
            limit,
            hosts,
            live: ui.live(),
            began: Cell::new(Instant::now()),
            last_tick: Cell::new(Instant::now()),
            parts: RefCell::default(),
        }
    }

    /// Does the work until the time limit of the run expires.
    pub async fn limit<T>(&self, part: &'static str, work: impl Future<Output = T>) -> Read<T> {
        self.parts.borrow_mut().entry(part).or_default().0 += 1;
        let result: Read<T> = tokio::select! {
            biased;
            result = work => Ok(result),
            () = self.expiry() => Err(Missing::Late(self.limit)),
        };
        let mut parts = self.parts.borrow_mut();
        let (running, took) = parts.entry(part).or_default();
        (*running, *took) = (*running - 1, self.began.get().elapsed());
        result
    }

    /// After how long each part was read.
    pub fn timings(&self) -> Vec<(&'static str, Duration)> {
        let parts = self.parts.borrow();
        parts.iter().map(|(part, (_, took))| (*part, *took)).collect()
    }

    async fn expiry(&self) {
        while self.began.get().elapsed() < self.limit {
            tokio::time::sleep(TICK).await;
            if self.last_tick.get().elapsed() >= TICK {
                self.tick();
            }
        }
    }

    fn tick(&self) {
        let passed: Duration = self.last_tick.replace(Instant::now()).elapsed();
        if self.hosts.is_some_and(Hosts::is_asking) {
            self.began.set(self.began.get() + passed);
            self.live.clear();
        } else if self.began.get().elapsed() > QUIET {
            let parts = self.parts.borrow();
            let running: Vec<&str> = parts
                .iter()
                .filter(|(_, (count, _))| *count > 0)
                .map(|(part, _)| *part)
                .collect();
            self.live.set(&format!("reading {}", list(running, parts.len())));
        }
    }
}
