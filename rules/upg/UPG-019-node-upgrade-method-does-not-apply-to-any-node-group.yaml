id: UPG-019
title: Node upgrade method does not apply to any node group
severity: warning
area: upg
applies_to: [any]
since: 0.1.0
when: >-
  (design.upgrades.nodes == "drift"
  && !design.nodes.pools.exists(p, p.kind in ["karpenter", "auto-mode"]))
  || (design.upgrades.nodes == "managed"
  && !design.nodes.pools.exists(p, p.kind in ["managed-node-group", "auto-mode", "fargate"]))
message: >-
  Node upgrades rely on {design.upgrades.nodes == "drift" ? "drift replacement by Karpenter or Auto
  Mode" : "EKS managed node group updates"}, but this method does not apply to any of the cluster's
  node groups ({named("type", distinct(design.nodes.pools.map(p, p.kind)))}).
why: >-
  Drift applies only to Karpenter and Auto Mode nodes, and managed updates only to EKS managed node
  groups. Other nodes stay unpatched, and exceed the supported version skew after three minor
  versions.
remedy:
  kops: >-
    Run `kops rolling-update cluster` in your pipeline (design: `upgrades.nodes: rolling-update`).
  capa: >-
    Create a new AWSMachineTemplate for each version so that the MachineDeployments roll (design:
    `upgrades.nodes: rolling-update`).
  any: >-
    Replace the nodes with each upgrade, for example in a rolling update (design: `upgrades.nodes:
    rolling-update`), or change the node group type (design: `nodes.pools[].kind`).
fix:
  upgrades.nodes: >-
    {= design.nodes.pools.exists(p, p.kind in ["karpenter", "auto-mode"]) ? "drift"
    : design.nodes.pools.exists(p, p.kind == "managed-node-group") ? "managed" : "rolling-update"}
sources:
  - ref: "karpenter.sh, concepts/disruption, drift"
    url: https://karpenter.sh/docs/concepts/disruption/
    seen: 2026-08
  - ref: "Amazon EKS user guide, nodes/update-workers"
    url: https://docs.aws.amazon.com/eks/latest/userguide/update-workers.html
    seen: 2024-12
examples:
  fires:
    - {preset: ha-kops, set: {upgrades.nodes: drift}}
    - {preset: ha-kops, set: {upgrades.nodes: managed}}
  quiet:
    - {preset: ha-kops}
    - {preset: spot-saver}
    - {preset: eks-standard}
