id: NODE-092
title: Launch template has a setting that managed node groups do not allow
severity: error
blocks_startup: true
area: node
applies_to: [eks]
aliases: [CFN-023]
since: 0.1.0
when: >-
  design.origin.declared.node_groups.exists(g, size(g.reserved_in_launch_template) > 0)
message: >-
  The launch template of {named("managed node group", design.origin.declared.node_groups.filter(g,
  size(g.reserved_in_launch_template) > 0).map(p, p.name))} sets
  {design.origin.declared.node_groups.filter(g, size(g.reserved_in_launch_template) >
  0)[0].reserved_in_launch_template}, which EKS rejects.
why: >-
  EKS controls the IAM role, subnets, capacity type and lifecycle of managed nodes, and accepts
  instance types from only one place. It rejects a launch template that also sets them.
remedy:
  cloudformation: >-
    Remove the property from `LaunchTemplateData`. Use `NodeRole`, `Subnets`, `CapacityType` and
    `InstanceTypes` of the node group instead.
  terraform: >-
    Remove the argument from the `aws_launch_template`. Use `node_role_arn`, `subnet_ids`,
    `capacity_type` and `instance_types` of the node group instead.
  capa: >-
    Remove `awsLaunchTemplate.iamInstanceProfile`, and use `roleName` instead.
  any: >-
    Remove the setting from the launch template.
decision: origin.declared.node_groups[].reserved_in_launch_template
sources:
  - ref: "Amazon EKS user guide, launch-templates"
    url: https://docs.aws.amazon.com/eks/latest/userguide/launch-templates.html
    seen: 2024-12
  - ref: "terraform-aws-modules/terraform-aws-eks#1386"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/issues/1386
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.node_groups:
          - {name: web, reserved_in_launch_template: [an instance profile]}
  quiet:
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web}]
