id: UPG-010
title: Kubernetes version is deprecated in this kops version
severity: warning
area: upg
applies_to: [kops]
refused_by:
  - {tool: kops, note: "warns now, and a future release will reject it"}
since: 0.1.0
when: >-
  minor(design.kubernetes.version) < minor(plan.provisioner_version)
  && version_at_least(design.kubernetes.version,
  limit("kops.kubernetes_min", plan.provisioner_version))
  && !version_at_least(design.kubernetes.version,
  limit("kops.kubernetes_warned_below", plan.provisioner_version))
  || !plan.shows_kops_release
message: >-
  The cluster uses Kubernetes {design.kubernetes.version}, but kops {plan.provisioner_version} has
  deprecated versions older than {limit("kops.kubernetes_warned_below", plan.provisioner_version)}.
why: >-
  kops warns about an old Kubernetes version and drops it one or two releases later. After that, you
  cannot upgrade kops until you have upgraded the cluster with the old release.
remedy:
  any: Raise `kubernetesVersion` while this kops release still supports the cluster.
decision: kubernetes.version
fix:
  kubernetes.version: '{= limit("kops.kubernetes_max", plan.provisioner_version)}'
sources:
  - ref: "kubernetes/kops upup/pkg/fi/cloudup/apply_cluster.go, by release tag"
    url: https://github.com/kubernetes/kops/blob/v1.36.2/upup/pkg/fi/cloudup/apply_cluster.go
    seen: 2026-08-29
examples:
  fires:
    - {preset: ha-kops, set: {kubernetes.version: "1.32"}}
  quiet:
    - {preset: ha-kops, set: {kubernetes.version: "1.33", provisioner.version: 1.36.2}}
    - {preset: ha-kops}
