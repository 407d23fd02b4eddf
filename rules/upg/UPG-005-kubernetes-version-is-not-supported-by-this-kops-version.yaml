id: UPG-005
title: Kubernetes version is not supported by this kops version
severity: error
blocks_startup: true
area: upg
applies_to: [kops]
refused_by:
  - {tool: kops, from: "1.36", note: "at kops update"}
since: 0.1.0
when: >-
  (minor(design.kubernetes.version) > minor(plan.provisioner_version)
  && (!newer_than_known("kubernetes", design.kubernetes.version) || has(design.provisioner.version)))
  || (minor(design.kubernetes.version) < minor(plan.provisioner_version)
  && !version_at_least(design.kubernetes.version,
  limit("kops.kubernetes_min", plan.provisioner_version)))
  || !plan.shows_kops_release
message: >-
  kops {plan.provisioner_version} does not support Kubernetes {design.kubernetes.version}.
  {minor(design.kubernetes.version) > minor(plan.provisioner_version) ? "That version requires a
  newer kops release" : "The oldest version that it supports is " + limit("kops.kubernetes_min",
  plan.provisioner_version)}.
why: >-
  Each kops release supports the Kubernetes version with the same minor number and up to five
  earlier ones. It is published weeks to months after that Kubernetes release.
remedy:
  any: >-
    Use a kops release that supports this Kubernetes version (design: `provisioner.version`), or
    change the version (design: `kubernetes.version`).
decision: provisioner.version
fix:
  kubernetes.version: '{= limit("kops.kubernetes_max", plan.provisioner_version)}'
  # Update the settings that the versions in between removed.
  nodes.pools[].runtime: containerd
  nodes.pools[].runtime_version: null
  nodes.pools[].cgroup: 2
  etcd.version: null
  storage.ebs_csi: true
sources:
  - ref: "kubernetes/kops upup/pkg/fi/cloudup/apply_cluster.go, by release tag"
    url: https://github.com/kubernetes/kops/blob/v1.36.2/upup/pkg/fi/cloudup/apply_cluster.go
    seen: 2026-08-29
  - ref: "kops docs, welcome/releases"
    url: https://kops.sigs.k8s.io/welcome/releases/
    seen: 2026-08-22
examples:
  fires:
    - {preset: ha-kops, set: {kubernetes.version: "1.37", provisioner.version: 1.36.2}}
    - {preset: ha-kops, set: {kubernetes.version: "1.30"}}
    - preset: ha-kops
      set: {kubernetes.version: "1.19", "nodes.pools[workers].runtime": docker}
  quiet:
    - {preset: ha-kops}
    - {preset: 2018-kops}
    - {preset: ha-kops, set: {kubernetes.version: "1.63", provisioner.version: null}}  # see UPG-014
