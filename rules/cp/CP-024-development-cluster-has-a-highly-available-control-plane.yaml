id: CP-024
title: Development cluster has a highly available control plane
severity: advice
area: cp
applies_to: [kops, capa]
since: 0.1.0
when: >-
  design.goals.environment == "development" && !design.goals.survive_zone_loss
  && design.control_plane.count >= 3
message: >-
  This development cluster does not need to survive an AZ outage, but it runs
  {plan.control_plane_machines} control plane instances for {dollars(bill.control_plane_usd)}/month.
why: >-
  Three control plane nodes keep the API available while one is down. In development that saves one
  or two hours of downtime per year, at three times the cost for instances, volumes and cross-AZ
  traffic.
remedy:
  kops: >-
    Use one ControlPlane instance group with a single instance, and test restoring its backup
    regularly.
  any: >-
    Use one control plane node (design: `control_plane.count: 1`) and test restoring its backup
    regularly. Alternatively, use EKS.
fix:
  control_plane.count: 1
  etcd.members: 1
sources:
  - {ref: "k8s-advisor availability model, its parameters and their sources", seen: 2026-11-22}
examples:
  fires:
    - {preset: dev, set: {control_plane.count: 3, etcd.members: 3}}
  quiet:
    - {preset: dev}
    - {preset: ha-kops}
