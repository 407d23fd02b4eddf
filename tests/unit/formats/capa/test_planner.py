"""The steps of a Cluster API change, for a folder and for the user's own manifests."""

from advisor.catalog import bundled
from advisor.formats.capa.planner.own_files import list_chosen_counts, plan_edit
from advisor.formats.capa.planner.steps import ClusterState
from advisor.formats.steps.step import Mode, Prose, Resource
from tests.support.retired_resources import format_calls, plan_after
from tests.support.tables import CAPA, EKS, named_cases

CLUSTER = {"kind": "Cluster", "metadata": {"name": "shop", "namespace": "prod"}}
AUTOSCALER = "cluster.x-k8s.io/cluster-api-autoscaler-node-group"


def deployment(name, replicas=3, limits=()):
    sizes = zip(("min", "max"), limits, strict=False)
    annotations = {f"{AUTOSCALER}-{key}-size": str(size) for key, size in sizes}
    metadata = {"name": name, "annotations": annotations}
    return [{"kind": "MachineDeployment", "metadata": metadata, "spec": {"replicas": replicas}}]


def managed_pool(name, replicas=3, high=6):
    """Return a managed node group that an autoscaler resizes through AWS."""
    kind, annotations = "AWSManagedMachinePool", {"cluster.x-k8s.io/replicas-managed-by": "other"}
    template = {"spec": {"infrastructureRef": {"kind": kind, "name": name}}}
    spec = {"eksNodegroupName": f"eks-{name}", "scaling": {"minSize": 1, "maxSize": high}}
    return [
        {
            "kind": "MachinePool",
            "metadata": {"name": name, "annotations": annotations},
            "spec": {"replicas": replicas, "template": template},
        },
        {"kind": kind, "metadata": {"name": name}, "spec": spec},
    ]


def plan(before, after, **fields):
    state = ClusterState([CLUSTER, *after], ["a.yaml"], list_chosen_counts(before, after), **fields)
    return plan_edit([CLUSTER, *before], state, bundled())


def test_a_group_is_deleted_after_the_wait_for_its_successor_and_its_drain():
    kept = deployment("kept")
    found = plan(deployment("old") + kept, deployment("new", limits=(1, 9)) + kept)
    assert format_calls(found.clean_up) == [
        "needed=$(count_needed_nodes get_group_nodes machinedeployment/old max=9)",
        'raise_replicas machinedeployment/new "$needed"',
        'wait_for_nodes get_group_nodes machinedeployment/new "$needed"',
        "drain_nodes get_group_nodes machinedeployment/old",
        "kubectl delete machinedeployment old --ignore-not-found --namespace prod",
    ]
    assert format_calls(found.apply)[0] == "use_workload_kubeconfig"
    assert found.variables["NAMESPACE_OPTIONS"] == ("--namespace", "prod")
    # Neither a script nor a pasted block runs on from the wait for the machines.
    assert found.apply[-1].mode is Mode.UNTIL_CONFIRMED
    assert isinstance(found.clean_up[0].parts[0], Prose)


def test_a_managed_successor_runs_before_aws_resizes_it():
    wait, _, resize, *_, delete = format_calls(plan(managed_pool("a"), managed_pool("b")).clean_up)
    assert wait.startswith("kubectl wait machinepool/b --namespace prod ")
    assert resize == 'resize_existing_group eks-b 1 6 "$needed"'
    assert delete.startswith("kubectl delete machinepool a ")


@named_cases(
    "after, kept",
    {
        "the same size": (deployment("a", 3, (1, 6)), '"a"'),
        "a size that follows a limit": (deployment("a", 4, (4, 6)), '"a"'),
        "a chosen size": (deployment("a", 5, (1, 6)), ""),
        "no autoscaler": (deployment("a"), ""),
        "an added group": (deployment("a", 3, (1, 6)) + deployment("b", 2, (1, 6)), '"a"'),
        "a successor, which a retry must not shrink": (deployment("b", 3, (1, 6)), '"b"'),
    },
)
def test_an_autoscaled_group_keeps_its_size_unless_the_user_chose_one(after, kept):
    calls = format_calls(plan(deployment("a", 3, (1, 6)), after).apply)
    expected = f".metadata.name | IN({kept})" if kept else "kubectl apply -f a.yaml"
    assert expected in "\n".join(calls)


@named_cases(
    "after, calls",
    {
        "no change": (managed_pool("a"), []),
        "new limits": (managed_pool("a", high=9), ["resize_existing_group eks-a 1 9 1 9"]),
        "a chosen size": (managed_pool("a", 5), ["resize_existing_group eks-a 1 6 5 5"]),
        "an added group": (managed_pool("a") + managed_pool("b"), []),
    },
)
def test_a_group_whose_replicas_capa_ignores_is_resized_first(after, calls):
    assert format_calls(plan(managed_pool("a"), after).apply)[:-2] == calls


def test_a_new_pod_network_replaces_both_kinds_of_nodes():
    groups = deployment("a") + managed_pool("b")
    restart, _, drain, terminate = format_calls(
        plan(groups, groups, changes_pod_addresses=True, region="eu-west-1").clean_up
    )
    assert restart == "clusterctl alpha rollout restart machinedeployment/a --namespace prod"
    assert drain.startswith("run_kubectl drain ")
    assert terminate.endswith(" --region eu-west-1")


def test_a_later_export_deletes_only_the_retired_group_and_then_its_template():
    found = plan_after("capa", CAPA, ("AWSMachineTemplate", "old"), ("MachineDeployment", "old"))
    assert [c for c in format_calls([*found.apply, *found.clean_up]) if " delete " in c] == [
        "kubectl delete machinedeployment old --ignore-not-found",
        "kubectl delete awsmachinetemplate old --ignore-not-found",
    ]
    assert found.variables["KUBE"] == ("--kubeconfig", "shop.kubeconfig")


def test_a_retired_autoscaler_is_uninstalled_and_a_retired_endpoint_deleted():
    retired = [("release", "cluster-autoscaler"), ("VPC endpoint", "sts")]
    uninstall, delete = plan_after("capa", CAPA | {"autoscaling.engine": "none"}, *retired).clean_up
    assert [uninstall.deletes, delete.deletes] == [Resource(*each) for each in retired]
    assert uninstall.check.format() == "is_found 'release: not found' helm status shop-autoscaler"
    assert format_calls([uninstall]) == ["helm uninstall shop-autoscaler"]
    assert format_calls([delete])[0].startswith("delete_vpc_endpoint sts aws ec2 describe-vpcs ")


def test_a_pool_that_changes_its_kind_under_the_same_name_must_be_drained_first():
    name = "shop-workers-eu-central-1a"
    retired = [("AWSMachinePool", name), ("AWSMachinePool", "old"), ("MachinePool", "old")]
    (warning,) = plan_after("capa", EKS | {"provisioner.tool": "capa"}, *retired).undrained_groups
    assert warning.startswith(f'Stop if AWSMachinePool "{name}" still runs pods.')
