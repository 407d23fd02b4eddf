"""Evaluate HCL expressions with Terraform's semantics, keeping the source position of each value.

An expression has one of three outcomes: a value, an unknown value that names what it depends on,
or an ``EvaluationError`` where Terraform would report an error.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import partial
from typing import Any, Final

from advisor.formats.input_files import InputFile
from advisor.formats.terraform.functions import call_function
from advisor.formats.terraform.functions.encoding import locate_in_document
from advisor.formats.terraform.hcl import syntax
from advisor.formats.terraform.hcl.parser import list_arguments, parse_source
from advisor.formats.terraform.hcl.type_system import (
    ANY,
    STRING,
    are_equal,
    collection_of,
    convert,
    to_bool,
    to_integer,
    to_number,
    to_string,
    type_of,
    unify,
)
from advisor.formats.terraform.hcl.values import (
    CHARACTERS_PER_ELEMENT,
    EvaluationError,
    HclValue,
    LimitError,
    NotEvaluatedError,
    SourceRange,
    UnknownKeyEntry,
    require_size,
    round_number,
    unknown,
    unknown_from,
)

MAX_STEPS: Final = 1_000_000
"""The most evaluation steps for one root module, which take a few seconds."""
_ELEMENTS_PER_STEP: Final = 8
_STEPS_PER_ITERATION: Final = 6
"""Creating an element and a scope for it takes about as long as this many expressions."""
_TRUE: Final = HclValue(True)


@dataclass(slots=True)
class StepBudget:
    """The evaluation steps that remain for a root module."""

    left: int = MAX_STEPS

    def spend(self, steps: int) -> None:
        """Use up steps, or raise ``LimitError``."""
        self.left -= steps
        if self.left < 0:
            raise LimitError(f"the configuration takes over {MAX_STEPS:,} steps to evaluate")


class Namespace:
    """The references and files that expressions can use. This base class has none."""

    def resolve(self, root: str, steps: Sequence[syntax.Step]) -> tuple[HclValue, int]:
        """Return the value that a reference starts with, and the number of steps that name it."""
        raise EvaluationError(f'"{root}" is not defined')

    def read_file(self, path: str) -> InputFile | None:
        """Return a file, or None if it is not part of the input."""
        return None

    def to_absolute_path(self, path: str) -> str:
        """Implement ``abspath``."""
        raise NotEvaluatedError

    def call_function(
        self, name: str, arguments: Sequence[HclValue], spot: SourceRange
    ) -> HclValue | None:
        """Call a function that only this namespace has. Returns None for any other."""
        return None


@dataclass(frozen=True, slots=True)
class HclScope:
    """The names that are visible to an expression."""

    namespace: Namespace = field(default_factory=Namespace)
    budget: StepBudget = field(default_factory=StepBudget)
    names: Mapping[str, HclValue] = field(default_factory=dict)
    """``each``, ``count``, and the variables of loops, dynamic blocks and templates."""

    def with_names(self, names: Mapping[str, HclValue]) -> HclScope:
        """Return a copy of this scope with additional names."""
        return HclScope(self.namespace, self.budget, {**self.names, **names})


def evaluate_argument(expression: syntax.Expression, scope: HclScope) -> HclValue:
    """Evaluate a whole argument. If Terraform would reject it, it is unknown and says why."""
    try:
        return evaluate(expression, scope)
    except EvaluationError as error:
        return describe_error(error, expression.spot)


def describe_error(error: EvaluationError, spot: SourceRange) -> HclValue:
    """Return the unknown value that stands for an invalid expression."""
    return unknown(f"an invalid expression at {spot.file}:{spot.line} ({error})", spot)


def evaluate(expression: syntax.Expression, scope: HclScope) -> HclValue:
    """Evaluate an expression.

    Raises:
        EvaluationError: Terraform would reject it.
        LimitError: it is too large or too deeply nested.
    """
    if isinstance(expression, syntax.Constant):
        return expression.value
    spot = expression.spot
    try:
        scope.budget.spend(1)
        return _EVALUATORS[type(expression)](expression, scope)
    except NotEvaluatedError:
        return unknown(f"the expression at {spot.file}:{spot.line}", spot)
    except LimitError as error:
        error.spot = error.spot or spot
        raise
    except RecursionError:
        raise LimitError("expressions are nested too deeply", spot) from None


# References


def _evaluate_name(expression: syntax.Name, scope: HclScope) -> HclValue:
    return scope.names.get(expression.name) or scope.namespace.resolve(expression.name, ())[0]


def _evaluate_traversal(expression: syntax.Traversal, scope: HclScope) -> HclValue:
    source, steps = expression.source, expression.steps
    if isinstance(source, syntax.Name) and source.name not in scope.names:
        value, taken = scope.namespace.resolve(source.name, steps)
        steps = steps[taken:]
    else:
        value = evaluate(source, scope)
    value = _apply_steps(value, steps, scope)
    # An unknown value is best reported where it is used.
    return value if value.spot else replace(value, spot=expression.spot)


def _apply_steps(value: HclValue, steps: Sequence[syntax.Step], scope: HclScope) -> HclValue:
    for step in steps:
        if isinstance(step, str):
            value = _get_attribute(value, step)
        elif isinstance(step, syntax.Splat):
            value = _apply_splat(value, step, scope)
        else:
            value = _get_element(value, evaluate(step, scope))
    return value


def _get_attribute(value: HclValue, name: str) -> HclValue:
    found = value.get(name)
    if found is None:
        raise EvaluationError("the value has no such attribute or key")
    return found


def _get_element(value: HclValue, key: HclValue) -> HclValue:
    if (
        key.value is None
        or value.is_set
        or (value.known and not isinstance(value.value, list | dict))
    ):
        raise EvaluationError("the value cannot be indexed with this key")
    if not key.known:
        return unknown_from([key] if value.known else [value, key], key.spot)
    if isinstance(value.value, list):
        index = to_integer(key.value)
        if not 0 <= index < len(value.value):
            raise EvaluationError("the index is out of range")
        return value.items()[index]
    return _get_attribute(value, to_string(key.value))


def _apply_splat(value: HclValue, splat: syntax.Splat, scope: HclScope) -> HclValue:
    if not value.known and not value.is_identifier:
        return unknown_from([value], value.spot)
    is_list = value.type is not None and value.type.kind in ("list", "set")
    if value.value is None and is_list:
        raise EvaluationError("a null list cannot be splatted")
    if isinstance(value.value, list):
        elements = value.value
    else:
        elements = [] if value.value is None else [value]
    scope.budget.spend(len(elements))
    found = HclValue([_apply_steps(each, splat.steps, scope) for each in elements], value.spot)
    return convert(found, collection_of("list")) if is_list else found


# Operators


def _evaluate_operation(expression: syntax.Operation, scope: HclScope) -> HclValue:
    mark, spot = expression.operator, expression.spot
    if mark in ("&&", "||"):
        return _evaluate_logical_operation(expression, scope)
    operands = [evaluate(each, scope) for each in expression.operands]
    if mark in ("==", "!="):
        if all(each.value is not None for each in operands):
            scope.budget.spend(max(each.size for each in operands) // _ELEMENTS_PER_STEP)
        try:
            return HclValue(are_equal(*operands) == (mark == "=="), spot)
        except NotEvaluatedError:
            return unknown_from(operands, spot)
    if not all(each.known for each in operands):
        return unknown_from(operands, spot)
    if mark == "!":
        return HclValue(not to_bool(operands[0].value), spot)
    numbers = [to_number(each.value) for each in operands]
    result = -numbers[0] if len(numbers) == 1 else _NUMERIC_OPERATORS[mark](*numbers)
    return HclValue(result if isinstance(result, bool) else round_number(result), spot)


def _evaluate_logical_operation(expression: syntax.Operation, scope: HclScope) -> HclValue:
    """Evaluate ``&&`` or ``||``. A deciding operand hides an unknown or an error in the other."""
    deciding = expression.operator == "||"
    undecided, failure = [], None
    for operand in expression.operands:
        try:
            value = evaluate(operand, scope)
        except EvaluationError as error:
            failure = error
            continue
        if not value.known:
            undecided.append(value)
        elif value.value is None:
            raise NotEvaluatedError  # Terraform releases disagree
        elif to_bool(value.value) is deciding:
            return HclValue(deciding, expression.spot)
    if undecided:
        return unknown_from(undecided, expression.spot)
    if failure is not None:
        raise failure
    return HclValue(not deciding, expression.spot)


def _divide(left: Fraction, right: Fraction) -> Fraction:
    if not right:
        raise NotEvaluatedError  # Terraform has infinities
    return Fraction(left) / right


def _modulo(left: Fraction, right: Fraction) -> Fraction:
    """Return the remainder with the sign of ``left``, unlike Python's ``%``."""
    quotient = int(round_number(_divide(left, right)))
    return left - round_number(right * quotient)


_NUMERIC_OPERATORS: Final[Mapping[str, Callable[..., Any]]] = {
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": _divide,
    "%": _modulo,
}


def _evaluate_conditional(expression: syntax.Conditional, scope: HclScope) -> HclValue:
    condition = evaluate(expression.condition, scope)
    branches = expression.then, expression.otherwise
    if not condition.known:
        then, otherwise = (_evaluate_unless_invalid(each, scope) for each in branches)
        if then and otherwise and then.is_fully_known() and otherwise.is_fully_known():
            return (
                then if are_equal(then, otherwise) else unknown_from([condition], expression.spot)
            )
        return unknown_from([condition], expression.spot)
    taken, skipped = branches if to_bool(condition.value) else reversed(branches)
    chosen = evaluate(taken, scope)
    if not chosen.known or isinstance(chosen.value, str):
        return chosen
    # The result has the type that both branches convert to.
    other = _evaluate_unless_invalid(skipped, scope)
    if other is None or (other_type := type_of(other)) == ANY:
        return chosen
    scope.budget.spend((chosen.size + other.size) // _ELEMENTS_PER_STEP)
    try:
        return convert(chosen, unify([type_of(chosen), other_type]))
    except EvaluationError:
        if chosen.is_fully_known() and other.is_fully_known():
            raise
        return chosen


def _evaluate_unless_invalid(expression: syntax.Expression, scope: HclScope) -> HclValue | None:
    try:
        return evaluate(expression, scope)
    except EvaluationError:
        return None


# Collections and templates


def _evaluate_tuple(expression: syntax.TupleConstructor, scope: HclScope) -> HclValue:
    return HclValue([evaluate(each, scope) for each in expression.elements], expression.spot)


def _evaluate_object(expression: syntax.ObjectConstructor, scope: HclScope) -> HclValue:
    entries: dict[str, HclValue] = {}
    unknown_keys = []
    for key_expression, value_expression in expression.entries:
        key = evaluate(key_expression, scope)
        if key.known:
            entries[to_string(key.value)] = evaluate(value_expression, scope)
        else:
            unknown_keys.append(key)
            entry = UnknownKeyEntry(evaluate(value_expression, scope))
            # Two keys with one placeholder may or may not be the same key.
            partial = None if key.placeholder in entries else entry
            entries[key.placeholder] = unknown_from([key], key.spot, partial=partial)
    if unknown_keys:
        return unknown_from(unknown_keys, expression.spot, partial=entries)
    return HclValue(entries, expression.spot)


def _evaluate_loop(loop: syntax.Loop, scope: HclScope) -> HclValue:
    """Evaluate a ``for`` expression. It is unknown if its collection, condition or a key is."""
    collection = evaluate(loop.collection, scope)
    if not collection.known or collection.resource:
        return unknown_from([collection], loop.spot)
    if not isinstance(collection.value, dict | list):
        raise EvaluationError("a for expression needs a collection")
    elements: list[HclValue] = []
    groups: dict[str, list[HclValue]] = {}
    scope.budget.spend(len(collection.value) * _STEPS_PER_ITERATION)
    for pair in collection.pairs():
        inner = scope.with_names(dict(zip(reversed(loop.variables), reversed(pair), strict=False)))
        wanted = evaluate(loop.condition, inner) if loop.condition else _TRUE
        if not wanted.known:
            return unknown_from([wanted], loop.spot)
        if not to_bool(wanted.value):
            continue
        if loop.key is None:
            elements.append(evaluate(loop.value, inner))
            continue
        key = evaluate(loop.key, inner)
        if not key.known:
            return unknown_from([key], loop.spot)
        group = groups.setdefault(to_string(key.value), [])
        if group and not loop.groups:
            raise EvaluationError("a for expression produces a duplicate key")
        group.append(evaluate(loop.value, inner))
    if loop.key is None:
        return HclValue(elements, loop.spot)
    entries = {
        name: HclValue(group, loop.spot) if loop.groups else group[0]
        for name, group in groups.items()
    }
    return HclValue(entries, loop.spot)


def _evaluate_template(template: syntax.Template, scope: HclScope) -> HclValue:
    parts = evaluate(template.parts, scope)
    if not parts.known:
        return parts
    texts = [to_string(each.value) if each.known else each.placeholder for each in parts.items()]
    size = sum(map(len, texts)) // CHARACTERS_PER_ELEMENT
    require_size(size)
    scope.budget.spend(size // _ELEMENTS_PER_STEP)
    if all(each.known for each in parts.items()):
        return HclValue("".join(texts), template.spot)
    return replace(unknown_from([parts], template.spot, "".join(texts)), type=STRING)


# Functions


def _evaluate_call(call: syntax.Call, scope: HclScope) -> HclValue:
    if call.name in ("try", "can") and not call.expands:
        return _evaluate_try(call, scope)
    arguments = [evaluate(each, scope) for each in call.arguments]
    if call.expands and arguments:
        last = arguments.pop()
        if not last.known:
            return unknown_from([*arguments, last], call.spot)
        if not isinstance(last.value, list):
            raise EvaluationError("only a list can be expanded into arguments")
        arguments += last.value
    if (own := scope.namespace.call_function(call.name, arguments, call.spot)) is not None:
        return own
    if call.name in ("file", "templatefile", "abspath"):
        return _call_file_function(call, arguments, scope)
    result = call_function(call.name, arguments, call.spot)
    if call.name not in ("length", "lookup", "element"):
        scope.budget.spend(sum(each.size for each in (*arguments, result)) // _ELEMENTS_PER_STEP)
    return result


def _evaluate_try(call: syntax.Call, scope: HclScope) -> HclValue:
    attempts = (_evaluate_unless_invalid(each, scope) for each in call.arguments)
    value = next(filter(None, attempts), None)
    if call.name == "try":
        if value is None:
            raise EvaluationError("no argument of try succeeds")
        return value
    if value is not None and not value.is_identifier and not value.is_fully_known():
        return unknown_from([value], call.spot)
    return HclValue(value is not None, call.spot)


def _call_file_function(call: syntax.Call, arguments: list[HclValue], scope: HclScope) -> HclValue:
    if len(arguments) != (2 if call.name == "templatefile" else 1):
        raise EvaluationError(f"{call.name} has the wrong number of arguments")
    if not all(each.known for each in arguments):
        return unknown_from(arguments, call.spot)
    path = to_string(arguments[0].value)
    if call.name == "abspath":
        return HclValue(scope.namespace.to_absolute_path(path), call.spot)
    file = scope.namespace.read_file(path)
    if file is None:
        return unknown(f"the file that is read at {call.spot.file}:{call.spot.line}", call.spot)
    data = file.data
    scope.budget.spend(len(data) // CHARACTERS_PER_ELEMENT)
    if call.name == "file":
        text = data.decode("utf-8", errors="replace")
        return HclValue(
            text, call.spot, locate_decoded=partial(locate_in_document, file.name, text)
        )
    if not isinstance(arguments[1].value, dict):
        raise EvaluationError("the variables of a template must be a map")
    return _render_template(
        data, call.spot, HclScope(Namespace(), scope.budget, arguments[1].value)
    )


def _render_template(data: bytes, spot: SourceRange, scope: HclScope) -> HclValue:
    """Evaluate a template file by parsing it as a heredoc that ends with one extra line."""
    last_line = '${""}\n'
    source = b"text = <<END_OF_TEMPLATE\n" + data + last_line.encode() + b"END_OF_TEMPLATE\n"
    root = parse_source(source)
    if root.has_error:
        raise NotEvaluatedError
    (_, node), *_ = list_arguments(root.named_children[0])
    text = evaluate(syntax.build_expression(node, spot.file), scope)
    if text.known:
        return HclValue(text.value[:-1], spot)
    return unknown_from([text], spot, text.partial)


_EVALUATORS: Final[Mapping[type, Callable[[Any, HclScope], HclValue]]] = {
    syntax.Name: _evaluate_name,
    syntax.Traversal: _evaluate_traversal,
    syntax.Operation: _evaluate_operation,
    syntax.Conditional: _evaluate_conditional,
    syntax.TupleConstructor: _evaluate_tuple,
    syntax.ObjectConstructor: _evaluate_object,
    syntax.Loop: _evaluate_loop,
    syntax.Template: _evaluate_template,
    syntax.Call: _evaluate_call,
}
