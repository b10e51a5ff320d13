//! Reads files on a node.

use std::time::Duration;

use super::command::Purpose;
use super::error::HostError;
use super::{Host, Script};

/// The path is the first line of the input.
const READ: Script = Script::new(
    r#"IFS= read -r path
exec cat -- "$path""#,
);

impl Host {
    /// Reads a file. Returns nothing if it does not exist.
    ///
    /// # Errors
    /// As [`Host::succeed`]. [`HostError::Script`] if the file cannot be read.
    pub async fn read_file(&self, path: &str, limit: Duration) -> Result<Option<Vec<u8>>, HostError> {
        if !is_path(path) {
            let why = format!("{path:?} is not an absolute path");
            return Err(self.place(Purpose::Script).script_failed(1, &why));
        }
        let output = self.run(READ, format!("{path}\n").as_bytes(), limit).await?;
        match output.code {
            0 => Ok(Some(output.stdout)),
            _ if output.stderr.trim_end().ends_with(": No such file or directory") => Ok(None),
            code => Err(self.place(Purpose::Script).script_failed(code, &output.stderr)),
        }
    }
}

/// Whether the script can read the path from one line.
fn is_path(path: &str) -> bool {
    path.starts_with('/') && !path.ends_with('/') && !path.contains(['\n', '\0'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_absolute_paths_in_one_line() {
        assert!(is_path("/etc/kubernetes/a b"));
        for bad in ["", "/", "etc", "-x", "/a\nb", "/a/", "~/x"] {
            assert!(!is_path(bad), "{bad:?}");
        }
    }
}
