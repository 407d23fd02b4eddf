id: SEC-003
title: Production cluster has no network policies
severity: advice
area: sec
applies_to: [any]
since: 0.1.0
when: >-
  (design.goals.environment == "production" || plan.regulated) && !design.security.network_policy
message: >-
  The configuration of this {plan.regulated ? "regulated" : "production"} cluster does not enable
  NetworkPolicies. Without them, every pod can connect to every other pod.
why: >-
  An attacker who compromises one pod can scan the whole cluster for unprotected services. With an
  IMDS hop limit of 2, they can also get the node's credentials.
remedy:
  eks: >-
    Add a default-deny NetworkPolicy to each namespace, then allow DNS and required traffic (design:
    `security.network_policy: true`). Use security groups on Fargate and Windows, where policies are
    not enforced.
  any: >-
    Add a default-deny NetworkPolicy to each namespace, then allow DNS and required traffic (design:
    `security.network_policy: true`).
fix:
  security.network_policy: >-
    {= !plan.work_on_fargate && design.nodes.pools.all(p, p.os == "linux")}
sources:
  - ref: "aws/aws-eks-best-practices, network security"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/network-security.html
    seen: 2026-05
  - ref: "prowler and hardeneks, network policy checks"
    url: https://github.com/prowler-cloud/prowler
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops, set: {security.network_policy: false}}
  quiet:
    - {preset: ha-kops}
