"""Build the full content of a diagram: the architecture with its captions and failures."""

from __future__ import annotations

from advisor.evaluate import Evaluation
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.plan import has_known_instances
from advisor.plan.network.worker_subnets import find_unknown_egress_field
from advisor.report.architecture.describe import describe_architecture
from advisor.report.architecture.failures import mark_failure, mark_single_points_of_failure
from advisor.report.architecture.model import ASSUMED, Architecture
from advisor.report.import_report import format_assumed_values
from advisor.report.wording.findings import describe_platform
from advisor.report.wording.gaps import describe_design_gaps
from advisor.report.wording.scenarios import describe_result
from advisor.report.wording.totals import describe_total, format_monthly_total, format_total
from advisor.scenarios import Outcome, ScenarioId
from advisor.topology.build import build_graph
from advisor.whatif import FailureSimulation


def build_architecture(
    evaluation: Evaluation,
    failure: FailureSimulation | None = None,
    *,
    max_node_groups: int | None = None,
) -> Architecture:
    """Build the diagram with the impact of ``failure``, or else the single points of failure."""
    architecture = describe_architecture(evaluation, max_node_groups=max_node_groups)._replace(
        subtitles=(describe_platform(evaluation.design), _summarize_evaluation(evaluation)),
        notes=_list_notes(evaluation),
    )
    if failure is not None:
        return mark_failure(architecture, failure)
    if not has_known_instances(evaluation.design):
        return architecture
    cluster = evaluation.scenarios.cluster
    return mark_single_points_of_failure(
        architecture, build_graph(cluster), knows_workload=_knows_workload(evaluation)
    )


def _knows_workload(evaluation: Evaluation) -> bool:
    """The graph takes a guessed egress path for a fact, which the AZ scenario does not."""
    scenarios = evaluation.scenarios
    if scenarios.cluster.workers.unknown_nodes:
        return False
    is_undecided = scenarios[ScenarioId.ZONE].workloads.outcome is Outcome.UNKNOWN
    return not (is_undecided and find_unknown_egress_field(evaluation.design))


def _summarize_evaluation(evaluation: Evaluation) -> str:
    result = evaluation.scenarios[ScenarioId.ZONE]
    outcome = describe_result(result)
    survives = result.workloads.outcome in (Outcome.UNAFFECTED, Outcome.DEGRADED)
    if survives and is_stand_in(evaluation.design, "workload.stateful_gib"):
        outcome += ", for an assumed workload"
    return f"Cost: {format_monthly_total(evaluation.bill)}. AZ outage: {outcome}."


def _list_notes(evaluation: Evaluation) -> tuple[str, ...]:
    bill = evaluation.bill
    total = (
        f"Costs are estimates in USD per month before tax, as of {evaluation.today.isoformat()}. "
        f"The parts add up to {format_total(bill)}."
    )
    if any(line.is_assumed for line in bill.lines):
        total += f" Figures with {ASSUMED} include assumed values."
    assumed = " ".join(format_assumed_values(evaluation.design)).strip()
    qualified = " ".join([total, *describe_total(bill, names_gaps=False)])
    return tuple(filter(None, (qualified, *describe_design_gaps(evaluation.design), assumed)))
