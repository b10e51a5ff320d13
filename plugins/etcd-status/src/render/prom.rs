//! `-o prom`: the text format of Prometheus, for a cron job that writes a file for a node exporter's textfile collector.
//!
//! Source: <https://prometheus.io/docs/instrumenting/exposition_formats/>.

use std::{collections::BTreeMap, fmt::Display};

use upkeep::ui::escape;
use upkeep_etcd::{EtcdDiagnosis, Facts, Row, Severity, Verdict};

/// The metrics of a status.
pub fn text(facts: &Facts, diagnosis: &EtcdDiagnosis) -> String {
    let mut page = Page::default();
    page.gauge("time_seconds", "When the status was read, in seconds since 1970.");
    page.value(&[], facts.began.as_second());
    page.gauge("verdict", "1 for the current verdict, 0 for the others.");
    for verdict in Verdict::ALL {
        page.value(
            &[("verdict", &verdict.to_string())],
            u8::from(verdict == diagnosis.verdict),
        );
    }
    let margin = diagnosis.margin;
    if diagnosis.verdict != Verdict::Unknown {
        page.gauge("voters", "Number of voters.");
        page.value(&[], margin.voters);
        page.gauge("quorum", "Voters that must confirm a write.");
        page.value(&[], margin.need);
        page.gauge("voters_healthy", "Number of healthy voters.");
        page.value(&[], margin.healthy);
        page.gauge("can_lose", "Voters that can fail before writes stop.");
        page.value(&[], margin.can_lose());
    }
    page.gauge("member_state", "1 for the current state of the member.");
    page.members(diagnosis, |row| Some((vec![("state", row.state.word())], 1)));
    page.gauge("member_is_leader", "1 if the member is the leader.");
    page.members(diagnosis, |row| Some((Vec::new(), u64::from(row.is_leader))));
    type Figure = fn(&Row) -> Option<u64>;
    let figures: [(&str, &str, Figure); 4] = [
        (
            "member_lag_entries",
            "Raft entries that the member is behind the leader.",
            |row| row.lag,
        ),
        ("member_db_bytes", "Size of the database file.", |row| row.db_size),
        (
            "member_db_in_use_bytes",
            "Part of the database file that is in use.",
            |row| row.db_in_use,
        ),
        (
            "member_db_quota_bytes",
            "Quota of the database: etcd accepts no writes above it.",
            |row| row.quota,
        ),
    ];
    for (name, help, figure) in figures {
        page.gauge(name, help);
        page.members(diagnosis, |row| Some((Vec::new(), figure(row)?)));
    }
    page.gauge("findings", "Number of findings by check and level.");
    let mut of: BTreeMap<(&str, Severity), u64> = BTreeMap::new();
    for finding in &diagnosis.findings {
        *of.entry((finding.id, finding.severity)).or_default() += 1;
    }
    for ((check, severity), count) in of {
        page.value(&[("check", check), ("level", severity.word())], count);
    }
    page.text
}

#[derive(Default)]
struct Page {
    text: String,
    name: String,
}

impl Page {
    fn gauge(&mut self, name: &str, help: &str) {
        self.name = format!("etcd_status_{name}");
        let name = &self.name;
        self.text += &format!("# HELP {name} {help}\n# TYPE {name} gauge\n");
    }

    fn value(&mut self, labels: &[(&str, &str)], value: impl Display) {
        let labels: Vec<String> = labels
            .iter()
            .map(|(name, value)| format!("{name}=\"{}\"", escaped(value)))
            .collect();
        let labels = if labels.is_empty() {
            String::new()
        } else {
            format!("{{{}}}", labels.join(","))
        };
        self.text += &format!("{}{labels} {value}\n", self.name);
    }

    fn members<'a>(
        &mut self,
        diagnosis: &'a EtcdDiagnosis,
        figure: impl Fn(&'a Row) -> Option<(Vec<(&'a str, &'a str)>, u64)>,
    ) {
        for row in &diagnosis.rows {
            let (name, id) = (row.member.title(), row.member.id.to_string());
            if let Some((more, value)) = figure(row) {
                let labels = [&[("member", name.as_str()), ("id", id.as_str())][..], &more].concat();
                self.value(&labels, value);
            }
        }
    }
}

/// Member names are not trusted. Control characters become visible, and the format has only three escapes.
fn escaped(value: &str) -> String {
    escape(value).replace('\\', "\\\\").replace('"', "\\\"")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_values_are_escaped() {
        let mut page = Page::default();
        page.gauge("x", "X.");
        page.value(&[("member", "a\"} 1\n\\")], 1);
        assert_eq!(
            page.text,
            "# HELP etcd_status_x X.\n# TYPE etcd_status_x gauge\netcd_status_x{member=\"a\\\"} 1\\\\n\\\\\"} 1\n"
        );
    }
}
