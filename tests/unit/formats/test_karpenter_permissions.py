"""Karpenter is exported with the IAM permissions that it needs to start."""

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.paths import replace
from tests.support.exported_folders import list_text

TARGETS = ("eksctl", "cloudformation", "terraform", "capa")
ACTION = "arc-zonal-shift:GetManagedResource"
SETTING = "enableZonalShift: true"


def export_text(target, changes):
    design = replace(presets.load("spot-saver"), changes)
    exported = export(target, design, bundled())
    return "\n".join(list_text(exported).values())


@pytest.mark.parametrize("target", TARGETS)
def test_zonal_shift_comes_with_its_permission(target):
    text = export_text(target, {})
    assert SETTING in text
    assert ACTION in text


@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize("section", ["control_plane", "autoscaling.karpenter"])
def test_zonal_shift_must_be_enabled_on_both_the_cluster_and_karpenter(target, section):
    text = export_text(target, {f"{section}.zonal_shift": False})
    assert SETTING not in text
    assert ACTION not in text


def test_eksctl_role_gets_the_actions_that_its_policy_lacks():
    files = list_text(export("eksctl", presets.load("spot-saver"), bundled()))
    policy = yaml.safe_load(files["aws/addons.yaml"])["Resources"]["KarpenterPolicy"]["Properties"]
    assert policy["Roles"] == ["eksctl-spot-saver-iamservice-role"]
    assert [statement["Action"] for statement in policy["PolicyDocument"]["Statement"]] == [
        ["ec2:DescribeInstanceStatus", "ec2:DescribePlacementGroups"],
        [ACTION],
    ]
    script = files["addons/install.sh"]
    assert script.index("aws/addons.yaml") < script.index("install_chart karpenter")
