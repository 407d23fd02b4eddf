id: LB-027
title: ALB reaches only Services with node ports
severity: warning
area: lb
applies_to: [any]
since: 0.1.0
when: >-
  design.load_balancing.kind == "alb" && design.load_balancing.target_type == "instance"
  && design.load_balancing.ingress in ["alb", "gateway-api-alb"]
message: >-
  The ALB uses instance targets, so every Service behind it must be of type NodePort.
why: >-
  Most charts create a ClusterIP Service, which has no node port. The controller then stops updating
  the whole ALB, also for the routes of other teams, and the route still shows as accepted.
remedy: >-
  If pods have VPC addresses, use IP targets (design: `load_balancing.target_type: ip`), which
  replaces the target groups. On an overlay network, use an NLB with a proxy (design:
  `load_balancing.ingress: gateway-api-envoy`), which replaces the load balancer and its DNS name.
  An NLB cannot have a web ACL. To keep the ALB, make every Service a NodePort, and waive this rule.
fix:
  load_balancing.target_type: '{= design.network.cni in ["amazonvpc", "cilium-eni"] ? "ip" : "instance"}'
  load_balancing.readiness_gates: '{= design.network.cni in ["amazonvpc", "cilium-eni"] || design.load_balancing.readiness_gates}'
  load_balancing.kind: '{= plan.proxy_in_place_of_alb == "" ? "alb" : "nlb"}'
  load_balancing.ingress: >-
    {= plan.proxy_in_place_of_alb == "" ? design.load_balancing.ingress : plan.proxy_in_place_of_alb}
  load_balancing.tls_policy: >-
    {= plan.proxy_in_place_of_alb == "" ? design.load_balancing.tls_policy : "tls-1.2"}
sources:
  - ref: "aws-load-balancer-controller, pkg/gateway/model/model_build_target_group.go"
    url: https://github.com/kubernetes-sigs/aws-load-balancer-controller
    seen: 2026-12-31
examples:
  fires:
    - {preset: ha-kops, set: {load_balancing.kind: alb, load_balancing.ingress: gateway-api-alb}}
    - {preset: ha-kops, set: {load_balancing.kind: alb, load_balancing.ingress: alb}}
    - {preset: eks-standard, set: {load_balancing.target_type: instance}}
  quiet:
    - {preset: ha-kops}
    - {preset: eks-standard}
