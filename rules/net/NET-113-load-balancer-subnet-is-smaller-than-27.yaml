id: NET-113
title: Load balancer subnet is smaller than /27
severity: warning
area: net
applies_to: [any]
since: 0.1.0
when: >-
  design.load_balancing.kind == "alb" && size(plan.subnets.filter(s,
  s.role == (design.load_balancing.scheme == "public" ? "public" : "private")
  && !plan.subnets.exists(o, o.zone == s.zone && o.role == s.role && prefix(o.cidr) <= 27))) > 0
message: >-
  The ALB may be unable to scale in {named("subnet", plan.subnets.filter(s, s.role ==
  (design.load_balancing.scheme == "public" ? "public" : "private") && !plan.subnets.exists(o,
  o.zone == s.zone && o.role == s.role && prefix(o.cidr) <= 27)) .map(s, s.cidr))}, because it needs
  at least a /27.
why: >-
  AWS asks for subnets of /27 or larger with eight free addresses. An ALB that finds no address for
  another node stays at its size and returns errors under load.
remedy: >-
  Use load balancer subnets of /27 or larger. For a new VPC, divide it differently (design:
  `network.subnet_layout: compact`).
decision: network.subnets
sources:
  - ref: "Elastic Load Balancing user guide, Subnets for your load balancer"
    url: https://docs.aws.amazon.com/elasticloadbalancing/latest/application/application-load-balancers.html
    seen: 2026-12-28
examples:
  fires:
    - {preset: eks-standard, set: {network.vpc_cidr: 10.0.0.0/22}}
  quiet:
    - {preset: eks-standard, set: {network.vpc_cidr: 10.0.0.0/22, network.subnet_layout: compact}}
