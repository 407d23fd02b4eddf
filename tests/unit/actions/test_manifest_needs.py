"""Errors, and the findings about what an object lacks, become open needs of a proposal."""

from copy import deepcopy

import pytest

from advisor import api, presets
from advisor.actions.manifest_needs import iter_manifest_needs
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.findings import load_check_definitions
from advisor.model import paths
from advisor.recommend.context import DerivationContext
from tests.cli.test_what_runs import GROUP
from tests.support.node_pools import collect
from tests.unit.in_cluster.test_exported_objects import INGRESS, route
from tests.unit.in_cluster.test_targets import SERVICE, nlb, pods


def list_needs(objects, changes=()):
    context = api.Context.create()
    evaluation = context.evaluate(paths.replace(presets.load("eks-standard"), dict(changes)))
    derivation = DerivationContext(context.evaluate, context.catalog, context.rules)
    needs = iter_manifest_needs(evaluation, compute_totals(collect(objects)), derivation)
    return {need.rule: need for need in needs}


def test_warnings_about_the_design_are_left_to_check():
    assert list_needs([pods()], {"load_balancing.readiness_gates": False}) == {}


@pytest.mark.parametrize("has_two_default_backends", [False, True])
def test_an_error_is_shown_with_its_object(has_two_default_backends):
    store, admin = deepcopy(GROUP)
    if not has_two_default_backends:
        del store["spec"]["defaultBackend"]
    need = list_needs([store, admin, SERVICE, pods(app="other", name="a", kind="Job")])["K8S-025"]
    title = load_check_definitions()["K8S-025"]["title"]
    assert (need.need, need.workloads) == (f'the check "{title}"', ("shop/admin",))
    assert need.cause.startswith('Ingress "shop/admin"')
    assert ("other findings" in need.remedy) is has_two_default_backends


def test_findings_of_one_check_are_shown_once():
    needs = list_needs([nlb(), pods(), pods(name="b")], {"workload.ingress_classes": ["kong"]})
    assert needs["LB-024"].cause.startswith("your Ingresses")
    assert needs["K8S-038"].remedy.endswith("for the other findings.")


def test_a_route_that_nothing_serves_is_a_need():
    need = list_needs([route(), SERVICE, pods()], INGRESS | {"platform.gitops": "team"})["K8S-036"]
    assert (need.need, need.workloads) == ("a Gateway for each route", ("shop/web",))
    assert "`load_balancing.ingress: gateway-api-envoy`" in need.remedy
