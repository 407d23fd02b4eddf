"""kops' own verdict on manifests, and what it takes in silence.

Ported from the source of kops 1.36.2, in the order in which it looks: decoding, the conversion to
its own form, validation by ``kops create -f``, and what ``kops update cluster`` refuses when it
fills in the rest and builds the tasks.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from advisor.catalog import Catalog
from advisor.formats.checks import within
from advisor.formats.imported import Diagnostic
from advisor.formats.kops.checks import declared, documents
from advisor.formats.kops.checks.catalogue import as_of
from advisor.formats.kops.checks.manifests import (
    Cluster,
    Decoded,
    Group,
    cluster_of,
    group_of,
    header,
    is_sound,
)
from advisor.formats.yaml.documents import Tree


def diagnostics(given: Sequence[Tree], catalog: Catalog, release: str) -> Iterator[Diagnostic]:
    """What this release of kops, or a reader who knows it, has against manifests.

    kops stops at the first document it refuses; these are all refusals, those it would meet first
    in front. Places are those of the documents as they were read.
    """
    decoded: dict[int, Decoded] = {}
    for number, document in enumerate(given):
        yield from header(number, document)
        if is_sound(document):
            decoded[number] = Decoded(number, document)
            yield from decoded[number].diagnostics
    broken = {each.place for one in decoded.values() for each in one.diagnostics}
    yield from documents.diagnostics(decoded)
    cluster = _cluster(decoded, catalog, release)
    if cluster is None:
        return
    for found in declared.diagnostics(cluster):
        if not within(found.place, broken):
            yield as_of(release, found)


def _cluster(decoded: dict[int, Decoded], catalog: Catalog, release: str) -> Cluster | None:
    """The first Cluster with all groups of the file."""
    found: tuple[Group, ...] = tuple(
        group_of(number, each.tree)
        for number, each in decoded.items()
        if each.kind == "InstanceGroup"
    )
    for number, each in decoded.items():
        if each.kind == "Cluster":
            return cluster_of(number, each.tree, found, catalog, release)
    return None
