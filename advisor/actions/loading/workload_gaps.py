"""Names the parts of the manifests whose pods were not read."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from typing import Final

from advisor.formats.objects.fields import UNKNOWN
from advisor.formats.objects.inventory import Inventory
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.formats.workloads import WorkloadTotals
from advisor.model.gaps import Gap, GapKind
from advisor.text import join_first

LOAD_RENDERED: Final = "Add the rendered objects with --load."
_LOAD_ONLY_RENDERED: Final = "Render the kustomization, and pass only its output to --load."
_MAX_NAMED: Final = 5


def list_workload_gaps(workload: WorkloadTotals) -> list[Gap]:
    """Return the parts of the manifests that are missing from the workload."""
    by_reason: dict[str, list[Gap]] = defaultdict(list)
    for gap in workload.gaps:
        by_reason[gap.reason].append(gap)
    merged = [
        replace(similar[0], subject=join_first([each.subject for each in similar], _MAX_NAMED))
        for similar in by_reason.values()
    ]
    gaps = [*workload.doubts, *merged[:_MAX_NAMED], *describe_patched(workload.inventory)]
    pods = workload.inventory.of_kind(*WORKLOAD_KINDS, "Rollout")
    if moved := list(dict.fromkeys(each.label for each in pods if each.namespace == UNKNOWN)):
        subject = f"the namespace of {join_first(moved, 3)}"
        reason = "a kustomization sets it"
        remedy = f"{_LOAD_ONLY_RENDERED} An export then creates and labels the namespace."
        gaps.append(Gap(GapKind.OBJECT, subject, reason, remedy))
    if hidden := [each.subject for each in merged[_MAX_NAMED:]]:
        subject = join_first(hidden, _MAX_NAMED)
        gaps.append(Gap(GapKind.OBJECT, subject, "they are invalid", omits_cost=True))
    if workload.unread:
        subject = f"the pods of {join_first(workload.unread, _MAX_NAMED)}"
        remedy = "To include them, load the output of kubectl get pods -A -o json."
        gaps.append(
            Gap(GapKind.OBJECT, subject, "a controller creates them", remedy, omits_cost=True)
        )
    return gaps


def describe_patched(inventory: Inventory) -> list[Gap]:
    """Return one gap for the objects that a kustomization may change, if there are any."""
    patched = list(dict.fromkeys(each.label for each in inventory.objects if each.is_patched))
    subject = f"the patched fields of {join_first(patched, 3)}"
    reason = "Kustomize patches are not applied"
    return [Gap(GapKind.OBJECT, subject, reason, _LOAD_ONLY_RENDERED)] if patched else []
