"""The wizard's first seconds as CPU time, against a bare Textual app and the released commit."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from advisor import presets
from advisor.store.designs import DesignStore
from tests.benchmarks.against_release import RELEASE, extract_release
from tests.benchmarks.measurement import Measurement
from tests.benchmarks.painting import BARE, BARE_PAINTED, WIZARD, WIZARD_PAINTED, Screen, screen

ROUNDS = 9
_ROOT = Path(__file__).parents[2]
_LAUNCH = ("-m", "advisor")
_RIGHT = b"\x1b[C"
_STAGING_CHOSEN = re.compile(r"●(?:\x1b\[[0-9;]*m| )*Staging".encode())
_RECOMMENDED = b"Searching for alternatives"
"""The title that is painted with the recommendation. An outdated list also says Recommended."""
_LAST_ALTERNATIVE = b"Self-managed with kops"

_BARE = "first paint, bare app (CPU)"
_PRESET = "open ha-kops"
_PRESET_MEMORY = "peak memory, ha-kops"
_QUESTIONS_MEMORY = "peak memory, questions"

Figures = Iterator[tuple[str, float]]


def measure(home: Path) -> list[Measurement]:
    """Take turns among the scenarios. The first round compiles the bytecode and the rules."""
    folder = home / "opening"
    release = extract_release(folder / "tree")
    empty, used, old = (folder / name for name in ("empty", "used", "release"))
    for each in (empty, used, old):
        each.mkdir()
    DesignStore(used).save("shop", presets.text("eks-standard"))
    found: defaultdict[str, list[float]] = defaultdict(list)
    for _ in range(ROUNDS + 1):
        for name, value in (*_iter_checkout(empty, used), *_iter_release(old, release)):
            found[name].append(value)
    return [
        Measurement(name, tuple(values[1:]), _name_floor(name), "MiB" if "memory" in name else "ms")
        for name, values in found.items()
    ]


def _name_floor(name: str) -> str:
    if name in (_PRESET, _PRESET_MEMORY, _QUESTIONS_MEMORY):
        return f"{name}, {RELEASE}"
    return "" if name == _BARE or name.endswith(RELEASE) else _BARE


def _iter_checkout(empty: Path, used: Path) -> Figures:
    with screen(BARE, empty, _ROOT) as shown:
        yield _BARE, _paint(shown, BARE_PAINTED)
    with screen(_LAUNCH, used, _ROOT) as shown:
        yield "start screen", _paint(shown, b"shop")
    with screen(_LAUNCH, empty, _ROOT) as shown:
        shown.painted(b"Environment")
        shown.until(_RIGHT, _STAGING_CHOSEN)
        yield "first question accepts typing", shown.busy_seconds() * 1000
    with screen(_LAUNCH, empty, _ROOT) as shown:
        yield "launch to recommendation", _paint(shown, _RECOMMENDED)
        shown.painted(_LAST_ALTERNATIVE)
        shown.settle()
        yield _QUESTIONS_MEMORY, shown.peak_mib()
        before = shown.busy_seconds()
        shown.until(_RIGHT, re.compile(_RECOMMENDED))
        yield "changed answer to recommendation", (shown.busy_seconds() - before) * 1000
    yield from _open_preset(empty, _ROOT, "")


def _iter_release(home: Path, tree: Path) -> Figures:
    yield from _open_preset(home, tree, f", {RELEASE}")
    with screen(_LAUNCH, home, tree) as shown:
        shown.painted(b"Answer five questions")
        shown.until(b"\r", re.compile(_LAST_ALTERNATIVE))
        shown.settle()
        yield f"{_QUESTIONS_MEMORY}, {RELEASE}", shown.peak_mib()


def _open_preset(home: Path, tree: Path, suffix: str) -> Figures:
    with screen(WIZARD, home, tree) as shown:
        yield f"{_PRESET}{suffix}", _paint(shown, WIZARD_PAINTED)
        shown.settle()
        yield f"{_PRESET_MEMORY}{suffix}", shown.peak_mib()


def _paint(shown: Screen, text: bytes) -> float:
    shown.painted(text)
    return shown.busy_seconds() * 1000
