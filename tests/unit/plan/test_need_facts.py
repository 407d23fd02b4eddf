"""The shortcut for a design that states no need agrees with the needs' declarations."""

import pytest

from advisor.model import paths
from advisor.model.design import Design
from advisor.plan.need_facts import may_state_need
from advisor.plan.needs import TESTED_NEEDS

DEFAULTS = {part.path: need.default for need in TESTED_NEEDS for part in need.parts}
PLAIN = Design(name="shop")


def test_an_environment_alone_states_no_need():
    assert not may_state_need(PLAIN)
    assert not may_state_need(paths.replace(PLAIN, {"goals.environment": "development"}))


@pytest.mark.parametrize("path", DEFAULTS)
def test_any_other_value_of_a_tested_need_is_noticed(path):
    assert paths.get(PLAIN, path) == DEFAULTS[path]
    section, name = path.split(".")
    stated = getattr(PLAIN, section).model_copy(update={name: object()})
    assert may_state_need(PLAIN.model_copy(update={section: stated}))
