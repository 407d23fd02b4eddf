"""Manifests with something taken away, or of another type: read, edited or refused in words."""

from __future__ import annotations

import random
from collections.abc import Iterator
from copy import deepcopy
from typing import Any, Final

import pytest
import yaml

from advisor.actions.editing.rewrite import OriginalFile
from advisor.catalog import bundled
from advisor.errors import AdvisorError
from advisor.formats.importer import import_file
from advisor.model import paths
from tests.support.capa_shapes import SHAPES

CATALOG = bundled()
VALUES: Final = (
    None,
    "",
    [],
    {},
    "x",
    3,
    True,
    -1,
    "${X}",
    ["x"],
    [{}],
    {"name": "x"},
    [None],
    1.5,
)
MUTANTS: Final = 6


def places(tree: Any, at: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    pairs = tree.items() if isinstance(tree, dict) else enumerate(tree)
    for key, value in pairs:
        yield (*at, key)
        if isinstance(value, dict | list):
            yield from places(value, (*at, key))


def mutant(text: str, chance: random.Random) -> str:
    documents = list(yaml.safe_load_all(text))
    *section, key = chance.choice([each for each in places(documents) if len(each) > 1])
    found: Any = documents
    for part in section:
        found = found[part]
    if chance.random() < 0.3:
        del found[key]
    else:
        found[key] = deepcopy(chance.choice(VALUES))
    return yaml.safe_dump_all(documents, sort_keys=False)


@pytest.mark.long
@pytest.mark.parametrize("shape", SHAPES)
def test_no_mutant_is_a_crash(shape: str) -> None:
    chance = random.Random(shape)
    taken = 0
    for _ in range(MUTANTS):
        text = mutant(SHAPES[shape], chance)
        try:
            design = import_file(
                text.encode(), "cluster.yaml", catalog=CATALOG, source="capa"
            ).design
            after = paths.replace(design, {"kubernetes.version": "1.37"})
            OriginalFile(text, "capa", CATALOG, design).edit_to_match(after)
        except AdvisorError:
            continue
        taken += 1
    assert taken
