//! A plugin that still runs: its output so far, signals to it, and its end.

use std::{
    collections::BTreeSet,
    io::{BufRead, BufReader, Read},
    process::{Child, Command, Output, Stdio},
    sync::{Arc, Mutex},
    thread::JoinHandle,
    time::{Duration, Instant},
};

use crate::Ran;

/// A process in the background. Dropping it kills it.
#[derive(Debug)]
pub struct Live {
    child: Child,
    out: Stream,
    err: Stream,
    began: Instant,
}

#[derive(Debug)]
struct Stream {
    text: Arc<Mutex<Vec<u8>>>,
    reader: Option<JoinHandle<()>>,
}

impl Stream {
    fn of(pipe: impl Read + Send + 'static) -> Self {
        let text = Arc::new(Mutex::new(Vec::new()));
        let sink = Arc::clone(&text);
        let reader = std::thread::spawn(move || {
            let mut pipe = BufReader::new(pipe);
            let mut line = Vec::new();
            while pipe.read_until(b'\n', &mut line).is_ok_and(|read| read > 0) {
                sink.lock().unwrap().append(&mut line);
            }
        });
        Self {
            text,
            reader: Some(reader),
        }
    }

    fn so_far(&self) -> String {
        String::from_utf8_lossy(&self.text.lock().unwrap()).into_owned()
    }

    fn all(&mut self) -> Vec<u8> {
        let _ = self.reader.take().map(JoinHandle::join);
        std::mem::take(&mut *self.text.lock().unwrap())
    }
}

impl Live {
    /// Starts the program.
    #[track_caller]
    pub fn start(mut command: Command) -> Self {
        let command = command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let began = Instant::now();
        let mut child = command.spawn().expect("the plugin starts");
        let out = Stream::of(child.stdout.take().unwrap());
        let err = Stream::of(child.stderr.take().unwrap());
        Self { child, out, err, began }
    }

    /// The output so far, stdout first.
    pub fn said(&self) -> String {
        format!("{}--- stderr\n{}", self.out.so_far(), self.err.so_far())
    }

    /// Waits up to two minutes for a line with this text.
    #[track_caller]
    pub fn wait_for(&mut self, text: &str) {
        let began = Instant::now();
        loop {
            let ended = !self.is_running();
            if self.said().lines().any(|line| line.contains(text)) {
                return;
            }
            assert!(!ended, "the run ended without printing {text:?}:\n{}", self.said());
            assert!(
                began.elapsed() < Duration::from_secs(120),
                "the run did not print {text:?}:\n{}",
                self.said()
            );
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    /// Whether the process still runs.
    pub fn is_running(&mut self) -> bool {
        matches!(self.child.try_wait(), Ok(None))
    }

    /// Sends `INT`, `TERM`, `KILL`, `STOP` or `CONT`.
    #[track_caller]
    pub fn signal(&self, name: &str) {
        let script = format!("kill -{name} {}", self.child.id());
        let status = Command::new("sh").args(["-c", &script]).status();
        assert!(status.is_ok_and(|s| s.success()), "cannot send SIG{name}");
    }

    /// The process ID.
    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Waits for the end, and fails after twelve minutes. The API server itself can count a pod as disrupted for two
    /// minutes after a lost eviction (`DeletionTimeout` of the disruption controller).
    #[track_caller]
    pub fn finish(mut self) -> Ran {
        let began = Instant::now();
        while self.is_running() {
            assert!(
                began.elapsed() < Duration::from_secs(720),
                "the run does not end:\n{}",
                self.said()
            );
            std::thread::sleep(Duration::from_millis(10));
        }
        let took = self.began.elapsed();
        let status = self.child.wait().unwrap();
        let output = Output {
            status,
            stdout: self.out.all(),
            stderr: self.err.all(),
        };
        Ran::of(&output, took)
    }
}

impl Drop for Live {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Kills the plugin after each new result line and starts it again, until it prints `last`. Returns all result lines.
pub fn killed_at_each_step(command: impl Fn() -> Command, last: &str, mut after: impl FnMut(&str)) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    loop {
        let mut live = Live::start(command());
        let known: BTreeSet<String> = lines.iter().cloned().collect();
        let has_news = |said: &str| {
            said.lines()
                .take_while(|line| *line != "--- stderr")
                .any(|line| !known.contains(line))
        };
        while live.is_running() && !has_news(&live.said()) {
            std::thread::sleep(Duration::from_millis(5));
        }
        let is_last = !live.is_running() || live.said().split("--- stderr").next().unwrap().contains(last);
        if !is_last {
            live.signal("KILL");
        }
        let ran = live.finish();
        eprintln!("after {:?}: {}", ran.took, ran.text());
        for line in ran.stdout.lines().filter(|line| !known.contains(*line)) {
            after(line);
            lines.push(line.to_owned());
        }
        if is_last {
            ran.expect(0);
            return lines;
        }
    }
}
