id: LB-031
title: AWS Load Balancer Controller chart does not set clusterName
severity: error
area: lb
applies_to: [eks]
since: 0.1.0
when: >-
  design.origin.declared.addons.exists(a, a.name == "aws-load-balancer-controller" && a.installer ==
  "helm" && has(a.values) && !("clusterName" in a.values))
message: >-
  The Helm release of {named("chart", design.origin.declared.addons.filter(a, a.name ==
  "aws-load-balancer-controller" && a.installer == "helm" && has(a.values) && !("clusterName" in
  a.values)).map(p, p.name))} does not set clusterName, which the chart requires.
why: >-
  The chart requires this value and fails to install without it.
remedy:
  terraform: >-
    Set `clusterName` in the values of the `helm_release`.
  capa: >-
    Set `clusterName` in `valuesTemplate`.
  any: >-
    Set the Helm value `clusterName`.
decision: origin.declared.addons[].values
sources:
  - ref: "kubernetes-sigs/aws-load-balancer-controller helm/aws-load-balancer-controller/templates/deployment.yaml"
    url: https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/helm/aws-load-balancer-controller/templates/deployment.yaml
    seen: 2026-12-25
  - ref: "kubernetes-sigs/aws-load-balancer-controller#3051"
    url: https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/3051
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.addons:
          - {name: aws-load-balancer-controller, installer: helm, values: [vpcId]}
  quiet:
    - preset: eks-standard
      set:
        origin.declared.addons:
          - {name: aws-load-balancer-controller, installer: helm, values: [vpcId, clusterName]}
    - preset: eks-standard
      set:
        origin.declared.addons: [{name: aws-load-balancer-controller, installer: helm}]
