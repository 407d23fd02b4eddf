"""Operators can reach a private API endpoint, in every EKS export."""

import re

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.exporting.folder import README, list_files_with_readme
from advisor.formats.importer import import_file
from advisor.formats.writing import export
from tests.support.cloudformation_templates import Template, document
from tests.support.exported_folders import answer_preset, list_text

VPC, OFFICE = "10.0.0.0/16", "192.168.8.0/22"
FIELD = "network.peer_cidrs"

pytestmark = pytest.mark.parametrize("target", ["eksctl", "cloudformation", "terraform"])


def export_private(target, path, peers=()):
    changes = {"control_plane.private_path": path, FIELD: list(peers)}
    return export(target, answer_preset("eks-private", changes), bundled())


def list_admitted_cidrs(exported):
    if exported.target == "eksctl":
        return set(yaml.safe_load(exported.text)["vpc"].get("extraCIDRs", ()))
    if exported.target == "cloudformation":
        rules = Template(document(exported.text)).of("EC2::SecurityGroupIngress").values()
        return {rule["CidrIp"] for rule in rules if "ClusterSecurityGroupId" in str(rule)}
    rules = re.findall(r"for_each = (.*)\n\n.*cluster_security_group_id", exported.text)
    return set(re.findall(r'"(.*?)"', " ".join(rules)))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("path", ["bastion", "in-vpc-runner", "session-manager"])
def test_a_host_in_the_vpc_is_admitted(target, path):
    exported = export_private(target, path)
    assert list_admitted_cidrs(exported) == {VPC}
    assert FIELD not in {placeholder.field for placeholder in exported.placeholders}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("path", ["vpn", "direct-connect"])
def test_the_scripts_stop_without_the_cidr_of_a_connected_network(target, path):
    exported = export_private(target, path)
    assert FIELD in {placeholder.field for placeholder in exported.placeholders}
    assert "problem 'Connected network CIDRs:' " in list_text(exported)["common.sh"]


@pytest.mark.slow(except_first=True)
def test_a_connected_network_is_admitted_and_imported_without_the_vpc(target):
    exported = export_private(target, "vpn", [OFFICE])
    assert list_admitted_cidrs(exported) == {VPC, OFFICE}
    assert FIELD not in {placeholder.field for placeholder in exported.placeholders}
    imported = import_file(exported.text.encode(), exported.file, catalog=bundled()).design
    assert imported.network.peer_cidrs == (OFFICE,)


@pytest.mark.slow(except_first=True)
def test_a_cidr_gets_one_rule_if_it_is_also_listed_as_a_connected_network(target):
    """The import of a cluster in an existing VPC cannot tell the VPC from other networks."""
    with_both, with_vpc = (export_private(target, "bastion", peers).text for peers in ([VPC], []))
    rule = r"extraCIDRs:\n(?: +- .*\n)+|AWS::EC2::SecurityGroupIngress|cluster_security_group_id\n"
    assert re.findall(rule, with_both) == re.findall(rule, with_vpc) != []


@pytest.mark.slow(except_first=True)
def test_the_kubeconfig_is_written_on_the_host_that_reaches_the_api(target):
    files = list_files_with_readme(export_private(target, "bastion"))
    texts = {file.name: file.text for file in files}
    assert "./apply.sh" in texts[README].partition("Continue on a host")[2]
    # Every run logs in, also one that resumes on another host.
    login = re.search(r"^  prepare (\w+)\n  open_receipts$", texts["apply.sh"], re.MULTILINE)[1]
    body = texts["apply/steps.sh"].partition(f"{login}() {{")[2].partition("\n}")[0]
    assert "aws eks update-kubeconfig" in body


def test_a_public_endpoint_needs_no_rule(target):
    assert not list_admitted_cidrs(export(target, answer_preset("eks-standard"), bundled()))
