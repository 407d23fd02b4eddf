"""Remove the old external-dns with eksctl, which also deletes the stack of its IAM role."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from advisor.formats.aws.steps.external_dns import EXTERNAL_DNS, Deletions, plan_dns_replacement
from advisor.formats.eksctl.planner.addons import ADDON
from advisor.formats.eksctl.planner.pod_roles import ASSOCIATION, delete_association
from advisor.formats.eksctl.planner.state import ClusterState
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Resource, Step

DNS_RESOURCES: Final = (
    Resource(ADDON, EXTERNAL_DNS),
    Resource(ASSOCIATION, f"{EXTERNAL_DNS}/{EXTERNAL_DNS}"),
)
"""What ``remove_old_external_dns`` deletes. In a later step, these would be its successor's."""


def remove_old_external_dns(state: ClusterState, history: History) -> Sequence[Step]:
    """Return the step that removes external-dns, if an earlier export installed it another way."""
    deletions = Deletions(
        state.cluster.call_eksctl("delete addon", "--name", EXTERNAL_DNS),
        delete_association(state.cluster, EXTERNAL_DNS, EXTERNAL_DNS),
    )
    return plan_dns_replacement(state.design, history, deletions)
