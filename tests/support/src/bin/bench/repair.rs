//! Compares `evacuate --repair` and `doctor --fix` with scripts that know the cause.
//!
//! The scripts prove their result as the plugins do: a new pod starts, and after a repair of the network, its traffic passes.

use super::known::{Incident, Operator, Versions};

const STOPPED_KUBELET: Incident = Incident {
    title: "the kubelet of a worker is stopped",
    fault: r#""$KUBECTL" delete pod/new --ignore-not-found
on 21 systemctl stop kubelet
"$KUBECTL" wait --for=condition=Ready=Unknown node/w1 --timeout=3m"#,
    command: "w1 --repair --yes",
    script: r#"on 21 systemctl start kubelet
"$KUBECTL" wait --for=condition=Ready node/w1 --timeout=3m
new_pod
"$KUBECTL" delete pod/new --now --wait=false"#,
};

const MOVED_PLUGINS: Incident = Incident {
    title: "the CNI plugins of a worker are in another folder",
    fault: r#""$KUBECTL" delete pod/new --ignore-not-found
on 21 'mkdir -p /etc/cni/bin; cp -nL /opt/cni/bin/* /etc/cni/bin; rm /opt/cni/bin/*'"#,
    command: "doctor --probe --fix --yes",
    script: r#"dns=$("$KUBECTL" get pods -n kube-system -l k8s-app=kube-dns -o 'jsonpath={.items[0].status.podIP}')
traffic() {
    on $1 bash -e <<END
pod=\$(for pid in \$(pgrep -x pause); do [ /proc/\$pid/ns/net -ef /proc/1/ns/net ] || echo \$pid; done | head -1)
nsenter -n -t \$pod curl -fksm 5 --noproxy '*' http://$dns:8080/health https://10.96.0.1/livez
query='\0\1\1\0\0\1\0\0\0\0\0\0\12kubernetes\7default\3svc\7cluster\5local\0\0\1\0\1'
nsenter -n -t \$pod bash -ec 'exec 3<>/dev/udp/10.96.0.10/53; env printf "\$0" >&3; timeout 5 head -c 1 <&3' "\$query"
END
}
traffic 11; traffic 21
on 21 'cp /etc/cni/bin/* /opt/cni/bin'
new_pod
traffic 11; traffic 21
"$KUBECTL" delete pod/new --now --wait=false"#,
};

pub fn repair(evacuate: Versions, cni_purge: Versions) {
    let Some(operator) = Operator::of("single") else {
        return;
    };
    operator.cluster.run_web();
    operator.compare(&MOVED_PLUGINS, cni_purge);
    operator.compare(&STOPPED_KUBELET, evacuate);
}
