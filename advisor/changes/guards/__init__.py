"""The one list of guards. Each examines a transition, and yields what it loses.

Start with ``list_losses``, and then the module of the subject.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Final

from advisor.catalog import Catalog
from advisor.changes.edit_facts import EditFacts
from advisor.changes.guards import access, billing, capacity, data, network, rollout
from advisor.changes.losses import Loss, LossKind, sort_losses
from advisor.changes.transition import Transition
from advisor.model.design import Design, is_imported

Guard = Callable[[Transition], Iterable[Loss]]

_GUARDS_OF_RUNNING_CLUSTERS: Final[tuple[Guard, ...]] = (
    access.find_removed_last_admin,
    access.find_lost_user_access,
    access.find_roles_before_access_entries,
    data.find_erased_disks,
    data.find_deleted_history,
    rollout.find_groups_deleted_first,
    rollout.find_groups_selected_by_name,
    rollout.find_unadapted_boot_commands,
    rollout.find_pods_cut_off_from_imds,
    rollout.find_missing_prerequisites,
    rollout.find_auto_mode_migration,
    rollout.find_other_readers,
    rollout.find_new_cluster,
    rollout.find_version_change,
    rollout.find_node_version_changes,
    rollout.find_settings_of_newer_kops,
    rollout.find_ignored_edits,
    rollout.find_api_downtime,
    rollout.find_timeouts,
    billing.find_unused_reservations,
    network.find_lost_addresses,
    network.find_new_exposure,
    network.find_lost_ssh_access,
    network.find_redirected_api_clients,
)
_GUARDS_OF_ALL_DESIGNS: Final[tuple[Guard, ...]] = (
    capacity.find_more_spot,
    capacity.find_other_architecture,
    capacity.find_slower_instances,
    capacity.find_slower_volumes,
    capacity.find_smaller_groups,
    capacity.find_smaller_control_plane,
    network.find_interrupted_clients,
    network.find_rerouted_traffic,
    data.find_disabled_logs,
    billing.find_new_commitments,
)
GUARDS: Final = (*_GUARDS_OF_RUNNING_CLUSTERS, *_GUARDS_OF_ALL_DESIGNS)


def list_losses(
    before: Design,
    after: Design,
    catalog: Catalog,
    edit: EditFacts | None = None,
    *,
    running: bool = False,
) -> tuple[Loss, ...]:
    """Return what is lost on the way from ``before`` to ``after``, most serious first.

    Nothing is evaluated. An imported design is always treated as a running cluster.
    """
    return run_guards(build_transition(before, after, catalog, edit, running=running))


def build_transition(
    before: Design, after: Design, catalog: Catalog, edit: EditFacts | None, *, running: bool
) -> Transition:
    """Return the transition for the arguments of ``list_losses``."""
    return Transition(before, after, catalog, running or is_imported(before), edit or EditFacts())


def run_guards(transition: Transition) -> tuple[Loss, ...]:
    """Return the losses that the guards find, most serious first."""
    guards = GUARDS if transition.is_running else _GUARDS_OF_ALL_DESIGNS
    return sort_losses(loss for guard in guards for loss in guard(transition))


def find_disk_losses(design: Design, catalog: Catalog) -> dict[str, Loss]:
    """Return what replacing its nodes erases, for each node group that has local disks."""
    replaced = EditFacts(replaced_groups=tuple(pool.name for pool in design.nodes.pools))
    losses = list_losses(design, design, catalog, replaced, running=True)
    return {
        loss.node_group: loss for loss in losses if loss.kind is LossKind.DATA and loss.node_group
    }
