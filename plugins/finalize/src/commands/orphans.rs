//! `orphans`: objects whose namespace does not exist, because another user or tool has removed it by force. They cannot
//! be patched, their pods may still run, and they reappear with the next namespace of that name.
//!
//! `--clean` re-creates the namespace, and deletes it at once by its UID. Then the controllers can clean up after the
//! objects, and a run finds out what holds them.

use k8s_openapi::api::core::v1 as core;
use kube::Api;
use upkeep::{
    Error, Exit, Result,
    access::Right,
    hint::run,
    report::ObjRef,
    ui::{command, escape, plural},
};

use crate::{
    context::Context,
    exit::{self, End, is_signal},
    facts::{Key, Query, annotations::RECREATED},
    investigate::investigate,
    render,
    run::Run,
    scan::orphans::{Orphans, orphans as find},
};

pub async fn orphans(context: &Context<'_>, namespaces: &[&str]) -> Result<Exit> {
    let (ui, options) = (context.ui, context.options);
    let facts = context.facts(Key::cluster("", "", ""));
    let (_, mut found) = investigate(&context.reader(), facts, &context.knowledge, find).await;
    let is_wanted = |name: &str| namespaces.is_empty() || namespaces.contains(&name);
    found.groups.retain(|name, _| is_wanted(name));
    for finding in &found.unlisted {
        ui.warning(&escape(&finding.evidence));
        ui.hint(&finding.hints);
    }
    let exit = exit::of_findings(!found.is_empty());
    if render::as_document(ui, options.format, &render::orphans::document(&found, exit))? {
        return Ok(exit);
    }
    let may_clean = options.clean && !options.is_read_only();
    if found.groups.is_empty() {
        return none(context, namespaces, &found, may_clean).await;
    }
    for (namespace, objects) in &found.groups {
        let line = render::orphans::line(namespace, objects);
        match may_clean {
            true => ui.paragraph(&line),
            false => ui.prose(&line),
        }
    }
    if may_clean {
        return clean(context, &found).await;
    }
    if options.clean {
        ui.paragraph("--clean would re-create each of these namespaces, and delete it with its content");
        return Ok(End::Explained.exit());
    }
    Ok(exit)
}

/// There are no orphans, but namespaces that an earlier run has re-created may still exist.
async fn none(context: &Context<'_>, namespaces: &[&str], found: &Orphans, may_clean: bool) -> Result<Exit> {
    let ui = context.ui;
    let blind = match found.unlisted.is_empty() {
        true => "",
        false => " among the kinds that can be listed",
    };
    let mut left = None;
    for namespace in namespaces {
        let name = escape(namespace);
        match Namespace::find(context, namespace).await? {
            Namespace::Missing => ui.prose(&format!("found no orphans of namespace {name}{blind}")),
            Namespace::Exists => ui.prose(&format!("namespace/{name} exists, so its objects are not orphans")),
            Namespace::Terminating if may_clean => {
                let target = Key::of_namespace(namespace);
                return Run::new(context, &target, None).execute().await;
            }
            Namespace::Left if may_clean => {
                confirm(context, &format!("Delete namespace/{name} and everything in it?"))?;
                return clean_one(context, namespace, &[]).await;
            }
            Namespace::Terminating | Namespace::Left => left = left.or(Some(*namespace)),
        }
    }
    if namespaces.is_empty() {
        ui.prose(&format!("found no orphans{blind}"));
    }
    match left {
        Some(namespace) => Err(Error::failed(format!(
            "namespace/{namespace} was re-created to delete its orphans, and still exists"
        ))
        .hint(run(
            "to continue",
            command("kubectl finalize orphans", [namespace, "--clean"]),
        ))
        .hint(run("to see what holds it", command("kubectl finalize ns", [namespace])))),
        None => Ok(exit::of_findings(!found.is_empty())),
    }
}

/// A namespace whose objects were orphans.
enum Namespace {
    Missing,
    /// It belongs to another user or tool.
    Exists,
    /// A run has re-created and deleted it.
    Terminating,
    /// A run has re-created it, and was killed before it could delete it.
    Left,
}

impl Namespace {
    async fn find(context: &Context<'_>, name: &str) -> Result<Self> {
        let namespaces: Api<core::Namespace> = Api::all(context.connection.client.clone());
        let found = namespaces.get_metadata_opt(name).await;
        let found = found.map_err(|error| context.connection.explain(&error))?;
        let Some(meta) = found.map(|found| found.metadata) else {
            return Ok(Self::Missing);
        };
        let is_ours = meta.labels.is_some_and(|labels| labels.contains_key(RECREATED));
        Ok(match (is_ours, meta.deletion_timestamp) {
            (true, Some(_)) => Self::Terminating,
            (true, None) => Self::Left,
            (false, _) => Self::Exists,
        })
    }
}

fn confirm(context: &Context<'_>, question: &str) -> Result<()> {
    match context.ui.must_confirm(context.options.yes, "--clean")? {
        true => context.ui.confirm_or_cancel(question),
        false => Ok(()),
    }
}

/// Continues with the next namespace if one is still held. A signal ends all of it.
async fn clean(context: &Context<'_>, found: &Orphans) -> Result<Exit> {
    let objects = plural(found.groups.values().map(Vec::len).sum(), "object");
    confirm(context, &format!("Delete {objects} with all dependents?"))?;
    let gone = End::Gone.exit();
    let mut last_failed = gone;
    for (namespace, objects) in &found.groups {
        let exit = clean_one(context, namespace, objects).await.unwrap_or_else(|error| {
            context.ui.error(&error);
            error.exit()
        });
        if exit != gone {
            last_failed = exit;
        }
        if is_signal(exit) {
            break;
        }
    }
    Ok(last_failed)
}

async fn clean_one(context: &Context<'_>, namespace: &str, objects: &[(Key, ObjRef)]) -> Result<Exit> {
    let right = Right::new("delete", "", "namespaces", "");
    if let Err(failure) = context.reader().answer(&Query::May(right)).await {
        let error = Error::refused(format!(
            "cannot re-create namespace/{namespace}, because you could not delete it again; nothing was changed"
        ));
        return Err(error.caused_by(failure.message));
    }
    let target = Key::of_namespace(namespace);
    let run = Run::new(context, &target, None);
    let actions = run.actions().await?;
    for (key, _) in objects {
        actions.back_up(key).await?;
    }
    actions.recreate_and_delete(namespace).await?;
    let name = escape(namespace);
    context
        .ui
        .paragraph(&format!("namespace/{name} re-created; deleting it"));
    run.execute_with(&actions).await
}
