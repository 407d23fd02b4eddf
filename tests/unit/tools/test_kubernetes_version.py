"""The work list for a maintainer who adds a Kubernetes version."""

import re

import pytest

from advisor import presets
from advisor.model import paths
from tests.support.versions import KUBERNETES, NEXT_KUBERNETES
from tools.kubernetes_version import DATA, _list_older_fields, list_missing_data, main


def test_nothing_is_missing_for_the_version_of_the_presets(capsys):
    assert main([KUBERNETES]) == 0
    assert capsys.readouterr().out == f"Open items for Kubernetes {KUBERNETES}: 0\n"


def test_defaults_and_presets_follow_once_the_charts_support_the_version(monkeypatch):
    def list_last_step():
        return [item for step, item in list_missing_data(NEXT_KUBERNETES) if step == 6]

    assert list_last_step() == []
    monkeypatch.setattr("advisor.plan.kubernetes_version.list_chart_ranges", lambda _: [])
    items = list_last_step()
    assert items[:3] == [
        "limits.json: raise kubernetes.recommended",
        "limits.json: raise kops.default_release",
        "limits.json: add kubeadm.reviewed_patch",
    ]
    fields = dict(re.findall(r"advisor/presets/(\S+)\.yaml: raise (.*)", "\n".join(items)))
    with_autoscaler = "kubernetes.version, autoscaling.cluster_autoscaler.version"
    assert fields["eks-auto"] == "kubernetes.version"
    assert fields["eks-standard"] == with_autoscaler
    assert fields["ha-kops"] == f"{with_autoscaler}, provisioner.version"
    assert "provisioner.version" not in fields["spot-saver"]
    assert "2018-kops" not in fields


def test_a_preset_with_karpenter_needs_the_release_for_the_version():
    preset = paths.replace(presets.load("spot-saver"), {"autoscaling.karpenter.version": "1.0.5"})
    assert _list_older_fields(preset, KUBERNETES) == ["autoscaling.karpenter.version"]


def test_unknown_version_lists_every_step_and_every_chart(capsys):
    assert main(["1.63"]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert {line[0] for line in lines[:-1]} == set("12345")
    assert "1. support_calendar.json: add the eks row" in lines
    listed = set(re.findall(r"4\. (addons/\S+): ", "\n".join(lines)))
    assert listed == {
        path.relative_to(DATA).as_posix()
        for path in (DATA / "addons").rglob("*.yaml")
        if re.search(r"kubernetes: *\[", path.read_text("utf-8"))
    }


def test_every_item_names_an_existing_file():
    names = {item.partition(":")[0] for _, item in list_missing_data("1.63")}
    assert [n for n in names if not ((DATA / n).is_file() or (DATA.parent / n).is_file())] == []


def test_patch_version_is_rejected(capsys):
    with pytest.raises(SystemExit, match="2"):
        main(["1.38.0"])
    assert "expected a minor version" in capsys.readouterr().err
