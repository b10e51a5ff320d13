//! Waits until an object changes: one watch instead of many reads.

use std::time::Duration;

use futures::TryStreamExt as _;
use kube::{
    Api,
    api::{DynamicObject, WatchEvent, WatchParams},
};
use upkeep::{client::Connection, discovery::Kind};

use crate::facts::Key;

/// Ends with the first change after this resourceVersion, or when `patience` is over. If the object cannot be
/// read, it ends after a second. So its end is only a reason to look again, and proves nothing.
pub async fn for_news(connection: &Connection, kind: &Kind, target: &Key, version: &str, patience: Duration) {
    let resource = kind.api_resource();
    let client = connection.client.clone();
    let api: Api<DynamicObject> = match &target.namespace {
        Some(namespace) => Api::namespaced_with(client, namespace, &resource),
        None => Api::all_with(client, &resource),
    };
    let seconds = u32::try_from(patience.as_secs()).unwrap_or(u32::MAX).max(1);
    let params = WatchParams::default()
        .fields(&format!("metadata.name={}", escaped(&target.name)))
        .timeout(seconds);
    let event = async {
        let stream = api.watch_metadata(&params.disable_bookmarks(), version).await?;
        std::pin::pin!(stream).try_next().await
    };
    let news = async {
        if let Ok(Some(WatchEvent::Added(_) | WatchEvent::Modified(_) | WatchEvent::Deleted(_))) = event.await {
            return;
        }
        // The version of an object that has been stuck for minutes is too old for a watch (410).
        loop {
            tokio::time::sleep(Duration::from_secs(1)).await;
            let now = api.get_metadata(&target.name).await;
            if !now.is_ok_and(|now| now.metadata.resource_version.as_deref() == Some(version)) {
                return;
            }
        }
    };
    let _ = tokio::time::timeout(patience, news).await;
}

/// For a field selector. Names of roles may have any character.
fn escaped(name: &str) -> String {
    let mut escaped = String::with_capacity(name.len());
    for character in name.chars() {
        if matches!(character, '\\' | ',' | '=') {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}
