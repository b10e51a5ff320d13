//! etcd clusters for tests, with TLS as kubeadm configures it. Each member is a process with its own loopback address
//! and the default ports of etcd.
//!
//! Members can run different releases, and each has its own certificates, as on separate machines. With root each runs
//! as a different user, which lets the kernel distinguish their connections.

mod certs;
mod ctl;
mod cut;
mod disk;
mod member;
mod stacked;
mod waits;

use std::{
    net::Ipv4Addr,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Result, bail};
use tempfile::TempDir;
use tokio::runtime::Runtime;

pub use self::certs::Cert;
pub use self::cut::Cut;
pub use self::disk::Disk;
pub use self::member::EtcdMember;
pub use self::stacked::Stacked;
use self::{certs::EtcdAuthority, member::Launch};
use crate::guardian::Guardian;
use crate::process::is_root;

/// The default release of the tests.
pub const ETCD: &str = "etcd";

/// An etcd cluster. Dropping it stops its processes and deletes its folder.
pub struct Etcd {
    // Dropped in this order: the servers first, the folder last.
    members: Vec<EtcdMember>,
    authority: EtcdAuthority,
    runtime: Runtime,
    net: [u8; 2],
    _guardian: Guardian,
    dir: TempDir,
}

impl Etcd {
    /// Starts one member for each program (`etcd`, `etcd-3.5.21`), and waits for a leader.
    pub fn start(programs: &[&str]) -> Self {
        Self::with(programs, &[])
    }

    /// The same with additional flags for all members.
    pub fn with(programs: &[&str], flags: &[&str]) -> Self {
        let each = vec![flags; programs.len()];
        Self::each(programs, &each)
    }

    /// The same with different flags for each member.
    pub fn each(programs: &[&str], flags: &[&[&str]]) -> Self {
        let etcd = Self::prepared(programs, flags, false).unwrap_or_else(|e| panic!("failed to start etcd: {e:#}"));
        etcd.wait_leader();
        etcd.wait_serving();
        etcd
    }

    /// Starts each member as a separate cluster, as if every control plane had restored its own snapshot.
    pub fn apart(programs: &[&str]) -> Self {
        let etcd = Self::prepared(programs, &vec![&[][..]; programs.len()], true)
            .unwrap_or_else(|e| panic!("failed to start etcd: {e:#}"));
        etcd.wait_healthy();
        etcd
    }

    /// Starts `count` members of the default release.
    pub fn of(count: usize) -> Self {
        Self::start(&vec![ETCD; count])
    }

    fn prepared(programs: &[&str], flags: &[&[&str]], apart: bool) -> Result<Self> {
        let dir = tempfile::Builder::new().prefix("upkeep-etcd-").tempdir()?;
        let guardian = Guardian::over(dir.path())?;
        // Other users need access, because members run as them.
        let mode = std::os::unix::fs::PermissionsExt::from_mode(0o755);
        std::fs::set_permissions(dir.path(), mode)?;
        std::fs::create_dir_all(dir.path().join("logs"))?;
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build()?;
        let mut etcd = Self {
            members: Vec::new(),
            authority: EtcdAuthority::new(&dir.path().join("pki"))?,
            runtime,
            net: free_net()?,
            _guardian: guardian,
            dir,
        };
        let all: Vec<(String, Ipv4Addr)> = (1..=programs.len()).map(|n| etcd.place(n)).collect();
        let cluster: Vec<String> = all.iter().map(|(name, ip)| peer(name, *ip)).collect();
        let all_of = cluster.join(",");
        for ((((name, ip), own), program), flags) in all.iter().zip(&cluster).zip(programs).zip(flags) {
            let launch = Launch {
                program,
                name,
                ip: *ip,
                cluster: if apart { own } else { &all_of },
                existing: false,
                flags,
            };
            let member = EtcdMember::start(&etcd, &launch)?;
            etcd.members.push(member);
        }
        Ok(etcd)
    }

    /// The name and the address of member `n`. The first is 1.
    fn place(&self, n: usize) -> (String, Ipv4Addr) {
        let [a, b] = self.net;
        let last = u8::try_from(10 + n).unwrap_or(255);
        (format!("cp{n}"), Ipv4Addr::new(127, a, b, last))
    }

    /// Member `n`. The first is 1.
    pub fn member(&self, n: usize) -> &EtcdMember {
        &self.members[n - 1]
    }

    /// The number of processes.
    pub fn len(&self) -> usize {
        self.members.len()
    }

    /// Whether there are no processes.
    pub fn is_empty(&self) -> bool {
        self.members.is_empty()
    }

    /// The folder with the authority and the client certificate: `ca.crt`, `client.crt`, `client.key`.
    pub fn pki(&self) -> PathBuf {
        self.dir.path().join("pki")
    }

    /// The folder of the cluster.
    pub fn dir(&self) -> &Path {
        self.dir.path()
    }

    /// Starts a process for a member that was added with `member add`. Its `--initial-cluster` is the current member
    /// list.
    pub fn join(&mut self, program: &str) -> usize {
        let (name, ip) = self.place(self.members.len() + 1);
        let mut cluster: Vec<String> = self.members.iter().map(|m| peer(&m.name, m.ip)).collect();
        cluster.push(peer(&name, ip));
        self.join_listed(program, &cluster.join(","), &[])
    }

    /// The same with another `--initial-cluster` and additional flags. Needed after members were removed or never
    /// started.
    pub fn join_listed(&mut self, program: &str, cluster: &str, flags: &[&str]) -> usize {
        let n = self.members.len() + 1;
        let (name, ip) = self.place(n);
        let launch = Launch {
            program,
            name: &name,
            ip,
            cluster,
            existing: true,
            flags,
        };
        let member = EtcdMember::start(self, &launch).unwrap_or_else(|e| panic!("failed to start {name}: {e:#}"));
        self.members.push(member);
        n
    }

    /// Whether this machine can cut links. If not, it prints that the test is skipped.
    pub fn can_cut() -> bool {
        let can = is_root() && Command::new("nft").arg("--version").output().is_ok();
        if !can {
            crate::skipped("cutting links between members needs root and nft");
        }
        can
    }

    /// Deletes the data of a member and starts it with the flags of a first node, so that it forms a separate cluster.
    pub fn born_again(&mut self, n: usize) {
        let member = self.members.remove(n - 1);
        member.server.kill();
        member.wipe();
        let (name, ip) = self.place(n);
        let launch = Launch {
            program: ETCD,
            name: &name,
            ip,
            cluster: &peer(&name, ip),
            existing: false,
            flags: &[],
        };
        let again = EtcdMember::start(self, &launch).unwrap_or_else(|e| panic!("failed to start {name}: {e:#}"));
        self.members.insert(n - 1, again);
    }

    /// The peer URL of member `n`, whether it runs or not.
    pub fn peer_url(&self, n: usize) -> String {
        format!("https://{}:2380", self.place(n).1)
    }
}

fn peer(name: &str, ip: Ipv4Addr) -> String {
    format!("{name}=https://{ip}:2380")
}

/// Finds A and B of an unused network 127.A.B.0/24.
fn free_net() -> Result<[u8; 2]> {
    use std::hash::{BuildHasher, Hasher, RandomState};
    for _ in 0..1_000 {
        let random = RandomState::new().build_hasher().finish().to_le_bytes();
        let net = [random[0] % 200 + 20, random[1]];
        let is_free = |port| std::net::TcpListener::bind((Ipv4Addr::new(127, net[0], net[1], 11), port)).is_ok();
        if [2379, 2380, 2381].into_iter().all(is_free) {
            return Ok(net);
        }
    }
    bail!("no free loopback network")
}
