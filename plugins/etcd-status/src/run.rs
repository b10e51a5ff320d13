//! Runs the command: the status, explain, hosts, what-if or an operation.

use std::path::Path;

use serde::Serialize;
use upkeep::{Exit, Result, args::DryRun, checks, client::log_to_stderr, ui::Ui};
use upkeep_etcd::{
    Access, EtcdDiagnosis, Examination, Facts, Verdict, changes, operate, own_command, save_snapshot, usage,
    verify_snapshot,
};

use crate::{
    catalogue,
    cli::{Cli, Wanted},
    hosts,
    render::{
        self, Form,
        data::{self, SnapshotFile},
    },
    whatif::{self, Topology},
};

/// Runs the command.
///
/// # Errors
/// Invalid arguments or files.
pub async fn run(cli: &Cli, ui: &Ui) -> Result<Exit> {
    log_to_stderr(cli.kube.verbosity, ui);
    let form = cli.output.unwrap_or_default();
    DryRun::warn(cli.operation.dry_run, ui);
    let consent = cli.operation.consent();
    match cli.wanted()? {
        Wanted::Status => {
            let mut access = open(cli, ui).await?;
            if cli.watch {
                access.prepare_watch();
            }
            let (facts, diagnosis) = status(cli, &access).await;
            render::show(ui, form, &facts, &diagnosis)?;
            match cli.watch {
                true => watch(cli, ui, &access, diagnosis).await,
                false => Ok(exit(&diagnosis)),
            }
        }
        Wanted::Explain(word) => {
            let format = cli.output.and_then(render::Form::document).unwrap_or_default();
            match word {
                None => checks::list(ui, format, &catalogue::CHECKS.all()?),
                Some(word) => checks::explain(ui, format, &catalogue::one(&word)?),
            }
        }
        Wanted::Hosts(names) => hosts::run(cli, ui, names).await,
        Wanted::Sizes => render::sizes::print(ui, cli.output),
        Wanted::WhatIf(words) => what_if(cli, ui, words).await,
        Wanted::Operation(operation) => {
            let lines = if form.document().is_some() {
                ui.aside()
            } else {
                ui.clone()
            };
            let report = operate(&open(cli, ui).await?, &operation, &consent, &lines).await;
            if let Some(format) = form.document() {
                let mut document = upkeep::output::outcome("EtcdOperation", Some(&report), report.error.as_ref());
                if let Some(verdict) = report.verdict {
                    document.verdict = verdict.to_string();
                }
                document.print(ui, format)?;
            }
            report.error.map_or(Ok(Exit::Done), Err)
        }
        Wanted::Usage => {
            let usage = usage(&open(cli, ui).await?, ui).await;
            print(ui, form, "EtcdUsage", usage, |usage| {
                data::usage(ui, usage, form == Form::Wide)
            })
        }
        Wanted::Save(file) => {
            let saved = save_snapshot(
                &open(cli, ui).await?,
                Path::new(file),
                cli.operation.from.as_deref(),
                &consent,
                ui,
            )
            .await;
            print(
                ui,
                form,
                "EtcdSnapshot",
                saved.map(|saved| SnapshotFile::of(file, saved)),
                |file| file.show(ui, "saved"),
            )
        }
        Wanted::Verify(file) => {
            let verified = verify_snapshot(Path::new(file), ui).map(|verified| SnapshotFile::of(file, Some(verified)));
            print(ui, form, "EtcdSnapshot", verified, |file| file.show(ui, "verified"))
        }
    }
}

async fn open(cli: &Cli, ui: &Ui) -> Result<Access> {
    Access::open(&cli.options(ui)?, ui)
        .await
        .map_err(|error| cli.about_user(error))
}

async fn status(cli: &Cli, access: &Access) -> (Facts, EtcdDiagnosis) {
    let (facts, diagnosis) = access.diagnose_with(Examination::Whole).await;
    (facts, diagnosis.filtered(&cli.only, &cli.skip))
}

/// Programs get a document also after an error.
fn print<T: Serialize>(ui: &Ui, form: Form, kind: &'static str, result: Result<T>, show: impl Fn(&T)) -> Result<Exit> {
    match form.document() {
        Some(format) => upkeep::output::outcome(kind, result.as_ref().ok(), result.as_ref().err()).print(ui, format)?,
        None => result.iter().for_each(show),
    }
    result.map(|_| Exit::Done)
}

/// Reads the status and changes nothing.
async fn what_if(cli: &Cli, ui: &Ui, words: &[String]) -> Result<Exit> {
    let (facts, diagnosis) = status(cli, &open(cli, ui).await?).await;
    // A prediction needs the state of the members.
    let working = diagnosis
        .rows
        .iter()
        .filter(|row| row.votes && row.state.works())
        .count();
    if diagnosis.rows.is_empty()
        || (diagnosis.verdict == Verdict::Unknown && (cli.all_pairs || working < diagnosis.margin.need))
    {
        render::show(ui, cli.output.unwrap_or_default(), &facts, &diagnosis)?;
        return Ok(Exit::Failed);
    }
    let mut topology = Topology::of(&facts, &diagnosis);
    if cli.all_pairs {
        return render::whatif::pairs(ui, cli.output, &topology);
    }
    let planned = whatif::read(&mut topology, words)?;
    render::whatif::steps(ui, cli.output, &topology, &topology.play(&planned), &own_command(&[]))
}

/// Repeats until a signal arrives or the reader of stdout is gone.
async fn watch(cli: &Cli, ui: &Ui, access: &Access, mut before: EtcdDiagnosis) -> Result<Exit> {
    loop {
        if ui.stdout_is_gone() || ui.stdout_error().is_some() {
            return Ok(exit(&before));
        }
        tokio::time::sleep(cli.interval).await;
        let (facts, now) = status(cli, access).await;
        let changes = changes(&before, &now);
        if !changes.is_empty() {
            render::changes(ui, cli.output.unwrap_or_default(), &facts, &now, &changes)?;
        }
        before = now;
    }
}

fn exit(diagnosis: &EtcdDiagnosis) -> Exit {
    if diagnosis.is_bad() { Exit::Failed } else { Exit::Done }
}
