"""Pod subnets in the three EKS exports, and the address plan that is read back from them."""

from __future__ import annotations

import json
import re

import pytest
import yaml

from advisor import api, presets
from advisor.catalog import bundled
from advisor.changes.transition import Transition
from advisor.errors import ExportError
from advisor.formats.coverage import State
from advisor.formats.exporting.change_steps import add_first_steps, get_own_files
from advisor.formats.exporting.history import History
from advisor.formats.importer import import_file
from advisor.formats.steps.blocks import list_pasted_lines
from advisor.formats.steps.step import Phase, Procedure
from advisor.formats.writing import coverage_of, export
from advisor.model.paths import replace
from tests.support.exported_folders import write_export_directory
from tests.support.pod_subnet_designs import (
    CASES,
    POD_CIDRS,
    TARGETS,
    ZONES,
    build_design,
    describe_addresses,
    export_case,
    list_texts,
)

CATALOG = bundled()
STACK = "aws/network.yaml"


def export_changed(case, target, changes):
    return export(target, replace(build_design(case, target), changes), CATALOG)


def load_resources(exported, file="shop.yaml"):
    return yaml.safe_load(list_texts(exported)[file])["Resources"]


def get_tags(resource):
    return {tag["Key"]: tag["Value"] for tag in resource["Properties"]["Tags"]}


@pytest.mark.slow
def test_the_eni_configs_and_routes_exist_before_the_first_node():
    resources = load_resources(export_case("node-groups", "cloudformation"))
    values = json.loads(resources["VpcCniAddon"]["Properties"]["ConfigurationValues"]["Fn::Sub"])
    assert values["env"]["AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG"] == "true"
    assert values["env"]["ENI_CONFIG_LABEL_DEF"] == "topology.kubernetes.io/zone"
    subnets = {f"${{Zone{az}}}": {"id": f"${{PodSubnet{az}}}"} for az in "ABC"}
    assert values["eniConfig"] == {"create": True, "region": "eu-central-1", "subnets": subnets}
    assert resources["PodSubnetB"]["DependsOn"] == "PodCidr"
    table = resources["PodSubnetBRoutes"]["Properties"]["RouteTableId"]
    assert table == resources["PrivateSubnetBRoutes"]["Properties"]["RouteTableId"]
    first = next(r for r in resources.values() if r["Type"] == "AWS::EKS::Nodegroup")
    assert {"VpcCniAddon", "PodSubnetARoutes"} <= set(first["DependsOn"])


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("case", "extra"), [("karpenter", []), ("discovery", ["kubernetes.io/role/cni"])]
)
def test_pod_subnets_attract_no_nodes_and_no_load_balancers(case, extra):
    tags = get_tags(load_resources(export_case(case, "cloudformation"))["PodSubnetA"])
    assert list(tags) == ["Name", "kubernetes.io/role/pod", *extra]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("custom", "trunk", "reserved", "max_pods"),
    [
        (False, False, None, None),
        (False, True, "1", 44),
        (True, False, "1", 44),
        (True, True, "2", 30),
    ],
)
def test_reserved_enis_lower_the_pod_limit(custom, trunk, reserved, max_pods):
    """An m6a.2xlarge has 4 ENIs with 15 addresses each."""
    changes = {f"nodes.pools[{i}].instance_types": ["m6a.2xlarge"] for i in (0, 1)} | {
        "network.prefix_delegation": False,
        "network.custom_networking": custom,
        "network.security_groups_for_pods": trunk,
    }
    texts = list_texts(export_changed("karpenter", "eksctl", changes))
    assert (
        yaml.safe_load(texts["addons/values/karpenter.yaml"])["settings"].get("reservedENIs")
        == reserved
    )
    node_class = next(yaml.safe_load_all(texts["shop-karpenter.yaml"]))
    assert node_class["spec"].get("kubelet", {}).get("maxPods") == max_pods
    group = yaml.safe_load(texts["shop.yaml"])["managedNodeGroups"][0]
    assert group.get("maxPodsPerNode") == max_pods


@pytest.mark.parametrize("target", TARGETS)
def test_auto_mode_launches_every_node_from_the_node_class(target):
    exported = export_case("auto-mode", target)
    texts = list_texts(exported)
    node_class, *node_pools = yaml.safe_load_all(texts["shop-nodepools.yaml"])
    spec = node_class["spec"]
    assert spec["podSubnetSelectorTerms"] == [{"tags": {"kubernetes.io/role/pod": "shop"}}]
    assert spec["podSecurityGroupSelectorTerms"] == spec["securityGroupSelectorTerms"]
    names = {pool["spec"]["template"]["spec"]["nodeClassRef"]["name"] for pool in node_pools}
    assert names == {node_class["metadata"]["name"]}
    assert re.search(r"(?i)node_?pools *[:=] \[\]", exported.text)
    assert not re.search(r"(?i)node_?role_?arn", exported.text)
    assert "karpenter.sh/discovery" in texts.get(STACK, exported.text)
    assert "AmazonEKSAutoNodePolicy" in exported.text + texts.get("aws/addons.yaml", "")
    install = texts["addons/install.sh"]
    assert install.index("look_up NODE_CLASS_ROLE") < install.index("apply shop-nodepools.yaml")
    assert not re.search(r"(?i)name *[:=] \W?metrics-server", exported.text), (
        "an EKS add-on would wait for nodes"
    )
    assert "nodeclasses.eks.amazonaws.com" in texts["teardown.sh"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("case", "cidrs"), [("node-groups", ["100.64.0.0/16"]), ("additions", POD_CIDRS)]
)
def test_vpc_endpoints_admit_the_pods(case, cidrs):
    exported = export_changed(case, "cloudformation", {"network.endpoints": ["sts"]})
    rules = load_resources(exported)["EndpointSecurityGroup"]["Properties"]["SecurityGroupIngress"]
    assert {rule["CidrIp"] for rule in rules} >= set(cidrs)


@pytest.mark.parametrize("target", TARGETS)
def test_additions_to_an_existing_vpc_are_a_separate_step(target):
    exported = export_case("additions", target)
    assert not re.search(r'AWS::EC2::Subnet\b|resource "aws_subnet"', exported.text)
    steps = add_first_steps(exported).folder_plan.procedure.select_steps(Phase.CREATION)
    titles = [step.title for step in steps if step.title]
    assert titles[:2] == ["Check and prepare the account", "Add the pod subnets to the VPC"]
    additions = list_texts(exported)["network/main.tf" if target == "terraform" else STACK]
    assert re.findall(r"rtb-\w+", additions) == ["rtb-0c0", "rtb-0c1", "rtb-0c2"]
    assert "network" in [line for line in exported.teardown if line.startswith(("aws", "tofu"))][-1]


@pytest.mark.slow
def test_eksctl_needs_no_stack_for_existing_subnets_or_its_own_small_vpc():
    assert STACK not in list_texts(export_case("existing-pod-subnets", "eksctl"))
    text = export("eksctl", presets.load("eks-standard"), CATALOG).text.replace(
        "10.0.0.0/16", "10.0.0.0/24"
    )
    imported = import_file(text.encode(), "cluster.yaml", catalog=CATALOG).design
    assert yaml.safe_load(export("eksctl", imported, CATALOG).text)["vpc"]["cidr"] == "10.0.0.0/24"


def test_cluster_api_names_pod_subnets_as_not_exported():
    states = {
        c.path: c.state for c in coverage_of("capa", build_design("node-groups", "capa"), CATALOG)
    }
    assert states["network.pod_vpc_cidr"] is State.NOT_EXPRESSIBLE


@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize(
    ("subnet", "message"),
    [({}, "runs in eu-central-1b, eu-central-1c"), ({"id": "subnet-0b"}, "in a new VPC")],
)
def test_unusable_pod_subnets_are_rejected(target, subnet, message):
    listed = [{"zone": ZONES[0], "cidr": POD_CIDRS[0], **subnet}]
    with pytest.raises(ExportError, match=message):
        export_changed("node-groups", target, {"network.pod_subnets": listed})


def list_fixed_fields(before, after):
    return list(Transition(before, after, bundled(), is_running=True).irreversible_fields)


@pytest.mark.slow
@pytest.mark.parametrize("target", TARGETS)
def test_a_running_cluster_can_gain_pod_subnets_but_not_lose_them(target):
    def plan(earlier, later):
        first, history = export_case(earlier, target), History()
        first.plan_change(get_own_files(first), history)
        second = export_case(later, target)
        change = second.plan_change(get_own_files(second), History(history.entries))
        return change, list_fixed_fields(first.design, second.design)

    change, fixed = plan("existing-vpc", "additions")
    first = Procedure(change.apply).select_steps(Phase.CHANGE)[0]
    assert (fixed, first.title) == ([], "Update the network")
    removals = " ".join(list_pasted_lines(Procedure(change.clean_up)))
    assert ("delete nodegroup" if target == "eksctl" else "drain") in removals
    assert "network.pod_vpc_cidr" in plan("additions", "existing-vpc")[1]


def test_reordered_zones_cannot_swap_pod_subnets_in_use():
    before = build_design("additions", "terraform")
    after = replace(before, {"placement.zones": ZONES[::-1]})
    assert list_fixed_fields(before, after) == ["placement.zones"]


def test_a_stored_eksctl_design_keeps_the_subnets_of_eksctl():
    stored = replace(build_design("compact", "eksctl"), {"network.subnet_layout": "eighths"})
    assert STACK not in list_texts(export("eksctl", stored, CATALOG))


def test_each_region_gets_another_pod_cidr():
    changes = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}
    standby = export_changed("node-groups", "eksctl", changes).regions["eu-west-1"].design
    assert standby.network.pod_vpc_cidr == "100.65.0.0/16"


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_the_folder_reads_back_as_the_same_address_plan(case, tmp_path, pytestconfig):
    in_turn = [TARGETS[list(CASES).index(case) % len(TARGETS)]]
    for target in TARGETS if pytestconfig.getoption("exhaustive") else in_turn:
        write_export_directory(export_case(case, target), tmp_path / target)
        design = api.load(tmp_path / target).design
        assert describe_addresses(design) == describe_addresses(build_design(case, target))
        assert not {"network.vpc_cidr", "network.subnets[].cidr"} & set(design.origin.assumed)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("old", "new"), [("- subnet-000000a2", "- subnet-0ff"), ("role: private", "role: x")]
)
def test_an_outdated_or_invalid_record_leaves_the_cidrs_unknown(old, new):
    text = yaml.safe_dump(yaml.safe_load(export_case("existing-vpc", "cloudformation").text))
    design = import_file(text.replace(old, new).encode(), "shop.yaml", catalog=CATALOG).design
    assert {"network.vpc_cidr", "network.subnets[].cidr"} <= set(design.origin.assumed)
