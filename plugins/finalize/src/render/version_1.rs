//! Documents with the values of version 1, for scripts that were written for them.

use serde_json::{Value, json};

pub fn document(mut document: Value) -> Value {
    document["version"] = json!(1);
    if document["state"] == "active" {
        document["state"] = json!("living");
    }
    for life in elements(&mut document, "causes").filter_map(|cause| cause.pointer_mut("/actor/life")) {
        match life.as_str() {
            Some("unreadable") => *life = json!("unread"),
            Some("stalled" | "maybe-alive") => *life = json!("alive"),
            _ => {}
        }
    }
    for entry in elements(&mut document, "entries") {
        entry["checked"] = json!(!entry["checked"].is_null());
        for always in ["right", "source"] {
            entry[always] = json!(entry[always].as_str().unwrap_or_default());
        }
    }
    document
}

fn elements<'a>(document: &'a mut Value, list: &'static str) -> impl Iterator<Item = &'a mut Value> {
    document
        .get_mut(list)
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten()
}
