id: CP-003
title: kops does not support external etcd on dedicated instances
severity: error
blocks_startup: true
area: cp
applies_to: [kops]
refused_by:
  - {tool: kops, from: "1.36"}
since: 0.1.0
when: >-
  design.etcd.topology == "dedicated"
message: >-
  The design runs etcd on dedicated instances, but kops runs etcd only on control plane nodes.
why: >-
  In kops, every control plane instance group must host a member of every etcd cluster. A layout
  such as three control plane nodes plus five etcd instances, common in 2016, cannot be expressed.
  It also saves less than 0.01 min/yr of downtime compared with three stacked members.
remedy:
  kops: >-
    Run one etcd member on each control plane node (design: `etcd.topology: stacked`), and add
    APIServer instance groups if the API needs more capacity. To keep external etcd, switch to
    CloudFormation (design: `provisioner.tool: cloudformation`). The stack has never been booted on
    AWS, cannot restore a backup into a new stack, and has no IAM login.
fix:
  etcd.topology: stacked
  etcd.members: "{= design.control_plane.count}"
sources:
  - ref: "kubernetes/kops instancegroup.go:415"
    url: https://github.com/kubernetes/kops/blob/v1.36.2/pkg/apis/kops/validation/instancegroup.go#L415
    seen: 2026-08-22
  - ref: "kubernetes/kops#15168"
    url: https://github.com/kubernetes/kops/issues/15168
    seen: 2026-08-22
decision: etcd.topology
examples:
  fires:
    - {preset: ha-kops, set: {etcd.topology: dedicated, etcd.members: 5}}
  quiet:
    - {preset: ha-kops}
    - {preset: 2016-true-ha}
