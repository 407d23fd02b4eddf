"""The shortcut for a design that states no need agrees with the needs' declarations."""

from advisor.plan.need_facts import UNSTATED_NEEDS
from advisor.plan.needs import TESTED_NEEDS


def test_every_tested_need_is_listed_with_its_default():
    declared = {part.path: need.default for need in TESTED_NEEDS for part in need.parts}
    assert declared == UNSTATED_NEEDS
