"""Validate manifests as kops does, and report settings that kops silently ignores.

The checks are ported from kops 1.36.2. They run in kops order: decoding, conversion to the internal
API, ``kops create -f`` validation, and then the errors that ``kops update cluster`` raises while it
applies defaults and builds its tasks.

Start with ``validate_manifests``.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from advisor.catalog import Catalog
from advisor.formats.import_result import Diagnostic
from advisor.formats.importing.file_checks import is_within_invalid_value
from advisor.formats.kops.checks import cel_environment, documents
from advisor.formats.kops.checks.catalogue import adjust_severity_for_release
from advisor.formats.kops.checks.decoding import (
    DecodedInstanceGroup,
    DecodedKopsCluster,
    KopsManifestDecoder,
    build_cluster,
    build_instance_group,
    check_kind_and_api_version,
    is_decodable,
)
from advisor.formats.yaml.documents import Tree


def validate_manifests(
    given: Sequence[Tree], catalog: Catalog, release: str
) -> Iterator[Diagnostic]:
    """Yield all findings for kops manifests, as checked by the given kops release.

    kops stops at the first invalid document. This reports every error, in the order kops would hit
    them. Locations refer to the documents as they were read.
    """
    decoded: dict[int, KopsManifestDecoder] = {}
    for number, document in enumerate(given):
        yield from check_kind_and_api_version(number, document)
        if is_decodable(document):
            decoded[number] = KopsManifestDecoder(number, document)
            yield from decoded[number].diagnostics
    broken = {each.place for one in decoded.values() for each in one.diagnostics}
    yield from documents.check_document_references(decoded)
    cluster = _build_first_cluster(decoded, catalog, release)
    if cluster is None:
        return
    for found in cel_environment.run_declared_checks(cluster):
        if not is_within_invalid_value(found.place, broken):
            yield adjust_severity_for_release(release, found)


def _build_first_cluster(
    decoded: dict[int, KopsManifestDecoder], catalog: Catalog, release: str
) -> DecodedKopsCluster | None:
    """Return the first Cluster with all instance groups in the file, or None."""
    found: tuple[DecodedInstanceGroup, ...] = tuple(
        build_instance_group(number, each.tree)
        for number, each in decoded.items()
        if each.kind == "InstanceGroup"
    )
    for number, each in decoded.items():
        if each.kind == "Cluster":
            return build_cluster(number, each.tree, found, catalog, release)
    return None
