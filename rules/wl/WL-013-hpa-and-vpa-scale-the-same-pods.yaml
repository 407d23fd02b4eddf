id: WL-013
title: HPA and VPA scale the same pods
severity: warning
area: wl
applies_to: [any]
since: 0.1.0
when: >-
  design.autoscaling.vpa && design.workload.applications.exists(a, a.autoscaled)
message: >-
  The Vertical Pod Autoscaler is enabled, but {named("application",
  design.workload.applications.filter(a, a.autoscaled).map(a, a.name))}
  {plural(design.workload.applications.filter(a, a.autoscaled).map(a, a.name), "is", "are")} also
  scaled by a HorizontalPodAutoscaler, so the two can work against each other.
why: >-
  VPA changes the requests that the HPA measures against. When usage rises, VPA raises the requests,
  utilization falls, and the HPA removes replicas under load. The VPA project advises against using
  both on CPU or memory.
remedy: >-
  Set `updateMode: "Off"` on the VPA for applications that have an HPA, or base the HPA on a custom
  metric. Use VPA alone for single-replica applications.
fix:
  autoscaling.vpa: false
sources:
  - ref: "kubernetes/autoscaler vertical-pod-autoscaler/docs/known-limitations.md"
    url: https://github.com/kubernetes/autoscaler/blob/master/vertical-pod-autoscaler/docs/known-limitations.md
    seen: 2026-11-22
examples:
  fires:
    - {preset: ha-kops, set: {autoscaling.vpa: true}}
  quiet:
    - {preset: ha-kops}
    - preset: ha-kops
      set: {autoscaling.vpa: true, "workload.applications[web].autoscaled": false}
