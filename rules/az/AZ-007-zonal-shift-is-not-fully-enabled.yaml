id: AZ-007
title: Zonal shift is not fully enabled
severity: advice
area: az
applies_to: [eks]
since: 0.1.0
when: >-
  design.goals.environment == "production"
  && size(distinct(design.placement.zones)) >= 2
  && (!design.control_plane.zonal_shift
      || (design.autoscaling.engine == "karpenter" && !design.autoscaling.karpenter.zonal_shift))
message: >-
  Zonal shift is {design.control_plane.zonal_shift ? "enabled on the cluster but not in Karpenter,
  so new nodes" : "disabled, so traffic and new nodes"} can still go to an impaired Availability
  Zone.
why: >-
  Zonal shift is free. For up to 72 hours, it removes an impaired AZ from the load balancers and
  cordons the nodes in that AZ. It does not evict pods, so the other AZs need spare capacity.
  Karpenter honors a zonal shift only when configured to.
remedy:
  eksctl: >-
    Set `zonalShiftConfig.enabled: true`. If you use Karpenter, also set `ENABLE_ZONAL_SHIFT=true`.
    Keep enough spare capacity to lose one AZ.
  cloudformation: >-
    Set `ZonalShiftConfig.Enabled: true` on the cluster. If you use Karpenter, also set
    `ENABLE_ZONAL_SHIFT=true`. Keep enough spare capacity to lose one AZ.
  terraform: >-
    Set `zonal_shift_config { enabled = true }` on the `aws_eks_cluster`. If you use Karpenter, also
    set `ENABLE_ZONAL_SHIFT=true`. Keep enough spare capacity to lose one AZ.
  eks-module: >-
    Set `zonal_shift_config = { enabled = true }` on the module (20.27 or later). If you use
    Karpenter, also set `ENABLE_ZONAL_SHIFT=true`. Keep enough spare capacity to lose one AZ.
  any: >-
    Enable zonal shift (design: `control_plane.zonal_shift: true`). If you use Karpenter, also set
    `ENABLE_ZONAL_SHIFT=true`. Keep enough spare capacity to lose one AZ.
fix:
  control_plane.zonal_shift: true
  autoscaling.karpenter.zonal_shift: true
sources:
  - ref: "Amazon EKS user guide, clusters/zone-shift"
    url: https://docs.aws.amazon.com/eks/latest/userguide/zone-shift.html
    seen: 2024-12
  - ref: "Karpenter documentation, settings"
    url: https://karpenter.sh/docs/reference/settings/
    seen: 2026-08
examples:
  fires:
    - {preset: eks-standard, set: {control_plane.zonal_shift: false}}
    - {preset: spot-saver, set: {autoscaling.karpenter.zonal_shift: false}}
  quiet:
    - {preset: eks-standard}
    - {preset: spot-saver}
