"""The notices about changes that kops makes to an Auto Scaling group, but not to its nodes."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.changes.update_behavior import get_update_behavior
from advisor.formats.exporting.draft import uses_cluster_autoscaler
from advisor.formats.exporting.live_counts import SCALE_IN_WARNING
from advisor.formats.kops.ami_pins import pins_amis
from advisor.formats.kops.capabilities import is_managed_by_karpenter
from advisor.formats.steps.step import Consent, Notice, Prose
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.plan.nodes.node_groups import expand_pool


def describe_kept_nodes(before: Design, after: Design) -> Iterator[Notice]:
    """Yield the notices. kops sets only a group's limits (1.37: awstasks/autoscalinggroup.go)."""
    earlier = {pool.name: pool for pool in before.nodes.pools}
    for pool in after.nodes.pools:
        old = earlier.get(pool.name)
        if old is None:
            continue
        if pool.max < old.max:
            text = f'Node group "{pool.name}" gets a lower maximum. {SCALE_IN_WARNING}'
            yield Notice(Prose(text, Consent.REVIEW), pool.max)
        elif pool.desired < old.desired and not uses_cluster_autoscaler(after):
            text = (
                f'kops does not scale in node group "{pool.name}". Afterwards, drain each surplus '
                "node, and run aws autoscaling terminate-instance-in-auto-scaling-group "
                "--should-decrement-desired-capacity for its instance."
            )
            yield Notice(Prose(text, Consent.REVIEW), pool.desired)
        if old.custom_image and not pool.custom_image and pins_amis(after):
            text = (
                f'If the preview has no new AMI for node group "{pool.name}", stop there, and '
                "start again with UPDATE_AMI=yes."
            )
            yield Notice(Prose(text, Consent.REVIEW), old.custom_image)
        if not is_managed_by_karpenter(pool, after):
            yield from _describe_lower_shares(old, before, pool, after)
            yield from _describe_new_purchase(old, before, pool, after)
    spot = after.control_plane.spot
    if spot != before.control_plane.spot and not _replaces_nodes(
        before, after, "control_plane.spot"
    ):
        yield Notice(_explain_forced_roll("the control plane"), spot)


def _describe_lower_shares(
    old: NodePool, before: Design, new: NodePool, after: Design
) -> Iterator[Notice]:
    """Warn of each instance group that shrinks because more AZs share the node group's maximum."""
    if new.max < old.max:
        return  # the whole node group has the warning
    earlier = {group.zones: group.max for group in expand_pool(old, before)}
    for group in expand_pool(new, after):
        if group.max < earlier.get(group.zones, 0):
            text = (
                f'The maximum of node group "{new.name}" in {group.zones[0]} falls from '
                f"{earlier[group.zones]} to {group.max}. {SCALE_IN_WARNING}"
            )
            yield Notice(Prose(text, Consent.REVIEW))


def _describe_new_purchase(
    old: NodePool, before: Design, new: NodePool, after: Design
) -> Iterator[Notice]:
    purchase = new.spot_percent, new.on_demand_base
    drops_type = not set(old.instance_types) <= set(new.instance_types)
    if purchase == (old.spot_percent, old.on_demand_base) and not drops_type:
        return
    if not _replaces_nodes(before, after, f"nodes.pools[{new.name}]"):
        yield Notice(
            _explain_forced_roll(f'node group "{new.name}"'), [purchase, new.instance_types]
        )


def _replaces_nodes(before: Design, after: Design, path: str) -> bool:
    return get_update_behavior(before, after, path).replaces_nodes


def _explain_forced_roll(subject: str) -> Prose:
    return Prose(
        f"Only new nodes of {subject} get its instance types and Spot share. To replace the others "
        "afterwards, run kops rolling-update cluster --instance-group NAME --force --yes."
    )
