"""The place of the Nodes screen among the questions, and the node group that it shows."""

from __future__ import annotations

from typing import Final

from advisor.catalog import bundled
from advisor.decisions.route import POOLS
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.sizing.group_roles import list_workers_first
from advisor.tui.questions.question import QuestionKind, WizardQuestion

INSTANCE_TYPES: Final = "pool-types"
"""The question that the Nodes screen answers."""


def resolve_question_key(key: str | None) -> str | None:
    """Return the key under which the wizard shows a question."""
    return POOLS if key and key.partition("@")[0] == INSTANCE_TYPES else key


def get_selected_node_group(design: Design, name: str | None) -> NodePool | None:
    """Return the named node group, else the main workers, or None if there are no groups."""
    named = next((pool for pool in design.nodes.pools if pool.name == name), None)
    return named or next(iter(list_workers_first(design, bundled())), None)


def build_node_group_selector(design: Design, shown: NodePool | None) -> WizardQuestion:
    """Build the question without its rows, which ``nodes.question`` adds when it is shown."""
    return WizardQuestion(
        key=POOLS,
        kind=QuestionKind.POOLS,
        title="Node groups",
        why=(
            "The bars split one node by requests, not by usage. The reserve is what the kernel, "
            "the kubelet and the eviction threshold take. The cost per pod is the monthly "
            "On-Demand price of an instance, divided by the pods that fill it. The change is that "
            "of the whole estimate, with spare nodes, Spot, commitments and fees."
        ),
        pool=shown.name if shown else None,
        answer=", ".join(pool.name for pool in list_workers_first(design, bundled())) or "none",
    )
