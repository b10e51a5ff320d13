//! Removes one finalizer. A denial is final; if the patch of the object fails for another reason, there may be a
//! fallback.

use serde_json::{Value, json};
use upkeep::{Error, discovery::Kind};

use super::{ActionError, Actions, Made, schema};
use crate::{
    facts::{ApiFailure, Key, Refusal},
    gather::of_kind,
};

/// How often fields are filled: a value that is filled in may itself have required fields.
const ROUNDS: usize = 4;

struct Removal<'a> {
    object: &'a Value,
    finalizer: &'a str,
    dry_run: bool,
}

/// Another way to remove a finalizer than a patch of the object as it is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fallback {
    /// Through the subresource `status`: admission treats it as another resource, and a spec that is not valid is
    /// ignored.
    Status,
    /// With the required fields that the object does not have.
    FillRequired,
    /// In another version of the kind: what is stored in it needs no conversion.
    OtherVersion,
}

/// `via_status`: the diagnosis has found that no webhook or policy would be bypassed by that.
pub fn fallback(failure: &ApiFailure, via_status: bool) -> Option<Fallback> {
    match failure.refusal() {
        Refusal::WebhookFailed { .. } | Refusal::Invalid if via_status => Some(Fallback::Status),
        Refusal::Invalid => Some(Fallback::FillRequired),
        Refusal::Conversion => Some(Fallback::OtherVersion),
        Refusal::WebhookFailed { .. }
        | Refusal::NoDryRun { .. }
        | Refusal::DeniedByWebhook { .. }
        | Refusal::DeniedByPolicy { .. }
        | Refusal::Other => None,
    }
}

impl Actions<'_> {
    pub(super) async fn remove_finalizer(
        &self,
        key: &Key,
        object: &Value,
        finalizer: &str,
        via_status: bool,
        dry_run: bool,
    ) -> Made {
        let finalizers = object["metadata"]["finalizers"].as_array();
        let at = finalizers.and_then(|all| all.iter().position(|f| f == finalizer));
        let Some(at) = at else { return Ok(()) };
        let kind = self.kind(key)?;
        let place = format!("/metadata/finalizers/{at}");
        let operations = vec![
            json!({"op": "test", "path": place, "value": finalizer}),
            json!({"op": "remove", "path": place}),
        ];
        let path = of_kind(&kind, key.namespace.as_deref());
        let removal = Removal {
            object,
            finalizer,
            dry_run,
        };
        let Err(refused) = self.remove(&removal, &path, None, &operations).await? else {
            return Ok(());
        };
        let error = self.error(&refused);
        match error.failure.as_ref().and_then(|failure| fallback(failure, via_status)) {
            Some(Fallback::Status) => {
                let removed = self.remove(&removal, &path, Some("status"), &operations).await?;
                self.made(removed)
            }
            Some(Fallback::FillRequired) => {
                match self.fill_required(&kind, object, &path, &operations, &refused).await? {
                    Some(filled) => {
                        let removed = self.remove(&removal, &path, None, &filled).await?;
                        self.made(removed)
                    }
                    None => Err(error),
                }
            }
            Some(Fallback::OtherVersion) => self.remove_in_other_version(key, &removal, &operations, error).await,
            None => Err(error),
        }
    }

    async fn remove_in_other_version(
        &self,
        key: &Key,
        removal: &Removal<'_>,
        operations: &[Value],
        first: ActionError,
    ) -> Made {
        for other in self.discovery.versions(&key.group, &key.plural).skip(1) {
            let path = of_kind(other, key.namespace.as_deref());
            let Err(refused) = self.remove(removal, &path, None, operations).await? else {
                return Ok(());
            };
            let error = self.error(&refused);
            let refusal = error.failure.as_deref().map(ApiFailure::refusal);
            if !matches!(refusal, Some(Refusal::Conversion)) {
                return Err(error);
            }
        }
        Err(first)
    }

    /// Tries the removal in a dry run, and then makes it, unless the finalizer would stay. The inner result is that of
    /// the server.
    async fn remove(
        &self,
        removal: &Removal<'_>,
        path: &str,
        subresource: Option<&str>,
        operations: &[Value],
    ) -> Result<kube::Result<()>, ActionError> {
        let patch = |dry_run| self.patch(path, removal.object, subresource, operations.to_vec(), dry_run);
        let shown = match patch(true).await {
            Ok(shown) => shown,
            Err(error) => return Ok(Err(error)),
        };
        let mut left = shown["metadata"]["finalizers"].as_array().into_iter().flatten();
        if left.any(|f| f == removal.finalizer) {
            let text = format!(
                "cannot remove finalizer {}: a webhook or a policy restores it",
                removal.finalizer
            );
            return Err(Error::failed(text).into());
        }
        if removal.dry_run {
            return Ok(Ok(()));
        }
        Ok(patch(false).await.map(drop))
    }

    /// The schema may have become stricter since the object was written. Adds the smallest valid values for the fields
    /// that are missing, and changes nothing else. Nothing if that does not help; an error if it is denied.
    async fn fill_required(
        &self,
        kind: &Kind,
        object: &Value,
        path: &str,
        operations: &[Value],
        refused: &kube::Error,
    ) -> Result<Option<Vec<Value>>, ActionError> {
        let mut missing = schema::missing(refused);
        let definition = Key::of_definition(&format!("{}.{}", kind.plural, kind.group));
        if missing.is_empty() {
            return Ok(None);
        }
        let Ok(definition) = self.read(&definition).await else {
            return Ok(None);
        };
        let mut versions = definition["spec"]["versions"].as_array().into_iter().flatten();
        let Some(version) = versions.find(|v| v["name"] == kind.version.as_str()) else {
            return Ok(None);
        };
        let schema = &version["schema"]["openAPIV3Schema"];
        let mut operations = operations.to_vec();
        for _ in 0..ROUNDS {
            for field in &missing {
                let Some(filled) = schema::fill(schema, field, object) else {
                    return Ok(None);
                };
                operations.push(filled);
            }
            let Err(refused) = self.patch(path, object, None, operations.clone(), true).await else {
                return Ok(Some(operations));
            };
            let error = self.error(&refused);
            if error.is_denial() {
                return Err(error);
            }
            missing = schema::missing(&refused);
            if missing.is_empty() {
                return Ok(None);
            }
        }
        Ok(None)
    }
}
