"""A large cluster keeps its system nodes for the add-ons, and can start on them alone."""

import re
from dataclasses import replace

import pytest

from advisor.formats.aws.writing.addons.installation import resolve_eks_installation
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.writing import export
from advisor.model import paths
from advisor.model.derived_fields import HELD_TAINTS
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.placement.simulation import SchedulingModel, simulate_model
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.recommend.derivation.system_nodes import (
    apply_service_sizes,
    taint_system_group,
    untaint_beside_node_groups,
)
from advisor.scheduling import count_pods_per_node
from advisor.sizing.cluster_services import DNS_REPLICAS
from tests.support.exported_folders import list_text, read_values
from tests.support.tables import named_cases
from tests.unit.recommend.records import CATALOG, ENGINE, derived, eks, give, group, groups, kops

CRITICAL = [{"key": "CriticalAddonsOnly", "value": "true"}]
VCPUS = "workload.cpu_requests_vcpus"
NODE_POOL = group("workers", kind="karpenter")
LARGE = {ENGINE: "karpenter", VCPUS: 100} | groups(group("system"), NODE_POOL)
OWN_GROUPS = replace(give(), holds_groups=True)
TOLERATION = {"key": "CriticalAddonsOnly", "operator": "Exists", "effect": "NoSchedule"}


def list_tainted(design):
    return [pool.name for pool in design.nodes.pools if pool.taints]


@named_cases(
    "design, given, tainted",
    {
        "large": (eks(LARGE), give(), ["system"]),
        "small": (eks(LARGE, {VCPUS: 99}), give(), []),
        "staging": (eks(LARGE, {"goals.environment": "staging"}), give(), []),
        "node groups": (eks(LARGE, {ENGINE: "cluster-autoscaler"}), give(), []),
        "kops": (kops(LARGE), give(), []),
        "the user's node groups": (eks(LARGE), OWN_GROUPS, []),
        "stored": (eks(LARGE), replace(give(), held=frozenset({HELD_TAINTS})), []),
    },
)
def test_which_system_nodes_get_the_taint(design, given, tainted):
    assert list_tainted(taint_system_group(design, given)) == tainted


@named_cases(
    "others, given, tainted",
    {
        "only NodePools": ([], give(), ["system"]),
        "an open node group": ([group("efa")], give(), []),
        "a tainted node group": ([group("efa", taints=CRITICAL)], give(), ["system", "efa"]),
        "the user's node groups": ([group("efa")], OWN_GROUPS, ["system"]),
    },
)
def test_the_taint_needs_add_ons_that_tolerate_it(others, given, tainted):
    design = eks(LARGE, groups(group("system", taints=CRITICAL), NODE_POOL, *others))
    assert list_tainted(untaint_beside_node_groups(design, given)) == tainted


@named_cases(
    "given, replicas",
    {
        "derived": (give(), 8),
        "given": (give({DNS_REPLICAS: 2}), 2),
        "the user's node groups": (replace(OWN_GROUPS, design=eks({DNS_REPLICAS: 4})), 4),
    },
)
def test_which_size_is_applied(given, replicas):
    assert apply_service_sizes(eks(), {DNS_REPLICAS: 8}, given).network.dns.replicas == replicas


@pytest.mark.parametrize("engine", ["karpenter", "cluster-autoscaler"])
@pytest.mark.parametrize(("pods", "size"), [(1400, "large"), (1500, "xlarge"), (10_000, "2xlarge")])
def test_system_nodes_grow_with_the_cluster(engine, pods, size):
    system = derived({"workload.pods": pods, ENGINE: engine}).nodes.pools[0]
    assert (system.instance_types[0], system.desired) == (f"c6a.{size}", 3)


MANY_ADDONS = {
    "observability.metrics": "prometheus",
    "platform.gitops": "argo-cd",
    "security.secrets_delivery": "external-secrets",
}


@pytest.mark.parametrize("answers", [{}, MANY_ADDONS], ids=["standard", "many add-ons"])
@pytest.mark.parametrize("pods", [600, 10_000])
def test_the_add_ons_start_before_karpenter_launches_a_node(pods, answers):
    design = derived({"workload.pods": pods}, answers)
    system, cluster = design.nodes.pools[0], collect_cluster_pods(design, CATALOG)
    assert list_tainted(design) == ["system"]
    template = build_node_template(system, design, CATALOG, cluster)
    addons, workload = cluster.now[: cluster.addon_count], cluster.now[cluster.addon_count :]
    model = SchedulingModel((), addons, (template,), ())
    assert simulate_model(model, (("system", system.desired),), False, 5).fits
    assert [count_pods_per_node(each, template) for each in workload] == [0]

    installed = resolve_eks_installation(ExportDraft(design, CATALOG)).addons
    controllers = [addon for addon in installed if any(not p.daemonset for p in addon.pods)]
    assert {"coredns", "karpenter"} < {addon.name for addon in controllers}
    for addon in controllers:
        settings = addon.eks_configuration if addon.native else addon.values
        assert str(TOLERATION) in str(settings), addon.name


@pytest.mark.parametrize("target", ["cloudformation", "terraform", "eksctl", "capa"])
def test_each_target_exports_the_sizes_and_the_toleration(target):
    design = paths.replace(derived({"workload.pods": 10_000}), {"provisioner.tool": target})
    exported = export(target, design, CATALOG)
    values = read_values(exported, "karpenter")
    assert values["controller"]["resources"] == {
        "requests": {"cpu": "5", "memory": "8Gi"},
        "limits": {"memory": "8Gi"},
    }
    assert values["tolerations"] == [TOLERATION]
    assert "featureGates" not in values["settings"]
    assert re.search(r"maxReplicas\W+40\b", "\n".join(list_text(exported).values()))


def test_another_taint_of_the_system_nodes_stays():
    own = [{"key": "team", "value": "platform"}]
    design = eks(LARGE | groups(group("system", taints=own), NODE_POOL))
    assert taint_system_group(design, give()) == design
