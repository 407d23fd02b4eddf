"""An option's price is not the rounding of nodes, and its row says what it buys."""

import pytest

from advisor import presets
from advisor.compare import compare
from advisor.model.derived_fields import has_addon_allowance, record_requests, remove_record
from advisor.plan.pods.addon_pods import list_addon_shapes
from advisor.recommend import choose_design
from advisor.recommend.answers.estimates import CPU_REQUESTS, ESTIMATES, estimate_workload
from advisor.recommend.ranking.price_split import describe_eks_extras
from advisor.report.summary.comparison_costs import build_cost_rows
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.report.wording.effects import describe_option
from advisor.report.wording.recommendations import explain_side_effects
from tests.support.tables import named_cases
from tests.unit.recommend.sessions import (
    advise,
    answer,
    get_context,
    open_proposal,
    open_session,
    preview,
    reopen,
)

pytestmark = pytest.mark.slow

ENVOY = "ingress", "gateway-api-envoy"


@named_cases(
    "needs, option, most_usd",
    {
        "Envoy": ({"pods": 100}, ENVOY, 10),
        "an Istio gateway": ({"pods": 100}, ("ingress", "istio"), 10),
        "Cilium on EKS": ({"pods": 100}, ("cni", "cilium"), 10),
        "Calico on kops": ({"pods": 100, "tool": "kops"}, ("cni", "calico"), 10),
        "external etcd": ({"pods": 150, "tool": "kops"}, ("etcd-topology", "dedicated"), 250),
    },
)
def test_small_overhead_does_not_tip_the_nodes_of_an_estimate(needs, option, most_usd):
    row = preview(open_proposal(**needs), *option)
    assert row.node_count == row.baseline.plan.facts["nodes_desired"]
    assert 0 < row.change_usd < most_usd


@pytest.mark.parametrize("needs", [{}, {"tool": "kops"}, {"aws_operates_nodes": True}], ids=str)
def test_the_default_add_ons_count_in_full(needs):
    design = open_proposal(pods=100, **needs).design
    assert has_addon_allowance(design)
    assert list_addon_shapes(design) == list_addon_shapes(remove_record(design))


def sum_requests(design, name):
    shapes = [shape for shape in list_addon_shapes(design) if name in shape.name]
    return (
        sum(shape.replicas * shape.cpu_millicores for shape in shapes),
        sum(shape.replicas * shape.memory_mib for shape in shapes),
    )


@named_cases(
    "needs, absorbed",
    {
        "a tenth of 2 vCPUs and 4 GiB": ({}, (200, 410)),
        "stated CPU": ({"vcpus": 2}, (0, 0)),
        "stated memory": ({"memory_gib": 4}, (0, 0)),
        "a stated pod": ({"largest_pod": (1, 1)}, (0, 0)),
        "part-time": ({"hours_per_week": 60}, (0, 0)),
    },
)
def test_how_much_of_the_ingress_an_estimate_includes(needs, absorbed):
    design = preview(open_proposal(pods=10, **needs), *ENVOY).design
    full, counted = sum_requests(remove_record(design), "envoy"), sum_requests(design, "envoy")
    assert (full[0] - counted[0], full[1] - counted[1]) == pytest.approx(absorbed, abs=4)


def test_an_estimate_includes_each_ingress_controller():
    def sum_cpu(design):
        return sum(s.replicas * s.cpu_millicores for s in list_addon_shapes(design))

    session = open_proposal(pods=150)
    rows = [row for row in advise(session, "ingress").rows if row.design]
    assert len(rows) > 5
    assert {sum_cpu(row.design) for row in rows} == {sum_cpu(session.design)}


def test_requests_that_are_estimated_again_leave_the_other_answers_given():
    stated = open_proposal(pods=10, vcpus=2).design
    estimated = record_requests(stated)
    assert has_addon_allowance(estimated)
    assert set(stated.origin.given) - set(estimated.origin.given) == {CPU_REQUESTS}


def test_estimating_a_design_without_a_record_adds_none():
    design = open_session("eks-standard", {"workload.pods": 7}).design
    assert estimate_workload(design, ESTIMATES, get_context().catalog).origin == design.origin


def test_a_mesh_counts_in_full():
    design = preview(open_proposal(pods=100), "mesh", "istio").design
    assert sum_requests(design, "istiod") == sum_requests(remove_record(design), "istiod") > (0, 0)


def test_a_plain_answer_counts_the_same_nodes_as_the_wizard():
    design = preview(open_proposal(pods=90), *ENVOY).design
    plain, derived = (preview(reopen(design, keeps_answers=k), "pods", 100) for k in (False, True))
    assert plain.node_count == derived.node_count == 9


def test_setting_the_requests_says_that_the_ingress_now_counts():
    estimated = preview(open_proposal(pods=100), *ENVOY).design
    stated = preview(reopen(estimated), "cpu-requests", 19.9).design
    reasons = explain_side_effects(estimated, stated, {CPU_REQUESTS})
    assert "now count on top of yours" in reasons[CPU_REQUESTS]
    assert explain_side_effects(estimated, estimated, ()) == {}
    assert explain_side_effects(stated, stated, ()) == {}


@pytest.mark.parametrize("engine", ["cluster-autoscaler", "karpenter", "auto-mode"])
def test_the_row_and_compare_both_give_the_part_of_the_workers(engine):
    session = open_proposal(pods=100, vcpus=21, memory_gib=84)
    answer(session, "autoscaler", engine)
    row = preview(session, "ingress", "istio")
    own, workers = row.own_change.whole_dollars, row.worker_dollars
    assert 0 < own < 10 < workers
    assert own + workers == round(row.monthly_usd) - round(row.baseline.bill.total)
    table = ComparisonTable(compare([row.baseline, row.evaluation]), "ab")
    amounts = {each.text.partition(":")[0]: each.label.text for each in table.summaries[1].remarks}
    assert f"${own + workers}/month more" in table.summaries[1].lead
    # As in its table, Compare lists GuardDuty and the Auto Mode fee apart from the nodes.
    of_workers = ("Worker nodes", "GuardDuty", "EKS Auto Mode fee")
    parts = [part.dollars for part in row.difference.price_parts if part.label in of_workers]
    assert 0 <= workers - sum(parts) < 5  # the row adds the logs and traffic of the new nodes
    costs = {
        each.label: each.cells[1].text for each in build_cost_rows([row.baseline, row.evaluation])
    }
    assert costs["Worker nodes"].endswith(f"({amounts['Worker nodes']})")
    assert 0.85 * workers < int(amounts["Worker nodes"].removeprefix("+$")) <= workers


@pytest.mark.parametrize(
    "choice", [("zone-count", 2), ("pods", 150), ("pool-types", ["m6i.4xlarge"]), ("nat", "single")]
)
def test_compare_gives_the_part_of_the_workers_only_if_they_differ(choice):
    session = open_proposal(pods=100)
    baseline = session.evaluation
    table = ComparisonTable(compare([baseline, preview(session, *choice).evaluation]), "ab")
    remarks = table.summaries[1 - table.baseline].remarks
    assert any(each.text.startswith("Worker nodes:") for each in remarks) is (choice[0] != "nat")


def test_a_row_names_what_only_eks_pays_for():
    row = preview(open_session("eks-standard"), "control-plane", False)
    extras = "only the EKS price includes control plane logs ($22) and GuardDuty ($92)"
    assert extras in row.price_note
    assert describe_eks_extras(row.evaluation, row.baseline) == extras
    assert describe_eks_extras(row.baseline, row.baseline) == ""


def test_more_members_show_what_they_tolerate():
    session = open_proposal(pods=100, tool="kops")
    rows = advise(session, "control-plane-count").rows
    assert [str(row.tolerance) for row in rows] == ["no nodes", "1 node", "2 nodes"]
    assert preview(session, "etcd-topology", "managed").tolerance is None
    assert preview(session, *ENVOY).tolerance is None
    answer(session, "etcd-topology", "dedicated")
    five = preview(session, "etcd-members", 5)
    assert "may fail: 2 nodes, 2 etcd members" in describe_option(five)
    compared = [five.baseline, five.evaluation, open_proposal(pods=100).evaluation]
    table = ComparisonTable(compare(compared), "abc")
    shown = {r.label: [c.text for c in r.cells] for r in table.main_rows if "may fail" in r.label}
    assert shown == {"etcd members that may fail": ["1 of 3", "2 of 5", "managed by AWS"]}


def test_a_forced_value_is_not_recommended():
    session = open_proposal(pods=100, tool="kops")
    assert advise(session, "control-plane").recommendation is None
    answer(session, "etcd-topology", "dedicated")
    answer(session, "etcd-members", 5)
    advice = advise(session, "etcd-topology")
    assert advice.recommendation is None
    assert advice.note == 'Your answer to "etcd member count" needs External.'


def test_no_design_wins_if_each_misses_a_goal_and_has_errors():
    names = ("2016-single-master", "2016-true-ha", "2018-kops")
    verdict = choose_design([get_context().evaluate(presets.load(name)) for name in names])
    assert (verdict.winner, verdict.comparable) == (None, True)
    assert verdict.reason == "Every design misses a goal and has errors."
