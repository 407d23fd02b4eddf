"""Every recommended ingress reaches a ClusterIP Service, and stored designs keep theirs."""

from dataclasses import replace

import pytest
import yaml

from advisor.decisions.options import options
from advisor.formats import writing
from advisor.model import paths
from advisor.model.derived_fields import record_given_fields, update_origin
from advisor.model.design import Design
from advisor.model.queries.ingress_traffic import routes_with_alb
from advisor.plan.facts import choose_max_pods, max_pods_of_type
from advisor.recommend.answers.applying import get_question
from advisor.recommend.answers.given import Given
from advisor.recommend.context import DerivationContext
from advisor.recommend.derivation.derive import derive_design
from advisor.recommend.stages.ingress import choose_load_balancer
from advisor.session import Session
from tests.support.exported_folders import ANSWERS, update_export_directory
from tests.unit.recommend.records import CATALOG, EXISTS, TOOL, kops
from tests.unit.recommend.sessions import get_context

CNI, KIND, INGRESS = "network.cni", "load_balancing.kind", "load_balancing.ingress"
TARGETS = "load_balancing.target_type"
ON_KOPS = {TOOL: "kops", "workload.pods": 20}
DIRECT = ("cilium-eni", "alb", "gateway-api-alb", "ip")
PROXIED = ("cilium", "nlb", "gateway-api-envoy", "instance")
NODE_PORTS = ("cilium", "alb", "gateway-api-alb", "instance")


def derive(answers):
    context = get_context()
    given = Given(Design(name="shop"), frozenset(answers), answers)
    return derive_design(given, DerivationContext(context.evaluate, CATALOG, context.rules))


def describe(design):
    return tuple(paths.get(design, path) for path in (CNI, KIND, INGRESS, TARGETS))


def open_design(design):
    context = get_context()
    return Session(design, context.evaluate, rules=context.rules, stored=True, keeps_answers=True)


def build_stored():
    """Return the design that the previous rules derived for kops."""
    design = derive(ON_KOPS | {CNI: "cilium", KIND: "alb"}).design
    return update_origin(record_given_fields(design, ON_KOPS), rules_version=6)


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({}, DIRECT),
        ({CNI: "cilium"}, PROXIED),
        ({CNI: "calico"}, ("calico", *PROXIED[1:])),
        ({KIND: "nlb"}, PROXIED),
        ({KIND: "nlb", TARGETS: "ip"}, ("cilium-eni", "nlb", "gateway-api-envoy", "ip")),
        ({"workload.protocols": ["tcp"]}, ("cilium", "nlb", "none", "instance")),
        ({"network.vpc_cidr": "10.0.0.0/24", "workload.pods": 150}, PROXIED),
        ({"network.ip_family": "ipv6"}, PROXIED),
        ({TOOL: "kubeadm"}, PROXIED),
        ({CNI: "cilium", KIND: "alb"}, NODE_PORTS),
        ({CNI: "cilium", "load_balancing.waf": "block"}, NODE_PORTS),
    ],
    ids=str,
)
def test_the_cni_and_the_load_balancer_fit_each_other(answers, expected):
    derivation = derive(ON_KOPS | answers)
    assert describe(derivation.design) == expected
    fired = {finding.rule for finding in derivation.evaluation.findings.fired}
    assert ("LB-027" in fired) is (expected == NODE_PORTS)


def test_a_running_cluster_keeps_its_alb_on_an_overlay():
    alb = {CNI: "cilium", KIND: "alb", INGRESS: "alb"}
    assert next(choose_load_balancer(kops(alb))).value == "nlb"
    assert next(choose_load_balancer(kops(alb, EXISTS))).value == "alb"


@pytest.mark.parametrize(
    ("ingress", "kind"),
    [("gateway-api-alb", "alb"), ("alb", "alb"), ("gateway-api-envoy", "nlb"), ("skipper", "nlb")],
)
def test_a_running_overlay_cluster_keeps_its_alb_only_if_that_does_the_routing(ingress, kind):
    design = kops({KIND: "alb", INGRESS: ingress}, EXISTS)
    assert next(choose_load_balancer(design)).value == kind


def test_the_alb_option_says_that_an_overlay_needs_node_ports():
    def read_drawback(answers, **origin):
        design = update_origin(derive(ON_KOPS | answers).design, **origin)
        rows = options(get_question("load-balancer"), design, CATALOG)
        return next(option.written.drawback for option in rows if option.value == "alb")

    assert read_drawback({CNI: "cilium"}) == "Services need node ports"
    assert read_drawback({KIND: "nlb"}, held=(CNI,)) == "Services need node ports"
    assert read_drawback({KIND: "nlb"}) == "No TCP, UDP or static IPs"


@pytest.mark.parametrize(
    ("changes", "limit"),
    [({}, 26), ({INGRESS: "gateway-api-cilium"}, 25), ({"network.prefix_delegation": True}, None)],
)
def test_kops_schedules_no_more_pods_than_cilium_has_addresses_for(changes, limit):
    design = kops({CNI: "cilium-eni", "network.kube_proxy": "off"}, changes)
    documents = yaml.safe_load_all(writing.export("kops", design, CATALOG).text)
    workers = [each["spec"] for each in documents if each["spec"].get("role") == "Node"]
    assert {each.get("kubelet", {}).get("maxPods") for each in workers} == {limit}
    large = CATALOG.require_instance_type("m6i.large")
    assert max_pods_of_type(design.nodes.pools[0], large, design) == (limit or 110)


def test_an_import_keeps_the_pod_limit_of_its_files():
    design = kops({CNI: "cilium-eni", "origin.tool": "kops"})
    large = CATALOG.require_instance_type("m6i.large")
    assert choose_max_pods(design.nodes.pools[0], [large], design) is None


def test_the_dns_cache_stays_reachable_in_eni_mode():
    design = kops({CNI: "cilium-eni", "network.dns.node_local": True})
    assert 'enable-host-legacy-routing: "true"' in writing.export("kops", design, CATALOG).text


def test_a_stored_design_keeps_its_cni_and_its_alb_until_it_leaves_kops():
    wizard = open_design(build_stored())
    for question, value in (("pods", 40), ("autoscaler", "karpenter"), ("environment", "staging")):
        wizard.answer(get_question(question), value)
        assert describe(wizard.design) == NODE_PORTS
    wizard.answer(get_question("tool"), "eksctl")
    assert describe(wizard.design) == ("amazonvpc", *DIRECT[1:])


def test_a_new_proposal_keeps_the_cni_and_the_alb_of_its_earlier_folder(tmp_path):
    def export_to_folder(design):
        exported = writing.export("kops", paths.replace(design, ANSWERS), CATALOG)
        return update_export_directory(replace(exported, holds_design=True), tmp_path, CATALOG)

    export_to_folder(build_stored())
    for answers in ({}, {CNI: "cilium"}):
        update = export_to_folder(derive(ON_KOPS | answers).design)
        assert describe(update.export.design) == NODE_PORTS
        assert not update.new_cluster_reasons
    assert export_to_folder(derive(ON_KOPS | {CNI: "cilium-eni"}).design).new_cluster_reasons


def test_a_cni_that_the_folder_was_given_is_not_taken_for_an_earlier_default(tmp_path):
    def export_to_folder(answers):
        design = paths.replace(derive(ON_KOPS | answers).design, ANSWERS)
        exported = replace(writing.export("kops", design, CATALOG), holds_design=True)
        return update_export_directory(exported, tmp_path, CATALOG)

    export_to_folder({CNI: "calico"})
    update = export_to_folder({})
    assert (update.kept_fields, describe(update.export.design)) == ((), DIRECT)


def test_a_folder_does_not_keep_an_alb_that_cannot_carry_the_new_traffic(tmp_path):
    for design in (build_stored(), derive(ON_KOPS | {"workload.protocols": ["tcp"]}).design):
        exported = writing.export("kops", paths.replace(design, ANSWERS), CATALOG)
        update = update_export_directory(replace(exported, holds_design=True), tmp_path, CATALOG)
    assert update.export.design.load_balancing.kind == "nlb"


@pytest.mark.parametrize(
    ("kind", "ingress", "expected"),
    [("alb", "alb", True), ("nlb", "alb", False), ("alb", "gateway-api-envoy", False)],
)
def test_an_alb_routes_only_with_its_own_controller(kind, ingress, expected):
    assert routes_with_alb(kops({KIND: kind, INGRESS: ingress})) == expected
