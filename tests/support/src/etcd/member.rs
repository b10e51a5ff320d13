//! One member: its process, addresses and certificates.

use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context as _, Result, bail};

use super::Etcd;
use crate::binaries;
use crate::process::{Plan, Server, is_root};

/// The user ID of a member is this plus the last number of its address.
const FIRST_USER: u32 = 61_000;

/// A member of an [`Etcd`].
pub struct EtcdMember {
    /// `cp1`.
    pub name: String,
    /// Its IP address.
    pub ip: Ipv4Addr,
    /// The folder of its certificates: `server.crt`, `peer.crt` and their keys.
    pub pki: PathBuf,
    /// The data folder.
    pub data: PathBuf,
    /// The user of its process; `None` without root.
    pub(super) user: Option<u32>,
    /// The process.
    pub server: Server,
}

/// How to start a member.
pub(super) struct Launch<'a> {
    pub program: &'a str,
    pub name: &'a str,
    pub ip: Ipv4Addr,
    /// `--initial-cluster`.
    pub cluster: &'a str,
    /// Whether it joins an existing cluster.
    pub existing: bool,
    /// Additional flags.
    pub flags: &'a [&'a str],
}

impl EtcdMember {
    pub(super) fn start(etcd: &Etcd, launch: &Launch<'_>) -> Result<Self> {
        let Launch { name, ip, .. } = *launch;
        let pki = etcd.authority.member(name, ip)?;
        let data = etcd.dir().join(name);
        std::fs::create_dir_all(&data)?;
        let user = is_root().then(|| FIRST_USER + u32::from(ip.octets()[3]));
        if let Some(user) = user {
            own(user, &[&pki, &data])?;
        }
        let file = |name: &str| pki.join(name).display().to_string();
        let flag = |name: &str, value: &dyn std::fmt::Display| format!("--{name}={value}");
        let state = if launch.existing { "existing" } else { "new" };
        let ca = etcd.pki().join("ca.crt").display().to_string();
        let mut args = vec![
            flag("name", &name),
            flag("data-dir", &data.join("data").display()),
            flag("listen-client-urls", &format_args!("https://{ip}:2379")),
            flag("advertise-client-urls", &format_args!("https://{ip}:2379")),
            flag("listen-peer-urls", &format_args!("https://{ip}:2380")),
            flag("initial-advertise-peer-urls", &format_args!("https://{ip}:2380")),
            flag("listen-metrics-urls", &format_args!("http://{ip}:2381")),
            flag("initial-cluster", &launch.cluster),
            flag("initial-cluster-state", &state),
            flag("cert-file", &file("server.crt")),
            flag("key-file", &file("server.key")),
            flag("trusted-ca-file", &ca),
            flag("peer-cert-file", &file("peer.crt")),
            flag("peer-key-file", &file("peer.key")),
            flag("peer-trusted-ca-file", &ca),
            "--client-cert-auth".to_owned(),
            "--peer-client-cert-auth".to_owned(),
            flag("snapshot-count", &10_000),
            flag("logger", &"zap"),
            flag("log-level", &"warn"),
        ];
        args.extend(launch.flags.iter().map(|flag| (*flag).to_owned()));
        let plan = Plan {
            name: name.to_owned(),
            program: binaries::find(launch.program)?,
            args,
            user,
            probe: format!("http://{ip}:2381/metrics").parse()?,
            ca: etcd.pki().join("ca.crt"),
        };
        let server = Server::start(plan, &etcd.dir().join("logs"), etcd.runtime.handle().clone())?;
        Ok(Self {
            name: name.to_owned(),
            ip,
            pki,
            data,
            user,
            server,
        })
    }

    /// The URL for clients.
    pub fn client_url(&self) -> String {
        format!("https://{}:2379", self.ip)
    }

    /// The address for clients.
    pub fn client_addr(&self) -> SocketAddr {
        SocketAddr::from((self.ip, 2379))
    }

    /// A page of the metrics port, which has no TLS. `None` if the member does not answer.
    pub fn page(&self, path: &str) -> Option<String> {
        get(self.ip, path).ok()
    }

    /// Whether the member reports that it is the leader.
    pub fn leads(&self) -> bool {
        self.page("/metrics")
            .is_some_and(|text| text.contains("\netcd_server_is_leader 1"))
    }

    /// Whether the member reports that it is healthy.
    pub fn is_healthy(&self) -> bool {
        self.page("/health").is_some_and(|text| text.contains("\"true\""))
    }

    /// Whether the member takes connections of clients. An open port is not enough: etcd opens it early, loads its
    /// certificate once it is ready, and exits if a test is replacing the files at that moment (`embed/serve.go`).
    pub(super) fn serves(&self) -> bool {
        let closed_by_etcd = || {
            let mut stream = TcpStream::connect(self.client_addr())?;
            stream.set_read_timeout(Some(Duration::from_secs(2)))?;
            stream.shutdown(Shutdown::Write)?;
            stream.read_to_end(&mut Vec::new())
        };
        closed_by_etcd().is_ok()
    }

    /// Deletes its data. Kill the member first.
    pub fn wipe(&self) {
        std::fs::remove_dir_all(self.data.join("data")).unwrap_or_else(|e| panic!("{}: {e}", self.name));
    }
}

fn get(ip: Ipv4Addr, path: &str) -> Result<String> {
    let wait = Duration::from_secs(2);
    let mut stream = TcpStream::connect_timeout(&SocketAddr::from((ip, 2381)), wait)?;
    stream.set_read_timeout(Some(wait))?;
    write!(stream, "GET {path} HTTP/1.0\r\nHost: {ip}\r\n\r\n")?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    let (head, body) = answer.split_once("\r\n\r\n").context("an answer of HTTP")?;
    if head.is_empty() {
        bail!("no answer");
    }
    Ok(body.to_owned())
}

/// Changes the owner of files to the user of a member.
fn own(user: u32, paths: &[&PathBuf]) -> Result<()> {
    let status = Command::new("chown")
        .args(["-R", &format!("{user}:{user}")])
        .args(paths)
        .status()?;
    if !status.success() {
        bail!("chown {user}: {status}");
    }
    Ok(())
}
