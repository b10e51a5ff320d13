//! The output of `usage` and `snapshot`.

use serde::Serialize;
use upkeep::ui::{Ui, escape, human_bytes};
use upkeep_etcd::{Snapshot, Usage};

/// Resources in the table without `-o wide`.
const SHOWN: usize = 20;

pub fn usage(ui: &Ui, usage: &Usage, wide: bool) {
    let total: u64 = usage.resources.iter().map(|resource| resource.bytes).sum();
    let shown = if wide { usage.resources.len() } else { SHOWN };
    let rows = usage.resources.iter().take(shown).map(|resource| {
        vec![
            escape(&resource.name),
            resource.objects.to_string(),
            human_bytes(resource.bytes),
            format!("{}%", resource.bytes * 100 / total.max(1)),
        ]
    });
    ui.data(&ui.table(&["RESOURCE", "OBJECTS", "SIZE", "SHARE"], rows.collect()));
    if usage.resources.len() > shown {
        ui.data(&format!("and {} more (-o wide)", usage.resources.len() - shown));
    }
    let (history, free) = (
        usage.db_size_in_use.saturating_sub(total),
        usage.db_size.saturating_sub(usage.db_size_in_use),
    );
    ui.prose(&format!(
        "\nThe database of {} has {}: {} of live data, {} of history and overhead, {} of free space.",
        usage.member,
        human_bytes(usage.db_size),
        human_bytes(total),
        human_bytes(history),
        human_bytes(free)
    ));
}

/// A snapshot file. A dry run knows only its name.
#[derive(Serialize)]
pub struct SnapshotFile<'a> {
    file: &'a str,
    size: Option<u64>,
    revision: Option<i64>,
    sha256: Option<String>,
    members: Vec<String>,
}

impl<'a> SnapshotFile<'a> {
    pub fn of(file: &'a str, snapshot: Option<Snapshot>) -> Self {
        let mut members: Vec<String> = snapshot
            .iter()
            .flat_map(|snapshot| &snapshot.contents.members)
            .map(|member| member.title())
            .collect();
        members.sort();
        Self {
            file,
            members,
            size: snapshot.as_ref().map(|snapshot| snapshot.size),
            revision: snapshot.as_ref().map(|snapshot| snapshot.contents.revision),
            sha256: snapshot.map(|snapshot| snapshot.checksum),
        }
    }

    pub fn show(&self, ui: &Ui, verb: &str) {
        let details = self.size.zip(self.revision).map(|(size, revision)| {
            format!(
                ": {}, revision {revision}, members {}",
                human_bytes(size),
                self.members.join(", ")
            )
        });
        ui.data(&format!(
            "snapshot {} {verb}{}",
            escape(self.file),
            details.as_deref().unwrap_or(" (dry run)")
        ));
    }
}
