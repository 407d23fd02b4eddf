"""A placeholder in place of any scalar gives a result with a gap, and no new error."""

from __future__ import annotations

import random
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from advisor.actions.context import Context
from advisor.formats.import_result import ImportResult, ValueOrigin, with_file_findings
from advisor.formats.importer import import_file
from advisor.formats.yaml.splice import compose_documents
from advisor.model.imported.assumed_fields import knowledge
from advisor.rules import Severity
from tests.corpus.program import DAY

FILES = sorted(Path(__file__).parent.glob("manifests/*.yaml"))
SPELLINGS = ("${UNSET}", "$UNSET", "{{ unset }}", "<UNSET>")
SAMPLE_PER_FILE = 5
NOT_REPLACED = (
    *("apiVersion", "kind", "Type", "AWSTemplateFormatVersion"),  # they identify the format
    *("Fn::Sub", "Description"),  # "${...}" is no placeholder in these
)


class Replacement(NamedTuple):
    place: tuple
    start: int
    end: int
    spelling: str


@cache
def get_context() -> Context:
    return Context.create(at=DAY)


def check(text: str) -> tuple[ImportResult, set[str]]:
    """Return the import of a file, and the IDs of its errors."""
    context = get_context()
    imported = import_file(text.encode(), "cluster.yaml", catalog=context.catalog)
    findings = with_file_findings(context.evaluate(imported.design), imported).findings.fired
    return imported, {finding.rule for finding in findings if finding.severity is Severity.ERROR}


def iter_scalar_nodes(node: yaml.Node, place: tuple) -> Iterator[tuple[tuple, yaml.Node]]:
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield from iter_scalar_nodes(value, (*place, key.value))
    elif isinstance(node, yaml.SequenceNode):
        for index, value in enumerate(node.value):
            yield from iter_scalar_nodes(value, (*place, index))
    elif node.value and node.style not in ("|", ">"):
        yield place, node


def list_replacements(text: str, imported: ImportResult) -> list[Replacement]:
    """List the scalars at which a field is read, and the elements of the lists that are."""
    read = {reading.place for reading in imported.readings + imported.declarations if reading.path}
    nodes = (
        pair
        for number, root in enumerate(compose_documents(text)[0])
        for pair in iter_scalar_nodes(root, (number,))
    )
    return [
        Replacement(place, node.start_mark.index, node.end_mark.index, SPELLINGS[number % 4])
        for number, (place, node) in enumerate(nodes)
        if (place in read or place[:-1] in read) and place[-1] not in NOT_REPLACED
        if text[node.start_mark.index] != "&"  # other lines refer to an anchor
    ]


def find_faults(text: str, replacement: Replacement, original: tuple) -> Iterator[str]:
    place, start, end, spelling = replacement
    imported, errors = check(text[:start] + spelling + text[end:])
    design = imported.design
    if not any(gap.subject == spelling for gap in design.origin.gaps):
        yield "no gap"
    if new_errors := errors - original[1]:
        yield f"new errors {sorted(new_errors)}"
    for reading in original[0].of(ValueOrigin.READ):
        is_same_field = any(other.path == reading.path for other in imported.readings)
        if (
            reading.place == place
            and is_same_field
            and not knowledge(design, reading.path).is_stand_in
        ):
            now = next(other.value for other in imported.readings if other.path == reading.path)
            if now != reading.value:
                yield f"{reading.path} is {now!r}, as if that were known"


@pytest.mark.long
@pytest.mark.parametrize("file", FILES, ids=lambda file: file.stem)
def test_placeholder_gives_a_gap_and_no_new_error(file, request):
    text = file.read_text("utf-8")
    original = check(text)
    replacements = list_replacements(text, original[0])
    if not request.config.option.exhaustive:
        replacements = random.Random(file.stem).sample(replacements, SAMPLE_PER_FILE)
    faults = [
        f"{replacement.place}: {fault}"
        for replacement in replacements
        for fault in find_faults(text, replacement, original)
    ]
    assert not faults, "\n".join(faults)
