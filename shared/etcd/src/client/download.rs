//! The database of a member, as a stream. It needs no quorum.

use prost::bytes::Bytes;
use tonic::Streaming;

use super::{Client, Fault, grpc::status_fault};
use crate::wire::SnapshotResponse;

/// A snapshot that is arriving.
pub struct Download<'a> {
    client: &'a Client,
    parts: Streaming<SnapshotResponse>,
}

impl Client {
    /// Requests a snapshot. The timeout applies to each part.
    ///
    /// # Errors
    /// Why it failed.
    pub async fn snapshot(&self) -> Result<Download<'_>, Fault> {
        let asked = async {
            self.connection()
                .await?
                .stream("/etcdserverpb.Maintenance/Snapshot")
                .await
        };
        Ok(Download {
            client: self,
            parts: self.in_time(asked).await?,
        })
    }
}

impl Download<'_> {
    /// The next part, and the number of bytes that follow it. Nothing at the end.
    ///
    /// # Errors
    /// The member or the connection failed.
    pub async fn part(&mut self) -> Result<Option<(Bytes, u64)>, Fault> {
        let part = tokio::time::timeout(self.client.timeout, self.parts.message()).await;
        let part = part
            .map_err(|_| Fault::Timeout)?
            .map_err(|status| status_fault(&status))?;
        Ok(part.map(|part| (part.blob, part.remaining_bytes)))
    }
}
