"""The generated pages are current and complete, and the manual builds."""

from __future__ import annotations

import re
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from advisor import api
from advisor.availability import Parameters
from advisor.cli import COMMANDS
from advisor.errors import UPDATE_HINT
from tools import build_docs

DOCS = build_docs.DOCS
ROOT = DOCS.parent
PARAMETERS = "methods/availability-parameters.md"


@pytest.fixture(scope="module")
def wanted() -> dict[str, str]:
    return build_docs.generate_pages()


@pytest.mark.slow
def test_the_documentation_is_up_to_date(wanted: dict[str, str]) -> None:
    changes = build_docs.list_outdated_pages(DOCS, wanted)
    assert not changes, f"stale, run `{build_docs.COMMAND}` and commit docs/: {changes[:5]}"


@pytest.mark.slow
def test_every_rule_has_its_page_and_its_line(wanted: dict[str, str]) -> None:
    rules = {name for name in wanted if name.startswith("rules/")} - {"rules/README.md"}
    listed = re.findall(r"\]\(([A-Z0-9-]+\.md)\)", wanted["rules/README.md"])
    assert sorted(f"rules/{name}" for name in listed) == sorted(rules)
    assert len(rules) >= 160


@pytest.mark.slow
def test_a_rule_page_has_every_section(wanted: dict[str, str]) -> None:
    page = wanted["rules/CP-007.md"]
    sections = re.findall(r"^## (.*)$", page, re.MULTILINE)
    assert sections == [
        "Why it matters",
        "Remediation",
        "Automatic fix",
        "Rejected by",
        "Related incident",
        "Condition",
        "Examples",
        "Sources",
    ]
    assert "kops 1.37 and later" in page


@pytest.mark.slow
def test_messages_are_those_of_an_example(wanted: dict[str, str]) -> None:
    pages = [text for name, text in wanted.items() if re.search(r"-\d+\.md$", name)]
    silent = [text.splitlines()[2] for text in pages if "\n> " not in text]
    assert silent == []


@pytest.mark.slow
def test_every_generated_page_is_marked(wanted: dict[str, str]) -> None:
    assert [name for name, text in wanted.items() if not text.startswith("<!-- Generated")] == []


@pytest.mark.slow
def test_every_design_field_has_a_description(wanted: dict[str, str]) -> None:
    fields = wanted["model.md"].partition("## Facts available to rules")[0]
    rows = [line for line in fields.splitlines() if line.startswith("| `")]
    assert len(rows) > 200
    assert [row for row in rows if row.endswith("|  |")] == []


@pytest.mark.slow
def test_every_command_is_documented(wanted: dict[str, str]) -> None:
    page = wanted["cli.md"]
    shown = [name for name in COMMANDS if name not in ("new", "advise", "availability")]
    assert re.findall(r"^## (.*)$", page, re.MULTILINE) == ["Global options", *shown]
    assert "### rules search\n" in page
    assert "| `--baseline FILE` |" in page
    assert "|  |" not in page


@pytest.mark.slow
def test_every_availability_parameter_is_documented(wanted: dict[str, str]) -> None:
    headings = re.findall(r"^### `(.*)`$", wanted[PARAMETERS], re.MULTILINE)
    assert headings == list(Parameters.bundled().by_name)


@pytest.mark.slow
def test_every_public_python_name_is_documented(wanted: dict[str, str]) -> None:
    page = wanted["api-reference.md"]
    assert sorted(re.findall(r"^### (.*)$", page, re.MULTILINE)) == api.__all__
    assert "check(cluster: Cluster) -> CheckResult" in page
    assert "- `var_files`: " in page


@pytest.mark.slow
def test_every_rule_function_is_documented(wanted: dict[str, str]) -> None:
    page = wanted["rule-functions.md"]
    assert "| `quorum(int)` | `int` | Quorum size" in page
    assert "|  |" not in page


def read_layers() -> list[list[str]]:
    """Return the packages of each layer that the import contract enforces, from the top."""
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
    layers = project["tool"]["importlinter"]["contracts"][0]["layers"]
    return [re.findall(r"\w+", layer) for layer in layers]


def test_the_architecture_page_lists_the_enforced_layers() -> None:
    page = (DOCS / "architecture.md").read_text("utf-8")
    packages = re.findall(r"^\| `advisor/(\w+)(?:\.py)?` \|", page, re.MULTILINE)
    assert packages == [name for layer in read_layers() for name in layer]


@pytest.mark.parametrize("name", ["CONTRIBUTING.md", "docs/architecture.md"])
def test_source_paths_exist(name: str) -> None:
    text = (ROOT / name).read_text("utf-8")
    paths = re.findall(r"`((?:advisor|data|tests|tools)/[\w./]*)`", text)
    assert paths
    assert [path for path in paths if not (ROOT / path).exists()] == []


@pytest.mark.long
def test_the_site_builds_with_search_and_without_remote_assets(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "mkdocs", "build", "--site-dir", str(tmp_path)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert "PodDisruptionBudget" in (tmp_path / "search/search_index.json").read_text("utf-8")
    remote = re.compile(r"""(?:<link[^>]*href=|\bsrc=|url\(|@import )["']?(?:https?:)?//""")
    files = [*tmp_path.rglob("*.html"), *tmp_path.rglob("*.css")]
    assert [file.name for file in files if remote.search(file.read_text("utf-8"))] == []


@pytest.mark.slow
def test_tables_have_as_many_cells_as_their_heading(wanted: dict[str, str]) -> None:
    for name in ("cli.md", "decisions.md", "model.md", "rules/README.md", PARAMETERS):
        cells = 0
        for line in wanted[name].splitlines():
            found = len(re.findall(r"(?<!\\)\|", line)) if line.startswith("|") else 0
            assert found == cells or not (found and cells), line
            cells = found


class TestCommand:
    @pytest.mark.slow
    def test_check_says_what_is_stale_and_what_to_run(
        self,
        tmp_path: Path,
        wanted: dict[str, str],
        monkeypatch: pytest.MonkeyPatch,
        capsys: pytest.CaptureFixture[str],
    ) -> None:
        monkeypatch.setattr(build_docs, "generate_pages", lambda: wanted)
        build_docs.write_pages(tmp_path, wanted)
        check = ["--check", "--docs", str(tmp_path)]
        assert build_docs.main(check) == 0
        (tmp_path / "decisions.md").write_text("old")
        (tmp_path / "rules" / "AZ-001.md").unlink()
        (tmp_path / "rules" / "OLD-001.md").write_text("gone")
        (tmp_path / "rules" / "notes.md").write_text("not generated")
        assert build_docs.main(check) == 1
        said = capsys.readouterr().err
        for line in (
            "docs/decisions.md is stale",
            "docs/rules/AZ-001.md is missing",
            "docs/rules/OLD-001.md has no matching rule",
            "Run: make docs",
        ):
            assert line in said
        assert build_docs.main(check[1:]) == 0
        assert build_docs.main(check) == 0
        assert (tmp_path / "rules" / "notes.md").exists()


@pytest.mark.slow
def test_the_readme_and_every_request_to_update_name_the_same_commands() -> None:
    commands = UPDATE_HINT.removeprefix("To update, ")
    assert commands in (ROOT / "README.md").read_text()
    for pattern in ("advisor/**/*.py", "rules/**/*.yaml", "data/checks/**/*.yaml"):
        for path in ROOT.glob(pattern):
            text = " ".join(path.read_text().split())
            requests = re.findall(r"(?i)(?<!pipx )(?<!tool )up(?:date|grade) k8s-advisor", text)
            assert text.count(UPDATE_HINT) + text.count("{UPDATE_HINT}") >= len(requests), path
