//! The rules keep several objects in memory, and a parsed object can be a hundred times as large as its text.

use serde_json::Value;

/// Roughly in bytes of memory.
const MOST: usize = 8 << 20;
/// What a value needs, and what a map needs besides.
const VALUE: usize = 32;
const MAP: usize = 640;

/// It is a text, so that the field does not look like an empty object or list.
const TOO_LARGE: &str = "(too large to read)";

/// Replaces the largest parts of an object until it is small enough. Returns whether it has replaced any.
pub fn drop_bulk(object: &mut Value) -> bool {
    let mut has_dropped: bool = false;
    let fields = object.as_object_mut().into_iter().flatten();
    for (_, field) in fields.filter(|(name, _)| *name != "metadata") {
        shrink(field, &mut has_dropped);
    }
    has_dropped
}

/// Returns the size that is left. A map loses its largest values first, and a list is kept whole or not at all.
fn shrink(value: &mut Value, has_dropped: &mut bool) -> usize {
    let mut size: usize = VALUE;
    match value {
        Value::Array(items) => size += items.iter_mut().map(|item| shrink(item, has_dropped)).sum::<usize>(),
        Value::Object(fields) => {
            let sized = fields.values_mut().map(|field| (shrink(field, has_dropped), field));
            let mut sized: Vec<(usize, &mut Value)> = sized.collect();
            sized.sort_by_key(|(size, _)| *size);
            size += MAP + sized.iter().map(|(size, _)| size).sum::<usize>();
            while size > MOST
                && let Some((largest, field)) = sized.pop()
            {
                (*field, *has_dropped) = (TOO_LARGE.into(), true);
                size -= largest - VALUE;
            }
        }
        _ => {}
    }
    if size <= MOST {
        return size;
    }
    (*value, *has_dropped) = (TOO_LARGE.into(), true);
    VALUE
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_the_bulk_is_dropped() {
        let parts = |count: usize| vec![json!({"a": 0}); count];
        let mut object = json!({"metadata": {"name": "w"}, "status": {"phase": "Deleting"},
            "spec": {"paused": true, "huge": parts(20_000), "large": parts(8_000), "less": parts(7_000)}});
        assert!(drop_bulk(&mut object));
        let expected = json!({"metadata": {"name": "w"}, "status": {"phase": "Deleting"},
            "spec": {"paused": true, "huge": TOO_LARGE, "large": TOO_LARGE, "less": parts(7_000)}});
        assert!(object == expected);
        assert!(!drop_bulk(&mut object));
    }
}
