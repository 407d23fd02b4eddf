id: UPG-030
title: kube-proxy version is outside the supported version skew
severity: error
area: upg
applies_to: [any]
aliases: [EKSCTL-231, UPG-008]
since: 0.1.0
# An installed version takes precedence over the version that an imported file pins.
when: >-
  (design.addons.installed.filter(a, a.name == "kube-proxy").map(a, a.version)
  + design.origin.declared.addons.filter(a, a.name == "kube-proxy" && has(a.version)
  && !design.addons.installed.exists(i, i.name == a.name)
  && a.version.matches("^v?1[.][0-9]+[.][0-9]+(-|$)")).map(a, a.version))
  .exists(v, (minor(v) > minor(design.kubernetes.version)
  || minor(design.kubernetes.version) - minor(v) > limit("kubernetes.kubelet_skew_minors")))
message: >-
  kube-proxy {(design.addons.installed.filter(a, a.name == "kube-proxy").map(a, a.version)
  + design.origin.declared.addons.filter(a, a.name == "kube-proxy" && has(a.version)
  && !design.addons.installed.exists(i, i.name == a.name)
  && a.version.matches("^v?1[.][0-9]+[.][0-9]+(-|$)")).map(a, a.version))}
  does not support Kubernetes {design.kubernetes.version}.
why: >-
  kube-proxy must not be newer than the API server, or more than three minor versions older. An
  unsupported version can break Service routing. EKS does not install such a version, and does not
  update the add-on with the cluster, so it is easily left behind.
remedy:
  kops: Remove the kube-proxy version override so that kops installs the matching version.
  eksctl: >-
    Remove `version` from the add-on, or set it to `latest`.
  cloudformation: >-
    Set `AddonVersion` to a version for the cluster's Kubernetes version.
  terraform: >-
    Set `addon_version` to a version for the cluster's Kubernetes version.
  capa: >-
    Set the add-on's `version` to one for the cluster's Kubernetes version.
  any: >-
    Use a kube-proxy version for the cluster's Kubernetes version, and upgrade it with every cluster
    upgrade.
decision: origin.declared.addons[].version
fix:
  addons.installed[].version: "{= design.kubernetes.version}"
fix_where:
  addons.installed: each.name == "kube-proxy"
sources:
  - ref: "kubernetes.io, version skew policy, kube-proxy"
    url: https://kubernetes.io/releases/version-skew-policy/#kube-proxy
    seen: 2026-08
  - ref: "Amazon EKS user guide, workloads/eks-add-ons"
    url: https://docs.aws.amazon.com/eks/latest/userguide/eks-add-ons.html
    seen: 2024-12
examples:
  fires:
    - preset: eks-standard
      set: {addons.installed: [{name: kube-proxy, version: v1.31.14-eksbuild.2}]}
    - preset: eks-standard
      set: {kubernetes.version: "1.36", addons.installed: [{name: kube-proxy, version: "1.37.0"}]}
    - preset: eks-standard
      set:
        addons.installed: [{name: kube-proxy, version: v1.30.6-eksbuild.3}]
        origin.declared.addons: [{name: kube-proxy, version: v1.30.6-eksbuild.3}]
  quiet:
    - {preset: eks-standard}
    - preset: eks-standard
      set:
        addons.installed: [{name: kube-proxy, version: v1.35.3-eksbuild.1}]
        origin.declared.addons: [{name: kube-proxy, version: v1.30.6-eksbuild.3}]
    - preset: eks-standard
      set:
        origin.declared.addons: [{name: kube-proxy, version: v1.35.3-eksbuild.2}]
