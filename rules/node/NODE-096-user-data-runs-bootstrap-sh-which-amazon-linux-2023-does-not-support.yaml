id: NODE-096
title: User data runs bootstrap.sh, which Amazon Linux 2023 does not support
severity: error
blocks_startup: true
area: node
applies_to: [eks]
aliases: [EKSCTL-392]
since: 0.1.0
when: >-
  design.origin.declared.node_groups.exists(g, g.amazon_linux_2023 && g.calls_bootstrap_script)
message: >-
  The user data of {named("node group", design.origin.declared.node_groups.filter(g,
  g.amazon_linux_2023 && g.calls_bootstrap_script).map(p, p.name))} runs /etc/eks/bootstrap.sh on
  Amazon Linux 2023, which does not support that script.
why: >-
  Amazon Linux 2023 nodes join through nodeadm, which reads a NodeConfig document. User data that is
  carried over from Amazon Linux 2 fails, and its kubelet arguments are lost.
remedy:
  eksctl: >-
    Replace the script in `overrideBootstrapCommand` with a NodeConfig (`apiVersion:
    node.eks.aws/v1alpha1`).
  cloudformation: >-
    Replace the call in `UserData` with a NodeConfig part of type `application/node.eks.aws`.
  terraform: >-
    Replace the call in `user_data` with a NodeConfig part of type `application/node.eks.aws`. In
    the EKS module, use `cloudinit_pre_nodeadm`.
  any: >-
    Replace the call with a NodeConfig document.
decision: origin.declared.node_groups[].user_data
sources:
  - ref: "Amazon EKS user guide, al2023"
    url: https://docs.aws.amazon.com/eks/latest/userguide/al2023.html
    seen: 2024-12
  - ref: "aws-samples/amazon-eks-ami-rhel#11"
    url: https://github.com/aws-samples/amazon-eks-ami-rhel/issues/11
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.node_groups:
          - {name: web, amazon_linux_2023: true, calls_bootstrap_script: true}
  quiet:
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web, calls_bootstrap_script: true}]
