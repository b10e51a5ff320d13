use std::net::SocketAddr;

use super::Rules;

/// The endpoints of the Service `kubernetes`, and what is unread about them.
fn shown(rules: &Rules) -> String {
    let targets = rules.targets(SocketAddr::from(([10, 96, 0, 1], 443)), "tcp");
    let more: &str = if targets.endpoints.has_unread { " or more" } else { "" };
    let port: &str = if targets.is_port_unread { " on some port" } else { "" };
    format!("{:?}{more}{port}", targets.endpoints.addresses)
}

fn nftables(element: &str, chain: &str) -> String {
    let mut rules = Rules::default();
    rules.add_nftables(&format!(
        "table ip kube-proxy {{\n\tmap service-ips {{\nelements = {{ {element} }}\n\t}}\nchain service-A {{\n{chain}\n\t}}"
    ));
    shown(&rules)
}

#[test]
fn an_ipvs_service_needs_a_real_server_with_a_weight() {
    let head: &str = "Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port Forward Weight ActiveConn InActConn\n\
        UDP  0A60000A:0035 rr \nFWM  00000001 rr\n  -> 0A4D000D:192B  Masq  1  0  0\n";
    for (service, wanted) in [
        (
            "TCP  0A600001:01BB rr \n  -> 0A4D000C:192B  Masq  0  1  0\n  -> 0A4D000B:192B  Masq  1  0  0",
            "{10.77.0.11}",
        ),
        ("TCP  0A600001:01BB rr", "{}"),
        ("TCP  0A600001:01BB rr \n  -> other  Masq  1  0  0", "{} or more"),
        ("TCP  other rr", "{} or more"),
    ] {
        assert_eq!(shown(&Rules::of_ipvs(&format!("{head}{service}"))), wanted, "{service}");
    }
}

#[test]
fn nftables_has_endpoints_in_chains_or_in_a_map() {
    for chain in [
        "numgen random mod 1 vmap { 0 : goto endpoint-B }\n\t}\nchain endpoint-B {\nmeta l4proto tcp dnat to 10.77.0.11:6443",
        "ip daddr 10.96.0.1 jump masquerade\nmeta l4proto tcp dnat ip to numgen random mod 1 map { 0 : 10.77.0.11 . 6443 }",
    ] {
        for protocol in ["tcp", "6"] {
            let element: String = format!("10.96.0.1 . {protocol} . 443 : goto service-A");
            assert_eq!(nftables(&element, chain), "{10.77.0.11}");
        }
    }
}

#[test]
fn what_nft_prints_in_another_way_is_unread() {
    let (element, chain) = ("10.96.0.1 . tcp . 443 : goto service-A", "dnat to 10.77.0.11:6443");
    for (element, chain, wanted) in [
        (
            "10.96.0.1 . tcp . https : goto service-A",
            chain,
            "{10.77.0.11} on some port",
        ),
        (
            "10.96.0.1 . tcp . 443 comment \"a\" : goto service-A",
            chain,
            "{10.77.0.11}",
        ),
        ("0xa6000010601bb [invalid type] : goto service-A", chain, "{} or more"),
        (
            element,
            "dnat to numgen random mod 1 map { 0 : 0xa4d000b [invalid type] }",
            "{} or more",
        ),
        (element, "xt target \"DNAT\"", "{} or more"),
        (element, "", "{}"),
        ("10.96.0.2 . tcp . 443 : goto service-A", chain, "{}"),
    ] {
        assert_eq!(nftables(element, chain), wanted, "{element}; {chain}");
    }
}
