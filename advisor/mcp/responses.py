"""The schemas of tool results: compact documents with IDs for follow-up calls.

Amounts are strings in USD, exact to the cent. Minutes are yearly downtime in the base case.
"""

from __future__ import annotations

from typing import Annotated, Any

from pydantic import BaseModel, ConfigDict, Field

WorkloadDowntime = Annotated[
    str, Field(description="Estimate that rests on assumed rates. Prefer to quote scenarios.")
]
ScenarioOutcomes = Annotated[
    dict[str, str], Field(description="Outcome by failure scenario; those left out are unaffected.")
]


class Response(BaseModel):
    """An immutable tool result, or part of one."""

    model_config = ConfigDict(frozen=True)


class InputGap(Response):
    """Something that the result does not cover."""

    kind: str
    subject: str
    omits_cost: bool


class InputSummary(Response):
    """What was read to produce a result."""

    files: list[dict[str, str]] = Field(default=[], description="Path and role of each file used.")
    input_warnings: list[str] = Field(default=[], description="Includes how to close each gap.")
    gaps: list[InputGap] = []


class FindingSummary(Response):
    """One finding. Call ``explain`` with its ID for the rationale, remediation and sources."""

    id: str
    title: str
    fix: dict[str, Any] | None = Field(
        default=None, description="Design fields to set. Absent if there is no automatic fix."
    )
    do: str | None = Field(
        default=None, description="Manual remediation, if there is no automatic fix."
    )
    usd: str | None = Field(default=None, description="Monthly cost change caused by the fix.")
    line: int | None = Field(
        default=None, description="Line number, if the input is another tool's file."
    )
    file: str | None = Field(default=None, description="Set if the input has several files.")
    cluster: str | None = Field(default=None, description="Set if the input has several clusters.")


class CheckResponse(InputSummary):
    """The findings for a design, grouped by severity."""

    design: str
    as_of: str
    summary: str
    errors: list[FindingSummary]
    warnings: list[FindingSummary]
    advice: list[FindingSummary]
    questions: list[str] = Field(
        default=[], description="Questions for the cluster owner to review."
    )
    clusters: list[str] = Field(default=[], description="Valid values of the cluster argument.")
    scheduling: dict[str, Any] | None = None
    controls: list[dict[str, Any]] = Field(default=[], description="Of the regulated baseline.")


class CostLine(Response):
    """One line item of a cost estimate."""

    what: str
    usd: str | None = Field(
        description="Null if there is no price; the total then excludes this line."
    )
    formula: str
    kind: str = Field(description="Price basis, such as list, derived or recalled (unverified).")
    as_of: str


class CostQualifiers(Response):
    """Qualifications of the ``usd_month`` total."""

    lower_bound: bool = Field(description="Something is not priced: the real cost is higher.")
    total_excludes: list[str] | None = Field(
        default=None, description="Which of monitoring and logs usd_month leaves out."
    )
    usd_month_without_commitment: str | None = Field(
        default=None, description="Set if usd_month assumes a Savings Plan or Reserved Instances."
    )
    usd_month_estimated: str | None = Field(
        default=None, description="Share of usd_month that is based on estimated rates."
    )


class CostResponse(CostQualifiers, InputSummary):
    """The monthly cost estimate. Call again with ``section`` to get that category's line items."""

    design: str
    as_of: str
    region: str
    usd_month: str
    usd_month_assumed: str = Field(description="Share of usd_month that is assumed usage.")
    usd_month_if_busy: str = Field(description="The total if that usage is as on a busy cluster.")
    unpriced_lines: int
    cost_notes: list[str] = []
    oldest_price: str | None
    sections: dict[str, str]
    lines: list[CostLine] = []
    scheduling: dict[str, Any] | None = None


class DowntimeCause(Response):
    """One cause of downtime, in minutes per year."""

    what: str
    minutes: float
    kind: str = Field(description="Basis of the estimate, such as assumed or documented.")
    any_layout: bool = Field(
        default=False, description="True if more AZs or nodes do not reduce this cause."
    )


class Downtime(Response):
    """Estimated downtime in minutes per year."""

    by_this_layout: float = Field(
        description="Design-dependent share: excludes Region outages and common-cause failures."
    )
    range: tuple[float, float] = Field(
        description="Optimistic and pessimistic values of by_this_layout."
    )
    with_any_layout: float = Field(description="Total downtime from all causes.")
    causes: list[DowntimeCause] = []


class AvailabilityResponse(InputSummary):
    """Estimated yearly downtime. Call again with ``causes`` for a breakdown by cause."""

    design: str
    as_of: str
    workload_downtime: WorkloadDowntime
    target_percent: float
    target: str | None = Field(
        description="met, expected, unlikely or missed; null if there are no worker nodes."
    )
    api: Downtime | None = Field(description="Kubernetes API downtime.")
    serving: Downtime | None = Field(description="Workload downtime.")
    state: Downtime | None = Field(
        description="Time during which a given piece of data is unreachable."
    )


class DecisionDifference(Response):
    """A decision on which designs differ."""

    question: str
    field: str
    answers: list[str]
    one_way: bool = Field(
        default=False, description="True if some or all changes need a new cluster."
    )


class CompareResponse(InputSummary):
    """A comparison of designs. Each list has one value per design, in the order given."""

    designs: list[str]
    as_of: str
    usd_month: list[str]
    lower_bound: list[bool]
    cost_notes: list[str] = []
    workload_downtime: list[WorkloadDowntime]
    api_minutes: list[float] = Field(description="Design-dependent share of API downtime.")
    serving_minutes: list[float | None] = Field(
        description="Design-dependent share of workload downtime."
    )
    errors: list[int]
    warnings: list[int] = []
    differences: list[DecisionDifference]
    recommended: str | None = Field(default=None, description="Absent if no design is the best.")
    reason: str = ""
    explanation: list[str] = Field(
        default=[], description="Why the costs differ, and what the cheaper design risks."
    )
    scenarios: list[ScenarioOutcomes] = []


class ServiceState(Response):
    """The status of one cluster function or application after a failure."""

    what: str
    works: bool
    why: str


class Mitigation(Response):
    """A design change that would reduce the impact of the failure."""

    what: str
    changes: dict[str, Any]
    usd: str
    cautions: list[str] = []


class ScenarioSummary(Response):
    """The outcome of a failure scenario. Pass its ID as ``scenario`` for details and fixes."""

    id: str
    outcome: str
    cause: str = ""


class WhatIfResponse(InputSummary):
    """The impact of a simulated failure."""

    design: str
    as_of: str
    lost: list[str]
    states: list[ServiceState]
    weakest_now: list[str] = Field(
        description="Components whose additional failure would cause a further outage."
    )
    would_have_helped: list[Mitigation]
    assumptions: list[str] = Field(default=[], description="What the result counts on.")
    scenarios: list[ScenarioSummary] = Field(default=[], description="Only if no failure is named.")
    scheduling: dict[str, Any] | None = None
    drain: dict[str, Any] | None = None


class ExplainResponse(InputSummary):
    """A rule, and its result for a design if one was given."""

    id: str
    title: str
    severity: str
    why: str
    remedy: str
    sources: list[str]
    verdict: str | None = None
    reason: str | None = None
    fix: dict[str, Any] | None = None
    usd: str | None = None
    not_fixed: str | None = Field(
        default=None, description="Why k8s-advisor fix cannot make the fix in another tool's files."
    )


class RuleMatch(Response):
    """A rule that matches a search."""

    id: str
    title: str
    severity: str


class SearchRulesResponse(Response):
    """The best matches, best first, and the number of all matching rules."""

    rules: list[RuleMatch]
    total: int


class BreakingChange(Response):
    """A known breaking change on the upgrade path."""

    id: str
    what: str
    do: str
    blocks: bool = False


class ManualUpgradeStep(Response):
    """A node group, add-on or chart that the commands of the steps do not upgrade."""

    kind: str
    name: str
    how: str


class CommandStage(Response):
    """Commands that run in one place. For several nodes, repeat them on one node at a time."""

    where: str
    commands: list[str]


class UpgradeStep(Response):
    """One upgrade step. Only the requested step includes ``commands`` and ``diff``."""

    step: int
    to: str
    tool_release: str | None = None
    minutes: float
    api_minutes: float
    commands: list[str] = []
    stages: list[CommandStage] = []
    diff: str | None = None
    refused: list[str] = Field(default=[], description="Why the tool rejects the step's files.")
    unfixed: list[str] = Field(default=[], description="Breaking changes that the diff misses.")
    added_findings: list[dict[str, str]] = []


class UpgradeResponse(InputSummary):
    """A Kubernetes upgrade plan. Call again with ``step`` to get that step's commands."""

    design: str
    as_of: str
    start: str
    end: str
    advice: str = Field(
        description="walk (upgrade in place), or new-cluster if migrating takes less effort."
    )
    walk_hours: int
    new_cluster_hours: int
    new_cluster_usd: str
    manual_steps: list[ManualUpgradeStep]
    breaks: list[BreakingChange]
    removed_apis: list[dict[str, Any]] = Field(default=[], description="Found in manifests.")
    blocking_pdbs: list[dict[str, Any]] = Field(default=[], description="Found in manifests.")
    unreadable_manifests: list[str] = []
    steps: list[UpgradeStep]


_RANKING_MINUTES = "Ranking metric: design-dependent downtime of workload, API and data combined."

# Many clients show a model the result without its schema, and these keys cannot be renamed.
LEGEND = {
    "minutes": "Estimated downtime in minutes per year, at assumed rates. Use it only for ranking.",
    "own_parts": "Number of self-managed components.",
}
EXPLORE_LEGEND = LEGEND | {"given_away_usd": "Potential monthly savings with no added downtime."}
Legend = Annotated[dict[str, str], Field(description="What the keys with short names mean.")]


class DesignVariant(CostQualifiers):
    """An alternative design. In ``front``, only the requested design includes ``changes``."""

    number: int
    platform: str = Field(
        default="", description="Set in front only; savings keep the current platform."
    )
    usd_month: str
    workload_downtime: WorkloadDowntime
    minutes: float = Field(description=_RANKING_MINUTES)
    own_parts: int = Field(description="Number of self-managed components.")
    cautions: list[str] = Field(default=[], description="What it gives up or risks.")
    changes: dict[str, Any] = Field(default={}, description="Fields to set.")


class SavingRow(DesignVariant):
    """One change that lowers the cost. For a diff, run: k8s-advisor fix FILE --saving ID."""

    id: str
    title: str
    monthly_saving_usd: str
    confirm: list[str] = Field(default=[], description="What the user must check first.")
    worse_scenarios: list[str] = []
    added_findings: list[str] = []
    replaces_nodes: bool
    file: str | None = None
    line: int | None = None
    no_diff_reason: str | None = None


class ExploreResponse(CostQualifiers, InputSummary):
    """Alternatives to a design. Call again with ``number`` to get the fields to set."""

    design: str
    as_of: str
    usd_month: str
    workload_downtime: WorkloadDowntime
    minutes: float = Field(description=_RANKING_MINUTES)
    own_parts: int = Field(description="Number of self-managed components.")
    given_away_usd: str = Field(
        description="Potential monthly savings with no added downtime or self-managed components."
    )
    savings: list[SavingRow] = Field(description="Changes that lose nothing, largest first.")
    conditional_savings: list[SavingRow] = Field(
        description="Savings with a risk or an obligation, such as Spot, Graviton and commitments."
    )
    legend: Legend = {}
    safe_total_usd: str = Field(description="All of savings together, counting overlaps once.")
    front: list[DesignVariant] = Field(
        description="The best trade-offs (Pareto-optimal designs) on each platform."
    )


class ProposedDesign(CostQualifiers):
    """A design proposed for a workload. Only the requested proposal includes ``design``."""

    best_in: list[str]
    recommended: bool = False
    reason: str | None = None
    scenarios: ScenarioOutcomes = {}
    platform: str
    usd_month: str
    workload_downtime: WorkloadDowntime
    minutes: float = Field(description=_RANKING_MINUTES)
    own_parts: int = Field(description="Number of self-managed components.")
    node_groups: dict[str, str] = {}
    without: str | None = Field(default=None, description="The requirement that this design drops.")
    design: str | None = Field(default=None, description="The design file, as YAML.")


class ProposeResponse(Response):
    """Proposed designs. Call again with ``take`` (such as ``recommended``) to get a design file."""

    as_of: str
    region: str
    vcpus: float
    memory_gib: float
    guessed: list[str] = Field(
        default=[], description="Inputs that were not given and use typical values."
    )
    open_needs: list[str] = []
    assumptions: list[str] = []
    notes: list[str] = []
    legend: Legend = {}
    proposals: list[ProposedDesign]
    compromises: list[ProposedDesign] = Field(
        default=[], description="Closest designs, if none meets all requirements."
    )


class ComparedOption(Response):
    """One option of a question, against the design's current answer."""

    value: Any
    usd_month: str | None = None
    change: str = Field(default="", description="Monthly cost change, or that it is not priced.")
    scenarios: list[str] = Field(default=[], description="Failure scenarios that change.")
    problems: list[str] = Field(default=[], description="New findings.")
    refused: str = ""
    setup: str = Field(
        default="", description="installed, partly-manual, manual, no-effect or nothing-to-install."
    )
    setup_note: str = ""


class RecommendedAnswer(Response):
    """The recommendation for one question."""

    question: str = Field(description="ID, or ID:GROUP for a node group.")
    current: Any
    recommended: Any = None
    reason: str = ""
    runner_up: str = ""
    note: str = ""
    source: str = ""
    needs_new_cluster: bool = False
    options: list[ComparedOption] = Field(default=[], description="Only if question is passed.")


class RecommendResponse(InputSummary):
    """The recommended answers to the architecture questions."""

    design: str
    as_of: str
    changes: list[RecommendedAnswer] = Field(description="Answers that should change.")
    confirmed: list[str] = Field(default=[], description="IDs already answered as recommended.")
    asked: RecommendedAnswer | None = None


class ExportResponse(InputSummary):
    """One file of an export. Call again with ``file`` to get another."""

    design: str
    as_of: str
    file: str
    text: str | None = Field(default=None, description="Absent if rejected, unless force is set.")
    folder_files: list[str] = Field(description="Every file to deploy. Start with README.md.")
    rejected: list[FindingSummary] = Field(
        default=[], description="Why the tool or AWS would reject the design, or it cannot start."
    )
    unsupported: dict[str, str] = Field(
        default={}, description="Design fields that the target cannot express."
    )
    notes: list[str] = []


RESPONSES: dict[str, type[Response]] = {
    "check": CheckResponse,
    "cost": CostResponse,
    "availability": AvailabilityResponse,
    "compare": CompareResponse,
    "whatif": WhatIfResponse,
    "explain": ExplainResponse,
    "search_rules": SearchRulesResponse,
    "upgrade": UpgradeResponse,
    "explore": ExploreResponse,
    "propose": ProposeResponse,
    "recommend": RecommendResponse,
    "export": ExportResponse,
}
"""The response type of each tool, by tool name."""


def build_response_schemas() -> dict[str, Any]:
    """Return the JSON Schema of each response, by tool name."""
    return {name: answer.model_json_schema() for name, answer in RESPONSES.items()}
