id: LB-032
title: Nodes have more than one security group with the cluster tag
severity: warning
area: lb
applies_to: [eks]
since: 0.1.0
when: >-
  design.origin.declared.node_groups.exists(g, has(g.cluster_security_groups) &&
  g.cluster_security_groups > 1)
message: >-
  More than one security group of {named("node group", design.origin.declared.node_groups.filter(g,
  has(g.cluster_security_groups) && g.cluster_security_groups > 1).map(p, p.name))} has the
  kubernetes.io/cluster tag, but load balancer controllers expect exactly one.
why: >-
  Load balancer controllers add their rules to the one tagged security group of a node. With two,
  they fail with "expected exactly one securityGroup tagged with kubernetes.io/cluster", and targets
  are not registered. EKS always tags the cluster security group.
remedy:
  cloudformation: >-
    Remove the tag from your own security group, or remove the cluster security group from the
    launch template's `SecurityGroupIds`.
  terraform: >-
    In the EKS module, remove `attach_cluster_primary_security_group` or set
    `create_node_security_group = false`. Otherwise remove the tag from your own security group.
  any: >-
    Attach only one security group that has the tag.
decision: origin.declared.node_groups[].cluster_security_groups
sources:
  - ref: "terraform-aws-modules/terraform-aws-eks docs/faq.md"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/blob/master/docs/faq.md
    seen: 2026-12-25
  - ref: "kubernetes-sigs/aws-load-balancer-controller#3731"
    url: https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/3731
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web, cluster_security_groups: 2}]
  quiet:
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web, cluster_security_groups: 1}]
