//! Sends every request: adds credentials, limits its time, shows warnings of the server, and logs it. It retries once
//! after a 401, or if the connection of a read closes.

use std::sync::Arc;

use http::header::{AUTHORIZATION, CONNECTION, CONTENT_TYPE, HeaderName, LOCATION, RETRY_AFTER, UPGRADE};
use http::{Method, Request, Response, StatusCode};
use kube::client::Body;
use kube::{Client, Config};
use tokio::sync::Mutex;
use tokio::time::Instant;
use tower::BoxError;

use super::bounds::{Bound, BoundedBody, is_stream};
use super::choice::Choice;
use super::config::shown;
use super::credentials::{Credentials, Current, Identity};
use super::managed::{ManagedFields, Trimmed};
use super::pace::Pace;
use super::proxy::hide_password;
use super::served::Versions;
use super::tls::Settings;
use super::transport::{self, Received};
use super::warnings::Warnings;
use super::{Limits, Options};
use crate::error::{self, Error};
use crate::ui::Ui;

/// An error on its way through kube-rs. [`error::from_kube`] returns one of this crate unchanged.
pub(super) fn wrapped(error: impl Into<BoxError>) -> kube::Error {
    kube::Error::Service(error.into())
}

/// Builds the client, and fetches credentials to report their errors early.
pub(super) async fn open(
    mut config: Config,
    tls: Settings,
    choice: &Choice,
    options: Options,
    managed_fields: ManagedFields,
    versions: Arc<Versions>,
    ui: &Ui,
) -> kube::Result<Client> {
    let credentials = Credentials::take(&mut config.auth_info, &choice.cluster, options.interactive);
    let namespace = config.default_namespace.clone();
    let session = Session {
        server: shown(&config.cluster_url),
        config,
        tls,
        credentials,
        transport: Mutex::new(None),
        limits: options.limits,
        managed_fields,
        pace: Pace::default(),
        warnings: Warnings::new(ui.clone()),
    };
    let current = session.credentials.current().await.map_err(wrapped)?;
    session.transport(&current).await?;
    let session = Arc::new(session);
    let service = tower::service_fn(move |request: Request<Body>| {
        let (session, versions) = (Arc::clone(&session), Arc::clone(&versions));
        async move { versions.route(request, |request| session.carry(request)).await }
    });
    Ok(Client::new(service, namespace))
}

/// The body of a response.
type Answer = Trimmed<BoundedBody>;

struct Session {
    server: String,
    config: Config,
    tls: Settings,
    credentials: Credentials,
    /// The HTTP client with its client certificate. If a credential plugin returns another certificate, it is replaced.
    transport: Mutex<Option<(Option<Identity>, Client)>>,
    limits: Limits,
    managed_fields: ManagedFields,
    pace: Pace,
    warnings: Warnings,
}

impl Session {
    async fn transport(&self, current: &Current) -> kube::Result<Client> {
        let mut transport = self.transport.lock().await;
        if let Some((identity, client)) = &*transport
            && *identity == current.identity
        {
            return Ok(client.clone());
        }
        let client = self.build(current).await?;
        *transport = Some((current.identity.clone(), client.clone()));
        Ok(client)
    }

    /// An HTTP client that has no connection yet.
    async fn build(&self, current: &Current) -> kube::Result<Client> {
        let tls = match &current.identity {
            Some((certificate, key)) => self.tls.with_identity(certificate, key).map_err(wrapped)?,
            None => self.tls.clone(),
        };
        let config = self.config.clone();
        // Certificate stores and the credential helpers of kube-rs block.
        let built = tokio::task::spawn_blocking(move || transport::build(config, &tls)).await;
        built.map_err(wrapped)?
    }

    async fn carry(&self, request: Request<Body>) -> Result<Response<Answer>, BoxError> {
        let (parts, body) = request.into_parts();
        // A streamed body cannot be sent twice. kube-rs has none.
        let again = body.try_clone().filter(|_| self.credentials.can_change());
        let current = self.credentials.current().await?;
        let response = self.send(Request::from_parts(parts.clone(), body), &current).await?;
        if response.status() != StatusCode::UNAUTHORIZED {
            return Ok(response);
        }
        let Some(body) = again else { return Ok(response) };
        match self.credentials.renew(current.generation).await? {
            // The server did not process the request, so it is safe to repeat it.
            Some(renewed) => self.send(Request::from_parts(parts, body), &renewed).await,
            None => Ok(response),
        }
    }

    /// Sends one request.
    async fn send(&self, mut request: Request<Body>, current: &Current) -> Result<Response<Answer>, BoxError> {
        if let Some(header) = &current.header {
            request.headers_mut().insert(AUTHORIZATION, header.clone());
        }
        // A request with `Connection: close` gets a connection of its own.
        let client = match request.headers().contains_key(CONNECTION) {
            true => self.build(current).await?,
            false => self.transport(current).await?,
        };
        if is_stream(&request) {
            self.pace.wait(request.uri()).await;
        }
        let started = Instant::now();
        let line = format!("{} {}{}", request.method(), self.server, request.uri());
        let bound = Bound::new(&request, self.limits);
        let managed_fields = request.extensions().get().copied().unwrap_or(self.managed_fields);
        let shows_warnings: bool = request.extensions().get::<super::WithoutWarnings>().is_none();
        let answer = bound.wait(send_or_repeat(&client, request)).await;
        let took = started.elapsed().as_millis();
        let response = match answer {
            Ok(Ok(response)) => response,
            Ok(Err(error)) => {
                tracing::debug!("{line} failed in {took} milliseconds: {}", error::describe(&error));
                return Err(self.blame(error));
            }
            Err(no_answer) => {
                tracing::debug!("{line} {no_answer}");
                return Err(no_answer.into());
            }
        };
        tracing::debug!("{line} {} in {took} milliseconds", response.status());
        if shows_warnings {
            self.warnings.show(response.headers());
        }
        if let Some(error) = self.foreign(&response) {
            return Err(error.into());
        }
        let received = response.extensions().get::<Received>().cloned().unwrap_or_default();
        let response = with_retry_after(response);
        let is_json = is_json(&response);
        Ok(response.map(|body| Trimmed::new(bound.body(body, received), managed_fields, is_json)))
    }

    /// Adds the proxy to an error, if there is one.
    fn blame(&self, source: kube::Error) -> BoxError {
        match &self.config.proxy_url {
            Some(proxy) => error::ViaProxy {
                proxy: hide_password(proxy),
                source,
            }
            .into(),
            None => source.into(),
        }
    }

    /// A successful response that is not from an API server: a login page, or a redirect to one.
    fn foreign(&self, response: &Response<Body>) -> Option<Error> {
        let status = response.status();
        if status.is_redirection() {
            let to = header(response, LOCATION).map_or_else(String::new, |to| format!("a redirect to {to}"));
            return Some(error::not_kubernetes(&self.server, status.as_u16(), &to));
        }
        let page = header(response, CONTENT_TYPE).is_some_and(|value| value.starts_with("text/html"));
        (page && status.is_success()).then(|| error::not_kubernetes(&self.server, status.as_u16(), "<html>"))
    }
}

/// A load balancer closes the connections of an API server that fails, and sends new ones to another server.
///
/// Only plain reads are repeated: a write or an exec may have had its effect, and the caller of a watch resumes it.
async fn send_or_repeat(client: &Client, request: Request<Body>) -> kube::Result<Response<Body>> {
    if request.method() != Method::GET || request.headers().contains_key(UPGRADE) || is_stream(&request) {
        return client.send(request).await;
    }
    let (parts, body) = request.into_parts();
    match client.send(Request::from_parts(parts.clone(), body)).await {
        Err(error) if error::is_closed(&error) => {
            tracing::debug!("GET {}: the connection was closed; retrying", parts.uri);
            client.send(Request::from_parts(parts, Body::empty())).await
        }
        answer => answer,
    }
}

fn header(response: &Response<Body>, name: HeaderName) -> Option<&str> {
    response.headers().get(name)?.to_str().ok()
}

fn is_json(response: &Response<Body>) -> bool {
    header(response, CONTENT_TYPE).is_some_and(|kind| kind.starts_with("application/json"))
}

/// An overloaded API server returns `Retry-After` and plain text, and kube-rs drops both. This converts them to a
/// `Status`, where callers expect them.
fn with_retry_after(response: Response<Body>) -> Response<Body> {
    let is_throttled = response.status() == StatusCode::TOO_MANY_REQUESTS && !is_json(&response);
    let seconds = header(&response, RETRY_AFTER).and_then(|value| value.trim().parse::<u32>().ok());
    let Some(seconds) = seconds.filter(|_| is_throttled) else {
        return response;
    };
    let status = serde_json::json!({
        "kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 429, "reason": "TooManyRequests",
        "message": "Too many requests, please try again later.",
        "details": { "retryAfterSeconds": seconds },
    });
    response.map(|_| Body::from(status.to_string().into_bytes()))
}
