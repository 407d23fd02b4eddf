"""The price of an option, and what else its row shows."""

from decimal import Decimal

from advisor.cost import Category
from advisor.cost.charges import Charge
from advisor.cost.parts import split_costs
from advisor.decisions.wording.changed_settings import iter_changed_settings
from advisor.recommend.answers.applying import get_question
from advisor.recommend.options import stars
from advisor.recommend.options.option_findings import select_caused_findings
from advisor.recommend.options.previews import assume_shared_gateway, price_on_same_nodes
from advisor.recommend.proposals.routing_offer import estimate_routing_saving
from advisor.recommend.ranking.capabilities import describe_losses_briefly
from advisor.recommend.ranking.cost_change import (
    CostChange,
    compute_cost_change,
    compute_node_cost_change,
    compute_own_cost_change,
    compute_worker_row_change,
    is_cheaper_by,
    is_materially_cheaper,
)
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.ranking.price_gap import explain_price_gap
from advisor.recommend.stages import Choice
from tests.support.tables import named_cases, sizes, workers
from tests.unit.recommend.records import (
    ADVICE,
    AUTO_MODE,
    BUDGET,
    CATALOG,
    ERROR,
    KARPENTER,
    MANAGED,
    NAT,
    SPOT,
    TOOL,
    UNREAD_MODULE,
    WARNING,
    assumed,
    eks,
    evaluate,
    finding,
    group,
    groups,
    kops,
    line,
    mark,
    node_line,
    option_row,
    sketch,
)

VPN, LONG = ("VPN",), ("16 letters, long",)
UNPRICED = {"lines": [line(None)]}


@named_cases(
    "change, usd, text, with_charge",
    {
        "dearer": ((12, (), ()), 12, "+$12", "+$12"),
        "cheaper": ((-1200, (), ()), -1200, "-$1,200", "-$1,200"),
        "the same": ((0, (), ()), 0, "", ""),
        "under half a dollar": ((0.25, (), ()), 0.25, "", ""),
        "dearer, with a new charge": ((12, VPN, ()), 12, "+$12 + usage", "+$12 + VPN"),
        "the same, with a new charge": ((0, VPN, ()), None, "usage charges", "+ VPN"),
        "cheaper, with a new charge": ((-12, VPN, ()), None, "usage charges", "+ VPN"),
        "cheaper, and a charge ends": ((-12, (), VPN), -12, "-$12 - usage", "-$12 - VPN"),
        "the same, and a charge ends": ((0, (), VPN), None, "ends usage charges", "- VPN"),
        "dearer, and a charge ends": ((12, (), VPN), None, "ends usage charges", "- VPN"),
        "a name that just fits": (
            (0, ("fifteen letters",), ()),
            None,
            "usage charges",
            "+ fifteen letters",
        ),
        "a longer name": ((0, LONG, ()), None, "usage charges", "+ usage"),
        "two charges": ((0, ("VPN", "DNS"), ()), None, "usage charges", "+ usage"),
        "only one total has a gap": ((12, VPN, (), False), None, "unknown", "unknown"),
    },
)
def test_cost_change(change, usd, text, with_charge):
    cost = CostChange(Decimal(change[0]), *change[1:])
    assert (cost.usd, cost.describe(), cost.describe_with_charge()) == (usd, text, with_charge)


UNKNOWN_SIZE = assumed("workload.pods") | {"goals.capacity_after_zone_loss": "wait"}


@named_cases(
    "before, after, expected",
    {
        "a new charge": ({}, UNPRICED, (100, VPN, ())),
        "a charge ends": (UNPRICED, {}, (None, (), VPN)),
        "a charge stays": (UNPRICED, UNPRICED, (100, (), ())),
        "a new gap": ({}, {"omitted": [UNREAD_MODULE]}, (None, ("module.vpc",), ())),
        "node groups for an unknown workload": ({}, {"design": eks(UNKNOWN_SIZE)}, (100, (), ())),
        "a NodePool for a known workload": ({}, {"design": eks(KARPENTER)}, (100, (), ())),
        "a choice with usage charges": (
            {},
            {"design": eks(workers(warm_pool=1))},
            (100, ("EBS volumes of warm pool instances",), ()),
        ),
    },
)
def test_unpriced_charges(before, after, expected):
    change = compute_cost_change(sketch(1000, **before), sketch(1100, **after))
    assert (change.usd, change.added, change.removed) == expected


@named_cases(
    "before, after, text",
    {
        "rounded towards each other": (3495.6, 4351.4, "+$855"),
        "rounded apart": (3495.4, 4350.6, "+$856"),
        "the same whole dollars": (99.6, 100.4, ""),
    },
)
def test_a_change_is_the_difference_of_the_totals_as_they_are_shown(before, after, text):
    change = compute_cost_change(sketch(before), sketch(after))
    assert change.describe() == change.describe_with_charge() == text


@named_cases("step", {"to a NodePool": 1, "from a NodePool": -1})
def test_the_nodes_of_an_unknown_workload_may_cost_more_or_less(step):
    pair = [sketch(1000), sketch(1100, eks(UNKNOWN_SIZE, KARPENTER))]
    assert compute_cost_change(*pair[::step]).usd is None


MORE_NODES = sizes(3, 4, 6)


def test_guardduty_follows_the_nodes_but_is_not_in_their_row():
    guardduty = node_line(69)._replace(charge=Charge.RUNTIME_MONITORING)
    before = sketch(lines=[node_line(400)])
    after = sketch(lines=[node_line(500), node_line(None), guardduty])
    assert compute_node_cost_change(before, after) == 169
    assert compute_worker_row_change(before, after) == 100


def test_parts_that_do_not_differ_are_in_the_order_of_the_categories():
    same = sketch(lines=[node_line(400)])  # whose first line is for NAT
    parts = split_costs((same.design,) * 2, (same.bill,) * 2)
    assert [part.label for part in parts] == [Category.NODES, Category.NAT]


def with_nodes(usd, nodes_usd, design=None):
    return sketch(usd, design, lines=[node_line(nodes_usd)])


@named_cases(
    "question, design, usd",
    {
        "an add-on tips the cluster into a node": ("mesh", eks(MORE_NODES), 5),
        "the same nodes cost more": ("mesh", eks(), 105),
        "a need": ("pods", eks(MORE_NODES), 105),
        "the AZs": ("zone-count", eks(MORE_NODES), 105),
        "the nodes": ("pool-types", eks(MORE_NODES), 105),
        "prefix delegation": ("prefix-delegation", eks(MORE_NODES), 105),
        "the IP family": ("ip-family", eks(MORE_NODES), 105),
        "the subnets of the nodes": ("node-subnets", eks(MORE_NODES), 105),
        "a fee per node": ("node-fee", eks(MORE_NODES), 105),
        "another control plane": ("cni", kops(MORE_NODES), 105),
        "another platform": ("cni", eks(MORE_NODES, KARPENTER), 105),
        "another platform under a budget": ("cni", eks(MORE_NODES, KARPENTER, {BUDGET: 900}), 5),
    },
)
def test_own_price(question, design, usd):
    before, after = with_nodes(100, 300), with_nodes(105, 400, design)
    assert compute_own_cost_change(before, after, get_question(question)).usd == usd


@named_cases(
    "usd, other, stated, expected",
    {
        "$10 of a small total": (90, 100, {}, True),
        "$9 of a small total": (91, 100, {}, False),
        "2% of a large total": (980, 1000, {}, True),
        "just under 2%": (981, 1000, {}, False),
        "with a new charge": (500, 1000, UNPRICED, False),
    },
)
def test_materially_cheaper(usd, other, stated, expected):
    assert is_materially_cheaper(sketch(usd, **stated), sketch(other)) is expected


@named_cases(
    "lines, other, expected",
    {
        "5% more": ([], {"usd": 1050}, False),
        "over 5% more": ([], {"usd": 1051}, True),
        "traffic does not widen the tolerance": (
            [line(9000, charge=Charge.NAT_DATA)],
            {"usd": 10_051},
            True,
        ),
        "fixed charges do": ([line(9000)], {"usd": 10_051}, False),
        "a charge without a price in both": ([line(None)], {"usd": 1051} | UNPRICED, True),
        "only the other has a gap": ([], {"usd": 2000, "omitted": [UNREAD_MODULE]}, False),
    },
)
def test_cheaper_by_five_percent(lines, other, expected):
    assert is_cheaper_by(sketch(1000, lines=lines), sketch(**other), Decimal("0.05")) is expected


BASE = with_nodes(100, 300)
TIPPED = with_nodes(105, 400, eks(MORE_NODES))


@named_cases(
    "question, after, fields, note",
    {
        "only the option": ("mesh", with_nodes(105, 300), {}, ""),
        "the option and a node": (
            "mesh",
            TIPPED,
            {},
            "+$5 for the option and +$100 for the workers",
        ),
        "a free option": (
            "mesh",
            with_nodes(100, 200, eks(MORE_NODES)),
            {},
            "$0 for the option and -$100 for the workers",
        ),
        "the rounded parts add up": (
            "mesh",
            with_nodes(105.4, 400.4, eks(MORE_NODES)),
            {},
            "+$5 for the option and +$101 for the workers",
        ),
        "charges that follow the nodes": (
            "mesh",
            TIPPED,
            {"on_same_nodes": with_nodes(102, 300)},
            "+$2 for the option and +$103 for the workers",
        ),
        "no question": ("mesh", TIPPED, {"decision": None}, ""),
        "a prerequisite": (
            "nat",
            BASE,
            {"with_prerequisite": sketch(330), "option": {"needs": "a gateway"}},
            "-$70/month once it has a gateway",
        ),
        "a prerequisite that changes nothing": ("nat", BASE, {"with_prerequisite": BASE}, ""),
        "a forced switch": (
            "cni",
            with_nodes(100, 400, kops()),
            {"option": {"switches_to": "kops"}},
            "the change includes the switch to kops",
        ),
        "a chosen switch": (
            "tool",
            with_nodes(100, 400, kops()),
            {"option": {"switches_to": "self-managed"}},
            "the change includes +$100/month for that platform's worker nodes",
        ),
        "a switch with the same nodes": ("tool", with_nodes(200, 300, kops()), {}, ""),
        "other nodes on the same platform": ("pods", TIPPED, {}, ""),
    },
)
def test_price_note(question, after, fields, note):
    row = option_row(question, "value", after, BASE, **fields)
    assert (row.price_note, row.change_usd) == (note, after.bill.total - 400)


@named_cases(
    "question, changes, is_noted",
    {
        "more nodes": ("pods", MORE_NODES, True),
        "the same nodes": ("pods", {}, False),
        "other types": (
            "pods",
            MORE_NODES | {"nodes.pools[0].instance_types": ["r6i.large"]},
            False,
        ),
        "an answer about the nodes": ("pool-min", MORE_NODES, False),
    },
)
def test_an_existing_cluster_says_that_it_keeps_its_types(question, changes, is_noted):
    exists = {"origin.exists": True}
    row = option_row(question, 1, sketch(500, eks(exists, changes)), sketch(400, eks(exists)))
    assert (row.price_note == "keeps the existing cluster's instance types") is is_noted


@named_cases(
    "fields, other, usd",
    {
        "against an option on the same nodes": ({}, with_nodes(102, 300), 3),
        "against a rejected option": ({}, None, 5),
        "with its price on the same nodes": ({"on_same_nodes": with_nodes(103, 300)}, BASE, 3),
        "with its prerequisite": ({"with_prerequisite": sketch(330)}, BASE, -70),
        "without a question": ({"decision": None}, BASE, 105),
    },
)
def test_price_against_another_option(fields, other, usd):
    row = option_row("mesh", "istio", TIPPED, BASE, **fields)
    assert row.compare_cost_with(option_row("mesh", "linkerd", other, BASE)).usd == usd


@named_cases(
    "after, fields, price",
    {
        "the same total": (BASE, {}, ""),
        "the same nodes": (with_nodes(105, 300), {}, " (+$5/month)"),
        "another node": (TIPPED, {}, " (+$5/month for the option and +$100 for the workers)"),
        "only another node": (
            with_nodes(100, 400, eks(MORE_NODES)),
            {},
            " ($0 for the option and +$100 for the workers)",
        ),
        "with its prerequisite": (TIPPED, {"with_prerequisite": sketch(330)}, " (-$70/month)"),
    },
)
def test_the_price_of_an_alternative_adds_up_to_that_of_its_row(after, fields, price):
    row, best = option_row("mesh", "istio", after, BASE, **fields), option_row("mesh", "a", BASE)
    assert row.describe_as_alternative(best, "you like") == f"Choose istio{price} if you like."


def test_the_prerequisite_of_the_recommended_option_is_not_counted_as_nodes():
    best = option_row("nat", "single", BASE, BASE, with_prerequisite=sketch(330))
    sentence = option_row("nat", "a", BASE, BASE).describe_as_alternative(best, "you like")
    assert sentence == "Choose a (+$70/month) if you like."


def test_a_row_that_misses_the_budget_still_says_what_the_nodes_add():
    after = with_nodes(80, 500, eks(MORE_NODES, {BUDGET: 450}))
    row = option_row("nat", "single", after, BASE, on_same_nodes=with_nodes(80, 300))
    assert row.price_note == "-$20 for the option and +$200 for the workers"


@named_cases(
    "vpc, region, need",
    {
        "your VPC in another Region": ("vpc-1", "eu-west-1", "another VPC (yours is in {})"),
        "your VPC in its Region": ("vpc-1", None, ""),
        "a new VPC": (None, "eu-west-1", ""),
    },
)
def test_another_region_needs_another_vpc(vpc, region, need):
    before = eks({"network.vpc_id": vpc})
    after = eks({"placement.region": region, "placement.zones": [f"{region}a"]} if region else {})
    row = option_row("region", region, sketch(design=after), sketch(design=before))
    assert row.needs == need.format(before.placement.region)


@named_cases(
    "budget, usd",
    {
        "no budget": (None, 400),
        "the total just fits": (500, 400),
        "only the own price would fit": (499, 500),
        "the own price would just fit": (400, 500),
        "neither fits": (399, 400),
    },
)
def test_the_own_price_hides_no_missed_budget(budget, usd):
    row = option_row("mesh", "istio", sketch(500, eks({BUDGET: budget})), on_same_nodes=sketch(400))
    assert row.priced_alone.bill.total == usd


@named_cases(
    "after, text, usd",
    {
        "priced": (sketch(2162), "$2,162", 2162),
        "a missing price": (sketch(2162, **UNPRICED), "$2,162 + unpriced", 2162),
        "usage charges": (sketch(2162, eks(workers(warm_pool=1))), "$2,162 + usage", 2162),
        "rejected": (None, "", None),
    },
)
def test_monthly_cost(after, text, usd):
    row = option_row("mesh", "istio", after)
    assert (row.cost_text, row.monthly_usd, row.change_usd) == (text, usd, usd and 1162)


BLOCKING = finding("NET-906", "error", blocks_startup=True)


@named_cases(
    "before, after, option, expected",
    {
        "flawless": ({}, {}, {}, True),
        "rejected": ({}, None, {}, False),
        "it needs something": ({}, {}, {"needs": "a gateway"}, False),
        "an error that AWS accepts": ({}, {"fired": [ERROR]}, {}, True),
        "an error that AWS rejects": ({}, {"refused": [ERROR]}, {}, False),
        "the design has that error anyway": ({"refused": [ERROR]}, {"refused": [ERROR]}, {}, True),
        "the cluster would not start": ({}, {"fired": [BLOCKING]}, {}, False),
    },
)
def test_can_be_built(before, after, option, expected):
    evaluation = None if after is None else sketch(**after)
    row = option_row("mesh", "istio", evaluation, sketch(**before), option=option)
    assert row.can_be_built is expected


@named_cases(
    "written, caused",
    {"no trade-off": (None, (WARNING, ADVICE)), "a written one": ("x", (WARNING,))},
)
def test_problems_of_a_row(written, caused):
    after, before = sketch(fired=[BLOCKING, WARNING, ADVICE]), sketch(fired=[BLOCKING, ERROR])
    row = option_row("mesh", "istio", after, before, option={"written": written})
    assert (row.caused_problems, row.solved_problems) == (caused, (ERROR,))


@named_cases(
    "question, removes", {"an option": ("load-balancer", ("ingress",)), "a need": ("clients", ())}
)
def test_what_the_workload_does_not_need_is_no_loss(question, removes):
    after = sketch(1000, eks({"load_balancing.kind": "none"}))
    assert option_row(question, "none", after).removes == removes


def test_a_row_lists_the_other_changes_and_the_scenarios():
    after = sketch(1000, eks({NAT: "external", "network.flow_logs": True}), zone="down")
    row = option_row("nat", "None", after)
    assert [change.path for change in row.dependent_changes] == ["network.flow_logs"]
    assert [change.scenario.id for change in row.scenario_changes] == ["zone"]
    assert (row.name, row.needs) == ('"None"', "an existing egress route")


@named_cases(
    "before, after, titles",
    {
        "the record": (eks(), mark(eks()), []),
        "a new group": (eks(), eks(groups(group("workers"), group("web"))), ["Node groups"]),
        "a renamed group": (
            eks(),
            eks(workers(name="web")),
            ["Node groups"],
        ),
        "a count of the only group": (eks(), eks(workers(max=9)), [get_question("pool-max").title]),
        "a count of one of two groups": (
            eks(groups(group("workers"), group("web"))),
            eks(groups(group("workers"), group("web", max=9))),
            [f"{get_question('pool-max').title} (web)"],
        ),
        "another field beside two groups": (
            eks(groups(group("workers"), group("web"))),
            eks(groups(group("workers"), group("web")), {NAT: "single"}),
            [get_question("nat").title],
        ),
    },
)
def test_field_changes(before, after, titles):
    assert [change.title for change in iter_changed_settings(before, after)] == titles


MISSED_GOAL = finding("GOAL-901", "warning", area="goal")


@named_cases(
    "found, path, after, is_caused",
    {
        "on the same platform": (WARNING, NAT, eks(), True),
        "a placeholder": (finding("CP-035", "warning"), NAT, eks(), False),
        "a chore": (
            finding("ETCD-005", "warning", "etcd.backup.restore_drill_days"),
            NAT,
            eks(),
            False,
        ),
        "a chosen tool": (WARNING, TOOL, eks({TOOL: "eksctl"}), True),
        "a forced tool": (WARNING, NAT, eks({TOOL: "eksctl"}), False),
        "the question's own field despite a switch": (
            finding("NET-1", "advice", NAT),
            NAT,
            kops(),
            True,
        ),
        "an error of a forced control plane": (ERROR, NAT, kops(), False),
        "an error of a chosen control plane": (ERROR, MANAGED, kops(), True),
        "a goal of a chosen tool": (MISSED_GOAL, TOOL, kops(), True),
        "a warning of another control plane": (WARNING, TOOL, kops(), False),
    },
)
def test_caused_findings(found, path, after, is_caused):
    assert bool(select_caused_findings([found], path, eks(), after)) is is_caused


@named_cases(
    "question, value, design, is_assumed",
    {
        "a single gateway on kops": ("nat", "single", kops({NAT: "single"}), True),
        "a single gateway on EKS": ("nat", "single", eks({NAT: "single"}), False),
        "another question": ("mesh", "istio", kops({NAT: "single"}), False),
        "a rejected option": ("nat", "single", None, False),
    },
)
def test_a_gateway_to_share_is_assumed(question, value, design, is_assumed):
    outage = finding("NET-021", "warning", NAT)
    row = option_row(question, value, design and sketch(1000, design, fired=[ERROR]))
    row = assume_shared_gateway(row, lambda d: sketch(900, d, fired=[outage, WARNING]))
    assert (row.with_prerequisite is not None) is is_assumed
    if is_assumed:
        assert (row.evaluation.findings.fired, row.monthly_usd) == ((ERROR, outage), 1000)


def test_an_option_that_adds_no_node_is_not_priced_again():
    assert price_on_same_nodes(option_row("mesh", "istio", BASE, BASE)).on_same_nodes is None


WITH_SYSTEM = {"autoscaling.engine": "karpenter"} | groups(
    group("system"), group("workers", kind="karpenter")
)


@named_cases(
    "lines, is_explained",
    {
        "system nodes": ([node_line(40, "system"), node_line(1000)], True),
        "the same total": ([node_line(1000)], False),
        "cheaper already": ([node_line(800)], False),
        "a missing price": ([node_line(1100), node_line(None)], False),
    },
)
def test_why_node_groups_cost_less_than_karpenter(lines, is_explained):
    karpenter = sketch(100, eks(WITH_SYSTEM), lines=lines)
    text = explain_price_gap(karpenter, [sketch(100, lines=[node_line(1000)])])
    lead = "EKS with node groups costs $40/month less. The largest saving is $40 on system nodes."
    assert text.startswith(lead) if is_explained else not text


CHEAPER = "EKS with Karpenter costs $100/month less"


@named_cases(
    "own, others, sentence",
    {
        "no other": ({}, [], ""),
        "within 2%": ({}, [(990, eks(KARPENTER))], ""),
        "Karpenter": ({}, [(900, eks(KARPENTER))], CHEAPER),
        "the cheapest of two": (
            {},
            [(900, eks(KARPENTER)), (800, eks(AUTO_MODE))],
            "EKS Auto Mode costs $200/month less",
        ),
        "only with Spot": ({}, [(900, eks(KARPENTER, SPOT))], ""),
        "another control plane": ({}, [(900, kops(KARPENTER))], ""),
        "a budget": ({BUDGET: 2000}, [(900, eks(KARPENTER))], ""),
        "Karpenter without node groups": (KARPENTER, [(900, eks(AUTO_MODE))], ""),
    },
)
def test_why_another_node_platform_costs_less(own, others, sentence):
    text = explain_price_gap(sketch(1000, eks(own)), [sketch(*o) for o in others])
    assert text.partition(".")[0] == sentence


@named_cases(
    "question, criterion, is_explained",
    {
        "a preferred platform": ("autoscaler", Criterion.PREFERENCE, True),
        "a required platform": ("autoscaler", Criterion.REQUIREMENTS, False),
        "another question": ("nat", Criterion.PREFERENCE, False),
    },
)
def test_only_a_preferred_platform_has_a_price_to_justify(question, criterion, is_explained):
    winner = option_row(question, "own", sketch(1000, eks()))
    rival = option_row(question, "other", sketch(900, eks(KARPENTER)))
    choice = Choice("own", "A reason.", criterion)
    sentence = stars._explain_platform_price(get_question(question), choice, winner, [rival])
    assert sentence.partition(".")[0] == (CHEAPER if is_explained else "")


ROUTING = "network.zone_aware_routing"
HEAVY = {"workload.east_west_gb_month": 2000}


@named_cases(
    "design, is_offered",
    {
        "2,000 GB": (eks(HEAVY), True),
        "1,999 GB": (eks({"workload.east_west_gb_month": 1999}), False),
        "it was declined": (mark(eks(HEAVY), ROUTING), False),
        "it is on": (eks(HEAVY, {ROUTING: True}), False),
        "an import does not show it": (eks(HEAVY, assumed(ROUTING)), False),
        "Kubernetes 1.31": (eks(HEAVY, {"kubernetes.version": "1.31"}), True),
        "Kubernetes 1.30": (eks(HEAVY, {"kubernetes.version": "1.30"}), False),
    },
)
def test_topology_aware_routing(design, is_offered):
    saving = estimate_routing_saving(evaluate(design), CATALOG)
    assert (saving is not None) is is_offered
    assert saving is None or 0 < saving < 2000 * 0.02  # at most every GB, in both directions


@named_cases(
    "before, after, phrases",
    {
        "nothing": ({}, {}, []),
        "public nodes": ({}, {"network.node_subnets": "public"}, ["Nodes face the internet"]),
        "egress": ({"network.nat.mode": "none"}, {}, ["Pods can reach the internet"]),
        "ingress": ({}, {"load_balancing.kind": "none"}, ["No traffic from outside"]),
    },
)
def test_what_an_option_takes_away_is_named(before, after, phrases):
    assert describe_losses_briefly(eks(before), eks(after)) == phrases
