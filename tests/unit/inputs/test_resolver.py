"""Which files a reference stands for, and their roles."""

from __future__ import annotations

import json
import logging
from pathlib import Path

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.errors import AdvisorError, DocumentError, NotFoundError
from advisor.formats.input_files import Role
from advisor.formats.registry import get_reader
from advisor.formats.writing import export
from advisor.inputs import InputKind, InputOptions, resolve, resolve_fleet
from advisor.store.designs import DesignStore
from tests.support.root_module import MAIN, NODE_GROUP, plan_json, write_module

CATALOG = bundled()
INFRA = Path("infra")


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def roles(reference="infra", **options):
    return {each.name: each.role for each in resolve(reference, InputOptions(**options)).files}


def design(**options):
    return resolve("infra", InputOptions(**options)).read(CATALOG).design


def test_every_file_has_one_role(caplog):
    extra = 'module "m" { source = "./m" }\nlocals { text = file("${path.module}/boot.sh") }\n'
    files = {"x.tf": extra, "m/m.tf": "", "boot.sh": "echo (", "values": "size = 3\n"}
    write_module(INFRA, files | {"plan.json": plan_json(), "unused.tfvars": "size = 9\n"})
    environment = {"TF_VAR_size": "7", "TF_VAR_undeclared": "x"}
    with caplog.at_level(logging.DEBUG, "advisor"):
        assert roles(var_files=("values",), environment=environment) == {
            "infra/main.tf": Role.CONFIGURATION,
            "infra/x.tf": Role.CONFIGURATION,
            "infra/m/m.tf": Role.CONFIGURATION,
            "infra/boot.sh": Role.INCLUDED,
            "TF_VAR_size": Role.ENVIRONMENT,
            "infra/values": Role.VARIABLES,
            "infra/plan.json": Role.PLAN,
        }
    assert "Reading module infra/m" in caplog.text
    assert "Using infra/values as variables" in caplog.text
    assert "TF-010" not in {each.finding.rule for each in resolve("infra").read(CATALOG).findings}


@pytest.mark.slow
def test_variables_follow_terraform_precedence(monkeypatch):
    write_module(INFRA)
    monkeypatch.setenv("TF_VAR_size", "50")
    assert design().nodes.pools[0].desired == 3
    environment = {"TF_VAR_size": "4", "TF_VAR_types": '["m6i.large"]', "TF_VAR_release": "1.30"}
    found = design(environment=environment)
    assert (found.nodes.pools[0].desired, found.kubernetes.version) == (4, "1.30")
    assert found.nodes.pools[0].instance_types == ("m6i.large",)
    names = ["terraform.tfvars", "terraform.tfvars.json", ".auto.tfvars", "a.auto.tfvars.json"]
    for size, name in enumerate(names, 5):
        text = json.dumps({"size": size}) if name.endswith(".json") else f"size = {size}\n"
        write_module(INFRA, {name: text})
        assert design(environment=environment).nodes.pools[0].desired == size
    assert design(var_files=("terraform.tfvars",)).nodes.pools[0].desired == 5


def test_a_value_from_the_environment_is_not_patched():
    write_module(INFRA)
    files = resolve("infra", InputOptions(environment={"TF_VAR_release": "1.34"})).files
    texts, (edit,) = get_reader("terraform").patch(
        files, "infra", {"kubernetes.version": "1.35"}, CATALOG
    )
    assert not edit.made
    assert "TF_VAR_release" in edit.where
    assert texts == {each.name: each.text for each in files}


def test_a_current_plan_does_not_prevent_patching():
    write_module(INFRA, {"plan.json": plan_json()})
    files = resolve("infra").files
    texts, _ = get_reader("terraform").patch(
        files, "infra", {"kubernetes.version": "1.34"}, CATALOG
    )
    assert texts["infra/main.tf"] == MAIN.replace("1.33", "1.34")


def with_variable(value, default):
    configuration = {"root_module": {"variables": {"size": {"default": default}}}}
    return plan_json(size=value, variables={"size": {"value": value}}, configuration=configuration)


AUTOSCALED = MAIN.replace(
    "  scaling_config {",
    "  lifecycle { ignore_changes = [scaling_config[0].desired_size] }\n  scaling_config {",
)
ADDED_GROUP = MAIN + NODE_GROUP.replace('"api"', '"batch"')


@pytest.mark.parametrize(
    ("main", "plan", "reason"),
    [
        pytest.param(MAIN, plan_json(), "", id="unchanged"),
        pytest.param(MAIN, with_variable(9, default=3), "", id="planned with -var"),
        pytest.param(AUTOSCALED, plan_json(size=9), "", id="ignore_changes"),
        pytest.param(ADDED_GROUP, plan_json(complete=False), "", id="targeted"),
        pytest.param(MAIN, with_variable(9, default=9), "desired_size", id="default changed"),
        pytest.param(MAIN, plan_json("1.32"), "this.version", id="version changed"),
        pytest.param(MAIN.replace("c6i", "c7i"), plan_json(), "instance_types", id="list changed"),
        pytest.param(ADDED_GROUP, plan_json(), "aws_eks_node_group.batch", id="group added"),
        pytest.param(MAIN.replace(NODE_GROUP, ""), plan_json(), "group.api", id="group removed"),
        pytest.param(MAIN, plan_json()[:-9], "invalid or truncated JSON", id="truncated"),
    ],
)
def test_a_plan_is_used_only_if_it_matches_the_files(main, plan, reason):
    write_module(INFRA, {"main.tf": main, "plan.json": plan})
    (warning,) = resolve("infra").warnings
    assert (reason or "Values come from infra/plan.json") in warning
    assert ("infra/plan.json" in roles()) == (not reason)


EKS_MODULE = """
module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "21.0.0"
  name               = "billing"
  kubernetes_version = "1.33"
  eks_managed_node_groups = {
    api = { name = "api", min_size = 2, max_size = 60, desired_size = 2 }
  }
}
"""


@pytest.mark.parametrize(
    ("old", "new", "used"),
    [("", "", True), ("1.33", "1.34", False), ("60", "70", False), ("api = ", "web = ", False)],
)
def test_a_plan_for_the_public_eks_module(old, new, used):
    plan = json.loads(plan_json(size=9))
    cluster, group = plan["planned_values"]["root_module"]["resources"]
    cluster["address"] = "module.eks.aws_eks_cluster.this[0]"
    group["address"] = 'module.eks.module.eks_managed_node_group["api"].aws_eks_node_group.this[0]'
    group["values"]["node_group_name"] = "api-20260101000000000000000001"
    write_module(INFRA, {"main.tf": EKS_MODULE.replace(old, new), "plan.json": json.dumps(plan)})
    assert ("infra/plan.json" in roles()) == used


def test_a_destroy_plan_is_not_mistaken_for_a_stale_one():
    resources = json.loads(plan_json())["planned_values"]["root_module"]["resources"]
    changes = [each | {"change": {"actions": ["delete"]}} for each in resources]
    write_module(INFRA, {"plan.json": plan_json(planned_values={}, resource_changes=changes)})
    assert "infra/plan.json" in roles()


def test_the_only_root_module_below_a_folder_is_used():
    for folder in ("terraform/environments/prod", "terraform/modules/eks", ".cache/x"):
        write_module(Path(folder))
    write_module(Path("terraform/dns"), {"main.tf": 'resource "aws_route53_zone" "a" {}'})
    assert resolve(".").reference == "terraform/environments/prod/"


def test_each_root_module_below_a_folder_is_a_cluster():
    write_module(Path("shared/eks"))
    for name, size in (("dev", 2), ("prod", 9)):
        call = f'module "eks" {{\n  source = "../../shared/eks"\n  size = {size}\n}}\n'
        write_module(Path("envs", name), {"main.tf": call})
    sizes = {
        each.reference: each.read(CATALOG).design.nodes.pools[0].desired
        for each in resolve_fleet(".")
    }
    assert sizes == {"envs/dev/": 2, "envs/prod/": 9}
    assert resolve(".", InputOptions(cluster="envs/prod/")).name == "envs/prod/"
    with pytest.raises(DocumentError, match="2 deployments"):
        resolve(".").read(CATALOG)


def test_files_that_are_left_out_are_named():
    write_module(INFRA, {"terraform.tfvars": "size = 4\n", "more.tf.json": "{}"})
    assert "more.tf.json is not read" in resolve("infra").warnings[0]
    assert "without terraform.tfvars" in resolve("infra/main.tf").warnings[0]
    assert "--var-file is ignored" in resolve("dev", InputOptions(var_files=("x",))).warnings[0]


def test_a_template_for_iam_roles_next_to_a_cluster_api_export_is_named_as_unread():
    exported = export("capa", presets.load("spot-saver"), CATALOG)
    INFRA.mkdir()
    (INFRA / "cluster.yaml").write_text(exported.text)
    for file in exported.files:
        (INFRA / file.name).write_text(file.text)
    (INFRA / "roles.yaml").write_text(
        'AWSTemplateFormatVersion: "2010-09-09"\nResources:\n  Role: {Type: "AWS::IAM::Role"}\n'
    )
    assert "infra/cluster.yaml" in roles()
    assert "infra/roles.yaml" not in roles()
    assert "roles.yaml is not read" in resolve("infra").warnings[0]


def test_a_template_with_a_terraform_tag_is_not_a_plan():
    template = {"Metadata": {"terraform_version": "1.5"}, "Resources": {}}
    Path("stack.json").write_text(json.dumps(template))
    assert roles("stack.json") == {"stack.json": Role.CONFIGURATION}


def test_a_preset_wins_only_over_a_folder_without_cluster_files():
    Path("dev").mkdir()
    assert resolve("dev").kind is InputKind.PRESET
    assert "contains no cluster files" in resolve("dev").warnings[0]
    Path("dev/cluster.yaml").write_text("apiVersion: eksctl.io/v1alpha5\nkind: [")
    with pytest.raises(DocumentError, match=r"cluster\.yaml"):
        resolve("dev")


def test_a_file_with_the_name_of_a_saved_design(tmp_path):
    store = DesignStore(tmp_path / "home")
    store.save("shop", presets.load("dev"))
    Path("shop").write_text("name: local\n")
    assert resolve("shop", store=store).design().name == "local"
    assert resolve("shop", InputOptions(allow_paths=False), store=store).design().name == "dev"
    with pytest.raises(AdvisorError, match="both a file and a saved design"):
        resolve("shop", store=store, for_writing=True)


@pytest.mark.parametrize("reference", ["", "-", "\0", "a/\0", "x" * 5000], ids=len)
def test_an_unusable_reference_is_an_error(reference):
    write_module(Path())
    with pytest.raises(AdvisorError):
        resolve(reference)


@pytest.mark.slow
def test_selecting_one_of_several_clusters():
    text = "---\n".join(
        export("kops", presets.load(each), CATALOG).text for each in ("dev", "ha-kops")
    )
    Path("both.yaml").write_text(text)
    first, second = (each.cluster for each in resolve_fleet("both.yaml"))
    assert resolve("both.yaml", InputOptions(cluster=second)).read(CATALOG).design.name == "ha-kops"
    with pytest.raises(NotFoundError) as error:
        resolve("both.yaml", InputOptions(cluster="other"))
    assert first in error.value.hint


def test_a_fleet_keeps_instance_groups_with_their_cluster():
    INFRA.mkdir()
    cluster, groups = export("kops", presets.load("dev"), CATALOG).text.rsplit("\n---\n", 1)
    eksctl = export("eksctl", presets.load("eks-standard"), CATALOG).text
    for name, text in {"a": cluster, "b": groups, "c": eksctl, "d": eksctl}.items():
        (INFRA / f"{name}.yaml").write_text(text)
    found = [[Path(file.name).stem for file in each.files] for each in resolve_fleet("infra")]
    assert found == [["a", "b"], ["c"], ["d"]]
