"""An editor's first application is served by the real controller, as `cost` and `check` say."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from advisor import api
from advisor.actions.export.form_values import DOMAIN, WITHOUT_DOMAIN
from advisor.addons.resolution import resolve
from advisor.addons.target import infer_target
from advisor.catalog import bundled
from advisor.explore.platforms import apply_decision
from advisor.formats.objects.fields import is_unknown
from advisor.in_cluster.load_balancers import list_load_balancers
from advisor.in_cluster.target_types import find_target_type
from advisor.in_cluster.targets import list_backends
from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.resources import BalancerSize, ResourceKind, ResourceRole
from tests.support.access_designs import ACCOUNT, grant
from tests.support.controller_cluster.cluster import (
    PROGRAMS,
    ControllerCluster,
    fill_in_placeholders,
    run_controller_cluster,
)
from tests.support.controller_cluster.load_balancers import Listener, LoadBalancer
from tests.support.exported_folders import answer_preset
from tests.support.script_cluster.upstream import CONTROLLER, read_controller_version

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs(*PROGRAMS)]

APPLICATIONS = Path(__file__).with_name("applications")
EDITOR = f"arn:aws:iam::{ACCOUNT}:role/shop-team"
TLS_POLICY = "ELBSecurityPolicy-TLS13-1-2-2021-06"
GATEWAY, PROXY = "ingress/public", "ingress/traefik"
STORE, ORDERS, DATABASE = "shop/store", "shop/orders", "shop/db"
NEEDS: Mapping[str, Mapping[str, Any]] = {
    "kops": {"tool": "kops"},
    "eks": {"tool": "eksctl"},
    "pci": {"tool": "eksctl", "compliance": ["pci"]},
    "kops-traefik": {"tool": "kops"},
    "eks-traefik": {"tool": "eksctl"},
}
DEFAULTS = ("kops", "eks")


class Deployed(NamedTuple):
    """A cluster in which the editor has applied the application, and what the controller built."""

    design: Design
    cluster: ControllerCluster
    built: dict[str, LoadBalancer]
    loaded: api.Cluster
    """The same files, as `k8s-advisor check FOLDER --load FILE` reads them."""

    @property
    def ingress(self) -> LoadBalancer:
        return self.built[PROXY if has_proxy(self.design) else GATEWAY]


def has_proxy(design: Design) -> bool:
    return design.load_balancing.ingress == "traefik"


def propose(case: str) -> Design:
    design = api.propose(**NEEDS[case]).recommended
    if case.endswith("traefik"):
        design = apply_decision(design, "ingress", "traefik")
    roles = {"identity.roles": [grant(EDITOR, "edit", "shop")], "identity.creator_admin": True}
    return paths.replace(fill_in_placeholders(design), roles)


@pytest.fixture(scope="module", params=NEEDS)
def deployed(request: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployed]:
    design = propose(request.param)
    route = "ingress" if has_proxy(design) else "httproute"
    shop, *routes = (
        APPLICATIONS / f"{n}.yaml" for n in ("shop", f"store-{route}", f"orders-{route}")
    )
    with run_controller_cluster(tmp_path_factory.mktemp(request.param), design) as cluster:
        cluster.install()
        cluster.apply_as(EDITOR, shop)
        # The second route changes a load balancer that already serves the first.
        for manifest, service in zip(routes, (STORE, ORDERS), strict=True):
            cluster.apply_as(EDITOR, manifest)
            backend = PROXY if has_proxy(design) else service
            cluster.wait_for_targets(backend, DATABASE)
        loaded = api.load(cluster.locate_folder(), manifests=[shop, *routes])
        yield Deployed(design, cluster, cluster.describe_load_balancers(), loaded)


def test_the_compiled_controller_is_the_one_that_exports_install() -> None:
    design = answer_preset("eks-standard")
    addon = resolve(design, bundled(), infer_target(design)).get(CONTROLLER)
    assert addon.chart.version == read_controller_version()


@pytest.mark.parametrize("case", DEFAULTS)
def test_without_a_domain_any_host_gets_the_application_over_http(
    case: str, tmp_path: Path
) -> None:
    design = paths.replace(propose(case), {DOMAIN: None, **WITHOUT_DOMAIN})
    with run_controller_cluster(tmp_path, design) as cluster:
        cluster.install()
        for name in ("shop", "store-httproute-any-host"):
            cluster.apply_as(EDITOR, APPLICATIONS / f"{name}.yaml")
        cluster.wait_for_targets(STORE, DATABASE)
        pods = cluster.find_targets(STORE, "ip")
        listeners = cluster.describe_load_balancers()[GATEWAY].listeners
    assert pods.registered
    assert listeners == {80: Listener("HTTP", tls_policy=None, redirect=None, targets={"": pods})}


def install_earlier_placeholder(cluster: ControllerCluster) -> None:
    """Install the folder with the default backend that the placeholder Ingress used to have."""
    file = cluster.locate_folder() / "addons/manifests.yaml"
    current = file.read_text()
    backend = "  defaultBackend: {service: {name: not-found, port: {name: use-annotation}}}\n"
    earlier, count = re.subn(r"  rules:\n +- host: unused.invalid\n(    .*\n)+", backend, current)
    assert count == 1
    file.write_text(earlier)
    cluster.install()
    file.write_text(current)


@pytest.mark.parametrize("case", DEFAULTS)
def test_the_shared_alb_serves_a_default_backend_but_no_http_only_ingress(
    case: str, tmp_path: Path
) -> None:
    design = apply_decision(propose(case), "ingress", "alb")
    names = ("shop", "orders-http-only", "store-default-backend")
    manifests = [APPLICATIONS / f"{name}.yaml" for name in names]
    with run_controller_cluster(tmp_path, design) as cluster:
        install_earlier_placeholder(cluster)
        (alb,) = cluster.list_load_balancer_arns()
        cluster.install()
        for manifest in manifests:
            cluster.apply_as(EDITOR, manifest)
        cluster.wait_for_targets(STORE)
        assert alb in cluster.list_load_balancer_arns()
        assert cluster.describe_load_balancers()["shared"].listeners == {
            80: Listener("HTTP", tls_policy=None, redirect="HTTPS:443", targets={}),
            443: Listener("HTTPS", TLS_POLICY, None, {"": cluster.find_targets(STORE, "ip")}),
        }
        (error,) = api.check(api.load(cluster.locate_folder(), manifests=manifests)).errors
        assert (error.rule, error.path.partition(".")[0]) == ("K8S-025", f"Ingress[{ORDERS}]")

        remedy = 'alb.ingress.kubernetes.io/listen-ports=[{"HTTPS": 443}]'
        orders = ["--namespace=shop", "ingress/orders"]
        cluster.run_tool("kubectl", ["annotate", *orders, "--overwrite", remedy])
        cluster.wait_for_targets(STORE, ORDERS)


def test_only_the_ingress_is_internet_facing(deployed: Deployed) -> None:
    ingress = PROXY if has_proxy(deployed.design) else GATEWAY
    schemes = {owner: balancer.scheme for owner, balancer in deployed.built.items()}
    assert schemes == {ingress: "internet-facing", DATABASE: "internal"}


def list_priced(deployed: Deployed) -> list[BalancerSize]:
    wanted = (ResourceKind.LOAD_BALANCER, ResourceRole.INGRESS)
    resources = api.cost(deployed.loaded).evaluation.plan.resources
    return [e.size for e in resources if (e.kind, e.role) == wanted for _ in range(e.quantity)]


def test_cost_prices_the_types_and_azs_that_are_built(deployed: Deployed) -> None:
    priced = [(each.kind.value, frozenset(each.zones)) for each in list_priced(deployed)]
    assert Counter(priced) == Counter((each.kind, each.zones) for each in deployed.built.values())


def test_cost_prices_public_addresses_only_where_they_are_built(deployed: Deployed) -> None:
    priced = [(each.kind.value, each.public) for each in list_priced(deployed)]
    built = [(each.kind, each.scheme == "internet-facing") for each in deployed.built.values()]
    assert sorted(priced) == sorted(built)


def test_check_sees_the_load_balancers_that_are_built(deployed: Deployed) -> None:
    joined, seen = deployed.loaded.objects.joined, {}
    for balancer in list_load_balancers(joined):
        source = balancer.source
        # `check` does not render Traefik's chart, so its Service has an unknown name and ports.
        owner = PROXY if is_unknown(source.name) else f"{source.namespace}/{source.name}"
        services = [backend.service for backend in list_backends(joined, balancer)]
        types = {find_target_type(joined, balancer, service).value for service in services}
        seen[owner] = (balancer.kind, balancer.scheme, types)
        if owner != PROXY:
            listeners = source.spec["listeners" if source.kind == "Gateway" else "ports"]
            assert {each["port"] for each in listeners} == set(deployed.built[owner].listeners)
    assert seen == {
        owner: (balancer.kind, balancer.scheme, list_target_types(balancer))
        for owner, balancer in deployed.built.items()
    }


def list_target_types(balancer: LoadBalancer) -> set[str]:
    listeners = balancer.listeners.values()
    return {targets.type for listener in listeners for targets in listener.targets.values()}


def test_check_reports_an_internal_database_current_tls_and_no_error(deployed: Deployed) -> None:
    result = api.check(deployed.loaded)
    assert [finding.rule for finding in result.errors] == []
    assert "LB-026" not in {finding.rule for finding in (*result.findings, *result.not_evaluated)}
    internal = [finding.path for finding in result.findings if finding.rule == "K8S-031"]
    assert internal == [f"Service[{DATABASE}].metadata.annotations"]


def test_the_listeners_serve_the_application_over_current_tls(deployed: Deployed) -> None:
    find_targets = deployed.cluster.find_targets
    if has_proxy(deployed.design):
        proxies = {"": find_targets(PROXY, deployed.design.load_balancing.target_type)}
        expected = {
            80: Listener("TCP", tls_policy=None, redirect=None, targets=proxies),
            443: Listener("TLS", TLS_POLICY, redirect=None, targets=proxies),
        }
    else:
        pods = {
            "store.apps.acme.test": find_targets(STORE, "ip"),
            "orders.apps.acme.test": find_targets(ORDERS, "ip"),
        }
        expected = {
            80: Listener("HTTP", tls_policy=None, redirect="HTTPS:443", targets={}),
            443: Listener("HTTPS", TLS_POLICY, redirect=None, targets=pods),
        }
    assert deployed.ingress.listeners == expected


def test_the_ingress_has_the_protections_of_the_design(deployed: Deployed) -> None:
    designed, attributes = deployed.design.load_balancing, deployed.ingress.attributes
    assert deployed.ingress.has_web_acl == (designed.waf != "none")
    assert (attributes.get("access_logs.s3.enabled") == "true") == designed.access_logs
    assert (attributes["deletion_protection.enabled"] == "true") == designed.deletion_protection


@pytest.mark.parametrize("deployed", DEFAULTS, indirect=True)
def test_the_script_succeeds_only_for_changes_that_the_controller_accepts(
    deployed: Deployed,
) -> None:
    """This test comes last, because it changes the cluster."""
    cluster, design = deployed.cluster, deployed.design
    cluster.export(paths.replace(design, {"load_balancing.deletion_protection": True}))
    run = cluster.run("addons/install.sh", "ingress-gateway-alb")
    assert run.code == 0, run.output
    attributes = cluster.describe_load_balancers()[GATEWAY].attributes
    assert attributes["deletion_protection.enabled"] == "true"

    # The application's Services have no node ports.
    cluster.export(paths.replace(design, {"load_balancing.target_type": "instance"}))
    run = cluster.run("addons/install.sh", "ingress-gateway-alb", TIMEOUT="5s")
    assert run.code == 1, run.output
    assert "condition=Accepted" in run.calls[-1]
    gateway = ["--namespace=ingress", "gateway/public"]
    cluster.run_tool(
        "kubectl", ["wait", *gateway, "--for=condition=Accepted=False", "--timeout=2m"]
    )
    programmed = "--output=jsonpath={.status.conditions[?(@.type=='Programmed')].status}"
    assert cluster.run_tool("kubectl", ["get", *gateway, programmed]) == "True"
