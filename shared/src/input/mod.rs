//! Reads the files that users name: kubeconfigs, certificates, plans, knowledge and catalogues.

mod fault;
mod parse;
#[cfg(test)]
mod tests;

use std::{
    collections::BTreeMap,
    fs::File,
    io::{self, Read as _},
    path::{Path, PathBuf},
    sync::{Mutex, PoisonError},
};

use encoding_rs::UTF_8;

pub use self::parse::{documents, first_document, json, typed};
use crate::{Error, Exit, Result};

/// The size limit of a file, in MiB.
pub(crate) const MAX_MIB: u64 = 16;
/// The same for a backup: indentation can make an object of etcd a hundred times larger.
const MAX_BACKUP_MIB: u64 = 256;
/// How deep lists and mappings can be nested.
pub(crate) const MAX_DEPTH: usize = 64;
/// How many keys and values a YAML file can have, with those that its aliases repeat.
pub(crate) const MAX_VALUES: usize = 500_000;

/// A pipe has its content only once. A second read would find an empty kubeconfig, and choose another cluster.
static PIPES: Mutex<BTreeMap<PathBuf, Vec<u8>>> = Mutex::new(BTreeMap::new());

/// The content of a file or a pipe. A byte order mark is removed, and UTF-16 is converted to UTF-8.
///
/// # Errors
/// The file is unreadable, or larger than [`MAX_MIB`].
pub fn bytes(path: &Path) -> io::Result<Vec<u8>> {
    Ok(UTF_8.decode(&raw(path)?).0.as_bytes().to_vec())
}

fn raw(path: &Path) -> io::Result<Vec<u8>> {
    if !is_pipe(path) {
        return content(File::open(path)?, MAX_MIB);
    }
    let mut pipes = PIPES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = pipes.get(path) {
        return Ok(known.clone());
    }
    let read = content(File::open(path)?, MAX_MIB)?;
    pipes.insert(path.to_owned(), read.clone());
    Ok(read)
}

/// As [`bytes()`], for text.
///
/// # Errors
/// Also if it is neither UTF-8 nor UTF-16.
pub fn text(path: &Path) -> io::Result<String> {
    as_text(&raw(path)?)
}

/// As [`text`], for the value of a flag. `exit` is the exit code of the error.
///
/// # Errors
/// `cannot read FILE`, with the cause.
pub fn read(path: &Path, exit: Exit) -> Result<String> {
    text(path).map_err(|error| Error::new(exit, format!("cannot read {}", path.display())).caused_by(reason(&error)))
}

/// As [`text`], for a backup whose owner the caller has checked.
pub(crate) fn backup(file: File) -> io::Result<String> {
    as_text(&content(file, MAX_BACKUP_MIB)?)
}

/// Whether another program cannot read the same content from this path.
pub fn is_pipe(path: &Path) -> bool {
    let is_descriptor = ["/dev/stdin", "/dev/fd", "/proc/self/fd"]
        .iter()
        .any(|own| path.starts_with(own));
    is_descriptor || is_fifo(path)
}

#[cfg(unix)]
fn is_fifo(path: &Path) -> bool {
    use std::os::unix::fs::FileTypeExt as _;
    path.metadata().is_ok_and(|file| file.file_type().is_fifo())
}

#[cfg(not(unix))]
fn is_fifo(_: &Path) -> bool {
    false
}

/// The error text of the operating system, without Rust's error number: `no such file or directory`.
pub fn reason(error: &io::Error) -> String {
    let text = error.to_string();
    let mut letters = text.split(" (os error").next().unwrap_or(&text).chars();
    let first = letters.next().into_iter().flat_map(char::to_lowercase);
    first.chain(letters).collect()
}

fn content(file: File, max_mib: u64) -> io::Result<Vec<u8>> {
    let limit: u64 = max_mib << 20;
    let mut read: Vec<u8> = Vec::new();
    // Pipes and devices have no size.
    if file.metadata()?.len() > limit || file.take(limit + 1).read_to_end(&mut read)? as u64 > limit {
        return Err(io::Error::other(format!("it is larger than {max_mib} MiB")));
    }
    Ok(read)
}

fn as_text(bytes: &[u8]) -> io::Result<String> {
    match UTF_8.decode(bytes) {
        (text, _, false) => Ok(text.into_owned()),
        (_, _, true) => Err(io::Error::other(
            "it is not a text file in UTF-8 or UTF-16; save it as UTF-8",
        )),
    }
}
