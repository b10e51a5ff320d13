//! A node that stops answering SSH between the preview and its steps.

use std::time::Duration;

use upkeep::{Error, Exit, Result};

use super::{Action, Step};
use crate::facts::Machine;

const PATIENCE: Duration = Duration::from_secs(120);

/// A wait for the first unread node that has a `confirmed` step. `elapsed` is the time since the last repair.
///
/// # Errors
/// Why the node is unread, if it stays so.
pub fn await_unread(machines: &[Machine], confirmed: &[Step], elapsed: Duration) -> Result<Option<Step>> {
    let has_step = |machine: &&Machine| {
        let is_on_it = |step: &Step| step.member == machine.node && matches!(step.action, Action::OnNode(_));
        confirmed.iter().any(is_on_it)
    };
    let mut planned = machines.iter().filter(has_step);
    match planned.find_map(|machine| Some((machine, machine.local.as_ref().err()?))) {
        None => Ok(None),
        Some((machine, _)) if elapsed < PATIENCE => Ok(Some(Step::wait(&machine.node, "answers by SSH"))),
        Some((_, why)) => Err(Error::from(why.clone()).with_exit(Exit::Incomplete)),
    }
}

#[cfg(test)]
mod tests {
    use upkeep::ssh::{Evidence, HostError};

    use super::{super::Task, *};

    #[test]
    fn only_a_node_with_a_step_gets_a_wait_and_that_wait_ends() -> Result<()> {
        let unread = [Machine {
            node: "cp2".to_owned(),
            address: "10.0.0.2".to_owned(),
            local: Err(HostError::TimedOut(Evidence::default())),
        }];
        let start = |node: &str| Step {
            action: Action::OnNode(Task::StartKubelet),
            ..Step::wait(node, "")
        };
        assert_eq!(await_unread(&unread, &[start("cp3")], PATIENCE)?, None);
        assert_eq!(
            await_unread(&unread, &[start("cp2")], Duration::ZERO)?,
            Some(Step::wait("cp2", "answers by SSH"))
        );
        let ended = await_unread(&unread, &[start("cp2")], PATIENCE);
        assert_eq!(ended.err().map(|error| error.exit()), Some(Exit::Incomplete));
        Ok(())
    }
}
