//! Units, processes, disks, swap, addresses and ports in a reading.

use std::{net::IpAddr, ops::Deref};

use http::Uri;
use jiff::Timestamp;
use upkeep::machine::Properties;

use super::{
    Reading,
    components::KUBELET,
    reading::{Outcome, seconds},
    settings::{Setting, last},
};

/// In KiB: the memory that has to remain after `swapoff`.
const SPARE_MEMORY: u64 = 200_000;

/// How curl reports an alert of a TLS server: with OpenSSL or GnuTLS, and with NSS.
const TLS_ALERTS: [&str; 2] = [" alert", "Peer reports"];

/// The output of `systemctl show` for one unit.
#[derive(Debug, Clone, Copy)]
pub(super) struct Unit<'a>(Properties<'a>);

impl<'a> Deref for Unit<'a> {
    type Target = Properties<'a>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Process {
    pub id: u32,
    pub is_frozen: bool,
    /// In seconds.
    pub age: i64,
}

/// What swap means for the next start of the kubelet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Swap {
    /// It is off, or the kubelet allows it.
    #[default]
    Harmless,
    /// It stops the kubelet, and its content fits into memory.
    Removable,
    /// It stops the kubelet, and `swapoff` would exhaust the memory.
    TooLarge,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Disk<'a> {
    pub mount: &'a str,
    /// In bytes.
    pub size: u64,
    pub free: u64,
    /// Zero if the file system has no limit.
    pub inodes: u64,
    pub free_inodes: u64,
    pub is_read_only: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Listener<'a> {
    pub address: &'a str,
    pub port: u16,
    pub program: &'a str,
    pub process: u32,
}

/// Why a request to a URL has failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Failure {
    /// The error of curl.
    NoAnswer(String),
    /// The failed check, or the HTTP status.
    Unhealthy(String),
}

impl Unit<'_> {
    pub fn exists(self) -> bool {
        !["", "not-found"].contains(&self.get("LoadState"))
    }

    pub fn has_failed(self) -> bool {
        self.get("ActiveState") == "failed"
    }

    /// When systemd last tried to start it.
    pub fn started(self) -> Option<i64> {
        self.time("ConditionTimestamp")
    }

    /// When its program last started.
    pub(crate) fn executed(self) -> Option<i64> {
        self.time("ExecMainStartTimestamp")
    }

    /// `Thu 2026-12-31 20:54:28 UTC`
    fn time(self, key: &str) -> Option<i64> {
        let (_, time) = self.get(key).split_once(' ')?;
        Some(time.replace(" UTC", "Z").parse::<Timestamp>().ok()?.as_second())
    }
}

impl Failure {
    pub fn text(&self) -> &str {
        let (Self::NoAnswer(text) | Self::Unhealthy(text)) = self;
        text
    }
}

impl Reading {
    pub(super) fn unit(&self, name: &str) -> Option<Unit<'_>> {
        self.ask("unit", name)
            .filter(|text| !text.is_empty())
            .map(|text| Unit(Properties(text)))
    }

    /// `stat` is that file of a process. A zombie counts as none.
    pub(super) fn parse_process(&self, stat: &str) -> Option<Process> {
        let fields: Vec<&str> = stat.rsplit_once(") ")?.1.split(' ').collect();
        let uptime: i64 = seconds(self.ask("kernel", "uptime")?.split('.').next()?)?;
        let process = Process {
            id: stat.split(' ').next()?.parse().ok()?,
            is_frozen: fields[0] == "T",
            age: uptime - fields.get(19)?.parse::<i64>().ok()? / 100,
        };
        (fields[0] != "Z").then_some(process)
    }

    /// A line of `/proc/meminfo`, in KiB.
    pub(super) fn memory(&self, key: &str) -> Option<u64> {
        let mut lines = self.ask("kernel", "meminfo")?.lines();
        let value: &str = lines.find_map(|line| line.strip_prefix(key)?.strip_prefix(':'))?;
        value.split_whitespace().next()?.parse().ok()
    }

    pub(super) fn allows_swap(&self) -> bool {
        if self.bundled().is_some() {
            return true;
        }
        // A script of the site can add the flags.
        let setting: Option<Setting> = self.kubelet_setting("--fail-swap-on", "failSwapOn").or_else(|| {
            self.configuration(KUBELET)
                .is_none()
                .then(|| last(self.settings_in(&[self.kubelet_config()]), "failSwapOn"))?
        });
        setting.is_some_and(|setting| setting.value == "false")
            || self
                .settings(KUBELET)
                .iter()
                .any(|setting| setting.text.contains("swapoff"))
    }

    pub(super) fn swap(&self) -> Swap {
        let is_on: bool = self.ask("kernel", "swaps").is_some_and(|text| text.lines().count() > 1);
        if !is_on || self.allows_swap() {
            return Swap::Harmless;
        }
        let [available, total, free] =
            ["MemAvailable", "SwapTotal", "SwapFree"].map(|key| self.memory(key).unwrap_or(0));
        match available.saturating_sub(total.saturating_sub(free)) > SPARE_MEMORY {
            true => Swap::Removable,
            false => Swap::TooLarge,
        }
    }

    pub(super) fn disk(&self, path: &str) -> Option<Disk<'_>> {
        let words: Vec<&str> = self.ask("disk", path)?.splitn(7, ' ').collect();
        let number = |at: usize| words.get(at)?.parse::<u64>().ok();
        Some(Disk {
            mount: words.get(6)?,
            size: number(0)?.saturating_mul(number(1)?),
            free: number(0)?.saturating_mul(number(2)?),
            inodes: number(3)?,
            free_inodes: number(4)?,
            is_read_only: words[5] == "ro",
        })
    }

    /// Without those of Services, which tenants choose. Empty if they are unread.
    pub(super) fn addresses(&self) -> Vec<IpAddr> {
        let lines = self.ask("addresses", "").unwrap_or_default().lines();
        let own = lines.filter(|line| !line.contains("kube-ipvs0"));
        own.filter_map(|line| line.split_whitespace().nth(3)?.split('/').next()?.parse().ok())
            .collect()
    }

    /// The one that has this address.
    pub(super) fn interface(&self, address: &str) -> Option<&str> {
        let line: &str = self
            .ask("addresses", "")?
            .lines()
            .find(|line| line.contains(&format!(" {address}/")))?;
        line.split_whitespace().nth(1)
    }

    pub(super) fn is_own(&self, host: &str) -> bool {
        let is_here =
            |address: IpAddr| address.is_loopback() || address.is_unspecified() || self.addresses().contains(&address);
        host == "localhost" || host == self.name || host.parse().is_ok_and(is_here)
    }

    /// That of SSH, unless it is translated on the way.
    pub(super) fn main_address(&self) -> String {
        let mut all: Vec<IpAddr> = self.addresses();
        all.sort_by_key(|address| (address.is_loopback(), address.to_string() != self.address));
        all.first()
            .map(IpAddr::to_string)
            .unwrap_or_else(|| self.address.clone())
    }

    pub(super) fn listeners(&self) -> impl Iterator<Item = Listener<'_>> {
        self.ask("listeners", "")
            .unwrap_or_default()
            .lines()
            .filter_map(|line| {
                let (address, port) = line.split_whitespace().nth(3)?.rsplit_once(':')?;
                Some(Listener {
                    address: address.trim_matches(['[', ']']),
                    port: port.parse().ok()?,
                    program: line.split('"').nth(1)?,
                    process: line.rsplit_once("pid=")?.1.split(',').next()?.parse().ok()?,
                })
            })
    }

    /// A server that demands a login counts as healthy. One that refuses the TLS of curl is unread: it can lack its
    /// certificate yet, or demand a newer version.
    pub(super) fn request(&self, url: &str) -> Option<Result<(), Failure>> {
        let Outcome { code, text } = self.outcome("url", url)?;
        let status: &str = text.lines().last()?;
        let line = |start: &str| text.lines().find(|line| line.starts_with(start));
        let no_answer = |why: &str| Err(Failure::NoAnswer(why.to_owned()));
        Some(match (code, status) {
            (0, "200" | "401" | "403") => Ok(()),
            (0, _) => Err(Failure::Unhealthy(
                line("[-]").map_or_else(|| format!("HTTP {status}"), str::to_owned),
            )),
            (35 | 56, _) if TLS_ALERTS.iter().any(|words| text.contains(words)) => return None,
            (6, _) => no_answer("its name does not resolve"),
            (7, _) => no_answer("cannot connect"),
            (28, _) => no_answer("timeout"),
            _ => Err(Failure::Unhealthy(line("curl:").unwrap_or("no HTTP").to_owned())),
        })
    }
}

/// The host and the port of a URL.
pub(super) fn authority(url: &str) -> Option<(String, u16)> {
    let uri: Uri = url.parse().ok()?;
    let default: u16 = match uri.scheme_str()? {
        "https" => 443,
        "http" => 80,
        _ => return None,
    };
    Some((
        uri.host()?.trim_matches(['[', ']']).to_owned(),
        uri.port_u16().unwrap_or(default),
    ))
}

pub(super) fn url(scheme: &str, host: &str, port: &str, path: &str) -> String {
    match host.contains(':') {
        true => format!("{scheme}://[{host}]:{port}{path}"),
        false => format!("{scheme}://{host}:{port}{path}"),
    }
}
