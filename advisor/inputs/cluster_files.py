"""Find the YAML and JSON files that define a cluster, as one source of deployments."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.formats import registry
from advisor.formats.base import ManifestFormat
from advisor.formats.deployments import Deployment, SearchScope, describe_unreadable
from advisor.formats.file_links import join_by_reference
from advisor.formats.input_files import FileSet, InputFile
from advisor.formats.unsupported_tools import describe_controller_cluster, describe_rendering
from advisor.inputs.discovery import MANIFEST_SUFFIXES, TEMPLATE_SUFFIXES, find_owners
from advisor.model.gaps import Gap, GapKind

_TEMPLATE_SUFFIX: Final = re.compile(r"(?:[-_]template|\.\w+)$")
_TEMPLATE_SYNTAX: Final = re.compile(rb"(?m)^[^#\n]*(?:\{\{(?!\s*resolve:)|\{%)")
_HELM_EXPRESSION: Final = re.compile(rb"(?m)^[^#\n]*\{\{[^{}\n]*\.(?:Values|Release)\.")
"""Unlike other placeholders, these have values in the repository, which Helm can fill in."""
_NODE_GROUP_STACK: Final = re.compile(rb"AWS::EKS::Nodegroup\b")

_FILES_PER_REPORT: Final = 200

_OwnedFiles = dict[ManifestFormat, list[InputFile]]


def find_cluster_files(scope: SearchScope) -> Iterator[Deployment | Gap]:
    """Yield a deployment for each cluster file, with the files of the same tool that go with it."""
    by_folder: dict[Path, _OwnedFiles] = {}
    for position, path in enumerate(scope.tree.list_files(*MANIFEST_SUFFIXES, *TEMPLATE_SUFFIXES)):
        if position % _FILES_PER_REPORT == 0:
            scope.report_progress(path)
        if _is_rendered(path.name, scope.tree.folders[path.parent]):
            continue
        try:
            result = _identify_file(
                scope.access.read(path), is_at_top=path.parent == scope.tree.top
            )
        except AdvisorError as error:
            result = describe_unreadable(path, error)
        if isinstance(result, Deployment | Gap):
            yield result
        elif result is not None:
            file, tool = result
            by_folder.setdefault(path.parent, {}).setdefault(tool, []).append(file)
    linked = _take_linked_files(by_folder)
    _move_companions_up(by_folder)
    for folder, owned in by_folder.items():
        tools = [tool for tool in owned if any(_defines_cluster(f, tool) for f in owned[tool])]
        for tool in [tool for tool in tools if not tool.auxiliary] or tools:
            yield from _group_files(folder, tool, owned[tool], linked, is_only_tool=len(tools) == 1)
        if folder == scope.tree.top:
            yield from _list_fragments(folder, owned, tools)
        else:
            yield from _describe_unjoined_nodes(owned)


def group_named_files(files: Sequence[InputFile]) -> Iterator[tuple[InputFile, ...]]:
    """Yield the sets of ``files`` that form one cluster, as they would in the search of a folder.

    The first file of a set defines the cluster.
    """
    by_folder: dict[Path, _OwnedFiles] = {}
    for file in files:
        if tool := next((t for t in registry.manifest_formats() if _is_marked(file, t)), None):
            by_folder.setdefault(Path(file.name).parent, {}).setdefault(tool, []).append(file)
    linked = _take_linked_files(by_folder)
    _move_companions_up(by_folder)
    for folder, owned in by_folder.items():
        for tool, own in owned.items():
            main = [file for file in own if _defines_cluster(file, tool)]
            for deployment in _group_files(folder, tool, own, linked, is_only_tool=False):
                first, *others = sorted(deployment.files.files, key=lambda file: file not in main)
                if others and not any(file in main for file in others):
                    yield (first, *others)


def _is_rendered(name: str, names_in_folder: Collection[str]) -> bool:
    """Whether the file is a template whose result is beside it."""
    # By itself, a file that ends in .template is a CloudFormation template, and is read.
    is_template = name.endswith((*TEMPLATE_SUFFIXES, ".yaml.template", ".yml.template"))
    return is_template and _TEMPLATE_SUFFIX.sub("", name) in names_in_folder


def _list_fragments(
    folder: Path, owned: _OwnedFiles, tools_with_cluster: Sequence[ManifestFormat]
) -> Iterator[Deployment]:
    """Yield the files of each tool that defines no cluster, such as a template for IAM roles."""
    for tool in [tool for tool in owned if not tool.auxiliary] or owned:
        if tool not in tools_with_cluster:
            yield Deployment(folder, "", FileSet(tuple(owned[tool])))


def _identify_file(
    file: InputFile, *, is_at_top: bool
) -> tuple[InputFile, ManifestFormat] | Deployment | Gap | None:
    """Return the file with its tool, or what to report if it cannot be parsed."""
    tool = next((tool for tool in registry.manifest_formats() if _is_marked(file, tool)), None)
    if tool is None:
        return (_identify_unmarked(file) if is_at_top else None) or describe_controller_cluster(
            file
        )
    has_cluster = _defines_cluster(file, tool)
    # A template for user data or for Terraform's templatefile is no cluster by itself.
    is_part = tool.auxiliary or file.name.endswith(".tftpl")
    if (is_part and file.name.endswith(TEMPLATE_SUFFIXES)) or (
        has_cluster and tool.api_groups and _HELM_EXPRESSION.search(file.data)
    ):
        return _describe_template(file, tool) if has_cluster else None
    try:
        return next(find_owners([file]), None)
    except AdvisorError as error:
        if has_cluster and _TEMPLATE_SYNTAX.search(file.data):
            return _describe_template(file, tool)
        if has_cluster:
            files = FileSet((file,))
            return Deployment(
                Path(file.name), "", files, is_folder=False, clusters=("",), error=error
            )
        return describe_unreadable(file.name, error) if tool.api_groups else None


def _identify_unmarked(file: InputFile) -> tuple[InputFile, ManifestFormat] | None:
    """Parse a file that only mentions a tool's API group, as one in flow style does."""
    tools = [tool for tool in registry.manifest_formats() if tool.api_groups and tool.detect(file)]
    if not tools or file.name.endswith(TEMPLATE_SUFFIXES):
        return None
    try:
        return next((owned for owned in find_owners([file]) if owned[1] in tools), None)
    except AdvisorError:
        return None


def _is_marked(file: InputFile, tool: ManifestFormat) -> bool:
    """Whether the file is worth parsing. A repository has thousands that only mention a tool."""
    return tool.detect(file) and _compile_marker(tool).search(file.data) is not None


@cache
def _compile_marker(tool: ManifestFormat) -> re.Pattern[bytes]:
    if not tool.api_groups:
        return re.compile(tool.marker_pattern)
    groups = "|".join(map(re.escape, tool.api_groups))
    return re.compile(
        rf"""(?m)(?:^(?:- )?|"){{1}}apiVersion"?:[\s\xc2\xa0]*["']?[\w.]*(?:{groups})/""".encode()
    )


def _defines_cluster(file: InputFile, tool: ManifestFormat) -> bool:
    return re.search(tool.cluster_pattern, file.data) is not None


def _describe_template(file: InputFile, tool: ManifestFormat) -> Gap:
    remedy = describe_rendering(file, tool.name)
    return Gap(GapKind.FILE, file.name, f"it is a template for {tool.name}", remedy, file=file.name)


def _take_linked_files(by_folder: dict[Path, _OwnedFiles]) -> dict[str, list[InputFile]]:
    """Remove the files that a reference joins to a cluster, and return them by its file."""
    linked: dict[str, list[InputFile]] = {}
    for tool in registry.manifest_formats():
        files = [file for owned in by_folder.values() for file in owned.get(tool, ())]
        if not files:  # asking a format imports its reader
            continue
        clusters = [file for file in files if _defines_cluster(file, tool)]
        linked |= {name: list(added) for name, added in tool.find_added_files(clusters).items()}
        others = [file for file in files if not _defines_cluster(file, tool)]
        linked |= join_by_reference(tool, clusters, others)
        foreign = [
            f for owned in by_folder.values() for t in owned if t is not tool for f in owned[t]
        ]
        if not foreign:
            continue
        for file in clusters:
            if prerequisites := tool.find_prerequisites(file, foreign):
                linked[file.name] = [*linked.get(file.name, ()), *prerequisites]
    taken = {file.name for files in linked.values() for file in files}
    for owned in by_folder.values():
        for tool, files in list(owned.items()):
            owned[tool] = [file for file in files if file.name not in taken]
            if not owned[tool]:
                del owned[tool]
    return linked


def _describe_unjoined_nodes(owned: _OwnedFiles) -> Iterator[Gap]:
    """Yield a gap for each stack of node groups that neither a reference nor its folder joins."""
    for tool, files in owned.items():
        if any(_defines_cluster(file, tool) for file in files):
            continue
        for file in files:
            if _NODE_GROUP_STACK.search(file.data):
                reason = "nothing ties its node groups to a cluster"
                remedy = "Put it in one folder with the cluster's template."
                yield Gap(GapKind.FILE, file.name, reason, remedy, file=file.name)


def _move_companions_up(by_folder: dict[Path, _OwnedFiles]) -> None:
    """Add the node groups in a subfolder to the cluster files directly above it."""
    for folder, owned in by_folder.items():
        above = by_folder.get(folder.parent, {}) if folder.parent != folder else {}
        for tool, files in owned.items():
            has_cluster_above = any(_defines_cluster(file, tool) for file in above.get(tool, ()))
            is_companion = not any(_defines_cluster(file, tool) for file in files)
            if tool.spans_files and has_cluster_above and is_companion:
                above[tool] += files


def _group_files(
    folder: Path,
    tool: ManifestFormat,
    files: Sequence[InputFile],
    linked: Mapping[str, Sequence[InputFile]],
    *,
    is_only_tool: bool,
) -> Iterator[Deployment]:
    """Yield one deployment if the files form one, or else one for each file with a cluster."""
    main = [file for file in files if _defines_cluster(file, tool)]
    main = [file for file in main if not _is_etcd_member(file)] or main
    unrelated = [f for f in files if f not in main and not re.search(tool.part_pattern, f.data)]
    files = [file for file in files if file not in unrelated]
    warnings = tuple(
        f"{file.name} is not read: it has no resource of a cluster." for file in unrelated
    )
    companions = [other for file in main for other in linked.get(file.name, ())]
    beside = [file for file in companions if Path(file.name).parent == folder]
    if len(files) + len(beside) > len(main) and (len(main) == 1 or tool.spans_files):
        path = folder if is_only_tool else Path(main[0].name)
        together = sorted({*files, *companions}, key=lambda file: _rank_file(file, folder))
        own = FileSet(tuple(together), warnings)
        yield Deployment(path, "", own, is_folder=is_only_tool, clusters=("",))
        return
    for file in main:
        own = FileSet((file, *linked.get(file.name, ())), warnings if len(main) == 1 else ())
        yield Deployment(Path(file.name), "", own, is_folder=False, clusters=("",))


def _is_etcd_member(file: InputFile) -> bool:
    """Whether it is the ClusterConfiguration with which kubeadm sets up one external etcd host."""
    is_member = b"kubeadm.k8s.io" in file.data and b"initial-cluster" in file.data
    return is_member and b"controlPlaneEndpoint" not in file.data


def _rank_file(file: InputFile, folder: Path) -> tuple[bool, Path]:
    return Path(file.name).parent != folder, Path(file.name)
