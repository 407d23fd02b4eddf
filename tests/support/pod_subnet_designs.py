"""EKS designs in a /24 VPC, with each kind of compute and each source of pod subnets."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_export_files
from advisor.formats.writing import Export, export
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.layout import subnets
from advisor.plan.network.pod_subnets import list_pod_subnets, list_vpc_cidrs

TARGETS: Final = ("eksctl", "cloudformation", "terraform")
ZONES: Final = ("eu-central-1a", "eu-central-1b", "eu-central-1c")
POD_CIDRS: Final = ("100.64.0.0/18", "100.64.64.0/18", "100.64.128.0/18")

_SMALL: Final = {"network.vpc_cidr": "10.20.30.0/24", "network.subnet_layout": "compact"}
_PODS: Final = _SMALL | {"network.pod_vpc_cidr": "100.64.0.0/16"}
_CUSTOM: Final = {"network.custom_networking": True}
_SUBNETS: Final = [
    {"zone": zone, "role": "private", "cidr": f"10.20.30.{64 * i}/26", "id": f"subnet-000000a{i}"}
    for i, zone in enumerate(ZONES)
]
_EXISTING: Final = _SMALL | {
    "network.vpc_id": "vpc-00000a1b",
    "network.nat.mode": "external",
    "network.endpoints": [],
    "load_balancing.scheme": "internal",
    "network.subnets": [
        subnet | {"route": {"egress": "external", "target": "tgw-0a", "table_id": f"rtb-0c{i}"}}
        for i, subnet in enumerate(_SUBNETS)
    ],
}
_EXISTING_PODS: Final = _EXISTING | {
    "network.additional_vpc_cidrs": ["100.64.0.0/16"],
    "network.pod_subnets": [
        {"zone": zone, "cidr": POD_CIDRS[i], "id": f"subnet-000000b{i}"}
        for i, zone in enumerate(ZONES)
    ],
}
CASES: Final[dict[str, tuple[str, dict[str, Any]]]] = {
    "compact": ("eks-standard", _SMALL),
    "large-compact": ("eks-standard", {"network.subnet_layout": "compact"}),
    "node-groups": ("eks-standard", _PODS | _CUSTOM),
    "karpenter": ("spot-saver", _PODS | _CUSTOM),
    "auto-mode": ("eks-auto", _PODS),
    "isolated": ("eks-private", _PODS | _CUSTOM),
    "discovery": ("eks-standard", _PODS),
    "existing-vpc": ("eks-standard", _EXISTING),
    "additions": ("eks-standard", _EXISTING | _PODS | _CUSTOM),
    "additions-auto-mode": ("eks-auto", _EXISTING | _PODS),
    "unread-routes": ("spot-saver", _EXISTING | _PODS | _CUSTOM | {"network.subnets": _SUBNETS}),
    "existing-pod-subnets": ("eks-standard", _EXISTING_PODS | _CUSTOM),
    "private-only": ("eks-private", _SMALL | {"network.subnet_layout": "private"}),
}


def build_design(case: str, target: str) -> Design:
    preset, changes = CASES[case]
    tool = {"provisioner.tool": target, "provisioner.version": None}
    return paths.replace(presets.load(preset), {"name": "shop", **tool, **changes})


@cache
def export_case(case: str, target: str) -> Export:
    return export(target, build_design(case, target), bundled())


def list_texts(exported: Export) -> dict[str, str]:
    return {file.name: file.text for file in list_export_files(exported)}


def describe_addresses(design: Design) -> dict[str, Any]:
    """Return the address plan, whether the design lists its subnets or derives them."""
    return {
        "vpc": (design.network.vpc_id, list_vpc_cidrs(design)),
        "subnets": sorted((s.zone, s.role, s.cidr, s.id) for s in subnets(design)),
        "pod subnets": [(s.zone, s.cidr, s.id) for s in list_pod_subnets(design)],
        "custom networking": design.network.custom_networking,
        "Service CIDR": design.network.service_cidr,
        "NAT": design.network.nat.mode,
    }
