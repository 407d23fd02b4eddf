"""Guards against what happens while a change is applied, or where else it is applied."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.changes.losses import Loss, LossKind
from advisor.changes.transition import GroupChange, Transition
from advisor.changes.update_behavior import UpdateBehavior, explain_missing_kops_setting
from advisor.model.design import is_imported
from advisor.model.paths import get_plain
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import EtcdTopology, ImageFamily, ImdsTokens, PoolKind, Tool
from advisor.scheduling.eligibility import iter_label_requirements
from advisor.text import join_words
from advisor.versions import parse_major_minor

_MAX_NAMES: Final = 5
_FEWEST_MEMBERS_FOR_A_RESTART: Final = 3


def find_groups_deleted_first(transition: Transition) -> Iterator[Loss]:
    """Without its replacement, the pods of a deleted node group have nowhere to go."""
    for name in transition.edit.deleted_first:
        message = f"all nodes of {name} are deleted before any new node is created"
        confirm = "The other node groups can hold its pods meanwhile."
        yield Loss(LossKind.DELETED_FIRST, "deletes nodes first", message, confirm, (name,))


def find_groups_selected_by_name(transition: Transition) -> Iterator[Loss]:
    """Pods that select a node group by its name stay Pending once it has another."""
    renamed = [group.name for group in transition.groups if _is_renamed(group, transition)]
    if not renamed:
        return
    selected = {
        value
        for shape in transition.before.workload.shapes
        for requirement in iter_label_requirements(shape)
        if "nodegroup" in requirement.key
        for value in requirement.values
    }
    for name in filter(selected.__contains__, renamed):
        message = f'the node group must be replaced, but pods select it by its name "{name}"'
        confirm = "The pods select another label."
        yield Loss(LossKind.SELECTED_BY_NAME, "selected by name", message, confirm, (name,))


def _is_renamed(group: GroupChange, transition: Transition) -> bool:
    # eksctl creates the replacement beside the old group, so the two need different names.
    is_beside = (
        group.behavior is UpdateBehavior.NEW_GROUP
        and transition.before.provisioner.tool == Tool.EKSCTL
    )
    return is_beside or "name" in group.fields or group.name in transition.edit.renamed_groups


def find_unadapted_boot_commands(transition: Transition) -> Iterator[Loss]:
    """Packages, paths and the way to join a cluster differ between AMI families."""
    known = {pool.name for pool in transition.before.nodes.pools}
    names = [
        group.name
        for group in transition.groups
        if "image_family" in group.fields
        and any(
            # The groups of several AZs are read as one, under the start that their names share.
            name == group.name or (name not in known and name.startswith(group.name))
            for name in transition.edit.groups_with_boot_commands
        )
    ]
    if names:
        message = f"the boot commands of {_join_names(names)} were written for another AMI family"
        confirm = "The commands work on the new AMI."
        yield Loss(LossKind.BOOT_COMMANDS, "boot commands", message, confirm, tuple(names))


def find_pods_cut_off_from_imds(transition: Transition) -> Iterator[Loss]:
    """With IMDSv2 required and a hop limit of 1, only pods in the host network reach IMDS."""
    names = tuple(group.name for group in transition.groups if _closes_imds(group, transition))
    if names and not transition.irreversible_fields:
        message = (
            f"the new nodes of {_join_names(names)} require IMDSv2 with a hop limit of 1, so their "
            "pods can no longer reach IMDS"
        )
        confirm = (
            "No pod uses the node's IAM role, and the load balancer controller is given its Region "
            "and VPC ID. Otherwise, also set the hop limit to 2."
        )
        yield Loss(LossKind.POD_IMDS, "pods lose IMDS", message, confirm, names)


def _closes_imds(group: GroupChange, transition: Transition) -> bool:
    old, new = group.old, group.new
    if new is None or not transition.is_known(f"nodes.pools[{old.name}].imds.hops"):
        return False
    # Amazon EKS user guide, "Upgrade from Amazon Linux 2 to Amazon Linux 2023".
    gets_new_default = (
        old.image_family == ImageFamily.AL2
        and new.image_family == ImageFamily.AL2023
        and old.name in transition.edit.groups_with_default_hop_limit
    )
    return _lets_pods_reach_imds(old) and (gets_new_default or not _lets_pods_reach_imds(new))


def _lets_pods_reach_imds(pool: NodePool) -> bool:
    # The hop limit applies only to the response with the session token, which IMDSv1 does not need.
    return pool.imds.hops > 1 or pool.imds.tokens == ImdsTokens.OPTIONAL


def find_missing_prerequisites(transition: Transition) -> Iterator[Loss]:
    """Our steps create the key. A pipeline that applies the user's files would fail without it."""
    before, after = transition.before, transition.after
    starts_encrypting = after.security.secrets_encryption and not before.security.secrets_encryption
    is_kops = before.provisioner.tool == after.provisioner.tool == Tool.KOPS
    # kops 1.36: upup/pkg/fi/cloudup/apply_cluster.go
    if starts_encrypting and is_kops and is_imported(before):
        message = "kops update cluster fails until the encryptionconfig secret exists"
        confirm = "The secret exists, or the edit is applied with the steps that create it."
        yield Loss(LossKind.PREREQUISITE, "secret needed first", message, confirm)


def find_auto_mode_migration(transition: Transition) -> Iterator[Loss]:
    """Auto Mode has its own controllers for volumes and load balancers.

    Amazon EKS User Guide, "Enable EKS Auto Mode on existing EKS clusters".
    """
    is_switched = uses_auto_mode(transition.before) != uses_auto_mode(transition.after)
    if is_switched and not transition.irreversible_fields:
        yield Loss(
            LossKind.PREREQUISITE,
            "migration needed",
            "existing volumes and load balancers do not move to or from Auto Mode",
            "The PersistentVolumes and load balancers can be migrated.",
        )


def find_other_readers(transition: Transition) -> Iterator[Loss]:
    """An edited variable changes everything that reads it."""
    if clusters := transition.edit.other_clusters:
        message = f"the edit also changes {_join_names(clusters)}"
        yield Loss(LossKind.OTHER_CLUSTER, "other clusters", message)
    if readers := transition.edit.other_readers:
        message = f"the edited value is also read by {_join_names(readers)}"
        yield Loss(LossKind.SHARED_VALUE, "shared value", message)


def find_new_cluster(transition: Transition) -> Iterator[Loss]:
    """Some settings are fixed when a cluster is created."""
    if fields := transition.irreversible_fields:
        # Imported here, because it loads every question.
        from advisor.decisions.wording.field_titles import name_field

        titles = list(dict.fromkeys(f'"{name_field(path)}"' for path in fields))
        message = f"a change of {_join_names(titles)} needs a new cluster"
        confirm = "The workloads and their data can be migrated."
        yield Loss(LossKind.NEW_CLUSTER, "new cluster", message, confirm)


def find_version_change(transition: Transition) -> Iterator[Loss]:
    """An upgrade also needs new add-ons and AMIs, and checks that only its planner makes."""
    if "kubernetes.version" in transition.fields and not transition.irreversible_fields:
        version = transition.after.kubernetes.version
        yield Loss(
            LossKind.VERSION,
            "upgrade plan",
            f"the move to Kubernetes {version} needs an upgrade plan",
            f"Workloads and add-ons support {version}.",
        )


def find_node_version_changes(transition: Transition) -> Iterator[Loss]:
    """A node group that is pinned to an older version is behind on purpose, or in an upgrade."""
    if "kubernetes.version" in transition.fields or transition.irreversible_fields:
        return
    if not transition.is_known("kubernetes.version"):
        return
    current = parse_major_minor(transition.before.kubernetes.version)
    upgraded, recreated = [], []
    for group in transition.groups:
        if group.new is None or group.old.kubernetes_version is None:
            continue
        old, pin = parse_major_minor(group.old.kubernetes_version), group.new.kubernetes_version
        new = parse_major_minor(pin) if pin else current
        if new > old:
            upgraded.append(group.name)
        elif new < current and _is_created_by_eks(group):
            recreated.append(group.name)
    if upgraded:
        message = f"the pinned Kubernetes version of {_join_names(upgraded)} is upgraded"
        confirm = "The pods on these nodes support the new version."
        yield Loss(LossKind.VERSION, "upgrades nodes", message, confirm, tuple(upgraded))
    if recreated:
        message = (
            f"EKS cannot create a replacement for {_join_names(recreated)} at a pinned version "
            "that is older than the control plane"
        )
        confirm = "The nodes are upgraded to the version of the control plane first."
        yield Loss(LossKind.VERSION, "pinned version", message, confirm, tuple(recreated))


def _is_created_by_eks(group: GroupChange) -> bool:
    # CreateNodegroup accepts only the cluster's version. A custom AMI brings its own.
    return (
        group.behavior is UpdateBehavior.NEW_GROUP
        and group.old.kind == PoolKind.MANAGED_NODE_GROUP
        and group.old.custom_image is None
    )


def find_settings_of_newer_kops(transition: Transition) -> Iterator[Loss]:
    """An old kops release rejects the settings and instance types that came after it."""
    before, after = transition.before, transition.after
    if before.provisioner.tool != Tool.KOPS or transition.irreversible_fields:
        return
    if "kubernetes.version" in transition.fields or not transition.is_known("kubernetes.version"):
        return
    paths = sorted(transition.fields)
    for group in transition.groups:
        if group.new is not None and "name" not in group.fields:
            paths += (f"nodes.pools[{group.name}].{field}" for field in sorted(group.fields))
    values = {path: get_plain(after, path) for path in paths}
    if reason := explain_missing_kops_setting(before, values):
        yield Loss(LossKind.VERSION, "needs newer kops", reason, "A newer kops release is in use.")


def find_ignored_edits(transition: Transition) -> Iterator[Loss]:
    """An edit that the tool ignores changes the files, but not the cluster or its cost."""
    for path in transition.edit.ignored_fields:
        group, _, name = path.removeprefix("nodes.pools[").rpartition("].")
        subject = f"the new {name} size of {group}" if name == "desired" else path
        message = f"{subject} is not applied to the running cluster"
        yield Loss(
            LossKind.NO_EFFECT, "edit is ignored", message, node_groups=(group,) if group else ()
        )


def find_api_downtime(transition: Transition) -> Iterator[Loss]:
    """The API is down while its only server, or a member that etcd's quorum needs, restarts."""
    before, after = transition.before, transition.after
    # Cluster API adds the new control plane node before it removes the old one.
    if before.control_plane.managed or before.provisioner.tool == Tool.CAPA:
        return
    causes = [update.path for update in transition.updates if update.replaces_control_plane]
    if before.etcd.topology != EtcdTopology.STACKED:
        causes = [path for path in causes if not path.startswith("etcd.")]
    if not causes or transition.irreversible_fields:
        return
    if not transition.is_known("control_plane.count"):
        return
    count = max(before.control_plane.count, after.control_plane.count)
    if count == 1:
        message = "the API is down while the only control plane node is replaced"
    elif count < _FEWEST_MEMBERS_FOR_A_RESTART and before.etcd.topology == EtcdTopology.STACKED:
        message = "the API is down while either of the two etcd members is replaced"
    else:
        return
    confirm = "Nothing needs the API for several minutes. Running pods are not affected."
    yield Loss(LossKind.API_DOWNTIME, "API downtime", message, confirm)


def find_timeouts(transition: Transition) -> Iterator[Loss]:
    """A tool that stops waiting reports a failure and leaves the later resources unchanged."""
    for subject, minutes, limit in transition.edit.timeouts:
        message = (
            f"updating {subject} takes about {minutes} minutes, but the tool waits only {limit}"
        )
        yield Loss(LossKind.TIMEOUT, "apply times out", message, node_groups=(subject,))


def _join_names(names: Sequence[str]) -> str:
    return join_words(names, limit=_MAX_NAMES)
