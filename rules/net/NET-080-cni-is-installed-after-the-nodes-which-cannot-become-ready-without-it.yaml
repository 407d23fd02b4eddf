id: NET-080
title: CNI is installed after the nodes, which cannot become Ready without it
severity: error
blocks_startup: true
area: net
applies_to: [eks]
aliases: [CFN-026]
since: 0.1.0
when: >-
  has(design.origin.declared.default_addons) && !design.origin.declared.default_addons &&
  !(has(design.origin.declared.auto_mode_enabled) && size(design.origin.declared.auto_mode_enabled)
  > 0) && design.origin.declared.addons.exists(a, a.name in ["vpc-cni", "aws-vpc-cni", "cilium",
  "tigera-operator"] && has(a.order) && a.order == "after-nodes" &&
  !design.origin.declared.addons.exists(b, b.name == "vpc-cni" && !(has(b.order) && b.order ==
  "after-nodes")))
message: >-
  The default CNI is disabled, and {named("add-on", design.origin.declared.addons.filter(a, a.name
  in ["vpc-cni", "aws-vpc-cni", "cilium", "tigera-operator"] && has(a.order) && a.order ==
  "after-nodes" && !design.origin.declared.addons.exists(b, b.name == "vpc-cni" && !(has(b.order) &&
  b.order == "after-nodes"))).map(p, p.name))} is installed only after a node group has been
  created. Nodes cannot become Ready without a CNI.
why: >-
  A managed node group is created only when its nodes are Ready, and nodes are Ready only when a CNI
  runs. Creating the cluster fails with "NodeCreationFailure: Unhealthy nodes". Version 21 of the
  Terraform EKS module always disables the default CNI.
remedy:
  cloudformation: >-
    Remove the node groups from the add-on's `DependsOn`, and make them depend on the add-on.
  terraform: >-
    In the EKS module, set `before_compute = true` on the `vpc-cni` add-on. Otherwise remove the
    node groups from the add-on's `depends_on`.
  any: >-
    Install the CNI before the node groups.
decision: origin.declared.addons[].order
sources:
  - ref: "terraform-aws-modules/terraform-aws-eks#3446"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/issues/3446
    seen: 2026-12-25
  - ref: "terraform-aws-modules/terraform-aws-eks docs/UPGRADE-21.0.md"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/blob/master/docs/UPGRADE-21.0.md
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.default_addons: false
        origin.declared.addons: [{name: vpc-cni, order: after-nodes}]
  quiet:
    - preset: eks-standard
      set:
        origin.declared.addons: [{name: vpc-cni, order: after-nodes}]
    - preset: eks-standard
      set:
        origin.declared.default_addons: false
        origin.declared.addons: [{name: vpc-cni, order: before-nodes}]
