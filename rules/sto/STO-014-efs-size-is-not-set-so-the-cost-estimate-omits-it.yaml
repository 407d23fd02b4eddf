id: STO-014
title: EFS size is not set, so the cost estimate omits it
severity: warning
area: sto
applies_to: [any]
since: 0.1.0
when: >-
  design.storage.efs && design.storage.efs_gib == 0
  && design.workload.applications.exists(a, a.volume == "efs")
message: >-
  {named("Application", design.workload.applications.filter(a, a.volume == "efs").map(a, a.name))}
  {plural(design.workload.applications.filter(a, a.volume == "efs").map(a, a.name), "stores",
  "store")} data on EFS, but the EFS size in the design (`storage.efs_gib`) is
  {design.storage.efs_gib}, so the cost estimate omits it.
why: >-
  EFS costs about $0.30 per GiB-month stored, four times the price of gp3. Without a size, the cost
  estimate omits an item that tends to grow.
remedy: >-
  Set `storage.efs_gib` to the expected size. Consider a lifecycle policy for rarely read files.
decision: storage.efs_gib
sources:
  - ref: "Amazon EKS user guide, storage/efs-csi"
    url: https://docs.aws.amazon.com/eks/latest/userguide/efs-csi.html
    seen: 2024-12
  - {ref: "Amazon EFS price list", url: "https://aws.amazon.com/efs/pricing/", seen: 2024-12}
examples:
  fires:
    - preset: ha-kops
      set: {"workload.applications[database].volume": efs, storage.efs: true}
  quiet:
    - {preset: ha-kops}
    - preset: ha-kops
      set:
        workload.applications[database].volume: efs
        storage.efs: true
        storage.efs_gib: 100
