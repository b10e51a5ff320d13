//! The base of the kubectl-upkeep plugins: the configuration flags of kubectl, a client that behaves like kubectl,
//! errors with causes and hints, output, and shared types.

pub mod about;
pub mod access;
pub mod args;
pub mod backup;
pub mod checks;
pub mod client;
pub mod complete;
pub mod conceal;
pub mod deletion;
pub mod discovery;
pub mod endpoint;
pub mod error;
pub mod finding;
pub mod hint;
pub mod input;
pub mod installer;
pub mod lock;
pub mod machine;
pub mod maintenance;
pub mod manual;
pub mod node;
pub mod output;
pub mod pods;
mod random;
pub mod record;
pub mod report;
pub mod sandbox;
pub mod signals;
pub mod ssh;
pub mod tls;
pub mod ui;
pub mod velero;
pub mod webhooks;

use std::future::Future;
use std::process::ExitCode;
use std::time::Duration;

pub use error::{Error, Exit, Result};
pub use random::random;

/// How long an interrupted run waits for a blocked terminal.
const LAST_WORDS: Duration = Duration::from_secs(2);

/// Runs a plugin on one thread, prints its error, and returns its exit code. If `format` asks for a document and the plugin
/// fails before it has printed one, the error becomes that document.
///
/// If the reader of stdout ends (`| head`), nothing more is printed and the code is 0, as in other Unix programs.
/// Threads that still wait for DNS or for user input do not delay the exit.
pub fn run(ui: &ui::Ui, format: Option<output::Format>, work: impl Future<Output = Result<Exit>>) -> ExitCode {
    // Each request and each pipe of ssh is an open file. This stops at the hard limit.
    #[cfg(unix)]
    let _ = rlimit::increase_nofile_limit(10_240);
    let runtime = match tokio::runtime::Builder::new_current_thread().enable_all().build() {
        Ok(runtime) => runtime,
        Err(error) => {
            let code = finish(ui, Err(Error::failed("cannot start").caused_by(error)));
            ui.flush();
            return code;
        }
    };
    let code = runtime.block_on(async {
        let result = work.await;
        if let (Some(format), Err(error)) = (format, &result)
            && format.is_document()
            && error.exit() != Exit::Usage
            && !ui.has_printed_data()
            && let Err(unwritten) = output::outcome("Failure", None::<()>, Some(error)).print(ui, format)
        {
            ui.error(&unwritten);
        }
        let told_to_end = matches!(result, Ok(Exit::Interrupted | Exit::Terminated));
        // Only now is it known whether stdout accepted everything.
        let all = printed(ui, told_to_end).await;
        let code = finish(ui, result);
        printed(ui, told_to_end || !all).await;
        code
    });
    runtime.shutdown_background();
    code
}

/// Waits until everything is printed. If the terminal is blocked, it waits for a signal. Returns false if it did not
/// wait to the end.
async fn printed(ui: &ui::Ui, told_to_end: bool) -> bool {
    let mut signals = signals::Signals::new();
    tokio::select! {
        biased;
        () = ui.printed() => true,
        _ = signals.next() => false,
        () = tokio::time::sleep(LAST_WORDS), if told_to_end => false,
    }
}

fn finish(ui: &ui::Ui, result: Result<Exit>) -> ExitCode {
    if ui.stdout_is_gone() {
        return Exit::Done.into();
    }
    if let (Ok(Exit::Done), Some(error)) = (&result, ui.stdout_error()) {
        ui.error(&error);
        return error.exit().into();
    }
    match result {
        Ok(exit) => exit.into(),
        Err(error) => {
            ui.error(&error);
            error.exit().into()
        }
    }
}
