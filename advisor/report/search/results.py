"""Render the results of ``explore`` as text and JSON."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from advisor.actions.explore import ExplorationResult
from advisor.catalog.instance_types import LARGEST_VCPUS
from advisor.cost import Bill
from advisor.evaluate import Evaluation
from advisor.explore import (
    PlatformFront,
    SearchResult,
    compute_objectives,
    find_cheapest_without_regression,
)
from advisor.model.derived_fields import remove_record
from advisor.model.design import Design
from advisor.model.paths import list_changed_fields
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.report.layout.details import omit_repeats
from advisor.report.layout.lists import format_list
from advisor.report.layout.screen import Row, Screen, Style
from advisor.report.search.figures import FIGURE_HEADER, TABLE_LEGEND, figures_data, format_figures
from advisor.report.search.savings import (
    format_savings_details,
    serialize_saving,
)
from advisor.report.search.scenario_matrix import describe_budget_fit, describe_scenario_changes
from advisor.report.wording import downtime
from advisor.report.wording.gaps import format_minor_gaps
from advisor.report.wording.losses import loss_data
from advisor.report.wording.scenario_outcomes import list_outcomes
from advisor.report.wording.scenarios import scenario_data
from advisor.report.wording.totals import (
    describe_total,
    describe_unpriced,
    format_without_commitment,
    total_data,
)
from advisor.rules import Severity
from advisor.savings import Saving
from advisor.savings.saving import MACHINES
from advisor.scenarios import list_regressions
from advisor.text import format_whole_dollars

INTERRUPTED: Final = (
    "Search interrupted. The results are partial and omit the remaining platforms and Regions."
)


def format_exploration_details(
    now: Evaluation, result: ExplorationResult, summary: str, screen: Screen
) -> Iterator[list[str]]:
    """Yield the facts of each saving, then each platform's designs, numbered for ``--take``."""
    yield format_minor_gaps(now.design, screen)
    caveats = [*describe_total(now.bill, names_gaps=False), "" if result.complete else INTERRUPTED]
    yield screen.wrap_each(omit_repeats(caveats, summary))
    yield from format_savings_details(result.savings, screen)
    if not result.fronts:
        return
    figures = (
        *list_outcomes(now.scenarios),
        downtime.format_labelled_headline(now.availability),
        downtime.format_api_downtime(now.availability),
        f"Self-managed components: {len(now.own_work)}",
    )
    yield format_list("The current design (downtime from assumed failure rates)", figures, screen)
    number = len(result.savings.ranked.numbered)
    for front in result.fronts:
        yield _format_pareto_front(now, front, number, screen)
        number += len(front.points)
    yield from map(screen.wrap, omit_repeats(_list_search_notes(now, result), summary))


def _list_search_notes(now: Evaluation, result: ExplorationResult) -> Iterator[str]:
    """Yield the notes that apply to the whole search."""
    fronts = result.fronts
    variants = [each.evaluation for each in result.designs]
    if budget := describe_budget_fit(now, variants):
        yield budget
    yield from list_settings_not_varied(now.design, fronts)
    if untabled := sorted({rule for front in fronts for rule in front.untabled}):
        yield (
            f"The search was slower because it had to check each design separately against "
            f"{', '.join(untabled)}. The results are the same."
        )
    if not is_workload_assumed(now.design):  # which the summary says
        yield describe_scheduling_check(now.design)
    if all(front.exact for front in fronts):
        yield describe_search_space(fronts)
    else:
        yield (
            "The search stopped early because rules rejected too many candidates. Better designs "
            "may exist."
        )
    but = (
        ", except the platform findings listed above"
        if any(front.brings for front in fronts)
        else ""
    )
    yield (f"{TABLE_LEGEND} None of these designs adds an error or warning{but}.")


def describe_search_space(fronts: Sequence[PlatformFront]) -> str:
    """Name the settings over which the search is exact."""
    if any(front.is_derived for front in fronts):
        return (
            "The other designs are derived from your answers, with another platform or share of "
            "Spot. To search combinations of settings, add --free machines."
        )
    names = dict.fromkeys(knob.partition(":")[0] for front in fronts for knob in front.knobs)
    if not names:
        return "No setting was varied."
    instances = (
        f" Instance options are limited to the cheapest types of each size up to {LARGEST_VCPUS} "
        "vCPUs."
    )
    return (
        f"The search is exact over the options of these settings: {', '.join(names)}."
        f"{instances if MACHINES in names else ''}"
    )


def describe_scheduling_check(design: Design) -> str:
    """Say how the nodes of the alternatives were checked against the pods."""
    if design.workload.shapes:
        return "Scheduling (simulated): no alternative leaves more pods Pending than this design."
    if is_workload_assumed(design):
        return "The nodes were not checked, because the pods are unknown. Add --load MANIFESTS."
    return "Nodes are sized for the total requests. To check each pod, add --load MANIFESTS."


def list_settings_not_varied(design: Design, fronts: Sequence[PlatformFront]) -> Iterator[str]:
    """Yield a note for each node setting that the search did not vary."""
    if any(front.is_derived for front in fronts):
        return
    if len(design.nodes.pools) > 1:
        yield (
            "Not varied in the trade-offs: the size and Spot share of each node group, because the "
            "design has several."
        )
    elif is_workload_assumed(design):
        yield (
            "Not varied: the node count, and smaller instance types were not tried, because the "
            "workload size is not set. Add --load MANIFESTS to find more alternatives."
        )
    if uses_karpenter(design):
        yield "Not varied: node provisioning with Karpenter. Other autoscalers were not tried."
    else:
        yield (
            "Not varied: the node autoscaler and the number of node groups. Karpenter was not "
            "tried."
        )


def _format_pareto_front(
    now: Evaluation, front: PlatformFront, before: int, screen: Screen
) -> list[str]:
    where = f"{front.platform} in {front.region}"
    if not front.points and front.now.bill.unpriced:
        return screen.wrap(f"{where}: no design can be ranked. {describe_unpriced(front.now.bill)}")
    if not front.points and front.is_derived:
        return screen.wrap(f"{where}: no other design meets your goals.")
    if not front.points:
        return screen.wrap(f"{where}: every candidate adds errors or warnings.")
    title = f"{where}: best trade-offs among {_format_large_count(front.designs)} designs"
    if front.is_derived:
        title = where
    lines = screen.wrap(title if front.exact else f"{title} (search incomplete)", Style.BOLD)
    turned = [{turn.knob: turn for turn in point.turned} for point in front.points]
    common = {
        knob: turn for knob, turn in turned[0].items() if all(t.get(knob) == turn for t in turned)
    }
    rows: list[Row] = []
    cells = format_figures([point.evaluation for point in front.points])
    for position, (point, turns) in enumerate(zip(front.points, turned, strict=True)):
        own = [turn.short for knob, turn in turns.items() if knob not in common]
        own += list_price_caveats(point.evaluation.bill)
        own += dict.fromkeys(loss.label for loss in point.losses)
        own += _list_data_change(front.now, point.evaluation)
        if (changes := describe_scenario_changes(now, point.evaluation)) != "same":
            own.append(changes)
        rows.append((str(before + 1 + position), *cells[position], ", ".join(own)))
    lines += screen.format_table(("N", *FIGURE_HEADER, ""), rows, range(5), "  ")
    notes = [f"New findings on this platform: {', '.join(front.brings)}"] if front.brings else []
    if common:
        label = "Common changes" if len(turned) > 1 else "Changes"
        notes.append(f"{label}: {', '.join(turn.short for turn in common.values())}")
    return lines + [line for note in notes for line in screen.wrap(note, indent="  ", hanging="  ")]


def _list_data_change(before: Evaluation, after: Evaluation) -> list[str]:
    """Word a change in data unavailability, which the search ranks by but which has no column."""
    change = after.availability.state.estimate.base - before.availability.state.estimate.base
    if abs(change) < downtime.SMALLEST_SHOWN:
        return []
    return [downtime.format_change(change, downtime.DATA_LABEL.lower())]


def list_price_caveats(bill: Bill) -> list[str]:
    """Return the short phrases that qualify a total in a table row."""
    without = format_without_commitment(bill, format_whole_dollars)
    return list(filter(None, (without, "estimated rates" if bill.estimated else "")))


def _format_large_count(number: int) -> str:
    if number < 1_000_000:
        return f"{number:,}"
    digits = len(str(number)) - 1
    return f"{number / 10**digits:.1f} x 10^{digits}"


def explore_result_data(
    now: Evaluation, result: ExplorationResult, reference: str = ""
) -> dict[str, Any]:
    """Return the search results for JSON. ``changes`` are relative to the original design."""
    fronts, ranked = result.fronts, result.savings.ranked

    def serialize_row(saving: Saving) -> dict[str, Any]:
        design = SearchResult.from_saving(saving)
        facts = serialize_saving(saving, result.savings.sources.get(saving.id))
        return serialize_alternative(design, now, ranked.get_number(saving)) | facts

    total = ranked.safe_total
    largest = total.monthly_usd if total else Decimal(0)
    if best := find_cheapest_without_regression(now, fronts):
        largest = max(largest, now.bill.total - best.evaluation.bill.total)
    number = len(ranked.numbered)
    found = []
    for front in fronts:
        points = [serialize_alternative(p, now, i) for i, p in enumerate(front.points, number + 1)]
        number += len(points)
        found.append(
            {
                "platform": front.platform,
                "region": front.region,
                "designs": front.designs,
                "free": list(front.knobs),
                "exact": front.exact,
                "brings": list(front.brings),
                "rules_asked_one_by_one": list(front.untabled),
                "points": points,
            }
        )
    return {
        "design": now.design.name,
        "source": reference or now.design.name,
        "as_of": now.today.isoformat(),
        "now": figures_data(compute_objectives(now))
        | total_data(now.bill)
        | {
            "workload_downtime": downtime.headline_data(now.availability),
            "scenarios": [scenario_data(result) for result in now.scenarios],
        },
        "behind_the_front_usd": str(largest),
        "savings": [serialize_row(row) for row in ranked.rows if row.is_safe],
        "conditional_savings": [serialize_row(row) for row in ranked.listed if not row.is_safe],
        "safe_total": total and serialize_row(total) | {"includes": list(ranked.combined_ids)},
        "fronts": found,
        "search_space": describe_search_space(fronts),
        "scheduling": describe_scheduling_check(now.design),
        "held": list(list_settings_not_varied(now.design, fronts)),
        "regions_without_prices": list(result.unpriced_regions),
        "complete": result.complete,
    }


def serialize_alternative(found: SearchResult, now: Evaluation, number: int) -> dict[str, Any]:
    """Return one alternative for JSON, with its changes relative to ``now``."""
    before, after = remove_record(now.design), remove_record(found.evaluation.design)
    return {
        "number": number,
        **figures_data(found.figures),
        **total_data(found.evaluation.bill),
        "workload_downtime": downtime.headline_data(found.evaluation.availability),
        "changes": {path: new for path, _, new in list_changed_fields(before, after)},
        "turned": [
            {"knob": t.knob, "question": t.title, "from": t.before, "to": t.after}
            for t in found.turned
        ],
        "scenarios": {r.scenario.id.value: r.outcome.value for r in found.evaluation.scenarios},
        "worse_scenarios": [
            change.scenario.id.value
            for change in list_regressions(now.scenarios, found.evaluation.scenarios)
        ],
        "cautions": list(found.cautions),
        "losses": [loss_data(loss) for loss in found.losses],
        "findings": {s.value: found.evaluation.findings.count(s) for s in Severity},
    }
