"""``explain``, ``rules``, MCP and the manual know every ID that a finding can have."""

from __future__ import annotations

import json
import re
from functools import cache
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.rules.catalog import list_catalog, load_checks
from advisor.actions.rules.lookup import find_catalog_entry
from advisor.formats.registry import readers
from advisor.in_cluster.checks.facts import load_check_data
from advisor.report.rule_explanation import explain, explanation_text

ROOT = Path(__file__).parents[2]
ID = r"[A-Z][A-Z\d]+-\d{3}"
TEMPLATE = """\
Resources:
  Cluster:
    Type: AWS::EKS::Cluster
    Properties:
      RoleArn: !Ref Missing
      ResourcesVpcConfig: {SubnetIds: [subnet-0123456789abcdef0, subnet-0123456789abcdef1]}
"""


@pytest.fixture(scope="module")
def book():
    return api.Context.create().rules


@cache
def list_ids_in_code():
    ids = {f"{reader.rule_prefix}-001" for reader in readers()}
    for path in (ROOT / "advisor").rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        ids.update(re.findall(f'"({ID})"', source))
        if "cloudformation" in path.parts:
            ids.update(f"CFN-{number}" for number in re.findall(r'\(\s*"(0\d\d)",', source))
    return ids


def list_ids_in_data():
    texts = (path.read_text(encoding="utf-8") for path in (ROOT / "data/checks").rglob("*.yaml"))
    return {name for text in texts for name in re.findall(rf"\b(?!SHA|AES){ID}\b", text)}


def list_catalog_ids(book):
    return [name for entry in list_catalog(book) for name in (entry.id, *entry.aliases)]


@pytest.mark.slow
def test_every_id_has_exactly_one_entry(book):
    known = list_catalog_ids(book)
    assert len(known) == len(set(known))
    missing = (list_ids_in_code() | list_ids_in_data()) - set(known)
    assert sorted(missing) == [], "describe these in data/checks/files.yaml"


def test_every_described_check_exists_and_is_no_alias(book):
    aliases = {alias for rule in book.rules for alias in rule.aliases}
    assert load_check_data("files.yaml").keys() - (list_ids_in_code() - aliases) == set()


def test_every_id_is_explained(book):
    for name in list_catalog_ids(book):
        entry = find_catalog_entry(book, name.lower())
        assert name in (entry.id, *entry.aliases)
    for check in load_checks().values():
        text = explanation_text(explain(book, check))
        assert "Why it matters" in text
        assert "Remediation" in text
        assert "Condition" not in text.splitlines()


def test_the_manual_lists_every_id(book):
    pages = [*(ROOT / "docs").glob("*-checks.md"), *(ROOT / "docs/rules").glob("*.md")]
    listed = {name for page in pages for name in re.findall(ID, page.read_text(encoding="utf-8"))}
    assert set(list_catalog_ids(book)) - listed == set()


def test_a_check_has_the_json_keys_of_a_rule(run):
    rule, check = (
        json.loads(run("explain", name, "--format", "json").out) for name in ("NET-021", "k8s-005")
    )
    assert check.keys() == rule.keys()
    assert (check["rule"], check["area"], check["severity"]) == ("K8S-005", "file", "error")


@pytest.mark.slow
def test_a_check_shows_its_finding_in_a_file(run):
    Path("stack.yaml").write_text(TEMPLATE, encoding="utf-8")
    assert "explain CFN-005 stack.yaml" in run("check", "stack.yaml").out
    fired = json.loads(run("explain", "CFN-005", "stack.yaml", "--format", "json").out)
    assert fired["verdict"] == "fires"
    assert "named Missing" in fired["reason"]
    other = json.loads(run("explain", "TF-014", "stack.yaml", "--format", "json").out)
    assert other["verdict"] == "not-reported"


@pytest.mark.slow
def test_mcp_explains_and_finds_checks(run):
    from advisor.mcp.tools import AdvisorTools

    Path("stack.yaml").write_text(TEMPLATE, encoding="utf-8")
    tools = AdvisorTools(Path.cwd(), api.Context.create())
    answer = tools.explain(rule="CFN-005", design="stack.yaml")
    assert (answer.id, answer.verdict, answer.fix) == ("CFN-005", "fires", None)
    assert "CFN-007" in [match.id for match in tools.search_rules("circular dependency").rules]


@pytest.mark.slow
def test_rules_lists_and_finds_checks(run):
    listed = run("rules", "list", "--area", "file").out
    assert {"TF-012", "KOPS-059", "K8S-005"} <= set(listed.split())
    assert "NET-021" not in listed
    assert run("rules", "search", "eksctl-120").out.startswith("CP-026")


@pytest.mark.parametrize("command", ["show", "test"])
def test_a_check_has_no_rule_file(run, command):
    done = run("rules", command, "TF-012")
    assert done.code == 2
    assert "k8s-advisor explain TF-012" in done.err
