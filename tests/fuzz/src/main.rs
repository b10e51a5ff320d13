//! The target of cargo-fuzz. `UPKEEP_PARSER` chooses the parser, so that one program serves all.
#![no_main]

use std::sync::LazyLock;

static PARSER: LazyLock<fn(&[u8]) -> bool> =
    LazyLock::new(|| upkeep_fuzz::parser(&std::env::var("UPKEEP_PARSER").unwrap_or_default()));

libfuzzer_sys::fuzz_target!(|input: &[u8]| {
    PARSER(input);
});
