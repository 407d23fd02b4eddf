id: WL-003
title: Application has no resource requests or memory limit
severity: warning
area: wl
applies_to: [any]
since: 0.1.0
when: >-
  design.workload.applications.exists(a, !a.requests || !a.memory_limit)
message: >-
  {named("Application", design.workload.applications.filter(a, !a.requests || has(a.memory_limit) &&
  !a.memory_limit).map(a, a.name))} {plural(design.workload.applications.filter(a, !a.requests ||
  has(a.memory_limit) && !a.memory_limit).map(a, a.name), "lacks", "lack")}
  {[design.workload.applications.filter(a, !a.requests || has(a.memory_limit) &&
  !a.memory_limit)].map(apps, apps.all(a, !has(a.memory_limit) || a.memory_limit) ? "resource
  requests" : apps.all(a, a.requests) ? "a memory limit" : apps.all(a, !a.requests &&
  has(a.memory_limit) && !a.memory_limit) ? "resource requests and a memory limit" : "resource
  requests or a memory limit")[0]}, and can exhaust the memory of a node.
why: >-
  The scheduler and autoscaler use requests, not actual usage. When a node runs out of memory, the
  kubelet and network agents can be killed too. This caused outages at NU.nl, Saltside and Blue
  Matador.
remedy:
  any: >-
    Set `resources.requests` based on measured usage (VPA recommendations or Goldilocks), and set
    `resources.limits.memory`. Add a LimitRange to provide defaults.
decision: workload.applications[].requests
fix:
  workload.applications[].requests: true
  workload.applications[].memory_limit: true
sources:
  - ref: "aws/aws-eks-best-practices, data plane reliability"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/data-plane.html
    seen: 2026-05
  - ref: "k8s.af: NU.nl 2019, Saltside 2017, Blue Matador 2019"
    url: https://k8s.af/
    seen: 2026-08
incident: >-
  NU.nl: Maximize learnings from a Kubernetes cluster failure (blog post 2019); Saltside: Our First
  Kubernetes Outage (blog post 2017); Blue Matador: Post Mortem: Kubernetes Node OOM (blog post
  2019)
examples:
  fires:
    - {preset: ha-kops, set: {"workload.applications[web].memory_limit": false}}
  quiet:
    - {preset: ha-kops}
