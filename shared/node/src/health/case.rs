//! A broken link, and all that can explain it.

use std::{cell::OnceCell, rc::Rc};

use super::{
    Link, Reading,
    chain::{State, Symptom},
    changes::Inventory,
    components::NodeComponent,
    leads::{self, Difference},
    logs,
    settings::Setting,
};
use crate::images::Pruning;

/// What the rules for causes get: one symptom of one node, and the working nodes to compare it with.
pub(super) struct Case<'a> {
    /// The broken node.
    pub node: &'a Reading,
    /// Working nodes.
    pub others: &'a [Reading],
    pub symptom: &'a Symptom,
    /// Whose settings are examined. At first, that of the symptom.
    pub component: NodeComponent,
    pub settings: Vec<Setting>,
    /// `None`: no repair removes images.
    pub pruning: Option<&'a Pruning>,
    errors: OnceCell<Vec<String>>,
    differences: OnceCell<Vec<Difference>>,
    inventory: Rc<OnceCell<Inventory>>,
}

impl<'a> Case<'a> {
    pub fn new(node: &'a Reading, others: &'a [Reading], symptom: &'a Symptom) -> Self {
        Self {
            node,
            others,
            symptom,
            component: symptom.component,
            settings: node.settings(symptom.component),
            pruning: None,
            errors: OnceCell::new(),
            differences: OnceCell::new(),
            inventory: Rc::default(),
        }
    }

    pub(crate) fn with_pruning(self, pruning: &'a Pruning) -> Self {
        Self {
            pruning: Some(pruning),
            ..self
        }
    }

    /// The same symptom, with the settings of another component.
    pub fn about(&self, component: NodeComponent) -> Self {
        Self {
            component,
            settings: self.node.settings(component),
            errors: OnceCell::new(),
            differences: OnceCell::new(),
            inventory: Rc::clone(&self.inventory),
            ..*self
        }
    }

    /// The same, with the error of the pod that has not started, and without the log, which is also about other pods.
    pub fn of_failed_pod(&self) -> Option<Self> {
        let said: &String = self
            .symptom
            .said
            .as_ref()
            .filter(|_| self.symptom.link == Link::PodNetwork)?;
        Some(Self {
            errors: OnceCell::from(vec![said.clone()]),
            ..self.about(self.component)
        })
    }

    /// The latest first. The log of a unit that a person has stopped explains nothing.
    pub fn errors(&self) -> &[String] {
        self.errors.get_or_init(|| {
            let logged: Vec<String> = match self.symptom.state {
                State::Stopped | State::CutOff | State::Rejected => Vec::new(),
                // Without a CNI, the kubelet logs only what follows from that.
                _ if self.symptom.link == Link::PodNetwork && self.component == self.node.kubelet() => Vec::new(),
                _ => logs::errors(self.node, self.component),
            };
            self.symptom
                .said
                .clone()
                .into_iter()
                .chain(logged.into_iter().rev().take(8))
                .collect()
        })
    }

    /// Those that can be its cause. A program that runs also logs what tenants send, and one that has exited can have
    /// survived its earlier errors.
    pub fn last_errors(&self) -> &[String] {
        // A bundle that waits has started no kubelet yet.
        let waits: bool = self.symptom.state == State::Starting && self.node.is_bundle(self.component);
        match waits || self.symptom.state == State::Down || self.symptom.link == Link::PodNetwork {
            true => self.errors().get(..3).unwrap_or(self.errors()),
            false => self.symptom.said.as_slice(),
        }
    }

    /// The likeliest first.
    pub fn differences(&self) -> &[Difference] {
        self.differences.get_or_init(|| leads::differences(self))
    }

    /// That of the broken node.
    pub fn inventory(&self) -> &Inventory {
        self.inventory.get_or_init(|| Inventory::of(self.node))
    }

    /// The first other node on which this component runs.
    pub fn peer(&self) -> Option<&'a Reading> {
        self.others.iter().find(|other| other.process(self.component).is_some())
    }

    pub(crate) fn with_value(&self, key: &str, value: &str) -> Option<&Setting> {
        self.settings
            .iter()
            .rfind(|setting| setting.key == key && setting.value == value)
    }

    /// Whether it has no process that has come up.
    pub fn is_down(&self) -> bool {
        matches!(self.symptom.state, State::Stopped | State::Down | State::Starting)
    }
}
