id: UPG-032
title: Add-on release of the export is at or within 60 days of end of life
severity: warning
area: upg
applies_to: [any]
since: 0.1.0
when: >-
  plan.pinned_releases.exists(r, (r.component != "istio" || design.mesh.kind != "istio")
  && days_between(today, r.end_of_life) < 60)
message: >-
  The export installs {plan.pinned_releases.filter(r, (r.component != "istio" ||
  design.mesh.kind != "istio") && days_between(today, r.end_of_life) < 60).map(r, r.title)}.
why: >-
  Each release of k8s-advisor pins the add-on releases that it exports, and a release gets no
  security fixes after its end of life. MESH-001 covers Istio as a service mesh. The rule does not
  apply to imported clusters, which run the releases that you installed.
remedy:
  any: >-
    Update k8s-advisor, export again and run `./change.sh`. An old Kubernetes version can hold an
    add-on back. For Karpenter, you can instead set `autoscaling.karpenter.version`. To update, run
    `pipx upgrade k8s-advisor` or `uv tool upgrade k8s-advisor`, after `git pull` for a checkout.
decision: kubernetes.version
sources:
  - ref: "karpenter.sh, upgrading/compatibility"
    url: https://karpenter.sh/docs/upgrading/compatibility/
    seen: 2026-10
examples:
  fires:
    - preset: spot-saver
      at: "2027-06-02"
      set: {kubernetes.version: "1.36", autoscaling.karpenter.version: null}
  quiet:
    - preset: spot-saver
      at: "2027-06-01"
      set: {kubernetes.version: "1.36", autoscaling.karpenter.version: null}
    - {preset: eks-standard, at: "2027-08-01"}
