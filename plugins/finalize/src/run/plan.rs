//! Plans in files: written from a diagnosis, and checked when they are applied.

use std::{io::ErrorKind, path::Path};

use upkeep::{
    Error, Result,
    backup::{read_file, write_new},
    input,
    ui::{escape, plural},
};

use super::{Run, flags};
use crate::{
    diagnose::Diagnosis,
    facts::Facts,
    ladder::plan::{KIND, plan},
};

impl Run<'_> {
    /// A plan is for the object that it was written for.
    pub fn check_plan(&self, facts: &Facts) -> Result<()> {
        match (self.plan, self.uid(facts)) {
            (Some(plan), Some(uid)) if plan.uid != uid => Err(Error::refused(format!(
                "{} was re-created after the plan was written (the plan is for UID {}); nothing was changed",
                self.target, plan.uid
            ))),
            _ => Ok(()),
        }
    }

    pub fn write_plan(&self, file: &Path, facts: &Facts, diagnosis: &Diagnosis) -> Result<()> {
        let (ui, options) = (self.context.ui, self.context.options);
        let uid = self.uid(facts).unwrap_or_default();
        let limits = self.consent().limits(self.consent().force());
        let plan = plan(diagnosis, self.target, uid, &limits, facts.now);
        let failed = |e: &dyn std::fmt::Display| Error::failed(format!("cannot write {}", file.display())).caused_by(e);
        let text = serde_json::to_string_pretty(&plan).map_err(|e| failed(&e))?;
        let is_stdout = ["-", "/dev/stdout", "/dev/fd/1"].map(Path::new).contains(&file);
        let written = match is_stdout {
            true => {
                ui.document(&text);
                Ok(())
            }
            false => write(file, &(text + "\n")),
        };
        written.map_err(|e| match e.kind() {
            ErrorKind::AlreadyExists => failed(&e).hint("name a file that does not exist yet"),
            _ => failed(&e),
        })?;
        let name = file.display().to_string();
        if plan.steps.is_empty() {
            let text = format!("{name} has no steps, because none is allowed; re-run with --force-up-to to allow more");
            ui.warning(&escape(&text));
            return Ok(());
        }
        let apply = format!(
            "--apply={}",
            if is_stdout || input::is_pipe(file) {
                "FILE"
            } else {
                &name
            }
        );
        let flags = [apply].into_iter().chain(flags::force(options.force_up_to, &limits));
        let line = flags::line(flags.chain(flags::place(options, false)));
        let steps = plural(plan.steps.len(), "step");
        let name = escape(&name);
        ui.paragraph(&format!(
            "{steps} written to {name}; apply the plan with: kubectl finalize {line}"
        ));
        Ok(())
    }
}

/// Replaces only a plan that no other user can write, and follows no link except to a pipe of the shell.
fn write(file: &Path, text: &str) -> std::io::Result<()> {
    if file.starts_with("/dev/fd") {
        return std::fs::write(file, text);
    }
    let is_plan = |old: String| input::json(&old).is_ok_and(|old| old["kind"] == KIND);
    if !(file.symlink_metadata().is_ok_and(|old| old.is_file()) && read_file(file).is_ok_and(is_plan)) {
        return write_new(file, text);
    }
    let new = file.with_extension(format!("{}.new", std::process::id()));
    write_new(&new, text)?;
    std::fs::rename(new, file)
}
