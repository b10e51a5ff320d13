//! BGP from 10.0.0.2 to 10.0.0.1, as the second one sees it.

use super::*;

fn commands(firewall: &Firewall, end: End) -> String {
    let address = |last: u8| Some(IpAddr::from([10, 0, 0, last]));
    opening(&firewall.blocks(&Connection::new("tcp", address(2), address(1), 179), end, Some("eth0")))
}

fn iptables(policy: &str, rules: &str) -> Firewall {
    let mut firewall = Firewall::default();
    let saved: String = format!("*filter\n:INPUT {policy} [0:0]\n:OUTPUT ACCEPT [0:0]\n:site - [0:0]\n{rules}\nCOMMIT");
    firewall.add_iptables("iptables", &saved);
    firewall
}

#[test]
fn a_policy_counts_unless_a_rule_can_accept_the_packet() {
    for (rules, is_closed) in [
        ("", true),
        (
            "-A INPUT -i lo -j ACCEPT\n-A INPUT -m state --state RELATED,ESTABLISHED -j ACCEPT",
            true,
        ),
        ("-A INPUT -p tcp -m multiport --dports 22,6443 -j ACCEPT", true),
        ("-A INPUT -p udp -m udp --dport 179 -j ACCEPT", true),
        ("-A INPUT -s 10.9.0.0/24 -j ACCEPT\n-A INPUT ! -i eth0 -j ACCEPT", true),
        ("-A INPUT -m comment --comment \"cali:a -j ACCEPT\" -j cali-INPUT", true),
        ("-A INPUT -m limit --limit 3/min -j LOG", true),
        ("-A INPUT -j site\n-A site -j RETURN\n-A site -j ACCEPT", true),
        ("-A INPUT -g site\n-A INPUT -j ACCEPT", true),
        (
            "-A INPUT -j site\n-A site -p tcp -m tcp --dport 100:200 -j ACCEPT",
            false,
        ),
        ("-A INPUT -s 10.0.0.0/24 -j ACCEPT", false),
        ("-A INPUT -i eth+ -j ACCEPT", false),
        ("-A INPUT -m set --match-set nodes src -j ACCEPT", false),
        ("-A INPUT -j NFQUEUE --queue-num 1", false),
        ("-A INPUT -j site\n-A site -j site\n-A site -j site", false),
    ] {
        let wanted: &str = if is_closed {
            "iptables -t filter -I INPUT -s 10.0.0.2/32 -p tcp --dport 179 -j ACCEPT"
        } else {
            ""
        };
        assert_eq!(commands(&iptables("DROP", rules), End::Server), wanted, "{rules}");
    }
}

#[test]
fn a_narrow_rule_is_deleted_and_a_wide_one_stays() {
    for (rules, end, wanted) in [
        (
            "-A INPUT -j site\n-A site -s 10.0.0.2/32 -j DROP",
            End::Server,
            "-D site -s 10.0.0.2/32 -j DROP",
        ),
        ("-A OUTPUT -p tcp -m tcp --sport 179 -j DROP", End::Server, "-D OUTPUT"),
        (
            "-A INPUT -j REJECT --reject-with icmp-host-prohibited",
            End::Server,
            "-I INPUT -s 10.0.0.2/32 -p tcp --dport 179",
        ),
        (
            "-A INPUT -j DROP",
            End::Client,
            "-I INPUT -p tcp --sport 179 -m conntrack",
        ),
    ] {
        let found: String = commands(&iptables("ACCEPT", rules), end);
        assert!(found.contains(wanted), "{rules}: {found}");
    }
    for rules in [
        "-A INPUT -m recent --rcheck -j DROP",
        "-A INPUT -j ACCEPT\n-A INPUT -j DROP",
    ] {
        assert_eq!(commands(&iptables("ACCEPT", rules), End::Server), "", "{rules}");
    }
}

#[test]
fn a_cut_listing_blames_nothing() {
    let mut firewall = Firewall::default();
    firewall.add_iptables("iptables", "*filter\n:INPUT DROP [0:0]");
    firewall.add_nftables("table inet a {\n\tchain b {\n\t\ttype filter hook input priority 0; policy drop;");
    assert_eq!(commands(&firewall, End::Server), "");
}

#[test]
fn nftables_has_the_same_rules() {
    const OPEN: &str = "nft insert rule inet wall input ip saddr 10.0.0.2/32 tcp dport 179 accept";
    for (rule, wanted) in [
        ("ct state vmap { invalid : drop, established : accept }", OPEN),
        ("tcp dport { 22, 6443 } counter packets 1 bytes 2 accept", OPEN),
        ("iifname \"lo\" accept", OPEN),
        ("icmp type echo-request limit rate 5/second accept", OPEN),
        ("ip saddr != 10.0.0.0/24 accept", OPEN),
        (
            "tcp dport 179 reject with tcp reset",
            "nft delete rule inet wall input handle 4",
        ),
        ("tcp dport { 22, 170-180 } accept comment \"drop\"", ""),
        ("meta l4proto { tcp, udp } th dport 179 accept", ""),
        ("ip saddr @nodes accept", ""),
        ("iifname vmap @zones", ""),
        ("ip saddr . tcp dport { 10.0.0.2 . 179 } accept", ""),
    ] {
        let mut firewall = Firewall::default();
        firewall.add_nftables(&format!(
            "table inet wall {{ # handle 1\n\tchain input {{ # handle 2\n\t\ttype filter hook input priority filter; policy drop;\n\
             \t\t{rule} # handle 4\n\t}}\n}}"
        ));
        assert_eq!(commands(&firewall, End::Server), wanted, "{rule}");
    }
}
