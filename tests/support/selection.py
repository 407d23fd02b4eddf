"""A pytest plug-in that applies the markers ``slow`` and ``sample``, and orders tests for CI."""

from __future__ import annotations

from collections import Counter
from typing import Final

import pytest

LONGEST_FILES: Final = (
    "tests/cli/test_team_folder.py",
    "tests/unit/recommend/derivation/test_budgets.py",
    "tests/unit/formats/test_export_coverage_matches_files.py",
    "tests/tui/test_route_screens.py",
    "tests/contract/test_inputs.py",
    "tests/tui/test_new_design.py",
    "tests/cli/test_pasted_blocks.py",
    "tests/connections/test_broken_connections.py",
    "tests/unit/recommend/proposals/test_proposals.py",
    "tests/unit/test_extending.py",
    "tests/tui/test_walks.py",
    "tests/tui/test_missed_budget.py",
)
"""The files outside tests/conformance that take most of a minute or more, longest first."""


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--longest-first",
        action="store_true",
        help="start with the test files that take longest, so that all workers finish together",
    )
    parser.addoption(
        "--exhaustive",
        action="store_true",
        help="run 100 examples per property, every seed and size, and the largest samples",
    )


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]):
    if not config.getoption("exhaustive"):
        _keep_samples(config, items)
    _unmark_first_cases(items)  # before -m reads the markers
    yield
    if config.getoption("longest_first"):
        _sort_longest_first(items)


def _unmark_first_cases(items: list[pytest.Item]) -> None:
    seen_functions = set()
    for item in items:
        function = _get_function(item)
        if function in seen_functions:
            continue
        seen_functions.add(function)
        for marker in list(item.own_markers):
            if marker.name == "slow" and marker.kwargs.get("except_first"):
                item.own_markers.remove(marker)


def _keep_samples(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Leave out the values of a parameter that ``sample(seed=[0, 3])`` does not list."""
    kept, left_out = [], []
    for item in items:
        marker = item.get_closest_marker("sample")
        samples = marker.kwargs if marker else {}
        if all(item.callspec.params[name] in values for name, values in samples.items()):
            kept.append(item)
        else:
            left_out.append(item)
    if lost := set(map(_name_target_case, left_out)) - set(map(_name_target_case, kept)):
        names = ", ".join(sorted(lost))
        raise pytest.UsageError(
            f"A sample keeps no case of: {names}. Widen it, or add --exhaustive."
        )
    items[:] = kept
    config.hook.pytest_deselected(items=left_out)


def _name_target_case(item: pytest.Item) -> str:
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    targets = [str(parameters[name]) for name in ("target", "tool") if name in parameters]
    return " ".join([_get_function(item), *targets])


def _sort_longest_first(items: list[pytest.Item]) -> None:
    """Order the files so that only short ones are left when a worker runs out of work.

    Conformance files lead. Those that need a Go oracle follow the others, which leaves time to
    compile the oracles in the background. Then come ``LONGEST_FILES``, and the rest by test count.
    """
    test_counts = Counter(map(_get_file, items))
    conformance_files, go_files = set(), set()
    for item in items:
        if item.get_closest_marker("conformance"):
            conformance_files.add(_get_file(item))
        if any("go" in marker.args for marker in item.iter_markers("needs")):
            go_files.add(_get_file(item))
    positions = {file: position for position, file in enumerate(LONGEST_FILES)}

    def rank_file(item: pytest.Item) -> tuple[bool, bool, int, int, str]:
        file = _get_file(item)
        position = positions.get(file, len(positions))
        return (file not in conformance_files, file in go_files, position, -test_counts[file], file)

    items.sort(key=rank_file)


def _get_function(item: pytest.Item) -> str:
    return item.nodeid.partition("[")[0]


def _get_file(item: pytest.Item) -> str:
    return item.nodeid.partition("::")[0]
