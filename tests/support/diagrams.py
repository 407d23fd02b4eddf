"""Designs that cover every kind of part, and the extremes of size, in an architecture diagram."""

from __future__ import annotations

from functools import cache
from typing import Any

from advisor import presets
from advisor.catalog import bundled
from advisor.evaluate import Evaluation, evaluate
from advisor.model import paths
from advisor.model.design import Design
from advisor.report.architecture import Architecture, build_architecture
from advisor.rules import RuleBook
from advisor.whatif import simulate_failure
from tests.support.dates import TODAY

LONG_NAME = "m" * 30 + "-" + "w" * 32
HOSTILE_NAME = '</text><script>alert("x")</script> ]]> &amp; \x00\u202e 集群🙂 ' + "W" * 150


def _list_pools(count: int) -> list[dict[str, Any]]:
    zones = [f"eu-central-1{letter}" for letter in "abc"]
    return [
        {
            "name": f"team-{number}-batch",
            "kind": "managed-node-group",
            "zones": zones[number % 3 :],
            "spot_percent": 50 * (number % 2),
        }
        for number in range(count)
    ]


VARIANTS: dict[str, tuple[str, dict[str, Any]]] = {
    "one-az": ("ha-kops", {"placement.zones": ["eu-central-1a"]}),
    "six-azs": (
        "ha-kops",
        {
            "placement.region": "us-east-1",
            "placement.zones": [f"us-east-1{letter}" for letter in "abcdef"],
        },
    ),
    "thirty-node-groups": (
        "eks-standard",
        {"nodes.pools": _list_pools(30), "workload.applications": []},
    ),
    "two-regions": (
        "ha-kops",
        {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]},
    ),
    "single-nat": ("eks-standard", {"network.nat.mode": "single"}),
    "existing-nat": ("ha-kops", {"network.nat.gateway_id": "nat-0123456789abcdef0"}),
    "regional-nat": (
        "eks-standard",
        {"provisioner.tool": "terraform", "network.nat.mode": "regional"},
    ),
    "external-egress": (
        "eks-standard",
        {"network.nat.mode": "external", "load_balancing.scheme": "internal"},
    ),
    "internal": (
        "ha-kops",
        {
            "control_plane.api_scheme": "internal",
            "control_plane.dns": "private",
            "control_plane.dedicated_apiservers": 2,
            "load_balancing.scheme": "internal",
            "security.bastion": True,
            "storage.efs": True,
        },
    ),
    "existing-vpc": (
        "eks-standard",
        {
            "network.vpc_id": "vpc-0123456789abcdef0",
            "network.subnets": [
                {
                    "zone": f"eu-central-1{letter}",
                    "role": role,
                    "cidr": f"10.0.{16 * row + column}.0/24",
                    "id": f"subnet-0123456789abcde{row}{column}",
                }
                for row, role in enumerate(("private", "node", "cluster"))
                for column, letter in enumerate("abc")
            ],
        },
    ),
    "long-names": (
        "eks-standard",
        {
            "name": LONG_NAME,
            "workload.applications": [{"name": LONG_NAME, "critical": True}],
            "nodes.pools": [
                {"name": LONG_NAME, "kind": "managed-node-group", "zones": ["eu-central-1b"]},
                {"name": "etcd", "kind": "managed-node-group", "instance_types": ["m99z.large"]},
                {"name": "serverless", "kind": "fargate"},
                {"name": "idle", "kind": "karpenter", "min": 0, "desired": 0},
            ],
        },
    ),
    "public-and-private-nodes": (
        "eks-standard",
        {
            "provisioner.tool": "eksctl",
            "nodes.pools": [
                {"name": "workers", "kind": "managed-node-group"},
                {"name": "edge", "kind": "managed-node-group", "public_ip": True},
            ],
        },
    ),
    "no-workers": ("ha-kops", {"nodes.pools": [], "workload.applications": []}),
    "unknown-instances": (
        "ha-kops",
        {"origin.assumed": {"control_plane.instance_type": None, "network.vpc_cidr": None}},
    ),
}
NAMES = (*presets.names(), *VARIANTS)


def load_design(name: str) -> Design:
    if name not in VARIANTS:
        return presets.load(name)
    preset, changes = VARIANTS[name]
    return paths.replace(presets.load(preset), changes)


@cache
def load_rules() -> RuleBook:
    return RuleBook.bundled(bundled())


def evaluate_design(design: Design) -> Evaluation:
    return evaluate(design, bundled(), load_rules(), TODAY)


@cache
def get_evaluation(name: str) -> Evaluation:
    return evaluate_design(load_design(name))


def get_architecture(name: str, *fail: str) -> Architecture:
    evaluation = get_evaluation(name)
    failure = simulate_failure(evaluation, fail) if fail else None
    return build_architecture(evaluation, failure)
