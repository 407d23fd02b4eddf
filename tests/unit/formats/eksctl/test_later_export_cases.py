"""The names, network steps and earlier records of a later eksctl export to the same folder."""

import re
from dataclasses import replace

import pytest
import yaml

from advisor.formats.eksctl.cluster import build_cluster_config
from advisor.formats.eksctl.extra_files import (
    build_auto_mode_node_group_config,
    build_endpoints_template,
)
from advisor.formats.eksctl.planner.folder import plan_change
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.history import History
from advisor.formats.steps.step import Phase, Procedure
from tests.support.eksctl_changes import (
    AUTO_MODE,
    PREFIX_CNI,
    build_draft,
    group,
    list_calls,
    list_deleted,
    list_lines,
)
from tests.support.tables import EXISTING_SUBNETS, named_cases, sizes, workers

CONFIG, SECOND_CONFIG, ENDPOINTS = "shop.yaml", "shop-nodegroups.yaml", "shop-endpoints.yaml"
POD_SUBNETS = {"network.pod_vpc_cidr": "100.64.0.0/16"}
COMPACT = {"network.subnet_layout": "compact"}


def export(*exports, history=None):
    """Return the change of the last export. Each is a pair of design changes and files."""
    history = history or History()
    for changes, documents in exports:
        files = {name: yaml.safe_dump(each) for name, each in documents.items()}
        plan = plan_change(build_draft(changes), files, history)
        history = History(history.entries)
    return replace(plan, apply=Procedure(plan.apply).select_steps(Phase.CHANGE))


def config(changes=None, **keys):
    return changes or {}, {CONFIG: {"kind": "ClusterConfig", **keys}}


def read_names(plan, key="managedNodeGroups", file=CONFIG):
    """Return the names in a config, with "-NEW" for the suffix of a replacement."""
    entries = yaml.safe_load(plan.files[file])[key]
    return [re.sub(r"-[0-9a-f]{5}$", "-NEW", entry["name"]) for entry in entries]


WEB = {"managedNodeGroups": [group()]}
LARGER = {"managedNodeGroups": [group(instanceType="m6i.xlarge")]}


@named_cases(
    "exports, name",
    {
        "other sizes": ([config(**WEB), config(managedNodeGroups=[group(maxSize=9)])], "web"),
        "another instance type": ([config(**WEB), config(**LARGER)], "web-NEW"),
        "back to the first type": ([config(**WEB), config(**LARGER), config(**WEB)], "web"),
        "once self-managed": ([config(nodeGroups=[group()]), config(**WEB)], "web-NEW"),
        "prefix delegation": ([config(**WEB), config(**WEB, addons=[PREFIX_CNI])], "web-NEW"),
        "pod subnets": ([config(**WEB), config(POD_SUBNETS, **WEB)], "web-NEW"),
    },
)
def test_a_group_is_renamed_for_what_eks_cannot_update(exports, name):
    assert read_names(export(*exports)) == [name]


@pytest.mark.parametrize("file", [CONFIG, SECOND_CONFIG])
def test_the_commands_use_the_new_name_of_a_group(file):
    plan = export(({}, {file: WEB}), ({}, {file: LARGER}))
    (renamed,) = yaml.safe_load(plan.files[file])["managedNodeGroups"]
    create = f"eksctl create nodegroup -f {file} --include {renamed['name']}"
    assert create in list_lines(plan.apply)
    assert list_deleted(plan.clean_up) == ["web"]


def test_only_the_changed_fargate_profile_is_replaced():
    kept = {"name": "kept", "selectors": [{"namespace": "kept"}]}
    profiles = ([kept, {"name": "jobs", "selectors": [{"namespace": each}]}] for each in "ab")
    plan = export(*(config(fargateProfiles=each) for each in profiles))
    assert read_names(plan, "fargateProfiles") == ["kept", "jobs-NEW"]
    assert list_calls(plan.apply) == ["eksctl create fargateprofile"]
    assert list_deleted(plan.clean_up) == ["jobs"]


def endpoints(*services):
    return {"network.endpoints": list(services)}


def test_access_comes_first_and_endpoints_come_before_the_nodes_that_need_them():
    after = endpoints("s3", "sts") | {"network.api_client_cidrs": ["192.168.0.0/24"]}
    plan = export(
        config(endpoints("dynamodb"), **WEB),
        (after, {CONFIG: LARGER, ENDPOINTS: {"Resources": {}}}),
    )
    assert list_calls(plan.apply) == [
        "aws ec2 authorize-security-group-ingress",
        "aws cloudformation deploy",
        "aws ec2 create-vpc-endpoint",
        "eksctl create nodegroup",
    ]
    assert list_calls(plan.clean_up) == [
        "aws ec2 delete-vpc-endpoints",
        "eksctl delete nodegroup",
    ]


def test_a_removed_gateway_endpoint_is_deleted_only_in_the_vpc_of_the_cluster():
    plan = export(config(endpoints("s3", "dynamodb")), config(endpoints("s3")))
    where = "dynamodb describe_cluster cluster.resourcesVpcConfig.vpcId"
    assert list_lines(plan.clean_up) == [
        f"if has_vpc_endpoint {where}",
        f"delete_vpc_endpoint {where}",
    ]
    assert list_calls(plan.apply) == []


def test_an_interface_endpoint_keeps_its_logical_id_when_an_earlier_one_is_removed():
    def with_stack(changes):
        (template,) = build_endpoints_template(build_draft(changes))
        return changes, {CONFIG: WEB, ENDPOINTS: strip_comments(template)}

    plan = export(with_stack(endpoints("ec2", "sts")), with_stack(endpoints("sts")))
    assert set(yaml.safe_load(plan.files[ENDPOINTS])["Resources"]) == {"Endpoint2Sts", "VpcAccess1"}


@named_cases(
    "designs, fixed",
    {
        "the first export": ([COMPACT], ()),
        "the VPC stays in its stack": ([COMPACT, COMPACT], ()),
        "the VPC stays with eksctl": ([{}, {}], ()),
        "the VPC moves to a stack": ([{}, COMPACT], ("network.subnet_layout",)),
        "and was exported so before": ([{}, COMPACT, COMPACT], ()),
        "an existing VPC gets pod subnets": (
            [EXISTING_SUBNETS, EXISTING_SUBNETS | POD_SUBNETS],
            (),
        ),
    },
)
def test_moving_the_vpc_needs_a_new_cluster(designs, fixed):
    assert export(*map(config, designs)).fixed_fields == fixed


# The records of a release that replaced a node group for any new setting

ONE_GROUP = workers(group_per_zone=False, labels={"team": "red"}) | sizes(3, 4, 6)
PREFIXES = {"network.prefix_delegation": True}
REPLACEMENT = ["eksctl create nodegroup", "eksctl delete nodegroup"]


def build_files(changes):
    draft = build_draft(ONE_GROUP | changes)
    files = {CONFIG: build_cluster_config(draft)}
    for second in build_auto_mode_node_group_config(draft):
        files[SECOND_CONFIG] = second
    return ONE_GROUP | changes, {name: strip_comments(each) for name, each in files.items()}


def record_as_earlier_release(changes, files, *, name="workers-1b87e", changed=()):
    """Return its record of the last config. ``changed`` are kinds in which two exports differed."""
    (entry,) = [*files.values()][-1]["managedNodeGroups"]
    settings, history = dict(entry), History()
    _, least, desired, most = map(settings.pop, ("name", "minSize", "desiredCapacity", "maxSize"))
    history.track("node group", name, ["managedNodeGroups", settings])
    history.track("node count", name, [least, desired])
    history.track("node limit", name, most)
    entries = [each._replace(has_changed=each.kind in changed) for each in history.entries]
    return History(entries, build_draft(changes).design)


def list_group_calls(plan):
    calls = list_calls([*plan.apply, *plan.clean_up])
    return [call for call in calls if "nodegroup" in call]


@named_cases(
    "before, changed, after, calls",
    {
        "no change": ({}, (), {}, []),
        "the second config of Auto Mode": (AUTO_MODE, (), AUTO_MODE, []),
        "a label": ({}, (), workers(labels={}), ["aws eks update-nodegroup-config"]),
        "a maximum": ({}, (), workers(max=9), ["eksctl scale nodegroup"]),
        "a count that may be pending": ({}, ["node count"], {}, ["eksctl scale nodegroup"]),
        "a maximum that may be pending": ({}, ["node limit"], {}, ["eksctl scale nodegroup"]),
        "a group that may be missing": ({}, ["node group"], {}, ["eksctl create nodegroup"]),
        "another instance type": ({}, (), workers(instance_types=["m6i.xlarge"]), REPLACEMENT),
        "the same pod network": (PREFIXES, (), PREFIXES, []),
        "a new pod network": ({}, (), POD_SUBNETS, REPLACEMENT),
    },
)
def test_a_group_in_an_earlier_record(before, changed, after, calls):
    history = record_as_earlier_release(*build_files(before), changed=changed)
    assert list_group_calls(export(build_files(after), history=history)) == calls


def test_a_recorded_group_of_another_name_is_not_taken_for_one_with_its_settings():
    history = record_as_earlier_release(*build_files({}), name="batch")
    plan = export(build_files({}), history=history)
    assert read_names(plan) == ["workers"]
    assert list_deleted(plan.clean_up) == ["batch"]


@named_cases(
    "most, calls", {"the same sizes": (6, []), "a new maximum": (9, ["eksctl scale nodegroup"])}
)
def test_an_imported_config_keeps_a_group_and_a_cni_that_its_design_lacks(most, calls):
    before, after = (
        config(ONE_GROUP, addons=[PREFIX_CNI], managedNodeGroups=[group(maxSize=each)])
        for each in (6, most)
    )
    history = record_as_earlier_release(*before, name="web-1b87e")
    assert list_group_calls(export(after, history=history)) == calls


def test_an_earlier_design_that_cannot_be_exported_any_more_keeps_its_groups():
    changes, files = build_files({})
    on_arm = workers(os="windows", image_family="windows", instance_types=["m7g.large"])
    history = record_as_earlier_release(changes | on_arm, files)
    assert list_group_calls(export((changes, files), history=history)) == []


def test_a_current_record_is_not_translated():
    history, files = History(), config(**WEB)
    export(files, history=history)
    later = History(history.entries, build_draft(PREFIXES | POD_SUBNETS).design)
    export(files, history=later)
    assert later.entries == history.entries
