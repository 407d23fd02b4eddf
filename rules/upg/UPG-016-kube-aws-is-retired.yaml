id: UPG-016
title: kube-aws is retired
severity: error
area: upg
applies_to: [capa]
since: 0.1.0
when: >-
  design.provisioner.tool == "kube-aws"
message: >-
  The cluster is provisioned with kube-aws, which is archived and receives no releases or fixes.
why: >-
  kube-aws depends on CoreOS Container Linux, whose AMIs no longer exist. k8s-advisor can read and
  compare the design, but the cluster can no longer be created.
remedy:
  any: >-
    Migrate to EKS or to a maintained tool (design: `provisioner.tool`). Use kops for stacked etcd,
    and CloudFormation for external etcd. The stack has never been booted on AWS, cannot restore a
    backup into a new stack, and has no IAM login.
decision: provisioner.tool
fix:
  provisioner.tool: '{= design.etcd.topology == "dedicated" ? "cloudformation" : "kops"}'
  provisioner.version: null
  nodes.pools[].kind: '{= design.etcd.topology == "dedicated" ? "self-managed" : "kops"}'
sources:
  - ref: "github.com/kubernetes-retired/kube-aws"
    url: https://github.com/kubernetes-retired/kube-aws
    seen: 2026-11-22
examples:
  fires:
    - {preset: 2016-true-ha}
  quiet:
    - {preset: 2016-true-ha, set: {provisioner.tool: kubeadm}}
