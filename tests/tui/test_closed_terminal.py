"""What becomes of the wizard when its terminal is closed: an SSH session lost, a window shut."""

from __future__ import annotations

import fcntl
import os
import pty
import select
import signal
import sys
import termios
import time
from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace

import pytest

from advisor.errors import AdvisorError
from advisor.tui import require_terminal

_PATIENCE_SECONDS = 60


def _until(terminal: int, done: Callable[[bytes], object]) -> None:
    """Read what the wizard paints until it is ``done``."""
    seen, deadline = b"", time.monotonic() + _PATIENCE_SECONDS
    while not done(seen):
        assert time.monotonic() < deadline, seen[-2000:]
        if select.select([terminal], [], [], 0.2)[0]:
            seen += os.read(terminal, 65_536)


def _ended(process: int) -> int:
    """The exit code, once the process is gone."""
    deadline = time.monotonic() + _PATIENCE_SECONDS
    while time.monotonic() < deadline:
        found, status = os.waitpid(process, os.WNOHANG)
        if found:
            return os.waitstatus_to_exitcode(status)
        time.sleep(0.05)
    os.kill(process, signal.SIGKILL)
    os.waitpid(process, 0)
    raise AssertionError("the wizard runs on without a terminal")


def _start(home: Path, *, sends_sighup: bool = True) -> tuple[int, int]:
    """The process of a wizard, and the other end of its terminal."""
    terminal, inner = pty.openpty()
    process = os.fork()
    if process == 0:
        os.close(terminal)
        os.setsid()
        if sends_sighup:  # only a controlling terminal does
            fcntl.ioctl(inner, termios.TIOCSCTTY, 0)
        for stream in range(3):
            os.dup2(inner, stream)
        os.environ |= {"K8S_ADVISOR_HOME": str(home), "TERM": "xterm-256color"}
        os.environ |= {"LINES": "40", "COLUMNS": "120"}
        os.execv(sys.executable, [sys.executable, "-m", "advisor", "dev"])
    os.close(inner)
    return process, terminal


@pytest.mark.long
@pytest.mark.parametrize("sends_sighup", [True, False])
def test_the_program_ends_with_its_terminal_and_keeps_the_work(
    tmp_path: Path, sends_sighup: bool
) -> None:
    process, terminal = _start(tmp_path, sends_sighup=sends_sighup)
    _until(terminal, lambda painted: b"Architecture" in painted)
    os.write(terminal, b"k\r")  # require that an AZ outage is survived
    _until(terminal, lambda _: list(tmp_path.glob("recovery/*")))
    os.close(terminal)
    assert _ended(process) == 130
    assert list(tmp_path.glob("recovery/*"))


@pytest.mark.parametrize(("encoding", "is_usable"), [("utf-8", True), ("iso-8859-1", False)])
def test_a_locale_without_unicode_is_rejected(monkeypatch, encoding, is_usable):
    stream = SimpleNamespace(isatty=lambda: True, encoding=encoding)
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setattr("advisor.tui.sys", SimpleNamespace(stdin=stream, stderr=stream))
    with nullcontext() if is_usable else pytest.raises(AdvisorError, match="Set LC_ALL to a UTF-8"):
        require_terminal()
