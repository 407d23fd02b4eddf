"""Finds the ports that the API server calls on the nodes, and that their security groups block."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.model.sections.declarations import Declarations

KUBELET: Final = "the kubelet"
_KUBELET_PORT: Final = 10250


class BlockedPort(NamedTuple):
    """A port on which the API server cannot reach the kubelet or an EKS add-on."""

    name: str
    """``KUBELET``, or the name of the add-on."""
    port: int


def is_port_blocked(declared: Declarations, port: int) -> bool:
    """Return whether the nodes' security groups are known not to admit ``port``."""
    admitted = declared.node_ports
    return admitted is not None and not any(ports.first <= port <= ports.last for ports in admitted)


def list_blocked_ports(declared: Declarations) -> list[BlockedPort]:
    """Return the blocked ports that are known without Kubernetes objects, the kubelet's first."""
    called = [(KUBELET, _KUBELET_PORT)]
    called += [(addon.name, addon.api_server_port) for addon in declared.addons]
    return [
        BlockedPort(name, port) for name, port in called if port and is_port_blocked(declared, port)
    ]
