"""Another AZ, more masters or more NAT gateways give a file to merge, or a step and no edit."""

import difflib
import re
from dataclasses import replace

import pytest
import yaml

from advisor.actions.editing.manual_changes import WAITS, ManualChangeError, describe_confirmations
from advisor.actions.editing.updated_design import update_design
from advisor.actions.editing.verified_edit import VerifiedEdit
from advisor.formats.cloudformation.sibling_copies import copy_resource
from advisor.formats.editing.concurrent_edits import list_changed_values
from advisor.formats.editing.group_copies import Identity, relabel, remove_keys
from advisor.model import paths
from advisor.model.documents.baseline import record_baseline
from advisor.report.changes.write_back import describe_unwritten_changes, list_own_rejections
from tests.support import growing_clusters as clusters
from tests.support.growing_clusters import (
    A,
    B,
    C,
    build_group,
    build_kops,
    list_zonal_groups,
    plan_answers,
    plan_design,
    read_files,
)
from tests.support.tables import named_cases

ZONES, MASTERS, NAT = {"zone_count": 3}, {"control_plane_count": 3}, {"nat": "per-zone"}
AZS = '["eu-west-1a", "eu-west-1b"]'
PRIVATE = '["10.0.1.0/24", "10.0.2.0/24"]'
NO_CIDRS = re.sub(", cidr: [^}]+", "", clusters.KOPS_TWO_ZONES)
IN_OTHER_VPC = NO_CIDRS.replace("  api:", "  networkID: vpc-0123abcd\n  api:")
NO_ZONES = re.sub("availabilityZones.*", "", clusters.EKSCTL_TWO_ZONES)
LOOKUP = 'data "aws_availability_zones" "all" {}\ndata "aws_region" "own" {}\n'
NAMES = "data.aws_availability_zones.all.names"
PIN = "control_plane_subnet_ids = slice(module.vpc.private_subnets, 0, 2)"


def list_lines(write_back, sign):
    old, new = (
        files.text.splitlines() for files in (write_back.edit.before, write_back.edit.after)
    )
    return [" ".join(line[2:].split()) for line in difflib.ndiff(old, new) if line[0] == sign]


def index_documents(write_back):
    return {
        each["metadata"]["name"]: each for each in yaml.safe_load_all(write_back.edit.after.text)
    }


def test_new_masters_and_etcd_members_are_copies():
    written = plan_answers(clusters.KOPS_ONE_MASTER, **MASTERS)
    found = index_documents(written)
    for zone in (B, C):
        assert found[f"master-{zone}"]["spec"] == found[f"master-{A}"]["spec"] | {"subnets": [zone]}
    for etcd in found["shop.example.org"]["spec"]["etcdClusters"]:
        assert etcd["etcdMembers"] == [
            {"name": zone[-1], "instanceGroup": f"master-{zone}", "encryptedVolume": True}
            for zone in (A, B, C)
        ]
    assert (list_lines(written, "-"), written.unwritten) == ([], ())


def test_a_kops_copy_names_what_belongs_to_one_zone():
    own = f"  nodeLabels: {{kops.k8s.io/instancegroup: nodes-{A}}}\n"
    own += f"  hooks: [{{name: {A}.service}}]\n"
    group = build_group(f"nodes-{A}", "a", 2, own).replace(
        "metadata:", "metadata:\n  generation: 4"
    )
    address = "cidr: 172.20.10.0/24, egress: eipalloc-0123abcd"
    written = plan_answers(
        build_kops("a", build_group(f"master-{A}", "a"), group, private=address), zone_count=2
    )
    found = index_documents(written)
    assert found[f"nodes-{B}"]["metadata"].keys() == {"name", "labels"}
    assert found[f"nodes-{B}"]["spec"] == found[f"nodes-{A}"]["spec"] | {
        "subnets": [B],
        "nodeLabels": {"kops.k8s.io/instancegroup": f"nodes-{B}"},
    }
    subnet = {"name": B, "zone": B, "type": "Private", "cidr": "172.20.11.0/24"}
    assert subnet in found["shop.example.org"]["spec"]["subnets"]
    of_subnet, of_group = written.edit.copies
    assert "leaves out egress" in of_subnet
    assert "its own spec.nodeLabels.kops.k8s.io/instancegroup. Review spec.hooks," in of_group
    # The label makes the copy a node group of its own, which must leave no size pending.
    assert (list_lines(written, "-"), written.unwritten) == ([], ())
    assert list_changed_values(written.edit.after.design, update_design(written).design) == []


def test_a_copy_quotes_placeholders_as_its_sibling_does():
    own = ["rootVolumeSize: ${SIZE}", 'image: {{ default "x" .image }}', 'maxPrice: "${PRICE}"']
    master = build_group(f"master-{A}", "a", more="".join(f"  {line}\n" for line in own))
    written = plan_answers(build_kops("abc", master, build_group("web", "abc", 3)), **MASTERS)
    assert [list_lines(written, "+").count(line) for line in own] == [2, 2, 2]


def test_a_copy_goes_to_the_file_of_its_sibling():
    master, *workers = list_zonal_groups("abc")
    cluster = clusters.KOPS_ONE_MASTER.partition("---")[0]
    written = plan_answers(cluster, master, "".join(workers), **MASTERS)
    assert written.edit.texts.keys() == {"cluster.yaml", "1.yaml"}


def test_an_eksctl_copy_leaves_out_what_belongs_to_one_group():
    written = plan_answers(clusters.EKSCTL_ZONAL, **ZONES)
    assert yaml.safe_load(written.edit.after.text)["nodeGroups"][2] == {
        "name": "web-1c",
        "instanceType": "m6i.large",
        "desiredCapacity": 2,
        "availabilityZones": [C],
        "tags": {"zone": C, "team": "shop"},
        "preBootstrapCommands": ["echo ready"],
    }
    assert "tags.zone. It leaves out placement.groupName and iam.inst" in written.edit.copies[0]


def test_a_fixed_eksctl_group_gets_no_limits():
    added = list_lines(plan_answers(clusters.EKSCTL_TWO_ZONES, **ZONES), "+")
    assert added == [f"availabilityZones: [{A}, {B}, {C}]", "desiredCapacity: 3"]


def test_a_cloudformation_copy_needs_no_launch_template():
    files = read_files(clusters.TEMPLATE)
    design = paths.replace(record_baseline(files.design), {"nodes.pools[web].zones": []})
    added = list_lines(plan_design(files, design), "+")
    assert {f"NodegroupName: web-{B}", "DiskSize: 50", "team: shop", "- Ref: Second"} <= set(added)
    assert "LaunchTemplate" not in "".join(added)


def test_only_labels_that_name_the_group_or_zone_change():
    labels = {"pool": "web", "Name": "web", "zone": A, "tags": [{"Key": "Name", "Value": "web"}]}
    assert relabel(labels, Identity("web", A), Identity("web-c", C)) == {
        "pool": "web",
        "Name": "web-c",
        "zone": C,
        "tags": [{"Key": "Name", "Value": "web-c"}],
    }


def test_an_emptied_section_is_removed():
    tree = {"iam": {"role": 1}, "ssh": {"key": 1, "allow": 2}, "own": {}}
    remove_keys(tree, ["iam.role", "ssh.key", "own.key"])
    assert tree == {"ssh": {"allow": 2}, "own": {}}


@named_cases(
    "replaced, expected",
    {
        "literals": ({}, [f'"{B}", "{C}"]', '"10.0.3.0/24"]', '"10.0.103.0/24"]', PIN]),
        "expressions": (
            {
                AZS: "local.azs",
                PRIVATE: '[for i, _ in local.azs : cidrsubnet("10.0.0.0/16", 8, i + 1)]',
                '"10.0.102.0/24"': 'cidrsubnet("10.0.0.0/16", 8, 102)',
                "provider ": 'data "aws_availability_zones" "all" {}\nlocals {\n'
                "  azs = slice(data.aws_availability_zones.all.names, 0, 2)\n}\nprovider ",
            },
            ["names, 0, 3)", 'cidrsubnet("10.0.0.0/16", 8, 103)]', PIN],
        ),
        "looked up": (
            {AZS: f"[element({NAMES}, 0), element({NAMES}, 1)]", "provider ": f"{LOOKUP}provider "},
            [f"element({NAMES}, 2)]"],
        ),
        "variables": (
            {
                AZS: '["${var.region}a", "${var.region}b"]',
                PRIVATE: "var.private",
                "provider ": 'variable "region" { default = "eu-west-1" }\n'
                f'variable "private" {{ default = {PRIVATE} }}\nprovider ',
            },
            ['"${var.region}c"]', '"10.0.3.0/24"] }', PIN],
        ),
    },
)
def test_the_vpc_module_gets_another_zone(replaced, expected):
    text = clusters.MODULES
    for old, new in replaced.items():
        text = text.replace(old, new)
    written = plan_answers(text, **ZONES)
    added = list_lines(written, "+")
    assert [end for end in expected if not any(line.endswith(end) for line in added)] == []
    assert (written.unwritten, written.edit.after.design.nodes.pools[0].desired) == ((), 3)


@named_cases(
    "text, answers, line, step",
    {
        "another's subnets": (IN_OTHER_VPC, ZONES | MASTERS, "", "spec.subnets"),
        "another's gateway": (clusters.KOPS_SHARED_NAT, NAT, "egress: nat-", "subnet's egress"),
        "eksctl in another's VPC": (
            clusters.EKSCTL_PLACEHOLDERS.replace("public", "private").replace(
                "2}", "2, privateNetworking: true}"
            ),
            NAT,
            "",
            "where it is defined. Create a NAT gateway",
        ),
        "a name that is only assumed": (
            clusters.MODULES.replace(AZS, f"[lower({NAMES}[0]), lower({NAMES}[1])]") + LOOKUP,
            ZONES,
            "private_subnets",
            "an existing AZ for one more AZ",
        ),
        "AZs that are only assumed": (
            clusters.MODULES.replace(f'"{A[:-1]}"', "var.region").replace(
                f'"{A[:-1]}', '"${data.aws_region.own.name}'
            )
            + LOOKUP,
            ZONES,
            "private_subnets",
            "an existing AZ for one more AZ",
        ),
        "subnets that would move": (
            clusters.MODULES.replace(
                PRIVATE,
                '[for i, _ in local.azs : cidrsubnet("10.0.0.0/16", 8, i + length(local.azs))]',
            ).replace(AZS, "local.azs")
            + f"locals {{\n  azs = {AZS}\n}}\n",
            ZONES,
            "",
            f"an existing AZ for {C} (public 10.0.103.0/24, private 10.0.4.0/24)",
        ),
    },
)
def test_a_manual_change_leaves_the_file_untouched(text, answers, line, step):
    written = plan_answers(text, **answers)
    (manual,) = (change for change in written.unwritten if change.reason != WAITS)
    assert (written.edits, written.edit.rejections) == ((), ())
    assert step in manual.step
    assert line in text.splitlines()[int(manual.where.rpartition("line ")[2]) - 1]


def size_by_variable(most):
    sizes = f"min_size = var.nodes, desired_size = var.nodes, max_size = {most}"
    text = clusters.MODULES.replace("min_size = 2, desired_size = 2, max_size = 2", sizes)
    return text + 'variable "nodes" {\n  default = 2\n}\n'


def test_a_computed_maximum_follows_the_node_of_a_new_zone():
    written = plan_answers(size_by_variable("var.nodes * 2"), **ZONES)
    (pool,) = update_design(written).design.nodes.pools
    assert (written.unwritten, pool.min, pool.desired, pool.max) == ((), 3, 3, 6)


def test_a_zone_waits_for_its_node():
    other = "    jobs = { min_size = 0, desired_size = 1, max_size = var.nodes }\n    general ="
    written = plan_answers(size_by_variable("9").replace("    general =", other), **ZONES)
    (manual,) = (change for change in written.unwritten if change.reason != WAITS)
    assert (written.edits, manual.change.path) == ((), "placement.zones")
    assert "Give the node group 3 nodes" in manual.step


def test_a_change_to_another_stack_has_its_step():
    stacks = clusters.CLUSTER_STACK, clusters.NETWORK_STACK
    with pytest.raises(ManualChangeError, match=r"at 1.yaml, line \d+: Copy .*10.0.3.0/24"):
        plan_answers(*stacks, **ZONES)
    written = plan_answers(*stacks, **NAT)
    (manual,) = written.unwritten
    assert (written.edits, manual.where.partition(",")[0]) == ((), "1.yaml")
    assert "Create a NAT gateway" in manual.step


@named_cases(
    "text, answers, line",
    {
        "subnets from a parameter": (clusters.CLUSTER_STACK, ZONES, "SubnetIds"),
        "subnets with IDs": (clusters.KOPS_WITHOUT_VPC_ID, NAT, "id: subnet-"),
        "eksctl's own VPC": (NO_ZONES, ZONES, ""),
    },
)
def test_confirming_a_guess_about_another_vpc_has_a_step(text, answers, line):
    files = read_files(text)
    after = clusters.answer(files.design, **answers)
    steps = "".join(describe_confirmations(files, files.design, after))
    lines = [text.splitlines()[int(number) - 1] for number in re.findall(r"line (\d+)", steps)]
    assert [line in each for each in lines] == ([True] if line else [])


def test_what_waits_for_a_manual_step_is_named():
    step, waiting = describe_unwritten_changes(plan_answers(IN_OTHER_VPC, **ZONES).unwritten)
    assert "Manual step at cluster.yaml, line" in step
    assert "Maximum node count (nodes)" in waiting


@named_cases(
    "text, message",
    {
        "CloudFormation": (clusters.TEMPLATE, r"at cluster.yaml, line \d+: Copy .*10.0.3.0/24"),
        "a full VPC": (
            clusters.KOPS_TWO_ZONES.replace("20.10.0/24", "20.0.0/17")
            .replace("20.20.0/24", "20.128.0/18")
            .replace("20.1.0/24", "20.192.0/19")
            .replace("20.2.0/24", "20.224.0/19"),
            "no free CIDR.*additionalNetworkCIDRs",
        ),
    },
)
def test_an_editor_that_fails_gives_the_step(text, message):
    with pytest.raises(ManualChangeError, match=message):
        plan_answers(text, **ZONES)


@named_cases(
    "text, answers, rules, step",
    {
        "no groups": (clusters.KOPS_NO_GROUPS, MASTERS, ["KOPS-342"], "kops get instancegroups"),
        "no CIDRs": (NO_CIDRS, ZONES, ["KOPS-069"], "Set each subnet's cidr"),
        "placeholders": (clusters.EKSCTL_PLACEHOLDERS, ZONES, ["EKSCTL-104"], "vpc.subnets"),
        "subnet IDs": (clusters.KOPS_WITHOUT_VPC_ID, ZONES, ["KOPS-069", "KOPS-049"], "the VPC is"),
    },
)
def test_an_edit_that_its_tool_rejects_has_a_step_too(text, answers, rules, step):
    written = plan_answers(text, **answers)
    assert [error.rule for error in written.edit.rejections] == rules
    assert step in written.unwritten[0].step
    assert list_own_rejections(written) == ()


def test_an_error_that_a_copy_inherits_is_not_new():
    master = build_group(f"master-{A}", "a", more="  rootVolumeType: gp9\n")
    written = plan_answers(build_kops("abc", master, build_group("web", "abc", 3)), **MASTERS)
    assert written.edit.added_errors
    assert written.edit.rejections == ()


def test_the_same_error_in_another_node_group_is_new():
    def read(*sizes):
        files = read_files(clusters.EKSCTL_ZONAL)
        changes = {f"nodes.pools[{n}].root.size_gib": size for n, size in enumerate(sizes)}
        return replace(files, design=paths.replace(files.design, changes))

    def list_rejections(before, after):
        edited = replace(after, input=read_files(clusters.EKSCTL_ZONAL + "\n").input)
        return [error.elements for error in VerifiedEdit(before, edited).rejections]

    assert list_rejections(read(1, 80), read(1, 1)) == [("web-1a", "web-1b")]
    assert list_rejections(read(1, 80), read(1, 90)) == []


def test_the_owners_control_plane_subnets_are_pinned_in_place():
    own = "control_plane_subnet_ids = module.vpc.public_subnets"
    text = re.sub(r"(?m)^( *)subnet_ids", rf"\1{own}\n\1subnet_ids", clusters.MODULES, count=1)
    added = [line for line in list_lines(plan_answers(text, **ZONES), "+") if "slice" in line]
    assert added == ["control_plane_subnet_ids = slice(module.vpc.public_subnets, 0, 2)"]


def test_a_copied_auto_scaling_group_leaves_the_az_of_its_sibling():
    exported = {"Properties": {"VPCZoneIdentifier": ["subnet-a"]}}
    stated = {"Properties": {**exported["Properties"], "AvailabilityZones": [A], "Cooldown": "60"}}
    wanted = {"Properties": {"VPCZoneIdentifier": ["subnet-b"]}}
    copy = copy_resource(stated, exported, wanted, "WebBGroup")
    assert copy["Properties"] == {"VPCZoneIdentifier": ["subnet-b"], "Cooldown": "60"}
