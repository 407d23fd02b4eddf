"""Entry point for ``k8s-advisor`` and ``python -m advisor``.

Every failure becomes a message and a documented exit code instead of a traceback. Third-party
modules are imported lazily, because imports here add to the startup time of every command.
"""

from __future__ import annotations

import atexit
import contextlib
import errno
import gc
import io
import os
import sys
from typing import TYPE_CHECKING

from advisor.errors import AdvisorError, ExitCode

if TYPE_CHECKING:
    from pathlib import Path

PROGRAM = "k8s-advisor"

_EXIT_BROKEN_PIPE = 141
"""The shell's exit code for SIGPIPE (128 + 13), as ``k8s-advisor ... | head`` expects."""

_DISK_FULL = frozenset({errno.ENOSPC, errno.EDQUOT})

_PATH_ERRNOS = frozenset({errno.EACCES, errno.EPERM, errno.EROFS, errno.EIO, errno.ENAMETOOLONG})
"""Path errors that are caused by the environment, not by a bug."""

_EXIT_CRASH = 70
"""``EX_SOFTWARE`` from sysexits.h, which distinguishes a bug from findings (1)."""


def main(arguments: list[str] | None = None) -> int:
    """Run the CLI with ``arguments`` (default: ``sys.argv``) and return its exit code.

    The code is an ``ExitCode``, 70 after a crash, or 141 if the output pipe was closed early.
    """
    arguments = sys.argv[1:] if arguments is None else arguments
    # Pydantic's scan of installed packages for plugins would add 20 ms to the first check.
    os.environ.setdefault("PYDANTIC_DISABLE_PLUGINS", "__all__")
    # Objects loaded at startup are never freed, and garbage collection took a quarter of startup
    # time.
    gc.set_threshold(400_000, 20, 100)
    atexit.register(gc.freeze)  # skips the interpreter's final collection
    _open_closed_streams()
    _escape_unencodable_output()
    try:
        return _run_cli(arguments)
    except BrokenPipeError:
        _silence_stdout()
        return _EXIT_BROKEN_PIPE
    except KeyboardInterrupt:
        _print_to_stderr("Interrupted.")
        return ExitCode.INTERRUPTED
    except AdvisorError as error:
        if _is_debug_enabled(arguments):
            raise
        _print_to_stderr(f"Error: {error.message}")
        if error.hint:
            _print_to_stderr(f"Hint: {error.hint}")
        return error.exit_code
    except OSError as error:
        return (
            _report_crash(error, arguments)
            if _is_debug_enabled(arguments)
            else _report_os_error(error, arguments)
        )
    except Exception as error:  # noqa: BLE001 - report any bug without a traceback
        return _report_crash(error, arguments)


def _run_cli(arguments: list[str]) -> int:
    from advisor.cli import run

    with contextlib.ExitStack() as stack:
        if _is_debug_enabled(arguments):
            from advisor.cli.debug_log import log_to_stderr

            stack.enter_context(log_to_stderr())
        code = run(arguments)
    # Flush now, so that a full disk or a closed pipe can still be reported.
    sys.stdout.flush()
    return code


def _report_os_error(error: OSError, arguments: list[str]) -> int:
    """Report an operating system error and return the exit code."""
    if error.errno in _DISK_FULL:
        _silence_stdout()
        _print_to_stderr("Error: Cannot write the output: the disk is full.")
        _print_to_stderr("Hint: Free some disk space and try again.")
    elif error.errno in _PATH_ERRNOS and error.filename is not None:
        _print_to_stderr(f"Error: Cannot access {os.fsdecode(error.filename)}: {error.strerror}.")
        _print_to_stderr("Hint: Check the path and the permissions of the file and its directory.")
    else:
        return _report_crash(error, arguments)
    return ExitCode.USAGE


def _open_closed_streams() -> None:
    """Replace standard streams that the caller closed (``>&-``) with the null device."""
    if sys.stdin is None:
        sys.stdin = open(os.devnull, encoding="utf-8")  # noqa: PTH123, SIM115 - no pathlib yet
    if sys.stdout is None:
        sys.stdout = open(os.devnull, "w", encoding="utf-8")  # noqa: PTH123, SIM115
    if sys.stderr is None:
        sys.stderr = open(os.devnull, "w", encoding="utf-8")  # noqa: PTH123, SIM115


def _escape_unencodable_output() -> None:
    """Escape characters that a non-UTF-8 terminal cannot encode, instead of failing."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper) and stream.encoding.lower() != "utf-8":
            stream.reconfigure(errors="backslashreplace")


def _is_debug_enabled(arguments: list[str]) -> bool:
    return "--debug" in arguments or os.environ.get("K8S_ADVISOR_DEBUG", "0") not in ("", "0")


def _print_to_stderr(line: str) -> None:
    sys.stderr.write(f"{line}\n")


def _silence_stdout() -> None:
    """Redirect stdout to the null device so that the interpreter's flush at exit cannot fail."""
    with contextlib.suppress(OSError):
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _report_crash(error: Exception, arguments: list[str]) -> int:
    """Report an unexpected exception. The traceback is printed only in debug mode."""
    if _is_debug_enabled(arguments):
        raise error
    _print_to_stderr(f"Error: k8s-advisor failed unexpectedly ({type(error).__name__}: {error}).")
    try:
        path = _write_crash_log(error, arguments)
    except (OSError, ImportError, RuntimeError):  # full disk, incomplete installation, no home
        _print_to_stderr(
            "Hint: Run the command again with K8S_ADVISOR_DEBUG=1 to see the traceback."
        )
    else:
        _print_to_stderr(f"Hint: This is a bug in k8s-advisor. Please report it and attach {path}")
    return _EXIT_CRASH


def _write_crash_log(error: Exception, arguments: list[str]) -> Path:
    """Write a crash log to the user's state directory and return its path. May raise OSError."""
    import platform
    import time
    import traceback

    import platformdirs

    from advisor import __version__

    folder = platformdirs.user_state_path(PROGRAM, ensure_exists=True)
    path = folder / f"crash-{time.strftime('%Y%m%d-%H%M%S')}-{os.getpid()}.log"
    lines = [
        f"k8s-advisor {__version__}, Python {platform.python_version()}, {platform.platform()}\n",
        f"arguments: {arguments}\n\n",
        *traceback.format_exception(error),
    ]
    path.write_text("".join(lines), encoding="utf-8")
    return path


if __name__ == "__main__":
    sys.exit(main())
