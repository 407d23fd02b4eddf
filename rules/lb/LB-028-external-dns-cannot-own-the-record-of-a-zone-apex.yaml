id: LB-028
title: external-dns cannot own the record of a zone apex
severity: advice
area: lb
applies_to: [any]
since: 0.1.0
when: >-
  design.load_balancing.dns == "external-dns" && !design.load_balancing.dns_txt_prefix
  && (plan.platform != "kops" || design.control_plane.dns == "none")
message: >-
  external-dns has no TXT prefix, so it can create the record of a hosted zone's own name but never
  update or delete it.
why: >-
  Without a prefix, the ownership record of example.com is a-example.com, which lies outside the
  hosted zone. The record then keeps pointing at a replaced load balancer, and cannot fail over.
remedy: >-
  If an application uses the apex, set a prefix (design: `load_balancing.dns_txt_prefix: true`).
  external-dns then no longer recognizes its existing records. They keep resolving, but are not
  updated until you copy each ownership record, such as a-shop, to its new name, such as a.shop.
fix:
  load_balancing.dns_txt_prefix: true
sources:
  - ref: "external-dns 0.21, docs/registry/txt.md"
    url: https://github.com/kubernetes-sigs/external-dns/blob/v0.21.0/docs/registry/txt.md
    seen: 2026-12-31
examples:
  fires:
    - {preset: eks-standard, set: {load_balancing.dns_txt_prefix: false}}
  quiet:
    - {preset: eks-standard}
    - {preset: ha-kops, set: {load_balancing.dns_txt_prefix: false}}
