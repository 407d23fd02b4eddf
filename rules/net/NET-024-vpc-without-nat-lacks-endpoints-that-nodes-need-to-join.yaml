id: NET-024
title: VPC without NAT lacks endpoints that nodes need to join
severity: error
blocks_startup: true
area: net
applies_to: [any]
aliases: [EKSCTL-146]
since: 0.1.0
when: >-
  plan.missing_endpoints.exists(e, e in ["s3", "ecr.api", "ecr.dkr", "ec2", "sts"])
message: >-
  Nodes have no internet egress, and the VPC has no {plural(plan.missing_endpoints, "endpoint",
  "endpoints")} for {plan.missing_endpoints}.
why: >-
  Without NAT, a node can join only through VPC endpoints for ec2, ecr.api, ecr.dkr, s3 and sts.
  Controllers need the other endpoints. Each interface endpoint costs about $7.30/month per AZ. No
  tool validates this, so the nodes just never join.
remedy:
  terraform: >-
    Add an `aws_vpc_endpoint` for each missing service. Compare their cost with that of NAT gateways
    (`enable_nat_gateway = true` in the VPC module).
  eksctl: >-
    Set `privateCluster.enabled: true` so that eksctl creates the endpoints, or add them to your
    existing VPC. Compare their cost with that of NAT gateways.
  any: >-
    Add the missing VPC endpoints (design: `network.endpoints`). Compare their cost with that of NAT
    gateways. With `network.endpoints_exist: true`, first create them where the VPC is defined.
decision: network.endpoints
fix:
  network.endpoints: >-
    {= design.network.endpoints + plan.missing_endpoints}
sources:
  - ref: "Amazon EKS user guide, clusters/private-clusters"
    url: https://docs.aws.amazon.com/eks/latest/userguide/private-clusters.html
    seen: 2026-12-18
  - ref: "eksctl-io/eksctl validation.go:261 and 731"
    url: https://github.com/eksctl-io/eksctl/blob/v0.230.0/pkg/apis/eksctl.io/v1alpha5/validation.go#L261
    seen: 2026-08-21
examples:
  fires:
    - {preset: eks-standard, set: {network.nat.mode: none}}
    - {preset: eks-private, set: {network.endpoints: [s3, ecr.api, ecr.dkr, ec2]}}
  quiet:
    - {preset: eks-private}
    - {preset: eks-standard, set: {network.nat.mode: external}}
    - {preset: 2018-eks}
