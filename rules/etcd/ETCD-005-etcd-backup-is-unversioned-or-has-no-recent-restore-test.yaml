id: ETCD-005
title: etcd backup is unversioned or has no recent restore test
severity: warning
area: etcd
applies_to: [kops, capa]
since: 0.1.0
when: >-
  (design.etcd.backup.enabled || (plan.platform == "kops" && plan.etcd_always_backed_up))
  && (!(design.etcd.backup.bucket_versioned || plan.etcd_bucket_replicated)
      || (has(design.etcd.backup.restore_drill_days)
          ? design.etcd.backup.restore_drill_days > 90
          : !("control_plane.managed" in design.origin.derived
              || "control_plane.managed" in design.origin.given)
            || (design.origin.exists && design.etcd.backup.restore_drill_days > 90)))
message: >-
  The etcd backup bucket is {design.etcd.backup.bucket_versioned || plan.etcd_bucket_replicated ?
  "versioned" : "not versioned"}, and
  a restore was {has(design.etcd.backup.restore_drill_days) ? "last tested " +
  counted(design.etcd.backup.restore_drill_days, "day") + " ago" : "never tested"}.
why: >-
  Without versioning, one bad sync can empty the bucket. An untested restore takes hours the first
  time, while the API is down. This rule expects a restore test at least every 90 days. A
  recommended design needs none until its cluster exists. It cannot know when that was created, so
  the rule is then not evaluated until you record a test.
remedy: >-
  Keep the backups in a versioned bucket, with a copy in another account, and restore into a
  temporary cluster every quarter. Then set `etcd.backup.bucket_versioned: true`, and set
  `etcd.backup.restore_drill_days` to the days since the last restore test.
decision: etcd.backup.restore_drill_days
sources:
  - ref: "kops documentation, aws (state store)"
    url: https://kops.sigs.k8s.io/getting_started/aws/
    seen: 2026-08-22
  - ref: "kubernetes/kops#7054, #7389, #16416: restoring is hard"
    url: https://github.com/kubernetes/kops/issues/7054
    seen: 2026-08
incident: >-
  Spotify: How Spotify Accidentally Deleted All its Kube Clusters with No User Impact (KubeCon
  Barcelona 2019)
question:
  ask: When was an etcd restore last tested, and is versioning enabled on the backup bucket?
  when: {etcd.backup.bucket_versioned: false}
examples:
  fires:
    - {preset: dev, set: {etcd.backup.bucket_versioned: false}}
    - {preset: ha-kops, set: {etcd.backup.restore_drill_days: null}}
    - {preset: ha-kops, set: {etcd.backup.restore_drill_days: 200}}
  quiet:
    - {preset: ha-kops, set: {etcd.backup.bucket_versioned: false}}
    - preset: ha-kops
      set: {etcd.backup.restore_drill_days: null, origin.given: [control_plane.managed]}
    - {preset: ha-kops}
