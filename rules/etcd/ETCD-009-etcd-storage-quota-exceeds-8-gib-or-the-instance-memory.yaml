id: ETCD-009
title: etcd storage quota exceeds 8 GiB or the instance memory
severity: warning
area: etcd
applies_to: [kops, capa]
refused_by:
  - {tool: etcd, note: "logs a warning at startup"}
since: 0.1.0
when: >-
  design.etcd.quota_gib > limit("etcd.quota_max_gib")
  || design.etcd.quota_gib >= mem_gib(plan.etcd_instance_type)
message: >-
  The etcd quota is {design.etcd.quota_gib} GiB, {design.etcd.quota_gib >
  limit("etcd.quota_max_gib") ? "which is above the recommended maximum of 8 GiB" : "but it should
  be less than the " + string(mem_gib(plan.etcd_instance_type)) + " GiB of memory on " +
  plan.etcd_instance_type}.
why: >-
  The default quota is 2 GiB and the recommended maximum is 8 GiB. The database file is
  memory-mapped, so the instance needs more memory than the quota. Stacked members also share memory
  with the API server.
remedy: >-
  Use an instance type with at least twice as much memory as the etcd quota. If you raised the quota
  (design: `etcd.quota_gib`), keep it between the default of 2 GiB and 8 GiB.
decision: etcd.quota_gib
fix:
  etcd.quota_gib: >-
    {= has(design.etcd.expected_db_gib) && design.etcd.expected_db_gib >= limit("etcd.quota_max_gib")
    ? design.etcd.quota_gib
    : least([design.etcd.quota_gib, double(limit("etcd.quota_max_gib")),
    greatest([mem_gib(plan.etcd_instance_type) / 2.0, double(limit("etcd.quota_default_gib")),
    has(plan.etcd_needed_quota_gib) ? plan.etcd_needed_quota_gib : 0.0])])}
  control_plane.instance_type: >-
    {= !has(plan.etcd_needed_instance_type) || design.etcd.topology == "dedicated"
    ? design.control_plane.instance_type : plan.etcd_needed_instance_type}
  etcd.instance_type: >-
    {= !has(plan.etcd_needed_instance_type) || design.etcd.topology != "dedicated"
    ? design.etcd.instance_type : plan.etcd_needed_instance_type}
sources:
  - ref: "etcd v3.6 documentation, dev-guide/limit and op-guide/maintenance"
    url: https://etcd.io/docs/v3.6/dev-guide/limit/
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops, set: {etcd.quota_gib: 16}}
    - {preset: ha-kops, set: {etcd.quota_gib: 4, control_plane.instance_type: t3.medium}}
    - {preset: ha-kops, set: {etcd.quota_gib: 8, etcd.expected_db_gib: 5}}
  quiet:
    - {preset: ha-kops}
