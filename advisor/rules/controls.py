"""The controls of the regulated baseline, as ``data/controls.json`` lists them."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from functools import cache
from typing import Final, NamedTuple

from advisor.model.needs.frameworks import FRAMEWORK_NAMES
from advisor.resources import find_bundled_directory

_BENCHMARK_NAMES: Final = {"security-hub": "Security Hub", "cis": "CIS EKS"}
STANDARD_NAMES: Final[Mapping[str, str]] = {
    **{framework.value: name for framework, name in FRAMEWORK_NAMES.items()},
    **_BENCHMARK_NAMES,
}
"""The name of each key of ``Control.ids``."""


class ControlSource(NamedTuple):
    """Where the IDs of a control come from."""

    text: str
    url: str
    as_of: str


class Control(NamedTuple):
    """One technical control. All frameworks share the list, and differ only in the IDs."""

    id: str
    title: str
    ids: Mapping[str, tuple[str, ...]]
    """A sample of the requirements that the sources map to it, by framework or benchmark."""
    rules: Mapping[str, tuple[str, ...]]
    """The rules that decide it, by platform: ``any``, ``eks`` or ``self-managed``."""
    fields: tuple[str, ...]
    """The fields that an input must state. A rule can pass on less, such as on one of several."""
    sources: tuple[ControlSource, ...]
    manual: str = ""
    """What is left to do even if its rules pass."""

    def list_rules(self, *, is_eks: bool) -> tuple[str, ...]:
        """Return the rules that decide the control on one platform."""
        own = self.rules.get("eks" if is_eks else "self-managed", ())
        return (*own, *self.rules.get("any", ()))

    def select_ids(self, frameworks: Collection[str]) -> dict[str, tuple[str, ...]]:
        """Return the IDs in ``frameworks`` and in the benchmarks."""
        wanted = {*frameworks, *_BENCHMARK_NAMES}
        return {standard: ids for standard, ids in self.ids.items() if standard in wanted}


@cache
def load_controls() -> tuple[Control, ...]:
    """Return the controls in the order in which reports list them."""
    document = json.loads((find_bundled_directory("data") / "controls.json").read_bytes())
    sources = {key: ControlSource(**source) for key, source in document["sources"].items()}
    return tuple(
        Control(
            row["id"],
            row["title"],
            {standard: tuple(ids) for standard, ids in row["ids"].items()},
            {platform: tuple(rules) for platform, rules in row["rules"].items()},
            tuple(row["fields"]),
            tuple(sources[key] for key in row["sources"]),
            row.get("manual", ""),
        )
        for row in document["controls"]
    )
