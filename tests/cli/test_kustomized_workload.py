"""No route sizes or stores pods that a kustomization or a second definition may change."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from advisor import api
from advisor.actions.new_design import NewDesignAnswers, suggest_designs
from advisor.mcp.tools import AdvisorTools
from tests.cli.conftest import Run
from tests.support.manifest_folders import write_files
from tests.support.manifests import container, deployment

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-central-1, version: "1.35"}
managedNodeGroups: [{name: ng, instanceType: m6a.xlarge, desiredCapacity: 3, maxSize: 3}]
"""
KUBE_AWS = "clusterName: old\nregion: eu-west-1\navailabilityZone: eu-west-1a\n"
LARGE = deployment("web", containers=[container("4", "24Gi")])
FILES = {
    "cluster.yaml": EKSCTL,
    "old/cluster.yaml": KUBE_AWS,
    "my app/web.yaml": LARGE,
    "my app/kustomization.yaml": {"resources": ["web.yaml"], "replicas": [{"name": "web"}]},
    "twice/a.yaml": deployment("web", 2),
    "twice/b.yaml": LARGE,
}
COMMAND = "Run: kubectl kustomize './my app' > rendered.yaml"
EXPECTED = {"my app": COMMAND, "twice": "twice/a.yaml:1 and twice/b.yaml:1"}


@pytest.fixture(autouse=True)
def _files(run: Run) -> None:
    write_files(Path(), FILES)


def list_files(*folders: Path) -> set[Path]:
    paths = (path for folder in folders for path in folder.rglob("*") if path.is_file())
    return {path for path in paths if "cache" not in path.parts}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("folder", EXPECTED)
@pytest.mark.parametrize(
    "command",
    [
        "propose --name shop",
        "new shop",
        "ask eks-standard --name shop --no-input",
        "import cluster.yaml --name shop",
        "export eksctl eks-standard -o out/",
        "export eksctl cluster.yaml",
        "explore eks-standard",
        "cost cluster.yaml --fit",
        "fix cluster.yaml --saving 1 --in-place",
        "fix old/cluster.yaml --to kops -o new.yaml",
        "upgrade cluster.yaml --new-cluster --name next",
    ],
)
def test_command_that_sizes_or_stores_exits_2(
    run: Run, home: Path, command: str, folder: str
) -> None:
    before = list_files(Path(), home)
    done = run(*command.split(), "--load", folder)
    assert (done.code, done.out) == (2, "")
    assert EXPECTED[folder] in done.err.partition("Error:")[2]
    assert list_files(Path(), home) == before


def load() -> api.Cluster:
    return api.load("eks-standard", manifests=["my app"])


def call_tool(name: str, **arguments: Any) -> object:
    tool = getattr(AdvisorTools(Path.cwd(), api.Context.create()), name)
    return tool(design="eks-standard", manifests=["my app"], **arguments)


def ask_wizard() -> object:
    answers = NewDesignAnswers({"region": "eu-central-1"}, manifests="my app")
    return suggest_designs(answers, api.Context.create().judgement)


CALLS = {
    "api.propose": lambda: api.propose(manifests=["my app"]),
    "api.export": lambda: api.export(load(), "eksctl"),
    "api.recommend": lambda: api.recommend(load()),
    "api.cost": lambda: api.cost(load(), fit=True),
    "mcp.export": lambda: call_tool("export", target="eksctl"),
    "mcp.explore": lambda: call_tool("explore"),
    "mcp.recommend": lambda: call_tool("recommend"),
    "wizard": ask_wizard,
}


@pytest.mark.parametrize("name", CALLS)
def test_other_front_ends_give_the_same_command(name: str) -> None:
    with pytest.raises(api.AdvisorError) as raised:
        CALLS[name]()
    assert (raised.value.exit_code, raised.value.hint.endswith(COMMAND)) == (2, True)


@pytest.mark.slow
@pytest.mark.parametrize("folder", EXPECTED)
def test_check_keeps_its_findings_and_adds_a_gap(run: Run, folder: str) -> None:
    done = run("check", "cluster.yaml", "--load", folder, "--format", "json")
    result = json.loads(done.out)
    assert (done.code, result["loaded_workload"]["partial"]) == (1, True)
    assert "WL-016" in [finding["rule"] for finding in result["findings"]]
    assert EXPECTED[folder] in " ".join(run("check", "cluster.yaml", "--load", folder).out.split())


@pytest.mark.parametrize(("name", "place"), [("tab.yaml", "tab.yaml"), ("-", "standard input")])
def test_syntax_error_in_a_named_file_exits_2(run: Run, name: str, place: str) -> None:
    text = f"# two\n{json.dumps(deployment('api'))}\n---\nspec:\n\treplicas: 6\n"
    Path("tab.yaml").write_text(text)
    done = run("check", "cluster.yaml", "--load", name, stdin=text)
    assert (done.code, done.out) == (2, "")
    assert f"{place}, line 5: the YAML or JSON is invalid." in done.err
