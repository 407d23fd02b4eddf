"""A pytest plug-in that divides the rewriting of assertions among the xdist workers.

In a fresh checkout, every worker would rewrite every test file, at the same time as the others.
pytest lists a folder before it imports the files, so each worker caches its share at that point.
"""

from __future__ import annotations

import sys
from contextlib import suppress
from itertools import count
from pathlib import Path

import pytest
from _pytest.assertion import rewrite

_file_numbers = count()


@pytest.hookimpl(tryfirst=True)
def pytest_pycollect_makemodule(module_path: Path, parent: pytest.Collector) -> None:
    worker = getattr(parent.config, "workerinput", None)
    if worker is None or sys.dont_write_bytecode or parent.config.option.assertmode != "rewrite":
        return
    if worker["workerid"] == f"gw{next(_file_numbers) % worker['workercount']}":
        with suppress(SyntaxError, Warning):  # the import reports it, in every worker alike
            _cache_rewritten_file(module_path, parent.config)


def _cache_rewritten_file(file: Path, config: pytest.Config) -> None:
    cached = rewrite.get_cache_dir(file) / (file.stem + rewrite.PYC_TAIL)
    if not cached.exists() and rewrite.try_makedirs(cached.parent):
        stamp, code = rewrite._rewrite_test(file, config)
        rewrite._write_pyc(config.stash[rewrite.assertstate_key], code, stamp, cached)
