"""Checks admission webhooks against the requests that they block and the path to their pods."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import as_text, get_mapping, get_mappings, has_unknown
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import get_pod_spec
from advisor.in_cluster.webhooks import Webhook, iter_webhooks

_HOST_NETWORK_VALUES: Final = {
    "aws-load-balancer-controller": "hostNetwork",
    "cert-manager": "webhook.hostNetwork",
    "ingress-nginx": "controller.hostNetwork",
    "metrics-server": "hostNetwork.enabled",
}
"""The charts whose pods the API server calls, and the value that moves them to the host network."""
_NO_ROUTE: Final = "the EKS control plane has no route to the pods of an overlay network"


def check_admission(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the webhooks that can block the cluster or that the API server cannot reach."""
    is_cut_off = cluster.is_eks and cluster.has_overlay_network
    for webhook in iter_webhooks(cluster):
        yield from _check_scope(webhook)
        yield from _check_service_port(webhook)
        if (
            is_cut_off
            and webhook.backends
            and all(e.is_exact and not get_pod_spec(e).get("hostNetwork") for e in webhook.backends)
        ):
            yield report(
                "K8S-071",
                webhook.source,
                ("webhooks", webhook.index, "clientConfig"),
                f"calls {webhook.backends[0].label}, but {_NO_ROUTE}.",
                "Set `hostNetwork: true` on the pods, with a port that is free on the nodes.",
            )
    if not is_cut_off:
        return
    for name, key in _HOST_NETWORK_VALUES.items():
        release = cluster.inventory.find_release(name)
        if (
            release
            and release.has_all_values
            and not release.values.get(key)
            and release.values.get("controller.admissionWebhooks.enabled") is not False
        ):
            message = f"The API server calls the pods of the {release.label}, but {_NO_ROUTE}."
            remedy = f"Set the Helm value `{key}: true`, with a port that is free on the nodes."
            yield Problem("K8S-071", release.position, f"HelmRelease[{name}]", message, remedy)


def _check_scope(webhook: Webhook) -> Iterator[Problem]:
    if (
        not webhook.fails_closed
        or not webhook.matches_pods
        or has_unknown(webhook.fields.get("rules"))
    ):
        return
    remedy = (
        "Exclude kube-system and the webhook's own namespace with a `namespaceSelector`, limit "
        "`rules` to the resources that it needs, and run at least two replicas."
    )
    if webhook.matches_everything:
        risk = "for all resources in all namespaces, including nodes, leases and its own pods"
    elif not webhook.is_narrowed and get_mapping(webhook.fields, "clientConfig", "service"):
        risk = (
            "for the pods of all namespaces, so its own pods cannot be recreated while it is down"
        )
    elif webhook.replicas == 1:
        risk, remedy = (
            "for pods, and has only one replica",
            "Run at least two replicas, with a PDB.",
        )
    else:
        return
    fault = f"has the webhook {quote(webhook.name)}, which fails closed {risk}."
    yield report("CP-015", webhook.source, ("webhooks", webhook.index), fault, remedy)


def _check_service_port(webhook: Webhook) -> Iterator[Problem]:
    port = get_mapping(webhook.fields, "clientConfig", "service").get("port") or 443
    ports = get_mappings(webhook.service.spec, "ports") if webhook.service else []
    if (
        webhook.service
        and ports
        and not has_unknown([port, ports])
        and all(as_text(each.get("port")) != as_text(port) for each in ports)
    ):
        yield report(
            "K8S-072",
            webhook.source,
            ("webhooks", webhook.index, "clientConfig"),
            f"calls port {as_text(port)} of {webhook.service.label}, which has no such port.",
            f"Set `clientConfig.service.port` to {as_text(ports[0].get('port'))}.",
            is_proven=webhook.fails_closed,
        )
