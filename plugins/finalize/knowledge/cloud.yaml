# Finalizers of controllers for cloud resources: load balancers, networks, managed services.

- finalizers: [ingress.k8s.aws/resources]
  kinds: [Ingress]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the ALB and its target groups are deleted before the Ingress"
  stripped: "the ALB stays and is billed"
  right: "check the log of the controller for missing IAM permissions and for deletion_protection"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/pkg/ingress/finalizer.go
  symbol: RemoveGroupFinalizer
  checked: {date: 2026-12-23, release: v3.5.0}
  basis: code

- finalizers: [group.ingress.k8s.aws/*]
  kinds: [Ingress]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the rules of this Ingress are removed from the ALB of its group, and that the ALB is deleted with the last Ingress of the group"
  stripped: "if this is the last Ingress of the group, the ALB stays and is billed"
  right: "check the log of the controller: an error of another Ingress in the group can block this one, too"
  risk: external
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/pkg/ingress/finalizer.go
  symbol: RemoveGroupFinalizer
  checked: {date: 2026-12-23, release: v3.5.0}
  basis: code

- finalizers: [service.k8s.aws/resources]
  kinds: [Service]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the NLB and its target groups are deleted before the Service"
  stripped: "the NLB stays and is billed"
  right: "check the log of the controller for missing IAM permissions and for deletion_protection"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/service/service_controller.go
  symbol: cleanupLoadBalancerResources
  checked: {date: 2026-12-23, release: v3.5.0}
  basis: code

- finalizers: [elbv2.k8s.aws/resources]
  kinds: [TargetGroupBinding]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the pods or nodes are removed from the target group"
  stripped: "the pods or nodes stay in the target group, and its load balancer can still send them traffic"
  right: "check the IAM permissions of the controller"
  risk: external
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/elbv2/targetgroupbinding_controller.go
  symbol: cleanupTargetGroupBinding
  checked: {date: 2026-12-23, release: v3.5.0}
  basis: code

- finalizers: [gateway.k8s.aws/alb, gateway.k8s.aws/nlb]
  kinds: [Gateway]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the load balancer of the Gateway is deleted before the Gateway"
  stripped: "the load balancer stays and is billed"
  right: "check the log of the controller for missing IAM permissions and for deletion protection"
  risk: external
  leaks:
    - {what: load balancer, at: /status/addresses}
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/gateway/gateway_controller.go
  symbol: reconcileDelete
  checked: {date: 2026-12-23, release: v3.5.0}
  basis: code

- finalizers: [gateway.k8s.aws/gatewayclass]
  kinds: [GatewayClass]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that a GatewayClass exists while a Gateway uses it"
  stripped: "the controller can no longer update or delete the load balancers of its Gateways"
  right: "check which Gateways still use it: they block its deletion"
  risk: external
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/gateway/gateway_class_controller.go
  symbol: handleDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.k8s.aws/loadbalancerconfigurations]
  kinds: [LoadBalancerConfiguration]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that a LoadBalancerConfiguration exists while a Gateway or a GatewayClass uses it"
  stripped: "the controller can no longer update or delete the load balancers of the Gateways that use it"
  right: "check which Gateways and GatewayClasses still name it: they block its deletion"
  risk: external
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/gateway/loadbalancer_configuration_controller.go
  symbol: handleDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.k8s.aws/targetgroupconfigurations]
  kinds: [TargetGroupConfiguration]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the settings of target groups exist while a Gateway uses them"
  stripped: "load balancers that use it can lose their target group settings, or can no longer be deleted"
  right: "check which routes use its Service, and which LoadBalancerConfigurations name it: they can block its deletion"
  risk: external
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/gateway/targetgroup_configuration_controller.go
  symbol: handleDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [gateway.k8s.aws/listenerruleconfigurations]
  kinds: [ListenerRuleConfiguration]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that a ListenerRuleConfiguration exists while a route uses it"
  stripped: "the load balancer can answer requests of the routes that use it with error 503"
  right: "check which HTTPRoutes and GRPCRoutes still name it: they block its deletion"
  risk: orphans
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/gateway/listenerrule_configuration_controller.go
  symbol: handleDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [aga.k8s.aws/resources]
  kinds: [GlobalAccelerator]
  remover: aws-load-balancer-controller
  namespaces: [kube-system]
  workloads: ["*aws-load-balancer-controller*"]
  leases: [aws-load-balancer-controller-leader]
  protects: "that the Global Accelerator in AWS is deleted before its object"
  stripped: "the accelerator stays and is billed"
  right: "check that the feature gate GlobalAcceleratorController is on"
  risk: external
  leaks:
    - {what: accelerator, at: /status/acceleratorARN}
  source: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/controllers/aga/globalaccelerator_controller.go
  symbol: cleanupGlobalAccelerator
  checked: {date: 2026-12-23, release: v3.5.0}
  basis: code

- finalizers: [gateway.k8s.aws/resources]
  kinds: [Gateway]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that a Gateway exists while routes refer to it"
  stripped: "the VPC Lattice services of its routes can stay, and are billed"
  right: "check which routes still refer to it: they block its deletion"
  risk: external
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/gateway_controller.go
  symbol: reconcileDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [httproute.k8s.aws/resources, grpcroute.k8s.aws/resources, tlsroute.k8s.aws/resources]
  kinds: [HTTPRoute, GRPCRoute, TLSRoute]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the VPC Lattice service of the route is deleted first"
  stripped: "the VPC Lattice service stays and is billed"
  right: "check that its Gateway and GatewayClass exist, and restart the controller after you create them again"
  risk: external
  leaks:
    - {what: VPC Lattice service, at: /metadata/annotations/application-networking.k8s.aws~1lattice-assigned-domain-name}
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/route_controller.go
  symbol: reconcileDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [servicenetwork.k8s.aws/resources]
  kinds: [ServiceNetwork]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the service network in VPC Lattice is deleted before its object"
  stripped: "the service network stays in VPC Lattice"
  right: "its condition Programmed names the cause, such as a Gateway with the same name"
  risk: external
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/servicenetwork_controller.go
  symbol: reconcileDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [accesslogpolicy.k8s.aws/resources]
  kinds: [AccessLogPolicy]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the access log subscription in VPC Lattice is deleted before its object"
  stripped: "VPC Lattice continues to write access logs, which are billed"
  right: "check the IAM permissions of the controller"
  risk: external
  leaks:
    - {what: log subscription, at: /metadata/annotations/application-networking.k8s.aws~1accessLogSubscription}
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/accesslogpolicy_controller.go
  symbol: reconcileDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [vpcassociationpolicies.application-networking.k8s.aws/resources]
  kinds: [VpcAssociationPolicy]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the association of the service network with the VPC is deleted before its object"
  stripped: "the VPC stays associated with the service network, and can still reach its services"
  first: "check that nothing in the VPC still uses the service network"
  right: "check whether the VPC is still associated with the service network: if not, remove the finalizer"
  risk: external
  leaks:
    - {what: VPC association, at: /metadata/annotations/application-networking.k8s.aws~1resourceArn}
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/vpcassociationpolicy_controller.go
  symbol: DeleteVpcAssociation
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [application-networking.k8s.aws/iam-auth-policy]
  kinds: [IAMAuthPolicy]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the access policy is deleted in VPC Lattice before its object"
  stripped: "the access policy stays in VPC Lattice, and still allows or denies access"
  right: "check whether its target still exists in VPC Lattice: if not, remove the finalizer"
  risk: external
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/iamauthpolicy_controller.go
  symbol: reconcileDelete
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [serviceexport.k8s.aws/resources]
  kinds: [ServiceExport]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the VPC Lattice target group of the Service is deleted first"
  stripped: "the target group can stay in VPC Lattice"
  right: "check which routes still use it through a ServiceImport, also in other clusters"
  risk: external
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/serviceexport_controller.go
  symbol: serviceExportFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [serviceimport.k8s.aws/resource]
  kinds: [ServiceImport]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the controller sees the deletion of this object"
  stripped: "nothing is lost: the controller only removes this finalizer"
  risk: bookkeeping
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/serviceimport_controller.go
  symbol: serviceImportFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [service.ki8s.aws/resources]
  kinds: [Service]
  remover: AWS Gateway API Controller (VPC Lattice)
  namespaces: [aws-application-networking-system]
  workloads: [gateway-api-controller, "*aws-gateway-controller*"]
  leases: [amazon-vpc-lattice.io]
  protects: "that the controller sees the deletion of this object"
  stripped: "nothing is lost: the controller only removes this finalizer"
  risk: bookkeeping
  source: https://github.com/aws/aws-application-networking-k8s/blob/main/pkg/controllers/service_controller.go
  symbol: serviceFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [finalizers.*.services.k8s.aws/*]
  remover: ACK controller of that AWS service
  namespaces: [ack-system]
  workloads: ["ack-*-controller*", "ack-chart-*", "*-chart"]
  protects: "that the AWS resource is deleted before its object"
  stripped: "the AWS resource stays and can be billed"
  first: "to keep the AWS resource, annotate the object with services.k8s.aws/deletion-policy=retain"
  right: "check the IAM permissions of the ACK controller"
  risk: external
  leaks:
    - {what: AWS resource, at: /status/ackResourceMetadata/arn}
  source: https://github.com/aws-controllers-k8s/code-generator/blob/main/templates/pkg/resource/descriptor.go.tpl
  symbol: MarkUnmanaged
  checked: {date: 2026-12-23, release: v0.62.1}
  basis: code

- finalizers: [finalizers.services.k8s.aws/FieldExport]
  kinds: [FieldExport]
  remover: ACK runtime, in any ACK controller
  namespaces: [ack-system]
  workloads: ["ack-*-controller*", "ack-chart-*", "*-chart"]
  protects: "that an ACK controller sees the deletion of the FieldExport first"
  stripped: "nothing is lost: the controller never deletes the exported ConfigMap or Secret"
  risk: bookkeeping
  source: https://github.com/aws-controllers-k8s/runtime/blob/main/pkg/runtime/field_export_reconciler.go
  symbol: markUnmanaged
  checked: {date: 2026-12-23, release: v0.61.0}
  basis: code

- finalizers: [networking.gke.io/ingress-finalizer]
  kinds: [Ingress]
  remover: GKE ingress controller, run by Google
  part_of: outside
  protects: "that the load balancer in Google Cloud is deleted before the Ingress"
  stripped: "the load balancer in Google Cloud can stay and be billed"
  right: "read the error in the GarbageCollection events of the Ingress"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
    - {what: forwarding rule, at: /metadata/annotations/ingress.kubernetes.io~1forwarding-rule}
    - {what: URL map, at: /metadata/annotations/ingress.kubernetes.io~1url-map}
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/controller/controller.go
  symbol: EnsureDeleteV1Finalizers
  checked: {date: 2026-12-23, release: v1.41.1}
  basis: code

- finalizers: [networking.gke.io/ingress-finalizer-V2]
  kinds: [Ingress]
  remover: GKE ingress controller, run by Google
  part_of: outside
  protects: "that the load balancer in Google Cloud is deleted before the Ingress"
  stripped: "the load balancer in Google Cloud stays and is billed"
  right: "read the error in the GarbageCollection events of the Ingress"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
    - {what: forwarding rule, at: /metadata/annotations/ingress.kubernetes.io~1forwarding-rule}
    - {what: URL map, at: /metadata/annotations/ingress.kubernetes.io~1url-map}
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/controller/controller.go
  symbol: EnsureDeleteV2Finalizer
  checked: {date: 2026-12-23, release: v1.41.1}
  basis: code

- finalizers: [networking.gke.io/neg-finalizer]
  kinds: [ServiceNetworkEndpointGroup]
  remover: GKE NEG controller, run by Google
  part_of: outside
  protects: "that the network endpoint groups in Google Cloud are deleted before their object"
  stripped: "the endpoint groups can stay in Google Cloud and prevent the deletion of the VPC"
  right: "check which backend services in Google Cloud still use its endpoint groups"
  risk: external
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/neg/manager.go
  symbol: deleteSvcNegCR
  checked: {date: 2026-12-23, release: v1.41.1}
  basis: code

- finalizers: [networking.gke.io/negbinding-cleanup]
  kinds: [NetworkEndpointGroupBinding]
  remover: GKE NEG controller, run by Google
  part_of: outside
  protects: "that the network endpoint groups are drained before the binding is deleted"
  stripped: "old endpoints stay in the groups and may still get traffic"
  risk: external
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/neg/negbinding_manager.go
  symbol: ReconcileDeletion
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [multiproject.networking.gke.io/neg-cleanup]
  kinds: [ProviderConfig]
  remover: GKE multi-project NEG controller, run by Google
  part_of: outside
  protects: "that the NEG controller of the project stops before its ProviderConfig is deleted"
  stripped: "nothing is lost: the controller deletes nothing in Google Cloud before it removes this finalizer"
  risk: bookkeeping
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/multiproject/framework/manager.go
  symbol: StopControllersForProviderConfig
  checked: {date: 2026-12-23, release: v1.41.1}
  basis: code

- finalizers: [networking.gke.io/service-attachment-finalizer]
  kinds: [ServiceAttachment]
  remover: GKE Private Service Connect controller, run by Google
  part_of: outside
  protects: "that the service attachment in Google Cloud is deleted before its object"
  stripped: "the service attachment stays, and keeps its subnet and forwarding rule in use"
  risk: external
  leaks:
    - {what: service attachment, at: /status/serviceAttachmentURL}
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/psc/controller.go
  symbol: deleteServiceAttachment
  checked: {date: 2026-12-23, release: v1.41.1}
  basis: code

- finalizers: [gke.networking.io/l4-ilb-v1, gke.networking.io/l4-netlb-v1]
  kinds: [Service]
  remover: GCE cloud provider
  part_of: cloud-controller-manager
  protects: "that the L4 load balancer in Google Cloud is deleted before the Service"
  stripped: "the load balancer in Google Cloud can stay and be billed"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
  source: https://github.com/kubernetes/cloud-provider-gcp/blob/master/providers/gce/gce_util.go
  symbol: removeFinalizer
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [gke.networking.io/l4-ilb-v2, gke.networking.io/l4-netlb-v2, gke.networking.io/l4-netlb-v3]
  kinds: [Service]
  remover: GKE L4 load balancer controller, run by Google
  part_of: outside
  protects: "that the L4 load balancer in Google Cloud is deleted before the Service"
  stripped: "the load balancer in Google Cloud can stay and be billed"
  risk: external
  leaks:
    - {what: load balancer, at: /status/loadBalancer/ingress}
  source: https://github.com/kubernetes/ingress-gce/blob/master/pkg/utils/common/finalizer.go
  symbol: EnsureDeleteServiceFinalizer
  checked: {date: 2026-12-23, release: v1.41.1}
  basis: code

- finalizers: [cnrm.cloud.google.com/finalizer]
  remover: cnrm-controller-manager of Config Connector
  namespaces: [cnrm-system]
  workloads: [cnrm-controller-manager*]
  protects: "that the Google Cloud resource is deleted before its object"
  stripped: "the resource in Google Cloud stays and can be billed"
  first: "back up the data in the Google Cloud resource"
  right: "check the IAM permissions of Config Connector"
  risk: external
  leaks:
    - {what: resource ID, at: /spec/resourceID}
    - {what: resource, at: /status/externalRef}
    - {what: resource link, at: /status/selfLink}
  source: https://github.com/GoogleCloudPlatform/k8s-config-connector/blob/master/pkg/controller/lifecyclehandler/handler.go
  symbol: HandleDeleted
  checked: {date: 2026-12-23, release: v1.155.1}
  basis: code

- finalizers: [cnrm.cloud.google.com/deletion-defender]
  remover: cnrm-deletiondefender of Config Connector
  namespaces: [cnrm-system]
  workloads: [cnrm-deletiondefender*]
  protects: "that the resource in Google Cloud is kept if its CRD is deleted"
  stripped: "if its CRD is being deleted too, the resource in Google Cloud and its data can be deleted"
  first: "back up the data in the Google Cloud resource"
  right: "check that cnrm-webhook-manager is running"
  risk: data
  source: https://github.com/GoogleCloudPlatform/k8s-config-connector/blob/master/pkg/controller/deletiondefender/controller.go
  symbol: isUninstalling
  checked: {date: 2026-12-23, release: v1.155.1}
  basis: code

- finalizers: [configconnector.cnrm.cloud.google.com/finalizer]
  kinds: [ConfigConnector]
  remover: configconnector-operator
  namespaces: [configconnector-operator-system]
  workloads: [configconnector-operator*]
  protects: "that the controllers and CRDs of Config Connector are deleted in the right order"
  stripped: "Config Connector resources can stay Terminating without a controller"
  first: "save the Config Connector resources of all namespaces"
  right: "check that cnrm-deletiondefender and cnrm-webhook-manager are running"
  risk: orphans
  source: https://github.com/GoogleCloudPlatform/k8s-config-connector/blob/master/operator/pkg/controllers/configconnector/configconnector_controller.go
  symbol: finalizeSystemComponentsDeletion
  checked: {date: 2026-12-23, release: v1.155.1}
  basis: code

- finalizers: [configconnector.cnrm.cloud.google.com/finalizer]
  kinds: [ConfigConnectorContext]
  remover: configconnector-operator
  namespaces: [configconnector-operator-system]
  workloads: [configconnector-operator*]
  protects: "that all Config Connector resources of the namespace are deleted before the controller for the namespace"
  stripped: "the controller can no longer delete the remaining Google Cloud resources of the namespace; its RoleBindings stay and prevent the deletion of the namespace"
  right: "check which Config Connector resources its namespace still contains"
  risk: external
  source: https://github.com/GoogleCloudPlatform/k8s-config-connector/blob/master/operator/pkg/controllers/configconnectorcontext/configconnectorcontext_controller.go
  symbol: finalizeCCContextDeletion
  checked: {date: 2026-12-26, release: v1.155.1}
  basis: code

- finalizers: [configconnector.cnrm.cloud.google.com/finalizer]
  kinds: [RoleBinding]
  remover: configconnector-operator
  namespaces: [configconnector-operator-system]
  workloads: [configconnector-operator*]
  protects: "that the controller for the namespace keeps its permissions until all Config Connector resources of the namespace are deleted"
  stripped: "the controller can no longer delete the remaining Google Cloud resources of the namespace"
  right: "wait until the Config Connector resources of its namespace are deleted, then remove the finalizer"
  risk: external
  source: https://github.com/GoogleCloudPlatform/k8s-config-connector/blob/master/operator/pkg/controllers/utils.go
  symbol: removeOperatorFinalizerIfPresent
  checked: {date: 2026-12-23, release: master}
  basis: code

- finalizers: [serviceoperator.azure.com/finalizer]
  remover: azureserviceoperator-controller-manager
  namespaces: [azureserviceoperator-system, capz-system]
  workloads: [azureserviceoperator-controller-manager]
  leases: [controllers-leader-election-azinfra-generated]
  protects: "that the Azure resource is deleted before its object"
  stripped: "the Azure resource stays and can be billed"
  first: "back up the data in the Azure resource"
  right: "check its Azure credentials"
  risk: external
  leaks:
    - {what: Azure resource, at: /metadata/annotations/serviceoperator.azure.com~1resource-id}
  source: https://github.com/Azure/azure-service-operator/blob/main/v2/internal/reconcilers/generic/generic_reconciler.go
  symbol: ReconcilerFinalizer
  checked: {date: 2026-12-23, release: main}
  basis: code

- finalizers: [service.k8s.alibaba/resources, service.k8s.alibaba/nlb]
  kinds: [Service]
  remover: cloud-controller-manager of Alibaba Cloud
  leases: [ccm]
  protects: "that a load balancer that the controller created is deleted before the Service"
  stripped: "a load balancer that the controller created stays and is billed"
  right: "check the cloud credentials of cloud-controller-manager"
  risk: external
  source: https://github.com/kubernetes/cloud-provider-alibaba-cloud/blob/master/pkg/controller/helper/finalizer.go
  symbol: RemoveFinalizers
  checked: {date: 2026-12-23, release: v2.14.0}
  basis: code

- finalizers: [ingress.k8s.alibaba/resources]
  kinds: [AlbConfig]
  remover: ALB controller of Alibaba Cloud
  protects: "that the ALB is deleted before its AlbConfig"
  stripped: "the ALB stays and is billed"
  first: "check that no Ingress uses its ALB"
  risk: external
  leaks:
    - {what: ALB, at: /status/loadBalancer/id}
  source: https://github.com/kubernetes/cloud-provider-alibaba-cloud/blob/master/pkg/controller/ingress/alb_controller.go
  symbol: cleanupAlbLoadBalancerResources
  checked: {date: 2026-12-23, release: v2.14.0}
  basis: code

- finalizers: [ingress.k8s.alibaba/resources]
  kinds: [Ingress]
  remover: ALB controller of Alibaba Cloud
  protects: "that the rules of the Ingress are removed from its ALB first"
  stripped: "the ALB can keep the rules of the Ingress and still forward traffic"
  right: "check the other Ingresses of its AlbConfig for errors"
  risk: external
  source: https://github.com/kubernetes/cloud-provider-alibaba-cloud/blob/master/pkg/controller/ingress/alb_controller.go
  symbol: RemoveGroupFinalizer
  checked: {date: 2026-12-23, release: v2.14.0}
  basis: code
