id: NODE-107
title: Node root volumes leave little space for container images
severity: advice
area: node
applies_to: [any]
since: 0.1.0
when: >-
  design.nodes.pools.exists(p, p.root.size_gib < 20 && !(p.kind in ["fargate", "auto-mode"])
  && !(design.control_plane.managed && p.image_family == "al2023" && !has(p.custom_image)))
message: >-
  The root volume of {named("node group", design.nodes.pools.filter(p, has(p.root.size_gib) &&
  p.root.size_gib < 20 && !(p.kind in ["fargate", "auto-mode"])).map(p, p.name))} is smaller than 20
  GiB, which leaves little space for container images.
why: >-
  The operating system, container images, logs and emptyDir volumes share this volume. The kubelet
  deletes images at 85% usage and evicts pods at 90%. This project uses the EKS default of 20 GiB as
  the minimum; kops defaults to 128 GiB.
remedy:
  kops: >-
    Set `rootVolumeSize: 20` or more on the instance group. The change applies to new nodes.
  eksctl: >-
    Set `volumeSize: 20` or more on the node group. The change applies to new nodes.
  terraform: >-
    Set `disk_size`, or `ebs.volume_size` in `block_device_mappings`, to 20 or more. The change
    replaces the nodes.
  karpenter: >-
    Set `ebs.volumeSize` to `20Gi` or more in the `blockDeviceMappings` of the EC2NodeClass.
    Karpenter replaces the nodes as drifted.
  any: >-
    Use at least 20 GiB (design: `nodes.pools[].root.size_gib`). The change applies to new nodes.
decision: nodes.pools[].root.size_gib
fix:
  nodes.pools[].root.size_gib: 20
fix_where:
  nodes.pools: each.root.size_gib < 20 && !(each.kind in ["fargate", "auto-mode"])
sources:
  - ref: "kubernetes/kubernetes#71869"
    url: https://github.com/kubernetes/kubernetes/issues/71869
    seen: 2026-12-26
examples:
  fires:
    - preset: ha-kops
      set:
        nodes.pools[workers].root.size_gib: 12
  quiet:
    - {preset: ha-kops}
    - preset: eks-standard
      set:
        nodes.pools[workers].root.size_gib: 12
