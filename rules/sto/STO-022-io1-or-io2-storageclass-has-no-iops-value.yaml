id: STO-022
title: io1 or io2 StorageClass has no IOPS value
severity: error
area: sto
applies_to: [any]
refused_by:
  - {tool: aws, note: "CreateVolume requires IOPS for io1 and io2"}
since: 0.1.0
when: >-
  !design.origin.declared.imported && has(design.storage.default_class)
  && design.storage.volume_type in ["io1", "io2", "io2a"] && !has(design.storage.iops_per_volume)
message: >-
  The default StorageClass creates {design.storage.volume_type} volumes, but sets no IOPS, which
  that type requires.
why: >-
  These volume types have no default IOPS. The EBS CSI driver fails to create the volume, and the
  PersistentVolumeClaim stays Pending.
remedy:
  any: >-
    Set the IOPS of the volumes (design: `storage.iops_per_volume`), or use gp3 (design:
    `storage.volume_type: gp3`).
decision: storage.iops_per_volume
fix:
  storage.iops_per_volume: 3000
sources:
  - ref: "Amazon EBS CSI driver, StorageClass parameters"
    url: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/docs/parameters.md
    seen: 2026-12-27
examples:
  fires:
    - {preset: eks-standard, set: {storage.volume_type: io2}}
  quiet:
    - {preset: eks-standard}
    - {preset: eks-standard, set: {storage.volume_type: io2, storage.iops_per_volume: 3000}}
