//! Lists of objects. Pages are converted one by one to save memory, and objects are decoded one by one, so that an invalid
//! object does not fail the list.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Debug,
    sync::{Arc, Mutex, PoisonError},
};

use futures::future::try_join_all;
use k8s_openapi::{api::core::v1 as core, apimachinery::pkg::apis::meta::v1::ObjectMeta};
use kube::{
    Client, Resource,
    api::{Api, ApiResource, DynamicObject, GroupVersionKind, ListParams, ObjectList, PartialObjectMeta},
    core::{NamespaceResourceScope, Request},
};
use serde::de::DeserializeOwned;
use tokio::sync::Semaphore;
use upkeep::{
    Error, Result,
    args::is_subdomain,
    client::{Connection, Decoded, Item, Name, Unread, pages},
    report::{ObjRef, Seen},
};

use crate::facts::{Meta, Partial};

/// Nodes; one that does not decode is read in part.
pub type Nodes = Api<Item<core::Node>>;

/// For more namespaces, one list of the whole cluster is cheaper.
const MOST_NAMESPACES: usize = 64;
/// For more objects of a namespace, one list of all is cheaper than a request for each.
const MOST_NAMES: usize = 32;
/// How many lists are read at the same time. Each needs a connection, and macOS allows 256 open files.
const AT_ONCE: usize = 64;

/// Limits a list of pods to those of one node.
pub fn on_node(node: &str) -> ListParams {
    ListParams::default().fields(&format!("spec.nodeName={node}"))
}

/// A kind that can be listed.
pub trait Listed: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Default {}

impl<K: Resource<DynamicType = ()> + Clone + DeserializeOwned + Debug + Default> Listed for K {}

/// Lists objects, page by page.
#[derive(Clone)]
pub struct Lists {
    connection: Connection,
    chunk: u32,
    partial: Arc<Mutex<BTreeSet<Partial>>>,
    turns: Arc<Semaphore>,
}

impl Lists {
    /// `chunk` is the number of objects per page; 0 requests all at once.
    pub fn new(connection: &Connection, chunk: u32) -> Self {
        Self {
            connection: connection.clone(),
            chunk,
            partial: Arc::default(),
            turns: Arc::new(Semaphore::new(AT_ONCE)),
        }
    }

    /// Objects that could be decoded only in part.
    pub fn partial(&self) -> Vec<Partial> {
        let partial = self.partial.lock().unwrap_or_else(PoisonError::into_inner);
        partial.iter().cloned().collect()
    }

    /// Notes an object that was decoded only in part. Without a readable name, its place in the list identifies it.
    fn note(&self, place: usize, unread: &Unread, kind: &str, group: &str, name: Name) {
        let dot = if group.is_empty() { "" } else { "." };
        let is_set = |text: &String| !text.is_empty();
        let object = ObjRef {
            kind: format!("{}{dot}{group}", kind.to_lowercase()),
            namespace: Some(name.namespace).filter(is_set),
            name: Some(name.name)
                .filter(is_set)
                .unwrap_or_else(|| format!("number {place} of the list")),
            uid: name.uid,
        };
        let (lost, why) = (unread.lost, unread.why.clone());
        let mut partial = self.partial.lock().unwrap_or_else(PoisonError::into_inner);
        partial.insert(Partial { object, lost, why });
    }

    /// Objects of a custom resource, in one namespace or everywhere; none if they cannot be read. Most clusters do not have
    /// the kinds that evacuate looks for.
    pub async fn custom(&self, kind: &GroupVersionKind, plural: &str, namespace: Option<&str>) -> Vec<DynamicObject> {
        self.of_kind(kind, plural, namespace, Some).await.unwrap_or_default()
    }

    /// What `keep` keeps of the objects of any kind.
    ///
    /// # Errors
    /// The server's.
    pub async fn of_kind<K: DeserializeOwned + Clone, T>(
        &self,
        kind: &GroupVersionKind,
        plural: &str,
        namespace: Option<&str>,
        keep: impl Fn(K) -> Option<T>,
    ) -> kube::Result<Vec<T>> {
        let resource = ApiResource::from_gvk_with_plural(kind, plural);
        let path = Request::new(DynamicObject::url_path(&resource, namespace));
        let fetch = async |params: ListParams| {
            let request = path.list(&params).map_err(kube::Error::BuildRequest)?;
            self.client().request::<ObjectList<Decoded<K>>>(request).await
        };
        let read = |place, found: Decoded<K>| {
            if let Some(unread) = &found.unread {
                self.note(place, unread, &kind.kind, &kind.group, found.name);
            }
            found.object.and_then(&keep)
        };
        let _turn = self.turns.acquire().await;
        pages(fetch, ListParams::default(), self.chunk, read).await
    }

    /// For other requests.
    pub fn client(&self) -> Client {
        self.connection.client.clone()
    }

    /// The error as kubectl would print it.
    pub fn explain(&self, error: &kube::Error) -> Error {
        self.connection.explain(error)
    }

    /// All objects of a kind in the whole cluster, from a consistent list.
    ///
    /// # Errors
    /// The server's.
    pub async fn all<K: Listed, T: From<K>>(&self, params: ListParams) -> kube::Result<Vec<T>> {
        self.read::<K, T>(&Api::all(self.client()), params, T::from).await
    }

    /// Like [`Lists::all`], for lists that must be complete: an object without a readable name is an error.
    ///
    /// # Errors
    /// The server's; an object without a readable name.
    pub async fn whole<K: Listed, T: From<K>>(&self, params: ListParams) -> kube::Result<Vec<T>> {
        let api = Api::<Item<K>>::all(self.client());
        let read = |place: usize, item: Item<K>| {
            let named = item.has_name().then(|| T::from(item.into_inner()));
            Some(named.ok_or_else(|| {
                let text = format!("object {place} in the list of {} has no readable name", K::plural(&()));
                kube::Error::SerdeError(serde::de::Error::custom(text))
            }))
        };
        let found = pages(async |params| api.list(&params).await, params, self.chunk, read).await?;
        found.into_iter().collect()
    }

    /// Converts each object as soon as its page arrives. An object without a readable name is dropped, but noted.
    async fn read<K: Listed, T>(
        &self,
        api: &Api<Item<K>>,
        params: ListParams,
        of: impl Fn(K) -> T,
    ) -> kube::Result<Vec<T>> {
        let read = |place, item: Item<K>| {
            if let Some(unread) = item.unread() {
                let text = |text: &Option<String>| text.clone().unwrap_or_default();
                let meta = item.meta();
                let name = Name {
                    namespace: text(&meta.namespace),
                    name: text(&meta.name),
                    uid: text(&meta.uid),
                    ..Name::default()
                };
                self.note(place, unread, &K::kind(&()), &K::group(&()), name);
            }
            item.has_name().then(|| of(item.into_inner()))
        };
        let _turn = self.turns.acquire().await;
        pages(async |params| api.list(&params).await, params, self.chunk, read).await
    }

    /// All objects of a kind in these namespaces: one list for each, or one of the whole cluster if there are many. The
    /// latter includes other namespaces.
    ///
    /// # Errors
    /// The server's.
    pub async fn within<K, T: From<K>>(&self, namespaces: &BTreeSet<&str>) -> kube::Result<Vec<T>>
    where
        K: Listed + Resource<Scope = NamespaceResourceScope>,
    {
        self.matching::<K, T>(namespaces, ListParams::default()).await
    }

    /// Like [`Lists::within`], with a selector.
    ///
    /// # Errors
    /// The server's.
    pub async fn matching<K, T: From<K>>(&self, namespaces: &BTreeSet<&str>, params: ListParams) -> kube::Result<Vec<T>>
    where
        K: Listed + Resource<Scope = NamespaceResourceScope>,
    {
        if namespaces.len() > MOST_NAMESPACES {
            return self.all::<K, T>(params).await;
        }
        let scopes = namespaces.iter().map(|namespace| (Some(*namespace), params.clone()));
        self.each::<K, T>(scopes, T::from).await
    }

    /// The objects with these names, by namespace, and possibly others. It needs only the permission to list.
    ///
    /// # Errors
    /// The server's.
    pub async fn named<K, T>(&self, names: &BTreeMap<&str, BTreeSet<&str>>, of: impl Fn(K) -> T) -> kube::Result<Vec<T>>
    where
        K: Listed + Resource<Scope = NamespaceResourceScope>,
    {
        if names.len() > MOST_NAMESPACES {
            return self.each([(None, ListParams::default())], of).await;
        }
        let mut scopes: Vec<(Option<&str>, ListParams)> = Vec::new();
        for (namespace, names) in names {
            if names.len() > MOST_NAMES {
                scopes.push((Some(namespace), ListParams::default()));
                continue;
            }
            // An ownerReference can contain any text, but no object has such a name.
            let valid = names.iter().filter(|name| is_subdomain(name));
            let by_name = valid.map(|name| ListParams::default().fields(&format!("metadata.name={name}")));
            scopes.extend(by_name.map(|params| (Some(*namespace), params)));
        }
        self.each(scopes, of).await
    }

    /// Several lists at the same time, each of one namespace or of the whole cluster.
    ///
    /// # Errors
    /// The server's.
    pub async fn each<K, T>(
        &self,
        scopes: impl IntoIterator<Item = (Option<&str>, ListParams)>,
        of: impl Fn(K) -> T,
    ) -> kube::Result<Vec<T>>
    where
        K: Listed + Resource<Scope = NamespaceResourceScope>,
    {
        let lists = scopes.into_iter().map(async |(namespace, params)| {
            let api: Api<Item<K>> = match namespace {
                Some(namespace) => Api::namespaced(self.client(), namespace),
                None => Api::all(self.client()),
            };
            self.read(&api, params, &of).await
        });
        Ok(try_join_all(lists).await?.into_iter().flatten().collect())
    }

    /// Metadata of all objects of a kind.
    ///
    /// # Errors
    /// The server's.
    pub async fn all_metadata<K: Listed, T: From<ObjectMeta>>(&self, params: ListParams) -> kube::Result<Vec<T>> {
        // With this type, kube-rs requests metadata only.
        let api = Api::<Item<PartialObjectMeta<K>>>::all(self.client());
        self.read(&api, params, |object| T::from(object.metadata)).await
    }

    /// What `of` keeps of all objects of a kind; a missing permission is not an error.
    ///
    /// # Errors
    /// All but a missing permission or resource.
    pub async fn seen_all<K: Listed, T>(&self, of: impl Fn(K) -> T) -> Result<Seen<Vec<T>>> {
        let api = Api::all(self.client());
        self.seen::<K, _>(self.read::<K, T>(&api, ListParams::default(), of).await)
    }

    /// Like [`Lists::seen_all`], for metadata.
    ///
    /// # Errors
    /// All but a missing permission or resource.
    pub async fn seen_metadata<K: Listed, T>(&self, of: impl Fn(ObjectMeta) -> T) -> Result<Seen<Vec<T>>> {
        let of = |object: PartialObjectMeta<K>| of(object.metadata);
        self.seen_all(of).await
    }

    /// Turns a missing permission or resource into `Seen::Unknown`.
    ///
    /// # Errors
    /// All others of the server.
    pub fn seen<K: Listed, T>(&self, listed: kube::Result<T>) -> Result<Seen<T>> {
        let (plural, group) = (K::plural(&()), K::group(&()));
        let dot = if group.is_empty() { "" } else { "." };
        optional(listed, "list", &format!("{plural}{dot}{group}")).map_err(|e| self.explain(&e))
    }
}

/// See [`Lists::seen`].
///
/// # Errors
/// All but a missing permission or resource.
pub fn optional<T>(result: kube::Result<T>, verb: &'static str, resource: &str) -> kube::Result<Seen<T>> {
    match result {
        Ok(value) => Ok(Seen::Known(value)),
        Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => Ok(Seen::Unknown {
            verb,
            resource: resource.to_owned(),
            reason: status.message.clone(),
        }),
        Err(error) => Err(error),
    }
}

/// Reads a list only if it is needed; otherwise it is empty.
///
/// # Errors
/// Those of the list.
pub async fn only_if<T: Default, E>(
    needed: bool,
    list: impl Future<Output = std::result::Result<T, E>>,
) -> std::result::Result<T, E> {
    if needed { list.await } else { Ok(T::default()) }
}

impl From<ObjectMeta> for Meta {
    fn from(meta: ObjectMeta) -> Self {
        let mut annotations = meta.annotations.unwrap_or_default();
        annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        Self {
            uid: meta.uid.unwrap_or_default(),
            namespace: meta.namespace.unwrap_or_default(),
            name: meta.name.unwrap_or_default(),
            annotations,
        }
    }
}
