# Finalizers of pod networks, network policies, gateways, service meshes, DNS and tunnels.

- finalizers: [tigera.io/operator-cleanup, "operator.tigera.io/*-controller"]
  kinds: [Installation]
  remover: tigera-operator
  namespaces: [tigera-operator]
  workloads: [tigera-operator]
  leases: [operator-lock]
  protects: "that pods such as calico-kube-controllers stop before the pod network is removed"
  stripped: "ServiceAccounts and ClusterRoles of Calico can stay Terminating"
  first: "wait until the cluster can lose its pod network"
  right: "check that the APIServer, Whisker, Goldmane, GatewayAPI and ManagementClusterConnection objects are deleted, too"
  risk: orphans
  source: https://github.com/tigera/operator/blob/master/pkg/controller/installation/core_controller.go
  symbol: OperatorCompleteFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [tigera.io/cni-protector]
  kinds: [ServiceAccount, ClusterRole, ClusterRoleBinding]
  remover: tigera-operator
  namespaces: [tigera-operator]
  workloads: [tigera-operator]
  leases: [operator-lock]
  protects: "that the network plugin keeps its permissions while pods such as calico-kube-controllers stop"
  stripped: "pods can stay Terminating, because the network plugin loses its permissions"
  right: "check what holds the Installation, or remove the finalizer if there is no Installation"
  risk: orphans
  source: https://github.com/tigera/operator/blob/master/pkg/controller/installation/core_controller.go
  symbol: CNIPluginFinalizedObjects
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [tigera.io/eck-cleanup]
  kinds: [LogStorage]
  remover: tigera-operator
  namespaces: [tigera-operator]
  workloads: [tigera-operator]
  leases: [operator-lock]
  protects: "that Elasticsearch is deleted before its LogStorage"
  stripped: "no difference: garbage collection deletes Elasticsearch anyway"
  first: "back up the logs in Elasticsearch"
  right: "check that the Elasticsearch object is deleted"
  risk: bookkeeping
  source: https://github.com/tigera/operator/blob/master/pkg/controller/logstorage/elastic/elastic_controller.go
  symbol: handleLogStorageFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code
  owned: true

- finalizers: [tigera.io/es-user-cleanup]
  kinds: [Tenant]
  remover: tigera-operator
  namespaces: [tigera-operator]
  workloads: [tigera-operator]
  leases: [operator-lock]
  protects: "that the operator first tries to delete a user of the tenant in Elasticsearch"
  stripped: "all users of the tenant stay in Elasticsearch, and can still log in"
  right: "check that the operator can reach Elasticsearch"
  risk: external
  source: https://github.com/tigera/operator/blob/master/pkg/controller/logstorage/users/users_controller.go
  symbol: cleanupStaleUsers
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [projectcalico.org/tier-controller]
  kinds: [Tier]
  remover: calico-kube-controllers
  namespaces: [calico-system, kube-system]
  workloads: [calico-kube-controllers]
  protects: "that the policies in the tier are deleted before the tier"
  stripped: "the policies stay in force, but are evaluated after those of all other tiers"
  right: "copy the policies that you need into another tier, then delete those in this tier"
  risk: orphans
  source: https://github.com/projectcalico/calico/blob/master/kube-controllers/pkg/controllers/tier/tier_controller.go
  symbol: countPoliciesInTier
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [projectcalico.org/ippool-finalizer]
  kinds: [IPPool]
  remover: calico-kube-controllers
  namespaces: [calico-system, kube-system]
  workloads: [calico-kube-controllers]
  protects: "that an IPPool exists while its addresses are used"
  stripped: "pods that use its addresses can lose their connections"
  right: "check that an IPPool with other addresses exists, set spec.disabled of this one to true, then restart the pods that use it"
  risk: orphans
  source: https://github.com/projectcalico/calico/blob/master/kube-controllers/pkg/controllers/ippool/pool_controller.go
  symbol: reconcileFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [migration.projectcalico.org/v1-crd-cleanup]
  kinds: [DatastoreMigration]
  remover: calico-kube-controllers
  namespaces: [calico-system, kube-system]
  workloads: [calico-kube-controllers]
  protects: "that the migration is rolled back, or that the old CRDs are deleted"
  stripped: "after an incomplete migration, Calico can stay locked, and new pods then get no network"
  first: "save the objects of the crd.projectcalico.org CRDs"
  right: "its status.message names the cause"
  risk: orphans
  source: https://github.com/projectcalico/calico/blob/master/kube-controllers/pkg/controllers/migration/controller.go
  symbol: handleDeletion
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [k8s.ovn.org/user-defined-network-protection]
  kinds: [NetworkAttachmentDefinition]
  remover: ovnkube-control-plane
  namespaces: [openshift-ovn-kubernetes, ovn-kubernetes]
  workloads: [ovnkube-control-plane]
  leases: [ovn-kubernetes-master]
  protects: "that the network exists while pods use it"
  stripped: "pods in this namespace that use the network can lose their connections"
  risk: orphans
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/clustermanager/userdefinednetwork/controller_helper.go
  symbol: deleteNAD
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [k8s.ovn.org/user-defined-network-protection]
  kinds: [UserDefinedNetwork, ClusterUserDefinedNetwork]
  remover: ovnkube-control-plane
  namespaces: [openshift-ovn-kubernetes, ovn-kubernetes]
  workloads: [ovnkube-control-plane]
  leases: [ovn-kubernetes-master]
  protects: "that no pod uses the network, and its NetworkAttachmentDefinitions are deleted first"
  stripped: "its NetworkAttachmentDefinitions can stay Terminating, because nothing removes their finalizer any more"
  right: "check that no pod uses the network"
  risk: orphans
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/clustermanager/userdefinednetwork/controller.go
  symbol: syncUserDefinedNetwork
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [k8s.ovn.org/vtep-protection]
  kinds: [VTEP]
  remover: ovnkube-control-plane
  namespaces: [openshift-ovn-kubernetes, ovn-kubernetes]
  workloads: [ovnkube-control-plane]
  leases: [ovn-kubernetes-master]
  protects: "that the VTEP exists while a ClusterUserDefinedNetwork refers to it"
  stripped: "the networks that refer to it can lose their connections between nodes"
  right: "delete the ClusterUserDefinedNetworks that refer to it when no pod uses them any more"
  risk: orphans
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/clustermanager/vtep/controller.go
  symbol: handleVTEPDeletion
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [k8s.ovn.org/uplink-protection]
  kinds: [Uplink]
  remover: ovnkube-control-plane
  namespaces: [openshift-ovn-kubernetes, ovn-kubernetes]
  workloads: [ovnkube-control-plane]
  leases: [ovn-kubernetes-master]
  protects: "that the Uplink exists while a ClusterUserDefinedNetwork refers to it"
  stripped: "the networks that refer to it can lose their connections to the outside"
  right: "delete the ClusterUserDefinedNetworks that refer to it when no pod uses them any more"
  risk: orphans
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/master/go-controller/pkg/clustermanager/uplink/controller.go
  symbol: syncUplinkFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller]
  kinds: [Vpc]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that you delete the subnets of the VPC first"
  stripped: "kube-ovn-controller can delete the router of the VPC while pods still use it"
  right: "delete its subnets when no pod uses them any more"
  risk: orphans
  used_by:
    - {group: kubeovn.io, plural: subnets, at: /spec/vpc}
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc.go
  symbol: KubeOVNControllerFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [Subnet]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that a subnet is not deleted while an address in it is used"
  stripped: "the pods in the subnet can lose their connections"
  right: "move the pods in this subnet to another one"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
  symbol: readyToRemoveFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [IP]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that its port in OVN is deleted, and its addresses are released"
  stripped: "its address can stay reserved in the memory of kube-ovn-controller; with --gc-interval=0, its port can also stay in OVN"
  first: "check that no pod uses its address"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/ip.go
  symbol: handleUpdateIP
  checked: {date: 2026-12-26, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [Vip]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that its port in OVN is deleted, and its address is released"
  stripped: "its port can stay in OVN"
  right: "change an annotation of the object, so that the controller looks at it again"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vip.go
  symbol: handleUpdateVirtualIP
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller]
  kinds: [IPPool]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that the address set of the pool, if it has one, is deleted in OVN"
  stripped: "the address set of the pool, if it has one, can stay in OVN"
  right: "change an annotation of the object, so that the controller looks at it again"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/ippool.go
  symbol: handleDeleteIPPool
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [OvnEip]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that no NAT rule uses the address any more, and that it is released"
  stripped: "its NAT rules can stay, although another object can get the same address later"
  right: "delete the OvnFips, OvnSnatRules and OvnDnatRules that use the address"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/ovn_eip.go
  symbol: handleUpdateOvnEip
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [IptablesEIP]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that no NAT rule uses the address any more, and that it is removed from its NAT gateway"
  stripped: "the address and its NAT rules can stay in the pod of the NAT gateway"
  right: "set another EIP in the FIP, SNAT and DNAT rules that use it"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_nat_gw_eip.go
  symbol: handleUpdateIptablesEip
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [OvnFip, OvnSnatRule, OvnDnatRule]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that the NAT rule is deleted in OVN"
  stripped: "the NAT rule can stay in OVN"
  right: "check that the VPC in status.vpc exists"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/ovn_fip.go
  symbol: handleUpdateOvnFip
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [IptablesFIPRule, IptablesSnatRule, IptablesDnatRule]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that the NAT rule is deleted in the pod of the NAT gateway"
  stripped: "the NAT rule can stay in the pod of the NAT gateway"
  right: "check that the pod of the NAT gateway runs"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_nat_gw_nat.go
  symbol: handleUpdateIptablesFip
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller]
  kinds: [VpcEgressGateway]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that the routes to the gateway are deleted in OVN"
  stripped: "OVN can still route traffic to the gateway, which no longer exists"
  right: "check that its VPC exists"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
  symbol: handleDelVpcEgressGateway
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller]
  kinds: [VpcNatGateway]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that the routes to the gateway are deleted in OVN"
  stripped: "OVN can still route traffic to the gateway, which no longer exists"
  right: "check that the VPC in spec.vpc exists"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_nat_gateway.go
  symbol: handleDelVpcNatGw
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [kubeovn.io/kube-ovn-controller, kube-ovn-controller]
  kinds: [QoSPolicy]
  remover: kube-ovn-controller
  namespaces: [kube-system]
  workloads: [kube-ovn-controller]
  protects: "that the policy exists while an IptablesEIP or a VpcNatGateway uses it"
  stripped: "a VpcNatGateway that uses it can lose its NAT rules when its pod is replaced"
  right: "remove the policy from the IptablesEIPs and VpcNatGateways that use it"
  risk: orphans
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/qos_policy.go
  symbol: handleUpdateQoSPolicy
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [netattdef.finalizers.sriovnetwork.openshift.io]
  kinds: [SriovNetwork, SriovIBNetwork, OVSNetwork]
  remover: sriov-network-operator
  namespaces: [openshift-sriov-network-operator, sriov-network-operator]
  workloads: ["*sriov-network-operator"]
  protects: "that the NetworkAttachmentDefinition of the network is deleted first"
  stripped: "the NetworkAttachmentDefinition stays, if it is in another namespace"
  risk: orphans
  leaks:
    - {what: NetworkAttachmentDefinition in namespace, at: /spec/networkNamespace, inside: true}
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/blob/master/controllers/generic_network_controller.go
  symbol: cleanResourcesAndFinalizers
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [poolconfig.finalizers.sriovnetwork.openshift.io]
  kinds: [SriovNetworkPoolConfig]
  remover: sriov-network-operator
  namespaces: [openshift-sriov-network-operator, sriov-network-operator]
  workloads: ["*sriov-network-operator"]
  protects: "that the MachineConfig for hardware offload is deleted first (OpenShift only)"
  stripped: "on OpenShift, the MachineConfig for hardware offload stays"
  first: "on OpenShift, make sure that the nodes of the pool can restart"
  risk: orphans
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/blob/master/controllers/sriovnetworkpoolconfig_controller.go
  symbol: POOLCONFIGFINALIZERNAME
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [operatorconfig.finalizers.sriovnetwork.openshift.io]
  kinds: [SriovOperatorConfig]
  remover: sriov-network-operator
  namespaces: [openshift-sriov-network-operator, sriov-network-operator]
  workloads: ["*sriov-network-operator"]
  protects: "that the webhook configurations of the operator are deleted first"
  stripped: "the webhook configurations stay, and may deny changes when their server no longer exists"
  risk: orphans
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/blob/master/controllers/sriovoperatorconfig_controller.go
  symbol: handleSriovOperatorConfigDeletion
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [networking.k8s.aws/resources, networking.k8s.aws/anp-resources, networking.k8s.aws/cnp-resources]
  kinds: [NetworkPolicy, ApplicationNetworkPolicy, ClusterNetworkPolicy]
  remover: amazon-network-policy-controller-k8s
  part_of: outside
  protects: "that the controller notices the deletion of the policy"
  stripped: "nothing is lost: garbage collection deletes the objects that the controller made from the policy"
  right: "check whether enable-network-policy-controller is true in the ConfigMap kube-system/amazon-vpc-cni"
  risk: bookkeeping
  source: https://github.com/aws/amazon-network-policy-controller-k8s/blob/main/internal/controllers/policy_controller.go
  symbol: cleanupNetworkPolicy
  checked: {date: 2026-12-23, release: v1.1.7}
  basis: code
  owned: true

- finalizers: [gateway-exists-finalizer.gateway.networking.k8s.io, "gateway-exists-finalizer.gateway.networking.k8s.io/*"]
  kinds: [GatewayClass]
  remover: Gateway controller that spec.controllerName names
  protects: "that a GatewayClass exists while Gateways use it"
  stripped: "the Gateways that still use it can stop working"
  right: "set another GatewayClass with the same spec in the Gateways that you need, and delete the others"
  risk: orphans
  used_by:
    - {group: gateway.networking.k8s.io, plural: gateways, at: /spec/gatewayClassName}
  source: https://github.com/envoyproxy/gateway/blob/main/internal/provider/kubernetes/controller.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: v1.9.0}
  basis: code

- finalizers: [gateway-operator.konghq.com/cleanup-dataplanes, gateway-operator.konghq.com/cleanup-controlplanes, gateway-operator.konghq.com/cleanup-network-policies]
  kinds: [Gateway]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the DataPlanes, ControlPlanes and NetworkPolicies of the Gateway are deleted first"
  stripped: "if the Gateway uses Konnect credentials from another namespace, a KongReferenceGrant can stay there and allow their use; garbage collection deletes the rest"
  right: "check the ControlPlanes, DataPlanes and NetworkPolicies of the Gateway that remain"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/main/controller/gateway/controller_cleanup.go
  symbol: cleanup
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [gateway-operator.konghq.com/hybrid-gateway-cleanup]
  kinds: [Gateway]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the KongCertificates and KongSNIs which the operator made from it are deleted first"
  stripped: "if the Gateway mirrors an existing Konnect control plane, its TLS certificates and private keys can stay in Konnect; otherwise garbage collection deletes everything"
  right: "check the KongCertificates and KongSNIs that remain: they may wait for Konnect"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/hybridgateway/controller.go
  symbol: handleDeletion
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: ["gateway-operator.konghq.com/hybrid-*route-cleanup"]
  kinds: [HTTPRoute, GRPCRoute, TLSRoute, TCPRoute, UDPRoute]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the Kong objects which the operator made from the route are deleted first"
  stripped: "these Kong objects can stay, also in Konnect, and keep the application reachable"
  right: "check the KongRoutes, KongServices and KongUpstreams made from the route: they may wait for Konnect"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/hybridgateway/controller.go
  symbol: handleDeletion
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway-operator.konghq.com/teardown-cp-instance]
  kinds: [ControlPlane]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the operator stops the control plane, which runs inside the operator"
  stripped: "the control plane can keep running in the operator"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/main/controller/controlplane/controller.go
  symbol: ControlPlaneFinalizerCPInstanceTeardown
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway-operator.konghq.com/cleanup-clusterrole, gateway-operator.konghq.com/cleanup-clusterrolebinding, gateway-operator.konghq.com/cleanup-validatingwebhookconfiguration]
  kinds: [ControlPlane]
  remover: gateway-operator 1.x, or kong-operator before 2.2
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the ClusterRole, ClusterRoleBinding and webhook configuration of the control plane are deleted first"
  stripped: "the ClusterRole, ClusterRoleBinding and webhook configuration may stay"
  right: "delete the ClusterRole, ClusterRoleBinding and ValidatingWebhookConfiguration of this control plane yourself, then remove the finalizer"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/v1.6.2/controller/controlplane/controller.go
  symbol: ensureOwnedClusterRolesDeleted
  checked: {date: 2026-12-23, release: v1.6.2}
  basis: code
  legacy: v2.2.0

- finalizers: [gateway-operator.konghq.com/wait-for-owner]
  kinds: [Deployment, Service, Secret]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the parts of a DataPlane exist as long as the DataPlane"
  stripped: "the DataPlane can be interrupted"
  right: "delete its DataPlane, if you no longer need it"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/main/controller/dataplane/owned_finalizer_controller.go
  symbol: DataPlaneOwnedWaitForOwnerFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.konghq.com/konnect-cleanup]
  kinds: [Secret]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the client certificate in the Secret is deleted in Konnect first"
  stripped: "the DataPlanes of the KonnectExtension can lose their connection to Konnect; before kong-operator 2.1, the certificate stays in Konnect and allows access"
  right: "delete the KonnectExtension that uses this Secret, if you no longer need it"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/konnectextension_controller.go
  symbol: KonnectCleanupFinalizer
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [gateway.konghq.com/konnect-cleanup]
  kinds: [KonnectExtension]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that its client certificate is deleted in Konnect, and the finalizers of its Secret are removed"
  stripped: "its Secret can keep finalizers that nothing removes; before kong-operator 2.1, the client certificate stays in Konnect and allows access"
  right: "check that no DataPlane or ControlPlane uses it, and that its KonnectAPIAuthConfiguration exists and is valid"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/konnectextension_controller.go
  symbol: KonnectCleanupFinalizer
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [gateway.konghq.com/konnect-cleanup]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that what the operator made in Konnect for this object is deleted first"
  stripped: "what the operator made in Konnect can stay there, allow access, and be billed"
  right: "check that its KonnectAPIAuthConfiguration exists and is valid"
  risk: external
  leaks:
    - {what: Konnect object, at: /status/konnect/id}
    - {what: Konnect object, at: /status/id}
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/reconciler_generic.go
  symbol: KonnectCleanupFinalizer
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [gateway.operator.konghq.com/konnect-gateway-controlplane]
  kinds: [KonnectGatewayControlPlane]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the control plane exists until kong-operator handles its deletion or that of its Gateway"
  stripped: "nothing is lost: another finalizer, gateway.konghq.com/konnect-cleanup, ensures that the control plane is deleted in Konnect"
  right: "check that its KonnectAPIAuthConfiguration exists and is valid"
  risk: bookkeeping
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/reconciler_generic.go
  symbol: KonnectGatewayControlPlaneFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [kong-operator.konghq.com/mcp-server-signal-cleanup]
  kinds: [MCPServer]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that kong-operator reads the MCPServers of the control plane from Konnect again"
  stripped: "nothing is lost: the MCPServer is only a copy from Konnect"
  risk: bookkeeping
  source: https://github.com/Kong/kong-operator/blob/main/controller/mcpserver/mcpserver_signal_controller.go
  symbol: mcpServerFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.konghq.com/plugin-in-use]
  kinds: [KongPlugin]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the plugin exists while other Kong objects use it"
  stripped: "a route that uses the plugin can lose its authentication, and then allow access to everyone"
  right: "replace the plugin in the HTTPRoutes and Kong objects that use it"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/reconciler_kongplugin.go
  symbol: PluginInUseFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.konghq.com/secret-in-use]
  kinds: [Secret]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the client certificate exists while a KonnectExtension uses it"
  stripped: "the DataPlanes of the KonnectExtension can lose their connection to Konnect"
  right: "delete the KonnectExtension that uses this Secret, if you no longer need it"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/konnectextension_controller.go
  symbol: enforceSecretInUseFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.konghq.com/secret-in-use-by-konnect-resource]
  kinds: [Secret]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the Konnect token exists while a KonnectAPIAuthConfiguration uses it"
  stripped: "objects in Konnect can stay and be billed, because the operator can no longer delete them"
  right: "set another Secret with a valid token in the KonnectAPIAuthConfiguration that uses it"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/secret_reference_controller.go
  symbol: isSecretReferencedByKonnectResources
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway-operator.konghq.com/extension-in-use]
  kinds: [KonnectExtension]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the KonnectExtension exists while a DataPlane or ControlPlane uses it"
  stripped: "the DataPlanes and ControlPlanes that use it can lose their connection to Konnect"
  right: "delete the DataPlanes and ControlPlanes that use it, if you no longer need them"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/konnectextension_controller.go
  symbol: ExtensionInUseFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [konnect.konghq.com/konnectapiauth-in-use]
  kinds: [KonnectAPIAuthConfiguration]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the credentials exist while Konnect objects use them"
  stripped: "objects in Konnect can stay and be billed, because the operator can no longer delete them"
  right: "delete the Konnect objects that use it, if you no longer need them"
  risk: external
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/reconciler_konnectapiauth.go
  symbol: EnsureFinalizerOnKonnectAPIAuthConfiguration
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.konghq.com/cleanup-plugin-binding]
  kinds: [KongService, KongRoute, KongConsumer, KongConsumerGroup]
  remover: kong-operator
  namespaces: [kong-system]
  workloads: ["*kong-operator*", "*gateway-operator-controller-manager"]
  leases: [a7feedc84.konghq.com]
  protects: "that the operator deletes the KongPluginBindings which refer to it"
  stripped: "the KongPluginBindings that refer to it may stay"
  right: "restart the pods of kong-operator, because they can miss the deletion while they run"
  risk: orphans
  source: https://github.com/Kong/kong-operator/blob/main/controller/konnect/reconciler_generic_pluginbindingfinalizer.go
  symbol: CleanupPluginBindingFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [ingresscontroller.operator.openshift.io/finalizer-ingresscontroller]
  kinds: [IngressController]
  remover: ingress-operator
  namespaces: [openshift-ingress-operator]
  workloads: [ingress-operator]
  protects: "that the DNS record and the router are deleted before the IngressController"
  stripped: "the router keeps running, and its load balancer can stay and be billed"
  right: "check why its DNSRecord or the pods of its router still exist"
  risk: external
  source: https://github.com/openshift/cluster-ingress-operator/blob/master/pkg/operator/controller/ingress/controller.go
  symbol: ensureIngressDeleted
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [ingresscontroller.operator.openshift.io/finalizer-clientca-configmap]
  kinds: [IngressController]
  remover: ingress-operator
  namespaces: [openshift-ingress-operator]
  workloads: [ingress-operator]
  protects: "that the copy of the client CA is deleted from openshift-ingress"
  stripped: "the ConfigMap with the client CA stays in openshift-ingress"
  risk: orphans
  source: https://github.com/openshift/cluster-ingress-operator/blob/master/pkg/operator/controller/clientca-configmap/controller.go
  symbol: ensureClientCAConfigMap
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [operator.openshift.io/ingress-dns]
  kinds: [DNSRecord]
  remover: ingress-operator
  namespaces: [openshift-ingress-operator]
  workloads: [ingress-operator]
  protects: "that the record is deleted at the DNS provider first"
  stripped: "the record stays at the DNS provider"
  right: "check the cloud credentials of ingress-operator"
  risk: external
  source: https://github.com/openshift/cluster-ingress-operator/blob/master/pkg/operator/controller/dns/controller.go
  symbol: delete
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [openshift.io/ingress-operator-sail-finalizer]
  kinds: [GatewayClass]
  remover: ingress-operator
  namespaces: [openshift-ingress-operator]
  workloads: [ingress-operator]
  protects: "that Istio is uninstalled with the last GatewayClass of OpenShift"
  stripped: "if this is the last GatewayClass of OpenShift, Istio stays installed in openshift-ingress"
  right: "check the log of ingress-operator for the reason why it cannot uninstall Istio"
  risk: orphans
  source: https://github.com/openshift/cluster-ingress-operator/blob/master/pkg/operator/controller/gatewayclass/controller.go
  symbol: ensureGatewayClassDeleted
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [istio-finalizer.install.istio.io]
  kinds: [IstioOperator]
  remover: istio-operator (only in Istio 1.23 and older)
  namespaces: [istio-operator]
  workloads: [istio-operator*]
  protects: "that the Istio control plane is removed with its IstioOperator"
  stripped: "the control plane stays, including its webhooks and gateways; the load balancers of the gateways stay and can be billed"
  right: "remove the finalizer; Istio stays until you uninstall it with istioctl"
  risk: external
  source: https://github.com/istio/istio/blob/1.23.6/operator/pkg/controller/istiocontrolplane/istiocontrolplane_controller.go
  symbol: finalizer
  checked: {date: 2026-12-26, release: 1.23.6}
  basis: code
  legacy: 1.24.0

- finalizers: [sailoperator.io/sail-operator]
  kinds: [IstioRevision, IstioRevisionTag, IstioCNI, ZTunnel]
  remover: sail-operator
  namespaces: [sail-operator, openshift-operators]
  workloads: [sail-operator, servicemesh-operator3]
  leases: [sail-operator-lock]
  protects: "that this part of Istio is uninstalled with Helm"
  stripped: "nothing is lost: garbage collection then uninstalls this part of Istio, except the Secret of its Helm release"
  risk: bookkeeping
  source: https://github.com/istio-ecosystem/sail-operator/blob/main/pkg/reconciler/reconciler.go
  symbol: RemoveFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [controllers.submariner.io/cleanup]
  kinds: [Submariner]
  remover: submariner-operator
  namespaces: [submariner-operator]
  workloads: ["*submariner-operator*"]
  protects: "that Submariner has two minutes to remove its routes and firewall rules from the nodes, and this cluster from the broker"
  stripped: "the routes and firewall rules of Submariner stay on the nodes; its Endpoint stays at the broker, so other clusters keep their tunnel settings"
  risk: external
  source: https://github.com/submariner-io/submariner-operator/blob/devel/controllers/submariner/cleanup.go
  symbol: runComponentCleanup
  checked: {date: 2026-12-26, release: v0.19.0-rc3}
  basis: code

- finalizers: [controllers.submariner.io/cleanup]
  kinds: [ServiceDiscovery]
  remover: submariner-operator
  namespaces: [submariner-operator]
  workloads: ["*submariner-operator*"]
  protects: "that CoreDNS no longer forwards clusterset.local to Submariner, and that exported Services are removed from the broker"
  stripped: "CoreDNS still forwards clusterset.local to Submariner, and the exported Services stay at the broker and in other clusters"
  risk: external
  source: https://github.com/submariner-io/submariner-operator/blob/devel/controllers/servicediscovery/cleanup.go
  symbol: doCleanup
  checked: {date: 2026-12-26, release: v0.19.0-rc3}
  basis: code

- finalizers: [submariner.io/globalnet-internal-service]
  kinds: [Service]
  remover: submariner-globalnet
  namespaces: [submariner-operator]
  workloads: [submariner-globalnet]
  protects: "that the Service which carries the global IP of an exported Service is not deleted by mistake"
  stripped: "other clusters can no longer reach the exported Service through its global IP"
  right: "restart the pods of submariner-globalnet: they remove the finalizer when they start"
  risk: orphans
  source: https://github.com/submariner-io/submariner/blob/devel/pkg/globalnet/controllers/global_ingressip_controller.go
  symbol: InternalServiceFinalizer
  checked: {date: 2026-12-23, release: v0.19.0-rc3}
  basis: code

- finalizers: [tailscale.com/finalizer]
  kinds: [Service, Ingress]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that its connection to the tailnet is removed first"
  stripped: "its proxy can keep running, and stay in the tailnet"
  right: "check the OAuth client of the Tailscale operator"
  risk: external
  source: https://github.com/tailscale/tailscale/blob/main/cmd/k8s-operator/svc.go
  symbol: maybeCleanup
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/finalizer]
  kinds: [Connector]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that its proxy, and the devices of the proxy in the tailnet, are deleted first"
  stripped: "its proxy can keep running, and its devices stay in the tailnet"
  right: "check the OAuth client of the operator, or of the Tailnet that spec.tailnet names"
  risk: external
  leaks:
    - {what: devices, at: /status/devices}
  source: https://github.com/tailscale/tailscale/blob/main/cmd/k8s-operator/connector.go
  symbol: maybeCleanupConnector
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/finalizer]
  kinds: [ProxyGroup, Recorder]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that its devices in the tailnet are deleted first"
  stripped: "its devices stay in the tailnet"
  right: "check the OAuth client of the operator, or of the Tailnet that spec.tailnet names"
  risk: external
  leaks:
    - {what: devices, at: /status/devices}
  source: https://github.com/tailscale/tailscale/blob/main/cmd/k8s-operator/proxygroup.go
  symbol: maybeCleanup
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/finalizer]
  kinds: [PeerRelay]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that its devices in the tailnet, its pods and its load balancers are deleted"
  stripped: "its load balancers stay and are billed"
  right: "check the OAuth client of the operator, or of the Tailnet that spec.tailnet names"
  risk: external
  source: https://github.com/tailscale/tailscale/blob/main/k8s-operator/reconciler/peerrelay/peerrelay.go
  symbol: deleteDevicesFrom
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/ingress-pg-finalizer, tailscale.com/service-pg-finalizer]
  kinds: [Ingress, Service]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that its Tailscale Service is deleted in the tailnet first, unless another cluster uses it too"
  stripped: "its Tailscale Service can stay in the tailnet"
  right: "check that the ProxyGroup in the annotation tailscale.com/proxy-group exists; for a Service, it must also be available"
  risk: external
  source: https://github.com/tailscale/tailscale/blob/main/cmd/k8s-operator/ingress-for-pg.go
  symbol: maybeCleanup
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [tailscale.com/kube-apiserver-finalizer]
  kinds: [ProxyGroup]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that the Tailscale Service for the API server is deleted in the tailnet first"
  stripped: "the Tailscale Service for the API server stays in the tailnet"
  right: "check the OAuth client of the operator, or of the Tailnet that spec.tailnet names"
  risk: external
  source: https://github.com/tailscale/tailscale/blob/main/cmd/k8s-operator/api-server-proxy-pg.go
  symbol: maybeCleanup
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/finalizer]
  kinds: [ProxyClass, DNSConfig]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that the operator no longer counts this object in its metrics"
  stripped: "nothing is lost: the operator only updates its metrics"
  risk: bookkeeping
  source: https://github.com/tailscale/tailscale/blob/main/k8s-operator/reconciler/proxyclass/proxyclass.go
  symbol: maybeCleanup
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/finalizer]
  kinds: [Tailnet]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that the operator forgets the credentials of the Tailnet"
  stripped: "nothing is lost: the operator forgets the credentials when it restarts"
  risk: bookkeeping
  source: https://github.com/tailscale/tailscale/blob/main/k8s-operator/reconciler/tailnet/tailnet.go
  symbol: delete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/dns-records-reconciler]
  kinds: [Service]
  remover: Tailscale operator
  namespaces: [tailscale]
  workloads: [operator, "*tailscale-operator*"]
  protects: "that the DNS record of the proxy is deleted first"
  stripped: "the DNS record stays in the ConfigMap dnsrecords"
  risk: orphans
  leaks:
    - {what: DNS record, at: /metadata/annotations/tailscale.com~1magic-dnsname, inside: true}
  source: https://github.com/tailscale/tailscale/blob/main/k8s-operator/reconciler/dnsrecords/dnsrecords.go
  symbol: maybeCleanup
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [tailscale.com/acme-account-protection]
  kinds: [Secret]
  remover: an administrator
  part_of: no-program
  protects: "that the ACME account keys of the tailnet are not deleted by mistake"
  stripped: "the keys can be lost, and the renewal of certificates can hit the rate limits of their issuer"
  right: "back up this Secret, then remove the finalizer yourself: the operator never does that"
  risk: data
  source: https://github.com/tailscale/tailscale/blob/main/kube/kubetypes/types.go
  symbol: ACMEAccountsFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: constant

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [CloudEndpoint, IPPolicy]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-manager"]
  leases: [ngrok-operator-leader]
  protects: "that the endpoint or policy is deleted at ngrok first"
  stripped: "the endpoint or policy stays at ngrok, and an endpoint can stay public"
  right: "fix the cause in the event DeleteError, then restart ngrok-operator: it does not retry refused deletions"
  risk: external
  leaks:
    - {what: ngrok resource, at: /status/id}
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/base_controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [Domain]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-manager"]
  leases: [ngrok-operator-leader]
  protects: "that the domain is released at ngrok first, unless spec.reclaimPolicy is Retain"
  stripped: "the domain stays reserved at ngrok"
  first: "to keep the domain, set spec.reclaimPolicy to Retain"
  right: "fix the cause in the event DeleteError, then restart ngrok-operator"
  risk: external
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/base_controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [KubernetesOperator]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-manager"]
  leases: [ngrok-operator-leader]
  protects: "that ngrok-operator first removes its finalizers from other objects, and its registration at ngrok"
  stripped: "the cluster stays registered at ngrok, and other objects keep the finalizers of ngrok-operator; with spec.drain.policy Delete, its endpoints and domains stay too"
  right: "check the errors of the drain in its status"
  first: "to keep the endpoints, domains and IP policies, set spec.drain.policy to Retain"
  risk: external
  leaks:
    - {what: ngrok resource, at: /status/id}
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/base_controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-26, release: main}
  basis: code

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [AgentEndpoint]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-agent"]
  protects: "that the agent closes the endpoint"
  stripped: "the endpoint can stay public"
  risk: external
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/base_controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [BoundEndpoint]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-manager"]
  leases: [ngrok-operator-leader]
  protects: "that the Services of the endpoint are deleted first"
  stripped: "the Services of the endpoint stay"
  risk: orphans
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/base_controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [Ingress, Gateway, HTTPRoute, TCPRoute, TLSRoute]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-manager"]
  leases: [ngrok-operator-leader]
  protects: "that ngrok-operator sees the deletion"
  stripped: "if ngrok-operator does not run, the CloudEndpoints and AgentEndpoints that it made from the object can stay public"
  right: "check that the IngressClass of an Ingress belongs to ngrok-operator, then restart ngrok-operator"
  risk: external
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/ingress/ingress_controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [ngrok.com/finalizer, k8s.ngrok.com/finalizer]
  kinds: [Service]
  remover: ngrok-operator
  namespaces: [ngrok-operator]
  workloads: ["*ngrok-operator*-manager"]
  leases: [ngrok-operator-leader]
  protects: "that the endpoints which the operator made from it are deleted first"
  stripped: "nothing is lost: garbage collection deletes its CloudEndpoints and AgentEndpoints anyway"
  right: "check why its CloudEndpoints and AgentEndpoints are not deleted yet"
  risk: bookkeeping
  source: https://github.com/ngrok/ngrok-operator/blob/main/internal/controller/service/controller.go
  symbol: RemoveAndSyncFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code
  owned: true

- finalizers: [cfargotunnel.com/finalizer]
  kinds: [Tunnel, ClusterTunnel]
  remover: cloudflare-operator
  namespaces: [cloudflare-operator-system]
  workloads: [cloudflare-operator-controller-manager]
  leases: [9f193cf8.cfargotunnel.com]
  protects: "that the tunnel is deleted at Cloudflare first"
  stripped: "the tunnel stays at Cloudflare, and its credentials stay valid"
  right: "check the Cloudflare credentials in the Secret that spec.cloudflare.secret names"
  risk: external
  leaks:
    - {what: tunnel, at: /status/tunnelId}
  source: https://github.com/adyanth/cloudflare-operator/blob/main/internal/controller/generic_tunnel_reconciler.go
  symbol: cleanupTunnel
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [cfargotunnel.com/finalizer]
  kinds: [TunnelBinding]
  remover: cloudflare-operator
  namespaces: [cloudflare-operator-system]
  workloads: [cloudflare-operator-controller-manager]
  leases: [9f193cf8.cfargotunnel.com]
  protects: "that the DNS records of the binding are deleted at Cloudflare first"
  stripped: "the DNS records stay at Cloudflare"
  right: "if the tunnel in tunnelRef no longer exists, delete the DNS records at Cloudflare, then remove the finalizer"
  risk: external
  leaks:
    - {what: DNS records, at: /status/hostnames}
  source: https://github.com/adyanth/cloudflare-operator/blob/main/internal/controller/tunnelbinding_controller.go
  symbol: deletionLogic
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [finalizers.consul.hashicorp.com]
  kinds: [ControlPlaneRequestLimit, ExportedServices, IngressGateway, JWTProvider, Mesh, PeeringAcceptor, PeeringDialer, ProxyDefaults, RateLimit, SamenessGroup, ServiceDefaults, ServiceIntentions, ServiceResolver, ServiceRouter, ServiceSplitter]
  remover: consul-connect-injector
  namespaces: [consul]
  workloads: ["*-connect-injector"]
  leases: [consul-controller-lock]
  protects: "that the config entry or the peering is deleted in Consul"
  stripped: "the config entry or the peering stays in Consul, and still applies"
  right: "check that the connect-injector can reach the Consul servers"
  risk: external
  source: https://github.com/hashicorp/consul-k8s/blob/main/control-plane/controllers/configentries/configentry_controller.go
  symbol: ReconcileEntry
  checked: {date: 2026-12-26, release: v2.0.3}
  basis: code

- finalizers: [finalizers.consul.hashicorp.com]
  kinds: [TerminatingGateway]
  remover: consul-connect-injector
  namespaces: [consul]
  workloads: ["*-connect-injector"]
  leases: [consul-controller-lock]
  protects: "that the config entry is deleted in Consul, and that the ACL role of the gateway loses its permissions for the linked services"
  stripped: "the config entry stays in Consul; with global.acls.manageSystemACLs, the ACL role of the gateway keeps write access to the linked services"
  right: "check that the connect-injector can reach the Consul servers"
  risk: external
  source: https://github.com/hashicorp/consul-k8s/blob/main/control-plane/controllers/configentries/configentry_controller.go
  symbol: ReconcileEntry
  checked: {date: 2026-12-26, release: v2.0.3}
  basis: code
