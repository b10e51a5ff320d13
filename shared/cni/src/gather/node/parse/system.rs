//! Files, processes, ports and settings of a node.

use std::collections::BTreeMap;

use crate::facts::{File, Listener, Process};

/// The bits of a mode that tell the type of a file, and those of a folder and a link.
const TYPE: u32 = 0o170_000;
const FOLDER: u32 = 0o040_000;
const LINK: u32 = 0o120_000;

/// Files, from lines with the mode in hexadecimal, the size, the time and the path. The last line of a path counts.
pub fn files(text: &str) -> BTreeMap<String, File> {
    let file = |line: &str| {
        let mut words = line.splitn(4, ' ');
        let mode = u32::from_str_radix(words.next()?, 16).ok()?;
        let (size, modified) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
        let file = File {
            is_folder: mode & TYPE == FOLDER,
            size,
            modified,
            is_executable: mode & 0o111 != 0 && ![FOLDER, LINK].contains(&(mode & TYPE)),
        };
        Some((words.next()?.to_owned(), file))
    };
    text.lines().filter_map(file).collect()
}

/// A process, from its name and cgroups.
pub fn process(name: &str, groups: &str) -> Process {
    Process {
        name: name.to_owned(),
        // The kubelet creates this cgroup for all pods.
        is_in_pod: groups.contains("kubepods"),
    }
}

/// Open ports, from `ss -lntup`.
pub fn listeners(text: &str) -> Vec<Listener> {
    let listener = |line: &str| {
        let mut words = line.split_whitespace();
        let protocol = words.next().filter(|word| matches!(*word, "tcp" | "udp"))?;
        // The state and two queues come before the address.
        let (_, port) = words.nth(3)?.rsplit_once(':')?;
        let process = line
            .split_once("users:((\"")
            .and_then(|(_, process)| process.split('"').next());
        Some(Listener {
            protocol: protocol.to_owned(),
            port: port.parse().ok()?,
            process: process.map(str::to_owned),
        })
    };
    text.lines().filter_map(listener).collect()
}

/// Settings of the kernel, from lines such as `/proc/sys/net/ipv4/ip_forward:1`. As in `sysctl`, a dot in the name of a
/// link becomes a slash.
pub fn sysctls(text: &str) -> BTreeMap<String, String> {
    let setting = |line: &str| {
        let (path, value) = line.strip_prefix("/proc/sys/")?.rsplit_once(':')?;
        let name = path.chars().map(|c| match c {
            '/' => '.',
            '.' => '/',
            c => c,
        });
        Some((name.collect::<String>(), value.to_owned()))
    };
    text.lines().filter_map(setting).collect()
}

/// Settings of systemd, from `systemd-analyze cat-config`. The last line of a setting counts.
pub fn settings(text: &str) -> BTreeMap<String, String> {
    let lines = text.lines().map(str::trim).filter(|line| !line.starts_with(['#', ';']));
    let settings = lines.filter_map(|line| line.split_once('='));
    settings
        .map(|(name, value)| (name.trim().to_owned(), value.trim().to_owned()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_of_files() {
        let text = "a1ff 7 5 /opt/cni/bin/a b\na1ff 3 5 /x\n41ed 4096 -1 /etc/cni\n81ed 9 6 /opt/cni/bin/a b\n81a4 0 7 /c\n\
                    stat: error\n81a4 x 7 /d\n";
        let file = |is_folder, size, modified, is_executable| File {
            is_folder,
            size,
            modified,
            is_executable,
        };
        let wanted = [
            ("/c", file(false, 0, 7, false)),
            ("/etc/cni", file(true, 4096, -1, false)),
            ("/opt/cni/bin/a b", file(false, 9, 6, true)),
            ("/x", file(false, 3, 5, false)),
        ];
        assert_eq!(
            files(text),
            BTreeMap::from(wanted.map(|(path, file)| (path.to_owned(), file)))
        );
    }

    #[test]
    fn processes_of_pods() {
        let felix = process("calico-node", " 12:pids:/kubepods/besteffort/pod1/2 0::/");
        assert_eq!((felix.name.as_str(), felix.is_in_pod), ("calico-node", true));
        assert!(!process("kubelet", " 0::/system.slice/kubelet.service").is_in_pod);
    }

    #[test]
    fn ports_of_processes_and_of_the_kernel() {
        let text = r#"Netid State  Recv-Q Send-Q Local Address:Port Peer Address:PortProcess
udp   UNCONN 0      0            0.0.0.0:4789      0.0.0.0:*
udp   UNCONN 0      0      127.0.0.53%lo:53        0.0.0.0:*    users:(("systemd-resolve",pid=9,fd=13))
tcp   LISTEN 0      4096            [::]:179          [::]:*    users:(("bird",pid=7,fd=8),("x",pid=8,fd=8))
tcp   LISTEN 0      4096               *:99999           *:*
"#;
        let wanted = [
            ("udp", 4789, None),
            ("udp", 53, Some("systemd-resolve")),
            ("tcp", 179, Some("bird")),
        ];
        let wanted = wanted.map(|(protocol, port, process)| Listener {
            protocol: protocol.to_owned(),
            port,
            process: process.map(str::to_owned),
        });
        assert_eq!(listeners(text), wanted);
    }

    #[test]
    fn names_of_settings() {
        let text = "/proc/sys/net/ipv4/ip_forward:1\n/proc/sys/net/ipv4/conf/eth0.5/rp_filter:2\nx";
        let wanted = [("net.ipv4.conf.eth0/5.rp_filter", "2"), ("net.ipv4.ip_forward", "1")];
        assert_eq!(sysctls(text), owned(&wanted));

        let text = "# /etc/systemd/networkd.conf\n[Network]\n#RouteTable=\n;a=b\nManageForeignRoutes=yes\n\n\
                    # /etc/systemd/networkd.conf.d/a.conf\nManageForeignRoutes = no\n";
        assert_eq!(settings(text), owned(&[("ManageForeignRoutes", "no")]));
    }

    fn owned(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
        let pairs = pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        pairs.collect()
    }
}
