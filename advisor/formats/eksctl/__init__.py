"""Export, import and validate eksctl configs (``eksctl.io/v1alpha5``).

An export is a ClusterConfig plus extra files for what a ClusterConfig cannot hold. It targets
eksctl 0.230 and avoids the pitfalls found in the loader, validation and template code of 0.230.0.

Start with ``export``. ``reading`` imports a config, and ``checks`` validates it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, Final

from advisor.catalog import Catalog
from advisor.errors import UnsupportedControlPlaneError
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.exporting.versions import choose_tool_release
from advisor.formats.import_result import Diagnostic, ImportedField
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design
from advisor.model.vocabulary import Tool

if TYPE_CHECKING:
    from advisor.formats.coverage import Coverage
    from advisor.formats.exporting.bundle_model.routing import Routing
    from advisor.formats.exporting.change_plan import ChangePlan
    from advisor.formats.exporting.comments import Documents
    from advisor.formats.exporting.history import History
    from advisor.formats.exporting.result import Export

WRITTEN_FOR: Final = "0.230"
"""The eksctl release that exports target by default."""

VERSIONS: Final = (WRITTEN_FOR, "0.231", "0.232")
"""Supported eksctl releases. Per their release notes, later ones only add fields."""

_EXTRA_FILE_DESCRIPTIONS: Final = {
    "karpenter": "Karpenter NodePools and EC2NodeClasses",
    "nodepools": "Auto Mode NodePools",
    "nodegroups": "Node groups to add to the Auto Mode cluster",
    "storage": "Default StorageClass",
    "endpoints": "VPC endpoints (CloudFormation template)",
}
"""The description of each extra file in an export."""


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export ``design`` as a ClusterConfig and extra files, with instructions in the header.

    Raises:
        ExportError: The design is not EKS, eksctl cannot create or use its VPC, or a node group has
        no suitable AMI.
    """
    # Imported here, because reading a file does not need them.
    from advisor.formats.bundle.files import complete_export
    from advisor.formats.eksctl.instructions import (
        build_header,
        build_title,
        describe_deployment,
        list_delete_steps,
    )
    from advisor.formats.exporting.yaml_documents import CompanionFile, build_yaml_export

    config, further = build_documents(design, catalog)
    draft = EksctlExportContext(design, catalog, _select_release(design))
    beside = [
        CompanionFile(
            part,
            _EXTRA_FILE_DESCRIPTIONS[part],
            build_title(draft, _EXTRA_FILE_DESCRIPTIONS[part]),
            found,
        )
        for part, found in further.items()
    ]
    deployment = describe_deployment(draft)
    own = build_yaml_export(
        "eksctl",
        draft,
        [config],
        header=build_header(draft, deployment),
        coverage=coverage(design, catalog),
        companions=beside,
    )
    return complete_export(
        own,
        deployment,
        delete=list_delete_steps(draft),
        change=partial(_plan_change, draft),
        exporter=export,
        routing=routing,
    )


def _plan_change(
    draft: EksctlExportContext, files: Mapping[str, str], history: History
) -> ChangePlan:
    from advisor.formats.eksctl.planner.folder import plan_change  # only a folder needs it

    return plan_change(draft, files, history)


def build_documents(
    design: Design, catalog: Catalog
) -> tuple[dict[str, Any], dict[str, Documents]]:
    """Build the annotated ClusterConfig and the documents of the extra files.

    Raises:
        ExportError: See ``export``.
    """
    from advisor.formats.eksctl.cluster import build_cluster_config
    from advisor.formats.eksctl.extra_files import build_extra_files

    if not design.control_plane.managed:
        raise UnsupportedControlPlaneError(
            f"Cannot export {design.name!r} to eksctl: the design has a self-managed control "
            f"plane (control_plane.managed), but eksctl creates only EKS clusters.",
            hint="Export it to kops or cloudformation.",
        )
    draft = EksctlExportContext(design, catalog, _select_release(design))
    return build_cluster_config(draft), build_extra_files(draft)


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Return how the export covers each field of ``design``, even if ``export`` would fail."""
    from advisor.formats.bundle.coverage import add_deployment_coverage
    from advisor.formats.coverage import assess
    from advisor.formats.eksctl.coverage_table import build_coverage_table
    from advisor.formats.eksctl.instructions import resolve_eksctl_installation

    draft = EksctlExportContext(design, catalog, _select_release(design))
    own = assess(design, build_coverage_table(draft))
    return add_deployment_coverage(own, design, resolve_eksctl_installation(draft))


def _select_release(design: Design) -> str:
    return choose_tool_release(design, Tool.EKSCTL, VERSIONS)


@dataclass(frozen=True, slots=True)
class EksctlReader:
    """Reads and validates configs as one eksctl release does."""

    release: str

    def read(
        self, documents: Sequence[Tree], catalog: Catalog
    ) -> tuple[dict[str, Any], Sequence[ImportedField]]:
        """Import the config as a design tree; see ``Format``."""
        from advisor.formats.eksctl.reading.cluster import read_config

        record = read_config(documents, catalog, self.release)
        return record.tree, record.readings

    def diagnostics(self, documents: Sequence[Tree], catalog: Catalog) -> Iterable[Diagnostic]:
        """Return what eksctl would reject or silently ignore in the config; see ``Format``."""
        from advisor.formats.eksctl import checks

        return checks.validate_config(documents, catalog, self.release)


def get_reader_for_release(release: str) -> EksctlReader:
    """Return the config reader for an eksctl release."""
    return EksctlReader(release)
