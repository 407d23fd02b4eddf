"""The lean production design: the answers that cut the fixed costs of a small cluster.

It keeps what protects data and access, such as backups, private nodes and audit logs.
"""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from advisor.decisions.decision import Value
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.model.vocabulary import Environment, NatMode
from advisor.plan.provisioning import vpc_exists
from advisor.recommend.answers.given import Given
from advisor.recommend.ranking.preferences import get_threshold

_ZONE_GOAL: Final = "goals.survive_zone_loss"
_NAT: Final = "network.nat.mode"
_FLOW_LOGS: Final = "network.flow_logs"
_SWITCHES: Final = (_ZONE_GOAL, _FLOW_LOGS)
_MOST_SHARE: Final = Decimal("0.85")
"""A smaller saving is not worth what the design gives up."""


def list_lean_answers(design: Design, given: Given) -> dict[str, Value]:
    """Return the answers that make ``design`` lean; none if it is large or must stay as it is."""
    is_small = design.workload.cpu_requests_vcpus <= get_threshold("lean_up_to_vcpus")
    is_production = design.goals.environment is Environment.PRODUCTION
    if not (is_small and is_production and design.control_plane.managed):
        return {}
    if design.goals.survive_zone_loss and given.fields & {_ZONE_GOAL, CAPACITY_FIELD}:
        return {}  # the user asked to survive an AZ outage
    answers: dict[str, Value] = {path: False for path in _SWITCHES if paths.get(design, path)}
    if design.goals.compliance:
        answers.pop(_FLOW_LOGS, None)
    if design.network.nat.mode is NatMode.PER_ZONE and not vpc_exists(design):
        answers[_NAT] = NatMode.SINGLE.value
    return {path: value for path, value in answers.items() if path not in given.values}


def is_worth_offering(lean_usd: Decimal, recommended_usd: Decimal) -> bool:
    """Return whether the lean design saves enough."""
    return lean_usd <= recommended_usd * _MOST_SHARE
