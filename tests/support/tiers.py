"""A pytest plug-in that puts each case in one tier, by its folder and its markers.

``main`` has the fast cases of the main job, ``long`` the cases marked so, and ``ci`` the rest.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

import pytest

MAIN_JOB: Final = (
    "tests/cli/test_export_again.py",
    "tests/contract/test_second_export.py",
    "tests/tui/test_tours.py",
    "tests/unit/actions/test_export_notice.py",
    "tests/unit/actions/test_export_plan_cases.py",
    "tests/unit/actions/test_folder_cases.py",
    "tests/unit/actions/test_folder_files.py",
    "tests/unit/cost/",
    "tests/unit/decisions/",
    "tests/unit/formats/cloudformation/",
    "tests/unit/formats/eksctl/",
    "tests/unit/formats/kops/",
    "tests/unit/formats/steps/",
    "tests/unit/model/",
    "tests/unit/plan/",
    "tests/unit/presets/",
    "tests/unit/recommend/derivation/test_budget_cases.py",
    "tests/unit/recommend/derivation/test_budgets.py",
    "tests/unit/recommend/edits/",
    "tests/unit/recommend/proposals/",
    "tests/unit/recommend/ranking/",
    "tests/unit/recommend/test_situations.py",
    "tests/unit/report/test_comparison_explanation.py",
    "tests/unit/report/test_comparison_verdict.py",
    "tests/unit/rules/",
    "tests/unit/scenarios/",
    "tests/unit/sizing/",
    "tests/unit/store/",
    "tests/unit/topology/",
)
LESS_CENTRAL: Final = (
    "tests/unit/decisions/lookup/",
    "tests/unit/decisions/test_company_notation.py",
    "tests/unit/formats/cloudformation/test_export_self_managed.py",
    "tests/unit/formats/cloudformation/test_import",
    "tests/unit/formats/cloudformation/test_restore_script.py",
    "tests/unit/formats/cloudformation/test_self_managed_edits.py",
    "tests/unit/formats/eksctl/test_checks.py",
    "tests/unit/formats/eksctl/test_import",
    "tests/unit/formats/eksctl/test_planner_functions.py",
    "tests/unit/formats/kops/test_checks.py",
    "tests/unit/formats/kops/test_import",
    "tests/unit/formats/kops/test_restore_script.py",
    "tests/unit/formats/steps/test_receipts.py",
    "tests/unit/model/test_document_scalars.py",
    "tests/unit/plan/nodes/test_installed_software_cases.py",
    "tests/unit/rules/test_controls.py",
    "tests/unit/sizing/test_hardware",
)
"""The path prefixes within ``MAIN_JOB`` that CI runs instead, such as checks of existing files."""
_IS_LONG: Final = pytest.StashKey[bool]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--tier",
        choices=("main", "ci", "long", "all"),
        default="all",
        help="run only the cases of `make test`, `make test-ci` or `make test-long`",
    )


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Skip the files outside the main job for its tier, because importing them takes long."""
    if config.getoption("tier") != "main":
        return None
    if str(collection_path).startswith(tuple(f"{config.rootpath}/{each}" for each in LESS_CENTRAL)):
        return True
    for name in MAIN_JOB:
        wanted = config.rootpath / name
        if collection_path.is_relative_to(wanted) or wanted.is_relative_to(collection_path):
            return None
    return True


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_pycollect_makeitem():
    """Apply the markers' exceptions here, where ``--last-failed`` has not yet dropped any case."""
    cases = yield
    if cases and isinstance(cases, list):
        _mark_cases(cases)
    return cases


# syrupy must see all cases first, or it takes the snapshots of the other tiers for unused.
@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    selected, left_out = [], []
    for item in items:
        if config.getoption("tier") in ("all", _find_tier(item)):
            selected.append(item)
        else:
            left_out.append(item)
    items[:] = selected
    config.hook.pytest_deselected(items=left_out)


def _find_tier(case: pytest.Item) -> str:
    # The methods of a unittest.TestCase do not pass through _mark_cases.
    if case.stash.get(_IS_LONG, case.get_closest_marker("long")):
        return "long"
    is_main_job = case.nodeid.startswith(MAIN_JOB) and not case.nodeid.startswith(LESS_CENTRAL)
    if is_main_job and not case.get_closest_marker("slow"):
        return "main"
    return "ci"


def _mark_cases(cases: list[pytest.Function]) -> None:
    """Decide which cases of one function are long, and which are slow. A long one is also slow."""
    is_first = True
    for case in cases:
        markers = case.iter_markers("long")
        case.stash[_IS_LONG] = not all(_is_excepted(case, is_first, **m.kwargs) for m in markers)
        if case.stash[_IS_LONG]:
            case.add_marker("slow")
        elif is_first:
            _unmark_first_case(case)
            is_first = False
    _require_each_target(cases)


def _is_excepted(
    case: pytest.Function, is_first: bool, *, except_first: bool = False, except_for=None
) -> bool:
    """Return whether the arguments of a ``long`` marker keep ``case`` in CI."""
    if except_for:
        return all(case.callspec.params[name] in values for name, values in except_for.items())
    return except_first and is_first


def _unmark_first_case(case: pytest.Function) -> None:
    for marker in list(case.own_markers):
        if marker.name == "slow" and marker.kwargs.get("except_first"):
            case.own_markers.remove(marker)


def _require_each_target(cases: list[pytest.Function]) -> None:
    """Fail if ``except_for`` keeps no case of a target in CI, as after a value was renamed."""
    marker = cases[0].get_closest_marker("long")
    if marker is None or "except_for" not in marker.kwargs:
        return
    kept = {_name_target_case(case) for case in cases if not case.stash[_IS_LONG]}
    if lost := set(map(_name_target_case, cases)) - kept:
        pytest.fail(f"except_for keeps no case of: {', '.join(sorted(lost))}", pytrace=False)


def _name_target_case(case: pytest.Function) -> str:
    parameters = case.callspec.params
    targets = [str(parameters[name]) for name in ("target", "tool") if name in parameters]
    return " ".join([case.originalname, *targets])
