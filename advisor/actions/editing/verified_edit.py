"""Write a design change to a cluster's files, read them again and compare the findings.

Whatever a command says about an edit comes from ``VerifiedEdit``, not from the design that was
meant: a writer can omit a setting, and a file can hold settings that defeat the change.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.manual_changes import ManualChangeError, find_manual_edits
from advisor.actions.editing.rollout_risks import select_rollout_losses
from advisor.changes import EditFacts, Loss, merge_edit_facts
from advisor.changes.guards import build_transition, run_guards
from advisor.changes.transition import Transition
from advisor.errors import ExportError, NotFoundError
from advisor.formats.base import FieldEdit
from advisor.formats.edit_risks import find_node_group_replacements, list_cluster_replacement_causes
from advisor.formats.editing.group_copies import describe_copies
from advisor.formats.editing.manual_steps import DEPENDENT_FIELDS
from advisor.formats.editing.node_group_replacement import (
    FORMATS_WITH_IMMUTABLE_GROUPS,
    NodeGroupReplacement,
)
from advisor.formats.registry import get_reader
from advisor.formats.yaml.documents import parse_documents
from advisor.formats.yaml.files import YamlFiles
from advisor.formats.yaml.splice import NotMergedError, apply_edits_to_text
from advisor.model import paths
from advisor.model.changes import Changes, apply_changes
from advisor.model.design import Design
from advisor.model.documents.document import edit_document
from advisor.rules import Finding, Severity


@dataclass(frozen=True, eq=False, repr=False)
class VerifiedEdit:
    """A cluster's files before and after an edit, each evaluated as ``check`` would."""

    before: ClusterFiles
    after: ClusterFiles
    field_edits: tuple[FieldEdit, ...] = ()
    """For formats that are patched field by field: where each change was or must be made."""
    replaced_groups: tuple[NodeGroupReplacement, ...] = ()
    """The node groups that were renamed, because the tool cannot update them."""

    @property
    def texts(self) -> dict[str, str]:
        """The new text of each changed file, by path."""
        before = self.before.texts
        return {name: text for name, text in self.after.texts.items() if text != before[name]}

    def find_remaining(self, rule: str) -> Finding | None:
        """Return the finding that still reports the problem of ``rule``, under any of its IDs."""
        fired = self.after.evaluation.findings.fired
        return next((finding for finding in fired if rule in _list_ids(finding, self.after)), None)

    @cached_property
    def added_findings(self) -> tuple[Finding, ...]:
        """The findings that are new or have become errors, highest severity first."""
        return _subtract_findings(self.after, self.before)

    @property
    def added_errors(self) -> tuple[Finding, ...]:
        """The errors among ``added_findings``. An edit that has any is not a fix."""
        return tuple(finding for finding in self.added_findings if _is_error(finding))

    @cached_property
    def rejections(self) -> tuple[Finding, ...]:
        """The added errors for which the tool or AWS rejects the files. They stop a write-back."""
        if self.after.imported is None or not self.texts:
            return ()
        known = [finding for finding in self.before.evaluation.findings.fired if _is_error(finding)]
        rules = {finding.rule for finding in known}
        # A copy repeats the errors of its sibling, which the owner's files already had.
        added = [e for e in self.added_errors if not (self.copies and e.rule in rules)]
        groups = {pool.name for pool in self.before.design.nodes.pools}
        added += (
            error
            for error in filter(_is_error, self.after.evaluation.findings.fired)
            if error.rule in rules
            and error not in added
            and groups.intersection(error.elements).difference(
                *(old.elements for old in known if old.rule == error.rule)
            )
        )
        return tuple(filter(self.is_rejection, added))

    def is_rejection(self, finding: Finding) -> bool:
        """Return whether the files' tool or AWS fails on what ``finding`` reports."""
        if not finding.refused_by:  # as for NODE-093, a resource that AWS fails to create
            return finding.blocks_startup
        tools = ("aws", self.after.imported and self.after.imported.source)
        return any(refusal.tool in tools for refusal in finding.refused_by)

    @cached_property
    def copies(self) -> tuple[str, ...]:
        """A note on each new group that copies a sibling."""
        imported = self.before.imported
        if not (imported and self.texts and get_reader(imported.source).merges_exports):
            return ()
        old, new = (YamlFiles(files.texts).documents for files in (self.before, self.after))
        return tuple(describe_copies(old, new, {group.new for group in self.replaced_groups}))

    @property
    def added_warnings(self) -> tuple[Finding, ...]:
        """The warnings among ``added_findings``. A fix that has any is made only on request."""
        return tuple(f for f in self.added_findings if f.severity is Severity.WARNING)

    @cached_property
    def resolved_findings(self) -> tuple[Finding, ...]:
        """The findings that the edited files no longer have."""
        fired = self.before.evaluation.findings.fired
        return tuple(finding for finding in fired if not self.find_remaining(finding.rule))

    @cached_property
    def facts(self) -> EditFacts:
        """What the format knows about applying the edit."""
        own = [place.facts for place in self.field_edits if place.made]
        imported = self.before.imported
        if imported and get_reader(imported.source).merges_exports and self.texts:
            changes = paths.list_changed_fields(self.before.design, self.after.design)
            own.append(self.before.inspect_edit({path: new for path, _, new in changes}))
        return merge_edit_facts((self.before.facts, *own))

    @cached_property
    def transition(self) -> Transition:
        """What differs in the edited files, and how that reaches a running cluster."""
        before, after = self.before, self.after
        running = before.imported is not None
        return build_transition(
            before.design, after.design, before.catalog, self.facts, running=running
        )

    @cached_property
    def losses(self) -> tuple[Loss, ...]:
        """What the guards find on the way to the edited files, most serious first."""
        return () if self.before is self.after else run_guards(self.transition)

    @property
    def rollout_losses(self) -> tuple[Loss, ...]:
        """The ``losses`` that happen while the edit is applied, which its diff does not show."""
        return select_rollout_losses(self.losses, self.before.design, self.after.design)

    def changes_field(self, path: str) -> bool:
        """Return whether the edit has changed the design field at ``path``, or has set it."""
        for group in self.replaced_groups:
            if path.startswith(prefix := f"nodes.pools[{group.old}]"):
                renamed = f"nodes.pools[{group.new}]{path.removeprefix(prefix)}"
                return self._differs(path, renamed)
        return self._differs(path, path)

    def _differs(self, old_path: str, new_path: str) -> bool:
        try:
            old = paths.get_plain(self.before.design, old_path)
            return bool(old != paths.get_plain(self.after.design, new_path))
        except NotFoundError:  # the edit has added, split or renamed the node group
            return True


def verify_texts(files: ClusterFiles, texts: Mapping[str, str]) -> VerifiedEdit:
    """Verify new texts for some of ``files``. Raises ``AdvisorError`` if they are invalid."""
    return VerifiedEdit(files, files.read_edited(texts))


def write_changes(files: ClusterFiles, changes: Changes) -> VerifiedEdit:
    """Edit ``files`` in memory to make ``changes``, given by design path, and verify the result.

    A change for which the format has no setting is left out. ``changes_field`` tells which.

    Raises:
        AdvisorError: The changes are invalid, or cannot be written to these files.
    """

    def write(left_out: Collection[str]) -> VerifiedEdit:
        return attempt_changes(files, {p: new for p, new in changes.items() if p not in left_out})

    if changes.keys().isdisjoint(DEPENDENT_FIELDS):
        return write(())
    return write_without_manual_changes(files, apply_changes(files.design, changes), changes, write)


def write_without_manual_changes(
    files: ClusterFiles,
    wanted: Design,
    changes: Changes,
    write: Callable[[Collection[str]], VerifiedEdit],
) -> VerifiedEdit:
    """Return the edit of ``changes``, with a step in ``field_edits`` for each manual one.

    An edit that its tool rejects stays whole, for ``--force``.

    Args:
        write: Makes the changes, apart from those with the paths that it gets.

    Raises:
        ManualChangeError: The editor fails on a manual change.
    """
    try:
        edit = write(())
    except (NotMergedError, ExportError):
        if not (manual := find_manual_edits(files, wanted, changes, None)):
            raise
        write(manual)  # raises if the cause is another
        raise ManualChangeError(manual.values()) from None
    manual = find_manual_edits(files, wanted, changes, edit.after.design, edit.field_edits)
    if not manual:
        return edit
    if edit.rejections:
        manual = {path: place for path, place in manual.items() if place.step}
    else:
        edit = write(manual)
    places = {place.path: place for place in edit.field_edits} | manual
    return replace(edit, field_edits=tuple(places.values()))


def attempt_changes(files: ClusterFiles, changes: Changes) -> VerifiedEdit:
    """Make whichever of ``changes`` the format's editor can make. Raises like ``write_changes``."""
    if not changes:
        return VerifiedEdit(files, files)
    resolved, first = files.input, files.input.files[0]
    if files.imported is None:
        design = files.evaluator(apply_changes(files.design, changes)).design
        return verify_texts(files, {first.name: edit_document(first.text, changes, design)})
    reader = get_reader(files.imported.source)
    if not reader.merges_exports:
        texts, field_edits = reader.patch(
            resolved.files, resolved.name, changes, files.catalog, resolved.cluster
        )
        return replace(verify_texts(files, texts), field_edits=tuple(field_edits))
    return write_design_as_edit(files, apply_changes(files.design, changes))


def write_design_as_edit(
    files: ClusterFiles, design: Design, *, renames_groups: bool = True
) -> VerifiedEdit:
    """Edit the files of a format that merges exports to match ``design``, and verify them.

    Raises:
        AdvisorError: The design cannot be written to these files.
    """
    assert files.imported is not None, "a design file is edited directly"
    source, file = files.imported.source, files.input.files[0]
    if len(files.input.files) > 1:
        edits = files.original_file.list_edits(design)
        edited = YamlFiles(files.texts)
        original = edited.documents
        edited.apply(edits)
        found = find_node_group_replacements(source, original, edited.documents)
        replaced = tuple(found) if renames_groups else ()
        edited.apply(edit for group in replaced for edit in group.edits)
        return replace(verify_texts(files, edited.texts), replaced_groups=replaced)
    text = files.original_file.edit_to_match(design)
    if not renames_groups:
        return verify_texts(files, {file.name: text})
    if causes := list_cluster_replacement_causes(source, file.text, text):
        raise NotMergedError(
            f"Changing {', '.join(causes)} would replace the cluster with an empty one.",
            hint="Make this change only in the template of a new cluster.",
        )
    text, replaced = rename_replaced_node_groups(source, file.text, text)
    return replace(verify_texts(files, {file.name: text}), replaced_groups=replaced)


def rename_replaced_node_groups(
    source: str, before: str, after: str
) -> tuple[str, tuple[NodeGroupReplacement, ...]]:
    """Rename the node groups that cannot change in place. Return the new text and those groups."""
    if before == after or source not in FORMATS_WITH_IMMUTABLE_GROUPS:
        return after, ()
    old, new = (parse_documents(text, name="the file").documents for text in (before, after))
    replaced = tuple(find_node_group_replacements(source, old, new))
    renames = [edit for group in replaced for edit in group.edits]
    return apply_edits_to_text(after, renames), replaced


def _list_ids(finding: Finding, files: ClusterFiles) -> set[str]:
    """Return the IDs of a finding and of the rules whose findings it stands in for."""
    ids = set(finding.ids)
    if finding.about_file and files.imported is not None:
        checks = (check for check in files.imported.findings if check.finding.rule == finding.rule)
        ids.update(rule for check in checks for rule in check.rules)
    return ids


def _subtract_findings(files: ClusterFiles, other: ClusterFiles) -> tuple[Finding, ...]:
    """Return the findings of ``files`` that ``other`` does not have.

    Messages cannot be compared, because they contain values and names that an edit changes.
    """
    known = other.evaluation.findings.fired
    known_ids = {rule for finding in known for rule in _list_ids(finding, other)}
    error_ids = {rule for finding in filter(_is_error, known) for rule in _list_ids(finding, other)}
    known_checks = Counter(finding.rule for finding in known if finding.about_file)
    unchanged = {(finding.rule, finding.message) for finding in known}
    fired = files.evaluation.findings.fired
    surplus = Counter(finding.rule for finding in fired if finding.about_file) - known_checks
    added = []
    for finding in fired:
        if _list_ids(finding, files).isdisjoint(error_ids if _is_error(finding) else known_ids):
            added.append(finding)
        elif (  # a file check reports each place separately
            finding.rule in known_checks
            and surplus[finding.rule] > 0
            and (finding.rule, finding.message) not in unchanged
        ):
            surplus[finding.rule] -= 1
            added.append(finding)
    return tuple(added)


def _is_error(finding: Finding) -> bool:
    return finding.severity is Severity.ERROR
