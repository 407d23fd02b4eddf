id: NODE-062
title: Production nodes use burstable instance types
severity: advice
area: node
applies_to: [any]
since: 0.1.0
when: >-
  design.goals.environment == "production"
  && design.nodes.pools.exists(p, !(p.kind in ["fargate", "auto-mode"])
  && p.instance_types.exists(t, burstable(t)))
message: >-
  {named("Node group", design.nodes.pools.filter(p, p.instance_types.exists(t, burstable(t))).map(p,
  p.name))} {plural(design.nodes.pools.filter(p, p.instance_types.exists(t, burstable(t))).map(p,
  p.name), "uses", "use")} burstable instance types, such as {distinct(design.nodes.pools.filter(p,
  p.instance_types.exists(t, burstable(t))).map(p, p.instance_types.filter(t, burstable(t))[0]))},
  in production. Sustained load uses up their CPU credits.
why: >-
  The Kubernetes scheduler is not aware of CPU credits. It treats a t3.large as 2 vCPUs, but the
  instance sustains only 0.6. Busy nodes are throttled or, in unlimited mode, charged $0.05 per
  vCPU-hour above the baseline, which soon exceeds the price of an M-family instance.
remedy:
  terraform: >-
    List M, C or R types in `instance_types`. Keep burstable types for development and bastions.
  any: >-
    Use M, C or R instance types in production (design: `nodes.pools[].instance_types`). Keep
    burstable types for development and bastions.
decision: nodes.pools[].instance_types
fix:
  nodes.pools[].instance_types: >-
    {= distinct(each.instance_types.map(t, !burstable(t) ? t
    : equivalents(design.placement.region, t).filter(e, !burstable(e))[0]))}
fix_where:
  nodes.pools: '!(each.kind in ["fargate", "auto-mode"])'
sources:
  - ref: "EC2 user guide, burstable performance instances, CPU credits"
    url: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/burstable-credits-baseline-concepts.html
    seen: 2026-08
  - ref: "aws/aws-eks-best-practices, data plane reliability"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/data-plane.html
    seen: 2026-05
examples:
  fires:
    - {preset: eks-standard, set: {"nodes.pools[workers].instance_types": [t3.2xlarge]}}
  quiet:
    - {preset: eks-standard}
    - {preset: dev}
