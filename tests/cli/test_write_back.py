"""``export -o FILE`` edits the files of an import, and keeps a copy of any other file."""

from __future__ import annotations

import os
import re
import shutil
from pathlib import Path

import pytest

from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.store.designs import DesignStore
from tests.support.existing_clusters import EKSCTL, TERRAFORM
from tests.support.interruptions import fill_disk, run_killed
from tests.support.shared_cluster import SYNTAXES

pytestmark = pytest.mark.slow

MAX = "nodes.pools[web].max"


def change(changes, reference="shop"):
    store = DesignStore()
    store.save(reference, apply_changes(store.load(reference).design, changes), overwrite=True)


def forget_origin(*fields):
    store = DesignStore()
    design = store.load("shop").design
    empty = {field: type(design.origin).model_fields[field].default for field in fields}
    store.save(
        "shop",
        design.model_copy(update={"origin": design.origin.model_copy(update=empty)}),
        overwrite=True,
    )


@pytest.fixture
def config(run):
    file = Path("shop.yaml")
    file.write_text(EKSCTL)
    assert run("import", "shop.yaml").code == 0
    return file


@pytest.fixture
def module(run):
    file = Path("infra/main.tf")
    file.parent.mkdir()
    file.write_text(TERRAFORM)
    assert run("import", "infra").code == 0
    return file


@pytest.mark.long
def test_a_written_value_can_be_changed_again_and_reverted(run, config):
    for number, size in enumerate((9, 10, 6)):
        config.write_text(config.read_text() + f"# note {number}\n")
        change({MAX: size})
        assert run("export", "eksctl", "shop", "-o", "shop.yaml").code == 0
        assert f"maxSize: {size}\n" in config.read_text()
    assert config.read_text() == EKSCTL + "# note 0\n# note 1\n# note 2\n"


@pytest.mark.long
def test_a_conflict_is_named_and_overwrite_resolves_only_that(run, config):
    config.write_text(EKSCTL.replace("maxSize: 6", "maxSize: 12") + "# ours\n")
    change({MAX: 9})
    done = run("export", "eksctl", "shop", "-o", "shop.yaml")
    assert done.code == 2
    assert f"both it and the design have changed {MAX}" in done.err
    assert run("export", "eksctl", "shop", "-o", "shop.yaml", "--overwrite").code == 0
    assert config.read_text() == EKSCTL.replace("maxSize: 6", "maxSize: 9") + "# ours\n"


@pytest.mark.parametrize("text", ["metadata: [unfinished", EKSCTL.replace("shop", "billing")])
def test_a_file_that_no_longer_has_the_cluster_is_left_alone(run, config, text):
    config.write_text(text)
    assert run("export", "eksctl", "shop", "-o", "shop.yaml").code == 2
    assert config.read_text() == text


def test_an_import_without_a_location_accepts_a_file_of_the_same_cluster(run, config):
    forget_origin("location")
    config.write_text(EKSCTL + "# ours\n")
    change({MAX: 9})
    assert run("export", "eksctl", "shop", "-o", "shop.yaml").code == 0
    assert config.read_text() == EKSCTL.replace("maxSize: 6", "maxSize: 9") + "# ours\n"


def test_a_design_file_moves_together_with_its_source(run):
    Path("repo").mkdir()
    Path("repo/shop.yaml").write_text(EKSCTL)
    run("import", "repo/shop.yaml", "-o", "repo/shop.design.yaml")
    assert DesignStore().load("repo/shop.design.yaml").design.origin.location.path == "shop.yaml"
    shutil.move("repo", "moved")
    Path("moved/shop.yaml").write_text(EKSCTL + "# ours\n")
    change({MAX: 9}, "moved/shop.design.yaml")
    assert run("export", "eksctl", "moved/shop.design.yaml", "-o", "moved/shop.yaml").code == 0
    assert Path("moved/shop.yaml").read_text().endswith("maxSize: 9\n# ours\n")


@pytest.mark.long
def test_the_other_clusters_of_a_file_are_kept(run):
    own = run("export", "kops", "ha-kops").out.replace("ha-kops", "shop")
    file, other = Path("both.yaml"), own.replace("shop", "billing")
    file.write_text(f"{other}---\n{own}")
    assert run("import", "both.yaml", "--cluster", "shop").code == 0
    change({"kubernetes.version": "1.35.2"})
    assert run("export", "kops", "shop", "-o", "both.yaml", "--force").code == 0
    edited = file.read_text()
    assert edited.startswith(f"{other}---\n")
    assert "1.35.2" in edited
    assert run("export", "kops", "both.yaml", "--cluster", "shop", "-o", "both.yaml").code == 0
    assert file.read_text() == edited


def test_terraform_gets_the_changes_that_fit_and_names_the_others(run, module):
    design = DesignStore().load("shop").design
    web = paths.get_plain(design, "nodes.pools[web]")
    change({"nodes.pools": [web | {"max": 9}, web | {"name": "gpu"}], "kubernetes.version": "1.35"})
    for _ in range(2):  # what was not written is named again
        done = run("export", "terraform", "shop", "-o", "infra/main.tf")
        message = " ".join(done.err.split())
        assert "Not written: adding nodes.pools[gpu], because resources must be added" in message
        assert re.search("Not written: kubernetes.version: .*k8s-advisor upgrade", message)
        assert module.read_text() == TERRAFORM.replace("max_size     = 6", "max_size     = 9")
    assert list(module.parent.iterdir()) == [module]


def test_a_root_module_is_never_replaced_by_its_own_export(run, module):
    done = run("export", "terraform", "infra", "-o", "infra/main.tf")
    assert (done.code, module.read_text()) == (0, TERRAFORM)
    forget_origin("location", "baseline")
    change({MAX: 9})
    done = run("export", "terraform", "shop", "-o", "infra/main.tf")
    assert (done.code, module.read_text()) == (2, TERRAFORM)
    assert "an earlier release imported this design" in done.err


def test_another_file_is_copied_unless_it_is_an_unedited_export(run):
    file = Path("out.yaml")
    run("export", "eksctl", "eks-standard", "-o", "out.yaml")
    assert "previous content" not in run("export", "kops", "ha-kops", "-o", "out.yaml").err
    file.write_text(edited := file.read_text() + "# ours\n")
    done = run("export", "eksctl", "eks-standard", "-o", "out.yaml")
    assert Path(re.search("previous content is in (.*)", done.err)[1]).read_text() == edited


def test_the_copy_is_beside_the_file_without_a_data_folder(run, monkeypatch):
    Path("out.yaml").write_text("ours\n")
    monkeypatch.setenv("K8S_ADVISOR_HOME", os.devnull)
    assert "is in out.yaml.bak" in run("export", "eksctl", "eks-standard", "-o", "out.yaml").err
    assert Path("out.yaml.bak").read_text() == "ours\n"


@pytest.mark.skipif(not hasattr(os, "geteuid") or os.geteuid() != 0, reason="needs root for chown")
@pytest.mark.parametrize(
    "command",
    [
        ("fix", "shop.yaml", "--in-place"),
        ("upgrade", "shop.yaml", "--step", "1", "--in-place"),
        ("export", "kops", "ha-kops", "-o", "shop.yaml"),
    ],
)
def test_owner_and_mode_are_kept(run, config, command):
    os.chown(config, 1234, 5678)
    config.chmod(0o640)
    run(*command)
    status = config.stat()
    assert config.read_text() != EKSCTL
    assert (status.st_uid, status.st_gid, status.st_mode & 0o777) == (1234, 5678, 0o640)


@pytest.mark.long
def test_outside_edits_enter_the_design_which_keeps_its_comments_and_answers(run, config):
    change({"workload.pods": 30, "goals.environment": "staging", MAX: 9})
    run("export", "eksctl", "shop", "-o", "shop.yaml")
    file = DesignStore().folder / "shop.yaml"
    file.write_text(file.read_text().replace("max: 9\n", "max: 9  # Black Friday\n"))
    config.write_text(EKSCTL + "  - {name: extra, instanceType: c6i.large, desiredCapacity: 4}\n")
    done = run("export", "eksctl", "shop", "-o", "shop.yaml")
    assert f"{MAX}: 9 -> 6\n  nodes.pools[extra]: added" in done.err
    assert "max: 6  # Black Friday" in file.read_text()
    run("import", "shop.yaml", "--name", "fresh")
    change({"workload.pods": 30, "goals.environment": "staging"}, "fresh")
    updated, fresh = (DesignStore().load(name).design for name in ("shop", "fresh"))
    assert updated.origin.assumed == fresh.origin.assumed
    assert updated.model_copy(update={"origin": fresh.origin}) == fresh


@pytest.mark.long
def test_values_from_outside_the_files_stay_in_the_design(run, monkeypatch):
    text = TERRAFORM.replace('"m6i.large"', "var.type").replace('region = "eu-west-1"', "")
    Path("main.tf").write_text(text + 'variable "type" {}\n')
    Path("pool.yaml").write_text(
        "apiVersion: karpenter.sh/v1\nkind: NodePool\nmetadata: {name: burst}\n"
        "spec: {template: {spec: {requirements: []}}}\n"
    )
    with monkeypatch.context() as patch:
        patch.setenv("TF_VAR_type", "c7i.xlarge")
        patch.setenv("AWS_REGION", "us-east-2")
        run("import", ".")
    for size in (9, 12):
        change({MAX: size})
        before = DesignStore().load("shop").design
        done = run("export", "terraform", "shop", "-o", "main.tf")
        after = DesignStore().load("shop").design
        assert f"max_size     = {size}" in Path("main.tf").read_text(), done.err
        assert (after.nodes, after.placement) == (before.nodes, before.placement)
        assert after.origin.assumed.keys() == before.origin.assumed.keys()
        assert "edits of the files" not in done.err
    assert [pool.name for pool in after.nodes.pools] == ["web", "burst"]


@pytest.mark.long
@pytest.mark.parametrize("tool", ["eksctl", "cloudformation"])
def test_a_node_group_in_another_file_stays_pending(run, tool):
    syntax = SYNTAXES[tool]
    Path("infra").mkdir()
    main, added = Path("infra/cluster.yaml"), Path("infra/batch.yaml")
    main.write_text(syntax.render("web"))
    start = (
        EKSCTL.partition("  version")[0] + "managedNodeGroups:\n"
        if tool == "eksctl"
        else "Resources:\n"
    )
    added.write_text(text := start + syntax.render_group("batch").replace("!Ref Cluster", "shop"))
    assert run("import", "infra").code == 0
    for size in (9, 6):
        change({MAX: size, "nodes.pools[batch].max": 12})
        done = run("export", tool, "shop", "-o", str(main))
        assert "Not written: nodes.pools[batch].max" in done.err
        assert main.read_text() == syntax.set(syntax.render("web"), "web", "max", size)
        assert added.read_text() == text


@pytest.mark.parametrize("reference", ["shop", "-"])
def test_a_read_only_or_piped_design_still_writes(run, config, reference):
    change({MAX: 9})
    file = DesignStore().folder / "shop.yaml"
    file.chmod(0o444)
    text = file.read_text()
    done = run("export", "eksctl", reference, "-o", "shop.yaml", stdin=text)
    assert (done.code, file.read_text()) == (0, text)
    assert "maxSize: 9" in config.read_text()
    assert "Note: The design was not updated" in done.err


@pytest.mark.long
@pytest.mark.parametrize("has_same_home", [True, False])
@pytest.mark.parametrize("interruption", ["kill", "full disk"])
def test_the_next_run_recovers_from_an_interruption_between_the_two_writes(
    run, config, monkeypatch, interruption, has_same_home
):
    run("import", "shop.yaml", "-o", "design.yaml")
    change({MAX: 9}, "design.yaml")
    design = Path("design.yaml").read_text()

    def export():
        return run("export", "eksctl", "design.yaml", "-o", "shop.yaml")

    def is_writing_design():
        return config.read_text() != EKSCTL and any(Path().glob(".*.tmp"))

    if interruption == "kill":
        assert run_killed(export, is_writing_design)
    else:
        with fill_disk(is_writing_design):
            assert "the disk is full" in export().err
        assert config.read_text() == EKSCTL
    assert Path("design.yaml").read_text() == design
    if not has_same_home:
        monkeypatch.setenv("K8S_ADVISOR_HOME", "other-home")
    assert (export().code, config.read_text()) == (0, EKSCTL.replace("maxSize: 6", "maxSize: 9"))
    change({MAX: 6}, "design.yaml")
    assert (export().code, config.read_text()) == (0, EKSCTL)


@pytest.mark.long
def test_a_write_without_changes_keeps_what_the_manifests_added(run):
    run("export", "eksctl", "spot-saver", "-o", "out/")
    run("import", "out", "--name", "shop")
    imported = DesignStore().text("shop")
    assert "No changes" in run("export", "eksctl", "shop", "-o", "out/spot-saver.yaml").err
    assert DesignStore().text("shop") == imported


def test_the_caveats_of_a_terraform_edit_are_shown(run, module):
    change({"control_plane.logs": ["api"]})
    done = run("export", "terraform", "shop", "-o", "infra")
    assert "import the existing log group first" in " ".join(done.err.split())
