//! Nodes that SSH has read.

use upkeep::ssh::HostError;

use crate::facts::{Folder, Local, Machine, Manifest, Pod};

/// `cp2` with the address `10.0.0.2`.
pub fn machine(n: u64, local: Result<Local, HostError>) -> Machine {
    Machine {
        node: format!("cp{n}"),
        address: format!("10.0.0.{n}"),
        local,
    }
}

/// A node without etcd, which root has read.
pub fn local(n: u64) -> Local {
    Local {
        is_root: true,
        pod: Some(Pod {
            name: format!("etcd-cp{n}"),
            node: format!("cp{n}"),
            command: vec![format!("--name=cp{n}")],
            ..Pod::default()
        }),
        ..Local::default()
    }
}

pub fn manifest(path: &str) -> Manifest {
    Manifest {
        path: path.to_owned(),
        ..Manifest::default()
    }
}

/// A folder with these entries.
pub fn folder(names: &[&str]) -> Folder {
    Folder {
        entries: names.iter().map(|name| ((*name).to_owned(), 1)).collect(),
        disk: None,
    }
}
