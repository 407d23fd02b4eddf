id: NET-021
title: Single NAT gateway serves multiple Availability Zones
severity: warning
area: net
applies_to: [any]
since: 0.1.0
when: >-
  ((design.network.node_subnets == "private" && size(plan.worker_zones) > 1)
      || (size(design.origin.declared.worker_subnets) > 1 && size(design.placement.zones) > 1))
  && (design.goals.environment == "production" || design.goals.survive_zone_loss)
  && size(plan.shared_nat_gateways) > 0
  && !(design.provisioner.tool == "eksctl" && design.network.ip_family == "ipv6"
      && design.network.nat.mode != "single" && plan.nat_gateways == 1)
message: >-
  One NAT gateway{plan.shared_nat_gateways[0].name.startsWith("nat-") ? " (" +
  plan.shared_nat_gateways[0].name + ")" : ""} handles egress for
  {plan.shared_nat_gateways[0].zone_count} Availability Zones, so an outage of its AZ cuts off all
  of them.{plan.shared_nat_gateways[0].zone == "" ? "" :
  " Simulate this with `whatif --scenario nat-gateway`."}
why: >-
  A single NAT gateway is the eksctl default. If its AZ fails, nodes in the other AZs cannot pull
  images or obtain credentials. Each additional gateway costs about $33/month, and avoids the
  cross-AZ charge of $0.01/GB in each direction.
remedy:
  kops: Remove `egress` from the private subnets. kops then creates one NAT gateway per AZ.
  eksctl: >-
    Set `vpc.nat.gateway: HighlyAvailable`. The default, `Single`, is acceptable for development.
  cloudformation: Create one `AWS::EC2::NatGateway` and one private route table per AZ.
  terraform: >-
    Create one `aws_nat_gateway` and one private route table per AZ. With the
    terraform-aws-modules/vpc module, set `single_nat_gateway = false` and `one_nat_gateway_per_az =
    true`.
  existing-subnets: >-
    Create a NAT gateway in a public subnet of each AZ, and route each private subnet to the gateway
    in its own AZ. These files do not manage the VPC. Make the change where the VPC is defined.
  kops-existing-subnets: >-
    Create a NAT gateway in a public subnet of each AZ, and route each private subnet to the gateway
    in its own AZ. These files do not manage the VPC. Make the change where the VPC is defined, and
    then set each subnet's `egress` to its gateway. For a subnet with an `id`, kops creates no
    gateway and changes no route.
  any: >-
    Use one NAT gateway per AZ (design: `network.nat.mode: per-zone`). A single gateway is
    acceptable for development.
decision: network.nat.mode
fix:
  network.nat.mode: '{= plan.egress_is_fixed ? design.network.nat.mode : "per-zone"}'
  network.nat.gateway_id: >-
    {= plan.egress_is_fixed && has(design.network.nat.gateway_id)
    ? dyn(design.network.nat.gateway_id) : dyn(null)}
sources:
  - ref: "eksctl-io/eksctl#392, #6394"
    url: https://github.com/eksctl-io/eksctl/issues/392
    seen: 2026-08
  - ref: "kubernetes/kops#1368"
    url: https://github.com/kubernetes/kops/issues/1368
    seen: 2026-08
  - ref: kops, pkg/model/awsmodel/network.go
    url: https://github.com/kubernetes/kops/blob/master/pkg/model/awsmodel/network.go
    seen: 2027-01
incident: >-
  Datadog: 10 Ways to Shoot Yourself in the Foot with Kubernetes, #9 Will Surprise You (KubeCon
  Barcelona 2019)
examples:
  fires:
    - {preset: eks-standard, set: {network.nat.mode: single}}
    - preset: ha-kops
      set: {network.nat: {mode: single, gateway_id: nat-0123456789abcdef0}}
  quiet:
    - {preset: eks-standard}
    - {preset: dev, set: {network.nat.mode: single}}
