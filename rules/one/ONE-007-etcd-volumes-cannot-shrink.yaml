id: ONE-007
title: etcd volumes cannot shrink
severity: error
area: one
applies_to: [kops]
refused_by:
  - {tool: aws, note: "the size of a volume can only increase"}
since: 0.1.0
when: >-
  !before.control_plane.managed && design.etcd.volume.size_gib < before.etcd.volume.size_gib
message: >-
  The change shrinks the etcd volumes from {before.etcd.volume.size_gib} GiB to
  {design.etcd.volume.size_gib} GiB, which EBS refuses.
why: >-
  kops modifies the existing volume of each etcd member. Every update of the cluster fails until the
  spec has at least the size of those volumes again.
remedy: Revert the change. For smaller volumes, restore a backup into a new cluster.
decision: etcd.volume.size_gib
sources:
  - ref: "kops v1.37, upup/pkg/fi/cloudup/awstasks/ebsvolume.go"
    url: https://github.com/kubernetes/kops/blob/master/upup/pkg/fi/cloudup/awstasks/ebsvolume.go
    seen: 2026-12-28
examples:
  fires:
    - {preset: ha-kops, set: {etcd.volume.size_gib: 10}}
  quiet:
    - {preset: ha-kops}
    - {preset: ha-kops, set: {etcd.volume.size_gib: 40}}
