//! The diagnosis of one node, which `evacuate --repair`, `etcd-status recover` and `cni-purge doctor` share.

pub mod firewall;
pub mod health;
pub mod images;
