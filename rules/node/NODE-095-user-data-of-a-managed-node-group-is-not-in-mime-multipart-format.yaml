id: NODE-095
title: User data of a managed node group is not in MIME multipart format
severity: error
blocks_startup: true
area: node
applies_to: [eks]
since: 0.1.0
when: >-
  design.origin.declared.node_groups.exists(g, g.managed && has(g.custom_ami) && !g.custom_ami &&
  has(g.user_data) && g.user_data == "script")
message: >-
  The launch template of {named("node group", design.origin.declared.node_groups.filter(g, g.managed
  && has(g.custom_ami) && !g.custom_ami && has(g.user_data) && g.user_data == "script").map(p,
  p.name))} has a plain script as user data, but EKS requires MIME multipart format.
why: >-
  EKS merges the user data with its own bootstrap settings unless the launch template sets an AMI.
  It rejects a plain script with "User data was not in the MIME multipart format".
remedy:
  cloudformation: >-
    Wrap the script in `UserData` in a MIME multipart document, as a part of type
    `text/x-shellscript`. For Bottlerocket, use TOML.
  terraform: >-
    Build `user_data` with the `cloudinit_config` data source and `gzip = false`. In the EKS module,
    set `enable_bootstrap_user_data` only together with `ami_id`.
  any: >-
    Wrap the script in a MIME multipart document.
decision: origin.declared.node_groups[].user_data
sources:
  - ref: "Amazon EKS user guide, launch-templates"
    url: https://docs.aws.amazon.com/eks/latest/userguide/launch-templates.html
    seen: 2024-12
  - ref: "terraform-aws-modules/terraform-aws-eks#1875"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/issues/1875
    seen: 2026-12-25
  - ref: "terraform-aws-modules/terraform-aws-eks#2059"
    url: https://github.com/terraform-aws-modules/terraform-aws-eks/issues/2059
    seen: 2026-12-25
examples:
  fires:
    - preset: eks-standard
      set:
        origin.declared.node_groups: [{name: web, custom_ami: false, user_data: script}]
  quiet:
    - preset: eks-standard
      set:
        origin.declared.node_groups:
          - {name: web, custom_ami: false, user_data: mime}
          - {name: own, custom_ami: true, user_data: script}
