id: WL-005
title: Liveness probe checks external dependencies
severity: warning
area: wl
applies_to: [any]
since: 0.1.0
when: >-
  design.workload.applications.exists(a, a.liveness_checks_dependencies)
message: >-
  The liveness probe of {named("application", design.workload.applications.filter(a,
  has(a.liveness_checks_dependencies) && a.liveness_checks_dependencies).map(a, a.name))} checks
  other services, so all replicas restart when a dependency is slow.
why: >-
  A failed liveness probe restarts the container. One slow database then restarts every service that
  checks it, and their startup load keeps it slow.
remedy:
  any: >-
    Make the `livenessProbe` check only the process itself. If you need to check dependencies, use
    the `readinessProbe`.
decision: workload.applications[].liveness_checks_dependencies
fix:
  workload.applications[].liveness_checks_dependencies: false
sources:
  - ref: "aws/aws-eks-best-practices, liveness probes"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/application.html
    seen: 2026-05
incident: >-
  Target: On Infrastructure at Scale: A Cascading Failure of Distributed Systems (Medium post 2019)
examples:
  fires:
    - {preset: ha-kops, set: {"workload.applications[web].liveness_checks_dependencies": true}}
  quiet:
    - {preset: ha-kops}
