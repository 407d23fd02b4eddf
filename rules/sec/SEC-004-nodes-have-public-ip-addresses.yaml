id: SEC-004
title: Nodes have public IP addresses
severity: warning
area: sec
applies_to: [any]
aliases: [EKSCTL-400]
since: 0.1.0
when: >-
  design.nodes.pools.exists(p, p.public_ip && p.kind != "fargate")
  && !plan.nodes_known_private
message: >-
  {named("Node group", design.nodes.pools.filter(p, p.public_ip).map(p, p.name))}
  {plural(design.nodes.pools.filter(p, p.public_ip).map(p, p.name), "assigns", "assign")} public IP
  addresses, so only security groups protect the nodes from the internet.
why: >-
  One wrong security group rule can expose the kubelet, NodePorts or SSH to the internet. Each
  public IPv4 address also costs $3.65/month.
remedy:
  terraform: >-
    List private subnets with NAT or VPC endpoints in the node group's `subnet_ids`, and do not set
    `associate_public_ip_address`. Use Session Manager instead of SSH.
  eksctl: >-
    Set `privateNetworking: true` on the node groups, which requires replacing them. In an existing
    VPC, first list private subnets that have egress in `vpc.subnets.private`. Use Session Manager
    instead of SSH.
  any: >-
    Move the nodes to private subnets with NAT or VPC endpoints (design: `network.node_subnets:
    private`, `nodes.pools[].public_ip: false`). Use Session Manager instead of SSH.
decision: nodes.pools[].public_ip
fix:
  nodes.pools[].public_ip: '{= design.network.cni == "kubenet"}'
  network.node_subnets: >-
    {= design.network.cni == "kubenet" ? design.network.node_subnets : "private"}
  network.nat.mode: >-
    {= design.network.nat.mode != "none" || design.network.cni == "kubenet"
    ? design.network.nat.mode
    : design.goals.environment == "production" || design.goals.survive_zone_loss
    || design.provisioner.tool in ["kops", "capa"] ? "per-zone" : "single"}
  network.endpoints: >-
    {= design.network.cni == "kubenet" || "s3" in design.network.endpoints
    ? design.network.endpoints : design.network.endpoints + ["s3"]}
fix_where:
  nodes.pools: each.public_ip
sources:
  - ref: "checkov CKV_AWS_88"
    url: https://www.checkov.io/5.Policy%20Index/cloudformation.html
    seen: 2026-11-22
  - ref: "aws/aws-eks-best-practices, host security"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/protecting-the-infrastructure.html
    seen: 2026-11-22
examples:
  fires:
    - {preset: 2018-eks}
    - preset: eks-standard
      set:
        goals.environment: development
        goals.survive_zone_loss: false
        network.node_subnets: public
        network.nat.mode: none
        network.endpoints: []
        nodes.pools[0].public_ip: true
    - preset: ha-kops
      set: {"nodes.pools[0].public_ip": true, origin.nonuniform: [network.node_subnets]}
  quiet:
    - {preset: eks-standard}
    - {preset: 2018-kops}
    - {preset: ha-kops, set: {"nodes.pools[0].public_ip": true}}  # NET-032 says it
