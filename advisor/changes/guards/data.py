"""Guards against the loss of local disks, logs and backups."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import GroupChange, Transition
from advisor.changes.update_behavior import UpdateBehavior, get_update_behavior
from advisor.model.vocabulary import NODE_POOL_KINDS, Logging
from advisor.plan.provisioning import takes_etcd_backups
from advisor.text import pluralize

_NO_AUDIT: Final = "No audit or compliance rule needs older logs."


def find_erased_disks(transition: Transition) -> Iterator[Loss]:
    """Terminating a node erases its instance store, even if the new node has the same disks."""
    for group in transition.groups:
        if group.old_type is None or not group.old.desired:
            continue
        # Pods cannot rely on local disks that only some instance types of their group have.
        instances = filter(None, map(transition.catalog.instance_type, group.old.instance_types))
        size_gb = min(instance.instance_store_gb for instance in instances)
        if size_gb and (action := _describe_termination(group, transition)):
            yield Loss(
                LossKind.DATA,
                "erases local disks",
                f"{action} of {group.name} erases {size_gb:,} GB of instance store on each",
                "The data on the local disks is temporary, or is replicated before each node goes.",
                (group.name,),
            )


def _describe_termination(group: GroupChange, transition: Transition) -> str:
    if group.new is None:
        return "removing the nodes"
    if group.replaces_nodes or _is_replaced_manually(group, transition):
        return "replacing the nodes"
    # The count of a NodePool is derived from its pods, and is no setting.
    is_smaller = group.new.desired < group.old.desired and group.old.kind not in NODE_POOL_KINDS
    return "removing nodes" if is_smaller else ""


def _is_replaced_manually(group: GroupChange, transition: Transition) -> bool:
    """The manual steps of a change erase the disks just as the tool would."""
    return any(
        get_update_behavior(transition.before, transition.after, update.path)
        is not UpdateBehavior.IN_PLACE
        for update in transition.unapplied
        if update.path.startswith(f"nodes.pools[{group.name}].")
    )


def find_deleted_history(transition: Transition) -> Iterator[Loss]:
    """A shorter retention period deletes what is already older."""
    before, after = transition.before, transition.after
    if period := _describe_shorter_retention(transition):
        in_cloudwatch = before.control_plane.managed or (
            before.observability.logging == Logging.CLOUDWATCH
        )
        store = "CloudWatch" if in_cloudwatch else "the log store"
        message = f"{store} deletes logs older than {period}"
        yield Loss(LossKind.DATA, "deletes logs", message, _NO_AUDIT)
    days = after.etcd.backup.retention_days
    if takes_etcd_backups(before) and days < before.etcd.backup.retention_days:
        yield Loss(
            LossKind.DATA,
            "deletes backups",
            f"etcd backups older than {days} days are deleted",
            "No restore needs an older backup.",
        )


def find_disabled_logs(transition: Transition) -> Iterator[Loss]:
    """Logs that were not collected cannot be recovered after an incident."""
    before, after = transition.before.control_plane, transition.after.control_plane
    removed = " and ".join(name for name in before.logs if name not in after.logs)
    if removed and before.managed and after.managed:
        yield Loss(
            LossKind.VISIBILITY,
            "fewer logs",
            f"no {removed} logs for troubleshooting",
            "No compliance rule needs all log types.",
        )
    if not transition.is_running and (period := _describe_shorter_retention(transition)):
        yield Loss(LossKind.VISIBILITY, "fewer logs", f"logs are kept for {period}", _NO_AUDIT)


def _describe_shorter_retention(transition: Transition) -> str:
    """Return the new log retention period if it is shorter, or may be; otherwise ""."""
    path = "observability.log_retention_days"
    old, new = (d.observability.log_retention_days for d in (transition.before, transition.after))
    if new is None or path not in transition.fields:
        return ""
    before, after = transition.before.control_plane, transition.after.control_plane
    is_unset = old is None or not transition.is_known(path)
    if is_unset and before.managed and after.logs and not before.logs:
        return ""  # the period belongs to logs that are only now collected
    is_shorter = old is None or new < old or is_unset
    return f"{new} {pluralize('day', new)}" if is_shorter else ""
