"""The tags, the permissions boundary and the account ID reach all that an export creates."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml

import advisor
from advisor.addons.addon import Installation
from advisor.addons.tags import escape_efs_tags, select_tags_for_unquoted_flag
from advisor.catalog import bundled
from advisor.changes.update_behavior import UpdateBehavior, classify_field
from advisor.formats import eksctl, kops
from advisor.formats.aws.writing.nodes.auto_mode_tags import list_tag_statements
from advisor.formats.aws.writing.stacks.account import add_to_resources, render_stack_file
from advisor.formats.aws.writing.stacks.template import MAX_INLINE_BYTES, CloudFormationTemplate
from advisor.formats.bundle.account import (
    add_tag_change,
    assess_account,
    define_tag_variables,
    drop_unused_tag_options,
    list_bucket_tag_commands,
    list_completion_commands,
)
from advisor.formats.bundle.script import format_lines
from advisor.formats.coverage import INFORMS, State, expressed
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.change_steps import get_own_files
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.folder import list_files_with_readme, list_manual_steps
from advisor.formats.exporting.history import History
from advisor.formats.exporting.script_setup import check_account
from advisor.formats.steps.step import Phase, Procedure, list_calls
from advisor.formats.terraform.hcl.writer import render_file, resource_block
from advisor.formats.terraform.writing.account import add_account_settings, build_tag_locals
from advisor.formats.writing import Export, export
from advisor.model import paths
from advisor.model.documents.document import read_design
from advisor.model.sections.company import Account
from tests.support.account_designs import (
    ACCOUNT_ID,
    BOUNDARY,
    CASES,
    TAGS,
    add_account,
    export_case,
)
from tests.support.exported_folders import answer_preset, list_text, read_values

COLON = {"note": "a: b"}


def list_documents(exported: Export) -> Iterator[dict[str, Any]]:
    for name, text in list_text(exported).items():
        if name.endswith(".yaml"):
            yield from filter(None, yaml.load_all(text, yaml.CSafeLoader))


def find_objects(exported: Export, kind: str) -> list[dict[str, Any]]:
    return [each for each in list_documents(exported) if each.get("kind") == kind]


def list_resources(exported: Export) -> Iterator[tuple[str, str, dict[str, Any]]]:
    for document in list_documents(exported):
        for name, resource in document.get("Resources", {}).items():
            yield name, resource["Type"], resource.get("Properties", {})


def has_tags(stated: Any) -> bool:
    if isinstance(stated, list):
        assert len({json.dumps(tag["Key"]) for tag in stated}) == len(stated)
        stated = {tag["Key"]: tag["Value"] for tag in stated if isinstance(tag["Key"], str)}
    return TAGS.items() <= (stated or {}).items()


def get_note(target: str, design: Any, path: str = "account.tags") -> str:
    manual = list_manual_steps(export(target, design, bundled()))
    return next((each.note for each in manual if each.path == path), "")


@pytest.mark.slow
@pytest.mark.parametrize(("case", "target"), CASES)
def test_each_resource_whose_schema_has_tags_gets_them_and_each_role_the_boundary(case, target):
    from cfnlint.schema import PROVIDER_SCHEMA_MANAGER

    resources, missed = list(list_resources(export_case(case, target))), []
    for name, kind, properties in resources:
        schema = PROVIDER_SCHEMA_MANAGER.get_resource_schema("us-east-1", kind).schema
        known = schema["properties"]
        keys = [k for k in known if k.endswith("Tags") and known[k].get("type") != "boolean"]
        assert properties.keys() <= known.keys(), name
        missed += [f"{name}.{key}" for key in keys if not has_tags(properties.get(key))]
        if "PermissionsBoundary" in known and properties.get("PermissionsBoundary") != BOUNDARY:
            missed.append(f"{name}.PermissionsBoundary")
        if kind == "AWS::EC2::LaunchTemplate":
            stated = properties["LaunchTemplateData"]["TagSpecifications"]
            stated = (*stated, *properties["TagSpecifications"])
            tagged = {each["ResourceType"] for each in stated if has_tags(each["Tags"])}
            assert tagged == {"instance", "volume", "network-interface", "launch-template"}
            assert stated[0]["Tags"][0]["Key"] == "Name"
    assert resources
    assert missed == []


@pytest.mark.slow
def test_each_type_that_a_writer_names_gets_the_tags_if_its_schema_has_them():
    from cfnlint.schema import PROVIDER_SCHEMA_MANAGER

    root = Path(advisor.__file__).parents[1]
    folders = ("aws/writing", "bundle", "cloudformation/eks")
    files = [file for each in folders for file in (root / "advisor/formats" / each).rglob("*.py")]
    text = "".join(file.read_text() for file in (*files, *root.glob("data/addons/**/*.yaml")))
    kinds = re.findall(r'(?:build_cfn_resource\(\s*"|Type: )(AWS::\w+::\w+)', text)
    assert "AWS::SQS::Queue" in kinds
    for kind in set(kinds) - {"AWS::EC2::LaunchTemplate"}:
        known = PROVIDER_SCHEMA_MANAGER.get_resource_schema("us-east-1", kind).schema["properties"]
        added = add_to_resources({"A": {"Type": kind}}, Account(tags=TAGS))["A"]
        assert added.get("Properties", {}).keys() == known.keys() & {"Tags", "BackupPlanTags"}, kind


@pytest.mark.parametrize(
    ("tags", "addons", "untagged"),
    [({"ü": "a:"}, {}, ""),
     ({"ü": "x"}, {"aws-efs-csi-driver": False}, 'EFS access points, for "ü"'),
     ({"a": "x"}, {"aws-efs-csi-driver": False, "aws-load-balancer-controller": False}, ""),
     ({"a": "x"}, {"aws-efs-csi-driver": True}, "EFS access points, because"),
     (COLON, {"aws-load-balancer-controller": False}, 'load balancers, for "note"'),
     (COLON, {"aws-load-balancer-controller": True}, ""),
     (COLON, {"fluent-bit": False}, "any log group"),
     (COLON, {"amazon-cloudwatch-observability": True}, "any log group"),
     ({}, {"fluent-bit": False}, "")],
)  # fmt: skip
def test_an_addon_is_named_only_for_the_tags_that_it_cannot_set(tags, addons, untagged):
    listed = (SimpleNamespace(name=n, title=n, native=native) for n, native in addons.items())
    design = answer_preset("ha-kops", {"account.tags": tags})
    own = {"account.tags": expressed("here")}
    verdicts = dict(assess_account(own, design, Installation(tuple(listed), {})))
    assert [untagged in verdict.note for verdict in verdicts.values()] == [True] * bool(untagged)


@pytest.mark.parametrize("boundary", [None, BOUNDARY])
def test_an_unknown_boundary_is_named_until_the_design_has_one(boundary):
    design = answer_preset("dev", {"account.permissions_boundary": boundary})
    origin = design.origin.model_copy(update={"assumed": {"account.permissions_boundary": None}})
    design = design.model_copy(update={"origin": origin})
    verdicts = dict(assess_account({"account.tags": INFORMS}, design, Installation((), {})))
    assert list(verdicts) == ([] if boundary else ["account.permissions_boundary"])


@pytest.mark.slow
@pytest.mark.parametrize(("case", "target"), CASES)
def test_each_stack_is_deployed_with_the_tags(case, target):
    exported = export_case(case, target)
    plan = exported.plan_change(get_own_files(exported), History(()))
    commands = [call.format() for call in list_calls([*plan.apply, *plan.clean_up])]
    deployments = [each for each in commands if "--template-file " in each]
    assert all(" --tags cost-center=007 " in each for each in deployments)
    assert deployments or target != "cloudformation"
    creations = [
        each for each in commands if re.search(r"aws \w+ create-(?!change|or-update)", each)
    ]
    assert [each for each in creations if "cost-center" not in each] == []


@pytest.mark.slow
@pytest.mark.parametrize("target", ["eksctl", "cloudformation", "terraform"])
def test_karpenter_and_the_load_balancer_controller_get_the_tags(target):
    exported = export_case("karpenter", target)
    node_classes = find_objects(exported, "EC2NodeClass")
    assert node_classes
    assert all(each["spec"]["tags"] == TAGS for each in node_classes)
    assert read_values(exported, "aws-load-balancer-controller")["defaultTags"] == TAGS
    assert not any("tagSpec" in str(each) for each in find_objects(exported, "StorageClass"))


@pytest.mark.slow
def test_the_eks_addons_get_the_tags_for_volumes_and_enis():
    resources = list_resources(export_case("node groups", "cloudformation"))
    values = {
        each["AddonName"]: yaml.safe_load(each.get("ConfigurationValues", "{}"))
        for _, kind, each in resources
        if kind == "AWS::EKS::Addon"
    }
    assert values["aws-ebs-csi-driver"]["controller"]["extraVolumeTags"] == TAGS
    assert json.loads(values["vpc-cni"]["env"]["ADDITIONAL_ENI_TAGS"]) == TAGS


@pytest.mark.slow
@pytest.mark.parametrize("target", ["eksctl", "cloudformation", "terraform"])
def test_auto_mode_gets_the_tags_and_the_permission_to_set_them(target):
    exported = export_case("auto mode", target)
    (node_class,) = find_objects(exported, "NodeClass")
    assert node_class["spec"]["tags"] == TAGS
    references = [p["spec"]["template"]["spec"] for p in find_objects(exported, "NodePool")]
    assert {each["nodeClassRef"]["name"] for each in references} == {"tagged"}
    (storage,) = (s for s in find_objects(exported, "StorageClass") if "ebs" in s["provisioner"])
    assert storage["parameters"]["tagSpecification_1"] == "cost-center=007"
    assert storage["parameters"]["tagSpecification_6"] == "version=1.10"
    (parameters,) = find_objects(exported, "IngressClassParams")
    assert {tag["key"]: tag["value"] for tag in parameters["spec"]["tags"]} == TAGS
    texts = list_text(exported)
    assert "look_up NODE_CLASS_ROLE get_auto_mode_node_role" in texts["addons/install.sh"]
    assert sum("aws:RequestTag/eks:kubernetes-node-pool-name" in t for t in texts.values()) == 1
    (term,) = node_class["spec"]["subnetSelectorTerms"]
    key = "alpha.eksctl.io/cluster-name" if target == "eksctl" else "karpenter.sh/discovery"
    assert term["tags"][key] == "eks-auto"
    assert (key in exported.text) == (target != "eksctl")


@pytest.mark.slow
def test_auto_mode_keeps_one_node_class_for_pod_subnets_and_tags():
    design = add_account("eks-auto", {"network.pod_vpc_cidr": "100.64.0.0/16"})
    exported = export("eksctl", design, bundled())
    (node_class,) = find_objects(exported, "NodeClass")
    assert (node_class["metadata"]["name"], node_class["spec"]["tags"]) == ("pod-subnets", TAGS)
    assert "permissionsBoundaryARN" not in yaml.safe_load(exported.text)["autoModeConfig"]


def test_the_cluster_role_may_create_each_resource_of_auto_mode_with_further_tags():
    statements = list_tag_statements(add_account("eks-auto"))
    actions = " ".join(action for each in statements for action in each["Action"])
    assert re.sub(r"\w+:", "", actions).split() == [
        "CreateFleet", "RunInstances", "CreateLaunchTemplate", "CreateVolume", "CreateSnapshot",
        "CreateNetworkInterface", "CreateLoadBalancer", "CreateTargetGroup", "CreateListener",
        "CreateRule", "CreateSecurityGroup", "CreateProtection", "TagResource",
    ]  # fmt: skip
    conditions = [each["Condition"] for each in statements]
    own = {"aws:RequestTag/eks:eks-cluster-name": "eks-auto"}
    assert all(each["StringEquals"] == own for each in conditions)
    assert [len(each.get("StringLike", ())) for each in conditions] == [2, 0, 1, 0, 0]


@pytest.mark.parametrize(
    ("account", "distribution", "commands"),
    [(Account(tags=TAGS), "eks", ["tag_cluster_security_group"]),
     (Account(tags=TAGS), "kops", []),
     (Account(permissions_boundary=BOUNDARY), "eks", [f"set_boundary role {BOUNDARY}"])],
)  # fmt: skip
def test_the_install_script_completes_what_the_tool_leaves_out(account, distribution, commands):
    deployment = SimpleNamespace(
        design=SimpleNamespace(account=account),
        distribution=distribution,
        roles_without_boundary=("role",),
    )
    assert list(format_lines(list_completion_commands(deployment))) == commands


@pytest.mark.parametrize(
    ("users", "lines"),
    [("", []),
     ("TAG_PAIRS", ["TAG_PAIRS=(", "  'a b=1'", ")"]),
     ("TAG_LIST", ["TAG_LIST=(", """  'Key="a b",Value="1"'""", ")"]),
     ("TAG_MAP", ["TAG_MAP=(", """  '{"a b": "1"}'""", ")"])],
)  # fmt: skip
def test_the_scripts_get_the_tags_in_the_forms_that_they_use(users, lines):
    assert list(define_tag_variables(Account(tags={"a b": "1"}), users)) == lines
    assert list(define_tag_variables(Account(), users)) == []


@pytest.mark.parametrize(
    ("tags", "bucket_commands", "script"),
    [({}, [], "a >b\n"), (TAGS, ["tag_bucket b r"], 'a \\\n  ${TAG_MAP:+-t "${TAG_MAP[@]}"} >b\n')],
)
def test_only_a_design_with_tags_has_the_commands_for_them(tags, bucket_commands, script):
    account, text = Account(tags=tags), 'a \\\n  ${TAG_MAP:+-t "${TAG_MAP[@]}"} >b\n'
    assert list_bucket_tag_commands("b", "r", account) == bucket_commands
    assert drop_unused_tag_options(text, account) == script


def build_eksctl_config(preset: str, changes: dict[str, Any]) -> dict[str, Any]:
    return strip_comments(eksctl.build_documents(add_account(preset, changes), bundled())[0])


@pytest.mark.parametrize(
    ("pod_identity", "irsa", "keys"),
    [(True, False, {"podIdentityAssociations"}), (False, True, {"permissionsBoundary"}),
     (False, False, set())],
)  # fmt: skip
def test_eksctl_gets_the_key_for_the_role_of_each_addon(pod_identity, irsa, keys):
    changes = {"identity.pod_identity": pod_identity, "identity.irsa": irsa}
    addons = {a["name"]: a for a in build_eksctl_config("eks-standard", changes)["addons"]}
    both = {"podIdentityAssociations", "permissionsBoundary"}
    assert addons["aws-ebs-csi-driver"].keys() & both == addons["vpc-cni"].keys() & both == keys
    assert addons["coredns"].keys().isdisjoint(both)
    assert all(each["tags"] == TAGS for each in addons.values())
    if pod_identity:
        assert addons["vpc-cni"]["podIdentityAssociations"] == [
            {
                "namespace": "kube-system",
                "serviceAccountName": "aws-node",
                "permissionPolicyARNs": ["arn:aws:iam::aws:policy/AmazonEKS_CNI_Policy"],
                "permissionsBoundaryARN": BOUNDARY,
            }
        ]


def test_eksctl_gets_the_boundary_for_each_kind_of_role():
    config = yaml.safe_load(export_case("node groups", "eksctl").text)
    iam, groups = config["iam"], [*config["managedNodeGroups"], *config["nodeGroups"]]
    assert iam["serviceRolePermissionsBoundary"] == BOUNDARY
    assert iam["fargatePodExecutionRolePermissionsBoundary"] == BOUNDARY
    assert {each["permissionsBoundary"] for each in iam["serviceAccounts"]} == {BOUNDARY}
    assert {each["iam"]["instanceRolePermissionsBoundary"] for each in groups} == {BOUNDARY}
    auto = build_eksctl_config("eks-auto", {})
    assert auto["autoModeConfig"]["permissionsBoundaryARN"] == BOUNDARY
    assert "fargatePodExecutionRolePermissionsBoundary" not in auto["iam"]


@pytest.mark.slow
@pytest.mark.parametrize("case", ["karpenter", "node groups"])
def test_the_install_script_bounds_the_role_for_which_eksctl_has_no_key(case):
    exported = export_case(case, "eksctl")
    command = "set_boundary eksctl-spot-saver-iamservice-role"
    assert (command in list_text(exported)["addons/install.sh"]) == (case == "karpenter")
    manual = [each.path for each in list_manual_steps(exported)]
    assert ("account.permissions_boundary" in manual) == (case == "karpenter")


@pytest.mark.parametrize(
    ("changes", "is_kept"),
    [({"load_balancing.controller": "aws-lbc", "network.cni": "calico"}, False),
     ({"load_balancing.controller": "in-tree", "network.cni": "cilium-eni"}, False),
     ({"load_balancing.controller": "in-tree", "network.cni": "calico"}, True)],
)  # fmt: skip
def test_kops_omits_and_names_a_tag_only_if_it_would_break_an_addon(changes, is_kept):
    design = add_account("ha-kops", {"account.tags": TAGS | COLON, **changes})
    spec = strip_comments(kops.build_manifests(design, bundled())[0])["spec"]
    assert spec["cloudLabels"] == (TAGS | COLON if is_kept else TAGS)
    assert spec["iam"]["permissionsBoundary"] == BOUNDARY
    (note,) = (e.note for e in kops.coverage(design, bundled()) if e.path == "account.tags")
    assert ('omits "note"' in note) != is_kept


def test_tags_are_spelled_for_the_flags_of_the_controllers():
    tags = {"a b": "c:d", "space": "a: b", "end": "a:", "ü": "x"}
    assert select_tags_for_unquoted_flag(tags) == {"a b": "c:d", "ü": "x"}
    assert escape_efs_tags(tags) == {r"a\ b": r"c\:d", "space": r"a\:\ b"}


@pytest.mark.parametrize(
    ("target", "preset", "changes", "named", "not_named"),
    [
        ("cloudformation", "eks-standard", {"account.tags": COLON},
         ["Auto Scaling groups", 'load balancers, for "note"'], ["built-in", "you add"]),
        ("cloudformation", "eks-auto", {"storage.efs": True},
         ["built-in NodePools", "you add", "EKS add-on has no"], ["Auto Scaling groups"]),
        ("kops", "ha-kops", {"network.cni": "amazonvpc", "storage.efs": True,
                             "account.tags": {"ü": "x", "a": "b"}},
         ["VPC CNI", 'EFS access points, for "ü",'], ["EKS", "load balancers"]),
        ("kubeadm", "dev", {}, ["Add the tags"], ["EKS"]),
    ],
)  # fmt: skip
@pytest.mark.slow(except_first=True)
def test_the_readme_names_what_stays_untagged(target, preset, changes, named, not_named):
    note = get_note(target, add_account(preset, changes))
    assert [text for text in (*named, *not_named) if text in note] == named


@pytest.mark.slow
def test_a_design_without_the_settings_has_no_trace_of_them():
    exported = export("eksctl", answer_preset("eks-auto", {"storage.efs": True}), bundled())
    text = "\n".join(file.text for file in list_files_with_readme(exported))
    assert "TAG_LIST=()\n" in text  # apply.sh can tag the mark of a creation
    traces = (
        "TAG_PAIRS",
        "TAG_MAP",
        "require_account",
        "tag_bucket",
        "oundary",
        "custom-tags",
        "--tags cost",
    )
    assert [trace for trace in traces if trace in text] == []
    states = {each.state for each in exported.coverage if each.path.startswith("account.")}
    assert states == {State.INFORMS_ONLY}


@pytest.mark.parametrize(("count", "is_listed"), [(20, True), (200, False)])
def test_a_stack_that_the_tags_make_too_large_inherits_them_instead(count, is_listed):
    roles = {f"Role{number}": {"Type": "AWS::IAM::Role"} for number in range(count)}
    account = Account(tags=TAGS, permissions_boundary=BOUNDARY)
    text = render_stack_file("a.yaml", CloudFormationTemplate("a", roles), account, "A").text
    assert len(text) <= MAX_INLINE_BYTES
    assert (text.count(BOUNDARY), "cost-center" in text) == (count, is_listed)


@pytest.mark.parametrize(
    ("tags", "merged"),
    [({}, "{ Cluster = var.cluster_name }, var.tags"),
     ({"a": "b"}, "{ Cluster = var.cluster_name }, local.design_tags, var.tags"),
     ({"cluster": "b"}, "local.design_tags, var.tags")],
)  # fmt: skip
def test_the_terraform_variable_adds_to_the_tags_of_the_design(tags, merged):
    assert build_tag_locals(Account(tags=tags)).body["tags"] == f"merge({merged})"


@pytest.mark.parametrize(
    ("kind", "account", "added"),
    [("aws_iam_role", Account(permissions_boundary=BOUNDARY), "permissions_boundary"),
     ("aws_autoscaling_group", Account(tags=TAGS), 'dynamic "tag"'),
     ("aws_autoscaling_group", Account(permissions_boundary=BOUNDARY), None),
     ("aws_iam_role", Account(tags=TAGS), None),
     ("aws_vpc", Account(tags=TAGS, permissions_boundary=BOUNDARY), None)],
)  # fmt: skip
def test_terraform_blocks_get_what_default_tags_do_not_cover(kind, account, added):
    block = add_account_settings(resource_block(kind, "a", {"b": 1, "depends_on": []}), account)
    assert list(block.body) == [key for key in ("b", added, "depends_on") if key]
    assert "None" not in render_file([block])


def test_a_script_checks_the_account_only_if_the_design_names_one():
    assert not [*check_account(None), *check_account(answer_preset("dev"))]
    (call,) = check_account(add_account("dev"))
    assert call.words[:2] == ("require_aws_account", ACCOUNT_ID)


ROLLS, NEW_GROUP = UpdateBehavior.ROLLS, UpdateBehavior.NEW_GROUP
IN_PLACE, MANUAL = UpdateBehavior.IN_PLACE, UpdateBehavior.MANUAL


@pytest.mark.parametrize(
    ("preset", "tool", "tags", "boundary"),
    [("eks-standard", "terraform", ROLLS, IN_PLACE),
     ("eks-auto", "cloudformation", ROLLS, IN_PLACE),
     ("eks-standard", "eksctl", NEW_GROUP, NEW_GROUP),
     ("eks-auto", "eksctl", ROLLS, IN_PLACE),
     ("ha-kops", "kops", ROLLS, IN_PLACE),
     ("ha-kops", "cloudformation", MANUAL, MANUAL),
     ("eks-standard", "capa", MANUAL, MANUAL)],
)  # fmt: skip
def test_a_change_says_whether_it_replaces_nodes(preset, tool, tags, boundary):
    changes = {"provisioner.tool": tool, "provisioner.version": None}
    before, after = answer_preset(preset, changes), add_account(preset, changes)
    update = classify_field(before, after, "account.tags")
    assert update.behavior.replaces_nodes == tags.replaces_nodes
    assert update.behavior.is_never_applied == tags.is_never_applied
    assert update.replaces_control_plane == (tool == "kops")
    assert classify_field(before, after, "account.permissions_boundary").behavior is boundary
    assert classify_field(before, after, "account.id").behavior is IN_PLACE
    moved = paths.replace(after, {"account.id": "444455556666"})
    assert classify_field(after, moved, "account.id").behavior is UpdateBehavior.NEW_CLUSTER


def plan_after(target: str, *designs: Any) -> Any:
    history = History()
    for design in designs:
        exported = export(target, design, bundled())
        plan = exported.plan_change(get_own_files(exported), history)
        history = History(history.entries, design)
    return plan


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(("old", "new"), [({}, TAGS), (TAGS, {}), (TAGS, TAGS)])
def test_eksctl_replaces_the_node_groups_for_new_tags_and_names_what_keeps_the_old(old, new):
    designs = (answer_preset("eks-standard", {"account.tags": tags}) for tags in (old, new))
    plan = plan_after("eksctl", *designs)
    steps = Procedure(plan.apply).select_steps(Phase.CHANGE)
    notes, is_changed = " ".join(note.prose.text for note in plan.notes), old != new
    assert any("eksctl create nodegroup" in step.command for step in steps) == is_changed
    assert ("eksctl tags only" in notes) == ("persistent volumes" in notes) == is_changed
    assert "boundary" not in notes


@pytest.mark.parametrize(
    ("preset", "new", "is_replaced"),
    [("eks-auto", TAGS, True), ("eks-auto", {}, False), ("eks-standard", TAGS, False)],
)
def test_a_change_replaces_the_running_nodes_of_built_in_node_pools(preset, new, is_replaced):
    first, empty = History(), ChangePlan(())
    assert add_tag_change(empty, answer_preset(preset, {"account.tags": COLON}), first) == empty
    design = answer_preset(preset, {"account.tags": new})
    plan = add_tag_change(empty, design, History(first.entries))
    assert "persistent volumes" in plan.notes[0].prose.text
    calls = [call.format() for call in list_calls(plan.clean_up)]
    assert ("kubectl delete node" in " ".join(calls)) == is_replaced


@pytest.mark.slow
def test_cloudformation_updates_the_tags_of_a_node_group_before_its_launch_template():
    plan = plan_after("cloudformation", answer_preset("eks-standard"), add_account("eks-standard"))
    assert any("hold_version" in call.format() for call in list_calls(plan.apply))


def test_unquoted_values_of_a_design_file_keep_their_text():
    tags = "{a: 007, b: 1.10, c: true, d: 1e3, e: no, 42: 4711}"
    text = f"schema_version: 1\nname: shop\naccount:\n  id: 011122223333\n  tags: {tags}\n"
    account = read_design(text.encode(), name="shop.yaml").account
    assert account.id == "011122223333"
    assert account.tags == {
        "a": "007", "b": "1.10", "c": "true", "d": "1e3", "e": "no", "42": "4711"
    }  # fmt: skip
