"""Work out what changed between two versions of a cluster: findings and design fields."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, Final, NamedTuple

from advisor import decisions
from advisor.actions.check.cluster import CheckResult, meets_fail_threshold
from advisor.actions.compare.pinned_settings import list_pinned_settings
from advisor.actions.editing.fact_lookup import open_cluster_facts
from advisor.actions.loading.cluster import Cluster
from advisor.changes.update_behavior import (
    FieldUpdate,
    UpdateBehavior,
    choose_most_disruptive,
    classify_field,
    get_update_behavior,
    is_irreversible_change,
)
from advisor.evaluate import Evaluation, check_design_transition
from advisor.formats.edit_risks import describe_edit_risks
from advisor.formats.network_resources import list_network_resources
from advisor.formats.registry import get_reader
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.gaps import Gap, GapKind
from advisor.model.imported.assumed_fields import is_assumed, is_path_prefix, split_field_path
from advisor.rules import Finding
from advisor.rules.order import sort_findings

_HIDING_KINDS: Final = (GapKind.MODULE, GapKind.VARIABLE, GapKind.VALUE, GapKind.OBJECT)
_NODE_GROUPS: Final = "nodes.pools"
_RENAME_REASON: Final = "A cluster cannot be renamed, so this creates a new cluster."


class FieldChange(NamedTuple):
    """A changed design field, and how a running cluster gets the new value."""

    path: str
    title: str
    old: Any
    new: Any
    behavior: UpdateBehavior
    irreversible: str = ""
    """Why the change cannot be made or undone on a running cluster; empty if it can."""
    instruction: str = ""
    """What the change takes if the tool never applies it."""

    @property
    def is_disruptive(self) -> bool:
        """Whether the change is permanent, or not known to be made in place."""
        return self.behavior is not UpdateBehavior.IN_PLACE or bool(self.irreversible)


class ResourceChange(NamedTuple):
    """A network resource that differs between two versions."""

    resource: str
    action: str
    """``added``, ``removed`` or ``changed``; ``unknown`` if the resources could not be listed."""


@dataclass(frozen=True)
class ClusterChange:
    """A cluster at a git revision and in the work tree. A version that is unreadable is None."""

    label: str
    """The path as the user named it, followed by ``#`` and the cluster if it has several."""
    title: str
    """What reports call the cluster. Unlike ``label``, it is never just ``.``."""
    base: str
    """The revision as the user named it."""
    commit: str
    before: CheckResult | None
    after: CheckResult | None
    base_error: str = ""
    """Why the input cannot be read at the revision, where it does exist."""
    warnings: tuple[str, ...] = ()
    error: str = ""
    """Why the cluster cannot be read in the work tree, where it does exist."""
    gaps: tuple[Gap, ...] = ()
    """The gaps of the current version, or of the last one if the cluster was deleted."""
    search_gaps: tuple[Gap, ...] = ()
    """What the search of the folder skipped."""
    changed_files: tuple[str, ...] = ()
    """The changed files that the cluster was read from, relative to the repository."""
    unread_changes: tuple[str, ...] = ()
    """The changed files that could affect the cluster, but were not read."""
    is_ignored: bool = False
    """Whether git ignores the cluster's file, so that both versions are the current one."""
    commits_ahead: int = 0
    """How many commits of the base HEAD lacks. Their changes appear reversed."""

    @property
    def status(self) -> str:
        """``added``, ``deleted``, ``changed``, ``unchanged``, ``incomplete`` or ``unreadable``.

        ``incomplete`` means that no difference was found, but one may be in what was not read.
        ``base-unreadable`` means that only the current version can be read.
        """
        if self.error:
            return "unreadable"
        if self.before is None:
            return "base-unreadable" if self.base_error else "added"
        if self.after is None:
            return "deleted"
        if self.has_differences:
            return "changed"
        is_incomplete = self.is_ignored or self.unread_changes or self.hiding_gaps
        return "incomplete" if is_incomplete else "unchanged"

    @property
    def hiding_gaps(self) -> tuple[Gap, ...]:
        """The gaps that the edits of ``changed_files`` may have gone into, such as a module."""
        if not self.changed_files:
            return ()
        return tuple(gap for gap in self.gaps if gap.kind in _HIDING_KINDS)

    @property
    def evaluations(self) -> tuple[Evaluation, ...]:
        """The evaluations of the versions that exist, the older one first."""
        return tuple(side.cluster.evaluation for side in (self.before, self.after) if side)

    @property
    def has_differences(self) -> bool:
        """Whether the design, its cost, its findings or a network resource changed."""
        if self.before is None or self.after is None:
            return True
        old, new = self.evaluations
        findings = (self.new_findings, self.resolved_findings, self.unchecked_findings)
        is_same_cost = old.bill.total == new.bill.total and old.bill.omits_same_gaps(new.bill)
        return bool(self.fields or self.network_changes) or any(findings) or not is_same_cost

    @cached_property
    def new_findings(self) -> tuple[Finding, ...]:
        """Findings that the base lacks, and risks of the change itself; highest severity first."""
        if self.after is None or self.before is None:
            return self.after.findings if self.after else ()
        cluster = self.after.cluster
        risks = check_design_transition(
            self.before.cluster.design, cluster.design_evaluation, cluster.context.rules
        ).fired
        # Advice that assumed production must not hide the warning once the environment is set.
        advised = {each.rule for each in self.after.findings if each.assumes_production}
        known = [f for f in self.before.findings if not f.assumes_production or f.rule in advised]
        found = (*risks, *_subtract_findings(self.after.findings, known))
        return sort_findings(found)

    @property
    def resolved_findings(self) -> tuple[Finding, ...]:
        """Findings of the base that no longer occur once the change is applied."""
        return tuple(each for each in self._passing_findings if each not in self.unapplied_findings)

    @cached_property
    def unapplied_findings(self) -> tuple[Finding, ...]:
        """Findings that the files no longer have, but that a running cluster keeps."""
        unapplied = [field.path for field in self.fields if field.behavior.is_never_applied]
        return tuple(each for each in self._passing_findings if _concerns_any(each, unapplied))

    @property
    def unchecked_findings(self) -> tuple[Finding, ...]:
        """Findings of the base whose rule is now waived, excluded or missing a value."""
        return tuple(each for each in self._former_findings if each.rule in self._silent_rules)

    @cached_property
    def fields(self) -> tuple[FieldChange, ...]:
        """The design fields and other settings that changed; empty unless both versions exist."""
        if self.before is None or self.after is None:
            return ()
        old, new = self.before.cluster, self.after.cluster
        return (
            *_mark_ignored_fields(list(iter_field_changes(old.design, new.design)), old, new),
            *_iter_node_version_changes(old.design, new.design),
            *_iter_setting_changes(old, new),
        )

    @cached_property
    def network_changes(self) -> tuple[ResourceChange, ...]:
        """The network resources that changed, whether or not a design field shows it."""
        if self.before is None or self.after is None or not self.changed_files:
            return ()
        return tuple(_iter_network_changes(self.before.cluster, self.after.cluster))

    @cached_property
    def risks(self) -> tuple[str, ...]:
        """What applying the edited files fails on or destroys, as ``fix`` says beside its diff."""
        if self.before is None or self.after is None or not self.changed_files:
            return ()
        return _list_risks(self.before.cluster, self.after.cluster)

    def fails(self, fail_on: str) -> bool:
        """Whether a new finding is at or above ``fail_on``: error, warning, advice or never."""
        return any(meets_fail_threshold(each, fail_on) for each in self.new_findings)

    @cached_property
    def _former_findings(self) -> tuple[Finding, ...]:
        if self.before is None or self.after is None:
            return ()
        return tuple(_subtract_findings(self.before.findings, self.after.findings))

    @property
    def _passing_findings(self) -> tuple[Finding, ...]:
        return tuple(each for each in self._former_findings if each.rule not in self._silent_rules)

    @cached_property
    def _silent_rules(self) -> set[str]:
        findings = self.evaluations[-1].findings
        return {*findings.left_out, *(f.rule for f in (*findings.waived, *findings.not_evaluated))}


def _concerns_any(finding: Finding, changed: Sequence[str]) -> bool:
    # A file that its tool rejects was never deployed.
    if not finding.path or finding.refused_by:
        return False
    subject = split_field_path(finding.path)
    return any(is_path_prefix(subject, split_field_path(path)) for path in changed)


def _subtract_findings(findings: Sequence[Finding], others: Sequence[Finding]) -> Iterator[Finding]:
    """Yield the findings that ``others`` lacks, narrowed to the node groups or items it lacks.

    Messages are ignored, because their numbers change while the problem stays the same.
    """
    known = Counter(
        (each.rule, each.path, element) for each in others for element in each.elements or ("",)
    )
    for finding in findings:
        unknown = []
        for element in finding.elements or ("",):
            known[finding.rule, finding.path, element] -= 1
            if known[finding.rule, finding.path, element] < 0:
                unknown.append(element)
        if unknown:
            # A file finding is located by identity, so it must not be copied.
            yield replace(finding, elements=tuple(unknown)) if finding.elements else finding


def iter_field_changes(old: Design, new: Design) -> Iterator[FieldChange]:
    """Yield the node groups and the fields that differ, with the class of each change."""
    old_groups, new_groups = ([pool.name for pool in each.nodes.pools] for each in (old, new))
    for name in dict.fromkeys([*old_groups, *new_groups]):
        path, title = f"{_NODE_GROUPS}[{name}]", f'Node group "{name}"'
        if name in old_groups and name in new_groups:
            continue
        behavior = get_update_behavior(old, new, path)
        if name in old_groups:
            reason = "Its nodes are drained and deleted."
            yield FieldChange(path, title, "present", "removed", behavior, reason)
        else:
            yield FieldChange(path, title, "absent", "added", behavior)
    for path, before, after in paths.list_changed_fields(old, new):
        steps = split_field_path(path)
        group = steps[2][1:-1] if path.startswith(f"{_NODE_GROUPS}[") else None
        if steps[0] == "origin" or path == _NODE_GROUPS:
            continue
        if group is not None and not (group in old_groups and group in new_groups):
            continue
        unknown = [is_assumed(each.origin.assumed, path) for each in (old, new)]
        if not all(unknown):
            values = ("unknown" if unknown[0] else before, "unknown" if unknown[1] else after)
            yield _build_field_change((old, new), path, group, *values)


def _mark_ignored_fields(
    fields: Sequence[FieldChange], old: Cluster, new: Cluster
) -> Iterator[FieldChange]:
    """Mark what the tool ignores in both versions. The change may itself remove the obstacle."""
    values = {f.path: f.new for f in fields if f.new != "unknown" and not f.path.endswith("]")}
    instructions: dict[str, str] = {}
    for cluster in (old, new):
        instructions = dict(open_cluster_facts(cluster)(values).instructions) if values else {}
        values = {path: values[path] for path in instructions}
    for field in fields:
        if instruction := instructions.get(field.path):
            yield field._replace(behavior=UpdateBehavior.MANUAL, instruction=instruction)
        else:
            yield field


def _iter_node_version_changes(old: Design, new: Design) -> Iterator[FieldChange]:
    """Yield the upgrades of node groups that do not just follow the cluster."""
    before, after = (
        {group.name: group.kubernetes_version for group in design.origin.declared.node_groups}
        for design in (old, new)
    )
    for name in before:
        if name in after and (before[name] or after[name]):
            first, second = before[name] or _get_version(old), after[name] or _get_version(new)
            if first != second:
                path = f"{_NODE_GROUPS}[{name}].kubernetes_version"
                title = f"Kubernetes version ({name})"
                # The design lacks the name of a group that was merged with others.
                behavior = choose_most_disruptive(
                    UpdateBehavior.ROLLS, get_update_behavior(old, new, path)
                )
                yield FieldChange(path, title, first, second, behavior)


def _get_version(design: Design) -> str:
    is_unknown = is_assumed(design.origin.assumed, "kubernetes.version")
    return "unknown" if is_unknown else str(design.kubernetes.version)


def _iter_setting_changes(old: Cluster, new: Cluster) -> Iterator[FieldChange]:
    before, after = list_pinned_settings(old), list_pinned_settings(new)
    for path, setting in (before | after).items():
        values = [side[path].value if path in side else None for side in (before, after)]
        if values[0] != values[1]:
            behavior = get_update_behavior(old.design, new.design, path)
            yield FieldChange(path, setting.title, values[0], values[1], behavior)


def _list_risks(old: Cluster, new: Cluster) -> tuple[str, ...]:
    if old.imported is None or new.imported is None or old.imported.source != new.imported.source:
        return ()
    source = new.imported.source
    before, after = old.without_manifests.input, new.without_manifests.input
    # The documents are paired by their position.
    if not get_reader(source).merges_exports or len(before.files) != len(after.files):
        return ()
    old_documents, new_documents = (
        get_reader(source).parse(each.files, each.name, each.cluster).documents
        for each in (before, after)
    )
    return tuple(describe_edit_risks(source, old_documents, new_documents))


def _iter_network_changes(old: Cluster, new: Cluster) -> Iterator[ResourceChange]:
    if old.imported is None or new.imported is None:
        return
    before = list_network_resources(old.input.files, old.input.name, old.imported.source)
    after = list_network_resources(new.input.files, new.input.name, new.imported.source)
    if before is None or after is None:
        yield ResourceChange("Resources beyond the evaluation limit", "unknown")
        return
    for name in before | after:
        if name not in after:
            yield ResourceChange(name, "removed")
        elif name not in before:
            yield ResourceChange(name, "added")
        elif before[name] != after[name]:
            yield ResourceChange(name, "changed")


def _build_field_change(
    designs: tuple[Design, Design], path: str, group: str | None, old: Any, new: Any
) -> FieldChange:
    update = classify_field(*designs, path) or FieldUpdate(path, UpdateBehavior.IN_PLACE)
    if path == "name":
        return FieldChange(path, "Cluster name", old, new, update.behavior, _RENAME_REASON)
    decision = decisions.find_decision_by_path(path)
    title = path
    if decision is not None:
        title = f"{decision.title} ({group})" if group else decision.title
    reason = decision.one_way if decision and is_irreversible_change(*designs, path) else ""
    return FieldChange(path, title, old, new, update.behavior, reason, update.instruction)
