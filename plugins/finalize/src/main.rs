//! `kubectl finalize`: finds out what holds an object that is being deleted, and resolves that with the least force.

use std::process::ExitCode;

fn main() -> ExitCode {
    kubectl_finalize::main()
}
