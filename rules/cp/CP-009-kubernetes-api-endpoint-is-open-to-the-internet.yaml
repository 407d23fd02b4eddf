id: CP-009
title: Kubernetes API endpoint is open to the internet
severity: warning
area: cp
applies_to: [any]
since: 0.1.0
when: >-
  design.control_plane.endpoint.public
  && (design.control_plane.managed || design.control_plane.api_scheme == "public")
  && (design.control_plane.endpoint.public_cidrs.exists(c, prefix(c) == 0)
      || (design.control_plane.managed && size(design.control_plane.endpoint.public_cidrs) == 0))
message: >-
  The public API endpoint accepts connections from any IP address (allowed CIDRs:
  {size(design.control_plane.endpoint.public_cidrs) == 0 ? ["0.0.0.0/0 by default"] :
  design.control_plane.endpoint.public_cidrs}).
why: >-
  This is the default in EKS, eksctl and kops. The API still requires credentials, but a stolen
  kubeconfig works from anywhere, and any new API server vulnerability is exposed to internet
  scanners.
remedy:
  kops: >-
    Limit `kubernetesApiAccess` to your office and CI CIDRs, or set `api.loadBalancer.type:
    Internal`.
  eks: >-
    Limit the public access CIDRs to your offices and CI (design:
    `control_plane.endpoint.public_cidrs`). Nodes then need the private endpoint to join.
    Alternatively, enable only the private endpoint and use a VPN.
  eksctl: >-
    Limit `vpc.publicAccessCIDRs` to your office and CI CIDRs. Nodes then need the private endpoint
    (`vpc.clusterEndpoints.privateAccess: true`) to join. Alternatively, enable only that
    endpoint (`publicAccess: false`) and use a VPN.
  cloudformation: >-
    Limit `ResourcesVpcConfig.PublicAccessCidrs` to your office and CI CIDRs. Nodes then need the
    private endpoint (`EndpointPrivateAccess: true`) to join. Alternatively, enable only that
    endpoint (`EndpointPublicAccess: false`) and use a VPN.
  terraform: >-
    Limit `vpc_config.public_access_cidrs` of the `aws_eks_cluster` to your office and CI CIDRs.
    Nodes then need the private endpoint (`endpoint_private_access = true`) to join. Alternatively,
    enable only that endpoint (`endpoint_public_access = false`) and use a VPN.
  eks-module: >-
    Limit the module's `endpoint_public_access_cidrs` to your office and CI CIDRs, and keep
    `endpoint_private_access = true` so that nodes can still join. Alternatively, set
    `endpoint_public_access = false` and use a VPN.
  any: >-
    Limit API access to your office and CI CIDRs (design: `control_plane.endpoint.public_cidrs`), or
    make the API load balancer internal.
decision: control_plane.endpoint.public_cidrs
sources:
  - ref: "checkov CKV_AWS_38 and CKV_AWS_39"
    url: https://www.checkov.io/5.Policy%20Index/cloudformation.html
    seen: 2026-11-22
  - {ref: "hardeneks", url: "https://github.com/aws-samples/hardeneks", seen: 2026-11-22}
  - ref: "Amazon EKS user guide, clusters/cluster-endpoint"
    url: https://docs.aws.amazon.com/eks/latest/userguide/cluster-endpoint.html
    seen: 2024-12
examples:
  fires:
    - {preset: ha-kops, set: {control_plane.endpoint.public_cidrs: [0.0.0.0/0]}}
    - {preset: eks-standard, set: {control_plane.endpoint.public_cidrs: []}}
    - {preset: eks-standard, set: {control_plane.endpoint.public_cidrs: [203.0.113.0/24, "::/0"]}}
  quiet:
    - {preset: ha-kops}
    - {preset: eks-private}
