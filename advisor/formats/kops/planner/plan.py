"""Order the steps that bring a kops cluster to a state, from nothing or from any earlier one."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from advisor.formats.aws.steps.private_api import track_closing
from advisor.formats.aws.writing.network.api_access import describe_private_endpoint
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.history import NODE_GROUP, History
from advisor.formats.exporting.local_volumes import (
    REPLACED,
    WITH_VOLUMES,
    list_erasing_edits,
    list_groups_with_volumes,
    select_exported_groups,
)
from advisor.formats.exporting.node_replacement import track_pod_addresses
from advisor.formats.kops.capabilities import uses_cilium_gateway
from advisor.formats.kops.planner.access import (
    delete_retired_mappings,
    require_private_server,
    restore_api_access,
)
from advisor.formats.kops.planner.commands import FIRST_WITH_PRUNE, KOPS
from advisor.formats.kops.planner.group_removal import remove_instance_groups
from advisor.formats.kops.planner.kept_nodes import describe_kept_nodes
from advisor.formats.kops.planner.keys import store_missing_keys
from advisor.formats.kops.planner.rolling_updates import force_rolls, roll_one_at_a_time
from advisor.formats.kops.planner.state import ClusterState
from advisor.formats.kops.planner.subnets import add_new_subnets
from advisor.formats.kops.specs import index_instance_groups
from advisor.formats.steps.calls import call_function
from advisor.formats.steps.step import Consent, Notice, Once, Phase, Prose, Step
from advisor.versions import parse_major_minor

_INSTALL_CRDS: Final = "Install the Gateway API CRDs"
_REVIEW_PREVIEW: Final = Prose(
    "Review that preview. kops then replaces the outdated instances, the control plane first and "
    "one instance group at a time. It drains each node, and fails if a drain fails or the cluster "
    "does not validate:",
    Consent.REVIEW,
)
_REVIEW_RESUMPTION: Final = Prose(
    "If there is a preview, review it. kops then applies it, and replaces any outdated instances:",
    Consent.REVIEW,
)


def plan_steps(state: ClusterState, history: History) -> ChangePlan:
    """Record ``state`` in ``history``, and return the steps that reach it."""
    cluster, design = state.cluster, state.draft.design
    groups = index_instance_groups(state.documents)
    for name in groups:
        history.track(NODE_GROUP, name)
    erased = select_exported_groups(groups, history.list_current(REPLACED))
    protected = _list_protected_groups(state, history)
    paused = [name for name in groups if name in erased or name in protected]
    others = ",".join(name for name in groups if name not in paused) if erased or protected else ""
    last_rolls = roll_one_at_a_time(cluster, [name for name in paused if name not in erased])
    apply = list(state.set_up)
    if track_closing(design, history):
        apply.append(require_private_server(cluster))
    apply += [
        *state.api_migration.prepare(cluster, others),
        state.store_manifests,
        *store_missing_keys(state, history),
        *state.mirror_assets,
        *add_new_subnets(state, history),
        *state.prepare_instances,
        *(replace(step, phase=Phase.CREATION) for step in _create_cluster(state, others)),
        *(replace(step, phase=Phase.CHANGE) for step in _update_cluster(state, others, history)),
        *delete_retired_mappings(state.documents, history),
        *roll_one_at_a_time(cluster, erased),
        *(replace(step, phase=Phase.CHANGE) for step in last_rolls),
    ]
    removals = remove_instance_groups(
        cluster,
        history.list_retired(NODE_GROUP),
        groups,
        successors=history.track_successors(NODE_GROUP),
        catalog=state.draft.catalog,
        with_volumes=history.list_current(WITH_VOLUMES),
    )
    notes = list(describe_kept_nodes(history.previous or design, design))
    if erased:  # a plan sees their nodes before the update, and so lists no step for them
        text = (
            f"Replacing the nodes of {', '.join(erased)} erases their local volumes. The steps ask "
            "before each instance group that the update leaves outdated."
        )
        notes.append(
            Notice(Prose(text), list_erasing_edits(history.list_current(REPLACED), history))
        )
    return ChangePlan(
        apply,
        [*removals, *force_rolls(state, history), *_finish_change(state, others)],
        notes=notes,
        asks_before_erasing=not track_pod_addresses(design, history),
        variables={
            "CLUSTER": cluster.name,
            "REGION": state.region,
            "KUBE": ("--context", cluster.name),
        },
    )


def _list_protected_groups(state: ClusterState, history: History) -> list[str]:
    """A newer kops or UPDATE_AMI outdates nodes without an edit, and ``--yes`` erases nothing."""
    current, retired = history.list_current(NODE_GROUP), history.list_retired(NODE_GROUP)
    return [
        *select_exported_groups(current, list_groups_with_volumes(state.draft.design)),
        *select_exported_groups(retired, history.list_current(WITH_VOLUMES)),
    ]


def _create_cluster(state: ClusterState, groups: str) -> Iterator[Step]:
    """The first update creates the CA, which signs the admin's credentials."""
    cluster, design = state.cluster, state.draft.design
    update = cluster.call("update cluster", "--yes", "--admin")
    where = map(Prose, describe_private_endpoint(design))
    # A cluster that failed only its smoke test may be in use by now.
    yield Step(
        "On resume, preview the changes",
        [*cluster.preview().parts, _REVIEW_RESUMPTION],
        "kops update cluster",
        check=call_function(KOPS, "is_first_attempt"),
    )
    yield Step("Create the cluster", [update, *where], "kops update cluster --yes --admin")
    if uses_cilium_gateway(design):  # kops cannot finish installing Cilium without them
        yield Step(_INSTALL_CRDS, [state.install_gateway_crds])
    yield replace(cluster.validate(), connects=True)
    yield Step("Replace any outdated instances of an earlier attempt", [cluster.roll(groups)])


def _update_cluster(state: ClusterState, groups: str, history: History) -> Iterator[Step]:
    """kops applies the allowlist before it needs the API, so no earlier step may depend on that."""
    cluster = state.cluster
    needs_crds = uses_cilium_gateway(state.draft.design) and history.track("CRDs", "gateway-api")
    if needs_crds:
        yield replace(restore_api_access(cluster), connects=True)
        yield Step(_INSTALL_CRDS, [state.install_gateway_crds], once=Once("CRDs", "gateway-api"))
    yield cluster.preview()
    release = parse_major_minor(state.draft.kops)
    yield from state.api_migration.switch_load_balancer(cluster, release)
    update = cluster.apply(release, groups)
    yield replace(update, parts=[_REVIEW_PREVIEW, *update.parts], connects=not needs_crds)


def _finish_change(state: ClusterState, groups: str) -> Iterator[Step]:
    """Yield the last steps. The prune also takes deleted groups out of the autoscaler's flags."""
    if state.installs_addons:
        # kops-channels marks nodes only once it has applied an add-on, which it tries every minute.
        title = "Replace any nodes that kops's add-ons have outdated since"
        roll = state.cluster.roll(groups)
        yield Step(title, [roll], "kops rolling-update cluster --yes", phase=Phase.CHANGE)
    if parse_major_minor(state.draft.kops) >= FIRST_WITH_PRUNE:
        yield replace(state.cluster.prune(), phase=Phase.CHANGE)
    yield replace(state.cluster.validate(), phase=Phase.CHANGE)
