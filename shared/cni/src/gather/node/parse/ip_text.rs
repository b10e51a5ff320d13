//! The output of `ip -o`, where it prints no JSON: CentOS 7, Ubuntu 18.04, busybox. A `\` separates the lines of an entry.

use std::collections::BTreeMap;

use crate::facts::{Family, Link, Route};

const ROUTE_KINDS: [&str; 10] = [
    "unicast",
    "local",
    "broadcast",
    "anycast",
    "multicast",
    "blackhole",
    "unreachable",
    "prohibit",
    "throw",
    "nat",
];

/// The word after a name.
pub fn after<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    text.split_whitespace().skip_while(|word| *word != name).nth(1)
}

/// Links without addresses, from `ip -o link`. With `-d` they have their kind and its settings.
pub fn links(text: &str) -> Result<Vec<Link>, String> {
    text.lines()
        .map(|line| link(line).ok_or_else(|| format!("unexpected line: {line}")))
        .collect()
}

fn link(line: &str) -> Option<Link> {
    let mut parts = line.split('\\');
    let head = parts.next()?;
    let mut words = head.split_whitespace().skip(1);
    let name = words.next()?.strip_suffix(':')?;
    let (name, peer) = name.split_once('@').unwrap_or((name, "NONE"));
    let is_detailed = parts.next()?.contains(" promiscuity ");
    let details = parts.next().filter(|_| is_detailed).unwrap_or_default();
    let kind = match details.split_whitespace().next() {
        Some("alias" | "altname" | "vf") => "",
        Some(kind) if !kind.ends_with("_slave") => kind,
        // `kinds` corrects the other links that have a parent, as far as sysfs names them.
        _ if !is_detailed && peer != "NONE" => "veth",
        _ => "",
    };
    let settings = [("id", "id"), ("dstport", "port"), ("local", "local"), ("dev", "link")].into_iter();
    Some(Link {
        name: name.to_owned(),
        kind: kind.to_owned(),
        master: after(head, "master").map(str::to_owned),
        is_up: words
            .next()?
            .trim_matches(['<', '>'])
            .split(',')
            .any(|flag| flag == "UP"),
        // busybox does not show the namespace of the other end.
        leads_to_pod: kind == "veth" && (line.contains(" link-netnsid ") || !is_detailed),
        mtu: after(head, "mtu")?.parse().ok()?,
        addresses: Vec::new(),
        settings: settings
            .filter_map(|(word, key)| Some((key.to_owned(), after(details, word)?.to_owned())))
            .collect(),
    })
}

/// Adds the kinds that sysfs shows, from lines such as `/sys/class/net/cni0/uevent:DEVTYPE=bridge`.
pub fn kinds(links: &mut [Link], text: &str) {
    let known = text.lines().filter_map(|line| {
        let (name, fact) = line.strip_prefix("/sys/class/net/")?.split_once('/')?;
        // The numbers are ARPHRD_* of the kernel.
        let kind = match fact.split_once(':')? {
            ("type", "768") => "ipip",
            ("type", "769") => "ip6tnl",
            ("type", "776") => "sit",
            ("tun_flags", _) => "tun",
            (_, value) => value
                .strip_prefix("DEVTYPE=")
                .filter(|kind| !["wlan", "wwan"].contains(kind))?,
        };
        Some((name, kind))
    });
    let known: BTreeMap<&str, &str> = known.collect();
    for link in links {
        if let Some(kind) = known.get(link.name.as_str()) {
            (link.kind, link.leads_to_pod) = ((*kind).to_owned(), false);
        }
    }
}

/// Adds the addresses of `ip -o addr`.
pub fn addresses(links: &mut [Link], text: &str) {
    let mut links: BTreeMap<String, &mut Link> = links.iter_mut().map(|link| (link.name.clone(), link)).collect();
    for line in text.lines() {
        let words: Vec<&str> = line.split_whitespace().collect();
        if let [_, name, "inet" | "inet6", address, ..] = words[..]
            && let Some(link) = links.get_mut(name)
        {
            link.addresses
                .push(match after(line, "peer").and_then(|peer| peer.split_once('/')) {
                    Some((_, length)) => format!("{address}/{length}"),
                    None => address.to_owned(),
                });
        }
    }
}

/// Routes, from `ip -o route show table all`. `protocol` is that of routes that name none.
pub fn routes(family: Family, text: &str, protocol: &str) -> Result<Vec<Route>, String> {
    text.lines()
        .map(|line| route(family, line, protocol).ok_or_else(|| format!("unexpected line: {line}")))
        .collect()
}

fn route(family: Family, line: &str, protocol: &str) -> Option<Route> {
    let (head, hops) = line.split_once('\\').unwrap_or((line, ""));
    let mut words = head.split_whitespace().peekable();
    let kind = words.next_if(|word| ROUTE_KINDS.contains(word)).unwrap_or("unicast");
    let destination = words
        .next()
        .filter(|word| *word == "default" || word.contains(['.', ':']))?;
    let value = |name: &str| after(head, name).map(str::to_owned);
    let hops: Vec<&str> = hops
        .split_whitespace()
        .filter(|word| !["\\", "linkdown", "dead"].contains(word))
        .collect();
    let rest = [
        ("from", value("from")),
        ("tos", value("tos")),
        ("scope", value("scope")),
        ("prefsrc", value("src")),
        ("metric", value("metric")),
        ("pref", value("pref")),
        ("metrics", value("mtu").map(|mtu| format!("{{\"mtu\":{mtu}}}"))),
        ("flags", words.find(|word| *word == "onlink").map(str::to_owned)),
        ("nexthops", (hops.first() == Some(&"nexthop")).then(|| hops.join(" "))),
    ];
    Some(Route {
        is_v6: family == Family::V6,
        kind: kind.to_owned(),
        destination: destination.to_owned(),
        device: value("dev"),
        gateway: value("inet6").or_else(|| value("via")),
        protocol: value("proto").unwrap_or_else(|| protocol.to_owned()),
        table: value("table").unwrap_or_else(|| "main".to_owned()),
        rest: rest
            .into_iter()
            .filter_map(|(name, value)| Some((name.to_owned(), value?)))
            .collect(),
    })
}
