"""The way of a running cluster to a newer Kubernetes: what to change, when, and by which tool.

``plan_upgrade`` is a function of the design, the documents of its file, the facts of the catalog
and a day. The steps' files are made by ``advisor.actions.upgrade``.
"""

from __future__ import annotations

from advisor.upgrade.deadlines import Deadline, deadlines
from advisor.upgrade.evidence import Sight
from advisor.upgrade.ladder import Rung
from advisor.upgrade.manifests import OldApi, old_apis
from advisor.upgrade.planning import Effort, Met, Standing, Step, UpgradePlan, plan_upgrade

__all__ = [
    "Deadline",
    "Effort",
    "Met",
    "OldApi",
    "Rung",
    "Sight",
    "Standing",
    "Step",
    "UpgradePlan",
    "deadlines",
    "old_apis",
    "plan_upgrade",
]
