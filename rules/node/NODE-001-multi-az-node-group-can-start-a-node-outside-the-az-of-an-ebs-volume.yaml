id: NODE-001
title: Multi-AZ node group can start a node outside the AZ of an EBS volume
severity: warning
area: node
applies_to: [any]
since: 0.1.0
when: >-
  (design.autoscaling.engine == "cluster-autoscaler"
      && design.nodes.pools.exists(p, p.hosts_zonal_volumes && p.name in plan.pools_over_zones))
  || (design.nodes.pools.exists(p, !(p.kind in ["karpenter", "auto-mode"])
      && p.name in plan.pools_over_zones
      && p.desired < size(design.placement.zones)) && size(plan.groups_that_strand_volumes) > 0)
message: >-
  {named("Node group", design.nodes.pools.filter(p, p.hosts_zonal_volumes && p.name in plan.pools_over_zones
  && (p.name in plan.groups_that_strand_volumes
  || design.autoscaling.engine == "cluster-autoscaler")).map(p, p.name))}
  can start a node in any of several Availability Zones, but a pod with an EBS volume needs a node
  in the AZ of that volume.{has(plan.groups_that_strand_volumes)
  && size(plan.groups_that_strand_volumes) > 0
  ? " With fewer nodes than AZs, replacing one node can leave the pod Pending."
  : " Cluster Autoscaler may add nodes in the wrong AZ."}
why: >-
  An Auto Scaling group launches a node in an AZ where it has the fewest, and Cluster Autoscaler
  cannot choose that AZ. A pod whose volume is in one AZ stays Pending while new nodes start in the
  others.
remedy:
  kops: >-
    Create one instance group per AZ (a single entry in `subnets`), with a node in the AZ of each
    volume. If you run Cluster Autoscaler, set `clusterAutoscaler.balanceSimilarNodeGroups: true`.
  eks: >-
    Create one node group per AZ (design: `nodes.pools[].group_per_zone: true`), with a node in the
    AZ of each volume. If you run Cluster Autoscaler, give it `--balance-similar-node-groups`.
    Alternatively, run the pods on Karpenter or Auto Mode, which choose the AZ of each node.
  eksctl: >-
    Create one managed node group per AZ (a single entry in `availabilityZones`), with a node in the
    AZ of each volume. If you run Cluster Autoscaler, give it `--balance-similar-node-groups`.
    Alternatively, run the pods on Karpenter or Auto Mode.
  cloudformation: >-
    Create one `AWS::EKS::Nodegroup` per AZ (a single entry in `Subnets`), with a node in the AZ of
    each volume. If you run Cluster Autoscaler, give it `--balance-similar-node-groups`.
    Alternatively, run the pods on Karpenter or Auto Mode.
  terraform: >-
    Create one node group per AZ (a single entry in `subnet_ids`), with a node in the AZ of each
    volume. If you run Cluster Autoscaler, give it `--balance-similar-node-groups`. Alternatively,
    run the pods on Karpenter or Auto Mode.
  capa: >-
    For each AZ, create one MachinePool or one MachineDeployment with a `failureDomain`, with a node
    in the AZ of each volume. If you run Cluster Autoscaler, give it
    `--balance-similar-node-groups`. Alternatively, run the pods on Karpenter.
  any: >-
    Create one node group per AZ (design: `nodes.pools[].group_per_zone: true`), with a node in the
    AZ of each volume. If you run Cluster Autoscaler, give it `--balance-similar-node-groups`.
    Alternatively, run the pods on Karpenter.
decision: nodes.pools[].group_per_zone
fix:
  nodes.pools[].group_per_zone: true
fix_where:
  nodes.pools: each.hosts_zonal_volumes
sources:
  - ref: "kubernetes/autoscaler FAQ and cloudprovider/aws/README.md"
    url: https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md
    seen: 2026-08
  - ref: "kubernetes/autoscaler#501, #6000"
    url: https://github.com/kubernetes/autoscaler/issues/501
    seen: 2026-08
  - ref: "Amazon EKS user guide, nodes/managed-node-groups"
    url: https://docs.aws.amazon.com/eks/latest/userguide/managed-node-groups.html
    seen: 2026-12-18
question:
  ask: >-
    Does Cluster Autoscaler scale a multi-AZ node group whose pods use EBS volumes? If a new node
    starts in a different AZ from the volume, the pod stays Pending.
  when: {autoscaling.engine: cluster-autoscaler, "nodes.pools[].hosts_zonal_volumes": true}
examples:
  fires:
    - {preset: ha-kops, set: {"nodes.pools[workers].group_per_zone": false}}
    - {preset: 2018-kops}
    - preset: ha-kops
      set:
        autoscaling.engine: none
        "nodes.pools[workers].group_per_zone": false
        "nodes.pools[workers].min": 2
        "nodes.pools[workers].desired": 2
  quiet:
    - {preset: ha-kops}
    - {preset: spot-saver}
    - {preset: ha-kops, set: {autoscaling.engine: none, "nodes.pools[workers].group_per_zone": false}}
