"""Generate ``failover.sh``, which restores the data in the standby and then moves the traffic.

It calls only the standby's Region and cluster.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.bundle.backups import get_vault_name
from advisor.formats.bundle.health_checks import SWITCH_NAMESPACE, get_switch_name
from advisor.formats.bundle.routing_script import ANNOTATION_PREFIX, list_route_kinds
from advisor.formats.bundle.script import format_assignments, render_script
from advisor.formats.exporting.bundle_model.description import SMOKE_NAMESPACE, Deployment
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.storage_class import WITH_IOPS, WITH_THROUGHPUT
from advisor.formats.steps.calls import Call, call_program
from advisor.formats.steps.definitions import format_assignment
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.plan.layout import deduplicate, pool_zones
from advisor.plan.regions.failover import copies_snapshots

FAILOVER: Final = "failover.sh"
REPLICAS_ANNOTATION: Final = "k8s-advisor/failover-replicas"


def render_failover_script(deployment: Deployment, routing: Routing) -> ExportFile:
    """Render the script for the standby's folder."""
    restores = copies_snapshots(routing.primary, routing.region)
    variables = "[SKIP='NAMESPACE/CLAIM ...'] [FS_TYPE=ext4] " if restores else ""
    return render_script(
        FAILOVER,
        "Moves the traffic to this standby after asking, and is safe to repeat",
        f"{variables}[WAIT_SECONDS=900] ./{FAILOVER}",
        _list_commands(deployment, routing, restores),
        cleans_up=True,
    )


def _list_commands(
    deployment: Deployment, routing: Routing, restores: bool
) -> Iterator[str | Call]:
    yield from format_assignments(
        SWITCH=get_switch_name(routing.primary),
        SWITCH_NAMESPACE=SWITCH_NAMESPACE,
        ROUTE_KINDS=" ".join(list_route_kinds(deployment.design, routing)),
        ROLE_ANNOTATION=f"{ANNOTATION_PREFIX}aws-failover",
        REPLICAS_ANNOTATION=REPLICAS_ANNOTATION,
        UNCOPIED=routing.failover.uncopied,
    )
    if restores:
        yield from _list_volume_settings(deployment)
    yield '\nreject_arguments "$@"'
    yield from ("check_tools aws kubectl", "stop_on_problems", "connect")
    yield "\nstep 'Check the standby'"
    yield from ("check_switch", "find_hosts", "find_workloads")
    if restores:
        yield call_program("plan_restore", get_vault_name(routing.primary))
    yield from ("stop_on_problems", "confirm")
    if restores:
        yield "\nstep 'Restore the volumes'"
        yield "restore_volumes"
    yield "\nstep 'Scale up the applications'"
    yield "scale_up"
    if restores:
        yield "wait_for_claims"
    yield "\nstep 'Move the traffic'"
    yield "turn_switch"


def _list_volume_settings(deployment: Deployment) -> Iterator[str]:
    design, cluster = deployment.design, deployment.cluster
    # The driver's IAM permissions and the standby's backup plan select volumes by these tags.
    tags = {f"kubernetes.io/cluster/{cluster}": "owned"}
    if uses_auto_mode(design):
        driver = "ebs.csi.eks.amazonaws.com"
        tags["eks:eks-cluster-name"] = cluster
    else:
        driver = "ebs.csi.aws.com"
        tags |= {"ebs.csi.aws.com/cluster": "true", "KubernetesCluster": cluster}
    skipped = [SMOKE_NAMESPACE]
    # The standby's own Prometheus has a claim with the same name as the primary's.
    if prometheus := deployment.installation.get("kube-prometheus-stack"):
        skipped.append(prometheus.namespace)
    yield from format_assignments(
        DRIVER=driver,
        STORAGE_CLASS=design.storage.default_class or "",
        SKIPPED_NAMESPACES=" ".join(skipped),
    )
    zones = deduplicate([zone for pool in design.nodes.pools for zone in pool_zones(pool, design)])
    yield format_assignment("ZONES", tuple(zones))
    yield format_assignment("VOLUME_OPTIONS", tuple(list_volume_options(design)))
    yield "VOLUME_TAGS=("  # a cluster name has no quote
    yield from (f"  'Key={key},Value={value}'" for key, value in tags.items())
    yield ")"


def list_volume_options(design: Design) -> list[str]:
    """Return the options of ``aws ec2 create-volume`` that match the default StorageClass."""
    storage = design.storage
    options = ["--volume-type", str(storage.volume_type)]
    if storage.iops_per_volume and storage.volume_type in WITH_IOPS:
        options += ["--iops", str(storage.iops_per_volume)]
    if storage.throughput_mibps_per_volume and storage.volume_type in WITH_THROUGHPUT:
        options += ["--throughput", str(storage.throughput_mibps_per_volume)]
    return [*options, "--encrypted"] if storage.encrypted else options
