"""What keeps Cluster Autoscaler from removing a node, or from balancing the AZs."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.addons.autoscaler import derive_autoscaler_settings, runs_cluster_autoscaler
from advisor.addons.cluster import get_prometheus_volume_gib, runs_prometheus
from advisor.addons.target import Distribution, infer_target
from advisor.model.design import Design, is_imported
from advisor.model.queries.workload_kinds import SAFE_TO_EVICT
from advisor.model.values.labels import GROUP_LABEL
from advisor.model.vocabulary import Alerting, Metrics, Tool


def describe_scaling_limits(design: Design, tool: str) -> Iterator[str]:
    """Yield each limit with its remedy, in Markdown. An import keeps custom settings."""
    if not runs_cluster_autoscaler(design) or is_imported(design):
        return
    on_kops = tool == Tool.KOPS
    own = Distribution.EKS if design.control_plane.managed else Distribution.KUBEADM
    target = infer_target(design)._replace(
        distribution=Distribution.KOPS if on_kops else own, has_group_labels=tool != Tool.CAPA
    )
    settings = derive_autoscaler_settings(design, target)
    yield (
        "A node stays while one of its pods has no controller, has a PodDisruptionBudget that "
        f'allows no eviction, fits on no other node, or is annotated `{SAFE_TO_EVICT}: "false"`.'
    )
    if settings.evicts_local_storage:
        yield (
            "Pods lose their `emptyDir` and `hostPath` data when their node is removed. Give that "
            "annotation to a pod that must keep it."
        )
    else:
        yield (
            "A pod with an `emptyDir` or `hostPath` volume also keeps its node. If its data is "
            f'disposable, annotate it `{SAFE_TO_EVICT}: "true"`.'
        )
        if on_kops and design.addons.metrics_server:
            yield (
                "The two pods of Metrics Server have such a volume, and kops cannot annotate them. "
                "If no pod needs its local data, set `local_storage_eviction: always` under "
                "`autoscaling.cluster_autoscaler` in the design."
            )
    monitoring = design.observability
    if runs_prometheus(design) and monitoring.alerting != Alerting.NONE:
        yield "Alertmanager keeps its node, because an `emptyDir` has its silences."
    if monitoring.metrics == Metrics.PROMETHEUS and not get_prometheus_volume_gib(design):
        yield "Prometheus keeps its node, because an `emptyDir` has its samples."
    if not design.autoscaling.cluster_autoscaler.balance_similar:
        yield "Groups are not balanced, so all new nodes can be in one AZ."
    elif settings.balances_by_label:
        yield (
            f"Groups are balanced if their nodes have the same label `{GROUP_LABEL}`. Give it also "
            "to groups that you add outside this folder."
        )
    else:
        yield (
            "Groups are balanced only while their nodes have the same instance type, and an empty "
            "group only with other empty ones."
        )
        if target.distribution is Distribution.EKS and target.has_group_labels:
            yield (
                f"To balance them by the label `{GROUP_LABEL}`, give it to any groups outside this "
                "folder, and set `groups_without_labels: []` under "
                "`autoscaling.cluster_autoscaler` in the design."
            )
    if on_kops:
        yield (
            f"It does nothing while more than {settings.max_unready_percent}% of the nodes are "
            "unready, and kops cannot raise that. In an AZ outage, delete the Node objects of the "
            "failed AZ."
        )
