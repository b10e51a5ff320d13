#![allow(clippy::unwrap_used)]

use serde::Deserialize;
use serde_json::json;

use super::*;

#[derive(Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
struct Item {
    name: String,
    port: Option<u16>,
}

fn saved(content: &[u8]) -> io::Result<String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, content).unwrap();
    text(file.path())
}

#[test]
fn editors_may_choose_the_encoding() {
    let marked = "\u{feff}name: 节点\r\n";
    let utf16 = |unit: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(unit).collect::<Vec<u8>>();
    for content in [marked.into(), utf16(u16::to_le_bytes), utf16(u16::to_be_bytes)] {
        assert_eq!(saved(&content).unwrap(), "name: 节点\r\n");
    }
    for content in [&b"\xff\xfea"[..], b"gr\xf6\xdfe"] {
        assert_eq!(
            saved(content).unwrap_err().to_string(),
            "it is not a text file in UTF-8 or UTF-16; save it as UTF-8"
        );
    }
}

#[test]
fn a_huge_file_is_refused() {
    let file = tempfile::NamedTempFile::new().unwrap();
    file.as_file().set_len(2 << 30).unwrap();
    assert_eq!(reason(&text(file.path()).unwrap_err()), "it is larger than 16 MiB");
}

#[cfg(unix)]
#[test]
fn a_pipe_has_the_same_content_each_time() {
    use std::{io::Write as _, os::fd::AsRawFd as _};
    let (reader, mut writer) = io::pipe().unwrap();
    writer.write_all(b"once").unwrap();
    drop(writer);
    let path = PathBuf::from(format!("/dev/fd/{}", reader.as_raw_fd()));
    assert_eq!([text(&path).unwrap(), text(&path).unwrap()], ["once", "once"]);
}

#[test]
fn empty_documents_do_not_count() {
    assert_eq!(documents::<Item>("---\nname: a\n---\n# end\n").unwrap().len(), 1);
    assert_eq!(json("{\n\t\"a\": 1\n}\n---\n"), Ok(json!({"a": 1})));
    assert_eq!(json(""), Err("it is empty".to_owned()));
}

#[test]
fn errors_name_the_place_but_no_value() {
    for text in [
        "name: s3cret",
        "- s3cret",
        "- name: [s3cret]",
        "- name:",
        "- {name: a, port: s3cret}",
        "- {name: a, name: s3cret}",
    ] {
        let error = documents::<Vec<Item>>(text).unwrap_err();
        assert!(
            error.starts_with("line 1, column ") && !error.contains("s3cret"),
            "{text}: {error}"
        );
    }
    let error = typed::<Vec<Item>>(json!(["s3cret"])).unwrap_err();
    assert_eq!(error, "[0]: expected keys with values");
}

#[test]
fn depth_and_aliases_have_limits() {
    for levels in [MAX_DEPTH + 1, 100_000] {
        let error = first_document(&("[".repeat(levels) + &"]".repeat(levels))).unwrap_err();
        assert!(error.ends_with("it is nested more than 64 levels deep"), "{error}");
    }
    let level = |n: usize| format!("a{n}: &a{n} [{}]\n", format!("*a{}, ", n - 1).repeat(10));
    let text: String = (1..10).map(level).collect();
    let error = first_document(&format!("a0: &a0 x\n{text}")).unwrap_err();
    assert!(error.contains("the limit is 500000 keys and values"), "{error}");
}
