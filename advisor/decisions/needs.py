"""Questions about what the cluster must provide, whose answers set up the design to provide it."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.dependent_changes import (
    Patch,
    build_private_api_patch,
    patch_all_node_groups,
)
from advisor.decisions.network import build_no_nat_patch, build_private_subnets_patch
from advisor.decisions.platform_switch import build_switch_to_self_managed_patch
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.infrastructure import NodePool
from advisor.model.shapes import LARGEST_POD, build_largest_pod_shape
from advisor.model.vocabulary import Clients, IpFamily, ServiceDns, SubnetRole

_MOST: Final = 100_000
"""The largest request that a design accepts for one pod, in vCPUs or GiB."""


def _build_private_api_and_nodes_patch(design: Design) -> Patch:
    patch: Patch = {"control_plane.endpoint.public": False}
    if not is_eks(design):
        patch["control_plane.api_scheme"] = "internal"
    patch |= build_private_api_patch(design)
    listed = design.network.subnets
    if listed and all(subnet.id and subnet.role == SubnetRole.PUBLIC for subnet in listed):
        return patch  # the nodes have no private subnet to move to, which GOAL-009 reports
    return patch | build_private_subnets_patch(design) | {"network.node_subnets": "private"}


def _build_private_patch(design: Design) -> Patch:
    patch = _build_private_api_and_nodes_patch(design)
    if design.workload.clients != Clients.INTERNAL:
        patch["workload.clients"] = None
    return patch | {"load_balancing.scheme": "internal"}


def _build_isolated_patch(design: Design) -> Patch:
    patch = _build_private_patch(design)
    patch |= build_no_nat_patch(paths.replace(design, patch)) | {"network.nat.mode": "none"}
    if design.load_balancing.dns == ServiceDns.EXTERNAL_DNS:
        # ExternalDNS would need a Route 53 VPC endpoint, which none of the tools create.
        patch["load_balancing.dns"] = "manual"
    return patch


def _build_control_plane_access_patch(design: Design) -> Patch:
    if not is_eks(design):
        return {}
    return {"control_plane.managed": False, **build_switch_to_self_managed_patch(design)}


def _build_no_spot_patch(design: Design) -> Patch:
    on_demand = patch_all_node_groups(design, lambda _: {"spot_percent": 0, "on_demand_base": 0})
    return {"control_plane.spot": False, **on_demand}


def _build_largest_pod_patch(design: Design, vcpus: float | None, gib: float | None) -> Patch:
    """Put the pod among the workload's pods, where sizing and the scenarios look for it."""
    shapes = [shape for shape in design.workload.shapes if shape.name != LARGEST_POD]
    if vcpus or gib:
        shapes.append(build_largest_pod_shape(vcpus or 0, gib or 0))
    return {"workload.shapes": shapes}


def _set_largest_pod_cpu(design: Design, vcpus: Value, _: NodePool | None) -> Patch:
    return _build_largest_pod_patch(design, _read_amount(vcpus), design.goals.largest_pod_gib)


def _set_largest_pod_memory(design: Design, gib: Value, _: NodePool | None) -> Patch:
    return _build_largest_pod_patch(design, design.goals.largest_pod_vcpus, _read_amount(gib))


def _read_amount(value: Value) -> float | None:
    """Return a valid amount, or None: the design reports any other value as invalid."""
    return value if isinstance(value, int | float) and 0 < value <= _MOST else None


_LARGEST_POD_WHY: Final = (
    "One node must hold the largest pod, so it sets the smallest instance type. Leave it empty if "
    "the pods are of similar size, or if you loaded manifests."
)

DECISIONS: Final = (
    Decision(
        id="cluster-exists",
        path="origin.exists",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        compared=False,
        applies=lambda design: not is_imported(design),
        title="Cluster exists",
        why=(
            "A design file cannot know that it was deployed. Once the cluster exists, no "
            "recommendation changes its irreversible settings, tool, node platform or instance "
            "types. Node counts still follow the workload."
        ),
        input=Input.SWITCH,
        source="k8s-advisor recommendation",
        options=(
            Option(False, "Not created yet", "Everything that you did not answer can change."),
            Option(True, "Created", "What would replace the cluster or its nodes stays."),
        ),
    ),
    Decision(
        id="network-access",
        path="goals.network_access",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        title="Network access",
        why=(
            "How far the cluster must be separated from the internet. No recommendation gives "
            "this up, whatever it would save."
        ),
        input=Input.CHOICE,
        source="EKS user guide clusters/private-clusters",
        options=(
            Option("public", "Public", "The API and the ingress may face the internet."),
            Option(
                "private-api",
                "Private API",
                "Applications may face the internet.",
                detail="The API is internal, so kubectl and CI pipelines need a VPN or a similar "
                "path.",
                also=_build_private_api_and_nodes_patch,
            ),
            Option(
                "private",
                "Private",
                "The API and the ingress are internal, so you need a VPN or a similar path.",
                also=_build_private_patch,
            ),
            Option(
                "isolated",
                "Isolated",
                "Private, and without internet egress.",
                detail="Nodes use VPC endpoints and mirrored container images.",
                also=_build_isolated_patch,
                # IPv6 subnets get an egress-only internet gateway.
                applies=lambda design: design.network.ip_family == IpFamily.IPV4,
            ),
        ),
    ),
    Decision(
        id="control-plane-access",
        path="goals.needs_control_plane_access",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        compared=False,
        title="API server flags or access to etcd",
        why=(
            "EKS does not let you set arbitrary API server flags, enable alpha features or connect "
            "to etcd. This is the usual reason to run the control plane yourself."
        ),
        input=Input.SWITCH,
        source="EKS best practices reliability/controlplane",
        options=(
            Option(False, "Not needed", "AWS can run the control plane."),
            Option(
                True,
                "Needed",
                "You run the API servers and etcd.",
                also=_build_control_plane_access_patch,
            ),
        ),
    ),
    Decision(
        id="spot",
        path="goals.allow_spot",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        title="Spot Instances",
        why=(
            "Spot Instances cost less, but EC2 can reclaim them at two minutes' notice. Even if "
            "they are allowed, production gets them only to meet a budget."
        ),
        input=Input.SWITCH,
        source="EKS best practices cost/cost_opt_compute",
        options=(
            Option(True, "Allowed", "Stateless pods may run on Spot Instances."),
            Option(False, "Never", "Every node is On-Demand.", also=_build_no_spot_patch),
        ),
    ),
    Decision(
        id="graviton",
        path="goals.allow_graviton",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        title="Graviton instances",
        why=(
            "Graviton instances cost less than x86 instances of the same size. They need container "
            "images that are built for arm64."
        ),
        input=Input.SWITCH,
        source="AWS price list",
        options=(
            Option(False, "Not allowed", "Container images need amd64."),
            Option(True, "Allowed", "Pods that select no architecture may run on arm64."),
        ),
    ),
    Decision(
        id="largest-pod-cpu",
        path="goals.largest_pod_vcpus",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        title="CPU request of the largest pod",
        why=_LARGEST_POD_WHY,
        input=Input.NUMBER,
        minimum=0,
        maximum=_MOST,
        unit="vCPUs",
        optional=True,
        also=_set_largest_pod_cpu,
        source="k8s-advisor recommendation",
    ),
    Decision(
        id="largest-pod-memory",
        path="goals.largest_pod_gib",
        step=Step.WHAT_FOR,
        in_dialogue=False,
        title="Memory request of the largest pod",
        why=_LARGEST_POD_WHY,
        input=Input.NUMBER,
        minimum=0,
        maximum=_MOST,
        unit="GiB",
        optional=True,
        also=_set_largest_pod_memory,
        source="k8s-advisor recommendation",
    ),
)
