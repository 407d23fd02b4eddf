"""Bring a design and its base up to date with the files that a write-back has edited.

The new base is what the edited files say. The new design is that base with the user's answers and
the changes that were not written, which thereby stay pending.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from advisor.actions.editing.cluster_files import encode_text
from advisor.actions.editing.design_source import DesignSource, Relation
from advisor.actions.editing.rewrite import open_original_file
from advisor.actions.editing.write_back import WriteBack
from advisor.formats.editing.concurrent_edits import (
    is_in_files,
    list_changed_values,
    merge_concurrent_edits,
    revert_fields,
)
from advisor.formats.editing.user_edits import drop_confirmed, dump_values, list_differences
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import digest_value
from advisor.model.design import Design
from advisor.model.documents.baseline import read_baseline, record_baseline
from advisor.model.imported.assumed_fields import (
    find_covering_path,
    is_assumed,
    remove_answered_fields,
)
from advisor.model.sections.declarations import Declarations, Installer
from advisor.model.sections.ingress_defaults import NEW_INGRESS_DEFAULTS
from advisor.store.origins import describe_origin


class UpdatedDesign(NamedTuple):
    """A design after its write-back, and the source for the next one."""

    design: Design
    source: DesignSource


def update_design(write_back: WriteBack) -> UpdatedDesign:
    """Return the design as it must be saved with the edits. ``origin.location`` is unchanged.

    Raises:
        AdvisorError: The changes that were not written do not fit the edited files.
    """
    old, files = write_back.design, write_back.edit.after
    old_base, unread = read_baseline(old), _list_unread_fields(old, files.design)
    base = revert_fields(files.design, old_base or old, unread)
    design = revert_fields(_merge_edited_files(write_back), old, unread)
    origin = _describe_reading(write_back, design, unread)
    origin["written"] = _record_written_fields(write_back)
    if old_base is None or dump_values(old_base) != dump_values(base):
        origin["baseline"] = record_baseline(base).origin.baseline
    text = files.text if old.origin.file or write_back.source.text is not None else None
    if text is not None and text != write_back.source.text:
        origin |= describe_origin(encode_text(text), files.input.name)
    return UpdatedDesign(
        design.model_copy(update={"origin": old.origin.model_copy(update=origin)}),
        replace(write_back.source, text=text, relation=Relation.OWN, earlier_base=None),
    )


def _list_unread_fields(design: Design, read: Design) -> list[str]:
    """Return the fields that the design knows from elsewhere, such as a manifest or a variable."""
    answered = (
        path
        for path in _list_differing_paths(design, read)
        if not path.endswith("]")
        and not is_assumed(design.origin.assumed, path)
        and is_assumed(read.origin.unknown if is_in_files(path) else read.origin.assumed, path)
    )
    # A reading has today's defaults, which must not replace those of a stored design.
    return [*design.origin.from_objects, *answered, *NEW_INGRESS_DEFAULTS]


def _merge_edited_files(write_back: WriteBack) -> Design:
    before, merged = (
        _rename_groups(design, write_back)
        for design in (write_back.edit.before.design, write_back.merged)
    )
    after = write_back.edit.after.design
    design = merge_concurrent_edits(before, merged, after).design
    # A written value can read back in another form, such as a new node group with its defaults.
    changed = tuple(change.path for change in list_changed_values(before, after))
    reworded = [
        change.path
        for change in list_changed_values(after, design)
        if find_covering_path(changed, change.path)
        and not is_assumed(after.origin.assumed, change.path)
    ]
    return revert_fields(design, after, reworded)


def _rename_groups(design: Design, write_back: WriteBack) -> Design:
    present = {f"nodes.pools[{pool.name}].name" for pool in design.nodes.pools}
    renames = {path: name for path, name in write_back.renames.items() if path in present}
    return apply_changes(design, renames) if renames else design


def _describe_reading(
    write_back: WriteBack, design: Design, unread: Sequence[str]
) -> dict[str, Any]:
    """Return the parts of ``origin`` that a new import would record, less the user's answers."""
    old, after = write_back.design, write_back.edit.after.design
    stored, read = old.origin, after.origin
    # A gap that the user has deleted stays closed, unless the files have changed since.
    known = {(gap.kind, gap.subject) for gap in stored.gaps}
    gaps = [gap for gap in read.gaps if write_back.outside and (gap.kind, gap.subject) not in known]
    assumed = _merge_assumed_fields(write_back, design, unread)
    has_objects = _has_objects(write_back)
    return {
        "assumed": assumed,
        "unknown": {p: why for p, why in (stored.unknown | read.unknown).items() if p in assumed},
        "gaps": (*stored.gaps, *gaps),
        "inferred": {
            path: inference
            for path, inference in stored.inferred.items()
            if path in read.inferred or path in unread or has_objects
        },
        "nonuniform": read.nonuniform,
        "assumed_zones": read.assumed_zones,
        "declared": _keep_objects(stored.declared, read.declared) if has_objects else read.declared,
    }


def _has_objects(write_back: WriteBack) -> bool:
    """Whether Kubernetes objects added to the import. A write-back does not read them again."""
    files = write_back.edit.after
    own = files.imported.objects if files.imported else None
    return bool(write_back.design.origin.from_objects or files.input.manifests or own)


def _keep_objects(stored: Declarations, read: Declarations) -> Declarations:
    names = {addon.name for addon in read.addons}
    charts = (a for a in stored.addons if a.installer is Installer.HELM and a.name not in names)
    kept = {
        "addons": (*read.addons, *charts),
        "software": read.software if stored.software is None else stored.software,
        "mentions_ebs_driver": stored.mentions_ebs_driver,
        "aws_auth_mappings": read.aws_auth_mappings or stored.aws_auth_mappings,
    }
    return read.model_copy(update=kept)


def _merge_assumed_fields(
    write_back: WriteBack, new: Design, unread: Sequence[str]
) -> dict[str, Any]:
    old, read = write_back.design, write_back.edit.after.design
    answers = [path for path in _list_differing_paths(read, new) if not path.endswith("]")]
    assumed = remove_answered_fields(read.origin.assumed, answers, dump_values(new))
    if not old.origin.assumed:  # the first release recorded none
        return assumed
    changed = _list_differing_paths(old, new)
    # The user cannot have confirmed a stand-in that has only now come about.
    renewed = {path for path in assumed if "[]" not in path and find_covering_path(changed, path)}
    if (source := write_back.source).text is not None:
        earlier = open_original_file(source.text, source.format, write_back.edit.after.catalog)
        renewed |= {path for path in assumed if not is_assumed(earlier.design.origin.assumed, path)}
    stored = old.origin.assumed
    of_objects = {path: value for path, value in stored.items() if find_covering_path(unread, path)}
    if _has_objects(write_back):  # they can make a field unknown that the files seem to decide
        of_objects |= remove_answered_fields(stored, changed, dump_values(new))
    return drop_confirmed(assumed, old.origin.assumed, renewed) | of_objects


def _record_written_fields(write_back: WriteBack) -> dict[str, str]:
    """A field keeps the digest from its first write, until an outside edit takes it over."""
    design, earlier = write_back.design, write_back.source.earlier_base
    pending = {unwritten.change.path for unwritten in write_back.unwritten}
    changes = list_changed_values(write_back.edit.before.design, write_back.merged)
    if earlier is not None and (imported := read_baseline(design)) is not None:
        changes += list_changed_values(imported, earlier)
    written = {c.path: digest_value(c.old) for c in changes if c.path not in pending}
    outside = [change.path for change in write_back.outside]
    return {
        path: digest
        for path, digest in (written | design.origin.written).items()
        if not find_covering_path(outside, path)
    }


def _list_differing_paths(first: Design, second: Design) -> list[str]:
    return [path for path, _, _ in list_differences(dump_values(first), dump_values(second))]
