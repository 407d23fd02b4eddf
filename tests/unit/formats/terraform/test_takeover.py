"""The Terraform export of a running cluster holds the running settings and only imports."""

import json
import re

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.errors import ExportError
from advisor.formats.coverage import State
from advisor.formats.importer import import_file
from advisor.formats.live import LiveCluster, read_live
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from tests.support.aws_services import aws_services, error, of, sign_in
from tests.support.live_clusters import (
    ACCOUNT,
    REGION,
    World,
    addon,
    cluster,
    node_group,
    scaling_group,
    subnet_id,
    template,
)

WEB = "nodes.pools[web]"


@pytest.fixture(scope="module")
def server():
    with aws_services() as services:
        yield services


@pytest.fixture
def import_live(server, monkeypatch):
    sign_in(monkeypatch, server.url)
    server.heal()

    def read(**parts):
        world = World(**parts)
        world.answer_at(server)
        return read_live(LiveCluster(world.cluster["name"], REGION), catalog=bundled()).design

    return read


def take_over(design, changes=None):
    return export("terraform", paths.replace(design, changes or {}), bundled())


def read_file(exported, name):
    (text,) = (each.text for each in exported.apart if each.name == name)
    return " ".join(text.split())


def list_changed_lines(exported):
    (patch,) = exported.files
    lines = re.findall(r"(?m)^([+-]) +(\S.*)", patch.text)
    return [f"{sign}{' '.join(text.split())}" for sign, text in lines]


@pytest.mark.long
def test_every_resource_is_imported_and_nothing_is_installed(import_live):
    exported = take_over(import_live())
    declared = re.findall(r'(?m)^resource "(\w+)" "(\w+)"', exported.text)
    assert sorted(map(".".join, declared)) == sorted(re.findall(r"to = (\S+)", exported.text))
    assert f'"{len(declared)} to import, 0 to add' in " ".join(exported.header)
    assert exported.commands == [
        "tofu init",
        "tofu plan -out=plan",
        "tofu show -json plan | k8s-advisor check -",
        "tofu apply plan",
    ]
    assert not exported.files
    assert {each.state for each in exported.coverage} == {State.EXPRESSED, State.INFORMS_ONLY}


@pytest.mark.long
def test_saved_design_gives_the_same_export(import_live):
    design = import_live()
    assert take_over(read_design(write_design(design), "saved")) == take_over(design)


@pytest.mark.slow
def test_secrets_are_not_stored(import_live):
    values = json.dumps({"env": {"API_TOKEN": "hunter2"}})
    design = import_live(
        addons=[addon("vpc-cni", "v1.21.1-eksbuild.1", configurationValues=values)]
    )
    stored = write_design(design) + take_over(design).text
    assert "hunter2" not in stored
    assert template()["UserData"] not in stored


@pytest.mark.long
def test_only_the_older_group_is_pinned(import_live):
    groups = [node_group("old", version="1.34"), node_group(), node_group("own", amiType="CUSTOM")]
    text = read_file(take_over(import_live(node_groups=groups)), "nodes.tf")
    assert re.findall(r" version = (\S+)", text) == ['"1.34"', "aws_eks_cluster.this.version"]


@pytest.mark.long
def test_names_that_a_design_cannot_hold_are_kept(import_live):
    groups = [node_group("Batch_Jobs"), node_group("batch-jobs", labels={"for": "${x}"})]
    exported = take_over(import_live(cluster=cluster("Shop_EU"), node_groups=groups))
    imports = read_file(exported, "imports.tf")
    assert 'batch_jobs id = "Shop_EU:Batch_Jobs"' in imports
    assert 'batch_jobs_2 id = "Shop_EU:batch-jobs"' in imports
    assert '{ "for" = "$${x}" }' in exported.text


@pytest.mark.long
def test_oidc_provider_of_another_cluster_is_not_imported(import_live):
    other = f"arn:aws:iam::{ACCOUNT}:oidc-provider/token.actions.githubusercontent.com"
    imports = read_file(take_over(import_live(trusted=[other, *World().trusted])), "imports.tf")
    assert World().trusted[0] in imports
    assert other not in imports


@pytest.mark.long
def test_readme_names_what_stays_outside(import_live, server):
    server.fail(error("AccessDeniedException", 403), of("ListAddons"))
    design = import_live(
        scaling_groups=[scaling_group("legacy", None)], templates={"lt-legacy": template()}
    )
    header = take_over(design).header
    assert "Self-managed Auto Scaling groups: legacy." in header
    assert "What the import could not read: add-ons." in header


@pytest.mark.long
def test_design_changes_are_a_separate_patch(import_live):
    design = import_live()
    changes = {
        "control_plane.support_type": "extended",
        "addons.installed[coredns].version": "v1.13.3-eksbuild.1",
        f"{WEB}.max": 12,
        f"{WEB}.labels": {"tier": "front"},
        f"{WEB}.taints": [],
    }
    exported = take_over(design, changes)
    assert exported.apart == take_over(design).apart
    lines = list_changed_lines(exported)
    assert '+support_type = "EXTENDED"' in lines
    assert '+addon_version = "v1.13.3-eksbuild.1"' in lines
    assert {"+max_size = 12", "-taint {"} <= {*lines}
    assert any('"front"' in line for line in lines)
    assert not any(line.startswith('-"alpha.eksctl.io') for line in lines)
    commands = exported.commands
    assert commands.index("tofu apply plan") < commands.index("patch -p1 -i improvements.patch")


@pytest.mark.long
def test_size_is_split_across_the_groups_of_each_zone(import_live):
    groups = [node_group(f"web-{REGION}{zone}", subnets=[subnet_id(zone)]) for zone in "ab"]
    exported = take_over(import_live(node_groups=groups), {f"{WEB}.max": 21})
    added = [line for line in list_changed_lines(exported) if line[0] == "+"]
    assert added == ["+max_size = 11", "+max_size = 10"]


@pytest.mark.long
def test_changes_that_are_not_exported_are_named(import_live):
    design = import_live(node_groups=[node_group(), node_group("jobs")])
    changes = {
        "kubernetes.version": "1.36",
        "network.flow_logs": True,
        f"{WEB}.instance_types": ["c7g.xlarge"],
        "nodes.pools[jobs].name": "batch",
    }
    exported = take_over(design, changes)
    missing = {each.path for each in exported.coverage if each.state is State.NOT_EXPRESSIBLE}
    renamed = {"nodes.pools[jobs]", "nodes.pools[batch].name"}
    assert missing == {*changes} - {"nodes.pools[jobs].name"} | renamed
    assert (exported.apart, exported.files) == (take_over(design).apart, ())


@pytest.mark.long
def test_restricted_ssh_access_is_not_reported_as_open(import_live):
    def list_findings(access):
        text = take_over(import_live(node_groups=[node_group(remoteAccess=access)])).text
        design = import_file(text.encode(), "main.tf", catalog=bundled()).design
        return {each.rule for each in api.check(api.load(design)).findings}

    assert "SEC-007" in list_findings({"ec2SshKey": "ops"})
    assert "SEC-007" not in list_findings({"ec2SshKey": "ops", "sourceSecurityGroups": ["sg-1"]})


@pytest.mark.slow
def test_renamed_design_is_a_new_cluster(import_live):
    assert "import {" not in take_over(import_live(), {"name": "shop-copy"}).text


@pytest.mark.slow
def test_design_from_an_earlier_release_ignores_all_changes(import_live):
    exported = take_over(import_live(), {"origin.resources": [], "origin.baseline": ""})
    assert exported.text.count("ignore_changes") == exported.text.count("import {") == 8
    assert set(re.findall(r"ignore_changes += (\w+)", exported.text)) == {"all"}
    assert "import --live eks:shop" in " ".join(exported.header)


@pytest.mark.slow
def test_argument_names_cannot_inject_code(import_live):
    arguments = {'provisioner "local-exec"': {"command": "true"}}
    resources = [{"type": "aws_eks_cluster", "id": "shop", "arguments": arguments}]
    with pytest.raises(ExportError, match="invalid argument"):
        take_over(import_live(), {"origin.resources": resources})
