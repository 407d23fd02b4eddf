"""Report the pods that the scheduling simulation leaves Pending as a finding.

``evaluate`` knows only the bounds. Here the simulation adds to the fact that the bounds provide, so
waivers, baselines, severity settings and CI reports treat both alike.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.actions.context import Context
from advisor.evaluate import Evaluation, get_rule_facts
from advisor.plan.placement.pending_reasons import explain_pending
from advisor.plan.placement.simulation import Verdict

_FACT: Final = "unplaceable_workloads"
_MAX_LISTED: Final = 10


def add_pending_pods(evaluation: Evaluation, verdict: Verdict, context: Context) -> Evaluation:
    """Return ``evaluation`` with a finding for the Pending pods that no rule has named yet."""
    if not verdict.pending or verdict.avoidable:
        return evaluation
    design = context.apply_environment(evaluation.design)
    facts = get_rule_facts(replace(evaluation, design=design))
    listed = facts.plan.get(_FACT, [])
    named = [*listed, *facts.plan.get("overconstrained_workloads", ())]
    added = [
        f"{each.name} ({each.pending:,} of {each.pods.replicas:,} pods, because "
        f"{explain_pending(each.pods, each.cause, verdict.templates)})"
        for each in verdict.pending
        if not any(text.startswith(f"{each.name} (") for text in named)
    ]
    simulated = {_FACT: [*listed, *added][:_MAX_LISTED]}
    facts = replace(facts, plan={**facts.plan, **simulated})
    return replace(
        evaluation,
        plan=evaluation.plan._replace(facts={**evaluation.plan.facts, **simulated}),
        findings=context.rules.evaluate(facts, design.provisioner.tool),
    )
