"""The wizard in a terminal: to the first screen, from a key to what it paints, and at rest."""

from __future__ import annotations

import contextlib
import os
import re
import select
import signal
import struct
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from tests.benchmarks.measurement import Measurement, take_turns
from tests.benchmarks.remembering import resident_mib
from tests.benchmarks.starting import environment

ROUNDS = 21
KEYS = 24
_COLUMNS, _LINES = 120, 40
_PATIENCE_SECONDS = 20.0
_QUIET_SECONDS = 0.25

BARE = ("-m", "tests.benchmarks.bare_app")
WIZARD = ("-m", "advisor", "ha-kops")

_UP, _DOWN = b"\x1b[A", b"\x1b[B"
BARE_PAINTED = b"ready"
WIZARD_PAINTED = b"m6i.2xlarge"
"""The worker nodes in the picture: no frame without them counts."""


_QUESTIONS = (b"/control plane node count\r", b"/NAT gateways\r", b"/CNI plugin\r")
"""The keys that open questions whose options change the picture."""
TO_NUMBER_OF_NODES = b"/minimum node count\r\x1b"
"""The last key leaves the input, which would take + and - as text."""
_PICTURE = re.compile(rb"Total")
"""The last line of the picture, which is painted after the table."""
_PICTURE_WITH_NODES = re.compile(re.escape(WIZARD_PAINTED) + rb".*Total", re.DOTALL)
"""A key that closes a notification also repaints the last line, but with the old total."""

REST_SECONDS = 5.0


class Screen:
    """A program on a pseudo-terminal."""

    def __init__(self, arguments: tuple[str, ...], home: Path, tree: Path | None = None) -> None:
        """With ``tree``, the code comes from there, and runs in ``home``."""
        import fcntl
        import termios

        self._master, slave = os.openpty()
        size = struct.pack("HHHH", _LINES, _COLUMNS, 0, 0)
        fcntl.ioctl(slave, termios.TIOCSWINSZ, size)
        variables = {"COLUMNS": str(_COLUMNS), "LINES": str(_LINES)}
        if tree is not None:
            variables["PYTHONPATH"] = str(tree)
        self.started = time.perf_counter()
        self._process = subprocess.Popen(
            [sys.executable, *arguments],
            stdin=slave,
            stdout=slave,
            stderr=slave,
            env=environment(home) | variables,
            cwd=None if tree is None else home,
            start_new_session=True,
        )
        os.close(slave)

    def painted(self, text: bytes) -> float:
        """Seconds from the start of the program until ``text`` is painted."""
        seen = b""
        while text not in seen:
            more = self.read(_PATIENCE_SECONDS)
            if not more:
                raise RuntimeError(f"{text!r} was not painted; the last bytes: {seen[-300:]!r}")
            seen += more
        return time.perf_counter() - self.started

    def settle(self) -> None:
        """Wait until nothing more is painted."""
        while self.read(_QUIET_SECONDS):
            pass

    def press(self, key: bytes) -> float:
        """Seconds from a key to the first byte that it paints."""
        start = time.perf_counter()
        os.write(self._master, key)
        if not self.read(_PATIENCE_SECONDS):
            raise RuntimeError(f"{key!r} painted nothing")
        return time.perf_counter() - start

    def until(self, key: bytes, painted: re.Pattern[bytes]) -> float:
        """Seconds from a key to the first bytes with something that is ``painted``."""
        start = time.perf_counter()
        os.write(self._master, key)
        seen = b""
        while not painted.search(seen):
            more = self.read(_PATIENCE_SECONDS)
            if not more or time.perf_counter() - start > _PATIENCE_SECONDS:  # a cursor blinks
                raise RuntimeError(f"{key!r} did not paint {painted.pattern!r}")
            seen += more
        return time.perf_counter() - start

    def busy_seconds(self) -> float:
        """What the program has had of the processor so far; on Linux only."""
        stat = Path(f"/proc/{self._process.pid}/stat").read_text(encoding="utf-8")
        fields = stat.rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def resident_mib(self) -> float:
        """Memory of the program; on Linux only."""
        return resident_mib(self._process.pid)

    def peak_mib(self) -> float:
        """The most memory that the program has had; on Linux only."""
        status = Path(f"/proc/{self._process.pid}/status").read_text(encoding="utf-8")
        return int(status.partition("VmHWM:")[2].split()[0]) / 1024

    def read(self, seconds: float) -> bytes:
        """What is painted next, at most ``seconds`` from now; empty when nothing is."""
        ready, _, _ = select.select([self._master], [], [], seconds)
        if not ready:
            return b""
        try:
            return os.read(self._master, 65536)
        except OSError:  # the program has ended
            return b""

    def close(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()
        os.close(self._master)


@contextlib.contextmanager
def screen(arguments: tuple[str, ...], home: Path, tree: Path | None = None) -> Iterator[Screen]:
    """A program on a terminal of its own, ended afterwards."""
    shown = Screen(arguments, home, tree)
    try:
        yield shown
    finally:
        shown.close()


def measure(home: Path) -> list[Measurement]:
    """First paint and key to paint of the wizard, each against a bare Textual app."""
    first = take_turns(
        ROUNDS,
        {
            "first paint, bare Textual app": lambda: _first_paint(BARE, BARE_PAINTED, home),
            "first paint, wizard": lambda: _first_paint(WIZARD, WIZARD_PAINTED, home),
        },
    )
    keys = {
        "key to paint, bare Textual app": _keys(BARE, BARE_PAINTED, home),
        "key to paint, wizard": _keys(WIZARD, WIZARD_PAINTED, home),
    }
    found = [
        Measurement(
            name,
            times,
            name.replace("wizard", "bare Textual app") if "wizard" in name else "",
        )
        for name, times in (first | keys).items()
    ]
    repaints = _move_cursor(home)
    answers, idle = _answers(home)
    return [
        *found,
        Measurement(
            "key to repainted table and picture",
            tuple(repaints),
        ),
        Measurement("answer to repainted picture", answers),
        Measurement("processor at rest", (idle,), unit="%"),
    ]


def _first_paint(arguments: tuple[str, ...], text: bytes, home: Path) -> float:
    with screen(arguments, home) as shown:
        return shown.painted(text) * 1000


def _keys(arguments: tuple[str, ...], text: bytes, home: Path) -> tuple[float, ...]:
    found = []
    with screen(arguments, home) as shown:
        shown.painted(text)
        shown.settle()
        for number in range(KEYS):
            found.append(shown.press(_UP if number % 2 else _DOWN) * 1000)
            shown.settle()
    return tuple(found)


def _move_cursor(home: Path) -> list[float]:
    """Milliseconds from each move of the cursor to the picture of that option."""
    times = []
    with screen(WIZARD, home) as shown:
        shown.painted(WIZARD_PAINTED)
        for keys in _QUESTIONS:
            for key in keys:
                shown.settle()
                shown.press(bytes((key,)))
            for number in range(KEYS):
                shown.settle()
                times.append(shown.until(_UP if number % 2 else _DOWN, _PICTURE) * 1000)
    return times


def bind_number_keys(home: Path) -> Path:
    """A home of its own in which + and - change a number, so that one key is one answer."""
    folder = home / "number-keys"
    folder.mkdir(parents=True, exist_ok=True)
    settings = '[keys]\nquestion.more = "+"\nquestion.less = "-"\n'
    (folder / "settings.toml").write_text(settings, encoding="utf-8")
    return folder


def _answers(home: Path) -> tuple[tuple[float, ...], float]:
    """Milliseconds from an answer to the picture with its cost; then the percentage at rest."""
    found = []
    with screen(WIZARD, bind_number_keys(home)) as shown:
        shown.painted(WIZARD_PAINTED)
        shown.settle()
        for key in TO_NUMBER_OF_NODES:
            shown.press(bytes((key,)))
            shown.settle()
        for number in range(KEYS):
            found.append(shown.until(b"-" if number % 2 else b"+", _PICTURE_WITH_NODES) * 1000)
            shown.settle()
        before = shown.busy_seconds()
        time.sleep(REST_SECONDS)
        return tuple(found), (shown.busy_seconds() - before) / REST_SECONDS * 100
