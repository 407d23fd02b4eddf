"""The protections, checked by the targets' own code and by the load balancer controller's CRDs."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator
from importlib.resources import files
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.support import oracles
from tests.support.addon_designs import fill_placeholders
from tests.support.control_plane import ControlPlane, run_control_plane
from tests.support.exported_folders import answer_preset, list_text
from tests.support.programs import require_program
from tests.support.protected_designs import PROTECTIONS, choose_ingress
from tests.support.script_cluster.upstream import Upstream

pytestmark = [pytest.mark.conformance, pytest.mark.long]

EVERYTHING = {
    **PROTECTIONS,
    **choose_ingress("gateway-api-alb"),
    "network.flow_logs": True,
    "observability.log_retention_days": 365,
}
INGRESSES = ("gateway-api-alb", "alb", "gateway-api-envoy", "skipper")
KINDS = ("LoadBalancerConfiguration", "IngressClassParams", "Gateway", "Ingress", "Service")
RESOURCES = "loadbalancerconfigurations,ingressclassparams,gateways,ingresses,services"


@pytest.mark.needs("go")
def test_kops_accepts_them_and_lets_the_controller_attach_the_web_acl(tmp_path: Path) -> None:
    exported = export("kops", answer_preset("ha-kops", EVERYTHING), bundled())
    verdict = oracles.kops({"all": exported}, tmp_path)["all"]
    assert verdict.accepted, verdict.message
    rendered = "".join(file.read_text() for file in (tmp_path / "files/all/data").iterdir())
    assert "--enable-wafv2=true" in rendered
    assert "wafv2:AssociateWebACL" in rendered


@pytest.mark.needs("go")
def test_eksctl_accepts_them(tmp_path: Path) -> None:
    exported = export("eksctl", answer_preset("eks-standard", EVERYTHING), bundled())
    verdict = oracles.eksctl({"all": exported}, tmp_path)["all"]
    assert verdict.accepted, verdict.message


@pytest.mark.parametrize(
    ("target", "mode", "names"),
    [
        ("cloudformation", "count", ["eks-standard.yaml", "aws/web-acl.yaml"]),
        (
            "eksctl",
            "block",
            [f"aws/{n}.yaml" for n in ("addons", "log-key", "access-logs", "web-acl")],
        ),
    ],
)
def test_cfn_lint_accepts_the_stacks(target: str, mode: str, names: list[str]) -> None:
    design = answer_preset("eks-standard", EVERYTHING | {"load_balancing.waf": mode})
    texts = list_text(export(target, design, bundled()))
    assert {name: oracles.cfn_lint(texts[name]) for name in names} == {name: [] for name in names}


# A real API server, with the CRDs of the pinned controller and Gateway API


def list_objects(ingress: str) -> list[dict[str, Any]]:
    design = answer_preset("eks-standard", EVERYTHING | choose_ingress(ingress))
    addons = resolve(design, bundled(), infer_target(design)).addons
    found = [m for addon in addons if addon.address for m in addon.after if m["kind"] in KINDS]
    return fill_placeholders(found)


def run_kubectl(server: ControlPlane, *arguments: str, text: str = "") -> str:
    command = [require_program("kubectl"), "--kubeconfig", str(server.kubeconfig), *arguments]
    variables = {"HOME": str(server.kubeconfig.parent)}
    done = subprocess.run(
        command, input=text, capture_output=True, text=True, env=variables, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def server() -> Iterator[ControlPlane]:
    design = answer_preset("eks-standard")
    (url,) = resolve(design, bundled(), infer_target(design)).get("gateway-api-crds").urls
    upstream = Upstream()
    with run_control_plane() as running:
        running.request("POST", "/api/v1/namespaces", {"metadata": {"name": "ingress"}})
        for crds in (upstream.read_controller_crds(), upstream.read_gateway_crds(url)):
            run_kubectl(running, "create", "-f", "-", text=crds)
        run_kubectl(running, "wait", "--for=condition=Established", "crd", "--all")
        yield running


def apply_objects(server: ControlPlane) -> None:
    """Apply the objects of each ingress. kubectl rejects unknown fields."""
    objects = {}
    for ingress in INGRESSES:
        for each in list_objects(ingress):
            if each["kind"] == "Gateway":
                each["metadata"]["name"] = ingress
            objects[each["kind"], each["metadata"]["name"]] = each
    for name, labels in (
        ("envoy", {"gateway.envoyproxy.io/owning-gateway-name": "gateway-api-envoy"}),
        ("traefik", {}),
    ):
        service = objects["Service", "skipper"]
        metadata = service["metadata"] | {"name": name, "labels": labels}
        objects["Service", name] = service | {"metadata": metadata}
    options = ("--server-side", "--force-conflicts", "--validate=strict")
    run_kubectl(server, "apply", *options, "-f", "-", text=yaml.safe_dump_all(objects.values()))


def list_protected(server: ControlPlane) -> set[str]:
    items = json.loads(run_kubectl(server, "get", RESOURCES, "-A", "-o", "json"))["items"]
    marks = ("deletion_protection.enabled=true", '"deletion_protection.enabled", "value": "true"')
    texts = {f"{each['kind']}/{each['metadata']['name']}": json.dumps(each) for each in items}
    return {name for name, text in texts.items() if any(mark in text for mark in marks)}


def run_functions(server: ControlPlane, script: str, line: str) -> str:
    shell = files("advisor.formats.bundle") / "shell"
    text = "\n".join(
        ("set -euo pipefail", *((shell / n).read_text() for n in ("common.sh", script)), line)
    )
    variables = {
        "PATH": f"{Path(require_program('kubectl')).parent}:/usr/bin:/bin",
        "KUBECONFIG": str(server.kubeconfig),
        "HOME": str(server.kubeconfig.parent),
        "CONTEXT": "test",
        "REGION": "eu-central-1",
    }
    done = subprocess.run(
        ["bash", "-c", text], capture_output=True, text=True, env=variables, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout


PROTECTED = {
    "LoadBalancerConfiguration/alb", "IngressClassParams/shared-alb", "Ingress/default",
    "Gateway/gateway-api-envoy", "Service/envoy", "Service/skipper", "Service/traefik",
}  # fmt: skip
needs_server = pytest.mark.needs("etcd", "kube-apiserver", "kubectl", "go")


@needs_server
def test_the_crds_accept_the_settings_and_the_teardown_lifts_the_protection(server) -> None:
    apply_objects(server)
    assert list_protected(server) == PROTECTED
    run_functions(server, "teardown.sh", "unprotect_load_balancers")
    assert list_protected(server) == set()
    assert "access_logs.s3.enabled=true" in run_kubectl(
        server, "get", "services", "-A", "-o", "yaml"
    )


@needs_server
def test_only_retired_load_balancers_lose_their_protection_and_only_with_consent(server) -> None:
    apply_objects(server)
    retired = (
        "traefik ingress release",
        "a ingress gateway.gateway.networking.k8s.io/gateway-api-alb",
        "a ingress gateway.gateway.networking.k8s.io/gateway-api-envoy",
        "a ingress ingress.networking.k8s.io/default",
        "a ingress ingressclassparams.elbv2.k8s.aws/shared-alb",
        "a ingress service/gone",
    )
    line = "RETIRED='{}' REMOVE={} unprotect_retired"
    run_functions(server, "install.sh", line.format("\n".join(retired), "no"))
    assert list_protected(server) == PROTECTED
    run_functions(server, "install.sh", line.format("\n".join(retired), "yes"))
    assert list_protected(server) == {"Service/skipper"}


@needs_server
def test_attributes_are_turned_off_on_the_load_balancers_of_the_namespace(server) -> None:
    apply_objects(server)
    status = {"status": {"loadBalancer": {"ingress": [{"hostname": "nlb.test"}]}}}
    server.request("PATCH", "/api/v1/namespaces/ingress/services/skipper/status", status)
    gateway = "/apis/gateway.networking.k8s.io/v1/namespaces/ingress/gateways/gateway-api-alb"
    status = {"status": {"addresses": [{"type": "Hostname", "value": "alb.test"}]}}
    server.request("PATCH", f"{gateway}/status", status)
    aws = """exec 3>&1; aws() {
      if [ "$2" = describe-load-balancers ]; then cut -d"'" -f2 <<<"$*"; else echo "${*:4}" >&3; fi
    }"""
    calls = run_functions(server, "install.sh", f"{aws}; turn_off_attributes ingress a")
    assert calls.splitlines() == [
        f"{n}.test --attributes Key=a,Value=false" for n in ("alb", "nlb")
    ]
