//! `kubectl etcd-status`: shows the health of etcd, and changes or recovers it safely.

use std::process::ExitCode;

fn main() -> ExitCode {
    etcd_status::main()
}
