"""Collect the inputs of an export, in one form for the command line and the wizard."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING

from advisor.model.design import Design, is_imported
from advisor.model.documents.baseline import record_baseline

if TYPE_CHECKING:
    from advisor.actions.editing.cluster_files import ClusterFiles
    from advisor.actions.editing.design_source import DesignSource
    from advisor.actions.export.design_file import DesignPlace
    from advisor.actions.loading.cluster import Cluster
    from advisor.catalog import Catalog
    from advisor.session import DesignEvaluator
    from advisor.store.designs import DesignStore


@dataclass(frozen=True, eq=False, repr=False)
class ExportRequest:
    """A design, and what is known about the files that it came from."""

    design: Design
    source: DesignSource | None
    """The other tool's files that the design was imported from."""
    design_file: Path | None
    """Where the design is saved, if it is."""
    catalog: Catalog
    evaluator: DesignEvaluator
    environment: Mapping[str, str]
    store: DesignStore
    loaded: ClusterFiles | None = None
    """The other tool's files, if the design was only just read from them."""
    opened: Design | None = None
    """The design as it was read from ``design_file``, if it was changed since."""
    digest: str | None = None
    """The digest of ``design_file`` when it was read, to notice an edit made in the meantime."""
    uncreated_folder: Path | None = None
    """The folder whose cluster was not created, as the user has just said."""

    @classmethod
    def from_cluster(cls, cluster: Cluster, store: DesignStore) -> ExportRequest:
        """Return the request for a cluster that a command has loaded."""
        design = cluster.without_manifests.design
        request = cls(
            design=design,
            source=None,
            design_file=None,
            catalog=cluster.context.catalog,
            evaluator=cluster.context.evaluate,
            environment=cluster.options.environment,
            store=store,
        )
        if cluster.imported is not None:
            return _add_loaded_files(request, cluster, cluster.imported.source)
        if saved := cluster.input.saved:
            request = replace(request, design_file=saved.path, digest=saved.digest)
        if design.origin.location or is_imported(design):
            from advisor.actions.editing.design_source import find_design_source  # slow to import

            imported_text = cluster.original_text().text
            source = find_design_source(design, imported_text, request.design_file, store)
            request = replace(request, source=source)
        return request

    @property
    def is_import(self) -> bool:
        """Whether the design describes an existing cluster."""
        return self.source is not None or is_imported(self.design)

    def locate_design(self) -> DesignPlace:
        """Return where the design is kept, for an export to a folder."""
        from advisor.actions.export.design_file import DesignPlace  # slow to import

        return DesignPlace(
            self.design_file,
            self.store,
            self.opened or self.design,
            self.digest,
            self.uncreated_folder,
        )

    def read_files(self, source: DesignSource) -> ClusterFiles:
        """Read the design's cluster at the location of ``source``. Raises ``AdvisorError``."""
        return source.read_files(self.design, self.catalog, self.evaluator, self.environment)


def _add_loaded_files(request: ExportRequest, cluster: Cluster, file_format: str) -> ExportRequest:
    """Complete the request for a cluster that was read straight from another tool's files."""
    from advisor.actions.editing.cluster_files import ClusterFiles  # slow to import
    from advisor.actions.editing.design_source import DesignSource

    imported_text = cluster.original_text().text if cluster.keeps_source else None
    return replace(
        request,
        design=record_baseline(request.design),
        source=DesignSource(file_format, imported_text, cluster.locate_source()),
        loaded=ClusterFiles.from_cluster(cluster),
    )
