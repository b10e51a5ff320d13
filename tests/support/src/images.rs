//! Images for containerd. One with the digest of a registry among its names stands for a pulled one.

use std::{
    fs::{self, File},
    process::Command,
};

use crate::{DEFAULT_TIMEOUT, Ran};

const IMPORT: &str = r#"ctr -n k8s.io images import -
[ "$0" != imported ] || exit 0
digest=$(ctr -n k8s.io images ls | grep "^example.test/$0:" | grep -o 'sha256:[0-9a-f]*')
ctr -n k8s.io images tag "example.test/$0:1" "example.test/$0@$digest""#;

/// Adds `example.test/NAME:1` for each name. Only `imported` gets no digest, and `large` has 16 MiB.
pub fn add_images(on_host: impl Fn(&[&str]) -> Command, names: &[&str]) {
    let folder = tempfile::tempdir().unwrap();
    let (root, archive) = (folder.path().join("root"), folder.path().join("image.tar"));
    for name in names {
        fs::create_dir_all(root.join(name)).unwrap();
        if *name == "large" {
            fs::write(root.join("zeros"), vec![0; 16 << 20]).unwrap();
        }
        let mut pack = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/testbed/archive.sh"));
        pack.args([&format!("example.test/{name}:1"), ""])
            .args([&root, &archive]);
        Ran::to_the_end(pack, DEFAULT_TIMEOUT).expect(0);
        let mut import = on_host(&["sh", "-ec", IMPORT, name]);
        import.stdin(File::open(&archive).unwrap());
        Ran::to_the_end(import, DEFAULT_TIMEOUT).expect(0);
    }
}
