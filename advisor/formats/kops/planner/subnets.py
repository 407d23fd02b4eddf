"""The step that creates new subnets ahead of the update."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.exporting.history import History
from advisor.formats.kops.planner.commands import KOPS
from advisor.formats.kops.planner.state import ClusterState
from advisor.formats.kops.specs import find_cluster_spec
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.step import Consent, Prose, Step

_REVIEW: Final = Prose(
    "Review that preview of the subnets, NAT gateways and routes. Creating them replaces no node, "
    "and the other changes get their own preview:",
    Consent.REVIEW,
)


def add_new_subnets(state: ClusterState, history: History) -> Iterator[Step]:
    """Yield the step for the subnets that an earlier export may have lacked.

    kops cannot preview an existing NLB with a subnet that has no ID yet (1.37: CheckChanges in
    awstasks/network_load_balancer.go).
    """
    subnets = list_nested_mappings(find_cluster_spec(state.documents), "subnets")
    managed = [str(subnet.get("name")) for subnet in subnets if not subnet.get("id")]
    added = [name for name in managed if history.track("subnet", name)]
    if not added:
        return
    preview = state.cluster.call("update cluster", "--phase", "network")
    yield Step(
        "Add any new subnets, without which kops cannot preview the other changes",
        [preview, _REVIEW, preview.extend("--yes", "--create-kube-config=false")],
        "kops update cluster --phase network",
        check=call_function(KOPS, "can_preview_subnets", *added),
    )
