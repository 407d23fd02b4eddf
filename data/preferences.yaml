# What to prefer among designs that meet the goals. See docs/methods/recommendations.md.
#
# The stages of a derivation cite these by ID. `compare` and the questions outside the stages apply
# them in order, and one with a `question` decides only that question.
#
# A preference counts if its `when` holds for all remaining candidates, and then
# keeps those for which `prefer` holds. Both are CEL conditions that read `design` and `plan` as
# rules do. `reason` is a clause about the preferred design, and can contain CEL expressions in
# braces. A `minor` preference counts only among designs within 5% of the cheapest.
preferences:
  - id: maintained-software
    prefer: >-
      design.provisioner.tool != "kube-aws" && design.load_balancing.kind != "clb"
      && design.load_balancing.ingress != "ingress-nginx"
      && !(design.network.cni in ["weave", "canal", "romana", "lyft", "classic", "kopeio"])
    reason: it uses no software that is retired
    source: {ref: "kops documentation, Networking", url: "https://kops.sigs.k8s.io/networking/", seen: 2026-08}

  - id: three-zones-for-quorum
    when: >-
      design.goals.survive_zone_loss
      && (!design.control_plane.managed || design.workload.applications.exists(a, a.replicated))
    prefer: plan.zone_count >= 3
    reason: a quorum survives an AZ outage only in 3 AZs
    source: &kops-ha
      ref: "kops documentation, High Availability"
      url: https://kops.sigs.k8s.io/operations/high_availability/
      seen: 2026-08

  # The guide asks for several AZs. The number is k8s-advisor's.
  - id: three-zones-for-an-outage
    when: design.goals.survive_zone_loss
    prefer: plan.zone_count >= 3
    reason: an AZ outage takes a third of the nodes instead of half
    source:
      ref: "EKS Best Practices Guide, EKS Data Plane"
      url: https://github.com/aws/aws-eks-best-practices/blob/master/latest/bpg/reliability/dataplane.adoc
      seen: 2026-05

  - id: several-zones-in-production
    when: design.goals.survive_zone_loss || design.goals.environment == "production"
    prefer: plan.zone_count >= 2
    reason: production nodes belong in at least 2 AZs
    source: &eks-subnets
      ref: "EKS Best Practices Guide, VPC and Subnet Considerations"
      url: https://docs.aws.amazon.com/eks/latest/best-practices/subnets.html
      seen: 2026-05

  - id: managed-control-plane
    prefer: design.control_plane.managed
    reason: AWS runs the API servers and etcd for you in 3 AZs
    source:
      ref: "EKS Best Practices Guide, Control Plane"
      url: https://docs.aws.amazon.com/eks/latest/best-practices/control-plane.html
      seen: 2026-05

  - id: redundant-control-plane
    when: design.goals.survive_zone_loss || design.goals.environment == "production"
    prefer: design.control_plane.managed || (design.control_plane.count >= 3 && design.etcd.members >= 3)
    reason: the API stays up during upgrades and when 1 member fails
    source: *kops-ha

  - id: five-members-when-large
    when: plan.nodes_max >= 1000 && design.goals.environment == "production"
    prefer: design.control_plane.managed || design.etcd.members == 5
    reason: "with up to {plan.nodes_max} nodes, etcd should tolerate 2 failed members"
    source: {ref: "etcd documentation, FAQ", url: "https://etcd.io/docs/v3.5/faq/", seen: 2026-12}

  # The guide sizes etcd on dedicated machines, and calls 1,000 nodes a large cluster.
  - id: external-etcd-when-large
    when: plan.nodes_max >= 1000
    prefer: design.etcd.topology != "stacked"
    reason: "with up to {plan.nodes_max} nodes, etcd needs its CPU and memory to itself"
    source:
      ref: "etcd documentation, Hardware recommendations"
      url: https://etcd.io/docs/v3.5/op-guide/hardware/
      seen: 2026-12

  - id: stacked-etcd
    when: plan.nodes_max < 1000
    prefer: design.etcd.topology != "dedicated"
    reason: "with up to {plan.nodes_max} nodes, etcd needs no dedicated instances"
    source:
      ref: "Kubernetes documentation, Options for Highly Available Topology"
      url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
      seen: 2026-12

  - id: complete-tool
    when: "!design.control_plane.managed && design.etcd.topology != 'dedicated'"
    prefer: design.control_plane.managed || design.provisioner.tool == "kops"
    reason: kops creates the instances and replaces failed control plane nodes
    source: *kops-ha

  - id: stack-for-external-etcd
    question: tool
    when: design.etcd.topology == "dedicated"
    prefer: design.provisioner.tool == "cloudformation"
    reason: only the CloudFormation stack creates the instances of external etcd
    source:
      ref: "The Cluster API Book, Support for external etcd"
      url: https://cluster-api.sigs.k8s.io/tasks/external-etcd
      seen: 2026-12

  - id: recommended-version
    minor: true
    when: "!is_imported"
    prefer: design.kubernetes.version == recommended_version
    reason: "the add-ons have releases for {recommended_version}"
    source: {ref: "data/limits.json, kubernetes.recommended", url: "", seen: 2026-12}

  - id: private-nodes
    prefer: design.network.node_subnets == "private"
    reason: nodes are not reachable from the internet
    source: *eks-subnets

  - id: nat-in-each-zone
    when: >-
      (design.goals.survive_zone_loss || design.goals.environment == "production")
      && (is_imported || size(plan.worker_zones) > 1)
    prefer: design.network.nat.mode in ["per-zone", "regional", "external", "none"]
    reason: each AZ keeps its egress when another one fails
    source: *eks-subnets

  - id: vpc-cni-on-eks
    when: design.control_plane.managed
    prefer: design.network.cni == "amazonvpc"
    reason: it is the EKS default, which AWS supports and updates
    source:
      ref: "EKS Best Practices Guide, Networking"
      url: https://docs.aws.amazon.com/eks/latest/best-practices/networking.html
      seen: 2026-05

  - id: stable-cni
    when: "!design.control_plane.managed"
    prefer: design.network.cni in ["cilium", "cilium-eni", "calico", "amazonvpc"]
    reason: kops lists its CNI as stable
    source: {ref: "kops documentation, Networking", url: "https://kops.sigs.k8s.io/networking/", seen: 2026-08}

  - id: cilium-by-default
    minor: true
    when: "!design.control_plane.managed"
    prefer: design.network.cni in ["cilium", "cilium-eni"]
    reason: Cilium is the kops default for production
    source:
      ref: "kops documentation, Recommendations for production setups"
      url: https://kops.sigs.k8s.io/getting_started/production/
      seen: 2026-08

  - id: nlb-for-tcp
    when: design.load_balancing.gateways.exists(g, g.l4_routes)
    prefer: design.load_balancing.kind == "nlb"
    reason: your Gateway has TCP or UDP routes, which need an NLB
    source: &eks-load-balancing
      ref: "EKS Best Practices Guide, Load Balancing"
      url: https://docs.aws.amazon.com/eks/latest/best-practices/load-balancing.html
      seen: 2026-05

  - id: alb-for-http
    minor: true
    when: >-
      design.control_plane.managed && design.mesh.kind != "istio"
      && design.load_balancing.ingress != "none"
      && !design.load_balancing.gateways.exists(g, g.l4_routes)
    prefer: design.load_balancing.kind == "alb"
    reason: an ALB routes HTTP with no proxy pods to operate
    source: *eks-load-balancing

  - id: gateway-api
    minor: true
    when: design.load_balancing.ingress != "none"
    prefer: "!(design.load_balancing.ingress in ['alb', 'skipper', 'ingress-nginx'])"
    reason: it supports Gateway API, the successor of the frozen Ingress API
    source:
      ref: "Kubernetes documentation, Ingress controllers"
      url: https://github.com/kubernetes/website/commit/de9d224f736280f4e766aacfecd5587454ae914c
      seen: 2026-12

  # A budget that needs Spot decides before any preference.
  - id: on-demand-in-production
    when: design.goals.environment == "production" && design.workload.hours_per_week == 168
    prefer: "!design.nodes.pools.exists(p, p.spot_percent > 0)"
    reason: it runs no Spot nodes, which EC2 can reclaim at 2 minutes' notice
    source: &eks-compute
      ref: "EKS Best Practices Guide, Compute and Autoscaling"
      url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-compute.html
      seen: 2026-05

  - id: no-burstable-in-production
    when: design.goals.environment == "production"
    prefer: "!design.nodes.pools.exists(p, p.instance_types[0].matches('^t[0-9]'))"
    reason: its CPU does not depend on burst credits
    source: &eks-data-plane
      ref: "EKS Best Practices Guide, Kubernetes Data Plane"
      url: https://github.com/aws/aws-eks-best-practices/blob/master/latest/bpg/scalability/data-plane.adoc
      seen: 2026-05

  # The guide weighs node size against availability. The limit of a quarter is k8s-advisor's.
  # The sizer applies it to planned groups. Here it compares the types of a group that the user set up.
  - id: several-medium-nodes
    question: pool-types
    # The pods of a tainted group, such as brokers or GPU jobs, set the size of its nodes.
    when: >-
      (design.goals.environment == "production" || design.goals.survive_zone_loss)
      && plan.peak_vcpus >= 16.0 && !design.nodes.pools.exists(p, size(p.taints) > 0)
    prefer: plan.largest_node_share <= 0.25
    reason: "a failed node takes only {int(plan.largest_node_share * 100.0 + 0.5)}% of the capacity"
    source: *eks-data-plane

  - id: autoscaler-for-varying-demand
    when: design.workload.peak_factor > 1.0
    prefer: design.autoscaling.engine != "none"
    reason: "nodes follow a demand that peaks at {design.workload.peak_factor} times the usual"
    source: *eks-compute

  # advisor/recommend/ranking/demand.py has the rule.
  - id: node-platform
    when: "!is_imported"
    prefer: design.autoscaling.engine == recommended_autoscaler
    reason: >-
      {recommended_autoscaler == 'karpenter' ? 'Karpenter removes idle nodes, and has no fee'
      : 'node groups are enough for this workload'}
    source:
      ref: "EKS Best Practices Guide, Karpenter"
      url: https://docs.aws.amazon.com/eks/latest/best-practices/karpenter.html
      seen: 2026-05

  # A new cluster starts without the components that only some teams need.
  - id: iam-login
    question: authentication
    when: "!is_imported"
    prefer: design.identity.authentication == "iam"
    reason: IAM reuses the roles that your team has, with no other identity provider to set up
    source: &own {ref: "k8s-advisor's own", url: "", seen: 2026-12}

  - id: no-policy-engine
    question: policy-engine
    when: "!is_imported"
    prefer: design.security.policy_engine == "none"
    reason: Pod Security Standards cover the common restrictions, with no policies to maintain
    source: *own

  - id: no-tracing
    question: tracing
    when: "!is_imported"
    prefer: design.observability.tracing == "none"
    reason: a tracing backend gets no data until your applications send spans
    source: *own

  - id: in-place-upgrades
    question: upgrade-strategy
    when: "!is_imported"
    prefer: design.upgrades.strategy == "in-place"
    reason: an in-place upgrade needs no second cluster and moves no data
    source: *own

  - id: no-mesh
    question: mesh
    when: "!is_imported"
    prefer: design.mesh.kind == "none"
    reason: most clusters need no mesh, which is in the path of every request and needs frequent upgrades
    source: *own

  - id: no-serverless
    question: serverless
    when: "!is_imported"
    prefer: design.platform.serverless == "none"
    reason: Deployments with an HPA or KEDA scale without cold starts or another networking layer
    source: *own

  - id: rolling-updates
    question: delivery
    when: "!is_imported"
    prefer: design.platform.delivery == "none"
    reason: a rolling update is built in, and a canary helps only with metrics that can stop it
    source: *own

# The limits at which a recommendation changes.
thresholds:
  # Karpenter needs system nodes, at about $184/month in three AZs. At this size, it wins that back
  # by saving under a tenth of the worker hours.
  karpenter_from_vcpus: {value: 40, source: "k8s-advisor's own, from the bundled prices", seen: 2026-12}
  # Up to here, spare nodes and NAT gateways are about a third of a production cluster's cost.
  lean_up_to_vcpus: {value: 10, source: "k8s-advisor's own, from the bundled prices", seen: 2026-12}
  large_cluster_nodes: {value: 1000, source: "etcd documentation, Hardware recommendations", seen: 2026-12}
  second_region_from_percent: {value: 99.99, source: "k8s-advisor's availability model", seen: 2026-12}

# When to choose an option that is not the recommended one, by question ID and value. A key
# "A over B" applies only if B is recommended.
choose_if:
  metrics:
    prometheus over managed-prometheus: you accept losing metrics with their volume
    managed-prometheus over prometheus: metrics must outlast an AZ or the cluster
    cloudwatch over managed-prometheus: you want ready dashboards and will create the alarms
  logging:
    loki over cloudwatch: your log volume is worth installing and operating a store
  zone-count:
    "1": you accept that an outage of that AZ stops the cluster
    "2": workloads must keep running through an AZ outage
    2 over 3: your Region or VPC offers only two
    "3": you run three etcd members or database replicas, which must survive an AZ outage
  control-plane:
    "true": you would rather not operate etcd and the API servers
    "false": you need API server flags or access to etcd
  tool:
    kops: you want to run the control plane yourself
    eksctl: you want the shortest config file
    eksctl over kops: you would rather not operate etcd and the API servers
    cloudformation over kops: you need external etcd
    cloudformation: your team deploys CloudFormation stacks
    terraform: your team already uses Terraform
    capa: you run many clusters from a management cluster
    kubeadm: you want to script every step
  control-plane-count:
    "1": you accept API downtime during upgrades and failures
    "3": the API must stay up during upgrades and failures
    3 over 5: tolerating one failed node is enough
    "5": the API must survive a failure while another node is in maintenance
  etcd-topology:
    stacked: you need access to etcd on the fewest instances
    stacked over dedicated: you would rather run fewer instances than isolate etcd
    dedicated: you expect about 1,000 nodes and can maintain etcd without kops
    managed: you would rather not operate etcd
  etcd-members:
    "1": restoring a backup after any failure is acceptable
    "3": tolerating one failed member is enough
    3 over 1: the API must stay up when a member fails
    "5": the API must survive a failure while another member is in maintenance
    5 over 7: tolerating two failed members is enough
    "7": etcd must tolerate three failed members
  node-subnets:
    private: nodes must not be reachable from the internet
    public: the cluster is a short-lived experiment
  ip-family:
    ipv4: some applications cannot listen on IPv6
    ipv6: IPv4 addresses are scarce and your applications support IPv6
  nat:
    per-zone: egress must survive an AZ outage
    per-zone over none: pods must reach the internet
    per-zone over external: you use NAT gateways instead of a transit gateway or firewall
    per-zone over regional: you want to manage the gateway and the route of each AZ
    single: you accept that an AZ outage can stop all egress
    regional: you want AWS to extend it to each AZ that you add
    external: your network team provides a transit gateway or firewall
    none: nodes must not reach the internet
  cni:
    amazonvpc: pods need VPC addresses or security groups
    cilium: VPC addresses are scarce or you need layer 7 policies
    cilium-eni: you want Cilium with pods that the VPC can route to
    calico: your team already writes Calico policies
    kubenet: the cluster stays small and needs no network policies
    flannel: you need no network policies
    kube-router: you want routing, policies and proxy in one component
    kindnet: you are testing kindnet
  load-balancer:
    nlb: you need TCP, UDP or static IP addresses
    alb: all traffic is HTTP and you want no proxy pods
    none: no traffic comes from outside the cluster
  ingress:
    gateway-api-envoy: you need TCP routes or a portable proxy
    gateway-api-alb: all traffic is HTTP and you want no proxy pods
    gateway-api-cilium: you want Cilium to route HTTP too
    alb: your charts contain only Ingress resources
    traefik: you are moving Ingress resources from ingress-nginx
    istio: you run Istio as your service mesh
    skipper: you need Skipper's filters
    none: each Service can have a load balancer
  autoscaler:
    cluster-autoscaler: demand is steady and you want fixed instance types
    karpenter: demand is spiky or pods need many instance types
    auto-mode: you want AWS to operate the nodes
    none: demand never changes
  authentication:
    oidc: people without AWS access must use the cluster
  policy-engine:
    validating-admission-policy: you need custom rules that only validate
    kyverno: your policies must also change or generate objects
  tracing:
    opentelemetry: your applications already send spans
  upgrade-strategy:
    blue-green: you must be able to roll back at any time
  mesh:
    istio: services need mTLS or authorization by identity
  serverless:
    knative: HTTP services must scale to zero
  delivery:
    argo-rollouts: you want canary releases that roll back automatically
