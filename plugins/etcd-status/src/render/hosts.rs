//! What checks by SSH can use on each node.

use serde::Serialize;
use upkeep::{
    Exit, Result, output,
    ui::{Ui, escape},
};
use upkeep_etcd::{HostState, Root};

use super::Form;

/// Prints a line for each node, and then the problems. The exit code is 0 if there are none.
///
/// # Errors
/// A document that cannot be written.
pub fn show(ui: &Ui, form: Option<Form>, hosts: &[HostState]) -> Result<Exit> {
    let exit = match hosts.iter().all(|host| host.problems.is_empty()) {
        true => Exit::Done,
        false => Exit::Failed,
    };
    if let Some(form) = form.and_then(Form::document) {
        let content = Document { hosts };
        let document = output::framed("EtcdHosts", 1, exit, content);
        ui.document(&output::document(form, &document)?);
        return Ok(exit);
    }
    let cells = |host: &HostState| {
        let text = |text: &str| match text {
            "" => "-".to_owned(),
            text => escape(text),
        };
        vec![
            text(&host.node),
            text(&host.address),
            text(host.address_source),
            text(host.user.as_deref().unwrap_or_default()),
            text(host.root.map_or("", Root::word)),
            text(&host.tools.join(",")),
        ]
    };
    ui.data(&ui.table(
        &["NODE", "ADDRESS", "FROM", "USER", "ROOT", "TOOLS"],
        hosts.iter().map(cells).collect(),
    ));
    if exit == Exit::Failed {
        ui.data("");
    }
    let styles = ui.out_styles();
    for problem in hosts.iter().flat_map(|host| &host.problems) {
        ui.prose(&styles.with_hint(&escape(&problem.evidence), &problem.hint));
    }
    Ok(exit)
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document<'a> {
    hosts: &'a [HostState],
}
