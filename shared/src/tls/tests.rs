//! Damaged input. `tests/shared/tls.rs` compares the rules with those of kubectl.

use std::sync::LazyLock;

use rustls::pki_types::{ServerName, UnixTime};
use testsupport::x509::{Key, Spec};

use super::{Shown, Trust};

/// A server certificate and its CA.
static CHAIN: LazyLock<(Vec<u8>, Vec<u8>)> = LazyLock::new(|| {
    let (ca, key) = (Key::p256(), Key::p256());
    (Spec::server("ca").sign(&key, &ca), Spec::ca("ca").sign(&ca, &ca))
});

fn is_trusted(leaf: &[u8]) -> bool {
    let verifier = Trust::Roots(vec![CHAIN.1.clone()]).verifier().unwrap();
    let name = ServerName::try_from("localhost").unwrap();
    verifier
        .verify_server_cert(&leaf.into(), &[], &name, &[], UnixTime::now())
        .is_ok()
}

#[test]
fn a_certificate_is_for_its_names_and_addresses() {
    assert!(is_trusted(&CHAIN.0));
    let shown = Shown::read(&CHAIN.0).unwrap();
    assert_eq!(shown.names, ["localhost", "127.0.0.1"]);
    assert!(shown.is_for("LOCALHOST") && shown.is_for("127.0.0.1"));
    assert!(!shown.is_for("[::1]") && !shown.is_for("no name"));
}

proptest::proptest! {
    #[test]
    fn no_bytes_stop_the_reader(bytes in proptest::collection::vec(0u8.., 0..300)) {
        drop(Shown::read(&bytes));
        drop(super::identity(&bytes, &bytes));
    }

    #[test]
    fn a_damaged_certificate_is_never_trusted(at in 0usize..2000, bit in 0u32..8) {
        let mut damaged = CHAIN.0.clone();
        let at = at % damaged.len();
        damaged[at] ^= 1 << bit;
        proptest::prop_assert!(!is_trusted(&damaged));
    }
}
