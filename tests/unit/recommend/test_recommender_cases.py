"""Which way an answer takes through the recommender, and which questions get a recommendation."""

from types import SimpleNamespace

import pytest

from advisor.changes.losses import Loss, LossKind
from advisor.model import paths
from advisor.model.derived_fields import HELD_TYPES, update_origin
from advisor.model.design import SetAside
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend import recommender
from advisor.recommend.answers.applying import AnswerContext, get_question
from advisor.recommend.answers.estimates import CPU_REQUESTS
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.options.option_rows import OptionRow
from advisor.recommend.ranking.ordering import Criterion, Objection
from advisor.recommend.recommender import Recommender, list_architecture_questions
from advisor.recommend.stages import Choice
from advisor.sizing import shortlist
from tests.support.tables import EXISTING_SUBNETS, A, B, named_cases, sizes, workers
from tests.unit.recommend.records import (
    CATALOG,
    ENGINE,
    EXISTS,
    IMPORTED,
    KARPENTER,
    NAT,
    TOOL,
    WARNING,
    ask,
    assumed,
    eks,
    finding,
    group,
    groups,
    kops,
    mark,
    reject_workload,
    requests,
    sketch,
)

SMALL = requests(10) | workers(instance_types=["m6i.2xlarge"])  # a node in each AZ is enough
PLAIN, DERIVED = eks(SMALL), mark(eks(SMALL))
HELD = mark(PLAIN, held=[ENGINE, HELD_TYPES])
KEEPS = AnswerContext(keeps_answers=True)


def start(run=None, evaluate=None):
    return Recommender(evaluate or (lambda d: sketch(1000, d)), CATALOG, context=run)


def fix(question, value, pool=None):
    return AnswerContext(fixed={(question, pool): value})


@pytest.fixture
def steps(monkeypatch):
    """Record the steps of an edit. Each returns its design as it is."""
    taken = []
    positions = {
        "restore_answers": ("restore", 0),
        "follow_changes": ("count", 1),
        "replace_unusable_karpenter": ("karpenter", 1),
        "set_answers_aside": ("aside", 1),
    }
    for function, (name, index) in positions.items():
        monkeypatch.setattr(
            edit_module, function, lambda *given, n=name, i=index: taken.append(n) or given[i]
        )

    def derive(given, _):
        taken.append("derive")
        return Derivation(given.design, None, {}, (), None)

    monkeypatch.setattr(edit_module, "derive_design", derive)
    monkeypatch.setattr(recommender, "hold_stored_nodes", lambda d, _: taken.append("hold") or d)
    return taken


@named_cases(
    "design, answer, run, expected",
    {
        "a preset": (PLAIN, ask("nat", "single"), KEEPS, "hold"),
        "the wizard": (DERIVED, ask("nat", "single"), KEEPS, "hold restore derive aside"),
        "the wizard confirms an answer": (
            DERIVED,
            ask("nat", "per-zone"),
            KEEPS,
            "hold restore derive aside",
        ),
        "a description": (DERIVED, ask("title", "Shop"), KEEPS, ""),
        "a node group": (DERIVED, ask("pool-max", 9, "workers"), KEEPS, "hold derive"),
        "a single answer": (DERIVED, ask("nat", "single"), None, "hold karpenter"),
        "the same single answer": (DERIVED, ask("nat", "per-zone"), None, "karpenter"),
        "a single move": (DERIVED, ask("zone-count", 2), None, "hold karpenter aside"),
        "a single answer in a running cluster": (
            mark(eks(SMALL, EXISTS)),
            ask("nat", "single"),
            None,
            "hold",
        ),
        "a single answer beside a fixed platform": (
            DERIVED,
            ask("nat", "single"),
            fix("autoscaler", "cluster-autoscaler"),
            "hold",
        ),
        "another platform": (DERIVED, ask("autoscaler", "karpenter"), None, "hold derive"),
        "the same platform": (DERIVED, ask("autoscaler", "cluster-autoscaler"), None, ""),
        "a platform of another control plane": (
            mark(kops(SMALL)),
            ask("autoscaler", "auto-mode"),
            None,
            "hold",
        ),
    },
)
def test_steps_of_an_answer(steps, design, answer, run, expected):
    assert answer.is_set_in(start(run).apply(design, *answer))
    assert steps == expected.split()


@named_cases(
    "design, expected", {"derived": (DERIVED, "hold derive"), "a preset": (PLAIN, "hold count")}
)
def test_steps_of_a_fix(steps, design, expected):
    start().edit(design, [{NAT: "single"}])
    assert steps == expected.split()


def test_the_stored_nodes_of_each_design_are_checked_once(steps):
    advisor = start()
    for design in (DERIVED, DERIVED, HELD):
        assert advisor.edit(design, ()).design is design
    assert steps.count("hold") == 2


@named_cases(
    "engine, held",
    {
        "another platform": ("karpenter", ()),
        "the same one": ("cluster-autoscaler", (ENGINE, HELD_TYPES)),
    },
)
def test_only_a_new_answer_ends_a_hold(steps, engine, held):
    assert start(KEEPS).apply(HELD, *ask("autoscaler", engine)).origin.held == held


def test_a_vpc_returns_with_its_region(steps):
    values = EXISTING_SUBNETS | {"placement.region": "eu-central-1"}
    abroad = mark(
        eks(
            {
                "placement.region": "eu-west-1",
                "placement.zones": ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
            }
        )
    )
    abroad = update_origin(abroad, set_aside={"network.vpc_id": SetAside(values=values)})
    assert start(KEEPS).apply(abroad, *ask("region", "eu-central-1")).network.vpc_id == "vpc-1"


@named_cases(
    "is_preset, answer, vcpus, is_marked",
    {
        "more pods in a preset": (True, ask("pods", 20), 4, True),
        "a largest pod in a preset": (True, ask("largest-pod-cpu", 1), 2.8, True),
        "the same pods": (True, ask("pods", 10), 2, False),
        "another question": (True, ask("nat", "single"), 2, False),
        "more pods in a file": (False, ask("pods", 20), 2, False),
    },
)
def test_a_presets_requests_follow_a_new_workload(is_preset, answer, vcpus, is_marked):
    after = start(AnswerContext(is_preset=is_preset)).apply(PLAIN, *answer)
    assert (after.workload.cpu_requests_vcpus, CPU_REQUESTS in after.origin.derived) == (
        vcpus,
        is_marked,
    )


def test_results_are_kept_for_one_design():
    advisor, question = start(), get_question("flow-logs")
    advice, row = advisor.advise(PLAIN, question), advisor.preview(PLAIN, question, True)
    assert advisor.advise(PLAIN, question) is advice
    assert row in advice.rows
    assert advisor.advise(
        eks(SMALL, {"network.flow_logs": True}), question
    ).current_row.option.value


@named_cases(
    "question, pool, values",
    {
        "a switch": ("flow-logs", None, {True, False}),
        "a choice": ("node-subnets", None, {"private", "public"}),
        "a number": ("pods", None, set()),
        "a long list": ("region", None, set()),
        "several values": ("protocols", None, set()),
        "a minimum with spare nodes": ("pool-min", "workers", {3, 9}),
        "a maximum with spare nodes": ("pool-max", "workers", {6, 18}),
    },
)
def test_options(question, pool, values):
    options = start().list_options(eks(SMALL, sizes(9, 9, 18)), get_question(question), pool)
    assert {option.value for option in options} == values


@named_cases(
    "planned, added",
    {
        "none": (None, []),
        "the group's own": (["m6i.2xlarge"], []),
        "another": (["x2idn.metal"], [["x2idn.metal"]]),
    },
)
def test_the_planned_type_is_an_option(monkeypatch, planned, added):
    own = (recommender.node_options.describe_instance_types(["m6i.2xlarge"], PLAIN, CATALOG),)
    monkeypatch.setattr(recommender.node_options, "list_instance_type_options", lambda *_: own)
    monkeypatch.setattr(
        recommender, "choose_instance_types", lambda *_: planned and Choice(planned, "")
    )
    options = start().list_options(PLAIN, get_question("pool-types"), "workers")
    assert [option.value for option in options] == [["m6i.2xlarge"], *added]


@named_cases(
    "design, answer, switch",
    {
        "no switch": (PLAIN, ask("nat", "single"), ""),
        "the control plane itself": (PLAIN, ask("control-plane", False), ""),
        "a tool for the same control plane": (PLAIN, ask("tool", "eksctl"), ""),
        "a tool that leaves EKS": (PLAIN, ask("tool", "kops"), "self-managed"),
        "a tool for EKS": (kops(SMALL), ask("tool", "eksctl"), "EKS"),
        "an option of kops": (PLAIN, ask("cni", "kindnet"), "kops"),
        "an option of EKS": (kops(SMALL), ask("autoscaler", "auto-mode"), "EKS with eksctl"),
        "an option of another self-managed tool": (
            kops(SMALL),
            ask("etcd-topology", "dedicated"),
            "CloudFormation",
        ),
    },
)
def test_the_switch_that_a_row_names(design, answer, switch):
    assert start().preview(design, *answer).option.switches_to == switch


def test_a_row_that_conflicts_with_a_fixed_answer_is_rejected():
    row = start(fix("control-plane", True)).preview(PLAIN, *ask("etcd-topology", "stacked"))
    assert (row.evaluation, row.option.switches_to) == (None, "")
    assert "fixed answer control-plane=true" in row.refused


def test_a_type_outside_the_options_is_described():
    row = start().preview(PLAIN, *ask("pool-types", ["r6i.8xlarge", "r6a.8xlarge"], "workers"))
    assert (row.option.label, row.option.tradeoff[:17]) == (
        "r6i.8xlarge and 1 more",
        "32 vCPUs, 256 GiB",
    )


@pytest.fixture
def stages(monkeypatch):
    """State what the stages choose. ``free`` applies once the answer is taken back."""
    state = SimpleNamespace(choices={}, free=None, calls=[])

    def derive(design, run, context, *, keep_answers):
        state.calls.append(SimpleNamespace(design=design, run=run, keep_answers=keep_answers))
        is_free = state.free and len(state.calls) > 1
        evaluation = sketch(1000, design)
        return Derivation(
            design, evaluation, state.free if is_free else state.choices, (), evaluation
        )

    monkeypatch.setattr(recommender, "derive_recommended", derive)
    return state


@named_cases(
    "design, question, note",
    {
        "a need": (PLAIN, "environment", "This depends on your requirements"),
        "a number that is a need": (PLAIN, "pods", "This depends on your requirements"),
        "the traffic": (PLAIN, "clients", "This depends on your requirements"),
        "the name": (PLAIN, "name", ""),
        "the Region": (PLAIN, "region", "Choose by your users"),
        "a number": (PLAIN, "backend-replicas", "This is your choice."),
        "several values": (PLAIN, "alerts", "This is your choice."),
        "a text": (PLAIN, "git-url", ""),
        "a setting": (PLAIN, "flow-logs", "This is your choice: all"),
        "an assumed answer": (
            eks(SMALL, assumed("network.flow_logs")),
            "flow-logs",
            "The imported file",
        ),
        "a stage without a choice": (PLAIN, "node-subnets", ""),
        "a stage that needs the environment": (
            eks(SMALL, assumed("goals.environment")),
            "node-subnets",
            "Set the environment",
        ),
        "no goal needs a second Region": (PLAIN, "region-mode", "This is your choice"),
    },
)
def test_no_recommendation(stages, design, question, note):
    advice = start().advise(design, get_question(question))
    assert advice.recommendation is None
    assert advice.note.startswith(note)
    assert bool(advice.note) is bool(note)


@named_cases(
    "design, question, value",
    {
        "a stage": (PLAIN, "node-subnets", "public"),
        "custom networking": (PLAIN, "custom-networking", False),
        "a second Region": (PLAIN, "region-mode", "warm-standby"),
        "an internal API": (kops(SMALL), "api-scheme", "internal"),
    },
)
def test_a_stage_decides(stages, design, question, value):
    stages.choices = {question: Choice(value, "Why.")}
    found = start().advise(design, get_question(question)).recommendation
    assert (found.value, found.reason) == (value, "Why.")


@named_cases("count, zones", {"two": (2, [A, B]), "no choice": (None, None)})
def test_the_advice_on_the_azs_is_that_on_their_number(stages, count, zones):
    stages.choices = {"zone-count": Choice(count, "Why.")} if count else {}
    found = start().advise(PLAIN, get_question("zones")).recommendation
    assert (found and list(found.value)) == zones


def test_the_capacity_level_follows_the_environment():
    assert start().advise(PLAIN, get_question(CAPACITY_FIELD)).recommendation.value == "normal"


SUBNETS = "network.node_subnets"
PUBLIC, PRIVATE = Choice("public", "Why."), Choice("private", "Why.")


@named_cases(
    "design, run, first, expected",
    {
        "a derived answer": (DERIVED, None, PRIVATE, ("private", "Why.", 1)),
        "a given answer is taken back": (
            mark(PLAIN, SUBNETS),
            None,
            PRIVATE,
            ("public", "Why.", 2),
        ),
        "unless the stage keeps it": (
            mark(PLAIN, SUBNETS),
            None,
            PRIVATE._replace(criterion=Criterion.KEEP),
            ("private", "Why.", 1),
        ),
        "an answer of this run in a preset": (
            PLAIN,
            AnswerContext(answers={("node-subnets", None): ask("node-subnets", "private")}),
            PRIVATE,
            ("public", "Why.", 2),
        ),
        "one that no longer holds": (
            PLAIN,
            AnswerContext(answers={("node-subnets", None): ask("node-subnets", "public")}),
            PRIVATE,
            ("private", "Why.", 1),
        ),
        "a fixed answer": (
            PLAIN,
            fix("node-subnets", "private"),
            PUBLIC,
            ("private", "You fixed this answer.", 0),
        ),
    },
)
def test_the_choice_without_the_answer(stages, steps, design, run, first, expected):
    question = "node-subnets"
    stages.choices, stages.free = {question: first}, {question: PUBLIC}
    found = start(run).advise(design, get_question(question)).recommendation
    assert (found.value, found.reason, len(stages.calls)) == expected
    for call in stages.calls[1:]:
        assert (call.run.fixed, SUBNETS in call.design.origin.given) == ({}, False)


@named_cases(
    "design, keeps, sized",
    {
        "a derived design without its holds": (HELD, True, set()),
        "a preset on its present nodes": (PLAIN, False, {"workers"}),
        "a budget may change them": (eks(SMALL, {"goals.monthly_budget_usd": 900}), False, set()),
    },
)
def test_what_the_stages_choose_for(stages, design, keeps, sized):
    advisor = start()
    for question in ("nat", "cni"):
        assert advisor.find_departure(design, get_question(question), None) is None
    (call,) = stages.calls
    assert (call.keep_answers, call.run.sized_groups, call.design.origin.held) == (keeps, sized, ())


def test_a_given_tool_is_not_taken_back(stages):
    stages.choices = {"tool": Choice("cloudformation", "")}
    assert start().find_departure(mark(PLAIN, TOOL), get_question("tool"), None) is None
    assert len(stages.calls) == 1


def test_a_workload_that_cannot_run_has_no_choice(monkeypatch):
    monkeypatch.setattr(recommender, "derive_recommended", reject_workload)
    assert start().advise(PLAIN, get_question("node-subnets")).recommendation is None


def warn_without_flow_logs(design):
    return sketch(1000, design, fired=[] if design.network.flow_logs else [WARNING])


def warn_with_flow_logs(design):
    return sketch(1000, design, fired=[WARNING] if design.network.flow_logs else [])


@named_cases(
    "changes, evaluate, caution, needs_new_cluster",
    {
        "a planned cluster": ({}, warn_without_flow_logs, "", False),
        "an import": (IMPORTED, warn_without_flow_logs, "Caution: it loses data.", True),
        "an import that stays as it is": (IMPORTED, warn_with_flow_logs, "", False),
    },
)
def test_an_import_is_told_what_it_loses(
    monkeypatch, changes, evaluate, caution, needs_new_cluster
):
    monkeypatch.setattr(
        recommender, "list_losses", lambda *_: (Loss(LossKind.DATA, "", "it loses data"),)
    )
    monkeypatch.setattr(OptionRow, "replaces_cluster", property(lambda row: bool(row.running)))
    found = (
        start(None, evaluate).advise(eks(SMALL, changes), get_question("flow-logs")).recommendation
    )
    assert (found.caution, found.needs_new_cluster) == (caution, needs_new_cluster)


FINAL, SOFT, RISK = Objection("Final."), Objection("Soft.", is_final=False), Objection("Risk.")


@named_cases(
    "objection, risk, value, reason",
    {
        "none": (None, None, True, "would raise"),
        "a warning outweighs a disruption": (SOFT, None, True, "would raise"),
        "an unknown risk": (None, RISK, None, None),
        "an unknown risk beside a disruption": (SOFT, RISK, None, None),
        "a final objection": (FINAL, None, None, None),
    },
)
def test_objections_to_a_remedy(monkeypatch, objection, risk, value, reason):
    monkeypatch.setattr(recommender, "find_objection", lambda *_: objection)
    monkeypatch.setattr(recommender, "find_unknown_risk", lambda _: risk)
    found = (
        start(None, warn_without_flow_logs).advise(PLAIN, get_question("flow-logs")).recommendation
    )
    assert (found and found.value) is value
    assert reason is None or reason in found.reason


SPARE = eks(SMALL, sizes(9, 9, 18))


def charge_per_node(design):
    return sketch(100 * design.nodes.pools[0].min, design)


@named_cases(
    "design, question, run, value, reason",
    {
        "the needed minimum": (
            PLAIN,
            "pool-min",
            None,
            3,
            "The cluster serves the peak of 3 vCPUs with one AZ down",
        ),
        "the needed maximum": (
            PLAIN,
            "pool-max",
            None,
            6,
            "The group can scale out to the peak of 3 vCPUs",
        ),
        "spare nodes": (
            SPARE,
            "pool-min",
            None,
            3,
            "It meets your requirements. It costs $600/month less",
        ),
        "a fixed count": (
            SPARE,
            "pool-min",
            fix("pool-min", 9, "workers"),
            9,
            "You fixed this answer.",
        ),
        "no AZ goal": (
            eks(SMALL, {"goals.survive_zone_loss": False}),
            "pool-min",
            None,
            3,
            "The cluster serves the usual requests of 2 vCPUs",
        ),
        "an unknown workload": (
            eks(assumed("workload.pods")),
            "pool-max",
            None,
            6,
            "The workload size is not set",
        ),
        "a NodePool": (
            eks(SMALL, KARPENTER, {CAPACITY_FIELD: "wait"}, sizes(9, 9, 18)),
            "pool-min",
            None,
            9,
            "A NodePool has no minimum size",
        ),
    },
)
def test_advice_on_a_count(design, question, run, value, reason):
    found = (
        start(run, charge_per_node).advise(design, get_question(question), "workers").recommendation
    )
    assert (found.value, found.reason[: len(reason)]) == (value, reason)


@named_cases("objection, value", {"no objection": (None, 3), "a disruption": (SOFT, 9)})
def test_a_saving_is_not_worth_a_disruption(monkeypatch, objection, value):
    monkeypatch.setattr(recommender, "find_objection", lambda *_: objection)
    advice = start(None, charge_per_node).advise(SPARE, get_question("pool-min"), "workers")
    assert advice.recommendation.value == value


@named_cases(
    "path, value",
    {"a warning about the nodes": ("nodes.pools[].min", 3), "another warning": (NAT, 9)},
)
def test_only_a_warning_about_the_nodes_decides_a_count(path, value):
    def evaluate(design):
        count = design.nodes.pools[0].min
        return sketch(
            10_000 - 1000 * count, design, fired=[finding("A-1", "warning", path)] * (count == 9)
        )

    # Nine nodes are cheaper here, and have the warning.
    found = start(None, evaluate).advise(SPARE, get_question("pool-min"), "workers").recommendation
    assert found.value == value


@named_cases(
    "planned, reason",
    {
        "the sizer's type": (Choice(["m6i.2xlarge"], "Why."), "Why."),
        "a type that the user set up": (None, "Fixed."),
    },
)
def test_advice_on_the_only_type(monkeypatch, planned, reason):
    own = (recommender.node_options.describe_instance_types(["m6i.2xlarge"], PLAIN, CATALOG),)
    monkeypatch.setattr(recommender.node_options, "list_instance_type_options", lambda *_: own)
    monkeypatch.setattr(recommender, "choose_instance_types", lambda *_: planned)
    monkeypatch.setattr(shortlist, "explain_fixed_instance_types", lambda *_: "Fixed.")
    assert (
        start().advise(PLAIN, get_question("pool-types"), "workers").recommendation.reason == reason
    )


@named_cases(
    "design, question, pool, run, value",
    {
        "another choice": (PLAIN, "node-subnets", None, None, "public"),
        "a fixed answer": (PLAIN, "node-subnets", None, fix("node-subnets", "private"), None),
        "an assumed answer": (eks(SMALL, assumed(SUBNETS)), "node-subnets", None, None, None),
        "the needed count": (PLAIN, "pool-min", "workers", None, None),
        "spare nodes": (SPARE, "pool-min", "workers", None, 3),
        "no recommendation": (PLAIN, "flow-logs", None, None, None),
        "an assumed capacity level": (
            eks(SMALL, assumed(CAPACITY_FIELD)),
            CAPACITY_FIELD,
            None,
            None,
            "normal",
        ),
    },
)
def test_departure(stages, design, question, pool, run, value):
    stages.choices = {"node-subnets": PUBLIC}
    found = start(run, charge_per_node).find_departure(design, get_question(question), pool)
    assert (found and found.recommendation.value) == value


def test_architecture_questions_are_listed_for_each_group():
    design = eks(groups(group("web"), group("7"), group("jobs", kind="fargate")))
    questions = [(decision.id, pool) for decision, pool in list_architecture_questions(design)]
    assert [pool for question, pool in questions if question == "pool-types"] == ["web", "1"]
    assert {("zone-count", None), ("nat", None)} <= set(questions)
    assert {"zones", "flow-logs"}.isdisjoint(question for question, _ in questions)


@named_cases("known_only, has_nat", {"all": (False, True), "only the known": (True, False)})
def test_advice_on_an_import(monkeypatch, known_only, has_nat):
    monkeypatch.setattr(Recommender, "advise", lambda self, design, decision, pool: decision.id)
    asked = list(start().iter_advice(eks(assumed(NAT)), known_only=known_only))
    assert ("nat" in asked, "cni" in asked) == (has_nat, True)


@named_cases(
    "changes, expected",
    {"a planned cluster": ({}, ("m6i.xlarge", 9)), "a running one": (EXISTS, ("m6i.2xlarge", 9))},
)
def test_following_the_advice_on_node_groups(monkeypatch, changes, expected):
    values = {"pool-types": ["m6i.xlarge"], "pool-max": 9, "nat": "single"}

    def find(self, design, decision, pool):
        value = values.get(decision.id)
        return value and SimpleNamespace(recommendation=SimpleNamespace(value=value))

    monkeypatch.setattr(Recommender, "find_departure", find)
    after = start().follow_node_group_advice(eks(SMALL, changes))
    pool = after.nodes.pools[0]
    assert (pool.instance_types[0], pool.max, after.network.nat.mode) == (*expected, "per-zone")


@named_cases(
    "design, keep, resizes, expected",
    {
        "a derived design": (DERIVED, False, True, (1, 6, ("left",))),
        "a preset whose answers stay": (PLAIN, True, True, (1, 6, ())),
        "a preset with the right nodes": (PLAIN, False, False, (1, 6, ("left",))),
        "a preset with other nodes": (PLAIN, False, True, (2, 9, ("left",))),
    },
)
def test_accepting_all(stages, monkeypatch, design, keep, resizes, expected):
    def follow(self, design):
        return paths.replace(design, workers(max=9)) if resizes else design

    monkeypatch.setattr(Recommender, "follow_node_group_advice", follow)
    monkeypatch.setattr(Recommender, "list_departures", lambda *_: ("left",))
    answers = {
        (a.decision.id, None): a for a in (ask("nat", "per-zone"), ask("vpc-range", "10.0.0.0/16"))
    }
    accepted = start(AnswerContext(answers=answers)).accept_all(design, keep_answers=keep)
    assert (len(stages.calls), accepted.design.nodes.pools[0].max, accepted.skipped) == expected
    assert list(stages.calls[0].run.answers) == [("vpc-range", None)]


def test_accepted_changes_are_listed_from_an_earlier_design(stages):
    stages.choices = {"nat": Choice("per-zone", "Why.")}
    accepted = start().accept_all(PLAIN, keep_answers=True, since=eks(SMALL, {NAT: "single"}))
    assert [change.decision.id for change in accepted.applied] == ["nat"]
