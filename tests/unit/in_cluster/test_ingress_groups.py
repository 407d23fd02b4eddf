"""Ingresses that share an ALB, also with the placeholder of an export."""

from dataclasses import replace

import pytest

from advisor.catalog import bundled
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.checks.ingress_groups import check_groups, find_redirect_port
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import list_load_balancers
from tests.support.node_pools import collect
from tests.support.tables import named_cases
from tests.unit.in_cluster.test_exported_objects import INGRESS, build_design, find, ingress
from tests.unit.in_cluster.test_targets import build

HTTP, HTTPS = '[{"HTTP": 80}]', '[{"HTTPS": 443}]'
BOTH, OTHER_PORT = '[{"HTTP": 80}, {"HTTPS": 443}]', '[{"HTTP": 80}, {"HTTPS": 8443}]'
TLS, PLAIN = (INGRESS | {"load_balancing.tls": tls} for tls in ("acm", "none"))
DROPPED, SECOND = "listens only on HTTP", "has a default backend on port"
OWN_GROUP = {"group.name": "team"}
REDIRECTING = ingress("alb", "a", listen_ports=BOTH, ssl_redirect="443", **OWN_GROUP)


def build_class(**parameters):
    spec = {"controller": "ingress.k8s.aws/alb", "parameters": {"name": "own"}}
    return [
        build("networking.k8s.io/v1", "IngressClass", "own", None, **spec),
        build(
            "elbv2.k8s.aws/v1beta1",
            "IngressClassParams",
            "own",
            None,
            group={"name": "own"},
            **parameters,
        ),
    ]


@named_cases(
    "objects, changes, fault",
    {
        "a default backend": ([ingress()], TLS, ""),
        "a default backend without TLS": ([ingress()], PLAIN, ""),
        "two default backends": ([ingress(name="a"), ingress()], TLS, f"{SECOND} 443"),
        "two without TLS": ([ingress(name="a"), ingress()], PLAIN, f"{SECOND} 80"),
        "two that share only a redirecting port": (
            [ingress(name="a", listen_ports=BOTH), ingress(listen_ports=OTHER_PORT)],
            TLS,
            "",
        ),
        "only HTTP": ([ingress(listen_ports=HTTP)], TLS, DROPPED),
        "only HTTP without a redirect": ([ingress(listen_ports=HTTP)], PLAIN, ""),
        "only HTTP, to redirect it": ([ingress(listen_ports=HTTP, ssl_redirect="443")], TLS, ""),
        "only HTTPS": ([ingress(listen_ports=HTTPS)], TLS, ""),
        "unknown ports": ([ingress(listen_ports=UNKNOWN)], TLS, ""),
        "HTTP by default": ([REDIRECTING, ingress("alb", **OWN_GROUP)], TLS, DROPPED),
        "outside the group": ([REDIRECTING, ingress("alb")], TLS, ""),
        "a class that redirects": (
            [
                *build_class(sslRedirectPort="443"),
                ingress("own", "a", listen_ports=BOTH),
                ingress("own"),
            ],
            TLS,
            DROPPED,
        ),
        "another redirect": ([ingress(ssl_redirect="8443")], TLS, 'sets ssl-redirect to "8443"'),
        "the class overrules both schemes": (
            [
                ingress(name="a", scheme="internal"),
                ingress(scheme="internet-facing", listen_ports=OTHER_PORT),
            ],
            TLS,
            "",
        ),
    },
)
def test_conflicts_in_a_group(objects, changes, fault):
    found = [(each.name, fault in each.message) for each in find("K8S-025", objects, changes)]
    assert found == ([("shop/web", True)] if fault else [])


@pytest.mark.parametrize(
    ("annotations", "changes", "needs_https"),
    [({"listen_ports": HTTP}, TLS, True), ({"listen_ports": HTTP}, PLAIN, False), ({}, TLS, False)],
)
def test_the_advice_to_share_the_alb_names_every_edit(annotations, changes, needs_https):
    own = ingress("alb", scheme="internet-facing", **annotations)
    (problem,) = find("K8S-092", [own], changes | {"load_balancing.count": 1})
    assert "ingressClassName: shared-alb" in problem.remedy
    assert (f"listen-ports: '{HTTPS}'" in problem.remedy) is needs_https


def join(objects):
    inventory = compute_totals(collect(objects), allow_empty=True).inventory
    return JoinedCluster(build_design(TLS), inventory, bundled())


@pytest.mark.parametrize("unapplied", ["", "a", "web"])
def test_a_conflict_is_proven_only_if_both_are_applied(unapplied):
    cluster = join([REDIRECTING, ingress("alb", **OWN_GROUP)])
    members = [
        each._replace(source=replace(each.source, is_applied=each.source.name != unapplied))
        for each in list_load_balancers(cluster)
    ]
    assert [each.is_proven for each in check_groups(cluster, members)] == [not unapplied]


def test_an_annotation_redirects_even_if_the_class_is_unknown():
    (balancer,) = list_load_balancers(join([REDIRECTING]))
    assert find_redirect_port(balancer._replace(parameters=None)) == "443"
