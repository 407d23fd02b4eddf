id: NET-001
title: VPC or subnet CIDR size is invalid, or VPC DNS is disabled
severity: error
blocks_startup: true
area: net
applies_to: [any]
refused_by:
  - {tool: aws, note: "without VPC DNS, the cluster is created but nodes never register"}
since: 0.1.0
when: >-
  plan.vpc_cidrs.exists(v,
      prefix(v) < limit("vpc.min_prefix") || prefix(v) > limit("vpc.max_prefix"))
  || design.network.subnets.exists(s, !s.cidr.contains(":")
      && (prefix(s.cidr) < limit("vpc.min_prefix") || prefix(s.cidr) > limit("vpc.max_prefix")))
  || (design.control_plane.managed
      && !(design.network.vpc_dns_hostnames && design.network.vpc_dns_resolution))
message: >-
  {design.control_plane.managed && !(design.network.vpc_dns_hostnames &&
  design.network.vpc_dns_resolution) ? "EKS requires VPC DNS hostnames and DNS resolution, but " +
  (design.network.vpc_dns_hostnames ? "DNS resolution is" : design.network.vpc_dns_resolution ? "DNS
  hostnames are" : "both are") + " disabled" : "VPC and subnet CIDRs must be between /16 and /28,
  but the design uses " + named("CIDR", plan.vpc_cidrs.filter(v, prefix(v) <
  limit("vpc.min_prefix") || prefix(v) > limit("vpc.max_prefix")) + design.network.subnets.filter(s,
  !s.cidr.contains(":") && (prefix(s.cidr) < limit("vpc.min_prefix") || prefix(s.cidr) >
  limit("vpc.max_prefix"))).map(s, s.cidr))}.
why: >-
  AWS allows VPC and subnet CIDRs from /16 to /28. EKS nodes also need VPC DNS hostnames and DNS
  resolution to register with the cluster.
remedy:
  terraform: >-
    Set `enable_dns_hostnames = true` and `enable_dns_support = true` on the VPC, and use CIDRs
    between /16 and /28. For more addresses, add an `aws_vpc_ipv4_cidr_block_association`.
  cloudformation: >-
    Set `EnableDnsHostnames: true` and `EnableDnsSupport: true` on the VPC, and use CIDRs between
    /16 and /28. For more addresses, add an `AWS::EC2::VPCCidrBlock`.
  existing-subnets: >-
    Use subnets between /16 and /28. On EKS, also enable DNS hostnames and DNS resolution on the
    VPC. These files do not manage the VPC. Make the change where the VPC is defined.
  any: >-
    Use CIDRs between /16 and /28. For more addresses, add secondary CIDRs (up to five in total by
    default). On EKS, also enable DNS hostnames and DNS resolution (design:
    `network.vpc_dns_hostnames: true`, `network.vpc_dns_resolution: true`).
decision: network.vpc_cidr
sources:
  - ref: "Amazon EKS user guide, networking/network-reqs and creating-a-vpc"
    url: https://docs.aws.amazon.com/eks/latest/userguide/network-reqs.html
    seen: 2026-12-18
incident: >-
  antonputra/tutorials issue 117: a managed node group failed to join until DNS hostnames were
  enabled (2022)
examples:
  fires:
    - {preset: ha-kops, set: {network.vpc_cidr: 10.0.0.0/12}}
    - {preset: eks-standard, set: {network.vpc_dns_hostnames: false}}
    - preset: ha-kops
      set: {network.subnets: [{zone: eu-central-1a, role: private, cidr: 10.0.1.0/29}]}
  quiet:
    - {preset: ha-kops}
    - {preset: eks-standard}
