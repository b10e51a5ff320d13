//! Writes lines to the real streams, or to memory for tests.
//!
//! The real streams have their own thread, so that a stopped terminal (Ctrl-S, a pager) does not stop the run.

use std::io::{ErrorKind, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, mpsc};

use indicatif::{MultiProgress, ProgressDrawTarget};

/// One of the two streams.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Out {
    /// stdout.
    Data,
    /// stderr.
    Talk,
}

/// Why stdout accepts no more output.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum WriteFault {
    /// The program that reads the pipe has ended.
    ReaderGone,
    /// A full disk, for example.
    Other(String),
}

#[derive(Clone, Default)]
pub(super) struct Sinks {
    /// The redrawn area of the terminal; every line is printed above it.
    area: MultiProgress,
    failed: Arc<OnceLock<WriteFault>>,
    memory: Option<Arc<Mutex<[String; 2]>>>,
    /// The thread that writes. Without it, the caller writes.
    printer: Option<mpsc::Sender<Job>>,
    /// An update of the drawing is waiting. Further updates are skipped until it is done.
    drawing: Arc<AtomicBool>,
    /// A drawing is on the screen.
    drawn: Arc<AtomicBool>,
}

type Job = Box<dyn FnOnce() + Send>;

fn printer() -> Option<mpsc::Sender<Job>> {
    let (to, jobs) = mpsc::channel::<Job>();
    let thread = std::thread::Builder::new().name("printer".into());
    let started = thread.spawn(move || jobs.into_iter().for_each(|job| job()));
    started.is_ok().then_some(to)
}

impl Sinks {
    pub(super) fn real() -> Self {
        Self {
            area: MultiProgress::with_draw_target(super::terminal::draw_target()),
            printer: printer(),
            ..Self::default()
        }
    }

    pub(super) fn memory() -> Self {
        Self {
            area: MultiProgress::with_draw_target(ProgressDrawTarget::hidden()),
            memory: Some(Arc::default()),
            ..Self::default()
        }
    }

    pub(super) fn print(&self, out: Out, line: &str) {
        self.write(out, &format!("{line}\n"));
    }

    /// Prints a question without a line break, and waits until it is printed.
    pub(super) fn ask(&self, question: &str) {
        self.write(Out::Talk, question);
        self.flush();
    }

    /// Waits until all output so far is printed.
    pub(super) fn flush(&self) {
        let (done, wait) = mpsc::channel();
        self.run(move || {
            let _ = done.send(());
        });
        let _ = wait.recv();
    }

    /// Draws below the lines. Skipped while another update is waiting.
    pub(super) fn draw(&self, draw: impl FnOnce(&MultiProgress) + Send + 'static) {
        if self.drawing.swap(true, Ordering::Relaxed) {
            return;
        }
        let (area, drawing, drawn) = (self.area.clone(), Arc::clone(&self.drawing), Arc::clone(&self.drawn));
        self.run(move || {
            drawing.store(false, Ordering::Relaxed);
            draw(&area);
            drawn.store(true, Ordering::Relaxed);
            home();
        });
    }

    /// Removes the drawing.
    pub(super) fn clear(&self, clear: impl FnOnce() + Send + 'static) {
        let drawn = Arc::clone(&self.drawn);
        self.run(move || {
            clear();
            drawn.store(false, Ordering::Relaxed);
        });
    }

    /// Runs a job after all output so far is printed.
    pub(super) fn run(&self, job: impl FnOnce() + Send + 'static) {
        match &self.printer {
            Some(printer) => drop(printer.send(Box::new(job))),
            None => job(),
        }
    }

    pub(super) fn fault(&self) -> Option<&WriteFault> {
        self.failed.get()
    }

    pub(super) fn kept(&self, out: Out) -> String {
        let Some(memory) = &self.memory else {
            return String::new();
        };
        memory.lock().unwrap_or_else(PoisonError::into_inner)[out as usize].clone()
    }

    fn write(&self, out: Out, text: &str) {
        if let Some(memory) = &self.memory {
            memory.lock().unwrap_or_else(PoisonError::into_inner)[out as usize].push_str(text);
            return;
        }
        let (area, failed, text) = (self.area.clone(), Arc::clone(&self.failed), text.to_owned());
        let drawn = Arc::clone(&self.drawn);
        self.run(move || {
            area.suspend(|| put(out, &text, &failed));
            if drawn.load(Ordering::Relaxed) {
                home();
            }
        });
    }
}

/// Moves the cursor to the first column. The last line of a drawing ends at the last column, so the `^C` of the user
/// would start a new line, and one line of the drawing would not be removed.
fn home() {
    drop(std::io::stderr().lock().write_all(b"\r"));
}

fn put(out: Out, text: &str, failed: &OnceLock<WriteFault>) {
    match out {
        // If stderr is closed, there is no way to report it.
        Out::Talk => drop(std::io::stderr().lock().write_all(text.as_bytes())),
        Out::Data if failed.get().is_some() => {}
        Out::Data => {
            let mut stdout = std::io::stdout().lock();
            if let Err(error) = stdout.write_all(text.as_bytes()).and_then(|()| stdout.flush()) {
                let fault = match error.kind() {
                    ErrorKind::BrokenPipe => WriteFault::ReaderGone,
                    _ => WriteFault::Other(error.to_string()),
                };
                // Only the first one counts.
                drop(failed.set(fault));
            }
        }
    }
}

/// Whether stdout and stderr are the same file or pipe.
#[cfg(unix)]
pub(super) fn is_one_file() -> bool {
    use std::os::unix::fs::MetadataExt as _;
    let identity = |path: &str| std::fs::metadata(path).ok().map(|file| (file.dev(), file.ino()));
    identity("/dev/fd/1").is_some_and(|out| Some(out) == identity("/dev/fd/2"))
}

#[cfg(not(unix))]
pub(super) fn is_one_file() -> bool {
    false
}
