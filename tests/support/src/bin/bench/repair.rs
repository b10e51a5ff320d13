//! Compares `evacuate --repair` and `doctor --fix` with scripts that know the cause.

use super::known::{Incident, Operator, Versions};

const STOPPED_KUBELET: Incident = Incident {
    title: "the kubelet of a worker is stopped",
    fault: r#"on 21 systemctl stop kubelet
"$KUBECTL" wait --for=condition=Ready=Unknown node/w1 --timeout=3m"#,
    command: "w1 --repair --yes",
    script: r#"on 21 systemctl start kubelet
"$KUBECTL" wait --for=condition=Ready node/w1 --timeout=3m"#,
};

const MOVED_PLUGINS: Incident = Incident {
    title: "the CNI plugins of a worker are in another folder",
    fault: r#""$KUBECTL" delete pod/new --ignore-not-found
on 21 'mkdir -p /etc/cni/bin; cp -nL /opt/cni/bin/* /etc/cni/bin; rm /opt/cni/bin/*'"#,
    command: "doctor --probe --fix --yes",
    script: r#"on 21 'cp /etc/cni/bin/* /opt/cni/bin'
image=$("$KUBECTL" get deployment/web -o 'jsonpath={.spec.template.spec.containers[0].image}')
"$KUBECTL" run new --image="$image" --overrides='{"spec": {"nodeName": "w1"}}'
"$KUBECTL" wait --for=condition=Ready pod/new --timeout=3m"#,
};

pub fn repair(evacuate: Versions, cni_purge: Versions) {
    let Some(operator) = Operator::of("single") else {
        return;
    };
    operator.cluster.run_web();
    operator.compare(&MOVED_PLUGINS, cni_purge);
    operator.compare(&STOPPED_KUBELET, evacuate);
}
