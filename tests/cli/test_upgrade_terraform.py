"""`upgrade` edits every version in a Terraform root module, or names what it cannot edit."""

import json
from pathlib import Path

import pytest

from tests.support.tool_models.bash import list_calls, run_in_shell
from tests.support.tool_models.eks import EksCluster

CLUSTER = """\
provider "aws" {
  region = "eu-west-1"
}
resource "aws_eks_cluster" "main" {
  name    = "shop"
  version = "1.33"
}
"""
NODE_GROUP = """\
resource "aws_eks_node_group" "web" {
  cluster_name    = aws_eks_cluster.main.name
  node_group_name = "web"
  %s
}
"""
AUTO_SCALING_GROUP = """\
data "aws_ssm_parameter" "ami" {
  name = "/aws/service/eks/optimized-ami/1.33/amazon-linux-2023/arm64/standard/recommended/image_id"
}
resource "aws_launch_template" "edge" {
  image_id = data.aws_ssm_parameter.ami.value
}
resource "aws_autoscaling_group" "edge" {
  name_prefix = "edge-"
  launch_template {
    id      = aws_launch_template.edge.id
    version = %s
  }
}
"""
MODULE = """\
module "eks" {
  source          = "terraform-aws-modules/eks/aws"
  version         = "~> 20.33"
  cluster_name    = "shop"
  cluster_version = "1.33"
  cluster_addons = {
    coredns    = {}
    vpc-cni    = {}
    kube-proxy = { addon_version = "v1.33.0-eksbuild.2" }
  }
  eks_managed_node_group_defaults = { ami_type = "AL2023_x86_64_STANDARD" }
  eks_managed_node_groups = {
    web    = {}
    pinned = { cluster_version = "1.32", ami_release_version = "1.32.3-20250501" }
    own    = { ami_id = "ami-0123456789abcdef0" }
  }
}
"""


@pytest.fixture
def plan(run):
    def plan_root(text, *options):
        Path("main.tf").write_text(text, "utf-8")
        done = run("upgrade", ".", "--to", "1.35", "--format", "json", *options)
        assert done.code == 0, done.out + done.err
        return json.loads(done.out)

    return plan_root


def list_manual(data):
    return {each["name"] for each in data["manual_steps"]} - {"vpc-cni", "coredns", "kube-proxy"}


@pytest.mark.slow
def test_node_group_without_a_version_is_tied_to_the_cluster(plan):
    first, second = plan(CLUSTER + NODE_GROUP % "")["steps"]
    assert "+  version         = aws_eks_cluster.main.version\n" in first["diff"]
    assert second["diff"].count("\n+ ") == 1


@pytest.mark.long
def test_module_groups_that_are_behind_catch_up_first(run, plan):
    data = plan(MODULE)
    text = " ".join(run("upgrade", "-v", ".", "--to", "1.35").out.split())
    assert "The nodes are replaced 2 times, and those that are behind once more." in text
    assert "Edit the files for the intermediate stop on 1.33" in text
    stop, first, _ = data["steps"]
    assert stop["stop"]
    assert '+    pinned = { cluster_version = "1.33", ami_release_version = null }' in stop["diff"]
    assert '+  cluster_version = "1.34"' in first["diff"]
    assert '+    kube-proxy = { addon_version = "v1.34.' in first["diff"]
    assert [each["name"] for each in data["manual_steps"]] == ["own"]
    assert {"kind": "Terraform module", "version": "~> 20.33"}.items() <= data["inventory"][
        -1
    ].items()


@pytest.mark.slow
def test_self_managed_group_gets_a_new_ami_and_an_instance_refresh(plan):
    data = plan(CLUSTER + AUTO_SCALING_GROUP % '"$Latest"')
    step = data["steps"][0]
    assert "optimized-ami/1.34/" in step["diff"]
    lookup, refresh = list_calls(step["commands"])[3:5]
    assert "--arg address aws_autoscaling_group.edge " in lookup
    assert refresh.startswith(
        'aws autoscaling start-instance-refresh --auto-scaling-group-name "$GROUP"'
    )
    assert not list_manual(data)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "name"),
    [
        (
            NODE_GROUP % 'version = "1.33"\n  lifecycle {\n    ignore_changes = [version]\n  }',
            "web",
        ),
        (NODE_GROUP % 'version = "1.${30 + 3}"', "web"),
        ((AUTO_SCALING_GROUP % '"$Latest"').replace("2023", "2"), "aws_autoscaling_group.edge"),
        (NODE_GROUP % 'ami_type = "CUSTOM"', "web"),
        (AUTO_SCALING_GROUP % "4", "aws_autoscaling_group.edge"),
        (
            'resource "helm_release" "a" {\n  chart   = "argo-cd"\n  version = "7.0.0"\n}\n',
            "argo-cd",
        ),
        (
            'module "nodes" {\n  source       = "acme/nodes/aws"\n  cluster_name = "shop"\n}\n',
            "module.nodes",
        ),
    ],
)
def test_what_the_steps_cannot_upgrade_is_a_manual_step(plan, text, name):
    assert list_manual(plan(CLUSTER + text)) == {name}


@pytest.mark.slow
def test_karpenter_is_upgraded_before_the_version_that_needs_it(plan):
    chart = 'resource "helm_release" "a" {\n  chart   = "karpenter"\n  version = "1.5.0"\n}\n'
    stop, *steps = plan(CLUSTER + chart)["steps"]
    assert (stop["stop"], stop["nodes"]) == (True, False)
    assert '-  version = "1.5.0"' in stop["diff"]
    assert "1.34" not in stop["diff"]
    assert any("karpenter/crds" in line for line in stop["commands"])
    assert [each["to"] for each in steps] == ["1.34", "1.35"]


AL2 = 'ami_type = "AL2_x86_64"\n  '
FIXED_SIZE = "scaling_config {\n    desired_size = 3\n    max_size = 3\n  }\n  "
TEMPLATE = 'resource "aws_launch_template" "web" {\n  %s\n}\n'
USES_TEMPLATE = "launch_template {\n    id = aws_launch_template.web.id\n  }"


def plan_from_1_32(run, text):
    Path("main.tf").write_text(text.replace("1.33", "1.32"), "utf-8")
    done = run("upgrade", ".", "--to", "1.34", "--format", "json")
    return done.code, json.loads(done.out)


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        NODE_GROUP % (AL2 + FIXED_SIZE),
        NODE_GROUP % (AL2 + FIXED_SIZE + "lifecycle {\n    ignore_changes = [tags]\n  }"),
        NODE_GROUP % (AL2 + FIXED_SIZE + USES_TEMPLATE) + TEMPLATE % "",
    ],
)
def test_amazon_linux_2_group_is_created_again_before_it_is_destroyed(run, text):
    code, data = plan_from_1_32(run, CLUSTER + text)
    assert (code, list_manual(data)) == (0, set())
    assert run("upgrade", ".", "--to", "1.34", "--step", "1", "--in-place").code == 0
    edited = Path("main.tf").read_text("utf-8")
    assert 'node_group_name = "web-al2023"\n  ami_type = "AL2023_x86_64_STANDARD"' in edited
    assert edited.count("lifecycle") == edited.count("{\n    create_before_destroy = true\n") == 1


def build_sized_group(form, desired, maximum):
    sizes = f"desired_size = {desired}\n    max_size = {maximum}"
    if form == "resource":
        return CLUSTER + NODE_GROUP % f"{AL2}scaling_config {{\n    {sizes}\n  }}"
    module = MODULE.replace("AL2023_x86_64_STANDARD", "AL2_x86_64")
    start, end = module.index("    web    = {}"), module.rindex("  }\n}")
    return f"{module[:start]}    web = {{\n    {sizes}\n    }}\n{module[end:]}"


@pytest.mark.slow
@pytest.mark.parametrize("form", ["resource", "module"])
@pytest.mark.parametrize(("desired", "maximum"), [(3, 30), (3, 3)])
def test_replaced_group_must_start_at_its_running_size(run, form, desired, maximum):
    code, data = plan_from_1_32(run, build_sized_group(form, desired, maximum))
    step = next(step for step in data["steps"] if "AL2023" in step["diff"])
    (risk,) = (risk for step in data["steps"] for risk in step["risks"])
    assert (code, step["risks"]) == (0, [risk])
    assert 'node group "web"' in risk
    assert "PodDisruptionBudgets" in risk
    assert ("Set desired_size" in risk) == (desired < maximum)
    assert ("web" in list_manual(data)) == (desired < maximum)


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        CLUSTER + NODE_GROUP % (AL2 + USES_TEMPLATE) + TEMPLATE % 'user_data = "IyEvYmluL3No"',
        CLUSTER + NODE_GROUP % (AL2 + 'launch_template {\n    id = "lt-0123"\n  }'),
        CLUSTER + NODE_GROUP % (AL2 + "lifecycle {\n    prevent_destroy = true\n  }"),
        *(
            MODULE.replace("AL2023_x86_64_STANDARD", "AL2_x86_64").replace("web    = {}", web)
            for web in (
                'web = { pre_bootstrap_user_data = "x" }',
                "web = { use_name_prefix = false }",
            )
        ),
    ],
)
def test_amazon_linux_2_group_that_cannot_be_replaced_safely_is_manual(run, text):
    code, data = plan_from_1_32(run, text)
    assert (code, "web" in list_manual(data)) == (1, True)
    assert not [each for each in data["steps"] if "AL2023" in each["diff"]]


@pytest.mark.slow
def test_group_without_an_ami_type_runs_amazon_linux_2_before_1_30(run):
    Path("main.tf").write_text(CLUSTER.replace("1.33", "1.29") + NODE_GROUP % "", "utf-8")
    done = run("upgrade", ".", "--to", "1.35", "--format", "json")
    assert (done.code, list_manual(json.loads(done.out))) == (1, {"web"})


@pytest.mark.slow
def test_module_without_a_version_is_dated_by_its_inputs(plan):
    module = MODULE.replace('  version         = "~> 20.33"\n', '  subnets = ["subnet-0a"]\n')
    assert "module.eks" in list_manual(plan(module))


@pytest.mark.slow
def test_addon_without_known_builds_is_unpinned_and_keeps_its_role(plan):
    addon = """\
resource "aws_iam_role" "ebs" {}
resource "aws_eks_addon" "ebs" {
  cluster_name             = aws_eks_cluster.main.name
  addon_name               = "aws-ebs-csi-driver"
  addon_version            = "v1.35.0-eksbuild.1"
  service_account_role_arn = aws_iam_role.ebs.arn
}
"""
    data, name = plan(CLUSTER + addon), "aws-ebs-csi-driver"
    assert "+  addon_version            = null" in data["steps"][0]["diff"]
    cluster = EksCluster("shop", "eu-west-1", 35, addons={name: 33}, addon_roles={name: "arn:ebs"})
    done = run_in_shell(cluster.execute, data["steps"][1]["commands"][2:])
    assert done.code == 0, done.output
    assert (cluster.addons, list_manual(data)) == ({name: 35}, set())


CHART = """\
resource "helm_release" "a" {
  repository = "%s"
  chart      = "%s"
  version    = "%s"
  %s
}
"""
METRICS_SERVER = "https://kubernetes-sigs.github.io/metrics-server", "metrics-server"
AUTOSCALER = "https://kubernetes.github.io/autoscaler", "cluster-autoscaler"
CERT_MANAGER = "https://charts.jetstack.io", "cert-manager"
IMAGE_TAG = 'set = [{ name = "image.tag", value = "v1.33.0" }]'


@pytest.mark.slow
@pytest.mark.parametrize(
    ("chart", "added"),
    [
        ((*METRICS_SERVER, "3.8.2", ""), '+  version    = "3.'),
        ((*CERT_MANAGER, "v1.20.0", ""), '+  version    = "v1.21.'),
        ((*AUTOSCALER, "9.43.0", IMAGE_TAG), 'value = "v1.34.'),
    ],
)
def test_chart_is_raised_to_the_release_in_the_catalog(plan, chart, added):
    data = plan(CLUSTER + CHART % chart)
    assert added in data["steps"][0]["diff"]
    assert not list_manual(data)


@pytest.mark.slow
@pytest.mark.parametrize(
    "chart",
    [
        (*METRICS_SERVER, "2.11.4", ""),
        (*METRICS_SERVER, "3.8.2", IMAGE_TAG),
        ("https://charts.bitnami.com/bitnami", "metrics-server", "3.0.0", ""),
        (*CERT_MANAGER, "v1.14.0", ""),
        (*AUTOSCALER, "9.43.0", ""),
    ],
)
def test_chart_whose_upgrade_needs_a_review_is_left_alone(plan, chart):
    data = plan(CLUSTER + CHART % chart)
    assert list_manual(data) == {chart[1]}
    assert all(each["diff"].count("\n+ ") == 1 for each in data["steps"])


@pytest.mark.slow
def test_commands_select_the_workspace(plan):
    text = CLUSTER.replace('"1.33"', '{ default = "1.30", prod = "1.33" }[terraform.workspace]')
    step = plan(text, "--workspace", "prod")["steps"][0]
    assert '{ default = "1.30", prod = "1.34" }' in step["diff"]
    assert step["commands"][1] == "TF_WORKSPACE=prod terraform apply step"
    step = plan(text.replace("1.30", "1.34"))["steps"][0]
    assert step["commands"][1] == "TF_WORKSPACE=default terraform apply step"


def test_unknown_version_needs_from(run, plan):
    text = 'variable "release" {}\n' + CLUSTER.replace('"1.33"', "var.release")
    data = plan(text, "--from", "1.34")
    assert (data["from"], data["steps"][0]["diff"]) == ("1.34", None)
    assert "Cannot edit the version" in data["manual_steps"][0]["how"]
    done = run("upgrade", ".")
    assert (done.code, "--from" in done.err) == (2, True)


@pytest.mark.slow
def test_version_on_its_own_line_of_a_json_variables_file_is_edited(plan):
    values = json.dumps({"release": "1.33", "password": "SECRET"}, indent=2)
    Path("terraform.tfvars.json").write_text(values, "utf-8")
    text = 'variable "release" {}\n' + CLUSTER.replace('"1.33"', "var.release")
    diff = plan(text)["steps"][0]["diff"]
    assert '+  "release": "1.34",' in diff
    assert "SECRET" not in diff
