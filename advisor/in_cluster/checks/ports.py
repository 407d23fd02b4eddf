"""Checks that the nodes' security groups admit the API server on the ports that it calls."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.formats.aws.api_server_calls import find_listener
from advisor.formats.objects.fields import as_text, get_mapping, get_mappings
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote
from advisor.in_cluster.software import list_containers
from advisor.in_cluster.webhooks import Webhook, iter_webhooks
from advisor.model.sections.declarations import Installer
from advisor.model.values.position import Position
from advisor.plan.network.api_server_ports import KUBELET, is_port_blocked, list_blocked_ports

_RULE: Final = "NET-100"


class ApiServerCall(NamedTuple):
    """A port on the nodes that the API server calls."""

    target: str
    port: int
    effect: str
    position: Position | None


def check_api_server_ports(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the webhooks and aggregated APIs that the node security groups block."""
    if cluster.declared.node_ports is None:
        return
    calls = (*_list_declared_calls(cluster), *_list_chart_calls(cluster), *_list_webhooks(cluster))
    for call in {call.target: call for call in calls}.values():
        if is_port_blocked(cluster.declared, call.port):
            yield Problem(
                _RULE,
                call.position,
                f"port[{call.port}]",
                f"The node security group blocks port {call.port}, on which the API server calls "
                f"{call.target}. Unless a rule elsewhere admits it, {call.effect}.",
                f"Allow TCP port {call.port} from the cluster's security group to the nodes. With "
                "the eks module, add the rule to `node_security_group_additional_rules`, with "
                "`source_cluster_security_group = true`.",
            )


def _list_declared_calls(cluster: JoinedCluster) -> Iterator[ApiServerCall]:
    """Include the ports that the rule reports, because this check replaces its result."""
    for name, port in list_blocked_ports(cluster.declared):
        if name == KUBELET:
            yield ApiServerCall(name, port, "kubectl logs and exec time out", None)
        else:
            yield ApiServerCall(f"the {name} add-on", port, "its API does not answer", None)


def _list_chart_calls(cluster: JoinedCluster) -> Iterator[ApiServerCall]:
    for name, installation in cluster.installations.items():
        if release := installation.release:
            listener = find_listener(name, Installer.HELM, installation.version, release.values)
            switches = map(release.values.get, listener.switches) if listener else ()
            if listener and not any(switch in (False, "false") for switch in switches):
                yield ApiServerCall(name, listener.port, listener.effect, release.position)


def _list_webhooks(cluster: JoinedCluster) -> Iterator[ApiServerCall]:
    for webhook in iter_webhooks(cluster):
        if port := _find_pod_port(webhook):
            outcome = "fail" if webhook.fails_closed else "wait for a timeout"
            yield ApiServerCall(
                f"the webhook {quote(webhook.name)}",
                port,
                f"the requests that it matches {outcome}",
                webhook.source.locate("webhooks", webhook.index, "clientConfig"),
            )


def _find_pod_port(webhook: Webhook) -> int | None:
    """Return the port of the webhook's pods. EKS calls them directly, not through the Service."""
    wanted = get_mapping(webhook.fields, "clientConfig", "service").get("port") or 443
    ports = get_mappings(webhook.service.spec, "ports") if webhook.service else []
    target = next(
        (port.get("targetPort", wanted) for port in ports if port.get("port") == wanted), None
    )
    named_ports = {
        as_text(port.get("name")): port.get("containerPort")
        for workload in webhook.backends
        for container in list_containers(workload)
        for port in get_mappings(container, "ports")
    }
    number = named_ports.get(target) if isinstance(target, str) else target
    return number if type(number) is int else None
