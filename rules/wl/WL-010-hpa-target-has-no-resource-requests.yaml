id: WL-010
title: HPA target has no resource requests
severity: warning
area: wl
applies_to: [any]
since: 0.1.0
when: >-
  design.workload.applications.exists(a, a.autoscaled && !a.requests)
message: >-
  {named("Application", design.workload.applications.filter(a, a.autoscaled && !a.requests).map(a,
  a.name))} {plural(design.workload.applications.filter(a, a.autoscaled && !a.requests).map(a,
  a.name), "is", "are")} scaled by a HorizontalPodAutoscaler, but the pods have no resource requests
  to measure utilization against.
why: >-
  The HPA calculates utilization as usage divided by requests. Without requests, it reports
  "unknown" and does not scale.
remedy: >-
  Set `resources.requests` based on measured usage, or scale on an application metric with KEDA or
  custom metrics.
fix:
  workload.applications[].requests: true
fix_where:
  workload.applications: each.autoscaled
sources:
  - ref: "Kubernetes, HorizontalPodAutoscaler, algorithm details"
    url: https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops, set: {"workload.applications[web].requests": false}}
  quiet:
    - {preset: ha-kops}
    - {preset: ha-kops, set: {"workload.applications[database].requests": false}}
