//! What looks like residue can still be in use: by another CNI that calls the plugin, or by a cluster.

use super::Refusal;
use crate::{
    decide::{
        Claim, Item,
        claim::Context,
        plan::sandboxes::{attached, multus, old_stand_in},
        target::Target,
    },
    facts::{Config, Route, Sandbox},
};

/// Without the plugin of the CNI, no pod could start with the configuration that the runtime uses afterwards.
pub fn configuration(context: &Context<'_>, target: &Target<'_>, own: &[&Claim]) -> Option<Refusal> {
    let title = &target.entry.title;
    let is_its = |program: &str| {
        target
            .entries()
            .flat_map(|entry| &entry.plugins)
            .any(|plugin| plugin == program)
    };
    let is_deleted = |config: &&Config| {
        let file = config.path.rsplit('/').next().unwrap_or_default();
        let is_named = target
            .entries()
            .flat_map(|entry| &entry.configs)
            .any(|name| name.matches(file));
        let is_claimed = own
            .iter()
            .any(|claim| matches!(&claim.item, Item::Config(path) if *path == config.path));
        is_claimed && (is_named || config.plugins.first().is_none_or(|first| is_its(&first.kind)))
            || old_stand_in(context.local) == Some(&config.path)
    };
    let next = context.local.configs.iter().find(|config| !is_deleted(config))?;
    let path = &next.path;
    if multus::calls(next, target) {
        return Some(Refusal::new(
            format!("Multus still calls {title} for each new pod ({path})"),
            "make another CNI the default network of Multus, or remove Multus first",
        ));
    }
    let called = next
        .plugins
        .iter()
        .flat_map(|plugin| plugin.programs())
        .find(|program| is_its(program))?;
    Some(Refusal::new(
        format!("{path} belongs to another CNI, and calls the plugin {called} of {title}"),
        "remove this plugin from the configuration of that CNI first",
    ))
}

/// Pods of another CNI can depend on the routes of this one, as those of Canal do on the tunnel of Flannel.
pub fn traffic(context: &Context<'_>, target: &Target<'_>, own: &[&Claim]) -> Option<Refusal> {
    let (local, title) = (context.local, &target.entry.title);
    let is_its = |route: &Route| {
        own.iter().any(|claim| match &claim.item {
            Item::Route(own) => own == route,
            Item::Link(link) => route.device.as_ref() == Some(&link.name),
            _ => false,
        })
    };
    let routes: Vec<&Route> = local
        .routes
        .iter()
        .filter(|route| route.gateway.is_some() && context.leads_to_pods(route))
        .collect();
    let link: &String = routes
        .first()
        .filter(|_| routes.iter().copied().all(is_its))?
        .device
        .as_ref()?;
    let attached = attached(context, target, own)?;
    let users: Vec<&Sandbox> = local
        .runtime
        .sandboxes
        .iter()
        .filter(|sandbox| {
            let mut addresses = local
                .cache
                .iter()
                .filter(|result| result.sandbox == sandbox.id)
                .flat_map(|result| &result.addresses);
            sandbox.is_ready
                && attached.iter().all(|one| one.sandbox.id != sandbox.id)
                && addresses.any(|address| context.is_for_pods(&address.to_string()))
        })
        .collect();
    (!users.is_empty()).then(|| {
        Refusal::new(
            format!(
                "pods of another CNI reach other nodes only by the routes of {title} on {link}: {}",
                super::names(users.into_iter())
            ),
            "move these pods first, or remove their CNI first",
        )
    })
}

/// Without an API server, only a reset shows that the CNI is not installed.
pub fn cluster(context: &Context<'_>) -> Option<Refusal> {
    let has_pods = context.local.runtime.sandboxes.iter().any(|sandbox| sandbox.is_ready);
    let evidence = match &context.local.joined_by {
        Some(path) => format!("{path} exists"),
        None => has_pods.then(|| "it runs pods".to_owned())?,
    };
    context.cluster.is_absent.then(|| {
        Refusal::new(
            format!("it still belongs to a cluster: {evidence}"),
            "re-run without --no-cluster",
        )
    })
}
