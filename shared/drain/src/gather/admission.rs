//! Asks the API server in a dry run whether it would admit the next pod of a controller.

use std::{cell::Cell, time::Duration};

use futures::{StreamExt as _, stream};
use kube::{api::PostParams, core::Request};
use upkeep::{
    client::{Connection, WithoutWarnings},
    error::describe,
};

use super::AT_ONCE;
use crate::facts::{Denial, Template};

/// A webhook that hangs would cost this time for each workload, so no request follows after it.
const PATIENCE: Duration = Duration::from_secs(5);

/// One answer for each namespace and template, in their order.
pub async fn denials(connection: &Connection, templates: Vec<(&str, &Template)>) -> Vec<Option<Denial>> {
    let hangs: Cell<bool> = Cell::new(false);
    let each = templates.into_iter().map(async |(namespace, template)| {
        if !hangs.get()
            && let Ok(answer) = tokio::time::timeout(PATIENCE, denial(connection, namespace, template)).await
        {
            return answer;
        }
        hangs.set(true);
        Some(Denial::Unanswered(format!("no response in {PATIENCE:?}")))
    });
    stream::iter(each).buffered(AT_ONCE).collect().await
}

/// If a denial can depend on the user, it asks again as the controller. Without the right to that, the doubt stays.
async fn denial(connection: &Connection, namespace: &str, template: &Template) -> Option<Denial> {
    let read = |error: kube::Error| match error {
        kube::Error::Api(status) => Denial::of(status.code, &status.message),
        other => Some(Denial::Unanswered(describe(&other))),
    };
    let own: Denial = read(create(connection, namespace, template, None).await.err()?)?;
    if !matches!(own, Denial::OfUser(_)) || connection.impersonates() {
        return Some(own);
    }
    let controller: String = format!("system:serviceaccount:kube-system:{}", template.creator);
    Some(
        match read(create(connection, namespace, template, Some(&controller)).await.err()?) {
            Some(Denial::OfUser(text) | Denial::Certain(text)) => Denial::Certain(text),
            Some(quota @ Denial::Quota(_)) => quota,
            Some(Denial::Unanswered(_)) | None => own,
        },
    )
}

async fn create(connection: &Connection, namespace: &str, template: &Template, user: Option<&str>) -> kube::Result<()> {
    let params = PostParams {
        dry_run: true,
        field_manager: None,
    };
    let mut request = Request::new(format!("/api/v1/namespaces/{namespace}/pods"))
        .create(&params, template.pod.clone())
        .map_err(kube::Error::BuildRequest)?;
    request.extensions_mut().insert(WithoutWarnings);
    if let Some(user) = user.and_then(|name| name.parse().ok()) {
        request.headers_mut().insert("impersonate-user", user);
    }
    match connection.client.request_text(request).await {
        // The pod of a StatefulSet keeps its name. The server checks that last.
        Err(kube::Error::Api(status)) if status.reason == "AlreadyExists" => Ok(()),
        answer => answer.map(drop),
    }
}
