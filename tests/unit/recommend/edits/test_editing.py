"""In the wizard, an answer stays until a later one excludes it, and the rest follows."""

import pytest

from advisor.errors import DesignError
from advisor.model import paths
from advisor.recommend.answers.applying import get_question
from advisor.session import Session
from tests.unit.recommend.sessions import get_context
from tests.unit.recommend.start_answers import propose


@pytest.fixture(scope="module")
def design():
    return propose({"pods": 250, "region": "eu-west-1", "spot": False}).recommended


@pytest.fixture
def wizard(design):
    context = get_context()
    return Session(
        design, context.evaluate, rules=context.rules, keeps_answers=True, chooses_tool_last=True
    )


WALKS = {
    "EKS replaces a control plane node count": (
        [("control-plane", False), ("control-plane-count", 5), ("control-plane", True)],
        {"control_plane.managed": True, "autoscaling.engine": "karpenter"},
    ),
    "kops replaces external etcd": (
        [("etcd-topology", "dedicated"), ("etcd-members", 5), ("tool", "kops")],
        {"etcd.topology": "stacked", "etcd.members": 3},
    ),
    "a proxy replaces the ALB": (
        [("load-balancer", "alb"), ("ingress", "traefik")],
        {"load_balancing.kind": "nlb", "load_balancing.ingress": "traefik"},
    ),
    "a CNI survives another control plane": (
        [("cni", "calico"), ("control-plane", False)],
        {"network.cni": "calico", "provisioner.tool": "kops"},
    ),
    "a private network replaces public nodes": (
        [("node-subnets", "public"), ("network-access", "private")],
        {"network.node_subnets": "private", "network.nat.mode": "per-zone"},
    ),
    "isolation replaces NAT gateways": (
        [("nat", "single"), ("network-access", "isolated")],
        {"network.nat.mode": "none"},
    ),
    "the number of AZs survives another Region": (
        [("zone-count", 2), ("region", "us-east-2")],
        {"placement.zones": ["us-east-2a", "us-east-2b"]},
    ),
    "an instance type keeps its platform": (
        [("pool-types", ["m6i.2xlarge"], "workers"), ("pods", 20)],
        {"nodes.pools[workers].instance_types": ["m6i.2xlarge"], "autoscaling.engine": "karpenter"},
    ),
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("walk", WALKS)
def test_the_later_answer_prevails_and_the_others_stay(wizard, walk):
    answers, expected = WALKS[walk]
    for question, *arguments in answers:
        wizard.answer(get_question(question), *arguments)
    assert {path: paths.get_plain(wizard.design, path) for path in expected} == expected


def test_an_option_that_cannot_be_exported_for_eks_is_refused_without_blaming_eks(wizard):
    row = wizard.preview(get_question("cni"), "cilium-eni")
    assert row.refused.startswith("k8s-advisor cannot export")
    assert not row.option.switches_to
    with pytest.raises(DesignError):
        wizard.answer(get_question("cni"), "cilium-eni")


@pytest.mark.long
def test_an_option_shows_the_change_of_the_total_and_splits_off_the_nodes(wizard):
    tipped = []
    for pods in range(30, 100, 5):
        wizard.answer(get_question("pods"), pods)
        wizard.answer(get_question("cpu-requests"), pods / 5)  # an estimate would absorb the proxy
        row = wizard.preview(get_question("load-balancer"), "nlb")
        assert row.change_usd == row.monthly_usd - row.baseline.bill.total
        assert abs(row.change_usd - row.cost_change.nodes_usd) < 20  # a node costs over $100
        tipped.append(row.cost_change.nodes_usd > 0)
    assert any(tipped)
