//! The output of `tc`: BPF programs on links.

use serde::Deserialize;
use serde_json::Value;

use crate::facts::BpfFilter;

/// BPF programs, from `tc -j filter show dev LINK DIRECTION`.
///
/// `tc` prints neither the link nor the direction. So a line `LINK DIRECTION` comes before the output of each call.
pub fn filters(text: &[u8]) -> Result<Vec<BpfFilter>, String> {
    let text = String::from_utf8_lossy(text);
    let (mut link, mut direction) = ("", "");
    let mut found = Vec::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        if !line.starts_with('[') {
            // No link has a space in its name.
            let header = line.split_once(' ');
            (link, direction) = header.ok_or_else(|| format!("unexpected line: {line}"))?;
            continue;
        }
        let filters: Vec<Filter> = serde_json::from_str(line).map_err(|error| format!("{link}: {error}"))?;
        found.extend(filters.into_iter().filter_map(|filter| filter.on(link, direction)));
    }
    Ok(found)
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Filter {
    protocol: String,
    pref: u32,
    kind: String,
    chain: u32,
    /// Missing in the entry that announces the filters of a priority. Some kinds print the same name twice.
    options: Option<Value>,
}

impl Filter {
    fn on(self, link: &str, direction: &str) -> Option<BpfFilter> {
        let options = self.options.filter(|_| self.kind == "bpf")?;
        let text = |at: &str| options.pointer(at).and_then(Value::as_str).unwrap_or_default();
        let chain = match self.chain {
            0 => String::new(),
            chain => format!("chain {chain} "),
        };
        Some(BpfFilter {
            link: link.to_owned(),
            direction: direction.to_owned(),
            // The kernel keeps 15 bytes of a program's name. Programs of old compilers have none.
            program: match text("/prog/name") {
                "" => text("/bpf_name").to_owned(),
                name => name.to_owned(),
            },
            selector: format!(
                "{chain}protocol {} pref {} handle {} bpf",
                self.protocol,
                self.pref,
                text("/handle")
            ),
        })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    /// Printed by iproute2 6.1.
    const OUTPUT: &str = concat!(
        "eth0 ingress\n",
        r#"[{"protocol":"all","pref":1,"kind":"bpf","chain":0},{"protocol":"all","pref":1,"kind":"bpf","chain":0,"#,
        r#""options":{"handle":"0x1","bpf_name":"a:[*fsobj]","direct-action":true,"not_in_hw":true,"prog":{"id":24,"#,
        r#""name":"cil_from_netdev","tag":"59f4a931744dcdc6","jited":1}}}]"#,
        "\n\neth0 egress\n[]\n\nlo ingress\n",
    );

    #[test]
    fn only_programs_are_returned() {
        let found = filters(OUTPUT.as_bytes()).unwrap();
        let wanted = BpfFilter {
            link: "eth0".to_owned(),
            direction: "ingress".to_owned(),
            program: "cil_from_netdev".to_owned(),
            selector: "protocol all pref 1 handle 0x1 bpf".to_owned(),
        };
        assert_eq!(found, [wanted]);
    }

    #[test]
    fn other_filters_are_skipped() {
        let text = r#"v0 ingress
            [{"protocol":"ip","pref":5,"kind":"u32","chain":0,"options":{"fh":"800:"}}]"#;
        assert!(filters(text.as_bytes()).unwrap().is_empty());
    }

    #[test]
    fn a_damaged_output_is_an_error() {
        let error = filters(&OUTPUT.as_bytes()[..60]).unwrap_err();
        assert!(error.starts_with("eth0: "), "{error}");
        assert!(filters(b"Killed").is_err());
    }
}
