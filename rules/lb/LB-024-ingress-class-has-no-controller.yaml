id: LB-024
title: Ingress class has no controller
severity: warning
area: lb
applies_to: [any]
since: 0.1.0
when: size(plan.unserved_ingress_classes) > 0
message: >-
  Your Ingresses use {named("IngressClass", plan.unserved_ingress_classes.map(c, c == "" ?
  "(default)" : c))}, which nothing in the design serves.{plan.ingress_class == "" ? "" :
  (plan.has_both_schemes ? " The public ones" : " They") + " need `ingressClassName: " +
  plan.ingress_class + "`."}{!plan.has_both_schemes || plan.ingress_class == "" ? "" :
  " The internal ones need " + (plan.ingress_class == "shared-alb" ? "`internal-alb`." :
  "a second proxy with an internal load balancer.")}
why: >-
  Kubernetes accepts an Ingress of any class. Without a controller for that class, the Ingress gets
  no address and no traffic. A Gateway does not serve Ingresses.
remedy: >-
  Give them the exported class, or choose their controller (design: `load_balancing.ingress`). A
  Gateway needs HTTPRoutes instead. Keep internal applications off an internet-facing load balancer.
decision: load_balancing.ingress
sources:
  - ref: "aws-load-balancer-controller docs, guide/ingress/ingress_class"
    url: https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/ingress/ingress_class/
    seen: 2026-12
examples:
  fires:
    - {preset: eks-standard, set: {workload.ingress_classes: [traefik]}}
    - {preset: eks-standard, set: {workload.ingress_classes: [""]}}
    - {preset: eks-auto, set: {workload.ingress_classes: [alb]}}
    - {preset: eks-auto, set: {workload.ingress_classes: [""]}}
  quiet:
    - {preset: eks-standard, set: {workload.ingress_classes: [alb]}}
    - {preset: eks-auto, set: {workload.ingress_classes: [shared-alb]}}
    - {preset: eks-auto, set: {workload.ingress_classes: [""], load_balancing.scheme: internal}}
    - {preset: ha-kops, set: {workload.ingress_classes: [traefik], load_balancing.ingress: traefik}}
