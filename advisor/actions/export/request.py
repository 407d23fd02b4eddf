"""What decides how an export reaches its destination, for the command line and the wizard."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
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
    design_file: Path | None
    catalog: Catalog
    evaluator: DesignEvaluator
    environment: Mapping[str, str]
    store: DesignStore
    loaded: ClusterFiles | None = None
    """The other tool's files, if the design was only just read from them."""
    opened: Design | None = None
    """The design as it was read from ``design_file``, if it was changed since."""
    digest: str | None = None
    """Of ``design_file`` at that time. It shows whether someone edits the file meanwhile."""
    uncreated_folder: Path | None = None
    """The folder whose cluster was not created, as the user has just said."""

    @classmethod
    def from_cluster(cls, cluster: Cluster, store: DesignStore) -> ExportRequest:
        """Return the request for a cluster that a command has loaded."""
        design, context, saved = (
            cluster.without_manifests.design,
            cluster.context,
            cluster.input.saved,
        )
        design_file = saved.path if saved and cluster.imported is None else None
        digest = saved.digest if saved else None
        services = context.catalog, context.evaluate, cluster.options.environment, store
        if not (cluster.imported or design.origin.location or is_imported(design)):
            return cls(design, None, design_file, *services, digest=digest)
        from advisor.actions.editing.cluster_files import ClusterFiles  # slow to import
        from advisor.actions.editing.design_source import DesignSource, find_design_source

        text = cluster.original_text().text
        if cluster.imported is None:
            found = find_design_source(design, text, design_file, store)
            return cls(design, found, design_file, *services, digest=digest)
        text = text if cluster.keeps_source else None
        source = DesignSource(cluster.imported.source, text, cluster.locate_source())
        files = ClusterFiles.from_cluster(cluster)
        return cls(record_baseline(design), source, None, *services, files)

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
