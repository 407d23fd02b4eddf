"""Adapt the files of an export to the earlier export in their folder."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import PurePosixPath
from typing import Final

from advisor.actions.export.file_effects import (
    FileEffects,
    describe_file_effects,
    find_file_effects,
)
from advisor.actions.export_history.changes import (
    NEW_CLUSTER_FILE,
    ExportChanges,
    ExportUpdate,
    plan_export_update,
    restrict_to_new_cluster,
)
from advisor.actions.export_history.earlier_export import (
    EarlierExport,
    read_folder_files,
    repeat_export,
)
from advisor.actions.export_history.merged_folder import choose_replacement
from advisor.actions.export_history.record import ExportRecord
from advisor.catalog import Catalog
from advisor.changes.disruptions import describe_disruptions
from advisor.errors import AdvisorError
from advisor.formats import writing
from advisor.formats.exporting.folder import README, list_files_with_readme
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.exporting.versions import choose_tool_release
from advisor.formats.input_files import DESIGN_FILE
from advisor.inputs.exported_folder import KIND
from advisor.model.documents.folder_design import list_different_fields
from advisor.model.vocabulary import Tool
from advisor.store.output_folder import OutputFile, OutputKind, hash_content, is_kept

EXPORT: Final = OutputKind(
    KIND, re.compile(r"# .*, (generated|written) by k8s-advisor \S+"), keeps_edits=True
)
_UNRECORDED_KOPS_RELEASES: Final = ("1.36", "1.37")
"""What k8s-advisor exported for before it recorded the release, the default first."""


def adapt_export(
    export: Export,
    earlier: EarlierExport,
    catalog: Catalog,
    reasons: Sequence[str],
    *,
    is_first: bool,
) -> tuple[ExportUpdate, FileEffects]:
    """Return the export with its steps. One that repeats the last keeps the steps of that.

    Args:
        reasons: Why an earlier export to the folder needed a new cluster.
    """
    last, names = earlier.record, earlier.list_files()
    export = _keep_estimate(export, last)
    export_now, record, changes = plan_export_update(
        export, last, catalog, is_first=is_first, earlier_files=names
    )
    if record is not None and record.target == Tool.KOPS:
        from advisor.formats.kops.releases import select_export_release  # only kops needs it

        record = replace(record, kops_release=select_export_release(record.design))
    if record is None or is_first:
        return ExportUpdate(export_now, record, changes), FileEffects()
    if last and not (changes.fields or changes.fixed_fields or earlier.merged_sides):
        repeated = repeat_export(export, last, catalog, names)
        shown = restrict_to_new_cluster(repeated.export, reasons) if reasons else repeated.export
        # Another README alone is no edit, and must not drop steps that were not applied yet.
        if are_only_readmes(list_regenerated_files(list_output_files(shown, ()), earlier)):
            same = replace(
                last,
                design=record.design,
                holds_design=record.holds_design,
                has_shapes=True,
                version_warning=record.version_warning,
                estimate=record.estimate,
            )
            return ExportUpdate(repeated.export, same, ExportChanges()), FileEffects()
    effects = FileEffects() if changes.fixed_fields else _find_effects(export_now, record, earlier)
    # A field can need new nodes although no file says so, as another CNI does.
    groups = tuple(dict.fromkeys((*changes.replaced_groups, *effects.replaced_groups)))
    effects = effects._replace(replaced_groups=groups)
    if last and not changes.fixed_fields:
        effects = _add_version_effects(effects, export_now, last, record)
        if effects.kops_settings and changes.fields:
            effects = _omit_edited_kops_settings(effects, export, last, catalog)
    disruptions = describe_disruptions(changes.risks, changes.updates, changes.losses)
    warnings = (*disruptions, *describe_file_effects(effects))
    export_now = replace(export_now, change_warnings=warnings)
    record = replace(record, before=last, warnings=warnings)
    return ExportUpdate(export_now, record, changes), effects


def _keep_estimate(export: Export, last: ExportRecord | None) -> Export:
    """A colleague's prices or discounts must not change the folder of the same design."""
    design = export.design
    if not (last and last.estimate and design) or last.version_warning != export.version_warning:
        return export
    if list_different_fields(last.restore_design(design), design):
        return export
    return replace(export, estimate=last.estimate)


def _add_version_effects(
    effects: FileEffects, export: Export, last: ExportRecord, record: ExportRecord
) -> FileEffects:
    """Add the effects of a new Kubernetes or kops version, which no resource shows."""
    if last.design.kubernetes.version != record.design.kubernetes.version:
        effects = effects._replace(unsupported_addons=export.unsupported_addons)
    unrecorded = choose_tool_release(last.design, Tool.KOPS, _UNRECORDED_KOPS_RELEASES)
    if record.kops_release != (last.kops_release or unrecorded):
        effects = effects._replace(kops_release=record.kops_release)
    return effects


def _omit_edited_kops_settings(
    effects: FileEffects, export: Export, last: ExportRecord, catalog: Catalog
) -> FileEffects:
    """Keep only the settings that differ for another reason than the edit of the design."""
    assert export.design is not None, "only a design has changed fields"
    try:
        unedited = writing.export(export.target, last.restore_design(export.design), catalog)
    except AdvisorError:
        return effects
    before, after = _read_manifests(unedited), _read_manifests(export)
    edited = find_file_effects([before], after, [export.design]).kops_settings
    others = tuple(path for path in effects.kops_settings if path not in edited)
    return effects._replace(kops_settings=others)


def _read_manifests(export: Export) -> dict[str, str]:
    manifests = {export.file: export.text}
    for name, region in export.regions.items():
        manifests[f"{REGIONS_FOLDER}{name}/{region.file}"] = region.text
    return manifests


def list_regenerated_files(files: Iterable[OutputFile], earlier: EarlierExport) -> tuple[str, ...]:
    """Return those ``files`` that the last export generated otherwise, or not at all."""
    generated = (file for file in files if not file.is_user_owned and file.name != DESIGN_FILE)
    return tuple(f.name for f in generated if earlier.digests.get(f.name) != hash_content(f.data))


def are_only_readmes(names: Iterable[str]) -> bool:
    """Return whether ``names`` has no file besides the READMEs of a folder and of its Regions."""
    return all(PurePosixPath(name).name == README for name in names)


def _find_effects(export: Export, record: ExportRecord, earlier: EarlierExport) -> FileEffects:
    files = [file for file in list_output_files(export, ()) if file.name != DESIGN_FILE]
    generated = {file.name: file.data for file in files}
    # A file that the last export no longer had can be in the folder, but was not deployed with it.
    names = {*earlier.digests, *generated}.difference(earlier.retired_files)
    new = read_folder_files(earlier.folder, _list_added_files(earlier, generated))
    old = read_folder_files(earlier.folder, sorted(names)) | new
    for file in files:
        stays = file.name in old and is_kept(earlier.folder, file, EXPORT, earlier.files)
        new[file.name] = old[file.name] if stays and not earlier.merged_sides else file.data
        if file.name in earlier.digests and file.name in names:
            old.setdefault(file.name, file.data)  # it was deleted in order to get it back
    designs = [each.design for each in (record, earlier.record) if each]
    if earlier.merged_sides:
        return find_file_effects(earlier.merged_sides, _decode(generated), designs)
    effects = find_file_effects([_decode(old)], _decode(new), designs)
    edits = find_file_effects([_decode(generated)], _decode(new), designs)
    return effects._replace(overridden_nodes=edits.nodes, is_overridden=edits.has_effects)


def _list_added_files(earlier: EarlierExport, generated: Mapping[str, bytes]) -> list[str]:
    """Return the user's files that Terraform reads with the generated ones."""
    if not any(name.endswith(".tf") for name in generated):
        return []
    paths = (path for pattern in ("*.tf", "*.auto.tfvars") for path in earlier.folder.glob(pattern))
    return sorted({path.name for path in paths}.difference(generated, earlier.digests))


def _decode(contents: Mapping[str, bytes]) -> dict[str, str]:
    return {name: data.decode(errors="replace") for name, data in contents.items()}


def resolve_merge(file: OutputFile, earlier: EarlierExport) -> OutputFile:
    """Return ``file`` with the decision about the version that a merge has left of it."""
    if not earlier.merged_sides or file.is_user_owned or file.name == DESIGN_FILE:
        return file
    sides = [side.get(file.name, "") for side in earlier.merged_sides]
    found = read_folder_files(earlier.folder, [file.name]).get(file.name)
    if found is None or (earlier.folder / file.name).is_symlink():
        return file
    return file._replace(replace=choose_replacement(file, found, sides))


def list_output_files(export: Export, new_cluster_reasons: Sequence[str]) -> Iterator[OutputFile]:
    """Yield the files to write."""
    for file in list_files_with_readme(export):
        yield OutputFile(file.name, file.text.encode(), file.is_executable, file.is_user_owned)
    if new_cluster_reasons:
        text = "".join(f"{reason}\n" for reason in new_cluster_reasons)
        yield OutputFile(NEW_CLUSTER_FILE, text.encode())
