//! Changes API objects without decoding them, so that unknown fields survive.

use kube::{
    api::{Patch, PatchParams, PostParams},
    core::Request,
};
use serde::Deserialize as _;
use serde_json::{Value, json};
use upkeep::{Error, Result, deletion::bound_to, error::status};

use super::{Changer, Permitted};
use crate::{
    facts::Owner,
    gather::cluster::{Meta, owner},
};

#[derive(Debug, Clone)]
pub struct Object {
    /// That of its kind: `/api/v1/nodes`.
    pub path: String,
    pub value: Value,
}

/// A new value for one field. Null stands for a missing one.
#[derive(Debug, Clone)]
pub struct Edit {
    pub object: Object,
    pointer: String,
    old: Value,
    new: Value,
}

impl Object {
    pub fn meta(&self) -> Meta {
        Meta::deserialize(&self.value["metadata"]).unwrap_or_default()
    }

    pub fn owner(&self) -> Option<Owner> {
        owner(&self.meta())
    }

    pub fn edit(self, pointer: &str, change: impl FnOnce(&mut Value)) -> Edit {
        let old = self.value.pointer(pointer).cloned().unwrap_or_default();
        let mut new = old.clone();
        change(&mut new);
        Edit {
            object: self,
            pointer: pointer.to_owned(),
            old,
            new,
        }
    }
}

impl std::fmt::Display for Object {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(
            f,
            "{}/{}",
            self.value["kind"].as_str().unwrap_or_default().to_ascii_lowercase(),
            self.meta().name
        )
    }
}

impl Edit {
    pub fn is_needed(&self) -> bool {
        self.old != self.new
    }
}

impl Changer<'_> {
    pub async fn find(&self, path: &str, name: &str) -> Result<Option<Object>> {
        let found = self.read(async |reader| reader.get(name, path, name).await).await?;
        Ok(found.map(|value| Object {
            path: path.to_owned(),
            value,
        }))
    }

    pub async fn get(&self, path: &str, name: &str) -> Result<Object> {
        self.find(path, name)
            .await?
            .ok_or_else(|| Error::failed(format!("{path}/{name} does not exist")))
    }
}

impl Permitted<'_> {
    /// Saves the object first. `done` is the word of the result line.
    pub async fn apply(&self, edit: &Edit, done: &str) -> Result<()> {
        if edit.is_needed() {
            self.backup.save(&edit.object.value)?;
            self.swap(edit, &edit.old, &edit.new, done).await?;
        }
        Ok(())
    }

    /// Fails if another user has changed the field since.
    pub async fn undo(&self, edit: &Edit) -> Result<()> {
        self.swap(edit, &edit.new, &edit.old, "restored").await
    }

    async fn swap(&self, Edit { object, pointer, .. }: &Edit, from: &Value, to: &Value, done: &str) -> Result<()> {
        self.permit.step().await?;
        let Meta { name, uid, .. } = object.meta();
        let operations = json!([
            {"op": "test", "path": "/metadata/uid", "value": uid},
            {"op": "test", "path": pointer, "value": from},
            {"op": if to.is_null() { "remove" } else { "add" }, "path": pointer, "value": to},
        ]);
        let send = async {
            let patch = Patch::<()>::Json(serde_json::from_value(operations).map_err(kube::Error::SerdeError)?);
            let request = Request::new(&object.path).patch(&name, &PatchParams::default(), &patch);
            self.api
                .client
                .request_text(request.map_err(kube::Error::BuildRequest)?)
                .await
        };
        self.explained(send.await)
            .map_err(|error| error.reworded(|text| format!("{text} (changing {object})")))?;
        self.ui.data(&format!("{object} {done}"));
        Ok(())
    }

    /// It can exist from an earlier run.
    pub async fn create(&self, object: &Object) -> Result<()> {
        self.permit.step().await?;
        let request = Request::new(&object.path).create(&PostParams::default(), object.value.to_string().into_bytes());
        let answer = self
            .api
            .client
            .request_text(self.explained(request.map_err(kube::Error::BuildRequest))?)
            .await;
        self.done(answer, object, "created")
    }

    /// It can be deleted already.
    pub async fn delete(&self, object: &Object) -> Result<()> {
        self.permit.step().await?;
        let Meta { name, uid, .. } = object.meta();
        let request = Request::new(&object.path).delete(&name, &bound_to(&uid, false));
        match self
            .api
            .client
            .request_text(self.explained(request.map_err(kube::Error::BuildRequest))?)
            .await
        {
            Err(error) if status(&error).is_some_and(|status| status.code == 404) => Ok(()),
            answer => self.done(answer, object, "deleted"),
        }
    }

    fn done(&self, answer: kube::Result<String>, object: &Object, word: &str) -> Result<()> {
        match answer {
            Err(error) if status(&error).is_some_and(|status| status.code == 409) => Ok(()),
            answer => self
                .explained(answer)
                .map(|_| self.ui.data(&format!("{object} {word}"))),
        }
    }
}
