//! The output of `nft`.

use crate::facts::NftTable;

/// The tables of iptables-nft, in the families `ip` and `ip6`.
const TABLES: [&str; 5] = ["filter", "nat", "mangle", "raw", "security"];

/// The chains of iptables-nft that the kernel calls.
const HOOKS: [&str; 5] = ["PREROUTING", "INPUT", "FORWARD", "OUTPUT", "POSTROUTING"];

struct Table<'a> {
    family: &'a str,
    name: &'a str,
    chains: Vec<Chain<'a>>,
}

struct Chain<'a> {
    name: &'a str,
    /// Whether the kernel calls it.
    has_hook: bool,
}

/// Tables that iptables does not use, sorted. `text` is the output of `nft list chains`. As JSON, it would lack tables
/// without chains, and for `nft list tables`, nft reads all rules: that takes seconds if a node has 50,000.
pub fn tables(text: &[u8]) -> Result<Vec<NftTable>, String> {
    let text = String::from_utf8_lossy(text);
    let tables = parse(&text)?.into_iter().filter(|table| !is_of_iptables(table));
    let tables = tables.map(|table| NftTable {
        family: table.family.to_owned(),
        name: table.name.to_owned(),
        chains: table.chains.iter().map(|chain| chain.name.to_owned()).collect(),
    });
    let mut tables: Vec<NftTable> = tables.collect();
    tables.sort();
    Ok(tables)
}

fn parse(text: &str) -> Result<Vec<Table<'_>>, String> {
    let mut tables: Vec<Table<'_>> = Vec::new();
    let mut is_complete = true;
    let mut is_comment = false;
    for line in text.lines() {
        let inner = line.trim_start();
        if is_comment {
            // It can have several lines that look like others, but no quote.
            is_comment = !line.ends_with('"');
        } else if let Some(comment) = inner.strip_prefix("comment \"") {
            is_comment = !comment.ends_with('"');
        } else if line == "}" {
            is_complete = true;
        } else if let Some((family, name)) = declared(line, "table ").and_then(|table| table.split_once(' ')) {
            is_complete = false;
            tables.push(Table {
                family,
                name,
                chains: Vec::new(),
            });
        } else if !line.is_empty() && !line.starts_with('\t') {
            return Err(format!("cannot read this line: {line}"));
        } else if let Some(table) = tables.last_mut() {
            if let Some(name) = declared(line, "\tchain ") {
                table.chains.push(Chain { name, has_hook: false });
            } else if let Some(chain) = table.chains.last_mut() {
                chain.has_hook |= inner.starts_with("type ");
            }
        }
    }
    match is_complete {
        true => Ok(tables),
        false => Err("the output is incomplete".to_owned()),
    }
}

/// What a line declares: `inet calico` for `table inet calico {`. Names can contain quotes and braces, but no spaces.
fn declared<'a>(line: &'a str, kind: &str) -> Option<&'a str> {
    let (name, _) = line.strip_prefix(kind)?.split_once(" {")?;
    Some(name)
}

/// An administrator can also call a table `filter`. Then the kernel calls only other chains there, such as `input`.
fn is_of_iptables(table: &Table<'_>) -> bool {
    let mut called = table.chains.iter().filter(|chain| chain.has_hook).peekable();
    matches!(table.family, "ip" | "ip6")
        && TABLES.contains(&table.name)
        && (called.peek().is_none() || called.any(|chain| HOOKS.contains(&chain.name)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Printed by nft 1.0.6. iptables has created the tables `filter` and `raw`.
    const CHAINS: &str = "\
table inet calico {
	chain c {
		comment \"it's {brace}
	}
}
table ip cilium {
	chain no {\"
		type filter hook input priority filter; policy drop;
	}
	chain d_/.x {
	}
	chain last {
		comment \"
\"
	}
}
table netdev n {
	chain i {
		type filter hook ingress devices = { eth0, lo } priority filter; policy accept;
	}
}
table ip6 empty {
}
table arp filter {
	chain x {
	}
}
table ip nat {
	chain postrouting {
		type nat hook postrouting priority srcnat; policy accept;
	}
}
table ip filter {
	chain a{\"b {
	}
	chain } {
	}
	chain \" {
	}
}
table ip raw {
	chain PREROUTING {
		type filter hook prerouting priority raw; policy accept;
	}
	chain prerouting {
		type filter hook prerouting priority filter + 5; policy accept;
	}
}
";

    fn table(family: &str, name: &str, chains: &[&str]) -> NftTable {
        NftTable {
            family: family.to_owned(),
            name: name.to_owned(),
            chains: chains.iter().map(|&chain| chain.to_owned()).collect(),
        }
    }

    #[test]
    fn tables_of_iptables_are_left_out() {
        let wanted = [
            table("arp", "filter", &["x"]),
            table("inet", "calico", &["c", "d_/.x", "last"]),
            // Of an administrator.
            table("ip", "nat", &["postrouting"]),
            table("ip6", "empty", &[]),
            table("netdev", "n", &["i"]),
        ];
        assert_eq!(tables(CHAINS.as_bytes()).unwrap(), wanted);
        assert_eq!(tables(b""), Ok(Vec::new()));
    }

    #[test]
    fn names_can_have_quotes_and_braces() {
        let text = "table ip x{\"y {\n\tchain { {\n\t}\n\tchain \" {\n\t}\n\tchain comment {\n\t}\n}";
        let wanted = table("ip", "x{\"y", &["{", "\"", "comment"]);
        assert_eq!(tables(text.as_bytes()), Ok(vec![wanted]));
    }

    /// nft prints them only in other lists, so far.
    #[test]
    fn tables_can_have_flags_and_a_comment() {
        let text =
            "table ip x { # progname y\n\tflags dormant,owner\n\tcomment \"a\n}\ntable ip z {\"\n\n\tchain c {\n\t}\n}";
        assert_eq!(tables(text.as_bytes()), Ok(vec![table("ip", "x", &["c"])]));
    }

    #[test]
    fn damaged_output_is_an_error() {
        let text = "table ip6 x {\n\tchain c {\n\t\tcomment \"a\nb\"\n\t}\n}";
        assert!(tables(text.as_bytes()).is_ok());
        for end in 1..text.len() {
            assert!(tables(&text.as_bytes()[..end]).is_err(), "{end}");
        }
        assert!(tables(b"table ip6 x { chain c { } }").is_err());
        assert!(tables(b"{\"nftables\": []}").is_err());
    }

    proptest::proptest! {
        #[test]
        fn no_bytes_stop_the_reader(bytes in proptest::collection::vec(0u8.., 0..200)) {
            let _ = tables(&bytes);
        }
    }
}
