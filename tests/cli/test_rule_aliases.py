"""The ID of a file check and the ID of its shared rule are interchangeable."""

from __future__ import annotations

import json
import re
from collections import Counter
from pathlib import Path

import pytest
import yaml

from tests.cli.conftest import Run
from tests.unit.formats.eksctl.test_declarations import SHARED_CHECKS
from tests.unit.formats.same_cluster.cluster import Cluster
from tests.unit.formats.same_cluster.yaml_formats import write_cloudformation, write_eksctl

ROOT = Path(__file__).parents[2]
CHECK, RULE = "EKSCTL-152", "CP-040"
RETIRED = {
    "UPG-008",
    *(f"CFN-0{number}" for number in (*range(11, 15), 20, *range(22, 29), 30, *range(50, 55))),
    *(f"TF-0{number}" for number in (19, 23, *range(25, 31))),
}
"""The checks that a rule has replaced. Their IDs remain as aliases."""
either_id = pytest.mark.parametrize("name", [CHECK, RULE])


@pytest.fixture
def config(tmp_path: Path) -> Path:
    path = tmp_path / "cluster.yaml"
    path.write_text(write_eksctl(Cluster(private_endpoint=False)), encoding="utf-8")
    return path


def _check(run: Run, *arguments: str) -> list[dict[str, str]]:
    report = json.loads(run("check", *arguments, "--format", "json").out)
    return [
        each
        for each in report["findings"]
        if each["rule"] in (CHECK, RULE) and each["state"] == "fires"
    ]


@pytest.mark.slow
def test_every_alias_is_a_file_check_of_one_rule() -> None:
    aliases = Counter(
        alias
        for path in (ROOT / "rules").rglob("*.yaml")
        for listed in re.findall(r"^aliases: (.*)$", path.read_text(encoding="utf-8"), re.MULTILINE)
        for alias in yaml.safe_load(listed)
    )
    sources = [*(ROOT / "data/checks").rglob("*.yaml"), *(ROOT / "advisor/formats").rglob("*.py")]
    text = "\n".join(path.read_text(encoding="utf-8") for path in sources)
    assert set(aliases.values()) == {1}
    # The CloudFormation checks spell only their number.
    unused = {each for each in aliases if re.sub(r"CFN-(\d+)", r'"\1"', each) not in text}
    assert unused <= RETIRED | SHARED_CHECKS.keys() <= set(aliases)


def test_problem_that_the_tool_checks_is_reported_once_under_its_id(run: Run, config: Path) -> None:
    text = write_eksctl(Cluster(public_endpoint=False, private_endpoint=False))
    config.write_text(text, encoding="utf-8")
    findings = json.loads(run("check", config.name, "--format", "json").out)["findings"]
    (finding,) = (each for each in findings if each["rule"] in ("EKSCTL-120", "CP-026"))
    assert (finding["rule"], finding["alias_of"]) == ("EKSCTL-120", "CP-026")


@either_id
def test_explain(run: Run, name: str) -> None:
    done = run("explain", name)
    assert done.out.startswith(RULE)
    assert CHECK in done.out


@pytest.mark.slow(except_first=True)
@either_id
@pytest.mark.parametrize(("setting", "severities"), [("off", []), ("error", ["error"])])
def test_severity_setting(
    run: Run, home: Path, config: Path, name: str, setting: str, severities: list[str]
) -> None:
    (home / "settings.toml").write_text(f'[severity]\n"{name}" = "{setting}"\n', encoding="utf-8")
    assert [each["severity"] for each in _check(run, config.name)] == severities


@pytest.mark.slow
@either_id
def test_baseline(run: Run, config: Path, name: str) -> None:
    baseline = config.with_name("baseline.json")
    run("check", config.name, "--write-baseline", baseline.name)
    text = baseline.read_text(encoding="utf-8")
    assert RULE in text
    baseline.write_text(text.replace(RULE, name), encoding="utf-8")
    done = run("check", config.name, "--baseline", baseline.name, "--fail-on", "advice")
    assert done.code == 0
    assert "stale" not in done.out + done.err


@pytest.mark.slow
@either_id
def test_waiver(run: Run, config: Path, name: str) -> None:
    design = config.with_name("design.yaml")
    run("import", config.name, "-o", design.name)
    assert len(_check(run, design.name)) == 1
    waiver = {"rule": name, "reason": "The NAT IPs are listed.", "who": "me", "until": "2099-01-01"}
    with design.open("a", encoding="utf-8") as file:
        file.write(yaml.safe_dump({"waivers": [waiver]}))
    assert _check(run, design.name) == []


@pytest.mark.slow
@either_id
def test_advise_selects_the_rule(run: Run, config: Path, name: str) -> None:
    assert "privateAccess: true" in run("advise", config.name, "--rule", name).out


@pytest.mark.slow
def test_id_of_a_retired_check_selects_its_rule(run: Run, home: Path, tmp_path: Path) -> None:
    template = write_cloudformation(Cluster(min_size=7))
    (tmp_path / "stack.yaml").write_text(template, encoding="utf-8")
    assert run("check", "stack.yaml").code == 1
    (home / "settings.toml").write_text('[severity]\n"CFN-020" = "off"\n', encoding="utf-8")
    assert run("check", "stack.yaml").code == 0
