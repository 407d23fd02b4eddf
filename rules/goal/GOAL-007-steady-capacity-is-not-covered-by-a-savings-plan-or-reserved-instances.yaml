id: GOAL-007
title: Steady capacity is not covered by a Savings Plan or Reserved Instances
severity: advice
area: goal
applies_to: [any]
since: 0.1.0
when: >-
  design.goals.environment == "production"
  && 2 * plan.nodes_min >= plan.nodes_desired
  && bill.commitment_saves_usd > 0.1 * bill.monthly_usd
message: >-
  No instances are covered by a Savings Plan or Reserved Instances. A one-year commitment would save
  up to {dollars(bill.commitment_saves_usd)} of the
  {dollars(bill.monthly_usd)}/month total.
why: >-
  The nodes up to the minimum count run all year, and cost about 50% more On-Demand than under a
  commitment. Commit only to capacity that you are sure to keep, because you pay for the full term
  whether you use it or not. This rule reports savings above 10% of the total cost.
remedy: >-
  Buy a Savings Plan for the minimum node count, once that count has been stable for a few weeks
  (design: `nodes.pools[].purchase`). The command `k8s-advisor fix` commits to half of the nodes
  instead.
decision: nodes.pools[].purchase
fix:
  nodes.pools[].purchase: {on-demand: 50, savings-plan-1y: 50}
fix_where:
  nodes.pools: each.min > 0 && each.kind != "fargate"
sources:
  - ref: "aws/aws-eks-best-practices, cost optimization of compute"
    url: https://docs.aws.amazon.com/eks/latest/best-practices/cost-opt-compute.html
    seen: 2026-12-23
examples:
  fires:
    - {preset: ha-kops, set: {"nodes.pools[0].purchase": on-demand}}
  quiet:
    - {preset: ha-kops}
    - {preset: dev}
