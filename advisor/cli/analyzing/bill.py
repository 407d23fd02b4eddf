"""``cost --bill``: compare an estimate with the AWS bill."""

from __future__ import annotations

import shlex
from collections.abc import Sequence

import click

from advisor.actions.cost import CostResult
from advisor.actions.reconcile_bill import reconcile_bill, save_measured_usage
from advisor.cli.common import input_data
from advisor.cli.output import detect_screen, print_report, print_status, write_json
from advisor.report.cost.reconciliation import (
    format_small_charges,
    format_usage_command,
    render_reconciliation,
    serialize_reconciliation,
)
from advisor.report.layout.details import append_details
from advisor.store.designs import DesignStore


def check_bill_options(
    designs: Sequence[str], bills: Sequence[str], output_format: str, *, has_view: bool
) -> None:
    """Reject the options that do not apply to a bill."""
    if not bills:
        raise click.UsageError("--save stores the usage of a bill. Add --bill FILE.")
    if len(designs) != 1:
        raise click.UsageError("--bill takes one design. Repeat --bill for each file of the bill.")
    if has_view or output_format not in ("text", "json"):
        raise click.UsageError(
            "--bill prints monthly amounts as text or JSON. Remove the options that select "
            "another view or format."
        )


def print_bill(
    estimate: CostResult, bills: Sequence[str], output_format: str, *, save: bool, verbose: bool
) -> None:
    """Print the comparison, and with ``save`` store the measured usage."""
    result, cluster = reconcile_bill(estimate, bills), estimate.cluster
    saved = save_measured_usage(result, DesignStore()) if save else None
    if output_format == "json":
        summary = {
            "estimated_usd": str(result.cost.monthly_usd),
            "lower_bound": result.cost.is_lower_bound,
        }
        write_json(summary | serialize_reconciliation(result) | input_data(cluster))
    else:
        screen = detect_screen()
        command = () if saved else format_usage_command(result, screen)
        text = render_reconciliation(result, screen) + "".join(f"{line}\n" for line in command)
        details = format_small_charges(result.reconciliation, screen) if verbose else ()
        print_report(append_details(text, details, screen))
    if saved:
        values = ", ".join(f"{name}={value}" for name, value in result.measured_usage.items())
        restore = f"k8s-advisor designs restore {shlex.quote(cluster.reference)}"
        print_status(f"Saved {values} in {saved.path}. To undo, run: {restore}")
