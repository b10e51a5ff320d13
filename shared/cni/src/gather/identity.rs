//! How CNI plugins log in to the API server, and what it answers.
//!
//! The token of a plugin stays in memory, and travels only to the API server that the user has chosen. The address in the
//! kubeconfig of the plugin never decides that, because the node has written it.

mod kubeconfig;

use std::{
    collections::{BTreeMap, btree_map::Entry},
    path::PathBuf,
    time::Duration,
};

use k8s_openapi::api::{
    authentication::v1::{TokenReview, TokenReviewSpec, TokenReviewStatus},
    core::v1::Service,
};
use kube::{
    Api,
    api::{GetParams, PostParams},
    core::Request,
};
use serde::Deserialize;
use tokio::sync::{Mutex, OnceCell};
use upkeep::{
    args::{KubeArgs, Secret},
    client::{Connection, connect},
    error::describe,
    ui::Ui,
};

use super::cluster::reader::Reader;
use crate::facts::{Identity, Login};

/// What a TokenReview says about every token that it refuses.
const REFUSED: &str = "invalid bearer token";

/// Asks the API server about the identities of CNI plugins.
pub struct Logins<'a> {
    reader: Reader<'a>,
    /// The flags of the user without credentials.
    server: KubeArgs,
    ui: &'a Ui,
    /// Without TokenReviews, only a request with the token shows whether it is valid.
    pub reviews_tokens: bool,
    /// The address and the port of the Service `kubernetes`.
    service: OnceCell<Option<(String, i32)>>,
    /// By user: each node has its own token, but all of them belong to the ServiceAccount of the CNI.
    answers: Mutex<BTreeMap<String, Login>>,
}

/// The beginning of an object of Calico.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Object {
    spec: Spec,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Spec {
    datastore_ready: Option<bool>,
}

impl<'a> Logins<'a> {
    /// `args` are the flags of `connection`, and `limit` is for a request if they have none.
    pub fn new(connection: &'a Connection, args: &KubeArgs, ui: &'a Ui, limit: Duration) -> Self {
        let server = KubeArgs {
            // The API server would prefer a certificate to the token. Empty paths replace those of the kubeconfig.
            client_certificate: Some(PathBuf::new()),
            client_key: Some(PathBuf::new()),
            impersonate: None,
            impersonate_uid: None,
            impersonate_groups: Vec::new(),
            impersonate_extra: Vec::new(),
            request_timeout: args.request_timeout.or(Some(limit)),
            ..args.clone()
        };
        Self {
            reader: Reader::new(connection),
            server,
            ui,
            reviews_tokens: true,
            service: OnceCell::new(),
            answers: Mutex::default(),
        }
    }

    /// What could not be read, and why.
    pub fn unread(self) -> BTreeMap<String, String> {
        self.reader.unread()
    }

    /// The identity in a kubeconfig of a node, and its token. `file` is nothing if it does not exist.
    pub async fn open(&self, cni: &str, path: String, file: Option<&[u8]>) -> (Identity, Option<Secret>) {
        let mut identity = Identity {
            cni: cni.to_owned(),
            path,
            ..Identity::default()
        };
        let problem = match file {
            Some(_) => "is empty",
            None => "does not exist",
        };
        let Some(file) = file.filter(|file| !file.trim_ascii().is_empty()) else {
            identity.login = Login::NoToken(problem);
            return (identity, None);
        };
        let found = kubeconfig::parse(file).unwrap_or_default();
        if !found.server.is_empty() {
            let service = self.service().await;
            identity.uses_service = service.map(|(host, port)| is_at(&found.server, host, *port));
        }
        identity.server = found.server;
        identity.expires = found.expires;
        (identity, found.token)
    }

    /// The address and the port of the Service `kubernetes`.
    pub async fn service(&self) -> Option<&(String, i32)> {
        let read = || async {
            let path = "/api/v1/namespaces/default/services";
            let service: Service = self.reader.get("services", path, "kubernetes").await?;
            let spec = service.spec?;
            let port = spec.ports.unwrap_or_default().first()?.port;
            Some((spec.cluster_ip?, port))
        };
        self.service.get_or_init(read).await.as_ref()
    }

    /// What the API server answers to a plugin with this token. `objects` are the paths where the object can be that the
    /// plugin needs.
    pub async fn ask(&self, token: &Secret, objects: &[String]) -> Login {
        // Others could read the token.
        let is_private = self.reader.connection.server.starts_with("https://");
        if !is_private || self.server.insecure_skip_tls_verify == Some(true) {
            return Login::Unknown;
        }
        let user = match self.review(token).await {
            Some(Err(reason)) => return Login::Invalid(reason),
            Some(Ok(_)) if objects.is_empty() => return Login::Works,
            None if objects.is_empty() => return Login::Unknown,
            Some(Ok(user)) => user,
            // Only the request itself shows whether the token is valid.
            None => return self.read(token, objects).await,
        };
        // The others wait for the first one.
        match self.answers.lock().await.entry(user) {
            Entry::Occupied(known) => known.get().clone(),
            Entry::Vacant(new) => new.insert(self.read(token, objects).await).clone(),
        }
    }

    /// The user to whom a token belongs, or why it is invalid. Nothing if there is no answer.
    async fn review(&self, token: &Secret) -> Option<Result<String, String>> {
        if !self.reviews_tokens {
            return None;
        }
        let review = TokenReview {
            spec: TokenReviewSpec {
                token: Some(token.0.clone()),
                ..TokenReviewSpec::default()
            },
            ..TokenReview::default()
        };
        let api: Api<TokenReview> = Api::all(self.reader.connection.client.clone());
        match api.create(&PostParams::default(), &review).await {
            Ok(review) => review.status.map(verdict),
            Err(error) => {
                self.reader.note("tokenreviews", describe(&error));
                None
            }
        }
    }

    /// Reads the object as the plugin does: with its token, but from the server of the user.
    async fn read(&self, token: &Secret, objects: &[String]) -> Login {
        let args = KubeArgs {
            token: Some(token.clone()),
            ..self.server.clone()
        };
        let connection = match connect(&args, &self.reader.connection.agent, self.ui).await {
            Ok(connection) => connection,
            Err(error) => {
                self.reader.note("objects of CNI plugins", error.to_string());
                return Login::Unknown;
            }
        };
        let mut login = Login::Unknown;
        for (path, name) in objects.iter().filter_map(|object| object.rsplit_once('/')) {
            let request = Request::new(path).get(name, &GetParams::default());
            let found = match request.map_err(kube::Error::BuildRequest) {
                Ok(request) => connection.client.request::<Object>(request).await,
                Err(error) => Err(error),
            };
            let resource = path.rsplit('/').next().unwrap_or_default();
            match answer(resource, found) {
                Ok(Login::NotFound) => login = Login::NotFound,
                // The ClusterRole allows only the API group that the installed version uses.
                Ok(forbidden @ Login::Forbidden(_)) if login == Login::Unknown => login = forbidden,
                Ok(Login::Forbidden(_)) => {}
                Ok(login) => return login,
                Err(why) => {
                    self.reader.note(resource, why);
                    return login;
                }
            }
        }
        login
    }
}

/// Whether an address is that of the Service. Old versions of Calico also write IPv4 addresses in brackets.
fn is_at(server: &str, host: &str, port: i32) -> bool {
    let server = server.trim_end_matches('/');
    server == format!("https://{host}:{port}") || server == format!("https://[{host}]:{port}")
}

/// The user, or why the token is invalid. The reason can be empty.
fn verdict(status: TokenReviewStatus) -> Result<String, String> {
    if status.authenticated == Some(true) {
        return Ok(status.user.and_then(|user| user.username).unwrap_or_default());
    }
    // `[invalid bearer token, service account token has expired]`
    let errors = status.error.unwrap_or_default();
    let mut errors = errors.trim_matches(['[', ']']).rsplit(", ");
    Err(errors.find(|error| *error != REFUSED).unwrap_or_default().to_owned())
}

/// What the response to a plugin means. An error says nothing about the plugin.
fn answer(resource: &str, found: kube::Result<Object>) -> Result<Login, String> {
    let status = match found {
        Ok(Object { spec }) if spec.datastore_ready == Some(false) => return Ok(Login::Locked),
        Ok(_) => return Ok(Login::Works),
        Err(kube::Error::Api(status)) => status,
        Err(error) => return Err(describe(&error)),
    };
    // If the kubeconfig of the user impersonates another user, the plugin may not do that, and the error is about users.
    let is_about_object = status.details.as_ref().is_some_and(|details| details.kind == resource);
    match status.code {
        401 => Ok(Login::Invalid(String::new())),
        403 if is_about_object => Ok(Login::Forbidden(status.message.clone())),
        404 => Ok(Login::NotFound),
        _ => Err(status.message.clone()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
