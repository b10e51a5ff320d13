//! Changes kernel settings, and the files that set them at a boot.

use upkeep::{
    Result,
    ssh::{Host, Script},
};

use super::make::Undo;
use crate::{change::Permitted, remedy::KernelStep};

const SCRIPT: Script = Script::on_node(include_str!("kernel.sh"));

/// A function of `kernel.sh`, and its arguments.
pub type Call = Vec<String>;

/// The change and its inverse. A module stays, because other programs can use it by then.
fn calls(step: &KernelStep) -> (Call, Option<Call>) {
    let call = |words: &[&str]| Call::from_iter(words.iter().copied().map(str::to_owned));
    match step {
        KernelStep::Load(module) => (call(&["load", module]), None),
        // A setting that comes with its module has no earlier value.
        KernelStep::Set { name, old, new } => (
            call(&["set_value", name, new]),
            (old != new).then(|| call(&["set_value", name, old])),
        ),
        KernelStep::Edit { file, line, old, new } => {
            let line: String = line.to_string();
            (
                call(&["edit", file, &line, old, new]),
                Some(call(&["edit", file, &line, new, old])),
            )
        }
        KernelStep::Append { file, text } => (call(&["append", file, text]), Some(call(&["remove", file, text]))),
    }
}

pub async fn run(changer: &Permitted<'_>, host: &Host, call: &Call) -> Result<()> {
    changer.permit.step().await?;
    host.call(
        SCRIPT,
        &Vec::from_iter(call.iter().map(String::as_str)),
        b"",
        changer.options.step_timeout,
    )
    .await?;
    Ok(())
}

pub async fn change(changer: &Permitted<'_>, host: &Host, steps: &[KernelStep], made: &mut Vec<Undo>) -> Result<()> {
    let files = steps.iter().filter_map(|step| match step {
        KernelStep::Edit { file, .. } => Some(file.clone()),
        KernelStep::Append { file, .. } => Some((*file).to_owned()),
        KernelStep::Load(_) | KernelStep::Set { .. } => None,
    });
    changer.save_node_with(host, files.collect()).await?;
    for (call, undo) in steps.iter().map(calls) {
        made.extend(undo.map(|undo| Undo::Kernel(host.clone(), undo)));
        run(changer, host, &call).await?;
    }
    Ok(())
}
