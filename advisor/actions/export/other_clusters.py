"""Say why the export of an imported cluster must not overwrite or join the files at a path.

Each function returns the reason as a sentence, or an empty string if the export may go there.
"""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

import yaml

from advisor.actions.editing.design_source import OtherClusterError, describe_other_cluster
from advisor.actions.export.folder import holds_export
from advisor.actions.export.request import ExportRequest
from advisor.actions.export_history.earlier_export import read_earlier_export
from advisor.errors import AdvisorError
from advisor.formats.exporting.header import has_title_line
from advisor.formats.exporting.result import Export
from advisor.formats.importing.terraform_detection import SUFFIXES, list_resource_addresses
from advisor.formats.input_files import InputFile, Variables
from advisor.formats.registry import get_reader, readers
from advisor.formats.yaml.splice import LOADER
from advisor.inputs import resolve
from advisor.inputs.access import DiskAccess
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.store.files import format_path, read_destination
from advisor.store.user_files import is_edited_output, is_own_output


def explain_occupied_file(request: ExportRequest, target: str, path: Path) -> str:
    """Say why a generated file must not go to ``path``; empty if it may."""
    reason = _explain_cluster_file(request, target, path) if path.exists() else ""
    if not reason and target == Tool.TERRAFORM and path.suffix in SUFFIXES:
        return _explain_root_module(path.parent, replaced=path.name)
    return reason


def explain_occupied_folder(request: ExportRequest, target: str, path: Path) -> str:
    """Say why a generated project must not go to ``path``; empty if it may."""
    if (earlier := read_earlier_export(path)) is not None:
        other = describe_other_cluster(earlier.design, request.design)
        return f"It holds the export of {other}." if other else ""
    if target == Tool.TERRAFORM and not holds_export(path):
        return _explain_root_module(path)
    return ""


def explain_lost_resources(request: ExportRequest, export: Export, path: Path) -> str:
    """Name what only an edited Terraform export defines, which the next apply would destroy."""
    if export.target != Tool.TERRAFORM or not is_edited_output(path, request.store):
        return ""
    new_addresses = set(list_resource_addresses(export.text.encode(errors="replace")))
    old_addresses = list_resource_addresses(read_destination(path))
    lost = [address for address in old_addresses if address not in new_addresses]
    if not lost:
        return ""
    # An export with another data folder, such as a colleague's, looks like an edit.
    names = printable(", ".join(lost), 400)
    return f"It has changed since your last export, and a new one lacks {names}."


def _explain_cluster_file(request: ExportRequest, target: str, path: Path) -> str:
    """Say why an existing file must stay. An earlier export of this cluster may be replaced."""
    file = DiskAccess().read(path)
    if not _may_define_cluster(file):
        return ""
    try:
        if _is_earlier_export(request, target, path, file):
            return ""
        import_error = ""
    except AdvisorError as error:
        import_error = _describe_read_error(error)
    if is_own_output(path, request.store):
        # This user exported the file and has not edited it, so only another cluster matters.
        with suppress(AdvisorError):
            return _explain_content(request, target, file, is_unedited_export=True)
        return ""
    try:
        return _explain_content(request, target, file, is_unedited_export=False) or import_error
    except AdvisorError as error:
        return _describe_read_error(error)


def _is_earlier_export(request: ExportRequest, target: str, path: Path, file: InputFile) -> bool:
    """Return whether a file is an export of the imported cluster for the same tool.

    Raises:
        AdvisorError: The file cannot be read in the way that the imported files were.
    """
    source = request.source
    if source is None or source.format != target:
        return False
    try:
        request.read_files(source.at(path.parent if target == Tool.TERRAFORM else path))
    except OtherClusterError:
        return False
    # The file has this cluster, yet ``same_cluster`` did not choose to edit it in place. For a YAML
    # import, that means an export. Any other export starts with our title line.
    is_yaml_import = source.text is not None
    return is_yaml_import or has_title_line(file.data)


def _describe_read_error(error: AdvisorError) -> str:
    return f"It cannot be read as this cluster. {error.message}"


def _explain_content(
    request: ExportRequest, target: str, file: InputFile, *, is_unedited_export: bool
) -> str:
    """Say which other design, cluster or tool a file is for. Raises ``AdvisorError``."""
    resolved = resolve(file.name)
    is_design_file = not resolved.foreign
    if is_design_file:
        return f'It is the design "{resolved.design().name}".'
    imported = resolved.read(request.catalog)
    if other := describe_other_cluster(imported.design, request.design):
        return f"It defines {other}."
    if is_unedited_export:
        return ""
    file_format = imported.source
    if file_format != target:
        return f"It defines the cluster for {file_format}, not for {target}."
    if has_title_line(file.data):  # an export that was edited, or that someone else wrote
        return ""
    return "The design was imported from other files, and cannot be edited into it."


def _may_define_cluster(file: InputFile) -> bool:
    """Return whether a file looks like a design or a cluster. Invalid YAML could be either."""
    if file.name.endswith((".md", ".html")):
        return False
    if b"\nschema_version:" in b"\n" + file.data or any(each.detect(file) for each in readers()):
        return True
    try:
        if file.name.endswith((".yaml", ".yml")):
            for _ in yaml.parse(file.data, Loader=LOADER):
                pass  # only the syntax matters
    except yaml.YAMLError:
        return True
    return False


def _explain_root_module(folder: Path, replaced: str = "") -> str:
    """Say if the Terraform files in ``folder``, other than ``replaced``, define a cluster."""
    names = {path.name for suffix in SUFFIXES for path in folder.glob(f"*{suffix}")}
    if not names - {replaced}:
        return ""
    reader = get_reader(Tool.TERRAFORM)
    module = f"The root module {format_path(folder)}/"
    try:
        file_set = reader.collect_folder(folder, DiskAccess(), Variables())
        files = file_set.files if file_set else ()
        replaced_path = (folder / replaced).resolve()
        remaining = [file for file in files if Path(file.name).resolve() != replaced_path]
        return f"{module} already defines a cluster." if reader.list_clusters(remaining) else ""
    except AdvisorError as error:
        return f"{module} cannot be read. {error.message}"
