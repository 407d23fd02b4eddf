id: CP-011
title: Private API endpoint is disabled, so nodes reach the API through NAT
severity: warning
area: cp
applies_to: [eks]
since: 0.1.0
when: >-
  !design.control_plane.endpoint.private && design.nodes.pools.exists(p, !p.public_ip)
  && (size(design.control_plane.endpoint.public_cidrs) == 0
  || design.control_plane.endpoint.public_cidrs.exists(c, prefix(c) == 0))
message: >-
  The private API endpoint is disabled, so traffic from {named("node group",
  design.nodes.pools.filter(p, !p.public_ip).map(p, p.name))} to the API server leaves the VPC.
why: >-
  Without the private endpoint, node-to-API traffic goes through the NAT gateway, costs $0.045/GB
  and stops if the gateway fails. If the allowlist of the public endpoint omits the NAT gateway IPs,
  every node is locked out.
remedy:
  eksctl: >-
    Set `vpc.clusterEndpoints.privateAccess: true`. There is no extra charge.
  cloudformation: >-
    Set `ResourcesVpcConfig.EndpointPrivateAccess: true`. There is no extra charge.
  terraform: >-
    Set `endpoint_private_access = true` in `vpc_config` of the `aws_eks_cluster`. There is no extra
    charge.
  eks-module: >-
    Set `endpoint_private_access = true` on the module. There is no extra charge.
  any: >-
    Enable the private endpoint (design: `control_plane.endpoint.private: true`). There is no extra
    charge.
fix:
  control_plane.endpoint.private: true
sources:
  - ref: "Amazon EKS user guide, clusters/cluster-endpoint"
    url: https://docs.aws.amazon.com/eks/latest/userguide/cluster-endpoint.html
    seen: 2024-12
  - ref: "aws/aws-eks-best-practices reliability/controlplane: endpoints"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/control-plane.html
    seen: 2026-05
examples:
  fires:
    - preset: eks-standard
      set: {control_plane.endpoint.private: false, control_plane.endpoint.public_cidrs: [0.0.0.0/0]}
  quiet:
    - {preset: eks-standard, set: {control_plane.endpoint.private: false}}  # CP-040 reports it
    - {preset: eks-standard}
    - {preset: 2018-eks}
