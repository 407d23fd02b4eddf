"""Which option of a question is recommended, and what rules one out."""

import pytest

from advisor.changes.losses import Loss, LossKind
from advisor.cost.charges import Category
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend.answers.applying import AnswerContext, get_question
from advisor.recommend.derivation.review import review_choice
from advisor.recommend.options import objections
from advisor.recommend.options.capacity_level import advise_on_capacity_level
from advisor.recommend.options.objections import (
    find_objection,
    find_unknown_risk,
)
from advisor.recommend.options.selection import describe_remaining_problem, select_option
from advisor.recommend.options.stars import recommend_choice
from advisor.recommend.ranking.capabilities import find_outside_need, list_removed_capabilities
from advisor.recommend.ranking.ordering import Candidate, Objection
from advisor.recommend.stages import Choice
from tests.support.tables import CAPA, EXISTING_SUBNETS, PUBLIC_NODES, named_cases, sizes, workers
from tests.unit.recommend.records import (
    CATALOG,
    ERROR,
    EXISTS,
    IMPORTED,
    KARPENTER,
    NAT,
    ONE_ZONE,
    OTHER_ERROR,
    SPOT,
    STAGING,
    TOOL,
    TWO_ZONES,
    WARNING,
    ask,
    assumed,
    candidate,
    eks,
    finding,
    get_derivation_context,
    kops,
    line,
    node_line,
    option_row,
    sketch,
)

NO_BALANCER, NO_CONTROLLER = {"load_balancing.kind": "none"}, {"load_balancing.ingress": "none"}
NO_EGRESS, INTERNAL = {NAT: "none"}, {"load_balancing.scheme": "internal"}
UNKNOWN_GOAL = assumed("goals.survive_zone_loss")


@named_cases(
    "before, after, removed",
    {
        "nothing": ({}, {}, ()),
        "the load balancer": (NO_CONTROLLER, NO_BALANCER, ("ingress",)),
        "HTTP routing": ({}, NO_CONTROLLER, ("ingress",)),
        "HTTP routing without HTTP": ({"workload.protocols": ["tcp"]}, NO_CONTROLLER, ()),
        "a controller without a load balancer": (NO_BALANCER, NO_CONTROLLER, ()),
        "egress": ({}, NO_EGRESS, ("egress",)),
        "egress that is forbidden": ({"goals.network_access": "isolated"}, NO_EGRESS, ()),
        "the autoscaler": ({}, {"autoscaling.engine": "none"}, ("autoscaling",)),
        "private nodes": ({}, PUBLIC_NODES, ("privacy",)),
        "an internal load balancer": (INTERNAL, {"load_balancing.scheme": "public"}, ("privacy",)),
        "isolation": (NO_EGRESS, {NAT: "single"}, ("privacy",)),
    },
)
def test_removed_capabilities(before, after, removed):
    assert list_removed_capabilities(eks(before), eks(before, after)) == removed


GATEWAY, COMMITMENT = "an existing NAT gateway", "a new commitment"
OTHER_FAMILY = workers(instance_types=["m6a.large"])


def buy(purchase):
    return workers(purchase=purchase)


@named_cases(
    "build, before, after, need",
    {
        "a transit gateway": (eks, {}, {NAT: "external"}, "an existing egress route"),
        "public nodes use no route": (eks, PUBLIC_NODES, {NAT: "external"}, ""),
        "it has one": (eks, {NAT: "external"}, {}, ""),
        "one gateway on kops": (kops, {}, {NAT: "single"}, GATEWAY),
        "one gateway in one AZ": (kops, ONE_ZONE, {NAT: "single"}, ""),
        "one gateway on EKS": (eks, {}, {NAT: "single"}, ""),
        "a second AZ on kops": (kops, ONE_ZONE, TWO_ZONES, ""),
        "a gateway's ID": (eks, {}, {"network.nat.gateway_id": "nat-1"}, GATEWAY),
        "a CNI to install": (kops, {}, {"network.cni": "byo"}, "a CNI that you install"),
        "Cluster API": (eks, {}, CAPA, "a management cluster"),
        "a Savings Plan": (eks, {}, buy("savings-plan-1y"), COMMITMENT),
        "one for the control plane": (
            kops,
            {},
            {"control_plane.purchase": "committed-1y"},
            COMMITMENT,
        ),
        "EKS has no such instances": (eks, {}, {"control_plane.purchase": "committed-1y"}, ""),
        "a planned commitment suits any family": (eks, buy("savings-plan-1y"), OTHER_FAMILY, ""),
        "a bought one does not": (eks, buy("savings-plan-1y") | IMPORTED, OTHER_FAMILY, COMMITMENT),
        "unless it is for compute": (
            eks,
            buy("compute-savings-plan-1y") | IMPORTED,
            OTHER_FAMILY,
            "",
        ),
        "also for three years": (eks, buy("compute-savings-plan-3y") | IMPORTED, OTHER_FAMILY, ""),
    },
)
def test_outside_need(build, before, after, need):
    assert find_outside_need(build(before), build(before, after)) == need


@pytest.fixture
def losses(monkeypatch):
    kinds = []
    monkeypatch.setattr(
        objections, "list_losses", lambda *_: tuple(Loss(k, "", f"it loses {k}") for k in kinds)
    )
    return kinds


def object_to(question, before, after, *answers):
    run = AnswerContext(answers={(each.decision.id, each.pool): each for each in answers})
    found = find_objection(get_question(question), before, after, CATALOG, run)
    return found and (found.sentence, found.is_final)


TEAM = {"observability.metrics": "team"}
UNSIZED = assumed("workload.pods") | {CAPACITY_FIELD: "wait"}
EKSCTL = {TOOL: "eksctl"}


@named_cases(
    "question, before, after, phrase, is_final",
    {
        "nothing is lost": ("mesh", eks(), eks(), None, None),
        "privacy": ("node-subnets", eks(), eks(PUBLIC_NODES), "keeps the cluster private", True),
        "ingress": ("load-balancer", eks(), eks(NO_BALANCER), "without ingress", True),
        "work for the team": ("metrics", eks(), eks(TEAM), "leave monitoring to your team", True),
        "work that the team has anyway": ("mesh", eks(TEAM), eks(TEAM), None, None),
        "an outside need": ("nat", eks(), eks({NAT: "external"}), "needs an existing egress", True),
        "a forced control plane": (
            "cni",
            eks(),
            kops(),
            "needs a self-managed control plane",
            True,
        ),
        "forced EKS": ("cni", kops(), eks(), "needs EKS", True),
        "a chosen control plane": ("control-plane", eks(), kops(), None, None),
        "nodes for an unknown workload": (
            "autoscaler",
            eks(UNSIZED),
            eks(UNSIZED, KARPENTER),
            "unknown",
            True,
        ),
        "they were unknown before": (
            "mesh",
            eks(UNSIZED, KARPENTER),
            eks(UNSIZED, KARPENTER),
            None,
            None,
        ),
        "a type that brings more Spot": (
            "pool-types",
            eks(),
            eks(SPOT),
            "more of the workload",
            True,
        ),
        "a type with the same Spot": ("pool-types", eks(SPOT), eks(SPOT), None, None),
        "chosen Spot": ("pool-spot", eks(), eks(SPOT), None, None),
        "a forced tool": ("mesh", eks(), eks(EKSCTL), "available only with eksctl", False),
        "a chosen tool": ("tool", eks(), eks(EKSCTL), None, None),
        "the tool for external etcd": (
            "etcd-topology",
            kops(),
            kops({TOOL: "kubeadm"}),
            None,
            None,
        ),
    },
)
def test_objection(losses, question, before, after, phrase, is_final):
    sentence, found_final = object_to(question, before, after) or (None, None)
    assert found_final is is_final
    assert phrase is None or phrase in sentence


@named_cases(
    "kind, is_final",
    {
        "data": (LossKind.DATA, True),
        "a reservation": (LossKind.RESERVATION, True),
        "the cluster": (LossKind.NEW_CLUSTER, False),
        "API downtime": (LossKind.API_DOWNTIME, False),
        "an address": (LossKind.ADDRESS, False),
        "interruptions": (LossKind.INTERRUPTION, False),
        "the architecture": (LossKind.ARCHITECTURE, False),
        "performance": (LossKind.PERFORMANCE, False),
        "logs": (LossKind.VISIBILITY, None),
    },
)
def test_objection_to_a_loss(losses, kind, is_final):
    losses.append(kind)
    expected = (
        None if is_final is None else (f"{{name}} would {{cost}}, but it loses {kind}.", is_final)
    )
    assert object_to("mesh", eks(), eks()) == expected


@named_cases(
    "question, earlier, is_undone",
    {
        "another answer": ("mesh", ask("nat", "per-zone"), True),
        "the same question": ("nat", ask("nat", "per-zone"), False),
        "an answer that still holds": ("mesh", ask("cni", "amazonvpc"), False),
        "an answer that was lost before": ("mesh", ask("nat", "regional"), False),
        "a count": ("mesh", ask("pool-max", 6, "workers"), False),
        "another control plane": ("control-plane", ask("nat", "per-zone"), False),
    },
)
def test_objection_to_undoing_an_answer(losses, question, earlier, is_undone):
    found = object_to(question, eks(), eks({NAT: "single"}, workers(max=9)), earlier)
    assert (found is not None) is is_undone


@named_cases(
    "origin, changes, before, after, is_risky",
    {
        "fewer AZs": (UNKNOWN_GOAL, TWO_ZONES, {}, {}, True),
        "fewer AZs with a known goal": (IMPORTED, TWO_ZONES, {}, {}, False),
        "the same outcomes": (UNKNOWN_GOAL, {}, {}, {}, False),
        "worse in an AZ outage": (UNKNOWN_GOAL, {}, {}, {"zone": "down"}, True),
        "better in an AZ outage": (UNKNOWN_GOAL, {}, {"zone": "down"}, {}, False),
        "worse in another scenario": (UNKNOWN_GOAL, {}, {}, {"sts": "down"}, False),
    },
)
def test_unknown_risk(origin, changes, before, after, is_risky):
    baseline, result = (
        sketch(1000, eks(origin), **before),
        sketch(1000, eks(origin, changes), **after),
    )
    assert (
        find_unknown_risk(option_row("nat", "single", result, baseline)) is not None
    ) is is_risky


UNKNOWN_GOALS = assumed("goals.survive_zone_loss", "goals.environment")
SINGLE, PER_ZONE = ask("nat", "single"), ask("nat", "per-zone")
BROKEN, WARNED = {"fired": [ERROR]}, {"fired": [finding("NET-1", "warning", "autoscaling.engine")]}


@named_cases(
    "design, answer, before, after, outcome",
    {
        "nothing speaks against it": (eks(), SINGLE, {}, {}, "accepted"),
        "a warning does not": (eks(), SINGLE, {}, {"fired": [WARNING]}, "accepted"),
        "it adds an error": (eks(), SINGLE, {}, BROKEN, "kept"),
        "it trades two errors for a new one": (
            eks(),
            SINGLE,
            {"fired": [OTHER_ERROR, finding("NET-1", "error")]},
            BROKEN,
            "kept",
        ),
        "it resolves an error, and misses a goal": (
            eks(),
            SINGLE,
            BROKEN,
            {"zone": "down"},
            "accepted",
        ),
        "it misses a goal": (eks(), SINGLE, {}, {"zone": "down"}, "kept"),
        "it gives up egress to resolve an error": (eks(), ask("nat", "none"), BROKEN, {}, "kept"),
        "it is not possible": (eks(), ask("nat", "many"), {}, {}, None),
        "the import does not show the answer": (eks(assumed(NAT)), SINGLE, {}, {}, None),
        "gateways without any goal": (eks(UNKNOWN_GOALS, {NAT: "single"}), PER_ZONE, {}, {}, None),
        "AZs without any goal": (eks(UNKNOWN_GOALS), ask("zone-count", 2), {}, {}, None),
        "members without any goal": (kops(UNKNOWN_GOALS), ask("etcd-members", 5), {}, {}, None),
        "nodes without any goal": (
            kops(UNKNOWN_GOALS),
            ask("control-plane-count", 5),
            {},
            {},
            None,
        ),
        "Regions without any goal": (
            eks(UNKNOWN_GOALS),
            ask("region-mode", "warm-standby"),
            {},
            {},
            None,
        ),
        "another question without any goal": (
            eks(UNKNOWN_GOALS),
            ask("flow-logs", True),
            {},
            {},
            "accepted",
        ),
        "more gateways, if the AZ goal is unknown": (
            eks(UNKNOWN_GOAL, {NAT: "single"}),
            PER_ZONE,
            {},
            {},
            "accepted",
        ),
        "fewer gateways, if it is unknown": (eks(UNKNOWN_GOAL), SINGLE, BROKEN, {}, "kept"),
        "fewer gateways, if it is known": (eks(IMPORTED), SINGLE, BROKEN, {}, "accepted"),
        "fewer AZs, if it is unknown": (
            eks(UNKNOWN_GOAL),
            ask("zone-count", 2),
            BROKEN,
            {},
            "kept",
        ),
        "more AZs, if it is unknown": (
            eks(UNKNOWN_GOAL, TWO_ZONES),
            ask("zone-count", 3),
            BROKEN,
            {},
            "accepted",
        ),
        "fewer members, if it is unknown": (
            kops(UNKNOWN_GOAL),
            ask("etcd-members", 1),
            BROKEN,
            {},
            "kept",
        ),
        "fewer nodes, if it is unknown": (
            kops(UNKNOWN_GOAL),
            ask("control-plane-count", 1),
            BROKEN,
            {},
            "kept",
        ),
        "new nodes for a planned cluster": (
            eks(),
            ask("autoscaler", "karpenter"),
            {},
            {},
            "accepted",
        ),
        "new nodes for a running one": (
            eks(EXISTS),
            ask("autoscaler", "karpenter"),
            {},
            {},
            "kept",
        ),
        "new nodes that resolve a warning": (
            eks(EXISTS),
            ask("autoscaler", "karpenter"),
            WARNED,
            {},
            "accepted",
        ),
        "a warning about nodes that are planned again": (
            eks(),
            ask("autoscaler", "karpenter"),
            {},
            WARNED,
            "accepted",
        ),
        "a warning about the user's own node groups": (
            eks(workers(labels={"team": "shop"})),
            ask("autoscaler", "karpenter"),
            {},
            WARNED,
            "kept",
        ),
        "a warning about another question beside them": (
            eks(workers(labels={"team": "shop"})),
            SINGLE,
            {},
            {"fired": [WARNING]},
            "accepted",
        ),
        "an autoscaler for the running nodes": (
            eks(EXISTS, {"autoscaling.engine": "none"}),
            ask("autoscaler", "cluster-autoscaler"),
            {},
            {},
            "accepted",
        ),
    },
)
def test_review(losses, design, answer, before, after, outcome):
    def evaluate(each):
        return sketch(1000, each, **(before if each is design else after))

    context, choice = get_derivation_context()._replace(evaluate=evaluate), Choice(answer.value, "")
    review = review_choice(design, answer, choice, context)
    assert (review.choice and ("accepted" if review.is_accepted else "kept")) == outcome
    assert review.choice is None or (review.choice.value == answer.value) is review.is_accepted


def build_rows(question, options):
    """Each option states its evaluation, and may be ``current`` or have ``option`` fields."""
    rows = {}
    for value, stated in options.items():
        stated = dict(stated)
        fields = {"is_current": stated.pop("current", False), "option": stated.pop("option", None)}
        objection = stated.pop("objection", None)
        row = option_row(question, value, sketch(**stated), **fields)
        rows[Candidate(row.name, row.evaluation, objection)] = row
    return rows


CURRENT, DEAR = {"current": True}, {"usd": 1200}
OBJECTED = {"objection": Objection("{name} would {cost}, but erase data.")}
NEEDY = {"option": {"needs": "a gateway"}}
YOURS = "This is your choice: "


@named_cases(
    "options, always, value, rival, note",
    {
        "the cheaper": ({"a": CURRENT | DEAR, "b": {}}, True, "b", "a", ""),
        "the current one of a tie": ({"a": {}, "b": CURRENT}, True, "b", "a", ""),
        "the priced one of a tie": ({"a": {"lines": [line(None)]}, "b": {}}, True, "b", "a", ""),
        "the first of a tie": ({"a": {}, "b": {}}, True, "a", "b", ""),
        "the only one": ({"a": CURRENT}, True, "a", None, ""),
        "the other cannot be built": ({"a": CURRENT, "b": NEEDY}, True, "a", None, ""),
        "the current one cannot be built": (
            {"a": CURRENT | NEEDY | DEAR, "b": {}},
            True,
            "b",
            "a",
            "",
        ),
        "one that can be built is the better rival": (
            {"a": CURRENT | NEEDY | DEAR, "b": {}, "c": {"usd": 1500}},
            True,
            "b",
            "c",
            "",
        ),
        "cost does not decide a setting": (
            {"a": CURRENT | DEAR, "b": {}},
            False,
            None,
            None,
            f"{YOURS}all options meet your requirements.",
        ),
        "a warning rules out one of three": (
            {"a": CURRENT, "b": {}, "c": {"fired": [WARNING]}},
            False,
            None,
            None,
            f"{YOURS}2 of the 3 options meet your requirements.",
        ),
        "only an objection decides": (
            {"a": CURRENT, "b": OBJECTED},
            False,
            None,
            None,
            f"{YOURS}the other options change what you asked for.",
        ),
        "a warning decides": ({"a": CURRENT, "b": {"fired": [WARNING]}}, False, "a", "b", ""),
        "cost decides among the remedies": (
            {"a": CURRENT | {"fired": [WARNING]}, "b": DEAR, "c": {}},
            False,
            "c",
            "b",
            "",
        ),
        "a problem remains": (
            {"a": CURRENT | {"fired": [finding("NET-1", "warning", NAT)]}},
            True,
            "a",
            None,
            "No option alone resolves this warning: Title of NET-1.",
        ),
    },
)
def test_selection(options, always, value, rival, note):
    found, said = select_option(get_question("nat"), build_rows("nat", options), always=always)
    assert (found and found.value, found and found.runner_up_value, said) == (value, rival, note)
    if rival:
        is_change = any(options[v].get("current") for v in options if v != value)
        assert bool(found.reason_to_change) is is_change


@named_cases(
    "options, criterion, has_source",
    {
        "a tie": ({"a": {}, "b": {}}, "equivalent", False),
        "cost": ({"a": {}, "b": DEAR}, "cost", False),
        "a preference": ({"a": {}, "b": {"design": eks(PUBLIC_NODES)}}, "preference", True),
    },
)
def test_criterion_of_a_selection(options, criterion, has_source):
    found, _ = select_option(get_question("nat"), build_rows("nat", options), always=True)
    assert (found.criterion, bool(found.source)) == (criterion, has_source)


def with_count(count):
    return DEAR | {"design": eks(sizes(count, count, 9))}


@named_cases(
    "question, options, sentence",
    {
        "no known reason": ("nat", {"a": {}, "b": DEAR}, ""),
        "the runner-up": (
            "nat",
            {"a": {}, "single": DEAR, "none": {"usd": 1500}},
            "Choose single (+$200/month) if you accept that an AZ outage can stop all egress.",
        ),
        "the best one with a reason": (
            "nat",
            {"a": {}, "b": {}, "none": {"usd": 1500}, "single": DEAR},
            "Choose single (+$200/month) if you accept that an AZ outage can stop all egress.",
        ),
        "more nodes": (
            "pool-types",
            {"a": {}, "b": with_count(4)},
            "Choose b (+$200/month) if you want 4 smaller nodes, so that one failure matters less.",
        ),
        "fewer nodes": (
            "pool-types",
            {"a": {}, "b": with_count(2)},
            "Choose b (+$200/month) if you have large pods or per-node fees, which favor 2 nodes.",
        ),
        "as many nodes": (
            "pool-types",
            {"a": {}, "b": {}},
            "Choose b if your applications need that processor or instance family.",
        ),
    },
)
def test_when_to_choose_the_alternative(question, options, sentence):
    found, _ = select_option(get_question(question), build_rows(question, options), always=True)
    assert found.runner_up == sentence


@named_cases(
    "question, winner, other, start",
    {
        "no problem": ("nat", {}, {}, ""),
        "the answer matters to a missed scenario": (
            "nat",
            {"zone": "degraded"},
            {"zone": "down"},
            "This answer",
        ),
        "it does not matter": ("nat", {"zone": "down"}, {"zone": "down"}, ""),
        "the outcome is unknown": ("nat", {"zone": "unknown"}, {"zone": "down"}, ""),
        "a problem of another question": ("cni", {"fired": [finding("A-1", "error", NAT)]}, {}, ""),
        "a problem of the count": (
            "pool-min",
            {"fired": [finding("A-1", "error", "nodes.pools[].min")]},
            {},
            "No option a",
        ),
        "a problem of another count": (
            "pool-max",
            {"fired": [finding("A-1", "error", "nodes.pools[].min")]},
            {},
            "",
        ),
    },
)
def test_remaining_problem(question, winner, other, start):
    rows = [option_row(question, "a", None), option_row(question, "b", sketch(**other))]
    note = describe_remaining_problem(get_question(question), candidate("A", **winner), rows)
    assert note[:11] == start


SWITCHES = {"option": {"switches_to": "kops"}}


@named_cases(
    "question, options, rival, expected",
    {
        "the stage's rival": (
            "nat",
            {"a": {}, "none": {}, "single": {}},
            "single",
            ("single", True),
        ),
        "the first with a reason": (
            "nat",
            {"a": {}, "b": {}, "none": {}, "single": {}},
            "b",
            ("none", True),
        ),
        "none has a reason": ("nat", {"a": {}, "b": {}, "c": {}}, "c", ("c", False)),
        "the rival cannot be built": ("nat", {"a": {}, "single": NEEDY}, "single", (None, False)),
        "the rival needs another tool": (
            "nat",
            {"a": {}, "single": SWITCHES},
            "single",
            (None, False),
        ),
        "the question is about the tool": (
            "tool",
            {"a": {}, "kops": SWITCHES},
            "kops",
            ("kops", True),
        ),
        "the choice is no option": ("nat", {"b": {}}, None, None),
    },
)
def test_the_alternative_to_a_stages_choice(question, options, rival, expected):
    rows = [option_row(question, "a", None), *build_rows(question, options).values()]
    found = recommend_choice(get_question(question), Choice("a", "Why.", rival=rival), rows)
    assert (found and (found.runner_up_value, bool(found.runner_up))) == expected


@named_cases(
    "question, other, changes, has_alternative",
    {
        "egress of a new VPC": ("nat", "per-zone", {}, True),
        "egress of existing subnets": ("nat", "per-zone", EXISTING_SUBNETS, False),
        "the CNI in existing subnets": ("cni", "cilium", EXISTING_SUBNETS, True),
    },
)
def test_what_existing_subnets_decide_has_no_alternative(question, other, changes, has_alternative):
    baseline = sketch(1000, eks(changes))
    rows = [option_row(question, value, baseline, baseline) for value in ("a", other)]
    found = recommend_choice(get_question(question), Choice("a", "Why.", detail="More."), rows)
    assert (bool(found.runner_up), found.full_reason) == (has_alternative, "Why. More.")


SAVES_ON_NODES = "yourself. The largest saving is $100 on worker nodes."


def split_cost(control_plane, etcd, nodes):
    parts = [
        line(control_plane, category=Category.CONTROL_PLANE),
        line(etcd, category=Category.ETCD),
    ]
    return {"lines": [*parts, node_line(nodes)]}


@named_cases(
    "other, ending",
    {
        "a dearer control plane with a lower total": (split_cost(150, 20, 400), SAVES_ON_NODES),
        "the same total": (split_cost(200, 0, 400), "the control plane yourself."),
        "the same control plane": (split_cost(100, 0, 400), SAVES_ON_NODES),
    },
)
def test_a_lower_total_despite_the_control_plane_is_explained(other, ending):
    rows = build_rows("tool", {"eksctl": split_cost(100, 0, 500), "kops": other}).values()
    found = recommend_choice(get_question("tool"), Choice("eksctl", "Why."), list(rows))
    assert found.runner_up.partition(" That design pays")[0].endswith(ending)


@named_cases(
    "changes, rejected, expected",
    {
        "production": ({}, None, ("normal", "wait")),
        "staging": (STAGING, None, ("wait", "normal")),
        "the level is not possible": ({}, "normal", None),
        "its rival is not": ({}, "wait", None),
    },
)
def test_capacity_level(changes, rejected, expected):
    baseline = sketch(1000, eks(changes))
    rows = [
        option_row("zone-loss-capacity", level, None if level == rejected else baseline, baseline)
        for level in ("peak", "normal", "wait")
    ]
    advice = advise_on_capacity_level(get_question("zone-loss-capacity"), rows)
    found = advice.recommendation
    assert (found and (found.value, found.runner_up_value)) == expected
    assert (advice.recommended_row and advice.recommended_row.option.value) == (
        found and found.value
    )
