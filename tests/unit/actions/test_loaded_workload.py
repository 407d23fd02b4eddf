"""What a design keeps of the manifests: their load balancers, and what they leave unknown."""

import pytest

from advisor import presets
from advisor.actions.loading.workload import apply_workload, workload_requirements
from advisor.catalog import bundled
from advisor.formats.workloads.merging import merge_shapes
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.exported_objects import join_export
from advisor.in_cluster.load_balancers import list_load_balancers
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.model.queries.ingress_traffic import list_priced_groups
from advisor.plan.components.ingress import plan_ingress_resources
from advisor.plan.resources import ResourceKind
from advisor.recommend.stages.node_platform import choose_by_demand
from tests.support.node_pools import collect
from tests.support.open_needs import build_deployment
from tests.unit.in_cluster.test_targets import nlb, pods
from tests.unit.recommend.sessions import get_context

NO_INGRESS = {"load_balancing.kind": "nlb", "load_balancing.ingress": "none"}
ALB = {"load_balancing.kind": "alb", "load_balancing.ingress": "alb"}


def load(objects, changes=None, **options):
    design = paths.replace(presets.load("eks-standard"), changes or {})
    return apply_workload(design, compute_totals(collect(objects)), bundled(), **options)


def test_services_that_get_an_aws_load_balancer_are_counted():
    generated = nlb(name="envoy")
    generated["metadata"]["labels"] = {"gateway.envoyproxy.io/owning-gateway-name": "public"}
    counted = [nlb(), nlb(namespace="b"), nlb(name="c", loadBalancerClass="service.k8s.aws/nlb")]
    objects = [pods(), *counted, generated, nlb(name="d", loadBalancerClass="tailscale")]
    assert load(objects).workload.load_balancer_services.without_scheme == 3
    requirements = workload_requirements(compute_totals(collect(objects)), bundled())
    assert requirements["traffic"]["workload.load_balancer_services.without_scheme"] == 3


@pytest.mark.parametrize(
    ("services", "changes", "priced"),
    [
        (5, NO_INGRESS, [("nlb", 5)]),
        (5, NO_INGRESS | {"workload.clients": "both"}, [("nlb", 5)]),
        (2, NO_INGRESS | {"load_balancing.count": 3}, [("nlb", 1), ("nlb", 2)]),
        (0, ALB, [("alb", 1)]),
        (2, ALB, [("alb", 1), ("nlb", 2)]),
        (2, ALB | {"workload.protocols": ["http", "tcp"]}, [("alb", 1), ("nlb", 2)]),
    ],
)
def test_each_service_is_priced(services, changes, priced):
    objects = [pods(), *(nlb(name=f"s{number}") for number in range(services))]
    resources = plan_ingress_resources(
        load(objects, {"load_balancing.count": 1} | changes), bundled()
    )
    balancers = [each for each in resources if each.kind is ResourceKind.LOAD_BALANCER]
    assert [(each.size.kind, each.quantity) for each in balancers] == priced


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "changes",
    [
        ALB,
        ALB | {"load_balancing.public_by_default": True},
        ALB | {"load_balancing.public_by_default": True, "load_balancing.scheme": "internal"},
        NO_INGRESS | {"load_balancing.controller": "in-tree", "platform.gitops": "none"},
    ],
    ids=str,
)
def test_the_estimate_and_the_checks_give_a_service_the_same_scheme(changes):
    schemes = ({"scheme": "internet-facing"}, {"scheme": "internal"})
    for annotations in ({}, {"internal": "true"}, *schemes):
        objects = [pods(), nlb(more=annotations)]
        design = load(objects, changes)
        cluster = JoinedCluster(design, compute_totals(collect(objects)).inventory, bundled())
        balancers = list_load_balancers(join_export(cluster))
        (scheme,) = (each.scheme for each in balancers if each.source.kind == "Service")
        assert (list_priced_groups(design)[-1].scheme == "public") is (scheme != "internal")


def test_what_was_not_read_is_unknown_in_the_saved_design():
    design = load([build_deployment("web")], {"security.pod_security": "baseline"})
    findings = get_context().evaluate(read_design(write_design(design).encode(), "a")).findings
    assert {"WL-003", "WL-005", "WL-007"} <= {each.rule for each in findings.not_evaluated}


def test_a_stated_value_is_reported_beside_unknown_ones():
    changes = {"workload.applications[web].privileged": True, "security.pod_security": "baseline"}
    design = paths.replace(load([build_deployment("web"), pods(name="bare")]), changes)
    messages = {each.rule: each.message for each in get_context().evaluate(design).findings.fired}
    assert messages["WL-007"].startswith('Application "web" uses privileged containers,')
    assert messages["WL-003"].startswith('Application "bare" lacks resource requests, and')


@pytest.mark.parametrize(("bare_pods", "is_advised"), [(0, True), (2, True), (3, False)])
def test_fewer_nodes_are_not_advised_for_pods_without_requests(bare_pods, is_advised):
    objects = [*(build_deployment(f"web-{number}") for number in range(6)), pods(bare_pods)]
    large = {"nodes.pools[0].instance_types": ["m6i.2xlarge"]}
    findings = get_context().evaluate(load(objects, large, for_sizing=False)).findings
    listed = findings.fired if is_advised else findings.not_evaluated
    assert "GOAL-006" in [each.rule for each in listed]


@pytest.mark.parametrize(
    ("workload", "start"),
    [
        (build_deployment("web"), "The pods request 0.75 vCPUs."),
        (pods(2), "With assumed values for missing requests, the pods request 0.4 vCPUs."),
    ],
)
def test_an_assumed_request_is_called_assumed(workload, start):
    assert choose_by_demand(load([workload])).reason.startswith(start)


def test_merged_workloads_still_lack_requests():
    (merged,) = merge_shapes(load([pods(name="a"), pods(name="b")]).workload.shapes, 1)
    assert merged.lacks_requests
