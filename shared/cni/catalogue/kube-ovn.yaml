# Kube-OVN.

- name: kube-ovn
  title: Kube-OVN
  role: cni
  daemonsets: [kube-ovn-cni]
  processes: [kube-ovn-daemon]
  plugins: [kube-ovn]
  networks: [kube-ovn]
  configs: ['[0-9]{2}-kube-ovn\.conflist']
  files:
    - /run/openvswitch/kube-ovn-daemon.sock
    - /usr/local/bin/kubectl-ko
    - /var/log/kube-ovn
  links:
    - {name: ovn0, kind: openvswitch}
    # The beginning of the ID of a sandbox, then the name of the link in the pod if it is not eth0.
    - {name: '[0-9a-f]{12}_h', kind: veth}
    - {name: '[0-9a-f]{1,11}_[a-z0-9]+_h', kind: veth}
  chains: ['OVN-(PREROUTING|POSTROUTING|OUTPUT|MASQUERADE|NAT-POLICY)', 'OVN-NAT-PSUBNET-.+']
  comments: ['kube-ovn (prerouting|postrouting|output) rules', 'ovn-subnet-gateway,.+']
  rules:
    - (INPUT|FORWARD) -m set --match-set ovn[46]0(subnets|services) (src|dst) -j ACCEPT
    - (INPUT|OUTPUT) .*-m set --match-set ovn[46]0services dst .*-j REJECT( .+)?
  sets:
    - ovn[46]0(services|subnets(-nat|-distributed-gw|-nat-policy)?|local-pod-ip-nat|other-node|natpr-.+)
    - ovn[46]t[0-9]+
  annotations: [ovn.kubernetes.io/]
  conditions: [JoinSubnetGatewayUnreachable]
  groups: [kubeovn.io]
  # Of kube-ovn-controller.
  finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller, ovn.kubernetes.io/fip, ovn.kubernetes.io/ovn_eip]
  # Open vSwitch and OVN, with their accounts, are not listed: their bridges can have the address of the node.
  objects:
    deployments.apps: [kube-system/kube-ovn-controller, kube-system/kube-ovn-monitor]
    daemonsets.apps: [kube-system/kube-ovn-pinger]
    services:
      - kube-system/kube-ovn-cni
      - kube-system/kube-ovn-controller
      - kube-system/kube-ovn-monitor
      - kube-system/kube-ovn-pinger
    configmaps: [kube-system/ovn-vpc-nat-config, kube-system/ovn-vpc-nat-gw-config]
  enforces_policies: true
  charts: [kube-ovn]
  sources:
    - https://github.com/kubeovn/kube-ovn/blob/master/dist/images/cleanup.sh
    - https://github.com/kubeovn/kube-ovn/blob/master/dist/images/uninstall.sh
    - https://github.com/kubeovn/kube-ovn/blob/master/dist/images/install-cni.sh
    - https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/const.go
    - https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/gateway_linux.go
    - https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
