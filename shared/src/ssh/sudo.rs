//! The password for sudo. The user gives it once. It stays in memory, and reaches only nodes that ask for it, on stdin.

use std::{
    collections::BTreeMap,
    process::Stdio,
    sync::{Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use secrecy::SecretString;

use super::{Evidence, Host, HostError, Script};

#[derive(Default)]
pub(super) struct Sudo {
    /// Held while the first node tries the password, so that a typo does not lock the account on all nodes.
    state: tokio::sync::Mutex<State>,
    /// The line with the password, by the address of each node that needs it.
    lines: Mutex<BTreeMap<String, SecretString>>,
}

#[derive(Default)]
enum State {
    #[default]
    NotAsked,
    Given(SecretString),
    Failed(Evidence),
}

impl Sudo {
    pub(crate) fn line_for(&self, address: &str) -> Option<SecretString> {
        self.lines().get(address).cloned()
    }

    fn lines(&self) -> MutexGuard<'_, BTreeMap<String, SecretString>> {
        self.lines.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Host {
    /// From now on, sudo on this node gets the password. `refusal` is its answer without one.
    pub(super) async fn unlock_sudo(&self, refusal: HostError, limit: Duration) -> Result<(), HostError> {
        let sudo = &self.shared.sudo;
        let mut state = sudo.state.lock().await;
        if let State::NotAsked = *state {
            *state = match self.ask_password().await {
                Some(line) => self.try_password(line, limit).await,
                None => State::Failed(refusal.evidence().clone()),
            };
        }
        match &*state {
            State::Given(line) => {
                sudo.lines().insert(self.address.clone(), line.clone());
                Ok(())
            }
            State::Failed(evidence) => Err(HostError::Sudo(Evidence {
                node: self.node.clone(),
                ..evidence.clone()
            })),
            State::NotAsked => Err(refusal),
        }
    }

    async fn try_password(&self, line: SecretString, limit: Duration) -> State {
        self.shared.sudo.lines().insert(self.address.clone(), line.clone());
        let tried = self.logged_in(Script::new(":"), b"", limit).await;
        self.shared.sudo.lines().remove(&self.address);
        match tried {
            Err(HostError::Sudo(evidence)) if evidence.said.contains("incorrect password") => State::Failed(evidence),
            _ => State::Given(line),
        }
    }

    async fn ask_password(&self) -> Option<SecretString> {
        const QUESTION: &str = "Password for sudo on the nodes:";
        let answer: String = match std::env::var_os("SUDO_ASKPASS").filter(|program| !program.is_empty()) {
            Some(program) => {
                let output = tokio::process::Command::new(program)
                    .arg(QUESTION)
                    .stdin(Stdio::null())
                    .output()
                    .await
                    .ok()?;
                String::from_utf8(output.stdout)
                    .ok()
                    .filter(|_| output.status.success())?
            }
            None => {
                let turn = self.shared.asking.as_ref()?.lock().await;
                let ui = turn.clone();
                // Other nodes are read meanwhile.
                tokio::task::spawn_blocking(move || ui.ask_secret(QUESTION))
                    .await
                    .ok()??
            }
        };
        Some(format!("{}\n", answer.lines().next().filter(|line| !line.is_empty())?).into())
    }
}
