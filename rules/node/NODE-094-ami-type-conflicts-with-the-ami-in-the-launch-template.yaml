id: NODE-094
title: AMI type conflicts with the AMI in the launch template
severity: error
blocks_startup: true
area: node
applies_to: [eks]
since: 0.1.0
when: >-
  design.origin.declared.node_groups.exists(g, has(g.ami_type) && has(g.custom_ami) && (g.ami_type
  == "CUSTOM") != g.custom_ami)
message: >-
  The AMI type of {named("node group", design.origin.declared.node_groups.filter(g, has(g.ami_type)
  && has(g.custom_ami) && (g.ami_type == "CUSTOM") != g.custom_ami).map(p, p.name))} is
  {design.origin.declared.node_groups.filter(g, has(g.ami_type) && has(g.custom_ami) && (g.ami_type
  == "CUSTOM") != g.custom_ami)[0].ami_type}, but {design.origin.declared.node_groups.filter(g,
  has(g.ami_type) && has(g.custom_ami) && (g.ami_type == "CUSTOM") != g.custom_ami)[0].custom_ami ?
  "the launch template sets an AMI" : "no launch template sets an AMI"}. EKS rejects this
  combination.
why: >-
  EKS requires the AMI type CUSTOM, or none, if the launch template has an AMI ID. It requires an
  AMI ID for the type CUSTOM.
remedy:
  cloudformation: >-
    Remove `AmiType` if the launch template sets `ImageId`. Otherwise use an EKS type such as
    `AL2023_x86_64_STANDARD`.
  terraform: >-
    Remove `ami_type` if the launch template sets `image_id`. Otherwise use an EKS type such as
    `"AL2023_x86_64_STANDARD"`.
  capa: >-
    Set `awsLaunchTemplate.ami.id`, or use an EKS type such as `amiType: AL2023_x86_64_STANDARD`.
  any: >-
    Set either an AMI type or an AMI ID.
decision: origin.declared.node_groups[].ami_type
sources:
  - ref: "Amazon EKS user guide, launch-templates"
    url: https://docs.aws.amazon.com/eks/latest/userguide/launch-templates.html
    seen: 2024-12
  - ref: "pulumi/pulumi-eks#1463"
    url: https://github.com/pulumi/pulumi-eks/issues/1463
    seen: 2026-12-25
  - ref: "rancher/eks-operator#161"
    url: https://github.com/rancher/eks-operator/issues/161
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.node_groups:
          - {name: web, ami_type: AL2023_x86_64_STANDARD, custom_ami: true}
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web, ami_type: CUSTOM, custom_ami: false}]
  quiet:
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web, ami_type: CUSTOM, custom_ami: true}]
