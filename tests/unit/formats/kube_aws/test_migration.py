"""The way off kube-aws: what replaces what, and designs that maintained tools take."""

from __future__ import annotations

from functools import cache

import pytest

from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.evaluate import evaluate
from advisor.formats.import_result import ImportResult
from advisor.formats.importer import import_file
from advisor.formats.kube_aws.migration import TARGETS, build_migration_plan, build_successor_design
from advisor.model.paths import list_changed_fields
from advisor.model.vocabulary import Tool
from advisor.report.import_report import import_report_data
from advisor.rules import RuleBook
from tests.support.dates import TODAY
from tests.support.findings import render_import_details
from tests.unit.formats.kube_aws.test_import import CLUSTER
from tests.unit.formats.kube_aws.test_import_parts import HA, MINIMAL

CATALOG = bundled()


def imported(text: str) -> ImportResult:
    return import_file(text.encode(), "cluster.yaml", catalog=CATALOG)


@cache
def book() -> RuleBook:
    return RuleBook.bundled(CATALOG)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("tool", TARGETS)
@pytest.mark.parametrize("text", [CLUSTER, HA, MINIMAL + "worker: {nodePools: [{name: web}]}\n"])
def test_the_successor_is_taken_by_its_tool(text: str, tool: Tool) -> None:
    # kops asks for a zone that it may write names into; which one, the file does not say.
    design = build_successor_design(imported(text).design, tool, CATALOG)
    refused = [
        each.rule
        for each in evaluate(design, CATALOG, book(), TODAY).findings.refused
        if any(refusal.tool in (tool, "aws") for refusal in each.refused_by)
    ]
    assert refused == []
    assert design.provisioner.tool is tool
    assert {each.name for each in design.nodes.pools} == {
        each.name for each in imported(text).design.nodes.pools
    }


MIXED = (
    CLUSTER.replace(
        "controller:",
        "  - {name: out, availabilityZone: eu-west-1a, instanceCIDR: 10.1.2.0/24}\ncontroller:",
    )
    .replace("    - name: jobs\n", "    - name: jobs\n      subnets: [{name: out}]\n")
    .replace("    - name: web\n", "    - name: web\n      subnets: [{name: a}, {name: b}]\n")
)


@pytest.mark.slow
@pytest.mark.parametrize("tool", TARGETS)
def test_pools_on_both_sides_go_inside(tool: Tool) -> None:
    old = imported(MIXED).design
    assert {each.public_ip for each in old.nodes.pools} == {True, False}
    new = build_successor_design(old, tool, CATALOG)
    assert new.network.node_subnets == "private"
    assert new.network.nat.mode == "per-zone"
    findings = evaluate(new, CATALOG, book(), TODAY).findings
    assert "NET-031" not in {each.rule for each in findings.fired}
    assert not any(each.public_ip for each in new.nodes.pools)


def test_an_even_control_plane_becomes_an_odd_quorum_as_large_as_etcd_was() -> None:
    old = imported(CLUSTER).design
    assert (old.control_plane.count, old.etcd.members) == (2, 3)
    new = build_successor_design(old, Tool.KOPS, CATALOG)
    assert (new.control_plane.count, new.etcd.members) == (3, 3)
    assert (old.network.cni, new.network.cni) == ("canal", "calico")
    changed = {path: (one, other) for path, one, other in list_changed_fields(old, new)}
    assert changed["control_plane.count"] == (2, 3)
    assert changed["nodes.pools[web].runtime"] == ("docker", "containerd")
    assert "name" not in changed


def test_members_are_spread_over_all_zones_of_the_cluster() -> None:
    old = imported(HA).design
    assert len(old.control_plane.zones) == 2
    new = build_successor_design(old, Tool.KOPS, CATALOG)
    assert new.control_plane.zones == new.etcd.zones == ()
    assert "AZ-005" not in {
        each.rule for each in evaluate(new, CATALOG, book(), TODAY).findings.fired
    }


def test_eks_runs_the_control_plane_and_etcd() -> None:
    new = build_successor_design(imported(HA).design, Tool.EKSCTL, CATALOG)
    assert new.control_plane.managed
    assert (new.etcd.topology, new.network.cni) == ("managed", "amazonvpc")


def test_no_other_tool_is_proposed() -> None:
    with pytest.raises(AdvisorError, match="Cannot migrate from kube-aws to kubeadm"):
        build_successor_design(imported(HA).design, Tool.KUBEADM, CATALOG)


def test_each_part_of_the_file_has_what_replaces_it_with_its_line() -> None:
    parts = {each.part: each for each in build_migration_plan(imported(HA)).replacements}
    lines = HA.splitlines()
    for part, key in (
        ("etcd", "etcd:"),
        ("controllers", "controller:"),
        ("node pools", "nodePools:"),
        ("spot fleets", "spotFleet:"),
        ("kube2iam, kiam", "kube2IamSupport:"),
        ("node drainer", "nodeDrainer:"),
        ("rescheduler", "rescheduler:"),
        ("cluster autoscaler", "clusterAutoscaler:"),
        ("API endpoints", "apiEndpoints:"),
    ):
        mark = parts[part].mark
        assert mark is not None
        first = next(i for i, line in enumerate(lines, 1) if key in line)
        assert first <= mark.line <= first + 4, part
    assert "3 control plane nodes" in parts["controllers"].kops
    plain = {each.part for each in build_migration_plan(imported(MINIMAL)).replacements}
    assert {"etcd", "controllers", "pod network"} <= plain
    assert not plain & {"spot fleets", "rescheduler", "kube2iam, kiam"}


def test_the_proposal_is_a_section_of_the_report() -> None:
    found = imported(HA)
    text = render_import_details(found)
    assert text.count("Migration proposal") == 1
    assert text.index("Migration steps") < text.index("What cannot be migrated")
    data = import_report_data(found)["migration"]
    assert [each["part"] for each in data["replacements"]][:2] == ["controllers", "etcd"]
    assert data["replacements"][0]["line"] == HA.splitlines().index("controller:") + 1
    assert any("Velero" in step for step in data["steps"])
    assert data["lost"]
