"""A command pays at start-up only for what it uses: what each leaves unimported.

The import contracts see every import statement; only a process shows which of them ran.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

_PROBE = """
import json, sys
from advisor.__main__ import main
code = main(sys.argv[1:])
sys.stdout.flush()
loaded = sorted(sys.modules)
print(json.dumps({"code": int(code), "loaded": loaded}), file=sys.stderr)
"""

HEAVY = {
    *("aiohttp", "boto3", "botocore", "mcp", "networkx", "numpy", "rich", "textual"),
    *("cel_expr_python", "textual_serve"),
}

MANIFESTS = Path(__file__).parents[1] / "corpus" / "manifests"
UPGRADES_AND_OTHER_TOOLS = ("advisor.upgrade", "advisor.formats.eksctl", "advisor.formats.capa")
QUESTIONS_AND_EXPORTERS = (
    "logging",
    "advisor.decisions",
    "advisor.formats.eksctl.cluster",
    "advisor.formats.exporting.result",
    "advisor.formats.kops.cluster",
)
CHANGES_AND_READERS = (
    "advisor.changes",
    "advisor.formats.aws.cluster_import",
    "advisor.formats.terraform.reading",
)

# Each command with the packages it has no use for.
COMMANDS = [
    (
        ["--version"],
        {"aiohttp", "mcp", "networkx", "pydantic", "ruamel", "textual", "yaml"},
    ),
    (
        ["--help"],
        {"aiohttp", "mcp", "networkx", "pydantic", "ruamel", "textual", "yaml"},
    ),
    (["check", "ha-kops"], HEAVY | {"filelock", "ruamel"}),
    (["cost", "ha-kops"], HEAVY | {"filelock", "ruamel"}),
    (["compare", "dev", "ha-kops"], HEAVY | {"filelock", "ruamel"}),
    (["whatif", "ha-kops", "--fail", "zone:a"], (HEAVY - {"networkx"}) | {"filelock"}),
    (["diagram", "dev"], HEAVY - {"networkx"}),
    (["report", "dev"], HEAVY - {"networkx"}),
    (["explore", "eks-auto", "--hold", "machines"], HEAVY | {"filelock", "ruamel"}),
    (["--export", "kops", "ha-kops"], HEAVY | {"filelock"}),
    (["upgrade", "ha-kops"], HEAVY | {"filelock"}),
    (["prices", "status"], HEAVY | {"filelock", "yaml"}),
    (["prices", "diff"], HEAVY | {"filelock", "pydantic", "yaml"}),
    (["designs", "list"], HEAVY | {"pydantic", "yaml"}),
]


@pytest.fixture(scope="module")
def compiled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The rules as the first command compiles them, for all that come after it."""
    return tmp_path_factory.mktemp("compiled")


@pytest.fixture
def used_before(compiled: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """A home of its own with compiled rules, and without answers to remember."""
    cache = tmp_path / "home" / "cache"
    shutil.copytree(compiled, cache, copy_function=os.link)  # a copy would not be trusted
    monkeypatch.setenv("K8S_ADVISOR_HOME", str(cache.parent))
    yield
    for file in cache.glob("rules*"):
        file.replace(compiled / file.name)


@pytest.mark.long(except_first=True)
@pytest.mark.usefixtures("used_before")
@pytest.mark.parametrize(
    ("arguments", "unused"), COMMANDS, ids=[" ".join(arguments) for arguments, _ in COMMANDS]
)
def test_command_leaves_unused_packages_alone(arguments: list[str], unused: set[str]) -> None:
    code, loaded = _loaded_by(arguments)
    assert code in (0, 1), f"the command failed with {code}"
    assert "advisor" in loaded
    assert loaded & unused == set()


@pytest.mark.usefixtures("used_before")
@pytest.mark.parametrize("command", ["check", "cost", "availability"])
def test_a_remembered_answer_needs_little_more_than_click(command: str, tmp_path: Path) -> None:
    file = tmp_path / "a.yaml"
    file.write_text("name: prod\n", encoding="utf-8")
    code, loaded = _loaded_by([command, str(file)])
    assert loaded >= {"pydantic", "yaml"}, "the first time it is worked out"
    again, loaded = _loaded_by([command, str(file)])
    assert again == code
    assert loaded & (HEAVY | {"platformdirs", "pydantic", "yaml"}) == set()


@pytest.mark.long(except_first=True)
@pytest.mark.usefixtures("used_before")
@pytest.mark.parametrize(
    ("arguments", "unused"),
    [
        (["check", str(MANIFESTS / "kops-ha-kops.yaml")], QUESTIONS_AND_EXPORTERS),
        (["check", str(MANIFESTS / "eksctl-eks-private.yaml")], QUESTIONS_AND_EXPORTERS),
        (["fix", str(MANIFESTS / "kops-ha-kops.yaml")], UPGRADES_AND_OTHER_TOOLS),
        (["explore", str(MANIFESTS / "kops-ha-kops.yaml")], UPGRADES_AND_OTHER_TOOLS),
        (["export", "kops", "ha-kops"], CHANGES_AND_READERS),
        (["export", "eksctl", "eks-standard"], CHANGES_AND_READERS),
        (["export", "terraform", "eks-standard"], CHANGES_AND_READERS),
    ],
    ids=[
        "check kops",
        "check eksctl",
        "fix",
        "explore",
        "export kops",
        "export eksctl",
        "export terraform",
    ],
)
def test_command_leaves_unused_modules_alone(arguments: list[str], unused: tuple[str, ...]) -> None:
    code, loaded = _loaded_by(arguments)
    assert code in (0, 1), f"the command failed with {code}"
    assert "advisor.evaluate" in loaded
    assert loaded & set(unused) == set()


def test_entry_point_needs_the_standard_library_only() -> None:
    statement = "import sys, advisor.__main__; print(*{n.partition('.')[0] for n in sys.modules})"
    done = subprocess.run(
        [sys.executable, "-c", statement], capture_output=True, text=True, check=True
    )
    assert set(done.stdout.split()) & {"click", "platformdirs", "pydantic"} == set()


def _loaded_by(arguments: list[str]) -> tuple[int, set[str]]:
    done = subprocess.run(
        [sys.executable, "-c", _PROBE, *arguments], capture_output=True, text=True, check=True
    )
    report = json.loads(done.stderr.splitlines()[-1])
    return report["code"], set(report["loaded"])


def test_the_wizard_paints_before_it_imports_the_recommender() -> None:
    modules = "advisor.tui.application.startup, advisor.tui.screens.design"
    statement = f"import sys, {modules}; print(*sys.modules)"
    done = subprocess.run(
        [sys.executable, "-c", statement], capture_output=True, text=True, check=True
    )
    later = ("options", "ranking.preferences", "ranking.verdict", "recommender")
    assert set(done.stdout.split()) & {f"advisor.recommend.{name}" for name in later} == set()


def test_the_wizard_recommends_an_answer_without_the_sizer_or_the_file_search() -> None:
    modules = (
        "advisor.tui.application.startup, advisor.tui.screens.design, advisor.recommend.recommender"
    )
    statement = f"import sys, {modules}; print(*sys.modules)"
    done = subprocess.run(
        [sys.executable, "-c", statement], capture_output=True, text=True, check=True
    )
    later = (
        *("sizing.group_sizing", "recommend.needs", "changes.assessment"),
        *(
            "inputs.discovery",
            "inputs.exported_folder",
            "model.documents.baseline",
            "model.documents.comments",
        ),
    )
    assert set(done.stdout.split()) & {f"advisor.{name}" for name in later} == set()
