"""Every ingress option ends TLS with a current policy, and tells the application so."""

import json

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats import writing
from tests.support.exported_folders import answer_preset, list_text, read_install_script
from tests.unit.addons.test_resolution import ANNOTATION, get_manifest
from tests.unit.addons.test_traffic import CILIUM, ENVOY, export, list_manifests, read_service

POLICY = "ELBSecurityPolicy-TLS13-1-2-2021-06"
STORED = {"load_balancing.tls_policy": "default"}
CERT_MANAGER = {"load_balancing.tls": "cert-manager", "addons.cert_manager": True}
FORWARDED = {"x-forwarded-proto": "https", "x-forwarded-port": "443"}


def read_policy(ingress, changes=None):
    annotations, _ = read_service(export("ha-kops", ingress, changes or {}), ingress)
    return annotations.get(f"{ANNOTATION}ssl-negotiation-policy")


def read_envoy_headers(entries):
    assert {each["append_action"] for each in entries} == {"OVERWRITE_IF_EXISTS_OR_ADD"}
    return {each["header"]["key"]: each["header"]["value"] for each in entries}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("ingress", [ENVOY, CILIUM, "istio", "traefik", "skipper", "none"])
def test_an_nlb_names_its_policy_unless_the_design_was_stored_without(ingress):
    assert read_policy(ingress) == POLICY
    assert read_policy(ingress, STORED) is None
    assert read_policy(ingress, CERT_MANAGER) is None


def test_a_classic_load_balancer_gets_a_policy_that_it_supports():
    classic = {"load_balancing.kind": "clb", "load_balancing.controller": "in-tree"}
    assert read_policy("traefik", classic) == "ELBSecurityPolicy-TLS-1-2-2017-01"


def test_an_alb_names_its_policy():
    def read_parameters(changes):
        return get_manifest(export("eks-standard", "alb", changes), "IngressClassParams")["spec"]

    assert read_parameters({})["sslPolicy"] == POLICY
    assert "sslPolicy" not in read_parameters(STORED)
    ingress = get_manifest(export("eks-auto", "alb", {}), "Ingress")
    assert ingress["metadata"]["annotations"]["alb.ingress.kubernetes.io/ssl-policy"] == POLICY
    for changes in ({}, STORED):
        addon = export("eks-standard", "gateway-api-alb", changes)
        (listener,) = get_manifest(addon, "LoadBalancerConfiguration")["spec"][
            "listenerConfigurations"
        ]
        assert listener["sslPolicy"] == POLICY


def test_envoy_gateway_sets_the_header_on_the_listener_behind_tls():
    addon = export("ha-kops", ENVOY, {})
    assert addon.values["config"]["envoyGateway"]["extensionApis"]["enableEnvoyPatchPolicy"]
    (patch,) = get_manifest(addon, "EnvoyPatchPolicy")["spec"]["jsonPatches"]
    assert patch["name"] == "ingress/public/https"
    assert read_envoy_headers(patch["operation"]["value"]) == FORWARDED
    assert not list_manifests(export("ha-kops", ENVOY, CERT_MANAGER), "EnvoyPatchPolicy")


def test_istio_sets_the_header_and_closes_its_status_port():
    addon = export("ha-kops", "istio", {})
    (patch,) = get_manifest(addon, "EnvoyFilter")["spec"]["configPatches"]
    assert patch["match"]["routeConfiguration"] == {"portNumber": 443}
    assert read_envoy_headers(patch["patch"]["value"]["request_headers_to_add"]) == FORWARDED
    for changes in ({}, CERT_MANAGER):
        overlays = get_manifest(export("ha-kops", "istio", changes), "ConfigMap")["data"]
        ports = yaml.safe_load(overlays["service"])["spec"]["ports"]
        assert ports == [{"$patch": "delete", "port": 15021}]


@pytest.mark.parametrize(("changes", "claims_https"), [({}, True), (STORED, False)])
def test_skipper_claims_https_only_if_no_plain_request_reaches_it(changes, claims_https):
    addon = export("ha-kops", "skipper", changes)
    main, *others = get_manifest(addon, "Deployment")["spec"]["template"]["spec"]["containers"]
    ports = {
        each["port"]: each["targetPort"] for each in get_manifest(addon, "Service")["spec"]["ports"]
    }
    assert ("X-Forwarded-Proto=https" in json.dumps(main["args"])) is claims_https
    assert (ports[80] != ports[443]) is claims_https
    assert [f"-address=:{ports[80]}" in each["args"] for each in others] == [True] * claims_https


@pytest.mark.slow
def test_a_new_configuration_of_an_alb_needs_a_new_status():
    def read_gateway(changes):
        return get_manifest(export("eks-standard", "gateway-api-alb", changes), "Gateway")["spec"]

    assert read_gateway({}) == read_gateway({"load_balancing.backend_replicas": 9})
    for changes in (
        {"load_balancing.target_type": "instance"},
        {"load_balancing.scheme": "internal"},
    ):
        assert read_gateway({}) != read_gateway(changes)
    script = read_install_script(writing.export("eksctl", answer_preset("eks-standard"), bundled()))
    assert script.index("condition=Accepted") < script.index("condition=Programmed")


@pytest.mark.parametrize("has_prefix", [True, False])
def test_only_new_designs_prefix_their_ownership_records(has_prefix):
    design = answer_preset("eks-standard", {"load_balancing.dns_txt_prefix": has_prefix})
    files = list_text(writing.export("eksctl", design, bundled()))
    assert any("%{record_type}." in text for text in files.values()) is has_prefix
