"""The repairs, savings and concessions of one derivation, with drafts that a test states."""

from dataclasses import replace

import pytest

from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE
from advisor.recommend.concessions import MOST_SPOT, Adjustment
from advisor.recommend.derivation import derive as derive_module
from advisor.recommend.derivation.draft import Draft, Overrides
from advisor.recommend.derivation.draft_search import DraftSearch, has_faults, is_as_sound
from advisor.recommend.stages import Choice
from advisor.sizing.unschedulable import UnschedulableWorkloadError
from tests.support.tables import EXISTING_SUBNETS, named_cases
from tests.unit.recommend.records import (
    BUDGET,
    DEVELOPMENT,
    ENGINE,
    ERROR,
    KARPENTER,
    NAT,
    OTHER_ERROR,
    SPOT,
    TOOL,
    TWO_ZONES,
    WARNING,
    candidate,
    eks,
    get_derivation_context,
    give,
    kops,
    line,
    reject_workload,
    sketch,
)


def draft(usd=1000, design=None, choices=None, **stated):
    evaluation = sketch(usd, design, **stated)
    return Draft(evaluation.design, evaluation, choices or {}, Overrides())


class StatedSearch(DraftSearch):
    """Takes each draft from a function of the overrides. None cannot run the workload."""

    def __init__(self, build, given=None, *, from_scratch=True, spot_share=None):
        context = get_derivation_context()
        super().__init__(given or give(), context, from_scratch=from_scratch, spot_share=spot_share)
        self.build, self.built = build, []

    def _build_draft(self, overrides):
        self.built.append(overrides)
        result = self.build(overrides)
        if result is None:
            reject_workload()
        return replace(result, overrides=overrides)


def list_answers(overrides):
    return {question: choice.value for question, choice in overrides.choices.items()}


@named_cases(
    "stated, expected",
    {
        "flawless": ({}, False),
        "a warning": ({"fired": [WARNING]}, False),
        "an error": ({"fired": [ERROR]}, True),
        "a missed goal": ({"zone": "degraded"}, True),
    },
)
def test_faults_beside_a_missed_budget(stated, expected):
    assert has_faults(candidate("", 1000, eks({BUDGET: 1}), **stated)) is expected


@named_cases(
    "new, old, expected",
    {
        "both are flawless": ({}, {}, True),
        "a new warning": ({"fired": [WARNING]}, {}, True),
        "a new error": ({"fired": [ERROR]}, {}, False),
        "another error": ({"fired": [ERROR]}, {"fired": [OTHER_ERROR]}, True),
        "a missed goal": ({"zone": "degraded"}, {}, False),
        "a goal that is missed by more": ({"zone": "down"}, {"zone": "degraded"}, False),
        "a goal that is missed by less": ({"zone": "degraded"}, {"zone": "down"}, True),
    },
)
def test_soundness(new, old, expected):
    assert is_as_sound(draft(**new), draft(**old)) is expected


@named_cases(
    "new, old, expected",
    {"one more": (1, 0, False), "as many": (1, 1, True), "one fewer": (0, 1, True)},
)
def test_soundness_with_missing_prices(new, old, expected):
    assert is_as_sound(*(draft(lines=[line(None)] * n) for n in (new, old))) is expected


HEAVY = {NAT: "single", "workload.outbound_gb_month": 5000}


@named_cases(
    "changes, per_zone, is_taken",
    {
        "it saves a dollar": (HEAVY, {"usd": 999}, True),
        "it costs the same": (HEAVY, {"usd": 1000}, False),
        "it saves, but misses a goal": (HEAVY, {"usd": 900, "zone": "down"}, False),
        "it saves, but adds an error": (HEAVY, {"usd": 900, "fired": [ERROR]}, False),
        "it cannot run the workload": (HEAVY, None, False),
        "light traffic": ({NAT: "single"}, {"usd": 900}, False),
    },
)
def test_a_gateway_in_each_az_as_a_saving(changes, per_zone, is_taken):
    def build(overrides):
        return per_zone and draft(**per_zone) if overrides.choices else draft(1000, eks(changes))

    ideal = StatedSearch(build).find_best_draft()
    assert list_answers(ideal.overrides) == ({"nat": "per-zone"} if is_taken else {})


@named_cases(
    "changes, options, with_spot, share",
    {
        "development": (DEVELOPMENT, {}, {}, MOST_SPOT),
        "part-time production": ({"workload.hours_per_week": 60}, {}, {}, 0),
        "production": ({}, {}, {}, 0),
        "the sizer finds no saving": (DEVELOPMENT, {}, {"design": eks()}, 0),
        "Spot adds an error": (DEVELOPMENT, {}, {"fired": [ERROR]}, 0),
        "Spot cannot run the workload": (DEVELOPMENT, {}, None, 0),
        "a held share of none": (DEVELOPMENT, {"spot_share": 0}, {}, 0),
        "a held share of half": (DEVELOPMENT, {"spot_share": 0.5}, {}, 0.5),
        "held node groups": (DEVELOPMENT, {"given": replace(give(), holds_groups=True)}, {}, 0),
    },
)
def test_spot_without_a_budget(changes, options, with_spot, share):
    def build(overrides):
        if not overrides.spot_only_if_cheaper:
            return draft(1000, eks(changes))
        return None if with_spot is None else draft(**{"design": eks(SPOT)} | with_spot)

    assert StatedSearch(build, **options).find_best_draft().overrides.spot_share == share


FRAGILE = TWO_ZONES | {NAT: "single", "control_plane.count": 1}


@named_cases(
    "design, remedy",
    {
        "zonal shift": (eks(), {"zonal-shift": True}),
        "zonal shift for Karpenter": (
            eks(KARPENTER, {"control_plane.zonal_shift": True}),
            {"karpenter-zonal-shift": True},
        ),
        "cross-zone load balancing": (eks(), {"cross-zone": True}),
        "a gateway in each AZ": (eks(FRAGILE), {"nat": "per-zone"}),
        "three AZs": (eks(FRAGILE), {"zone-count": 3}),
        "three AZs with all that they need": (
            kops(FRAGILE),
            {"zone-count": 3, "nat": "per-zone", "control-plane-count": 3},
        ),
        "node groups": (eks(KARPENTER), {"autoscaler": "cluster-autoscaler"}),
        "Karpenter": (eks(), {"autoscaler": "karpenter"}),
        "a second Region": (eks(), {"region-mode": "warm-standby"}),
    },
)
def test_only_the_repair_that_helps_is_kept(design, remedy):
    def build(overrides):
        is_repaired = remedy.items() <= list_answers(overrides).items()
        return draft(1000, design, zone="unaffected" if is_repaired else "down")

    search = StatedSearch(build)
    overrides = search.find_best_draft().overrides
    assert list_answers(overrides) == remedy
    assert search.built[-1] == overrides
    reasons = {choice.reason for choice in overrides.choices.values()}
    assert reasons == {'Otherwise, the design misses your goal "AZ down".'}


@named_cases(
    "from_scratch, reasons",
    {
        "a new design": (True, ['Otherwise, the design has the error "Title of NET-901".']),
        "a stored design keeps its node groups": (False, []),
    },
)
def test_another_autoscaler_as_a_repair(from_scratch, reasons):
    def build(overrides):
        if "cross-zone" in overrides.choices:
            return None
        return draft(fired=[] if "autoscaler" in overrides.choices else [WARNING, ERROR])

    choices = StatedSearch(build, from_scratch=from_scratch).find_best_draft().overrides.choices
    assert [choice.reason for choice in choices.values()] == reasons


def run_only_on(*engines):
    return lambda overrides: (
        draft() if list_answers(overrides).get("autoscaler") in engines else None
    )


@named_cases(
    "engines, chosen",
    {
        "node groups": (["cluster-autoscaler"], "cluster-autoscaler"),
        "Karpenter": (["karpenter"], "karpenter"),
        "the preferred one": ([None, "karpenter"], None),
    },
)
def test_the_platform_that_can_run_the_workload(engines, chosen):
    ideal = StatedSearch(run_only_on(*engines)).find_best_draft()
    assert list_answers(ideal.overrides).get("autoscaler") == chosen


@named_cases(
    "engine, start",
    {
        "node groups": ("cluster-autoscaler", "You need a node group to run "),
        "Karpenter": ("karpenter", "Node groups cannot run "),
        "Auto Mode": ("auto-mode", "Only EKS Auto Mode can run "),
    },
)
def test_the_reason_for_the_platform_that_can_run_the_workload(engine, start):
    ideal = StatedSearch(run_only_on(engine)).find_best_draft()
    assert ideal.overrides.choices["autoscaler"].reason.startswith(start)


@named_cases(
    "engines, answers",
    {"none can": ([], {}), "the given one cannot": (["karpenter"], {ENGINE: "auto-mode"})},
)
def test_a_workload_without_a_platform_is_rejected(engines, answers):
    with pytest.raises(UnschedulableWorkloadError):
        StatedSearch(run_only_on(*engines), give(answers)).find_best_draft()


@named_cases(
    "topology, answers, can_run, is_moved",
    {
        "a large cluster": ("dedicated", {}, True, True),
        "a small cluster": ("stacked", {}, True, False),
        "no choice": (None, {}, True, False),
        "the tool is given": ("dedicated", {TOOL: "kops"}, True, False),
        "the topology is given": ("dedicated", {"etcd.topology": "stacked"}, True, False),
        "the other tool cannot run the workload": ("dedicated", {}, False, False),
    },
)
def test_external_etcd(topology, answers, can_run, is_moved):
    first = draft(1000, kops(), {"etcd-topology": Choice(topology, "")} if topology else {})
    search = StatedSearch(lambda o: first if can_run or not o.choices else None, give(answers))
    assert bool(search.find_best_draft().overrides.choices) is is_moved


GATEWAY = Adjustment({"nat": "single"}, accepted_rules=frozenset({"NET-021"}))
SMALL = Adjustment({"control-plane": False}, settings={"control_plane.root.size_gib": 32})
WITH_SPOT, CHEAPEST = Adjustment(spot_share=0.5), Adjustment(takes_cheapest_type=True)
OWN_GROUPS = {"given": replace(give(), holds_groups=True)}
HELD = {"given": replace(give(), held=frozenset({HELD_TYPES}))}


@named_cases(
    "design, options, adjustment, overrides",
    {
        "an open answer": (
            eks(),
            {},
            GATEWAY,
            Overrides(
                {"nat": Choice("single", "why", rival="per-zone")},
                accepted_rules=GATEWAY.accepted_rules,
            ),
        ),
        "a given answer": (eks(), {"given": give({NAT: "per-zone"})}, GATEWAY, None),
        "the answer that it has": (eks({NAT: "single"}), {}, GATEWAY, None),
        "an answer that existing subnets decide": (eks(EXISTING_SUBNETS), {}, GATEWAY, None),
        "another answer in existing subnets": (
            eks(EXISTING_SUBNETS),
            {},
            Adjustment({"cross-zone": True}),
            Overrides({"cross-zone": Choice(True, "why", rival=False)}),
        ),
        "a question that does not apply": (kops(), {}, Adjustment({"zonal-shift": True}), None),
        "small instances on kops": (kops(), {}, SMALL, Overrides(settings=SMALL.settings)),
        "no settings on kops": (kops({NAT: "single"}), {}, GATEWAY, None),
        "Spot": (eks(), {}, WITH_SPOT, Overrides(spot_share=0.5)),
        "Spot for held node groups": (eks(), OWN_GROUPS, WITH_SPOT, None),
        "Spot beside a held share": (eks(), {"spot_share": 0}, WITH_SPOT, None),
        "the cheapest type": (
            eks(),
            {},
            CHEAPEST,
            Overrides(takes_cheapest_type=True),
        ),
        "the cheapest type for held node groups": (eks(), OWN_GROUPS, CHEAPEST, None),
        "the cheapest type beside held types": (eks(), HELD, CHEAPEST, None),
    },
)
def test_adjustments(design, options, adjustment, overrides):
    base, search = draft(1000, design), StatedSearch(lambda _: draft(), **options)
    for _ in range(2):
        adjusted = search.adjust_draft(base, adjustment, "why")
    assert search.built == ([overrides] if overrides else [])
    assert (adjusted is base) is (overrides is None)


@named_cases(
    "fields, answers, share",
    {
        "a given share": ({SPOT_SHARE}, {}, 1),
        "a derived share": (set(), {}, 0),
        "a new share prevails": ({SPOT_SHARE}, {SPOT_SHARE: 0.25}, 0.25),
    },
)
def test_spot_share_to_plan_for(monkeypatch, fields, answers, share):
    given, seen = replace(give(), design=eks(SPOT), fields=frozenset(fields)).add(answers), []

    def start(given, _, **options):
        return StatedSearch(lambda o: seen.append(o.spot_share) or draft(), given, **options)

    monkeypatch.setattr(derive_module, "DraftSearch", start)
    derive_module.derive_design(given, get_derivation_context())
    assert seen == [share]


@named_cases(
    "answers, leaves_eks",
    {
        "nothing needs EKS": ({}, True),
        "an answer that only EKS has": ({"control_plane.tier": "xl"}, False),
        "a platform that only EKS has": ({ENGINE: "auto-mode"}, False),
        "a tool for EKS": ({TOOL: "eksctl"}, False),
        "a given EKS": ({"control_plane.managed": True}, False),
        "production": ({"goals.environment": "production"}, False),
    },
)
def test_whether_a_conceded_control_plane_applies(answers, leaves_eks):
    given = give(DEVELOPMENT, answers).record(conceded=("small-control-plane",))
    overrides = StatedSearch(lambda _: draft(), given).find_best_draft().overrides
    assert list_answers(overrides) == ({"control-plane": False} if leaves_eks else {})
    assert bool(overrides.settings) is leaves_eks
