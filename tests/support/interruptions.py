"""Interrupt an action at one of its disk operations, with a kill or a full disk."""

import errno
import os
import signal
import sys
from contextlib import contextmanager
from itertools import count

SPACE_OPERATIONS = {"open", "write", "flush", "fsync", "replace", "rename", "mkdir"}
DISK_OPERATIONS = SPACE_OPERATIONS | {"fchmod", "chmod", "unlink", "rmdir"}


def run_killed(action, should_kill):
    """Run ``action`` in a child process; return whether it was killed at a disk operation."""

    def watch(_frame, event, function):
        if event == "c_call" and function.__name__ in DISK_OPERATIONS and should_kill():
            os.kill(os.getpid(), signal.SIGKILL)

    if (child := os.fork()) == 0:
        code = 1
        try:
            sys.setprofile(watch)
            action()
            code = 0
        finally:
            os._exit(code)
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    assert code in (0, -signal.SIGKILL)
    return code != 0


def at_operation(number):
    operations = count()
    return lambda: next(operations) == number


@contextmanager
def fill_disk(should_fail):
    """Fail one disk operation with ENOSPC. Yields a list that then holds its name."""
    failed = []

    def watch(_frame, event, function):
        if event == "c_call" and function.__name__ in SPACE_OPERATIONS and should_fail():
            failed.append(function.__name__)
            raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    sys.setprofile(watch)
    try:
        yield failed
    finally:
        sys.setprofile(None)
