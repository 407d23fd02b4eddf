id: CP-036
title: Production design uses a CloudFormation stack that has never been booted on AWS
severity: advice
area: cp
applies_to: [any]
since: 0.1.0
when: >-
  design.goals.environment == "production" && design.provisioner.tool == "cloudformation"
  && !design.control_plane.managed && !has(design.origin.tool)
  && size(design.origin.assumed) == 0
message: >-
  This production design uses the self-managed CloudFormation stack. The stack has never been booted
  on AWS, cannot restore a backup into a new stack, and has no IAM login.
why: >-
  The stack runs kubeadm from the scripts of k8s-advisor, which are tested with real kubeadm and
  etcd, but not on EC2. It is still the recommended way to run external etcd, because no other
  export creates those instances. For stacked etcd, kops does the same job and is widely used.
remedy: >-
  With external etcd, keep the stack, and first try a boot and a restore in a test account. With
  stacked etcd, prefer kops if it can build your cluster (design: `provisioner.tool: kops`).
decision: provisioner.tool
sources:
  - ref: "Kubernetes documentation, options for highly available topology"
    url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops, set: {provisioner.tool: cloudformation}}
    - {preset: ha-kops, set: {provisioner.tool: cloudformation, etcd.topology: dedicated}}
  quiet:
    - {preset: ha-kops, set: {provisioner.tool: cloudformation, goals.environment: development}}
    - {preset: ha-kops, set: {provisioner.tool: cloudformation, origin.tool: cloudformation}}
    - {preset: ha-kops}
    - {preset: eks-standard, set: {provisioner.tool: cloudformation}}
