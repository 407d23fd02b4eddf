"""Trying an option is harmless, and each option arrives with the settings and nodes it needs."""

import pytest

from advisor import decisions, presets
from advisor.catalog import bundled
from advisor.decisions import Input
from advisor.errors import DesignError
from advisor.recommend.answers.applying import get_question
from advisor.rules import Severity
from advisor.session import Session
from tests.unit.recommend.sessions import answer, open_session, preview


def iter_alternatives(design):
    """Yield each question, node group and other value. Long lists contribute their ends."""
    for decision in decisions.list_wizard_decisions(design):
        for pool in [group.name for group in design.nodes.pools] if decision.pool else [None]:
            if not decisions.is_offered(decision, design, pool):
                continue
            options = decisions.list_offered_options(decision, design, bundled(), pool)
            for option in options if len(options) < 40 else (options[0], options[-1]):
                yield (
                    decision,
                    pool,
                    [option.value] if decision.input is Input.MANY else option.value,
                )


@pytest.mark.long
@pytest.mark.parametrize("preset", presets.names())
def test_giving_the_first_answer_again_restores_the_design(preset):
    design = presets.load(preset)
    tried = 0
    for decision, pool, value in iter_alternatives(design):
        session = Session(design, lambda _: None)  # a plain return needs no evaluation
        first = decisions.get_answer(decision, design, pool)
        tried += session.answer(decision, value, pool)
        session.answer(decision, first, pool)
        assert session.design == design, (decision.id, value)
    assert tried > 150


@pytest.mark.parametrize(
    ("question", "values"),
    [
        ("nat", ["none", "single", "external", "per-zone"]),
        ("tool", ["kops", "kubeadm", "eksctl", "cloudformation"]),
        ("autoscaler", ["karpenter", "auto-mode", "none", "cluster-autoscaler"]),
        ("zone-count", [1, 2, 3]),
        ("etcd-topology", ["dedicated", "stacked", "managed"]),
    ],
)
def test_the_way_back_leads_past_several_answers(question, values):
    session = open_session("eks-standard")
    for value in values:
        expected = preview(session, question, value).design
        answer(session, question, value)
        assert session.design == expected
    assert session.design == presets.load("eks-standard")


def test_a_third_answer_does_not_inherit_the_changes_of_the_second():
    session, direct = open_session("eks-standard"), open_session("eks-standard")
    answer(session, "nat", "none")
    answer(session, "nat", "single")
    answer(direct, "nat", "single")
    assert session.design == direct.design


def test_going_back_keeps_what_was_edited_since():
    session = open_session("eks-standard")
    answer(session, "nat", "none")
    answer(session, "endpoints", ["s3", "ecr.api"])
    answer(session, "budget", 3000)
    answer(session, "nat", "per-zone")
    assert session.design.network.endpoints == ("s3", "ecr.api")
    assert session.design.goals.monthly_budget_usd == 3000
    assert not session.design.security.image_mirror


def test_going_back_drops_an_edit_that_the_earlier_platform_rejects():
    session = open_session("eks-standard")
    answer(session, "control-plane", False)
    answer(session, "tool", "kubeadm")
    answer(session, "control-plane", True)
    assert session.evaluation.findings.count(Severity.ERROR) == 0
    assert session.design.control_plane == presets.load("eks-standard").control_plane


def test_the_earlier_platform_withdraws_an_option_that_switched_the_tool():
    session = open_session("eks-standard")
    answer(session, "cni", "flannel")
    assert preview(session, "cni", "amazonvpc").option.full_label.endswith(
        "EKS with CloudFormation)"
    )
    answer(session, "control-plane", True)
    assert session.design == presets.load("eks-standard")


def test_going_back_removes_a_node_group_that_the_answer_added():
    session = open_session("eks-standard")
    answer(session, "autoscaler", "karpenter")
    answer(session, "budget", 3000)
    answer(session, "autoscaler", "cluster-autoscaler")
    assert session.design.nodes == presets.load("eks-standard").nodes


def test_undo_also_forgets_the_answer():
    session = open_session("eks-standard")
    answer(session, "pool-min", 9)
    session.undo()
    answer(session, "cpu-requests", 60)
    assert session.design.nodes.pools[0].min > 9


def test_a_new_platform_arrives_with_its_recommended_settings():
    row = preview(open_session("ha-kops"), "control-plane", True)
    plane = row.design.control_plane
    assert (plane.zonal_shift, plane.deletion_protection, len(plane.logs)) == (True, True, 3)
    assert {finding.severity for finding in row.new_problems} <= {Severity.ADVICE}
    assert preview(open_session("eks-standard"), "control-plane", False).design.security.audit_log


def test_two_zones_are_compared_with_the_spare_nodes_that_they_need():
    session = open_session("eks-standard")
    two, three = (preview(session, "zone-count", count) for count in (2, 3))
    assert two.node_count > three.node_count
    assert two.change_usd > 0
    assert "Minimum node count" in [change.title for change in two.dependent_changes]


def test_spare_nodes_do_not_pass_for_the_saving_of_another_option():
    sizes = {f"nodes.pools[0].{field}": 30 for field in ("min", "desired")}
    session = open_session("eks-standard", sizes | {"nodes.pools[0].max": 60})
    assert preview(session, "zone-count", 2).node_count == 30


def test_nodes_follow_the_workload_until_their_number_is_set():
    session = open_session("eks-standard")
    answer(session, "cpu-requests", 4)
    answer(session, "memory-requests", 8)
    answer(session, "pods", 30)
    assert session.design.nodes.pools[0].desired == 3
    answer(session, "pool-min", 5)
    answer(session, "cpu-requests", 200)
    assert session.design.nodes.pools[0].desired == 5
    assert session.resize_offer is None


@pytest.mark.parametrize("vcpus", [20, 21])
def test_going_back_to_a_workload_sizes_the_instance_type_chosen_since(vcpus):
    session, direct = open_session("eks-standard"), open_session("eks-standard")
    answer(session, "cpu-requests", 80)
    for path in (session, direct):
        answer(path, "pool-types", ["m6a.4xlarge"])
        answer(path, "cpu-requests", vcpus)
    assert session.design == direct.design


def test_a_stored_design_only_offers_to_resize():
    session = open_session("eks-standard", stored=True)
    assert session.resize_offer is None
    answer(session, "cpu-requests", 60)
    assert session.design.nodes == presets.load("eks-standard").nodes
    offer = session.resize_offer
    assert offer.change_usd > 0
    assert session.accept_resize()
    assert (session.design, session.resize_offer) == (offer.design, None)


def test_a_fixed_answer_survives_an_option_that_would_change_it():
    session = open_session("ha-kops")
    answer(session, "cni", "calico", fix=True)
    answer(session, "control-plane", True)
    assert (session.design.control_plane.managed, session.design.network.cni) == (True, "calico")


@pytest.mark.parametrize(
    ("fixed", "option"),
    [
        (("control-plane-count", 3), ("control-plane", True)),
        (("tool", "kops"), ("etcd-topology", "dedicated")),
        (("load-balancer", "nlb"), ("ingress", "alb")),
        (("nat", "per-zone"), ("node-subnets", "public")),
    ],
)
def test_an_option_that_excludes_a_fixed_answer_is_rejected(fixed, option):
    session = open_session("ha-kops")
    answer(session, *fixed, fix=True)
    assert f"fixed answer {fixed[0]}=" in preview(session, *option).refused
    with pytest.raises(DesignError):
        session.answer(get_question(option[0]), option[1])
