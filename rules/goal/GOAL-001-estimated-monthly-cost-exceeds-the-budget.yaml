id: GOAL-001
title: Estimated monthly cost exceeds the budget
severity: warning
area: goal
applies_to: [any]
since: 0.1.0
# With an unpriced line complete_usd is unknown, so the rule can fire but cannot pass.
when: >-
  has(design.goals.monthly_budget_usd)
  && (bill.priced_usd > design.goals.monthly_budget_usd
      || bill.complete_usd > design.goals.monthly_budget_usd)
message: >-
  The estimated cost is {has(bill.complete_usd) ? "about" : "at least"}
  {dollars(bill.priced_usd)}/month{bill.without_commitment_usd == bill.priced_usd ? "" : " (" +
  dollars(bill.without_commitment_usd) + " without Savings Plans or Reserved Instances)"}, but the
  budget is {dollars(design.goals.monthly_budget_usd)}/month. {has(bill.complete_usd) ? "Worker
  nodes are " + string(int(100.0 * bill.nodes_usd / bill.priced_usd + 0.5)) + "% of the cost" :
  "Some items have no price"}.
why: >-
  The estimate uses the monthly traffic of the workload profile. If an item has no price, the real
  cost is higher than the estimate.
remedy:
  any: >-
    Run `k8s-advisor explore` for the savings that apply to this cluster, or raise the budget.
    `k8s-advisor cost` shows the largest items.
decision: goals.monthly_budget_usd
sources:
  - ref: "AWS price list, by region, with the date of this snapshot"
    url: https://aws.amazon.com/ec2/pricing/on-demand/
    seen: 2026-11-22
examples:
  fires:
    - {preset: eks-standard, set: {goals.monthly_budget_usd: 500}}
    - preset: eks-standard
      set: {goals.monthly_budget_usd: 100, "nodes.pools[0].instance_types": [m99z.large]}
  quiet:
    - {preset: eks-standard, set: {goals.monthly_budget_usd: 100000}}
    - {preset: eks-standard}
