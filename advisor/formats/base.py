"""The interface of a file format: detect, read, validate, write, patch and coverage.

Formats are consulted about every input, even when the result is cached. This module and the
bundled subclasses therefore import their parsers inside the methods that use them.
"""

# Default implementations ignore arguments that subclasses use.

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final, Literal, NamedTuple

from advisor.formats.input_files import FileAccess, FileSet, InputFile, Variables
from advisor.model.text import printable

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.changes import EditFacts
    from advisor.changes.update_behavior import UpdateBehavior
    from advisor.formats.coverage import Coverage
    from advisor.formats.editing.node_group_replacement import NodeGroupReplacement
    from advisor.formats.editing.rollout import EditedFiles, Rollout
    from advisor.formats.exporting.result import Export
    from advisor.formats.import_result import Diagnostic, ImportedField, ImportResult, Place
    from advisor.formats.yaml.documents import ParsedDocuments, Tree
    from advisor.formats.yaml.merge import DocumentEdit
    from advisor.model.design import Design

ReadResult = tuple[dict[str, Any], Sequence["ImportedField"]]
"""A design as a plain tree, and where each of its fields came from."""

_PLAIN_KEY: Final = re.compile(r"[A-Za-z0-9._-]+")
_DESIGN_KEYS: Final = frozenset({"schema_version", "goals", "placement", "control_plane", "nodes"})


class FieldEdit(NamedTuple):
    """The outcome of writing one design field back to the user's files."""

    path: str
    new: Any
    where: str
    """The file and line that sets the field."""
    effect: str
    """What applying the change does to a running cluster."""
    made: bool
    """False if the user has to make the change manually."""
    behavior: UpdateBehavior | None = None
    """The kind of ``effect``, if the format knows it."""
    obstacle: str = ""
    """Why the change was not made, as a lowercase clause."""
    facts: EditFacts | None = None
    """What the format knows about applying the edit, for the guards of ``advisor.changes``."""
    caveat: str = ""
    """The part of ``effect`` that its kind does not imply, as sentences without the last period."""
    step: str = ""
    """How to make the change manually, if that takes more than setting a value."""


class ExportChange(NamedTuple):
    """A design before and after a change, with the exported documents of each."""

    before: Design
    after: Design
    exported_before: list[Tree]
    exported_after: list[Tree]


class FileLinks(NamedTuple):
    """The names by which files of one tool refer to each other, such as ``cluster:shop``."""

    offered: frozenset[str] = frozenset()
    needed: frozenset[str] = frozenset()


class Format:
    """The files of one provisioning tool.

    A reader overrides ``detect`` and ``read``. A writer overrides ``write`` and ``coverage``.
    Everything else is optional.
    """

    name: str
    """The name used by ``export`` and ``import --from``."""
    rule_prefix: str = "FILE"
    """The prefix of the finding IDs that ``validate`` reports."""
    duplicate_keys: Literal["error", "warning", "ignored"] = "ignored"
    """How the tool treats a key that appears twice in a mapping."""
    allows_intrinsic_functions: bool = False
    """Whether CloudFormation's short forms, such as ``!Ref``, are valid."""
    unknown_fields: tuple[str, ...] = (
        "placement",
        "provisioner",
        "kubernetes",
        "control_plane",
        "etcd",
        "network",
        "nodes",
        "autoscaling",
        "identity",
        "security",
        "addons",
    )
    """Design fields and sections that stay unknown unless ``read`` reports a value.

    Narrow this once the reader records the tool's own defaults for a section.
    """
    keeps_source: bool = False
    """Whether ``import`` stores a copy of the files. Leave it off if they may hold secrets."""
    uncertain_fields: tuple[str, ...] = ()
    """The ends of the design paths that merging an export does not always change cleanly."""
    merges_exports: bool = False
    """Whether changes are written back with ``merge`` instead of ``patch``."""
    edits_folders: bool = False
    """Whether a fix can be merged into documents that are spread over several files."""
    splits_exports: bool = False
    """Whether a merged file has to go through ``split_export``."""
    review_command: str = ""
    """The command that previews the effect of patched files."""

    @property
    def can_read(self) -> bool:
        """Whether the format implements ``read``."""
        return type(self).read is not Format.read

    @property
    def can_write(self) -> bool:
        """Whether the format implements ``write``."""
        return type(self).write is not Format.write

    # Detect

    def detect(self, file: InputFile) -> bool:
        """Return whether the file looks like this format, by its name and bytes alone."""
        return False

    def collect_file(self, file: InputFile, access: FileAccess, variables: Variables) -> FileSet:
        """Return a file that the user named, with its role, and any files that belong to it."""
        return FileSet((file,))

    def collect_folder(
        self, folder: Path, access: FileAccess, variables: Variables
    ) -> FileSet | None:
        """Return the files of a project folder, or None if it is not a project of this tool.

        Without an override, a folder's YAML and JSON files are offered to ``detect``.
        """
        return None

    def suggest_folders(self, folder: Path) -> Iterable[Path]:
        """Return the project folders below a folder, for which ``collect_folder`` is called."""
        return ()

    def list_clusters(self, files: Sequence[InputFile]) -> Sequence[str]:
        """Return the values of ``cluster`` that ``parse`` accepts, if there can be several."""
        return ()

    # Read and validate

    def parse(self, files: Sequence[InputFile], name: str, cluster: str) -> ParsedDocuments:
        """Parse the files into documents with line numbers. The default parses YAML and JSON.

        Raises:
            DocumentError: a file has a syntax error.
        """
        return parse_yaml_files(files, name)

    def detect_release(self, parsed: ParsedDocuments, catalog: Catalog) -> str:
        """Return the tool release to assume when the user names none."""
        return ""

    def assumes_release(self, parsed: ParsedDocuments) -> bool:
        """Return whether ``detect_release`` is a guess that findings depend on."""
        return False

    def read(self, parsed: ParsedDocuments, catalog: Catalog, release: str) -> ReadResult:
        """Convert the documents to a design. Invalid values are left out for ``validate``.

        Raises:
            LocatedDocumentError: the documents describe no cluster.
        """
        raise NotImplementedError

    def validate(
        self, parsed: ParsedDocuments, catalog: Catalog, release: str
    ) -> Iterable[Diagnostic]:
        """Report what the tool would reject or silently misinterpret."""
        return ()

    def describe_place(self, documents: Sequence[Tree], place: Place) -> str:
        """Return ``place`` in the file's own terms: ``InstanceGroup[nodes].spec.subnets[0]``."""
        if not place or not isinstance(place[0], int) or place[0] >= len(documents):
            return ""
        document = documents[place[0]]
        kind, metadata = document.get("kind"), document.get("metadata")
        name = metadata.get("name") if isinstance(metadata, dict) else None
        text = ""
        if len(documents) > 1 and isinstance(kind, str):
            text = printable(kind)
            if isinstance(name, str) and kind != "Cluster":
                text += f"[{printable(name)}]"
        for part in place[1:]:
            if isinstance(part, int) or not _PLAIN_KEY.fullmatch(part):
                text += f"[{printable(str(part))}]"
            else:
                text += f".{part}" if text else part
        return text

    # Write

    def write(self, design: Design, catalog: Catalog) -> Export:
        """Export the design. The same input must give the same text.

        Raises:
            ExportError: the format cannot express the design.
        """
        raise NotImplementedError

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        """Report what ``write`` does with each field, even for a design that it rejects."""
        return ()

    def versions(self) -> tuple[str, ...]:
        """Return the tool releases that ``write`` supports, the default first."""
        return ()

    # Write changes back

    def patch(
        self,
        files: Sequence[InputFile],
        name: str,
        changes: Mapping[str, Any],
        catalog: Catalog,
        cluster: str = "",
    ) -> tuple[dict[str, str], list[FieldEdit]]:
        """Apply new values, keyed by design path. Return each file's text and each outcome.

        The default edits nothing and lists every change as a manual step.
        """
        manual = [
            FieldEdit(
                path,
                new,
                where=name,
                effect="the effect on a running cluster is unknown",
                made=False,
            )
            for path, new in changes.items()
        ]
        return {file.name: file.text for file in files}, manual

    def can_patch(
        self,
        files: Sequence[InputFile],
        name: str,
        changes: Mapping[str, Any],
        catalog: Catalog,
        cluster: str,
        *,
        imported: ImportResult,
    ) -> bool:
        """Return whether ``patch`` can make all changes. ``imported`` was read from ``files``.

        ``check`` asks this for each finding. The default tries the changes. A format that merges
        exports would have to load its exporter for that, and goes by ``uncertain_fields``.
        """
        if self.merges_exports:
            return not any(path.endswith(self.uncertain_fields) for path in changes)
        _, edits = self.patch(files, name, changes, catalog, cluster)
        return bool(edits) and all(edit.made for edit in edits)

    def inspect_patches(
        self, files: Sequence[InputFile], imported: ImportResult, catalog: Catalog
    ) -> Callable[[Mapping[str, Any]], EditFacts] | None:
        """Return a function that says what applying a patch does, without verifying the patch.

        None means that the changed design shows everything.
        """
        return None

    def merge(
        self, parsed: ParsedDocuments, change: ExportChange, catalog: Catalog
    ) -> Sequence[DocumentEdit]:
        """Return the edits that apply the difference between two exports to the user's YAML.

        Raises:
            NotMergedError: the file has no place for the change.
        """
        from advisor.formats.yaml.merge import compute_three_way_edits

        return compute_three_way_edits(
            list(parsed.documents), change.exported_before, change.exported_after
        )

    def plan_rollout(self, edit: EditedFiles) -> Rollout:
        """Return the commands that apply an edit to a running cluster. The default has none."""
        from advisor.formats.editing.rollout import Rollout

        return Rollout()

    def split_export(self, changed: Export, before: Export) -> Export:
        """Split a merged file into the separate files that the tool needs."""
        return changed


class ManifestFormat(Format):
    """A bundled YAML or JSON format. One file can mix these, so each document has an owner."""

    keeps_source = True
    merges_exports = True
    unknown_fields: tuple[str, ...] = ()

    api_groups: tuple[str, ...] = ()
    """The tool's Kubernetes API groups. Their subgroups are included."""
    keywords: tuple[str, ...] = ()
    """For a tool without API groups: every file contains one of these words."""
    cluster_pattern: bytes = rb"""\bkind["']?:\s*["']?Cluster(?:Config|Configuration)?\b"""
    """Matches a file that defines a cluster, as opposed to only its node groups or network."""
    marker_pattern: bytes = b""
    """For a tool without API groups: matches its files, but few of a repository's other files."""
    part_pattern: bytes = b""
    """Matches a file that may belong to a cluster that is defined beside it; by default, any."""
    spans_files: bool = False
    """Whether a cluster is commonly split into several files, such as one for each node group."""
    auxiliary: bool = False
    """Whether its files are skipped in a folder where another tool creates the cluster."""

    def detect(self, file: InputFile) -> bool:
        """Return whether the file is worth parsing; ``owns`` gives the final answer."""
        return any(word.encode() in file.data for word in (*self.api_groups, *self.keywords))

    def owns(self, document: Tree) -> bool:
        """Return whether a parsed document belongs to this tool."""
        group = str(document.get("apiVersion")).partition("/")[0]
        return any(group == each or group.endswith(f".{each}") for each in self.api_groups)

    def is_companion(self, document: Tree) -> bool:
        """Return whether another tool's document is expected next to this tool's files."""
        return False

    def group_documents(self, documents: Sequence[Tree]) -> Mapping[str, Collection[int]]:
        """Return the numbers of each cluster's documents, by cluster name."""
        return {}

    def find_added_files(self, files: Sequence[InputFile]) -> Mapping[str, Sequence[InputFile]]:
        """Return those that only look like clusters and add to another, by that file's name."""
        return {}

    def find_prerequisites(self, file: InputFile, others: Sequence[InputFile]) -> list[InputFile]:
        """Return the files of other tools that create a part of the cluster in ``file``."""
        return []

    def fill_placeholders(self, parsed: ParsedDocuments) -> ParsedDocuments:
        """Return the documents with the values that those files give to their placeholders."""
        return parsed

    def list_links(self, documents: Sequence[Tree]) -> FileLinks:
        """Return the names that join one file's documents with those in other files."""
        return FileLinks()

    def describe_edit_risks(
        self, before: Sequence[Tree], after: Sequence[Tree], *, overrides_parameters: bool
    ) -> Iterable[str]:
        """Describe the effects on a running cluster that the diff of an edit does not show.

        ``overrides_parameters`` is whether the printed commands pass the changed parameters.
        """
        return ()

    def list_groups_with_boot_commands(self, documents: Sequence[Tree]) -> list[str]:
        """Return the node groups that run commands of the user when a node starts."""
        return []

    def find_node_group_replacements(
        self, before: Sequence[Tree], after: Sequence[Tree]
    ) -> list[NodeGroupReplacement]:
        """Return the node groups that need a new name to take an edit."""
        return []

    def list_cluster_replacement_causes(self, before: str, after: str) -> list[str]:
        """Return the edited properties for which the tool would recreate the cluster."""
        return []


def parse_yaml_files(files: Sequence[InputFile], name: str) -> ParsedDocuments:
    """Parse YAML or JSON files into one sequence of documents."""
    from advisor.formats.yaml.documents import concatenate_documents, parse_documents

    return concatenate_documents(
        name, [parse_documents(each.data, name=each.name) for each in files]
    )


def is_design(document: Tree) -> bool:
    """Return whether a parsed document is a k8s-advisor design."""
    return "apiVersion" not in document and not _DESIGN_KEYS.isdisjoint(document)
