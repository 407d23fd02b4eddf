"""Run compiled CEL. This module defines every name that the generated Python can reach.

A failed evaluation raises ``KeyError`` for a missing map key, ``IndexError`` for a missing list
element, ``TypeError`` if no overload matches, or whatever a function raises.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from types import CodeType
from typing import Any, Final, NamedTuple

from advisor.cel.standard import (
    TYPES,
    CelFunctionOverload,
    UInt,
    list_standard_overloads,
    to_int64,
    type_name,
)

Variables = Mapping[str, Any]
_Lambda = Callable[[Any], Any]
_KEYS: Final = (str, int, bool, UInt)
_REMEMBERED: Final = ("string", "int", "bool")


class Code(NamedTuple):
    """An expression as Python source, which unlike bytecode runs on every Python version.

    The ``quick`` form uses Python's ``and``, ``or`` and comprehensions, which stop at the first
    error. The ``exact`` form continues past errors as CEL requires. It is empty if the two forms
    are the same.
    """

    quick: str
    exact: str


def compile_to_bytecode(code: str) -> CodeType:
    """Compile one form of ``Code`` for the running Python version."""
    return compile(code, "<CEL>", "eval", dont_inherit=True)


class BudgetExceeded(Exception):
    """Nested macros visited too many elements. Unlike other errors, this is never absorbed."""


class Runtime:
    """The standard CEL functions and custom ones, by name. All of them are pure."""

    def __init__(self, functions: Iterable[CelFunctionOverload]) -> None:
        self.overloads: dict[str, list[CelFunctionOverload]] = {}
        for each in (*list_standard_overloads(), *functions):
            self.overloads.setdefault(each.name, []).append(each)
        calls = {name: _dispatch(name, each) for name, each in self.overloads.items()}
        self._names = {**_NAMES, "calls": calls}
        self.find_bytecode: Callable[[str], CodeType | None] = lambda _source: None
        """Returns a stored result of ``compile_to_bytecode``, which saves ``load`` the work."""

    def load(self, code: str) -> Callable[[Variables], Any]:
        """Load one form of ``Code`` as a function. Pass only code that the compiler generated."""
        byte_code = self.find_bytecode(code) or compile_to_bytecode(code)
        function: Callable[[Variables], Any] = eval(byte_code, self._names)
        return function


class Program:
    """A compiled expression. Each of its forms is loaded on first use."""

    def __init__(self, code: Code, runtime: Runtime) -> None:
        self._code = code
        self._runtime = runtime

    def evaluate(self, variables: Variables) -> Any:
        """Return the expression's value, or raise if evaluation fails."""
        try:
            return self._quick(variables)
        except Exception:
            if not self._code.exact:
                raise
        return self._exact(variables)

    @cached_property
    def _quick(self) -> Callable[[Variables], Any]:
        return self._runtime.load(self._code.quick)

    @cached_property
    def _exact(self) -> Callable[[Variables], Any]:
        return self._runtime.load(self._code.exact)


def _dispatch(name: str, overloads: Sequence[CelFunctionOverload]) -> Callable[..., Any]:
    """Return a function that calls the overload matching its argument types."""
    chosen: dict[tuple[type, ...], Callable[..., Any]] = {}

    def choose(*values: Any) -> Callable[..., Any]:
        for each in overloads:
            if len(each.parameters) == len(values) and all(map(_is, values, each.parameters)):
                return chosen.setdefault(tuple(map(type, values)), each.implementation)
        raise _no_overload(name, *values)

    def call(*values: Any) -> Any:
        return (chosen.get(tuple(map(type, values))) or choose(*values))(*values)

    # Successive designs repeat the same instance types, versions and CIDRs.
    if all(kind in _REMEMBERED for each in overloads for kind in each.parameters):
        return lru_cache(maxsize=512, typed=True)(call)
    return call


def _is(value: object, kind: str) -> bool:
    return kind == "dyn" or type(value) is TYPES[kind.partition("<")[0]]


def _no_overload(name: str, *values: object) -> TypeError:
    kinds = ", ".join(map(type_name, values))
    return TypeError(f"no matching overload for {name.lstrip('.')!r} applied to ({kinds})")


# --- operators that accept values of any type ---------------------------------------------------


def _truth(value: object) -> bool:
    if value is True or value is False:
        return value
    raise TypeError(f"expected bool, got {type_name(value)}")


def _number(value: object) -> object:
    """Reject a bool in a numeric comparison. Python rejects the other non-numbers itself."""
    if type(value) is bool:
        raise TypeError("expected a number, got bool")
    return value


def _equal(one: Any, other: Any) -> bool:
    if type(one) is list and type(other) is list:
        return len(one) == len(other) and all(map(_equal, one, other))
    if type(one) is dict and type(other) is dict:
        return one.keys() == other.keys() and all(_equal(one[key], other[key]) for key in one)
    return bool(one == other) and (type(one) is bool) is (type(other) is bool)


def _within(value: Any, among: Any) -> bool:
    if type(among) is list or (type(among) is dict and type(value) in (*_KEYS, float)):
        return value in among and (type(value) is str or any(_equal(value, e) for e in among))
    raise _no_overload("in", value, among)


def _index(among: Any, key: Any) -> Any:
    if type(among) is dict:
        if not _within(key, among):
            raise KeyError(key)
        return among[key]
    if type(among) is not list or type(key) not in (int, UInt, float) or key % 1:
        raise _no_overload("[]", among, key)
    if key < 0:
        raise IndexError(key)
    return among[to_int64(key)]


def _has(section: Any, field: str) -> bool:
    if type(section) is not dict:
        raise _no_overload("has", section)
    return field in section


def _map(*parts: Any) -> dict[Any, Any]:
    keys, values = parts[::2], parts[1::2]
    if not all(type(key) in _KEYS for key in keys) or len(set(keys)) < len(keys):
        raise TypeError("map keys must be unique and of type string, int, uint or bool")
    return dict(zip(keys, values, strict=True))


# --- logic and macros --------------------------------------------------------------------------


def _elements(among: Any) -> Any:
    if type(among) is list or type(among) is dict:
        return among
    raise TypeError(f"expected a list or map, got {type_name(among)}")


def _counted(elements: Iterable[Any], budget: Iterator[int]) -> Iterator[Any]:
    for each in elements:
        if next(budget, None) is None:
            raise BudgetExceeded("nested macros iterate over too many elements")
        yield each


def _until(deciding: bool, elements: Iterable[Any], test: _Lambda = lambda term: term()) -> bool:
    """Return ``deciding`` as soon as one element yields it, even if others raised errors."""
    others: list[object] = []
    for each in elements:
        value = _attempt(test, each)
        if value is deciding:
            return deciding
        if type(value) is not bool:
            others.append(value)
    if others and isinstance(others[0], Exception):
        raise others[0]
    return _truth(others[0]) if others else not deciding


def _collect(elements: Iterable[Any], test: _Lambda, make: _Lambda) -> list[Any]:
    """Filter and map the elements. As in cel-cpp, the last test error is the one raised."""
    tested = [(each, _attempt(test, each)) for each in elements]
    for _, passes in reversed(tested):
        if isinstance(passes, Exception):
            raise passes
    return [make(each) for each, passes in tested if passes]


def _attempt(test: _Lambda, element: Any) -> object:
    try:
        return test(element)
    except BudgetExceeded:
        raise
    except Exception as error:  # noqa: BLE001 - in CEL an error is a value
        # The traceback would form a reference cycle that keeps every caller's variables alive.
        return error.with_traceback(None)


_NAMES: Final = {
    "__builtins__": {},
    "all": all,
    "any": any,
    "budget_of": lambda steps: iter(range(steps)),
    "collect": _collect,
    "counted": _counted,
    "elements": _elements,
    "equal": _equal,
    "has": _has,
    "index": _index,
    "inf": float("inf"),
    "len": len,
    "map_of": _map,
    "number": _number,
    "truth": _truth,
    "types": TYPES,
    "uint": UInt,
    "until": _until,
    "within": _within,
}
