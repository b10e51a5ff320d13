//! Deletes the definition of a custom resource, and with it all objects of that kind.

use std::time::Duration;

use futures::{StreamExt as _, stream};
use kube::api::ListParams;
use serde_json::{Value, json};
use upkeep::{
    backup::{Backup, restorable},
    client::{Decoded, pages},
    error::{describe, is_transient},
    ui::command_on,
};

use super::{AT_ONCE, Done, Removal, api::has_changed};
use crate::{
    decide::{
        objects::{custom_resources, other_finalizers, path_of, without_finalizers},
        removal::outcome::Reason,
    },
    facts::Object,
};

/// Objects in one page of a list, and in one file of the backup.
const PAGE: u32 = 500;
/// The API server itself tries to delete the objects for up to a minute before it starts again.
const LIMIT: Duration = Duration::from_secs(120);

impl Removal<'_> {
    /// Saves all objects of a kind, deletes them with their definition, and waits for the end.
    pub(super) async fn definition(&self, object: &Object) -> Done {
        let Some(definition) = self.saved(object).await? else {
            return Ok(());
        };
        let path = custom_resources(&definition);
        let path = path.ok_or("its objects cannot be saved, because the API server serves no version of them")?;
        self.save_all(&object.reference.name, &path).await?;
        self.api.delete(object).await?;
        match tokio::time::timeout(LIMIT, self.gone(object, &path)).await {
            Ok(done) => done,
            Err(_) => Err(format!(
                "it still exists {} seconds after its deletion; '{}' finds the reason",
                LIMIT.as_secs(),
                command_on("kubectl finalize", "crd", &object.reference.name, None, &[])
            )),
        }
    }

    /// Fails if an object waits for another controller: then the deletion would never end.
    async fn save_all(&self, definition: &str, path: &str) -> Done {
        let mut lists = Lists {
            backup: self.backup,
            definition,
            finalizers: self.finalizers,
            items: Vec::new(),
            problem: None,
        };
        let fetch = async |params: ListParams| self.api.list(path, &params).await;
        let read = |_, found: Decoded<Value>| {
            lists.add(found);
            None::<()>
        };
        let read = pages(fetch, ListParams::default(), PAGE, read).await;
        read.map_err(|error| format!("its objects cannot be saved: {}", describe(&error)))?;
        lists.save();
        lists.problem.map_or(Ok(()), Err)
    }

    /// Waits until the definition does not exist any more. The API server deletes its objects first, and waits for their
    /// finalizers.
    async fn gone(&self, object: &Object, path: &str) -> Done {
        let reference = &object.reference;
        loop {
            let version = match self.api.metadata(&object.path, &reference.name).await {
                Ok(Some(found)) if found["metadata"]["uid"] == reference.uid.as_str() => {
                    found["metadata"]["resourceVersion"]
                        .as_str()
                        .unwrap_or_default()
                        .to_owned()
                }
                Ok(_) => return Ok(()),
                Err(error) if is_transient(&error) => String::new(),
                Err(error) => return Err(describe(&error)),
            };
            self.release(path).await?;
            // Deleted objects do not change the definition.
            self.api.change(&object.path, &reference.name, &version).await;
        }
    }

    /// Removes the finalizers that only the controllers of the CNI would remove, from objects that are being deleted.
    async fn release(&self, path: &str) -> Done {
        if self.finalizers.is_empty() {
            return Ok(());
        }
        let fetch = async |params: ListParams| self.api.list_metadata(path, &params).await;
        let read = |_, found: Decoded<Value>| {
            let object = found.object?;
            let patch = without_finalizers(&object, self.finalizers);
            (!patch.is_empty()).then_some((object, patch))
        };
        // After an error, the next round reads them again.
        let stuck = pages(fetch, ListParams::default(), PAGE, read)
            .await
            .unwrap_or_default();
        let each = stuck.into_iter().map(async |(object, patch)| {
            let sent = self.api.patch(&path_of(&object, path), &object, None, patch).await;
            match sent {
                Err(error) if !has_changed(&error) && !is_transient(&error) => Err(describe(&error)),
                _ => Ok(()),
            }
        });
        let sent: Vec<Done> = stream::iter(each).buffered(AT_ONCE).collect().await;
        sent.into_iter().collect()
    }
}

/// Saves objects as lists, because there can be thousands.
struct Lists<'a> {
    backup: &'a Backup,
    definition: &'a str,
    finalizers: &'a [String],
    items: Vec<Value>,
    /// The first one.
    problem: Option<String>,
}

impl Lists<'_> {
    fn add(&mut self, found: Decoded<Value>) {
        let Decoded { object, unread, name } = found;
        let (Some(object), None) = (object, unread) else {
            return self.fail(format!("{} cannot be saved: it is nested too deeply", name.name));
        };
        if let Some(finalizer) = other_finalizers(&object, self.finalizers).first() {
            let metadata = &object["metadata"];
            let name = metadata["name"].as_str().unwrap_or_default();
            let [delete, finalize] = [("kubectl delete", &["--wait=false"][..]), ("kubectl finalize", &[])]
                .map(|(verb, flags)| command_on(verb, self.definition, name, metadata["namespace"].as_str(), flags));
            let name = match metadata["namespace"].as_str() {
                Some(namespace) => format!("{namespace}/{name}"),
                None => name.to_owned(),
            };
            let why = format!(
                "{name} has the finalizer {finalizer}, which only its own controller may remove; if that is gone: '{delete}', then '{finalize}'"
            );
            return self.fail(why);
        }
        self.items.push(object);
        if self.items.len() >= PAGE as usize {
            self.save();
        }
    }

    fn fail(&mut self, why: String) {
        self.problem = self.problem.take().or(Some(why));
    }

    fn save(&mut self) {
        if self.items.is_empty() || self.problem.is_some() {
            return;
        }
        let manifests: Vec<Value> = self.items.iter().map(restorable).collect();
        let list = |items: Vec<Value>| json!({"apiVersion": "v1", "kind": "List", "items": items});
        let mut raw = list(std::mem::take(&mut self.items));
        // The name of the file.
        raw["metadata"] = json!({"name": self.definition});
        if let Err(error) = self.backup.save_as(&raw, &list(manifests)) {
            self.fail(Reason::from(error).text);
        }
    }
}
