"""Generate the summary of a decision record from the design, never from its free text."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor import presets
from advisor.actions.problem_order import RankedProblem
from advisor.evaluate import Evaluation
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import combine_knowledge, is_stand_in, knowledge
from advisor.plan import has_known_instances
from advisor.plan.layout import control_plane_zones, etcd_zones, has_external_etcd
from advisor.plan.provisioning import takes_etcd_backups
from advisor.plan.resources import ResourceKind, ResourceRole
from advisor.recommend import Departure, list_requirements
from advisor.report.architecture import Architecture
from advisor.report.cost import estimate as cost_estimate
from advisor.report.document import (
    Block,
    KeyFigure,
    KeyFigures,
    ListBlock,
    Paragraph,
)
from advisor.report.import_report import format_assumed_values
from advisor.report.record.finding_sections import build_worst_problems
from advisor.report.wording.departures import title_departure
from advisor.report.wording.findings import describe_platform, summarize_finding_counts
from advisor.report.wording.gaps import describe_design_gaps
from advisor.report.wording.scenario_outcomes import list_outcomes
from advisor.report.wording.scenarios import (
    describe_required_capacity,
    describe_requirement,
    describe_unprotected,
)
from advisor.report.wording.totals import (
    append_exclusions,
    describe_total,
    format_total,
)
from advisor.text import capitalize_first, format_count, join_first, join_words

_MAX_NAMED: Final = 4
_RESULTS: Final = {True: "met", False: "missed", None: "unknown"}


def build_summary(
    evaluation: Evaluation,
    problems: Sequence[RankedProblem],
    architecture: Architecture,
    departures: Sequence[Departure],
    scheduling: str,
) -> Iterator[Block]:
    """Yield a description of the cluster, its worst problems and its key figures."""
    design, bill = evaluation.design, evaluation.bill
    old = f"; oldest price from {bill.oldest_price_date}" if bill.oldest_price_date else ""
    yield Paragraph(describe_cluster(evaluation))
    yield from build_worst_problems(problems)
    yield KeyFigures(
        (
            KeyFigure(
                "Monthly cost",
                format_total(bill),
                append_exclusions(cost_estimate.describe_price_basis(bill), bill) + old,
            ),
            _summarize_requirements(evaluation),
            _summarize_departures(departures),
        )
    )
    points = (
        f"Findings: {summarize_finding_counts(evaluation.findings)}.",
        scheduling,
        " ".join(list_outcomes(evaluation.scenarios)),
        describe_required_capacity(evaluation.scenarios),
        describe_unprotected(evaluation.scenarios),
        _describe_single_points_of_failure(evaluation, architecture)
        if has_known_instances(design)
        else "",
        *describe_design_gaps(design),
        " ".join(describe_total(bill._replace(excluded=()), names_gaps=False)),
        "The input does not set every value. The appendix lists what is assumed."
        if design.origin.assumed
        else "",
    )
    yield ListBlock(tuple(filter(None, points)))


def build_assumed_values(design: Design) -> Iterator[Block]:
    """Yield the values that an import could not read, and on which figures rest."""
    if text := " ".join(format_assumed_values(design)).strip():
        yield Paragraph(text)


def _summarize_requirements(evaluation: Evaluation) -> KeyFigure:
    requirements = list_requirements(evaluation)
    if not requirements:
        return KeyFigure("Requirements", "None set", "no budget and no required failure scenario")
    results = [requirement.met for requirement in requirements]
    budget = (f"{r.title}: {_RESULTS[r.met]}" for r in requirements if r.id == "budget")
    details = "; ".join((*budget, *map(describe_requirement, evaluation.scenarios.required)))
    return KeyFigure("Requirements", f"{results.count(True)} of {len(results)} met", details)


def _summarize_departures(departures: Sequence[Departure]) -> KeyFigure:
    titles = [title_departure(departure) for departure in departures]
    return KeyFigure(
        "Recommendations",
        capitalize_first(format_count(len(departures), "departure")),
        join_words(titles, limit=_MAX_NAMED) or "among the architecture decisions",
    )


def describe_cluster(evaluation: Evaluation) -> str:
    """Describe the platform, control plane, nodes and backups in a few sentences."""
    design = evaluation.design
    sentences = [f"{describe_platform(design)}."]
    if has_known_instances(design):
        sentences += [_describe_control_plane(design), _describe_workers(evaluation)]
    else:
        sentences.append("The configuration does not name its instances.")
    return " ".join(sentences)


def _describe_control_plane(design: Design) -> str:
    if design.control_plane.managed:
        return "Amazon EKS runs the control plane and etcd."
    zones, backup = control_plane_zones(design), design.etcd.backup
    nodes = combine_knowledge(design, "control_plane.count", "control_plane.instance_type").qualify(
        format_count(len(zones), f"{design.control_plane.instance_type} node"),
        "nodes of unknown number or type",
    )
    members = knowledge(design, "etcd.members").qualify(
        format_count(len(etcd_zones(design)), "member"), "members unknown"
    )
    if is_stand_in(design, "etcd.backup.enabled"):
        backups = "backups unknown"
    elif takes_etcd_backups(design):
        backups = f"backups every {backup.interval_minutes} min"
    else:
        backups = "no backups"
    return (
        f"The self-managed control plane has {nodes} in {format_count(len(set(zones)), 'AZ')}, "
        f"with {'external' if has_external_etcd(design) else 'stacked'} etcd ({members}, "
        f"{backups})."
    )


def _describe_workers(evaluation: Evaluation) -> str:
    design, resources = evaluation.design, evaluation.plan.resources
    if not (pools := design.nodes.pools):
        is_unknown = is_stand_in(design, "nodes.pools")
        return "The worker nodes are unknown." if is_unknown else "There are no worker nodes."
    nodes = format_count(
        resources.count(ResourceKind.INSTANCE, ResourceRole.WORKERS), "EC2 worker node"
    )
    sizes = combine_knowledge(design, *(f"nodes.pools[{pool.name}].desired" for pool in pools))
    nodes = sizes.qualify(nodes, "an unknown number of worker nodes")
    if pods := resources.count(ResourceKind.FARGATE_POD):
        nodes += " and " + knowledge(design, "workload.pods").qualify(
            format_count(pods, "Fargate pod")
        )
    return f"The cluster has {nodes} in {format_count(len(pools), 'node group')}."


def _describe_single_points_of_failure(evaluation: Evaluation, architecture: Architecture) -> str:
    names = [zone.title for zone in architecture.zones if zone.status.critical]
    names += [
        f"nodes of {part.title}" if part.node_groups else part.title
        for part in architecture.parts
        if part.status.critical
    ]
    if not names and evaluation.scenarios.cluster.workers.unknown_capacity:
        return "Single points of failure at peak load are unknown."
    if not names:
        return "No single AZ, node or NAT gateway failure takes the cluster down."
    return f"Single points of failure at peak load: {join_first(names, _MAX_NAMED)}."


def build_author_description(design: Design) -> Iterator[Block]:
    """Yield the design's title and story, except those left over from a preset that it changed."""
    texts = [design.title, design.story]
    for name in presets.names():
        title, first_sentence = presets.summary(name)
        if design.title == title or design.story.startswith(first_sentence):
            preset = presets.load(name)
            if preset != design:
                texts = [text for text in texts if text not in (preset.title, preset.story)]
    paragraphs = [each for text in texts for each in text.split("\n\n") if each.strip()]
    if paragraphs:
        yield Paragraph(
            "This text comes from the design file. It is not checked against the design."
        )
        yield from map(Paragraph, paragraphs)
