//! Connections through a node, with `ssh -W`.

use std::{
    io::{Error, ErrorKind, Result},
    pin::Pin,
    task::{Context, Poll, ready},
};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use upkeep::ssh::{Host, HostError, Stream};

use crate::{client::Route, facts::NOT_FORWARDED, gather::Endpoint};

/// What is known about the server behind a tunnel. `ssh` does not say why a node cannot connect.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Server {
    /// On the node itself, and its process runs.
    Running,
    /// On the node itself, without a process.
    Stopped,
    /// On another machine.
    Elsewhere,
}

/// The route to an endpoint, as a node sees it.
pub fn route(node: &Host, endpoint: &Endpoint, server: Server) -> Route {
    let (node, to) = (node.clone(), endpoint.address());
    Route::through(&endpoint.host, endpoint.port, move || {
        let (node, to) = (node.clone(), to.clone());
        async move {
            let stream = node.stream(&to).await.map_err(Error::other)?;
            Ok::<_, Error>(Tunnel { stream, server })
        }
    })
}

struct Tunnel {
    stream: Stream,
    server: Server,
}

impl Tunnel {
    /// The error of a direct connection, as far as it is certain.
    fn explain(&self, error: Error) -> Error {
        let reason = error.get_ref().and_then(|reason| reason.downcast_ref::<HostError>());
        let Some(HostError::Forward(evidence)) = reason else {
            return error;
        };
        match self.server {
            _ if evidence.said.contains("Connection refused") => ErrorKind::ConnectionRefused.into(),
            Server::Stopped => ErrorKind::ConnectionRefused.into(),
            Server::Running => Error::other(NOT_FORWARDED),
            Server::Elsewhere => Error::other(format!("node {} cannot connect to it", evidence.node)),
        }
    }
}

impl AsyncRead for Tunnel {
    fn poll_read(mut self: Pin<&mut Self>, context: &mut Context<'_>, into: &mut ReadBuf<'_>) -> Poll<Result<()>> {
        let result = ready!(Pin::new(&mut self.stream).poll_read(context, into));
        Poll::Ready(result.map_err(|error| self.explain(error)))
    }
}

impl AsyncWrite for Tunnel {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<Result<usize>> {
        let result = ready!(Pin::new(&mut self.stream).poll_write(context, bytes));
        Poll::Ready(result.map_err(|error| self.explain(error)))
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(context)
    }
}
