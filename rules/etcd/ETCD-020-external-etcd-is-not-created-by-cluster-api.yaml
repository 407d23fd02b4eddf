id: ETCD-020
title: External etcd is not created by Cluster API
severity: warning
area: etcd
applies_to: [capa]
since: 0.1.0
when: >-
  design.provisioner.tool == "capa" && design.etcd.topology == "dedicated"
  && !(has(design.origin.tool) && design.origin.tool == "capa")
message: >-
  Cluster API does not create dedicated etcd instances. The export, cost estimate and availability
  estimate use stacked etcd instead.
why: >-
  KubeadmControlPlane runs etcd on the control plane nodes. It can connect to an existing external
  etcd cluster, but does not provision or manage one.
remedy: >-
  Set `etcd.topology: stacked`. To keep etcd on dedicated instances, switch to CloudFormation
  (design: `provisioner.tool: cloudformation`). The stack has never been booted on AWS, cannot
  restore a backup into a new stack, and has no IAM login.
decision: etcd.topology
fix:
  etcd.topology: stacked
  etcd.members: "{= greatest([design.etcd.members, design.control_plane.count])}"
  control_plane.count: "{= greatest([design.etcd.members, design.control_plane.count])}"
sources:
  - ref: "The Cluster API Book, Support for external etcd"
    url: https://cluster-api.sigs.k8s.io/tasks/external-etcd
    seen: 2026-12-25
examples:
  fires:
    - {preset: 2016-true-ha, set: {provisioner.tool: capa}}
  quiet:
    - {preset: 2016-true-ha}
    - {preset: 2016-true-ha, set: {provisioner.tool: capa, origin.tool: capa}}
