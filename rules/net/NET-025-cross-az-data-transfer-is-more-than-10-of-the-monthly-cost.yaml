id: NET-025
title: Cross-AZ data transfer is more than 10% of the monthly cost
severity: advice
area: net
applies_to: [any]
since: 0.1.0
when: >-
  bill.cross_zone_usd > 0.1 * bill.monthly_usd
message: >-
  Data transfer between Availability Zones costs {dollars(bill.cross_zone_usd)} of the
  {dollars(bill.monthly_usd)}/month total.
why: Cross-AZ traffic costs $0.01/GB in each direction, so 10 TB per month costs $200.
remedy: >-
  Set `trafficDistribution: PreferSameZone` on Services (`PreferClose` before Kubernetes 1.34), and
  make Kafka and Prometheus zone-aware (design: `network.zone_aware_routing: true`). Keep replicas
  in every AZ.
fix:
  network.zone_aware_routing: true
sources:
  - ref: "aws/aws-eks-best-practices cost/cost_opt_networking; kubecost#3819"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-networking.html
    seen: 2026-05
examples:
  fires:
    - {preset: eks-standard, set: {workload.east_west_gb_month: 60000}}
  quiet:
    - {preset: eks-standard}
    - preset: eks-standard
      set: {workload.east_west_gb_month: 60000, placement.zones: [eu-central-1a]}
