//! Helpers to patch objects.

use std::sync::OnceLock;

use k8s_openapi::api::core::v1 as core;
use kube::{
    Error, ResourceExt,
    api::{DeleteParams, Patch, PatchParams, PostParams, Preconditions},
};
use serde_json::Value;

use super::reply;
use crate::{
    engine::event::Reply,
    gather::{Nodes, in_short},
};

static MANAGER: OnceLock<&str> = OnceLock::new();

/// Sets the name of the program, because other plugins use this crate too. Only the first call counts.
pub fn act_as(program: &'static str) {
    MANAGER.get_or_init(|| program);
}

/// Name of the program in `managedFields`, in the source of Events and in the path of backups.
pub fn manager() -> &'static str {
    MANAGER.get().copied().unwrap_or("kubectl-evacuate")
}

/// For a patch, with this plugin as the field manager.
pub fn params() -> PatchParams {
    PatchParams {
        field_manager: Some(manager().into()),
        ..PatchParams::default()
    }
}

/// For a new object, with this plugin as the field manager.
pub fn post_params() -> PostParams {
    PostParams {
        field_manager: Some(manager().into()),
        ..PostParams::default()
    }
}

/// Deletes an object only if it has not changed since it was read.
pub fn unchanged(read: &impl ResourceExt) -> DeleteParams {
    DeleteParams {
        preconditions: Some(Preconditions {
            uid: read.uid(),
            resource_version: read.resource_version(),
        }),
        ..DeleteParams::default()
    }
}

pub async fn json_patch(nodes: &Nodes, name: &str, patch: Value) -> Result<(), Error> {
    let patch = serde_json::from_value(patch).map_err(Error::SerdeError)?;
    nodes
        .patch(name, &params(), &Patch::<core::Node>::Json(patch))
        .await
        .map(drop)
}

/// Sends these patches one after another until the server accepts the content of one. Returns its index, and why the
/// server refused the first.
///
/// # Errors
/// The server's for the last patch, or one that does not depend on the content.
pub async fn first_accepted(
    nodes: &Nodes,
    name: &str,
    params: &PatchParams,
    patches: Vec<Value>,
) -> Result<(usize, Option<String>), Error> {
    let last = patches.len().saturating_sub(1);
    let mut refused = None;
    for (index, patch) in patches.into_iter().enumerate() {
        let Err(error) = nodes.patch(name, params, &Patch::Merge(patch)).await else {
            return Ok((index, refused));
        };
        match refuses_content(reply::of(&error)) {
            Some(text) if index < last => drop(refused.get_or_insert(text)),
            _ => return Err(error),
        }
    }
    Ok((last, refused))
}

/// The server's message, if it refuses the content of the patch rather than the permission to send one.
fn refuses_content(reply: Reply) -> Option<String> {
    match reply {
        Reply::Denied(text) | Reply::Rejected(text) => Some(text),
        // Built-in admission plugins also respond with 403.
        Reply::Forbidden(text) if in_short(&text) == text => Some(text),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn r05_what_is_refused_for_its_content() {
        let denied = "nodes \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'p' denied request: no";
        let right = "nodes \"a\" is forbidden: User \"u\" cannot patch resource \"nodes\" in API group \"\"";
        let plugin = "nodes \"a\" is forbidden: is not allowed to modify labels: x";
        assert!(refuses_content(Reply::Denied(denied.into())).is_some());
        assert!(refuses_content(Reply::Rejected("Too long: may not be more than 262144 bytes".into())).is_some());
        assert!(refuses_content(Reply::Forbidden(plugin.into())).is_some());
        assert!(refuses_content(Reply::Forbidden(right.into())).is_none());
        for other in [
            Reply::NotFound,
            Reply::Conflict("c".into()),
            Reply::Unavailable("u".into()),
        ] {
            assert!(refuses_content(other).is_none());
        }
    }
}
