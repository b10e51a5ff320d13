//! Connections to ports of pods through the API server, as `kubectl port-forward` makes them, but without a local port.

use std::{
    future::Future,
    io::{Error, ErrorKind, Result},
    pin::Pin,
    task::{Context, Poll},
};

use k8s_openapi::api::core::v1::Pod;
use kube::Api;
use tokio::io::{AsyncRead, AsyncWrite, DuplexStream, ReadBuf};

use crate::client::Route;

/// The route to a port of a pod. The certificate of the member must be valid for `host`.
pub fn route(pods: &Api<Pod>, pod: &str, port: u16, host: &str) -> Route {
    let (pods, pod) = (pods.clone(), pod.to_owned());
    Route::through(host, port, move || {
        let (pods, pod) = (pods.clone(), pod.clone());
        async move { open(&pods, &pod, port).await }
    })
}

async fn open(pods: &Api<Pod>, pod: &str, port: u16) -> Result<Forwarded> {
    let mut forwarder = pods.portforward(pod, &[port]).await.map_err(|error| {
        let kind = match upkeep::error::status(&error).map(|status| status.code) {
            Some(403) => ErrorKind::PermissionDenied,
            _ => ErrorKind::Other,
        };
        Error::new(kind, format!("port-forward: {}", upkeep::error::describe(&error)))
    })?;
    let gone = || Error::other("port-forward: the API server did not open the port");
    let stream = forwarder.take_stream(port).ok_or_else(gone)?;
    let failed = forwarder.take_error(port).ok_or_else(gone)?;
    Ok(Forwarded {
        stream,
        failed: Some(Box::pin(failed)),
    })
}

/// The stream and the error of the kubelet. The error arrives separately and does not end the stream.
struct Forwarded {
    stream: DuplexStream,
    failed: Option<Pin<Box<dyn Future<Output = Option<String>> + Send>>>,
}

impl Forwarded {
    fn check(&mut self, context: &mut Context<'_>) -> Result<()> {
        let Some(failed) = &mut self.failed else { return Ok(()) };
        let Poll::Ready(error) = failed.as_mut().poll(context) else {
            return Ok(());
        };
        self.failed = None;
        error.map_or(Ok(()), |error| Err(to_io_error(&error)))
    }
}

/// The error of the kubelet or the container runtime.
fn to_io_error(text: &str) -> Error {
    // With Docker, the text is that of socat.
    if text.to_ascii_lowercase().contains("connection refused") {
        ErrorKind::ConnectionRefused.into()
    } else {
        Error::other(format!("port-forward: {}", text.trim()))
    }
}

impl AsyncRead for Forwarded {
    fn poll_read(mut self: Pin<&mut Self>, context: &mut Context<'_>, into: &mut ReadBuf<'_>) -> Poll<Result<()>> {
        self.check(context)?;
        Pin::new(&mut self.stream).poll_read(context, into)
    }
}

impl AsyncWrite for Forwarded {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<Result<usize>> {
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}
