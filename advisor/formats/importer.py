"""Import another tool's files as a design, with line numbers for each field and finding."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, Final

from pydantic import ValidationError

from advisor.catalog.regions import is_refreshable
from advisor.errors import DesignError, did_you_mean
from advisor.formats.base import Format, ManifestFormat
from advisor.formats.detection import parse_input
from advisor.formats.editing.removed_options import check_removed_options
from advisor.formats.import_result import (
    DECLARED,
    Diagnostic,
    FileFinding,
    ImportedField,
    ImportResult,
    LocatedDocumentError,
    Place,
    ValueOrigin,
)
from advisor.formats.importing.assumptions import (
    assume_ingress_defaults,
    assume_private_api_access,
    assume_workload_size,
    collect_assumed_fields,
    infer_load_balancer_scheme,
    infer_load_balancer_target_type,
)
from advisor.formats.importing.guessed_prices import iter_guessed_prices
from advisor.formats.importing.installed_software import declare_software
from advisor.formats.importing.invalid_settings import iter_invalid_settings
from advisor.formats.importing.kubelet_checks import check_kubelet_settings
from advisor.formats.importing.stand_ins import Template
from advisor.formats.importing.unknown_values import (
    describe_placeholder,
    drop_account_stand_ins,
    find_dependent_fields,
    keep_certain_diagnostics,
    mark_readings,
)
from advisor.formats.importing.user_access import remove_stand_ins
from advisor.formats.input_files import InputFile
from advisor.formats.yaml.documents import ParsedDocuments, Tree
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design, Inference
from advisor.model.design_gaps import add_gaps
from advisor.model.gaps import Gap
from advisor.model.imported.assumed_fields import ANY_LIST_ITEM, Certainty, knowledge
from advisor.model.parse import PathPart, raise_document_error
from advisor.model.paths import parse as parse_path
from advisor.model.sections.infrastructure import MAX_POOLS
from advisor.model.text import printable
from advisor.rules import FILE, Finding, Refusal, Severity, State

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_MAX_VALIDATION_ROUNDS: Final = 8


def import_file(
    data: bytes, name: str, *, catalog: Catalog, source: str | None = None, release: str = ""
) -> ImportResult:
    """Import one file as a design.

    The format ``source`` and the tool ``release`` are detected unless given.

    Raises:
        DocumentError: the file is unreadable, has an unknown format or defines no cluster.
        AdvisorError: ``source`` is not a known format.
    """
    files = [InputFile(name, data)]
    return import_files(files, name, catalog=catalog, source=source, release=release)


def import_files(
    files: Sequence[InputFile],
    name: str,
    *,
    catalog: Catalog,
    source: str | None = None,
    release: str = "",
    cluster: str = "",
) -> ImportResult:
    """Import several files, such as those in a folder, as one design.

    ``cluster`` is the address of the cluster to import, if a plan has several.
    """
    origin, foreign = parse_input(files, name, source=source or "", cluster=cluster)
    if isinstance(origin, ManifestFormat):
        foreign = origin.fill_placeholders(foreign)
    _reject_intrinsic_functions(foreign, origin)
    is_release_assumed = not release and origin.assumes_release(foreign)
    release = release or origin.detect_release(foreign, catalog)
    if isinstance(origin, ManifestFormat):
        quoted = {variable for text in foreign.texts for variable in text.quoted_variables}
        template = Template(foreign.documents, quoted)
    else:
        template = Template(())
    reader = _FileReader(origin, foreign, template, catalog, release)
    tree, found = reader.read()
    declarations = tuple(each for each in found if each.path.startswith(DECLARED))
    readings = [each for each in found if not each.path.startswith(DECLARED)]
    design, readings, misfits = _build_valid_design(
        tree, readings, foreign.name, catalog, origin.unknown_fields
    )
    if template.placeholders:
        design, readings = reader.mark_unknown_fields(design, readings, found)
        misfits = [each for each in misfits if not _is_assumed_at(each.place, found, design)]
    design = declare_software(design, origin.name, declarations, catalog)
    if is_release_assumed:
        declared = design.origin.declared.model_copy(update={"tool_release_assumed": True})
        design = update_origin(design, declared=declared)
    diagnostics = reader.validate(design, readings, misfits)
    findings = tuple(_to_file_findings(diagnostics, foreign, origin))
    describe_place = partial(origin.describe_place, foreign.documents)
    design = add_gaps(design, iter_invalid_settings(findings, readings, describe_place))
    return ImportResult(
        source=origin.name,
        design=add_gaps(design, iter_guessed_prices(design, readings)),
        readings=tuple(readings),
        findings=findings,
        declarations=declarations,
        objects=foreign.read_objects(),
        eks_module=foreign.get_eks_module(),
    )


def import_from_design_tree(
    tree: dict[str, Any],
    readings: Iterable[ImportedField],
    source: str,
    name: str,
    catalog: Catalog,
) -> ImportResult:
    """Build an import result from a design tree that was read from a running cluster."""
    design, kept, _ = _build_valid_design(tree, list(readings), name, catalog)
    fields = tuple(reading for reading in kept if not reading.path.startswith(DECLARED))
    design = add_gaps(design, iter_guessed_prices(design, fields, is_live=True))
    return ImportResult(source, design, fields, findings=(), running=True)


@dataclass(frozen=True)
class _FileReader:
    """Runs a format's reader and checks on documents that may have placeholders."""

    source: Format
    parsed: ParsedDocuments
    template: Template
    catalog: Catalog
    release: str

    @cached_property
    def _rendered(self) -> ParsedDocuments:
        return self._replace_documents(self.template.render())

    def _replace_documents(self, documents: Sequence[Tree]) -> ParsedDocuments:
        return replace(self.parsed, documents=tuple(documents)) if documents else self.parsed

    def read(self) -> tuple[Tree, list[ImportedField]]:
        """Return the design tree, and the readings with their positions."""
        try:
            tree, readings = self.source.read(self._rendered, self.catalog, self.release)
        except LocatedDocumentError as problem:
            self.parsed.refuse(problem.place, problem.message, problem.hint)
        return tree, list(map(self._locate, readings))

    def _locate(self, reading: ImportedField) -> ImportedField:
        if reading.place is None:
            return reading
        place = self.template.restore_place(reading.place)
        return replace(reading, place=place, mark=self.parsed.where(place))

    def mark_unknown_fields(
        self, design: Design, readings: list[ImportedField], as_read: Sequence[ImportedField]
    ) -> tuple[Design, list[ImportedField]]:
        """Return the design with a gap for each placeholder, and the readings that agree."""

        def read_tree(documents: Sequence[Tree]) -> Tree:
            parsed = self._replace_documents(documents)
            return self.source.read(parsed, self.catalog, self.release)[0]

        fields = find_dependent_fields(self.template, design, as_read, read_tree)
        design = drop_account_stand_ins(design, self.template, fields, read_tree)
        places = (use.place for each in self.template.placeholders.values() for use in each.uses)
        documents = self.parsed.documents, self._rendered.documents
        design = remove_stand_ins(design, *documents, places, read_tree)
        gaps = []
        for text, placeholder in self.template.placeholders.items():
            mark = self.parsed.where(placeholder.uses[0].place)
            gap = describe_placeholder(placeholder, fields[text])
            gaps.append(replace(gap, file=mark.file, line=mark.line))
        return add_gaps(design, gaps), mark_readings(readings, fields)

    def validate(
        self, design: Design, readings: Sequence[ImportedField], misfits: list[Diagnostic]
    ) -> list[Diagnostic]:
        """Return the faults of the files. ``misfits`` are the values that the design rejected."""
        source, documents = self.source, self._rendered.documents
        diagnostics = [
            *_report_duplicate_keys(self.parsed, source),
            *self._check(lambda parsed: source.validate(parsed, self.catalog, self.release)),
        ]
        misfits = [*misfits, *check_removed_options(documents, design, readings, self.catalog)]
        reported = {
            diagnostic.place for diagnostic in diagnostics
        }  # kops checks some values itself
        kubelet_faults = self._check(lambda parsed: check_kubelet_settings(parsed.documents))
        misfits += [fault for fault in kubelet_faults if fault.place not in reported]
        misfits += _check_region(design, readings, self.catalog, source)
        return diagnostics + _drop_redundant_warnings(misfits, diagnostics)

    def _check(self, check: Callable[[ParsedDocuments], Iterable[Diagnostic]]) -> list[Diagnostic]:
        diagnostics = list(check(self._rendered))
        if not self.template.placeholders:
            return diagnostics
        return keep_certain_diagnostics(
            self.template, diagnostics, lambda documents: check(self._replace_documents(documents))
        )


def _is_assumed_at(place: Place, readings: Iterable[ImportedField], design: Design) -> bool:
    """Return whether the value at ``place`` stands in for a placeholder, or follows from one."""
    paths = (reading.path for reading in readings if reading.path and reading.place == place)
    return any(knowledge(design, path).certainty is Certainty.UNKNOWN for path in paths)


def _reject_intrinsic_functions(foreign: ParsedDocuments, source: Format) -> None:
    if foreign.functions and not source.allows_intrinsic_functions:
        mark = foreign.functions[0]
        raise_document_error(
            mark.file,
            f"CloudFormation intrinsic functions (!...) are not valid in {source.name} files",
            "Replace the function with its value. If the file is a template, render it first.",
            mark,
        )


# The design


def _build_valid_design(
    tree: dict[str, Any],
    readings: list[ImportedField],
    name: str,
    catalog: Catalog,
    untold: Sequence[str] = (),
) -> tuple[Design, list[ImportedField], list[Diagnostic]]:
    """Validate ``tree`` as a design, dropping invalid values and adding assumed ones.

    ``untold`` lists the fields that stay unknown unless a reading sets them.
    """
    _check_node_group_limit(tree, readings, name)
    misfits: list[Diagnostic] = []
    for _ in range(_MAX_VALIDATION_ROUNDS):
        try:
            design = Design.model_validate(tree)
            break
        except ValidationError as error:
            if not _drop_invalid_values(tree, error, readings, misfits):
                raise _build_invalid_design_error(tree, error, readings, name) from None
    else:
        design = _validate_design(tree, readings, name)
    if "workload" not in tree:
        design, load = assume_workload_size(design, catalog)
        readings += load
    if "target_type" not in tree.get("load_balancing", {}):
        design, targets = infer_load_balancer_target_type(design)
        readings += targets
    if "scheme" not in tree.get("load_balancing", {}):
        design, scheme = infer_load_balancer_scheme(design)
        readings += scheme
    design, ingress = assume_ingress_defaults(design)
    readings += ingress
    if "private_path" not in tree.get("control_plane", {}):
        design, way_in = assume_private_api_access(design)
        readings += way_in
    origin = design.origin.model_copy(
        update={
            "assumed": collect_assumed_fields(design, readings, untold),
            "inferred": {
                reading.path: Inference(value=str(reading.value), evidence=reading.reason)
                for reading in readings
                if reading.is_indirect
            },
            "unknown": {e.path: e.depends_on for e in readings if e.path and e.depends_on},
        }
    )
    design = add_gaps(design.model_copy(update={"origin": origin}), _iter_gaps(readings))
    return design, readings, misfits


def _iter_gaps(readings: Iterable[ImportedField]) -> Iterator[Gap]:
    for reading in readings:
        gap, mark = reading.gap, reading.mark
        if gap and mark and not gap.file:
            yield replace(gap, file=mark.file, line=None if mark.within else mark.line)
        elif gap:
            yield gap


def _check_node_group_limit(
    tree: dict[str, Any], readings: Iterable[ImportedField], name: str
) -> None:
    """Reject too many node groups. Dropping the list would silently substitute the defaults."""
    pools = tree.get("nodes", {}).get("pools", ())
    if len(pools) <= MAX_POOLS:
        return
    path = f"nodes.pools[{pools[MAX_POOLS]['name']}]."
    mark = next((each.mark for each in readings if each.path.startswith(path) and each.mark), None)
    raise_document_error(
        mark.file if mark else name,
        f"too many node groups: found {len(pools):,}, but a design supports at most {MAX_POOLS}",
        "Node groups that differ only in their AZ count as one if they are named NAME-ZONE.",
        mark,
    )


def _validate_design(tree: dict[str, Any], readings: list[ImportedField], name: str) -> Design:
    try:
        return Design.model_validate(tree)
    except ValidationError as error:
        raise _build_invalid_design_error(tree, error, readings, name) from None


def _build_invalid_design_error(
    tree: dict[str, Any], error: ValidationError, readings: list[ImportedField], name: str
) -> DesignError:
    from advisor.model.documents.validation_errors import (  # needed only for errors
        InvalidDesign,
        explain_validation_error,
    )

    index = _ImportedFieldIndex(readings, tree)

    def where(path: Sequence[PathPart]) -> Any:
        reading = index.find_nearest(path)
        return reading.mark if reading else None

    return InvalidDesign(
        name,
        explain_validation_error(error, Design, tree, where),
        hint=(
            "Correct the file. If the provisioning tool accepts it unchanged, report this as a "
            "k8s-advisor bug."
        ),
    )


def _drop_invalid_values(
    tree: dict[str, Any],
    problem: ValidationError,
    readings: list[ImportedField],
    misfits: list[Diagnostic],
) -> bool:
    """Remove the invalid values from ``tree``. Return False if none could be removed."""
    from advisor.model.documents.validation_errors import explain_validation_error

    told = {
        each.path: each.text()
        for each in explain_validation_error(problem, Design, tree, lambda _: None)
    }
    removed = False
    index = _ImportedFieldIndex(readings, tree)
    places = {tuple(each["loc"]) for each in problem.errors(include_url=False)}
    for location in sorted(places, key=lambda each: (len(each), str(each)), reverse=True):
        path = _resolve_error_location(tree, location)
        reading = index.find_nearest(path)
        if reading is None or reading.place is None or not _remove_at_path(tree, path):
            continue
        removed = True
        said = told.get(_format_field_path(path), "")
        reason = f"not valid in a design: {said.partition(': ')[2] or said}"
        left = replace(reading, path="", how=ValueOrigin.NOT_UNDERSTOOD, reason=reason)
        if index.to_indexed_path(reading) == path:
            readings[readings.index(reading)] = left
        elif all(each.place != reading.place for each in misfits):
            readings.append(left)  # only part of the value was dropped
        misfits.append(
            Diagnostic(
                "FILE-001",
                Severity.WARNING,
                reading.place,
                _describe_dropped_value(reading, reason),
            )
        )
    return removed


def _describe_dropped_value(reading: ImportedField, reason: str) -> str:
    listed = reading.value if isinstance(reading.value, list | tuple) else [reading.value]
    parts = (
        " ".join(map(str, each.values())) if isinstance(each, dict) else str(each)
        for each in listed
    )
    return f"The value {printable(', '.join(parts))} was ignored because it is {reason}"


def _resolve_error_location(tree: Any, location: Sequence[Any]) -> tuple[PathPart, ...]:
    """Return the parts of ``location`` that exist in ``tree``; pydantic adds union member names."""
    path: list[PathPart] = []
    node = tree
    for part in location:
        try:
            node = node[part]
        except (LookupError, TypeError):
            continue
        path.append(part)
    return tuple(path)


def _remove_at_path(tree: Any, path: Sequence[PathPart]) -> bool:
    if not path:
        return False
    node = tree
    for part in path[:-1]:
        node = node[part]
    del node[path[-1]]
    return True


def _format_field_path(path: Sequence[PathPart]) -> str:
    from advisor.model.documents.validation_errors import format_path

    return format_path(path)


class _ImportedFieldIndex:
    """Looks up readings by their field's position in a design tree."""

    def __init__(self, readings: Iterable[ImportedField], tree: dict[str, Any]) -> None:
        self._tree = tree
        self._names: dict[int, dict[Any, int]] = {}
        self._by_steps = {
            self.to_indexed_path(each): each
            for each in readings
            if each.path and ANY_LIST_ITEM not in each.path
        }

    def find_nearest(self, path: Sequence[PathPart]) -> ImportedField | None:
        """Return the reading for ``path`` or for its nearest parent."""
        for length in range(len(path), 0, -1):
            found = self._by_steps.get(tuple(path[:length]))
            if found is not None:
                return found
        return None

    def to_indexed_path(self, reading: ImportedField) -> tuple[PathPart, ...]:
        """Return a reading's path with element names replaced by list indices."""
        steps: list[PathPart] = []
        node: Any = self._tree
        for step in parse_path(reading.path):
            if isinstance(node, list) and isinstance(step, str):
                step = self._position(node, step)
            steps.append(step)
            try:
                node = node[step]
            except (LookupError, TypeError):
                node = None
        return tuple(steps)

    def _position(self, elements: list[Any], name: str) -> int:
        if id(elements) not in self._names:
            self._names[id(elements)] = {
                each.get("name"): i for i, each in enumerate(elements) if isinstance(each, dict)
            }
        return self._names[id(elements)].get(name, len(elements))


# The findings


def _check_region(
    design: Design, readings: Sequence[ImportedField], catalog: Catalog, source: Format
) -> Iterator[Diagnostic]:
    """Report a region that has no price data or does not exist."""
    name, known = design.placement.region, catalog.region_names()
    place = next((each.place for each in readings if each.path == "placement.region"), None)
    if place is None or name in known:
        return
    regions = catalog.limit("eksctl.regions").text.split()
    regions += catalog.limit("aws.new_regions").text.split()
    if name in (*regions, catalog.limit("kops.test_region").text):
        yield Diagnostic(
            "FILE-002",
            Severity.WARNING,
            place,
            f"No prices are available for {name}, so the cost estimate is empty and cost rules "
            f"are skipped.",
            f"Run: k8s-advisor prices refresh --region {name}"
            if is_refreshable(name)
            else "Evaluate a copy in a commercial region for an approximate cost.",
            title="No price data for this region",
        )
        return
    yield Diagnostic(
        "FILE-002",
        Severity.ERROR,
        place,
        f'"{printable(name)}" is not a known AWS Region.',
        did_you_mean(name, known, otherwise=f"Known regions: {', '.join(known)}."),
        # kops validates the region against AWS.
        refused="any" if source.name == "kops" else "",
        title="Unknown AWS Region",
    )


def _report_duplicate_keys(foreign: ParsedDocuments, source: Format) -> Iterator[Diagnostic]:
    how = "with a warning" if source.duplicate_keys == "warning" else "without a warning"
    for again in foreign.repeated:
        key = printable(again.key)
        if source.duplicate_keys == "error":
            yield Diagnostic(
                f"{source.rule_prefix}-001",
                Severity.ERROR,
                again.place,
                f'Duplicate key "{key}", first defined on line {again.first.line}.',
                "Remove one of the two entries.",
                refused="any",
                title=f"{source.name} rejects duplicate keys",
            )
        elif not again.merged:
            yield Diagnostic(
                f"{source.rule_prefix}-001",
                Severity.WARNING,
                again.place,
                f'Duplicate key "{key}": {source.name} uses this value and ignores the one on '
                f"line {again.first.line} {how}.",
                "Remove one of the two entries.",
                title="Duplicate key",
            )


def _drop_redundant_warnings(
    misfits: list[Diagnostic], known: Sequence[Diagnostic]
) -> list[Diagnostic]:
    """Drop the invalid-value warnings that an error from the tool's own checks already covers."""
    places = {each.place for each in known if each.severity is Severity.ERROR}
    return [
        each
        for each in misfits
        if not any(each.place[:n] in places for n in range(2, len(each.place) + 1))
    ]


def _to_file_findings(
    diagnostics: Iterable[Diagnostic], foreign: ParsedDocuments, source: Format
) -> Iterator[FileFinding]:
    order = tuple(Severity)
    for each in sorted(
        diagnostics, key=lambda one: (order.index(one.severity), foreign.where(one.place).line)
    ):
        mark = foreign.where(each.place)
        finding = _diagnostic_to_finding(each, foreign, source)
        yield FileFinding(finding, mark, each.place, each.rename, each.rules)


def _diagnostic_to_finding(
    diagnostic: Diagnostic, foreign: ParsedDocuments, source: Format
) -> Finding:
    refused = diagnostic.refused.strip()
    since = "" if refused in ("", "any") else refused
    return Finding(
        rule=diagnostic.check,
        severity=diagnostic.severity,
        area=FILE,
        title=diagnostic.title or _default_finding_title(diagnostic, source),
        message=diagnostic.message,
        why="",
        remedy=diagnostic.remedy or "Correct the file.",
        path=source.describe_place(foreign.documents, diagnostic.place),
        refused_by=(Refusal(source.name, since),) if refused else (),
        sources=(),
        state=State.FIRES,
        blocks_startup=diagnostic.blocks_startup or diagnostic.severity is Severity.ERROR,
    )


def _default_finding_title(diagnostic: Diagnostic, source: Format) -> str:
    if diagnostic.refused:
        return f"{source.name} rejects this file"
    if diagnostic.severity is Severity.ERROR:
        return f"{source.name} accepts this setting, but it does not work"
    return f"{source.name} accepts this setting, but interprets it differently"
