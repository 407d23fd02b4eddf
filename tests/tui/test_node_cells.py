"""An option table names the instance types where a node count alone would mislead."""

from collections import Counter

from advisor.tui.decision.node_cells import describe_node_cells, have_different_types
from tests.support.tables import named_cases

SMALL, LARGE, SYSTEM = Counter({"m6a.large": 14}), Counter({"m6a.4xlarge": 9}), Counter(t3=3)


@named_cases(
    "options, differ",
    {
        "other main types": ([SMALL, LARGE], True),
        "only other system nodes": ([SMALL, SMALL + SYSTEM], False),
        "one has no nodes": ([SMALL, Counter()], False),
    },
)
def test_only_the_main_type_counts(options, differ):
    assert have_different_types(options) is differ


@named_cases(
    "second, width, heading, cells",
    {
        "they fit": (LARGE + SYSTEM, 20, "Nodes", ["14 x m6a.large", " 9 x m6a.4xlarge + 3"]),
        "too wide": (LARGE + SYSTEM, 19, "Main nodes", ["14 m6a.large", " 9 m6a.4xl"]),
        "nothing is left out": (LARGE, 10, "Nodes", ["14 m6a.large", " 9 m6a.4xl"]),
        "no nodes": (Counter(), 20, "Nodes", ["14 x m6a.large", "none"]),
    },
)
def test_the_cells_fit_the_width(second, width, heading, cells):
    assert describe_node_cells({0: SMALL, 1: second}, width) == (heading, dict(enumerate(cells)))
