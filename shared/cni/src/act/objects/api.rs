//! Requests to the API server. Objects are not decoded into types, so that backups keep unknown fields.

use std::time::Duration;

use futures::TryStreamExt as _;
use kube::{
    api::{
        DeleteParams, GetParams, ListParams, ObjectList, Patch, PatchParams, PropagationPolicy, WatchEvent, WatchParams,
    },
    core::Request,
};
use serde_json::{Value, json};
use upkeep::{
    client::{Connection, Decoded, Shallow},
    deletion::bound_to,
    error::describe,
};

use super::Done;
use crate::facts::Object;

/// How long a change is awaited before everything is read again.
const PATIENCE: Duration = Duration::from_secs(1);

pub struct Api<'a> {
    pub connection: &'a Connection,
}

/// An object as the API server returned it.
pub struct Original {
    /// Without fields that are nested too deeply.
    pub object: Value,
    /// The whole text, if a field is missing.
    pub text: Option<String>,
}

impl Api<'_> {
    /// Nothing if the object does not exist.
    pub async fn get(&self, path: &str, name: &str) -> Done<Option<Original>> {
        let fetch = async {
            let request = Request::new(path).get(name, &GetParams::default());
            let request = request.map_err(kube::Error::BuildRequest)?;
            self.connection.client.request_text(request).await
        };
        let Some(text) = existing(fetch.await)? else {
            return Ok(None);
        };
        let Shallow { object, left_out } = Shallow::read(&text).map_err(|error| error.to_string())?;
        let text = (!left_out.is_empty()).then_some(text);
        Ok(Some(Original { object, text }))
    }

    /// Only its metadata. Nothing if the object does not exist.
    pub async fn metadata(&self, path: &str, name: &str) -> kube::Result<Option<Value>> {
        let request = Request::new(path).get_metadata(name, &GetParams::default());
        let request = request.map_err(kube::Error::BuildRequest)?;
        match self.connection.client.request(request).await {
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(None),
            found => found.map(Some),
        }
    }

    /// A page of a list.
    pub async fn list(&self, path: &str, params: &ListParams) -> kube::Result<ObjectList<Decoded<Value>>> {
        let request = Request::new(path).list(params).map_err(kube::Error::BuildRequest)?;
        self.connection.client.request(request).await
    }

    /// A page of a list, with only the metadata.
    pub async fn list_metadata(&self, path: &str, params: &ListParams) -> kube::Result<ObjectList<Decoded<Value>>> {
        let request = Request::new(path).list_metadata(params);
        let request = request.map_err(kube::Error::BuildRequest)?;
        self.connection.client.request(request).await
    }

    /// Deletes exactly this object. Returns the finalizers that its deletion waits for.
    pub async fn delete(&self, object: &Object) -> Done<Vec<String>> {
        // Jobs would leave their pods behind otherwise.
        self.delete_with(object, PropagationPolicy::Background).await
    }

    pub async fn delete_with(&self, object: &Object, policy: PropagationPolicy) -> Done<Vec<String>> {
        let params = DeleteParams {
            propagation_policy: Some(policy),
            ..bound_to(&object.reference.uid, false)
        };
        let send = async {
            let request = Request::new(object.path.as_str()).delete(&object.reference.name, &params);
            let request = request.map_err(kube::Error::BuildRequest)?;
            self.connection.client.request::<Value>(request).await
        };
        // Either a status, or the object.
        let left = existing(send.await)?.unwrap_or_default();
        let finalizers = left["metadata"]["finalizers"].as_array().into_iter().flatten();
        Ok(finalizers.filter_map(Value::as_str).map(str::to_owned).collect())
    }

    /// Sends a JSON patch for exactly this object, or for its status.
    pub async fn patch(
        &self,
        path: &str,
        object: &Value,
        subresource: Option<&str>,
        mut operations: Vec<Value>,
    ) -> kube::Result<()> {
        let metadata = &object["metadata"];
        operations.insert(
            0,
            json!({"op": "test", "path": "/metadata/uid", "value": metadata["uid"]}),
        );
        let patch = serde_json::from_value(Value::Array(operations)).map_err(kube::Error::SerdeError)?;
        let patch = Patch::<()>::Json(patch);
        let params = PatchParams {
            field_manager: Some("kubectl-cni-purge".to_owned()),
            ..PatchParams::default()
        };
        let name = metadata["name"].as_str().unwrap_or_default();
        let request = Request::new(path);
        let request = match subresource {
            Some(subresource) => request.patch_subresource(subresource, name, &params, &patch),
            None => request.patch(name, &params, &patch),
        };
        let request = request.map_err(kube::Error::BuildRequest)?;
        self.connection.client.request::<Value>(request).await.map(drop)
    }

    /// Waits until an object changes after this resourceVersion, but not long.
    pub async fn change(&self, path: &str, name: &str, version: &str) {
        let params = WatchParams::default().fields(&format!("metadata.name={name}"));
        let change = async {
            let request = Request::new(path).watch_metadata(&params.disable_bookmarks(), version);
            let request = request.map_err(kube::Error::BuildRequest)?;
            let events = self.connection.client.request_events::<Value>(request).await?;
            let mut events = std::pin::pin!(events);
            events.try_next().await
        };
        match tokio::time::timeout(PATIENCE, change).await {
            Err(_) | Ok(Ok(Some(WatchEvent::Added(_) | WatchEvent::Modified(_) | WatchEvent::Deleted(_)))) => {}
            // A watch is not possible now.
            Ok(_) => tokio::time::sleep(PATIENCE).await,
        }
    }
}

/// An object that does not exist is no error.
fn existing<T>(found: kube::Result<T>) -> Done<Option<T>> {
    match found {
        Ok(found) => Ok(Some(found)),
        Err(kube::Error::Api(status)) if status.code == 404 => Ok(None),
        Err(error) => Err(describe(&error)),
    }
}

/// Whether an object has changed since it was read, so that another attempt can succeed.
pub fn has_changed(error: &kube::Error) -> bool {
    matches!(error, kube::Error::Api(status) if matches!(status.code, 404 | 409 | 422))
}
