"""The GitOps files have a team's Helm values, and can be committed."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.support.exported_folders import ExportedFolder, answer_preset, write_export_directory
from tests.support.formatters import reformat_folder

pytestmark = pytest.mark.conformance

INSTALL = "addons/install.sh"
COMMITTED = "clusters/ha-kops/addons/velero.yaml"
OVERRIDES = """\
---
# More memory
resources:
  limits: {memory: 1Gi}
serviceAccount:
  server:
    labels: {team: "a&b $HOME"}
script: |
  # kept
  echo
"""


def export_with(tmp_path: Path, gitops: str) -> ExportedFolder:
    folder = ExportedFolder(tmp_path, "kops", answer_preset("ha-kops", {"platform.gitops": gitops}))
    (folder.path / "addons/overrides").mkdir()
    assert folder.run(INSTALL, "aws").code == 0
    return folder


@pytest.mark.needs("kubectl")
@pytest.mark.parametrize(
    ("gitops", "kinds"), [("argo-cd", ["Application"]), ("flux", ["HelmRepository", "HelmRelease"])]
)
def test_the_file_for_git_has_the_looked_up_values_and_the_overrides(
    tmp_path: Path, gitops: str, kinds: list[str]
) -> None:
    folder = export_with(tmp_path, gitops)
    assert folder.run(INSTALL, "velero").code == 0
    (folder.path / "addons/overrides/velero.yaml").write_text(OVERRIDES)
    run = folder.run(INSTALL, "velero")
    assert run.code == 0, run.output
    text = (folder.path / COMMITTED).read_text()
    assert not re.search(r"\$\{[A-Z_]+\}", text)
    objects = list(yaml.safe_load_all(text))
    assert [document["kind"] for document in objects] == kinds
    assert objects[-1] in folder.toolbox.kubectl.objects
    spec = objects[-1]["spec"]
    values = spec["values"] if gitops == "flux" else spec["source"]["helm"]["valuesObject"]
    account = values["serviceAccount"]["server"]
    assert account["annotations"] == {"eks.amazonaws.com/role-arn": "looked-up"}
    assert account["labels"] == {"team": "a&b $HOME"}
    assert values["script"] == "# kept\necho\n"


@pytest.mark.needs("kubectl")
@pytest.mark.parametrize("text", ["a: [", "- a list", "text"])
def test_invalid_overrides_change_nothing(tmp_path: Path, text: str) -> None:
    folder = export_with(tmp_path, "argo-cd")
    (folder.path / "addons/overrides/velero.yaml").write_text(text)
    run = folder.run(INSTALL, "velero")
    assert run.code == 1
    assert "Cannot merge addons/overrides/velero.yaml" in run.output
    assert not (folder.path / COMMITTED).exists()


def test_an_edited_file_for_git_is_kept_by_the_script_and_by_an_export(tmp_path: Path) -> None:
    folder = export_with(tmp_path, "argo-cd")
    assert "was edited" not in folder.run(INSTALL, "velero").output
    assert "was edited" not in folder.run(INSTALL, "velero").output
    file = folder.path / COMMITTED
    edited = re.sub(r"targetRevision: .*", "targetRevision: 99.0.0", file.read_text())
    file.write_text(edited)
    write_export_directory(export("kops", answer_preset("ha-kops"), bundled()), folder.path)
    run = folder.run(INSTALL, "velero")
    assert (run.code, file.read_text()) == (0, edited)
    assert f"{COMMITTED} was edited" in run.output
    assert "targetRevision: 99.0.0" in run.input


def test_a_reformatted_folder_installs_the_same_objects(tmp_path: Path) -> None:
    folder = export_with(tmp_path, "flux")
    assert folder.run("prepare.sh").code == 0
    objects = folder.toolbox.kubectl.objects
    run = folder.run(INSTALL)
    assert run.code == 0, run.output[-600:]
    first = list(objects)
    reformat_folder(folder.path, "\r\n")
    committed = (folder.path / COMMITTED).read_bytes()
    run = folder.run(INSTALL)
    assert (run.code, "was edited" in run.output) == (0, False), run.output
    applied = [[o for o in each if o["kind"] != "Namespace"] for each in (first, objects)]
    assert applied[1] == applied[0] * 2
    assert (folder.path / COMMITTED).read_bytes() == committed


def test_a_missing_part_stops_the_script(tmp_path: Path) -> None:
    folder = export_with(tmp_path, "flux")
    file = folder.path / "addons/manifests.yaml"
    file.write_text(file.read_text().replace("# Part: inventory\n", ""))
    run = folder.run(INSTALL, "retired")
    assert (run.code, folder.toolbox.kubectl.objects) == (1, [])
    assert 'no content after a comment "# Part: inventory"' in run.output
