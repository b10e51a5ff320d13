//! Bypasses a webhook or a conversion for a while.

use http::Request;
use kube::core::Status;
use serde_json::{Value, json};
use upkeep::{
    Error, Result,
    client::{Write, update},
};

use super::{Actions, Made, with_body};
use crate::{
    bypass::{Place, Requester, bypass},
    facts::{Key, Refusal},
};

/// Kinds with something that can be bypassed.
pub const KINDS: [(&str, &str); 3] = [
    ("admissionregistration.k8s.io", "validatingwebhookconfigurations"),
    ("admissionregistration.k8s.io", "mutatingwebhookconfigurations"),
    ("apiextensions.k8s.io", "customresourcedefinitions"),
];

impl Actions<'_> {
    /// For a namespace, or an object without one. With `users`: for them and the current user, by a match condition.
    /// Otherwise for every user, by the selector of namespaces. That does not cover what has no namespace, so there the
    /// webhook may fail.
    pub(super) async fn bypass_webhook(
        &self,
        key: &Key,
        configuration: &Value,
        webhook: &str,
        (namespace, object): (Option<&str>, Option<&Key>),
        users: Option<&[String]>,
        dry_run: bool,
    ) -> Made {
        let webhook = webhook.to_owned();
        let mut requester = self.requester();
        requester.namespace = namespace.map(str::to_owned);
        let place = match (users, namespace) {
            (Some(users), _) => {
                requester.object = object.cloned();
                requester.users = users.iter().cloned().chain([self.user().await?]).collect();
                Place::MatchConditions { webhook }
            }
            (None, Some(_)) => Place::NamespaceSelector { webhook },
            (None, None) => Place::FailurePolicy { webhook },
        };
        self.bypass(key, configuration, &place, requester, dry_run).await
    }

    /// The name of the current user at the API server. The credentials may name another.
    async fn user(&self) -> Result<String> {
        if let Some(user) = self.user.get() {
            return Ok(user.clone());
        }
        let review = json!({"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"});
        let request = Request::post("/apis/authentication.k8s.io/v1/selfsubjectreviews");
        let sent = self.send(with_body(request, &review)).await;
        let review = sent.map_err(|error| self.connection.explain(&error))?;
        let user = review["status"]["userInfo"]["username"].as_str();
        let user = user.ok_or_else(|| Error::failed("the API server does not return your user name"))?;
        Ok(self.user.get_or_init(|| user.to_owned()).clone())
    }

    fn requester(&self) -> Requester {
        Requester::new(&self.target, &self.run, self.now())
    }

    /// Meanwhile every client gets objects in which only the version is converted.
    pub(super) async fn bypass_conversion(&self, key: &Key, definition: &Value, dry_run: bool) -> Made {
        self.bypass(key, definition, &Place::Conversion, self.requester(), dry_run)
            .await
    }

    async fn bypass(&self, key: &Key, object: &Value, place: &Place, requester: Requester, dry_run: bool) -> Made {
        let path = self.path(key)?;
        let mut last = Ok(());
        let write = async |object: Value| {
            let operations = bypass(&object, place.clone(), requester.clone())
                .ok_or_else(|| Error::failed(format!("cannot change {place}: it no longer exists")))?;
            let sent = self.patch(&path, &object, None, operations, dry_run).await;
            let has_changed = matches!(&sent, Err(kube::Error::Api(status)) if is_conflict(status));
            last = self.made(sent);
            Ok(if has_changed { Write::Conflict } else { Write::Done(()) })
        };
        update(Some(object.clone()), async || self.read(key).await, write).await?;
        last
    }
}

/// A failed test of a patch is no conflict for the API server, but an invalid patch. A denial may have any code, and is
/// not tried again.
pub fn is_conflict(status: &Status) -> bool {
    let tests_failed = status.code == 422 && status.details.iter().all(|d| d.causes.is_empty());
    (status.code == 409 || tests_failed) && !Refusal::read(&status.message).is_denial()
}
