id: NET-053
title: Development cluster has a NAT gateway in every Availability Zone
severity: advice
area: net
applies_to: [eks, capa]
since: 0.1.0
when: >-
  design.goals.environment == "development" && !design.goals.survive_zone_loss
  && design.network.node_subnets == "private" && !has(design.network.vpc_id)
  && design.network.nat.mode == "per-zone" && plan.nat_gateways > 1
  && !("network.nat.mode" in design.origin.given)
  && !design.goals.required_scenarios.exists(scenario, scenario == "nat-gateway")
message: >-
  This development cluster does not need to survive an AZ outage, but it has {plan.nat_gateways} NAT
  gateways that cost {dollars(bill.nat_usd)}/month.
why: >-
  One NAT gateway per AZ protects against an AZ outage, which is not a goal of this design. Each
  additional gateway costs about $33/month plus an Elastic IP.
remedy:
  eksctl: >-
    Set `vpc.nat.gateway: Single`, which is the default.
  cloudformation: Keep one `AWS::EC2::NatGateway` and point all private route tables to it.
  terraform: >-
    Keep one `aws_nat_gateway` and point all private route tables to it. With the
    terraform-aws-modules/vpc module, set `single_nat_gateway = true`.
  any: >-
    Use a single NAT gateway (design: `network.nat.mode: single`).
fix:
  network.nat.mode: single
sources:
  - ref: "eksctl-io/eksctl#392, #6394"
    url: https://github.com/eksctl-io/eksctl/issues/392
    seen: 2026-08
  - ref: "kubernetes/kops#1368"
    url: https://github.com/kubernetes/kops/issues/1368
    seen: 2026-08
examples:
  fires:
    - preset: eks-standard
      set: {goals.environment: development, goals.survive_zone_loss: false}
  quiet:
    - {preset: eks-standard}
    - preset: eks-standard
      set:
        goals.environment: development
        goals.survive_zone_loss: false
        network.nat.mode: single
    - preset: eks-standard
      set:
        goals.environment: development
        goals.survive_zone_loss: false
        origin.given: [network.nat.mode]
