//! The requests behind the queries.

use http::Request;
use kube::{
    api::{ListParams, ObjectList},
    core::{Request as Requests, request::Error as RequestError},
};
use serde::de::DeserializeOwned;
use upkeep::{
    client::{Connection, Decoded, Shallow, pages},
    discovery::Kind,
    error::is_transient,
};

use super::{ApiReader, bulk::drop_bulk, of_kind, of_object};
use crate::facts::{
    Answer, ApiFailure, Key, Reply,
    answer::{NO_ANSWER, UNREADABLE},
};

/// What kube returns when it builds a request.
type Built = Result<Request<Vec<u8>>, RequestError>;

impl ApiReader<'_> {
    pub(super) async fn get(&self, key: &Key) -> Answer {
        let path = of_object(&self.kind_of(key)?, key);
        let request = Request::get(path).body(Vec::new()).map_err(kube::Error::HttpError);
        let Shallow { mut object, left_out } = self.sent(request).await?;
        // Only administrators write the schemas of definitions, and the rules need them whole.
        if key.plural != "customresourcedefinitions" && drop_bulk(&mut object) {
            self.connection
                .warn_once(&format!("cannot read all of {key}: it has too many fields"));
        }
        if !left_out.is_empty() {
            let left_out = left_out.join(", ");
            self.connection
                .warn_once(&format!("cannot read {left_out} of {key}: it is nested too deeply"));
        }
        Ok(Reply::One(Box::new(object)))
    }

    /// Objects of a kind. `fields` selects some of them; an empty text selects all.
    pub(super) async fn list<K: DeserializeOwned + Clone, T>(
        &self,
        form: fn(&Requests, &ListParams) -> Built,
        kind: &Kind,
        namespace: Option<&str>,
        fields: &str,
        keep: impl Fn(K) -> T,
    ) -> Result<Vec<T>, ApiFailure> {
        let path = Requests::new(of_kind(kind, namespace));
        let fetch = async |params: ListParams| {
            let request = form(&path, &params).map_err(kube::Error::BuildRequest)?;
            self.connection.client.request::<ObjectList<Decoded<K>>>(request).await
        };
        let read = |place, found: Decoded<K>| {
            if let Some(unread) = &found.unread {
                let name = &found.name;
                let object = match (name.namespace.as_str(), name.name.as_str()) {
                    (_, "") => format!("object {place} in the list of {}", kind.resource()),
                    ("", name) => format!("{}/{name}", kind.one()),
                    (namespace, name) => format!("{} {namespace}/{name}", kind.one()),
                };
                let (lost, why) = (unread.lost.text(), &unread.why);
                // Its metadata stay in the list. Before it is changed, all of it must be read.
                self.connection
                    .warn_once(&format!("cannot read {lost} of {object}: {why}"));
            }
            found.object.map(&keep)
        };
        let params = ListParams {
            field_selector: Some(fields.to_owned()).filter(|fields| !fields.is_empty()),
            ..ListParams::default()
        };
        let listed = pages(fetch, params, self.chunk, read).await;
        listed.map_err(|error| self.failure(&error))
    }

    pub(super) async fn object(&self, request: Built) -> Result<Shallow, ApiFailure> {
        self.sent(request.map_err(kube::Error::BuildRequest)).await
    }

    async fn sent(&self, request: kube::Result<Request<Vec<u8>>>) -> Result<Shallow, ApiFailure> {
        let read = async {
            let text = self.connection.client.request_text(request?).await?;
            Shallow::read(&text).map_err(kube::Error::SerdeError)
        };
        read.await.map_err(|error| self.failure(&error))
    }

    /// The path of the kind of an object, and the name of the object.
    pub(super) fn place(&self, key: &Key) -> Result<(Requests, String), ApiFailure> {
        let path = of_kind(&self.kind_of(key)?, key.namespace.as_deref());
        Ok((Requests::new(path), key.name.clone()))
    }

    fn kind_of(&self, key: &Key) -> Result<Kind, ApiFailure> {
        self.kind(&key.group, &key.plural, None)
    }

    /// In this version, or in the one that the server prefers.
    pub(super) fn kind(&self, group: &str, plural: &str, version: Option<&str>) -> Result<Kind, ApiFailure> {
        let mut versions = self.discovery.versions(group, plural);
        let preferred = versions
            .next()
            .ok_or_else(|| ApiFailure::new(404, format!("the server does not serve {plural}.{group}")))?;
        Ok(match version {
            Some(version) if version != preferred.version => preferred.in_version(version),
            _ => preferred.clone(),
        })
    }

    pub(super) fn failure(&self, error: &kube::Error) -> ApiFailure {
        ApiFailure::of(self.connection, error)
    }
}

impl ApiFailure {
    pub fn of(connection: &Connection, error: &kube::Error) -> Self {
        match error {
            kube::Error::Api(status) => Self::new(status.code, status.message.clone()),
            other => {
                let code = if is_transient(other) { NO_ANSWER } else { UNREADABLE };
                Self::new(code, connection.explain(other).headline())
            }
        }
    }
}

/// If the server does not say, the attempt will.
pub(super) fn granted(allowed: kube::Result<bool>, denial: impl FnOnce() -> String) -> Answer {
    match allowed {
        Ok(false) => Err(ApiFailure::new(403, denial())),
        _ => Ok(Reply::Done),
    }
}
