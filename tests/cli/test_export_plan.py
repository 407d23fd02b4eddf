"""What an export announces, and what it does about the tools and edits of a team."""

import json
from pathlib import Path

import pytest

from advisor.actions.export import design as export_design
from advisor.actions.export.folder import plan_export_directory, write_planned_folder
from advisor.actions.export_history.earlier_export import read_earlier_export
from advisor.catalog import bundled
from advisor.errors import StorageError
from advisor.formats.writing import export
from advisor.model.documents.document import write_design
from advisor.store.output_folder import RECORD
from tests.support.exported_folders import answer_preset, list_text, update_export_directory
from tests.support.field_edits import compare_files
from tests.support.formatters import reformat_folder
from tests.support.versions import NEXT_KUBERNETES

pytestmark = pytest.mark.slow

FOLDER = Path("infra")
DESIGN = FOLDER / "cluster.design.yaml"


def export_preset(run, target, preset, changes=None, code=0):
    Path("design.yaml").write_text(write_design(answer_preset(preset, changes)))
    done = run("export", target, "design.yaml", "-o", "infra/")
    assert done.code == code, done.err
    return " ".join(done.err.split())


def test_a_new_kops_release_replaces_every_node(run):
    export_preset(run, "kops", "dev", {"kubernetes.version": "1.36", "provisioner.version": "1.36"})
    said = run("export", "kops", "infra", "-o", "infra/", "--tool-version", "1.37").err
    said = " ".join(said.split())
    assert "the only control plane node is replaced; kops 1.37 replaces every node" in said


def test_a_new_default_release_of_kops_is_announced(run, monkeypatch):
    unpinned = {"kubernetes.version": "1.36", "provisioner.version": None}
    monkeypatch.setattr("advisor.formats.kops.releases.VERSIONS", ("1.36", "1.37"))
    export_preset(run, "kops", "dev", unpinned)
    monkeypatch.setattr("advisor.formats.kops.releases.VERSIONS", ("1.37", "1.36"))
    assert "kops 1.37 replaces" in export_preset(run, "kops", "dev", unpinned)


@pytest.mark.long
def test_check_and_export_name_addons_without_a_release(run):
    assert "no known release" not in export_preset(run, "eksctl", "eks-standard")
    said = export_preset(run, "eksctl", "eks-standard", {"kubernetes.version": NEXT_KUBERNETES})
    assert "Effects: the export neither installs nor upgrades Cluster Autoscaler" in said
    warning = json.loads(run("check", "infra", "--format", "json").out)["input_warnings"][-1]
    assert f"have no known release for Kubernetes {NEXT_KUBERNETES}" in warning
    assert warning in said
    assert warning in " ".join(run("check", "design.yaml").out.split())


@pytest.mark.long
@pytest.mark.parametrize(
    ("target", "preset"), [("eksctl", "eks-standard"), ("cloudformation", "ha-kops")]
)
def test_an_addon_without_a_release_keeps_its_resources(tmp_path, target, preset):
    uses = {"storage.efs": True, "platform.backup_tool": True, "goals.compliance": ["pci"]}
    uses |= {"regions.backup_regions": ["eu-west-1"]}
    files = []
    for version in ("1.36", "1.38.0"):
        design = answer_preset(preset, uses | {"kubernetes.version": version})
        update = update_export_directory(export(target, design, bundled()), tmp_path, bundled())
        texts = list_text(update.export)
        files.append({name: texts[name] for name in texts if not name.startswith("addons/")})
    assert update.export.unsupported_addons
    assert [each for each in compare_files(*files) if each.startswith("-")] == []
    retired = [each.kind for each in read_earlier_export(tmp_path).history if not each.is_current]
    assert retired == ["export"]


def test_an_edit_after_the_design_was_read_is_a_conflict(run, monkeypatch):
    export_preset(run, "kops", "dev", {"title": "Ours"})
    generate = export_design.prepare_export

    def edit_and_generate(*arguments, **options):
        DESIGN.write_text(DESIGN.read_text().replace("Ours", "Theirs"))
        return generate(*arguments, **options)

    monkeypatch.setattr(export_design, "prepare_export", edit_and_generate)
    done = run("export", "kops", "infra", "-o", "infra/")
    assert (done.code, "title: Theirs -> Ours" in done.err) == (2, True)
    assert "Theirs" in DESIGN.read_text()


def test_an_edit_after_the_plan_is_a_conflict(tmp_path):
    planned = plan_export_directory(
        export("kops", answer_preset("dev"), bundled()), tmp_path, bundled()
    )
    for name in (DESIGN.name, "dev.yaml", RECORD):
        (tmp_path / name).write_text("theirs")
        with pytest.raises(StorageError, match=f"{name} was changed during"):
            write_planned_folder(planned)
        (tmp_path / name).unlink()
    write_planned_folder(planned)
    assert "*.sh text eol=lf" in (tmp_path / ".gitattributes").read_text()


@pytest.mark.long
def test_an_earlier_record_tells_formatting_from_edits(run):
    export_preset(run, "eksctl", "eks-standard")
    (FOLDER / ".gitattributes").write_text("ours")
    record = json.loads((FOLDER / RECORD).read_text())
    del record["contents"]
    (FOLDER / RECORD).write_text(json.dumps(record))
    reformat_folder(FOLDER)
    assert "Edited" not in run("check", "infra").err
    main, more = FOLDER / "eks-standard.yaml", {"nodes.pools[workers].desired": 9}
    text = main.read_text()
    main.write_text(f"{text}# Ours.\n")
    assert main.name in export_preset(run, "eksctl", "eks-standard", more, code=2)
    main.write_text(text)
    assert '"workers" goes from 6 to 9 nodes' in export_preset(run, "eksctl", "eks-standard", more)
    assert (FOLDER / ".gitattributes").read_text() == "ours"


@pytest.mark.long
def test_access_is_revoked_while_an_addon_has_no_release(tmp_path):
    role = {"arn": "arn:aws:iam::111122223333:role/auditor", "permissions": "view"}
    for changes in ({"identity.roles": [role]}, {"kubernetes.version": "1.37"}):
        design = answer_preset("ha-kops", {"provisioner.version": "1.37"} | changes)
        update_export_directory(export("kops", design, bundled()), tmp_path, bundled())
    script = (tmp_path / "addons/install.sh").read_text()
    assert "\n  remove_retired_access\n" in script
    assert "save_inventory" not in script
