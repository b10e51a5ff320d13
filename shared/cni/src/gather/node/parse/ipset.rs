//! The output of `ipset`.

use crate::facts::IpSet;

/// Sets, from `ipset list -t`.
pub fn sets(text: &[u8]) -> Result<Vec<IpSet>, String> {
    let text = String::from_utf8_lossy(text);
    let sets = text.split("\n\n").filter(|set| !set.trim().is_empty());
    sets.map(set).collect()
}

fn set(text: &str) -> Result<IpSet, String> {
    let value = |name: &str| {
        text.lines()
            .find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
    };
    let number = |name: &str| value(name)?.parse::<u64>().ok();
    let (Some(name), Some(kind), Some(references)) = (value("Name"), value("Type"), number("References")) else {
        let line = text.lines().find(|line| !line.is_empty());
        return Err(format!("the output is incomplete after: {}", line.unwrap_or_default()));
    };
    Ok(IpSet {
        name: name.to_owned(),
        kind: kind.to_owned(),
        references,
        // Old releases do not print it.
        entries: number("Number of entries").unwrap_or_default(),
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const SETS: &str = "Name: cali40all
Type: hash:net
Revision: 7
Header: family inet hashsize 1024 maxelem 65536 bucketsize 12 initval 0x614e2c26
Size in memory: 256
References: 2
Number of entries: 1

Name: we ird
Type: hash:ip
Revision: 6
Header: family inet hashsize 1024 maxelem 65536 bucketsize 12 initval 0x2023bb67
Size in memory: 216
References: 0
Number of entries: 0

Name: l
Type: list:set
Revision: 3
Header: size 8
Size in memory: 128
References: 0
Number of entries: 1
";

    #[test]
    fn names_kinds_and_numbers() {
        let found = sets(SETS.as_bytes()).unwrap();
        let found = found
            .iter()
            .map(|set| (set.name.as_str(), set.kind.as_str(), set.references, set.entries));
        let expected = [
            ("cali40all", "hash:net", 2, 1),
            ("we ird", "hash:ip", 0, 0),
            ("l", "list:set", 0, 1),
        ];
        assert_eq!(found.collect::<Vec<_>>(), expected);
        assert_eq!(sets(b""), Ok(Vec::new()));
    }

    #[test]
    fn a_set_without_its_end_is_an_error() {
        let cut = SETS.rfind("References").unwrap();
        assert_eq!(
            sets(&SETS.as_bytes()[..cut]),
            Err("the output is incomplete after: Name: l".to_owned())
        );
    }

    proptest::proptest! {
        #[test]
        fn no_bytes_stop_the_reader(bytes in proptest::collection::vec(0u8.., 0..200)) {
            let _ = sets(&bytes);
            let _ = sets(&[SETS.as_bytes(), &bytes].concat());
        }
    }
}
