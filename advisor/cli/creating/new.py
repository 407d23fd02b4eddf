"""Start a design from a preset, for ``ask`` and its hidden alias ``new``."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from typing import TYPE_CHECKING

import click

from advisor.cli import COMMANDS
from advisor.cli.common import CommonOptions, report_input
from advisor.cli.creating.company_defaults import PresetDefaults
from advisor.cli.creating.need_options import read_region
from advisor.cli.options import (
    DESIGN,
)
from advisor.cli.output import (
    print_status,
    report_displaced_design,
)

if TYPE_CHECKING:
    from advisor.model.design import Design


workload_option = click.option(
    "--workload",
    type=click.Choice(["small", "medium", "large"]),
    help="Size the node groups for a predefined small, medium or large workload.",
)

sizing_manifests_option = click.option(
    "--load",
    "files",
    multiple=True,
    metavar="FILE|DIR",
    help="Add and size node groups for the workload in these pod lists or manifests. Repeatable.",
)


@click.command("new", hidden=True)
@click.argument("name")
@click.option(
    "--preset",
    default="ha-kops",
    type=DESIGN,
    help="Preset or design to start from (default: ha-kops). Run `designs presets` for a list.",
)
@click.option("--region", type=read_region, metavar="REGION", help="AWS Region, such as eu-west-1.")
@workload_option
@sizing_manifests_option
def new(
    name: str, preset: str, region: str | None, workload: str | None, files: tuple[str, ...]
) -> None:
    """Create a design from a preset. Use `ask PRESET --name NAME --no-input` instead."""
    from advisor.store.settings import load_settings

    region = region or load_settings().settings.region
    save_copy(preset, name, region, workload, files, is_new=True)


def save_copy(
    source: str,
    name: str,
    region: str | None = None,
    workload: str | None = None,
    manifests: Sequence[str] = (),
    *,
    is_new: bool = False,
) -> None:
    """Save a copy of ``source`` as ``name``, and print what was adjusted."""
    from advisor.actions.designs import copy_design, resolve_design, validate_new_name
    from advisor.inputs import InputKind
    from advisor.model.documents.comments import write_keeping_comments
    from advisor.recommend.answers.estimates import mark_default_estimates
    from advisor.store.designs import DesignStore
    from advisor.store.prices import load_price_catalog

    validate_new_name(name)
    store = DesignStore()
    resolved = resolve_design(source, CommonOptions().input_options(), store=store)
    report_input(resolved)
    is_preset = resolved.kind is InputKind.PRESET
    # Scripts deploy the copy beside its original, so the two must not share a cluster name.
    design = copy_design(
        resolved.design(), name, keep_description=not is_preset, rename_imported=True
    )
    is_new_preset = is_new and is_preset
    design = adapt_design(
        design,
        region,
        workload,
        manifests,
        takes_newest_version=is_new_preset,
        kept_reference=None if is_preset else name,
    )
    if is_new_preset:
        defaults = PresetDefaults(CommonOptions().open_context(quiet=True))
        design = defaults.finish(defaults.apply(design))
        design = mark_default_estimates(design, load_price_catalog())
    command = "k8s-advisor open" if name in COMMANDS else "k8s-advisor"
    original = "" if is_preset else resolved.data.decode(errors="replace")
    saved = store.save(name, write_keeping_comments(design, original), copy_of=resolved.path)
    print_status(f"Saved {saved.path}. Open it with: {command} {name}")
    report_displaced_design(saved)


def adapt_design(
    design: Design,
    region: str | None,
    workload: str | None,
    manifests: Sequence[str],
    *,
    takes_newest_version: bool,
    at: str | None = None,
    kept_reference: str | None = None,
) -> Design:
    """Move a design to ``region`` and size it for a workload, and print what was adjusted.

    ``kept_reference`` names a stored design, whose NodePools keep their disruption settings.
    """
    from advisor.actions.designs import move_to_region
    from advisor.decisions import describe_region_change
    from advisor.recommend.edits.answered_fields import record_new_needs
    from advisor.store.prices import load_price_catalog

    if workload and manifests:
        raise click.UsageError("Cannot combine --workload with --load.")
    opened = design
    if region:
        original, design = design, move_to_region(design, region, load_price_catalog())
        for note in describe_region_change(original, region):
            print_status(note)
    if workload is not None or manifests:
        design = _apply_workload(design, workload, manifests, kept_reference)
    design = record_new_needs(opened, design)
    return _apply_newest_version(design, at) if takes_newest_version else design


def _apply_newest_version(design: Design, at: str | None) -> Design:
    from advisor.actions.dates import parse_date
    from advisor.plan.kubernetes_version import apply_newest_version, describe_expired_version
    from advisor.store.prices import load_price_catalog

    catalog, today = load_price_catalog(), parse_date(at)
    if design.kubernetes.version != catalog.limit("kubernetes.recommended").text:
        return design  # a historical preset shows the cluster as it was
    design = apply_newest_version(design, catalog, today)
    if note := describe_expired_version(design, catalog, today):
        print_status(note)
    return design


def _protect_from_eviction(design: Design, stored: Design, kept_reference: str | None) -> Design:
    """Give the NodePools of a new cluster their policy, and say what still evicts the pods."""
    from advisor.decisions.needs.disruption import list_changed_node_pools, set_what_runs
    from advisor.decisions.wording.eviction_wording import (
        describe_kept_disruption,
        describe_spot_interruption,
        explain_eviction_settings,
    )
    from advisor.model.design import cluster_exists
    from advisor.recommend.layouts import uses_spot
    from advisor.session import apply_changes

    spot_cost = describe_spot_interruption(design) if uses_spot(design) else ""
    changed = design
    if not cluster_exists(design):
        changed = apply_changes(design, set_what_runs(design, list(design.workload.runs), None))
    if kept_reference and (kept := list_changed_node_pools(stored, changed)):
        settings = describe_kept_disruption(design.workload, kept, kept_reference)
        # With the new kinds, the next answer would derive the new settings.
        design = apply_changes(design, {"workload.runs": list(stored.workload.runs)})
    else:
        design, settings = changed, explain_eviction_settings(changed)
    for sentence in filter(None, (settings, spot_cost)):
        print_status(sentence)
    return design


def _apply_workload(
    design: Design, profile: str | None, manifests: Sequence[str], kept_reference: str | None
) -> Design:
    from advisor.actions.designs import size_for_workload
    from advisor.actions.loading.workload import list_manifest_answers, workload_changes
    from advisor.plan.pods.workloads import apply_workload_profile
    from advisor.recommend.answers.patches import apply_patch, build_patch
    from advisor.report.cost.outlook import describe_ip_shortage
    from advisor.report.search.proposals import describe_node_group_changes
    from advisor.report.search.workload import describe_workload
    from advisor.session import apply_changes
    from advisor.store.prices import load_price_catalog

    stored, catalog = design, load_price_catalog()
    if profile is not None:
        design = apply_workload_profile(design, profile, catalog)
    else:
        from advisor.actions.loading.workload_files import read_workload  # slow to import

        workload = read_workload(manifests, sys.stdin.buffer)
        design = apply_changes(design, workload_changes(design, workload, catalog))
        for path, value in list_manifest_answers(design, workload).items():
            design = apply_patch(design, build_patch(design, path, value), keep=())
        for sentence in describe_workload(workload):
            print_status(sentence)
    original, design = design, size_for_workload(design, catalog)
    for sentence in describe_node_group_changes(original, design):
        print_status(sentence)
    if manifests:
        design = _protect_from_eviction(design, stored, kept_reference)
    if shortage := describe_ip_shortage(design, catalog):
        print_status(shortage)
    return design
