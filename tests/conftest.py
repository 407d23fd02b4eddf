"""What every test relies on: no test sees, or touches, the person's own designs and settings."""

from __future__ import annotations

import gc
import os
import signal
import tempfile
from functools import partial
from pathlib import Path

import pytest
import yaml
from hypothesis import HealthCheck, settings

from advisor.actions.dates import TODAY_VARIABLE
from tests.support.compiled_rules import share_compiled_rules
from tests.support.dates import TODAY
from tests.support.programs import require_program

pytest_plugins = [
    "tests.support.cpu_times",
    "tests.support.failure_names",
    "tests.support.key_presses",
    "tests.support.sample_sizes",
    "tests.support.shared_rewriting",
    "tests.support.tiers",
]

# Set on import, so that it also holds during collection, in shared fixtures and in subprocesses.
os.environ[TODAY_VARIABLE] = TODAY.isoformat()

# A deadline measures how busy the machine is, not the code; speed has its own benchmarks.
_ANY_SPEED = settings(deadline=None, suppress_health_check=[HealthCheck.too_slow])
# Every run draws the same examples, so a failure comes from the change under test.
settings.register_profile("day", _ANY_SPEED, max_examples=15, derandomize=True, print_blob=True)
settings.register_profile("exhaustive", settings.get_profile("day"), max_examples=100)
settings.load_profile("day")
# Hypothesis also draws literals from whichever project modules are imported at the time. That
# depends on the tests that a worker ran earlier, and there is no setting to turn it off.
pytest.MonkeyPatch().setattr(
    "hypothesis.internal.conjecture.providers.is_local_module_file", lambda _: False
)

share_compiled_rules()
# Tests read exports with these, and libyaml is ten times as fast. The source names its loaders.
if yaml.__with_libyaml__:
    yaml.safe_load = partial(yaml.load, Loader=yaml.CSafeLoader)
    yaml.safe_load_all = partial(yaml.load_all, Loader=yaml.CSafeLoader)
# At the default thresholds, garbage collection takes a sixth of the time to collect the tests.
gc.set_threshold(200_000, 20, 100)

# A shell starts what runs in the background deaf to Ctrl-C, and so would be all that tests start.
if signal.getsignal(signal.SIGINT) is signal.SIG_IGN:
    signal.signal(signal.SIGINT, signal.default_int_handler)

_TERMINAL = {"COLUMNS", "LINES", "NO_COLOR", "FORCE_COLOR", "CLICOLOR", "COLORTERM", "PAGER"}


def pytest_configure(config: pytest.Config) -> None:
    if config.getoption("exhaustive"):
        settings.load_profile("exhaustive")
    if config.getoption("hypothesis_seed") is not None:  # derandomize would override the seed
        settings.register_profile("seeded", settings(), derandomize=False)
        settings.load_profile("seeded")


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    for marker in item.iter_markers("needs"):
        for program in marker.args:
            require_program(program)


def pytest_collection_finish() -> None:
    """Leave thousands of tests, the catalog and the rules out of every search for garbage."""
    gc.freeze()


@pytest.fixture(scope="session")
def homes(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("homes")


@pytest.fixture(autouse=True)
def private_home(homes: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An empty home, and none of the variables that change what the program does or prints."""
    # pytest's mktemp lists the whole folder on each call, which takes 25 s over all tests.
    home = Path(tempfile.mkdtemp(prefix="home", dir=homes))
    for name in os.environ.keys() - {TODAY_VARIABLE}:
        if name.startswith(("K8S_ADVISOR_", "XDG_", "AWS_", "TEXTUAL")) or name in _TERMINAL:
            monkeypatch.delenv(name)
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.setenv("TERM", "xterm-256color")
    return home
