"""The kubeadm coverage table, with the entries for node groups and in-cluster software."""

from __future__ import annotations

from typing import Final

from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    for_pool,
    not_expressible,
    only_when,
    part_of_manual_step,
    pool_of,
)
from advisor.formats.exporting import common_coverage
from advisor.formats.exporting.account_coverage import manual_account_coverage
from advisor.formats.exporting.common_coverage import (
    NO_ADDON,
    design_metadata_coverage,
    multi_region_coverage,
    only_for_exported_pools,
)
from advisor.formats.exporting.draft import can_join_self_managed_cluster
from advisor.formats.exporting.storage_class import storage_class_coverage
from advisor.formats.kubeadm.coverage_cluster import build_cluster_coverage
from advisor.formats.kubeadm.draft import (
    KubeadmDraft,
    choose_supported_kubernetes_version,
    filter_kubelet_labels,
    has_dedicated_etcd,
    is_valid_taint,
)
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool, Rollout, Taint
from advisor.model.vocabulary import (
    ContainerRuntime,
    Interruption,
    LoadBalancerController,
    LoadBalancerKind,
    NodeAutoscaler,
    NodeUpgrade,
    OperatingSystem,
    ServiceDns,
    Tool,
)
from advisor.versions import minor_version

_POOL: Final = "nodes.pools[]"


def build_coverage_table(draft: KubeadmDraft) -> CoverageTable:
    """Return the coverage table for all design fields."""
    return {
        **design_metadata_coverage("ClusterConfiguration.clusterName"),
        **_build_placement_coverage(draft),
        **_build_provisioner_coverage(draft),
        **_build_control_plane_node_coverage(),
        **_build_etcd_network_coverage(draft),
        **_build_node_group_coverage(draft),
        **build_cluster_coverage(draft),
        **build_software_coverage(draft),
        **_build_in_tree_controller_coverage(draft),
    }


def _build_in_tree_controller_coverage(draft: KubeadmDraft) -> CoverageTable:
    """The cloud controller manager gets IAM permissions for the load balancers that it creates."""
    wanted = draft.design.load_balancing
    in_tree = wanted.controller == LoadBalancerController.IN_TREE
    if not in_tree or wanted.kind == LoadBalancerKind.NONE or not wanted.count:
        return {}
    return {"load_balancing.controller": expressed("aws/addons.yaml")}


def _build_placement_coverage(draft: KubeadmDraft) -> CoverageTable:
    return {
        "placement.zones": expressed("ClusterConfiguration.etcd.external.endpoints")
        if has_dedicated_etcd(draft.design)
        else INFORMS,
        **multi_region_coverage(),
        **manual_account_coverage(),
    }


def _build_provisioner_coverage(draft: KubeadmDraft) -> CoverageTable:
    return {
        "provisioner.tool": only_when(
            lambda tool: tool != Tool.KUBEADM,
            approximated(
                "",
                "the design names a different provisioning tool, but these files are for kubeadm",
            ),
        ),
        "provisioner.version": lambda field: _assess_kubeadm_version(field, draft),
        "kubernetes.version": assess_kubernetes_version(
            draft, "ClusterConfiguration.kubernetesVersion"
        ),
    }


def assess_kubernetes_version(draft: KubeadmDraft, target: str) -> Verdict:
    """Return the coverage of the Kubernetes version."""
    stated = draft.design.kubernetes.version
    if choose_supported_kubernetes_version(draft.design, draft.catalog) == stated:
        return expressed(target, f"the export sets Kubernetes {draft.kubernetes}")
    return approximated(
        target,
        f"the export uses Kubernetes {draft.kubernetes}, because kubeadm {stated} does not "
        f"support the v1beta4 configuration format",
    )


def _assess_kubeadm_version(field: Field, draft: KubeadmDraft) -> Verdict:
    design = field.owners[0]
    assert isinstance(design, Design)
    if field.value is None or design.provisioner.tool != Tool.KUBEADM:
        return INFORMS
    if minor_version(field.value) == draft.minor:
        return INFORMS
    return approximated(
        "", f"the files target kubeadm {draft.minor} to match the Kubernetes version"
    )


def _build_control_plane_node_coverage() -> CoverageTable:
    return {
        "control_plane.api_load_balancer": expressed("header: where the API's name leads"),
        "control_plane.count": expressed("header: kubeadm join"),
        "control_plane.zones": expressed("header: names of the members"),
        "etcd.backup.enabled": only_when(
            bool,
            not_expressible(
                "kubeadm does not back up etcd; run etcdctl snapshot save on a schedule"
            ),
        ),
        "etcd.backup.bucket_versioned": only_when(
            bool, part_of_manual_step("enable versioning on the bucket for your etcd snapshots")
        ),
    }


def _build_etcd_network_coverage(draft: KubeadmDraft) -> CoverageTable:
    addresses = expressed(
        "ClusterConfiguration.etcd.external.endpoints",
        "the export assigns one IP address per etcd member from this network",
    )
    if not has_dedicated_etcd(draft.design):
        return {}
    listed = bool(draft.design.network.subnets)
    listed_fields = ("node_subnets", "subnets[].zone", "subnets[].cidr")
    where = listed_fields if listed else ("vpc_cidr", "subnet_layout")
    role = approximated(
        addresses.target, "the export places etcd members in subnets whose role is private or node"
    )
    return {
        **{f"network.{name}": addresses for name in where},
        "network.subnets[].role": role,
    }


def build_node_setting_coverage(draft: KubeadmDraft) -> dict[str, Verdict | VerdictFunction]:
    """Return the coverage of Kubernetes node settings, however the instances are created."""
    taints = expressed("JoinConfiguration.nodeRegistration.taints")
    kubernetes = draft.minor
    return {
        **common_coverage.node_group_coverage(),
        f"{_POOL}.name": expressed("JoinConfiguration"),
        f"{_POOL}.labels": _assess_node_labels,
        **{
            f"{_POOL}.taints[].{name}": lambda field: _assess_taint(field, taints)
            for name in Taint.model_fields
        },
        f"{_POOL}.max_pods": only_when(
            lambda count: count is not None, expressed("KubeletConfiguration.maxPods")
        ),
        f"{_POOL}.kubernetes_version": only_when(
            lambda version: version is not None and minor_version(version) != kubernetes,
            not_expressible(
                "install the node group's kubelet version on each node before it joins the cluster"
            ),
        ),
        f"{_POOL}.runtime": only_when(
            lambda runtime: runtime == ContainerRuntime.DOCKER,
            not_expressible(
                "Kubernetes 1.24 removed Docker support from the kubelet; the export uses "
                "containerd"
            ),
        ),
        f"{_POOL}.runtime_version": only_when(
            bool,
            not_expressible(
                "install the node group's containerd version on each node before it joins the "
                "cluster"
            ),
        ),
        **{
            f"{_POOL}.rollout.{name}": only_when(
                lambda value: value is not None,
                not_expressible(
                    "kubeadm has no rolling updates; replace nodes manually, one at a time"
                ),
            )
            for name in Rollout.model_fields
        },
    }


def flag_omitted_node_groups(entries: dict[str, Verdict | VerdictFunction]) -> CoverageTable:
    """Extend ``entries`` to report node groups that are omitted from the export."""
    return {
        **{name: only_for_exported_pools(entry) for name, entry in entries.items()},
        f"{_POOL}.os": only_when(
            lambda system: system != OperatingSystem.LINUX,
            not_expressible(
                "the node group is omitted because the export does not support Windows nodes"
            ),
        ),
    }


def _build_node_group_coverage(draft: KubeadmDraft) -> CoverageTable:
    found = flag_omitted_node_groups(build_node_setting_coverage(draft))
    zones = only_when(len, expressed("ClusterConfiguration.etcd.external.endpoints"))
    if has_dedicated_etcd(draft.design):
        # Adding an AZ changes the subnet layout, and therefore the etcd members' addresses.
        found = {**found, f"{_POOL}.zones": zones}
    return {**found, f"{_POOL}.kind": for_pool(assess_node_group_kind)}


def assess_node_group_kind(pool: NodePool) -> Verdict:
    """Return the coverage of a node group's kind."""
    if not can_join_self_managed_cluster(pool):
        return not_expressible(
            f"the node group is omitted because these {pool.kind} nodes cannot join with kubeadm"
        )
    return INFORMS


def _assess_node_labels(field: Field) -> Verdict:
    pool = pool_of(field)
    if not pool.labels:
        return INFORMS
    target = "JoinConfiguration.nodeRegistration.kubeletExtraArgs[node-labels]"
    left_out = [key for key in pool.labels if key not in filter_kubelet_labels(pool)]
    if not left_out:
        return expressed(target)
    names = ", ".join(repr(key) for key in left_out)
    return approximated(
        target, f"the export omits {names}, because a kubelet cannot set such labels on its node"
    )


def _assess_taint(field: Field, written: Verdict) -> Verdict:
    taint = field.owners[-1]
    assert isinstance(taint, Taint)
    if is_valid_taint(taint):
        return written
    return not_expressible(
        "the taint is omitted, because it is invalid and would prevent the node from joining"
    )


def build_software_coverage(draft: KubeadmDraft) -> CoverageTable:
    """Return the coverage of in-cluster software, however the instances are created."""
    return {
        **common_coverage.operations_coverage(),
        **_build_storage_coverage(draft),
        **_build_load_balancing_coverage(),
        **_build_autoscaling_coverage(),
        **_build_addon_coverage(draft),
        **_build_upgrade_coverage(),
    }


def _build_storage_coverage(draft: KubeadmDraft) -> CoverageTable:
    return {
        **storage_class_coverage(draft, built_in=False),
        "storage.ebs_csi": only_when(bool, NO_ADDON),
        "storage.efs": only_when(bool, NO_ADDON),
    }


def _build_load_balancing_coverage() -> CoverageTable:
    return {
        "load_balancing.controller": _assess_load_balancer_controller,
        "load_balancing.ingress": common_coverage.manual_install_verdict("the ingress controller"),
        "load_balancing.dns": only_when(
            lambda dns: dns == ServiceDns.EXTERNAL_DNS,
            common_coverage.install_with_helm("external-dns"),
        ),
    }


def _assess_load_balancer_controller(field: Field) -> Verdict:
    match field.value:
        case LoadBalancerController.AWS_LBC:
            return NO_ADDON
        case LoadBalancerController.AUTO_MODE:
            return not_expressible(
                "this load balancer controller requires EKS Auto Mode; use the AWS Load Balancer "
                "Controller instead"
            )
        case _:
            return INFORMS


def _build_autoscaling_coverage() -> CoverageTable:
    return {
        **common_coverage.pod_autoscaler_coverage(),
        "autoscaling.engine": _assess_node_autoscaler,
        "autoscaling.interruption": _assess_interruption_handling,
    }


def _assess_node_autoscaler(field: Field) -> Verdict:
    match field.value:
        case NodeAutoscaler.CLUSTER_AUTOSCALER:
            return NO_ADDON
        case NodeAutoscaler.KARPENTER:
            return not_expressible(
                "Karpenter needs EC2NodeClasses with user data that runs kubeadm join; write "
                "them yourself, or use kops or EKS"
            )
        case NodeAutoscaler.AUTO_MODE:
            return not_expressible("Auto Mode requires EKS; the export installs no node autoscaler")
        case _:
            return INFORMS


def _assess_interruption_handling(field: Field) -> Verdict:
    match field.value:
        case Interruption.NODE_TERMINATION_HANDLER:
            return NO_ADDON
        case Interruption.NONE:
            return INFORMS
        case Interruption.KARPENTER:
            return not_expressible(
                "this type of interruption handling covers only Karpenter's nodes, and this "
                "export has no NodePool"
            )
        case _:
            return not_expressible(
                "managed interruption handling requires EKS; use Node Termination Handler instead"
            )


def _build_addon_coverage(draft: KubeadmDraft) -> CoverageTable:
    return {
        "addons.metrics_server": only_when(bool, NO_ADDON),
        "addons.metrics_server_insecure": only_when(
            lambda insecure: not insecure,
            approximated(
                "addons/",
                "metrics-server skips TLS verification, because kubeadm's kubelets use "
                "self-signed certificates",
            ),
        )
        if draft.design.addons.metrics_server
        else INFORMS,
        "addons.cert_manager": only_when(bool, NO_ADDON),
        "addons.snapshot_controller": only_when(
            bool, common_coverage.install_with_helm("the CSI snapshot controller")
        ),
        "addons.pod_identity_webhook": only_when(bool, NO_ADDON),
    }


def _build_upgrade_coverage() -> CoverageTable:
    return {
        "upgrades.nodes": only_when(
            lambda way: way != NodeUpgrade.NONE,
            not_expressible(
                "upgrade one node at a time: drain it, run kubeadm upgrade, then uncordon it"
            ),
        ),
    }
