//! Reads the end of a member's data from its file, also while etcd does not run. Only a few blocks leave the node.

use std::{
    collections::BTreeMap,
    io::{self, Read, Seek, SeekFrom},
    time::Duration,
};

use upkeep::ssh::{Host, Script};

use crate::{
    facts::Database,
    snapshot::{Contents, Position},
};

const READ_BLOCK: Script =
    Script::new(r#"IFS= read -r path; read -r size number; dd if="$path" bs="$size" skip="$number" count=1"#).reading();
const BLOCK: u64 = 256 << 10;
const MOST_BLOCKS: usize = 64;
const LIMIT: Duration = Duration::from_secs(30);

/// The blocks of a file that have arrived. A read of another one fails, and notes its number.
#[derive(Default)]
struct Blocks {
    known: BTreeMap<u64, Vec<u8>>,
    wanted: Option<u64>,
    position: u64,
}

impl Read for Blocks {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(block) = self.known.get(&(self.position / BLOCK)) else {
            self.wanted = Some(self.position / BLOCK);
            return Err(io::ErrorKind::WouldBlock.into());
        };
        let length: usize = block
            .get((self.position % BLOCK) as usize..)
            .unwrap_or_default()
            .read(buffer)?;
        self.position += length as u64;
        Ok(length)
    }
}

impl Seek for Blocks {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let SeekFrom::Start(position) = to else {
            return Err(io::ErrorKind::Unsupported.into());
        };
        self.position = position;
        Ok(position)
    }
}

/// The error says why the file cannot be read.
pub async fn read(host: &Host, path: &str) -> Result<Database, String> {
    let mut blocks = Blocks::default();
    loop {
        let parsed: io::Result<Database> = parse(&mut blocks);
        let Some(number) = blocks.wanted.take().filter(|_| blocks.known.len() < MOST_BLOCKS) else {
            return parsed.map_err(|error| error.to_string());
        };
        let block = host
            .succeed(READ_BLOCK, format!("{path}\n{BLOCK} {number}\n").as_bytes(), LIMIT)
            .await;
        blocks.known.insert(number, block.map_err(|error| error.to_string())?);
    }
}

fn parse(blocks: &mut Blocks) -> io::Result<Database> {
    Ok(Database {
        unchecked: None,
        contents: Contents::read(&mut *blocks)?,
        position: Position::read(blocks)?,
    })
}
