#![allow(clippy::unwrap_used)]

use super::*;

/// Printed by iproute2 6.1 on Linux 6.18. Some settings and routes are left out.
const LINKS: &[u8] = include_bytes!("links.json");
const ROUTES: &[u8] = include_bytes!("routes.json");

#[test]
fn links_have_their_kind_and_its_settings() {
    let links = links(LINKS).unwrap();
    let found = links
        .iter()
        .map(|link| (link.name.as_str(), link.kind.as_str(), link.is_up));
    let wanted = [
        ("lo", "", true),
        ("br0", "bridge", true),
        ("p0", "veth", false),
        ("cali0123456789a", "veth", true),
        ("vxlan.calico", "vxlan", false),
    ];
    assert!(found.eq(wanted), "{links:?}");
    assert_eq!(links[1].addresses, ["10.0.0.1/24", "fd00::1/64"]);
    assert_eq!(links[2].master.as_deref(), Some("br0"));
    let setting = |name: &str| links[4].settings.get(name).map(String::as_str);
    assert_eq!((setting("id"), setting("port")), (Some("4096"), Some("4789")));
}

#[test]
fn a_link_can_lead_to_a_pod() {
    let text = br#"[{"ifname":"a","link_index":2,"link_netnsid":0,"linkinfo":{"info_kind":"veth"}},
        {"ifname":"b","link":"c","linkinfo":{"info_kind":"veth"}},
        {"ifname":"d","link_index":2,"link_netnsid":0,"linkinfo":{"info_kind":"vxlan"}}]"#;
    let links = links(text).unwrap();
    assert!(
        links.iter().map(|link| link.leads_to_pod).eq([true, false, false]),
        "{links:?}"
    );
}

#[test]
fn an_xdp_program_has_its_mode() {
    let wanted = BpfFilter {
        link: "cali0123456789a".to_owned(),
        direction: "xdp".to_owned(),
        program: "cil_xdp_entry".to_owned(),
        selector: "xdpgeneric".to_owned(),
    };
    assert_eq!(programs(LINKS).unwrap(), [wanted]);
}

#[test]
fn routes_keep_what_a_deletion_needs() {
    let routes = routes(ROUTES).unwrap();
    let route = |destination: &str| routes.iter().find(|route| route.destination == destination).unwrap();
    let rest = |route: &Route, name: &str| route.rest.get(name).cloned().unwrap_or_default();

    let bird = route("10.244.2.0/26");
    assert_eq!(
        (bird.kind.as_str(), bird.protocol.as_str(), bird.table.as_str()),
        ("unicast", "bird", "main")
    );
    assert_eq!(
        (bird.gateway.as_deref(), bird.device.as_deref()),
        (Some("10.0.0.2"), Some("br0"))
    );
    // The link was down. That is no property of the route.
    assert_eq!(
        (rest(bird, "flags"), rest(bird, "scope")),
        ("onlink".to_owned(), "global".to_owned())
    );

    let block = route("10.244.1.0/26");
    assert_eq!(
        (block.kind.as_str(), block.protocol.as_str(), block.is_v6),
        ("blackhole", "80", false)
    );
    let two = "nexthop via 10.0.0.2 dev br0 weight 1 nexthop via 10.0.0.3 dev br0 weight 1";
    assert_eq!(rest(route("10.244.3.0/26"), "nexthops"), two);
    assert_eq!(route("10.9.0.0/16").gateway.as_deref(), Some("fd00::2"));
    assert!(!route("10.9.0.0/16").is_v6 && route("fd10::/64").is_v6);
}

#[test]
fn a_default_route_has_a_family() {
    let text = br#"[{},{"type":"blackhole","dst":"default","dev":"lo","metric":1024,"flags":[],"pref":"medium"},
        {"type":"unicast","dst":"default","gateway":"192.0.2.1","dev":"eth0","flags":[]}]"#;
    let routes = routes(text).unwrap();
    assert!(routes.iter().map(|route| route.is_v6).eq([true, false]), "{routes:?}");
}

#[test]
fn damaged_output_is_an_error() {
    assert!(links(&LINKS[..500]).is_err());
    assert!(routes(b"").is_err());
    assert!(policy_rules(Family::V4, b"0: from all lookup local\nKilled\n").is_err());
}

#[test]
fn policy_rules_keep_their_text() {
    let text = "9:\tfrom all fwmark 0x200/0xf00 lookup 2004\n50:\tfrom 10.0.0.0/8 iif br0 blackhole\n\
        99:\tnot from all fwmark 0x100000/0x100000 lookup 1 \n100:\tfrom all lookup local\n";
    let rules = policy_rules(Family::V6, text.as_bytes()).unwrap();
    let found = rules
        .iter()
        .map(|rule| (rule.priority, rule.table.as_str(), rule.text.as_str()));
    let wanted = [
        (9, "2004", "from all fwmark 0x200/0xf00 lookup 2004"),
        (50, "", "from 10.0.0.0/8 iif br0 blackhole"),
        (99, "1", "not from all fwmark 0x100000/0x100000 lookup 1"),
        (100, "local", "from all lookup local"),
    ];
    assert!(found.eq(wanted), "{rules:?}");
    assert!(rules.iter().all(|rule| rule.family == Family::V6));
}
