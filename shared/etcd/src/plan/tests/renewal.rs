//! A renewal takes its paths from the flags, and names what it leaves out.

use upkeep::tls::Shown;

use super::{recover::changed, *};
use crate::facts::{
    Local, Manifest,
    control_plane::{API_SERVER, KUBELET},
};

/// A control plane node whose certificates are in `folder`, and whose API server shows the one in `serving`.
fn renewal(folder: &str, serving: &str, links: &[(&str, &str)]) -> Result<Plan> {
    let mut cluster: Cluster = changed("");
    let local: &mut Local = &mut cluster.nodes[0].local;
    let manifest = Manifest {
        path: "/etc/kubernetes/manifests/kube-apiserver.yaml".to_owned(),
        command: vec![
            format!("--tls-cert-file={serving}"),
            format!("--kubelet-client-certificate={folder}/apiserver-kubelet-client.crt"),
        ],
        ..Manifest::default()
    };
    let plane = &mut local.control_plane;
    plane.manifests.insert(API_SERVER, vec![manifest]);
    plane.written = [(KUBELET, 0), ("scheduler.conf", 0)].into();
    plane.real_paths = links
        .iter()
        .map(|(path, real)| ((*path).to_owned(), (*real).to_owned()))
        .collect();
    for name in ["ca", "apiserver", "apiserver-kubelet-client"] {
        let shown = Shown {
            subject: String::new(),
            not_before: 0,
            not_after: 9,
            key: Vec::new(),
            names: Vec::new(),
            der: Vec::new(),
        };
        local.certificates.insert(format!("{folder}/{name}.crt"), vec![shown]);
    }
    let keys = &mut local.folders.entry(folder.to_owned()).or_default().entries;
    keys.insert("ca.key".to_owned(), 1);
    plan(&Goal::Renew, &cluster, &History::default())
}

fn issued(plan: &Plan) -> Vec<&str> {
    let each = plan.steps.iter().flat_map(|step| match &step.action {
        Action::OnNode(Task::Issue(all)) => all.as_slice(),
        _ => &[],
    });
    each.map(|one| one.leaf.name).collect()
}

#[test]
fn the_flags_and_the_real_paths_show_the_files_of_kubeadm() -> Result<()> {
    let (ssl, pki) = ("/etc/kubernetes/ssl/apiserver.crt", "/etc/kubernetes/pki/apiserver.crt");
    for plan in [
        renewal("/etc/kubernetes/ssl", ssl, &[])?,
        renewal("/srv/certificates", "/srv/certificates/apiserver.crt", &[])?,
        renewal("/etc/kubernetes/pki", ssl, &[(ssl, ssl), (pki, ssl)])?,
    ] {
        assert_eq!(issued(&plan), ["apiserver", "apiserver-kubelet-client"]);
        assert_eq!(plan.left, [""; 0]);
    }
    Ok(())
}

#[test]
fn a_certificate_of_the_site_is_named() -> Result<()> {
    let plan: Plan = renewal("/etc/kubernetes/pki", "/srv/api.crt", &[])?;
    assert_eq!(issued(&plan), ["apiserver-kubelet-client"]);
    assert!(
        plan.left
            .concat()
            .starts_with("cannot issue apiserver on node cp3: the node uses /srv/api.crt"),
        "{plan:?}"
    );
    Ok(())
}
