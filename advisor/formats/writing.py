"""Designs as files that a tool takes: one package for each target, and what it cannot say."""

from __future__ import annotations

from dataclasses import dataclass
from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Final, cast

from advisor.errors import AdvisorError, NotFoundError

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.model.design import Design

ENTRY_POINT: Final = "k8s_advisor.formats"
"""Group of Python entry points: the name of a target, and the module that writes it.

Such a module has what the bundled ones have: ``export`` and ``coverage``, and ``VERSIONS`` where
the target has releases. It is imported when its target is asked for, never before.
"""

# A table, not entry points of our own: it keeps their order, and a checkout exports whether or not
# the metadata of its installation is fresh.
_BUNDLED: Final = {
    "kops": "advisor.formats.kops",
    "eksctl": "advisor.formats.eksctl",
    "cloudformation": "advisor.formats.cloudformation",
    "terraform": "advisor.formats.terraform.export",
    "kubeadm": "advisor.formats.kubeadm",
    "capa": "advisor.formats.capa",
}


class Command(str):
    """A line of a header that is to be run: never wrapped or escaped, so that it can be copied."""

    __slots__ = ()


class Detail(str):
    """A line of a header that belongs to the one above it: an item of a list."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class ExportFile:
    """One file of an export, such as objects to apply once the cluster is there."""

    name: str
    text: str
    about: str = ""
    """What it holds, in a few words."""


@dataclass(frozen=True, slots=True)
class Export:
    """A design in the words of one target, and what became of each of its fields."""

    target: str
    text: str
    """The file that is written to stdout when no folder is asked for."""
    coverage: tuple[Coverage, ...]
    files: tuple[ExportFile, ...] = ()
    """What goes with ``text``; its header says when to apply each."""
    file: str = ""
    """The name that the commands of the header give to the file with ``text``."""
    apart: tuple[ExportFile, ...] = ()
    """The files that ``text`` is written as in a folder; empty where it stays one."""
    header: tuple[str, ...] = ()
    """What it is, what was checked, and what to do in order: prose, commands and details."""

    @property
    def commands(self) -> list[Command]:
        """What to run, in order."""
        return [line for line in self.header if isinstance(line, Command)]


def targets() -> tuple[str, ...]:
    """The names of all export targets, the bundled ones first."""
    return tuple(_modules())


def export(target: str, design: Design, catalog: Catalog) -> Export:
    """``design`` for ``target``; the same input gives the same text.

    Raises:
        NotFoundError: there is no such target.
        ExportError: the target cannot express the design at all, or the data is too old for it.
    """
    from advisor.formats.releases import check_releases

    module = _module(target)
    check_releases(design, catalog)
    return cast("Export", module.export(design, catalog))


def coverage_of(target: str, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
    """What ``target`` does with each field of ``design``, without writing it.

    Raises:
        NotFoundError: there is no such target.
    """
    return cast("tuple[Coverage, ...]", _module(target).coverage(design, catalog))


def versions(target: str) -> tuple[str, ...]:
    """The releases of ``target`` that exports are written for, the one meant by default first.

    Empty for a target without releases.

    Raises:
        NotFoundError: there is no such target.
    """
    return cast("tuple[str, ...]", getattr(_module(target), "VERSIONS", ()))


def check_target(target: str) -> None:
    """Nothing, without loading anything, when there is a target of that name.

    Raises:
        NotFoundError: there is none; the hint names similar ones.
    """
    if target not in _BUNDLED and target not in (known := _modules()):
        from advisor.errors import did_you_mean

        raise NotFoundError(
            f"There is no export target {target!r}.",
            hint=did_you_mean(target, known, otherwise=f"The targets are: {', '.join(known)}."),
        )


def _modules() -> dict[str, str]:
    """The module of each target: the bundled ones, then those of other packages by name."""
    from importlib.metadata import entry_points

    others = {each.name: each.value for each in entry_points(group=ENTRY_POINT)}
    return _BUNDLED | {name: others[name] for name in sorted(others.keys() - _BUNDLED.keys())}


def _module(target: str) -> ModuleType:
    if target in _BUNDLED:
        return import_module(_BUNDLED[target])
    check_target(target)
    module = _modules()[target]
    try:
        loaded = import_module(module)
        _ = loaded.export, loaded.coverage
    except (ImportError, AttributeError) as problem:
        raise AdvisorError(
            f"The target {target!r} cannot be loaded: {problem}.",
            hint=f"It comes with another package, as {module}: install that anew, or remove it.",
        ) from None
    return loaded
