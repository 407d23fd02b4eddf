"""Tie an input to the export that has generated its files."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from advisor.inputs.access import DiskAccess
from advisor.inputs.exported_folder import read_exported_folder
from advisor.inputs.install_script import read_install_script
from advisor.inputs.options import InputOptions
from advisor.inputs.resolved import STDIN, ResolvedInput


def add_exported_folders(resolved: ResolvedInput, options: InputOptions) -> ResolvedInput:
    """Return ``resolved`` with the export that has generated its files, if one has.

    The additional Regions of an export are part of its design, so only ``--cluster`` selects one.
    """
    access = DiskAccess(options.root, options.extract)
    if not resolved.parts:
        return _add_install_script(_add_exported_folder(resolved, access), access)
    parts = [_add_exported_folder(part, access) for part in resolved.parts]
    # Among several clusters, only the record shows which one a script is for.
    parts = [_add_install_script(part, access) if part.exported else part for part in parts]
    if not options.cluster_names:
        regions = {part.exported.path / "regions" for part in parts if part.exported}
        parts = [part for part in parts if Path(part.files[0].name).parent.parent not in regions]
    return replace(resolved, parts=tuple(parts)) if len(parts) > 1 else parts[0]


def _add_exported_folder(resolved: ResolvedInput, access: DiskAccess) -> ResolvedInput:
    if resolved.reference == STDIN:
        return resolved
    folder = Path(resolved.files[0].name).parent
    exported = read_exported_folder(folder, access)
    own = (Path(file.name) for file in resolved.files if Path(file.name).parent == folder)
    if exported is None or not any(map(exported.has_generated, own)):
        return resolved
    return replace(resolved, exported=exported)


def _add_install_script(resolved: ResolvedInput, access: DiskAccess) -> ResolvedInput:
    """A file that was named is read without the objects in its folder."""
    if resolved.repository is None:
        return resolved
    script = read_install_script(Path(resolved.files[0].name).parent, access)
    return replace(resolved, install_script=script) if script else resolved
