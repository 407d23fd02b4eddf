id: WL-022
title: Spot interruptions can stop databases or fail jobs
severity: warning
area: wl
applies_to: [any]
since: 0.1.0
when: >-
  design.nodes.pools.exists(p, p.spot_percent > 0)
  && size(plan.spot_groups_with_databases) + size(plan.spot_groups_with_jobs) > 0
message: >-
  {size(plan.spot_groups_with_jobs) == 0 ? "Databases" : size(plan.spot_groups_with_databases) == 0
  ? "Jobs that must finish" : "Databases and jobs that must finish"} can run on the Spot Instances
  of {named("node group", plan.spot_groups_with_databases + plan.spot_groups_with_jobs.filter(name,
  !(name in plan.spot_groups_with_databases)))}, which EC2 can reclaim with two minutes' notice.
why: >-
  No PodDisruptionBudget delays a Spot interruption, and several nodes can be reclaimed at once. A
  database can lose its quorum, and a replica with an EBS volume waits for a node in the same AZ. A
  job loses its work, and fails if it has no retry left.
remedy: >-
  Use On-Demand Instances for these nodes (design: `nodes.pools[].spot_percent: 0`). Alternatively,
  keep these pods on On-Demand nodes with a node selector, and pass their manifests with `--load`.
decision: nodes.pools[].spot_percent
sources:
  - ref: "EC2 Spot documentation, interruption notices"
    url: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/spot-instance-termination-notices.html
    seen: 2026-08
examples:
  fires:
    - {preset: spot-saver, set: {workload.runs: [services, databases]}}
    - {preset: spot-saver, set: {workload.longest_run_hours: 3}}
  quiet:
    - {preset: spot-saver}
    - {preset: eks-standard, set: {workload.runs: [databases, jobs]}}
