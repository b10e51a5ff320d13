//! Each finalizer costs queries and lines of the report, and a user who may write an object can add a thousand. So only
//! the first finalizers of an object are judged. The others follow when these are removed.

use upkeep::{finding::Finding, report::ObjRef, ui::plural};

use crate::{
    diagnose::{Draft, Lookup},
    facts::{Item, Object},
};

/// How many finalizers of one object are judged at a time.
const JUDGED: usize = 20;
/// How many objects with more finalizers are named.
const NAMED: usize = 3;

/// Names that the knowledge base spells out come first, so that made-up ones do not hide them.
pub fn first_finalizers<'o>(lookup: &Lookup<'_>, object: &'o Object) -> Vec<&'o str> {
    let mut names: Vec<&str> = object.finalizers.iter().map(String::as_str).collect();
    if names.len() > JUDGED {
        let known = lookup.knowledge.finalizers();
        names.sort_by_key(|name| !known.contains(name));
        names.truncate(JUDGED);
    }
    names
}

impl Draft {
    /// Remembers how many finalizers of the object are not judged.
    pub fn skip_rest(&mut self, item: Item<'_>) {
        let left = item.finalizers.len().saturating_sub(JUDGED);
        if left > 0 {
            self.skipped.insert(item.reference(), left);
        }
    }

    /// One line for all objects with too many finalizers.
    pub fn note_skipped(&mut self) {
        if self.skipped.is_empty() {
            return;
        }
        let of_one = |(object, left): (&ObjRef, &usize)| format!("{left} more of {object}");
        let named: Vec<String> = self.skipped.iter().take(NAMED).map(of_one).collect();
        let others = match self.skipped.len().saturating_sub(NAMED) {
            0 => String::new(),
            others => format!(" and {}", plural(others, "more object")),
        };
        let evidence = format!(
            "finalize checks at most {JUDGED} finalizers of an object at a time; not checked yet: {}{others}",
            named.join(", ")
        );
        self.notes
            .push(Finding::info("many-finalizers", evidence).about(self.skipped.keys().take(NAMED).cloned()));
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::diagnose::testing::{Cluster, deleting};

    #[test]
    fn a_thousand_finalizers_hide_no_known_one() {
        let many: Vec<String> = (0..999).map(|i| format!("f{i}.example.com/x")).collect();
        let mut many: Vec<&str> = many.iter().map(String::as_str).collect();
        many.push("foregroundDeletion");
        let object = |name: &str, finalizers: &[&str]| deleting(name, finalizers, json!({}));
        let first = |finalizers: &[&str]| {
            let cluster = Cluster::of("configmaps", object("x", finalizers));
            cluster.settle(|lookup| {
                let object = lookup.target_object().map(|(_, object)| object).unwrap_or_default();
                let first = first_finalizers(lookup, &object).into_iter();
                first.map(str::to_owned).collect::<Vec<String>>()
            })
        };
        let names = first(&many);
        assert_eq!(names.len(), JUDGED);
        assert_eq!(names[..2], ["foregroundDeletion", "f0.example.com/x"]);
        assert_eq!(first(&many[..JUDGED]), many[..JUDGED]);

        let namespace = deleting("shop", &[], json!({"spec": {"finalizers": ["kubernetes"]}}));
        let cluster = (0..5).fold(Cluster::of("namespaces", namespace), |cluster, i| {
            cluster.with("configmaps", object(&format!("o{i}"), &many))
        });
        let notes = cluster.diagnose().notes;
        let notes = notes.iter().filter(|note| note.id == "many-finalizers");
        let texts: Vec<&str> = notes.map(|note| note.evidence.as_str()).collect();
        assert!(
            matches!(texts.as_slice(), [one] if one.contains("980 more of configmap shop/o0") && one.ends_with(" and 2 more objects")),
            "{texts:?}"
        );
    }
}
