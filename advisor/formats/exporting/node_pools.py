"""Record the NodePools and node classes of an export, and delete those that it has dropped."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Final

from advisor.formats.exporting.change_plan import parse_file
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.library import BASICS, Library
from advisor.formats.steps.step import Once, Resource, Step
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import PoolKind

NODE_POOL: Final = "NodePool"
KARPENTER_NODE_CLASS: Final = "EC2NodeClass"
_LIBRARY: Final = Library("advisor.formats.exporting", "node_pools.sh")
_FILES: Final = ("-karpenter.yaml", "-nodepools.yaml")
_CRDS: Final = {
    NODE_POOL: "nodepools.karpenter.sh",
    KARPENTER_NODE_CLASS: "ec2nodeclasses.karpenter.k8s.aws",
    "NodeClass": "nodeclasses.eks.amazonaws.com",
}
"""In the order of deletion. A node class is deleted only once it has no nodes."""


def track_node_pools(files: Mapping[str, str], history: History) -> None:
    """Record the NodePools and node classes in ``files``."""
    for name in files:
        if not name.endswith(_FILES):
            continue
        for document in parse_file(files, name):
            if document.get("kind") in _CRDS:
                history.track(document["kind"], document["metadata"]["name"])


def track_designed_node_pools(design: Design, history: History) -> None:
    """Like ``track_node_pools``, for the user's own files, which do not hold the manifests."""
    for pool in design.nodes.pools:
        is_karpenter = pool.kind is PoolKind.KARPENTER and uses_karpenter(design)
        if is_karpenter or pool.kind is PoolKind.AUTO_MODE:
            history.track(NODE_POOL, pool.name)
        if is_karpenter:
            history.track(KARPENTER_NODE_CLASS, pool.name)


def wait_for_node_pools(history: History) -> Iterator[Step]:
    """A NodePool launches nodes only for evicted pods, so only its status can be checked."""
    subjects = [f"nodepool/{name}" for name in history.list_current(NODE_POOL)]
    retired = [sorted(history.list_retired(kind)) for kind in (NODE_POOL, NODE_GROUP)]
    if subjects and any(retired):
        wait = ("wait", "--for=condition=Ready", "--timeout=5m", *subjects)
        yield Step(
            "Wait for the NodePools",
            [call_function(BASICS, "run_kubectl", *wait)],
            "kubectl wait --for=condition=Ready",
            once=Once("NodePools", retired, lasts_whole_run=True),
        )


def delete_retired_node_pools(history: History) -> Iterator[Step]:
    """Yield a step for each NodePool and node class that only earlier exports had."""
    for kind, crd in _CRDS.items():
        for name in history.list_retired(kind):
            subject = f"{kind.lower()}/{name}"
            yield Step(
                f"Delete the old {kind} {name}",
                [call_function(BASICS, "run_kubectl", "delete", subject, "--ignore-not-found")],
                "kubectl delete",
                check=call_function(_LIBRARY, "has_custom_object", crd, subject),
                deletes=Resource(kind, name),
            )
