"""The repairs, savings and concessions of one derivation, with drafts that a test states."""

from dataclasses import replace

import pytest

from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE
from advisor.recommend import derive as derive_module
from advisor.recommend.budget import Entry
from advisor.recommend.concessions import MOST_SPOT, Adjustment
from advisor.recommend.deriver import Deriver, has_faults, is_as_sound
from advisor.recommend.draft import Draft, Overrides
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
    pods,
    reject_workload,
    sketch,
)


def draft(usd=1000, design=None, choices=None, **stated):
    evaluation = sketch(usd, design, **stated)
    return Draft(evaluation.design, evaluation, choices or {}, Overrides())


class StatedDeriver(Deriver):
    """Takes each draft from a function of the overrides. None cannot run the workload."""

    def __init__(self, build, given=None, *, is_new=True, spot_share=None):
        context = get_derivation_context()
        super().__init__(given or give(), context, is_new=is_new, spot_share=spot_share)
        self.build, self.built = build, []

    def _build(self, overrides):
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

    ideal = StatedDeriver(build).build_ideal()
    assert list_answers(ideal.overrides) == ({"nat": "per-zone"} if is_taken else {})


@named_cases(
    "changes, options, with_spot, share",
    {
        "development": (DEVELOPMENT, {}, {}, MOST_SPOT),
        "part-time production": ({"workload.hours_per_week": 60}, {}, {}, MOST_SPOT),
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
        if not overrides.spot_must_pay:
            return draft(1000, eks(changes))
        return None if with_spot is None else draft(**{"design": eks(SPOT)} | with_spot)

    assert StatedDeriver(build, **options).build_ideal().overrides.spot_share == share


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

    deriver = StatedDeriver(build)
    overrides = deriver.build_ideal().overrides
    assert list_answers(overrides) == remedy
    assert deriver.built[-1] == overrides
    reasons = {choice.reason for choice in overrides.choices.values()}
    assert reasons == {'Otherwise, the design misses your goal "AZ down".'}


@named_cases(
    "is_new, reasons",
    {
        "a new design": (True, ['Otherwise, the design has the error "Title of NET-901".']),
        "a stored design keeps its node groups": (False, []),
    },
)
def test_another_autoscaler_as_a_repair(is_new, reasons):
    def build(overrides):
        if "cross-zone" in overrides.choices:
            return None
        return draft(fired=[] if "autoscaler" in overrides.choices else [WARNING, ERROR])

    choices = StatedDeriver(build, is_new=is_new).build_ideal().overrides.choices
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
    ideal = StatedDeriver(run_only_on(*engines)).build_ideal()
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
    ideal = StatedDeriver(run_only_on(engine)).build_ideal()
    assert ideal.overrides.choices["autoscaler"].reason.startswith(start)


@named_cases(
    "engines, answers",
    {"none can": ([], {}), "the given one cannot": (["karpenter"], {ENGINE: "auto-mode"})},
)
def test_a_workload_without_a_platform_is_rejected(engines, answers):
    with pytest.raises(UnschedulableWorkloadError):
        StatedDeriver(run_only_on(*engines), give(answers)).build_ideal()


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
    deriver = StatedDeriver(lambda o: first if can_run or not o.choices else None, give(answers))
    assert bool(deriver.build_ideal().overrides.choices) is is_moved


GATEWAY = Adjustment({"nat": "single"}, accepted_rules=frozenset({"NET-021"}))
SMALL = Adjustment({"control-plane": False}, settings={"control_plane.root.size_gib": 32})
WITH_SPOT, CHEAPEST = Adjustment(spot_share=0.5), Adjustment(takes_cheapest_type=True)
OWN_GROUPS = {"given": replace(give(), holds_groups=True)}
HELD = {"given": replace(give(), held=frozenset({HELD_TYPES}))}


@named_cases(
    "design, options, adjustments, overrides",
    {
        "an open answer": (
            eks(),
            {},
            [GATEWAY],
            Overrides(
                {"nat": Choice("single", "why", rival="per-zone")},
                accepted_rules=GATEWAY.accepted_rules,
            ),
        ),
        "a given answer": (eks(), {"given": give({NAT: "per-zone"})}, [GATEWAY], None),
        "the answer that it has": (eks({NAT: "single"}), {}, [GATEWAY], None),
        "an answer that existing subnets decide": (eks(EXISTING_SUBNETS), {}, [GATEWAY], None),
        "another answer in existing subnets": (
            eks(EXISTING_SUBNETS),
            {},
            [Adjustment({"cross-zone": True})],
            Overrides({"cross-zone": Choice(True, "why", rival=False)}),
        ),
        "a question that does not apply": (kops(), {}, [Adjustment({"zonal-shift": True})], None),
        "small instances on kops": (kops(), {}, [SMALL], Overrides(settings=SMALL.settings)),
        "small instances on a given EKS": (
            eks(),
            {"given": give({"control_plane.managed": True})},
            [SMALL],
            None,
        ),
        "no settings on kops": (kops({NAT: "single"}), {}, [GATEWAY], None),
        "Spot": (eks(), {}, [WITH_SPOT], Overrides(spot_share=0.5)),
        "Spot for held node groups": (eks(), OWN_GROUPS, [WITH_SPOT], None),
        "Spot beside a held share": (eks(), {"spot_share": 0}, [WITH_SPOT], None),
        "the cheapest type, and then Spot": (
            eks(),
            {},
            [CHEAPEST, WITH_SPOT],
            Overrides(spot_share=0.5, takes_cheapest_type=True),
        ),
        "the cheapest type for held node groups": (eks(), OWN_GROUPS, [CHEAPEST], None),
        "the cheapest type beside held types": (eks(), HELD, [CHEAPEST], None),
    },
)
def test_adjustments(design, options, adjustments, overrides):
    base, deriver = draft(1000, design), StatedDeriver(lambda _: draft(), **options)
    for _ in range(2):
        adjusted = deriver.adjust(base, adjustments, "why")
    assert deriver.built == ([overrides] if overrides else [])
    assert (adjusted is base) is (overrides is None)


@named_cases(
    "design, can_run, is_confirmed",
    {
        "listed pods on node groups": (eks(pods()), True, True),
        "only totals": (eks(), True, False),
        "listed pods on Karpenter": (eks(pods(), KARPENTER), True, False),
        "no number of nodes passes": (eks(pods()), False, False),
    },
)
def test_confirming(design, can_run, is_confirmed):
    deriver = StatedDeriver(lambda _: draft() if can_run else None)
    assert deriver.confirm(draft(1000, design)).overrides.is_confirmed is is_confirmed


@pytest.fixture
def derive(monkeypatch):
    """Derive from the draft that ``build`` returns. The budget's list has ``selected``."""

    def run(build, selected=None, given=None, **options):
        def start(given, context, **keywords):
            return StatedDeriver(lambda overrides: build(overrides, given), given, **keywords)

        def select(deriver, ideal):
            return selected or Entry(ideal, ())

        monkeypatch.setattr(derive_module, "Deriver", start)
        monkeypatch.setattr(derive_module, "select_for_budget", select)
        return derive_module.derive_design(given or give(), get_derivation_context(), **options)

    return run


@named_cases(
    "changes, outcome, confirms, total, without_budget",
    {
        "no budget": ({}, "unaffected", True, 1200, 1200),
        "an alternative is not confirmed": ({}, "unaffected", False, 1100, 1100),
        "a budget": ({BUDGET: 1000}, "unaffected", True, 900, 1200),
        "a budget and a missed goal": ({BUDGET: 1000}, "down", True, 900, 1200),
    },
)
def test_when_the_budget_selects(derive, changes, outcome, confirms, total, without_budget):
    def build(overrides, _):
        return draft(1200 if overrides.is_confirmed else 1100, eks(pods(), changes), zone=outcome)

    found = derive(build, Entry(draft(900), (CHEAPEST,)), confirms=confirms)
    assert (found.evaluation.bill.total, found.without_budget.bill.total) == (total, without_budget)


@named_cases(
    "before, after, summaries",
    {
        "Spot is new": ({}, SPOT, ("Spot", "type")),
        "it had Spot anyway": (SPOT, SPOT, ("type",)),
        "the sizer found no Spot": ({}, {}, ("type",)),
    },
)
def test_spot_is_named_as_a_concession_only_if_it_changed(derive, before, after, summaries):
    made = (replace(WITH_SPOT, summary="Spot"), replace(CHEAPEST, summary="type"))
    cheapest = replace(draft(900, eks(after)), overrides=Overrides(takes_cheapest_type=True))
    selected = Entry(cheapest, made)
    found = derive(lambda *_: draft(1100, eks({BUDGET: 1000}, before)), selected)
    assert (found.concessions, found.adjustments) == (summaries, made)


@named_cases(
    "held, free, total",
    {
        "the held nodes fit": (1000, 900, 1000),
        "only other nodes fit": (1001, 900, 900),
        "neither fits": (1200, 1100, 1200),
    },
)
def test_held_nodes_give_way_only_to_meet_the_budget(derive, held, free, total):
    def build(_, given):
        return draft(held if given.held else free, eks({BUDGET: 1000}))

    found = derive(build, given=HELD["given"])
    assert (found.evaluation.bill.total, found.exceeds_budget) == (total, total > 1000)


@named_cases(
    "fields, asked, share",
    {
        "a given share": ({SPOT_SHARE}, None, 1),
        "a derived share": (set(), None, 0),
        "the caller's share prevails": ({SPOT_SHARE}, 0.25, 0.25),
    },
)
def test_spot_share_to_plan_for(derive, fields, asked, share):
    given = replace(give(), design=eks(SPOT), fields=frozenset(fields))
    seen = []
    derive(lambda o, _: seen.append(o.spot_share) or draft(), given=given, spot_share=asked)
    assert seen == [share]


@named_cases("can_run, total", {"it runs": (True, 900), "it cannot run": (False, None)})
def test_one_design_of_the_list(monkeypatch, can_run, total):
    def build(overrides):
        return (draft(900) if can_run else None) if overrides.takes_cheapest_type else draft()

    monkeypatch.setattr(derive_module, "Deriver", lambda *_, **__: StatedDeriver(build))
    found = derive_module.derive_with_concessions(give(), (CHEAPEST,), get_derivation_context())
    assert (found and found.bill.total) == total


TIER = {"control_plane.tier": "xl"}


@named_cases(
    "stored, answers, held, before, after, expected",
    {
        "nothing needs EKS": (eks, {}, (), eks, kops, False),
        "an answer that only EKS has": (eks, TIER, (), eks, kops, True),
        "the design stays on EKS": (eks, TIER, (HELD_TYPES,), eks, eks, False),
        "it has left EKS before": (eks, TIER, (HELD_TYPES,), kops, kops, False),
        "the stored nodes are those of EKS": (eks, {}, (HELD_TYPES,), eks, kops, True),
        "the stored nodes are self-managed": (kops, {}, (HELD_TYPES,), eks, kops, False),
    },
)
def test_whether_a_budget_must_stay_on_eks(stored, answers, held, before, after, expected):
    given = replace(give(answers), design=stored(), held=frozenset(held))
    drafts = (draft(design=before()), draft(design=after()))
    assert StatedDeriver(None, given).gives_up_needed_eks(*drafts) is expected
