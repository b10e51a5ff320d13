//! Removes `spec.finalizers` of a namespace, re-creates namespaces so that their deletion cleans up, and makes their
//! controller try again.

use http::{Request, header::CONTENT_TYPE};
use k8s_openapi::jiff::Timestamp;
use serde_json::{Value, json};
use upkeep::{Error, Exit, Result};

use super::{ActionError, Actions, Made, Original, with_body};
use crate::{
    facts::{
        Key,
        annotations::{MANAGER, NUDGED, RECREATED},
    },
    gather::of_object,
};

impl Actions<'_> {
    /// Through the subresource `finalize`, with the whole object: a body with the name alone would remove labels and
    /// annotations. Its resourceVersion and UID bind it to what was read.
    pub(super) async fn remove_namespace_finalizer(&self, namespace: &Value, finalizer: &str, dry_run: bool) -> Made {
        let mut namespace = namespace.clone();
        if let Some(finalizers) = namespace["spec"]["finalizers"].as_array_mut() {
            finalizers.retain(|f| f != finalizer);
        }
        namespace["apiVersion"] = json!("v1");
        namespace["kind"] = json!("Namespace");
        let name = namespace["metadata"]["name"].as_str().unwrap_or_default();
        let dry = if dry_run { "?dryRun=All" } else { "" };
        let request = Request::put(format!("/api/v1/namespaces/{name}/finalize{dry}"));
        self.made(self.send(with_body(request, &namespace)).await)
    }

    /// Creates a namespace that does not exist, and deletes just that one. If the name exists again, it belongs to
    /// another user.
    pub async fn recreate_and_delete(&self, namespace: &str) -> Result<()> {
        // Tells others that this is not the old namespace.
        let label = Timestamp::now().as_nanosecond().to_string();
        let wanted = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace, "labels": {RECREATED: label}}});
        let request = Request::post(format!("/api/v1/namespaces?fieldManager={MANAGER}"));
        let created = match self.send(with_body(request, &wanted)).await {
            Ok(created) => created,
            Err(kube::Error::Api(status)) if status.code == 409 => {
                let found = self.read(&Key::of_namespace(namespace)).await?;
                let meta = &found["metadata"];
                // A run was killed before it could delete it.
                let is_left = meta["labels"][RECREATED].is_string() && meta["deletionTimestamp"].is_null();
                if !is_left {
                    let text = format!(
                        "another user or controller has created namespace/{namespace} again, so its objects are not \
                         orphans"
                    );
                    return Err(Error::refused(text));
                }
                found
            }
            Err(error) => return Err(incomplete_if_denied(self.error(&error))),
        };
        let uid = created["metadata"]["uid"].as_str().unwrap_or_default();
        let deleted = self.delete(&Key::of_namespace(namespace), uid, None, false).await;
        deleted.map_err(|error| {
            let hint = format!("namespace/{namespace} was re-created to delete its orphans, and still exists");
            incomplete_if_denied(error).hint(hint)
        })
    }

    /// Makes the controller of the target try again, best effort. Controllers retry less and less often: a namespace
    /// may wait for a minute after everything is out of the way, but only five seconds after any write to it.
    ///
    /// A namespace without the finalizer `kubernetes` is not written to: that would remove it, and leave its content
    /// behind.
    pub async fn nudge(&self, target: &Key) {
        let path = match (target.group.as_str(), target.plural.as_str()) {
            ("", "namespaces") => format!("/api/v1/namespaces/{}", target.name),
            (group @ "apiextensions.k8s.io", plural) => format!("/apis/{group}/v1/{plural}/{}", target.name),
            _ => return,
        };
        let Ok(found) = self.read(target).await else {
            return;
        };
        let finalizers = found["spec"]["finalizers"].as_array();
        if target.is_namespace() && !finalizers.is_some_and(|all| all.iter().any(|f| f == "kubernetes")) {
            return;
        }
        let patch = json!({"metadata": {
            "resourceVersion": found["metadata"]["resourceVersion"],
            "annotations": {NUDGED: Timestamp::now().to_string()},
        }});
        let request = Request::patch(format!("{path}?fieldManager={MANAGER}"))
            .header(CONTENT_TYPE, "application/merge-patch+json")
            .body(patch.to_string().into_bytes());
        drop(self.send(request.map_err(kube::Error::HttpError)).await);
    }

    /// Saves an object before it is deleted with its namespace. One that is gone needs no backup.
    pub async fn back_up(&self, key: &Key) -> Result<()> {
        let request = Request::get(of_object(&self.kind(key)?, key)).body(Vec::new());
        match self.text(request.map_err(kube::Error::HttpError)).await {
            Ok(text) => Original(text).parse().await?.save(&self.backup),
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
            Err(error) => Err(self.connection.explain(&error)),
        }
    }
}

/// A denial is final: the rest is listed.
fn incomplete_if_denied(error: ActionError) -> Error {
    match error.is_denial() {
        true => error.error.with_exit(Exit::Incomplete),
        false => error.error,
    }
}
