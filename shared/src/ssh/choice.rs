//! Which nodes a command connects to. A machine can have left the cluster, and the API server can be down.

use k8s_openapi::api::core::v1::Node;
use kube::ResourceExt as _;

use super::SshArgs;
use crate::{
    Error, Result,
    ui::{Ui, escape, quoted},
};

/// The hint for an error of [`Choice::nodes`].
pub const NAME_THE_NODES: &str = "if the API server is down, name the nodes with --ssh-host=NODE=ADDRESS";

/// The nodes on the command line.
pub struct Choice<'a> {
    names: Vec<&'a str>,
    with_address: Vec<&'a str>,
}

impl<'a> Choice<'a> {
    /// Without `names`, the nodes of `--ssh-host` count as named.
    pub fn new(names: Vec<&'a str>, args: &'a SshArgs) -> Self {
        let with_address: Vec<&str> = args.ssh_hosts.iter().map(|(node, _)| node.as_str()).collect();
        Self {
            names: if names.is_empty() { with_address.clone() } else { names },
            with_address,
        }
    }

    /// The first name that has neither a node nor an address in `--ssh-host`.
    pub fn unknown(&self, has_node: impl Fn(&str) -> bool) -> Option<&'a str> {
        let mut names = self.names.iter().copied();
        names.find(|name| !has_node(name) && !self.with_address.contains(name))
    }

    /// The listed nodes and the named ones, sorted by name. Warns if the list has failed.
    ///
    /// # Errors
    /// The list has failed, and no node is named.
    pub fn nodes(&self, ui: &Ui, listed: Result<Vec<Node>>) -> Result<Vec<Node>> {
        match listed {
            Ok(nodes) => Ok(self.added_to(nodes)),
            Err(error) if self.names.is_empty() => Err(error),
            Err(error) => {
                let reason = escape(&error.to_string());
                ui.warning(&format!("connecting only to the nodes that you name: {reason}"));
                Ok(self.added_to(Vec::new()))
            }
        }
    }

    fn added_to(&self, mut nodes: Vec<Node>) -> Vec<Node> {
        for &name in &self.names {
            if !nodes.iter().any(|node| node.name_any() == name) {
                let mut node = Node::default();
                node.metadata.name = Some(name.to_owned());
                nodes.push(node);
            }
        }
        nodes.sort_by_key(Node::name_any);
        nodes
    }
}

/// Adds the hint for a name that [`Choice::unknown`] has found.
pub fn suggest_address(error: Error, name: &str) -> Error {
    let flag = quoted(&format!("--ssh-host={name}=ADDRESS"));
    error.hint(format!("for a machine outside the cluster, add {flag}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_win_over_addresses_and_listed_nodes_stay() {
        let args = SshArgs {
            ssh_hosts: vec![("old".to_owned(), "10.0.0.9".to_owned())],
            ..SshArgs::default()
        };
        let mut listed = Node::default();
        listed.metadata.name = Some("cp2".to_owned());
        listed.metadata.uid = Some("1".to_owned());
        for (names, wanted) in [(vec![], ["cp2", "old"]), (vec!["cp2", "cp1", "cp1"], ["cp1", "cp2"])] {
            let nodes = Choice::new(names, &args).added_to(vec![listed.clone()]);
            assert_eq!(nodes.iter().map(Node::name_any).collect::<Vec<_>>(), wanted);
            assert!(nodes.contains(&listed));
        }
        let choice = Choice::new(vec!["cp2", "old", "cp9"], &args);
        assert_eq!(choice.unknown(|name| name == "cp2"), Some("cp9"));
    }
}
