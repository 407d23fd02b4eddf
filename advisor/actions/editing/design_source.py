"""Find the files that a design was imported from, and read them as they are now."""

from __future__ import annotations

import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from enum import Enum, auto
from pathlib import Path

from advisor import presets
from advisor.actions.editing.cluster_files import ClusterFiles
from advisor.actions.editing.earlier_records import read_earlier_base
from advisor.actions.editing.rewrite import open_original_file
from advisor.actions.loading.load import MultipleClustersError
from advisor.catalog import Catalog
from advisor.errors import AdvisorError
from advisor.formats.reader_context import slugify_name
from advisor.formats.registry import get_reader
from advisor.inputs import InputOptions, resolve, split_clusters
from advisor.inputs.clusters import match_clusters
from advisor.model.design import Design, is_imported
from advisor.model.documents.baseline import read_baseline
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.source_location import SourceLocation
from advisor.model.text import printable
from advisor.model.vocabulary import ApiDns, Tool
from advisor.session import DesignEvaluator
from advisor.store.designs import DesignStore
from advisor.store.origins import find_design_folder, make_absolute


class Relation(Enum):
    """How files of the same cluster relate to those that a design records."""

    OWN = auto()
    """The recorded files, where they were or after a move."""
    CLONE = auto()
    """Their counterpart in another clone, which may lack what the design has written."""
    COPY = auto()
    """Any other files, such as a preview. Writing to them leaves the design as it is."""


class OtherClusterError(AdvisorError):
    """The files define another cluster than the design."""


@dataclass(frozen=True, repr=False)
class DesignSource:
    """What is known about the files of an imported design."""

    format: str
    text: str | None = None
    """The file as it was imported or last written; None if no copy is kept, as for Terraform."""
    location: SourceLocation | None = None
    """With absolute paths. None for standard input, or an import by an earlier release."""
    relation: Relation = Relation.OWN
    earlier_base: Design | None = None
    """See ``earlier_records``."""

    def at(self, path: Path, relation: Relation = Relation.OWN) -> DesignSource:
        """Return the source with its files at ``path``. Its variables files move with them."""
        old = self.location or SourceLocation(format=self.format, path=".")
        new = os.path.normpath(path.absolute())
        var_files = tuple(_move_file(name, old.path, new) for name in old.var_files)
        location = old.model_copy(update={"path": new, "var_files": var_files})
        return replace(self, location=location, relation=relation)

    @property
    def is_copy(self) -> bool:
        """Whether writing to these files leaves the design as it is."""
        return self.relation is Relation.COPY

    @property
    def is_located(self) -> bool:
        """Whether the files are still where they were."""
        return self.location is not None and os.path.lexists(self.location.path)

    def read_files(
        self,
        design: Design,
        catalog: Catalog,
        evaluator: DesignEvaluator,
        environment: Mapping[str, str],
    ) -> ClusterFiles:
        """Read the files from disk.

        Raises:
            AdvisorError: They are missing or invalid, or do not define the cluster of ``design``.
        """
        location, base = self.location, self._read_base(design, catalog)
        assert location is not None, "the caller asks where the files are"
        options = InputOptions(
            var_files=tuple(map(shorten_path, location.var_files)),
            workspace=location.workspace,
            cluster=location.cluster,
            format=self.format,
            environment=environment,
        )
        reference = shorten_path(location.path)
        reference = f"./{reference}" if reference in presets.names() else reference
        parts = split_clusters(resolve(reference, options, one_cluster=True))
        matching = parts if len(parts) == 1 else match_clusters(parts, base.name)
        if len(matching) != 1:
            raise MultipleClustersError(reference, [part.label for part in parts])
        (resolved,) = matching
        imported = resolved.read(catalog)
        if other := describe_other_cluster(imported.design, base):
            raise OtherClusterError(
                f"{printable(reference, 300)} defines {other}.",
                hint="Nothing was written. Choose another path, or import the files again.",
            )
        options = resolved.apply_to(options)
        return ClusterFiles(resolved, imported.design, imported, catalog, evaluator, "", options)

    def _read_base(self, design: Design, catalog: Catalog) -> Design:
        """Return the cluster as its files name it. The user may have renamed the design since."""
        if self.earlier_base is not None:
            return self.earlier_base
        if self.text is not None:
            return open_original_file(self.text, self.format, catalog).design
        return (read_baseline(design) or design).model_copy(update={"origin": design.origin})


def describe_other_cluster(found: Design, wanted: Design) -> str:
    """Say how ``found`` differs from ``wanted`` in its name or known Region, if it does."""
    if found.name != wanted.name and not _share_kops_name(found, wanted):
        return f'the cluster "{found.name}", not "{wanted.name}"'
    for get_part in (_get_known_region, _get_kops_domain):
        actual, expected = get_part(found), get_part(wanted)
        if actual and expected and actual != expected:
            return (
                f'the cluster "{found.name}" in {printable(actual)}, not in {printable(expected)}'
            )
    return ""


def _share_kops_name(found: Design, wanted: Design) -> bool:
    """A kops cluster keeps its name when it stops using DNS, but its design then has all of it."""
    designs = (found, wanted)
    if any(design.provisioner.tool is not Tool.KOPS for design in designs):
        return False
    has_no_dns = any(design.control_plane.dns == ApiDns.NONE for design in designs)
    return has_no_dns and _get_full_kops_name(found) == _get_full_kops_name(wanted)


def _get_full_kops_name(design: Design) -> str:
    plane = design.control_plane
    if plane.dns == ApiDns.NONE:
        return design.name
    domain = "k8s.local" if plane.dns == ApiDns.GOSSIP else plane.dns_zone or ""
    return slugify_name(f"{design.name}.{domain}")


def _get_known_region(design: Design) -> str | None:
    is_unknown = is_assumed(design.origin.assumed, "placement.region")
    return None if is_unknown else design.placement.region


def _get_kops_domain(design: Design) -> str | None:
    """The domain is a part of a kops cluster's name that the design's name lacks."""
    return design.control_plane.dns_zone if design.provisioner.tool is Tool.KOPS else None


def _move_file(name: str, old: str, new: str) -> str:
    moved = Path(os.path.normpath(Path(new, os.path.relpath(name, old))))
    # A file inside the old folder must not be edited for the new one, even if that lacks it.
    return str(moved) if moved.exists() or Path(name).is_relative_to(old) else name


def find_design_source(
    design: Design, text: str | None, design_file: Path | None, store: DesignStore | None
) -> DesignSource | None:
    """Return the source of a design that is stored in ``design_file``; None if it has none.

    ``text`` is the stored copy of the imported file.
    """
    origin = design.origin
    source_format = origin.location.format if origin.location else origin.tool
    if source_format is None and is_imported(design) and not origin.running:
        # An earlier import of Terraform files or of joined eksctl configs records neither.
        tool = design.provisioner.tool
        source_format = tool if tool in (Tool.TERRAFORM, Tool.EKSCTL) else None
    if source_format is None:
        return None
    location = origin.location
    if location is not None:
        folder = find_design_folder(design, design_file) if design_file else Path()
        location = make_absolute(location, folder)
    try:
        get_reader(source_format)
    except AdvisorError:  # a plug-in that is no longer installed
        return None
    earlier = read_earlier_base(design, design_file, store) if design_file and store else None
    return DesignSource(str(source_format), text, location, earlier_base=earlier)


def shorten_path(path: str) -> str:
    """Return an absolute ``path`` as the user would type it in the working directory."""
    with suppress(ValueError, OSError):
        return str(Path(path).relative_to(Path.cwd()))
    return path
