//! C08: a CNI plugin fails without a file that its agent creates.

use super::{Node, Scene, login::renew};
use crate::{decide::configs::used, problem::Problem, topic::Topic};

/// Settings of Calico and Flannel that name another file, or make the file optional.
const SETTINGS: [&str; 2] = ["\"nodename_file", "\"subnetFile\""];

/// C08: the file is missing.
pub fn files(scene: &Scene<'_>, node: &Node<'_>) -> Option<Vec<Problem>> {
    let local = node.local;
    // The files were read if the list has this folder.
    if !local.files.contains_key(&local.runtime.config_folder) {
        return None;
    }
    let mut found = Vec::new();
    for entry in scene.catalogue.cnis() {
        let mut plugins = used(local).filter(|plugin| entry.plugins.contains(&plugin.kind));
        let needs = |raw: &str| !SETTINGS.iter().any(|setting| raw.contains(setting));
        if plugins.any(|plugin| needs(&plugin.raw)) {
            let missing = entry.needs.iter().filter(|file| !local.files.contains_key(*file));
            found.extend(missing.map(|file| {
                let text = format!("the {} plugin cannot start pods: {file} is missing", entry.title);
                Problem::new("C08", Topic::AgentFiles, node.name, text).hint(renew(scene, node, entry))
            }));
        }
    }
    Some(found)
}

#[cfg(test)]
mod tests {
    use super::super::testing::{Case, agent, with_calico, with_flannel};
    use crate::facts::{File, Local};

    fn said(mut local: Local, files: &[&str]) -> Vec<String> {
        for file in files {
            local.files.insert((*file).to_owned(), File::default());
        }
        let mut case = Case::of(local);
        case.cluster.agents = vec![agent("calico-node"), agent("kube-flannel-ds")];
        let found = case.found("C08").into_iter();
        found.map(|finding| finding.evidence).collect()
    }

    #[test]
    fn c08_a_plugin_without_the_files_of_its_agent() {
        const FOLDER: &str = "/etc/cni/net.d";
        assert_eq!(
            said(with_calico(), &[FOLDER]),
            ["node node1: the Calico plugin cannot start pods: /var/lib/calico/nodename is missing"]
        );
        assert_eq!(
            said(with_flannel(), &[FOLDER]),
            ["node node1: the Flannel plugin cannot start pods: /run/flannel/subnet.env is missing"]
        );
        assert!(said(with_calico(), &[FOLDER, "/var/lib/calico/nodename"]).is_empty());
        // The files were not read.
        assert!(said(with_calico(), &[]).is_empty());
        // MicroK8s has the file elsewhere.
        let mut other = with_calico();
        other.configs[0].plugins[0].raw = r#"{"nodename_file":"/var/snap/microk8s/nodename"}"#.to_owned();
        assert!(said(other, &[FOLDER]).is_empty());
    }
}
