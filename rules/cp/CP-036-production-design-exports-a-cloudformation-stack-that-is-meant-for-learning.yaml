id: CP-036
title: Production design exports a CloudFormation stack that is meant for learning
severity: advice
area: cp
applies_to: [any]
since: 0.1.0
when: >-
  design.goals.environment == "production" && design.provisioner.tool == "cloudformation"
  && !design.control_plane.managed && !has(design.origin.tool)
  && size(design.origin.assumed) == 0
message: >-
  This production design exports a self-managed CloudFormation stack that is meant for learning.
why: >-
  The stack runs kubeadm from the scripts of k8s-advisor, which no upstream project maintains. You
  would maintain those scripts yourself.
remedy: >-
  Use kops with stacked etcd (design: `provisioner.tool: kops`), or use EKS (design:
  `control_plane.managed: true`). If you need external etcd, export for kubeadm.
decision: provisioner.tool
sources:
  - ref: "Kubernetes documentation, options for highly available topology"
    url: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops, set: {provisioner.tool: cloudformation}}
  quiet:
    - {preset: ha-kops, set: {provisioner.tool: cloudformation, goals.environment: development}}
    - {preset: ha-kops, set: {provisioner.tool: cloudformation, origin.tool: cloudformation}}
    - {preset: ha-kops}
    - {preset: eks-standard, set: {provisioner.tool: cloudformation}}
