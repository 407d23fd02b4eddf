"""What reading a foreign file gives: a design, where each field came from, what is wrong."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import TYPE_CHECKING, Any, Final

from advisor.errors import DocumentError
from advisor.model.design import Design
from advisor.model.parse import Mark, PathPart
from advisor.rules import Finding, Severity

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation


@dataclass(frozen=True, slots=True)
class FileMark(Mark):
    """A position in one of the files of an import."""

    file: str = ""
    """What messages call the file."""
    within: str = ""
    """What it is in, where a line tells nothing: the address of a resource in a plan."""

    @property
    def spot(self) -> str:
        """Where in the file, in words."""
        return self.within or f"line {self.line}"


Place = tuple[PathPart, ...]
"""A path in the documents of a file: the number of the document, then its keys and indices."""


class MisplacedError(DocumentError):
    """Nothing can be made of the documents because of what stands at ``place``.

    Raised by the reader of a source, which does not know the names and lines of files.
    """

    def __init__(self, place: Place, what: str, hint: str) -> None:
        super().__init__(what, hint=hint)
        self.place = place


class How(StrEnum):
    """How a field of the design got its value."""

    READ = "read"
    """The file says so."""
    INFERRED = "inferred"
    """The file says something from which it follows; the reason says what."""
    DEFAULTED = "defaulted"
    """The file is silent: what the tool does then, which is not what its command line offers."""
    ASSUMED = "assumed"
    """Nobody can know from the file: something stands in for it, and no rule judges by that."""
    NOT_UNDERSTOOD = "not understood"
    """Part of the file for which a design has no field; it is kept, and exported again."""
    UNREADABLE = "not readable"
    """A part of a running cluster that AWS did not show; the reason says why and what to do."""


@dataclass(frozen=True, slots=True)
class Reading:
    """One field of the design and where it came from; ``path`` is empty for what has no field.

    ``place`` is None where the file says nothing; ``mark`` is where it stands in the file.
    """

    path: str
    how: How
    value: Any
    place: Place | None
    reason: str = ""
    mark: FileMark | None = None


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """What a tool, or a reader who knows it, has against the file as it stands.

    ``refused`` is the release of the tool from which on it refuses the file for this (``1.36``;
    ``any``: all of them); empty where the tool takes it. ``check`` is the id of the check
    (``KOPS-012``), ``place`` what it is about, ``title`` what is wrong in a few words. ``rename``
    is what to write for the key at ``place``, where another name is all it takes. ``rules`` are
    those about designs that say the same.
    """

    check: str
    severity: Severity
    place: Place
    message: str
    remedy: str = ""
    refused: str = ""
    title: str = ""
    rename: str = ""
    rules: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class FileFinding:
    """A diagnostic in the words of a finding, with its place in the file."""

    finding: Finding
    mark: FileMark
    place: Place
    rename: str = ""
    """What to write for the key at ``place``, where another name is all it takes."""
    rules: tuple[str, ...] = ()
    """Rules about designs that say the same: one of the two is enough."""


@dataclass(frozen=True, slots=True)
class Imported:
    """A foreign file, or a running cluster, as a design.

    ``source`` is the tool whose file it is: kops, eksctl, kube-aws; or EKS, of a running cluster.
    """

    source: str
    design: Design
    readings: tuple[Reading, ...]
    findings: tuple[FileFinding, ...]
    running: bool = False
    """Whether it was read from a cluster that runs, and not from a file."""
    _marked: list[tuple[tuple[str, ...], FileMark]] = field(
        default_factory=list, init=False, repr=False, compare=False
    )
    """The steps of each path that has a place; made when the first place is asked for."""

    def of(self, how: How) -> Iterable[Reading]:
        """The readings of one kind, in the order of the file."""
        return (reading for reading in self.readings if reading.how is how)

    def place_of(self, path: str) -> FileMark | None:
        """Where the file decides the field at ``path`` of the design.

        A section is decided where the first of its fields is, a field the file says nothing about
        where its section is. None where the file has nothing to do with it.
        """
        wanted = _steps(path)
        if not self._marked:
            self._marked.extend(
                (_steps(each.path), each.mark) for each in self.readings if each.mark and each.path
            )
        best: tuple[int, FileMark] | None = None
        for steps, mark in self._marked:
            common = _in_common(wanted, steps)
            if common and (best is None or common > best[0]):
                best = common, mark
                if common == len(wanted):
                    break
        # In another section altogether, or under the design's first word only: not about it.
        return best[1] if best and best[0] >= min(2, len(wanted)) else None


def _steps(path: str) -> tuple[str, ...]:
    return tuple(step for step in path.replace("[", ".[").split(".") if step)


def _in_common(wanted: tuple[str, ...], found: tuple[str, ...]) -> int:
    """How many steps two paths share from their start; ``[]`` is any element."""
    count = 0
    for one, other in zip(wanted, found, strict=False):
        if one != other and not (one == "[]" and other.startswith("[")):
            break
        count += 1
    return count


# Findings about the file among those of the design

_DECIDES_ITSELF: Final = frozenset({"eksctl", "kops"})
"""Sources whose own checks are ported: what they take, no rule calls refused by them."""

Where = Callable[[Finding], FileMark | None]


def with_file_findings(evaluation: Evaluation, imported: Imported) -> Evaluation:
    """``evaluation`` of the imported design, with the findings about the file among its own.

    What a rule has found already is not said of the file once more, unless the tool refuses the
    file for it: then the rule need not say it.
    """
    findings = evaluation.findings
    refused = {rule for each in imported.findings if each.finding.refused_by for rule in each.rules}
    said = {each.rule for each in findings.fired} - refused
    order = tuple(Severity)

    def place(finding: Finding) -> tuple[int, int]:
        # First what the tool refuses, then the rules' own order, then what the file may mean.
        of_file = 0 if finding.refused_by else 2
        return order.index(finding.severity), of_file if finding.about_file else 1

    own = tuple(each.finding for each in imported.findings if said.isdisjoint(each.rules))
    rules = (
        _without_refusal(each, imported.source)
        for each in findings.fired
        if each.rule not in refused
    )
    fired = tuple(sorted((*own, *rules), key=place))
    return replace(evaluation, findings=replace(findings, fired=fired))


def _without_refusal(finding: Finding, source: str) -> Finding:
    """What a rule says of designs holds for the file; what its tool refuses, the file shows."""
    if source not in _DECIDES_ITSELF:
        return finding
    others = tuple(each for each in finding.refused_by if each.tool != source)
    return finding if others == finding.refused_by else replace(finding, refused_by=others)


def where(imported: Imported) -> Where:
    """Where in the file each finding is decided."""
    marks = {id(each.finding): each.mark for each in imported.findings}
    # What the file leaves to its tool is a matter of the cluster as a whole.
    otherwise = imported.place_of("name")

    def find(finding: Finding) -> FileMark | None:
        return marks.get(id(finding)) or imported.place_of(finding.place) or otherwise

    return find
