//! Changes an object that others write at the same time, like `RetryOnConflict` in client-go.

/// How often a change is tried before the object counts as changing too often.
pub const TRIES: usize = 8;

/// The result of one try.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Write<T> {
    /// The object was changed, or needs no change.
    Done(T),
    /// A precondition failed, because the object has changed since it was read.
    Conflict,
}

/// Reads an object, and lets `write` check and change it. After a conflict it reads the object again, so that the checks see what
/// others have written. `known` is the object if the caller has read it already. Returns nothing after [`TRIES`] conflicts.
///
/// # Errors
/// The first error of `read` or `write`.
pub async fn update<K, T, E>(
    mut known: Option<K>,
    read: impl AsyncFn() -> Result<K, E>,
    mut write: impl AsyncFnMut(K) -> Result<Write<T>, E>,
) -> Result<Option<T>, E> {
    for _ in 0..TRIES {
        let object = match known.take() {
            Some(object) => object,
            None => read().await?,
        };
        if let Write::Done(result) = write(object).await? {
            return Ok(Some(result));
        }
    }
    Ok(None)
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    /// The object is the number of reads so far. Returns the result, and that number at the end.
    async fn updated(
        known: Option<usize>,
        write: fn(usize) -> Result<Write<usize>, &'static str>,
    ) -> (Result<Option<usize>, &'static str>, usize) {
        let reads = Cell::new(0);
        let read = async || {
            reads.set(reads.get() + 1);
            Ok(reads.get())
        };
        (update(known, read, async |object| write(object)).await, reads.get())
    }

    #[tokio::test]
    async fn the_object_is_read_again_only_after_a_conflict() {
        assert_eq!(updated(Some(0), |n| Ok(Write::Done(n))).await, (Ok(Some(0)), 0));
        assert_eq!(updated(None, |n| Ok(Write::Done(n))).await, (Ok(Some(1)), 1));
        let third = |n| Ok(if n < 2 { Write::Conflict } else { Write::Done(n) });
        assert_eq!(updated(Some(0), third).await, (Ok(Some(2)), 2));
    }

    #[tokio::test]
    async fn errors_and_endless_conflicts_end_it() {
        assert_eq!(updated(None, |_| Err("denied")).await, (Err("denied"), 1));
        assert_eq!(updated(None, |_| Ok(Write::Conflict)).await, (Ok(None), TRIES));
    }
}
