"""Delete instance groups once other nodes can take their pods.

kops does not drain a group that it deletes (1.37: cmd/kops/delete_instancegroup.go). Only kops
create cluster labels nodes with their group, so they are found by the tags of their instances.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from advisor.catalog import Catalog
from advisor.formats.exporting.conditional_commands import run_if_present
from advisor.formats.exporting.live_counts import define_resize_function, name_resize_function
from advisor.formats.exporting.local_volumes import ask_around_erasing, select_exported_groups
from advisor.formats.exporting.node_capacity import (
    NEEDED_NODES,
    Successor,
    define_capacity_functions_by_name,
    wait_for_capacity,
)
from advisor.formats.exporting.shell import format_command, format_option, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import Connector, as_step, name_command
from advisor.formats.kops.commands import KopsCluster
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command


def remove_instance_groups(
    cluster: KopsCluster,
    retired: Sequence[str],
    groups: Mapping[str, Mapping[str, Any]],
    *,
    successors: Sequence[str],
    region: str,
    catalog: Catalog,
    with_volumes: Sequence[str] = (),
) -> Iterator[str]:
    """Yield the steps that delete ``retired``. ``groups`` has the spec of each remaining group.

    ``with_volumes`` names the design's node groups that have or had local volumes.
    """
    if not retired:
        return
    options, old = format_option("region", region), ",".join(retired)
    workers = {name: spec for name, spec in groups.items() if spec.get("role") == "Node"}
    # Karpenter starts nodes only for pods that are already evicted.
    scaled = {name: spec for name, spec in workers.items() if spec.get("manager") != "Karpenter"}
    new = [
        _describe_successor(cluster, name, scaled[name]) for name in successors if name in scaled
    ]
    yield Connector(
        "Remove the old instance groups. This first waits for Ready nodes to take their pods:"
    )
    yield from define_capacity_functions_by_name(
        format_command("kubectl", "--context", cluster.name), _format_node_lookup(cluster, options)
    )
    if new:
        yield define_resize_function(options)
    if scaled:
        yield from wait_for_capacity(old, new, catalog, others=",".join(workers))
    erased = select_exported_groups(retired, with_volumes)
    if others := [name for name in retired if name not in erased]:
        drain = format_command("drain_nodes", ",".join(others))
        yield name_command("Drain the old nodes", "kubectl drain", drain)
    for name in others:
        yield from as_step(*_plan_deletion(cluster, name))
    for name in erased:  # the other replicas must keep running while this one copies their data
        step, delete = _plan_deletion(cluster, name)
        drain = Command(format_command("drain_nodes", name))
        yield from ask_around_erasing(name, step, [drain, *delete])


def _plan_deletion(cluster: KopsCluster, group: str) -> tuple[Step, list[Command]]:
    name = quote_shell_word(group)
    delete = run_if_present(
        cluster.run(f"get instancegroup {name}"),
        cluster.run(f"delete instancegroup {name}", "--yes"),
    )
    step = Step(f"Delete instance group {name}", f"kops delete instancegroup {name}")
    return step, [Command(delete)]


def _describe_successor(cluster: KopsCluster, name: str, spec: Mapping[str, Any]) -> Successor:
    low, high = spec.get("minSize", 0), spec.get("maxSize", 0)
    types = get_nested(spec, "mixedInstancesPolicy", "instances") or [spec.get("machineType", "")]
    resize = format_command(
        name_resize_function(is_managed=False), f"{name}.{cluster.name}", str(low), str(high)
    )
    return Successor(name, high, types, f"{resize} {NEEDED_NODES}")


def _format_node_lookup(cluster: KopsCluster, options: str) -> str:
    """A node is named after its instance ID or, in older clusters, its private DNS name."""
    owner = quote_shell_word(f"Name=tag:KubernetesCluster,Values={cluster.name}")
    return rf"""aws ec2 describe-instances{options} --output text \
    --filters {owner} \
    "Name=tag:kops.k8s.io/instancegroup,Values=$1" Name=instance-state-name,Values=running \
    --query 'Reservations[].Instances[].[InstanceId,PrivateDnsName]'"""
