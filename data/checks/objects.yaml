# The checks of Kubernetes objects. advisor/in_cluster/checks has their conditions and messages.
# `severity` is the highest one: a fault that the input does not prove is at most a warning.
sources:
  alb:
    ref: kubernetes-sigs/aws-load-balancer-controller pkg/ingress, pkg/service and docs/guide
    url: https://github.com/kubernetes-sigs/aws-load-balancer-controller
    seen: 2026-12-26
  ebs:
    ref: kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go
    url: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/pkg/driver/controller.go
    seen: 2026-12-26
  efs:
    ref: kubernetes-sigs/aws-efs-csi-driver pkg/driver
    url: https://github.com/kubernetes-sigs/aws-efs-csi-driver/tree/master/pkg/driver
    seen: 2026-12-26
  eks:
    ref: Amazon EKS user guide
    url: https://github.com/awsdocs/amazon-eks-user-guide
    seen: 2024-12
  karpenter:
    ref: aws/karpenter-provider-aws 1.14.1, pkg/apis/crds, pkg/providers/amifamily and its guides
    url: https://github.com/aws/karpenter-provider-aws
    seen: 2026-12-26
  kubernetes:
    ref: kubernetes/kubernetes 1.36.4
    url: https://github.com/kubernetes/kubernetes
    seen: 2026-12-26
  provisioner:
    ref: kubernetes-csi/external-provisioner pkg/controller/controller.go
    url: https://github.com/kubernetes-csi/external-provisioner
    seen: 2026-12-26
  cloud-provider:
    ref: kubernetes/cloud-provider-aws pkg/providers/v1
    url: https://github.com/kubernetes/cloud-provider-aws
    seen: 2026-12-26
checks:
  K8S-002:
    title: Claim names a StorageClass that the input does not define
    severity: warning
    why: The claim and its pod stay Pending until the StorageClass exists.
    sources: [eks]
  K8S-003:
    title: No driver in the cluster serves this storage provisioner
    severity: error
    why: Auto Mode and the EBS CSI driver use different provisioner names, and each serves only its own nodes. EKS includes no EFS driver. Claims wait for a provisioner without an error.
    sources: [eks]
  K8S-004:
    title: Claim requests shared access to an EBS volume
    severity: error
    why: The EBS CSI driver supports one writing node, or several for a raw block volume of type io2.
    sources: [ebs]
  K8S-005:
    title: StorageClass has parameters with which no volume is created
    severity: error
    why: The API server does not check parameters. The driver or EC2 rejects them when the first claim is provisioned.
    sources: [ebs, efs]
  K8S-006:
    title: Several StorageClasses are marked as the default
    severity: warning
    why: Claims without a class get the most recently created one, so the result depends on the order of applies.
    sources: [kubernetes]
  K8S-007:
    title: StorageClass allows none of the cluster's Availability Zones
    severity: warning
    why: A volume can attach only to a node in its own Availability Zone.
    sources: [ebs]
  K8S-008:
    title: Fargate pods cannot use this volume
    severity: error
    why: Fargate mounts only statically provisioned EFS volumes.
    sources: [eks]
  K8S-009:
    title: Several pods share one EBS volume
    severity: warning
    why: An EBS volume attaches to one node, so only the replicas on that node start.
    sources: [ebs]
  K8S-010:
    title: Claim cannot bind to the PersistentVolume that it names
    severity: error
    why: A volume must have the claim's class, access modes and size, even if the claim names it.
    sources: [kubernetes]
  K8S-011:
    title: PersistentVolume has an invalid EFS volume handle
    severity: error
    why: The driver splits the handle at colons into a file system, a path and an access point.
    sources: [efs]
  K8S-012:
    title: PersistentVolume for EBS is not tied to its Availability Zone
    severity: warning
    why: The scheduler learns the zone of a static volume only from its node affinity. In another zone, the attachment fails.
    sources: [ebs]
  K8S-013:
    title: Claim with a selector is not provisioned
    severity: warning
    why: CSI drivers create no volume for a claim that has a selector, even an empty one. The claim stays Pending until a matching PersistentVolume exists.
    sources: [provisioner]
  K8S-020:
    title: Load balancer uses instance targets for a Service without node ports
    severity: error
    why: Instance targets send traffic to a node port. Without one, the controller creates no target group.
    sources: [alb]
  K8S-021:
    title: Load balancer target type does not fit the cluster's pods
    severity: error
    why: Fargate and IPv6 pods need IP targets, and IPv6 targets need a dual-stack load balancer. Pods on an overlay network can be reached only through node ports.
    sources: [alb, eks]
  K8S-022:
    title: No controller in the cluster serves this Ingress, Service or Gateway
    severity: error
    why: An object whose class no controller watches is accepted, but never gets an address or an event.
    sources: [alb, eks]
  K8S-023:
    title: Load balancer annotation has a value that is rejected
    severity: error
    why: The controller or Elastic Load Balancing rejects the value, and the load balancer is not created or updated.
    sources: [alb]
  K8S-024:
    title: Load balancer annotation has no effect
    severity: warning
    why: Controllers ignore the annotations that they do not know, and use their defaults instead.
    sources: [alb]
  K8S-025:
    title: Ingresses of one group have conflicting settings
    severity: error
    why: The group shares one ALB. A conflict stops every change to all of its Ingresses. If one Ingress redirects to HTTPS, the HTTP rules of all are dropped.
    sources: [alb]
  K8S-026:
    title: Ingress has a path or a backend that cannot be routed
    severity: error
    why: A backend must be a port of a Service in the same namespace, or an action that an annotation defines. Otherwise the controller rejects the Ingress or answers with 503.
    sources: [alb]
  K8S-027:
    title: Ingress has no certificate that an ALB can use
    severity: error
    why: An ALB uses the certificate of an annotation, or one in ACM that matches a host. It does not read Secrets.
    sources: [alb]
  K8S-028:
    title: Load balancer finds no subnet for its scheme
    severity: warning
    why: Controllers find subnets by their role tags. Auto Mode and older releases of the controller have no other way.
    sources: [alb, eks]
  K8S-029:
    title: Auto Mode does not support this load balancer annotation
    severity: warning
    why: Auto Mode reads only a part of the annotations of the AWS Load Balancer Controller.
    sources: [eks]
  K8S-030:
    title: Service needs the AWS Load Balancer Controller, but gets the legacy controller
    severity: warning
    why: Without the AWS Load Balancer Controller, the cloud provider creates the load balancer. It supports fewer settings, and defaults to an internet-facing Classic Load Balancer.
    sources: [cloud-provider, alb]
  K8S-031:
    title: Load balancer is internal because it sets no scheme
    severity: advice
    why: The AWS Load Balancer Controller and Auto Mode create internal load balancers by default.
    sources: [alb]
  K8S-032:
    title: Load balancer with custom security groups may not reach its targets
    severity: warning
    why: With custom security groups, the controller adds no rule to those of the nodes. Health checks time out unless another rule allows them.
    sources: [alb]
  K8S-033:
    title: ingress-nginx and its load balancer disagree about the protocol
    severity: warning
    why: NGINX answers with 400 or closes the connection if it gets a PROXY header or plain HTTP that it does not expect.
    sources: [alb]
  K8S-034:
    title: Service behind a load balancer does not reach its pods
    severity: warning
    why: Without endpoints on the right port, the load balancer has no healthy target.
    sources: [kubernetes]
  K8S-035:
    title: Gateway class does not support this listener or route
    severity: error
    why: The AWS Load Balancer Controller creates an ALB for HTTP and gRPC, or an NLB for TCP, UDP and TLS. One Gateway cannot have both.
    sources: [alb]
  K8S-036:
    title: Route cannot attach to its Gateway
    severity: error
    why: A route that no listener accepts gets no traffic. Only its status says so.
    sources: [alb]
  K8S-037:
    title: NLB terminates TLS for gRPC without an ALPN policy
    severity: warning
    why: A TLS listener negotiates no protocol by default. gRPC clients that require HTTP/2 in the handshake cannot connect.
    sources: [alb]
  K8S-038:
    title: Pods behind IP targets have no preStop hook
    severity: advice
    why: Kubernetes stops a pod at once, but the load balancer needs time to deregister it. Requests in between fail, in every rollout and node drain.
    sources: [eks]
  K8S-039:
    title: Class makes a load balancer internet-facing that asks to be internal
    severity: error
    why: The scheme of an IngressClassParams overrides the annotation, and that of a GatewayClass overrides the Gateway's. A proxy does not read the annotation. No controller reports the conflict, and the application is reachable from the internet.
    sources: [alb]
  K8S-040:
    title: API server rejects this NodePool or node class
    severity: error
    why: The CRD validates the object when it is applied. A client that does not validate strictly drops an unknown field instead.
    sources: [karpenter]
    blocks_startup: true
  K8S-041:
    title: Installed Karpenter does not serve this API version
    severity: error
    why: Karpenter 0.32 introduced v1beta1 and 0.33 removed the alpha APIs. Release 1.0 introduced v1, and 1.1 removed v1beta1.
    sources: [karpenter]
    blocks_startup: true
  K8S-042:
    title: NodePool requirement does not limit the instance types
    severity: warning
    why: An unknown key is a custom label. It is put on the nodes, or rejected, but selects no instance type.
    sources: [karpenter, eks]
  K8S-043:
    title: NodePool cannot launch any node
    severity: error
    why: An instance must meet all requirements, have an AMI for its architecture and fit within the limits.
    sources: [karpenter]
    blocks_startup: true
  K8S-044:
    title: NodePool refers to a node class that the cluster does not have
    severity: error
    why: A NodePool is ignored until its node class is ready. Karpenter and Auto Mode use different kinds.
    sources: [karpenter, eks]
    blocks_startup: true
  K8S-045:
    title: EC2NodeClass selects an AMI that does not fit its family or the cluster
    severity: error
    why: The family decides the format of the user data. An instance that cannot read it, or whose kubelet is not supported, never joins.
    sources: [karpenter]
    blocks_startup: true
  K8S-046:
    title: EC2NodeClass sizes a volume that pods do not use
    severity: warning
    why: The volume for images and pod data keeps the AMI's small default size, so pods are evicted for disk pressure while the large volume is idle.
    sources: [karpenter]
  K8S-047:
    title: EC2NodeClass has user data that does not fit its AMI family
    severity: error
    why: Karpenter merges the user data with its own in the format of the family. Only the Custom family leaves the bootstrap to the user.
    sources: [karpenter]
    blocks_startup: true
  K8S-048:
    title: Node class selects none of the cluster's subnets or security groups
    severity: warning
    why: A node class without both is not ready, so its NodePools launch nothing.
    sources: [karpenter]
    blocks_startup: true
  K8S-049:
    title: Node class gives its nodes no credentials with which to join
    severity: warning
    why: A node gets its role from IMDS. The role is given by its name, and needs an access entry or a mapping in aws-auth.
    sources: [karpenter, eks]
    blocks_startup: true
  K8S-050:
    title: NodePool budget never lets drifted nodes be replaced
    severity: warning
    why: Karpenter upgrades nodes by replacing them as drifted, which a budget of zero prevents.
    sources: [karpenter]
  K8S-051:
    title: EC2 rejects a volume of this EC2NodeClass
    severity: error
    why: The CRD accepts the combination, but every launch fails.
    sources: [karpenter]
    blocks_startup: true
  K8S-060:
    title: IAM role does not trust the ServiceAccount that names it
    severity: error
    why: STS compares the namespace and name in the pod's token with the trust policy, and denies AssumeRoleWithWebIdentity if they differ.
    sources: [eks]
  K8S-061:
    title: IRSA trust policy has a condition that no token meets
    severity: error
    why: IAM accepts the policy, but denies every request for which the condition is needed.
    sources: [eks]
  K8S-062:
    title: IRSA annotation is invalid or on the wrong object
    severity: error
    why: Pods get credentials only from a role ARN on their ServiceAccount. Without them, they fall back to the node role.
    sources: [eks]
  K8S-063:
    title: ServiceAccount uses IRSA, but the cluster has no IAM OIDC provider
    severity: warning
    why: STS accepts a cluster's tokens only if its issuer is registered in IAM.
    sources: [eks]
  K8S-064:
    title: Pods do not use the ServiceAccount that has the IAM role
    severity: warning
    why: A role applies to one ServiceAccount in one namespace. Other pods fall back to the node role.
    sources: [eks]
  K8S-065:
    title: aws-auth has a mapping that gives no access
    severity: error
    why: Nothing validates the mappings. Users get Unauthorized, and nodes do not join.
    sources: [eks]
  K8S-067:
    title: aws-auth does not map the node roles
    severity: warning
    why: The value of mapRoles is replaced as a whole, including the entries that EKS added for node groups.
    sources: [eks]
    blocks_startup: true
  K8S-071:
    title: API server cannot reach a webhook on the overlay network
    severity: warning
    why: The EKS control plane does not run the CNI, so it reaches only addresses in the VPC. Requests that need the webhook time out.
    sources: [alb]
  K8S-072:
    title: Webhook calls a port that its Service does not have
    severity: error
    why: The API server calls port 443 of the Service unless the configuration names another.
    sources: [kubernetes]
  K8S-080:
    title: Cloud controller manager is not installed
    severity: warning
    why: With an external cloud provider, each node starts with the taint node.cloudprovider.kubernetes.io/uninitialized. Only the cloud controller manager removes it.
    sources: [cloud-provider]
    blocks_startup: true
  K8S-081:
    title: Controller is configured for another cluster
    severity: warning
    why: Controllers find their subnets, security groups and Auto Scaling groups by tags that contain the cluster's name.
    sources: [alb, karpenter]
  K8S-082:
    title: ENIConfigs do not match the cluster's custom networking
    severity: warning
    why: With custom networking, the VPC CNI needs an ENIConfig for every node. Without it, the CNI reads none.
    sources: [eks]
  K8S-083:
    title: Fargate cannot run these pods
    severity: warning
    why: Fargate does not support DaemonSets, privileged containers, host ports or the host network.
    sources: [eks]
  K8S-084:
    title: Object uses an API version that the cluster does not serve
    severity: error
    why: The API server rejects the object with "no matches for kind".
    sources: [kubernetes]
  K8S-085:
    title: Annotation or label value is not a string
    severity: error
    why: YAML reads an unquoted number, boolean or list as such, but annotations can hold only strings.
    sources: [kubernetes]
  K8S-086:
    title: Object needs an add-on or a feature that the input does not enable
    severity: warning
    why: EKS includes neither Metrics Server, the snapshot controller nor a GPU device plugin. The VPC CNI enforces network policies and attaches pod ENIs only if it is told to. A custom resource, such as a ScaledObject, needs its operator.
    sources: [eks]
  K8S-087:
    title: Helm value has unescaped dots in the name of an annotation
    severity: error
    why: In `set`, a dot starts a nested map. The API server rejects an annotation whose value is a map.
    sources: [kubernetes]
  K8S-089:
    title: Load balancer is internet-facing although it sets no scheme
    severity: warning
    why: The controller's default scheme applies to every Service, Ingress and Gateway without one. Most charts and guides expect the upstream default, which is internal.
    sources: [alb]
  K8S-090:
    title: Object clashes with an add-on of the cluster
    severity: warning
    why: An API has one APIService, and most controllers must run only once. Helm does not install a chart over objects that it does not own, and a later apply overwrites those of the add-on.
    sources: [kubernetes]
  K8S-091:
    title: ALB health check does not use the path of the readiness probe
    severity: advice
    why: The controller does not read probes. The ALB requests "/" and expects 200 for an Ingress, or 200 to 399 for a Gateway. With readiness gates, a pod is ready only once this check passes.
    sources: [alb]
  K8S-092:
    title: Ingress or Gateway gets a load balancer that the estimate does not include
    severity: advice
    why: Each Gateway, and each Ingress or IngressGroup outside the exported classes, gets a separate load balancer. It has none of the export's settings, such as its certificate, web ACL and access logs.
    sources: [alb]
