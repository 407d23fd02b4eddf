"""A node group that cannot take a fix keeps its finding, and the other groups are fixed."""

import json
import re
from pathlib import Path

import pytest

from tests.support.existing_clusters import EKSCTL, TERRAFORM

pytestmark = pytest.mark.long

AL2_CONFIG = EKSCTL.replace("Linux2023", "Linux2").replace("1.34", "1.32")
EKSCTL_GROUP = AL2_CONFIG[AL2_CONFIG.index("  - name: web") :].replace("web", "odd")
TEMPLATE = """
resource "aws_launch_template" "nodes" {
  metadata_options {
    http_tokens                 = "required"
    http_put_response_hop_limit = 2
  }
}
"""
USES_TEMPLATE = """\
  launch_template {
    id      = aws_launch_template.nodes.id
    version = aws_launch_template.nodes.latest_version
  }
"""
BARE_AL2 = TERRAFORM.replace("AL2023_x86_64_STANDARD", "AL2_x86_64").replace("1.34", "1.32")
AL2_ROOT = BARE_AL2.replace("  scaling_config", USES_TEMPLATE + "  scaling_config")
GROUP = AL2_ROOT[AL2_ROOT.index('resource "aws_eks_node_group"') :].replace('"web"', '"odd"')
AL2_ROOT += TEMPLATE
CASES = {
    "local disks": (AL2_CONFIG, EKSCTL_GROUP.replace("m6i.large", "i4i.2xlarge"), "odd erases"),
    "boot commands": (
        AL2_CONFIG,
        EKSCTL_GROUP + "    preBootstrapCommands: [yum install -y htop]\n",
        "boot commands of odd",
    ),
    "pinned AMI": (
        AL2_CONFIG,
        EKSCTL_GROUP + "    ami: ami-0123456789abcdef0\n    overrideBootstrapCommand: /join.sh\n",
        "ami-0123456789abcdef0 for odd",
    ),
    "pinned version": (
        AL2_ROOT,
        GROUP.replace("  ami_type", '  version         = "1.31"\n  ami_type'),
        "replacement for odd",
    ),
    "hop limit": (AL2_ROOT, GROUP.replace(USES_TEMPLATE, ""), "nodes of odd require IMDSv2"),
    "computed value": (
        AL2_ROOT,
        GROUP.replace('"AL2_x86_64"', 'join("_", ["AL2", "x86_64"])'),
        r"\[odd\]\.image_family must be changed manually",
    ),
}


def write(text):
    file = Path("shop.yaml" if text.startswith("apiVersion") else "main.tf")
    file.write_text(text)
    return file


def fix(run, *arguments):
    return json.loads(run("fix", *arguments, "--format", "json").out)


@pytest.mark.parametrize(("text", "odd_group", "reason"), CASES.values(), ids=CASES)
def test_the_other_node_groups_are_fixed(run, text, odd_group, reason):
    file = write(text + odd_group)
    assert re.search(r"(NODE-076|EKSCTL-406) +\[\*\]", run("check", str(file)).out)
    result = fix(run, str(file), "--in-place")
    (partial,) = result["first_steps"]
    assert partial["skipped_node_groups"] == ["odd"]
    assert [change["path"] for change in partial["changes"]] == ["nodes.pools[web].image_family"]
    assert odd_group in file.read_text()
    assert "2023" in file.read_text()
    assert not any(loss["node_group"] for loss in result["losses"])
    assert any(re.search(reason, left["reason"]) for left in result["left"])
    assert not re.search(r"(NODE-076|EKSCTL-406) +\[\*\]", run("check", str(file)).out)


def test_a_saved_import_is_partly_fixed_too(run):
    run("import", str(write("".join(CASES["local disks"][:2]))), "-o", "design.yaml")
    (partial,) = fix(run, "design.yaml", "--dry-run")["first_steps"]
    assert partial["skipped_node_groups"] == ["odd"]
    assert "Partly fixed" in run("fix", "design.yaml", "--dry-run").out


def test_the_lower_hop_limit_of_al2023_is_accepted_only_by_name(run):
    file = str(write(BARE_AL2))
    assert "AL2023" not in fix(run, file)["diff"]
    named = fix(run, file, "--rule", "NODE-076")
    assert "AL2023" in named["diff"]
    assert [loss["kind"] for loss in named["losses"]] == ["pod-imds"]
