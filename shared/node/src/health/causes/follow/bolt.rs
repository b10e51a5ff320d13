//! Checks the pages that bbolt reads first. Source: `internal/common` of go.etcd.io/bbolt, on a little-endian machine.

use crate::health::Reading;

const MAGIC: u64 = 0xED0C_DAED;
const USUAL_PAGE: u64 = 4096;
const NO_FREELIST: u64 = u64::MAX;
/// The flags of a branch, a leaf and a list of free pages.
const TREE: [u64; 2] = [1, 2];
const FREELIST: [u64; 1] = [16];

/// The beginning of a page.
struct Head(Vec<u8>);

impl Head {
    fn read(node: &Reading, path: &str, offset: u64) -> Option<Self> {
        let words = node.ask("bytes", &format!("{offset} {path}"))?.split_whitespace();
        let bytes: Vec<u8> = words.filter_map(|word| u8::from_str_radix(word, 16).ok()).collect();
        (bytes.len() == 80).then_some(Self(bytes))
    }

    fn number(&self, start: usize, length: usize) -> u64 {
        let bytes = self.0[start..start + length].iter();
        bytes.rfold(0, |number, byte| number << 8 | u64::from(*byte))
    }

    /// Its checksum is FNV-1a.
    fn is_meta(&self) -> bool {
        let hash = |hash: u64, byte: &u8| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3);
        self.number(16, 4) == MAGIC && self.0[16..72].iter().fold(0xcbf2_9ce4_8422_2325, hash) == self.number(72, 8)
    }
}

/// It follows the path. While the program runs, only the meta pages stay in their places.
pub fn defect(node: &Reading, path: &str, is_in_use: bool) -> Option<&'static str> {
    // bbolt fills an empty file.
    let size: u64 = node.size(path).filter(|size| *size > 0)?;
    if size < 2 * USUAL_PAGE {
        return Some("is cut off");
    }
    let first: Head = Head::read(node, path, 0)?;
    let page: u64 = if first.is_meta() {
        first.number(24, 4)
    } else {
        USUAL_PAGE
    };
    let metas = [first, Head::read(node, path, page)?].into_iter().filter(Head::is_meta);
    let Some(meta) = metas.max_by_key(|meta| meta.number(64, 8)) else {
        return Some("has no valid first pages");
    };
    if is_in_use {
        return None;
    }
    if meta.number(56, 8).saturating_mul(page) > size {
        return Some("is cut off");
    }
    let is_wrong = |id: u64, flags: &[u64]| {
        Head::read(node, path, id.saturating_mul(page))
            .is_some_and(|head| head.number(0, 8) != id || !flags.contains(&head.number(8, 2)))
    };
    let (root, freelist): (u64, u64) = (meta.number(32, 8), meta.number(48, 8));
    (is_wrong(root, &TREE) || (freelist != NO_FREELIST && is_wrong(freelist, &FREELIST)))
        .then_some("has a damaged page")
}
