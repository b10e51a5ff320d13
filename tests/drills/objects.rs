//! `kubectl finalize`.

use crate::site::{Site, until};

/// The controller of their finalizer was uninstalled.
const INGRESSES: &str = r#"kubectl create namespace shop
for name in web admin; do
    kubectl -n shop create ingress $name --default-backend=web:80
    kubectl -n shop patch ingress $name -p '{"metadata": {"finalizers": ["example.com/load-balancer"]}}'
done"#;
const ANSWERS: &str = "--force-up-to=strip --yes";

pub fn never_deleted(site: &Site) {
    site.admin(INGRESSES);
    site.try_admin("kubectl -n shop delete ingress web --timeout=2s")
        .expect(1);
    site.incident("finalize ingress NAME -n NAMESPACE", &format!("web shop {ANSWERS}"))
        .expect(0);
    assert_eq!(
        site.admin("kubectl -n shop get ingress -o name"),
        "ingress.networking.k8s.io/admin\n"
    );

    site.admin("kubectl delete namespace shop --wait=false");
    until("the condition", || {
        site.cluster
            .get("namespace/shop")
            .to_string()
            .contains("has finalizers remaining")
    });
    site.incident("finalize ns NAME", &format!("shop {ANSWERS}")).expect(0);
    assert_eq!(
        site.admin("kubectl get namespace shop --ignore-not-found; kubectl get ingress -A -o name"),
        ""
    );
}
