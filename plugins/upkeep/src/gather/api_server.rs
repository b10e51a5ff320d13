//! One request that shows whether the API server works, and if not, why.

use std::time::Duration;

use http::{Request, StatusCode};
use kube::client::Body;
use upkeep::{Error, client::Connection, error::Unreached};

use super::Options;
use crate::facts::ApiServer;

/// The server itself waits two seconds for etcd.
const PATIENCE: Duration = Duration::from_secs(5);

pub async fn ask(connection: &Connection, options: Options<'_>) -> ApiServer {
    let given: Option<Duration> = options.kube.request_timeout.filter(|limit| !limit.is_zero());
    let limit: Duration = given.unwrap_or(PATIENCE).min(options.timeout);
    match tokio::time::timeout(limit, readiness(connection)).await {
        Ok(Ok((status, text))) => match status {
            StatusCode::OK if text.ends_with("check passed\n") => ApiServer::Ready,
            StatusCode::UNAUTHORIZED => ApiServer::RejectsLogin(connection.expired_certificate()),
            _ if status.is_server_error() => ApiServer::Unready(failed_checks(&text)),
            _ => ApiServer::Answers,
        },
        Ok(Err(_)) if connection.has_default_server() => ApiServer::Unnamed,
        Ok(Err(error)) => ApiServer::Unreached(Unreached::of(&error), connection.explain(&error)),
        Err(_) => ApiServer::Unreached(
            Unreached::Timeout,
            Error::failed(format!("no response within {limit:?}")),
        ),
    }
}

async fn readiness(connection: &Connection) -> kube::Result<(StatusCode, String)> {
    let request = Request::get("/readyz?verbose").body(Body::empty());
    let response = connection.client.send(request.map_err(kube::Error::HttpError)?).await?;
    let status: StatusCode = response.status();
    let body = response.into_body().collect_bytes().await?;
    Ok((status, String::from_utf8_lossy(&body).into_owned()))
}

/// From lines such as `[-]etcd failed: reason withheld`.
fn failed_checks(text: &str) -> Vec<String> {
    let failed = text
        .lines()
        .filter_map(|line| line.strip_prefix("[-]")?.split(' ').next());
    failed.map(str::to_owned).collect()
}
