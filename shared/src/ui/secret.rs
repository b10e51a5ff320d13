//! A question whose answer the terminal does not show.

use super::Ui;

impl Ui {
    /// Nothing if the echo cannot be turned off.
    #[cfg(unix)]
    pub fn ask_secret(&self, question: &str) -> Option<String> {
        use rustix::termios::{LocalModes, OptionalActions, tcgetattr, tcsetattr};

        let stdin = std::io::stdin();
        let usual = tcgetattr(&stdin).ok()?;
        let mut hidden = usual.clone();
        hidden.local_modes.remove(LocalModes::ECHO);
        hidden.local_modes.insert(LocalModes::ECHONL);
        tcsetattr(&stdin, OptionalActions::Now, &hidden).ok()?;
        let answer = self.ask(question);
        let _ = tcsetattr(&stdin, OptionalActions::Now, &usual);
        answer.ok()
    }

    /// Nothing without a console.
    #[cfg(windows)]
    pub fn ask_secret(&self, question: &str) -> Option<String> {
        self.flush();
        rpassword::prompt_password(format!("{question} ")).ok()
    }
}
