"""Match the clusters of two versions of a repository, across renamed files and addresses."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from typing import Final, NamedTuple

from advisor.actions.loading.cluster import Cluster, UnreadableCluster
from advisor.model.imported.assumed_fields import is_assumed

_Outcome = Cluster | UnreadableCluster


class ClusterPair(NamedTuple):
    """Two versions of a cluster. One is None if the cluster was added or deleted."""

    before: _Outcome | None
    after: _Outcome | None

    @property
    def clusters(self) -> list[Cluster]:
        """The versions that could be read."""
        return [side for side in self if isinstance(side, Cluster)]


def pair_clusters(earlier: Sequence[_Outcome], current: Sequence[_Outcome]) -> list[ClusterPair]:
    """Return the current clusters in order, then the deleted ones."""
    if len(earlier) == len(current) == 1 and not (
        _get_place(earlier[0]) and _get_place(current[0])
    ):
        return [ClusterPair(earlier[0], current[0])]
    partners: dict[int, int] = {}
    for identify in _IDENTITIES:
        old = [None if i in partners.values() else identify(o) for i, o in enumerate(earlier)]
        new = [None if i in partners else identify(outcome) for i, outcome in enumerate(current)]
        for position, identity in enumerate(new):
            if identity is not None and old.count(identity) == new.count(identity) == 1:
                partners[position] = old.index(identity)
    return [
        *(
            ClusterPair(earlier[partners[i]] if i in partners else None, o)
            for i, o in enumerate(current)
        ),
        *(ClusterPair(o, None) for i, o in enumerate(earlier) if i not in partners.values()),
    ]


def _get_place(outcome: _Outcome) -> str:
    deployment = outcome.input.deployment
    return deployment.name if deployment and deployment.name != "." else ""


def _get_name(outcome: _Outcome) -> str | None:
    if not isinstance(outcome, Cluster) or is_assumed(outcome.design.origin.assumed, "name"):
        return None
    return outcome.name


def _get_root(outcome: _Outcome) -> str:
    return _get_place(outcome).removesuffix(outcome.input.environment).removesuffix("@")


_IDENTITIES: Final[Sequence[Callable[[_Outcome], Hashable]]] = (
    lambda outcome: (_get_place(outcome), outcome.input.cluster),
    lambda outcome: (name := _get_name(outcome)) and (_get_place(outcome), name),
    # A root module has gained its first environment, or the file of one was renamed.
    lambda outcome: (name := _get_name(outcome)) and (_get_root(outcome), name),
    lambda outcome: (name := _get_name(outcome)) and (outcome.input.format, name),
)
"""What identifies a cluster, from the most to the least certain."""
