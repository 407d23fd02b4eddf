id: LB-025
title: Load balancers are internet-facing by default
severity: warning
area: lb
applies_to: [any]
since: 0.1.0
when: design.load_balancing.public_by_default && size(plan.public_by_default) > 0
message: >-
  {"scheme" in plan.public_by_default ? "A Service or Ingress that sets no scheme gets an
  internet-facing load balancer." : ""} {"class" in plan.public_by_default ? "An Ingress without a
  class joins the internet-facing ALB, even if its annotation says internal." : ""}
why: >-
  Charts and guides expect the controller's own default, which is internal. With a public default,
  a database Service without annotations is open to the internet, and an unplanned ALB has neither
  the web ACL nor access logs.
remedy: >-
  Set the scheme and the class on each object that must stay public, and then turn the default off
  (design: `load_balancing.public_by_default: false`). New Ingresses must then name their class.
  Where the default scheme was public, the controller replaces the ALB of an Ingress or Gateway
  without a scheme with an internal one. An existing NLB stays public until its Service is annotated
  `internal`, which replaces it.
fix:
  load_balancing.public_by_default: false
sources:
  - ref: "aws-load-balancer-controller docs, deploy/configurations"
    url: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/deploy/configurations/
    seen: 2026-12-31
  - ref: "aws-load-balancer-controller docs, guide/ingress/ingress_class"
    url: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/ingress/ingress_class/
    seen: 2026-12-31
examples:
  fires:
    - {preset: eks-standard, set: {load_balancing.public_by_default: true}}
    - {preset: eks-auto, set: {load_balancing.public_by_default: true}}
  quiet:
    - {preset: eks-standard}
    - {preset: eks-private, set: {load_balancing.public_by_default: true}}
    - {preset: ha-kops, set: {load_balancing.public_by_default: true}}
