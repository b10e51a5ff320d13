//! Runs the command: the status, explain, hosts or what-if.

use upkeep::{Exit, Result, client::log_to_stderr, ui::Ui};

use crate::{
    access::Access,
    catalogue,
    cli::{Cli, Wanted},
    decide::{Diagnosis, Verdict, changes},
    hosts, render,
    whatif::{self, Topology},
};

/// Runs the command.
///
/// # Errors
/// Invalid arguments or files.
pub async fn run(cli: &Cli, ui: &Ui) -> Result<Exit> {
    log_to_stderr(cli.kube.verbosity, ui);
    let form = cli.output.unwrap_or_default();
    match cli.wanted()? {
        Wanted::Status => {
            let access = Access::open(cli, ui).await?;
            let (facts, diagnosis) = access.diagnose(cli).await;
            render::show(ui, form, &facts, &diagnosis)?;
            match cli.watch {
                true => watch(cli, ui, &access, diagnosis).await,
                false => Ok(exit(&diagnosis)),
            }
        }
        Wanted::Explain(None) => render::explain::all(ui, cli.output, &catalogue::all()?),
        Wanted::Explain(Some(word)) => render::explain::one(ui, cli.output, &catalogue::one(&word)?),
        Wanted::Hosts(names) => hosts::run(cli, ui, names).await,
        Wanted::Sizes => render::sizes::print(ui, cli.output),
        Wanted::WhatIf(words) => what_if(cli, ui, words).await,
    }
}

/// Reads the status and changes nothing.
async fn what_if(cli: &Cli, ui: &Ui, words: &[String]) -> Result<Exit> {
    let (facts, diagnosis) = Access::open(cli, ui).await?.diagnose(cli).await;
    // A prediction needs the state of the members.
    if diagnosis.rows.is_empty() || diagnosis.verdict == Verdict::Unknown {
        render::show(ui, cli.output.unwrap_or_default(), &facts, &diagnosis)?;
        return Ok(Exit::Failed);
    }
    let mut topology = Topology::of(&facts, &diagnosis);
    if cli.all_pairs {
        return render::whatif::pairs(ui, cli.output, &topology);
    }
    let planned = whatif::read(&mut topology, words)?;
    render::whatif::steps(
        ui,
        cli.output,
        &topology,
        &topology.play(&planned),
        &cli.same_access("kubectl etcd-status"),
    )
}

/// Repeats until a signal arrives or the reader of stdout is gone.
async fn watch(cli: &Cli, ui: &Ui, access: &Access, mut before: Diagnosis) -> Result<Exit> {
    loop {
        if ui.stdout_is_gone() || ui.stdout_error().is_some() {
            return Ok(exit(&before));
        }
        tokio::time::sleep(cli.interval).await;
        let (facts, now) = access.diagnose(cli).await;
        let changes = changes(&before, &now);
        if !changes.is_empty() {
            render::changes(ui, cli.output.unwrap_or_default(), &facts, &now, &changes)?;
        }
        before = now;
    }
}

fn exit(diagnosis: &Diagnosis) -> Exit {
    if diagnosis.is_bad() { Exit::Failed } else { Exit::Done }
}
