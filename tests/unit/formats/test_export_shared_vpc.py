"""An export into a company's network names what it needs there, and takes nothing more."""

import re

import pytest

from advisor import api, presets
from advisor.catalog import bundled
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from advisor.model import paths
from advisor.plan.network.vpc_resources import PARTS
from advisor.plan.resources import ResourceKind
from advisor.recommend.edits.existing_vpc import move_into_vpc
from tests.support import tables
from tests.support.pod_subnet_designs import TARGETS, build_design, list_texts
from tests.support.vpc_replies import build_replies, save_replies

pytestmark = pytest.mark.slow

ROUTED, OFFICE = "192.168.0.0/20", "172.30.8.0/22"
CLIENTS = "network.api_client_cidrs"
PRIVATE_API = {"control_plane.endpoint.public": False, "control_plane.private_path": "vpn"}


@pytest.fixture
def vpc(tmp_path):
    return api.read_vpc([save_replies(tmp_path, build_replies())]).build_answers()


def export_with(target, design, changes):
    return export(target, paths.replace(design, changes), bundled())


def list_planned_kinds(design):
    return {resource.kind for plan in PARTS for resource in plan(design, bundled())}


def move_preset(target, vpc):
    return move_into_vpc(presets.load("ha-kops" if target == "kops" else "eks-standard"), vpc, None)


@pytest.mark.parametrize("target", [*TARGETS, "kops"])
def test_subnets_are_tagged_unless_the_tool_does_it(target, vpc):
    design = move_preset(target, vpc)
    exported = export_with(
        target, design, {"workload.clients": "both", "network.endpoints": ["s3"]}
    )
    tagged = re.findall(r"--resources (.*) --tags Key=.*/(.*),", "\n".join(exported.commands))
    expected = [
        (" ".join(subnet.id for subnet in design.network.subnets if subnet.role == role), tag)
        for role, tag in (("public", "elb"), ("private", "internal-elb"))
    ]
    assert tagged == ([] if target == "kops" else expected)
    preflight = list_texts(exported)["preflight.sh"]
    assert preflight.count("check_subnet_tags kubernetes.io") == len(tagged)
    assert "check_gateway_endpoint s3 rtb-" in preflight


@pytest.mark.parametrize("target", [*TARGETS, "kops"])
def test_a_route_does_not_admit_a_network_to_the_api(target, vpc):
    design = paths.replace(move_preset(target, vpc), PRIVATE_API)
    assert design.network.peer_cidrs == (ROUTED,)
    unanswered, answered = (export_with(target, design, c) for c in ({}, {CLIENTS: [OFFICE]}))
    assert ROUTED not in unanswered.text + answered.text
    assert CLIENTS in {placeholder.field for placeholder in unanswered.placeholders}
    assert CLIENTS not in {placeholder.field for placeholder in answered.placeholders}
    assert OFFICE in re.sub("#.*", "", answered.text)


def test_reading_a_vpc_again_keeps_the_api_clients(vpc):
    design = paths.replace(presets.load("eks-private"), {"network.peer_cidrs": [OFFICE]})
    moved = move_into_vpc(move_into_vpc(design, vpc, None), vpc, None)
    assert moved.network.api_client_cidrs == (OFFICE,)


@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize("exist", [False, True])
def test_existing_endpoints_are_neither_created_nor_priced(target, exist):
    subnets = paths.get_plain(build_design("unread-routes", target), "network.subnets")
    network = {"vpc_id": "vpc-00000a1b", "subnets": subnets, "endpoints_exist": exist}
    changes = {f"network.{name}": value for name, value in network.items()}
    design = paths.replace(build_design("private-only", target), changes)
    exported = export(target, design, bundled())
    text = "".join(list_texts(exported).values())
    assert bool(re.search('::VPCEndpoint|"aws_vpc_endpoint"|additionalEndpoint', text)) != exist
    assert ("The creation adds these endpoints" in " ".join(exported.header)) != exist
    assert ("skipEndpointCreation: true" in text) == (exist and target == "eksctl")
    assert (ResourceKind.VPC_ENDPOINT in list_planned_kinds(design)) != exist


def test_a_new_vpc_has_no_existing_endpoints():
    design = paths.replace(presets.load("eks-private"), {"network.endpoints_exist": True})
    assert ResourceKind.VPC_ENDPOINT in list_planned_kinds(design)


@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize("layout", ["private", "compact"])
def test_a_new_vpc_with_external_egress_is_connected_before_nodes_join(target, layout):
    changes = {"network.nat.mode": "external", "network.subnet_layout": layout}
    design = paths.replace(build_design("private-only", target), changes)
    exported = export(target, design, bundled())
    step = "add a default route" if target == "eksctl" else "Create and connect the VPC first"
    before, _ = re.split(r"Step 2: |\./apply\.sh --create", " ".join(exported.header), maxsplit=1)
    assert step in before
    assert re.search("cannot be deployed alone|connect the VPC", " ".join(exported.file_steps))
    text, is_used = "".join(list_texts(exported).values()), layout == "compact"
    assert bool(re.search("::InternetGateway|aws_internet_gateway", text)) == is_used
    assert (ResourceKind.INTERNET_GATEWAY in list_planned_kinds(design)) == is_used


def test_cluster_api_subnets_without_a_role_have_an_unknown_one():
    design = tables.build_design(tables.CAPA | tables.EXISTING_SUBNETS)
    text = export("capa", design, bundled()).text
    for content, is_unknown in ((text, False), (re.sub(r" +isPublic: .*\n", "", text), True)):
        imported = import_file(content.encode(), "shop.yaml", catalog=bundled()).design
        assert ("network.subnets[].role" in imported.origin.assumed) == is_unknown
