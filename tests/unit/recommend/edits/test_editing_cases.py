"""Which fields count as given after an answer, and after it is handed back."""

import pytest

from advisor.model import paths
from advisor.model.derived_fields import (
    HELD_TYPES,
    NODE_GROUPS,
    SPOT_SHARE,
    list_given_fields,
    record_estimates,
)
from advisor.recommend.answers.applying import AnswerContext, forget_answer, get_question
from advisor.recommend.answers.estimates import (
    CPU_REQUESTS,
    ESTIMATES,
    MEMORY_REQUESTS,
    estimate_requests,
    estimate_workload,
    find_closest_workload_profile,
    list_estimates,
    mark_default_estimates,
)
from advisor.recommend.derivation.stored_nodes import release_holds
from advisor.recommend.derivation_result import Derivation
from advisor.recommend.edits import edit as edit_module
from advisor.recommend.edits.answered_fields import (
    read_given_with_answer,
    read_given_with_changes,
    record_answer_in_design,
    record_new_needs,
    replace_unusable_karpenter,
)
from advisor.recommend.options.advice import Recommendation
from advisor.recommend.ranking.ordering import Criterion
from advisor.recommend.recommender import derive_without_answer, overrules_advice
from tests.support.tables import KUBEADM_STACK, named_cases, workers
from tests.unit.recommend.records import (
    CATALOG,
    ENGINE,
    EXISTS,
    KARPENTER,
    MANAGED,
    NAT,
    TOOL,
    TWO_ZONES,
    ZONES,
    ask,
    eks,
    get_derivation_context,
    kops,
    mark,
    pods,
    read,
)

KIND, INGRESS, CNI = "load_balancing.kind", "load_balancing.ingress", "network.cni"
COUNT, MEMBERS, SHAPES = "control_plane.count", "etcd.members", "workload.shapes"
GROUP = "nodes.pools[workers]"
TYPES, MAXIMUM = f"{GROUP}.instance_types", f"{GROUP}.max"
LARGEST = "goals.largest_pod_vcpus"


@named_cases(
    "before, after, answer, given",
    {
        "an answer that equals the derived value": (mark(eks()), eks(), ask("nat", "x"), {NAT}),
        "a description": (mark(eks()), eks(), ask("title", "Shop"), set()),
        "an earlier answer stays": (mark(eks(), CNI), eks(), ask("nat", "x"), {CNI, NAT}),
        "an overridden answer is derived": (
            mark(eks({KIND: "alb"}), KIND),
            eks(),
            ask("ingress", "traefik"),
            {INGRESS},
        ),
        "a move takes the answers along": (
            mark(kops(), COUNT),
            kops(TWO_ZONES, {COUNT: 1}),
            ask("zone-count", 2),
            {COUNT, ZONES},
        ),
        "a forced tool": (mark(eks()), eks({TOOL: "eksctl"}), ask("nat", "x"), {NAT, TOOL}),
        "a forced control plane": (mark(eks()), kops(), ask("cni", "x"), {CNI, MANAGED}),
        "EKS has no sizes": (mark(eks(), COUNT, MEMBERS), eks(), ask("nat", "x"), {NAT}),
        "kops has": (mark(kops(), COUNT, MEMBERS), kops(), ask("nat", "x"), {NAT, COUNT, MEMBERS}),
        "no Spot": (mark(eks(), SPOT_SHARE), eks(), ask("spot", False), {"goals.allow_spot"}),
        "Spot": (
            mark(eks(), SPOT_SHARE),
            eks(),
            ask("spot", True),
            {"goals.allow_spot", SPOT_SHARE},
        ),
        "another switch": (
            mark(eks(), SPOT_SHARE),
            eks(),
            ask("graviton", False),
            {"goals.allow_graviton", SPOT_SHARE},
        ),
        "the largest pod of totals": (
            mark(eks(), SHAPES),
            eks(),
            ask("largest-pod-cpu", 2),
            {LARGEST},
        ),
        "the largest pod beside manifests": (
            mark(eks(pods()), SHAPES),
            eks(pods()),
            ask("largest-pod-cpu", 2),
            {LARGEST, SHAPES},
        ),
        "another answer beside totals": (
            mark(eks(), SHAPES),
            eks(),
            ask("nat", "x"),
            {NAT, SHAPES},
        ),
        "a count": (mark(eks()), eks(), ask("pool-max", 6, "workers"), {MAXIMUM}),
        "a label": (mark(eks()), eks(), ask("pool-labels", {}, "workers"), {GROUP}),
        "a new name keeps the given counts": (
            mark(eks(), MAXIMUM),
            eks(workers(name="web")),
            ask("pool-name", "web", "workers"),
            {NODE_GROUPS, "nodes.pools[web].max"},
        ),
    },
)
def test_given_fields_after_an_answer(before, after, answer, given):
    assert list_given_fields(record_answer_in_design(before, after, answer)) == given


def test_an_answered_estimate_of_a_preset_is_no_estimate_any_more():
    preset = record_estimates(eks(), [CPU_REQUESTS, MEMORY_REQUESTS])
    after = record_answer_in_design(preset, preset, ask("cpu-requests", 20))
    assert list_estimates(after) == [MEMORY_REQUESTS]


@pytest.fixture
def derivations(monkeypatch):
    """Record the answers of each derivation."""
    calls = []

    def derive(given, context):
        calls.append(given)
        return Derivation(given.design, None, {}, (), None)

    monkeypatch.setattr(edit_module, "derive_design", derive)
    return calls


STACK = kops(KUBEADM_STACK)


@named_cases(
    "before, patched, answer, tool_last, values",
    {
        "a dependent change is no answer": (
            mark(eks(), NAT),
            eks({NAT: "single", CNI: "calico"}),
            ask("cni", "calico"),
            False,
            {NAT: "per-zone", CNI: "calico"},
        ),
        "but a move takes the answers along": (
            mark(kops(), COUNT),
            kops(TWO_ZONES, {COUNT: 1}),
            ask("zone-count", 2),
            False,
            {COUNT: 1} | TWO_ZONES,
        ),
        "an excluded answer is dropped": (
            mark(eks({KIND: "alb", INGRESS: "alb"}), KIND),
            eks({INGRESS: "traefik"}),
            ask("ingress", "traefik"),
            False,
            {INGRESS: "traefik"},
        ),
        "an answer that is no longer asked": (
            mark(kops({"network.hubble": True}), "network.hubble", TOOL),
            kops({CNI: "calico"}),
            ask("cni", "calico"),
            False,
            {CNI: "calico", TOOL: "kops"},
        ),
        "an unused answer that kept its value stays": (
            mark(kops(), "network.hubble", TOOL),
            kops({CNI: "calico"}),
            ask("cni", "calico"),
            False,
            {CNI: "calico", TOOL: "kops", "network.hubble": False},
        ),
        "another control plane drops its tool": (
            mark(kops(), TOOL),
            eks(),
            ask("control-plane", True),
            False,
            {MANAGED: True},
        ),
        "a tool decides the control plane": (
            mark(eks(), MANAGED),
            kops(),
            ask("tool", "kops"),
            False,
            {TOOL: "kops", MANAGED: False},
        ),
        "a tool that is chosen last keeps it": (
            mark(kops()),
            STACK,
            ask("tool", "cloudformation"),
            True,
            {TOOL: "cloudformation", MANAGED: False},
        ),
        "a tool that is chosen first does not": (
            mark(kops()),
            STACK,
            ask("tool", "cloudformation"),
            False,
            {TOOL: "cloudformation"},
        ),
        "EKS stays derived": (
            mark(eks()),
            eks({TOOL: "eksctl"}),
            ask("tool", "eksctl"),
            True,
            {TOOL: "eksctl"},
        ),
        "another question leaves the control plane derived": (
            mark(kops()),
            kops(),
            ask("nat", "per-zone"),
            True,
            {NAT: "per-zone"},
        ),
        "given node groups take the platform that the answer left": (
            mark(eks({ENGINE: "auto-mode"}), TYPES),
            kops(),
            ask("control-plane", False),
            False,
            {MANAGED: False, ENGINE: "cluster-autoscaler"},
        ),
    },
)
def test_answers_of_the_next_derivation(before, patched, answer, tool_last, values):
    run = AnswerContext(chooses_tool_last=tool_last)
    assert read_given_with_answer(before, patched, answer, run, CATALOG).values == values


MIXED = workers(instance_types=["m6i.large", "m6i.xlarge", "m6a.large"])


@named_cases(
    "before, patched, types",
    {
        "a former NodePool": (mark(eks(KARPENTER, MIXED)), eks(MIXED), 2),
        "its types are given": (mark(eks(KARPENTER, MIXED), TYPES), eks(MIXED), 3),
        "it is still a NodePool": (mark(eks(KARPENTER, MIXED)), eks(KARPENTER, MIXED), 3),
        "it never was one": (mark(eks(MIXED)), eks(MIXED), 3),
    },
)
def test_a_node_group_keeps_one_instance_size(before, patched, types):
    answer = ask("autoscaler", patched.autoscaling.engine.value)
    given = read_given_with_answer(before, patched, answer, AnswerContext(), CATALOG)
    assert len(given.design.nodes.pools[0].instance_types) == types


def test_a_fix_counts_as_an_answer():
    given = read_given_with_changes(mark(eks(), CNI), {NAT: "single"})
    assert given.values == {CNI: "amazonvpc", NAT: "single"}


KARPENTER_ON_KUBEADM = kops(KARPENTER, {TOOL: "kubeadm"})


@named_cases(
    "before, after, engine",
    {
        "the new tool exports no NodePool": (
            eks(KARPENTER),
            KARPENTER_ON_KUBEADM,
            "cluster-autoscaler",
        ),
        "kops does": (eks(KARPENTER), kops(KARPENTER), "karpenter"),
        "the former tool did not either": (KARPENTER_ON_KUBEADM, KARPENTER_ON_KUBEADM, "karpenter"),
        "no autoscaler": (eks({ENGINE: "none"}), kops({ENGINE: "none", TOOL: "kubeadm"}), "none"),
    },
)
def test_karpenter_gives_way_to_a_tool(before, after, engine):
    assert replace_unusable_karpenter(mark(before), after, CATALOG).autoscaling.engine == engine


def test_taking_back_an_answer():
    assert list_given_fields(release_holds(mark(eks(), NAT, CNI), [NAT])) == {CNI}
    assert release_holds(eks(), [NAT]) == eks()


def test_only_new_needs_become_given():
    before = mark(eks(), CNI)
    moved = {"placement.region": "eu-west-1", ZONES: ["eu-west-1a", "eu-west-1b"]}
    after = paths.replace(before, moved | {"workload.pods": 7})
    assert list_given_fields(record_new_needs(before, after)) == {
        CNI,
        "workload.pods",
        "placement.region",
    }
    assert record_new_needs(eks(), eks(moved)) == eks(moved)


@named_cases(
    "design, question, pool, fields",
    {
        "a given answer": (mark(eks(), NAT, CNI), "nat", None, {CNI}),
        "a derived answer": (mark(eks(), CNI), "nat", None, None),
        "a held answer": (mark(eks(), held=[ENGINE, HELD_TYPES]), "autoscaler", None, set()),
        "an instance type": (mark(eks(), TYPES, MAXIMUM), "pool-types", "workers", {MAXIMUM}),
        "a label shares its entry": (mark(eks(), GROUP), "pool-labels", "workers", None),
        "the members keep kops": (mark(kops(), MEMBERS), "etcd-members", None, {MANAGED}),
        "so does the count": (mark(kops(), COUNT), "control-plane-count", None, {MANAGED}),
        "so does the topology": (mark(kops(), "etcd.topology"), "etcd-topology", None, {MANAGED}),
        "the topology on EKS": (mark(eks(), "etcd.topology"), "etcd-topology", None, set()),
        "another answer on kops": (mark(kops(), NAT), "nat", None, set()),
    },
)
def test_handing_back(derivations, design, question, pool, fields):
    derive_without_answer(design, get_question(question), pool, get_derivation_context())
    assert [given.fields for given in derivations] == ([] if fields is None else [fields])


@named_cases(
    "changes, question, is_current, expected",
    {
        "a count": ({}, "pool-max", False, True),
        "a stage that keeps the answer": ({}, "ip-family", True, True),
        "a stage that recommends another": ({}, "ip-family", False, False),
        "no stage": ({}, "flow-logs", True, False),
        "a running cluster": (EXISTS, "ip-family", True, False),
    },
)
def test_the_derived_answer_overrules_the_advice(changes, question, is_current, expected):
    advice = Recommendation(None, "", "", "", Criterion.KEEP, is_current=is_current)
    assert overrules_advice(mark(eks(changes)), get_question(question), advice) is expected


@named_cases(
    "given, question, pool, sized",
    {
        "the last count": ((), "pool-min", "workers", set()),
        "another count is still given": ((MAXIMUM,), "pool-min", "workers", {"workers"}),
        "a question about the cluster": ((), "nat", None, {"workers"}),
    },
)
def test_forgetting_an_answer(given, question, pool, sized):
    answers = {(question, pool): ask(question, 1, pool), ("cni", None): ask("cni", "calico")}
    run = AnswerContext(answers=answers, sized_groups=frozenset({"workers"}))
    after = forget_answer(run, mark(eks(), *given), get_question(question), pool)
    assert (list(after.answers), after.sized_groups) == ([("cni", None)], sized)


EGRESS = "workload.egress_gb_month"  # 300 GB for 20 vCPUs


@named_cases(
    "changes, fields, expected",
    {
        "everything follows the pods": (
            {},
            ESTIMATES,
            {CPU_REQUESTS: 200, MEMORY_REQUESTS: 400, "workload.services": 300, EGRESS: 3000},
        ),
        "traffic follows given requests": ({}, [EGRESS], {CPU_REQUESTS: 20, EGRESS: 300}),
        "listed pods keep their requests": (pods(), ESTIMATES, {CPU_REQUESTS: 20, EGRESS: 300}),
        "traffic follows the hours": ({"workload.hours_per_week": 84}, [EGRESS], {EGRESS: 150}),
    },
)
def test_estimates_for_1000_pods(changes, fields, expected):
    estimated = estimate_workload(eks({"workload.pods": 1000}, changes), fields, CATALOG)
    assert read(estimated, expected) == expected


def test_no_pods_request_nothing_despite_a_largest_one():
    assert estimate_requests(0, 0.2, 4) == 0


@named_cases(
    "count, profile",
    {
        "no pods": (0, "small"),
        "just nearer to 20 than to 100 by ratio": (44, "small"),
        "just nearer to 100": (45, "medium"),
        "just nearer to 1,000": (317, "large"),
    },
)
def test_closest_profile(count, profile):
    assert find_closest_workload_profile(count, CATALOG) == profile


@named_cases(
    "design, expected",
    {
        "the usual figures": (eks(), {CPU_REQUESTS, EGRESS}),
        "other traffic": (eks({EGRESS: 7}), {CPU_REQUESTS}),
        "other requests": (eks({CPU_REQUESTS: 7}), {CPU_REQUESTS, EGRESS}),
        "a copy keeps its record": (record_estimates(eks(), [EGRESS]), {EGRESS}),
    },
)
def test_estimates_of_a_preset(design, expected):
    marked = list_estimates(mark_default_estimates(design, CATALOG))
    assert {CPU_REQUESTS, EGRESS}.intersection(marked) == expected
