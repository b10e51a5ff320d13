//! How a script and its data reach `sh` on a node, and how its output returns.
//!
//! The command line of `ssh` is always the same: [`start`]. All else travels on stdin, with a random mark:
//!
//! ```text
//! MARK LENGTH-OF-SCRIPT LENGTH-OF-DATA SECONDS
//! script
//! #MARKdataMARK
//! ```
//!
//! The marks behind the script and the data show that they are complete. If the connection ends before, the script does
//! not start, or ends before it reads the end of its data. Afterwards stdin stays open: when it ends, the node ends all
//! processes of the script, because sshd would not.
//!
//! If the network fails without a word, sshd keeps stdin open for hours. So the node also ends all processes after
//! SECONDS, and after a minute if the first line does not arrive.
//!
//! On stdout and stderr, lines with the mark surround what the script prints. What precedes them comes from `ssh`, sudo
//! or the login shell, such as the output of a `.bashrc`. The last one has the exit code. So a script that ends with 255
//! is not taken for an error of `ssh`, and a connection that ends early is noticed.

use memchr::memmem;
use tokio::io::{AsyncRead, AsyncReadExt as _};

use super::{Script, limit::Limit};

/// What `sh` runs first. It is in single quotes, and the login shell can be csh or fish: so it has no single quote, `!`,
/// backslash or line break. `r` reads exactly so many bytes, in large blocks; `head -c` of busybox would read more. `w`
/// ends all processes after so many seconds, if its output is still open. Some systems have no `timeout`.
pub(super) const START: &str = concat!(
    "LC_ALL=C; export LC_ALL; ",
    "r() { { test $(($1 % 65536)) = 0 || dd bs=$(($1 % 65536)) count=1 iflag=fullblock; } && ",
    "{ test $1 -lt 65536 || dd bs=65536 count=$(($1 / 65536)) iflag=fullblock; }; } 2>/dev/null; ",
    "w() { (sleep \"$1\" && echo && kill 0) </dev/null 2>/dev/null & }; ",
    // When the first line has arrived, nothing reads the output of this w.
    "{ l=$(w 60 3<&- | { read -r l <&3; echo \"$l\"; }); } 3<&0; ",
    "set -- $l; test \"$4\" || kill 0; m=$1 n=$2 d=$3; w \"$4\" >/dev/null; ",
    "s=$(r \"$n\"); case \"$s\" in *\"$m\") ;; *) kill 0; esac; ",
    // If the script does not read all its data, r fails.
    "{ r \"$d\" && { read -r x; test \"$x\" = \"$m\" || kill 0; }; exec >/dev/null; cat; kill 0; } | ",
    "{ echo \"$m begin\"; echo \"$m begin\" >&2; (eval \"$s\"); c=$?; ",
    "echo; echo \"$m end $c\"; echo >&2; echo \"$m end $c\" >&2; }",
);

/// Runs its argument as root. Only other users need sudo. It is in single quotes, as [`START`]. With LC_ALL, the
/// messages of sudo are in English.
const AS_ROOT: &str = concat!(
    "LC_ALL=C; export LC_ALL; ",
    "test \"$(id -u)\" = 0 && exec sh -c \"$1\"; ",
    "command -v sudo >/dev/null || { echo \"sudo is not installed\" >&2; exit 1; }; ",
    "exec sudo -n -- sh -c \"$1\"",
);

/// What [`AS_ROOT`] prints if there is no sudo.
pub(super) const NO_SUDO: &str = "sudo is not installed";

/// The command for the login shell of the node.
pub(super) fn start(sudo: bool) -> String {
    match sudo {
        true => format!("sh -c '{AS_ROOT}' sh '{START}'"),
        false => format!("sh -c '{START}'"),
    }
}

/// The same if the first line of stdin is the password for sudo, which no program gets as an argument. With `-k`, sudo always
/// reads it. It is tried alone first: after a wrong one, sudo would take the next lines for more attempts.
pub(super) fn start_with_password() -> String {
    const WITH_PASSWORD: &str = concat!(
        "LC_ALL=C; export LC_ALL; unset p; IFS= read -r p; ",
        "t() { printf %s \"$p\"; echo; }; ",
        "t | sudo -k -S -p \"\" -- sh -c : || exit; ",
        "{ t; exec cat; } | sudo -k -S -p \"\" -- sh -c \"$1\"",
    );
    format!("sh -c '{WITH_PASSWORD}' sh '{START}'")
}

/// The mark of one run.
pub(super) struct Frame {
    mark: String,
}

impl Frame {
    pub fn new() -> Self {
        Self {
            mark: format!("upkeep-{:016x}", crate::random()),
        }
    }

    /// What precedes and what follows the data on stdin. After so many seconds, the node ends the script.
    pub fn around(&self, script: Script, data: &[u8], seconds: u64) -> (String, String) {
        let Self { mark } = self;
        let login: &str = if script.keeps_login {
            ""
        } else {
            include_str!("login.sh")
        };
        let script = format!("{login}{}\n#{mark}", script.text());
        let before = format!("{mark} {} {} {seconds}\n{script}", script.len(), data.len());
        (before, format!("{mark}\n"))
    }

    /// For stdout or stderr, up to this number of bytes.
    pub fn received(&self, limit: usize) -> Received {
        Received {
            begin: format!("{} begin\n", self.mark).into_bytes(),
            end: format!("\n{} end ", self.mark).into_bytes(),
            text: Vec::new(),
            began: false,
            code: None,
            searched: 0,
            limit,
        }
    }
}

/// What has arrived on stdout or stderr.
pub(super) struct Received {
    begin: Vec<u8>,
    end: Vec<u8>,
    /// The output of the script. Until it begins, what `ssh`, sudo and the login shell said.
    pub text: Vec<u8>,
    /// Whether the script began.
    pub began: bool,
    /// The exit code of the script, when it has ended.
    pub code: Option<i32>,
    /// Up to where `text` has no mark.
    searched: usize,
    limit: usize,
}

/// More bytes than this limit.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct TooLarge(pub usize);

impl Received {
    /// Reads until the script or the stream ends.
    pub async fn read(&mut self, mut stream: impl AsyncRead + Unpin, limit: &Limit) -> Result<(), TooLarge> {
        let mut buffer = vec![0; 16 * 1024];
        while self.code.is_none() {
            match stream.read(&mut buffer).await {
                Ok(0) | Err(_) => break,
                Ok(length) => self.add(&buffer[..length]),
            }
            limit.note_output();
            if self.text.len() > self.limit {
                return Err(TooLarge(self.limit));
            }
        }
        Ok(())
    }

    fn add(&mut self, new: &[u8]) {
        self.text.extend_from_slice(new);
        if !self.began {
            let Some(at) = self.find(&self.begin) else {
                self.searched = self.text.len().saturating_sub(self.begin.len());
                return;
            };
            self.text.drain(..at + self.begin.len());
            self.began = true;
            self.searched = 0;
        }
        let Some(at) = self.find(&self.end) else {
            self.searched = self.text.len().saturating_sub(self.end.len());
            return;
        };
        self.searched = at;
        let rest = &self.text[at + self.end.len()..];
        // The line can arrive in two parts.
        if let Some(length) = rest.iter().position(|byte| *byte == b'\n') {
            let code = String::from_utf8_lossy(&rest[..length]).parse::<i32>();
            self.code = Some(code.unwrap_or(-1));
            self.text.truncate(at);
        }
    }

    fn find(&self, mark: &[u8]) -> Option<usize> {
        let found = memmem::find(self.text.get(self.searched..)?, mark)?;
        Some(self.searched + found)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
