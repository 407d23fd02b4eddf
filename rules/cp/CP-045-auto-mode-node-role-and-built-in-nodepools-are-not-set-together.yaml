id: CP-045
title: Auto Mode node role and built-in NodePools are not set together
severity: error
blocks_startup: true
area: cp
applies_to: [eks]
aliases: [EKSCTL-061]
since: 0.1.0
when: >-
  has(design.origin.declared.auto_mode_node_pools) &&
  has(design.origin.declared.auto_mode_node_role) &&
  (size(design.origin.declared.auto_mode_node_pools) > 0) !=
  design.origin.declared.auto_mode_node_role
message: >-
  Auto Mode has {design.origin.declared.auto_mode_node_role ? "a node role but no built-in
  NodePools" : "built-in NodePools but no node role"}. EKS requires both or neither.
why: >-
  The node role in the compute configuration belongs to the built-in NodePools. EKS rejects a
  cluster that sets only one of the two.
remedy:
  eksctl: >-
    Remove `autoModeConfig.nodeRoleARN`, or list `general-purpose` in `autoModeConfig.nodePools`.
  cloudformation: >-
    Set both `NodePools` and `NodeRoleArn` in `ComputeConfig`, or neither.
  terraform: >-
    Set both `node_pools` and `node_role_arn` in `compute_config`, or neither.
  any: >-
    Set both the built-in NodePools and their node role, or neither.
decision: origin.declared.auto_mode_node_pools
sources:
  - ref: "terraform-aws-modules/terraform-aws-eks#3238"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/issues/3238
    seen: 2026-12-25
  - ref: "terraform-aws-modules/terraform-aws-eks#3366"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/issues/3366
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-auto
      set:
        origin.declared.auto_mode_node_pools: []
        origin.declared.auto_mode_node_role: true
    - preset: eks-auto
      set:
        origin.declared.auto_mode_node_pools: [system]
        origin.declared.auto_mode_node_role: false
  quiet:
    - preset: eks-auto
      set:
        origin.declared.auto_mode_node_pools: []
        origin.declared.auto_mode_node_role: false
