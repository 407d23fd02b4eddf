"""Move the API off gossip DNS and a Classic Load Balancer, for ``fix`` and for ``upgrade``.

Sources: kops 1.37, docs/gossip.md and permalinks/acm_nlb.md.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from advisor.catalog.kops_settings import get_gossip_migration_release
from advisor.formats.exporting.shell import format_command
from advisor.formats.kops.planner.commands import KOPS, KopsCluster
from advisor.formats.kops.specs import find_cluster_spec
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.calls import Word, call_function
from advisor.formats.steps.step import Consent, Prose, Step
from advisor.versions import parse_major_minor

_FIRST_WITH_EXPORT_KUBECONFIG: Final = (1, 22)
_NEW_ADDRESS: Final = Prose(
    "The NLB has another DNS name, and clients cannot reach the API for a few minutes while it "
    "starts. Afterwards, export the kubeconfig again on every other client.",
    Consent.PERSON,
)
_API_DOWNTIME: Final = Prose(
    "If the API's certificate lacks the name of the NLB, kops must replace the control plane nodes "
    "without a drain. The API is down meanwhile.",
    Consent.PERSON,
)
_WORKERS_FIRST: Final = Prose(
    "Review that preview. The workers must stop using gossip before the control plane does, so "
    "kops replaces the outdated nodes now, and all nodes again for the new manifests:",
    Consent.REVIEW,
)


class ApiMigration(NamedTuple):
    """What an edit changes in how nodes and clients find the API."""

    leaves_gossip: bool = False
    leaves_classic: bool = False

    def prepare(self, cluster: KopsCluster, groups: Word) -> Iterator[Step]:
        """Yield the steps that precede storing the manifests. ``groups`` is that of ``roll``.

        Workers leave gossip only behind an NLB (1.36: UsesLoadBalancerForKopsController in
        pkg/apis/kops/cluster.go). One that outlasts the control plane's gossip loses the API.
        """
        if not self.leaves_gossip:
            return
        needed = get_gossip_migration_release()
        release = parse_major_minor(needed)
        check = call_function(KOPS, "require_kops_release", needed)
        yield Step(f"Require kops {needed}, which alone can leave gossip", [check], "kops version")
        if self.leaves_classic:
            edit = cluster.call("edit cluster", "--set", "spec.api.loadBalancer.class=Network")
            yield Step("Select an NLB, and keep gossip for now", [edit], "kops edit cluster")
        preview = cluster.preview()
        yield replace(preview, parts=[*preview.parts, _WORKERS_FIRST])
        if self.leaves_classic:
            yield from _move_to_nlb(cluster, release)
        yield replace(cluster.apply(release, groups), title="Move the workers off gossip")
        yield Step(
            "Check that no worker still needs gossip",
            [cluster.call_function("require_current_nodes")],
            "kops rolling-update cluster",
        )

    def switch_load_balancer(
        self, cluster: KopsCluster, release: tuple[int, int]
    ) -> Iterator[Step]:
        """Yield the steps between the preview of the stored manifests and the rolling update."""
        if self.leaves_classic and not self.leaves_gossip:
            yield from _move_to_nlb(cluster, release)


def find_api_migration(
    name: str, before: Sequence[Mapping[str, Any]], after: Sequence[Mapping[str, Any]]
) -> ApiMigration:
    """Compare the manifests of the cluster ``name`` before and after an edit."""
    old, new = find_cluster_spec(before), find_cluster_spec(after)
    classes = _get_load_balancer_class(old), _get_load_balancer_class(new)
    return ApiMigration(
        leaves_gossip=name.endswith(".k8s.local") and _has_dns(old) and not _has_dns(new),
        leaves_classic=classes == ("Classic", "Network"),
    )


def _has_dns(spec: Any) -> bool:
    return bool(get_nested(spec, "topology", "dns", "type") != "None")


def _get_load_balancer_class(spec: Any) -> str:
    balancer = get_nested(spec, "api", "loadBalancer")
    if balancer is None:
        return ""
    return str(get_nested(balancer, "class") or "Classic")


def _move_to_nlb(cluster: KopsCluster, release: tuple[int, int]) -> Iterator[Step]:
    """Yield the steps after which the API answers through the NLB.

    From 1.27, kops verifies the internal name in the certificate, and so needs no new one
    (TLSServerName in pkg/kubeconfig/create_kubecfg.go).
    """
    log_in = cluster.log_in()
    if release < _FIRST_WITH_EXPORT_KUBECONFIG:
        log_in = cluster.call("export kubecfg --admin")
    update = cluster.call("update cluster", "--yes")
    yield Step(
        "Move the API to an NLB", [_NEW_ADDRESS, update, log_in], "kops update cluster --yes"
    )
    # Unlike "control-plane", every release accepts this name of the role.
    options = ("--instance-group-roles", "master", "--cloudonly", "--yes")
    yield Step(
        "Wait for the NLB, and replace the control plane if its certificate is rejected",
        [
            _API_DOWNTIME,
            cluster.call("rolling-update cluster", *options),
            *cluster.validate().calls,
        ],
        format_command("kops", "rolling-update", "cluster", *options),
        check=cluster.call_function("accepts_api_certificate"),
    )
