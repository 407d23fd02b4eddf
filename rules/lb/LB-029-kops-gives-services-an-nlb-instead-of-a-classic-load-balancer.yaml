id: LB-029
title: kops gives Services an NLB instead of a Classic Load Balancer
severity: error
area: lb
applies_to: [kops]
refused_by:
  - {tool: aws-load-balancer-controller, note: "the Service gets an internal NLB instead"}
since: 0.1.0
when: >-
  design.load_balancing.controller == "aws-lbc"
  && design.load_balancing.kind == "clb"
message: >-
  The design has a Classic Load Balancer, but the controller that kops installs gives every new
  Service an internal NLB.
why: >-
  The controller's webhook claims each new Service of type LoadBalancer. Its Helm chart can leave the
  webhook out, but the add-on of kops always has it.
remedy: >-
  Use an NLB (design: `load_balancing.kind: nlb`), or leave the controller out (design:
  `load_balancing.controller: in-tree`). Either makes a public design's ingress internet-facing. To
  keep a running cluster's NLB internal, also set `load_balancing.scheme: internal`.
sources:
  - ref: "kops 1.36.2, addons/aws-load-balancer-controller.addons.k8s.io"
    url: https://github.com/kubernetes/kops/tree/v1.36.2/upup/models/cloudup/resources/addons
    seen: 2026-12-31
examples:
  fires:
    - {preset: ha-kops, set: {load_balancing.kind: clb}}
  quiet:
    - {preset: ha-kops}
    - {preset: ha-kops, set: {load_balancing.kind: clb, load_balancing.controller: in-tree}}
