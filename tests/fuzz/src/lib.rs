//! What must hold for any input of the parsers. `make fuzz` searches for inputs, and `make test` repeats those in `inputs/`.
#![allow(clippy::unwrap_used)]

mod hosts;

use std::{
    net::{IpAddr, SocketAddr},
    time::Duration,
};

use kubectl_finalize::rewrite_plan;
use rustls::pki_types::UnixTime;
use upkeep::tls::{self, Shown, Trust};
use upkeep_etcd::metrics::Metrics;
use upkeep_network::{facts::HostFacts, probe};
use upkeep_node::{
    firewall::{Block, Connection, End, Firewall},
    health::{NodeDiagnosis, Reading, View},
};

const CA: &[u8] = include_bytes!("../inputs/certificates/ca.der");
const SERVER: &[u8] = include_bytes!("../inputs/certificates/server.der");
/// In 2030, when both are valid.
const NOW: Duration = Duration::from_secs(1_900_000_000);

/// The check for a folder of `inputs/`. It panics on a fault, and returns whether the input is valid.
pub fn parser(name: &str) -> fn(&[u8]) -> bool {
    match name {
        "sections" => hosts::framing,
        "ip" | "iptables" | "nft" | "runtime" => hosts::outputs,
        "machine" => |input: &[u8]| evacuate::parse_machine(&hosts::framed(input)),
        "control-plane" => |input: &[u8]| upkeep_etcd::parse_machine(&hosts::framed(input)),
        "probe" => probed,
        "firewall" => firewall,
        "health" => health,
        "metrics" => metrics,
        "certificates" => certificates,
        "plans" => plans,
        _ => panic!("unknown parser {name:?}"),
    }
}

fn probed(input: &[u8]) -> bool {
    let output: Vec<u8> = hosts::framed(input);
    let host = HostFacts::parse(&output);
    for rules in [host.ipvs, host.nftables] {
        rules.targets(SocketAddr::from(([10, 96, 0, 1], 443)), "tcp");
    }
    let node = probe::parse::node("w1", &output, &probe::facts::Targets::default());
    !probe::parse::filters(&output).drops.is_empty() && !node.stack.routes.is_empty()
}

fn firewall(input: &[u8]) -> bool {
    let (mut firewall, text) = (Firewall::default(), String::from_utf8_lossy(input));
    firewall.add_iptables("iptables", &text);
    firewall.add_nftables(&text);
    let address = |last: u8| Some(IpAddr::from([10, 0, 0, last]));
    let bgp = Connection::new("tcp", address(2), address(1), 179);
    let blocks: Vec<Block> = [End::Client, End::Server]
        .into_iter()
        .flat_map(|end| firewall.blocks(&bgp, end, Some("eth0")))
        .collect();
    for block in &blocks {
        assert!(
            !block.command.contains([';', '|', '&', '$', '`', '<', '>', '\'', '\n']),
            "a rule adds to a command: {block:?}"
        );
    }
    !blocks.is_empty()
}

/// The readings of a node and of others, as `-v=10` prints them.
fn health(input: &[u8]) -> bool {
    let Ok((own, others)) = serde_json::from_slice::<(Reading, Vec<Reading>)>(input) else {
        return false;
    };
    let view = View {
        reads_vitals: true,
        takes_inventory: true,
        lists_changes: true,
        ..View::default()
    };
    let fault = NodeDiagnosis::of(&own, &others, &view).fault;
    assert!(fault.is_none_or(|fault| !fault.summary.is_empty()));
    true
}

fn metrics(input: &[u8]) -> bool {
    let Some(metrics) = Metrics::read(&String::from_utf8_lossy(input)) else {
        return false;
    };
    metrics.known().for_each(drop);
    let difference = metrics.fsync.since(&metrics.commit);
    for histogram in [metrics.fsync, metrics.commit].into_iter().chain(difference) {
        assert!(histogram.count() >= 0.0, "{histogram:?}");
        histogram.quantile(0.99);
    }
    true
}

fn is_trusted(server: &[u8], ca: &[u8]) -> bool {
    let verifier = Trust::Roots(vec![ca.to_vec()]).verifier().unwrap();
    let name = "cp1.example.com".try_into().unwrap();
    verifier
        .verify_server_cert(&server.into(), &[], &name, &[], UnixTime::since_unix_epoch(NOW))
        .is_ok()
}

fn certificates(input: &[u8]) -> bool {
    assert_eq!(
        is_trusted(input, CA),
        input == SERVER,
        "the CA has signed only one certificate"
    );
    for shown in Shown::all(input).into_iter().chain(Shown::read(input)) {
        shown.is_for("10.0.0.1");
    }
    // The signature of a root is not checked, so changed ones reach the rules for chains and names.
    is_trusted(SERVER, input)
        | is_trusted(input, input)
        | tls::roots(input).is_ok()
        | tls::identity(input, input).is_ok()
}

fn plans(input: &[u8]) -> bool {
    let Some(written) = str::from_utf8(input).ok().and_then(rewrite_plan) else {
        return false;
    };
    assert_eq!(rewrite_plan(&written), Some(written));
    true
}

#[cfg(test)]
mod tests {
    use std::fs;

    #[test]
    fn seeds_are_valid_and_findings_stay_fixed() {
        for folder in fs::read_dir("inputs").unwrap().flatten() {
            let check = super::parser(&folder.file_name().to_string_lossy());
            for file in fs::read_dir(folder.path()).unwrap().flatten() {
                let is_finding = file.file_name().to_string_lossy().starts_with("found-");
                assert!(check(&fs::read(file.path()).unwrap()) || is_finding, "{file:?}");
            }
        }
    }
}
