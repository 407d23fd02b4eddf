id: IAM-032
title: Pod Identity associations exist, but the Pod Identity Agent is not installed
severity: warning
area: iam
applies_to: [eks]
aliases: [EKSCTL-214]
since: 0.1.0
when: >-
  (design.origin.declared.complete || design.origin.declared.eks_resources_complete)
  && !(has(design.origin.declared.auto_mode_enabled) &&
  size(design.origin.declared.auto_mode_enabled) > 0) && size(design.origin.declared.node_groups) >
  0 && (size(design.origin.declared.pod_identities) > 0 || design.origin.declared.addons.exists(a,
  has(a.credentials) && a.credentials == "pod-identity") ||
  !design.origin.declared.lists_all_pod_identities) &&
  !design.origin.declared.addons.exists(a, a.name == "eks-pod-identity-agent")
message: >-
  The files create Pod Identity associations but do not install the eks-pod-identity-agent add-on.
why: >-
  Pods request their credentials from the agent on their node. Without it, every AWS call times out.
  Only Auto Mode includes the agent.
remedy:
  eksctl: >-
    Add `eks-pod-identity-agent` to `addons`.
  cloudformation: >-
    Add an `AWS::EKS::Addon` with `AddonName: eks-pod-identity-agent`.
  terraform: >-
    Add `eks-pod-identity-agent = { before_compute = true }` to the EKS module's add-ons, or an
    `aws_eks_addon` for it.
  eks-module: >-
    Add `eks-pod-identity-agent = { before_compute = true }` to the module's `addons`.
  any: >-
    Install the eks-pod-identity-agent add-on.
decision: origin.declared.pod_identities
sources:
  - ref: "Amazon EKS user guide, pod-id-agent-setup"
    url: https://docs.aws.amazon.com/eks/latest/userguide/pod-id-agent-setup.html
    seen: 2024-12
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.complete: true
        origin.declared.node_groups: [{name: web}]
        origin.declared.pod_identities: [{name: karpenter}]
  quiet:
    - preset: eks-standard
      set:
        origin.declared.complete: true
        origin.declared.node_groups: [{name: web}]
        origin.declared.pod_identities: [{name: karpenter}]
        origin.declared.addons: [{name: eks-pod-identity-agent}]
