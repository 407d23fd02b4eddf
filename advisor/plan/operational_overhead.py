"""Lists the components that a team must operate, as a measure of operational overhead.

A need counts even if no component meets it: without an autoscaler, the team scales manually. Work
that every cluster requires (applications, access, choosing versions) is not counted.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import (
    GitOps,
    IngressController,
    LoadBalancerController,
    Logging,
    MeshKind,
    Metrics,
    NodeAutoscaler,
    PolicyEngine,
    PoolKind,
    Serverless,
)
from advisor.plan.layout import etcd_zones, has_external_etcd
from advisor.plan.provisioning import get_bastion_kind
from advisor.text import pluralize

Parts = Iterator[tuple[str, str]]
"""Pairs of a component name and a description of the work."""

_AWS_MANAGED_POOL_KINDS = (PoolKind.AUTO_MODE, PoolKind.FARGATE)
_PROXIES = {
    IngressController.INGRESS_NGINX: "ingress-nginx",
    IngressController.GATEWAY_API_CILIUM: "Cilium's gateway",
    IngressController.GATEWAY_API_ENVOY: "Envoy Gateway",
    IngressController.TRAEFIK: "Traefik",
    IngressController.ISTIO: "Istio's gateway",
    IngressController.SKIPPER: "Skipper",
}
"""Ingress controllers that run proxy pods in the cluster."""

_LOG_STORES = {Logging.LOKI: "Loki", Logging.OPENSEARCH: "OpenSearch"}
_LABELS = {
    "control-plane machines": "control plane nodes",
    "etcd machines": "etcd instances",
    "node images and drains": "node AMI updates",
    "nodes by hand": "manual node scaling",  # stable value
    "delivery": "GitOps controller",
    "serverless layer": "serverless platform",
    "bastion": "bastion host",
}
"""Display labels that differ from the component name, which is a stable JSON value."""


class SelfManagedComponent(NamedTuple):
    """A component that the team operates, and a description of the work involved."""

    name: str
    sentence: str

    @property
    def label(self) -> str:
        """The name to show to users."""
        return _LABELS.get(self.name, self.name)


def list_self_managed_components(design: Design) -> tuple[SelfManagedComponent, ...]:
    """Return every component that the team operates, starting with the control plane."""
    return tuple(SelfManagedComponent(*each) for part in PARTS for each in part(design))


def _is_field_known(design: Design, path: str) -> bool:
    """Whether the value at ``path`` is a fact or a choice rather than an import's placeholder."""
    return not is_assumed(design.origin.assumed, path)


def _list_load_balancer_components(design: Design) -> Parts:
    installed = design.load_balancing.controller == LoadBalancerController.AWS_LBC
    if installed and _is_field_known(design, "load_balancing.controller"):
        yield (
            "load balancer controller",
            (
                "You install and upgrade the AWS Load Balancer Controller and manage its IAM "
                "permissions. Without it, Services get no load balancers."
            ),
        )


def _list_ingress_components(design: Design) -> Parts:
    proxy = _PROXIES.get(design.load_balancing.ingress)
    if proxy and _is_field_known(design, "load_balancing.ingress"):
        yield (
            "ingress proxies",
            f"You upgrade {proxy}, which handles every incoming request.",
        )


def _list_mesh_components(design: Design) -> Parts:
    if design.mesh.kind not in (MeshKind.NONE, MeshKind.VPC_LATTICE):
        yield (
            "service mesh",
            "You upgrade the proxies and manage the certificates between all pods.",
        )


def _list_logging_components(design: Design) -> Parts:
    if store := _LOG_STORES.get(design.observability.logging):
        yield (
            "log store",
            f"You manage disk space for {store} and keep it available during incidents.",
        )


def _list_metrics_components(design: Design) -> Parts:
    installed = design.observability.metrics == Metrics.PROMETHEUS
    if installed and _is_field_known(design, "observability.metrics"):
        yield (
            "metrics store",
            "You manage memory and disk for Prometheus and monitor Prometheus itself.",
        )


def _list_policy_components(design: Design) -> Parts:
    if design.security.policy_engine in (PolicyEngine.KYVERNO, PolicyEngine.GATEKEEPER):
        yield (
            "policy engine",
            "You keep the admission webhook available, because every change passes through it.",
        )


def _list_platform_components(design: Design) -> Parts:
    if design.platform.gitops in (GitOps.ARGO_CD, GitOps.FLUX):
        yield "delivery", "You operate the GitOps controller, which has cluster-wide permissions."
    if design.platform.serverless != Serverless.NONE:
        yield "serverless layer", "You operate the Knative controller, activator and gateway."


def _list_bastion_components(design: Design) -> Parts:
    if get_bastion_kind(design):
        yield "bastion", "You patch and monitor an internet-facing instance."


def _list_control_plane_components(design: Design) -> Parts:
    plane = design.control_plane
    if plane.managed:
        return
    instances = f"{plane.count} {pluralize('instance', plane.count)}"
    rolls = design.upgrades.rolls_per_year
    yield (
        "control-plane machines",
        (
            f"You size and patch {instances}, with {rolls} rolling "
            f"{pluralize('update', rolls)} per year."
        ),
    )
    yield (
        "API server",
        "You manage flags, certificates and the upgrade order, and you are on call for outages.",
    )
    members = len(etcd_zones(design))
    yield (
        "etcd",
        (
            f"You manage quorum, disks, backups and restores for {members} "
            f"{pluralize('member', members)}."
        ),
    )
    if has_external_etcd(design):
        yield (
            "etcd machines",
            f"You patch and replace {members} {pluralize('instance', members)}, one at a time.",
        )


def _list_node_components(design: Design) -> Parts:
    if all(pool.kind in _AWS_MANAGED_POOL_KINDS for pool in design.nodes.pools):
        return
    yield "node images and drains", "You drain nodes and roll out new AMIs about once per month."
    if not _is_field_known(design, "autoscaling.engine"):
        yield (
            "node scaling",
            "You run an autoscaler or scale manually. The import does not show which.",
        )
        return
    match design.autoscaling.engine:
        case NodeAutoscaler.CLUSTER_AUTOSCALER:
            yield "node autoscaler", "You upgrade Cluster Autoscaler with every Kubernetes version."
        case NodeAutoscaler.KARPENTER:
            yield (
                "node autoscaler",
                "You manage Karpenter's NodePools, IAM permissions and upgrades.",
            )
        case NodeAutoscaler.NONE:
            yield (
                "nodes by hand",  # stable value
                "You monitor capacity and add nodes, because there is no autoscaler.",
            )
        case NodeAutoscaler.AUTO_MODE:
            pass


PARTS: Final = (
    _list_control_plane_components,
    _list_node_components,
    _list_load_balancer_components,
    _list_ingress_components,
    _list_mesh_components,
    _list_logging_components,
    _list_metrics_components,
    _list_policy_components,
    _list_platform_components,
    _list_bastion_components,
)
"""Independent component finders in display order, each of which reads few design fields."""
