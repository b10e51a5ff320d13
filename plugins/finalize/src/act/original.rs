//! An object before a change. It is kept as text, because its parsed form can be a hundred times as large.

use serde_json::Value;
use tokio::sync::{Semaphore, SemaphorePermit};
use upkeep::{Error, Result, backup::Backup, client::Shallow};

/// So many bytes of text are parsed at the same time. The API server stores objects of up to 1.5 MiB.
const PARSED_AT_ONCE: u32 = 2 << 20;

static PARSING: Semaphore = Semaphore::const_new(PARSED_AT_ONCE as usize);

/// The response of the API server.
pub struct Original(pub(super) String);

pub(super) struct Parsed<'a> {
    /// Without what nests too deep.
    pub object: Value,
    /// The whole text, if something is left out.
    text: Option<&'a str>,
    _share: Option<SemaphorePermit<'static>>,
}

impl Original {
    /// Waits until other changes no longer hold large objects.
    pub(super) async fn parse(&self) -> Result<Parsed<'_>> {
        let size: u32 = u32::try_from(self.0.len()).unwrap_or(u32::MAX).min(PARSED_AT_ONCE);
        let share = PARSING.acquire_many(size).await.ok();
        let Shallow { object, left_out } = Shallow::read(&self.0)
            .map_err(|error| Error::failed("cannot read the response of the API server").caused_by(error))?;
        Ok(Parsed {
            object,
            text: (!left_out.is_empty()).then_some(&self.0),
            _share: share,
        })
    }
}

impl Parsed<'_> {
    pub fn save(&self, backup: &Backup) -> Result<()> {
        match self.text {
            Some(text) => backup.save_text(&self.object, text).map(drop),
            None => backup.save(&self.object).map(drop),
        }
    }
}
