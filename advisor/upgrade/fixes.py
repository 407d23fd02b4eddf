"""Build the edits that fix the breaking changes of an upgrade step."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from advisor.catalog import Catalog
from advisor.formats.kops.patch import build_containerd_migration_edits
from advisor.formats.yaml.merge import DocumentEdit, EditOperation
from advisor.upgrade.evidence import Place, find_path_in_documents, is_present
from advisor.upgrade.planning import DetectedBreakingChange, Step
from advisor.versions import parse_major_minor


def build_fix_edits(
    documents: Sequence[Mapping[str, Any]],
    met: Sequence[DetectedBreakingChange],
    step: Step,
    catalog: Catalog,
) -> Iterator[DocumentEdit]:
    """Yield the edits that fix the detected breaking changes, without duplicates."""
    gone: dict[Place, None] = {}
    made: dict[Place, DocumentEdit] = {}
    for each in met:
        fix = each.what.fix
        assert fix is not None, "only changes with an automatic fix are assigned to a step"
        for path in fix.remove:
            gone |= {
                place: None
                for place, value in find_path_in_documents(documents, path)
                if is_present(value)
            }
        for path, value in fix.set.items():
            made |= {edit.place: edit for edit in _build_set_edits(documents, path, value)}
    if any(place[-1] == "docker" for place in gone):
        made |= {edit.place: edit for edit in build_containerd_migration_edits(documents)}
    yield from made.values()
    yield from _build_kops_ami_edits(documents, met, step, catalog)
    for place in _collapse_removals(documents, gone):
        yield DocumentEdit(EditOperation.REMOVE, place)


def _collapse_removals(
    documents: Sequence[Mapping[str, Any]], gone: Mapping[Place, None]
) -> Iterator[Place]:
    """Yield the paths to remove, replacing a section's keys with the section if it becomes empty.

    Sections under ``networking`` are kept, because an empty one still selects the CNI.
    """
    done: set[Place] = set()
    for place in gone:
        parent = place[:-1]
        section: Any = documents
        for part in parent:
            section = section[part]
        empty = isinstance(section, Mapping) and all((*parent, key) in gone for key in section)
        if empty and len(parent) > 2 and parent[-2] != "networking":
            place = parent
        if place not in done and not any(place[:i] in gone for i in range(1, len(place))):
            done.add(place)
            yield place


def _build_set_edits(
    documents: Sequence[Mapping[str, Any]], path: str, value: Any
) -> Iterator[DocumentEdit]:
    """Yield edits that set ``path`` in every matching document, creating missing sections."""
    for place, _ in find_path_in_documents(documents, path):
        node: Any = documents[int(place[0])]
        depth = 1
        while depth < len(place) - 1 and isinstance(node.get(place[depth]), Mapping):
            node = node[place[depth]]
            depth += 1
        wanted = value
        for part in reversed(place[depth + 1 :]):
            wanted = {part: wanted}
        yield DocumentEdit(EditOperation.SET, place[: depth + 1], wanted)


def _build_kops_ami_edits(
    documents: Sequence[Mapping[str, Any]],
    met: Sequence[DetectedBreakingChange],
    step: Step,
    catalog: Catalog,
) -> Iterator[DocumentEdit]:
    """Yield edits that replace the AMIs which a breaking change names. Other AMIs are kept."""
    if step.rung.release is None:
        return
    unsuitable = {
        sight.place
        for each in met
        if each.what.fix and each.what.fix.image
        for sight in each.sights
    }
    release = parse_major_minor(step.rung.release.kops)
    stable = [each for each in catalog.upgrades.images if parse_major_minor(each.since) <= release]
    # An old kops release may have offered only an AMI that a later release drops.
    interim = [each.image for each in stable if each.gone]
    for place, image in find_path_in_documents(documents, "InstanceGroup.spec.image"):
        if place in unsuitable or image in interim:
            architecture = "arm64" if "arm64" in str(image) or "aarch64" in str(image) else "amd64"
            if matching := [each.image for each in stable if each.architecture == architecture]:
                yield DocumentEdit(EditOperation.SET, place, matching[-1])
