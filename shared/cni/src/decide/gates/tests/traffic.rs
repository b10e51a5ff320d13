use super::*;

#[test]
fn the_tunnel_of_flannel_stays_while_a_pod_of_canal_needs_it() {
    let (catalogue, mut local): (Catalogue, Local) = (Catalogue::built_in().unwrap(), with_pod());
    let cluster = Cluster {
        pools: vec!["10.244.0.0/16".to_owned()],
        ..Cluster::default()
    };
    let said = |local: &Local| {
        format!(
            "{:?}",
            refusals(
                &Context::new(local, &cluster, &catalogue),
                "node1",
                &Target::new(&catalogue, "flannel").unwrap(),
                Mode::NodesOnly
            )
        )
    };
    let by = |link: &str| Route {
        gateway: Some("10.244.1.0".to_owned()),
        ..route("10.244.1.0/24", link)
    };
    local.runtime.sandboxes[0].is_ready = true;
    local.cache[0].addresses = vec!["10.244.0.5".parse().unwrap()];
    local.links.push(link("flannel.1", "vxlan", "10.244.0.0/32"));
    local.routes.push(by("flannel.1"));
    assert!(said(&local).contains("on flannel.1: shop/web"));
    local.routes.push(by("vxlan.calico"));
    assert_eq!(said(&local), "[]");
    local.files.insert(
        "/etc/cni/net.d/10-canal.conflist.cilium_bak".to_owned(),
        File::default(),
    );
    assert!(said(&local).contains("a part of Canal"));
}
