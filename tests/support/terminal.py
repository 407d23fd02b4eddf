"""A terminal of tmux without a window: keys in, the screen as text out."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import mkdtemp

PROGRAM = shutil.which("tmux")
_SECONDS = 60


class Terminal:
    """One program in one pane, on a server of tmux that nobody else uses."""

    def __init__(self, socket: Path) -> None:
        self._socket = socket

    def tmux(self, *arguments: str) -> str:
        """What a command of tmux prints."""
        command = [str(PROGRAM), "-S", str(self._socket), "-f", os.devnull, *arguments]
        # readline sets COLUMNS and LINES behind os.environ, and they override the pane's size.
        done = subprocess.run(command, check=True, capture_output=True, text=True, env=os.environ)
        return done.stdout

    def press(self, *keys: str) -> None:
        """Keys by their names in tmux: ``Enter``, ``C-c``, or a character."""
        self.tmux("send-keys", *keys)

    def shows(self, text: str) -> str:
        """The screen, once ``text`` stands there."""
        end = time.monotonic() + _SECONDS
        while text not in (screen := self.tmux("capture-pane", "-p")):
            assert time.monotonic() < end, f"{text!r} is not on the screen:\n{screen}"
            time.sleep(0.05)
        return screen

    def kill(self) -> None:
        """End the program without a word, as the system does when memory runs out."""
        os.kill(int(self.tmux("display-message", "-p", "#{pane_pid}")), signal.SIGKILL)


def wait_for_file(folder: Path, pattern: str) -> None:
    """Return once a program has written a file that matches ``pattern`` below ``folder``."""
    end = time.monotonic() + _SECONDS
    while not any(folder.rglob(pattern)):
        assert time.monotonic() < end, f"{pattern} was not written in {folder}"
        time.sleep(0.05)


@contextmanager
def terminal(
    command: Sequence[str], folder: Path, columns: int = 120, lines: int = 40
) -> Iterator[Terminal]:
    """``command`` in a terminal, which ends with the test."""
    # A socket of its own: a server that is just ending takes no new session.
    found = Terminal(Path(mkdtemp(dir=folder)) / "tmux")
    size = ("-x", str(columns), "-y", str(lines))
    found.tmux("new-session", "-d", *size, "-c", str(folder), *command)
    try:
        yield found
    finally:
        with suppress(subprocess.CalledProcessError):  # it ends by itself with its program
            found.tmux("kill-server")
