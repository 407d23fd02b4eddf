"""Import Cluster API and CAPA manifests as a design.

Unset fields get the values from the defaults, webhooks and services of CAPA 2.13. Both v1beta1 and
v1beta2 objects are supported.

Start with ``cluster``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from advisor.formats.capa.reading import checks
from advisor.formats.capa.reading.cluster import map_readings_to_source, read_manifests
from advisor.formats.capa.reading.connection_checks import check_connections
from advisor.formats.capa.reading.kubeadm_checks import (
    check_cloud_provider,
    check_kubeadm_sections,
)
from advisor.formats.import_result import Diagnostic, ImportedField
from advisor.formats.yaml.documents import Tree

if TYPE_CHECKING:
    from advisor.catalog import Catalog


def read(
    documents: Sequence[Tree], catalog: Catalog
) -> tuple[dict[str, Any], Sequence[ImportedField]]:
    """Read the manifests into a design tree; see ``Format``."""
    case, _ = read_manifests(documents, catalog)
    return case.record.tree, map_readings_to_source(case)


def diagnostics(documents: Sequence[Tree], catalog: Catalog) -> Iterable[Diagnostic]:
    """Return manifest errors that the design rules do not cover; see ``Format``."""
    case, groups = read_manifests(documents, catalog)
    yield from checks.diagnostics(documents)
    yield from check_kubeadm_sections(documents)
    yield from check_cloud_provider(case, groups)
    yield from check_connections(case, groups)
