id: IAM-020
title: Access entries are not supported in CONFIG_MAP authentication mode
severity: error
blocks_startup: true
area: iam
applies_to: [eks]
aliases: [EKSCTL-250, CFN-014]
since: 0.1.0
when: >-
  size(design.origin.declared.access_entries) > 0 && design.identity.eks_auth_mode == "CONFIG_MAP"
message: >-
  The files define access entries, but the authentication mode is CONFIG_MAP, which does not support
  them.
why: >-
  EKS rejects access entries unless the mode is API or API_AND_CONFIG_MAP. CONFIG_MAP is the default
  of the EKS API, CloudFormation, the Terraform resource and Cluster API.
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
  - ref: "Amazon EKS user guide, creating-access-entries"
    url: https://docs.aws.amazon.com/eks/latest/userguide/creating-access-entries.html
    seen: 2024-12
examples:
  fires:
    - preset: eks-standard
      set:
        identity.eks_auth_mode: CONFIG_MAP
        origin.declared.access_entries: [{name: admin}]
  quiet:
    - preset: eks-standard
      set:
        origin.declared.access_entries: [{name: admin}]
