"""The default output of a comparison says why the price differs, and what that buys or loses."""

import shlex
from functools import cache

import pytest

from advisor import api
from advisor.compare import compare
from advisor.model import paths
from advisor.recommend import choose_design
from advisor.recommend.difference import Difference
from advisor.report.layout.screen import Screen
from advisor.report.summary.comparison import build_comparison_table, summarize_comparison
from advisor.report.summary.comparison_explanation import serialize_explanations
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.store.designs import DesignStore
from tests.support.tables import named_cases
from tests.unit.report.test_comparison_explanation import (
    EKS,
    KOPS,
    ONE_NAT,
    build,
    get_context,
    nodes,
    workload,
)

pytestmark = pytest.mark.slow

TWO_AZ_CLUSTER = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
availabilityZones: [eu-west-1a, eu-west-1b]
managedNodeGroups:
  - {name: general, instanceType: m6i.large, desiredCapacity: 2, privateNetworking: true}
"""
SINGLE_POD = """\
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: 1
  template:
    spec:
      containers: [{name: app, image: app, resources: {requests: {cpu: 250m, memory: 512Mi}}}]
"""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("compared")
    (folder / "shop.yaml").write_text(TWO_AZ_CLUSTER)
    (folder / "pods.yaml").write_text("".join(SINGLE_POD.replace("NAME", n) for n in "ab"))
    return folder


@cache
def import_shop(folder):
    return api.load(str(folder / "shop.yaml"), get_context()).evaluation


def build_table(*evaluations):
    return ComparisonTable(compare(evaluations), "abc"[: len(evaluations)])


def list_remarks(table, position=1):
    return table.summaries[position].list_paragraphs()[1:]


def show(*references):
    result = api.compare([api.load(each, get_context()) for each in references])
    return summarize_comparison(result, build_comparison_table(result), Screen(80))


def test_the_price_comes_first_and_a_goal_before_a_rare_scenario():
    workers, plane, rest, first, *others = list_remarks(build_table(build(EKS), build(KOPS)))
    assert workers.startswith("+$570 Worker nodes: ")
    assert plane == "+$228 Control plane: It pays for 3 x m6i.large instead of EKS."
    assert rest == "-$50 Everything else, including -$92 for GuardDuty."
    assert first == 'Gain: Only b meets the goal "API server flags or access to etcd".'
    assert any(text.startswith("Risk: Your team must also manage its control") for text in others)


def test_against_an_import_the_gain_comes_first(folder):
    remarks = list_remarks(build_table(import_shop(folder), build(EKS)))
    assert next(text for text in remarks if text.startswith(("Gain", "Risk"))) == (
        "Gain: Its workloads keep working when an AZ is down. In a, the only NAT gateway is lost."
    )


def test_what_an_import_does_not_show_is_no_gain_and_no_risk(folder):
    shop = import_shop(folder)
    (data,) = serialize_explanations([shop, build(EKS)], "ab")
    assert not [text for text in data["text"] if "autoscaler adds" in text or "manage its" in text]
    assert "Traffic" not in [row.label for row in build_table(shop, build(EKS)).main_rows]


def test_a_costlier_design_has_its_problem_and_the_command_that_fixes_it(tmp_path):
    design = paths.replace(build(ONE_NAT | nodes(9)).design, {"name": "b"})
    file = str(DesignStore(tmp_path).save("b", design).path)
    text = show("eks-standard", file)
    assert "Warning: Single NAT gateway serves multiple Availability Zones (NET-021)." in text
    assert f"Fix: k8s-advisor fix {shlex.quote(file)} --rule NET-021\n" in text


def test_a_preset_has_no_fix_command_and_every_error_is_named():
    text = show("2018-eks", "eks-standard")
    assert "Error: Kubernetes version is no longer supported by EKS (UPG-001)." in text
    assert "Fix:" not in text


@pytest.mark.parametrize("other", ["ha-kops", "dev", "eks-private", "2018-eks"])
def test_every_vital_setting_and_every_problem_of_both_designs_is_shown(other):
    output = show("eks-standard", other)
    text, pair = " ".join(output.split()), (build(EKS), build({"preset": other}))
    table = build_table(*pair)
    named = " ".join([*(row.label for row in table.main_rows), *table.notes])
    for setting in Difference(*pair).settings.others:
        if setting.is_vital and setting.path != "nodes.pools":
            assert setting.title.partition(" (")[0] in named
    for difference in (Difference(*pair), Difference(*reversed(pair))):
        warnings = [each for each in difference.new_problems if each.severity == "warning"]
        unnamed = [each for each in difference.new_problems if each.rule not in text]
        assert not [each for each in unnamed if each not in warnings]
        assert not unnamed or f"and {len(unnamed)} more warning" in text
    for row in table.minor_decisions:
        assert len({cell.text for cell in row.cells}) > 1
        assert "_" not in row.label
    assert max(len(Screen(80).wrap(note, hanging="  ")) for note in table.notes) <= 3


def test_a_shared_remark_and_a_title_appear_once():
    regulated = build(EKS | {"goals.compliance": ["pci"]})
    table = build_table(build(KOPS), build(EKS), regulated)
    assert " ".join(table.notes).count("Only the EKS price includes") == 1
    labels = [row.label for row in (*table.main_rows, *table.minor_decisions)]
    assert labels.count("Regulated baseline") == 1
    assert len(set(labels)) == len(labels)


@pytest.mark.parametrize(
    "default",
    [
        {"workload.clients": "internet"},
        {"workload.protocols": ["http"]},
        {"workload.runs": ["services"]},
        {"goals.required_scenarios": ["zone"]},
    ],
)
def test_a_stated_default_does_not_cancel_the_verdict(default):
    unset = {"workload.clients": None, "workload.protocols": [], "workload.runs": []}
    unset |= {"goals.required_scenarios": []}
    assert choose_design([build(unset | default | ONE_NAT), build(unset)], "ab").winner == 1


@named_cases(
    "changes, need",
    {
        "compliance": ({"goals.compliance": ["pci"]}, "regulated baselines (not set vs PCI DSS)"),
        "the size": (workload(pods=150), "100 pods vs 150 pods)"),
        "the clients": ({"workload.clients": "both"}, "workloads (Application clients: "),
    },
)
def test_a_need_that_differs_is_named(changes, need):
    verdict = choose_design([build({}), build(changes)], "ab")
    assert (verdict.winner, verdict.comparable) == (None, False)
    assert need in verdict.reason


def test_single_pods_are_counted_and_an_import_takes_the_other_goals(folder):
    manifests = [str(folder / "pods.yaml")]
    design = api.propose(get_context(), manifests=manifests).recommended
    shop, app = (
        api.load(each, get_context(), manifests=manifests).evaluation
        for each in (str(folder / "shop.yaml"), design)
    )
    table = build_table(shop, app)
    assert table.headline == (
        "Choose b: the only design that would survive an AZ outage once you change 2 workloads."
    )
    outage = next(row for row in table.main_rows if row.label == "AZ outage")
    assert outage.cells[1].text == "2 of 2 workloads down for 6 min (goal not met)"
    assert "other workloads" not in " ".join(list_remarks(table))
    # Without those pods, the import would only seem to do better.
    assert "only pod" not in " ".join(list_remarks(build_table(import_shop(folder), app)))


@named_cases(
    "changes, winner, reason",
    {
        "the same load": ({}, 0, "recovery and availability targets are not checked"),
        "other traffic": ({"workload.egress_gb_month": 9000}, None, "load of a is assumed"),
        "a budget that only it meets": ({"goals.monthly_budget_usd": 2700}, 0, "budget"),
    },
)
def test_an_import_wins_only_by_what_is_known(changes, winner, reason):
    design = build({}).design
    assumed = {"goals": None, "workload.egress_gb_month": None}
    origin = design.origin.model_copy(update={"assumed": assumed})
    imported = get_context().evaluate(design.model_copy(update={"origin": origin}))
    verdict = choose_design([imported, build(nodes(9) | changes)], "ab")
    assert verdict.winner == winner
    assert reason in verdict.reason


def test_a_charge_without_a_price_is_named_beside_a_known_difference():
    private = {"control_plane.endpoint.public": False, "control_plane.private_path": "vpn"}
    remarks = list_remarks(build_table(build(EKS), build(EKS | private | nodes(12))))
    assert "+usage Not priced: VPN." in remarks


@pytest.mark.parametrize(("protocol", "is_same_need"), [("http", True), ("udp", False)])
def test_only_the_default_protocol_is_the_same_need_as_none(protocol, is_same_need):
    table = build_table(build(EKS), build(EKS | {"workload.protocols": [protocol]}))
    assert ("different workloads" not in table.verdict.reason) == is_same_need
