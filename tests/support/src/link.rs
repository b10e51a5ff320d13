//! A network link to kube-apiserver that can be cut, stalled and slowed down.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use serde_json::json;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;

use crate::cluster::Cluster;
use crate::ports;
use crate::wait::{DEFAULT_TIMEOUT, wait_for};

#[derive(Debug, Clone, Copy, PartialEq)]
enum State {
    /// Forwards bytes, and delays responses.
    Open(Duration),
    /// Accepts connections and keeps them open, but forwards nothing.
    Stalled,
    /// Closes connections and refuses new ones.
    Cut,
}

/// A connection to kube-apiserver with its own faults. They do not affect the rest of the cluster.
pub struct Link {
    address: SocketAddr,
    kubeconfig: PathBuf,
    state: watch::Sender<State>,
    connections: Arc<AtomicUsize>,
}

impl Cluster {
    /// Creates a link, which is open at first.
    pub fn link(&self) -> Link {
        let [port] = ports::free().unwrap_or_else(|e| panic!("{e:#}"));
        let address = SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let target = self
            .server()
            .trim_start_matches("https://")
            .parse()
            .unwrap_or_else(|e| panic!("{e}"));
        let credentials = json!({"client-certificate": self.client_cert(), "client-key": self.client_key()});
        let kubeconfig = self
            .write_kubeconfig_to(&format!("https://{address}"), &format!("link-{port}"), &credentials)
            .unwrap_or_else(|e| panic!("{e:#}"));
        let (state, receiver) = watch::channel(State::Open(Duration::ZERO));
        let connections = Arc::new(AtomicUsize::new(0));
        self.spawn(accept(address, target, receiver, Arc::clone(&connections)));
        wait_for("the link", DEFAULT_TIMEOUT, || {
            std::net::TcpStream::connect(address).ok()
        });
        Link {
            address,
            kubeconfig,
            state,
            connections,
        }
    }
}

impl Link {
    /// The kubeconfig of an administrator, through this link.
    pub fn kubeconfig(&self) -> &Path {
        &self.kubeconfig
    }

    /// The address of kube-apiserver through this link.
    pub fn server(&self) -> String {
        format!("https://{}", self.address)
    }

    /// The number of open connections.
    pub fn connections(&self) -> usize {
        self.connections.load(Ordering::SeqCst)
    }

    /// Closes all connections and refuses new ones. Returns when that is done.
    pub fn cut(&self) {
        self.state.send_replace(State::Cut);
        wait_for("the link to be cut", DEFAULT_TIMEOUT, || {
            std::net::TcpStream::connect(self.address).is_err().then_some(())
        });
    }

    /// Keeps connections open but forwards nothing, like a firewall that drops packets.
    pub fn stall(&self) {
        self.state.send_replace(State::Stalled);
    }

    /// Delays each response by this time, like a long distance.
    pub fn delay(&self, delay: Duration) {
        self.state.send_replace(State::Open(delay));
    }

    /// Forwards everything again. Delayed bytes arrive late.
    pub fn heal(&self) {
        self.delay(Duration::ZERO);
        wait_for("the link to heal", DEFAULT_TIMEOUT, || {
            std::net::TcpStream::connect(self.address).ok()
        });
    }
}

/// Runs until the [`Link`] is dropped, which drops the sender of `state`.
async fn accept(address: SocketAddr, target: SocketAddr, mut state: watch::Receiver<State>, open: Arc<AtomicUsize>) {
    loop {
        if state.wait_for(|state| *state != State::Cut).await.is_err() {
            return;
        }
        let Ok(listener) = TcpListener::bind(address).await else {
            tokio::time::sleep(Duration::from_millis(20)).await;
            continue;
        };
        loop {
            tokio::select! {
                accepted = listener.accept() => {
                    let Ok((near, _)) = accepted else { continue };
                    let (state, open) = (state.clone(), Arc::clone(&open));
                    tokio::spawn(async move {
                        open.fetch_add(1, Ordering::SeqCst);
                        let _ = carry(near, target, state).await;
                        open.fetch_sub(1, Ordering::SeqCst);
                    });
                }
                cut = ended(state.clone()) => match cut {
                    Ended::Cut => break,
                    Ended::Dropped => return,
                },
            }
        }
    }
}

enum Ended {
    Cut,
    Dropped,
}

async fn ended(mut state: watch::Receiver<State>) -> Ended {
    match state.wait_for(|state| *state == State::Cut).await {
        Ok(_) => Ended::Cut,
        Err(_) => Ended::Dropped,
    }
}

async fn carry(near: TcpStream, target: SocketAddr, state: watch::Receiver<State>) -> io::Result<()> {
    let far = TcpStream::connect(target).await?;
    near.set_nodelay(true)?;
    far.set_nodelay(true)?;
    let (near_in, near_out) = near.into_split();
    let (far_in, far_out) = far.into_split();
    tokio::select! {
        // Dropping both halves closes the connection.
        _ = ended(state.clone()) => Ok(()),
        result = pump(near_in, far_out, state.clone(), false) => result,
        result = pump(far_in, near_out, state, true) => result,
    }
}

async fn pump(
    mut from: impl AsyncReadExt + Unpin,
    mut to: impl AsyncWriteExt + Unpin,
    mut state: watch::Receiver<State>,
    is_reply: bool,
) -> io::Result<()> {
    // Bytes that are sent together travel together, so reading does not wait for the delay.
    let (sender, mut in_flight) = mpsc::channel::<(Instant, Vec<u8>)>(256);
    let read = async move {
        let mut buffer = vec![0; 64 * 1024];
        while let Ok(length @ 1..) = from.read(&mut buffer).await {
            if sender.send((Instant::now(), buffer[..length].to_vec())).await.is_err() {
                break;
            }
        }
        drop(sender);
        std::future::pending().await
    };
    let write = async {
        while let Some((sent, bytes)) = in_flight.recv().await {
            let now = state.wait_for(|state| *state != State::Stalled).await;
            match now.map(|state| *state) {
                Ok(State::Open(delay)) if is_reply => tokio::time::sleep_until(sent + delay).await,
                Ok(_) => {}
                Err(_) => break,
            }
            to.write_all(&bytes).await?;
        }
        Ok(())
    };
    tokio::select! {
        result = read => result,
        result = write => result,
    }
}
