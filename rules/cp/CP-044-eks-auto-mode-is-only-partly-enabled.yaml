id: CP-044
title: EKS Auto Mode is only partly enabled
severity: error
blocks_startup: true
area: cp
applies_to: [eks]
aliases: [CFN-012]
since: 0.1.0
when: >-
  has(design.origin.declared.auto_mode_enabled) && size(design.origin.declared.auto_mode_enabled) in
  [1, 2]
message: >-
  Auto Mode is enabled only for {design.origin.declared.auto_mode_enabled}, but EKS requires
  compute, load balancing and block storage together.
why: >-
  EKS requires compute, block storage and load balancing to be enabled or disabled together.
remedy:
  cloudformation: >-
    Set `Enabled` to the same value in `ComputeConfig`, `StorageConfig.BlockStorage` and
    `KubernetesNetworkConfig.ElasticLoadBalancing`.
  terraform: >-
    Set `enabled` to the same value in `compute_config`, `storage_config.block_storage` and
    `kubernetes_network_config.elastic_load_balancing`.
  any: >-
    Enable or disable compute, block storage and load balancing together.
decision: origin.declared.auto_mode_enabled
sources:
  - ref: "kubernetes-sigs/cluster-api-provider-aws#5278"
    url: https://github.com/kubernetes-sigs/cluster-api-provider-aws/issues/5278
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.auto_mode_enabled: [compute]
  quiet:
    - preset: eks-auto
      set:
        origin.declared.auto_mode_enabled: [compute, block storage, load balancing]
