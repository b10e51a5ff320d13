//! What to do instead of removing a finalizer by force. An entry has only what is special about it, the rest is here.

use super::{Entry, Part, Risk};

impl Entry {
    /// What to do before the controller runs.
    pub fn preparation(&self) -> Option<String> {
        let first = self.first.as_ref()?;
        Some(format!("before the controller runs: {first}"))
    }

    /// What to do if the controller cannot run again.
    pub fn without_controller(&self) -> String {
        let cleanup = match self.risk {
            Risk::Bookkeeping => "",
            Risk::Orphans | Risk::External => "delete by hand what you no longer need, then ",
            Risk::Data => "save the data that you still need, then ",
        };
        format!("{cleanup}remove the finalizer")
    }

    /// What to do if the controller runs, but does not remove the finalizer.
    pub fn while_running(&self) -> &str {
        self.right
            .as_deref()
            .unwrap_or("check its log, and the events of the object")
    }

    /// What to do now if no running controller was found, the step that removes the cause first.
    pub fn while_down(&self) -> Vec<String> {
        let gone = format!("if the controller no longer exists: {}", self.without_controller());
        let gone: Option<String> = (self.risk > Risk::Bookkeeping).then_some(gone);
        let start: String = match (self.part_of, &self.first) {
            _ if self.legacy.is_some() => return self.steps(),
            (Some(Part::KubeApiserver | Part::NoProgram | Part::KubeControllerManager), _) => return self.steps(),
            // No pod shows whether it runs.
            (Some(Part::Outside), _) => format!("check that the controller runs; if so, {}", self.while_running()),
            (_, Some(first)) => format!("start the controller, but first: {first}"),
            (_, None) => "start the controller".to_owned(),
        };
        [start].into_iter().chain(gone).collect()
    }

    /// All steps, for a controller that may not run.
    pub fn steps(&self) -> Vec<String> {
        let special = self.right.clone();
        let start = match self.part_of {
            // Nobody can start what no longer removes it.
            _ if self.legacy.is_some() => return special.into_iter().collect(),
            Some(Part::KubeApiserver | Part::NoProgram) => return special.into_iter().collect(),
            Some(Part::KubeControllerManager) => {
                let runs = "check that kube-controller-manager runs".to_owned();
                return special.into_iter().chain([runs]).collect();
            }
            Some(Part::Outside) => "check that the controller runs",
            Some(Part::CloudControllerManager) | None => "start the controller",
        };
        let stays: &str = self.while_running();
        let general = [
            start.to_owned(),
            format!("if the finalizer stays: {stays}"),
            format!("if the controller no longer exists: {}", self.without_controller()),
        ];
        self.preparation().into_iter().chain(general).collect()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn the_special_steps_are_among_the_general_ones() {
        let steps = |more: &str| {
            let entry = format!("{{finalizers: [a], remover: b, protects: c, stripped: d, {more}}}");
            serde_yaml::from_str::<Entry>(&entry).unwrap().steps().join("; ")
        };
        for (entry, expected) in [
            (
                "risk: bookkeeping",
                "start the controller; if the finalizer stays: check its log, and the events of the object; if the \
                 controller no longer exists: remove the finalizer",
            ),
            (
                "risk: data, first: back up the volume, right: check the disk",
                "before the controller runs: back up the volume; start the controller; if the finalizer stays: check \
                 the disk; if the controller no longer exists: save the data that you still need, then remove the \
                 finalizer",
            ),
            (
                "risk: data, part_of: kube-controller-manager, right: delete the pods",
                "delete the pods; check that kube-controller-manager runs",
            ),
            ("risk: data, part_of: kube-apiserver, right: wait", "wait"),
            ("risk: data, part_of: no-program, right: back it up", "back it up"),
            ("risk: orphans, legacy: v2, right: remove it", "remove it"),
        ] {
            assert_eq!(steps(entry), expected);
        }
    }
}
