"""Which of two candidates wins, by which step, and how that is explained."""

from dataclasses import replace

from advisor.model.derived_fields import update_origin
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend.ranking import ordering
from advisor.recommend.ranking.objectives import compute_objectives, round_to_tenths
from advisor.recommend.ranking.ordering import (
    Objection,
    Scope,
    build_scope,
    choose,
    find_best,
    find_runner_up,
    list_problems,
)
from advisor.recommend.ranking.preferences import build_preference_facts, find_reason_to_choose
from advisor.recommend.ranking.reasons import describe_cost, explain_choice
from advisor.recommend.ranking.requirements import list_requirements
from advisor.recommend.ranking.verdict import choose_design
from tests.support.tables import PUBLIC_NODES, named_cases, workers
from tests.support.versions import KUBERNETES, NEXT_KUBERNETES
from tests.unit.recommend.records import (
    ADVICE,
    AUTO_MODE,
    BUDGET,
    DEVELOPMENT,
    ERROR,
    IMPORTED,
    NAT,
    NO_ZONE_GOAL,
    OTHER_ERROR,
    OTHER_WARNING,
    SPOT,
    UNREAD_MODULE,
    WARNING,
    assumed,
    candidate,
    eks,
    finding,
    kops,
    line,
    sketch,
)

FINAL = Objection("{name} would {cost}, but erase data.")
SOFT = Objection("{name} would {cost}, but needs a new cluster.", is_final=False)
KNOWN = Scope(
    known_rules=frozenset({ERROR.rule, OTHER_ERROR.rule, WARNING.rule, OTHER_WARNING.rule})
)
LIMITED, LIMITED_DEVELOPMENT = eks({BUDGET: 1000}), eks({BUDGET: 1000}, DEVELOPMENT)
MORE_WORK = eks({"platform.gitops": "argo-cd"})
OLDER = eks({"kubernetes.version": "1.35"})
UNKNOWN_GOAL = assumed("goals.survive_zone_loss")
UNPRICED = {"lines": [line(None)]}


def compare(one, other, *, shared=None, by_cost=True):
    """Return candidates A and B, and the step that B fails."""
    a, b = (candidate(n, **(shared or {}) | each) for n, each in (("A", one), ("B", other)))
    best, failed = choose([b, a], by_cost=by_cost)
    assert a in best
    return a, b, failed.get(b)


@named_cases(
    "one, other, shared, step",
    {
        "an objection outweighs an error": (
            {"fired": [ERROR]},
            {"objection": FINAL},
            {},
            "OBJECTION",
        ),
        "a new error outweighs two known ones": (
            {"fired": [ERROR, OTHER_ERROR]},
            {"fired": [finding("NET-906", "error")]},
            {"scope": KNOWN},
            "NEW_ERROR",
        ),
        "an error outweighs a goal": ({"zone": "down"}, {"fired": [ERROR]}, {}, "ERROR"),
        "a goal outweighs the budget": (
            {"usd": 2000},
            {"zone": "degraded"},
            {"design": LIMITED},
            "GOAL",
        ),
        "down is worse than degraded": ({"zone": "degraded"}, {"zone": "down"}, {}, "GOAL"),
        "the API counts too": ({"zone": "down"}, {"zone": ("down", "down")}, {}, "GOAL"),
        "the budget outweighs a warning": (
            {"fired": [WARNING]},
            {"usd": 1001},
            {"design": LIMITED},
            "BUDGET",
        ),
        "development takes a warning to come closer": (
            {"usd": 1100, "fired": [WARNING]},
            {"usd": 1500},
            {"design": LIMITED_DEVELOPMENT},
            "DEVELOPMENT_BUDGET",
        ),
        "production does not": (
            {"usd": 1500},
            {"usd": 1100, "fired": [WARNING]},
            {"design": LIMITED},
            "WARNING",
        ),
        "a new warning outweighs two known ones": (
            {"fired": [WARNING, OTHER_WARNING]},
            {"fired": [finding("NET-906", "warning")]},
            {"scope": KNOWN},
            "NEW_WARNING",
        ),
        "a warning outweighs a disruption": (
            {"objection": SOFT},
            {"fired": [WARNING]},
            {},
            "WARNING",
        ),
        "a disruption outweighs a saving": ({}, {"usd": 500, "objection": SOFT}, {}, "DISRUPTION"),
        "closer to the budget": (
            {"usd": 1100},
            {"usd": 1130},
            {"design": LIMITED},
            "CLOSEST_TO_BUDGET",
        ),
        "not while a goal is missed": (
            {"usd": 1100},
            {"usd": 1130},
            {"design": LIMITED, "zone": "down"},
            "SMALL_COST",
        ),
        "cost outweighs work": ({"design": MORE_WORK}, {"usd": 1051}, {}, "COST"),
        "work outweighs 5%": ({"usd": 1050}, {"design": MORE_WORK}, {}, "OPERATIONS"),
        "a small saving": ({}, {"usd": 1030}, {}, "SMALL_COST"),
        "no saving worth a change": ({}, {"usd": 1009}, {}, None),
        "advice does not count": ({}, {"fired": [ADVICE]}, {}, None),
        "an ignored warning": (
            {},
            {"fired": [WARNING]},
            {"scope": Scope(None, frozenset({WARNING.rule}))},
            None,
        ),
    },
)
def test_deciding_step(one, other, shared, step):
    assert compare(one, other, shared=shared)[2] is (step and getattr(ordering, f"{step}_TEST"))


@named_cases(
    "one, other, shared",
    {
        "a large saving": ({}, {"usd": 2000}, {}),
        "less work": ({}, {"design": MORE_WORK}, {}),
        "closer to the budget": ({"usd": 1100}, {"usd": 2000}, {"design": LIMITED_DEVELOPMENT}),
    },
)
def test_cost_does_not_decide_a_setting_whose_value_it_cannot_show(one, other, shared):
    assert compare(one, other, shared=shared, by_cost=False)[2] is None


@named_cases(
    "one, other, preference",
    {
        "a preference outweighs the cost": (
            {"usd": 2000},
            {"design": eks(SPOT)},
            "on-demand-in-production",
        ),
        "a minor one outweighs 5%": ({"usd": 1050}, {"design": OLDER}, "recommended-version"),
        "but not more": ({"design": OLDER}, {"usd": 1051}, None),
        "it must apply to both": ({"design": eks(DEVELOPMENT, SPOT), "usd": 500}, {}, None),
        "an import does not show the setting": (
            {"design": eks(assumed("network.node_subnets")), "usd": 500},
            {},
            None,
        ),
    },
)
def test_deciding_preference(one, other, preference):
    test = compare(one, other)[2]
    assert (test.preference and test.preference.id) == preference


@named_cases(
    "question, winner", {"its own question": ("pool-types", "A"), "another one": ("mesh", "B")}
)
def test_a_preference_for_one_question(question, winner):
    scope, large = Scope(question=question), workers(instance_types=["m6i.8xlarge"])
    many = candidate("A", 2000, eks(workers(min=9, desired=9, max=9)), scope=scope)
    assert find_best([many, candidate("B", 1000, eks(large), scope=scope)]).name == winner


@named_cases(
    "rivals, name, step",
    {
        "the cheaper of two equivalent ones": ([{"usd": 1005}, {"usd": 1001}], "1", None),
        "the one that lasts longest": (
            [{"fired": [ERROR]}, {"usd": 2000}],
            "1",
            ordering.COST_TEST,
        ),
        "the better of two that fail together": (
            [{"usd": 3000}, {"usd": 2000}],
            "1",
            ordering.COST_TEST,
        ),
    },
)
def test_runner_up(rivals, name, step):
    others = [candidate(str(index), **each) for index, each in enumerate(rivals)]
    found, test = find_runner_up(candidate("A"), others)
    assert (found.name, test) == (name, step)


@named_cases(
    "found, counts",
    {
        "a warning": (WARNING, True),
        "advice": (ADVICE, False),
        "a placeholder": (finding("CP-035", "warning"), False),
        "the budget": (finding("GOAL-001", "warning", BUDGET), False),
    },
)
def test_problems(found, counts):
    assert bool(list_problems(sketch(fired=[found]))) is counts


@named_cases(
    "topics, ignored",
    {
        "any field": ((), set()),
        "its topic": (("network.",), set()),
        "another": (("nodes.",), {"NET-2"}),
    },
)
def test_only_warnings_about_another_topic_are_ignored(topics, ignored):
    current = sketch(fired=[finding("NET-1", "error", NAT), finding("NET-2", "warning", NAT)])
    scope = build_scope(current, *topics)
    assert (scope.ignored_rules, scope.known_rules) == (ignored, {"NET-1", "NET-2"})


TARGET = "goals.availability_percent"


@named_cases(
    "changes, stated, expected, meets_goals",
    {
        "no goal": ({}, {}, {}, True),
        "an error": ({}, {"fired": [ERROR]}, {}, False),
        "exactly the budget": ({BUDGET: 1000}, {}, {"budget": True}, True),
        "a dollar over it": ({BUDGET: 999}, {}, {"budget": False}, False),
        "at least the budget": ({BUDGET: 1000}, UNPRICED, {"budget": None}, True),
        "at least a dollar over it": ({BUDGET: 999}, UNPRICED, {"budget": False}, False),
        "a scenario is survived": ({"goals.required_scenarios": ["sts"]}, {}, {"sts": True}, True),
        "it is not": (
            {"goals.required_scenarios": ["sts"]},
            {"sts": "down"},
            {"sts": False},
            False,
        ),
        "it may be": (
            {"goals.required_scenarios": ["sts"]},
            {"sts": "unknown"},
            {"sts": None},
            False,
        ),
        "a need": ({"goals.allow_spot": False} | SPOT, {}, {"spot": False}, False),
        "a target is out of reach": (
            {},
            {"fired": [WARNING, finding("GOAL-9", "warning", TARGET)]},
            {"availability-target": False},
            False,
        ),
        "advice about a target": ({}, {"fired": [finding("GOAL-9", "advice", TARGET)]}, {}, True),
    },
)
def test_requirements(changes, stated, expected, meets_goals):
    measured = candidate("A", 1000, eks(NO_ZONE_GOAL, changes), **stated)
    assert {each.id: each.met for each in list_requirements(measured.evaluation)} == expected
    assert measured.meets_goals is meets_goals


SAVES, SAME = "B would save $100/month.", "B would cost the same."
SAME_AND = "B would cost the same, and"
KEEPS_WORKING = "It keeps working when an AZ is down"
NO_SPOT = {"goals.allow_spot": False}
ACCESS = {"goals.needs_control_plane_access": True}


@named_cases(
    "one, other, shared, reason",
    {
        "a tie": ({}, {}, {}, "It meets your requirements. So does B, which would cost the same."),
        "cost": (
            {},
            {"usd": 1200},
            {},
            "It meets your requirements. It costs $200/month less than B.",
        ),
        "both miss a goal": (
            {},
            {},
            {"zone": "down"},
            "It comes closest to your requirements. So does B, which would cost the same.",
        ),
        "both miss the budget": (
            {},
            {},
            {"design": LIMITED, "usd": 2000},
            "It comes closest to your requirements. So does B, which would cost the same.",
        ),
        "assumed goals": (
            {},
            {},
            {"design": eks(UNKNOWN_GOAL)},
            (
                "It meets the assumed requirements as well as any option. "
                "So does B, which would cost the same."
            ),
        ),
        "a preference": (
            {},
            {"design": eks(PUBLIC_NODES), "usd": 900},
            {},
            f"Nodes are not reachable from the internet. {SAVES}",
        ),
        "less work": (
            {},
            {"design": MORE_WORK},
            {},
            f"It leaves you no GitOps controller to manage. {SAME}",
        ),
        "an objection": ({}, {"objection": FINAL}, {}, "B would cost the same, but erase data."),
        "an objection after a preference": (
            {},
            {"objection": FINAL, "design": eks(PUBLIC_NODES)},
            {},
            "Nodes are not reachable from the internet. B would cost the same, but erase data.",
        ),
        "an objection that states the merit": (
            {},
            {"objection": FINAL._replace(states_merit=True), "design": eks(PUBLIC_NODES)},
            {},
            "B would cost the same, but erase data.",
        ),
        "within the budget": (
            {},
            {"usd": 1200},
            {"design": LIMITED},
            "It stays within your budget of $1,000. B would cost $200/month more.",
        ),
        "closest to the budget": (
            {"usd": 1100},
            {"usd": 1200},
            {"design": LIMITED},
            "It comes closest to your budget of $1,000. B would cost $100/month more.",
        ),
        "closest to a development budget": (
            {"usd": 1100},
            {"usd": 1200},
            {"design": LIMITED_DEVELOPMENT},
            "It comes closest to your budget of $1,000. B would cost $100/month more.",
        ),
        "an error": (
            {},
            {"fired": [ERROR]},
            {},
            f'{SAME_AND} would raise the error "Title of NET-901".',
        ),
        "the warning that only the other has": (
            {"fired": [ERROR]},
            {"fired": [ERROR, WARNING]},
            {},
            f'{SAME_AND} would raise the warning "Title of NET-903".',
        ),
        "a goal says more than its error": (
            {},
            {"usd": 900, "zone": "down", "fired": [ERROR]},
            {},
            (
                f"{KEEPS_WORKING}, as you require. "
                f"{SAVES} That would leave workloads down in that failure."
            ),
        ),
        "a loss does not follow from unpriced charges": (
            {},
            {"zone": "down"} | UNPRICED,
            {},
            (
                f"{KEEPS_WORKING}, as you require. B would add unpriced charges, and would "
                "leave workloads down in that failure."
            ),
        ),
        "the API": (
            {},
            {"zone": ("degraded", "down")},
            {},
            (
                f"{KEEPS_WORKING}, as you require. "
                f"{SAME_AND} would leave the API down in that failure."
            ),
        ),
        "both lose something": (
            {"zone": "degraded"},
            {"zone": ("down", "down")},
            {},
            (
                "It loses the least when an AZ is down. "
                f"{SAME_AND} would leave workloads down in that failure."
            ),
        ),
        "the goal that only the other misses": (
            {"zone": "down"},
            {"zone": "down", "sts": "unknown"},
            {"design": eks({"goals.required_scenarios": ["sts"]})},
            (
                "It keeps working when STS is down, as you require. "
                f"{SAME_AND} may not survive that failure."
            ),
        ),
        "access to etcd": (
            {"design": kops(ACCESS)},
            {"design": eks(ACCESS)},
            {},
            (
                "It gives you the API server flags and access to etcd that you need. "
                f"{SAME_AND} would give you neither."
            ),
        ),
        "a target": (
            {},
            {"fired": [finding("GOAL-9", "warning", TARGET)]},
            {},
            (
                'It meets your goal "Availability target". '
                f"{SAME_AND} would miss that goal: title of GOAL-9."
            ),
        ),
    },
)
def test_reason(one, other, shared, reason):
    a, b, test = compare(one, other, shared=shared)
    assert explain_choice(a, b, test, "It", {b: test} if test else None) == reason


@named_cases(
    "third, merit",
    {
        "a cheaper one misses a scenario": ({"usd": 999}, f"{KEEPS_WORKING}, as you require."),
        "it is no cheaper": ({}, "It meets your requirements."),
        "it fails for another reason": (
            {"usd": 999, "objection": FINAL},
            "It meets your requirements.",
        ),
    },
)
def test_the_goal_that_rules_out_a_cheaper_candidate_is_named(third, merit):
    a, b, c = candidate("A"), candidate("B", 2000), candidate("C", zone="down", **third)
    failed = choose([a, b, c]).failed
    assert explain_choice(a, b, failed[b], "It", failed).startswith(merit)


@named_cases(
    "name, is_unnamed, opening",
    {
        "a lowercase name": ("shop", False, "Choosing shop would"),
        "a description": ("the current design", True, "The current design would"),
        "a description that starts with a tool": ("kops alone", True, "kops alone would"),
    },
)
def test_a_name_keeps_its_case(name, is_unnamed, opening):
    rival = replace(candidate(name, fired=[ERROR]), is_unnamed=is_unnamed)
    assert explain_choice(candidate("A"), rival, ordering.ERROR_TEST, "It").startswith(opening)


@named_cases(
    "base, other, text",
    {
        "the rounded totals differ": ({"usd": 100.4}, {"usd": 100.6}, "cost $1/month more"),
        "they are equal": ({"usd": 99.6}, {"usd": 100.4}, "cost the same"),
        "a new charge": ({}, UNPRICED, "add unpriced charges"),
        "a charge ends": (UNPRICED, {}, "end unpriced charges"),
    },
)
def test_cost_in_a_sentence(base, other, text):
    assert describe_cost(candidate("", **base), candidate("", **other)) == text


NO_INGRESS = eks({"load_balancing.kind": "none"})
NORMAL, WAIT = (eks({CAPACITY_FIELD: level}) for level in ("normal", "wait"))
UNKNOWN_SIZE = update_origin(
    eks({"workload.daemonsets": 7, "nodes.pools": []}),
    assumed=dict.fromkeys(("workload.pods", "nodes.pools")),
)
GAP = {"omitted": [UNREAD_MODULE]}


def app(**fields):
    return {"design": eks({"workload.applications": [{"name": "web"} | fields]})}


@named_cases(
    "designs, winner, ending",
    {
        "one design": ([{}], 0, "A is the only design."),
        "the cheaper": ([{"usd": 1200}, {}], 1, "It costs $200/month less than A."),
        "the same cost": ([{}, {}], None, "equivalent for these requirements and cost the same."),
        "a small difference": ([{"usd": 1005}, {}], None, "differ by only $5/month."),
        "a tie with an unpriced charge": (
            [UNPRICED, {"usd": 1005}],
            None,
            "the cost of VPN is unknown.",
        ),
        "a tie with a gap in the dearer one": (
            [{}, {"usd": 1005} | GAP],
            None,
            "module.vpc is unknown.",
        ),
        "another node group for an application": (
            [app(), app(runs_on="workers") | {"usd": 1200}],
            0,
            "than B.",
        ),
        "another workload": (
            [{}, {"design": eks({"workload.pods": 7})}],
            None,
            "100 pods vs 7 pods), so none is the best.",
        ),
        "an unknown workload": (
            [{}, {"design": eks({"workload.daemonsets": 7}, assumed("workload.pods"))}],
            None,
            "The workload of B is unknown, so none is the best.",
        ),
        "an unknown size": (
            [{}, {"design": UNKNOWN_SIZE}],
            None,
            "The size of B is unknown, so none is the best.",
        ),
        "another budget": (
            [{}, {"design": LIMITED}],
            None,
            "different budgets (not set vs 1000), so none is the best.",
        ),
        "another budget and workload": (
            [{}, {"design": eks({BUDGET: 1000, "workload.pods": 7})}],
            None,
            "not set vs 1000), so none is the best.",
        ),
        "other scenarios in imports": (
            [
                {"design": eks(IMPORTED)},
                {"design": eks(IMPORTED, {"goals.required_scenarios": ["sts"]})},
            ],
            None,
            "(AZ down vs AZ down, STS down), so none is the best.",
        ),
        "the cheaper lacks a capability": (
            [{"design": NO_INGRESS, "usd": 500}, {}],
            None,
            "meet different requirements. In A, no load balancer receives ingress traffic.",
        ),
        "the one with the capability has an error": (
            [{"design": NO_INGRESS}, {"fired": [ERROR]}],
            0,
            '"Title of NET-901".',
        ),
        "a missing price would decide": (
            [UNPRICED, {"design": MORE_WORK}],
            None,
            "Part of the cost of A has no price, so the totals do not compare.",
        ),
        "a gap of the other would": (
            [{}, {"design": MORE_WORK} | GAP],
            None,
            "B has no price, so the totals do not compare.",
        ),
        "a minor preference is close too": (
            [UNPRICED, {"design": OLDER}],
            None,
            "the totals do not compare.",
        ),
        "both lack the same price": ([UNPRICED, {"design": MORE_WORK} | UNPRICED], 0, SAME),
        "only the loser lacks a price": (
            [{}, {"design": MORE_WORK} | UNPRICED],
            0,
            "add unpriced charges.",
        ),
        "an error decides despite a missing price": (
            [UNPRICED, {"fired": [ERROR]}],
            0,
            'NET-901".',
        ),
        "so does a preference": (
            [UNPRICED, {"design": eks(PUBLIC_NODES)}],
            0,
            "end unpriced charges.",
        ),
        "a need for the control plane": (
            [{}, {"design": kops(ACCESS)}],
            0,
            "Choose B if you need API server flags or access to etcd.",
        ),
        "both serve that need": (
            [{"design": kops()}, {"design": kops(ACCESS), "usd": 1200}],
            0,
            "than B.",
        ),
        "the normal load": (
            [{}, {"design": NORMAL, "zone": "degraded"}],
            0,
            "Choose B if the normal load is enough after an AZ outage.",
        ),
        "waiting": (
            [{"design": NORMAL}, {"design": WAIT, "zone": "degraded"}],
            0,
            "Choose B if pods may wait for new nodes after an AZ outage.",
        ),
        "a lower level that loses on cost": ([{}, {"design": NORMAL, "usd": 1200}], 0, "than B."),
        "the same level": (
            [{"design": NORMAL}, {"design": NORMAL, "zone": "down"}],
            0,
            "in that failure.",
        ),
        "a higher level": ([{"design": NORMAL}, {"zone": "down"}], 0, "in that failure."),
        "Auto Mode": (
            [{}, {"design": eks(AUTO_MODE)}],
            0,
            "Choose B if you want AWS to operate the nodes.",
        ),
        "both on Auto Mode": (
            [{"design": eks(AUTO_MODE)}, {"design": eks(AUTO_MODE), "usd": 1200}],
            0,
            "than B.",
        ),
    },
)
def test_verdict(designs, winner, ending):
    verdict = choose_design([sketch(**each) for each in designs], "AB"[: len(designs)])
    assert (verdict.winner, verdict.reason[-len(ending) :]) == (winner, ending)


def test_designs_are_compared_at_the_highest_capacity_level_among_them():
    asked, lower = [], sketch(900, WAIT)
    lower.scenarios.at_level = lambda level: asked.append(level) or sketch(zone="down").scenarios
    assert (choose_design([lower, sketch(1000, NORMAL)]).winner, asked) == (1, ["normal"])


@named_cases(
    "value, recommended, condition",
    {
        "in general": ("2", "1", "workloads must keep running through an AZ outage"),
        "over one answer": ("2", "3", "your Region or VPC offers only two"),
        "no known reason": ("4", "3", ""),
    },
)
def test_when_to_choose_another_option(value, recommended, condition):
    assert find_reason_to_choose("zone-count", value, recommended) == condition


@named_cases(
    "design",
    {
        "an older design": OLDER,
        "a newer import": eks(IMPORTED, {"kubernetes.version": NEXT_KUBERNETES}),
    },
)
def test_the_presets_version_is_recommended(design):
    version = build_preference_facts(sketch(1000, design))["recommended_version"]
    assert version == KUBERNETES


def test_objectives_are_whole_numbers():
    assert compute_objectives(sketch(12.34))[0] == 1234
    assert [round_to_tenths(minutes) for minutes in (0.24, 0.25)] == [2, 3]
