"""Each export says how its nodes get a newer AMI, and the files agree."""

from types import SimpleNamespace

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.formats import writing
from advisor.formats.aws.writing.resource_selection import get_compute_form
from advisor.formats.bundle.ami_updates import AmiUpdate, describe_ami_updates, list_eks_updates
from advisor.formats.capa.ami_updates import list_ami_updates
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.model import paths
from tests.support.tables import named_cases, workers

SELF_MANAGED = workers(kind="self-managed")
CUSTOM = workers(custom_image="ami-0123456789abcdef0")
KARPENTER = workers(kind="karpenter") | {"autoscaling.engine": "karpenter"}
WINDOWS = workers(os="windows", image_family="windows")
FARGATE = {"nodes.pools": [{"name": "workers", "kind": "fargate"}]}


def edit(preset, changes):
    return paths.replace(presets.load(preset), changes)


@named_cases(
    "preset, changes, update",
    {
        "managed": ("eks-standard", {}, "MANAGED_GROUP"),
        "managed, custom": ("eks-standard", CUSTOM, "CUSTOM"),
        "self-managed": ("eks-standard", SELF_MANAGED, "TERRAFORM_GROUP"),
        "self-managed, custom": ("eks-standard", SELF_MANAGED | CUSTOM, "CUSTOM"),
        "Karpenter": ("eks-standard", KARPENTER, "KARPENTER"),
        "Karpenter, custom": ("eks-standard", KARPENTER | CUSTOM, "CUSTOM"),
        "Karpenter, Windows": ("eks-standard", KARPENTER | WINDOWS, "KARPENTER_WINDOWS"),
        "Fargate": ("eks-standard", FARGATE, "FARGATE"),
        "Fargate, custom": ("eks-standard", workers(kind="fargate") | CUSTOM, "FARGATE"),
        "Auto Mode": ("eks-auto", {}, "AUTO_MODE"),
    },
)
def test_eks_update(preset, changes, update):
    design = edit(preset, changes)
    found = list_eks_updates(design, get_compute_form, self_managed=AmiUpdate.TERRAFORM_GROUP)
    assert set(found) == {AmiUpdate[update]}


@named_cases(
    "preset, changes, updates",
    {
        "managed": ("eks-standard", {}, "CAPA_LAUNCH_TEMPLATE"),
        "Bottlerocket": ("eks-standard", workers(image_family="bottlerocket"), "MANAGED_GROUP"),
        "custom": ("eks-standard", CUSTOM, "CUSTOM"),
        "self-managed": ("eks-standard", SELF_MANAGED, "CAPA_LAUNCH_TEMPLATE"),
        "deployment": ("eks-standard", workers(kind="machine-deployment"), "CAPA_EKS_DEPLOYMENT"),
        "Karpenter": ("eks-standard", KARPENTER, "KARPENTER"),
        "Fargate": ("eks-standard", FARGATE, "FARGATE"),
        "without EKS": ("ha-kops", {}, "CAPA_PUBLIC_AMI"),
        "without EKS, custom": ("ha-kops", CUSTOM, "CAPA_PUBLIC_AMI CUSTOM"),
    },
)
def test_capa_update(preset, changes, updates):
    assert [each.name for each in list_ami_updates(edit(preset, changes))] == updates.split()


@named_cases(
    "updates, starts",
    {
        "no nodes": ([], []),
        "only automatic": (
            ["AUTO_MODE", "FARGATE", "KARPENTER_WINDOWS", "CAPA_LAUNCH_TEMPLATE"],
            ["Patch the", "AWS replaces", "AWS patches", "Karpenter replaces", "CAPA replaces"],
        ),
        "manual first, and once": (
            ["FARGATE", "KARPENTER", "KARPENTER"],
            ["Patch the", "Running nodes", "For Karpenter's", "AWS patches"],
        ),
    },
)
def test_section(updates, starts):
    deployment = SimpleNamespace(design=presets.load("eks-standard"), cluster="shop")
    lines = describe_ami_updates(deployment, [AmiUpdate[name] for name in updates])
    assert [" ".join(line.split()[:2]) for line in lines] == starts


_AWS_CLI = "update-nodegroup-version --cluster-name eks-standard --region eu-central-1"


@pytest.mark.slow
@named_cases(
    "preset, target, changes, advice, present, absent",
    {
        "CloudFormation": ("eks-standard", "cloudformation", {}, _AWS_CLI, "", "ReleaseVersion"),
        "Terraform": ("eks-standard", "terraform", {}, _AWS_CLI, "", "release_version"),
        "eksctl": ("eks-standard", "eksctl", {}, "eksctl upgrade nodegroup", "", "releaseVersion"),
        "Terraform, self-managed": (
            *("eks-standard", "terraform", SELF_MANAGED),
            *("Its replacement starts", '"resolve:ssm:', "{{resolve"),
        ),
        "CloudFormation, self-managed": (
            *("eks-standard", "cloudformation", SELF_MANAGED),
            *("only when something else", "{{resolve:ssm:", "SSM::Parameter::Value"),
        ),
        "the self-managed stack": (
            *("ha-kops", "cloudformation", {}),
            *("the latest Ubuntu AMI", "SSM::Parameter::Value", "{{resolve:ssm:"),
        ),
        "Karpenter": ("spot-saver", "eksctl", {}, "install.sh karpenter", "_RELEASE}", "@latest"),
        "kops": ("ha-kops", "kops", {}, "UPDATE_AMI=yes ./apply.sh", "./pin-amis.sh", "ami-0"),
        "CAPA": ("eks-standard", "capa", {}, "CAPA replaces", "eksLookupType", "amiVersion"),
        "kubeadm": ("ha-kops", "kubeadm", {}, "operating system yourself", "", "ImageId:"),
    },
)
def test_the_readme_matches_the_files(preset, target, changes, advice, present, absent):
    export = writing.export(target, edit(preset, changes), bundled())
    files = {file.name: file.text for file in list_files_with_readme(export)}
    readme = " ".join(files["README.md"].replace("`", "").replace("\\", "").split())
    assert advice in readme.partition("Patch the nodes")[2].partition("Operating notes")[0]
    deployed = "\n".join(text for name, text in files.items() if not name.endswith(".md"))
    assert (present in deployed, absent in deployed) == (True, False)
