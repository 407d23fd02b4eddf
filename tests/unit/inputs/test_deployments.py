"""Which deployments the search of a folder finds, and what it reports as not read."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.errors import NotFoundError
from advisor.formats.writing import export
from advisor.inputs import InputOptions, resolve, resolve_fleet, split_clusters, walk
from advisor.inputs.discovery import NoClusterFilesError
from advisor.inputs.manifest_files import read_named_folders
from tests.support.exported_folders import answer_preset, write_export_directory
from tests.support.root_module import MAIN

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: us-west-2, version: "1.35"}
managedNodeGroups: [{name: web, instanceType: m6i.large, desiredCapacity: 7}]
"""
REMOTE = 'module "cluster" {\n  source = "git::https://example.com/platform/eks.git?ref=v2"\n}\n'


@pytest.fixture(autouse=True)
def _in_repository(tmp_path, monkeypatch):
    (tmp_path / "repository/.git").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "repository")


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def count_nodes(resolved):
    return resolved.read(bundled()).design.nodes.pools[0].desired


def list_sizes(reference=".", **options):
    return {c.label: count_nodes(c) for c in resolve_fleet(reference, InputOptions(**options))}


def list_gaps(reference="."):
    return {gap.subject: gap.describe() for gap in resolve(reference).gaps}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (
            {"eks/env/prod.tfvars": "size = 9", "eks/qa.tfvars.json": '{"size": 4}'},
            {"prod": 9, "qa": 4},
        ),
        (
            {"envs/prod/terraform.tfvars": "size = 9", "envs/qa/terraform.tfvars": "size = 4"},
            {"prod": 9, "qa": 4},
        ),
        ({"eks/prod/eu.tfvars": "size = 9", "eks/qa/eu.tfvars": "size = 4"}, {"prod": 9, "qa": 4}),
        (
            {
                "eks/common.tfvars": "size = 5",
                "eks/prod.tfvars": "size = 9",
                "eks/qa.tfvars": 'release = "1.34"',
            },
            {"prod": 9, "qa": 5},
        ),
        (
            {"eks/prod/nodes.tfvars": "size = 9", "eks/prod/cluster.tfvars": 'release = "1.34"'},
            {"prod": 9},
        ),
        (
            {"eks/prod.tfvars": 'release = "1.34"', "eks/prod.secrets.tfvars": "size = 9"},
            {"prod": 9},
        ),
        (
            {
                "eks/prod.tfvars": "size = 9",
                "eks/example.tfvars": "size = 1",
                "eks/state.tfvars": 'bucket = "b"',
            },
            {"prod": 9},
        ),
    ],
    ids=["files", "folders", "same names", "shared", "parts", "secrets", "not values"],
)
def test_each_variables_file_is_an_environment(files, expected):
    write({"eks/main.tf": MAIN, **{name: f"{text}\n" for name, text in files.items()}})
    assert list_sizes() == {f"eks@{name}": size for name, size in expected.items()}
    assert list_sizes("eks") == expected, "the files may be outside the named folder"


def test_a_variables_file_belongs_to_the_nearest_root_that_declares_its_variables():
    write({"a/eks/main.tf": MAIN, "a/prod.tfvars": "size = 9\n", "b/eks/main.tf": MAIN})
    write(
        {
            "db/main.tf": 'variable "size" {}\nresource "aws_db_instance" "a" {}\n',
            "db/env/big.tfvars": "size = 50\n",
        }
    )
    assert list_sizes() == {"a/eks@prod": 9, "b/eks": 3}
    assert list_sizes("b") == {"eks": 3}


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("local.sizes[terraform.workspace]", {"prod": 9, "qa": 4}),
        ("lookup(local.sizes, local.env, 1)", {"prod": 9, "qa": 4}),
        ('terraform.workspace == "prod" ? 9 : 4', {"prod": 9, "default": 4}),
        ('yamldecode(file("${path.module}/size/${local.env}.yaml")).nodes', {"live": 8}),
    ],
)
def test_workspaces_are_found_in_the_expressions_that_use_them(expression, expected):
    settings = "locals {\n  env = terraform.workspace\n  sizes = { prod = 9, qa = 4 }\n}\n"
    write(
        {"main.tf": MAIN.replace("var.size", expression) + settings, "size/live.yaml": "nodes: 8"}
    )
    assert list_sizes() == expected


def test_a_variables_file_selects_the_workspace_of_its_name():
    main = MAIN.replace('"billing"', '"shop-${terraform.workspace}"')
    write({"main.tf": main, "prod.tfvars": "size = 9\n", "qa.tfvars": "size = 4\n"})
    names = [cluster.read(bundled()).design.name for cluster in resolve_fleet(".")]
    assert names == ["shop-prod", "shop-qa"]
    assert list_sizes(workspace="qa") == {"qa": 4}


@pytest.mark.slow
def test_explicit_variables_files_win_only_for_the_root_that_they_are_for():
    for root in ("a", "b"):
        write(
            {
                f"{root}/main.tf": MAIN,
                f"{root}/x.tfvars": "size = 9\n",
                f"{root}/y.tfvars": "size = 4\n",
            }
        )
    assert list_sizes(var_files=("a/y.tfvars",)) == {"a": 4, "b@x": 9, "b@y": 4}
    assert list_sizes(var_files=("y.tfvars",)) == {"a": 4, "b": 4}
    write({"../secret.tfvars": "size = 6\n"})
    assert list_sizes(var_files=("../secret.tfvars",)) == {"a": 6, "b": 6}


def test_a_command_for_one_cluster_keeps_the_defaults_and_names_the_unused_files():
    write({"eks/main.tf": MAIN, "eks/prod.tfvars": "size = 9\n", "eks/qa.tfvars": "size = 4\n"})
    resolved = resolve("eks", one_cluster=True)
    assert count_nodes(resolved) == 3
    assert [gap.subject for gap in resolved.gaps] == ["eks/prod.tfvars", "eks/qa.tfvars"]
    assert "--cluster" in resolved.gaps[0].remedy
    selected = resolve("eks", InputOptions(cluster="prod"), one_cluster=True)
    assert (count_nodes(selected), selected.gaps) == (9, ())


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", ["prod", "live/eks@prod", "eks@prod", "prod#aws_eks_cluster.this"])
def test_a_deployment_is_selected_by_any_unique_part_of_its_name(name):
    write(
        {
            "live/eks/main.tf": MAIN,
            "live/eks/prod.tfvars": "size = 9\n",
            "live/eks/qa.tfvars": "size = 4\n",
        }
    )
    assert count_nodes(resolve(".", InputOptions(cluster=name))) == 9
    with pytest.raises(NotFoundError, match="more than one"):
        resolve(".", InputOptions(cluster="live/eks"), one_cluster=True)
    assert list_sizes(cluster="live/eks") == {"live/eks@prod": 9, "live/eks@qa": 4}


def test_clusters_of_every_format_are_found_wherever_they_are():
    kops = "apiVersion: kops.k8s.io/v1alpha2\nkind: {}\nmetadata: {{name: {}}}\nspec: {}\n"
    write(
        {
            "versions.tf": 'terraform { required_version = ">= 1.6" }\n',
            "clusters/prod/cluster.yaml": EKSCTL,
            "modules/main/main.tf": f'terraform {{\n  backend "s3" {{}}\n}}\n{MAIN}',
            "old/cluster.yaml": kops.format("Cluster", "old.example.com", "{}"),
            "old/groups/nodes.yaml": kops.format(
                "InstanceGroup", "nodes", "{role: Node, minSize: 5, maxSize: 5}"
            ),
            "chart/values.yaml": "clusterName: shop\nResources: {}\n",
        }
    )
    assert list_sizes() == {"clusters/prod/cluster.yaml": 7, "modules/main": 3, "old": 5}
    assert list_gaps() == {}


def test_what_is_not_read_is_named_with_the_command_that_helps():
    write(
        {
            "sandbox/main.tf": MAIN,
            "payments/main.tf": REMOTE,
            "modules/eks/main.tf": MAIN,
            "examples/basic/main.tf": MAIN,
            "ml/cluster.yaml": EKSCTL.replace("{name: shop, ", "\n  name: ${NAME}\n#")
            + "{% if a %}\n",
            "broken/main.tf": MAIN,
            "broken/terraform.tfvars.json": "{",
            "sandbox/prod.tfvars": "\0GITCRYPT\0 {{{",
        }
    )
    assert list_sizes() == {"sandbox": 3}
    gaps = list_gaps()
    assert "terraform -chdir=payments init" in gaps.pop("payments")
    assert "no root module calls" in gaps.pop("modules/eks")
    assert "k8s-advisor check examples/basic" in gaps.pop("examples/basic")
    assert "jinja2 ml/cluster.yaml" in gaps.pop("ml/cluster.yaml")
    assert "invalid JSON" in gaps.pop("broken")
    assert "encrypted" in gaps.pop("sandbox/prod.tfvars")
    assert not gaps


def test_the_error_for_a_folder_without_clusters_lists_what_was_not_read():
    write({"payments/main.tf": REMOTE})
    with pytest.raises(NoClusterFilesError, match="in the current folder") as error:
        resolve(".")
    assert "terraform -chdir=payments init" in error.value.hint


def test_a_folder_past_the_limit_is_reported_as_partly_searched(monkeypatch):
    write({"a/main.tf": MAIN, **{f"b/{number}/main.tf": MAIN for number in range(9)}})
    monkeypatch.setattr(walk, "MAX_ENTRIES", 10)
    assert list_sizes() == {"a": 3}
    assert "stops after 10 files and folders" in list_gaps()["b/0 and 8 more folders"]


def test_the_search_reads_nothing_outside_the_repository():
    write({"a/main.tf": MAIN, "../other/main.tf": MAIN, "../other/cluster.yaml": EKSCTL})
    write({"../prod.tfvars": "size = 9\n", "b/main.tf": 'module "m" { source = "../../other" }\n'})
    Path("folder").symlink_to("../other")
    Path("cluster.yaml").symlink_to("../other/cluster.yaml")
    Path("a/prod.tfvars").symlink_to("../../prod.tfvars")
    assert list_sizes() == {"a": 3}
    assert "outside the repository" in list_gaps()["b"]
    assert count_nodes(resolve("b")) == 3, "a root module that is named may use any module"


def test_the_search_stays_inside_the_root_folder():
    write({"served/eks/main.tf": MAIN, "prod.tfvars": "size = 9\n"})
    assert list_sizes(root=Path("served").resolve()) == {"eks": 3}


@pytest.mark.parametrize("text", ["size = 9\n", '{"size": 9}'])
def test_a_variables_file_may_be_a_pipe_or_json_under_any_name(text):
    write({"a/main.tf": MAIN, "b/main.tf": MAIN, "prod.vars": text})
    assert list_sizes(var_files=("prod.vars",)) == {"a": 9, "b": 9}
    reader, writer = os.pipe()
    with os.fdopen(reader) as pipe:
        with os.fdopen(writer, "w") as source:
            source.write(text)
        clusters = resolve_fleet(".", InputOptions(var_files=(f"/dev/fd/{pipe.fileno()}",)))
    assert [count_nodes(cluster) for cluster in clusters] == [9, 9]
    assert not clusters[0].files[-1].editable


def test_variables_files_are_matched_by_name_in_a_folder_for_all_root_modules():
    apps = 'variable "size" {}\nresource "helm_release" "a" {}\n'
    write(
        {
            "roots/eks/main.tf": MAIN,
            "roots/apps/main.tf": apps,
            "values/common.tf": 'variable "size" {}',
        }
    )
    write({"values/prod/eks.tfvars": "size = 9\n", "values/prod/apps.tfvars": "size = 1\n"})
    write(
        {
            "values/prod/common.tfvars": 'release = "1.35"\n',
            "values/test/common.tfvars": "size = 2\n",
        }
    )
    assert list_sizes() == {"roots/eks@prod": 9}


def test_a_module_that_is_named_points_to_the_projects_that_set_its_values():
    write({"modules/eks/main.tf": MAIN.partition("\n")[2]})
    write({"prod/main.tf": 'module "eks" {\n  source = "../modules/eks"\n  size = 9\n}\n'})
    write({"live/terragrunt.hcl": 'terraform {\n  source = "../modules//eks"\n}\n'})
    assert list_gaps("modules/eks").keys() == {"prod", "live"}


def test_shared_declarations_do_not_claim_the_variables_files_below_them():
    write({"roots/eks/main.tf": MAIN, "variables/common.tf": 'variable "size" {}\n'})
    write({"variables/prod/eks.tfvars": "size = 9\n", "variables/qa/eks.tfvars": "size = 4\n"})
    assert list_sizes() == {"roots/eks@prod": 9, "roots/eks@qa": 4}


@pytest.mark.parametrize(
    ("script", "text"),
    [
        (".github/workflows/apply.yml", "env:\n  TF_VAR_size: ${{ vars.SIZE }}\n"),
        ("Makefile", "apply:\n\tterraform apply -var 'size=$(SIZE)'\n"),
        ("scripts/apply.py", 'VALUES = {"size": 9}\nFLAGS = [f"-var={k}=1" for k in VALUES]\n'),
    ],
)
def test_a_default_that_a_script_overrides_is_named(script, text):
    write({"eks/main.tf": MAIN, script: text})
    assert "it sets var.size of eks" in list_gaps()[script]
    write({"eks/terraform.tfvars": "size = 9\n"})
    assert not list_gaps()


def test_the_script_of_another_root_overrides_nothing():
    write({"eks/main.tf": MAIN, "db/tf/a.tf": "", "db/bin/run.sh": "export TF_VAR_size=1\n"})
    assert not list_gaps()


def test_a_root_that_only_adds_node_groups_is_named():
    write({"eks/main.tf": MAIN, "nodes/main.tf": 'resource "aws_eks_node_group" "a" {}\n'})
    assert "not joined with the cluster" in list_gaps()["nodes"]


def test_default_is_a_workspace_unless_it_is_the_fallback():
    sizes = "locals { sizes = { default = 2, prod = 9 } }\n"
    write({"main.tf": sizes + MAIN.replace("var.size", "local.sizes[terraform.workspace]")})
    assert list_sizes() == {"default": 2, "prod": 9}
    assert "the list of workspaces of ." in list_gaps()


def test_a_locked_variables_file_is_not_called_invalid():
    write({"main.tf": MAIN, "terraform.tfvars": "\0GITCRYPT\0a = = ?"})
    resolved = resolve(".")
    gaps = resolved.read(bundled()).design.origin.gaps
    assert [gap.reason for gap in gaps if "tfvars" in gap.subject] == ["it is encrypted"]
    assert not resolved.warnings


BY_STAGE = MAIN.replace("var.size", "local.sizes[local.stage]") + (
    'variable "application" { default = "shop" }\n'
    "locals {\n  sizes = { prod = 9, qa = 4, scratch = 1 }\n  stage = %s\n}\n"
)


@pytest.mark.parametrize(
    "stage",
    [
        'trimprefix(terraform.workspace, "${var.application}-")',
        'replace(terraform.workspace, "shop-", "")',
    ],
)
def test_workspaces_keep_the_prefix_that_the_configuration_removes(stage):
    write({"eks/main.tf": BY_STAGE % stage})
    assert list_sizes() == {"eks@shop-prod": 9, "eks@shop-qa": 4, "eks@shop-scratch": 1}


def test_workspaces_that_select_values_but_cannot_be_found_are_named():
    write({"eks/main.tf": BY_STAGE % 'endswith(terraform.workspace, "live") ? "prod" : "scratch"'})
    assert "for the workspace default" in list_gaps()["the list of workspaces of eks"]
    selected = resolve(".", InputOptions(workspace="shop-live"))
    assert (count_nodes(selected), selected.gaps) == (9, ())


def test_a_workspace_that_only_names_resources_is_no_gap():
    write({"eks/main.tf": MAIN + 'locals { names = ["shop", terraform.workspace] }\n'})
    assert list_gaps() == {}


def test_a_folder_without_a_provider_among_terragrunt_units_is_a_module():
    unit = 'terraform { source = "../../aws/${get_env("CLUSTER_TYPE")}" }\n'
    module = 'variable "name" {}\nresource "aws_eks_cluster" "this" { version = "1.29" }\n'
    write({"aws/managed/main.tf": module, "live/deploy/terragrunt.hcl": unit})
    with pytest.raises(NoClusterFilesError) as raised:
        resolve(".")
    assert "CLUSTER_TYPE=VALUE" in raised.value.hint
    assert "aws/managed, because it is a module" in raised.value.hint


def test_an_eksctl_config_without_a_region_has_an_unknown_one():
    write({"shop.yaml": EKSCTL.replace("region: us-west-2, ", "")})
    assert "placement.region" in resolve(".").read(bundled()).design.origin.assumed


def test_a_named_folder_includes_hidden_folders_and_linked_files(tmp_path):
    write({"apps/.base/a.yaml": "", "apps/.git/b.yaml": "", "../shared/c.yaml": ""})
    Path("apps/c.yaml").symlink_to(tmp_path / "shared/c.yaml")
    assert read_named_folders([Path("apps")]) == (
        {"apps/.base/a.yaml": b"", "apps/c.yaml": b""},
        [],
        [],
    )
    assert list(read_named_folders([Path.cwd() / "apps"], Path.cwd()).files) == [
        "apps/.base/a.yaml"
    ]


def test_a_named_folder_past_the_limit_is_reported(monkeypatch):
    monkeypatch.setattr(walk, "MAX_ENTRIES", 2)
    write({"apps/a.yaml": "", "apps/more/b.yaml": ""})
    files, _, (gap,) = read_named_folders([Path("apps")])
    assert list(files) == ["apps/a.yaml"]
    assert gap.describe().startswith("Not read: apps/more, because the search stops after 2")


def test_a_cluster_that_a_syntax_error_hides_is_named():
    write({"shop.yaml": EKSCTL, "eks/main.tf": 'resource "aws_eks_cluster" "this" {\n  name =\n'})
    assert "eks/main.tf is not valid HCL" in list_gaps()["eks"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", ["openapi.yaml", "dump.json", "eks/dump.json"])
@pytest.mark.parametrize("one_cluster", [False, True])
def test_an_oversized_file_is_one_gap_and_hides_no_cluster(name, one_cluster):
    write({"eks/main.tf": MAIN, name: ""})
    os.truncate(name, 2**27)
    assert count_nodes(resolve(".", one_cluster=one_cluster)) == 3
    (gap,) = (gap for gap in api.load(".").gaps if name in gap.subject)
    assert "too large" in gap.reason


@pytest.mark.parametrize(
    "text",
    ["Resources: [\n", "clusterName: shop\ncontroller: {}\n", "# see kops\n\t: {{ x }\n"],
    ids=["broken", "Helm values", "template"],
)
def test_an_unrelated_file_beside_a_cluster_file_changes_nothing(text):
    write({"cluster.yaml": EKSCTL, "values.yaml": text})
    assert [file.name for file in resolve(".", one_cluster=True).files] == ["cluster.yaml"]


def test_a_named_folder_may_hold_links_and_flow_style():
    write({"../cluster.yaml": "{" + ", ".join(EKSCTL.splitlines()) + "}\n"})
    Path("cluster.yaml").symlink_to("../cluster.yaml")
    assert count_nodes(resolve(".")) == 7


@pytest.mark.parametrize("place", ["apiVersion: ", "kind: ", "provisioner: ", "\n "])
def test_an_object_with_a_no_break_space_is_a_gap(place):
    text = (
        "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata:\n name: a\nprovisioner: b\n"
    )
    pasted = text.replace(place, place.replace(" ", "\N{NO-BREAK SPACE}"))
    write({"cluster.yaml": EKSCTL, "apps/storage.yaml": pasted})
    gaps = {gap.subject: gap.reason for gap in api.load(".").gaps}
    assert "no-break space" in gaps["apps/storage.yaml"]


def test_a_module_that_is_called_through_a_link_is_no_root_module():
    call = 'module "eks" {\n  source = "./modules/eks"\n  size = 9\n}\n'
    write({"shared/eks/main.tf": MAIN, "infra/main.tf": call})
    Path("infra/modules").symlink_to("../shared")
    assert list_sizes() == {"infra": 9}


def test_a_submodule_that_is_not_checked_out_is_a_gap():
    write({"eks/main.tf": MAIN, ".gitmodules": '[submodule "a"]\n\tpath = eks/shop\n'})
    Path("eks/shop").mkdir()
    for reference in (".", "eks"):
        assert "git submodule update --init eks/shop" in list_gaps(reference)["eks/shop"]
    write({"eks/shop/.git": ""})
    assert not list_gaps()


def test_a_folder_with_clusters_below_it_wins_over_a_preset():
    write({"dev/eks/main.tf": MAIN})
    assert list_sizes("dev") == {"eks": 3}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("one_cluster", [False, True])
def test_the_external_etcd_members_of_kubeadm_are_no_clusters(one_cluster):
    write(api.export(api.load("2016-true-ha"), "kubeadm").files)
    (cluster,) = split_clusters(resolve(".", one_cluster=one_cluster))
    assert sum(b"initial-cluster" in file.data for file in cluster.files) == 5


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "target"),
    [
        ("ha-kops", "cloudformation"),
        ("2016-true-ha", "cloudformation"),
        ("ha-kops", "kops"),
        ("ha-kops", "kubeadm"),
        ("ha-kops", "capa"),
        ("eks-standard", "cloudformation"),
        ("eks-standard", "eksctl"),
        ("eks-standard", "terraform"),
        ("eks-standard", "capa"),
    ],
)
def test_an_exported_folder_is_found_from_above(preset, target):
    write_export_directory(export(target, answer_preset(preset), bundled()), Path("infra"))
    (cluster,) = resolve_fleet(".", InputOptions())
    assert cluster.read(bundled()).design.name == preset
