"""A design exports to each target that builds its platform, and the others name a conversion."""

import pytest

from advisor import api, presets
from advisor.errors import UnsupportedControlPlaneError
from advisor.model import paths
from tests.support.platform_targets import list_platform_targets


def test_eksctl_enables_irsa_for_the_karpenter_of_another_tool() -> None:
    changes = {
        "provisioner.tool": "cloudformation",
        "provisioner.version": None,
        "identity.irsa": False,
    }
    design = paths.replace(presets.load("spot-saver"), changes)
    assert "eksctl" in list_platform_targets(design)
    result = api.export(api.load(design), "eksctl")
    assert result.refused == ()
    assert "withOIDC: true" in result.text


def test_a_refusal_names_the_converting_command() -> None:
    with pytest.raises(UnsupportedControlPlaneError) as refusal:
        api.export(api.load("ha-kops"), "eksctl")
    command = "k8s-advisor ask ha-kops --name ha-kops-eksctl --answer tool=eksctl --recommended"
    assert command in refusal.value.hint
    assert "control_plane.managed" not in refusal.value.hint
