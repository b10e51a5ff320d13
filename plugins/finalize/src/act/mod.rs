//! Makes one change: tries it with a dry run, saves the object, changes it, and writes that into the journal.

mod bypass;
mod delete;
mod fence;
mod finalizer;
mod namespace;
mod original;
mod repair;
mod schema;
mod undo;

#[cfg(test)]
pub use self::finalizer::{Fallback, fallback};
pub use self::{fence::Fences, original::Original};

use std::sync::OnceLock;

use http::{Request, header::CONTENT_TYPE};
use k8s_openapi::jiff::{SignedDuration, Timestamp};
use kube::{
    api::{Patch, PatchParams},
    core::{Request as Requests, request::Error as RequestError},
};
use serde::Serialize;
use serde_json::{Value, json};
use upkeep::{
    Error, Result,
    backup::Backup,
    client::{Connection, Shallow},
    discovery::{Discovery, Kind},
    lock::Identity,
};

use self::repair::{scale_up, serve_version, unblock_owner};
use crate::{
    facts::{ApiFailure, Key, annotations::MANAGER},
    gather::{ApiReader, of_kind, of_object},
    remedy::Fix,
};

/// Objects per page.
const CHUNK: u32 = 500;

/// What changes are made with.
pub struct Actions<'a> {
    pub connection: &'a Connection,
    pub discovery: &'a Discovery,
    pub backup: Backup,
    /// What the run should delete: `namespaces/stuck`.
    pub target: String,
    pub run: Identity,
    /// Nodes that this run has tainted as out of service.
    pub fences: Fences,
    /// Whether the server is too old to remove the pods of such a node itself.
    pub ignores_taint: bool,
    /// `--confirm-off`.
    pub confirmed_off: &'a [String],
    /// How far the API server's clock is ahead of this machine's.
    pub skew: SignedDuration,
    /// The name of this user at the API server, once it was read.
    pub user: OnceLock<String>,
}

/// Why a change was not made.
#[derive(Debug)]
pub struct ActionError {
    pub error: Error,
    /// If the API server has answered.
    pub failure: Option<Box<ApiFailure>>,
    /// The backup or the journal could not be written, so the change was not requested.
    pub is_unsaved: bool,
}

type Made = std::result::Result<(), ActionError>;

impl ActionError {
    fn unsaved(error: Error) -> Self {
        Self {
            is_unsaved: true,
            ..Self::from(error)
        }
    }

    pub fn is_denial(&self) -> bool {
        self.failure.as_deref().is_some_and(ApiFailure::is_denial)
    }
}

impl From<Error> for ActionError {
    fn from(error: Error) -> Self {
        Self {
            error,
            failure: None,
            is_unsaved: false,
        }
    }
}

/// A line of the journal.
#[derive(Serialize)]
struct Note<'a> {
    time: String,
    why: &'a str,
    change: &'a Fix,
    object: &'a Key,
    uid: &'a str,
    version: &'a str,
    result: &'a str,
}

impl Actions<'_> {
    /// Has the API server try the change, and returns the object.
    pub async fn dry_run(&self, fix: &Fix) -> std::result::Result<Original, ActionError> {
        let key = fix.key();
        let original = self.original(&key).await?;
        let parsed = original.parse().await?;
        let object = &parsed.object;
        let uid = object["metadata"]["uid"].as_str().unwrap_or_default();
        if let Some(wanted) = fix.uid().filter(|wanted| !wanted.is_empty() && *wanted != uid) {
            let text = format!("{} was re-created: its UID is no longer {wanted}", key.name);
            return Err(Error::failed(text).into());
        }
        self.change(fix, object, true).await?;
        drop(parsed);
        Ok(original)
    }

    /// Makes a change that the API server has tried on this object; `why` is for the journal.
    pub async fn apply(&self, fix: &Fix, original: &Original, why: &str) -> Made {
        let key = fix.key();
        let parsed = original.parse().await?;
        let object = &parsed.object;
        let text = |field: &str| object["metadata"][field].as_str().unwrap_or_default();
        // Without a backup nothing is changed.
        parsed.save(&self.backup).map_err(ActionError::unsaved)?;
        let note = |result: &str| {
            self.backup.note(&Note {
                time: Timestamp::now().to_string(),
                why,
                change: fix,
                object: &key,
                uid: text("uid"),
                version: text("resourceVersion"),
                result,
            })
        };
        note("requested").map_err(ActionError::unsaved)?;
        let made = self.change(fix, object, false).await;
        note(made.as_ref().map_or_else(|e| e.error.headline(), |()| "done"))?;
        made
    }

    async fn change(&self, fix: &Fix, object: &Value, dry_run: bool) -> Made {
        let key = &fix.key();
        let patch = |operations| self.patch_object(key, object, operations, dry_run);
        match fix {
            Fix::RemoveFinalizer {
                finalizer, via_status, ..
            } => {
                self.remove_finalizer(key, object, finalizer, *via_status, dry_run)
                    .await
            }
            Fix::UnblockOwner { owner, .. } => patch(unblock_owner(object, owner)).await,
            Fix::DeleteAgain { uid, .. } => self.delete(key, uid, None, dry_run).await,
            Fix::DeleteInVersion { uid, version, .. } => self.delete(key, uid, Some(version), dry_run).await,
            Fix::Evict { uid, .. } => self.evict(key, uid, dry_run).await,
            Fix::RemoveNamespaceFinalizer { finalizer, .. } => {
                self.remove_namespace_finalizer(object, finalizer, dry_run).await
            }
            Fix::AbandonContent { .. } => self.remove_namespace_finalizer(object, "kubernetes", dry_run).await,
            Fix::BypassConversion { .. } => self.bypass_conversion(key, object, dry_run).await,
            Fix::ScaleUp { replicas, .. } => patch(scale_up(*replicas)).await,
            Fix::TaintOutOfService { node, renewed, .. } => {
                self.taint_out_of_service(node, *renewed, object, dry_run).await
            }
            Fix::BypassWebhook {
                webhook,
                namespace,
                object: only,
                users,
                ..
            } => {
                let what = (namespace.as_deref(), only.as_ref());
                self.bypass_webhook(key, object, webhook, what, users.as_deref(), dry_run)
                    .await
            }
            Fix::ServeVersion { version, .. } => patch(serve_version(object, version)?).await,
        }
    }

    fn reader(&self) -> ApiReader<'_> {
        ApiReader::new(self.connection, self.discovery, CHUNK)
    }

    async fn read(&self, key: &Key) -> Result<Value> {
        let Original(text) = self.original(key).await?;
        parse(&text).map_err(|error| self.connection.explain(&error))
    }

    /// In the first version that can be read: the preferred one may need a conversion that does not work.
    async fn original(&self, key: &Key) -> Result<Original> {
        let mut refused = None;
        for kind in self.discovery.versions(&key.group, &key.plural) {
            let request = Request::get(of_object(kind, key)).body(Vec::new());
            match self.text(request.map_err(kube::Error::HttpError)).await {
                Ok(text) => return Ok(Original(text)),
                Err(error) => drop(refused.get_or_insert(error)),
            }
        }
        Err(match refused {
            Some(error) => self.connection.explain(&error),
            None => unserved(key),
        })
    }

    async fn patch_object(&self, key: &Key, object: &Value, operations: Vec<Value>, dry_run: bool) -> Made {
        if operations.is_empty() {
            return Ok(());
        }
        let path = self.path(key)?;
        let sent = self.patch(&path, object, None, operations, dry_run).await;
        self.made(sent)
    }

    /// A JSON patch that tests the UID first.
    async fn patch(
        &self,
        path: &str,
        object: &Value,
        subresource: Option<&str>,
        mut operations: Vec<Value>,
        dry_run: bool,
    ) -> kube::Result<Value> {
        let uid = &object["metadata"]["uid"];
        operations.insert(0, json!({"op": "test", "path": "/metadata/uid", "value": uid}));
        let patch = serde_json::from_value(Value::Array(operations)).map_err(kube::Error::SerdeError)?;
        let patch = Patch::<()>::Json(patch);
        let params = PatchParams {
            dry_run,
            field_manager: Some(MANAGER.into()),
            ..PatchParams::default()
        };
        let name: &str = object["metadata"]["name"].as_str().unwrap_or_default();
        let requests = Requests::new(path);
        let request = match subresource {
            Some(subresource) => requests.patch_subresource(subresource, name, &params, &patch),
            None => requests.patch(name, &params, &patch),
        };
        self.send(built(request)).await
    }

    /// By the API server's clock.
    fn now(&self) -> Timestamp {
        Timestamp::now() + self.skew
    }

    fn made<T>(&self, sent: kube::Result<T>) -> Made {
        sent.map(drop).map_err(|error| self.error(&error))
    }

    fn error(&self, error: &kube::Error) -> ActionError {
        ActionError {
            error: self.connection.explain(error),
            is_unsaved: false,
            failure: matches!(error, kube::Error::Api(_)).then(|| Box::new(ApiFailure::of(self.connection, error))),
        }
    }

    fn kind(&self, key: &Key) -> Result<Kind> {
        let kind = self.discovery.versions(&key.group, &key.plural).next().cloned();
        kind.ok_or_else(|| unserved(key))
    }

    fn path(&self, key: &Key) -> Result<String> {
        Ok(of_kind(&self.kind(key)?, key.namespace.as_deref()))
    }

    async fn send(&self, request: kube::Result<Request<Vec<u8>>>) -> kube::Result<Value> {
        parse(&self.text(request).await?)
    }

    async fn text(&self, request: kube::Result<Request<Vec<u8>>>) -> kube::Result<String> {
        self.connection.client.request_text(request?).await
    }
}

/// Without what nests too deep.
fn parse(text: &str) -> kube::Result<Value> {
    Ok(Shallow::read(text).map_err(kube::Error::SerdeError)?.object)
}

fn unserved(key: &Key) -> Error {
    Error::failed(format!("the server does not serve {}", key.plural))
}

fn built(request: std::result::Result<Request<Vec<u8>>, RequestError>) -> kube::Result<Request<Vec<u8>>> {
    request.map_err(kube::Error::BuildRequest)
}

/// A request with a JSON body.
pub fn with_body(request: http::request::Builder, body: &Value) -> kube::Result<Request<Vec<u8>>> {
    let request = request.header(CONTENT_TYPE, "application/json");
    request
        .body(body.to_string().into_bytes())
        .map_err(kube::Error::HttpError)
}
