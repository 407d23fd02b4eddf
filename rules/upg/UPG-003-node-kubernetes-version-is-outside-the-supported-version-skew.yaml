id: UPG-003
title: Node Kubernetes version is outside the supported version skew
severity: error
area: upg
applies_to: [any]
refused_by:
  - {tool: kubelet, note: "a kubelet newer than the API server may fail to register"}
since: 0.1.0
when: >-
  plan.pools.exists(p, minor(p.kubernetes_version) > minor(design.kubernetes.version)
  || minor(design.kubernetes.version) - minor(p.kubernetes_version)
  > limit("kubernetes.kubelet_skew_minors"))
message: >-
  Nodes run Kubernetes {distinct(plan.pools.map(p, p.kubernetes_version))}, but the control plane
  runs {design.kubernetes.version}. Nodes must not be {plan.pools.exists(p,
  minor(p.kubernetes_version) > minor(design.kubernetes.version)) ? "newer" : "more than three minor
  versions older"} than the control plane.
why: >-
  The kubelet can be up to three minor versions older than the API server (two before 1.28), and
  never newer. Other combinations are untested and can fail unpredictably.
remedy:
  eks: >-
    Upgrade the nodes to the control plane version. If the nodes are newer, upgrade the control
    plane first.
  any: >-
    Remove the node group's Kubernetes version (design: `nodes.pools[].kubernetes_version`) so that
    the nodes follow the cluster version, and replace the nodes within three months of each control
    plane upgrade.
decision: nodes.pools[].kubernetes_version
fix:
  nodes.pools[].kubernetes_version: null
sources:
  - ref: "kubernetes.io, version skew policy"
    url: https://kubernetes.io/releases/version-skew-policy/
    seen: 2026-08
  - ref: "Amazon EKS user guide, clusters/update-cluster"
    url: https://docs.aws.amazon.com/eks/latest/userguide/update-cluster.html
    seen: 2024-12
examples:
  fires:
    - {preset: eks-standard, set: {"nodes.pools[0].kubernetes_version": "1.32"}}
    - preset: ha-kops
      set: {kubernetes.version: "1.36", "nodes.pools[0].kubernetes_version": "1.37"}
  quiet:
    - preset: eks-standard
      set: {kubernetes.version: "1.36", "nodes.pools[0].kubernetes_version": "1.33"}
