"""The NLB and its proxy agree, and a need is either exported or a manual step."""

from itertools import product

import pytest
import yaml

from advisor import presets
from advisor.catalog import bundled
from advisor.formats.coverage import State
from advisor.formats.writing import coverage_of, targets
from advisor.model import paths
from advisor.plan.components.ingress import plan_ingress_resources
from tests.unit.addons.test_resolution import ANNOTATION, get_manifest, install

ENVOY, CILIUM = "gateway-api-envoy", "gateway-api-cilium"
PRESERVED, HIDDEN = "preserve_client_ip.enabled=true", "preserve_client_ip.enabled=false"
PROXY = f"{HIDDEN},proxy_protocol_v2.enabled=true"
CLIENT_IP = {"workload.needs_client_ip": True}
GRPC = {"workload.protocols": ["grpc"]}
BOTH = {"workload.clients": "both"}
IPV6 = {"network.ip_family": "ipv6"}
LEGACY = {"load_balancing.controller": "in-tree"}


def export(preset, ingress, changes, **target):
    kind = "alb" if ingress.endswith("alb") else "nlb"
    changes = {"load_balancing.kind": kind, "load_balancing.ingress": ingress, **changes}
    return next(addon for addon in install(preset, changes, **target).addons if addon.address)


def list_manifests(addon, kind):
    return [each for each in (*addon.after, *addon.examples) if each["kind"] == kind]


def read_service(addon, ingress):
    """Return the annotations that the proxy's Service ends up with, and if it expects PROXY."""
    if ingress == "traefik":
        ports = addon.values["ports"]
        expects = all("proxyProtocol" in ports.get(name, {}) for name in ("web", "websecure"))
        return addon.values["service"]["annotations"], expects
    if ingress in ("skipper", "none"):
        return list_manifests(addon, "Service")[0]["metadata"]["annotations"], False
    passed_on = get_manifest(addon, "Gateway")["spec"]["infrastructure"]["annotations"]
    if ingress == CILIUM:
        return passed_on, False
    if ingress == ENVOY:
        provider = get_manifest(addon, "EnvoyProxy")["spec"]["provider"]["kubernetes"]
        own = provider.get("envoyService", {}).get("annotations", {})
        return passed_on | own, bool(list_manifests(addon, "ClientTrafficPolicy"))
    data = get_manifest(addon, "ConfigMap")["data"]
    own = yaml.safe_load(data["service"])["metadata"]["annotations"] if "service" in data else {}
    return passed_on | own, "proxyProtocol" in str(yaml.safe_load(data["deployment"]))


@pytest.mark.parametrize(
    ("preset", "ingress", "changes", "attributes"),
    [
        ("eks-standard", "traefik", {}, None),
        ("eks-standard", "traefik", CLIENT_IP, PRESERVED),
        ("eks-standard", "none", CLIENT_IP, PRESERVED),
        ("eks-standard", "istio", CLIENT_IP | IPV6, PROXY),
        ("eks-standard", "traefik", CLIENT_IP | IPV6, None),
        ("eks-private", ENVOY, CLIENT_IP, PROXY),
        ("eks-private", "skipper", CLIENT_IP, None),
        ("eks-auto", ENVOY, CLIENT_IP | BOTH, PROXY),
        ("ha-kops", ENVOY, CLIENT_IP, PRESERVED),
        ("ha-kops", "traefik", CLIENT_IP, PROXY),
        ("ha-kops", "traefik", CLIENT_IP | LEGACY, None),
        ("ha-kops", CILIUM, BOTH, HIDDEN),
        ("ha-kops", ENVOY, {"load_balancing.scheme": "internal"}, None),
    ],
)
def test_client_addresses(preset, ingress, changes, attributes):
    addon = export(preset, ingress, changes)
    annotations, expects_header = read_service(addon, ingress)
    assert annotations.get(f"{ANNOTATION}target-group-attributes") == attributes
    assert expects_header == (attributes == PROXY)
    is_manual = any(step.field in CLIENT_IP for step in addon.manual_steps)
    assert is_manual == (CLIENT_IP.items() <= changes.items() and attributes is None)


@pytest.mark.parametrize(
    ("ingress", "changes", "policy"),
    [
        *((proxy, GRPC, "HTTP2Preferred") for proxy in (ENVOY, "istio", "traefik")),
        *((other, GRPC, None) for other in ("skipper", "none")),
        (ENVOY, {}, None),
        (ENVOY, GRPC | LEGACY, None),
        (ENVOY, GRPC | {"load_balancing.tls": "cert-manager"}, None),
    ],
)
def test_http2_is_offered_only_if_the_proxy_accepts_it(ingress, changes, policy):
    annotations, _ = read_service(export("ha-kops", ingress, changes), ingress)
    assert annotations.get(f"{ANNOTATION}alpn-policy") == policy


def test_proxy_protocol_covers_every_gateway_and_spares_the_health_check():
    addon = export("ha-kops", ENVOY, CLIENT_IP | BOTH)
    targets = get_manifest(addon, "ClientTrafficPolicy")["spec"]["targetRefs"]
    assert [each["name"] for each in targets] == ["public", "internal"]
    provider = get_manifest(addon, "EnvoyProxy")["spec"]["provider"]["kubernetes"]
    assert provider["envoyService"]["externalTrafficPolicy"] == "Cluster"


@pytest.mark.parametrize(
    ("ingress", "family", "need"),
    list(product((ENVOY, "istio", CILIUM), ({}, IPV6), ({}, CLIENT_IP))),
)
def test_gateways_have_their_scheme_and_at_most_eight_annotations(ingress, family, need):
    changes = GRPC | BOTH | family | need | {"load_balancing.dns": "external-dns"}
    addon = export("ha-kops", ingress, changes, native=frozenset({"external-dns"}))
    found = [g["spec"]["infrastructure"]["annotations"] for g in list_manifests(addon, "Gateway")]
    assert [each[f"{ANNOTATION}scheme"] for each in found] == ["internet-facing", "internal"]
    assert max(map(len, found)) <= 8


def test_each_alb_gateway_refers_to_its_scheme():
    addon = export("eks-standard", "gateway-api-alb", BOTH)
    configurations = list_manifests(addon, "LoadBalancerConfiguration")
    schemes = {each["metadata"]["name"]: each["spec"]["scheme"] for each in configurations}
    assert {
        each["metadata"]["name"]: schemes[each["spec"]["infrastructure"]["parametersRef"]["name"]]
        for each in list_manifests(addon, "Gateway")
    } == {"public": "internet-facing", "internal": "internal"}


def test_auto_mode_gets_an_internal_class_that_is_not_the_default():
    addon = export("eks-auto", "alb", BOTH)
    public, internal = (each["spec"] for each in list_manifests(addon, "IngressClassParams"))
    assert internal["scheme"] == "internal"
    assert internal["group"] != public["group"]
    assert list_manifests(addon, "IngressClass")[1]["metadata"] == {"name": "internal-alb"}


def test_added_load_balancers_are_planned_and_traffic_is_charged_once():
    changes = BOTH | {"workload.protocols": ["http", "udp"]}
    planned = plan_ingress_resources(paths.replace(presets.load("eks-auto"), changes), bundled())
    balancers = [(r.size.kind, r.size.public, bool(r.usage)) for r in planned if r.size]
    assert balancers == [("alb", True, True), ("alb", False, False), ("nlb", True, False)]
    assert sum(each.quantity for each in planned if each.name.endswith("/ip")) == 6


def test_traefik_on_kops_trusts_the_vpc_and_the_overlay_network():
    changes = CLIENT_IP | {"network.vpc_cidr": "10.7.0.0/16", "network.pod_cidr": None}
    port = export("ha-kops", "traefik", changes).values["ports"]["websecure"]
    assert port["proxyProtocol"] == {"trustedIPs": ["10.7.0.0/16", "100.64.0.0/10"]}


@pytest.mark.slow
@pytest.mark.parametrize("target", targets())
def test_every_target_reports_every_answer(target):
    answers = GRPC | BOTH | CLIENT_IP | {"workload.ingress_classes": ["nginx"]}
    preset = presets.load("eks-standard" if target in ("eksctl", "terraform") else "ha-kops")
    proxy = {"load_balancing.kind": "nlb", "load_balancing.ingress": ENVOY}
    coverage = coverage_of(target, paths.replace(preset, answers | proxy), bundled())
    assert answers.keys() <= {c.path for c in coverage if c.state is not State.INFORMS_ONLY}


def test_internal_clients_of_public_nodes_need_tagged_subnets():
    addon = export("ha-kops", ENVOY, BOTH | {"network.node_subnets": "public"})
    assert any("role/internal-elb" in step.text for step in addon.manual_steps)


@pytest.mark.parametrize(
    ("changes", "defaults"), [({}, 0), ({"load_balancing.public_by_default": True}, 1), (BOTH, 0)]
)
def test_no_default_class_can_expose_an_internal_ingress(changes, defaults):
    assert str(export("eks-standard", "alb", changes).after).count("is-default-class") == defaults
