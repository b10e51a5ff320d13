//! Where the rules look facts up. A fact that is missing is noted as a query; once it is answered, the rules decide
//! again.

mod rights;

pub use self::rights::{Candidate, Candidates, Grant};

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use serde::de::DeserializeOwned;
use serde_json::Value;
use upkeep::{
    discovery::{Discovery, Kind},
    node::Ready,
};

use self::rights::Rbac;
use crate::{
    facts::{Answer, ApiFailure, Definition, Facts, Item, Key, Object, Pod, Query, Reply, Workload, is_content},
    knowledge::{Entry, Knowledge},
};

/// A rule cannot decide yet: it lacks an answer of the API server. The query is noted, and the rule runs again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Unanswered;

/// What a rule finds out, once it has every answer that it needs.
pub type Answered<T> = Result<T, Unanswered>;

/// What the API server says to a query, once it has answered.
pub type Fetched<'a, T> = Answered<Result<T, &'a ApiFailure>>;

/// Why a rule cannot decide. `lookup.pods(namespace)??` returns either of the two.
#[derive(Debug, Clone, Copy)]
pub enum Unknown<'a> {
    Unanswered,
    Failed(&'a ApiFailure),
}

impl From<Unanswered> for Unknown<'_> {
    fn from(_: Unanswered) -> Self {
        Self::Unanswered
    }
}

impl<'a> From<&'a ApiFailure> for Unknown<'a> {
    fn from(failure: &'a ApiFailure) -> Self {
        Self::Failed(failure)
    }
}

impl<'a> Unknown<'a> {
    pub fn settle<T>(result: Result<T, Self>) -> Fetched<'a, T> {
        match result {
            Ok(known) => Ok(Ok(known)),
            Err(Self::Unanswered) => Err(Unanswered),
            Err(Self::Failed(failure)) => Ok(Err(failure)),
        }
    }
}

/// Kind, namespace, and grant.
type CandidatesKey = (String, Option<String>, Grant);

/// The facts, as the rules read them. For a fact that is missing, it notes the query that would read it.
pub struct Lookup<'a> {
    pub facts: &'a Facts,
    pub knowledge: &'a Knowledge,
    queries: RefCell<BTreeSet<Query>>,
    /// Objects that stand for others with the same kind and finalizer.
    samples: RefCell<BTreeMap<(String, String), Vec<Key>>>,
    dependents: RefCell<BTreeMap<Option<String>, Answered<Rc<Dependents<'a>>>>>,
    rbac: RefCell<BTreeMap<Option<String>, Rc<Rbac>>>,
    candidates: RefCell<BTreeMap<CandidatesKey, Candidates<'a>>>,
    /// By namespace, and then by the UID of a pod.
    nodes_of_pods: RefCell<BTreeMap<String, BTreeMap<&'a str, &'a str>>>,
    /// By finalizer, group and plural.
    entries: RefCell<BTreeMap<[String; 3], Option<&'a Entry>>>,
}

/// Dependents with `blockOwnerDeletion`: a foreground deletion of their owner waits for them.
#[derive(Default)]
pub struct Dependents<'a> {
    /// By the UID of the owner.
    pub of: BTreeMap<&'a str, Vec<Item<'a>>>,
    /// The failure of one of the lists.
    pub failure: Option<&'a ApiFailure>,
}

/// How many objects with the same kind and finalizer are read as a whole.
const SAMPLES: usize = 8;

impl<'a> Lookup<'a> {
    pub fn new(facts: &'a Facts, knowledge: &'a Knowledge) -> Self {
        Self {
            facts,
            knowledge,
            queries: RefCell::default(),
            samples: RefCell::default(),
            dependents: RefCell::default(),
            rbac: RefCell::default(),
            candidates: RefCell::default(),
            nodes_of_pods: RefCell::default(),
            entries: RefCell::default(),
        }
    }

    /// What is known about a finalizer on objects of this kind. Hundreds of objects can have the same one, and a search
    /// compares it with hundreds of entries.
    pub fn entry(&self, finalizer: &str, kind: &Kind) -> Option<&'a Entry> {
        let key = [finalizer, &kind.group, &kind.plural].map(str::to_owned);
        let search = || self.knowledge.of_kind(finalizer, kind);
        *self.entries.borrow_mut().entry(key).or_insert_with(search)
    }

    /// What has to be answered before the rules can decide.
    pub fn into_queries(self) -> BTreeSet<Query> {
        self.queries.into_inner()
    }

    pub fn target(&self) -> &'a Key {
        &self.facts.target
    }

    pub fn discovery(&self) -> &'a Discovery {
        &self.facts.discovery
    }

    /// The target as an object like any other.
    pub fn target_object(&self) -> Option<(&'a Kind, Object)> {
        let target = self.target();
        let kind = self.discovery().versions(&target.group, &target.plural).next()?;
        Some((kind, self.typed(target).ok()?.ok()?))
    }

    /// By the API server's clock.
    pub fn seconds_since(&self, at: k8s_openapi::jiff::Timestamp) -> i64 {
        self.facts.now.duration_since(at).as_secs()
    }

    pub fn answer(&self, query: &Query) -> Answered<&'a Answer> {
        self.facts.answers.get(query).ok_or_else(|| {
            self.queries.borrow_mut().insert(query.clone());
            Unanswered
        })
    }

    /// Why the API server refuses a query or a dry run, if it has answered and does.
    pub fn failure(&self, query: &Query) -> Option<&'a ApiFailure> {
        self.answer(query).ok()?.as_ref().err()
    }

    /// The part of the reply that the query is for.
    fn part<T>(&self, query: &Query, part: impl Fn(&'a Reply) -> Option<T>) -> Fetched<'a, T> {
        match self.answer(query)? {
            Ok(reply) => part(reply).map(Ok).ok_or(Unanswered),
            Err(failure) => Ok(Err(failure)),
        }
    }

    /// One object, raw.
    pub fn raw(&self, key: &Key) -> Fetched<'a, &'a Value> {
        self.object_of(&Query::Get(key.clone()))
    }

    /// The object that a query is answered with, raw.
    pub fn object_of(&self, query: &Query) -> Fetched<'a, &'a Value> {
        self.part(query, |reply| match reply {
            Reply::One(object) => Some(object.as_ref()),
            _ => None,
        })
    }

    /// One object as its type. One that does not fit the type is never answered.
    pub fn typed<K: DeserializeOwned>(&self, key: &Key) -> Fetched<'a, K> {
        match self.raw(key)? {
            Ok(object) => K::deserialize(object).map(Ok).map_err(|_| Unanswered),
            Err(failure) => Ok(Err(failure)),
        }
    }

    /// All objects of a kind as their type. Those that do not fit it are left out.
    pub fn all<K: DeserializeOwned>(&self, query: &Query) -> Fetched<'a, Vec<K>> {
        self.part(query, |reply| match reply {
            Reply::All(objects) => Some(objects.iter().filter_map(|o| K::deserialize(o).ok()).collect()),
            _ => None,
        })
    }

    pub fn metadata(&self, query: &Query) -> Fetched<'a, &'a [Object]> {
        self.part(query, |reply| match reply {
            Reply::Metadata(objects) => Some(objects.as_slice()),
            _ => None,
        })
    }

    pub fn pods(&self, namespace: &str) -> Fetched<'a, &'a [Pod]> {
        self.pods_of(&Query::Pods(namespace.to_owned()))
    }

    /// The node of a pod, which is empty if it was not scheduled. `None`: the pod cannot be found.
    pub fn node_of(&self, pod: &Object) -> Answered<Option<&'a str>> {
        let namespace: &str = pod.namespace.as_deref().unwrap_or_default();
        let pods: &[Pod] = self.pods(namespace)?.unwrap_or_default();
        let index = || {
            pods.iter()
                .map(|pod| (pod.object.uid.as_str(), pod.node.as_str()))
                .collect()
        };
        let mut known = self.nodes_of_pods.borrow_mut();
        let nodes = known.entry(namespace.to_owned()).or_insert_with(index);
        Ok(nodes.get(pod.uid.as_str()).copied())
    }

    /// Pods of all namespaces.
    pub fn pods_on(&self, node: &str) -> Fetched<'a, &'a [Pod]> {
        self.pods_of(&Query::PodsOn(node.to_owned()))
    }

    fn pods_of(&self, query: &Query) -> Fetched<'a, &'a [Pod]> {
        self.part(query, |reply| match reply {
            Reply::Pods(pods) => Some(pods.as_slice()),
            _ => None,
        })
    }

    /// The Ready conditions of all nodes.
    pub fn ready(&self) -> Fetched<'a, &'a [(String, Ready)]> {
        self.part(&Query::Ready, |reply| match reply {
            Reply::Ready(all) => Some(all.as_slice()),
            _ => None,
        })
    }

    pub fn workloads(&self) -> Fetched<'a, &'a [Workload]> {
        self.part(&Query::Workloads, |reply| match reply {
            Reply::Workloads(all) => Some(all.as_slice()),
            _ => None,
        })
    }

    pub fn definitions(&self) -> Fetched<'a, &'a [Definition]> {
        self.part(&Query::Definitions, |reply| match reply {
            Reply::Definitions(all) => Some(all.as_slice()),
            _ => None,
        })
    }

    /// The object to read in order to find out who has added this finalizer: the object itself, or one like it if there
    /// are many.
    pub fn sample(&self, item: Item<'_>, finalizer: &str) -> Key {
        let key = item.key();
        let mut samples = self.samples.borrow_mut();
        let known = samples.entry((item.kind.resource(), finalizer.to_owned())).or_default();
        match known.first() {
            _ if known.contains(&key) => key,
            Some(first) if known.len() >= SAMPLES => first.clone(),
            _ => {
                known.push(key.clone());
                key
            }
        }
    }

    /// Dependents in a namespace, or in all of them. They are sorted by owner once, however many owners there are.
    pub fn dependents(&self, namespace: Option<&str>) -> Answered<Rc<Dependents<'a>>> {
        let scope = namespace.map(str::to_owned);
        if let Some(known) = self.dependents.borrow().get(&scope) {
            return known.clone();
        }
        let mut dependents = Dependents::default();
        let mut complete = Ok(());
        let possible = |kind: &&Kind| is_content(kind) && (namespace.is_none() || kind.namespaced);
        for kind in self.discovery().preferred().filter(possible) {
            match self.metadata(&Query::metadata(kind, namespace)) {
                Err(unanswered) => complete = Err(unanswered),
                Ok(Err(failure)) if failure.is_not_found() || failure.code == 405 => {}
                Ok(Err(failure)) => dependents.failure = Some(failure),
                Ok(Ok(objects)) => dependents.add(kind, objects),
            }
        }
        let dependents = complete.map(|()| Rc::new(dependents));
        self.dependents.borrow_mut().insert(scope, dependents.clone());
        dependents
    }
}

impl<'a> Dependents<'a> {
    /// An object may name the same owner more than once.
    fn add(&mut self, kind: &'a Kind, objects: &'a [Object]) {
        for object in objects {
            let owners = object.owners.iter().filter(|owner| owner.block_owner_deletion);
            let owners: BTreeSet<&str> = owners.map(|owner| owner.uid.as_str()).collect();
            for owner in owners {
                self.of.entry(owner).or_default().push(Item::new(kind, object));
            }
        }
    }
}
