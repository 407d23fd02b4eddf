id: NET-051
title: NAT gateways are more than 20% of the monthly cost
severity: advice
area: net
applies_to: [any]
since: 0.1.0
when: >-
  bill.nat_usd > 0.2 * bill.monthly_usd && plan.nat_gb > 730.0
message: >-
  NAT gateways, which process {int(plan.nat_gb + 0.5)} GB/month, cost {dollars(bill.nat_usd)} of
  the {dollars(bill.monthly_usd)}/month total.
why: >-
  A NAT gateway costs about $33/month plus $0.045/GB processed, in addition to data transfer
  charges. Most NAT traffic usually comes from image pulls and a few high-volume clients. Below
  730 GB/month, the traffic costs less than one idle gateway, so this rule does not report it.
remedy: >-
  Add the free S3 gateway endpoint first (design: `network.endpoints`). Then consider an ECR
  pull-through cache, interface endpoints for high-volume services, or IPv6 with an egress-only
  internet gateway, which has no processing charge.
decision: network.endpoints
sources:
  - ref: "aws/aws-eks-best-practices cost/cost_opt_networking"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-networking.html
    seen: 2026-05
examples:
  fires:
    - {preset: eks-standard, set: {workload.outbound_gb_month: 40000}}
  quiet:
    - {preset: eks-standard}
    - {preset: dev}
