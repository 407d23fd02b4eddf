"""Declarative checks of a tool's configuration files.

``data/checks/<tool>/*.yaml`` groups the checks by the tool's source file that defines the behavior.
An entry starts with its outcome (``refused``, ``late`` or ``trap``), ID and title. An entry with no
other keys is implemented in Python. The other keys are:

- ``at``: the field to check. ``{a,b}`` matches either name and ``*`` any element or entry. Unset
  fields are skipped unless the path ends in ``?``.
- ``find``: instead of ``at``, a search function that yields locations, each with a value ``it``.
- ``when``: a CEL condition. It can use ``value``, ``key``, the enclosing section ``around``, the
  preceding elements ``before``, the enclosing list elements and the tool's own variables. Unset
  fields have their Go zero value; ``stated`` lists the keys that a section sets.
- ``one_of``: the allowed values, from which the condition and remediation are derived.
- ``unless``: a guard condition. ``each``: other values to test. ``once``: report one match only.
- ``any``: variants of one check, each listing only the keys that differ.
- ``message``, ``remedy`` and the shared fragment ``what``: templates with expressions such as
  ``{value}`` or, quoted, ``{value!r}``. ``place``: the path below the field to report at.
- ``rules``: equivalent design rules. ``from``: the first release that rejects the file.
- ``blocks_startup``: marks a ``trap`` after which the cluster probably does not start.
- ``fires``, ``quiet``: test cases, each a value or edits to a valid file (``in``).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence, Set
from dataclasses import dataclass
from enum import Enum
from functools import cache, cached_property
from itertools import product
from pathlib import Path
from typing import Any, Final

import yaml

from advisor import cel
from advisor.cel.runtime import Code, Program, Runtime
from advisor.cel.standard import CelFunctionOverload
from advisor.formats.import_result import Diagnostic, Place
from advisor.model.text import printable
from advisor.resources import compute_with_disk_cache, find_bundled_directory, write_precompiled
from advisor.rules import Severity
from advisor.rules.message import parse_template
from advisor.text import pluralize


class CheckOutcome(Enum):
    """The consequence for a file that fails a check."""

    REFUSED = "refused"
    """The tool rejects the file before it creates anything."""
    LATE = "late"
    """The tool accepts the file, but provisioning fails or the cluster does not work."""
    TRAP = "trap"
    """The cluster works, but differs from what the file appears to specify."""


OUTCOME_TITLES: Final = {
    CheckOutcome.REFUSED: "Rejected",
    CheckOutcome.LATE: "Accepted, but fails later",
    CheckOutcome.TRAP: "Accepted, but behaves unexpectedly",
}


@dataclass(frozen=True, slots=True)
class FileCheck:
    """One possible problem in a file. IDs are never reused."""

    family: str
    number: int
    kind: CheckOutcome
    title: str
    source: str
    """The tool's source file that defines this behavior."""
    rules: tuple[str, ...] = ()
    """The design rules that report the same problem."""
    since: str = ""
    """The first release that rejects the file, if the reference release still accepts it."""
    blocks_startup: bool = False
    """For a trap, whether the cluster probably does not start."""

    @property
    def id(self) -> str:
        return f"{self.family}-{self.number:03d}"

    @property
    def severity(self) -> Severity:
        return Severity.WARNING if self.kind is CheckOutcome.TRAP else Severity.ERROR

    def diagnostic(
        self, place: Place, message: str, remedy: str, release: str, rules: Sequence[str] = ()
    ) -> Diagnostic:
        """Build this check's diagnostic at ``place`` for the given tool ``release``."""
        refused = release if self.kind is CheckOutcome.REFUSED else ""
        return Diagnostic(
            self.id,
            self.severity,
            place,
            message,
            remedy,
            refused,
            self.title,
            rules=tuple(rules) or self.rules,
            blocks_startup=self.blocks_startup,
        )


def define_checks(
    family: str, source: str, *rows: tuple[int, CheckOutcome, str]
) -> tuple[FileCheck, ...]:
    """Build checks with a shared ``family`` and ``source`` from (number, kind, title) rows."""
    return tuple(FileCheck(family, number, kind, title, source) for number, kind, title in rows)


def render_check_tables(
    tool: str, found: Iterable[FileCheck], meanings: Mapping[CheckOutcome, str]
) -> Iterator[str]:
    """Yield the Markdown lines of a check reference, with one table per outcome."""
    listed = sorted(found, key=lambda check: check.number)
    for kind, title in OUTCOME_TITLES.items():
        rows = [
            f"| {check.id} | {check.title} | `{check.source}` |"
            for check in listed
            if check.kind is kind
        ]
        total = f"{len(rows)} {pluralize('check', len(rows))}:"
        yield from ("", f"## {title}", "", meanings[kind], "", total, "")
        yield f"| Check | Problem | Source in {tool} |"
        yield "|---|---|---|"
        yield from rows


def format_value(value: Any) -> str:
    """Format a value for a message, quoting strings and abbreviating collections."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, str):
        return f'"{printable(value)}"'
    if isinstance(value, dict):
        return "a mapping"
    if isinstance(value, list | tuple):
        return "[" + ", ".join(printable(str(each), 40) for each in value[:6]) + "]"
    return printable(str(getattr(value, "text", value)))


def describe_value_type(value: Any) -> str:
    """Describe a value and its type, such as ``the number 3``."""
    if isinstance(value, bool):
        return f"the boolean {format_value(value)}"
    if isinstance(value, int | float):
        return f"the number {format_value(value)}"
    if isinstance(value, str):
        return f"the string {format_value(value)}"
    return "a mapping" if isinstance(value, dict) else "a list"


def is_within_invalid_value(place: Place, broken: Set[Place]) -> bool:
    """Return whether ``place`` is at or below a value that failed to decode."""
    return any(place[:i] in broken for i in range(2, len(place) + 1))


Tree = dict[str, Any]
CheckMatch = tuple[Place, Mapping[str, Any]]
"""A location in the file, and the variables available to conditions and messages there."""
CheckFailure = tuple[FileCheck, Place, str, str]
"""A failed check with its location, message and remediation."""

STATED: Final = "stated"
_MAP: Final = "map[string]"
_EMPTY: Final[Mapping[str, Any]] = {"bool": False, "int": 0, "float": 0.0}
_EVALUATION_KEYS: Final = frozenset(
    {"at", "find", "when", "one_of", "unless", "each", "once", "message", "remedy", "what", "place"}
)
_CHOICE: Final = re.compile(r"\{([^{}]*)\}")
_ONE_OF_CONDITION: Final = 'value != "" && !(value in one_of)'
_MATCH_VARIABLES: Final = (
    "value",
    "key",
    "i",
    "around",
    "before",
    "section",
    "it",
    "one_of",
    "what",
)
_STRINGS: Final = (
    CelFunctionOverload(
        ".join", ("list", "string"), "string", "", lambda texts, glue: glue.join(texts)
    ),
    CelFunctionOverload(".lowerAscii", ("string",), "string", "", str.lower),
    CelFunctionOverload(".replace", ("string", "string", "string"), "string", "", str.replace),
    CelFunctionOverload(".split", ("string", "string"), "list<string>", "", str.split),
    CelFunctionOverload(
        ".substring", ("string", "int"), "string", "", lambda text, start: text[start:]
    ),
    CelFunctionOverload(
        ".substring", ("string", "int", "int"), "string", "", lambda text, a, b: text[a:b]
    ),
)
"""The subset of the CEL strings extension that checks use."""


@dataclass(frozen=True)
class CheckDefinitions:
    """The check definition files of one tool, in evaluation order."""

    tool: str
    parts: tuple[str, ...]

    @cached_property
    def checks(self) -> Sequence[tuple[FileCheck, Sequence[Tree]]]:
        """Each check with its variants. A check with several entries appears once per entry."""
        found = compute_with_disk_cache(
            f"{self.tool}-checks", self.files, lambda: list(self._parse_definitions())
        )
        known = {row[0]: _build_check(*row) for row, _ in found}
        return [(known[row[0]], forms) for row, forms in found]

    @cached_property
    def by_number(self) -> Mapping[int, FileCheck]:
        """The checks, indexed by number."""
        return {check.number: check for check, _ in self.checks}

    @cached_property
    def files(self) -> tuple[Path, ...]:
        """The definition files and the code that parses them, which together key the cache."""
        around = find_bundled_directory("data") / "checks" / self.tool
        code = (Path(__file__), *sorted(Path(cel.__file__).parent.glob("*.py")))
        return (*(around / f"{part}.yaml" for part in self.parts), *code)

    def precompile(self, directory: Path) -> None:
        """Write the parsed checks to ``directory``, for the wheel."""
        write_precompiled(
            directory / f"{self.tool}-checks", self.files, list(self._parse_definitions())
        )

    def _parse_definitions(self) -> Iterator[tuple[list[Any], list[Tree]]]:
        known: dict[str, list[Any]] = {}
        source = ""
        loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
        for file in self.files[: len(self.parts)]:
            for entry in yaml.load(file.read_bytes(), loader):
                source = entry.get("source", source)
                if "again" not in entry:
                    kind = next(each.value for each in CheckOutcome if each.value in entry)
                    name, _, title = entry[kind].partition(" ")
                    rules, since = entry.get("rules", ()), entry.get("from", "")
                    blocks_startup = entry.get("blocks_startup", False)
                    known[name] = said = [name, kind, title, source, rules, since, blocks_startup]
                else:
                    said = known[entry["again"]]
                forms = [{**entry, **each} for each in entry.get("any", (entry,))]
                yield (
                    said,
                    [
                        _extract_evaluation_keys(each)
                        for each in forms
                        if "at" in each or "find" in each
                    ],
                )


def _extract_evaluation_keys(form: Tree) -> Tree:
    asked = {key: value for key, value in form.items() if key in _EVALUATION_KEYS}
    return {**asked, "at": _expand_path_pattern(form["at"])} if "at" in form else asked


def _build_check(
    name: str, kind: str, title: str, source: str, rules: Sequence[str], since: str, blocks: bool
) -> FileCheck:
    family, _, number = name.rpartition("-")
    return FileCheck(
        family, int(number), CheckOutcome(kind), title, source, tuple(rules), since, blocks
    )


class ZeroValueFiller:
    """Fills the unset fields of a section with their Go zero values."""

    def __init__(self, fields: Callable[[str], Mapping[str, str] | None]) -> None:
        """``fields`` maps a type name to its fields and their types, or to None for a scalar."""
        self._fields = fields
        self._empty = cache(self._build_zero_value)

    def __call__(self, value: Any, kind: str) -> Any:
        """Return ``value`` with every field of the type ``kind`` present."""
        if kind.startswith("[]"):
            return [self(each, kind[2:]) for each in value]
        if kind.startswith(_MAP):
            return {key: self(each, kind.removeprefix(_MAP)) for key, each in value.items()}
        fields = self._fields(kind)
        if fields is None:
            return value
        stated = {key: self(each, fields[key]) for key, each in value.items()}
        return {**self._empty(kind), **stated, STATED: list(value)}

    def _build_zero_value(self, kind: str) -> Any:
        if kind.startswith("[]"):
            return []
        fields = self._fields(kind)
        if fields is not None:
            return {key: self._empty(each) for key, each in fields.items()} | {STATED: []}
        return {} if kind.startswith((_MAP, "object")) else _EMPTY.get(kind, "")


class FileCheckRunner:
    """Evaluates one tool's checks with that tool's CEL variables and functions."""

    def __init__(
        self,
        entries: CheckDefinitions,
        *,
        facts: Sequence[str],
        elements: Mapping[str, str],
        functions: Mapping[str, Callable[..., Any]],
        searches: Mapping[str, Callable[[Any], Iterator[CheckMatch]]],
    ) -> None:
        """``elements`` maps list keys to CEL variable names; ``searches`` implements ``find``."""
        self._entries = entries
        self._elements = elements
        self._runtime = Runtime(
            (*_STRINGS, *(_wrap_cel_function(*each) for each in functions.items()))
        )
        self._searches = searches
        self._variables = dict.fromkeys((*_MATCH_VARIABLES, *facts, *elements.values()), "dyn")

    def run_checks(
        self, subject: Any, tree: Tree, facts: Mapping[str, Any]
    ) -> Iterator[CheckFailure]:
        """Yield the failed checks for ``tree``. Search functions receive ``subject``."""
        for check, forms in self._entries.checks:
            for form in forms:
                for place, message, remedy in self._run_variant(form, subject, tree, facts):
                    yield check, place, message, remedy
                    if "once" in form:
                        break

    def _run_variant(
        self, form: Tree, subject: Any, tree: Tree, facts: Mapping[str, Any]
    ) -> Iterator[tuple[Place, str, str]]:
        words = form.get("one_of")
        when = form.get("when", _ONE_OF_CONDITION if words else "")
        for place, values in self._find_matches(form, subject, tree):
            known = {**facts, **values, "one_of": words}
            if "unless" in form and self._evaluate_expression(form["unless"], known):
                continue
            repetitions: Iterable[Any] = (None,)
            if "each" in form:
                repetitions = self._evaluate_expression(form["each"], known) or ()
            for value in repetitions:
                if "each" in form:
                    known["value"] = value
                if not when or self._evaluate_expression(when, known) is True:
                    known["what"] = self._render_template(form.get("what", ""), known)
                    below = self._render_template(form.get("place", ""), known)
                    yield (
                        (*place, *below.split(".")) if below else place,
                        self._render_template(form.get("message", "{key} is {value!r}."), known),
                        self._render_template(form.get("remedy", "Use one of: {one_of}."), known),
                    )

    def _find_matches(self, form: Tree, subject: Any, tree: Tree) -> Iterator[CheckMatch]:
        if "find" in form:
            for place, it in self._searches[form["find"]](subject):
                yield place, {"it": it}
        else:
            for path in form["at"]:
                if path[0] in tree[STATED] or path[-1] == "?":
                    yield from self._match_path(path, tree, (), {})

    def _match_path(
        self, path: Sequence[str], around: Any, place: Place, known: Mapping[str, Any]
    ) -> Iterator[CheckMatch]:
        """Yield the matches of ``path`` below ``around``, binding list elements to variables."""
        step, rest = path[0], path[1:]
        keys: Any = (step,)
        if step == "*":
            keys = range(len(around)) if isinstance(around, list) else around.get(STATED, around)
        elif path[-1] != "?" and step not in around.get(STATED, around):
            return
        for key in keys:
            value = around[key]
            if isinstance(key, int):
                if rest and path[-1] != "?" and rest[0] not in value.get(STATED, value):
                    continue  # skip early to avoid copying the variables
                name = self._elements.get(str(place[-1]), "")
                known = {**known, "before": around[:key], "i": key, name: value}
            if rest and rest[0] != "?":
                yield from self._match_path(rest, value, (*place, key), known)
                continue
            yield (
                (*place, key),
                {
                    **known,
                    "value": value,
                    "key": place[-1] if isinstance(key, int) else key,
                    "around": around,
                    "section": place[-1] if place else "",
                },
            )

    def _evaluate_expression(self, expression: str, known: Mapping[str, Any]) -> Any:
        """Evaluate a CEL expression. Return None if a value is missing or has the wrong type."""
        program = self._programs[expression]
        try:
            return program.evaluate(known)
        except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
            return None

    def _render_template(self, template: str, known: Mapping[str, Any]) -> str:
        texts, expressions = _split(template)
        parts = [texts[0]]
        for expression, text in zip(expressions, texts[1:], strict=True):
            name, quoted, _ = expression.partition("!r")
            value = self._evaluate_expression(name, known)
            parts += (format_value(value) if quoted else _format_message_value(value), text)
        return "".join(parts)

    @cached_property
    def _programs(self) -> Mapping[str, Program]:
        entries = self._entries
        found = compute_with_disk_cache(
            f"{entries.tool}-conditions", entries.files, self._compile_conditions
        )
        return {text: Program(Code(*code), self._runtime) for text, code in found.items()}

    def _compile_conditions(self) -> Mapping[str, Code]:
        from advisor.cel.compiler import translate  # most runs load compiled conditions

        checks = self._entries.checks
        texts = sorted(
            {text for _, forms in checks for form in forms for text in _list_cel_expressions(form)}
        )
        return {text: translate(text, self._variables, self._runtime).code for text in texts}

    def precompile(self, directory: Path) -> None:
        """Write the parsed checks and their compiled conditions to ``directory``, for the wheel."""
        self._entries.precompile(directory)
        file = directory / f"{self._entries.tool}-conditions"
        write_precompiled(file, self._entries.files, self._compile_conditions())


def _wrap_cel_function(name: str, call: Callable[..., Any]) -> CelFunctionOverload:
    """Wrap ``call`` as a CEL function. Parameters with defaults are not exposed."""
    wanted = call.__code__.co_argcount - len(call.__defaults__ or ())
    return CelFunctionOverload(name, ("dyn",) * wanted, "dyn", "", call)


_split = cache(parse_template)


def _expand_path_pattern(text: str) -> list[list[str]]:
    """Expand an ``at`` pattern into key paths: ``{a,b}.c`` gives ``a.c`` and ``b.c``."""
    choices = [part.split(",") if i % 2 else [part] for i, part in enumerate(_CHOICE.split(text))]
    return ["".join(each).replace("?", ".?").split(".") for each in product(*choices)]


def _list_cel_expressions(form: Tree) -> Iterator[str]:
    """Yield every CEL expression of a check variant, including the defaults."""
    yield from (_ONE_OF_CONDITION, "key", "value", "one_of")
    yield from (form[key] for key in ("when", "unless", "each") if key in form)
    for key in ("message", "remedy", "what", "place"):
        yield from (each.partition("!r")[0] for each in _split(form.get(key, ""))[1])


def _format_message_value(value: Any) -> str:
    """Format a value for a message, joining a list's non-empty items with commas."""
    return (
        ", ".join(str(each) for each in value if each != "")
        if isinstance(value, list)
        else str(value)
    )
