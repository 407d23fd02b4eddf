"""Commands on a repository whose environments are Terragrunt units."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

from advisor.formats.terraform.terragrunt.sources import parse_source_url
from advisor.inputs import resolve
from tests.support.terragrunt_cases import write_files

INCLUDE = 'include "root" { path = find_in_parent_folders("root.hcl") }\n'
SHARED = {
    "live/root.hcl": """
locals {
  env = yamldecode(file(find_in_parent_folders("env.yaml")))
}
generate "provider" {
  path      = "provider.tf"
  if_exists = "overwrite"
  contents  = <<EOF
provider "aws" {
  allowed_account_ids = [${get_aws_account_id()}]
  assume_role { role_arn = "arn:aws:iam::${get_aws_account_id()}:role/ci" }
  region = "${local.env.region}"
}
EOF
}
inputs = { name = local.env.name, endpoint_public_access_cidrs = local.env.cidrs }
""",
    "common/eks.hcl": """
terraform { source = "tfr:///terraform-aws-modules/eks/aws?version=21.3.0" }
dependency "vpc" {
  config_path  = "../vpc"
  mock_outputs = { vpc_id = "vpc-mock", private_subnets = ["subnet-mock"] }
}
inputs = {
  vpc_id                 = dependency.vpc.outputs.vpc_id
  subnet_ids             = dependency.vpc.outputs.private_subnets
  endpoint_public_access = true
  eks_managed_node_groups = {
    main = { instance_types = ["m6i.large"], metadata_options = { http_tokens = "optional" } }
  }
}
""",
}
VPC = """
terraform { source = "git@github.com:terraform-aws-modules/terraform-aws-vpc.git//.?ref=v6.0.0" }
inputs = {
  cidr               = "10.7.0.0/16"
  azs                = ["us-west-2a", "us-west-2b"]
  private_subnets    = ["10.7.0.0/20", "10.7.16.0/20"]
  public_subnets     = ["10.7.64.0/24", "10.7.65.0/24"]
  enable_nat_gateway = true
}
"""
EKS = """include "eks" {
  path           = "../../../common/eks.hcl"
  merge_strategy = "deep"
}
inputs = {
  kubernetes_version = "1.34"
  eks_managed_node_groups = { main = { min_size = 3, desired_size = 3, max_size = 6 } }
}
"""
BATCH = """
terraform {
  source = "tfr:///terraform-aws-modules/eks/aws//modules/eks-managed-node-group?version=21.3.0"
}
dependency "eks" { config_path = "../eks" }
dependency "vpc" { config_path = "../vpc" }
inputs = {
  name           = "batch"
  cluster_name   = dependency.eks.outputs.cluster_name
  subnet_ids     = dependency.vpc.outputs.private_subnets
  instance_types = ["c6i.4xlarge"]
  min_size       = 2
  desired_size   = 2
  max_size       = 9
}
"""
ENDPOINTS = """
terraform { source = "tfr:///terraform-aws-modules/vpc/aws//modules/vpc-endpoints?version=6.0.0" }
dependency "vpc" { config_path = "../vpc" }
inputs = {
  vpc_id    = dependency.vpc.outputs.vpc_id
  endpoints = { s3 = { service = "s3", service_type = "Gateway" } }
}
"""
LOCAL_MODULE = """
variable "kubernetes_version" { default = "1.29" }
module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "21.3.0"
  kubernetes_version = var.kubernetes_version
}
"""
PROD = "live/prod/eks/terragrunt.hcl"


@pytest.fixture
def repository(run, tmp_path):
    files = SHARED | {
        "live/prod/batch/terragrunt.hcl": INCLUDE + BATCH,
        "live/prod/endpoints/terragrunt.hcl": INCLUDE + ENDPOINTS,
    }
    for name in ("dev", "prod"):
        files[f"live/{name}/env.yaml"] = f"name: {name}\nregion: us-west-2\ncidrs: [0.0.0.0/0]\n"
        files[f"live/{name}/vpc/terragrunt.hcl"] = INCLUDE + VPC
        files[f"live/{name}/eks/terragrunt.hcl"] = INCLUDE + EKS
    write_files(tmp_path, files)
    subprocess.run(["git", "init", "-q"], check=True)
    return tmp_path


def read_design(reference):
    return read_part(resolve(reference))


def read_part(resolved):
    from advisor.catalog import bundled

    return resolved.read(bundled()).design


def replace_text(name, old, new):
    Path(name).write_text(Path(name).read_text().replace(old, new))


def locate_findings(run, reference):
    findings = json.loads(run("check", reference, "--format", "sarif").out)["runs"][0]["results"]
    places = {
        finding["ruleId"]: finding["locations"][0]["physicalLocation"] for finding in findings
    }
    return {
        rule: f"{place['artifactLocation']['uri']}:{place['region']['startLine']}"
        for rule, place in places.items()
    }


def list_deployments(reference="."):
    return [deployment.name for deployment in resolve(reference).repository.deployments]


@pytest.mark.slow
def test_each_cluster_unit_is_a_deployment(repository):
    assert list_deployments() == ["live/dev/eks", "live/prod/eks"]


@pytest.mark.slow
@pytest.mark.parametrize("reference", ["live/prod/eks", PROD])
def test_cluster_has_its_network_and_the_node_groups_of_other_units(repository, reference):
    design = read_design(reference)
    assert (design.name, design.placement.region) == ("prod", "us-west-2")
    assert str(design.network.vpc_cidr) == "10.7.0.0/16"
    assert {pool.name: pool.desired for pool in design.nodes.pools} == {"main": 3, "batch": 2}


def test_generated_provider_sets_the_region(repository):
    replace_text("common/eks.hcl", '"../vpc"', '"../none"')
    replace_text("live/dev/env.yaml", "us-west-2", "eu-north-1")
    assert read_design("live/dev/eks").placement.region == "eu-north-1"


@pytest.mark.slow
def test_finding_points_to_the_line_that_sets_the_value(repository, run):
    places = locate_findings(run, "live/dev/eks")
    assert places["UPG-002"] == "live/dev/eks/terragrunt.hcl:7"
    assert places["NODE-013"] == "common/eks.hcl:12"
    assert "NET-023" in places
    assert "NET-023" not in locate_findings(run, "live/prod/eks")  # a unit adds the S3 endpoint


@pytest.mark.long
def test_advise_edits_the_file_that_sets_the_value(repository, run):
    run("advise", "live/prod/eks", "--rule", "UPG-002", "--in-place")
    assert '"1.35"' in Path(PROD).read_text()
    assert '"1.34"' in Path("live/dev/eks/terragrunt.hcl").read_text()


@pytest.mark.long
def test_advise_adds_an_input_to_the_unit(repository, run):
    run("advise", "live/prod/eks", "--rule", "CP-014", "--environment", "production", "--in-place")
    assert "deletion_protection = true" in Path(PROD).read_text()


@pytest.mark.slow
def test_advise_does_not_edit_a_decoded_file(repository, run):
    replace_text(PROD, '"1.34"', 'yamldecode(file("../env.yaml")).version')
    replace_text("live/prod/env.yaml", "name:", 'version: "1.34"\nname:')
    assert locate_findings(run, "live/prod/eks")["UPG-002"] == "live/prod/env.yaml:1"
    done = run("advise", "live/prod/eks", "--rule", "UPG-002")
    assert not done.out
    assert "Cannot edit the version of" in " ".join(done.err.split())


@pytest.mark.long
def test_upgrade_applies_each_unit_with_terragrunt(repository, run):
    text = " ".join(run("upgrade", "-v", "live/prod/eks", "--to", "1.35").out.split())
    for unit in ("eks", "batch"):
        assert f"terragrunt run --working-dir live/prod/{unit} -- apply step" in text
    assert "live/prod/vpc --" not in text


@pytest.mark.long
def test_compare_sees_a_change_in_another_unit(repository, run):
    git = ["git", "-c", "user.name=test", "-c", "user.email=test@example.com"]
    subprocess.run([*git, "add", "live", "common"], check=True)
    subprocess.run([*git, "commit", "-qm", "Add"], check=True)
    replace_text("live/prod/batch/terragrunt.hcl", "desired_size   = 2", "desired_size   = 8")
    assert "2 -> 8" in run("compare", "--base", "HEAD", "live/prod/eks").out


@pytest.mark.slow
def test_input_of_another_module_version_is_ignored_and_reported(repository, run):
    replace_text(PROD, "kubernetes_version", "cluster_version")
    assert "Rename it to kubernetes_version" in " ".join(resolve(PROD).warnings)
    assert "TF-013" not in locate_findings(run, "live/prod/eks")
    assert "kubernetes.version" in read_design(PROD).origin.assumed


@pytest.mark.slow
def test_broken_unit_hides_no_other(repository):
    replace_text(PROD, "../../../common/eks.hcl", "none.hcl")
    assert list_deployments() == ["live/dev/eks"]
    assert any("none.hcl does not exist" in gap.reason for gap in resolve(".").gaps)


def write_unit(top, source):
    unit = f'terraform {{ source = "{source}" }}\ninputs = {{ kubernetes_version = "1.35" }}\n'
    write_files(top, {PROD: unit})


def test_module_of_a_unit_is_no_deployment(run, tmp_path):
    write_files(tmp_path, {"catalog/eks/main.tf": LOCAL_MODULE, "live/terragrunt.hcl": "a = b.c"})
    write_unit(tmp_path, "../../../catalog//eks")
    assert list_deployments() == ["live/prod/eks"]
    assert not resolve(".").gaps
    assert read_design(".").kubernetes.version == "1.35"


def test_unset_environment_variable_is_named_instead_of_the_defaults(run, tmp_path):
    write_files(tmp_path, {"catalog/eks/main.tf": LOCAL_MODULE})
    write_unit(tmp_path, '../../../${get_env("STAGE")}/eks')
    done = run("check", ".")
    assert done.code == 2
    assert "STAGE=VALUE k8s-advisor check live/prod/eks/" in " ".join(done.err.split())


@pytest.mark.slow
def test_private_source_is_read_once_it_is_downloaded(run, tmp_path):
    source = "git::https://example.com/catalog.git//eks?ref=v2"
    write_unit(tmp_path, source)
    download = "live/prod/eks/.terragrunt-cache/a/b"
    marker = f"{download}/.terragrunt-source-version"
    write_files(tmp_path, {f"{download}/eks/main.tf": LOCAL_MODULE, marker: "another ref"})
    hint = "terragrunt init --working-dir live/prod/eks"
    assert hint in " ".join(run("check", ".").err.split())
    write_files(tmp_path, {marker: parse_source_url(source, "").download_version})
    assert read_design(".").kubernetes.version == "1.35"
    done = run("advise", ".", "--rule", "CP-014", "--environment", "production")
    assert not done.out
    assert "not set in an editable file" in " ".join(done.err.split())


def test_module_that_init_downloaded_for_a_local_source_is_read(run, tmp_path):
    call = (
        'module "a" {\nsource = "example/a/aws"\nkubernetes_version = var.kubernetes_version\n}\n'
    )
    modules = "live/prod/eks/.terragrunt-cache/a/b/eks/.terraform/modules"
    entry = {"Key": "a", "Source": "example/a/aws", "Dir": ".terraform/modules/a"}
    files = {
        "catalog/eks/main.tf": 'variable "kubernetes_version" {}\n' + call,
        f"{modules}/modules.json": json.dumps({"Modules": [entry]}),
        f"{modules}/a/main.tf": LOCAL_MODULE,
    }
    write_files(tmp_path, files)
    write_unit(tmp_path, "../../../catalog//eks")
    assert read_design("live/prod/eks").kubernetes.version == "1.35"


def test_unit_that_takes_its_values_from_a_stack_is_no_deployment(run, tmp_path):
    write_files(tmp_path, {"modules/eks/main.tf": LOCAL_MODULE})
    write_unit(tmp_path, "../../../modules//eks")
    replace_text(PROD, '"1.35"', "values.version")
    done = run("check", ".")
    assert done.code == 2
    assert "terragrunt stack generate" in " ".join(done.err.split())


def test_broken_unit_that_adds_to_the_cluster_is_named(repository):
    replace_text("live/prod/batch/terragrunt.hcl", "root.hcl", "none.hcl")
    assert [gap.subject for gap in resolve(PROD).gaps] == ["live/prod/batch"]


@pytest.mark.slow
def test_computed_source_of_a_public_module_is_recognized(repository):
    replace_text("common/eks.hcl", "modules/eks/aws", 'modules/${lower("EKS")}/aws')
    assert list_deployments() == ["live/dev/eks", "live/prod/eks"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("setting", "is_excluded"),
    [
        ("skip = true", True),
        ("skip = false", False),
        ('skip = run_cmd("is-off")', False),
        ('exclude {\n  if = 1 < 2\n  actions = ["all_except_output"]\n}', True),
        ('exclude {\n  if = true\n  actions = ["destroy"]\n}', False),
        ('exclude {\n  if = false\n  actions = ["all"]\n}', False),
    ],
)
def test_an_excluded_unit_is_named_instead_of_checked(repository, setting, is_excluded):
    Path("live/dev/eks/terragrunt.hcl").write_text(f"{INCLUDE}{EKS}{setting}\n")
    resolved = resolve(".")
    assert len(resolved.repository.deployments if resolved.parts else [resolved]) == 2 - is_excluded
    assert [gap.subject for gap in resolved.gaps] == ["live/dev/eks"] * is_excluded
    assert read_design("live/dev/eks/").name == "dev"


@pytest.mark.slow
def test_skip_in_an_included_file_is_for_that_file(repository):
    Path("live/root.hcl").write_text(SHARED["live/root.hcl"] + "skip = true\n")
    assert len(resolve(".").parts) == 2


def test_an_excluded_unit_adds_no_node_group(repository):
    Path("live/prod/batch/terragrunt.hcl").write_text(f"{INCLUDE}{BATCH}skip = true\n")
    assert [pool.name for pool in read_design("live/prod/eks/").nodes.pools] == ["main"]
    assert "live/prod/batch" in [gap.subject for gap in resolve("live/prod/eks/").gaps]


EXCLUDES = 'exclude {\n  if = true\n  actions = ["all"]\n  exclude_dependencies = %s\n}\n'


def write_excluded_dependent(top, target, setting):
    unit = f'dependencies {{ paths = ["../{target}"] }}\n{EXCLUDES % setting}'
    write_files(top, {"live/prod/app/terragrunt.hcl": unit, "live/prod/app/main.tf": ""})


@pytest.mark.slow
@pytest.mark.parametrize(("setting", "count"), [("true", 1), ("false", 2)])
def test_exclude_dependencies_excludes_a_cluster(repository, setting, count):
    write_excluded_dependent(repository, "eks", setting)
    assert list_deployments() == ["live/dev/eks", "live/prod/eks"][:count]
    reasons = " ".join(gap.reason for gap in resolve(".").gaps)
    assert ("exclude_dependencies in live/prod/app" in reasons) is (count == 1)


def test_exclude_dependencies_excludes_a_node_group(repository):
    write_excluded_dependent(repository, "batch", "true")
    assert [pool.name for pool in read_design("live/prod/eks/").nodes.pools] == ["main"]
    assert "live/prod/batch" in [gap.subject for gap in resolve("live/prod/eks/").gaps]


@pytest.mark.slow
def test_distant_unit_that_adds_to_the_cluster_is_named(repository):
    write_files(repository, {"nodes/prod/terragrunt.hcl": BATCH.replace("../", "../../live/prod/")})
    dev, prod = resolve(".").parts
    assert [gap.subject for gap in prod.gaps] == ["nodes/prod"]
    assert not dev.gaps


@pytest.mark.slow
def test_cycle_in_a_unit_that_adds_to_the_cluster_hides_no_cluster(repository):
    replace_text(
        "live/prod/batch/terragrunt.hcl", '"batch"', 'read_terragrunt_config("terragrunt.hcl")'
    )
    assert list_deployments() == ["live/dev/eks", "live/prod/eks"]
    assert "cycle" in resolve(PROD).gaps[0].reason


@pytest.mark.parametrize("source", ["../../../catalog//eks", "${get_repo_root()}/catalog//eks"])
@pytest.mark.parametrize("one_cluster", [False, True])
def test_included_file_at_the_top_is_not_read_as_a_unit(run, tmp_path, source, one_cluster):
    subprocess.run(["git", "init", "-q"], check=True)
    unit = 'include { path = find_in_parent_folders() }\ninputs = { kubernetes_version = "1.35" }\n'
    shared = f'terraform {{ source = "{source}" }}\n'
    write_files(
        tmp_path, {"catalog/eks/main.tf": LOCAL_MODULE, "terragrunt.hcl": shared, PROD: unit}
    )
    assert resolve(".", one_cluster=one_cluster).files[0].name == PROD


def test_unit_above_other_units_is_a_deployment(run, tmp_path):
    below = {f"live/prod/eks/apps/{name}": "" for name in ("terragrunt.hcl", "main.tf")}
    write_files(tmp_path, {"catalog/eks/main.tf": LOCAL_MODULE, **below})
    write_unit(tmp_path, "../../../catalog//eks")
    assert list_deployments() == ["live/prod/eks"]


def test_cluster_in_a_generated_file_is_a_deployment(run, tmp_path):
    unit = f'generate "a" {{\npath = "a.tf"\ncontents = <<EOF{LOCAL_MODULE}EOF\n}}\n'
    write_files(tmp_path, {PROD: unit + 'inputs = { kubernetes_version = "1.35" }\n'})
    assert read_design(".").kubernetes.version == "1.35"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "remedy"),
    [
        (
            {"terragrunt.hcl": "", "main.tf": 'module "eks" { source = "example/eks/aws" }\n'},
            "terragrunt init --working-dir other/eks",
        ),
        ({"terragrunt.hcl": "", "main.tf": 'resource "aws_eks_cluster" = {'}, "syntax error"),
        (
            {
                "main.tf": "",
                "terragrunt.hcl": 'generate "a" {\npath = "a.tf"\n'
                'contents = file(get_env("STAGE", "dev"))\n}\n',
            },
            "Set STAGE",
        ),
        (
            {
                "prod/terragrunt.hcl": 'terraform { source = "git::https://example.com/a.git" }\n'
                'inputs = { cluster_version = "1.35" }\n'
            },
            "terragrunt init --working-dir other/eks/prod",
        ),
    ],
)
def test_unit_that_may_hide_a_cluster_is_named(repository, files, remedy):
    write_files(repository / "other/eks", files)
    [gap] = resolve(".").gaps
    assert remedy in gap.remedy


def test_variables_files_in_a_unit_are_its_environments(run, tmp_path):
    files = {f"vars/{n}.tfvars": f'kubernetes_version = "1.3{n}"\n' for n in "45"}
    write_files(tmp_path / "eks", {"terragrunt.hcl": "", "main.tf": LOCAL_MODULE, **files})
    assert list_deployments() == ["eks@4", "eks@5"]
    assert [read_part(part).kubernetes.version for part in resolve(".").parts] == ["1.34", "1.35"]


def test_variables_file_that_contradicts_the_inputs_is_only_named(run, tmp_path):
    leftover = "live/prod/eks/old.tfvars"
    write_files(
        tmp_path, {"catalog/eks/main.tf": LOCAL_MODULE, leftover: 'kubernetes_version = "1.30"\n'}
    )
    write_unit(tmp_path, "../../../catalog//eks")
    assert read_design(".").kubernetes.version == "1.35"
    assert [gap.subject for gap in resolve(".").gaps] == [leftover]


@pytest.mark.parametrize(
    ("version", "subject"),
    [
        ("var.kubernetes_version", "deploy.sh"),
        ("local.versions[terraform.workspace]", "the list of workspaces of live/prod/eks"),
    ],
)
def test_value_from_outside_terragrunt_is_named(run, tmp_path, version, subject):
    files = {
        "catalog/eks/main.tf": LOCAL_MODULE.replace("var.kubernetes_version", version)
        + 'locals { versions = { default = "1.29", prod = "1.35" } }\n',
        PROD: 'terraform { source = "../../../catalog//eks" }\n',
        "deploy.sh": "TF_VAR_kubernetes_version=$1 terragrunt apply\n",
    }
    write_files(tmp_path, files)
    assert [gap.subject for gap in resolve(".").gaps] == [subject]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("strip", ["", "~"])
def test_unknown_directive_in_a_generated_file_hides_no_other_block(repository, strip):
    directive = '%{ for a in split(",", run_cmd("a")) }provider "${a}" {}%{ endfor ' + strip + "}\n"
    replace_text("live/prod/env.yaml", "us-west-2", "eu-north-1")
    replace_text("live/prod/vpc/terragrunt.hcl", '["us-west-2a", "us-west-2b"]', 'run_cmd("a")')
    replace_text("live/root.hcl", 'provider "aws" {', directive + 'provider "aws" {')
    assert read_design(PROD).placement.region == "eu-north-1"
    assert [gap.subject for gap in resolve(PROD).gaps] == [
        'part of the file of generate "provider"'
    ]


@pytest.mark.slow
def test_unit_with_only_generated_resources_is_valid(repository):
    unit = 'generate "a" {\npath = "a.tf"\ncontents = "resource \\"aws_vpc\\" \\"a\\" {}"\n}\n'
    write_files(repository, {"other/terragrunt.hcl": unit + 'terraform { source = "." }\n'})
    assert not resolve(".").gaps
