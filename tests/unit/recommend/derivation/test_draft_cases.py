"""One run of the stages, and the design that it starts from."""

from dataclasses import replace

import pytest

from advisor.model import paths
from advisor.model.derived_fields import HELD_TYPES
from advisor.recommend.answers.applying import Answer, get_question
from advisor.recommend.answers.given import read_given
from advisor.recommend.answers.patches import apply_patch, build_patch
from advisor.recommend.answers.provisioners import choose_provisioner
from advisor.recommend.derivation import draft as draft_module
from advisor.recommend.derivation.automatic_fixes import FixedDesign, fix_new_problems
from advisor.recommend.derivation.draft import DraftBuilder, Overrides, RuledOut, name_obstacle
from advisor.recommend.derivation.starting_design import build_starting_design
from advisor.recommend.derivation_result import AutomaticFix
from advisor.recommend.stages import Choice
from tests.support.tables import PUBLIC_NODES, A, B, named_cases, workers
from tests.unit.recommend.records import (
    ADVICE,
    CATALOG,
    ENGINE,
    ERROR,
    EXISTS,
    MANAGED,
    NAT,
    TOOL,
    TWO_ZONES,
    WARNING,
    ZONES,
    derived,
    eks,
    get_derivation_context,
    give,
    kops,
    read,
    sketch,
)

ETCD, KIND, INGRESS = "etcd.topology", "load_balancing.kind", "load_balancing.ingress"
ACCESS = "goals.needs_control_plane_access"
IN_DEVELOPMENT = {"goals.environment": "development"}
PEER = {"network.peer_cidrs": ["10.0.0.0/16"]}


@named_cases(
    "values, first, tool, managed, excluded",
    {
        "no answer": ({}, None, "cloudformation", True, {}),
        "Terraform": ({TOOL: "terraform"}, None, "terraform", True, {}),
        "eksctl": ({TOOL: "eksctl"}, None, "eksctl", True, {}),
        "Cluster API": ({TOOL: "capa"}, None, "capa", True, {}),
        "kubeadm": ({TOOL: "kubeadm"}, None, "kubeadm", False, {}),
        "kube-aws": ({TOOL: "kube-aws"}, None, "kube-aws", False, {}),
        "self-managed": ({MANAGED: False}, None, "kops", False, {}),
        "self-managed Cluster API": ({MANAGED: False, TOOL: "capa"}, None, "capa", False, {}),
        "API server flags": ({ACCESS: True}, None, "kops", False, {}),
        "no need for them": ({ACCESS: False}, None, "cloudformation", True, {}),
        "control plane nodes": ({"control_plane.count": 3}, None, "kops", False, {}),
        "etcd members": ({"etcd.members": 3}, None, "kops", False, {}),
        "external etcd": ({ETCD: "dedicated"}, None, "cloudformation", False, {}),
        "a tool prevails over the topology": (
            {ETCD: "dedicated", TOOL: "kops"},
            None,
            "kops",
            False,
            {ETCD: TOOL},
        ),
        "unless the topology is the latest answer": (
            {ETCD: "dedicated", TOOL: "kops"},
            ETCD,
            "cloudformation",
            False,
            {TOOL: ETCD},
        ),
        "a CNI does not leave EKS": (
            {"network.cni": "kindnet"},
            None,
            "cloudformation",
            True,
            {"network.cni": MANAGED},
        ),
        "that CNI without EKS": (
            {"network.cni": "kindnet", MANAGED: False},
            None,
            "kops",
            False,
            {},
        ),
        "Auto Mode without EKS": (
            {ENGINE: "auto-mode", MANAGED: False},
            None,
            "kops",
            False,
            {ENGINE: MANAGED},
        ),
    },
)
def test_provisioner(values, first, tool, managed, excluded):
    assert choose_provisioner(values, eks(), first) == ((tool, managed), excluded)


@named_cases(
    "answers, expected",
    {
        "production": (
            {},
            {"regions.mode": "backup-copy", "network.flow_logs": True, "workload.applications": []},
        ),
        "staging": (
            {"goals.environment": "staging"},
            {"regions.mode": "single", "network.flow_logs": True, "goals.survive_zone_loss": True},
        ),
        "development": (
            IN_DEVELOPMENT,
            {"network.flow_logs": False, "etcd.backup.retention_days": 90},
        ),
        "development on kops": (IN_DEVELOPMENT | {TOOL: "kops"}, {"etcd.backup.retention_days": 7}),
        "another tool": ({TOOL: "terraform"}, {TOOL: "terraform", MANAGED: True}),
        "another Region": (
            {"placement.region": "eu-west-1"},
            {ZONES: ["eu-west-1a", "eu-west-1b", "eu-west-1c"]},
        ),
        "estimated requests": ({}, {"workload.cpu_requests_vcpus": 6}),
        "given requests": ({"workload.cpu_requests_vcpus": 9}, {"workload.cpu_requests_vcpus": 9}),
        "a private network": (
            {"goals.network_access": "private"},
            {"control_plane.endpoint.public": False, "load_balancing.scheme": "internal"},
        ),
        "internal clients": (
            {"workload.clients": "internal"},
            {"load_balancing.scheme": "internal"},
        ),
        "the largest pod's CPU": (
            {"goals.largest_pod_vcpus": 4},
            {"workload.shapes[0].cpu_millicores": 4000},
        ),
        "the largest pod's memory": (
            {"goals.largest_pod_gib": 4},
            {"workload.shapes[0].memory_mib": 4096},
        ),
        "a proxy brings its NLB": ({INGRESS: "traefik"}, {KIND: "nlb"}),
        "given endpoints": ({"network.endpoints": []}, {"network.endpoints": []}),
    },
)
def test_starting_design(answers, expected):
    start = build_starting_design(give(answers), CATALOG)
    assert (read(start.design, expected), start.excluded) == (expected, {})


PROXY_BEHIND_ALB = {KIND: "alb", INGRESS: "traefik"}
PRIVATE_WITH_PUBLIC_NODES = {"goals.network_access": "private"} | PUBLIC_NODES


@named_cases(
    "answers, first, expected, excluded",
    {
        "the ALB is the latest answer": (PROXY_BEHIND_ALB, KIND, {KIND: "alb"}, {INGRESS: KIND}),
        "the proxy is": (PROXY_BEHIND_ALB, INGRESS, {INGRESS: "traefik"}, {KIND: INGRESS}),
        "a private network is": (
            PRIVATE_WITH_PUBLIC_NODES,
            "goals.network_access",
            {"network.node_subnets": "private"},
            {"network.node_subnets": "goals.network_access"},
        ),
        "public nodes are": (PRIVATE_WITH_PUBLIC_NODES, "network.node_subnets", PUBLIC_NODES, {}),
        "no tool can hold both": (
            {TOOL: "kops", ENGINE: "auto-mode"},
            TOOL,
            {ENGINE: "cluster-autoscaler"},
            {ENGINE: TOOL},
        ),
    },
)
def test_answers_that_exclude_each_other(answers, first, expected, excluded):
    start = build_starting_design(give(answers), CATALOG, first)
    assert (read(start.design, expected), start.excluded) == (expected, excluded)


@named_cases(
    "earlier, zones, pinned",
    {
        "three AZs": (eks(), None, []),
        "nodes in two AZs": (eks(TWO_ZONES), [A, B], []),
        "nodes in one of two AZs": (eks(TWO_ZONES, workers(zones=[A])), [A, B], [A]),
        "one AZ, before a switch to EKS added one": (eks(TWO_ZONES), [A], [A]),
    },
)
def test_nodes_stay_in_one_az(earlier, zones, pinned):
    given = replace(give({ZONES: zones} if zones else {}), design=earlier)
    assert list(build_starting_design(given, CATALOG).design.nodes.pools[0].zones) == pinned


@named_cases(
    "tool, control_plane",
    {"EKS": ("cloudformation", "on-demand"), "kops": ("kops", "savings-plan-1y")},
)
def test_the_commitment_and_the_description_carry_over(tool, control_plane):
    earlier = eks(workers(purchase="savings-plan-1y"), {"title": "Shop"})
    design = build_starting_design(replace(give({TOOL: tool}), design=earlier), CATALOG).design
    assert (design.nodes.pools[0].purchase, design.title) == ("savings-plan-1y", "Shop")
    assert design.control_plane.purchase == control_plane


def test_giving_up_egress_adds_the_endpoints():
    assert "ecr.api" in apply_patch(eks(), {NAT: "none"}, keep=()).network.endpoints


def test_an_endpoint_that_was_missing_stays_missing():
    isolated = eks({NAT: "none"})
    patch = build_patch(isolated, "workload.daemonsets", 7)
    assert apply_patch(isolated, patch, keep=()).network.endpoints == ("s3",)


def build(given, *, from_scratch=True, choices=None, **overrides):
    chosen = {question: Choice(value, "why") for question, value in (choices or {}).items()}
    context = get_derivation_context()
    return DraftBuilder(
        given, Overrides(chosen, **overrides), context, from_scratch=from_scratch
    ).build()


SMALL_DISKS = {"control_plane.root.size_gib": 40, "nodes.pools[0].root.size_gib": 48}


@named_cases(
    "answers, choices, settings, expected",
    {
        "an override of a stage": ({}, {"nat": "single"}, {}, {NAT: "single"}),
        "a given answer prevails": ({NAT: "per-zone"}, {"nat": "single"}, {}, {NAT: "per-zone"}),
        "an override outside the stages": (
            {},
            {"deletion-protection": False},
            {},
            {"control_plane.deletion_protection": False},
        ),
        "a self-managed control plane with small disks": (
            {},
            {"control-plane": False},
            SMALL_DISKS,
            {TOOL: "kops"} | SMALL_DISKS,
        ),
        "a given disk prevails": (
            {TOOL: "kops", "control_plane.root.size_gib": 50},
            {},
            SMALL_DISKS,
            {"control_plane.root.size_gib": 50},
        ),
        "a tool for EKS rules out the other control plane": (
            {TOOL: "eksctl"},
            {"control-plane": False},
            {},
            {TOOL: "eksctl", MANAGED: True},
        ),
        "external etcd": ({}, {"etcd-topology": "dedicated"}, {}, {ETCD: "dedicated"}),
        "a peer moves the VPC": (PEER, {}, {}, {"network.vpc_cidr": "10.1.0.0/16"}),
        "a given version": ({"kubernetes.version": "1.35"}, {}, {}, {"kubernetes.version": "1.35"}),
        "one member in development": (
            IN_DEVELOPMENT | {TOOL: "kops"},
            {},
            {},
            {"control_plane.count": 1, "etcd.members": 1, ZONES: [A]},
        ),
        "a given ALB needs a second AZ": (
            IN_DEVELOPMENT | {TOOL: "kops", KIND: "alb"},
            {},
            {},
            {KIND: "alb", ZONES: [A, B]},
        ),
        "internal clients": (
            {TOOL: "kops", "workload.clients": "internal"},
            {},
            {},
            {"load_balancing.scheme": "internal"},
        ),
    },
)
def test_draft(answers, choices, settings, expected):
    design = build(give(answers), choices=choices, settings=settings).design
    assert read(design, expected) == expected


@named_cases(
    "answers, question, value, because",
    {
        "a given answer has the choice without it": ({NAT: "single"}, "nat", "per-zone", "survive"),
        "a choice that would undo an answer": (
            {INGRESS: "traefik"},
            "load-balancer",
            "nlb",
            "is a proxy",
        ),
        "a given tool decides the control plane": (
            {TOOL: "kops"},
            "control-plane",
            False,
            "chose kops",
        ),
        "a choice that needs another control plane": (
            {MANAGED: False},
            "control-plane",
            True,
            "AWS runs",
        ),
        "etcd is explained on EKS too": ({}, "etcd-topology", "managed", "EKS runs"),
        "custom networking is explained": (
            {},
            "custom-networking",
            False,
            "share the node subnets",
        ),
        "a moved CIDR is explained": (PEER, "vpc-range", "10.1.0.0/16", "already use"),
        "long jobs decide the platform": (
            {"workload.longest_run_hours": 24},
            "autoscaler",
            "karpenter",
            "up to 24 h",
        ),
        "Karpenter claims no saving": (
            {"workload.pods": 200},
            "autoscaler",
            "karpenter",
            "saves you work",
        ),
    },
)
def test_recorded_choice(answers, question, value, because):
    choice = build(give(answers)).choices[question]
    assert (choice.value, because in choice.full_reason) == (value, True)


def test_what_to_do_for_jobs_stays_out_of_the_reason_for_the_autoscaler():
    choice = build(give({"workload.pods": 200, "workload.runs": ["jobs"]})).choices["autoscaler"]
    assert "do-not-disrupt" not in choice.reason
    assert choice.detail.endswith("with the annotation karpenter.sh/do-not-disrupt.")


@named_cases(
    "answers, question, value, reason",
    {
        "an answer rules out Karpenter": (
            {"workload.pods": 200, "upgrades.nodes": "none"},
            "autoscaler",
            "cluster-autoscaler",
            'Your answer to "Node upgrade method" rules out Karpenter.',
        ),
        "the fallback names the answer itself": (
            {INGRESS: "traefik"},
            "load-balancer",
            "nlb",
            "Your ingress controller is a proxy, which runs behind an NLB.",
        ),
    },
)
def test_a_fallback_names_what_ruled_out_the_better_choice(answers, question, value, reason):
    choice = build(give(answers)).choices[question]
    assert (choice.value, choice.reason) == (value, reason)


@named_cases(
    "cause, obstacle, reason",
    {
        "nothing was ruled out": (TOOL, None, "Own."),
        "the presumed cause": (TOOL, TOOL, "Own."),
        "another cause": (TOOL, "upgrades.nodes", "{ruled_out}"),
        "a reason that holds either way": ("", "upgrades.nodes", "{ruled_out} Own."),
    },
)
def test_name_obstacle(cause, obstacle, reason):
    better = Answer(get_question("autoscaler"), "karpenter")
    ruled_out = RuledOut(better, obstacle) if obstacle else None
    given = give({"upgrades.nodes": "none"})
    named = name_obstacle(Choice("none", "Own.", presumed_cause=cause), ruled_out, given)
    sentence = 'Your answer to "Node upgrade method" rules out Karpenter.'
    assert named.reason == reason.format(ruled_out=sentence)


def test_a_held_value_that_was_not_given_is_not_called_an_answer():
    given = give({"workload.pods": 200, "upgrades.nodes": "none"})
    held = frozenset({"upgrades.nodes"})
    choice = build(replace(given, fields=given.fields - held, held=held)).choices["autoscaler"]
    assert choice.reason == 'The current value of "Node upgrade method" rules out Karpenter.'


def test_a_choice_that_would_leave_an_answer_unused_names_it():
    choice = build(give({"network.cni": "cilium", "network.hubble": True})).choices["cni"]
    assert (choice.value, choice.criterion) == ("cilium", "keep")
    assert choice.reason == 'Your answer to "Hubble flow visibility" needs Cilium.'
    assert choice.is_forced


@named_cases(
    "answers, question",
    {
        "control plane nodes on EKS": ({}, "control-plane-count"),
        "custom networking on kops": ({TOOL: "kops"}, "custom-networking"),
    },
)
def test_a_question_that_does_not_apply_has_no_choice(answers, question):
    assert question not in build(give(answers)).choices


def test_the_cidr_of_a_running_cluster_stays():
    running = derived(then=PEER | EXISTS)
    given = read_given(running, ["workload.pods", *PEER, "network.api_client_cidrs"])
    given = given.remove(["network.vpc_cidr"])
    assert build(given).design.network.vpc_cidr == "10.0.0.0/16"


def test_a_hold_ends_when_its_field_is_given():
    given = replace(give({NAT: "single"}), design=derived(), held=frozenset({NAT, HELD_TYPES}))
    assert build(given).design.origin.held == (HELD_TYPES,)


def gateway(name, scheme="public"):
    return {"load_balancing.gateways": [{"name": name}], "load_balancing.scheme": scheme}


@named_cases(
    "earlier, names",
    {
        "the same scheme": (gateway("edge"), ["edge"]),
        "another scheme": (gateway("edge", "internal"), ["public"]),
        "another scheme in a running cluster": (gateway("edge", "internal") | EXISTS, ["edge"]),
        "there was no Gateway": ({}, ["public"]),
    },
)
def test_gateway_names(earlier, names):
    design = build(replace(give(), design=kops(earlier))).design
    assert [each.name for each in design.load_balancing.gateways] == names


@pytest.fixture
def fixes(monkeypatch):
    """Record the known rules and the kept fields of each round of automatic fixes."""
    calls = []

    def record(evaluation, known, evaluator, rules, keep):
        calls.append((set(known), keep))
        return FixedDesign(evaluation, ())

    monkeypatch.setattr(draft_module, "fix_new_problems", record)
    return calls


def test_no_fix_undoes_a_stage_an_answer_or_a_concession(fixes):
    build(give({"network.flow_logs": False}), accepted_rules=frozenset({"NET-021"}))
    ((known, keep),) = fixes
    decided = [
        "goals.allow_spot", "workload.services", ZONES, TOOL, "nodes.pools[0].max", ENGINE,
        "control_plane.count", "etcd.members", NAT, "network.node_subnets", "network.cni",
        "network.ip_family", KIND, INGRESS, "network.vpc_cidr", "network.flow_logs",
    ]  # fmt: skip
    assert [path for path in decided if not path.startswith(keep)] == []
    assert not "network.dns.replicas".startswith(keep)
    assert known == {"NET-021", "CP-033", "CP-035", "STO-016", "IAM-072"}


@named_cases(
    "from_scratch, holds_groups, known",
    {
        "a new design": (True, False, [False]),
        "a new design with its own node groups": (True, True, [False]),
        "a stored design keeps the problems that it had": (False, False, [True]),
        "a stored design with its own node groups gets no fix": (False, True, []),
    },
)
def test_which_designs_get_automatic_fixes(request, from_scratch, holds_groups, known):
    design = derived(then={NAT: "single"})
    fixes = request.getfixturevalue("fixes")  # the shared design needs the real fixes
    given = replace(read_given(design, ["workload.pods", NAT]), holds_groups=holds_groups)
    build(given, from_scratch=from_scratch)
    assert ["NET-021" in rules for rules, _ in fixes] == known


@named_cases(
    "origin, rounds",
    {"a design of ours": ({}, 1), "an import": ({"origin.tool": "kops"}, 0)},
)
def test_a_changed_answer_gets_fixes_beside_own_node_groups(request, origin, rounds):
    design = derived(then={NAT: "single", **origin})
    fixes = request.getfixturevalue("fixes")  # the shared design needs the real fixes
    given = replace(read_given(design, ["workload.pods"]), holds_groups=True)
    assert build(given, from_scratch=False).design.network.nat.mode != "single"
    assert len(fixes) == rounds


@named_cases(
    "from_scratch, expected",
    {"a new design": (True, "m6a.large"), "a stored one": (False, "m6i.large")},
)
def test_only_a_new_design_gets_cheaper_control_plane_instances(from_scratch, expected):
    design = derived({TOOL: "kops"}, then={"control_plane.instance_type": "m6i.large"})
    given = read_given(design, ["workload.pods", TOOL, MANAGED])
    assert build(given, from_scratch=from_scratch).design.control_plane.instance_type == expected


FLOW_LOGS = {"network.flow_logs": True}


@named_cases(
    "fired, known, changes, keep, is_fixed",
    {
        "a new warning": ([WARNING], (), FLOW_LOGS, (), True),
        "a new warning after a known error": ([ERROR, WARNING], [ERROR.rule], FLOW_LOGS, (), True),
        "advice": ([ADVICE], (), FLOW_LOGS, (), False),
        "a known warning": ([WARNING], [WARNING.rule], FLOW_LOGS, (), False),
        "a rule without a fix": ([WARNING], (), None, (), False),
        "a fix of a kept field": ([WARNING], (), FLOW_LOGS, ("network.",), False),
        "an invalid fix": ([WARNING], (), FLOW_LOGS | {"etcd.members": 0}, (), False),
    },
)
def test_automatic_fix(monkeypatch, fired, known, changes, keep, is_fixed):
    asked = []
    monkeypatch.setattr(
        "advisor.recommend.derivation.automatic_fixes.compute_fix_changes",
        lambda evaluation, rules, rule: asked.append(rule) or changes,
    )
    before = sketch(fired=fired)
    after, fixes = fix_new_problems(before, known, lambda d: sketch(1, d, fired=fired), None, keep)
    assert (after is not before, after.design.network.flow_logs) == (is_fixed, is_fixed)
    assert fixes == (((WARNING, ("network.flow_logs",), before, after),) if is_fixed else ())
    assert len(asked) <= 1


def test_a_draft_has_the_design_and_the_list_of_its_fixes(monkeypatch):
    def enable_flow_logs(evaluation, known, evaluator, rules, keep):
        fixed = evaluator(paths.replace(evaluation.design, FLOW_LOGS))
        return FixedDesign(fixed, (AutomaticFix(WARNING, tuple(FLOW_LOGS), evaluation, fixed),))

    monkeypatch.setattr(draft_module, "fix_new_problems", enable_flow_logs)
    draft = build(give())
    assert draft.design.network.flow_logs
    assert [fix.finding for fix in draft.fixes] == [WARNING]
