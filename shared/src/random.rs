//! Random numbers for names and delays. Not for secrets.

use std::hash::{BuildHasher as _, Hasher as _, RandomState};

/// The keys of the standard hasher come from the random source of the system.
pub fn random() -> u64 {
    RandomState::new().build_hasher().finish()
}
