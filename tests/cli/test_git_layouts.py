"""``compare --base`` agrees with git, however the repository stores or checks out its files."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from contextlib import chdir
from pathlib import Path
from typing import NamedTuple

import pytest

from advisor import api
from advisor.actions.compare.revision import compare_with_revision
from advisor.inputs import InputOptions
from tests.cli import test_compare_base
from tests.cli.conftest import Run
from tests.cli.test_compare_base import MODULE, commit, git, write

pytestmark = [pytest.mark.slow, pytest.mark.needs("git")]
repository = test_compare_base.repository

CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: NAME, region: us-west-2, version: "1.35"}
managedNodeGroups: [{name: web, instanceType: m6i.large, desiredCapacity: 3, maxSize: 20}]
"""
ROOT = MODULE.replace(
    'variable "nodes" {}', 'provider "aws" { region = "us-west-2" }\nvariable "nodes" {}'
)
PODS = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  template:
    spec:
      containers: [{name: web, image: "web:1", resources: {requests: {cpu: 1, memory: 1Gi}}}]
"""


def grow(name: str) -> None:
    Path(name).write_text(Path(name).read_text().replace(" 3", " 7"))


def write_cluster(folder: str) -> None:
    write({f"{folder}/cluster.yaml": CLUSTER.replace("NAME", folder)})


def add_submodule(folder: str) -> None:
    git("init", "--quiet", f"../{folder}")
    with chdir(f"../{folder}"):
        commit({"cluster.yaml": CLUSTER.replace("NAME", folder)})
    git("-c", "protocol.file.allow=always", "submodule", "--quiet", "add", f"../{folder}", folder)


def move_submodule(folder: str) -> None:
    with chdir(folder):
        grow("cluster.yaml")
        commit({})


def add_filtered(folder: str) -> None:
    # The filter leaves a trace, and stores valid variables that differ from the file's.
    git("config", "filter.shift.clean", "touch .git/filtered; sed s/nodes/stored/")
    git("config", "filter.shift.smudge", "touch .git/filtered; sed s/stored/nodes/")
    git("config", "filter.shift.required", "true")
    write({f"{folder}/.gitattributes": "*.tfvars filter=shift\n", f"{folder}/main.tf": ROOT})
    write({f"{folder}/terraform.tfvars": "nodes = 3\n"})


def add_ignored(folder: str) -> None:
    write_cluster(folder)
    write({f"{folder}/.gitignore": "*.yaml\n"})


def add_linked_module(folder: str) -> None:
    call = 'module "eks" {\n  source = "./modules/eks"\n  nodes = 3\n}\n'
    write({f"{folder}/shared/eks/main.tf": ROOT, f"{folder}/infra/main.tf": call})
    Path(folder, "infra/modules").symlink_to("../shared")


def add_linked_file(folder: str) -> None:
    write({f"{folder}/main.tf": ROOT, f"{folder}/values.txt": "nodes = 3\n"})
    Path(folder, "terraform.tfvars").symlink_to(Path(folder, "values.txt").absolute())


class Layout(NamedTuple):
    """A cluster in a folder: how it is added, how it grows, and how it is then checked out."""

    create: Callable[[str], object]
    edit: Callable[[str], object]
    statuses: tuple[str | None, str | None]
    """Its status when it is unchanged and when it has grown; None if it cannot be seen."""
    check_out: Callable[[str], object] = str


def grow_file(name: str) -> Callable[[str], None]:
    return lambda folder: grow(f"{folder}/{name}")


def leave_out(folder: str) -> None:
    git("sparse-checkout", "set", "--no-cone", "/*", f"!/{folder}/")


def stop_watching(folder: str) -> None:
    git("update-index", "--assume-unchanged", f"{folder}/cluster.yaml")


SEEN, HIDDEN = ("unchanged", "changed"), (None, None)
LAYOUTS = {
    "plain": Layout(write_cluster, grow_file("cluster.yaml"), SEEN),
    "submodule": Layout(add_submodule, move_submodule, SEEN),
    "dirty-submodule": Layout(add_submodule, grow_file("cluster.yaml"), SEEN),
    "empty-submodule": Layout(
        add_submodule, move_submodule, HIDDEN, lambda f: git("submodule", "deinit", "--force", f)
    ),
    "sparse": Layout(write_cluster, grow_file("cluster.yaml"), HIDDEN, leave_out),
    "unwatched": Layout(write_cluster, grow_file("cluster.yaml"), SEEN, stop_watching),
    "ignored": Layout(add_ignored, str, HIDDEN),
    "filtered": Layout(add_filtered, grow_file("terraform.tfvars"), ("unchanged", "incomplete")),
    "linked-folder": Layout(add_linked_module, grow_file("infra/main.tf"), SEEN),
    "linked-file": Layout(add_linked_file, grow_file("values.txt"), SEEN),
}


def pick_cases() -> list[tuple[tuple[str, ...], str]]:
    """Each layout grows once, beside two others that do not."""
    generator = random.Random(1)
    return [
        ((name, *generator.sample([other for other in LAYOUTS if other != name], 2)), name)
        for name in LAYOUTS
    ]


@pytest.fixture(scope="module")
def context() -> api.Context:
    return api.Context.create()


def compare_folders(context: api.Context, base: str) -> dict[str, str]:
    changes = compare_with_revision(".", base, context, InputOptions())
    return {change.title.partition("/")[0]: change.status for change in changes}


@pytest.mark.long
@pytest.mark.parametrize(("names", "grown"), pick_cases(), ids=list(LAYOUTS))
def test_no_change_means_the_same_cluster(
    context: api.Context, names: tuple[str, ...], grown: str
) -> None:
    Path("shop.yaml").unlink()
    for name in names:
        LAYOUTS[name].create(name)
    write_cluster("other")
    commit({})
    LAYOUTS[grown].edit(grown)
    commit({})
    for name in names:
        LAYOUTS[name].check_out(name)
    Path(".git/filtered").unlink(missing_ok=True)
    visible = {"other", *(name for name in names if LAYOUTS[name].statuses != HIDDEN)}

    if grown != "dirty-submodule":
        assert compare_folders(context, "HEAD") == dict.fromkeys(visible, "unchanged")

    # What cannot be seen may be a cluster, so the result as a whole must not be "no change".
    is_hidden = grown in ("sparse", "empty-submodule")
    expected = dict.fromkeys(visible, "incomplete" if is_hidden else "unchanged")
    expected |= {grown: status} if (status := LAYOUTS[grown].statuses[1]) else {}
    assert compare_folders(context, "HEAD~1") == expected
    assert not Path(".git/filtered").exists(), "no filter was run"


@pytest.mark.parametrize(("name", "status"), [("filtered", "incomplete"), ("unwatched", "changed")])
def test_an_edit_that_is_not_staged_is_seen(context: api.Context, name: str, status: str) -> None:
    LAYOUTS[name].create(name)
    commit({})
    LAYOUTS[name].check_out(name)
    LAYOUTS[name].edit(name)
    assert compare_folders(context, "HEAD")[name] == status


@pytest.mark.long
def test_a_submodule_without_its_earlier_commit_is_incomplete(context: api.Context) -> None:
    add_submodule("team")
    git("update-index", "--cacheinfo", f"160000,{'1' * 40},team")
    git("commit", "--quiet", "--message", "Change")
    commit({})
    assert compare_folders(context, "HEAD~1")["team"] == "incomplete"


def test_a_submodule_is_read_from_a_git_hook(
    context: api.Context, monkeypatch: pytest.MonkeyPatch
) -> None:
    add_submodule("team")
    commit({})
    move_submodule("team")
    monkeypatch.setenv("GIT_INDEX_FILE", str(Path(".git/index").absolute()))
    assert compare_folders(context, "HEAD")["team"] == "changed"


def test_an_ignored_cluster_that_is_named_is_not_called_unchanged(run: Run) -> None:
    add_ignored("build")
    done = run("compare", "--base", "HEAD", "build/cluster.yaml", "--fail-on", "advice")
    assert (done.code, "because git ignores it" in done.out) == (0, True)


@pytest.mark.long
def test_a_base_that_has_moved_on_is_named_and_three_dots_avoid_it(run: Run) -> None:
    write_cluster("web")
    commit({})
    git("checkout", "--quiet", "-b", "trunk")
    grow("web/cluster.yaml")
    commit({})
    git("checkout", "--quiet", "-")
    for output_format in ("text", "markdown", "json"):
        done = run("compare", "--base", "trunk", "web", "--format", output_format)
        assert "trunk has 1 commit that HEAD lacks" in done.out
    output = run("compare", "--base", "trunk...", "web").out
    assert output.startswith("web: no change in design, cost or findings since the merge base")


@pytest.mark.long
@pytest.mark.parametrize("name", ["apps", "apps/web.yaml"])
def test_each_version_has_its_own_workload(run: Run, name: str) -> None:
    commit({"apps/web.yaml": PODS})
    assert test_compare_base.compare(run, ".", "--load", name)["status"] == "unchanged"
    write({"apps/web.yaml": PODS.replace("1Gi", "400Gi")})
    done = run("compare", "--base", "HEAD", ".", "--load", name, "--format", "json")
    result = json.loads(done.out)
    assert (done.code, result["changed_files"]) == (1, ["apps/web.yaml"])
    assert "WL-016" in [finding["rule"] for finding in result["new_findings"]]


def test_a_syntax_error_at_the_base_stops_no_comparison(run: Run) -> None:
    commit({"web.yaml": PODS + "---\n\ta: b\n"})
    write({"web.yaml": PODS})
    assert run("compare", "--base", "HEAD", "shop.yaml", "--load", "web.yaml").code == 0


@pytest.mark.parametrize(
    ("old", "new", "status"), [("1Gi", "400Gi", "incomplete"), ("web:1", "web:2", "unchanged")]
)
def test_changed_pods_that_are_not_loaded_are_named(
    run: Run, old: str, new: str, status: str
) -> None:
    commit({"apps/web.yaml": PODS})
    write({"apps/web.yaml": PODS.replace(old, new)})
    assert test_compare_base.compare(run, ".")["status"] == status
    assert "To check that their pods fit, add --load" in " ".join(run("check", ".").err.split())


@pytest.mark.parametrize("name", ["-", "../pods.yaml"])
def test_a_workload_that_is_not_in_git_applies_to_both_versions(run: Run, name: str) -> None:
    write({"../pods.yaml": PODS.replace("1Gi", "400Gi")})
    done = run("compare", "--base", "HEAD", "shop.yaml", "--load", name, stdin=PODS)
    assert (done.code, f"used for both versions: {name}." in done.out) == (0, True)
