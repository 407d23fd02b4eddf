"""Import a kube-aws ``cluster.yaml`` (v0.9 to v0.16) and plan the migration from it.

Start with ``reader``, and then ``migration``.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Any

from advisor.formats.import_result import Diagnostic, ImportedField
from advisor.formats.yaml.documents import Tree

if TYPE_CHECKING:
    from advisor.catalog import Catalog


def read(
    documents: Sequence[Tree], catalog: Catalog
) -> tuple[dict[str, Any], Sequence[ImportedField]]:
    """Read the file into a design tree; see ``Format``."""
    from advisor.formats.kube_aws.reader import read_cluster

    record = read_cluster(documents, catalog)
    return record.tree, record.readings


def diagnostics(documents: Sequence[Tree], catalog: Catalog) -> Iterable[Diagnostic]:
    """Return the changes needed to migrate to a maintained tool; see ``Format``."""
    from advisor.formats.kube_aws.migration import find_migration_obstacles

    del catalog
    return find_migration_obstacles(documents)
