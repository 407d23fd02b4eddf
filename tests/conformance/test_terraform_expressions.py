"""Generated expressions have the value that ``tofu console`` gives them, or are unknown."""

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


@pytest.mark.parametrize("seed", range(-(-EXPRESSIONS // BATCH_SIZE)))
def test_expressions_agree_with_opentofu(tofu, tmp_path, seed):
    random = Random(seed)
    generated = set()
    while len(generated) < BATCH_SIZE:
        generated.add(generate_expression(random, random.choice("NSSBLLMA"), random.randint(1, 3)))
    expressions = sorted(generated)
    expected = evaluate_with_opentofu(tofu, tmp_path, expressions)
    actual = evaluate_statically(expressions)

    different = [
        f"{expression}\n    OpenTofu: {theirs}\n    ours:     {ours}"
        for expression, theirs, ours in zip(expressions, expected, actual, strict=True)
        if ours not in (theirs, UNKNOWN)
    ]
    assert not different, f"{len(different)} differ:\n" + "\n".join(sorted(different, key=len)[:40])
    assert actual.count(UNKNOWN) <= 0.05 * BATCH_SIZE
    assert expected.count(ERROR) <= 0.2 * BATCH_SIZE
