"""A loaded object gets its controller from a new design, or a finding."""

from dataclasses import replace

import pytest

from advisor import presets
from advisor.actions.loading.workload import list_manifest_answers, workload_requirements
from advisor.catalog import bundled
from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.objects.inventory import ChartRelease
from advisor.formats.workloads.totals import compute_totals
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.findings import find_problems
from advisor.model import paths
from advisor.model.values.position import Position
from tests.support.node_pools import collect, read_inventory
from tests.unit.in_cluster.test_checks import import_cluster
from tests.unit.in_cluster.test_targets import build, find, ingress, pods, scaler

SCALED = scaler("ScaledObject")
KEDA = pods(name="keda-operator", containers=[{"image": "ghcr.io/kedacore/keda:2.20.2"}])
ANSWERS = {
    "a ScaledObject": ([SCALED], {"autoscaling.keda": True}),
    "a ScaledJob": ([build("keda.sh/v1alpha1", "ScaledJob")], {"autoscaling.keda": True}),
    "manifests that bring KEDA": ([SCALED, KEDA], {}),
    "an HPA": ([scaler()], {}),
    "a VPA": ([build("autoscaling.k8s.io/v1", "VerticalPodAutoscaler")], {"autoscaling.vpa": True}),
    "a Certificate": ([build("cert-manager.io/v1", "Certificate")], {"addons.cert_manager": True}),
    "a namesake": ([build("acm.services.k8s.aws/v1alpha1", "Certificate")], {}),
    "a Rollout": (
        [build("argoproj.io/v1alpha1", "Rollout")],
        {"platform.delivery": "argo-rollouts"},
    ),
}
WITHOUT_ADDONS = {"autoscaling.keda": False, "autoscaling.vpa": False, "addons.cert_manager": False}


@pytest.mark.parametrize("case", ANSWERS)
def test_what_is_missing_is_reported_until_the_design_installs_it(case):
    objects, answers = ANSWERS[case]
    design = paths.replace(presets.load("eks-standard"), WITHOUT_ADDONS)
    workload = compute_totals(collect([*objects, pods()]))
    assert workload_requirements(workload, bundled())["traffic"] == answers
    assert list_manifest_answers(design, workload) == answers
    remedies = [each.remedy.split("`")[1] for each in find("K8S-086", design, objects)]
    assert remedies == [f"{path}: {str(value).lower()}" for path, value in answers.items()]
    assert find("K8S-086", paths.replace(design, answers), objects) == []


def test_manifests_replace_no_other_controller():
    design = paths.replace(presets.load("eks-standard"), {"platform.delivery": "flagger"})
    workload = compute_totals(collect([*ANSWERS["a Rollout"][0], pods()]))
    assert list_manifest_answers(design, workload) == {}


def check_import(check, objects, *releases, is_partial=False):
    inventory = replace(read_inventory(objects), releases=releases, is_partial=is_partial)
    problems = find_problems(JoinedCluster(import_cluster("nodes").design, inventory, bundled()))
    return any(each.check == check for each in problems)


def release(chart, values=None, has_all_values=True):
    fields = {"values": values or {}, "has_all_values": has_all_values}
    return ChartRelease(chart=chart, position=Position("main.tf", 1), **fields)


def test_cluster_files_lack_an_operator_only_if_they_seem_complete():
    assert check_import("K8S-086", [SCALED])
    assert not check_import("K8S-086", [SCALED], release("keda"))
    assert not check_import("K8S-086", [SCALED], is_partial=True)


CLASSES = {
    "other charts": ("kong", [release("velero")], True),
    "no charts": ("kong", [], False),
    "its chart": ("kong-internal", [release("kong")], False),
    "a renamed class": ("edge", [release("traefik", {"ingressClass.name": "edge"})], False),
    "unread values": ("edge", [release("traefik", has_all_values=False)], False),
    "nginx beside unread values": ("nginx", [release("velero", has_all_values=False)], True),
    "no class": (None, [release("velero")], False),
    "an unknown class": (UNKNOWN, [release("velero")], False),
}


@pytest.mark.parametrize("case", CLASSES)
def test_an_ingress_class_that_the_files_do_not_install_is_reported(case):
    name, releases, is_reported = CLASSES[case]
    assert check_import("K8S-022", [ingress(None, name)], *releases) is is_reported


def test_an_ingress_class_may_come_from_the_objects_or_from_elsewhere():
    kong, charts = ingress(None, "kong"), release("velero")
    defined = build("networking.k8s.io/v1", "IngressClass", "kong", None)
    assert not check_import("K8S-022", [kong, defined], charts)
    assert not check_import("K8S-022", [kong], charts, is_partial=True)
