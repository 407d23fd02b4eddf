id: STO-020
title: EBS CSI driver is not installed
severity: warning
area: sto
applies_to: [eks]
aliases: [EKSCTL-233, CFN-028]
since: 0.1.0
when: >-
  design.origin.declared.complete && size(design.origin.declared.node_groups) > 0 &&
  !design.origin.declared.mentions_ebs_driver && !(has(design.origin.declared.auto_mode_enabled) &&
  size(design.origin.declared.auto_mode_enabled) > 0) && ("storage.ebs_csi" in design.origin.assumed
  || !design.storage.ebs_csi && design.workload.stateful_volumes == 0)
message: >-
  The files do not install the EBS CSI driver, and EKS does not include it. PersistentVolumeClaims
  for EBS volumes stay Pending until it is installed.
why: >-
  Since Kubernetes 1.23, EBS volumes need the driver, including those of the gp2 StorageClass that
  EKS creates. Clusters without stateful pods do not need it.
remedy:
  eksctl: >-
    Add `aws-ebs-csi-driver` to `addons`. With `iam.withOIDC: true`, eksctl creates its IAM role.
    Otherwise, also add `eks-pod-identity-agent`, and set `useDefaultPodIdentityAssociations: true`
    on the driver.
  cloudformation: >-
    Add an `AWS::EKS::Addon` for `aws-ebs-csi-driver` with a role that has
    `AmazonEBSCSIDriverPolicy`.
  terraform: >-
    Add `aws-ebs-csi-driver` to the EKS module's add-ons, or as an `aws_eks_addon`, with a role that
    has `AmazonEBSCSIDriverPolicy`.
  eks-module: >-
    Add `aws-ebs-csi-driver` to the module's `addons`, with a role that has
    `AmazonEBSCSIDriverPolicy`.
  capa: >-
    Add `aws-ebs-csi-driver` to `addons`, with a `serviceAccountRoleARN` that has
    `AmazonEBSCSIDriverPolicy`.
  any: >-
    Install the aws-ebs-csi-driver add-on with a dedicated IAM role.
decision: storage.ebs_csi
sources:
  - ref: "Amazon EKS user guide, ebs-csi"
    url: https://docs.aws.amazon.com/eks/latest/userguide/ebs-csi.html
    seen: 2024-12
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.complete: true
        origin.declared.node_groups: [{name: web}]
        storage.ebs_csi: false
        workload.stateful_volumes: 0
  quiet:
    - preset: eks-standard
      set:
        origin.declared.complete: true
        origin.declared.node_groups: [{name: web}]
