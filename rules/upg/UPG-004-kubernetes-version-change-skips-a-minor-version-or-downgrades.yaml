id: UPG-004
title: Kubernetes version change skips a minor version or downgrades
severity: error
area: upg
applies_to: [any]
refused_by:
  - {tool: aws, note: "EKS upgrades one minor version at a time"}
  - {tool: kubeadm}
since: 0.1.0
when: >-
  minor(design.kubernetes.version) > minor(before.kubernetes.version) + 1
  || minor(design.kubernetes.version) < minor(before.kubernetes.version)
message: >-
  The change goes from Kubernetes {before.kubernetes.version} to {design.kubernetes.version},
  {minor(design.kubernetes.version) > minor(before.kubernetes.version) ? "which requires " +
  string(minor(design.kubernetes.version) - minor(before.kubernetes.version)) + " separate upgrades"
  : "but Kubernetes does not support downgrades"}.
why: >-
  API servers can differ by only one minor version, so each version must be installed in turn. A
  two-year gap means six upgrades, with node upgrades in between. Only EKS supports a rollback, by
  one minor version and within seven days.
remedy: >-
  Upgrade one minor version at a time, about one per week; `k8s-advisor upgrade` plans the steps. If
  more than eight upgrades are needed, migrating to a new cluster is usually less work.
decision: kubernetes.version
sources:
  - ref: "EKS user guide, clusters/update-cluster; AWS::EKS::Cluster RollbackConfig"
    url: https://docs.aws.amazon.com/eks/latest/userguide/update-cluster.html
    seen: 2026-08
  - ref: "Kubernetes documentation, version skew policy"
    url: https://kubernetes.io/releases/version-skew-policy/
    seen: 2026-08
examples:
  fires:
    - {preset: eks-standard, before: {kubernetes.version: "1.33"}}
    - {preset: ha-kops, set: {kubernetes.version: "1.35"}}
  quiet:
    - {preset: eks-standard, before: {kubernetes.version: "1.35"}, set: {kubernetes.version: "1.36"}}
    - {preset: ha-kops}
