//! Removes what a CNI has left in the API. Each object is saved first, and only deleted if it is still the same.

mod agent;
mod api;
mod custom;
mod nodes;

use futures::{StreamExt as _, stream};
use serde_json::Value;
use upkeep::{
    backup::Backup,
    client::Connection,
    maintenance::Permit,
    ui::{Ui, command_on},
};

pub use self::agent::uninstall;
use self::api::{Api, Original};
use super::interrupted;
use crate::{
    decide::{
        objects::{Step, namespaces, steps},
        removal::outcome::{ObjectLeft, Reason},
    },
    facts::{Object, Objects},
};

/// How many objects are removed at the same time.
const AT_ONCE: usize = 16;

/// Why something failed.
type Done<T = ()> = Result<T, String>;

struct Removal<'a> {
    api: Api<'a>,
    backup: &'a Backup,
    ui: &'a Ui,
    /// Finalizers that only the controllers of the CNI remove.
    finalizers: &'a [String],
    /// After a signal, no other object is changed.
    permit: Permit<'a>,
}

/// Removes everything step by step, and returns what stays. A problem with one object does not stop the others.
pub async fn remove(
    connection: &Connection,
    objects: &Objects,
    backup: &Backup,
    ui: &Ui,
    permit: Permit<'_>,
) -> Vec<ObjectLeft> {
    let removal = Removal {
        api: Api { connection },
        backup,
        ui,
        finalizers: &objects.finalizers,
        permit,
    };
    let mut left = Vec::new();
    for (step, objects) in steps(&objects.objects) {
        let each = objects.into_iter().map(|object| removal.object(step, object));
        left.extend(all(each).await);
    }
    // Last, because controllers of the CNI can write on nodes until they end.
    left.extend(all(objects.nodes.iter().map(|node| removal.node(node))).await);
    for namespace in namespaces(&objects.objects) {
        ui.note(&format!(
            "namespace/{namespace} stays, because it can contain other objects"
        ));
        ui.hint(upkeep::hint::run(
            "to delete it",
            command_on("kubectl delete", "namespace", namespace, None, &[]),
        ));
    }
    left
}

/// Changes several objects at the same time, and returns those that stay.
async fn all(each: impl Iterator<Item = impl Future<Output = Option<ObjectLeft>>>) -> Vec<ObjectLeft> {
    let left: Vec<Option<ObjectLeft>> = stream::iter(each).buffered(AT_ONCE).collect().await;
    left.into_iter().flatten().collect()
}

impl Removal<'_> {
    async fn object(&self, step: Step, object: &Object) -> Option<ObjectLeft> {
        let delete = async {
            match step {
                Step::Definitions => self.definition(object).await,
                _ => self.delete(object).await,
            }
        };
        self.change(object.reference.to_string(), "deleted", delete).await
    }

    /// Makes a change, unless the run was interrupted. Says that it is done, or returns the object with the reason.
    async fn change(&self, name: String, done: &str, work: impl Future<Output = Done>) -> Option<ObjectLeft> {
        let result = match self.permit.signal().get() {
            Some(_) => Err(interrupted().text),
            None => work.await,
        };
        match result {
            Ok(()) => {
                self.ui.status(&format!("{name} {done}"));
                None
            }
            Err(reason) => Some(ObjectLeft { name, reason }),
        }
    }

    async fn delete(&self, object: &Object) -> Done {
        if self.saved(object).await?.is_none() {
            return Ok(());
        }
        let left = self.api.delete(object).await?;
        match left.is_empty() {
            true => Ok(()),
            false => Err(format!(
                "its deletion waits for its finalizers: {}; '{}' resolves that",
                left.join(", "),
                command_on(
                    "kubectl finalize",
                    &object.reference.kind,
                    &object.reference.name,
                    object.reference.namespace.as_deref(),
                    &[]
                )
            )),
        }
    }

    /// The object, after it was saved. Nothing if it does not exist any more.
    async fn saved(&self, object: &Object) -> Done<Option<Value>> {
        let reference = &object.reference;
        let Some(original) = self.api.get(&object.path, &reference.name).await? else {
            return Ok(None);
        };
        if original.object["metadata"]["uid"] != reference.uid.as_str() {
            return Err("another user or controller has created it again".to_owned());
        }
        self.save(&original)?;
        Ok(Some(original.object))
    }

    /// Without a backup, nothing is changed.
    fn save(&self, original: &Original) -> Done {
        let Original { object, text } = original;
        let saved = match text {
            Some(text) => self.backup.save_text(object, text),
            None => self.backup.save(object),
        };
        saved.map(drop).map_err(|error| Reason::from(error).text)
    }
}
