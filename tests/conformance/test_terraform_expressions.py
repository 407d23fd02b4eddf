"""Generated expressions have the value that ``tofu console`` gives them, or are unknown."""

import re
from random import Random

import pytest

from tests.support.hcl_expressions import (
    ERROR,
    UNKNOWN,
    evaluate_statically,
    evaluate_with_opentofu,
    generate_expression,
)
from tests.support.sample_sizes import sample_size

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("tofu")]

BATCH_SIZE = 2_000
EXPRESSIONS = sample_size("TERRAFORM_EXPRESSIONS", default=2_000, full=20_000)
NEGATIVE_ZERO = re.compile(r"(?<!\w)-(?=0(?:\.0+)?(?![.\d]))")
EXPRESSIONS_BY_KNOWN_FAULT = {
    "Zero has no sign, so Terraform's -0 is 0.": ["tostring(-1 * 0)"],
    "A conditional with an invalid branch, or with branches that Terraform cannot unify.": [
        '!(true) ? toset(values(var.groups)[*].size) : [-7, "eu-west-1a"]',
        (
            'var.on ? "false" : var.on ? merge(var.sizes, { for k, g in var.groups : k => g.size '
            'if g.spot != true }) : { for i, v in ["a/b.c", var.s] : v => i }'
        ),
        (
            'can((var.empty)["1"]) ? { for i, v in ["b", 1, "b"] : v => i } : '
            'merge({ b = "x", "c-d" = true }, null, { a = "1.30" })'
        ),
        (
            '!var.on || can((var.names)[-1]) && can(regex("[0-9]$", "a,b,,c")) ? true ? "false" : '
            '"false" ? { a = 1, b = 2 } : { a = 1, b = 2 } : tomap({ b = "x", "c-d" = true })'
        ),
        (
            'var.on ? "true" : false ? [lower(var.zones[0]), substr("$${x}", 3, 2)] : '
            "[for k, v in yamldecode(yamlencode({ a = 1, b = 2 })) : k if v != 0]"
        ),
    ],
}
KNOWN_FAULTS = {
    expression: reason
    for reason, expressions in EXPRESSIONS_BY_KNOWN_FAULT.items()
    for expression in expressions
}


def mark_known_fault(expression):
    mark = pytest.mark.xfail(reason=KNOWN_FAULTS[expression], raises=AssertionError, strict=True)
    return pytest.param(expression, marks=mark)


@pytest.mark.parametrize(
    "expression",
    ['concat(range(1), regexall("[a-z]", "."))', *map(mark_known_fault, KNOWN_FAULTS)],
)
def test_rare_expressions_agree_with_opentofu(tofu, tmp_path, expression):
    (expected,) = evaluate_with_opentofu(tofu, tmp_path, [expression])
    assert evaluate_statically([expression])[0] in (expected, UNKNOWN)


@pytest.mark.parametrize("seed", range(-(-EXPRESSIONS // BATCH_SIZE)))
def test_expressions_agree_with_opentofu(tofu, tmp_path, seed):
    random = Random(seed)
    generated = set()
    while len(generated) < BATCH_SIZE:
        generated.add(generate_expression(random, random.choice("NSSBLLMA"), random.randint(1, 3)))
    expressions = sorted(generated - KNOWN_FAULTS.keys())
    expected = evaluate_with_opentofu(tofu, tmp_path, expressions)
    actual = evaluate_statically(expressions)

    different = [
        f"{expression}\n    OpenTofu: {theirs}\n    ours:     {ours}"
        for expression, theirs, ours in zip(expressions, expected, actual, strict=True)
        if ours not in (theirs, NEGATIVE_ZERO.sub("", theirs), UNKNOWN)
    ]
    assert not different, f"{len(different)} differ:\n" + "\n".join(sorted(different, key=len)[:40])
    assert actual.count(UNKNOWN) <= 0.05 * BATCH_SIZE
    assert expected.count(ERROR) <= 0.2 * BATCH_SIZE
