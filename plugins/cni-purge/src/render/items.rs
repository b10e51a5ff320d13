//! Items as text, close to the output of the tool that shows them.

use crate::{decide::Item, facts::Route};

/// The item without its kind: `cali0123456789a`, `iptables-nft filter cali-FORWARD`.
pub fn text(item: &Item) -> String {
    match item {
        Item::Config(path) | Item::File(path) | Item::Pin(path) => path.clone(),
        Item::Link(link) => link.name.clone(),
        Item::Chain(table, name) => format!("{table} {name}"),
        Item::Rule(table, rule) => format!("{table} {} {}", rule.chain, String::from_utf8_lossy(&rule.spec)),
        Item::Hidden(table, rule) => format!("{table} {} handle {}", rule.chain, rule.handle),
        Item::Renamed(path, _) => path.clone(),
        Item::Set(set) => set.name.clone(),
        Item::Nft(table) => format!("{} {}", table.family, table.name),
        Item::Route(route) => self::route(route),
        Item::PolicyRule(rule) => format!("{}: {}", rule.priority, rule.text),
        Item::Program(filter) => format!("{} {} {}", filter.link, filter.direction, filter.program),
    }
}

/// As `ip route show table all` prints it, without what hardly matters.
fn route(route: &Route) -> String {
    let mut text = match route.kind.as_str() {
        "" | "unicast" => route.destination.clone(),
        kind => format!("{kind} {}", route.destination),
    };
    let table = if route.table == "main" {
        ""
    } else {
        route.table.as_str()
    };
    let parts = [
        ("via", route.gateway.as_deref().unwrap_or_default()),
        ("dev", route.device.as_deref().unwrap_or_default()),
        ("table", table),
        ("proto", route.protocol.as_str()),
    ];
    for (name, value) in parts.into_iter().filter(|(_, value)| !value.is_empty()) {
        text += &format!(" {name} {value}");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::{Backend, Family, Rule, TableId};

    #[test]
    fn items_look_as_in_their_tools() {
        let table = TableId {
            backend: Backend::Nft,
            family: Family::V4,
            name: "filter".to_owned(),
        };
        let rule = Rule {
            chain: "FORWARD".to_owned(),
            spec: b"-j cali-FORWARD".to_vec(),
        };
        assert_eq!(
            text(&Item::Rule(table, rule)),
            "iptables-nft filter FORWARD -j cali-FORWARD"
        );
        let mut route = Route {
            kind: "unicast".to_owned(),
            destination: "10.244.1.0/26".to_owned(),
            device: Some("eth0".to_owned()),
            gateway: Some("10.0.0.2".to_owned()),
            protocol: "bird".to_owned(),
            table: "main".to_owned(),
            ..Route::default()
        };
        assert_eq!(
            text(&Item::Route(route.clone())),
            "10.244.1.0/26 via 10.0.0.2 dev eth0 proto bird"
        );
        route.kind = "blackhole".to_owned();
        (route.device, route.gateway) = (None, None);
        route.table = "100".to_owned();
        assert_eq!(
            text(&Item::Route(route)),
            "blackhole 10.244.1.0/26 table 100 proto bird"
        );
    }
}
