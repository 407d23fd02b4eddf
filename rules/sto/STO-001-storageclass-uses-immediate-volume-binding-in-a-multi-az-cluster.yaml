id: STO-001
title: StorageClass uses Immediate volume binding in a multi-AZ cluster
severity: warning
area: sto
applies_to: [any]
since: 0.1.0
when: >-
  plan.zone_count > 1 && design.storage.binding_mode == "Immediate"
  && (design.workload.stateful_volumes > 0
  || design.workload.applications.exists(a, a.volume == "ebs"))
message: >-
  With `volumeBindingMode: Immediate`, each EBS volume is created in one of {plan.zone_count}
  Availability Zones before its pod is scheduled, so the pod may not be able to run there.
why: >-
  The pod must then run in the AZ of its volume. If that AZ has no capacity, or the pod is not
  allowed there, the pod stays Pending.
remedy:
  any: >-
    Set `volumeBindingMode: WaitForFirstConsumer` in every StorageClass (design:
    `storage.binding_mode`).
fix:
  storage.binding_mode: WaitForFirstConsumer
sources:
  - ref: "Kubernetes, storage classes, volume binding mode"
    url: https://kubernetes.io/docs/concepts/storage/storage-classes/
    seen: 2026-08
  - ref: "aws-ebs-csi-driver docs"
    url: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/docs/README.md
    seen: 2026-08
examples:
  fires:
    - {preset: 2018-kops}
  quiet:
    - {preset: ha-kops}
    - preset: dev
      set: {storage.binding_mode: Immediate}
