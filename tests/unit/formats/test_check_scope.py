"""Every check of one format names its shared rule, or says why it concerns only that tool."""

from __future__ import annotations

import re
from collections import Counter
from functools import cache
from pathlib import Path

import pytest
import yaml

from advisor.formats.eksctl.checks.schema import ENTRIES as EKSCTL_CHECKS
from advisor.formats.kops.checks.catalogue import ENTRIES as KOPS_CHECKS
from advisor.formats.kubeadm.checks import CATALOGUE as KUBEADM_CHECKS

ROOT = Path(__file__).parents[3]
SCOPES = yaml.safe_load((ROOT / "data/checks/scope.yaml").read_text(encoding="utf-8"))
DECLARED = [
    *EKSCTL_CHECKS.by_number.values(),
    *KOPS_CHECKS.by_number.values(),
    *KUBEADM_CHECKS.values(),
]
SHARED_PREFIXES = ("FILE-", "K8S-")
"""These checks run on every format."""
MAX_UNSHARED = 29
"""Lower this when you share a check. A new check of AWS or Kubernetes behavior must be a rule."""


@cache
def _read_rules() -> dict[str, list[str]]:
    """Return the aliases of each rule."""
    texts = (path.read_text(encoding="utf-8") for path in (ROOT / "rules").glob("*/*.yaml"))
    return {
        re.findall(r"(?m)^id: (\S+)", text)[0]: re.findall(
            r"[A-Z]+-\d+", "".join(re.findall(r"(?m)^aliases: \[[^\]]*", text))
        )
        for text in texts
    }


@cache
def _list_checks() -> set[str]:
    checks = {check.id for check in DECLARED}
    for path in (ROOT / "advisor/formats").rglob("*.py"):
        source = path.read_text(encoding="utf-8")
        checks.update(re.findall(r'"([A-Z][A-Z\d]+-\d{3})"', source))
        # The importer reports duplicate keys as the first check of each format.
        checks.update(f"{prefix}-001" for prefix in re.findall(r'rule_prefix = "(\w+)"', source))
        if "cloudformation" in path.parts:
            numbers = re.findall(r'build_(?:rejection|pitfall_diagnostic)\(\s*"(\d{3})"', source)
            checks.update(f"CFN-{number}" for number in numbers)
    return checks - _read_rules().keys()


def _list_ids(scope: dict) -> list[str]:
    listed = scope["checks"].items()
    return [f"{prefix}-{number:03}" for prefix, numbers in listed for number in numbers]


@pytest.mark.slow
def test_every_check_names_a_rule_or_has_one_reason() -> None:
    named = {alias for aliases in _read_rules().values() for alias in aliases}
    named |= {check.id for check in DECLARED if check.rules}
    specific = {check for check in _list_checks() if not check.startswith(SHARED_PREFIXES)}
    explained = Counter(check for scope in SCOPES for check in _list_ids(scope))
    assert sorted(specific - named - explained.keys()) == [], "add these to data/checks/scope.yaml"
    assert sorted(explained - Counter(specific - named)) == [], "remove these from it"


def test_named_rules_exist() -> None:
    named = {scope["rule"] for scope in SCOPES if "rule" in scope}
    named |= {rule for check in DECLARED for rule in check.rules}
    assert named - _read_rules().keys() - _list_checks() == set()


def test_each_entry_gives_one_explanation() -> None:
    for scope in SCOPES:
        (key,) = scope.keys() - {"checks"}
        assert key == "rule" or (key in ("reason", "unshared") and scope[key].endswith("."))


def test_no_further_check_stays_unshared() -> None:
    unshared = [check for scope in SCOPES if "unshared" in scope for check in _list_ids(scope)]
    assert len(unshared) <= MAX_UNSHARED
