id: CP-033
title: API allowlist contains a placeholder CIDR
severity: warning
area: cp
applies_to: [any]
since: 0.1.0
when: >-
  design.control_plane.endpoint.public
  && (design.control_plane.managed || design.control_plane.api_scheme == "public"
    || (design.control_plane.api_load_balancer == "none" && design.network.node_subnets == "public"))
  && design.control_plane.endpoint.public_cidrs.exists(c,
    ["192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24", "2001:db8::/32"]
    .exists(example, covers(example, c)))
message: >-
  The API allowlist ({design.control_plane.endpoint.public_cidrs}) contains a CIDR that is reserved
  for documentation examples, not for real clients.
why: >-
  No real client has an address in the documentation CIDRs. If the allowlist has only those CIDRs,
  cluster creation fails or you cannot reach the API.
remedy:
  eksctl: >-
    Replace the placeholder in `vpc.publicAccessCIDRs` with your office and CI CIDRs (design:
    `control_plane.endpoint.public_cidrs`).
  terraform: >-
    Replace the placeholder in `public_access_cidrs` with your office and CI CIDRs (design:
    `control_plane.endpoint.public_cidrs`).
  eks-module: >-
    Replace the placeholder in the module's `endpoint_public_access_cidrs` with your office and CI
    CIDRs.
  cloudformation: >-
    Replace the placeholder with your office and CI CIDRs in
    `ResourcesVpcConfig.PublicAccessCidrs` (design: `control_plane.endpoint.public_cidrs`).
  any: >-
    Replace the placeholder with your office and CI CIDRs (design:
    `control_plane.endpoint.public_cidrs`).
decision: control_plane.endpoint.public_cidrs
sources:
  - {ref: "RFC 5737", url: "https://datatracker.ietf.org/doc/rfc5737/", seen: 2026-12-18}
  - {ref: "RFC 3849", url: "https://rfc-editor.org/rfc/rfc3849", seen: 2026-12-18}
  - ref: "Amazon EKS user guide, config-cluster-endpoint: reserved addresses"
    url: https://docs.aws.amazon.com/eks/latest/userguide/config-cluster-endpoint.html
    seen: 2026-12-25
examples:
  fires:
    - {preset: ha-kops}
    - {preset: eks-standard}
    - preset: eks-standard
      set: {control_plane.endpoint.public_cidrs: [8.8.4.0/24, "2001:db8:7::/48"]}
    - preset: ha-kops
      set: {control_plane.api_scheme: internal, control_plane.api_load_balancer: none, network.node_subnets: public}
  quiet:
    - {preset: eks-standard, set: {control_plane.endpoint.public_cidrs: [8.8.4.0/24]}}
    - {preset: eks-private}
    - {preset: ha-kops, set: {control_plane.api_scheme: internal}}
