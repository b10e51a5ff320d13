//! The output of `tc` and `bpftool`: BPF programs on links and on cgroups.

use super::ip_text::after;
use crate::facts::BpfFilter;

/// BPF programs, from `tc filter show dev LINK DIRECTION`. Its JSON is invalid before iproute2 5.8.
///
/// `tc` prints neither the link nor the direction. So a line `# LINK DIRECTION` comes before the output of each call.
pub fn filters(text: &[u8]) -> Result<Vec<BpfFilter>, String> {
    let text = String::from_utf8_lossy(text);
    let (mut link, mut direction) = ("", "");
    let mut found = Vec::new();
    for line in text.lines() {
        if let Some(header) = line.strip_prefix("# ").and_then(|header| header.split_once(' ')) {
            (link, direction) = header;
        } else if line == "failed" {
            return Err(format!("it failed for {link}"));
        } else if line.starts_with("filter ") {
            found.extend(filter(line, link, direction));
        }
    }
    Ok(found)
}

/// Nothing for other kinds, and for the line without a handle that announces the filters of a priority.
fn filter(line: &str, link: &str, direction: &str) -> Option<BpfFilter> {
    let (head, rest) = line.split_once(" bpf ")?;
    let (protocol, priority, handle) = (after(head, "protocol")?, after(head, "pref")?, after(rest, "handle")?);
    let chain = after(rest, "chain")
        .filter(|chain| *chain != "0")
        .map(|chain| format!("chain {chain} "))
        .unwrap_or_default();
    // The kernel keeps 15 bytes of a program's name. Old releases show only the name of the filter.
    let program = after(rest, "name")
        .filter(|name| *name != "tag")
        .or_else(|| after(rest, handle));
    Some(BpfFilter {
        link: link.to_owned(),
        direction: direction.to_owned(),
        program: program.unwrap_or_default().to_owned(),
        selector: format!("{chain}protocol {protocol} pref {priority} handle {handle} bpf"),
    })
}

/// Adds the programs of `bpftool cgroup show PATH`. A cgroup can be mounted in several places.
pub(crate) fn add_cgroup(known: &mut Vec<BpfFilter>, path: &str, text: &str) {
    for line in text.lines().take(1_000) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [id, hook, .., name] = words[..] else { continue };
        let selector = format!("{hook} id {id}");
        if id.parse::<u32>().is_ok() && known.iter().all(|other| other.selector != selector) {
            known.push(BpfFilter {
                link: path.to_owned(),
                direction: "cgroup".to_owned(),
                program: name.to_owned(),
                selector,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(lines: &str) -> Result<Vec<String>, String> {
        let found = filters(format!("\n# eth0 ingress\n{lines}").as_bytes())?;
        Ok(found
            .iter()
            .map(|one| format!("{} {} {}: {}", one.link, one.direction, one.program, one.selector))
            .collect())
    }

    #[test]
    fn programs_with_and_without_a_name() {
        let text = "filter protocol all pref 1 bpf chain 0 \n\
            filter protocol all pref 1 bpf chain 0 handle 0x1 a:[*fsobj] direct-action id 24 name cil_from_netdev tag 59f4 \n\
            filter protocol ip pref 2 bpf chain 3 handle 0x2 bpf_host.o:[to-netdev] direct-action id 25 tag 59f4 \n";
        let wanted = [
            "eth0 ingress cil_from_netdev: protocol all pref 1 handle 0x1 bpf",
            "eth0 ingress bpf_host.o:[to-netdev]: chain 3 protocol ip pref 2 handle 0x2 bpf",
        ];
        assert_eq!(read(text), Ok(wanted.map(str::to_owned).to_vec()));
    }

    #[test]
    fn other_filters_are_skipped() {
        assert_eq!(
            read("filter protocol ip pref 5 u32 chain 0 fh 800::800\n  match 0/0 at 0\n"),
            Ok(Vec::new())
        );
        assert!(read("failed\n").is_err());
    }
}
