"""A pytest plug-in for the size of random samples: small, or large with ``--exhaustive``."""

from __future__ import annotations

import os
from argparse import Namespace

import pytest

_options = Namespace(exhaustive=False)


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--exhaustive",
        action="store_true",
        help="run 100 examples per property, and the largest samples",
    )


def pytest_configure(config: pytest.Config) -> None:
    _options.exhaustive = config.getoption("exhaustive")


def is_exhaustive() -> bool:
    """Return whether ``--exhaustive`` is given. Test modules can ask while they are imported."""
    return _options.exhaustive


def sample_size(variable: str, *, default: int, full: int) -> int:
    """Return the number of random cases; the environment variable overrides both sizes."""
    return int(os.environ.get(variable) or (full if is_exhaustive() else default))
