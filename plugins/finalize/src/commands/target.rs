//! The target of a run: the object on the command line, or the one in a plan.

use std::path::Path;

use upkeep::{
    Error, Exit, Result,
    args::{is_label, is_subdomain},
    discovery::Kind,
    input,
    ui::{list, rerun},
};

use crate::{
    context::Context,
    facts::{Key, Query, Reply, SYSTEM},
    ladder::plan::{self, Plan},
};

pub async fn named(context: &Context<'_>, kind: &str, name: &str) -> Result<Key> {
    if matches!(name, "." | "..") {
        return Err(Error::usage(format!("{name:?} is not the name of an object")));
    }
    let discovery = &context.discovery;
    let found = discovery.find(kind).ok_or_else(|| {
        let error = Error::failed(format!("the server doesn't have a resource type {kind:?}"));
        discovery.dark.iter().fold(error, |error, unavailable| {
            let service = unavailable.api_service();
            error.hint(format!("{service} does not respond: {}", unavailable.reason))
        })
    })?;
    let namespace = context.connection.namespace.as_str();
    // It becomes a part of URL paths.
    if found.namespaced && !is_label(namespace) {
        return Err(Error::usage(format!("{namespace:?} is not the name of a namespace")));
    }
    let target = Key::new(found, Some(namespace), name);
    not_of_the_system(&target)?;
    check_absent(context, found, &target).await?;
    Ok(target)
}

/// How many namespaces are named.
const SHOWN: usize = 3;

/// "Does not exist" means success, so a mistake in the name must not look like it. The server is asked first, because
/// aggregated APIs have their own rules for names.
async fn check_absent(context: &Context<'_>, kind: &Kind, target: &Key) -> Result<()> {
    let (name, reader) = (target.name.as_str(), context.reader());
    let lacks_namespace = kind.namespaced && context.options.namespace.is_none();
    if can_exist(target) && !lacks_namespace {
        return Ok(());
    }
    // The run reports a server that does not respond.
    let read = tokio::time::timeout(context.time_left(), reader.answer(&Query::Get(target.clone()))).await;
    if !matches!(read, Ok(Err(failure)) if failure.is_not_found()) {
        return Ok(());
    }
    if !can_exist(target) {
        let error = Error::usage(format!("no {} can have the name {name:?}", target.singular()));
        return Err(error.hint("name one object, and check for upper-case letters, blanks and commas"));
    }
    let same_name = format!("metadata.name={name}");
    let listed = tokio::time::timeout(context.time_left(), reader.metadata(kind, None, &same_name)).await;
    let Ok(Ok(Reply::Metadata(others))) = listed else {
        return Ok(());
    };
    let stuck = others.iter().filter(|other| other.name == name && other.is_deleting());
    let namespaces: Vec<&str> = stuck.filter_map(|other| other.namespace.as_deref()).collect();
    if namespaces.is_empty() {
        return Ok(());
    }
    let error = Error::usage(format!(
        "{target} does not exist, but one of this name is Terminating in namespace {}",
        list(&namespaces, SHOWN)
    ));
    let commands = namespaces
        .iter()
        .take(SHOWN)
        .map(|namespace| rerun([format!("--namespace={namespace}").as_str()]));
    Err(commands.fold(error, Error::hint))
}

fn can_exist(
    Key {
        group, plural, name, ..
    }: &Key,
) -> bool {
    match (group.as_str(), plural.as_str()) {
        ("", "namespaces" | "services") => is_label(name),
        ("rbac.authorization.k8s.io" | "certificates.k8s.io" | "apiregistration.k8s.io" | "policy", _)
        | (_, "events" | "ipaddresses" | "csidrivers" | "leasecandidates") => name.trim() == name,
        _ => is_subdomain(name),
    }
}

pub fn parse_plan(text: &str, file: &Path) -> Result<Plan> {
    let name = file.display();
    let plan: Plan = input::json(text)
        .and_then(input::typed)
        .map_err(|e| Error::failed(format!("{name} is not a plan of kubectl finalize")).caused_by(e))?;
    if plan.kind != plan::KIND || plan.version != 1 {
        return Err(Error::failed(format!("this version cannot read the plan {name}"))
            .caused_by(format!("it has kind {} and version {}", plan.kind, plan.version)));
    }
    let target = &plan.target;
    not_of_the_system(target)?;
    // Only the names of built-in kinds have known rules.
    let is_impossible = target.name.is_empty() || crate::facts::is_built_in(&target.group) && !can_exist(target);
    if is_impossible
        || target
            .namespace
            .as_deref()
            .is_some_and(|namespace| !is_label(namespace))
    {
        return Err(Error::usage(format!(
            "the target of the plan {name} cannot exist: {:?}",
            target.to_string()
        ))
        .hint("write the plan again with --plan-out"));
    }
    Ok(plan)
}

pub fn planned(context: &Context<'_>, file: &Path) -> Result<Plan> {
    let plan = parse_plan(&input::read(file, Exit::Failed)?, file)?;
    let target = &plan.target;
    if context
        .discovery
        .versions(&target.group, &target.plural)
        .next()
        .is_none()
    {
        return Err(Error::failed(format!(
            "the server does not serve {}; nothing was changed",
            target.plural
        )));
    }
    Ok(plan)
}

fn not_of_the_system(target: &Key) -> Result<()> {
    if !target.is_namespace() || !SYSTEM.contains(&target.name.as_str()) {
        return Ok(());
    }
    let name = &target.name;
    let error = Error::refused(format!(
        "finalize never changes namespace/{name}, because it belongs to the cluster itself; nothing was changed"
    ));
    Err(error.hint("name the stuck object in it instead"))
}
