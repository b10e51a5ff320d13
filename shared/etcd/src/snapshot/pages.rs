//! Checks each page that the buckets of a bbolt file use, as `bbolt check` does.

use std::{
    collections::BTreeSet,
    io::{Read, Result, Seek, SeekFrom},
};

use super::{
    bolt::{BRANCH, Database, HEADER, LEAF, damaged},
    invalid,
};

/// The flag of an element of a leaf whose value is a bucket.
const BUCKET: u64 = 1;
const SIZE: usize = HEADER as usize;

/// Checks that each page is where its parent says, belongs to one parent, and has its keys in order.
///
/// # Errors
/// The file cannot be read, or a page is damaged.
pub fn check_pages(file: impl Read + Seek) -> Result<()> {
    let Database {
        mut file,
        page_size,
        root,
    } = Database::open(file)?;
    if page_size < 512 {
        return Err(damaged());
    }
    let pages: u64 = file.seek(SeekFrom::End(0))? / page_size;
    let (mut open, mut seen): (Vec<u64>, BTreeSet<u64>) = (vec![root / page_size], BTreeSet::new());
    while let Some(id) = open.pop() {
        let wrong = || invalid(&format!("page {id} of its database is damaged"));
        let mut read = |count: u64| -> Result<Vec<u8>> {
            if id.saturating_add(count) > pages {
                return Err(wrong());
            }
            let mut bytes: Vec<u8> = vec![0; usize::try_from(count * page_size).map_err(|_| wrong())?];
            file.seek(SeekFrom::Start(id * page_size))?;
            file.read_exact(&mut bytes)?;
            Ok(bytes)
        };
        let mut page: Vec<u8> = read(1)?;
        let overflow: u64 = number(&page, 12, 4)
            .filter(|_| number(&page, 0, 8) == Some(id))
            .ok_or_else(wrong)?;
        if overflow > 0 {
            page = read(overflow + 1)?;
        }
        if !(id..=id + overflow).all(|used| seen.insert(used)) {
            return Err(wrong());
        }
        open.extend(children(&page).ok_or_else(wrong)?);
    }
    Ok(())
}

/// The numbers of the pages below this one. `None`: it is damaged.
fn children(page: &[u8]) -> Option<Vec<u64>> {
    let (kind, count) = (number(page, 8, 2)?, usize::try_from(number(page, 10, 2)?).ok()?);
    if kind != LEAF && (kind != BRANCH || count == 0) {
        return None;
    }
    let (mut found, mut previous): (Vec<u64>, &[u8]) = (Vec::new(), &[]);
    for index in 1..=count {
        let element: &[u8] = page.get(index * SIZE..)?;
        let length = |at: usize| usize::try_from(number(element, at, 4)?).ok();
        // A branch has the position and the length of its key first, and a leaf has them after its flags.
        let at: usize = if kind == BRANCH { 0 } else { 4 };
        let (key, rest) = element.get(length(at)?..)?.split_at_checked(length(at + 4)?)?;
        if key <= previous {
            return None;
        }
        previous = key;
        if kind == BRANCH {
            found.push(number(element, 8, 8)?);
            continue;
        }
        let value: &[u8] = rest.get(..length(12)?)?;
        if number(element, 0, 4)? & BUCKET != 0 {
            // A small bucket contains its only page, and has the number 0.
            found.extend(Some(number(value, 0, 8)?).filter(|id| *id != 0));
        }
    }
    Some(found)
}

fn number(bytes: &[u8], at: usize, length: usize) -> Option<u64> {
    let bytes: &[u8] = bytes.get(at..at + length)?;
    Some(bytes.iter().rfold(0, |number, byte| number << 8 | u64::from(*byte)))
}
