"""The result of an import: a design, the source of each field, and findings about the file."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import TYPE_CHECKING, Any, Final

from advisor.errors import DocumentError
from advisor.model.design import Design
from advisor.model.gaps import Gap
from advisor.model.parse import PathPart, SourcePosition
from advisor.rules import Finding, Findings, Severity, State
from advisor.rules.order import sort_findings
from advisor.rules.profiles import OFF

if TYPE_CHECKING:
    from advisor.evaluate import Evaluation
    from advisor.formats.eks_module_use import EksModuleUse
    from advisor.formats.objects.inventory import Inventory


@dataclass(frozen=True, slots=True)
class FilePosition(SourcePosition):
    """A position in one of the imported files."""

    file: str = ""
    """The file name shown in messages."""
    within: str = ""
    """A label to show instead of the line number, such as a resource address in a plan."""

    @property
    def spot(self) -> str:
        """The position as text, such as ``line 12``."""
        return self.within or f"line {self.line}"


Place = tuple[PathPart, ...]
"""A location in parsed documents: the document index, then keys and list indices."""


DECLARED: Final = "origin.declared"
"""The design section that holds what the files declare beyond design decisions."""


class LocatedDocumentError(DocumentError):
    """The documents cannot be imported because of the value at ``place``.

    Readers raise this because they do not know file names or line numbers.
    """

    def __init__(self, place: Place, what: str, hint: str) -> None:
        super().__init__(what, hint=hint)
        self.place = place


class ValueOrigin(StrEnum):
    """How an imported design field got its value."""

    READ = "read"
    """The file sets it."""
    INFERRED = "inferred"
    """It follows from other settings in the file."""
    DEFAULTED = "defaulted"
    """The tool's default for an unset field, which can differ from its command-line default."""
    ASSUMED = "assumed"
    """A placeholder for a value that the file cannot determine. Rules ignore it."""
    NOT_UNDERSTOOD = "not understood"
    """A setting without a design field. It is preserved when the file is exported again."""
    UNREADABLE = "not readable"
    """Part of the input that could not be read. The reading has a ``gap``."""


@dataclass(frozen=True, slots=True)
class ImportedField:
    """An imported field and its source. ``path`` is empty for a setting without a design field.

    ``place`` is None if the file does not mention the field. ``mark`` is the line and column.
    """

    path: str
    how: ValueOrigin
    value: Any
    place: Place | None
    reason: str = ""
    mark: FilePosition | None = None
    depends_on: tuple[str, ...] = ()
    """For an assumed field, the unknown inputs that would determine it: ``var.nodes``."""
    gap: Gap | None = None
    """For an unreadable part of the input, its entry in the design's list of gaps."""
    is_indirect: bool = False
    """For an inferred field, whether the evidence suggests the value but does not prove it."""


@dataclass(frozen=True, slots=True)
class Diagnostic:
    """A problem in a tool's configuration file.

    ``check`` is the check ID (``KOPS-012``). ``refused`` is the first tool release that rejects the
    file (``1.36``), ``any`` for all releases, or empty if the tool accepts it. ``rename`` is the
    correct key for ``place``, if renaming fixes the problem. ``rules`` lists the design rules that
    report the same problem. An error always keeps the cluster from starting; ``blocks_startup``
    marks a warning that probably does.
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
    blocks_startup: bool = False


@dataclass(frozen=True, slots=True)
class FileFinding:
    """A diagnostic converted to a finding, with its position in the file."""

    finding: Finding
    mark: FilePosition
    place: Place
    rename: str = ""
    """The correct key for ``place``, if renaming fixes the problem."""
    rules: tuple[str, ...] = ()
    """Design rules that report the same problem. Only one of the findings is shown."""


@dataclass(frozen=True, slots=True)
class ImportResult:
    """A design imported from another tool's files or from a running cluster.

    ``source`` is the format name, such as kops or eksctl, or EKS for a running cluster.
    """

    source: str
    design: Design
    readings: tuple[ImportedField, ...]
    findings: tuple[FileFinding, ...]
    running: bool = False
    """Whether the design was read from a running cluster."""
    declarations: tuple[ImportedField, ...] = ()
    """The positions of the entries of ``origin.declared``."""
    objects: Inventory | None = None
    """What the files themselves apply to the cluster."""
    eks_module: EksModuleUse | None = None
    """Set if terraform-aws-modules/eks creates the cluster."""
    _marked: dict[tuple[str, ...], list[tuple[tuple[str, ...], FilePosition]]] = field(
        default_factory=dict, init=False, repr=False, compare=False
    )
    """The split path and position of each located field, by its first one and two steps."""

    def of(self, how: ValueOrigin) -> Iterable[ImportedField]:
        """Return the readings with the given origin, in file order."""
        return (reading for reading in self.readings if reading.how is how)

    def locate_field(self, path: str) -> FilePosition | None:
        """Return the file position that determines the design field ``path``, if any.

        A section resolves to its first field. A field that the file does not set resolves to its
        section.
        """
        wanted = _split_field_path(path)
        if not self._marked:
            for each in (*self.readings, *self.declarations):
                if each.mark and each.path:
                    steps = _split_field_path(each.path)
                    for start in {steps[:1], steps[:2]}:
                        self._marked.setdefault(start, []).append((steps, each.mark))
        start = wanted[:1] if wanted[1:2] == ("[]",) else wanted[:2]
        best: tuple[int, FilePosition] | None = None
        for steps, mark in self._marked.get(start, ()):
            common = _common_prefix_length(wanted, steps)
            if common and (best is None or common > best[0]):
                best = common, mark
                if common == len(wanted):
                    break
        # Sharing only the top-level section is not a close enough match.
        return best[1] if best and best[0] >= min(2, len(wanted)) else None


def _split_field_path(path: str) -> tuple[str, ...]:
    return tuple(step for step in path.replace("[", ".[").split(".") if step)


def _common_prefix_length(wanted: tuple[str, ...], found: tuple[str, ...]) -> int:
    """Return the length of two paths' common prefix. ``[]`` matches any element."""
    count = 0
    for one, other in zip(wanted, found, strict=False):
        if one != other and not (one == "[]" and other.startswith("[")):
            break
        count += 1
    return count


# Merging file findings with design findings

_FORMATS_WITH_PORTED_VALIDATION: Final = frozenset({"eksctl", "kops"})
"""Formats whose own validation is ported, so only file checks may claim that the tool rejects."""

FindingLocator = Callable[[Finding], FilePosition | None]


def with_file_findings(evaluation: Evaluation, imported: ImportResult) -> Evaluation:
    """Add the findings about the imported file to ``evaluation``.

    Each problem is reported once. A check that lists ``rules`` gives way to their findings, unless
    the tool rejects the file. Any other check replaces the finding of the rule it is an alias of.
    """
    findings = evaluation.findings
    refused = {rule for each in imported.findings if each.finding.refused_by for rule in each.rules}
    said = {each.rule for each in findings.fired} - refused
    shared = {
        alias: each
        for each in (*findings.not_evaluated, *findings.waived, *findings.fired)
        for alias in each.aliases
    }
    own = [
        merged
        for each in imported.findings
        if said.isdisjoint(each.rules)
        and (merged := _merge_with_rule(each.finding, shared.get(each.finding.rule), findings))
    ]
    replaced = refused | {each.shared_rule for each in own}
    rules = (
        _drop_tool_rejection(each, imported.source)
        for each in findings.fired
        if each.rule not in replaced
    )
    fired = sort_findings((*own, *rules))
    return replace(evaluation, findings=replace(findings, fired=fired))


def _merge_with_rule(own: Finding, shared: Finding | None, findings: Findings) -> Finding | None:
    """Return a file finding with its rule's details, or None if it is waived or disabled.

    Waivers and settings cannot hide or weaken a rejection by the tool.
    """
    if not own.refused_by:
        wanted = findings.overrides.get(own.rule)
        if wanted == OFF or (shared and shared.state is State.WAIVED):
            return None
        own = replace(own, severity=Severity(wanted)) if wanted else own
    if shared is None:
        return own
    aliases = tuple(each for each in shared.ids if each != own.rule)
    return replace(
        own,
        aliases=aliases,
        why=shared.why,
        sources=shared.sources,
        waiver=shared.waiver,
        blocks_startup=bool(own.refused_by) or shared.blocks_startup,
    )


def _drop_tool_rejection(finding: Finding, source: str) -> Finding:
    """Remove a rule's claim that ``source`` rejects the design, if file checks decide that."""
    if source not in _FORMATS_WITH_PORTED_VALIDATION:
        return finding
    others = tuple(each for each in finding.refused_by if each.tool != source)
    return finding if others == finding.refused_by else replace(finding, refused_by=others)


def locate_object_finding(finding: Finding) -> FilePosition | None:
    """Return the position of the Kubernetes object that a finding is about, if there is one."""
    position = finding.position
    return position and FilePosition(position.line, 1, position.file, position.within)


def make_finding_locator(imported: ImportResult) -> FindingLocator:
    """Return a function that gives the file position of each finding."""
    marks = {id(each.finding): each.mark for each in imported.findings}
    # A finding that was merged with its rule is a copy.
    copies = {_identify_file_finding(each.finding): each.mark for each in imported.findings}
    # Findings about the tool's defaults are reported at the cluster's name.
    otherwise = imported.locate_field("name")

    def find(finding: Finding) -> FilePosition | None:
        own = marks.get(id(finding)) or copies.get(_identify_file_finding(finding))
        own = own or locate_object_finding(finding)
        return own or imported.locate_field(_get_faulty_field(imported, finding)) or otherwise

    return find


def _get_faulty_field(imported: ImportResult, finding: Finding) -> str:
    """NET-001 also reports VPC DNS, but baselines know it by the path of the CIDR."""
    design = imported.design
    if finding.rule == "NET-001" and design.control_plane.managed:
        if not design.network.vpc_dns_hostnames:
            return "network.vpc_dns_hostnames"
        if not design.network.vpc_dns_resolution:
            return "network.vpc_dns_resolution"
    return finding.place


def _identify_file_finding(finding: Finding) -> tuple[str, str, str]:
    return finding.rule, finding.path, finding.message


def name_imported_field(reading: ImportedField) -> str:
    """Return the design field, or else the key in the file or the item that could not be read."""
    if reading.how is ValueOrigin.UNREADABLE:
        return str(reading.value)
    return reading.path or ".".join(str(part) for part in (reading.place or ())[1:])
