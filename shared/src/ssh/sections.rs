//! The parts of a script's output.
//!
//! Each part is `KIND LENGTH NAME`, a line break, so many bytes, and another line break. The function `section` of
//! [`prelude!`](crate::prelude) prints one.

/// The beginning of a script, for `concat!`. A login without a terminal can lack the folders of root in `PATH`.
#[macro_export]
macro_rules! prelude {
    () => {
        r#"PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin:/var/lib/rancher/rke2/bin
PATH=$PATH:/var/lib/rancher/k3s/data/current/bin:/var/lib/rancher/k3s/data/current/bin/aux:/run/current-system/sw/bin

newline='
'

# section KIND NAME TEXT. A name with a line break could forge other sections.
section() {
	case $2 in *"$newline"*) return ;; esac
	printf '%s %s %s\n%s\n' "$1" "${#3}" "$2" "$3"
}
"#
    };
}

/// A part of the output.
#[derive(Debug, PartialEq, Eq)]
pub struct Section<'a> {
    /// `file`, `folder`.
    pub kind: String,
    /// What it is about, such as a path.
    pub name: String,
    /// Its content.
    pub content: &'a [u8],
}

/// All complete sections.
pub fn sections(mut output: &[u8]) -> Vec<Section<'_>> {
    let mut found = Vec::new();
    while let Some((section, rest)) = first(output) {
        found.push(section);
        output = rest;
    }
    found
}

fn first(output: &[u8]) -> Option<(Section<'_>, &[u8])> {
    let end = output.iter().position(|byte| *byte == b'\n')?;
    let header = String::from_utf8_lossy(&output[..end]);
    let mut words = header.splitn(3, ' ');
    let (kind, length, name) = (words.next()?, words.next()?, words.next()?);
    let (content, rest) = output[end + 1..].split_at_checked(length.parse().ok()?)?;
    let section = Section {
        kind: kind.to_owned(),
        name: name.to_owned(),
        content,
    };
    Some((section, rest.strip_prefix(b"\n")?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sections_have_any_content() {
        let output = b"user 1 \n0\nfile 9 0 17 /a b/c\nx 3 \n\nyz\n\nfolder 0 /d\n\n";
        let found = sections(output);
        let found: Vec<(&str, &str, &[u8])> = found
            .iter()
            .map(|section| (section.kind.as_str(), section.name.as_str(), section.content))
            .collect();
        let wanted: [(&str, &str, &[u8]); 3] = [
            ("user", "", b"0"),
            ("file", "0 17 /a b/c", b"x 3 \n\nyz\n"),
            ("folder", "/d", b""),
        ];
        assert_eq!(found, wanted);
        for bad in [&b""[..], b"user\n", b"user 5 \n0\n", b"user x \n0\n", b"user 1 \n0"] {
            assert_eq!(sections(bad), [], "{bad:?}");
        }
    }
}
