"""What a team edits in a Terraform export, and what it never has to."""

import re

import pytest

from advisor.catalog import bundled
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset

PRESETS = ("eks-standard", "eks-auto", "eks-private", "spot-saver")
SELF_MANAGED = {"nodes.pools[0].kind": "self-managed", "nodes.pools[0].ssh": True}
STANDBY = {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]}


def list_files(preset, changes=None):
    exported = export("terraform", answer_preset(preset, changes), bundled())
    return {file.name: file for file in list_files_with_readme(exported)}


def read_module(files):
    return "".join(f.text for name, f in files.items() if re.fullmatch(r".*\.tf|policies/.*", name))


@pytest.mark.slow
def test_the_backend_and_the_variables_belong_to_the_user_in_every_region():
    files = list_files("eks-standard", STANDBY)
    for folder in ("", "regions/eu-west-1/"):
        assert files[f"{folder}backend.tf"].is_user_owned
        assert files[f"{folder}terraform.tfvars"].is_user_owned
        assert 'backend "' not in files[f"{folder}terraform.tf"].text


@pytest.mark.long
def test_files_that_are_written_once_do_not_depend_on_the_design():
    other = {"name": "shop", "control_plane.deletion_protection": False}
    first, second = list_files("eks-standard", STANDBY), list_files("eks-private", other)
    for name in ("backend.tf", "terraform.tfvars"):
        assert first[name].text == second[name].text == first[f"regions/eu-west-1/{name}"].text


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "changes"),
    [*((name, {}) for name in PRESETS), ("eks-standard", SELF_MANAGED)],
)
@pytest.mark.parametrize("name", ["payments", "payments-" + "x" * 40])
def test_the_region_and_the_cluster_name_are_stated_once(preset, changes, name):
    module = read_module(list_files(preset, changes | {"name": name}))
    assert (module.count("payments"), module.count("eu-central-1")) == (1, 1)


@pytest.mark.slow
def test_a_cluster_name_that_is_a_common_word_replaces_only_the_name():
    usual, common = (read_module(list_files("spot-saver", {"name": n})) for n in ("abcd", "node"))
    assert common == usual.replace('"abcd"', '"node"')


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", ["terraform", "eksctl", "cloudformation"])
def test_no_instruction_asks_to_edit_a_generated_file(target):
    changes = {
        "identity.authentication": "oidc",
        "network.remote_networks": ["192.168.0.0/16"],
        "nodes.pools": [
            {"name": "linux", "kind": "managed-node-group", "image_family": "al2023"},
            {"name": "jobs", "kind": "fargate"},
        ],
    }
    files = list_files_with_readme(
        export(target, answer_preset("eks-standard", changes), bundled())
    )
    text = " ".join(" ".join(file.text.replace("#", " ").split()) for file in files)
    edits = (
        r"[Ii]n (?:cluster|terraform)\.tf\b|under (?:accessConfig|accessEntries|identityProviders)"
        r"|your namespaces|vpcGatewayID|raise [kK]ubernetes_?[vV]ersion|add an AWS::"
    )
    assert re.findall(edits, text) == []
