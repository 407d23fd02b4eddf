"""Turn the changes to an imported design into edits of the files that it came from.

The changes are made to the files as they are now, so that what was edited there since the import
survives. A setting that was changed in both places is a conflict, and nothing is written.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, NamedTuple

from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.design_source import DesignSource, Relation
from advisor.actions.editing.edit_effects import EditEffects, find_edit_effects
from advisor.actions.editing.file_edits import FileEdit, format_file_edits, list_file_edits
from advisor.actions.editing.joined_files import is_joined, list_other_files_fields, write_main_file
from advisor.actions.editing.manual_changes import (
    ManualChangeError,
    find_manual_edits,
    locate_change,
)
from advisor.actions.editing.rewrite import open_original_file
from advisor.actions.editing.rollout_risks import NEEDS_UPGRADE_PLAN, changes_minor_version
from advisor.actions.editing.shared_edits import SharedEdit, verify_shared_edits
from advisor.actions.editing.verified_edit import (
    VerifiedEdit,
    attempt_changes,
    write_design_as_edit,
    write_without_manual_changes,
)
from advisor.changes.guards.access import require_remaining_admin
from advisor.errors import AdvisorError
from advisor.formats.editing.concurrent_edits import (
    ChangedValue,
    find_overwritten_keys,
    list_changed_values,
    merge_concurrent_edits,
    revert_fields,
)
from advisor.formats.editing.manual_steps import DEPENDENT_FIELDS, ZONES
from advisor.formats.exporting.folder import is_set_in_target_files
from advisor.formats.registry import get_reader
from advisor.formats.writing import coverage_of
from advisor.formats.yaml.splice import NotMergedError
from advisor.model import paths
from advisor.model.derived_fields import digest_value
from advisor.model.design import Design
from advisor.model.documents.baseline import read_baseline
from advisor.model.documents.design_merge import merge_designs
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.imported.assumed_zones import copy_assumed_zones
from advisor.model.queries.ingress_traffic import copy_ingress_defaults
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.rules import Finding, Severity
from advisor.scenarios import ScenarioResult
from advisor.scenarios.changes import list_unconfirmed_fixes

_NO_SETTING: Final = "the file has no setting for it"
_GROUPING_FIELD: Final = re.compile(
    r"nodes\.pools\[[^\]]+\](\.(min|desired|max|on_demand_base|zones|group_per_zone))?"
)


class ConflictingEditsError(AdvisorError):
    """The design and its files give different new values to the same settings."""


class UnwrittenChange(NamedTuple):
    """A change to the design that the edits do not contain."""

    change: ChangedValue
    reason: str
    where: str = ""
    """The file and line at which the owner makes it."""
    step: str = ""
    """How, if that takes more than setting a value."""


@dataclass(frozen=True, eq=False, repr=False)
class WriteBack:
    """The verified edits that bring the changes to a design into its files."""

    edit: VerifiedEdit
    source: DesignSource
    design: Design
    """The design whose changes are written."""
    merged: Design
    """The files before the edits, with all changes to ``design``, including the unwritten ones."""
    outside: tuple[ChangedValue, ...]
    """The settings that only the files have changed, from the design's value to theirs."""
    overwritten: tuple[ChangedValue, ...]
    """The edits of the files that ``overwrite`` replaces."""
    _wanted: Design
    _withheld: tuple[UnwrittenChange, ...]

    @cached_property
    def edits(self) -> tuple[FileEdit, ...]:
        """The new text of each file, for ``save_file_edits``."""
        return list_file_edits(self.edit)

    @property
    def diff(self) -> str:
        """All edits as a unified diff."""
        return format_file_edits(self.edits)

    @cached_property
    def unwritten(self) -> tuple[UnwrittenChange, ...]:
        """The changes that the user has to make manually."""
        changes = list_changed_values(self.edit.before.design, self._wanted)
        manual = {place.path: place for place in self.edit.field_edits if not place.made}
        failed = [
            UnwrittenChange(
                change,
                place.obstacle or _NO_SETTING,
                "" if place.where == self.edit.before.input.name else place.where,
                place.step,
            )
            for change in changes
            if (place := manual.get(change.path))
        ]
        if get_reader(self.source.format).merges_exports:
            failed += self._list_unmerged([c for c in changes if c.path not in manual])
        return (*self._withheld, *failed)

    def _list_unmerged(self, changes: Sequence[ChangedValue]) -> Iterator[UnwrittenChange]:
        edit = self.edit
        missing = [
            change
            for change in changes
            if not (edit.changes_field(change.path) or _needs_no_edit(edit.after.design, change))
        ]
        coverage = (
            coverage_of(self.source.format, self._wanted, edit.before.catalog) if missing else ()
        )
        by_path = {entry.path: entry for entry in coverage}
        for change in missing:
            entry = by_path.get(change.path)
            is_expressed = entry is not None and is_set_in_target_files(entry)
            # A reader cannot confirm a field that it does not read.
            is_unread = is_assumed(edit.after.design.origin.assumed, change.path)
            is_written = bool(edit.texts) or change.path in self.design.origin.written
            if not (is_expressed and is_unread and is_written):
                note = entry.note.rstrip(".") if entry and not is_expressed else ""
                yield UnwrittenChange(change, f"{_NO_SETTING} ({note})" if note else _NO_SETTING)

    @cached_property
    def effects(self) -> EditEffects:
        """What the edits do to the running cluster, and the commands that apply them."""
        if not self.edits:
            return EditEffects()
        effects = find_edit_effects(self.edit, self.edits[0].file.name)
        return effects._replace(added_findings=self._list_added_problems())

    def _list_added_problems(self) -> tuple[Finding, ...]:
        """Answers that no file holds, such as the environment, decide which rules apply."""
        edit, after = self.edit, self.files_with_answers
        added = list(edit.added_findings)
        if after.design != edit.after.design:
            design = merge_designs(edit.after.design, edit.before.design, after.design)
            answered = VerifiedEdit(replace(edit.before, design=design), after)
            rules = {finding.rule for finding in added}
            added += (finding for finding in answered.added_findings if finding.rule not in rules)
        return tuple(finding for finding in added if finding.severity is not Severity.ADVICE)

    @cached_property
    def unconfirmed_fixes(self) -> tuple[ScenarioResult, ...]:
        """The outages of the files that the edits may or may not remove."""
        if not self.edits:
            return ()
        before, after = self.edit.before.evaluation, self.files_with_answers.evaluation
        return list_unconfirmed_fixes(before.scenarios, after.scenarios)

    @cached_property
    def shared_edits(self) -> tuple[SharedEdit, ...]:
        """What the edits do to the other deployments that read the files. It searches the disk."""
        if get_reader(self.source.format).merges_exports:
            return ()
        return tuple(verify_shared_edits(self.edit.before, self.edit.texts))

    @property
    def renames(self) -> dict[str, str]:
        """The design changes that give the replaced node groups their new names."""
        return {f"nodes.pools[{g.old}].name": g.new for g in self.edit.replaced_groups}

    @cached_property
    def files_with_answers(self) -> ClusterFiles:
        """The edited files, with the user's goals and other answers that no file holds."""
        before, after = self.edit.before.design, self.edit.after.design
        # A reader cannot confirm a field that it does not read, so only the others are undone.
        undone = [
            unwritten.change.path
            for unwritten in self.unwritten
            if not is_assumed(before.origin.assumed, unwritten.change.path)
            or self.source.text is None
        ]
        own = revert_fields(self._wanted, before, undone)
        return replace(self.edit.after, design=merge_designs(before, after, own))


def _needs_no_edit(written: Design, change: ChangedValue) -> bool:
    """Return whether the files give these AZs without a setting for them."""
    if change.path == "control_plane.subnet_zones" and written.provisioner.tool == Tool.CAPA:
        return True  # it never updates the subnets of a running control plane
    # An empty list of AZs stands for all of the cluster's, so a file can read back as either.
    if not change.path.endswith(".zones") or change.path == "placement.zones":
        return False
    wanted, read = change.new, paths.get_plain(written, change.path)
    return set(wanted or written.placement.zones) == set(read or written.placement.zones)


def plan_write_back(
    design: Design,
    source: DesignSource,
    files: ClusterFiles,
    *,
    overwrite: bool = False,
    as_export: bool = False,
) -> WriteBack:
    """Make the changes to ``design`` in ``files``, a reading of ``source``. Writes nothing.

    ``overwrite`` resolves conflicts in favor of the design, and restores what it wrote earlier.
    ``as_export`` edits a YAML file as its export does, which renames no node group and sets any
    Kubernetes version.

    Raises:
        ConflictingEditsError: A setting has changed in both the design and the files.
        AdvisorError: The files cannot be edited.
    """
    if not any(file.editable for file in files.input.files):
        raise NotMergedError(f"Cannot edit {files.input.name}: it is a generated file.")
    merges_exports = get_reader(source.format).merges_exports
    if (reading := copy_assumed_zones(design, files.design)) is not files.design:
        files = replace(files, design=reading)
    base, own, base_text = _find_own_changes(design, source, files, overwrite=overwrite)
    # These differ from today's reading without any edit, and must not count as answers.
    base, own = (copy_ingress_defaults(files.design, each) for each in (base, own))
    outdated, contested = _find_lost_writes(design, own, source, files, overwrite=overwrite)
    contested += _find_rival_groups(base, own, files.design)
    merged, conflicts = merge_concurrent_edits(base, own, files.design)
    wanted = merged = revert_fields(merged, own, [*outdated, *contested])
    conflicts = tuple(p for p in dict.fromkeys((*conflicts, *contested)) if p not in outdated)
    keeps_version = not (as_export and merges_exports)
    withheld = tuple(
        _withhold_changes(design, files, wanted, merges_exports, keeps_version=keeps_version)
    )
    withheld_paths = [unwritten.change.path for unwritten in withheld]
    _reject_conflicts([p for p in conflicts if p not in withheld_paths], files, overwrite)
    wanted = revert_fields(wanted, files.design, withheld_paths)
    require_remaining_admin(files.design, wanted)
    changes = list_changed_values(files.design, wanted)
    edit = _edit_files(files, wanted, as_export=as_export)
    if base_text and not outdated:
        keys = find_overwritten_keys(base_text, files.text, edit.after.text)
        _reject_conflicts(keys, files, overwrite)
    outside = tuple(_list_outside_edits(design, own, merged))
    overwritten = tuple(change for change in changes if change.path in conflicts)
    if regrouped := _list_regrouped_fields(edit, wanted):
        merged, wanted = (revert_fields(d, edit.after.design, regrouped) for d in (merged, wanted))
    return WriteBack(edit, source, design, merged, outside, overwritten, wanted, withheld)


def _edit_files(files: ClusterFiles, wanted: Design, *, as_export: bool) -> VerifiedEdit:
    assert files.imported is not None, "only an import is written back"
    merges_exports = get_reader(files.imported.source).merges_exports
    changes = {change.path: change.new for change in list_changed_values(files.design, wanted)}

    def write(left_out: Collection[str]) -> VerifiedEdit:
        rest = {path: new for path, new in changes.items() if path not in left_out}
        if not (rest and merges_exports):
            return attempt_changes(files, rest)
        edit = write_main_file if is_joined(files) else write_design_as_edit
        design = revert_fields(wanted, files.design, list(left_out))
        return edit(files, design, renames_groups=not as_export)

    try:
        return write_without_manual_changes(files, wanted, changes, write)
    except ManualChangeError:
        raise
    except NotMergedError as error:
        pending = f"These changes stay pending: {_join_paths(list(changes))}."
        raise NotMergedError(error.message, hint=f"{error.hint or ''} {pending}".lstrip()) from None


def _list_regrouped_fields(edit: VerifiedEdit, wanted: Design) -> list[str]:
    """Return the fields that differ only because a new copy is read as another node group.

    Its own labels keep it apart from its siblings, or its name joins it with them.
    """
    written = edit.after.design
    sizes = [
        [sum(getattr(pool, size) for pool in design.nodes.pools) for size in ("min", "max")]
        for design in (wanted, written)
    ]
    if edit.replaced_groups or sizes[0] != sizes[1] or not edit.copies:
        return []
    changes = list_changed_values(wanted, written)
    return [change.path for change in changes if _GROUPING_FIELD.fullmatch(change.path)]


def _list_outside_edits(design: Design, own: Design, merged: Design) -> Iterator[ChangedValue]:
    for change in list_changed_values(own, merged):
        is_unread = not change.is_list_item and is_assumed(merged.origin.assumed, change.path)
        if not is_unread and change.path not in design.origin.from_objects:
            yield change


def _find_lost_writes(
    design: Design, own: Design, source: DesignSource, files: ClusterFiles, *, overwrite: bool
) -> tuple[list[str], list[str]]:
    """Return the written fields that the files never received, and those that they changed again.

    In the design's own files, another value is an outside edit. Other files may only be behind.
    """
    if source.relation is Relation.OWN and not overwrite:
        return [], []
    written, outdated, contested = design.origin.written, [], []
    takes_all = overwrite and source.is_copy
    for change in list_changed_values(files.design, own):
        if written.get(change.path) == digest_value(change.old):
            outdated.append(change.path)
        elif change.path in written or (takes_all and not change.is_list_item):
            contested.append(change.path)
    return outdated, contested


def _find_rival_groups(base: Design, own: Design, current: Design) -> list[str]:
    """Return the new node groups of the files if the design has replaced the same old one.

    A merge would keep both replacements, and so double the capacity.
    """
    old, wanted, found = ({pool.name for pool in d.nodes.pools} for d in (base, own, current))
    if old - wanted - found and wanted - old - found:
        return [f"nodes.pools[{name}]" for name in sorted(found - old - wanted)]
    return []


def _find_own_changes(
    design: Design, source: DesignSource, files: ClusterFiles, *, overwrite: bool
) -> tuple[Design, Design, str]:
    """Return the design without and with the user's changes, and the file's text without them.

    An earlier release's record does not apply to files that are as they were imported.
    """
    earlier = source.earlier_base
    if source.text is not None:
        original = open_original_file(source.text, source.format, files.catalog)
        own = original.rebase(design).design
        if earlier is None or files.text == source.text:
            return copy_assumed_zones(design, original.design), own, source.text
        return earlier, own, ""
    base = read_baseline(design)
    if base is None:
        if not overwrite and (changes := list_changed_values(files.design, design)):
            raise ConflictingEditsError(
                f"Cannot tell whether the design or {printable(files.input.name, 300)} has changed "
                f"{_join_paths([change.path for change in changes])}: an earlier release imported "
                f"this design, and kept no record of its values.",
                hint="Nothing was written. Import the files again, and repeat your changes.",
            )
        return files.design, design, ""
    if earlier is None or not list_changed_values(files.design, base):
        return base, design, ""
    return earlier, design, ""


def _withhold_changes(
    design: Design,
    files: ClusterFiles,
    wanted: Design,
    merges_exports: bool,
    *,
    keeps_version: bool,
) -> Iterator[UnwrittenChange]:
    """Yield the changes that are not even attempted. Raises ``ManualChangeError``."""
    changes = list_changed_values(files.design, wanted)
    elsewhere = list_other_files_fields(files, changes) if changes and is_joined(files) else ()
    # An AZ or a gateway in another file has a step, and holds back what depends on it.
    in_main = DEPENDENT_FIELDS.keys() - set(elsewhere)
    attempted = {change.path: change.new for change in changes if change.path not in in_main}
    manual = find_manual_edits(files, wanted, attempted, None) if elsewhere else {}
    if ZONES in manual:  # an error, as in a single template, and scripts rely on its exit code
        raise ManualChangeError(manual.values())
    for change in changes:
        if change.path in design.origin.from_objects:
            yield UnwrittenChange(change, "it is set in a Kubernetes manifest")
        elif place := manual.get(change.path):
            yield UnwrittenChange(change, place.obstacle, place.where, place.step)
        elif change.path in elsewhere:
            yield UnwrittenChange(
                change,
                "it is not set in the file that defines the cluster",
                locate_change(files, change.path),
            )
        elif change.is_list_item and not merges_exports:
            yield UnwrittenChange(
                change, "resources must be added or removed", locate_change(files, "nodes.pools")
            )
        elif keeps_version and changes_minor_version(files.design, {change.path: change.new}):
            yield UnwrittenChange(change, NEEDS_UPGRADE_PLAN)


def _reject_conflicts(fields: Sequence[str], files: ClusterFiles, overwrite: bool) -> None:
    if fields and not overwrite:
        raise ConflictingEditsError(
            f"Cannot write to {printable(files.input.name, 300)}: since the import, both it and "
            f"the design have changed {_join_paths(fields)}.",
            hint="Nothing was written. Import the files again, and repeat your changes.",
        )


def _join_paths(fields: Sequence[str]) -> str:
    return printable(", ".join(fields), 400)
