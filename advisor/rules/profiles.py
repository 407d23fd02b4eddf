"""Which rules judge a design, and which come first: profiles, severities, kinds of harm."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Final, NamedTuple

from advisor.resources import folder
from advisor.rules.rule import Rule

EVERYTHING: Final = "all"
OFF: Final = "off"
"""In place of a severity: the rule is left out."""


class Selector(NamedTuple):
    """Takes a rule when every list that is not empty matches it."""

    severities: tuple[str, ...] = ()
    areas: tuple[str, ...] = ()
    reads: tuple[str, ...] = ()
    """Beginnings of the paths that a rule's condition reads."""

    def takes(self, rule: Rule, reads: Sequence[str]) -> bool:
        """Whether ``rule``, whose condition reads ``reads``, is meant."""
        return (
            (not self.severities or rule.severity in self.severities)
            and (not self.areas or rule.area in self.areas)
            and (not self.reads or any(each.startswith(self.reads) for each in reads))
        )


class Profile(NamedTuple):
    """A selection of rules with a name; any of its selectors brings a rule in."""

    name: str
    about: str
    selectors: tuple[Selector, ...]

    def takes(self, rule: Rule, reads: Sequence[str]) -> bool:
        """Whether the rule counts. Rules of packs always do: somebody asked for them."""
        return bool(rule.pack) or any(each.takes(rule, reads) for each in self.selectors)


@cache
def _harms() -> tuple[tuple[Selector, ...], ...]:
    """Kinds of harm, the worst first, as ``rules/harm.json`` lists them."""
    document = json.loads((folder("rules") / "harm.json").read_text(encoding="utf-8"))
    return tuple(_selectors(each["select"]) for each in document)


def harm(rule: Rule, reads: Sequence[str]) -> int:
    """The place of a rule among others of its severity: 0 where most is at stake."""
    kinds = enumerate(_harms())
    fitting = (rank for rank, each in kinds if any(s.takes(rule, reads) for s in each))
    return next(fitting, len(_harms()))


def _selectors(listed: Sequence[Mapping[str, Sequence[str]]]) -> tuple[Selector, ...]:
    return tuple(Selector(**{key: tuple(each[key]) for key in each}) for each in listed)


@cache
def profiles() -> Mapping[str, Profile]:
    """The profiles by name, as ``rules/profiles.json`` defines them."""
    document = json.loads((folder("rules") / "profiles.json").read_text(encoding="utf-8"))
    return {
        name: Profile(name, each["about"], _selectors(each["select"]))
        for name, each in document.items()
    }
