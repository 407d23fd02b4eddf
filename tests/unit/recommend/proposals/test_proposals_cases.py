"""Which designs are shown beside the recommended one, and what is said about them."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from advisor.errors import AdvisorError
from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE
from advisor.recommend.concessions import MOST_SPOT, SOME_SPOT
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.needs import DesignRequirements
from advisor.recommend.proposals import proposing
from advisor.recommend.proposals.alternatives import Alternatives
from advisor.recommend.proposals.budget_offers import Offer, Wish
from advisor.recommend.proposals.proposing import Compromise, Proposals, propose
from advisor.recommend.proposals.shortlist import select_shortlist
from advisor.recommend.proposals.titles import Proposal, assign_titles
from advisor.recommend.ranking.platform_names import label_platform, name_proposal_platform
from advisor.recommend.stages import Choice
from tests.support.tables import KUBEADM_STACK, named_cases, workers
from tests.unit.recommend.records import (
    AUTO_MODE,
    BUDGET,
    DEVELOPMENT,
    ENGINE,
    ERROR,
    KARPENTER,
    MANAGED,
    SPOT,
    TOOL,
    WARNING,
    candidate,
    eks,
    get_derivation_context,
    give,
    kops,
    line,
    mark,
    pods,
    reject_workload,
    sketch,
)

GROUPS, SPOT_GROUPS = eks(), eks(SPOT)
HALF_SPOT = eks(workers(spot_percent=50))
NODE_POOL, AUTO = eks(KARPENTER), eks(AUTO_MODE)
NO_SPOT = {"goals.allow_spot": False}


@named_cases(
    "design, name, label",
    {
        "node groups": (GROUPS, "EKS", "EKS with node groups"),
        "no autoscaler": (eks({ENGINE: "none"}), "EKS", "EKS"),
        "Karpenter": (NODE_POOL, "EKS with Karpenter", "EKS with Karpenter"),
        "Auto Mode": (AUTO, "EKS Auto Mode", "EKS Auto Mode"),
        "kops": (kops(), "kops", "kops with node groups"),
        "a stack": (kops(KUBEADM_STACK), "cloudformation", "Self-managed on CloudFormation"),
    },
)
def test_platform_names(design, name, label):
    assert (name_proposal_platform(design), label_platform(design)) == (name, label)


ON_SPOT = {"design": SPOT_GROUPS, "usd": 600}
MANY_PODS = pods() | {"workload.pods": 5001}


def spread(*changes):
    return [
        {"design": eks(*changes)},
        {"design": eks(*changes, SPOT), "usd": 600},
        {"design": eks(*changes, SPOT), "usd": 800},
    ]


@named_cases(
    "designs, title, holder",
    {
        "cheapest by a cent": ([{}, {"usd": 999.99}], "cheapest", 1),
        "the winner takes a tie": ([{"fired": [WARNING]}, {}], "cheapest", 0),
        "the better takes a tie of others": (
            [{}, {"usd": 9, "fired": [WARNING]}, {"usd": 9}],
            "cheapest",
            2,
        ),
        "safest by a scenario": ([{"sts": "degraded"}, {}], "safest", 1),
        "safest by an outage": ([{"sts": "down"}, {"sts": "degraded"}], "safest", 1),
        "Spot is never safest": ([{"sts": "down"}, ON_SPOT], "safest", 0),
        "nor is a self-managed control plane": ([{"sts": "down"}, {"design": kops()}], "safest", 0),
        "nor a design that is worse anywhere": (
            [{"sts": "down", "dns": "down"}, {"node": "degraded"}],
            "safest",
            0,
        ),
        "unless no other is On-Demand": ([ON_SPOT, {"node": "degraded"}], "safest", 1),
        "only Spot": ([ON_SPOT], "safest", None),
        "least work": ([{}, {"design": AUTO}], "least work", 1),
        "the best at nothing": ([{"sts": "down"}, {"design": AUTO, "usd": 900}], "recommended", 0),
        "the best at something": ([{}], "recommended", None),
        "nearest the middle": (
            [{}, ON_SPOT, ON_SPOT | {"usd": 650}, ON_SPOT | {"usd": 810}, ON_SPOT | {"usd": 990}],
            "balanced",
            3,
        ),
        "nothing in between": ([{}, ON_SPOT, ON_SPOT | {"usd": 1000}], "balanced", None),
        "no Spot in between": ([{}, ON_SPOT, {"usd": 800}], "balanced", None),
        "Spot on another platform": (
            [{}, ON_SPOT, {"design": eks(KARPENTER, SPOT), "usd": 800}],
            "balanced",
            None,
        ),
        "Spot on another control plane": (
            [{}, ON_SPOT, {"design": kops(SPOT), "usd": 800}],
            "balanced",
            None,
        ),
        "node repair beats the recommended design": (
            [{"design": eks(KARPENTER)}, {"design": AUTO, "usd": 1100}],
            "safest",
            1,
        ),
        "Karpenter with node repair": (
            [
                {"design": eks(KARPENTER, {"autoscaling.karpenter.node_repair": True})},
                {"design": AUTO},
            ],
            "safest",
            0,
        ),
        "5,000 listed pods": (spread(pods(), {"workload.pods": 5000}), "balanced", 2),
        "5,001 listed pods": (spread(MANY_PODS), "balanced", None),
        "5,001 pods as totals": (spread({"workload.pods": 5001}), "balanced", 2),
        "listed pods on a NodePool": (
            [{"design": eks(pods(), AUTO_MODE)}, {"design": eks(pods()), "usd": 1100}],
            "fixed nodes",
            1,
        ),
        "totals on a NodePool": ([{"design": AUTO}, {"usd": 1100}], "fixed nodes", None),
        "listed pods on node groups": ([{"design": eks(pods())}], "fixed nodes", None),
        "no design has fixed nodes": ([{"design": eks(pods(), AUTO_MODE)}], "fixed nodes", None),
    },
)
def test_titles(designs, title, holder):
    winner, *others = (candidate(index, **each) for index, each in enumerate(designs))
    titles = assign_titles([*others, winner], winner, None)
    assert next((c.name for c in titles if title in titles[c]), None) == holder
    assert [each.total for each in titles] == sorted(each.total for each in titles)


def result(usd=1000, design=None, *, ideal=None, concessions=(), **stated):
    evaluation = sketch(usd, design, **stated)
    choices = {name: Choice(None, f"Why {name}.") for name in ("autoscaler", "control-plane")}
    return Derivation(evaluation.design, evaluation, choices, concessions, ideal or evaluation)


def build_variant(given, spot_share, goals):
    """Return the design with the given platform and share of Spot."""
    platform = {"karpenter": KARPENTER, "auto-mode": AUTO_MODE}.get(given.values.get(ENGINE), {})
    percent = {SOME_SPOT: 50, MOST_SPOT: 100}.get(spot_share, 0)
    build = kops if given.values.get(MANAGED) is False else eks
    return build(platform, workers(spot_percent=percent), {"goals.allow_spot": goals.allow_spot})


@pytest.fixture
def open_alternatives(monkeypatch):
    """Return alternatives to a stated design. Each further percent of Spot saves ``saving``."""

    def start(recommended, given=None, saving=4, derive_other=None):
        asked = []

        def derive(given, context):
            asked.append(given)
            design = build_variant(given, given.design.origin.spot_share, recommended.design.goals)
            if derive_other:
                return derive_other(design)
            return result(1000 - saving * design.nodes.pools[0].spot_percent, design)

        monkeypatch.setattr(edit_module, "derive_design", derive)
        given = given or give()
        design = mark(recommended.design, *given.fields, held=given.held)
        recommended = replace(recommended, design=design)
        found = Alternatives(given, get_derivation_context(), recommended=recommended)
        found.asked = asked
        return found

    return start


@named_cases(
    "design, answers, engines",
    {
        "node groups": (GROUPS, {}, ["karpenter", "auto-mode"]),
        "Karpenter": (NODE_POOL, {}, ["cluster-autoscaler", "auto-mode"]),
        "kops": (kops(), {}, ["karpenter"]),
        "a given platform": (GROUPS, {ENGINE: "cluster-autoscaler"}, []),
    },
)
def test_other_node_platforms(open_alternatives, design, answers, engines):
    found = open_alternatives(result(1000, design), give(answers))
    assert list(found.node_platforms) == engines
    assert all(each.values[MANAGED] is design.control_plane.managed for each in found.asked)


def test_a_platform_that_cannot_run_the_workload_is_remembered(open_alternatives):
    found = open_alternatives(result(), derive_other=reject_workload)
    assert (found.node_platforms, found.spot_variants, found.self_managed) == ({}, [], None)
    assert list(found.unschedulable) == ["karpenter", "auto-mode"]


@named_cases(
    "design, ideal, answers, has_self_managed, has_managed",
    {
        "EKS": (GROUPS, GROUPS, {}, True, False),
        "a given tool": (GROUPS, GROUPS, {TOOL: "eksctl"}, False, False),
        "a given platform": (GROUPS, GROUPS, {ENGINE: "karpenter"}, False, False),
        "kops for a need": (kops(), kops(), {}, False, False),
        "kops for the budget": (kops(), GROUPS, {}, False, True),
    },
)
def test_other_control_plane(
    open_alternatives, design, ideal, answers, has_self_managed, has_managed
):
    found = open_alternatives(result(1000, design, ideal=sketch(1200, ideal)), give(answers))
    assert (bool(found.self_managed), bool(found.managed)) == (has_self_managed, has_managed)


@named_cases(
    "design, usd, saving, variants",
    {
        "On-Demand": (
            GROUPS,
            1000,
            4,
            [("EKS", 50), ("EKS", 100), ("EKS with Karpenter", 100), ("EKS Auto Mode", 100)],
        ),
        "Spot saves nothing": (GROUPS, 1000, 0, []),
        "Spot is ruled out": (eks(NO_SPOT), 1000, 4, []),
        "Spot": (SPOT_GROUPS, 600, 0, [("EKS", 0)]),
    },
)
def test_spot_variants(open_alternatives, design, usd, saving, variants):
    found = [
        each.design for each in open_alternatives(result(usd, design), None, saving).spot_variants
    ]
    assert [(name_proposal_platform(d), d.nodes.pools[0].spot_percent) for d in found] == variants


def test_two_shares_with_the_same_nodes_are_shown_once(open_alternatives):
    found = open_alternatives(result(), derive_other=lambda _: result(800, HALF_SPOT))
    assert len(found.spot_shares) == 1


@named_cases(
    "design, added, keeps_types",
    {
        "the same platform": (GROUPS, set(), True),
        "another platform": (NODE_POOL, {ENGINE, MANAGED}, False),
        "another control plane": (kops(), {MANAGED}, False),
    },
)
def test_what_an_alternative_with_spot_records(open_alternatives, design, added, keeps_types):
    found = open_alternatives(result(), replace(give(), held=frozenset({HELD_TYPES})))
    found.derive_with_spot(design)
    (given,) = found.asked
    assert given.fields == {"workload.pods", SPOT_SHARE} | added
    assert given.holds_types is keeps_types


NEEDS = DesignRequirements(100, 20, 40, "eu-central-1")


@pytest.fixture
def run(monkeypatch):
    """Propose from stated derivations."""

    def start(best, *platforms, needs=NEEDS, offers=(), options=None, **others):
        def build(given, context, *, stop_if_cancelled):
            stated = {
                "node_platforms": {each.design.autoscaling.engine: each for each in platforms},
                "spot_variants": [],
                "self_managed": None,
                "managed": None,
                "lean": None,
                "unschedulable": {},
                "derive_with_spot": lambda design: None,
                "derive": lambda answers: None,
            }
            return SimpleNamespace(given=given, recommended=best, **stated | others)

        covered = SimpleNamespace(require_derivation=lambda: result(950))
        monkeypatch.setattr(proposing, "edit", lambda *_, release: covered)
        monkeypatch.setattr(proposing, "Alternatives", build)
        monkeypatch.setattr(proposing, "iter_offers_for_same_pods", lambda *_: offers)
        monkeypatch.setattr(proposing, "find_size_offer", lambda *_: None)
        monkeypatch.setattr(proposing, "confirm_scheduling", lambda *_, is_full: is_full)
        return propose(needs, get_derivation_context(), **options or {})

    return start


def find_title(found, title):
    return next(
        (each.evaluation.bill.total for each in found.fitting if title in each.titles), None
    )


@named_cases(
    "others, total",
    {
        "no other design": ([], None),
        "Karpenter before Auto Mode": ([(1100, AUTO), (1200, NODE_POOL)], 1200),
        "Karpenter before Spot on the same platform": (
            [(600, SPOT_GROUPS), (700, eks(KARPENTER, SPOT))],
            700,
        ),
        "the same use of Spot": ([(700, eks(KARPENTER, SPOT)), (1200, NODE_POOL)], 1200),
        "the same control plane": ([(1200, kops(KARPENTER)), (1100, AUTO)], 1100),
    },
)
def test_runner_up(run, others, total):
    found = run(result(), spot_variants=[result(*each) for each in others])
    assert find_title(found, "runner-up") == total


@named_cases(
    "changes, cheapest",
    {
        "39 vCPUs in production": ({"workload.cpu_requests_vcpus": 39}, 1000),
        "40 vCPUs in production": ({"workload.cpu_requests_vcpus": 40}, 700),
        "development": (DEVELOPMENT, 700),
    },
)
def test_when_a_self_managed_design_is_compared(run, changes, cheapest):
    own, with_spot = result(900, kops(changes)), result(700, kops(changes, SPOT))
    found = run(
        result(1000, eks(changes)),
        self_managed=own,
        derive_with_spot=lambda _: with_spot,
    )
    assert (find_title(found, "cheapest"), find_title(found, "runner-up")) == (
        cheapest,
        900 if cheapest < 1000 else None,
    )


SKIPPED = "Skipped EKS with Karpenter: "


@named_cases(
    "stated, notes",
    {
        "a warning": ({"fired": [WARNING]}, ()),
        "an error": ({"fired": [WARNING, ERROR]}, (f"{SKIPPED}NET-901 Title of NET-901.",)),
        "a missed goal": (
            {"zone": "down"},
            (f'{SKIPPED}"AZ down" is missed, because it is down.',),
        ),
        "a missing price": ({"lines": [line(None)]}, (f"{SKIPPED}VPN has no price.",)),
    },
)
def test_skipped_platform(run, stated, notes):
    found = run(result(), result(900, NODE_POOL, **stated))
    assert found.notes == notes
    assert (
        len(found.fitting)
        == len(found.best_by_platform)
        == len(found.by_platform)
        == 2 - len(notes)
    )


@named_cases("design, name", {"EKS": (GROUPS, "EKS with Karpenter"), "kops": (kops(), "Karpenter")})
def test_a_platform_that_cannot_run_the_workload_is_named(run, design, name):
    found = run(result(1000, design), unschedulable={"karpenter": SimpleNamespace(reason="app")})
    assert found.notes == (f"Skipped {name}, which cannot run app.",)


def test_notes_name_a_region_with_two_azs_and_a_secondary_cidr(run):
    design = eks({"network.pod_vpc_cidr": "100.64.0.0/16", "network.custom_networking": True})
    zones, cidr = run(result(1000, design), needs=replace(NEEDS, region="us-west-1")).notes
    assert ("us-west-1" in zones, "100.64.0.0/16" in cidr) == (True, True)


@named_cases(
    "best, reason",
    {
        "the platform": ({}, "Why autoscaler."),
        "a need for the control plane": (
            {"design": kops({"goals.needs_control_plane_access": True})},
            "Why control-plane. Why autoscaler.",
        ),
        "the budget chose the platform": (
            {"ideal": NODE_POOL, "concessions": ("a", "b", "c")},
            "To fit the budget, this design a, b and c.",
        ),
    },
)
def test_reason_for_the_recommended_design(run, best, reason):
    ideal = sketch(1200, best["ideal"]) if "ideal" in best else None
    found = run(
        result(1000, best.get("design"), ideal=ideal, concessions=best.get("concessions", ())),
        result(900, AUTO),
    )
    assert [each.reason for each in found.fitting] == ["", reason]
    assert found.recommended is found.fitting[1]


COMMITTED = (
    "With a one-year Compute Savings Plan, the design without concessions costs $950/month, "
    "and also fits."
)
WITHOUT = "Without a budget, the recommendation is EKS with node groups for $1,200/month."
PART_TIME = {"workload.hours_per_week": 167}
WORTH = "the lower price of Spot is worth the interruptions."


@named_cases(
    "design, concessions, variant, sentence",
    {
        "nothing to say": (GROUPS, (), None, ""),
        "one concession": (GROUPS, ("a",), None, f"{WITHOUT} {COMMITTED}"),
        "Spot in production": (SPOT_GROUPS, (), None, ""),
        "Spot in development": (eks(SPOT, DEVELOPMENT), (), None, f"Outside production, {WORTH}"),
        "Spot would cost less": (
            GROUPS,
            (),
            SPOT_GROUPS,
            "On-Demand nodes avoid Spot interruptions.",
        ),
    },
)
def test_trade_off(run, design, concessions, variant, sentence):
    best = result(1000, design, ideal=sketch(1200), concessions=concessions)
    assert run(best, spot_variants=[result(600, variant)] if variant else []).trade_off == sentence


@named_cases(
    "changes, on_arm, options, saving",
    {
        "1% less": ({}, {"usd": 990}, {}, 10),
        "under 1% less": ({}, {"usd": 991}, {}, None),
        "it is not asked for": ({}, {"usd": 900}, {"compare_graviton": False}, None),
        "Graviton is allowed": ({"goals.allow_graviton": True}, {"usd": 900}, {}, None),
        "a price is missing": ({}, {"usd": 900, "lines": [line(None)]}, {}, None),
        "it cannot run the workload": ({}, None, {}, None),
        "nothing fits": ({BUDGET: 1}, {"usd": 900}, {}, None),
    },
)
def test_graviton_saving(run, changes, on_arm, options, saving):
    found = run(
        result(1000, eks(changes)), derive=lambda _: on_arm and result(**on_arm), options=options
    )
    assert found.graviton_saving_usd == saving


def test_only_the_recommended_design_passes_all_arrival_orders(run):
    found = run(result(), result(1200, NODE_POOL))
    assert [each.scheduling for each in found.confirmed.fitting] == [True, False]


def test_the_largest_pod_and_the_addresses_are_those_of_the_tightest_proposal(run):
    large = eks(
        KARPENTER, workers(instance_types=["m6i.4xlarge"]), {"network.vpc_cidr": "10.0.0.0/20"}
    )
    small, both = run(result()), run(result(), result(1200, large))
    assert both.max_pod == small.max_pod
    assert 0 < small.max_pod.vcpus < 2
    assert both.addresses < small.addresses


def test_each_platform_is_listed_at_its_lowest_sound_total(run):
    found = run(
        result(),
        result(1200, NODE_POOL),
        self_managed=result(1100, kops()),
        spot_variants=[result(500, SPOT_GROUPS, zone="down"), result(800, HALF_SPOT)],
        derive_with_spot=lambda d: result(700, eks(KARPENTER, SPOT)) if d == NODE_POOL else None,
    )
    assert [each.evaluation.bill.total for each in found.by_platform] == [700, 800, 1100]
    assert [bool(each.titles) for each in found.best_by_platform] == [True, True, False]


@named_cases(
    "needs, lines, message",
    {
        "a missing price": (NEEDS, [line(None)], "VPN has no price"),
        "a Region without prices": (replace(NEEDS, region="xx-east-1"), [], "no EC2 prices"),
    },
)
def test_proposing_needs_prices(run, needs, lines, message):
    with pytest.raises(AdvisorError, match=message):
        run(result(lines=lines), needs=needs)


LIMITED = eks({BUDGET: 900})
WITH_TOOL = replace(NEEDS, answers={TOOL: "eksctl"})


@named_cases(
    "stated, needs, wishes",
    {
        "the budget": ({"design": LIMITED}, NEEDS, [Wish.BUDGET, Wish.ZONE, Wish.TOOL]),
        "a goal": ({"zone": "down"}, NEEDS, [Wish.ZONE]),
        "a goal with a given tool": ({"zone": "down"}, WITH_TOOL, [Wish.ZONE, Wish.TOOL]),
        "a goal and the budget": (
            {"design": LIMITED, "zone": "down"},
            NEEDS,
            [f"{Wish.ZONE} and {Wish.BUDGET}", Wish.ZONE, Wish.TOOL],
        ),
        "an error": ({"fired": [WARNING, ERROR]}, NEEDS, ["a design without errors"]),
    },
)
def test_compromises(run, stated, needs, wishes):
    offers = [Offer(wish, "", "", result(800)) for wish in (Wish.ZONE, Wish.TOOL)]
    found = run(result(**stated), result(900, NODE_POOL, zone="down"), needs=needs, offers=offers)
    assert ([each.wish for each in found.compromises], found.notes) == (wishes, ())
    assert (found.closest is not None) is (wishes[0] == Wish.BUDGET)
    assert ("NET-901" in found.compromises[0].cause) is ("fired" in stated)


def proposal(design, usd=1000, reason=""):
    return Proposal((), name_proposal_platform(design), sketch(usd, design), reason=reason)


def collect(fitting=(), wishes=(), platforms=()):
    compromises = tuple(Compromise(each, proposal(GROUPS)) for each in wishes)
    return Proposals(
        fitting, compromises, "", (0, 0), False, list_best_by_platform=lambda: platforms
    )


@named_cases(
    "wishes, expected",
    {
        "only the budget": ([(Wish.BUDGET,)], ()),
        "the budget and a goal": ([(Wish.BUDGET,), (Wish.ZONE,)], (Wish.BUDGET, Wish.ZONE)),
        "two that are missed together": ([(Wish.BUDGET, Wish.TOOL), (Wish.ZONE,)], ()),
        "less spare capacity meets both": (
            [(Wish.BUDGET,), (Wish.SPARE_CAPACITY,), (Wish.ZONE,)],
            (),
        ),
        "x86 and the size are no constraints": ([(Wish.BUDGET,), (Wish.X86,), (Wish.SIZE,)], ()),
    },
)
def test_contradiction(wishes, expected):
    assert collect(wishes=wishes).contradiction == expected


def test_the_shortlist_has_each_platform_and_then_the_other_use_of_spot():
    first = proposal(GROUPS, 1000, "Why.")
    variants = [(kops(SPOT), 500), (SPOT_GROUPS, 600), (HALF_SPOT, 800)]
    platforms = [
        first,
        *(proposal(d, usd) for d, usd in [(NODE_POOL, 1100), (AUTO, 1200), (kops(), 900)]),
    ]
    found = collect((*(proposal(*each) for each in variants), first), platforms=platforms)
    totals = [each.proposal.evaluation.bill.total for each in select_shortlist(found)]
    assert totals == [1000, 600, 1100, 1200, 900]


@named_cases(
    "compromises, platforms",
    {
        "only the closest": (1, ["kops", "EKS Auto Mode", "EKS with Karpenter"]),
        "two offers": (3, ["kops", "EKS Auto Mode"]),
        "five offers": (6, ["kops"]),
    },
)
def test_other_platforms_fill_a_shortlist_of_compromises(compromises, platforms):
    listed = [(GROUPS, 900), (NODE_POOL, 1200), (AUTO, 1100), (kops(), 1300), (kops(SPOT), 1400)]
    found = collect(wishes=[(Wish.BUDGET,)] * compromises, platforms=[proposal(*e) for e in listed])
    assert [each.proposal.platform for each in select_shortlist(found)[compromises:]] == platforms


@named_cases("extra_usd, is_listed", {"as much": (0, True), "less": (-1, False)})
def test_no_other_platform_costs_less_than_the_closest_design(extra_usd, is_listed):
    total = collect(wishes=[(Wish.BUDGET,)]).closest.evaluation.bill.total
    found = collect(wishes=[(Wish.BUDGET,)], platforms=[proposal(kops(), total + extra_usd)])
    assert len(select_shortlist(found)) == 1 + is_listed


@named_cases(
    "conceded, runs, fired, sentence",
    {
        "spare nodes": ("no-spare-nodes", "databases", [], "In an AZ outage, it is unaffected."),
        "two AZs": ("two-azs", "services", [], "Why autoscaler."),
        "a new warning": ("two-azs", "services", [WARNING], "It then has the warning NET-903"),
    },
)
def test_the_consequence_follows_the_concession(run, conceded, runs, fired, sentence):
    design = eks({"origin.conceded": [conceded], "workload.runs": [runs]})
    found = run(result(1000, design, ideal=sketch(1200), concessions=("a",), fired=fired))
    assert found.recommended.reason.startswith(f"To fit the budget, this design a. {sentence}")


def test_the_production_defaults_are_no_requirement_that_can_conflict():
    compromises = tuple(Compromise((wish,), None) for wish in (Wish.BUDGET, Wish.LEAN))
    assert Proposals((), compromises, "small", (0.2, 0.4), exact=False).contradiction == ()
