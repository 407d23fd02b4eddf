"""The summary at the top of an upgrade plan."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.actions.upgrade.plan import UpgradeResult
from advisor.formats.steps.lines import Command
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.vocabulary import Tool
from advisor.report.upgrade.steps import name_step
from advisor.text import capitalize_first, format_count, format_whole_dollars
from advisor.upgrade import UpgradePlan
from advisor.versions import minor_version

_SHOW_HOURS_FROM_MINUTES: Final = 120
"""Durations of at least this many minutes are shown in hours."""


def format_plan_title(plan: UpgradePlan) -> str:
    """Return ``orders: Kubernetes 1.34 -> 1.37 (EKS), as of 2026-12-27``."""
    by = "EKS" if plan.design.control_plane.managed else plan.design.provisioner.tool.value
    last = f" -> {plan.steps[-1].version}" if plan.steps else ""
    return f"{plan.design.name}: Kubernetes {plan.start}{last} ({by}), as of {plan.today}"


def summarize_plan(result: UpgradeResult, *, is_brief: bool = False) -> list[str]:
    """Return the length of the upgrade, the cost of postponing it and the recommendation."""
    plan = result.plan
    if not plan.steps:
        return [
            "No upgrade is needed: the cluster already runs the target version.",
            *_describe_cost_of_not_upgrading(plan),
        ]
    lines = []
    if plan.standing.moved(plan.today):
        lines.append(_describe_forced_upgrade(plan))
    elif result.new_cluster and not plan.effort.walk:
        lines.append("DO NOT UPGRADE IN PLACE. Create a new cluster and migrate the applications.")
    urgency = list(_describe_cost_of_not_upgrading(plan))
    if not is_brief:
        steps = _summarize_steps_and_duration(plan)
        return [*lines, steps, *urgency, _compare_in_place_with_migration(result)]
    steps = "" if result.new_cluster else _summarize_steps_and_duration(plan)
    return [*lines, _recommend_approach(result), steps, *urgency]


def _recommend_approach(result: UpgradeResult) -> str:
    effort = result.plan.effort
    in_place = "in place" if not result.new_cluster else "in place (--walk)"
    migration = "a new cluster" if result.new_cluster else "a new cluster (--new-cluster)"
    if effort.walk:
        is_close = effort.walk_hours >= effort.new_hours
        overlap = ", which also means paying for two clusters for two weeks" if is_close else ""
        return (
            f"Recommendation: upgrade {in_place}. That is about {effort.walk_hours} hours of work, "
            f"against {effort.new_hours} for {migration}{overlap}."
        )
    return (
        f"Recommendation: migrate to {migration}. That is about {effort.new_hours} hours of work, "
        f"against {effort.walk_hours} {in_place}."
    )


def list_write_commands(result: UpgradeResult) -> list[str]:
    """List the ways to write the steps, each as a line of prose and its command."""
    if not result.files or result.copies or result.new_cluster or not result.arguments:
        return []
    copies = Command(result.upgrade_command("-o", "upgrade-steps"))
    if not result.editable:
        return ["Write one file per step:", copies]
    return [
        f"Edit the file for {name_step(result.plan.steps[0])}:",
        Command(result.upgrade_command("--step", "1", "--in-place")),
        "Or write one file per step:",
        copies,
    ]


def _describe_forced_upgrade(plan: UpgradePlan) -> str:
    standing = plan.standing
    assert standing.moved_on is not None, "called only after the forced upgrade date"
    days = (plan.today - standing.moved_on).days
    if standing.extended_from is None:
        return (
            f"START NOW. Standard support for {minor_version(plan.start)} ended on "
            f"{standing.moved_on}, {format_count(days, 'day')} ago. With the support type "
            f"STANDARD, AWS can upgrade the control plane to {standing.moved_to} at any time, and "
            f"may already have. AWS does not upgrade the nodes or add-ons."
        )
    return (
        f"START NOW. Extended support for {minor_version(plan.start)} ended on "
        f"{standing.moved_on}, {format_count(days, 'day')} ago. AWS can upgrade the control plane "
        f"to "
        f"{standing.moved_to} at any time without notice, and that upgrade cannot be rolled back. "
        f"AWS does not upgrade the nodes or add-ons."
    )


def _summarize_steps_and_duration(plan: UpgradePlan) -> str:
    stops = sum(each.rung.stop for each in plan.steps)
    catches_up = any(each.rung.catches_up for each in plan.steps)
    rolls = sum(each.rung.nodes for each in plan.steps) - catches_up
    steps = format_count(len(plan.steps) - stops, "step")
    stopped = (
        f" and {format_count(stops, 'intermediate stop')} (no version change)" if stops else ""
    )
    with_tools = ""
    if plan.releases:
        releases = format_count(len(plan.releases), "kops release")
        with_tools = f", using {releases} ({', '.join(plan.releases)})"
    minutes = sum(each.minutes for each in plan.steps)
    long = (
        f"{minutes / 60:.0f} hours"
        if minutes >= _SHOW_HOURS_FROM_MINUTES
        else f"{minutes:.0f} minutes"
    )
    away = sum(each.api_minutes for each in plan.steps)
    outage = f"{away:.0f} minutes of API downtime in total" if away else "no API downtime"
    if away and is_assumed(plan.design.origin.assumed, "control_plane.count"):
        outage += " if there is only one control plane node"
    times = "once" if rolls == 1 else f"{rolls} times"
    if catches_up:
        times = f"{times}, and those that are behind once more" if rolls else "if they are behind"
    design = plan.design
    are_nodes_unknown = not design.nodes.pools and is_assumed(design.origin.assumed, "nodes.pools")
    nodes = f"The nodes are {describe_node_update(plan)} {times}."
    if are_nodes_unknown:
        nodes = "No worker nodes were read, so the steps and times do not include them."
    return (
        f"{capitalize_first(steps)}{stopped}{with_tools}. Expect about {long} of rolling updates "
        f"in "
        f"{format_count(len(plan.steps), 'maintenance window')}, with {outage}. {nodes}"
    )


def describe_node_update(plan: UpgradePlan) -> str:
    """Say what a rolling update does to the nodes, as the end of "the nodes are"."""
    replaces_workers = plan.design.provisioner.tool in (Tool.CAPA, Tool.CLOUDFORMATION)
    is_kubeadm = not (plan.design.control_plane.managed or plan.kops or replaces_workers)
    return "drained and upgraded in place" if is_kubeadm else "replaced"


def _describe_cost_of_not_upgrading(plan: UpgradePlan) -> Iterator[str]:
    standing, version = plan.standing, minor_version(plan.start)
    said = []
    if standing.fixes_ended:
        months = (plan.today - standing.fixes_ended).days // 30
        said.append(
            f"Kubernetes {version} has had no upstream patches since {standing.fixes_ended} "
            f"({format_count(months, 'month') if months else 'less than a month'})"
        )
    elif standing.long_ago:
        said.append(f"Kubernetes {version} has had no upstream patches for years")
    if standing.usd_per_month:
        where = (
            f"{standing.moved_to} (the version that AWS upgrades to)"
            if standing.moved(plan.today)
            else version
        )
        said.append(
            f"Extended support for {where} adds "
            f"{format_whole_dollars(standing.usd_per_month)}/month until you "
            f"upgrade to a version in standard support"
        )
    elif standing.extended_from:
        said.append(
            f"Standard support ends on {standing.extended_from}, after which extended support "
            f"fees apply"
        )
    if standing.moved_on and not standing.moved(plan.today):
        said.append(f"AWS upgrades the cluster automatically on or after {standing.moved_on}")
    if plan.kops and plan.refused_from:
        said.append(f"kops {plan.refused_from} and later do not support Kubernetes {version}")
    if said:
        yield f"If you do not upgrade: {'. '.join(said)}."


def _compare_in_place_with_migration(result: UpgradeResult) -> str:
    plan, effort = result.plan, result.plan.effort
    printed = "the migration" if result.new_cluster else "the in-place upgrade"
    other = "--walk" if result.new_cluster else "--new-cluster"
    advice = "upgrade in place" if effort.walk else "migrate to a new cluster"
    cost = _format_overlap_cost(plan)
    return (
        f"Recommendation: {advice}. An in-place upgrade takes an estimated {effort.walk_hours} "
        f"hours of work. Migrating to a new cluster takes an estimated {effort.new_hours} hours, "
        f"plus {cost} to run both clusters for two weeks. This plan shows "
        f"{printed}; use {other} to see the alternative."
        if plan.steps
        else ""
    )


def describe_overlap_cost(plan: UpgradePlan) -> str:
    """Say what a migration costs besides the work."""
    return f"A migration adds {_format_overlap_cost(plan)} to run both clusters for two weeks."


def _format_overlap_cost(plan: UpgradePlan) -> str:
    effort = plan.effort
    usd = format_whole_dollars(effort.new_usd)
    cost = f"at least {usd}" if effort.new_usd_is_lower_bound else usd
    return cost if effort.new_usd else "an unknown amount"
