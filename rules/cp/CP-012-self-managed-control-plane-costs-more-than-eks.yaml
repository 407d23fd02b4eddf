id: CP-012
title: Self-managed control plane costs more than EKS
severity: advice
area: cp
applies_to: [kops, capa]
since: 0.1.0
when: >-
  bill.control_plane_usd > bill.eks_fee_usd
  && (bill.control_plane_usd > 1.25 * bill.eks_fee_usd || plan.zone_count > 1)
  && !design.origin.given.exists(field, field in ["control_plane.managed", "control_plane.count",
    "etcd.topology", "etcd.members", "provisioner.tool", "goals.needs_control_plane_access"])
message: >-
  The self-managed control plane costs {dollars(bill.control_plane_usd)}/month. EKS would cost
  {dollars(bill.eks_fee_usd)}/month {older_than_known("eks", design.kubernetes.version) ? "after
  an upgrade, because it does not support" : "for"} Kubernetes {design.kubernetes.version}.
why: >-
  A self-managed control plane pays for instances, volumes and a load balancer, while EKS charges
  one fee. In return you control the API server flags, can use any CNI and have only the upstream
  support deadline. In extended support the EKS fee rises sixfold, from $73 to $438/month, which
  reverses the comparison. EKS also needs a second AZ, so a cluster in one AZ is reported only if
  its control plane costs over 25% more than the fee.
remedy: >-
  Move to EKS (design: `control_plane.managed: true`), or record why you need a self-managed control
  plane (design: `notes`).
decision: control_plane.managed
sources:
  - {ref: "Amazon EKS price list", url: "https://aws.amazon.com/eks/pricing/", seen: 2026-08}
  - ref: "Amazon EKS user guide, kubernetes-versions"
    url: https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions.html
    seen: 2026-08
examples:
  fires:
    - {preset: ha-kops}
    - {preset: dev, set: {control_plane.instance_type: m6i.xlarge}}
  quiet:
    - {preset: dev, set: {control_plane.instance_type: t3.medium}}
    - {preset: ha-kops, set: {origin.given: [control_plane.managed]}}
    - preset: dev
      set: {control_plane.instance_type: t3.small, control_plane.api_load_balancer: none}
