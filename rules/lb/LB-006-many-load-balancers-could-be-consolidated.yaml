id: LB-006
title: Many load balancers could be consolidated
severity: advice
area: lb
applies_to: [any]
since: 0.1.0
when: >-
  design.load_balancing.kind != "none" && design.load_balancing.count > 5
message: >-
  The cluster has {design.load_balancing.count} load balancers, which cost about
  {dollars(bill.load_balancers_usd)}/month excluding internet data transfer.
why: >-
  Each load balancer costs $16 to $18/month before traffic, and a public one adds $3.65/month per AZ
  for its IPv4 addresses. One Gateway or IngressGroup can serve many Services. This rule reports
  more than five load balancers.
remedy:
  any: Route Services that can share a listener through one Gateway or IngressGroup.
decision: load_balancing.count
sources:
  - ref: "aws-load-balancer-controller docs, guide/ingress, IngressGroup"
    url: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/ingress/annotations/
    seen: 2026-08
  - ref: "aws/aws-eks-best-practices, scalability of workloads"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/scale-workloads.html
    seen: 2026-05
examples:
  fires:
    - {preset: eks-standard, set: {load_balancing.count: 12}}
  quiet:
    - {preset: eks-standard}
