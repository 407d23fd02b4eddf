"""The syntax tree of an HCL expression, built from tree-sitter's parse.

tree-sitter's grammar groups chained conditionals from the left and drops white space in templates.
Operators are therefore regrouped here, and template text is taken from the source.
"""

from __future__ import annotations

import re
import unicodedata
from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from advisor.formats.terraform.hcl.parser import get_source_range, get_source_text
from advisor.formats.terraform.hcl.type_system import to_number
from advisor.formats.terraform.hcl.values import HclValue, NotEvaluatedError, SourceRange, unknown

if TYPE_CHECKING:
    from tree_sitter import Node


@dataclass(frozen=True, slots=True, eq=False)
class Expression:
    """Any expression."""

    spot: SourceRange


@dataclass(frozen=True, slots=True, eq=False)
class Constant(Expression):
    """A literal, or an unknown value in place of invalid syntax."""

    value: HclValue


@dataclass(frozen=True, slots=True, eq=False)
class Name(Expression):
    """The first word of a reference, such as ``var`` or a loop variable."""

    name: str


@dataclass(frozen=True, slots=True, eq=False)
class Splat:
    """``[*]`` or ``.*``, with the steps that it applies to each element."""

    steps: tuple[Step, ...]


Step = str | Expression | Splat
"""An attribute name, an index or a splat."""


@dataclass(frozen=True, slots=True, eq=False)
class Traversal(Expression):
    """A value followed by steps: ``var.groups["web"].min``."""

    source: Expression
    steps: tuple[Step, ...]


@dataclass(frozen=True, slots=True, eq=False)
class Operation(Expression):
    """An operator with one or two operands."""

    operator: str
    operands: tuple[Expression, ...]


@dataclass(frozen=True, slots=True, eq=False)
class Conditional(Expression):
    """``condition ? then : otherwise``, or an ``if`` directive."""

    condition: Expression
    then: Expression
    otherwise: Expression


@dataclass(frozen=True, slots=True, eq=False)
class TupleConstructor(Expression):
    """``[a, b]``."""

    elements: tuple[Expression, ...]


@dataclass(frozen=True, slots=True, eq=False)
class ObjectConstructor(Expression):
    """``{ a = b }``."""

    entries: tuple[tuple[Expression, Expression], ...]


@dataclass(frozen=True, slots=True, eq=False)
class Call(Expression):
    """A function call. If ``expands`` is set, the last argument is followed by ``...``."""

    name: str
    arguments: tuple[Expression, ...]
    expands: bool


@dataclass(frozen=True, slots=True, eq=False)
class Loop(Expression):
    """A ``for`` expression or directive. It builds an object if it has a ``key``."""

    variables: tuple[str, ...]
    collection: Expression
    value: Expression
    key: Expression | None = None
    condition: Expression | None = None
    groups: bool = False


@dataclass(frozen=True, slots=True, eq=False)
class Template(Expression):
    """A string whose pieces are the elements of ``parts``, a tuple or a loop."""

    parts: Expression


_PRECEDENCE: Final = {
    operator: level
    for level, operators in enumerate(("||", "&&", "== !=", "< <= > >=", "+ -", "* / %"), start=1)
    for operator in operators.split()
}
_WRAPPERS: Final = frozenset(
    {"expression", "operation", "binary_operation", "unary_operation", "conditional", "for_expr",
     "literal_value", "collection_value", "template_expr", "index", "splat"}
)  # fmt: skip
_STEPS: Final = frozenset({"get_attr", "new_index", "legacy_index", "attr_splat", "full_splat"})
_TEMPLATE_GROUPS: Final = frozenset({"template_directive", "template_if", "template_for"})
_TEMPLATE_MARKS: Final = frozenset(
    {"template_interpolation", "template_if_intro", "template_else_intro", "template_if_end",
     "template_for_start", "template_for_end"}
)  # fmt: skip
_ESCAPE: Final = re.compile(r"\\(u[0-9a-fA-F]{4}|U00(?:0[0-9a-fA-F]|10)[0-9a-fA-F]{4}|[nrt\"\\])")
_ESCAPED: Final = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "\\": "\\"}
_LINE: Final = re.compile(r"[^\n]*\n|[^\n]+")


def build_expression(node: Node, file: str) -> Expression:
    """Return the syntax tree of an expression. Invalid syntax evaluates to an unknown value."""
    spot = get_source_range(node, file)
    if not node.has_error:
        try:
            return _OperatorParser(node, file).parse_conditional()
        except NotEvaluatedError:
            pass
    return Constant(spot, unknown(f"the expression at {file}:{spot.line}", spot))


def _flatten(node: Node) -> Iterator[Node]:
    """Yield the operands, operators, parentheses and steps of an expression in source order."""
    waiting = [node]
    while waiting:
        each = waiting.pop()
        if each.type in _WRAPPERS:
            waiting += reversed(each.children)
        elif each.type != "comment":
            yield each
            if each.type in ("attr_splat", "full_splat"):
                waiting += reversed(each.named_children)


def _children(node: Node, *types: str) -> list[Node]:
    return [each for each in node.named_children if each.type in types]


class _OperatorParser:
    """Groups the tokens of one expression by HCL's precedence and associativity."""

    def __init__(self, node: Node, file: str) -> None:
        self._tokens = deque(_flatten(node))
        self._file = file
        self._end = node.start_byte

    def _peek(self) -> str:
        return self._tokens[0].type if self._tokens else ""

    def _take(self) -> Node:
        token = self._tokens.popleft()
        self._end = max(self._end, token.end_byte)
        return token

    def _extend(self, start: SourceRange) -> SourceRange:
        return start._replace(end=self._end)

    def parse_conditional(self) -> Expression:
        condition = self._parse_binary(1)
        if self._peek() != "?":
            return condition
        self._take()
        then = self.parse_conditional()
        self._take()
        otherwise = self.parse_conditional()
        return Conditional(self._extend(condition.spot), condition, then, otherwise)

    def _parse_binary(self, lowest: int) -> Expression:
        left = self._parse_operand()
        while (level := _PRECEDENCE.get(self._peek(), 0)) >= lowest:
            operator = self._take().type
            right = self._parse_binary(level + 1)
            left = Operation(self._extend(left.spot), operator, (left, right))
        return left

    def _parse_operand(self) -> Expression:
        token = self._take()
        spot = get_source_range(token, self._file)
        if token.type in ("-", "!"):
            operand = self._parse_operand()
            return Operation(self._extend(spot), token.type, (operand,))
        if token.type == "(":
            source = self.parse_conditional()
            self._take()
        else:
            source = _build_term(token, spot)
        steps = self._parse_steps()
        return Traversal(self._extend(spot), source, steps) if steps else source

    def _parse_steps(self, allowed: frozenset[str] = _STEPS) -> tuple[Step, ...]:
        steps: list[Step] = []
        while self._peek() in allowed:
            token = self._take()
            if token.type == "get_attr":
                steps.append(get_source_text(token.children[-1]))
            elif token.type == "new_index":
                steps.append(build_expression(_children(token, "expression")[0], self._file))
            elif token.type == "legacy_index":
                spot = get_source_range(token, self._file)
                steps.append(
                    Constant(spot, HclValue(to_number(get_source_text(token)[1:].strip())))
                )
            elif token.type == "full_splat":
                steps.append(Splat(self._parse_steps()))
            else:  # in x.*.id[0], the index applies to the resulting list
                steps.append(Splat(self._parse_steps(frozenset({"get_attr", "legacy_index"}))))
        return tuple(steps)


def _build_term(node: Node, spot: SourceRange) -> Expression:
    match node.type:
        case "variable_expr":
            return Name(spot, get_source_text(node))
        case "numeric_lit" | "bool_lit" | "null_lit":
            text = get_source_text(node)
            keywords = {"true": True, "false": False, "null": None}
            if text.startswith("0x"):
                raise NotEvaluatedError  # only tree-sitter accepts hexadecimal numbers
            content = keywords[text] if text in keywords else to_number(text)
            return Constant(spot, HclValue(content, spot))
        case "string_lit" | "quoted_template" | "heredoc_template":
            return _build_template(node, spot)
        case "tuple":
            return TupleConstructor(spot, _build_children(node, spot.file))
        case "object":
            entries = (_build_entry(each, spot.file) for each in _children(node, "object_elem"))
            return ObjectConstructor(spot, tuple(entries))
        case "function_call":
            listed = next(iter(_children(node, "function_arguments")), node)
            name = get_source_text(node.children[0])
            expands = bool(_children(listed, "ellipsis"))
            return Call(spot, name, _build_children(listed, spot.file), expands)
        case "for_tuple_expr" | "for_object_expr":
            return _build_loop(node, spot)
    raise NotEvaluatedError


def _build_children(node: Node, file: str) -> tuple[Expression, ...]:
    return tuple(build_expression(each, file) for each in _children(node, "expression"))


def _build_entry(node: Node, file: str) -> tuple[Expression, Expression]:
    key, value = _build_children(node, file)
    text = get_source_text(_children(node, "expression")[0])
    if (isinstance(key, Name) and not text.startswith("(")) or text == "null":
        key = Constant(key.spot, HclValue(text, key.spot))
    return key, value


def _build_loop(node: Node, spot: SourceRange) -> Loop:
    (intro,) = _children(node, "for_intro")
    *key, value = _build_children(node, spot.file)
    conditions = (_build_children(each, spot.file)[0] for each in _children(node, "for_cond"))
    return Loop(
        spot,
        variables=tuple(map(get_source_text, _children(intro, "identifier"))),
        collection=_build_children(intro, spot.file)[0],
        value=value,
        key=key[0] if key else None,
        condition=next(conditions, None),
        groups=bool(_children(node, "ellipsis")),
    )


# Templates


def _build_template(node: Node, spot: SourceRange) -> Expression:
    source, offset = node.text or b"", node.start_byte
    is_heredoc = node.type == "heredoc_template"
    start = source.index(b"\n") + 1 if is_heredoc else 1
    end = source.rindex(b"\n") + 1 if is_heredoc else len(source) - 1
    pieces: list[str | Node] = []
    for mark in (*_list_template_marks(node), None):
        stop = end if mark is None else mark.start_byte - offset
        if mark is not None:  # a mark's range includes the white space before it
            stop += len(mark.text or b"") - len((mark.text or b"").lstrip())
        text = source[start:stop].decode("utf-8", errors="replace")
        text = text.replace("$${", "${").replace("%%{", "%{")
        if is_heredoc:
            pieces += _LINE.findall(text)
        elif text:
            pieces.append(_unescape(text))
        if mark is not None:
            pieces.append(mark)
            start = mark.end_byte - offset
    if len(pieces) == 1 and not isinstance(pieces[0], str):
        return _build_children(pieces[0], spot.file)[0]  # "${x}" is x, whatever its type
    _apply_strip_markers(pieces)
    if source.lstrip().startswith(b"<<-"):
        _remove_indentation(pieces)
    return _group_template_pieces(deque(pieces), spot)


def _list_template_marks(node: Node) -> Iterator[Node]:
    for each in node.named_children:
        if each.type in _TEMPLATE_GROUPS:
            yield from _list_template_marks(each)
        elif each.type in _TEMPLATE_MARKS:
            if each.type == "template_interpolation" and not _children(each, "expression"):
                raise NotEvaluatedError
            yield each


def _unescape(text: str) -> str:
    decoded = _ESCAPE.sub(lambda match: _ESCAPED.get(match[1]) or chr(int(match[1][1:], 16)), text)
    return unicodedata.normalize("NFC", decoded.encode(errors="replace").decode())


def _apply_strip_markers(pieces: list[str | Node]) -> None:
    """Remove the white space next to each ``~``."""
    for i, piece in enumerate(pieces):
        if isinstance(piece, str):
            continue
        text = get_source_text(piece).strip()
        if text[2] == "~" and i and isinstance(before := pieces[i - 1], str):
            pieces[i - 1] = before.rstrip()
        if text[-2] == "~" and pieces[i + 1 :] and isinstance(after := pieces[i + 1], str):
            pieces[i + 1] = after.lstrip()


def _remove_indentation(pieces: list[str | Node]) -> None:
    """Remove the common indentation of an indented heredoc. Blank lines do not count."""
    indents = {}
    starts_line = True
    for i, piece in enumerate(pieces):
        text = piece if isinstance(piece, str) else "$"
        if starts_line and (text.strip() or not text.endswith("\n")):
            indents[i] = len(text) - len(text.lstrip())
        starts_line = text.endswith("\n")
    common = min(indents.values(), default=0)
    for i in indents:
        if isinstance(piece := pieces[i], str):
            pieces[i] = piece[common:]


def _group_template_pieces(pieces: deque[str | Node], spot: SourceRange) -> Expression:
    """Build a template from the pieces up to the next ``else``, ``endif`` or ``endfor``."""
    parts: list[Expression] = []
    text: list[str] = []
    while pieces:
        if isinstance(piece := pieces[0], str):
            text.append(piece)
            pieces.popleft()
            continue
        if piece.type in ("template_else_intro", "template_if_end", "template_for_end"):
            break
        pieces.popleft()
        parts += [_join_text(text, spot), _build_template_part(piece, pieces, spot)]
        text = []
    last = _join_text(text, spot)
    return Template(spot, TupleConstructor(spot, (*parts, last))) if parts else last


def _join_text(text: Sequence[str], spot: SourceRange) -> Constant:
    return Constant(spot, HclValue("".join(text), spot))


def _build_template_part(mark: Node, pieces: deque[str | Node], spot: SourceRange) -> Expression:
    (operand,) = _build_children(mark, spot.file)
    if mark.type == "template_interpolation":
        return operand
    body = _group_template_pieces(pieces, spot)
    closing = pieces.popleft()
    if mark.type == "template_for_start":
        variables = tuple(map(get_source_text, _children(mark, "identifier")))
        return Template(spot, Loop(spot, variables, operand, body))
    otherwise: Expression = _join_text((), spot)
    if not isinstance(closing, str) and closing.type == "template_else_intro":
        otherwise = _group_template_pieces(pieces, spot)
        pieces.popleft()
    return Conditional(spot, operand, body, otherwise)
