//! Snapshot files: the database of a member, followed by its SHA-256.

mod bolt;
mod pages;
mod position;

use std::io::{Error, ErrorKind, Read, Result, Seek};

use ring::digest::{Context, SHA256, SHA256_OUTPUT_LEN};
use serde::Deserialize;

use self::bolt::Database;
pub use self::{pages::check_pages, position::Position};
use crate::{Member, StoredMember};

/// Checks the SHA-256 at the end of a stream of unknown length.
pub struct Checksum {
    context: Context,
    /// The last bytes, which can be the checksum.
    tail: Vec<u8>,
    size: u64,
}

impl Default for Checksum {
    fn default() -> Self {
        Self {
            context: Context::new(&SHA256),
            tail: Vec::new(),
            size: 0,
        }
    }
}

impl Checksum {
    /// Adds the next bytes.
    pub fn update(&mut self, bytes: &[u8]) {
        self.size += bytes.len() as u64;
        self.tail.extend_from_slice(bytes);
        let data = self.tail.len().saturating_sub(SHA256_OUTPUT_LEN);
        self.context.update(&self.tail[..data]);
        self.tail.drain(..data);
    }

    /// The number of bytes so far.
    pub fn size(&self) -> u64 {
        self.size
    }

    /// The checksum of the database, in hexadecimal digits.
    ///
    /// # Errors
    /// It is missing or wrong.
    pub fn finish(self) -> Result<String> {
        // The size of a database is a multiple of that of a disk sector.
        if self.size % 512 != SHA256_OUTPUT_LEN as u64 {
            return Err(invalid(
                "it has no checksum: it is incomplete, or a copy of the file member/snap/db",
            ));
        }
        if self.context.finish().as_ref() != self.tail {
            return Err(invalid("its checksum is wrong"));
        }
        Ok(self.tail.iter().map(|byte| format!("{byte:02x}")).collect())
    }
}

/// What a snapshot contains.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Contents {
    /// The revision of its data.
    pub revision: i64,
    /// The member list at that time.
    pub members: Vec<Member>,
}

/// The members as raft counts them, since etcd 3.5. Releases 3.5.1 to 3.5.19 record a promotion only here: the entry of
/// the member stays that of a learner, also after an upgrade.
#[derive(Deserialize)]
struct ConfState {
    #[serde(default)]
    voters: Vec<u64>,
}

impl Contents {
    /// Reads a few pages of a database.
    ///
    /// # Errors
    /// It cannot be read, or is not a database of etcd.
    pub fn read(file: impl Read + Seek) -> Result<Self> {
        let mut database = Database::open(file)?;
        let revision = |bytes: &[u8]| bytes.first_chunk().map(|main| i64::from_be_bytes(*main));
        let written = database.last(b"key", 1)?.first().and_then(|(key, _)| revision(key));
        // A compaction also deletes the latest revision if that is a deletion.
        let meta = database.last(b"meta", 64)?;
        let compacted = meta
            .iter()
            .find(|(key, _)| key == b"finishedCompactRev")
            .and_then(|(_, value)| revision(value));
        let members = database.last(b"members", 64)?.into_iter();
        let voters: Vec<u64> = match meta.iter().find(|(key, _)| key == b"confState") {
            Some((_, value)) => serde_json::from_slice::<ConfState>(value)?.voters,
            None => Vec::new(),
        };
        let members = members.map(|(_, value)| {
            let mut member: Member = serde_json::from_slice::<StoredMember>(&value)?.into();
            member.is_learner &= !voters.contains(&member.id.0);
            Ok(member)
        });
        Ok(Self {
            revision: written.max(compacted).unwrap_or(1),
            members: members.collect::<Result<_>>()?,
        })
    }
}

fn invalid(why: &str) -> Error {
    Error::new(ErrorKind::InvalidData, why)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_does_not_depend_on_the_parts() {
        let mut file = vec![7; 1024];
        file.extend(ring::digest::digest(&SHA256, &file).as_ref());
        let is_valid = |file: &[u8], size: usize| {
            let mut checksum = Checksum::default();
            file.chunks(size).for_each(|part| checksum.update(part));
            checksum.finish().is_ok()
        };
        for size in [1, 31, 32, 33, 1024, 2000] {
            assert!(is_valid(&file, size));
            assert!(!is_valid(&file[512..], size) && !is_valid(&file[..1024], size));
        }
    }
}
