//! Requests to the API server. Types have only the fields that matter, and errors become facts.

use std::{cell::RefCell, collections::BTreeMap};

use kube::{
    api::{GetParams, ListParams, ObjectList},
    core::Request,
};
use serde::{Deserialize, de::DeserializeOwned};
use upkeep::{
    client::{Connection, Decoded, pages},
    error,
};

/// Objects in one page of a list. Pages come one after another, so each costs a round trip.
const PAGE: u32 = 2_000;
/// How many objects [`Reader::first`] reads.
const FIRST: u32 = 500;

/// Reads objects, and remembers what it could not read.
pub struct Reader<'a> {
    /// The cluster.
    pub connection: &'a Connection,
    unread: RefCell<BTreeMap<String, String>>,
}

/// The metadata of an object.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[allow(missing_docs)]
pub struct Meta {
    pub namespace: String,
    pub name: String,
    pub uid: String,
    pub labels: BTreeMap<String, String>,
    pub annotations: BTreeMap<String, String>,
    pub owner_references: Vec<OwnerReference>,
    pub deletion_timestamp: Option<String>,
    pub finalizers: Vec<String>,
}

/// An object of which only the metadata was requested.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Partial {
    metadata: Meta,
}

/// Who owns an object.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[allow(missing_docs)]
pub struct OwnerReference {
    pub api_version: String,
    pub kind: String,
    pub name: String,
    pub controller: bool,
}

impl<'a> Reader<'a> {
    /// Sends no request yet.
    pub fn new(connection: &'a Connection) -> Self {
        Self {
            connection,
            unread: RefCell::default(),
        }
    }

    /// What could not be read, and why.
    pub fn unread(self) -> BTreeMap<String, String> {
        self.unread.into_inner()
    }

    /// Notes that something could not be read.
    pub fn note(&self, what: &str, why: String) {
        self.unread.borrow_mut().insert(what.to_owned(), why);
    }

    /// All objects of a kind, page by page. `what` is its name in [`Self::unread`].
    pub async fn list<K: DeserializeOwned + Clone, T>(
        &self,
        what: &str,
        path: &str,
        params: ListParams,
        keep: impl Fn(K) -> Option<T>,
    ) -> Vec<T> {
        let fetch = async |params: ListParams| self.page::<K>(path, &params).await;
        let read = |_, found: Decoded<K>| found.object.and_then(&keep);
        let found = pages(fetch, params, PAGE, read).await;
        self.known(what, found).unwrap_or_default()
    }

    /// Only the first objects of a kind.
    pub async fn first<K: DeserializeOwned + Clone>(&self, what: &str, path: &str, params: ListParams) -> Vec<K> {
        let found = self.page::<K>(path, &params.limit(FIRST)).await;
        let found = self.known(what, found).map(|list| list.items).unwrap_or_default();
        found.into_iter().filter_map(|item| item.object).collect()
    }

    /// One object. Nothing if it does not exist.
    pub async fn get<K: DeserializeOwned>(&self, what: &str, path: &str, name: &str) -> Option<K> {
        let request = Request::new(path).get(name, &GetParams::default());
        let found = match request.map_err(kube::Error::BuildRequest) {
            Ok(request) => self.connection.client.request::<K>(request).await,
            Err(error) => Err(error),
        };
        self.known(what, found)
    }

    /// The metadata of one object. Nothing if it does not exist.
    pub async fn metadata(&self, what: &str, path: &str, name: &str) -> Option<Meta> {
        let fetch = async {
            let request = Request::new(path).get_metadata(name, &GetParams::default());
            let request = request.map_err(kube::Error::BuildRequest)?;
            self.connection.client.request::<Partial>(request).await
        };
        let found = fetch.await;
        self.known(what, found).map(|found| found.metadata)
    }

    /// The metadata of the first objects of a kind, and how many objects there are.
    pub async fn count(&self, what: &str, path: &str, first: u32) -> (Vec<Meta>, usize) {
        let found = self.metadata_page(path, &ListParams::default().limit(first)).await;
        let Some(list) = self.known(what, found) else {
            return (Vec::new(), 0);
        };
        let more = list.metadata.remaining_item_count.unwrap_or_default();
        let count = list.items.len() + usize::try_from(more).unwrap_or_default();
        let items = list.items.into_iter().filter_map(|item| item.object);
        (items.map(|item| item.metadata).collect(), count)
    }

    /// The metadata of all objects of a kind.
    pub async fn list_metadata(&self, what: &str, path: &str) -> Vec<Meta> {
        let found = self.select_metadata(what, path, ListParams::default());
        found.await.unwrap_or_default()
    }

    /// The metadata of the objects that match. Nothing if they cannot be read.
    pub async fn select_metadata(&self, what: &str, path: &str, params: ListParams) -> Option<Vec<Meta>> {
        let fetch = async |params: ListParams| self.metadata_page(path, &params).await;
        let read = |_, found: Decoded<Partial>| Some(found.object?.metadata);
        let found = pages(fetch, params, PAGE, read).await;
        self.known(what, found)
    }

    async fn metadata_page(&self, path: &str, params: &ListParams) -> kube::Result<ObjectList<Decoded<Partial>>> {
        let request = Request::new(path).list_metadata(params);
        let request = request.map_err(kube::Error::BuildRequest)?;
        self.connection.client.request(request).await
    }

    async fn page<K: DeserializeOwned + Clone>(
        &self,
        path: &str,
        params: &ListParams,
    ) -> kube::Result<ObjectList<Decoded<K>>> {
        let request = Request::new(path).list(params).map_err(kube::Error::BuildRequest)?;
        self.connection.client.request(request).await
    }

    /// A kind or an object that does not exist is no error.
    fn known<T>(&self, what: &str, found: kube::Result<T>) -> Option<T> {
        match found {
            Ok(found) => Some(found),
            Err(kube::Error::Api(status)) if status.code == 404 => None,
            Err(error) => {
                let why = match error::status(&error) {
                    Some(_) => error::describe(&error),
                    // As `Discovery` says it: without a connection, all reasons are the same.
                    None => self.connection.explain(&error).to_string(),
                };
                self.note(what, why);
                None
            }
        }
    }
}
