"""Render an upgrade plan as JSON."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from datetime import date
from typing import Any

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.report.upgrade.commands import group_by_host
from advisor.report.wording.repairs import added_findings_data
from advisor.upgrade import DetectedBreakingChange, Step
from advisor.upgrade.inventory import Component


def upgrade_data(result: UpgradeResult) -> dict[str, Any]:
    """Return the upgrade plan as JSON-serializable data."""
    plan, insights = result.plan, result.insights
    return {
        "design": plan.design.name,
        "from": plan.start,
        "to": plan.end,
        "today": plan.today.isoformat(),
        "standing_still": {
            "fixes_ended": _format_optional_date(plan.standing.fixes_ended),
            "extended_support_from": _format_optional_date(plan.standing.extended_from),
            "moved_by_aws_from": _format_optional_date(plan.standing.moved_on),
            "usd_per_month": float(plan.standing.usd_per_month),
        },
        "effort": {
            "walk_hours": plan.effort.walk_hours,
            "new_cluster_hours": plan.effort.new_hours,
            "new_cluster_usd": round(float(plan.effort.new_usd), 2),
            "new_cluster_usd_lower_bound": plan.effort.new_usd_is_lower_bound,
            "advice": "walk" if plan.effort.walk else "new-cluster",
        },
        "manual_steps": [_component_data(each) for each in plan.manual_steps],
        "inventory": [_component_data(each) for each in plan.inventory],
        "before": [_breaking_change_data(each, result) for each in plan.met],
        "ask": result.inspection_commands,
        "steps": [_step_data(result, i, step) for i, step in enumerate(plan.steps)],
        "manifests": [
            {
                "file": each.file,
                "line": each.line,
                "name": each.name,
                "api_version": each.api.version,
                "kind": each.api.kind,
                "removed_in": each.api.removed,
                "removed_by": each.api.removed_by or None,
                "use": each.api.use,
                "use_since": each.api.use_since or None,
            }
            for each in result.old_apis
        ],
        "blocking_pdbs": [asdict(each) for each in result.manifests.blocking_budgets],
        "insights": [asdict(each) for each in insights.insights] if insights else [],
        "insights_note": insights.note or None if insights else None,
        "unreadable": list(result.manifests.unreadable),
        "unwritten": result.edit_error or None,
    }


def _component_data(component: Component) -> Mapping[str, Any]:
    return asdict(component) | {"version": component.version or None}


def _breaking_change_data(met: DetectedBreakingChange, result: UpgradeResult) -> Mapping[str, Any]:
    marks = [mark.line for each in met.sights if (mark := result.source.locate_evidence(each))]
    return {
        "id": met.what.id,
        "at": met.what.to or None,
        "effect": met.what.effect,
        "what": met.what.what,
        "do": met.what.do,
        "lines": sorted(set(marks)),
        "paths": [each.path for each in met.sights],
        "made_in_step": None if met.rung is None else met.rung + 1,
        "blocks": met.blocks,
        "source": met.what.source,
    }


def _step_data(result: UpgradeResult, position: int, step: Step) -> Mapping[str, Any]:
    file = result.files[position] if result.files else None
    typed = result.list_standalone_commands(position)
    return {
        "step": position + 1,
        "stop": step.rung.stop,
        "from": step.rung.start,
        "to": step.rung.end,
        "version": step.version,
        "why": step.rung.why or None,
        "tool_release": step.rung.release.patch if step.rung.release else None,
        "minutes": step.minutes,
        "api_minutes": step.api_minutes,
        "nodes": step.rung.nodes,
        "commands": [each.line for each in typed],
        "stages": [
            {"where": where, "commands": [each.line for each in stage]}
            for where, stage in group_by_host(typed)
        ],
        "addons": {e.addon: e.recommended or None for e in step.addons},
        "diff": result.diff(position, hide_free_text=True),
        "judged_by": file.evaluated or None if file else None,
        "refused": list(file.refused) if file else [],
        "added_findings": added_findings_data(file.added_findings) if file else [],
        "unfixed": [change.what.what for change in file.unfixed] if file else [],
        "lost_settings": list(file.lost) if file else [],
        "risks": list(file.risks) if file else [],
        "other_clusters": file.other_clusters.message if file and file.other_clusters else None,
    }


def _format_optional_date(day: date | None) -> str | None:
    return day.isoformat() if day else None
