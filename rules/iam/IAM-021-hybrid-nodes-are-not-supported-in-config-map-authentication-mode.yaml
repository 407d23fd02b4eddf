id: IAM-021
title: Hybrid nodes are not supported in CONFIG_MAP authentication mode
severity: error
blocks_startup: true
area: iam
applies_to: [eks]
refused_by:
  - {tool: aws}
aliases: [EKSCTL-172]
since: 0.1.0
when: >-
  size(design.network.remote_networks) > 0 && design.identity.eks_auth_mode == "CONFIG_MAP"
message: >-
  The cluster has remote networks for hybrid nodes, but the authentication mode is CONFIG_MAP, which
  does not support hybrid nodes.
why: >-
  EKS enables hybrid nodes only on clusters that support access entries.
remedy:
  eksctl: >-
    Set `accessConfig.authenticationMode: API_AND_CONFIG_MAP`.
  cloudformation: >-
    Set `AccessConfig.AuthenticationMode: API_AND_CONFIG_MAP`.
  terraform: >-
    Set `access_config { authentication_mode = "API_AND_CONFIG_MAP" }` on the `aws_eks_cluster`. If
    you add the block to an existing cluster, also set `bootstrap_cluster_creator_admin_permissions`
    to its original value, or the cluster is replaced.
  eks-module: >-
    Set `authentication_mode = "API_AND_CONFIG_MAP"` on the module (20.0 or later).
  capa: >-
    Set `accessConfig.authenticationMode: api_and_config_map`.
  any: >-
    Use the authentication mode API_AND_CONFIG_MAP (design: `identity.eks_auth_mode:
    API_AND_CONFIG_MAP`).
decision: identity.eks_auth_mode
fix:
  identity.eks_auth_mode: API_AND_CONFIG_MAP
sources:
  - ref: "Amazon EKS user guide, hybrid-nodes-cluster-create"
    url: https://docs.aws.amazon.com/eks/latest/userguide/hybrid-nodes-cluster-create.html
    seen: 2024-12
examples:
  fires:
    - preset: eks-standard
      set:
        identity.eks_auth_mode: CONFIG_MAP
        network.remote_networks: [172.16.0.0/16]
  quiet:
    - preset: eks-standard
      set:
        network.remote_networks: [172.16.0.0/16]
