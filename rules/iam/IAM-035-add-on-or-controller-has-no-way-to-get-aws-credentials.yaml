id: IAM-035
title: Add-on or controller has no way to get AWS credentials
severity: warning
area: iam
applies_to: [eks]
aliases: [EKSCTL-232]
since: 0.1.0
when: >-
  design.origin.declared.addons.exists(a, a.name in ["aws-ebs-csi-driver",
  "aws-load-balancer-controller", "karpenter", "cluster-autoscaler"] && (has(a.credentials) ||
  a.installer == "helm") && a.credentials == "none" && (size(design.origin.declared.node_groups) > 0
  && size(design.origin.declared.roles.filter(r, r.purpose == "node")) > 0 &&
  design.origin.declared.roles.all(r, r.purpose != "node" || !(a.name in r.permitted_addons) &&
  !r.policies.exists(n, n.contains("CSIDriver"))) || size(design.nodes.pools) > 0 &&
  design.nodes.pools.all(p, p.kind in ["fargate", "auto-mode"] || p.imds.hops == 1 && p.imds.tokens
  == "required"))) && !design.origin.declared.addons.exists(k, k.name == "karpenter" &&
  !(has(k.credentials) && k.credentials == "none"))
  || design.origin.declared.addons.exists(a, a.name in ["aws-ebs-csi-driver",
  "aws-load-balancer-controller", "cluster-autoscaler"] && has(a.credentials) &&
  a.credentials == "none") && !plan.shows_node_roles
message: >-
  No IRSA role or Pod Identity association is set for {named("add-on",
  design.origin.declared.addons.filter(a, !(a.name in ["vpc-cni", "external-dns",
  "aws-efs-csi-driver"]) && has(a.credentials) && a.credentials == "none" &&
  (size(design.origin.declared.node_groups) > 0 && size(design.origin.declared.roles.filter(r,
  r.purpose == "node")) > 0 && design.origin.declared.roles.all(r, r.purpose != "node" ||
  has(r.policies) && !r.policies.exists(n, n.contains("CSIDriver"))) || size(design.nodes.pools) > 0
  && design.nodes.pools.all(p, p.kind in ["fargate", "auto-mode"] || p.imds.hops == 1 &&
  p.imds.tokens == "required"))).map(p, p.name))}, and the node role is unreachable through IMDS or
  lacks the permissions.
why: >-
  The controller crashes with "no EC2 IMDS role found" or is denied by AWS. For the EBS CSI driver,
  the add-on stays DEGRADED and PersistentVolumeClaims stay Pending. This often appears after a move
  to Amazon Linux 2023 or to version 21 of the Terraform EKS module, which lower the IMDS hop limit
  to 1.
remedy:
  eksctl: >-
    Add `eks-pod-identity-agent` to `addons`, and set `useDefaultPodIdentityAssociations: true` on
    the add-on.
  cloudformation: >-
    Install `eks-pod-identity-agent`, and give the service account a role with
    `PodIdentityAssociations` or an `AWS::EKS::PodIdentityAssociation`.
  terraform: >-
    Install `eks-pod-identity-agent`, and give the service account a role with
    `pod_identity_association` on the add-on or an `aws_eks_pod_identity_association`.
  capa: >-
    Set `associateOIDCProvider: true`, and give the add-on a `serviceAccountRoleARN`.
  any: >-
    Give the add-on a dedicated IAM role through Pod Identity or IRSA.
decision: origin.declared.addons[].credentials
sources:
  - ref: "nebari-dev/nebari#3213"
    url: https://github.com/nebari-dev/nebari/issues/3213
    seen: 2026-12-25
  - ref: "hashicorp/terraform-provider-aws#38516"
    url: https://github.com/hashicorp/terraform-provider-aws/issues/38516
    seen: 2026-12-25
  - ref: "kubernetes-sigs/aws-ebs-csi-driver#763"
    url: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/763
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        nodes.pools[workers].imds.hops: 1
        origin.declared.addons: [{name: aws-ebs-csi-driver, credentials: none}]
  quiet:
    - preset: eks-standard
      set:
        nodes.pools[workers].imds.hops: 2
        origin.declared.roles: [{name: nodes, purpose: node}]
        origin.declared.addons: [{name: aws-ebs-csi-driver, credentials: none}]
    - preset: eks-standard
      set:
        origin.declared.addons: [{name: aws-ebs-csi-driver, credentials: pod-identity}]
