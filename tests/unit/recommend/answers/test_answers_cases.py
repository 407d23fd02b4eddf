"""What follows from one answer, and what an earlier answer takes back."""

from dataclasses import replace

import pytest

from advisor.errors import DesignError, NotFoundError
from advisor.model import paths
from advisor.model.derived_fields import record_estimates
from advisor.model.queries.zone_goals import CAPACITY_FIELD
from advisor.recommend.answers import applying
from advisor.recommend.answers.applying import (
    AnswerApplier,
    AnswerContext,
    Withdrawal,
    get_question,
    label_answer,
    record_answer,
)
from advisor.recommend.answers.estimates import CPU_REQUESTS, MEMORY_REQUESTS
from tests.support.tables import KUBEADM_STACK, named_cases, workers
from tests.unit.recommend.records import (
    CATALOG,
    ENGINE,
    ERROR,
    MANAGED,
    NAT,
    TOOL,
    WARNING,
    ZONES,
    ask,
    assumed,
    eks,
    group,
    groups,
    kops,
    mark,
    read,
    sketch,
)

KIND, INGRESS, CNI = "load_balancing.kind", "load_balancing.ingress", "network.cni"
MAXIMUM = "nodes.pools[0].max"
WORKERS = frozenset({"workers"})


@pytest.fixture(autouse=True)
def _count_nodes(monkeypatch):
    """Counting the nodes raises the maximum to the number of pods."""

    def adjust(before, after, decision, catalog, keep):
        is_kept = "workers" in keep or decision.id == "pool-max"
        return after if is_kept else paths.replace(after, {MAXIMUM: after.workload.pods})

    monkeypatch.setattr(applying, "adjust_node_counts", adjust)


def apply(design, answer, run=None, *, resize=True, findings=lambda design: ()):
    applier = AnswerApplier(lambda d: sketch(fired=findings(d)), CATALOG, run or AnswerContext())
    return applier.apply(design, answer, resize=resize)


def fix(**values):
    fixed = {(name.replace("_", "-"), None): value for name, value in values.items()}
    return AnswerContext(fixed=fixed)


def given(*earlier, **options):
    return AnswerContext(answers={(a.decision.id, a.pool): a for a in earlier}, **options)


@named_cases(
    "run, has_own_nodes, kept",
    {
        "nothing": (AnswerContext(), False, set()),
        "a fixed answer about the cluster": (fix(nat="single"), False, set()),
        "a count": (AnswerContext(sized_groups=WORKERS), True, WORKERS),
        "another edit": (AnswerContext(edited_groups=WORKERS), True, set()),
        "a fixed count": (AnswerContext(fixed={("pool-min", "workers"): 3}), True, WORKERS),
        "a fixed Spot share": (AnswerContext(fixed={("pool-spot", "workers"): 0}), True, set()),
    },
)
def test_the_users_node_groups(run, has_own_nodes, kept):
    assert (run.has_own_nodes, run.kept_groups) == (has_own_nodes, kept)


STORED = AnswerContext(follows_workload=False)
SIZED = AnswerContext(sized_groups=WORKERS)


@named_cases(
    "answer, run, resize, maximum",
    {
        "a new workload": (ask("pods", 50), None, True, 50),
        "a new workload in a stored design": (ask("pods", 50), STORED, True, 6),
        "another answer in a stored design": (ask("nat", "single"), STORED, True, 100),
        "the caller plans the nodes": (ask("pods", 50), None, False, 6),
        "the same answer": (ask("pods", 100), None, True, 6),
        "a group that the user sized": (ask("pods", 50), SIZED, True, 6),
    },
)
def test_when_the_nodes_are_counted(answer, run, resize, maximum):
    after = apply(eks(), answer, run, resize=resize)
    assert (answer.is_set_in(after), after.nodes.pools[0].max) == (True, maximum)


def test_other_groups_do_not_make_up_for_a_sized_one():
    design, run = (
        eks(groups(group("web"), group("db"))),
        AnswerContext(sized_groups=frozenset({"db"})),
    )
    assert apply(design, ask("pool-spot", 50, "db"), run).nodes.pools[0].max == 6


@named_cases(
    "design, answer, expected",
    {
        "an implied capacity level": (
            eks(),
            ask("zone-loss-capacity", "peak"),
            {CAPACITY_FIELD: "peak"},
        ),
        "a placeholder": (eks(assumed(NAT)), ask("nat", "per-zone"), {"origin.assumed": {}}),
        "a number of AZs": (eks(assumed(ZONES)), ask("zone-count", 3), {"origin.assumed": {}}),
    },
)
def test_confirming_makes_a_value_known(design, answer, expected):
    assert read(design, expected) != expected
    assert read(apply(design, answer), expected) == expected


@named_cases(
    "origin, is_assumed", {"assumed": (assumed(ZONES), True), "read": (assumed(NAT), False)}
)
def test_another_region_does_not_tell_the_number_of_azs(origin, is_assumed):
    assert (ZONES in apply(eks(origin), ask("region", "eu-west-1")).origin.assumed) is is_assumed


@named_cases(
    "answer, expected",
    {
        "more pods": (ask("pods", 200), (40, 80)),
        "answered requests": (ask("cpu-requests", 7), (7, 40)),
        "another question": (ask("nat", "single"), (20, 1)),
    },
)
def test_estimates_follow_their_basis(answer, expected):
    design = record_estimates(eks({MEMORY_REQUESTS: 1}), [CPU_REQUESTS, MEMORY_REQUESTS])
    assert tuple(read(apply(design, answer), (CPU_REQUESTS, MEMORY_REQUESTS)).values()) == expected


STACK, EXTERNAL_ETCD = ask("tool", "cloudformation"), ask("etcd-topology", "dedicated")
TOOL_LAST = AnswerContext(chooses_tool_last=True)
WITH_EXTERNAL_ETCD = kops(KUBEADM_STACK, {TOOL: "kubeadm", "etcd.topology": "dedicated"})


@named_cases(
    "design, answer, run, tool, managed",
    {
        "CloudFormation alone means EKS": (kops(), STACK, None, "cloudformation", True),
        "chosen last, it keeps the control plane": (
            kops(),
            STACK,
            TOOL_LAST,
            "cloudformation",
            False,
        ),
        "also that of EKS": (eks({TOOL: "eksctl"}), STACK, TOOL_LAST, "cloudformation", True),
        "another tool is not replaced": (kops(), ask("tool", "eksctl"), TOOL_LAST, "eksctl", True),
        "beside answered external etcd": (
            WITH_EXTERNAL_ETCD,
            STACK,
            given(EXTERNAL_ETCD),
            "cloudformation",
            False,
        ),
        "beside fixed external etcd": (
            WITH_EXTERNAL_ETCD,
            STACK,
            fix(etcd_topology="dedicated"),
            "cloudformation",
            False,
        ),
        "beside an answer that was lost": (
            kops(),
            STACK,
            given(EXTERNAL_ETCD),
            "cloudformation",
            True,
        ),
        "beside an answer that EKS can hold": (
            kops(),
            STACK,
            given(ask("nat", "per-zone")),
            "cloudformation",
            True,
        ),
        "external etcd": (kops(), EXTERNAL_ETCD, None, "cloudformation", False),
        "external etcd in the wizard": (kops(), EXTERNAL_ETCD, TOOL_LAST, "cloudformation", False),
        "external etcd after CloudFormation": (
            eks(),
            EXTERNAL_ETCD,
            given(STACK),
            "cloudformation",
            False,
        ),
        "EKS": (kops(), ask("control-plane", True), None, "eksctl", True),
        "EKS in the wizard": (
            kops(),
            ask("control-plane", True),
            TOOL_LAST,
            "cloudformation",
            True,
        ),
        "self-managed in the wizard": (
            eks(),
            ask("control-plane", False),
            TOOL_LAST,
            "kops",
            False,
        ),
        "self-managed after CloudFormation": (
            eks(),
            ask("control-plane", False),
            given(STACK),
            "cloudformation",
            False,
        ),
        "Karpenter, which a self-managed stack lacks": (
            kops(KUBEADM_STACK),
            ask("autoscaler", "karpenter"),
            given(STACK),
            "kops",
            False,
        ),
        "an answer that needs no other tool": (
            eks({TOOL: "eksctl"}),
            ask("nat", "single"),
            TOOL_LAST,
            "eksctl",
            True,
        ),
    },
)
def test_tool_after_an_answer(design, answer, run, tool, managed):
    assert read(apply(design, answer, run), (TOOL, MANAGED)) == {TOOL: tool, MANAGED: managed}


WIZARD = AnswerContext(keeps_answers=True)


@named_cases(
    "design, answer, run, message",
    {
        "a CNI that would leave EKS": (eks(), ask("cni", "kindnet"), WIZARD, "cannot export"),
        "an answer that a fixed one undoes": (
            eks({KIND: "alb", INGRESS: "alb"}),
            ask("ingress", "traefik"),
            fix(load_balancer="alb"),
            "fixed answer load-balancer=alb",
        ),
        "an answer that leaves a fixed one unused": (
            kops(),
            ask("control-plane", True),
            fix(control_plane_count=3),
            "fixed answer control-plane-count=3",
        ),
    },
)
def test_rejected_answer(design, answer, run, message):
    with pytest.raises(DesignError, match=message):
        apply(design, answer, run)


@named_cases(
    "design, answer, run, expected",
    {
        "that CNI on kops": (kops(), ask("cni", "kindnet"), WIZARD, {CNI: "kindnet"}),
        "another CNI on EKS": (eks(), ask("cni", "calico"), WIZARD, {CNI: "calico"}),
        "the control plane itself": (eks(), ask("control-plane", False), WIZARD, {MANAGED: False}),
        "a fixed answer is set again": (
            kops({CNI: "calico"}),
            ask("control-plane", True),
            fix(cni="calico"),
            {MANAGED: True, CNI: "calico"},
        ),
    },
)
def test_accepted_answer(design, answer, run, expected):
    assert read(apply(design, answer, run), expected) == expected


def walk(design, *steps, findings=lambda design: ()):
    """Give answers in turn. A mapping is a manual edit."""
    run = AnswerContext()
    for step in steps:
        if isinstance(step, dict):
            design = paths.replace(design, step)
            continue
        before, design = design, apply(design, step, run, findings=findings)
        run = record_answer(run, step, before, design)
    return design


ON_ALB = eks({KIND: "alb", INGRESS: "alb"})
TRAEFIK, BACK = ask("ingress", "traefik"), ask("ingress", "alb")
SINGLE = {NAT: "single"}


@named_cases(
    "steps, expected",
    {
        "straight back": ([TRAEFIK, BACK], {KIND: "alb", MAXIMUM: 6}),
        "back after an edit": ([TRAEFIK, SINGLE, BACK], {KIND: "alb", MAXIMUM: 6} | SINGLE),
        "back after a new workload": ([TRAEFIK, {"workload.pods": 50}, BACK], {MAXIMUM: 50}),
        "back after a budget": ([TRAEFIK, {"goals.monthly_budget_usd": 9}, BACK], {MAXIMUM: 6}),
        "back after the user set the count": (
            [TRAEFIK, ask("pool-max", 100, "workers"), SINGLE, BACK],
            {KIND: "alb", MAXIMUM: 100},
        ),
        "back by the load balancer": (
            [TRAEFIK, ask("load-balancer", "alb")],
            {INGRESS: "alb", MAXIMUM: 6},
        ),
        "back after two answers": (
            [TRAEFIK, ask("ingress", "skipper"), BACK],
            {KIND: "alb", MAXIMUM: 6},
        ),
        "a count goes back too": (
            [ask("pool-max", 9, "workers"), SINGLE, ask("pool-max", 6, "workers")],
            {MAXIMUM: 6},
        ),
    },
)
def test_an_earlier_answer_withdraws_the_later_ones(steps, expected):
    assert read(walk(ON_ALB, *steps), expected) == expected


@named_cases(
    "has_finding, found, maximum",
    {
        "only the way back has an error": (
            lambda d: d.nodes.pools[0].max == 6 and d != ON_ALB,
            ERROR,
            100,
        ),
        "it has a warning": (lambda d: d.nodes.pools[0].max == 6 and d != ON_ALB, WARNING, 6),
        "the design had that error before": (lambda d: d.nodes.pools[0].max == 6, ERROR, 6),
        "it has that error either way": (lambda d: d != ON_ALB, ERROR, 6),
    },
)
def test_no_withdrawal_adds_an_error(has_finding, found, maximum):
    after = walk(ON_ALB, TRAEFIK, SINGLE, BACK, findings=lambda d: [found] * has_finding(d))
    assert after.nodes.pools[0].max == maximum


RETENTION = "observability.log_retention_days"


@named_cases(
    "edit, has_error, retention",
    {
        "no edit since": ({}, False, 30),
        "no edit since, whatever the errors": ({}, True, 30),
        "an edit since": ({CNI: "calico"}, False, 30),
        "starting over would add an error": ({CNI: "calico"}, True, 7),
    },
)
def test_a_third_answer_starts_from_the_first(edit, has_error, retention):
    second = eks({NAT: "single", RETENTION: 7})  # as if that answer had changed the retention too
    run = record_answer(AnswerContext(), ask("nat", "single"), eks(), second)
    after = apply(
        paths.replace(second, edit),
        ask("nat", "regional"),
        run,
        findings=lambda d: [ERROR] * (has_error and paths.get(d, RETENTION) == 30),
    )
    assert read(after, (NAT, RETENTION)) == {NAT: "regional", RETENTION: retention}


def test_a_third_answer_keeps_the_tool_that_its_option_showed():
    after = walk(eks(), ask("cni", "kindnet"), ask("cni", "calico"))
    assert read(after, (TOOL, CNI)) == {TOOL: "kops", CNI: "calico"}


@named_cases(
    "run, maximum", {"chosen first": (AnswerContext(), 6), "chosen last": (TOOL_LAST, 100)}
)
def test_a_tool_that_is_chosen_last_withdraws_nothing(run, maximum):
    eksctl = apply(eks(), ask("tool", "eksctl"))
    run = record_answer(run, ask("tool", "eksctl"), eks(), eksctl)
    assert apply(eksctl, STACK, run).nodes.pools[0].max == maximum


@named_cases(
    "answer, before, after, sized, edited, withdrawn",
    {
        "the same answer": (ask("nat", "per-zone"), eks(), eks(), set(), set(), set()),
        "a new answer": (ask("nat", "single"), eks(), eks(SINGLE), set(), set(), {"nat"}),
        "a forced platform": (
            ask("cni", "cilium"),
            ON_ALB,
            kops(),
            set(),
            set(),
            {"cni", "control-plane", "tool", "load-balancer", "ingress"},
        ),
        "a confirmed count": (ask("pool-max", 6, "workers"), eks(), eks(), WORKERS, set(), set()),
        "a new Spot share": (
            ask("pool-spot", 50, "workers"),
            eks(),
            eks(workers(spot_percent=50)),
            set(),
            WORKERS,
            {"pool-spot"},
        ),
    },
)
def test_what_a_run_records(answer, before, after, sized, edited, withdrawn):
    run = record_answer(AnswerContext(), answer, before, after)
    assert (run.sized_groups, run.edited_groups) == (sized, edited)
    assert {question for question, _ in run.withdrawals} == withdrawn


@named_cases(
    "before, answer, changes, has_way_back",
    {
        "a derived design is derived again": (mark(eks()), ask("nat", "single"), SINGLE, False),
        "its node groups are not": (mark(eks()), ask("pool-max", 9, "workers"), {MAXIMUM: 9}, True),
        "nor is a preset": (eks(), ask("nat", "single"), SINGLE, True),
    },
)
def test_the_way_back_in_the_wizard(before, answer, changes, has_way_back):
    run = record_answer(WIZARD, answer, before, paths.replace(before, changes))
    assert bool(run.withdrawals) is has_way_back


def test_a_renamed_group_stays_sized():
    run = replace(SIZED, sized_groups=WORKERS | {"db"})
    renamed = record_answer(
        run, ask("pool-name", "web", "workers"), eks(), eks(workers(name="web"))
    )
    assert renamed.sized_groups == {"web", "db"}


TWO_GROUPS = groups(group("workers"), group("system"))


@named_cases(
    "before, after, now, on_edit, expected",
    {
        "an edit of another field stays": (
            {},
            SINGLE,
            SINGLE | {ENGINE: "none"},
            None,
            {ENGINE: "none"},
        ),
        "so does one of the same field": ({}, SINGLE, {NAT: "none"}, None, {NAT: "none"}),
        "unless another value is given": (
            {},
            SINGLE,
            {NAT: "none"},
            {NAT: "regional"},
            {NAT: "regional"},
        ),
        "an added group goes": (
            {},
            TWO_GROUPS,
            groups(group("workers", max=9), group("system")),
            None,
            {MAXIMUM: 9},
        ),
        "a removed group returns": (
            TWO_GROUPS,
            {},
            {MAXIMUM: 9},
            None,
            groups(group("workers", max=9), group("system")),
        ),
        "a value that was not set": (
            {RETENTION: None},
            {},
            SINGLE,
            None,
            SINGLE | {RETENTION: None},
        ),
        "an edited list stays": (
            {},
            {"network.endpoints": []},
            {"network.endpoints": ["sts"]},
            None,
            {"network.endpoints": ["sts"]},
        ),
        "the result is invalid": (
            {},
            {"placement.region": "eu-west-1", ZONES: ["eu-west-1a"]},
            {"placement.region": "eu-west-1", ZONES: ["eu-west-1b"]},
            None,
            None,
        ),
    },
)
def test_withdrawal(before, after, now, on_edit, expected):
    found = Withdrawal(None, eks(before), eks(after)).apply(eks(now), on_edit and eks(on_edit))
    assert found == (expected and eks(expected))


@named_cases(
    "question, value, label",
    {"one AZ": ("zone-count", 1, "1 AZ"), "two AZs": ("zone-count", 2, "2 AZs")},
)
def test_label(question, value, label):
    assert label_answer(get_question(question), value) == label


def test_a_question_is_found_by_id_or_by_field():
    assert get_question(NAT) is get_question("nat")
    with pytest.raises(NotFoundError, match='"natt"'):
        get_question("natt")
