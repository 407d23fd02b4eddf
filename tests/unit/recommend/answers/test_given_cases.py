"""What a derivation holds: given answers, a running cluster, and the nodes of earlier rules."""

from types import SimpleNamespace

from advisor.decisions.patches.geographies import suggest_second_region
from advisor.model.derived_fields import (
    HELD_TAINTS,
    HELD_TYPES,
    REQUEST_FIELDS,
    SPOT_SHARE,
    remove_record,
    update_origin,
)
from advisor.recommend.answers.given import follows_from_answers, read_given
from advisor.recommend.derivation import stored_nodes
from advisor.recommend.derivation.stored_nodes import hold_stored_nodes, release_for_answer
from tests.support.tables import EXISTING_SUBNETS, PUBLIC_NODES, A, B, C, named_cases, workers
from tests.unit.recommend.records import (
    BUDGET,
    ENGINE,
    EXISTS,
    IMPORTED,
    KARPENTER,
    MANAGED,
    NAT,
    SPOT,
    TOOL,
    TWO_ZONES,
    ZONES,
    eks,
    get_derivation_context,
    give,
    kops,
    mark,
    reject_workload,
)

TYPES, MAXIMUM = "nodes.pools[workers].instance_types", "nodes.pools[workers].max"
SUBNETS = "network.subnets"


@named_cases(
    "changes, fields, holds_groups, holds_engine, sized",
    {
        "nothing about the nodes": ({}, [NAT], False, False, set()),
        "the Spot share": ({}, [SPOT_SHARE], False, False, set()),
        "an instance type": ({}, [TYPES], True, True, set()),
        "a count": ({}, [MAXIMUM], True, True, {"workers"}),
        "a cluster that exists": (EXISTS, [], True, True, set()),
        "an import can get an autoscaler": (IMPORTED, [], True, False, set()),
    },
)
def test_held_node_groups(changes, fields, holds_groups, holds_engine, sized):
    given = read_given(eks(changes), fields)
    assert (given.holds_groups, ENGINE in given.values) == (holds_groups, holds_engine)
    assert given.sized_groups == sized


@named_cases("changes, is_held", {"planned": ({}, False), "running": (EXISTS, True)})
def test_a_deployment_fixes_the_addresses_and_the_tool(changes, is_held):
    fixed = {
        TOOL, MANAGED, SUBNETS, "network.vpc_cidr", "network.subnet_layout",
        "network.additional_vpc_cidrs", "network.pod_vpc_cidr", "network.pod_subnets",
        "network.custom_networking",
    }  # fmt: skip
    assert fixed & read_given(eks(changes), []).values.keys() == (fixed if is_held else set())


def subnets(*placed):
    listed = [
        {"zone": zone, "role": role, "cidr": f"10.0.{n}.0/24"}
        for n, (zone, role) in enumerate(placed)
    ]
    return {SUBNETS: listed}


@named_cases(
    "changes, fields, zones",
    {
        "given subnets": (EXISTING_SUBNETS, [SUBNETS], [A, B, C]),
        "subnets that are not given": (EXISTING_SUBNETS, [], None),
        "an AZ with only a public subnet": (subnets((A, "private"), (B, "public")), [SUBNETS], [A]),
        "only subnets of another Region": (subnets(("us-east-1a", "private")), [SUBNETS], None),
        "given AZs prevail": (EXISTING_SUBNETS | TWO_ZONES, [SUBNETS, ZONES], [A, B]),
    },
)
def test_subnets_decide_the_azs(changes, fields, zones):
    assert read_given(eks(changes), fields).values.get(ZONES) == zones


@named_cases(
    "fields, held, share, types",
    {
        "nothing": ([], [], False, False),
        "a given share": ([SPOT_SHARE], [], True, False),
        "a held share": ([], [SPOT_SHARE], True, False),
        "held types": ([], [HELD_TYPES], False, True),
    },
)
def test_held_share_and_types(fields, held, share, types):
    given = read_given(mark(eks(), held=held), fields)
    assert (given.holds_spot_share, given.holds_types) == (share, types)


@named_cases(
    "fields, values",
    {
        "a held platform is released": ([NAT], {NAT}),
        "a given one stays": ([ENGINE], {ENGINE}),
        "so does that of a given node group": ([TYPES], {ENGINE}),
    },
)
def test_releasing(fields, values):
    given = read_given(mark(eks(), held=[ENGINE, HELD_TYPES]), fields)
    assert ENGINE in given.values
    released = given.release()
    assert released.values.keys() == values
    assert (released.held, released.design.origin.held) == (set(), ())


def test_adding_replaces_a_value_and_removing_drops_it():
    given = give({NAT: "single"}).add({NAT: "none", TOOL: "kops"}).remove(["workload.pods"])
    assert (given.values, given.fields) == ({NAT: "none", TOOL: "kops"}, {NAT, TOOL})


@named_cases(
    "design, expected",
    {
        "derived": (mark(eks()), True),
        "without a record": (eks(), False),
        "derived and deployed": (mark(eks(EXISTS)), False),
    },
)
def test_follows_from_answers(design, expected):
    assert follows_from_answers(design) is expected


def stored(*changes, given=()):
    return update_origin(mark(eks(*changes), *REQUEST_FIELDS, *given), rules_version=1)


def stored_kops(*changes):
    return update_origin(mark(kops(*changes), *REQUEST_FIELDS), rules_version=4)


CNI, KIND = "network.cni", "load_balancing.kind"
DATABASE = {"etcd.expected_db_gib": 6.0}
LARGER_ETCD = {"etcd.quota_gib": 8.0, "control_plane.instance_type": "m6i.4xlarge"}
NODES = (ENGINE, HELD_TYPES)
LARGER = workers(instance_types=["m6i.xlarge"])
LIMITED = {BUDGET: 900}
TAINTED = workers(taints=[{"key": "CriticalAddonsOnly"}])
MORE_DNS = {"network.dns.replicas": 4}


@named_cases(
    "design, today, held",
    {
        "today's rules agree": (stored(), eks(), ()),
        "only the counts differ": (stored(), eks(workers(max=9)), ()),
        "another type": (stored(), eks(LARGER), NODES),
        "a new system taint": (stored(), eks(TAINTED), (HELD_TAINTS,)),
        "the same system taint": (stored(TAINTED), eks(TAINTED), ()),
        "more DNS, and another type": (stored(), eks(MORE_DNS, LARGER), (*MORE_DNS, *NODES)),
        "another platform": (stored(), eks(KARPENTER), NODES),
        "prefix delegation": (stored(), eks({"network.prefix_delegation": True}), NODES),
        "Spot on the same type": (stored(), eks(SPOT), (SPOT_SHARE,)),
        "Spot on another type": (stored(), eks(LARGER, SPOT), (SPOT_SHARE, *NODES)),
        "given node groups need no hold": (stored(given=[TYPES]), eks(LARGER), ()),
        "a gateway without a budget": (stored({NAT: "single"}), eks(), ()),
        "a gateway for a budget": (stored({NAT: "single"}, LIMITED), eks(), (NAT,)),
        "AZs for a budget": (stored(TWO_ZONES, LIMITED), eks(), (ZONES,)),
        "public nodes for a budget": (stored(PUBLIC_NODES, LIMITED), eks(), tuple(PUBLIC_NODES)),
        "EKS for a budget": (stored(LIMITED), kops(), (MANAGED,)),
        "a larger etcd": (stored_kops(DATABASE), kops(DATABASE, LARGER_ETCD), (CNI, *LARGER_ETCD)),
        "the same etcd": (stored_kops(DATABASE), kops(DATABASE), (CNI,)),
        "no database size": (stored_kops(), kops(LARGER_ETCD), (CNI,)),
        "another load balancer": (stored_kops({KIND: "alb"}), kops(), (CNI, KIND)),
        "a database on EKS": (stored(DATABASE), kops(DATABASE, LARGER_ETCD), ()),
        "a database that moves to EKS": (stored_kops(DATABASE), eks(DATABASE, LARGER_ETCD), (CNI,)),
        "a design of today's rules": (mark(eks()), eks(LARGER), ()),
        "a design without a record": (remove_record(eks()), eks(LARGER), ()),
    },
)
def test_what_a_stored_design_holds(monkeypatch, design, today, held):
    result = SimpleNamespace(design=today)
    monkeypatch.setattr(stored_nodes, "derive_design", lambda *_, **__: result)
    assert hold_stored_nodes(design, get_derivation_context()).origin.held == held


@named_cases(
    "region, is_kept",
    {
        "today's choice": (suggest_second_region(eks().placement.region), False),
        "another one": ("ca-west-1", True),
    },
)
def test_a_stored_backup_region_is_kept_as_given(monkeypatch, region, is_kept):
    monkeypatch.setattr(stored_nodes, "derive_design", reject_workload)
    design = stored({"regions.mode": "backup-copy", "regions.backup_regions": [region]})
    given = hold_stored_nodes(design, get_derivation_context()).origin.given
    assert ("regions.backup_regions" in given) is is_kept


def test_a_design_that_cannot_be_derived_holds_nothing(monkeypatch):
    monkeypatch.setattr(stored_nodes, "derive_design", reject_workload)
    held = hold_stored_nodes(stored(), get_derivation_context())
    assert held == mark(eks(), *REQUEST_FIELDS, "addons.cert_manager")


def test_a_design_of_the_previous_rules_keeps_what_it_holds(monkeypatch):
    monkeypatch.setattr(stored_nodes, "derive_design", reject_workload)
    design = update_origin(mark(eks(), *REQUEST_FIELDS, held=NODES), rules_version=2)
    assert hold_stored_nodes(design, get_derivation_context()).origin.held == NODES


@named_cases(
    "path, held",
    {
        "the platform": (ENGINE, (SPOT_SHARE, NAT)),
        "the control plane": (MANAGED, ()),
        "the environment": ("goals.environment", NODES),
        "an unrelated goal": ("goals.rpo_minutes", (*NODES, SPOT_SHARE, NAT)),
        "Spot": ("goals.allow_spot", (*NODES, NAT)),
        "a held field": (NAT, (*NODES, SPOT_SHARE)),
        "the workload": ("workload.pods", (*NODES, SPOT_SHARE, NAT)),
    },
)
def test_what_an_answer_releases(path, held):
    design = mark(eks(), held=(*NODES, SPOT_SHARE, NAT))
    assert release_for_answer(design, path).origin.held == held


@named_cases(
    "path, held",
    {
        "the database size": ("etcd.expected_db_gib", NODES),
        "a goal": (BUDGET, (*NODES, *LARGER_ETCD)),
        "another answer": ("observability.tracing", (*NODES, *LARGER_ETCD)),
    },
)
def test_the_database_size_releases_the_size_of_etcd(path, held):
    design = mark(kops(), held=(*NODES, *LARGER_ETCD))
    assert release_for_answer(design, path).origin.held == held


def test_releasing_nothing_does_not_pass_a_stored_design_as_checked():
    assert release_for_answer(stored(), ENGINE).origin.rules_version == 1


def test_the_database_size_releases_dedicated_etcd_instances():
    design = mark(kops(), held=("etcd.instance_type",))
    assert release_for_answer(design, "etcd.expected_db_gib").origin.held == ()
