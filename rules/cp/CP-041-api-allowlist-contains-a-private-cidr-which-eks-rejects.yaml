id: CP-041
title: API allowlist contains a private CIDR, which EKS rejects
severity: error
blocks_startup: true
area: cp
applies_to: [eks]
refused_by:
  - {tool: aws}
aliases: [EKSCTL-151]
since: 0.1.0
when: >-
  design.control_plane.endpoint.public && design.control_plane.endpoint.public_cidrs.exists(c,
  rfc1918(c))
message: >-
  The allowlist of the public API endpoint contains the private
  {plural(design.control_plane.endpoint.public_cidrs.filter(c, rfc1918(c)), "CIDR", "CIDRs")}
  {design.control_plane.endpoint.public_cidrs.filter(c, rfc1918(c))}, which EKS rejects.
why: >-
  The public endpoint sees only public source addresses, and EKS rejects reserved CIDRs with "The
  following CIDRs are not allowed in publicAccessCidrs". Clients in the VPC use the private
  endpoint, which the cluster security group protects.
remedy:
  eksctl: >-
    Remove the private CIDRs from `vpc.publicAccessCIDRs`, and set
    `vpc.clusterEndpoints.privateAccess: true`.
  cloudformation: >-
    Remove the private CIDRs from `ResourcesVpcConfig.PublicAccessCidrs`, and set
    `EndpointPrivateAccess: true`.
  terraform: >-
    Remove the private CIDRs from `public_access_cidrs`, and set `endpoint_private_access = true`.
  eks-module: >-
    Remove the private CIDRs from the module's `endpoint_public_access_cidrs`, and set
    `endpoint_private_access = true`.
  capa: >-
    Remove the private CIDRs from `endpointAccess.publicCIDRs`, and set `endpointAccess.private:
    true`.
  any: >-
    List only public CIDRs in the API allowlist (design: `control_plane.endpoint.public_cidrs`), and
    use the private endpoint from inside the VPC.
decision: control_plane.endpoint.public_cidrs
# Without a public CIDR, nothing changes: an empty allowlist would admit every address.
fix:
  control_plane.endpoint.private: >-
    {= design.control_plane.endpoint.private
    || design.control_plane.endpoint.public_cidrs.exists(c, !rfc1918(c))}
  control_plane.endpoint.public_cidrs: >-
    {= design.control_plane.endpoint.public_cidrs.exists(c, !rfc1918(c))
    ? design.control_plane.endpoint.public_cidrs.filter(c, !rfc1918(c))
    : design.control_plane.endpoint.public_cidrs}
sources:
  - ref: "Amazon EKS user guide, config-cluster-endpoint: reserved addresses"
    url: https://docs.aws.amazon.com/eks/latest/userguide/config-cluster-endpoint.html
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        control_plane.endpoint.public_cidrs: [10.0.0.0/8, 52.94.76.0/22]
  quiet:
    - {preset: eks-standard}
