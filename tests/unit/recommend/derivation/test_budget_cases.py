"""What a budget may give up, which design of the list it takes, and what it offers otherwise."""

from dataclasses import replace

from advisor.model.derived_fields import HELD_TYPES, SPOT_SHARE, update_origin
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend.answers.given import Holder
from advisor.recommend.concessions import (
    CONCESSIONS,
    describe_changed_concessions,
    list_concessions,
)
from advisor.recommend.derivation import budget
from advisor.recommend.derivation.draft_search import has_heavy_egress, prefers_spot
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edit_result import Edit
from advisor.recommend.proposals import budget_offers
from advisor.recommend.proposals.budget_offers import Wish, iter_offers, list_offers_for_design
from tests.support.tables import named_cases
from tests.unit.recommend.records import (
    AUTO_MODE,
    BUDGET,
    DEVELOPMENT,
    ERROR,
    EXISTS,
    KARPENTER,
    MANAGED,
    NAT,
    NO_ZONE_GOAL,
    SPOT,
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
        "production, one hour less than a week": ({"workload.hours_per_week": 167}, False),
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


FAILING_JOB = {"kind": "Job", "eviction": "fails"}
ON_DEMAND = {"key": "eks.amazonaws.com/capacityType", "values": ["ON_DEMAND"]}
DATABASES = {"workload.runs": ["databases"]}


@named_cases(
    "concession, design, is_allowed",
    {
        "Spot": ("some-spot", eks(), True),
        "Spot for databases": ("some-spot", eks(DATABASES), False),
        "Spot for jobs": ("most-spot", eks({"workload.longest_run_hours": 24}), False),
        "Spot beside one job without retries": ("some-spot", eks(pods(**FAILING_JOB)), False),
        "Spot beside a job that selects On-Demand": (
            "some-spot",
            eks(pods(**FAILING_JOB, node_selector=[ON_DEMAND])),
            True,
        ),
        "Spot that is ruled out": ("most-spot", eks(NO_SPOT), False),
        "spare nodes": ("no-spare-nodes", eks(), True),
        "spare nodes without an AZ goal": ("no-spare-nodes", eks(NO_ZONE_GOAL), False),
        "spare nodes in staging": ("no-spare-nodes", eks({"goals.environment": "staging"}), False),
        "the team's monitoring": ("prometheus", eks(), False),
        "two AZs": ("two-azs", eks(), True),
        "two AZs for databases": ("two-azs", eks({"workload.runs": ["databases"]}), False),
        "two AZs for etcd": ("two-azs", kops(), False),
        "two AZs for etcd without an AZ goal": ("two-azs", kops(NO_ZONE_GOAL), True),
        "two AZs in place of one": ("two-azs", kops(DEVELOPMENT), False),
        "one gateway": ("one-nat-gateway", eks(NO_ZONE_GOAL), True),
        "one gateway and an AZ goal": ("one-nat-gateway", eks(), False),
        "one gateway on kops": ("one-nat-gateway", kops(NO_ZONE_GOAL), False),
        "one gateway that may not fail": (
            "one-nat-gateway",
            eks(NO_ZONE_GOAL, {"goals.required_scenarios": ["nat-gateway"]}),
            False,
        ),
        "one gateway without egress": (
            "one-nat-gateway",
            eks(NO_ZONE_GOAL, {"goals.network_access": "isolated"}),
            False,
        ),
        "public nodes": ("public-nodes", eks(DEVELOPMENT), True),
        "public nodes in staging": ("public-nodes", eks(STAGING), False),
        "public nodes and a private API": (
            "public-nodes",
            eks(DEVELOPMENT, {"goals.network_access": "private-api"}),
            False,
        ),
        "leaving EKS": ("self-managed", eks(DEVELOPMENT), True),
        "leaving EKS in staging": ("self-managed", eks(STAGING), False),
        "100 pods": ("small-control-plane", eks(DEVELOPMENT), True),
        "101 pods": ("small-control-plane", eks(DEVELOPMENT, {"workload.pods": 101}), False),
        "Karpenter": ("karpenter", eks(), True),
        "Karpenter on kops": ("karpenter", kops(), True),
        "Karpenter on kubeadm": ("karpenter", kops({"provisioner.tool": "kubeadm"}), False),
    },
)
def test_conditions(concession, design, is_allowed):
    (row,) = (each for each in CONCESSIONS if each.id == concession)
    assert row.is_allowed(design) is is_allowed


def concede(design, *ids):
    return update_origin(design, conceded=ids)


@named_cases(
    "design, ids",
    {
        "it shows": (concede(eks(TWO_ZONES), "two-azs"), ["two-azs"]),
        "a repair has undone it": (concede(eks(), "two-azs"), []),
        "it is an answer": (concede(mark(eks(TWO_ZONES), *TWO_ZONES), "two-azs"), []),
        "the later of two": (concede(eks(SPOT), "some-spot", "most-spot"), ["most-spot"]),
        "its condition has ended": (concede(eks(SPOT, DATABASES), "some-spot"), []),
        "a later release made it": (concede(eks(), "no-backups"), []),
    },
)
def test_concessions_in_effect(design, ids):
    assert [each.id for each in list_concessions(design)] == ids


ON_SPOT = concede(eks(SPOT), "some-spot")


@named_cases(
    "before, after, notes",
    {
        "made": (eks(), ON_SPOT, ("For the budget, the design uses Spot Instances.",)),
        "kept": (ON_SPOT, ON_SPOT, ()),
        "ended": (ON_SPOT, eks(), ("The design no longer uses Spot Instances.",)),
        "Spot of earlier rules": (
            mark(eks(SPOT)),
            eks(),
            ("The design no longer uses Spot Instances.",),
        ),
        "overruled": (ON_SPOT, mark(eks(), SPOT_SHARE), ()),
    },
)
def test_notes_on_concessions(before, after, notes):
    assert describe_changed_concessions(before, after) == notes


def result(usd, *changes, **stated):
    evaluation = sketch(usd, eks({BUDGET: 1000}, *changes), **stated)
    return Derivation(evaluation.design, evaluation, {}, (), evaluation)


SHOWN = {
    "node-groups": {"autoscaling.engine": "cluster-autoscaler"},
    "no-spare-nodes": {CAPACITY_FIELD: "wait"},
    "some-spot": SPOT,
    "two-azs": TWO_ZONES,
    "auto-mode": AUTO_MODE,
}


def fit(monkeypatch, totals, given=None, needs=(), tried=None):
    """Fit a budget of $1,000. ``totals`` is by concessions, and any others cannot run the pods."""

    def derive(given, *_, **__):
        ids = given.design.origin.conceded
        if tried is not None:
            tried.append(ids)
        stated = (
            totals.get(" ".join(sorted([*ids, *["held"] * given.holds_types]))) or reject_workload()
        )
        usd, outcome = stated if isinstance(stated, tuple) else (stated, "unaffected")
        found = result(usd, dict(needs), *(SHOWN.get(each, {}) for each in ids), zone=outcome)
        return replace(found, design=concede(found.design, *ids))

    monkeypatch.setattr(budget, "derive_design", derive)
    return budget.fit_budget(given or give({BUDGET: 1000}), get_derivation_context())


@named_cases(
    "totals, conceded",
    {
        "the ideal design costs the budget": ({"": 1000, "no-spare-nodes": 800}, ""),
        "the first that fits": (
            {"": 1001, "no-spare-nodes": 990, "no-spare-nodes some-spot": 700},
            "no-spare-nodes",
        ),
        "the rows add up": (
            {"": 1500, "no-spare-nodes": 1200, "no-spare-nodes some-spot": 900, "some-spot": 990},
            "no-spare-nodes some-spot",
        ),
        "a row that saves nothing": (
            {"": 1100, "no-spare-nodes": 1100, "some-spot": 900},
            "some-spot",
        ),
        "a row that breaks a goal": ({"": 1100, "two-azs": (900, "down")}, ""),
        "nothing fits": ({"": 1500, "some-spot": 1300}, "some-spot"),
        "a near miss": ({"": 1500, "some-spot": 1075, "two-azs": 990}, "two-azs"),
        "a wider miss": ({"": 1500, "some-spot": 1076, "two-azs": 990}, "some-spot"),
        "a companion without effect": (
            {"": 1500, "auto-mode most-spot": 900, "auto-mode": 900},
            "auto-mode",
        ),
        "the cheapest type": ({"": 1100, "cheapest-type": 990}, "cheapest-type"),
    },
)
def test_selection(monkeypatch, totals, conceded):
    found = fit(monkeypatch, totals)
    assert list(found.design.origin.conceded) == conceded.split()
    assert (found.total, found.without_budget.bill.total) == (totals[conceded], totals[""])
    assert len(found.concessions) == len(conceded.split())


@named_cases(
    "row, given",
    {
        "a stated level": ("no-spare-nodes", give({CAPACITY_FIELD: "normal"})),
        "a chosen share of Spot": ("some-spot", give().add({SPOT_SHARE: 0})),
        "Spot for the user's node groups": ("some-spot", replace(give(), holds_groups=True)),
        "their type": ("cheapest-type", replace(give(), holds_groups=True)),
    },
)
def test_no_concession_touches_what_is_held(monkeypatch, row, given):
    assert fit(monkeypatch, {"": 1500, row: 900}, given).total == 1500


@named_cases(
    "held, free, total",
    {
        "the held nodes fit": (1000, 900, 1000),
        "only other nodes fit": (1001, 900, 900),
        "neither fits": (1200, 1100, 1200),
    },
)
def test_held_nodes_give_way_only_to_meet_the_budget(monkeypatch, held, free, total):
    given = replace(give(), held=frozenset({HELD_TYPES}))
    assert fit(monkeypatch, {"held": held, "": free}, given).total == total


@named_cases("alone, total", {"it is enough alone": (1000, 1000), "it is not": (1001, 900)})
def test_karpenter_stays_if_a_later_concession_is_enough(monkeypatch, alone, total):
    totals = {"": 1500, "node-groups": 1400, "node-groups some-spot": 900, "some-spot": alone}
    assert fit(monkeypatch, totals, needs=KARPENTER).total == total


def test_long_jobs_give_up_karpenter_last(monkeypatch):
    totals = {"": 1100, "node-groups": 900, "no-spare-nodes": 950}
    assert fit(monkeypatch, totals, needs=KARPENTER).total == 900
    assert (
        fit(monkeypatch, totals, needs=KARPENTER | {"workload.longest_run_hours": 24}).total == 950
    )


def test_nothing_is_derived_after_the_first_fit(monkeypatch):
    fit(monkeypatch, {"": 1100, "no-spare-nodes": 900}, tried=(tried := []))
    assert tried == [(), ("no-spare-nodes",)]


@named_cases("stored, total", {"EKS": (eks(), 1500), "kops": (kops(), 900)})
def test_stored_nodes_keep_their_control_plane(monkeypatch, stored, total):
    given = replace(give(), design=stored, held=frozenset({HELD_TYPES}))
    totals = {"": 1500, "held": 1500, "held self-managed": 900}
    assert fit(monkeypatch, totals, given, DEVELOPMENT).total == total


def stub_edit(monkeypatch, derive):
    """Take the result of each edit from a function of its values and of what it releases."""

    def edit(design, answers, context, release):
        values = {"conceded": design.origin.conceded, **(answers[0] if answers else {})}
        found = derive(values, release)
        return Edit(design, found.design, context, derivation=found)

    monkeypatch.setattr(budget_offers, "edit", edit)


def list_offers(monkeypatch, closest, derive, given=(MANAGED,)):
    stub_edit(monkeypatch, derive)
    closest = replace(closest, design=mark(closest.design, *given))
    return list(iter_offers(closest, get_derivation_context()))


COVERED = {"nodes.pools[0].purchase": "savings-plan-1y"}
# Listed pods cannot be scaled down, and these goals leave nothing to give up.
MODEST = pods() | NO_ZONE_GOAL | GRAVITON | COVERED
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
        "no commitment": (
            {"nodes.pools[0].purchase": "on-demand"},
            {},
            1100,
            ["Compute Savings Plan"],
        ),
        "no commitment for part of the week": (
            {"nodes.pools[0].purchase": "on-demand", "workload.hours_per_week": 60},
            {},
            1100,
            [],
        ),
        "a small workload": ({"workload.cpu_requests_vcpus": 2}, {}, 1100, ["Lean production"]),
        "databases": (DATABASES, {}, 1100, ["Spot despite interruptions"]),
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
    offers = list_offers(monkeypatch, closest, lambda *_: result(900), [MANAGED, *given])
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
        lambda values, _: result(by_level[values.get(CAPACITY_FIELD)]),
    )
    assert [offer.title for offer in offers] == titles


def test_the_offer_of_spot_releases_the_given_share(monkeypatch):
    seen = []
    closest, given = result(1100, MODEST), [MANAGED, SPOT_SHARE]
    list_offers(monkeypatch, closest, lambda _, r: seen.append(r) or result(900), given)
    assert seen == [(Holder.BUDGET, SPOT_SHARE)]


@named_cases(
    "changes, given, same_concessions, is_offered",
    {
        "production": ({}, [], 1222, True),
        "it is out of reach": ({}, [], 1223, False),
        "the list of development has it": (
            DEVELOPMENT | {"goals.availability_percent": 99},
            [],
            900,
            False,
        ),
        "an answer needs EKS": ({"control_plane.tier": "xl"}, ["control_plane.tier"], 900, False),
    },
)
def test_leaving_eks_is_an_offer(monkeypatch, changes, given, same_concessions, is_offered):
    def derive(_, release):
        return result(900 if release else same_concessions)

    offers = list_offers(monkeypatch, result(1400, MODEST, changes), derive, given)
    assert [offer.wish for offer in offers] == [Wish.EKS] * is_offered


@named_cases(
    "derive",
    {
        "it is still too dear": lambda *_: result(1001),
        "it has an error": lambda *_: result(900, fired=[ERROR]),
        "a price is missing": lambda *_: result(900, lines=[line(None)]),
        "it cannot be derived": reject_workload,
    },
)
def test_no_offer(monkeypatch, derive):
    assert list_offers(monkeypatch, result(1100, MODEST, NO_SPOT), derive) == []


def list_sizes(monkeypatch, on_closest, on_any=None, given=()):
    """Return the offers for 100 pods, from the cost of a number of pods."""

    def derive(values, release):
        cost = on_any if (values.pop("conceded") or release) and on_any else on_closest
        return replace(result(cost(values["workload.pods"])), design=concede(eks(values), "other"))

    closest = result(1100, NO_ZONE_GOAL, GRAVITON, COVERED, dict(given))
    return list_offers(monkeypatch, closest, derive, [MANAGED, *given])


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
        "a new start takes fewer": (lambda n: 25 * n, lambda n: 27 * n, ["36 pods instead of 100"]),
        "the present size is no offer": (lambda n: 10 * n, None, ["99 pods instead of 100"]),
    },
)
def test_the_size_that_fits(monkeypatch, on_closest, on_any, titles):
    assert [offer.title for offer in list_sizes(monkeypatch, on_closest, on_any)] == titles


def test_given_requests_shrink_with_the_pods(monkeypatch):
    given = {"workload.cpu_requests_vcpus": 50, "workload.memory_requests_gib": 200}
    (offer,) = list_sizes(monkeypatch, lambda n: 25 * n, given=given)
    workload = offer.derivation.design.workload
    assert (workload.cpu_requests_vcpus, workload.memory_requests_gib) == (20, 80)
    assert offer.wish is Wish.SIZE


@named_cases(
    "then, usd, wishes",
    {
        "deriving it again would fit": (None, 900, [Wish.BUDGET]),
        "it would not": (None, 1100, [Wish.ON_DEMAND]),
        "the cluster exists": (EXISTS, 900, [Wish.BUDGET]),
        "it cannot be derived": (None, None, []),
    },
)
def test_offers_for_an_edited_design(monkeypatch, then, usd, wishes):
    def derive(values, _):
        if usd is None:
            reject_workload()
        return result(900 if values.get("goals.allow_spot") else usd, MODEST, NO_SPOT)

    stub_edit(monkeypatch, derive)
    offers = list_offers_for_design(derived(then=then), get_derivation_context())
    assert [offer.wish for offer in offers] == wishes
