"""What ``-o`` does depends on the content of its destination."""

from __future__ import annotations

import os
import re
import shutil
from pathlib import Path

import pytest
import yaml

from advisor.store.designs import DesignStore
from tests.cli.test_write_back import MAX, change
from tests.support.existing_clusters import EKSCTL, TERRAFORM
from tests.support.shared_cluster import SYNTAXES

pytestmark = pytest.mark.slow

DESIGN = "shop.design.yaml"


def create(name, text):
    file = Path(name)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    return file


def import_cluster(run, tool, *options):
    file = create(f"a/{SYNTAXES[tool].file}", SYNTAXES[tool].render("web"))
    assert run("import", "a" if tool == "terraform" else str(file), *options).code == 0
    return file


def read_copy(done):
    return Path(re.search("previous content is in (.*)", done.err)[1]).read_text()


@pytest.mark.long
@pytest.mark.parametrize(("tool", "has_git"), [("terraform", False), ("eksctl", True)])
def test_a_saved_design_writes_to_both_clones(run, tool, has_git):
    syntax, first = SYNTAXES[tool], import_cluster(run, tool)
    if has_git:
        Path("a/.git").mkdir()
    second, text = Path(shutil.copytree("a", "b"), first.name), first.read_text()
    for file, size in ((second, 12), (second, 6), (second, 9), (first, 9)):
        change({MAX: size})
        assert run("export", tool, "shop", "-o", str(file)).code == 0
        assert file.read_text() == syntax.set(text, "web", "max", size)


def test_a_clone_has_its_own_variables_file(run):
    create("a/main.tf", TERRAFORM.replace("= 6", "= var.size") + 'variable "size" {}\n')
    first = create("a/envs/prod.tfvars", "size = 6\n")
    run("import", "a", "--var-file", str(first))
    shutil.copytree("a", "b")
    change({MAX: 9})
    assert run("export", "terraform", "shop", "-o", "b/envs/prod.tfvars").code == 0
    assert (first.read_text(), Path("b/envs/prod.tfvars").read_text()) == (
        "size = 6\n",
        "size = 9\n",
    )


def test_a_copy_is_edited_and_leaves_the_design_alone(run):
    text = (
        import_cluster(run, "eksctl").read_text().replace("minSize: 3", "minSize: 2") + "# ours\n"
    )
    copy = create("copy.yaml", text)
    change({MAX: 9})
    design = DesignStore().text("shop")
    done = run("export", "eksctl", "shop", "-o", "copy.yaml")
    assert copy.read_text() == text.replace("maxSize: 6", "maxSize: 9")
    assert "nodes.pools[web].min: 3 -> 2" in done.err
    assert DesignStore().text("shop") == design


@pytest.mark.parametrize("modified", [0, 2**32])
def test_a_copy_of_any_age_keeps_an_edit_that_an_export_could_have_made(run, modified):
    text = import_cluster(run, "eksctl").read_text().replace("volumeSize: 50", "volumeSize: 200")
    copy = create("copy.yaml", text)
    os.utime(copy, (modified, modified))
    change({MAX: 9})
    assert run("export", "eksctl", "shop", "-o", "copy.yaml").code == 0
    assert copy.read_text() == text.replace("maxSize: 6", "maxSize: 9")


def test_a_pipeline_that_imports_replaces_values_only_with_overwrite(run):
    text = SYNTAXES["eksctl"].render("web")
    earlier = create("out.yaml", edited := text.replace("maxSize: 6", "maxSize: 9"))
    import_cluster(run, "eksctl")
    done = run("export", "eksctl", "shop", "-o", "out.yaml")
    assert (done.code, earlier.read_text()) == (0, edited)
    assert MAX in done.err
    done = run("export", "eksctl", "shop", "-o", "out.yaml", "--overwrite")
    assert (done.code, earlier.read_text()) == (0, text)


@pytest.mark.parametrize("modified", [0, 2**32])
def test_a_pipeline_without_records_names_the_values_that_it_replaces(run, monkeypatch, modified):
    text = import_cluster(run, "eksctl", "-o", DESIGN).read_text()
    earlier = create("out.yaml", edited := text.replace("maxSize: 6", "maxSize: 9"))
    os.utime(earlier, (modified, modified))
    monkeypatch.setenv("K8S_ADVISOR_HOME", "empty")
    done = run("export", "eksctl", DESIGN, "-o", "out.yaml")
    assert (done.code, earlier.read_text(), read_copy(done)) == (0, text, edited)
    assert MAX in done.err


def test_a_pipeline_rewrites_an_export_from_before_a_write_back(run, monkeypatch):
    file = import_cluster(run, "eksctl", "-o", DESIGN)
    earlier = create("out.yaml", file.read_text().replace("maxSize: 6", "maxSize: 9"))
    file.write_text(file.read_text() + "# ours\n")
    assert run("export", "eksctl", DESIGN, "-o", str(file)).code == 0
    monkeypatch.setenv("K8S_ADVISOR_HOME", "empty")
    change({MAX: 12}, DESIGN)
    assert run("export", "eksctl", DESIGN, "-o", "out.yaml").code == 0
    assert earlier.read_text() == file.read_text().replace("maxSize: 6", "maxSize: 12")


def test_a_pipeline_that_exports_a_file_follows_that_file(run):
    text = SYNTAXES["eksctl"].render("web")
    earlier = create("out.yaml", text)
    file = create("cluster.yaml", text.replace("maxSize: 6", "maxSize: 9") + "# ours\n")
    done = run("export", "eksctl", str(file), "-o", "out.yaml")
    assert (done.code, earlier.read_text()) == (0, file.read_text())
    assert read_copy(done) == text


def test_a_linked_design_keeps_its_paths_and_copies_beside_the_target(run, monkeypatch):
    file, link = import_cluster(run, "eksctl", "-o", DESIGN), Path("links", DESIGN)
    link.parent.mkdir()
    link.symlink_to(Path("..", DESIGN))
    monkeypatch.setenv("K8S_ADVISOR_HOME", "empty")
    change({MAX: 9}, DESIGN)
    assert run("export", "eksctl", str(link), "-o", str(file)).code == 0
    origin = yaml.safe_load(Path(DESIGN).read_text())["origin"]
    assert origin["location"]["path"] == str(file)
    assert Path(origin["file"]).read_text() == file.read_text()


def test_a_generated_module_keeps_the_resources_that_were_added_to_it(run):
    import_cluster(run, "terraform")
    file, command = create("out/main.tf", ""), ("export", "terraform", "shop", "-o", "out/main.tf")
    assert run(*command).code == 0
    file.write_text(text := file.read_text() + 'resource "aws_sqs_queue" "jobs" {}\n')
    done = run(*command)
    assert (done.code, file.read_text()) == (2, text)
    assert "lacks aws_sqs_queue.jobs." in done.err


@pytest.mark.long
def test_a_node_group_with_two_new_names_is_not_doubled(run, monkeypatch):
    file, render = import_cluster(run, "eksctl", "-o", DESIGN), SYNTAXES["eksctl"].render
    for old, new in (("web", "blue"), ("blue", "green")):
        monkeypatch.setenv("K8S_ADVISOR_HOME", new)
        change({f"nodes.pools[{old}].name": new}, DESIGN)
        assert run("export", "eksctl", DESIGN, "-o", "out.yaml").code == 0
    assert "blue" not in Path("out.yaml").read_text()
    file.write_text(render("red"))
    command = "export", "eksctl", DESIGN, "-o", str(file)
    done = run(*command)
    assert (done.code, file.read_text()) == (2, render("red"))
    assert "nodes.pools[red]" in done.err
    assert run(*command, "--overwrite").code == 0
    assert [g["name"] for g in yaml.safe_load(file.read_text())["managedNodeGroups"]] == ["green"]


OTHER_FILES = {
    "name": ("eksctl", EKSCTL.replace("shop", "billing"), '"billing"'),
    "region": ("eksctl", EKSCTL.replace("eu-west-1", "us-east-1"), "us-east-1"),
    "format": ("eksctl", SYNTAXES["kops"].render("web"), "for kops"),
    "domain": ("kops", SYNTAXES["kops"].render("web").replace(".com", ".org"), "example.org"),
    "tab": ("eksctl", EKSCTL + "\tminSize: 1\n", "line 16"),
    "unfinished": ("eksctl", "metadata: [unfinished", "cannot be read"),
    "module": ("terraform", TERRAFORM.replace("shop", "billing"), '"billing"'),
    "database": ("terraform", 'resource "aws_db_instance" "orders" {}\n', "cannot be read"),
}


@pytest.mark.parametrize("case", OTHER_FILES)
def test_an_import_replaces_another_cluster_only_with_overwrite(run, case):
    tool, text, reason = OTHER_FILES[case]
    file = create(f"b/{import_cluster(run, tool).name}", text)
    command = "export", tool, "shop", "-o", str(file), "--force"
    done = run(*command)
    assert (done.code, file.read_text()) == (2, text)
    assert reason in done.err
    assert read_copy(run(*command, "--overwrite")) == text


def test_a_root_module_gets_no_second_cluster(run):
    own = import_cluster(run, "terraform")
    other = create("b/main.tf", TERRAFORM.replace("shop", "billing"))
    change({MAX: 9})
    for output, code in (("a/new.tf", 2), ("b/new.tf", 2), ("b/", 2), ("a/", 0)):
        assert run("export", "terraform", "shop", "-o", output).code == code, output
    assert sorted(Path().glob("[ab]/*")) == [own, other]
    assert "max_size     = 9" in own.read_text()


@pytest.mark.long
@pytest.mark.parametrize(
    ("tool", "target", "output"),
    [
        ("eksctl", "eksctl", "out/cluster.yaml"),
        ("eksctl", "terraform", "out/main.tf"),
        ("eksctl", "cloudformation", "out/stack.yaml"),
        ("eksctl", "capa", "out/capa.yaml"),
        ("kops", "kubeadm", "out/kubeadm.yaml"),
        ("terraform", "terraform", "out/main.tf"),
        ("terraform", "terraform", "out/"),
    ],
)
@pytest.mark.parametrize("has_source", [True, False])
def test_a_pipeline_rewrites_its_export_with_an_empty_data_folder(
    run, monkeypatch, tool, target, output, has_source
):
    import_cluster(run, tool, "-o", DESIGN)
    if not has_source:
        shutil.rmtree("a")
    Path("out").mkdir()
    results = []
    for number, size in enumerate((6, 12, 6)):
        monkeypatch.setenv("K8S_ADVISOR_HOME", f"home-{number}")
        change({MAX: size}, DESIGN)
        done = run("export", target, DESIGN, "-o", output, "--force")
        assert done.code == 0, done.err
        results.append(
            {f: f.read_text() for f in Path("out").glob("*.*") if f.suffix in (".tf", ".yaml")}
        )
    assert results[0] == results[2]
    assert results[0] != results[1] or target == "kubeadm"


@pytest.mark.long
def test_a_deleted_source_that_is_written_again_becomes_the_base(run):
    file = import_cluster(run, "eksctl")
    file.unlink()
    for size in (12, 6):
        change({MAX: size})
        assert run("export", "eksctl", "shop", "-o", str(file)).code == 0
        assert f"maxSize: {size}\n" in file.read_text()


@pytest.mark.parametrize(
    "command",
    [
        "check a/cluster.yaml --format json",
        "check a --format sarif",
        "check dev --baseline a/cluster.yaml --format json",
        "check dev --load a --format json",
        "compare dev a --format json",
        "report link.yaml --format markdown",
        "diagram a --format svg",
        "import a/cluster.yaml --overwrite",
    ],
)
def test_no_output_replaces_its_input(run, command):
    file = create("a/cluster.yaml", EKSCTL)
    Path("link.yaml").symlink_to(file)
    done = run(*command.split(), "-o", str(file))
    assert (done.code, file.read_text()) == (2, EKSCTL)
    assert "it is also an input" in done.err


def test_an_export_does_not_replace_its_design(run):
    import_cluster(run, "eksctl", "-o", DESIGN)
    assert "also an input" in run("export", "eksctl", DESIGN, "-o", DESIGN, "--overwrite").err


def test_a_report_copies_only_what_the_user_wrote(run):
    create("cluster.yaml", EKSCTL)
    create("out.json", "Our decision.\n")
    assert read_copy(run("check", ".", "-o", "out.json")) == "Our decision.\n"
    for output_format in ("sarif", "json"):
        assert run("check", ".", "-o", "out.json", "--format", output_format).err.endswith(
            "out.json.\n"
        )


@pytest.mark.parametrize(
    "command",
    [
        "export eksctl shop",
        "check shop --format json",
        "import a/cluster.yaml",
        "fix a/cluster.yaml",
    ],
)
def test_devices_and_empty_files_are_written_and_oversized_files_are_not(run, command):
    import_cluster(run, "eksctl")
    file = create("out.yaml", "")
    assert run(*command.split(), "-o", os.devnull).code < 2
    assert run(*command.split(), "-o", "out.yaml").code < 2
    assert file.read_text()
    os.truncate(file, 2**31)
    done = run(*command.split(), "-o", "out.yaml")
    assert (done.code, file.stat().st_size) == (2, 2**31)
    assert "larger than 64 MiB" in done.err


@pytest.mark.long
def test_one_file_does_not_bring_back_replaced_node_groups(run):
    run("new", "shop", "--preset", "eks-standard")
    run("export", "eksctl", "shop", "-o", "out/")
    change({"nodes.pools[workers].instance_types": ["m7i.2xlarge"]})
    assert run("export", "eksctl", "shop", "-o", "out/").code == 0
    text = Path("out/shop.yaml").read_text()
    done = run("export", "eksctl", "shop", "-o", "out/shop.yaml", "--overwrite")
    assert (done.code, Path("out/shop.yaml").read_text()) == (2, text)
    assert "-o out/" in done.err


@pytest.mark.parametrize("tool", ["eksctl", "terraform"])
def test_a_preview_is_not_taken_for_files_that_have_moved(run, monkeypatch, tool):
    design = create(f"designs/{DESIGN}", "")
    file = import_cluster(run, tool, "-o", str(design))
    preview, text = create(f"out/preview{file.suffix}", ""), design.read_text()
    shutil.move("a", "b")
    for home in ("first", "second"):
        monkeypatch.setenv("K8S_ADVISOR_HOME", home)
        assert run("export", tool, str(design), "-o", str(preview)).code == 0
    assert design.read_text() == text


def test_no_command_applies_a_file_that_needs_a_new_cluster(run):
    file = import_cluster(run, "kops")
    change({MAX: 9, "etcd.volume.size_gib": 10})
    done = run("export", "kops", "shop", "-o", str(file))
    assert "would also attempt the change" in " ".join(done.err.split())
    assert "kops replace" not in done.err
