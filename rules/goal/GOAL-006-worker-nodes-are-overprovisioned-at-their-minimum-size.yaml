id: GOAL-006
title: Worker nodes are overprovisioned at their minimum size
severity: advice
area: goal
applies_to: [any]
since: 0.1.0
when: >-
  !plan.work_on_fargate
  && double(plan.vcpus_min) > 3.0 * plan.requested_peak_vcpus
  && plan.memory_gib_desired > 3.0 * plan.peak_memory_gib
  && plan.nodes_min > plan.nodes_needed_less_zone
message: >-
  At their minimum size, the node groups provide {counted(plan.vcpus_min, "vCPU")}, but peak load
  needs only {plan.peak_vcpus}. The nodes cost {dollars(bill.nodes_usd)}/month.
why: >-
  Surviving an AZ outage requires twice the peak capacity with two AZs, or 1.5 times with three. CPU
  and memory beyond three times the peak are never used, unless the nodes are needed for the pod
  count. If more than a tenth of the pods lack requests, their demand is unknown.
remedy:
  terraform: >-
    Lower `min_size` of the node groups and rely on autoscaling, or use smaller `instance_types`.
    First check that the resource requests match measured usage.
  any: >-
    Lower the minimum size of the node groups (design: `nodes.pools[].min`) and rely on autoscaling,
    or use smaller instance types. First check that the resource requests match measured usage.
decision: nodes.pools[].min
sources:
  - ref: "AWS static stability paper"
    url: https://aws.amazon.com/builders-library/static-stability-using-availability-zones/
    seen: 2026-08
  - ref: "aws/aws-eks-best-practices, cost optimization of compute"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-compute.html
    seen: 2026-05
examples:
  fires:
    - preset: eks-standard
      set: {workload.cpu_requests_vcpus: 5, workload.memory_requests_gib: 10, workload.pods: 25}
  quiet:
    - {preset: eks-standard}
    - preset: eks-standard  # so many small pods that their number decides
      set:
        workload.cpu_requests_vcpus: 5
        workload.memory_requests_gib: 10
        workload.pods: 300
    - preset: eks-standard
      set: {workload.cpu_requests_vcpus: 5, workload.memory_requests_gib: 60}
