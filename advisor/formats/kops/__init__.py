"""Export, import and validate kops manifests (``kops.k8s.io/v1alpha2``).

Exports avoid the pitfalls found in the validation and model code of kops 1.36.2.

Imports follow kops 1.36.2, and 1.37.0 where it differs. An omitted field gets the default from the
kops conversion, cloudup and model packages, which can differ from what ``kops create cluster``
would write.

Start with ``export``. ``reading`` imports manifests, ``checks`` validates them, and ``patch`` edits
them.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import TYPE_CHECKING, Any

from advisor.catalog import Catalog
from advisor.errors import UnsupportedControlPlaneError
from advisor.formats.import_result import Diagnostic, ImportedField
from advisor.formats.kops.releases import VERSIONS, WRITTEN_FOR, select_export_release
from advisor.formats.yaml.documents import Tree
from advisor.model import paths
from advisor.model.design import Design

if TYPE_CHECKING:
    from advisor.formats.coverage import Coverage
    from advisor.formats.exporting.bundle_model.routing import Routing
    from advisor.formats.exporting.change_plan import ChangePlan
    from advisor.formats.exporting.history import History
    from advisor.formats.exporting.result import Export, ExportFile
    from advisor.formats.kops.draft import KopsExportContext

__all__ = [
    "VERSIONS",
    "WRITTEN_FOR",
    "Kops",
    "KopsReader",
    "build_manifests",
    "by_release",
    "coverage",
    "export",
    "get_reader_for_release",
    "manifests",
]


def export(design: Design, catalog: Catalog, routing: Routing | None = None) -> Export:
    """Export ``design`` as kops manifests, with instructions in the header.

    Raises:
        ExportError: The design uses EKS, has no supported node group, lacks a subnet in an AZ, or
        uses DNS without a hosted zone.
    """
    # Imported here, because reading a file does not need them.
    from advisor.formats.bundle.files import complete_export
    from advisor.formats.exporting.yaml_documents import build_yaml_export
    from advisor.formats.kops.ami_pins import pins_amis, render_pin_script
    from advisor.formats.kops.draft import KopsExportContext
    from advisor.formats.kops.instructions import (
        build_header,
        describe_deployment,
        list_delete_steps,
        list_environment_commands,
    )
    from advisor.formats.kops.isolation import render_endpoint_files
    from advisor.formats.kops.restore_script import render_restore_script

    documents = build_manifests(design, catalog)
    draft = KopsExportContext(design, catalog, select_export_release(design))
    deployment = describe_deployment(draft)
    header = build_header(draft, deployment)
    own = build_yaml_export(
        "kops", draft, documents, header=header, coverage=coverage(design, catalog)
    )
    own = replace(own, files=(*own.files, *render_endpoint_files(draft)))

    def render_scripts() -> tuple[ExportFile, ...]:
        restore = render_restore_script(draft)
        if not pins_amis(design):
            return (restore,)
        return (render_pin_script(draft, documents, list_environment_commands(draft)), restore)

    return complete_export(
        replace(own, render_deployment=render_scripts),
        deployment,
        delete=list_delete_steps(draft),
        change=partial(_plan_change, draft),
        exporter=export,
        routing=routing,
    )


def _plan_change(
    draft: KopsExportContext, files: Mapping[str, str], history: History
) -> ChangePlan:
    from advisor.formats.kops.planner.folder import plan_change  # only a folder needs it

    return plan_change(draft, files, history)


def build_manifests(design: Design, catalog: Catalog) -> list[dict[str, Any]]:
    """Build the annotated Cluster document, followed by its instance groups.

    Raises:
        ExportError: See ``export``.
    """
    from advisor.formats.kops.account import add_account_settings
    from advisor.formats.kops.cluster import build_cluster
    from advisor.formats.kops.draft import KopsExportContext
    from advisor.formats.kops.instance_groups import build_instance_groups
    from advisor.formats.kops.network import KopsSubnetLayout

    if design.control_plane.managed:
        raise UnsupportedControlPlaneError(
            f"Cannot export {design.name!r} to kops: the design uses EKS (control_plane.managed), "
            f"but kops creates only self-managed control planes.",
            hint="Export it to eksctl, cloudformation or terraform.",
        )
    draft = KopsExportContext(design, catalog, select_export_release(design))
    subnets = KopsSubnetLayout(design)
    cluster = add_account_settings(build_cluster(draft, subnets), draft)
    return [cluster, *build_instance_groups(draft, subnets)]


def coverage(design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """Return how the export covers each field of ``design``, even if ``export`` would fail."""
    from advisor.formats.bundle.coverage import add_deployment_coverage
    from advisor.formats.coverage import assess
    from advisor.formats.kops.coverage_table import build_coverage_table
    from advisor.formats.kops.draft import KopsExportContext
    from advisor.formats.kops.installation import resolve_kops_installation

    draft = KopsExportContext(design, catalog, select_export_release(design))
    own = assess(design, build_coverage_table(draft))
    as_deployed = design
    if not design.etcd.backup.enabled:  # etcd-manager takes backups anyway
        as_deployed = paths.replace(design, {"etcd.backup.enabled": True})
    return add_deployment_coverage(own, as_deployed, resolve_kops_installation(draft))


@dataclass(frozen=True, slots=True)
class KopsReader:
    """Reads and validates manifests as one kops release does."""

    release: str

    def read(
        self, documents: Sequence[Tree], catalog: Catalog
    ) -> tuple[dict[str, Any], Sequence[ImportedField]]:
        """Import the manifests as a design tree; see ``Format``."""
        from advisor.formats.kops.reading.cluster import import_manifests

        record = import_manifests(documents, catalog, self.release).record
        return record.tree, record.readings

    def diagnostics(self, documents: Sequence[Tree], catalog: Catalog) -> Iterable[Diagnostic]:
        """Return what kops would reject or silently ignore in the manifests; see ``Format``."""
        from advisor.formats.kops import checks
        from advisor.formats.kops.releases import report_unknown_fields

        yield from report_unknown_fields(documents, self.release)
        yield from checks.validate_manifests(documents, catalog, self.release)


def get_reader_for_release(release: str) -> KopsReader:
    """Return the manifest reader for a kops release."""
    return KopsReader(release)


# Former names, kept for compatibility.
Kops = KopsReader
by_release = get_reader_for_release
manifests = build_manifests
