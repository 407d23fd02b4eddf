"""What a budget may give up, which design of the list it takes, and what it offers otherwise."""

from dataclasses import replace

from advisor.model.derived_fields import SPOT_SHARE
from advisor.model.zone_goals import CAPACITY_FIELD
from advisor.recommend import budget, budget_offers
from advisor.recommend.budget_offers import Wish, iter_offers, list_offers_for_design
from advisor.recommend.concessions import (
    MOST_SPOT,
    SOME_SPOT,
    Adjustment,
    has_heavy_egress,
    iter_node_concessions,
    list_architecture_concessions,
    prefers_spot,
)
from advisor.recommend.derive import Derivation
from advisor.recommend.draft import Draft, Overrides
from tests.support.tables import named_cases
from tests.unit.recommend.records import (
    BUDGET,
    DEVELOPMENT,
    ENGINE,
    ERROR,
    EXISTS,
    KARPENTER,
    NAT,
    NO_ZONE_GOAL,
    STAGING,
    TOOL,
    TWO_ZONES,
    derived,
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

NO_SPOT = {"goals.allow_spot": False}
GRAVITON = {"goals.allow_graviton": True}


@named_cases(
    "changes, expected",
    {
        "production": ({}, False),
        "production, one hour less than a week": ({"workload.hours_per_week": 167}, True),
        "staging": (STAGING, True),
        "development": (DEVELOPMENT, True),
        "Spot is ruled out": (DEVELOPMENT | NO_SPOT, False),
    },
)
def test_prefers_spot(changes, expected):
    assert prefers_spot(eks(changes)) is expected


@named_cases(
    "mode, outbound, expected",
    {
        "1,000 GB with the image pulls": ("single", 900, True),
        "999 GB": ("single", 899, False),
        "a gateway in each AZ": ("per-zone", 900, False),
    },
)
def test_heavy_egress(mode, outbound, expected):
    assert has_heavy_egress(eks({NAT: mode, "workload.outbound_gb_month": outbound})) is expected


TWO, ONE_GATEWAY, PUBLIC = (
    "has 2 AZs instead of 3",
    "shares one NAT gateway",
    "avoids NAT charges with public nodes",
)
SELF_MANAGED = "runs a self-managed control plane"
SMALL = "runs one small self-managed control plane node"


@named_cases(
    "design, summaries",
    {
        "production": (eks(), [TWO, ONE_GATEWAY, SELF_MANAGED]),
        "two AZs": (eks(TWO_ZONES), [ONE_GATEWAY, SELF_MANAGED]),
        "a given tool": (mark(eks(), TOOL), [TWO, ONE_GATEWAY]),
        "kops": (kops(), [TWO]),
        "100 pods in development": (eks(DEVELOPMENT), [TWO, ONE_GATEWAY, PUBLIC, SMALL]),
        "101 pods in development": (
            eks(DEVELOPMENT, {"workload.pods": 101}),
            [TWO, ONE_GATEWAY, PUBLIC, SELF_MANAGED],
        ),
        "a private API in development": (
            kops(DEVELOPMENT, {"goals.network_access": "private-api"}),
            [TWO, SMALL],
        ),
    },
)
def test_architecture_concessions(design, summaries):
    assert [each.summary for each in list_architecture_concessions(design)] == summaries


def abbreviate(adjustment):
    if adjustment.takes_cheapest_type:
        return "cheapest"
    shares = {0: "on-demand", SOME_SPOT: "some", MOST_SPOT: "most"}
    engine = adjustment.answers.get("autoscaler", "").replace("cluster-autoscaler", "groups")
    return engine or shares[adjustment.spot_share]


@named_cases(
    "design, expected",
    {
        "Karpenter without Spot": (
            eks(KARPENTER, NO_SPOT),
            ["", "cheapest", "groups", "groups cheapest", "auto-mode"],
        ),
        "node groups without Spot": (
            eks(NO_SPOT),
            ["", "cheapest", "karpenter", "karpenter cheapest", "auto-mode"],
        ),
        "kops has no other platform": (
            kops(),
            ["", "cheapest", "some", "cheapest some", "most", "cheapest most"],
        ),
        "Spot comes last in production": (
            kops(KARPENTER),
            ["", "cheapest", "groups", "groups cheapest", "groups some", "groups cheapest some",
             "groups most", "groups cheapest most", "most"],
        ),
        "Spot comes first in development": (
            kops(DEVELOPMENT),
            ["", "most", "cheapest most", "on-demand", "cheapest on-demand"],
        ),
    },
)  # fmt: skip
def test_node_concessions_in_order(design, expected):
    ways = (" ".join(map(abbreviate, way)) for way in iter_node_concessions(design))
    assert list(dict.fromkeys(ways)) == expected


@named_cases(
    "engine, summary",
    {
        "Karpenter": ("karpenter", "replaces Karpenter with node groups"),
        "no autoscaler": ("none", "switches to node groups"),
    },
)
def test_a_switch_of_platform_names_the_former_one(engine, summary):
    switch = next(
        way[0] for way in iter_node_concessions(eks({ENGINE: engine})) if way and way[0].answers
    )
    assert switch.summary == summary


def draft(usd, *changes, **stated):
    design = eks({BUDGET: 1000}, *changes)
    return Draft(design, sketch(usd, design, **stated), {}, Overrides())


class ListedDeriver:
    """Answers from a table of drafts, by the summaries of all their concessions."""

    def __init__(self, drafts=(), confirmed=()):
        self.drafts, self.confirmed, self.confirmations = dict(drafts), dict(confirmed), []

    def adjust(self, base, adjustments, reason):
        if not adjustments:
            return base
        made = next((key for key, each in self.drafts.items() if each is base), "")
        return self.drafts.get(made + "".join(each.summary for each in adjustments))

    def gives_up_needed_eks(self, before, after):
        return False

    def confirm(self, unconfirmed):
        self.confirmations.append(unconfirmed.total)
        return draft(self.confirmed.get(unconfirmed.total, unconfirmed.total))


@named_cases(
    "totals, confirmed, position, total",
    {
        "the ideal design costs the budget": ([1000, 900], {}, 0, 1000),
        "the first that fits, although another is cheaper": ([1001, 990, 900], {}, 1, 990),
        "confirming adds nodes beyond the budget": ([990, 950], {990: 1100}, 1, 950),
        "nothing fits": ([1300, 1100, 1200], {}, 1, 1100),
        "confirming makes the cheapest dearer": ([1300, 1100, 1200], {1100: 1250}, 2, 1200),
        "confirming makes both dearer": ([1300, 1100, 1200], {1100: 1250, 1200: 1260}, 1, 1250),
        "confirming leads to a tie": ([1300, 1100, 1200], {1100: 1250, 1200: 1250}, 1, 1250),
        "the better of two that cost the same": ([1100, 1100], {}, 0, 1100),
    },
)
def test_selection(monkeypatch, totals, confirmed, position, total):
    entries = [budget.Entry(draft(usd), (index,)) for index, usd in enumerate(totals)]
    monkeypatch.setattr(budget, "iter_entries", lambda *_: entries)
    entry = budget.select_for_budget(ListedDeriver(confirmed=confirmed), entries[0].draft)
    assert (entry.concessions, entry.draft.total) == ((position,), total)


def test_a_design_that_cannot_be_the_cheapest_is_not_confirmed(monkeypatch):
    entries = [budget.Entry(draft(usd), ()) for usd in (1300, 1100, 1100)]
    monkeypatch.setattr(budget, "iter_entries", lambda *_: entries)
    deriver = ListedDeriver()
    budget.select_for_budget(deriver, entries[0].draft)
    assert deriver.confirmations == [1100]


SINGLE = {NAT: "single"}


@named_cases(
    "drafts, listed",
    {
        "no concession can run the workload": ({}, [""]),
        "each concession follows every combination of the earlier ones": (
            {"z": (1900, TWO_ZONES), "g": (1900, SINGLE), "zg": (1800, TWO_ZONES | SINGLE)},
            ["", "z", "g", "gz"],
        ),
        "the nodes come before the architecture": (
            {"n": (1900, {}), "z": (1900, TWO_ZONES), "zn": (1800, TWO_ZONES)},
            ["", "n", "z", "nz"],
        ),
        "a concession without effect": ({"z": (2000, {})}, [""]),
        "just under 5% and $300 dearer": ({"z": (2399, TWO_ZONES)}, ["", "z"]),
        "5% and $300 dearer": ({"z": (2400, TWO_ZONES)}, [""]),
        "an architecture that misses a goal": (
            {"z": (1900, TWO_ZONES, "down"), "zn": (1800, TWO_ZONES)},
            [""],
        ),
        "nodes that miss a goal": ({"n": (1900, {}, "down")}, [""]),
    },
)
def test_list_of_designs(monkeypatch, drafts, listed):
    zones, gateway, nodes = (Adjustment(summary=letter) for letter in "zgn")
    monkeypatch.setattr(budget, "list_architecture_concessions", lambda _: [zones, gateway])
    monkeypatch.setattr(budget, "iter_node_concessions", lambda _: [(), (nodes,)])
    deriver = ListedDeriver(
        (key, draft(usd, changes, zone=outcome[0] if outcome else "unaffected"))
        for key, (usd, changes, *outcome) in drafts.items()
    )
    entries = budget.iter_entries(deriver, draft(2000))
    names = [[each.summary for each in entry.concessions] for entry in entries]
    assert [set(name) for name in names] == [set(name) for name in listed]


def test_the_reason_for_a_concession_names_the_budget():
    assert "budget of $1,000." in budget.explain_concession(draft(2000))


def result(usd, *changes, **stated):
    evaluation = draft(usd, *changes, **stated).evaluation
    return Derivation(evaluation.design, evaluation, {}, (), evaluation, (), usd > 1000)


def list_offers(monkeypatch, closest, derive, given=None):
    monkeypatch.setattr(budget_offers, "derive_design", lambda given, _: derive(given))
    return list(iter_offers(given or give(), closest, get_derivation_context()))


# Listed pods cannot be scaled down, and these goals leave nothing to give up.
MODEST = pods() | NO_ZONE_GOAL | GRAVITON
ZONE_GOAL = {"goals.survive_zone_loss": True}


@named_cases(
    "changes, given, usd, titles",
    {
        "nothing to give up": ({}, {}, 1100, []),
        "spare nodes for the peak": (ZONE_GOAL, {}, 1100, ["Less spare capacity"]),
        "spare nodes for the normal load": (
            ZONE_GOAL | {CAPACITY_FIELD: "normal"},
            {},
            1100,
            ["No spare capacity"],
        ),
        "no spare nodes": (
            ZONE_GOAL | {CAPACITY_FIELD: "wait"},
            {},
            1100,
            ["Without AZ failure tolerance"],
        ),
        "Spot is ruled out": (NO_SPOT, {}, 1100, ["Spot Instances"]),
        "the Spot share is given": ({}, {SPOT_SHARE: 0}, 1100, ["Spot Instances"]),
        "x86": ({"goals.allow_graviton": False}, {}, 1100, ["Graviton nodes"]),
        "a raised target": (
            {"goals.availability_percent": 99.95},
            {},
            1100,
            ["Without the availability target"],
        ),
        "a further scenario": (
            {"goals.required_scenarios": ["sts"]},
            {},
            1100,
            ["Without the required scenarios"],
        ),
        "capacity comes before a tool": (
            NO_SPOT,
            {TOOL: "eksctl"},
            1100,
            ["Spot Instances", "Without the tool choice"],
        ),
        "cheaper capacity is no offer within the budget": (
            NO_SPOT | {"workload.shapes": []},
            {TOOL: "eksctl"},
            900,
            ["Without the tool choice"],
        ),
    },
)
def test_offers(monkeypatch, changes, given, usd, titles):
    closest = result(usd, MODEST, changes)
    offers = list_offers(monkeypatch, closest, lambda _: result(900), give(given))
    assert [offer.title for offer in offers] == titles


@named_cases(
    "totals, titles",
    {
        "only no spare capacity fits": ((1001, 900, 900), ["No spare capacity"]),
        "the goal costs a dollar more": (
            (900, 800, 899),
            ["Less spare capacity", "Without AZ failure tolerance"],
        ),
        "the goal costs nothing more": ((900, 800, 900), ["Less spare capacity"]),
        "only giving up the goal fits": ((1100, 1050, 1000), ["Without AZ failure tolerance"]),
    },
)
def test_the_az_goal_is_offered_only_if_it_saves_more(monkeypatch, totals, titles):
    by_level = dict(zip(("normal", "wait", None), totals, strict=True))
    offers = list_offers(
        monkeypatch,
        result(1200, MODEST, ZONE_GOAL),
        lambda given: result(by_level[given.values.get(CAPACITY_FIELD)]),
        give({CAPACITY_FIELD: "peak"}),
    )
    assert [offer.title for offer in offers] == titles


def test_the_offer_of_spot_releases_the_given_share(monkeypatch):
    seen = []
    given = replace(give(), fields=frozenset({SPOT_SHARE}))
    list_offers(monkeypatch, result(1100, MODEST), lambda g: seen.append(g) or result(900), given)
    assert [each.fields for each in seen] == [{"goals.allow_spot"}]


@named_cases(
    "derive",
    {
        "it is still too dear": lambda _: result(1001),
        "it has an error": lambda _: result(900, fired=[ERROR]),
        "a price is missing": lambda _: result(900, lines=[line(None)]),
        "it cannot be derived": reject_workload,
    },
)
def test_no_offer(monkeypatch, derive):
    assert list_offers(monkeypatch, result(1100, MODEST, NO_SPOT), derive) == []


def list_sizes(monkeypatch, on_closest, on_any=None, given=None):
    """Return the offers for 100 pods, from the cost of a number of pods."""

    def derive(given):
        count = given.values["workload.pods"]
        found = result((on_any or on_closest)(count))
        return replace(found, design=eks(given.values), adjustments=("other",) if on_any else ())

    def derive_one(given, concessions, _):
        cost = on_any if concessions else on_closest
        return sketch(cost(given.values["workload.pods"]))

    monkeypatch.setattr(budget_offers, "derive_with_concessions", derive_one)
    return list_offers(monkeypatch, result(1100, NO_ZONE_GOAL, GRAVITON), derive, given)


@named_cases(
    "on_closest, on_any, titles",
    {
        "40 pods cost the budget": (lambda n: 25 * n, None, ["40 pods instead of 100"]),
        "one pod fits": (lambda n: 600 * n, None, ["1 pod instead of 100"]),
        "all but one fit": (lambda n: 901 + n, None, ["99 pods instead of 100"]),
        "no pod fits": (lambda n: 1001, None, []),
        "another design takes more pods": (
            lambda n: 25 * n,
            lambda n: 20 * n,
            ["50 pods instead of 100"],
        ),
        "another design takes one more pod": (
            lambda n: 25 * n,
            lambda n: 959 + n,
            ["41 pods instead of 100"],
        ),
        "the present size is no offer": (lambda n: 10 * n, None, ["99 pods instead of 100"]),
    },
)
def test_the_size_that_fits(monkeypatch, on_closest, on_any, titles):
    assert [offer.title for offer in list_sizes(monkeypatch, on_closest, on_any)] == titles


def test_given_requests_shrink_with_the_pods(monkeypatch):
    given = give({"workload.cpu_requests_vcpus": 50, "workload.memory_requests_gib": 200})
    (offer,) = list_sizes(monkeypatch, lambda n: 25 * n, given=given)
    workload = offer.derivation.design.workload
    assert (workload.cpu_requests_vcpus, workload.memory_requests_gib) == (20, 80)
    assert offer.wish is Wish.SIZE


@named_cases(
    "then, usd, wishes",
    {
        "deriving it again would fit": (None, 900, [Wish.BUDGET]),
        "it would not": (None, 1100, [Wish.ON_DEMAND]),
        "the cluster exists": (EXISTS, 900, []),
        "it cannot be derived": (None, None, []),
    },
)
def test_offers_for_an_edited_design(monkeypatch, then, usd, wishes):
    def derive(given, _):
        if usd is None:
            reject_workload()
        return result(900 if given.values.get("goals.allow_spot") else usd, MODEST, NO_SPOT)

    monkeypatch.setattr(budget_offers, "derive_design", derive)
    offers = list_offers_for_design(derived(then=then), get_derivation_context())
    assert [offer.wish for offer in offers] == wishes
