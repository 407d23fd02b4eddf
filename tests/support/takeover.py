"""Plan the takeover of a running cluster with the real AWS provider."""

from __future__ import annotations

import json
from collections import defaultdict
from pathlib import Path

from advisor import api
from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.design import Design
from advisor.model.documents.document import read_design, write_design
from tests.support.exported_folders import write_export_directory
from tests.support.opentofu import OpenTofu


def plan_takeover(tofu: OpenTofu, design: Design, root: Path) -> dict[str, set[str]]:
    """Assert that the first plan only imports; return the import IDs by resource type.

    The plan is left in ``root`` as tfplan and plan.json.
    """
    saved = read_design(write_design(design), "the saved design")
    write_export_directory(export("terraform", saved, bundled()), root)
    plan = tofu.plan(root)
    (root / "plan.json").write_text(json.dumps(plan), "utf-8")
    imported: dict[str, set[str]] = defaultdict(set)
    for each in plan["resource_changes"]:
        change = each["change"]
        before, after = change["before"] or {}, change["after"] or {}
        differences = {k: (before.get(k), v) for k, v in after.items() if before.get(k) != v}
        assert change["actions"] == ["no-op"], (each["address"], differences)
        imported[each["type"]].add(change["importing"]["id"])
    return imported


def list_check_errors(path: Path) -> set[str]:
    """Return the IDs of the rules that ``check`` reports as errors for a plan or a state."""
    cluster = api.load(path, api.Context.create())
    return {each.rule for each in api.check(cluster).errors}
