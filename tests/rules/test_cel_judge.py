"""Our CEL against cel-cpp: what that takes is taken, and gives the same answer."""

from __future__ import annotations

import ast
import random
import re
from datetime import datetime, timedelta
from functools import cache
from itertools import product

import pytest
from cel_expr_python import cel

from advisor import presets
from advisor.cel import compiler
from advisor.cel.runtime import Program
from advisor.cel.standard import list_standard_overloads
from advisor.errors import RuleError
from advisor.evaluate import get_rule_facts
from advisor.rules import message
from advisor.rules.environment import MAX_STEPS, VARIABLES
from advisor.rules.functions import MissingFact
from tests.rules.rule_file import design_of, environment, judged, whole_book

REFUSED, FAILS = "refused", "fails"
TYPES = {
    **{
        name: getattr(cel.Type, name.upper()) for name in ("bool", "int", "double", "string", "dyn")
    },
    "list": cel.Type.List(cel.Type.DYN),
    "list<string>": cel.Type.List(cel.Type.STRING),
}
DYN_KINDS = ("bool", "int", "double", "string", "list")
"""cel-cpp matches no value to a ``dyn`` parameter, so it gets one overload for each of these."""


@cache
def judge():
    def marking(implementation):
        def call(*arguments):
            try:
                return implementation(*arguments)
            except MissingFact as fact:
                raise ValueError(f"missing: {fact}") from None

        return call

    overloads = {}
    for each in environment().functions:
        choices = [DYN_KINDS if kind == "dyn" else (kind,) for kind in each.parameters]
        overloads.setdefault(each.name, []).extend(
            cel.Overload(
                "_".join((each.name, *kinds)),
                TYPES[each.returns],
                [TYPES[kind] for kind in kinds],
                impl=marking(each.implementation),
            )
            for kinds in product(*choices)
        )
    return cel.NewEnv(
        variables={name: TYPES[kind] for name, kind in VARIABLES.items()},
        functions=[cel.FunctionDecl(*each) for each in overloads.items()],
    )


def comparable(value):
    """1, 1.0 and true apart, and "not a number" equal to itself."""
    if isinstance(value, list):
        return [comparable(each) for each in value]
    if isinstance(value, dict):
        return {key: comparable(each) for key, each in value.items()}
    if isinstance(value, type | cel.Type):
        return "a type"
    if isinstance(value, bytes | bytearray | datetime | timedelta):
        return value
    return repr(value)


def theirs(program, variables):
    try:
        outcome = program.eval(data=variables)
    except RuntimeError:
        return FAILS
    if outcome.type() != cel.Type.ERROR:
        return comparable(outcome.plain_value())
    lacks = re.search(r'(?s)in map : "(.*)"$|missing: (.*)|(Index) error: index', outcome.value())
    return ("lacks", lacks[lacks.lastindex]) if lacks else FAILS


def ours(program, variables):
    try:
        return comparable(program.evaluate(variables))
    except (KeyError, MissingFact) as error:
        return ("lacks", error.args[0]) if isinstance(error.args[0], str) else FAILS
    except IndexError:
        return "lacks", "Index"
    except Exception:  # noqa: BLE001 - whatever a function raises
        return FAILS


def differences(sources, cases):
    """Where the two disagree. We may take more: no pack that worked can depend on a refusal."""
    runtime, found, taken = environment().runtime, [], 0
    for source in sources:
        try:
            own = Program(compiler.translate(source, VARIABLES, runtime, MAX_STEPS).code, runtime)
        except RuleError:
            own = None
        try:
            other = judge().compile(source)
        except RuntimeError:
            continue
        taken += 1
        for variables in cases:
            answers = ours(own, variables) if own else REFUSED, theirs(other, variables)
            if answers[0] != answers[1] and answers != (REFUSED, FAILS):
                found.append((source, *answers))
                break
    assert taken
    return found


def variables_of(design):
    return get_rule_facts(judged(whole_book(), design)).after(presets.load("2018-kops")).variables()


def with_holes(value, luck):
    """As of an imported file, which leaves much unsaid."""
    if isinstance(value, dict):
        return {key: with_holes(each, luck) for key, each in value.items() if luck.random() > 0.1}
    return [with_holes(each, luck) for each in value] if isinstance(value, list) else value


def cases_of(preset):
    whole, luck = variables_of(presets.load(preset)), random.Random(preset)
    return [whole, {name: with_holes(each, luck) for name, each in whole.items()}]


def expressions(rule):
    return [rule.when, *message.parse_template(rule.message)[1]]


def pytest_generate_tests(metafunc):
    is_exhaustive = metafunc.config.getoption("exhaustive")
    if "seed" in metafunc.fixturenames:
        metafunc.parametrize("seed", range(30 if is_exhaustive else 2))


@pytest.mark.long
@pytest.mark.parametrize("preset", presets.names())
def test_every_condition_and_placeholder(preset):
    sources = sorted({each for rule in whole_book().rules for each in expressions(rule)})
    assert differences(sources, cases_of(preset)) == []


@pytest.mark.long
def test_rules_on_their_examples(pytestconfig):
    step = 1 if pytestconfig.getoption("exhaustive") else 5
    for rule in whole_book().rules[::step]:
        cases = [variables_of(design_of(each)) for each in whole_book().examples(rule.id)]
        assert differences(expressions(rule), cases) == []


ALIKE = (
    ("&&", "||"),
    ("==", "!=", "<", "<=", ">", ">=", "in"),
    ("+", "-", "*", "/", "%"),
    ("all", "exists", "exists_one", "filter", "map"),
    ("size", "int", "double", "string", "has", "sum", "least", "dyn"),
    ("0", "1", "2", "3", "-1", "0.5", "1u", "true", "null", '"none"', "[]"),
)


def changed(source, others, luck):
    words = re.findall(
        r'"[^"]*"|(?:design|plan)(?:\.\w+\b(?!\())+|\d\.\d+|\w+|[&|=!<>]+|\S', source
    )
    for _ in range(luck.randint(1, 2)):
        at = luck.randrange(len(words))
        alike = next((each for each in ALIKE if words[at] in each), None)
        words[at] = luck.choice(alike or (*ALIKE[-1], *luck.sample(others, 20), ""))
    return " ".join(words)


@pytest.mark.long
def test_changed_conditions(seed):
    book, luck = whole_book(), random.Random(seed)
    fields = [path.partition("[")[0] for rule in book.rules for path in book.reads(rule.id)]
    sources = [changed(rule.when, fields, luck) for rule in book.rules]
    assert differences(sources, cases_of(luck.choice(presets.names()))) == []


VALUES = (
    *("0", "1", "-7", "9223372036854775807", "-9223372036854775808", "1u", "18446744073709551615u"),
    *("0.0", "1.0", "-2.5", "1234567.0", "1e300", "1e-5", "true", "false", "null", "int"),
    *('""', '"a"', '"ü€"', '"12"', '"1.5"', '"true"', '"-1h30m"', '"-02:30"', 'b"a"'),
    *("[]", "[1]", '[true, "a"]', "{}", '{"a": 1}', "{1: 2}", "design.nothing"),
    *('timestamp("2024-02-29T23:30:05.25+01:00")', 'duration("-100m1.5s")'),
)


@pytest.mark.long
@pytest.mark.parametrize(
    "name",
    [
        "==",
        "!=",
        "in",
        "&&",
        "||",
        "!",
        "[]",
        "?:",
        *sorted({f.name for f in list_standard_overloads()}),
    ],
)
def test_every_operator_and_function_on_values_of_every_type(name, pytestconfig):
    if name.isidentifier() and name != "in":
        forms = [f"{name}(A)", *(["matches(A, B)"] if name == "matches" else [])]
    elif name.startswith("."):
        forms = [f"(A){name}()", f"(A){name}(B)"]
    else:
        special = {"[]": ["(A)[B]"], "?:": ["A ? B : A"], "!": ["!(A)"], "-": ["-(A)", "A - B"]}
        forms = special.get(name, [f"A {name} B"])
    # The judge compiles few typed pairs, and evaluates those as it does the dynamic ones.
    is_exhaustive = pytestconfig.getoption("exhaustive")
    sources = {
        form.replace("A", typed % one).replace("B", typed % other)
        for form, typed, one, other in product(forms, ("%s", "dyn(%s)"), VALUES, VALUES)
        if is_exhaustive or typed != "%s" or one == other
    }
    assert differences(sorted(sources), [{"design": {}}]) == []


@pytest.mark.parametrize("operator", ["<", "<=", ">", ">="])
def test_the_error_of_the_right_operand_precedes_a_wrong_type_on_the_left(operator):
    sources = [f"design.flag {operator} {right}" for right in ("size(design.no)", 'mem_gib("no")')]
    assert differences(sources, [{"design": {"flag": True}}]) == []


def test_every_way_to_write_it():
    sources = r'''
        "\a\x41\101\u00fc\U0001F600\?\`" ; r"a\n" ; R'\' ; """a"b""" ; b"\xff\377ü" ; br"\n" ; 0x1F
        0X1fu ; .5e1 ; 1e999 ; 007 ; --1 ; 1 - -1 ; !!true ; [1, 2,] ; {"a": 1,}.a
        {"a-b": 1}.`a-b`
        .today ; {"if": 1}.if ; 1 // two ; 1 < 2 == true ; false ? 1 : true ? 2 : 3 ; 1 + 2 * 3 % 4
        type(timestamp(1)) == google.protobuf.Timestamp ; [1, 2].map(x, x > 1, x * 2) ; {1: 1, 1: 2}
        [[1], [2]].map(x, x.map(x, x + 1)) ; [1].map(today, today) ; [1].all(int, int == 1)
        [0, 1].exists(x, 1 / x == 1) ; [0, 1].exists_one(x, 1 / x == 1) ; has({"a": 1}.b)
        timestamp(today + "T00:00:00Z") + duration("720h") ; timestamp(0).getHours("Asia/Tokyo")
    '''
    assert differences(re.split(r" ; |\n", sources.strip()), [{"today": "2026-12-01"}]) == []


@pytest.mark.slow
def test_regular_expressions_are_those_of_re2():
    patterns = r"""
        ^a.c$ \d+ ^\w+$ \s \S \bab [\d-] [^\W] [[:alpha:]] [a&&b] [[] []a] [^]a] [+--] a{2} a{ a{,2}
        \Qa.\E \<a \101 \x41 \pL \p{Greek} (?i)ABC (?P<n>a) \Aabc\z ( (?=a) (a)\1 [~~] a|b \- \_ }
        [\w-.] [a-z0-9-_]
    """.split()  # noqa: SIM905 - quotes would hide them
    texts = ("abc", "abc\n", "a.", "aa", "a{,2}", "A", "<a", "٣", "üab", "λ", "\xa0", *"&[],~-_}")
    sources = [f'today.matches(r"{each}")' for each in patterns]
    assert differences(sources, [{"today": each} for each in texts]) == []


@pytest.mark.parametrize(
    "source",
    [
        "design.__class__.__init__",
        """design["']+__import__('os')+['"]""",
        "[1].map(calls, [2].all(given, given == calls))",
        "[1].map(__builtins__, __builtins__)",
        r'"\"\n" + r"\" + today',
    ],
)
def test_no_word_of_an_author_becomes_a_name_of_python(source, monkeypatch):
    python = compiler.translate(source, VARIABLES, environment().runtime).code.quick
    nodes = list(ast.walk(ast.parse(python)))
    assert not any(isinstance(each, ast.Attribute) for each in nodes)
    names = {each.id for each in nodes if isinstance(each, ast.Name)}
    assert names <= {"given", "calls", "index", "all", "each1", "each2"}


@pytest.mark.parametrize("source", ["calls", "given", "len([])", "eval('1')", "today.format(1)"])
def test_nothing_but_declared_names_is_reached(source):
    with pytest.raises(RuleError, match="undeclared reference"):
        environment().compile(source)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    "form",
    ["[%s]", "!(%s)", "plan.filter(x, %s)[0]", "plan.all(x, %s)", "(%s != plan)", "(plan || %s)"],
)
def test_any_depth_is_translated_or_refused(form):
    def nest():
        source = "plan"
        for _ in range(50):
            source = form % source
            compiler.translate(source, VARIABLES, environment().runtime, MAX_STEPS)

    with pytest.raises(RuleError, match="more than 40 levels deep"):
        nest()
