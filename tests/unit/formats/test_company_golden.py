"""What a company's answers add to each export. Renew the files with UPDATE_GOLDEN=1."""

from __future__ import annotations

import difflib
import os
from pathlib import Path

import pytest

from advisor import __version__
from advisor.catalog import bundled
from advisor.formats.aws.writing.stacks import template
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import export
from tests.support.access_designs import OIDC, ROLES
from tests.support.account_designs import ACCOUNT
from tests.support.exported_folders import answer_preset

GOLDEN = Path(__file__).parents[2] / "golden" / "company"
ALB = {"load_balancing.kind": "alb", "load_balancing.ingress": "alb"}
COMPANY = {
    **ACCOUNT,
    **OIDC,
    "account.tags": {"cost-center": "007"},
    "identity.roles": list(ROLES),
    "observability.log_encryption": True,
    "load_balancing.access_logs": True,
    "load_balancing.deletion_protection": True,
    "load_balancing.waf": "count",
}
PRESETS = {
    "terraform": "eks-auto",
    "cloudformation": "eks-standard",
    "eksctl": "spot-saver",
    "kops": "ha-kops",
}


def export_lines(target, changes):
    files = list_files_with_readme(
        export(target, answer_preset(PRESETS[target], changes), bundled())
    )
    skipped = ("COVERAGE.md", "cluster.design.yaml")
    return {file.name: file.text.splitlines() for file in files if file.name not in skipped}


@pytest.mark.slow
@pytest.mark.parametrize("target", PRESETS)
def test_the_answers_change_the_export_as_recorded(target, monkeypatch):
    # A condensed template would differ in every line.
    monkeypatch.setattr(template, "_MAX_CONDENSED_BYTES", template.MAX_INLINE_BYTES)
    before, after = export_lines(target, ALB), export_lines(target, ALB | COMPANY)
    lines = []
    for path in sorted(before | after):
        diff = difflib.unified_diff(before.get(path, []), after.get(path, []), path, path, n=0)
        lines += (line.rstrip() for line in diff if not line.startswith(("@@", "---")))
    text = "\n".join(lines).replace(f"k8s-advisor {__version__}", "k8s-advisor V") + "\n"
    golden = GOLDEN / f"{target}.diff"
    if os.environ.get("UPDATE_GOLDEN"):
        golden.parent.mkdir(exist_ok=True)
        golden.write_text(text, encoding="utf-8")
    assert text == golden.read_text(encoding="utf-8")
