"""`upgrade` reads the add-on versions of an exported folder."""

import json
from pathlib import Path

import pytest

from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.inputs.access import DiskAccess
from advisor.upgrade.exported_addons import (
    ExportedAddon,
    describe_exported_addon,
    read_exported_addons,
)
from tests.support.exported_folders import answer_preset, write_export_directory
from tests.support.versions import NEXT_KUBERNETES


def write_folder(folder: Path, target="kops", preset="ha-kops", **changes) -> Path:
    design = answer_preset(preset, {"kubernetes.version": "1.35", **changes})
    write_export_directory(export(target, design, bundled()), folder)
    return folder


@pytest.mark.long
@pytest.mark.parametrize(
    ("target", "preset", "reference"),
    [
        ("kops", "ha-kops", "infra/ha-kops.yaml"),
        ("eksctl", "eks-standard", "infra"),
        ("terraform", "eks-standard", "infra"),
    ],
)
def test_the_plan_names_each_exported_addon_once(run, tmp_path, target, preset, reference):
    write_folder(tmp_path / "infra", target, preset)
    done = run("upgrade", reference, "--to", "1.36", "--format", "json")
    inventory = json.loads(done.out)["inventory"]
    versions = {component["name"]: component["version"] for component in inventory}
    assert len(versions) == len(inventory)
    assert versions["argo-cd"] == "10.1.1"
    assert all(versions[name] for name in ("velero", "kube-prometheus-stack", "gateway-api-crds"))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("gitops", ["argo-cd", "flux", "none"])
def test_the_version_is_read_with_any_gitops_controller(tmp_path, gitops):
    folder = write_folder(tmp_path, **{"platform.gitops": gitops})
    assert ExportedAddon("envoy-gateway", "v1.9.1") in read_exported_addons(folder, DiskAccess())


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("text", "version"),
    [
        ("spec: {source: {targetRevision: 1.10}}", "1.10"),
        ("spec: {source: {targetRevision: '>1'}}", ""),
        ("spec: [", ""),
    ],
)
def test_the_file_for_git_takes_precedence(tmp_path, text, version):
    committed = write_folder(tmp_path) / "clusters/ha-kops/addons"
    committed.mkdir(parents=True)
    (committed / "velero.yaml").write_text(text)
    assert ExportedAddon("velero", version) in read_exported_addons(tmp_path, DiskAccess())


@pytest.mark.slow
def test_nothing_is_read_outside_the_root(tmp_path):
    (tmp_path / "root").mkdir()
    (tmp_path / "root/addons").symlink_to(write_folder(tmp_path / "outside") / "addons")
    assert read_exported_addons(tmp_path / "root", DiskAccess(tmp_path / "root")) == ()


@pytest.mark.parametrize(
    ("name", "version", "end", "advice"),
    [
        (
            "cilium",
            "1.18.17",
            "1.33",
            "1.19.11 for Kubernetes 1.32, then 1.20.5 for Kubernetes 1.33",
        ),
        ("cilium", "1.20.5", "1.36", "It needs no change."),
        (
            "cilium",
            "1.20.5",
            NEXT_KUBERNETES,
            f"Check which release supports Kubernetes {NEXT_KUBERNETES}",
        ),
        ("cilium", "", "1.32", "Check which release supports Kubernetes 1.32"),
        ("gateway-api-crds", "v1.3.0", "1.36", "It needs no change."),
    ],
)
def test_the_advice_follows_the_catalog(name, version, end, advice):
    component = describe_exported_addon(ExportedAddon(name, version), "1.31", end)
    assert advice in component.how
    assert component.manual == ("no change" not in advice)
