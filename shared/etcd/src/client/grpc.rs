//! One gRPC connection to one member. Without balancing and reconnects, every answer comes from that member.

use std::{
    future::Future,
    pin::Pin,
    task::{Context, Poll},
    time::Duration,
};

use http::{Request, Response, Uri, uri::PathAndQuery};
use hyper::{
    body::Incoming,
    client::conn::http2::{self, SendRequest},
};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use prost::Message;
use tonic::{Code, Status, Streaming, body::Body, client::Grpc, metadata::AsciiMetadataValue};
use tonic_prost::ProstCodec;
use tower::Service;

use super::{fault::Fault, route::Stream};

/// The maximum size of an answer, in bytes.
const MAX_ANSWER: usize = 4 << 20;
/// Pings detect a frozen member.
const PING_EVERY: Duration = Duration::from_secs(2);

/// The maximum size of a page of keys, in bytes.
const MAX_PAGE: usize = 32 << 20;

/// A connection. It ends when it is dropped.
#[derive(Debug)]
pub struct Connection {
    sender: Sender,
    origin: Uri,
    max_answer: usize,
    token: Option<AsciiMetadataValue>,
    driver: tokio::task::JoinHandle<Result<(), hyper::Error>>,
}

impl Connection {
    /// Opens an HTTP/2 connection on a stream.
    ///
    /// # Errors
    /// The stream is closed.
    pub async fn open<S: Stream + 'static>(stream: S, authority: &str, is_patient: bool) -> Result<Self, Fault> {
        // A member that defragments can leave pings unanswered for long, and etcd closes a connection that sends many.
        let (max_answer, ping) = if is_patient {
            (MAX_PAGE, None)
        } else {
            (MAX_ANSWER, Some(PING_EVERY))
        };
        let origin = format!("http://{authority}");
        let origin = origin
            .parse()
            .map_err(|_| Fault::Other(format!("{authority:?} is not a valid address")))?;
        let mut builder = http2::Builder::new(TokioExecutor::new());
        builder
            .timer(TokioTimer::new())
            .keep_alive_interval(ping)
            .keep_alive_timeout(PING_EVERY)
            .max_header_list_size(64 << 10);
        let (sender, connection) = builder
            .handshake(TokioIo::new(stream))
            .await
            .map_err(|error| connection_fault(&error))?;
        Ok(Self {
            sender: Sender(sender),
            origin,
            max_answer,
            token: None,
            driver: tokio::spawn(connection),
        })
    }

    /// Sends one request. `path` is `/etcdserverpb.Maintenance/Status`.
    ///
    /// # Errors
    /// An error of etcd or of the connection.
    pub(crate) async fn unary<Q, A>(&self, path: &'static str, request: Q) -> Result<A, Fault>
    where
        Q: Message + 'static,
        A: Message + Default + 'static,
    {
        let (mut grpc, request) = self.prepare(request).await?;
        let path = PathAndQuery::from_static(path);
        let answer = grpc.unary(request, path, ProstCodec::<Q, A>::default());
        answer
            .await
            .map(tonic::Response::into_inner)
            .map_err(|status| status_fault(&status))
    }

    /// Sends an empty request that has many answers.
    pub async fn stream<A: Message + Default + 'static>(&self, path: &'static str) -> Result<Streaming<A>, Fault> {
        let (mut grpc, request) = self.prepare(()).await?;
        let answers = grpc.server_streaming(request, PathAndQuery::from_static(path), ProstCodec::<(), A>::default());
        Ok(answers.await.map_err(|status| status_fault(&status))?.into_inner())
    }

    /// Adds a token of etcd authentication to all later requests.
    pub(crate) fn set_token(&mut self, token: &str) {
        self.token = token.parse().ok();
        self.token.iter_mut().for_each(|token| token.set_sensitive(true));
    }

    async fn prepare<Q>(&self, message: Q) -> Result<(Grpc<Sender>, tonic::Request<Q>), Fault> {
        let mut grpc =
            Grpc::with_origin(self.sender.clone(), self.origin.clone()).max_decoding_message_size(self.max_answer);
        grpc.ready().await.map_err(|error| connection_fault(&error))?;
        let mut request = tonic::Request::new(message);
        if let Some(token) = &self.token {
            request.metadata_mut().insert("token", token.clone());
        }
        Ok((grpc, request))
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.driver.abort();
    }
}

/// The HTTP/2 connection as tonic needs it.
#[derive(Debug, Clone)]
struct Sender(SendRequest<Body>);

impl Service<Request<Body>> for Sender {
    type Response = Response<Incoming>;
    type Error = hyper::Error;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, Self::Error>> + Send>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Self::Error>> {
        self.0.poll_ready(context)
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        Box::pin(self.0.send_request(request))
    }
}

/// The fault behind a gRPC status.
pub(super) fn status_fault(status: &Status) -> Fault {
    let mut link: Option<&(dyn std::error::Error + 'static)> = std::error::Error::source(status);
    while let Some(error) = link {
        if let Some(error) = error.downcast_ref::<hyper::Error>() {
            return connection_fault(error);
        }
        link = error.source();
    }
    match status.code() {
        // An answer without gRPC headers: tonic derives the status from the HTTP code.
        Code::Unknown | Code::Internal if status.message().contains("content-type") => {
            Fault::NotEtcd(status.message().to_owned())
        }
        code => Fault::Answer {
            code: code as i32,
            message: status.message().to_owned(),
        },
    }
}

/// The fault behind an HTTP error.
pub(super) fn connection_fault(error: &hyper::Error) -> Fault {
    let mut link: Option<&(dyn std::error::Error + 'static)> = Some(error);
    while let Some(error) = link {
        if let Some(error) = error.downcast_ref::<std::io::Error>() {
            return super::tls::fault(error);
        }
        link = error.source();
    }
    if error.is_timeout() {
        Fault::Timeout
    } else if error.is_closed() || error.is_canceled() || error.is_incomplete_message() {
        Fault::Closed
    } else {
        Fault::NotEtcd(error.to_string())
    }
}
