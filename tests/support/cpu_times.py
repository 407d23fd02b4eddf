"""A pytest plug-in that reports the CPU time of each test file.

Elapsed time also measures the other workers and the host. A subprocess counts when it ends, so a
server counts for the test that stops it. ``--junitxml`` records the time of every test.
"""

from __future__ import annotations

import resource
from collections import Counter
from typing import Final

import pytest

_PROPERTY: Final = "cpu_seconds"
_START: Final = pytest.StashKey[float]()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--cpu-times",
        metavar="FILE",
        help="write the CPU seconds of each test file to FILE, most expensive first",
    )


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("cpu_times") or config.getoption("xmlpath"):
        config.pluginmanager.register(_Meter())
    is_worker = hasattr(config, "workerinput")
    if config.getoption("cpu_times") and not is_worker:
        config.pluginmanager.register(_TableWriter())


def _read_cpu_seconds() -> float:
    usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


class _Meter:
    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> None:
        item.stash[_START] = _read_cpu_seconds()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo) -> None:
        if call.when == "teardown":
            item.user_properties.append((_PROPERTY, _read_cpu_seconds() - item.stash[_START]))


class _TableWriter:
    def __init__(self) -> None:
        self._seconds = Counter[str]()
        self._test_counts = Counter[str]()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.when == "teardown":
            file = report.nodeid.partition("::")[0]
            self._seconds[file] += dict(report.user_properties)[_PROPERTY]
            self._test_counts[file] += 1

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        lines = [
            f"{'CPU (s)':>8} {'Tests':>6}  File",
            f"{self._seconds.total():8.1f} {self._test_counts.total():6}  all files",
        ]
        for file, seconds in self._seconds.most_common():
            lines.append(f"{seconds:8.1f} {self._test_counts[file]:6}  {file}")
        path = session.config.invocation_params.dir / session.config.getoption("cpu_times")
        path.write_text("\n".join(lines) + "\n", "utf-8")
