"""Compare a cluster's estimate with its AWS bill, and store the usage that the bill measured."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import cached_property
from pathlib import Path

from advisor.actions.cost import CostResult, convert_assumptions, get_assumed_value
from advisor.actions.dates import parse_date
from advisor.billing.measured_usage import (
    FIGURE_NAMES,
    Usage,
    measure_assumed_load_balancer,
    measure_usage,
)
from advisor.billing.reading import MAX_BILL_BYTES, combine_statements, read_statement
from advisor.billing.reconciliation import Reconciliation, reconcile
from advisor.billing.statement import BillError, Statement
from advisor.cost import Bill
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.documents.document import edit_document
from advisor.store.designs import DesignStore, SavedDesignFile
from advisor.store.files import format_path, read_file


@dataclass(frozen=True)
class BillResult:
    """A cost estimate beside the bill."""

    cost: CostResult
    reconciliation: Reconciliation

    @property
    def period(self) -> str:
        """The first and the last day of the bill."""
        statement = self.reconciliation.statement
        return f"{statement.start.date()} to {(statement.end - timedelta(seconds=1)).date()}"

    @cached_property
    def measured_usage(self) -> Mapping[str, float]:
        """The usage that the bill shows, by assumption name, if it is this cluster's."""
        compared = self.reconciliation
        if compared.has_several_clusters or compared.seems_part_time or compared.has_guessed_period:
            return {}
        context, design = self.cost.cluster.context.without_rules(), self.cost.evaluation.design
        balancers = measure_assumed_load_balancer(self.reconciliation, design)

        def estimate(usage: Usage) -> Bill:
            changes = convert_assumptions(design, {**balancers, **usage})
            return context.evaluate(paths.replace(design, changes)).bill

        current = {name: get_assumed_value(design, name, context.catalog) for name in FIGURE_NAMES}
        return {**balancers, **measure_usage(self.reconciliation, current, estimate)}


def reconcile_bill(cost: CostResult, files: Sequence[str]) -> BillResult:
    """Compare an estimate with Cost Explorer files of one period. Raises ``BillError``."""
    statement, context = combine_statements([_read(name) for name in files]), cost.cluster.context
    # The EKS fee depends on the date, so the estimate is for the bill's last day.
    last_day = min(context.today, (statement.end - timedelta(seconds=1)).date())
    design, dated = cost.evaluation.design, replace(context.without_rules(), today=last_day)
    cost = replace(cost, evaluation=dated.evaluate(design))
    # How much of the period has been billed depends on the calendar, whatever --at says.
    today = parse_date(None)
    return BillResult(cost, reconcile(design, cost.bill, statement, context.catalog, today))


def _read(name: str) -> Statement:
    path = Path(name)
    if path.is_file() and path.stat().st_size > MAX_BILL_BYTES:
        limit = MAX_BILL_BYTES // 1024**2
        raise BillError(name, f"it is larger than {limit} MiB, like a Cost and Usage Report")
    return read_statement(read_file(path, MAX_BILL_BYTES), name)


def save_measured_usage(result: BillResult, store: DesignStore) -> SavedDesignFile:
    """Write the measured usage and its period to the design's file. Only usage changes."""
    cluster, name = result.cost.cluster.without_manifests, result.reconciliation.statement.name
    saved = cluster.input.saved
    if cluster.imported and (exported := cluster.input.exported) and exported.design_data:
        raise AdvisorError(
            f"Cannot save usage in {cluster.input.name}: it is not a design file.",
            hint=f"Run the command on its design, {format_path(exported.design_file)}.",
        )
    if saved is None or cluster.imported is not None:
        command = "import" if cluster.imported else "ask"
        raise AdvisorError(
            f"Cannot save usage in {cluster.input.name}: it is not a design file.",
            hint=f"Create a design with `k8s-advisor {command}`, or omit --save to get the usage "
            "as --assume options.",
        )
    if result.reconciliation.has_several_clusters:
        hint = "Filter the bill by a cost allocation tag of this cluster."
        raise BillError(name, "it covers several clusters, so its usage is not saved", hint)
    if result.reconciliation.has_guessed_period:
        hint = "Download it with daily granularity, or as JSON with aws ce get-cost-and-usage."
        raise BillError(
            name, "it does not say where its period ends, so its usage is not saved", hint
        )
    if not result.measured_usage:
        raise BillError(name, "it shows no monthly quantity of traffic or logs to save")
    changes = convert_assumptions(cluster.design, result.measured_usage)
    changes["assumptions.measured_period"] = result.period
    design = paths.replace(cluster.design, changes)
    text = edit_document(cluster.input.files[0].text, changes, design)
    return store.save(cluster.reference, text, expected=saved.digest)
