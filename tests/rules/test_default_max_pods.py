"""Other people's nodes have the default maxPods, and not the one that our exports write."""

from __future__ import annotations

from typing import Any

import pytest

from advisor import presets
from advisor.formats.aws.declarations.recorder import describe_values
from advisor.model import paths
from advisor.rules import Severity
from tests.rules.rule_file import findings, single_rule_book, whole_book

PASSES, OPEN, WARNS = "passes", "not evaluated", Severity.WARNING
_POOL = "nodes.pools[0]"
_SELF_MANAGED = {f"{_POOL}.kind": "self-managed"}
_MANAGED = {f"{_POOL}.kind": "managed-node-group"}
_LARGE = {f"{_POOL}.instance_types": ["m6i.4xlarge"]}
_CUSTOM = {"network.custom_networking": True}
_TRUNK = {"network.custom_networking": False, "network.security_groups_for_pods": True}


def _with_values(values: dict[str, Any] | None) -> dict[str, Any]:
    described = {} if values is None else describe_values(values)
    return {"origin.declared.addons": [{"name": "karpenter", "installer": "helm", **described}]}


def _reserve(count: object) -> dict[str, Any]:
    return _with_values({"settings": {"reservedENIs": count}})


def _unread(*names: str) -> dict[str, Any]:
    return {**_MANAGED, "origin.declared.unread": [f"node_groups[{name}" for name in names]}


_CASES = {
    "Karpenter reserves no ENI": ({}, WARNS),
    "Karpenter reserves one": (_reserve("1"), PASSES),
    "the count is a number": (_reserve(1), PASSES),
    "the count is zero": (_reserve("0"), WARNS),
    "one is too few with a trunk": (_reserve(1) | _TRUNK | _CUSTOM, WARNS),
    "the count is unknown": (_reserve("${var.enis}"), OPEN),
    "a variable can set it": (_with_values({"controller": {"env": [{"name": "A"}]}}), OPEN),
    **{
        f"{key} is unknown": (_with_values({key: "${var.section}"}), OPEN)
        for key in ("settings", "controller", "controller.envFrom")
    },
    "the values are unknown": (_with_values(None), OPEN),
    "Karpenter is installed elsewhere": ({"origin.declared.addons": []}, OPEN),
    "maxPods fits": ({f"{_POOL}.max_pods": 20}, PASSES),
    "maxPods is too high": ({f"{_POOL}.max_pods": 21}, Severity.ERROR),
    "every ENI serves pods": ({"network.custom_networking": False}, PASSES),
    "prefix delegation": ({"network.prefix_delegation": True, **_LARGE}, PASSES),
    "IPv6": ({"network.ip_family": "ipv6", **_LARGE}, PASSES),
    "Cilium": ({"network.cni": "cilium-eni"}, PASSES),
    "Windows": ({f"{_POOL}.os": "windows"}, PASSES),
    "trunk ENI": (_TRUNK, WARNS),
    "no trunk on the T family": (_TRUNK | {f"{_POOL}.instance_types": ["t3.large"]}, PASSES),
    "self-managed": (_SELF_MANAGED | _reserve(1), WARNS),
    "managed": (_MANAGED, PASSES),
    "custom AMI": (_MANAGED | {f"{_POOL}.custom_image": "ami-0123456789abcdef0"}, WARNS),
    "our own design": ({"origin.tool": None}, PASSES),
    "self-managed control plane": (_SELF_MANAGED | {"control_plane.managed": False}, PASSES),
    "controller.env is unknown": (_with_values({"controller": {"env": "${var.env}"}}), OPEN),
    "another chart reserves one": (
        {
            "origin.declared.addons": [
                {"name": "other", "installer": "helm", "values": [], "reserved_enis": 1}
            ]
        },
        OPEN,
    ),
    "unread user data": (_unread("web].user_data"), OPEN),
    "unread user data in one AZ": (_unread("web-a].user_data"), OPEN),
    "unread user data of another group": (_unread("db].user_data"), PASSES),
    "unread user data of a group with a longer name": (
        _unread("web-2].user_data") | {"nodes.pools[1].max_pods": 20},
        PASSES,
    ),
    "another unread value": (_unread("web].ami_type"), PASSES),
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", _CASES)
def test_net_010_checks_the_max_pods_that_the_files_give(name: str) -> None:
    changes, expected = _CASES[name]
    group = {"kind": "managed-node-group", "instance_types": ["m6i.large"]}
    design = paths.replace(
        presets.load("eks-standard"),
        {
            "nodes.pools": [
                {**group, "name": "web", "kind": "karpenter"},
                {**group, "name": "web-2"},
            ],
            "workload.applications": [],
            "network.custom_networking": True,
            "network.prefix_delegation": False,
            "origin.tool": "terraform",
            **_with_values({"settings": {"clusterName": "shop"}}),
        },
    )
    book = single_rule_book(whole_book().rule("NET-010"))
    found = findings(book, paths.replace(design, changes))
    results = [finding.severity for finding in found.fired] + [PASSES] * len(found.passed)
    assert results + [OPEN] * len(found.not_evaluated) == [expected]
    assert {each.missing for each in found.not_evaluated} <= {"nodes.pools[web].max_pods"}
