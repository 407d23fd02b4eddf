id: NODE-100
title: Karpenter chart does not set settings.clusterName
severity: error
area: node
applies_to: [eks]
since: 0.1.0
when: >-
  design.origin.declared.addons.exists(a, a.name == "karpenter" && has(a.values) && (!has(a.version)
  || a.version.matches("^v?([1-9]|0[.]3[3-9])")) && !a.values.exists(v, v in ["settings",
  "settings.clusterName"]))
message: >-
  The Karpenter Helm release does not set settings.clusterName, which the chart requires.
why: >-
  Current charts fail to install without this value. Since 0.33, the former settings.aws.clusterName
  is ignored, and the controller exits with "missing field, cluster-name".
remedy:
  terraform: >-
    Set `settings.clusterName` in the `values` of the `helm_release`.
  capa: >-
    Set `settings.clusterName` in `valuesTemplate`.
  any: >-
    Set the Helm value `settings.clusterName`.
decision: origin.declared.addons[].values
sources:
  - ref: "aws/karpenter-provider-aws charts/karpenter/templates/deployment.yaml"
    url: https://github.com/aws/karpenter-provider-aws/blob/main/charts/karpenter/templates/deployment.yaml
    seen: 2026-12-25
  - ref: "aws/karpenter-provider-aws#5366"
    url: https://github.com/aws/karpenter-provider-aws/issues/5366
    seen: 2026-12-25
  - ref: "lablabs/terraform-aws-eks-karpenter#9"
    url: https://github.com/lablabs/terraform-aws-eks-karpenter/issues/9
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.addons:
          - {name: karpenter, installer: helm, version: 1.9.0, values: [settings.aws.clusterName]}
  quiet:
    - preset: eks-standard
      set:
        origin.declared.addons:
          - {name: karpenter, installer: helm, values: [settings.clusterName]}
    - preset: eks-standard
      set:
        origin.declared.addons: [{name: karpenter, installer: helm}]
