//! A diagnosis reads the same few files hundreds of times, so each content is parsed once.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
};

/// By the path and the content of a file. Clones share it.
#[derive(Debug, Clone, Default)]
pub(super) struct Parsed<T>(Arc<Mutex<BTreeMap<String, Entry<T>>>>);

type Entry<T> = (String, Arc<T>);

impl<T> Parsed<T> {
    pub fn get(&self, file: &str, content: &str, parse: impl FnOnce() -> T) -> Arc<T> {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, parsed)) = all.get(file).filter(|(known, _)| known == content) {
            return Arc::clone(parsed);
        }
        let parsed: Arc<T> = Arc::new(parse());
        all.insert(file.to_owned(), (content.to_owned(), Arc::clone(&parsed)));
        parsed
    }
}
