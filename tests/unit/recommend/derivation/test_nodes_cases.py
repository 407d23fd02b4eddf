"""What a derivation asks of the sizer, and how node counts follow an answer."""

from types import SimpleNamespace

import pytest

from advisor.model import paths
from advisor.model.derived_fields import HELD_TYPES, update_origin
from advisor.plan.placement.simulation import CONFIRMING_ORDERS
from advisor.recommend.answers import node_counts
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import read_given
from advisor.recommend.answers.node_counts import (
    adjust_node_counts,
    copy_node_counts,
    follow_changes,
)
from advisor.recommend.derivation import arrival_orders, nodes, type_advice
from advisor.recommend.derivation.arrival_orders import count_confirming_orders
from advisor.recommend.derivation.nodes import (
    NodeRequest,
    choose_control_plane_instances,
    size_nodes,
)
from advisor.recommend.derivation.type_advice import choose_instance_types
from advisor.recommend.edit_result import Edit
from advisor.recommend.proposals import confirmation
from advisor.sizing.allowances import SAMPLE_PODS
from advisor.sizing.counts import SCREENING_ORDERS
from tests.support.tables import EXISTING_SUBNETS, A, B, named_cases, sizes, workers
from tests.unit.recommend.records import (
    BUDGET,
    CATALOG,
    EXISTS,
    KARPENTER,
    SPOT,
    TAINTS,
    TOOL,
    TWO_ZONES,
    eks,
    get_derivation_context,
    give,
    group,
    groups,
    kops,
    mark,
    pods,
    read,
    reject_workload,
)

TYPES = "nodes.pools[workers].instance_types"


@pytest.fixture
def sizer(monkeypatch):
    """A sizer that plans six m6a.xlarge nodes, or the vCPUs that it is asked for."""
    state = SimpleNamespace(calls=[], shares=(50, 100), saves=True, usual="", lacks=(), name=None)

    def plan(design, catalog, *, keep, rule):
        state.calls.append(SimpleNamespace(design=design, keep=keep, rule=rule))
        size = {0: "xlarge", 4: "xlarge"}.get(rule[3], f"{rule[3] // 4}xlarge")
        changes = workers(instance_types=[f"m6a.{size}"], spot_percent=0) | sizes(6, 6, 12)
        planned = paths.replace(design, changes | (workers(name=state.name) if state.name else {}))
        with_spot = [paths.replace(planned, workers(spot_percent=n)) for n in state.shares]
        return SimpleNamespace(
            design=planned,
            with_spot=[each.nodes.pools for each in with_spot],
            saves_with_spot=state.saves,
            usual_type=state.usual,
        )

    def count_missing(design, catalog):
        return int(design.nodes.pools[0].instance_types[0] in state.lacks)

    monkeypatch.setattr("advisor.sizing.fleets.plan_fleets", plan)
    monkeypatch.setattr(nodes, "count_missing_addresses", count_missing)
    monkeypatch.setattr(type_advice, "count_missing_addresses", count_missing)
    return state


def size(design, request=None, given=None):
    return size_nodes(design, given or give(), request or NodeRequest(), CATALOG).nodes.pools[0]


@named_cases(
    "share, must_pay, shares, saves, percent",
    {
        "On-Demand": (0, False, (50, 100), True, 0),
        "the nearest share is the least": (0.01, False, (50, 100), True, 50),
        "the nearest share is the most": (0.9, False, (50, 100), True, 100),
        "no layout has Spot": (1, False, (), True, 0),
        "Spot must pay, and does": (1, True, (100,), True, 100),
        "Spot must pay, and does not": (1, True, (100,), False, 0),
        "Spot need not pay": (1, False, (100,), False, 100),
    },
)
def test_spot_share(sizer, share, must_pay, shares, saves, percent):
    sizer.shares, sizer.saves = shares, saves
    assert size(eks(), NodeRequest(share, spot_only_if_cheaper=must_pay)).spot_percent == percent
    assert sizer.calls[-1].rule[0] is bool(percent)  # Spot prices decide only the type of Spot


def m6a(*names):
    return [f"m6a.{name}xlarge" for name in names]


@named_cases(
    "lacks, held, chosen",
    {
        "enough addresses": ([], (), ""),
        "the next size fits": (m6a(""), (), "2"),
        "16 vCPUs fit": (m6a("", 2), (), "4"),
        "32 vCPUs fit": (m6a("", 2, 4), (), "8"),
        "48 vCPUs fit": (m6a("", 2, 4, 8), (), "12"),
        "64 vCPUs fit": (m6a("", 2, 4, 8, 12), (), "16"),
        "no size fits": (m6a("", 2, 4, 8, 12, 16), (), ""),
        "held types do not grow": (m6a(""), (HELD_TYPES,), ""),
    },
)
def test_larger_nodes_for_a_small_network(sizer, lacks, held, chosen):
    sizer.lacks = lacks
    assert list(size(eks(), given=read_given(mark(eks(), held=held), [])).instance_types) == m6a(
        chosen
    )
    assert (sizer.calls[0].rule[2] is not None) is bool(held)


@named_cases(
    "earlier, planned, lacks, chosen",
    {
        "the earlier type costs less": ("2", "4", [], "2"),
        "it costs more": ("4", "2", [], "2"),
        "it no longer fits": ("2", "4", m6a(2), "4"),
    },
)
def test_nodes_for_an_added_pod_cidr(sizer, monkeypatch, earlier, planned, lacks, chosen):
    before, after = (eks(workers(instance_types=m6a(name))) for name in (earlier, planned))
    sizer.lacks = lacks
    monkeypatch.setattr(
        nodes, "size_nodes", lambda _, given, *__: given.design if given.holds_types else after
    )
    sized = nodes.size_nodes_again(eks(), before, give(), NodeRequest(), CATALOG)
    assert list(sized.nodes.pools[0].instance_types) == m6a(chosen)


POD_SUBNET = {"zone": A, "cidr": "100.64.0.0/20"}


@named_cases(
    "changes, is_kept",
    {
        "a new VPC": ({}, False),
        "existing subnets": (EXISTING_SUBNETS, True),
        "existing pod subnets": ({"network.pod_subnets": [POD_SUBNET | {"id": "subnet-1"}]}, True),
        "new pod subnets": (EXISTING_SUBNETS | {"network.pod_subnets": [POD_SUBNET]}, False),
    },
)
def test_prefix_delegation_is_not_added_to_existing_subnets(sizer, changes, is_kept):
    size(eks(changes))
    assert ("network.prefix_delegation" in sizer.calls[0].keep) is is_kept


@named_cases(
    "design, planned_for",
    {
        "nodes in two AZs": (eks(TWO_ZONES), (A, B)),
        "nodes in one AZ of EKS": (eks(TWO_ZONES, workers(zones=[A])), (A,)),
        "kops needs no second AZ": (kops(TWO_ZONES, workers(zones=[A])), (A, B)),
    },
)
def test_an_az_without_nodes_is_hidden_from_the_sizer(sizer, design, planned_for):
    sized = size_nodes(design, give(), NodeRequest(), CATALOG)
    assert sizer.calls[0].design.placement.zones == planned_for
    assert (sized.placement, sized.nodes.pools[0].zones) == (
        design.placement,
        design.nodes.pools[0].zones,
    )


def test_held_node_groups_are_only_counted(sizer):
    pool = size(eks(), given=read_given(eks(), [TYPES]))
    assert (pool.instance_types, sizer.calls) == (("m6i.large",), [])
    assert pool.desired >= 15  # 30 vCPUs at peak


@named_cases(
    "changes, is_confirmed, fits, resized, desired",
    {
        "an unlucky order": (pods(), True, False, 9, 9),
        "it never takes nodes away": (pods(), True, False, 3, 6),
        "every order fits": (pods(), True, True, 9, 6),
        "the result is unknown": (pods(), True, None, 9, 6),
        "an alternative": (pods(), False, False, 9, 6),
        "only totals": ({}, True, False, 9, 6),
        "Karpenter": (pods() | KARPENTER, True, False, 9, 6),
    },
)
def test_nodes_for_unlucky_orders(
    sizer, monkeypatch, changes, is_confirmed, fits, resized, desired
):
    monkeypatch.setattr(
        arrival_orders, "simulate_design", lambda *_, **__: SimpleNamespace(fits=fits)
    )
    monkeypatch.setattr(
        arrival_orders, "resize_node_groups", lambda *_, **__: eks(sizes(3, resized, 12))
    )
    assert (
        size(eks(changes, {"origin.needs_all_orders": is_confirmed}), NodeRequest()).desired
        == desired
    )


SAMPLE, MORE = {"workload.pods": SAMPLE_PODS}, {"workload.pods": SAMPLE_PODS + 1}


@named_cases(
    "changes, orders",
    {
        "many pods On-Demand": (MORE, CONFIRMING_ORDERS),
        "many pods on Spot": (MORE | SPOT, 0),
        "one pod fewer on Spot": (SAMPLE | SPOT, CONFIRMING_ORDERS),
    },
)
def test_confirming_orders(changes, orders):
    assert count_confirming_orders(eks(changes)) == orders


@named_cases(
    "changes, is_full, simulated",
    {
        "only totals": ({}, True, []),
        "fixed nodes": (pods(), True, [("first", CONFIRMING_ORDERS)]),
        "an alternative": (pods(), False, [("first", SCREENING_ORDERS)]),
        "many pods on fixed nodes": (pods() | MORE, True, [("first", CONFIRMING_ORDERS)]),
        "a NodePool": (pods() | KARPENTER | SAMPLE, False, [("last", 0)]),
        "many pods on a NodePool": (pods() | KARPENTER | MORE, True, []),
    },
)
def test_how_a_proposal_is_simulated(monkeypatch, changes, is_full, simulated):
    calls, checks = [], [("first", True, True), ("last", True, True)]
    monkeypatch.setattr(confirmation, "list_size_checks", lambda _: checks)
    monkeypatch.setattr(
        confirmation, "simulate_design", lambda *_, size, orders, **__: calls.append((size, orders))
    )
    confirmation.confirm_scheduling(eks(changes), CATALOG, is_full=is_full)
    assert calls == simulated


@named_cases(
    "changes, fits, is_stored, desired, note",
    {
        "every order fits": ({}, True, False, 3, ""),
        "a new design": ({}, False, False, 4, "Capacity was added"),
        "a stored design": ({}, False, True, 3, "ask with --answer pool-desired:workers=4"),
        "a running cluster": ({"origin.exists": True}, False, False, 3, "pool-desired:workers=4"),
    },
)
def test_confirming_the_nodes(monkeypatch, changes, fits, is_stored, desired, note):
    def grow(design, *_, **__):
        return paths.replace(design, sizes(3, 4, 6))

    monkeypatch.setattr(
        arrival_orders, "simulate_design", lambda *_, **__: SimpleNamespace(fits=fits)
    )
    monkeypatch.setattr(arrival_orders, "resize_node_groups", grow)
    monkeypatch.setattr(confirmation, "edit", lambda d, _, context: Edit(d, grow(d), context))
    design = mark(eks(pods(), sizes(3, 3, 6), changes))
    result = confirmation.confirm_nodes(design, get_derivation_context(), is_stored=is_stored)
    assert (result.before, result.design.nodes.pools[0].desired) == (design, desired)
    assert result.design.origin.needs_all_orders is (desired == 4)
    assert [note in each for each in result.notes] == [True] * bool(note)


PLANNED = workers(instance_types=["m6a.xlarge"])
LABELED = workers(labels={"team": "shop"})


@named_cases(
    "design, stated, expected",
    {
        "a running cluster": (eks(EXISTS), {}, ("m6i.large", "cluster exists")),
        "the derived type": (mark(eks(PLANNED)), {}, ("m6a.xlarge", "stays a good fit")),
        "the derived type under a budget": (
            mark(eks(PLANNED, {BUDGET: 900})),
            {},
            ("m6a.xlarge", "stays a good fit"),
        ),
        "an exact fit": (mark(eks(PLANNED)), {"usual": "c6a.large"}, ("m6a.xlarge", "c6a.large")),
        "an exact fit that the design does not have": (
            mark(eks()),
            {"usual": "c6a.large"},
            ("m6i.large", "stays a good fit"),
        ),
        "another type for a budget": (
            mark(eks({BUDGET: 900})),
            {},
            ("m6i.large", "use m6a.xlarge"),
        ),
        "another type for the subnets": (
            mark(eks()),
            {"lacks": m6a("")},
            ("m6i.large", "too few IP"),
        ),
        "the derived type lacks addresses": (
            mark(eks(PLANNED)),
            {"lacks": m6a("")},
            ("m6a.xlarge", "stays a good fit"),
        ),
        "a tainted group": (mark(eks(workers(taints=TAINTS))), {}, ("m6i.large", "lowest cost")),
        "a held type": (mark(eks(), held=[HELD_TYPES]), {}, ("m6a.xlarge", "stays a good fit")),
        "a type of earlier rules": (
            update_origin(mark(eks(LABELED)), rules_version=1),
            {},
            ("m6a.xlarge", "stays a good fit"),
        ),
        "a given type": (mark(eks(), TYPES), {}, ("m6a.xlarge", "stays a good fit")),
        "a plain group without a record": (eks(), {}, ("m6a.xlarge", "stays a good fit")),
        "a group that the user set up": (eks(LABELED), {}, None),
        "the sizer plans other groups": (eks(), {"name": "general-purpose"}, None),
    },
)
def test_recommended_instance_type(sizer, design, stated, expected):
    vars(sizer).update(stated)
    choice = choose_instance_types(design, "workers", CATALOG)
    name, because = expected or (None, None)
    assert (choice and choice.value[0]) == name
    assert choice is None or because in choice.reason


def test_system_nodes_take_the_cheapest_type(sizer):
    design = mark(eks(groups(group("workers"), group("system"))))
    assert "lowest cost" in choose_instance_types(design, "system", CATALOG).reason


@named_cases("design, types", {"derived": (mark(eks()), ["m6i.large"]), "stored": (eks(), None)})
def test_recommended_type_if_the_sizer_fails(monkeypatch, design, types):
    monkeypatch.setattr("advisor.sizing.fleets.plan_fleets", reject_workload)
    choice = choose_instance_types(design, "workers", CATALOG)
    assert (choice and choice.value) == types


API_TYPE, ETCD_TYPE = "control_plane.instance_type", "etcd.instance_type"
EXTERNAL_ETCD = {TOOL: "cloudformation", "etcd.topology": "dedicated"}


@named_cases(
    "design, given, types",
    {
        "EKS": (eks(), {}, ["m6i.large", "m6i.large"]),
        "stacked etcd": (kops(), {}, ["m6a.large", "m6i.large"]),
        "external etcd": (kops(EXTERNAL_ETCD), {}, ["m6a.large", "m6a.large"]),
        "a given type": (kops(EXTERNAL_ETCD), {API_TYPE: "m6i.large"}, ["m6i.large", "m6a.large"]),
        "an unknown type": (kops({API_TYPE: "z99.large"}), {}, ["z99.large", "m6i.large"]),
        "the cheapest type": (kops({API_TYPE: "m6a.large"}), {}, ["m6a.large", "m6i.large"]),
    },
)
def test_control_plane_instances(design, given, types):
    chosen = choose_control_plane_instances(design, give(given), CATALOG)
    assert list(read(chosen, (API_TYPE, ETCD_TYPE)).values()) == types


def get_counts(design):
    pool = design.nodes.pools[0]
    return pool.min, pool.desired, pool.max


@pytest.fixture
def needs(monkeypatch):
    """Let a design need the changes that are listed for its number of DaemonSets."""
    by_daemonsets = {}

    def resize(design, catalog, keep):
        if "workers" in keep:
            return design
        needed = paths.replace(design, by_daemonsets[design.workload.daemonsets])
        return design if needed == design else needed

    monkeypatch.setattr(node_counts, "resize_node_groups", resize)
    return by_daemonsets


CHANGED = {"workload.daemonsets": 7}
LARGER = workers(instance_types=["m6i.xlarge"])


@named_cases(
    "question, changes, has, needed, needs_now, counts",
    {
        "the need grows": ("mesh", {}, (3, 3, 6), (3, 3, 6), (6, 6, 12), (6, 6, 12)),
        "the need shrinks": ("mesh", {}, (6, 6, 12), (6, 6, 12), (3, 3, 6), (3, 3, 6)),
        "spare nodes stay": ("mesh", {}, (9, 9, 18), (6, 6, 12), (3, 3, 6), (9, 9, 18)),
        "spare nodes run out": ("mesh", {}, (6, 6, 12), (3, 3, 6), (9, 9, 18), (9, 9, 18)),
        "a spare minimum lifts the rest": ("mesh", {}, (9, 9, 9), (6, 9, 12), (3, 3, 6), (9, 9, 9)),
        "a new workload": ("pods", {}, (9, 9, 18), (6, 6, 12), (3, 3, 6), (3, 3, 6)),
        "a capacity level": (
            "zone-loss-capacity",
            {},
            (9, 9, 18),
            (6, 6, 12),
            (3, 3, 6),
            (3, 3, 6),
        ),
        "the same need": ("pods", {}, (9, 9, 18), (3, 3, 6), (3, 3, 6), (9, 9, 18)),
        "a new type": ("pool-types", LARGER, (9, 9, 18), (3, 3, 6), (3, 3, 6), (3, 3, 6)),
        "a type that only followed": ("mesh", LARGER, (1, 1, 2), (3, 3, 6), (3, 3, 6), (1, 1, 2)),
        "a minimum": ("pool-min", {}, (3, 3, 6), (3, 3, 6), (6, 6, 12), (3, 3, 6)),
        "a desired size": ("pool-desired", {}, (3, 3, 6), (3, 3, 6), (6, 6, 12), (3, 3, 6)),
        "a maximum": ("pool-max", {}, (3, 3, 6), (3, 3, 6), (6, 6, 12), (3, 3, 6)),
        "a new group": ("pods", workers(name="web"), (3, 3, 6), (3, 3, 6), (6, 6, 12), (3, 3, 6)),
    },
)
def test_counts_after_an_answer(needs, question, changes, has, needed, needs_now, counts):
    needs.update({6: sizes(*needed), 7: sizes(*needs_now)})
    before, after = eks(sizes(*has)), eks(sizes(*has), CHANGED, changes)
    adjusted = adjust_node_counts(before, after, get_question(question), CATALOG, ())
    assert get_counts(adjusted) == counts


@named_cases("base, expected", {"below the maximum": (5, 5), "above it": (7, 6)})
def test_the_on_demand_base_fits_the_new_maximum(needs, base, expected):
    needs.update({6: sizes(6, 6, 12), 7: sizes(3, 3, 6) | workers(on_demand_base=0)})
    had = sizes(6, 6, 12) | workers(on_demand_base=base)
    adjusted = follow_changes(eks(had), eks(had, CHANGED), CATALOG, ())
    assert adjusted.nodes.pools[0].on_demand_base == expected


@named_cases(
    "needed, needs_now, expected",
    {
        "they become necessary": (False, True, True),
        "the user did without them before": (True, True, False),
        "they are not necessary": (False, False, False),
    },
)
def test_placeholder_pods(needs, needed, needs_now, expected):
    needs[6] = workers(placeholder_pods=needed)
    needs[7] = workers(placeholder_pods=needs_now, max=9)
    adjusted = follow_changes(eks(KARPENTER), eks(KARPENTER, CHANGED), CATALOG, ())
    assert adjusted.nodes.pools[0].placeholder_pods is expected


@named_cases(
    "changes, keep, counts",
    {
        "a fix that needs nodes": ({}, (), (6, 6, 12)),
        "a fix that sets a count": (workers(max=7), (), (3, 3, 7)),
        "a group that the user sized": ({}, ("workers",), (3, 3, 6)),
        "a fix that adds a group": (workers(name="web"), (), (3, 3, 6)),
    },
)
def test_counts_after_a_fix(needs, changes, keep, counts):
    needs.update({6: sizes(3, 3, 6), 7: sizes(6, 6, 12)})
    assert get_counts(follow_changes(eks(), eks(CHANGED, changes), CATALOG, keep)) == counts


@named_cases(
    "source, names, counts",
    {
        "a listed group": ({}, ["workers"], (3, 4, 9)),
        "another group": ({}, ["system"], (3, 3, 6)),
        "a group that the source lacks": (workers(name="web"), ["workers"], (3, 3, 6)),
    },
)
def test_copied_counts(source, names, counts):
    assert get_counts(copy_node_counts(eks(sizes(3, 4, 9), source), eks(), names)) == counts


@named_cases(
    "fields, because",
    {
        "Spot nodes beside the workers": ({"spot_percent": 100}, "stays a good fit"),
        "tainted Spot nodes": ({"spot_percent": 100, "taints": TAINTS}, "lowest cost"),
        "On-Demand nodes": ({}, "lowest cost"),
    },
)
def test_only_a_group_that_is_sized_alone_claims_the_lowest_cost(fields, because):
    design = mark(eks(groups(group("workers"), group("other", **fields))))
    assert because in choose_instance_types(design, "other", CATALOG).reason
