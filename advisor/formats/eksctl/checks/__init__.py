"""Validate a ClusterConfig as eksctl does, and report settings that eksctl silently ignores.

The checks are ported from eksctl 0.230.0 and updated from later release notes. They run in eksctl's
order: decoding, the ``eksctl create cluster`` loader, validation, and then failures that eksctl or
AWS detects during cluster creation.

Start with ``validate_config``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.catalog import Catalog
from advisor.formats.eksctl.checks import cel_environment
from advisor.formats.eksctl.checks.config import DecodedClusterConfig
from advisor.formats.eksctl.checks.schema import (
    ClusterConfigDecoder,
    build_diagnostic,
    check_kind_and_api_version,
)
from advisor.formats.import_result import Diagnostic
from advisor.formats.importing.file_checks import is_within_invalid_value
from advisor.formats.yaml.documents import ParsedDocuments, Tree

_NOT_A_CONFIG: Final = 9


def validate_config(
    documents: Sequence[Tree], catalog: Catalog, release: str
) -> Iterator[Diagnostic]:
    """Yield all findings for an eksctl config, as checked by the given eksctl release.

    eksctl stops at its first error. This reports every error, in the order eksctl would hit them.
    """
    if not documents:
        return
    document = documents[0]
    yield from check_kind_and_api_version(document)
    decoded = ClusterConfigDecoder(document, release)
    yield from decoded.diagnostics
    broken = {each.place for each in decoded.diagnostics}
    config = DecodedClusterConfig(decoded.tree, catalog, release)
    for found in cel_environment.run_declared_checks(config):
        if not is_within_invalid_value(found.place, broken):
            yield found
    yield from _report_ignored_documents(documents)


def _report_ignored_documents(documents: Sequence[Tree]) -> Iterator[Diagnostic]:
    for i in range(1, len(documents)):
        found = build_diagnostic(
            10,
            (),
            "eksctl reads only the first YAML document in a file and silently ignores this one.",
            "Move this document to a separate file.",
        )
        yield Diagnostic(
            found.check, found.severity, (i,), found.message, found.remedy, title=found.title
        )


def check_config_not_in_list(foreign: ParsedDocuments) -> Iterator[Diagnostic]:
    """Report a config that is wrapped in a list (ParseConfig in eksctl 0.230, pkg/eks/api.go)."""
    if foreign.lists:
        yield build_diagnostic(
            _NOT_A_CONFIG,
            (),
            "The ClusterConfig is inside a list, but eksctl requires a single config per file.",
            "Move the ClusterConfig to the top level of the file.",
        )
