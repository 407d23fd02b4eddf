id: NODE-103
title: Karpenter needs two nodes for its two replicas
severity: warning
area: node
applies_to: [eks]
since: 0.1.0
when: >-
  design.origin.declared.complete && size(design.origin.declared.fargate_profiles) == 0 &&
  size(design.origin.declared.node_groups) == 1 && design.origin.declared.node_groups.all(g,
  has(g.max_size) && g.max_size == 1) && design.origin.declared.addons.exists(a, a.name ==
  "karpenter" && has(a.values) && !a.values.exists(v, v.matches("^(replicas|affinity)")))
message: >-
  The only node group has at most one node, but the Karpenter chart runs two replicas on separate
  nodes, so one stays Pending.
why: >-
  Karpenter does not run on the nodes that it launches, so the second replica stays Pending, and a
  Helm release that waits for it times out.
remedy:
  terraform: >-
    Give the node group two nodes in different AZs, or set `replicas = 1` in the values of the
    `helm_release`.
  any: >-
    Give the node group two nodes in different AZs, or set the Helm value `replicas: 1`.
decision: origin.declared.node_groups[].max_size
sources:
  - ref: "aws/karpenter-provider-aws website/content/en/docs/troubleshooting.md"
    url: https://github.com/aws/karpenter-provider-aws/blob/main/website/content/en/docs/troubleshooting.md
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.complete: true
        origin.declared.node_groups: [{name: system, max_size: 1}]
        origin.declared.addons:
          - {name: karpenter, installer: helm, values: [settings.clusterName]}
  quiet:
    - preset: eks-standard
      set:
        origin.declared.complete: true
        origin.declared.node_groups: [{name: system, max_size: 2}]
        origin.declared.addons:
          - {name: karpenter, installer: helm, values: [settings.clusterName]}
