//! Reads small parts of a bbolt file of a little-endian machine. Source: `internal/common` of go.etcd.io/bbolt.

use std::io::{Error, Read, Result, Seek, SeekFrom};

use super::invalid;

const MAGIC: u64 = 0xED0C_DAED;
/// The size of the header of a page, of an element, and of a bucket.
pub const HEADER: u64 = 16;
pub(crate) const BRANCH: u64 = 1;
pub(crate) const LEAF: u64 = 2;
/// A damaged file can have a cycle, or any length of a value.
const MOST_PAGES: usize = 256;
const LONGEST: u64 = 64 << 10;

pub struct Database<F> {
    pub file: F,
    pub page_size: u64,
    /// The position of the page that lists the buckets.
    pub root: u64,
}

/// Positions and lengths in the file.
struct Entry {
    key: (u64, u64),
    value: (u64, u64),
}

impl<F: Read + Seek> Database<F> {
    pub fn open(file: F) -> Result<Self> {
        let mut database = Self {
            file,
            page_size: 0,
            root: 0,
        };
        if database.number(HEADER, 4).ok() != Some(MAGIC) {
            return Err(invalid("it is not a database of etcd"));
        }
        database.page_size = database.number(HEADER + 8, 4)?;
        // Of the two meta pages, the one with the later transaction counts.
        let (first, second) = (HEADER, database.page_size + HEADER);
        let is_first = database.number(first + 48, 8)? >= database.number(second + 48, 8)?;
        database.root = database.page_at(16 + if is_first { first } else { second })?;
        Ok(database)
    }

    /// The last keys of a bucket with their values. Long ones are cut.
    pub fn last(&mut self, bucket: &[u8], most: usize) -> Result<Vec<(Vec<u8>, Vec<u8>)>> {
        for entry in self.entries(self.root, 64)? {
            if self.bytes(entry.key)? == bucket {
                let page = match self.page_at(entry.value.0)? {
                    // A small bucket contains its only page.
                    0 => entry.value.0 + HEADER,
                    page => page,
                };
                let entries = self.entries(page, most)?.into_iter();
                return entries
                    .map(|entry| Ok((self.bytes(entry.key)?, self.bytes(entry.value)?)))
                    .collect();
            }
        }
        Err(damaged())
    }

    fn entries(&mut self, root: u64, most: usize) -> Result<Vec<Entry>> {
        let (mut pages, mut found) = (vec![root], Vec::new());
        for _ in 0..MOST_PAGES {
            let Some(page) = pages.pop().filter(|_| found.len() < most) else {
                return Ok(found);
            };
            let elements = (1..=self.number(page + 10, 2)?).map(|number| page + number * HEADER);
            match self.number(page + 8, 2)? {
                BRANCH => {
                    for element in elements.rev().take(most).collect::<Vec<u64>>().into_iter().rev() {
                        pages.push(self.page_at(element + 8)?);
                    }
                }
                LEAF => {
                    for element in elements.rev().take(most - found.len()) {
                        let key = (element + self.number(element + 4, 4)?, self.number(element + 8, 4)?);
                        let value = (key.0 + key.1, self.number(element + 12, 4)?);
                        found.push(Entry { key, value });
                    }
                }
                _ => break,
            }
        }
        Err(damaged())
    }

    /// The position of the page whose number is at this position.
    fn page_at(&mut self, position: u64) -> Result<u64> {
        let page = self.number(position, 8)?.checked_mul(self.page_size);
        page.filter(|page| *page < 1 << 60).ok_or_else(damaged)
    }

    fn number(&mut self, position: u64, length: u64) -> Result<u64> {
        Ok(self
            .bytes((position, length))?
            .iter()
            .rfold(0, |number, byte| number << 8 | u64::from(*byte)))
    }

    fn bytes(&mut self, (position, length): (u64, u64)) -> Result<Vec<u8>> {
        let mut bytes = vec![0; length.min(LONGEST) as usize];
        self.file.seek(SeekFrom::Start(position))?;
        self.file.read_exact(&mut bytes).map_err(|_| damaged())?;
        Ok(bytes)
    }
}

pub fn damaged() -> Error {
    invalid("its database is damaged or incomplete")
}
