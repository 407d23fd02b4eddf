"""The scheme of a load balancer follows from everything that its controller reads."""

from io import BytesIO
from itertools import product

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.workloads.collector import ObjectCollector
from advisor.formats.workloads.traffic import read_traffic
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.findings import find_problems
from advisor.in_cluster.load_balancers import list_load_balancers
from advisor.in_cluster.targets import read_cross_zone
from advisor.model import paths

PUBLIC, INTERNAL = "internet-facing", "internal"
ALB, NLB = "alb.ingress.kubernetes.io/", "service.beta.kubernetes.io/aws-load-balancer-"
VERSIONS = {
    "Service": "v1",
    "Ingress": "networking.k8s.io/v1",
    "IngressClass": "networking.k8s.io/v1",
    "IngressClassParams": "elbv2.k8s.aws/v1beta1",
    "Gateway": "gateway.networking.k8s.io/v1",
    "GatewayClass": "gateway.networking.k8s.io/v1",
    "LoadBalancerConfiguration": "gateway.k8s.aws/v1",
    "HelmRelease": "helm.toolkit.fluxcd.io/v2",
}
DESIGN = presets.load("eks-standard")
LEGACY = paths.replace(DESIGN, {"load_balancing.controller": "in-tree", "platform.gitops": "none"})


def build(kind, name, spec, annotations=None):
    metadata = {"name": name, "annotations": annotations or {}}
    return {"apiVersion": VERSIONS[kind], "kind": kind, "metadata": metadata, "spec": spec}


def build_service(**annotations):
    prefixed = {NLB + key: value for key, value in annotations.items()}
    return build("Service", "app", {"type": "LoadBalancer"}, prefixed)


def build_ingress(scheme=None, *, name="app", class_name="alb", group=None):
    annotations = {f"{ALB}scheme": scheme, f"{ALB}group.name": group}
    stated = {key: value for key, value in annotations.items() if value}
    return build("Ingress", name, {"ingressClassName": class_name}, stated)


def build_class(scheme):
    spec = {"controller": "ingress.k8s.aws/alb", "parameters": {"name": "shared"}}
    return [
        build("IngressClass", "shared", spec),
        build("IngressClassParams", "shared", {"scheme": scheme} if scheme else {}),
    ]


def build_gateway(own=None, of_class=None, **class_settings):
    gateway_class = {"controllerName": "gateway.k8s.aws/alb", "parametersRef": {"name": "class"}}
    infrastructure = {"parametersRef": {"name": "own"}}
    class_settings |= {"scheme": of_class} if of_class else {}
    return [
        build("Gateway", "app", {"gatewayClassName": "alb", "infrastructure": infrastructure}),
        build("GatewayClass", "alb", gateway_class),
        build("LoadBalancerConfiguration", "own", {"scheme": own} if own else {}),
        build("LoadBalancerConfiguration", "class", class_settings),
    ]


def build_controller(default):
    chart = {"spec": {"chart": "aws-load-balancer-controller"}}
    values = {"defaultLoadBalancerScheme": default}
    return build("HelmRelease", "controller", {"chart": chart, "values": values})


def join(objects, design=DESIGN):
    collector = ObjectCollector()
    collector.read(BytesIO(yaml.safe_dump_all(objects).encode()), "objects.yaml")
    return JoinedCluster(design, collector.inventory.build(), bundled())


def read_scheme(objects, design=DESIGN):
    balancers = list_load_balancers(join(objects, design))
    return next(each.scheme for each in balancers if each.source.name == "app")


CASES = {
    "the upstream default": ([build_service()], INTERNAL),
    "the chart's default": ([build_service(), build_controller(PUBLIC)], PUBLIC),
    "an unknown default": ([build_service(), build_controller(UNKNOWN)], ""),
    "an annotation": ([build_service(scheme=INTERNAL), build_controller(PUBLIC)], INTERNAL),
    "an unknown annotation": ([build_service(scheme=UNKNOWN)], ""),
    "the old annotation": ([build_service(internal="false")], PUBLIC),
    "the old annotation, on": (
        [build_service(internal="true"), build_controller(PUBLIC)],
        INTERNAL,
    ),
    "both annotations": ([build_service(scheme=PUBLIC, internal="true")], PUBLIC),
    "a class": ([build_ingress(INTERNAL, class_name="shared"), *build_class(PUBLIC)], PUBLIC),
    "a silent class": ([build_ingress(PUBLIC, class_name="shared"), *build_class(None)], PUBLIC),
    "unread parameters": ([build_ingress(PUBLIC, class_name="shared"), build_class(None)[0]], ""),
    "a group": ([build_ingress(group="g"), build_ingress(PUBLIC, name="b", group="g")], PUBLIC),
    "no group": ([build_ingress(), build_ingress(PUBLIC, name="b")], INTERNAL),
    "an unknown member": (
        [build_ingress(group="g"), build_ingress(UNKNOWN, name="b", group="g")],
        "",
    ),
    "a Gateway": (build_gateway(PUBLIC), PUBLIC),
    "a silent Gateway": ([*build_gateway(), build_controller(PUBLIC)], PUBLIC),
    "a GatewayClass": (build_gateway(INTERNAL, PUBLIC), PUBLIC),
    "a GatewayClass that yields": (
        build_gateway(INTERNAL, PUBLIC, mergingMode="prefer-gateway"),
        INTERNAL,
    ),
    "an unread configuration": (build_gateway(PUBLIC)[:3], ""),
}


@pytest.mark.parametrize("name", CASES)
def test_the_scheme_is_the_controllers(name):
    objects, expected = CASES[name]
    assert read_scheme(objects) == expected


def test_the_cloud_provider_reads_only_the_old_annotation():
    assert read_scheme([build_service(scheme=INTERNAL)], LEGACY) == PUBLIC
    assert read_scheme([build_service(internal="0.0.0.0/0")], LEGACY) == INTERNAL


def test_a_gateway_class_that_overrides_an_internal_gateway_is_an_error():
    for of_class, expected in ((PUBLIC, True), (INTERNAL, False)):
        problems = find_problems(join(build_gateway(INTERNAL, of_class)))
        assert any(each.check == "K8S-039" for each in problems) is expected


@pytest.mark.slow
def test_proposals_and_checks_read_the_same_scheme():
    clients = {PUBLIC: "internet", INTERNAL: "internal"}
    for own, of_class in product((PUBLIC, INTERNAL), (PUBLIC, INTERNAL, None)):
        for objects in (
            [build_service(scheme=own)],
            [build_ingress(of_class)],
            [build_ingress(own, class_name="shared"), *build_class(of_class)],
            build_gateway(own, of_class),
        ):
            traffic = read_traffic(join(objects).inventory.objects)
            assert traffic["workload.clients"] == clients[read_scheme(objects)]


def test_only_the_class_of_the_controller_makes_an_ingress_without_a_scheme_internal():
    def read_clients(class_name):
        objects = join([build_ingress(class_name=class_name)]).inventory.objects
        return read_traffic(objects).get("workload.clients")

    assert (read_clients("alb"), read_clients("traefik")) == ("internal", None)


def test_a_configuration_that_was_not_loaded_leaves_the_settings_unknown():
    gateway, gateway_class, *_ = build_gateway()
    gateway_class["spec"]["controllerName"] = "gateway.k8s.aws/nlb"
    (balancer,) = list_load_balancers(join([gateway, gateway_class]))
    assert (balancer.scheme, read_cross_zone(balancer)) == ("", None)


@pytest.mark.parametrize(
    ("annotations", "is_reported"),
    [({"scheme": INTERNAL}, True), ({"scheme": PUBLIC, "internal": "true"}, False)],
)
def test_only_a_public_legacy_service_is_called_internet_facing(annotations, is_reported):
    problems = find_problems(join([build_service(**annotations)], LEGACY))
    assert any(each.check == "K8S-030" for each in problems) is is_reported
