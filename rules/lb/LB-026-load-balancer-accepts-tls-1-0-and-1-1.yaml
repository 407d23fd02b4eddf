id: LB-026
title: Load balancer accepts TLS 1.0 and 1.1
severity: warning
area: lb
applies_to: [any]
since: 0.1.0
when: >-
  design.load_balancing.tls == "acm" && design.load_balancing.tls_policy == "default"
  && plan.accepts_old_tls
message: >-
  The TLS listeners name no security policy, so they get ELBSecurityPolicy-2016-08, which accepts
  TLS 1.0 and 1.1.
why: >-
  RFC 8996 deprecates both versions. A listener that a controller creates through the API gets the
  policy of 2016 unless it names another.
remedy: >-
  Require TLS 1.2 or later (design: `load_balancing.tls_policy: tls-1.2`). The listeners change in
  place, and clients without TLS 1.2 can no longer connect.
fix:
  load_balancing.tls_policy: tls-1.2
sources:
  - ref: "aws-load-balancer-controller docs, deploy/configurations, default-ssl-policy"
    url: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/deploy/configurations/
    seen: 2026-12-31
examples:
  fires:
    - {preset: ha-kops, set: {load_balancing.tls_policy: default}}
    - {preset: eks-auto, set: {load_balancing.tls_policy: default}}
  quiet:
    - {preset: ha-kops}
    - {preset: eks-standard, set: {load_balancing.tls_policy: default}}
    - {preset: ha-kops, set: {load_balancing.tls_policy: default, load_balancing.tls: cert-manager}}
    - preset: ha-kops
      set: {load_balancing.tls_policy: default, load_balancing.kind: none, load_balancing.ingress: none}
