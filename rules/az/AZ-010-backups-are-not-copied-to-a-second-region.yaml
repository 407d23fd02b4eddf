id: AZ-010
title: Backups are not copied to a second Region
severity: warning
area: az
applies_to: [any]
since: 0.1.0
when: >-
  design.goals.environment == "production"
  && design.regions.backup_regions.all(r, r == design.placement.region)
message: >-
  No backups are copied outside the Region that the cluster runs in, so a Region outage makes them
  unavailable too.
why: >-
  In March 2026, two of the three AZs in me-central-1 were down for weeks and the EC2 API was
  throttled across the Region. Customers who had copied snapshots, images and state buckets to
  another Region recovered. The others had to wait.
remedy: >-
  Copy etcd or cluster backups, EBS snapshots, container images and the state bucket to a second
  Region (design: `regions.backup_regions`). Test a restore there every quarter.
decision: regions.backup_regions
sources:
  - ref: "AWS service health reports of March 2026, compiled"
    url: https://health.aws.amazon.com/health/status
    seen: 2026-11-22
incident: >-
  Spotify: How Spotify Accidentally Deleted All its Kube Clusters with No User Impact (KubeCon
  Barcelona 2019)
examples:
  fires:
    - {preset: ha-kops, set: {regions.backup_regions: [eu-central-1]}}
    - {preset: ha-kops, set: {regions: {mode: single, backup_regions: []}}}
  quiet:
    - {preset: ha-kops}
    - {preset: dev, set: {regions.backup_regions: [eu-central-1]}}
