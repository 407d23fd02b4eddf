"""Import templates of EKS clusters, and of self-managed clusters that k8s-advisor exported.

Start with ``reader``.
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
    """Read the templates into a design tree; see ``Format``."""
    from advisor.formats.cloudformation.reading.reader import read_templates

    record = read_templates(documents, catalog)
    return record.tree, record.readings


def diagnostics(documents: Sequence[Tree]) -> Iterable[Diagnostic]:
    """Check the templates for settings that CloudFormation rejects; see ``Format``."""
    from advisor.formats.cloudformation.reading import checks

    return checks.check_templates(documents)
