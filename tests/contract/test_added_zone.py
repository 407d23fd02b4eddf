"""A running EKS cluster gains an Availability Zone, while its control plane keeps its subnets."""

import re
from functools import partial
from pathlib import Path

import pytest
import yaml
from pydantic import ValidationError

from advisor import api, decisions
from advisor.actions.export_history.changes import plan_export_update
from advisor.catalog import bundled
from advisor.changes.guards import build_transition
from advisor.changes.update_behavior import UpdateBehavior, classify_field, keep_control_plane_zones
from advisor.decisions.patches.region_changes import build_zone_change_patch
from advisor.errors import ExportError
from advisor.evaluate import evaluate
from advisor.formats import writing
from advisor.formats.coverage import State
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.input_files import DESIGN_FILE
from advisor.model import paths
from advisor.model.documents.document import read_design
from advisor.plan.layout import pool_zones
from advisor.recommend import Recommender
from advisor.whatif.remedies import iter_remedies
from tests.cli import conftest as cli
from tests.support.exported_folders import answer_preset
from tests.support.tables import named_cases

home, run = cli.home, cli.run
A, B, C = (f"eu-central-1{letter}" for letter in "abc")
FIELD, ZONES, WORKERS = "control_plane.subnet_zones", "placement.zones", "nodes.pools[workers]"
FARGATE_KARPENTER = {
    f"{WORKERS}.kind": "karpenter",
    "autoscaling.engine": "karpenter",
    "autoscaling.karpenter.runs_on": "fargate",
}
POD_SUBNETS = {"network.pod_vpc_cidr": "100.64.0.0/16", "network.custom_networking": True}


def build(zones, changes=None, preset="eks-standard"):
    return answer_preset(preset, {ZONES: zones} | (changes or {}))


def in_existing_vpc(zones, roles=("private", "public")):
    subnets = [
        {
            "zone": zone,
            "role": role,
            "cidr": f"10.0.{16 * (3 * i + j)}.0/20",
            "id": f"subnet-{i}{j}0000ab",
        }
        for i, role in enumerate(roles)
        for j, zone in enumerate(zones)
    ]
    return {"network.vpc_id": "vpc-0123abcd", "network.subnets": subnets}


def export_all(target, *designs):
    updates, record = [], None
    for design in designs:
        export = writing.export(target, design, bundled())
        updates.append(plan_export_update(export, record, bundled(), is_first=record is None))
        record = updates[-1].record
    return updates


def list_resources(update, *kinds):
    resources = yaml.load(update.export.text, yaml.CSafeLoader)["Resources"]
    return {name: each["Properties"] for name, each in resources.items() if each["Type"] in kinds}


@pytest.mark.slow(except_first=True)
@named_cases(
    "old, new, changes",
    {
        "a third AZ": ([A, B], [A, B, C], {}),
        "an AZ in the middle": ([A, C], [A, B, C], {}),
        "the AZ of a node group": ([A, B], [A, B], {}),
        "pod subnets": ([A, B], [A, B, C], POD_SUBNETS),
        "IPv6": ([A, B], [A, B, C], {"network.ip_family": "ipv6"}),
        "a Fargate profile": ([A, B], [A, B, C], FARGATE_KARPENTER),
    },
)
def test_stack_keeps_what_cannot_be_updated(old, new, changes):
    own = {f"{WORKERS}.zones": [A, B, C]} if old == new else {}
    wider = build(new, changes | own)
    first, second, third = export_all("cloudformation", build(old, changes), wider, wider)
    kinds = ("AWS::EKS::Cluster", "AWS::EC2::Subnet", "AWS::EKS::FargateProfile")
    before, after = list_resources(first, *kinds), list_resources(second, *kinds)
    assert {name: after[name] for name in before} == before
    assert len(after) > len(before)
    assert second.changes.fixed_fields == ()
    assert second.export.design.control_plane.subnet_zones == tuple(old)
    assert (third.export.text, third.changes.fields) == (second.export.text, ())


@pytest.mark.slow
def test_terraform_keeps_the_subnets_of_the_cluster_and_its_fargate_profiles():
    designs = (build(zones, FARGATE_KARPENTER) for zones in ([A, B], [A, B, C]))
    _, second = export_all("terraform", *designs)
    text = " ".join("".join(get_own_files(second.export).values()).split())
    own = " ".join(f'aws_subnet.private["${{var.aws_region}}{letter}"].id,' for letter in "ab")
    assert text.count(f"subnet_ids = [ {own} ]") == text.count("subnet_ids = ") > 1
    assert second.changes.fixed_fields == ()


@pytest.mark.slow
def test_terraform_keeps_the_ipv6_cidrs():
    designs = (build(zones, {"network.ip_family": "ipv6"}) for zones in ([A, C], [A, B, C]))
    first, second = (
        get_own_files(e.export)["network.tf"] for e in export_all("terraform", *designs)
    )
    assert "8, index(keys(local.private_subnets)" in first
    assert "8, 2 + index(keys(local.public_subnets)" in first
    numbers = " ".join(map("".join, re.findall(r'(\w)" = (\d)\b', second)))
    assert numbers == "a0 c1 b4 a2 c3 b5"


@pytest.mark.slow
@pytest.mark.parametrize("target", ["eksctl", "cloudformation", "terraform", "capa"])
def test_existing_subnets_keep_the_cluster(target):
    designs = (build(zones, in_existing_vpc(zones)) for zones in ([A, B], [A, B, C]))
    _, second = export_all(target, *designs)
    assert (second.changes.fixed_fields, second.changes.replaced_groups) == ((), ())
    if target == "eksctl":
        vpc = yaml.safe_load(second.export.text)["vpc"]
        assert vpc["controlPlaneSubnetIDs"] == [
            f"subnet-{n}0000ab" for n in ("00", "01", "10", "11")
        ]
        assert any(
            f"create nodegroup -f {second.export.file} --include workers-{C}" in step
            for step in second.export.change_steps
        )


@named_cases(
    "tool, old, new, pinned",
    {
        "an AZ is added": ("terraform", build([A, B]), build([A, B, C]), (A, B)),
        "the AZs stay": ("terraform", build([A, B]), build([A, B]), ()),
        "an AZ is swapped": ("terraform", build([A, B]), build([A, C]), ()),
        "an earlier export added it": (
            "terraform",
            build([A, B, C], {FIELD: [A, B]}),
            build([A, B, C]),
            (A, B),
        ),
        "the design names others": (
            "terraform",
            build([A, B]),
            build([A, B, C], {FIELD: [B, C]}),
            (B, C),
        ),
        "eksctl created the VPC": ("eksctl", build([A, B]), build([A, B, C]), ()),
        "a stack created it for eksctl": (
            "eksctl",
            build([A, B], POD_SUBNETS),
            build([A, B, C], POD_SUBNETS),
            (A, B),
        ),
        "the AZs were not read": (
            "terraform",
            paths.replace(build([A, B]), {"origin.assumed": {ZONES: [A, B]}}),
            build([A, B, C]),
            (),
        ),
        "it becomes EKS": ("terraform", build([A, B], preset="ha-kops"), build([A, B, C]), ()),
        "it leaves EKS": ("kops", build([A, B]), build([A, B, C], preset="ha-kops"), ()),
        "self-managed": (
            "kops",
            build([A, B], preset="ha-kops"),
            build([A, B, C], preset="ha-kops"),
            (),
        ),
    },
)
def test_when_the_zones_are_recorded(tool, old, new, pinned):
    assert keep_control_plane_zones(old, new, tool).control_plane.subnet_zones == pinned


@pytest.mark.slow
@pytest.mark.parametrize(("exists", "pinned"), [(True, (A, B)), (False, ())])
def test_answer_records_the_zones_only_of_an_existing_cluster(exists, pinned):
    design = build([A, B], {"provisioner.tool": "terraform", "origin.exists": exists})
    recommender = Recommender(partial(evaluate, catalog=bundled()), bundled())
    after = recommender.apply(design, decisions.ZONE_COUNT, 3)
    assert (after.placement.zones, after.control_plane.subnet_zones) == ((A, B, C), pinned)


PINNED = {ZONES: [A, B, C], FIELD: [A, B]}
AUTO_MODE = {f"{WORKERS}.kind": "auto-mode", "autoscaling.engine": "auto-mode"}
IN_PLACE, ROLLS, NEW_GROUP, _, MANUAL, NEW_CLUSTER = UpdateBehavior


@named_cases(
    "tool, base, edit, behavior, advice",
    {
        "a group for each AZ": ("terraform", {}, PINNED, IN_PLACE, ""),
        "one group for all AZs": (
            "terraform",
            {f"{WORKERS}.group_per_zone": False},
            PINNED,
            NEW_GROUP,
            "",
        ),
        "a group with its own AZs": (
            "terraform",
            {f"{WORKERS}.group_per_zone": False, f"{WORKERS}.zones": [A, B]},
            PINNED,
            IN_PLACE,
            "",
        ),
        "a NodePool": (
            "terraform",
            FARGATE_KARPENTER | {f"{WORKERS}.group_per_zone": False},
            PINNED,
            IN_PLACE,
            "",
        ),
        "Auto Mode": ("terraform", AUTO_MODE, PINNED, MANUAL, "NodeClass"),
        "Auto Mode with our NodeClass": (
            "terraform",
            AUTO_MODE | POD_SUBNETS,
            PINNED,
            IN_PLACE,
            "",
        ),
        "Fargate": ("terraform", {f"{WORKERS}.kind": "fargate"}, PINNED, MANUAL, "Fargate profile"),
        "the control plane follows": ("terraform", {}, {ZONES: [A, B, C]}, NEW_CLUSTER, FIELD),
        "it follows a node group": ("terraform", {}, {f"{WORKERS}.zones": [C]}, NEW_CLUSTER, FIELD),
        "it follows later": ("terraform", PINNED, {FIELD: []}, NEW_CLUSTER, FIELD),
        "the added AZ goes again": ("terraform", PINNED, {ZONES: [A, B]}, NEW_GROUP, ""),
        "compact subnets shrink": (
            "terraform",
            {"network.subnet_layout": "compact", "network.node_subnets": "public"},
            PINNED,
            NEW_CLUSTER,
            "network.subnets",
        ),
        "a VPC of eksctl": ("eksctl", {}, {ZONES: [A, B, C]}, NEW_CLUSTER, "outside eksctl"),
        "endpoints of eksctl": (
            "eksctl",
            in_existing_vpc([A, B])
            | {"network.nat.mode": "none", "control_plane.endpoint.public": False},
            PINNED | in_existing_vpc([A, B, C]),
            MANUAL,
            "S3 endpoint",
        ),
        "eksctl gets other subnets": (
            "eksctl",
            in_existing_vpc([A, B]),
            in_existing_vpc([A, B], ("public", "private")),
            NEW_CLUSTER,
            "keeps the subnets",
        ),
    },
)
def test_what_the_change_takes(tool, base, edit, behavior, advice):
    before = build([A, B], {"provisioner.tool": tool} | base)
    transition = build_transition(
        before, paths.replace(before, edit), bundled(), None, running=True
    )
    assert transition.behavior is behavior
    instructions = " ".join(update.instruction for update in transition.updates)
    assert advice in instructions if advice else not instructions


def test_naming_the_current_zones_changes_nothing():
    before = build([A, B])
    assert classify_field(before, build([A, B], {FIELD: [B, A]}), FIELD) is None


@pytest.mark.parametrize(
    ("changes", "state"),
    [
        ({FIELD: [A, B]}, State.EXPRESSED),
        ({FIELD: [A, B]} | AUTO_MODE, State.APPROXIMATED),
        ({FIELD: [A, B, C]}, State.INFORMS_ONLY),
    ],
)
def test_coverage_names_the_pods_that_stay_behind(changes, state):
    coverage = writing.coverage_of("cloudformation", build([A, B, C], changes), bundled())
    assert [field.state for field in coverage if field.path == FIELD] == [state]


@pytest.mark.slow
def test_the_ipv6_cidr_of_an_added_subnet_is_among_those_that_the_stack_computes():
    designs = (build(zones, {"network.ip_family": "ipv6"}) for zones in ([A, B], [A, B, C]))
    subnets = list_resources(export_all("cloudformation", *designs)[1], "AWS::EC2::Subnet")
    selected = (subnet["Ipv6CidrBlock"]["Fn::Select"] for subnet in subnets.values())
    found = sorted((int(number), cidrs["Fn::Cidr"][1]) for number, cidrs in selected)
    assert found == [(0, 4), (1, 4), (2, 4), (3, 4), (4, 5), (5, 6)]


def test_zone_of_the_control_plane_needs_its_subnet():
    with pytest.raises(ExportError, match=f"{FIELD} names {A}, where"):
        writing.export("cloudformation", build([B, C], {FIELD: [A, B]}), bundled())


def test_one_zone_is_rejected():
    with pytest.raises(ValidationError, match="at least two"):
        build([A, B], {FIELD: [A, A]})


@pytest.mark.parametrize(("zones", "pinned"), [([A, B], None), ([B, C], [])])
def test_removing_a_zone_of_the_control_plane_clears_the_field(zones, pinned):
    design = build([A, B, C], {FIELD: [A, B]})
    assert build_zone_change_patch(design, zones, None).get(FIELD) == pinned


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("pinned", [(A, B), ()])
@pytest.mark.parametrize(
    "target", ["cloudformation", pytest.param("terraform", marks=pytest.mark.slow), "eksctl"]
)
def test_files_show_the_zones(target, pinned, tmp_path):
    vpc = in_existing_vpc([A, B, C]) if target == "eksctl" else {}
    export = writing.export(target, build([A, B, C], {FIELD: pinned} | vpc), bundled())
    (tmp_path / export.file).write_text(export.text)
    assert api.load(tmp_path / export.file).design.control_plane.subnet_zones == pinned


@named_cases(
    "tool, changes, offered",
    {
        "Terraform": ("terraform", {}, [PINNED]),
        "a VPC of eksctl": ("eksctl", {}, []),
        "Auto Mode": ("terraform", AUTO_MODE, []),
    },
)
def test_whatif_offers_a_zone_that_the_cluster_can_take(tool, changes, offered):
    design = build([A, B], {"provisioner.tool": tool, "origin.tool": tool} | changes)
    remedies = iter_remedies(design, bundled())
    assert [remedy.values for remedy in remedies if ZONES in remedy.values] == offered


@pytest.mark.long
@pytest.mark.parametrize("edited", ["saved design", "design of the folder"])
def test_folder_records_the_zones_and_then_stays_the_same(run, edited):
    run("ask", "eks-standard", "--name", "shop", "--answer", f"{ZONES}=[{A},{B}]", "--no-input")
    run("export", "cloudformation", "shop", "-o", "infra/")
    file, source = Path("infra", DESIGN_FILE), "shop"
    if edited == "saved design":
        run("ask", "shop", "--answer", f"{ZONES}=[{A},{B},{C}]", "--no-input")
    else:
        file.write_text(re.sub(rf"( *- ){B}\n", rf"\g<0>\1{C}\n", file.read_text(), count=1))
        source = "infra"
    done = run("export", "cloudformation", source, "-o", "infra/")
    assert (done.code, "new cluster" in done.out + done.err) == (0, False)
    design = read_design(file.read_text(), "design")
    assert (design.placement.zones, design.control_plane.subnet_zones) == ((A, B, C), (A, B))
    written = file.read_text(), Path("infra/shop.yaml").read_text()
    assert run("export", "cloudformation", source, "-o", "infra/").code == 0
    assert (file.read_text(), Path("infra/shop.yaml").read_text()) == written


def test_an_added_az_goes_last_also_if_the_design_names_the_control_planes_azs():
    edited = build([A, B, C], {FIELD: [B, C]})
    kept = keep_control_plane_zones(build([B, C]), edited, "terraform")
    assert (kept.placement.zones, kept.control_plane.subnet_zones) == ((B, C, A), (B, C))


@named_cases(
    "changes, zones, count",
    {
        "Auto Mode cannot use the AZ": (AUTO_MODE, (A, B), 12),
        "our NodeClass can": (AUTO_MODE | POD_SUBNETS, (A, B, C), 9),
        "a node group can": ({}, (A, B, C), 9),
    },
)
def test_only_nodes_that_reach_the_new_zone_need_fewer_spares(changes, zones, count):
    def build_with(zones, nodes):
        sizes = {f"{WORKERS}.{size}": nodes for size in ("min", "desired", "max")}
        return build(zones, changes | sizes)

    kept = keep_control_plane_zones(build_with([A, B], 12), build_with([A, B, C], 9), "terraform")
    (pool,) = kept.nodes.pools
    assert (pool_zones(pool, kept), pool.min, pool.desired, pool.max) == (zones, *[count] * 3)
    grown = keep_control_plane_zones(build_with([A, B], 6), build_with([A, B, C], 9), "terraform")
    assert grown.nodes.pools[0].desired == 9
