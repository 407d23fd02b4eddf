"""Run servers in a Linux network namespace whose only interface is its own loopback.

They can then listen on fixed ports and on all addresses, and cannot reach any other host. The test
stays outside, and calls the methods of one object that lives in the namespace.
"""

from __future__ import annotations

import subprocess
import sys
import traceback
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from functools import partial
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, Final, TypeVar, cast

from tests.support.programs import require_program, require_user_namespaces

# With a PID namespace, all servers end with its first process, even if the test is killed.
_NAMESPACES: Final = ("--user", "--map-root-user", "--net", "--pid", "--fork", "--mount-proc")

Resident = TypeVar("Resident")


class _Proxy:
    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def __getattr__(self, method: str) -> Callable[..., Any]:
        if method.startswith("_"):
            raise AttributeError(method)
        return partial(self._call, method)

    def _call(self, method: str, *arguments: object, **options: object) -> Any:
        self._connection.send((method, arguments, options))
        return _receive_result(self._connection)


@contextmanager
def enter_in_network_namespace(
    start: Callable[..., AbstractContextManager[Resident]], *arguments: object
) -> Iterator[Resident]:
    """Enter ``start(*arguments)`` in a new namespace, and yield a proxy for its value's methods.

    Arguments and results are pickled. An exception arrives as an ``AssertionError``.
    """
    require_user_namespaces()
    require_program("ip")
    outside, inside = Pipe()
    descriptor = inside.fileno()
    command = [require_program("unshare"), *_NAMESPACES, "--kill-child", sys.executable]
    command += ["-m", __name__, str(descriptor)]
    with subprocess.Popen(command, cwd=Path(__file__).parents[2], pass_fds=[descriptor]), outside:
        inside.close()
        outside.send((start, arguments))
        _receive_result(outside)
        yield cast("Resident", _Proxy(outside))


def add_local_address(address: str) -> None:
    """Give the namespace another address. Call this only from the object that lives in it."""
    _run_ip("address", "replace", address, "dev", "lo")


def _run_ip(*arguments: str) -> None:
    subprocess.run([require_program("ip"), *arguments], check=True)


def _receive_result(connection: Connection) -> Any:
    result, error = connection.recv()
    if error:
        raise AssertionError(f"In the network namespace:\n{error}")
    return result


@contextmanager
def _report_errors(connection: Connection) -> Iterator[None]:
    try:
        yield
    except Exception:  # noqa: BLE001 - the test raises it
        connection.send((None, traceback.format_exc()))


def _serve(connection: Connection) -> None:
    """Answer calls until the test closes the connection."""
    _run_ip("link", "set", "lo", "up")
    start, arguments = connection.recv()
    with _report_errors(connection), start(*arguments) as resident, suppress(EOFError):
        connection.send((None, ""))
        while True:
            method, arguments, options = connection.recv()
            with _report_errors(connection):
                connection.send((getattr(resident, method)(*arguments, **options), ""))


if __name__ == "__main__":
    _serve(Connection(int(sys.argv[1])))
