"""The steps that bring a cluster to the state of its manifests, whoever wrote them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.capa.planner.manifests import ManifestSource, apply_manifests
from advisor.formats.capa.planner.worker_groups import (
    Documents,
    find_eks_name,
    identify,
    list_namespace_options,
    list_worker_groups,
)
from advisor.formats.capa.planner.workers import (
    USE_WORKLOAD_KUBECONFIG,
    describe_undrained_pools,
    remove_retired_objects,
    replace_all_nodes,
    resize_in_aws,
)
from advisor.formats.exporting.change_plan import ChangePlan
from advisor.formats.exporting.history import History
from advisor.formats.exporting.live_counts import KEEPS_LIVE_COUNTS
from advisor.formats.steps.calls import (
    Word,
    call_program,
)
from advisor.formats.steps.step import Consent, Mode, Notice, Prose, Step

_REPLACEMENT_ORDER: Final = (
    "By default, Cluster API adds one machine at a time, and then drains and deletes an old one. "
    "It updates worker groups in parallel. AWS replaces the nodes of a MachinePool."
)
REQUIRE_MANAGEMENT_CONTEXT: Final = Notice(
    Prose("The management cluster must be the current kubectl context.", Consent.PERSON)
)


@dataclass(frozen=True, slots=True)
class ClusterState:
    """The manifests to apply, and what they do not say."""

    documents: Documents
    source: ManifestSource
    chosen_counts: Collection[str]
    """The groups that get their replicas even if they are autoscaled."""
    region: str = ""
    kubeconfig: str = ""
    """The file for the workload cluster. Without one, the user names it."""
    api_notes: Sequence[str] = ()
    """From where a private API can be reached."""
    may_replace_nodes: bool = True
    changes_pod_addresses: bool = False
    further_steps: Sequence[Step] = ()
    """For the settings that the manifests cannot hold. They run while the machines are replaced."""


def plan_steps(state: ClusterState, history: History, catalog: Catalog) -> ChangePlan:
    """Return the steps from any state in ``history``, which must have the current objects."""
    documents = state.documents
    kept = [
        group.name
        for group in list_worker_groups(documents).values()
        if group.limits and group.replicas is not None and group.name not in state.chosen_counts
    ]
    clusters = [name for kind, name in map(identify, documents) if kind == "Cluster"]
    apply = [
        *resize_in_aws(documents, state.chosen_counts, history),
        Step("Apply the manifests", apply_manifests(state.source, kept), "kubectl apply"),
        *state.further_steps,
        *(wait_for_machines(name, documents) for name in clusters),
    ]
    clean_up = list(remove_retired_objects(documents, history, catalog))
    if state.changes_pod_addresses:
        clean_up += replace_all_nodes(documents, state.region)
    if clean_up:
        clean_up[0] = _start_block(clean_up[0])
    variables = build_variables(documents) | {"REGION": state.region}
    if state.kubeconfig:
        variables["KUBE"] = ("--kubeconfig", state.kubeconfig)
    elif any(call.library for step in clean_up for call in step.calls):
        apply.insert(0, USE_WORKLOAD_KUBECONFIG)  # only the library reaches the workload cluster
    return ChangePlan(
        apply,
        clean_up,
        notes=list(_list_notices(state, kept)),
        undrained_groups=list(describe_undrained_pools(history)),
        variables=variables,
    )


def build_variables(documents: Documents) -> dict[str, Word | tuple[Word, ...]]:
    """Return what the manifests tell the library functions."""
    namespace = list_namespace_options(documents)
    if name := find_eks_name(documents):
        return {"CLUSTER": name, "NAMESPACE_OPTIONS": namespace}
    return {"NAMESPACE_OPTIONS": namespace}


def wait_for_machines(cluster: str, documents: Documents) -> Step:
    """Return the step that shows the progress of a rollout."""
    describe = call_program("clusterctl", "describe", "cluster")
    return Step(
        "Wait until every machine is up to date",
        [
            Prose("Repeat this until every machine is ready and up to date:", Consent.PERSON),
            describe.extend(cluster, *list_namespace_options(documents)),
        ],
        describe.format(),
        mode=Mode.UNTIL_CONFIRMED,
    )


def _start_block(step: Step) -> Step:
    """Without prose, pasting the wait for the machines would also run the next step."""
    if isinstance(step.parts[0], Prose):
        return step
    return replace(step, parts=[Prose("Then remove what was replaced:"), *step.parts])


def _list_notices(state: ClusterState, kept: Sequence[str]) -> Iterator[Notice]:
    texts = list(state.api_notes)
    if state.may_replace_nodes:
        texts.append(_REPLACEMENT_ORDER)
    if kept:
        texts.append(f"{KEEPS_LIVE_COUNTS} That needs jq.")
    yield from (Notice(Prose(text, Consent.REVIEW)) for text in texts)
    yield REQUIRE_MANAGEMENT_CONTEXT
