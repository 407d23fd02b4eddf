"""Serve the wizard at a secret URL, with one wizard process per browser session.

Start with ``serve_forever``.
"""

from __future__ import annotations

import logging
import shlex
import socket
import sys
from collections.abc import Collection
from pathlib import Path
from typing import Any, Final

from aiohttp import web
from aiohttp.typedefs import Handler
from textual_serve.server import Server

from advisor.cli.serving.request_guard import find_rejection

_SHUTDOWN_TIMEOUT_SECONDS: Final = 2.0
"""Time allowed for wizards to exit at shutdown. Unsaved work is autosaved well before that."""

_PAGE: Final = Path(__file__).with_name("page.html")

_HEADERS: Final = {
    # The page loads nothing from other hosts, and must not leak its secret URL to them.
    "Content-Security-Policy": (
        "default-src 'none'; connect-src 'self'; font-src 'self'; img-src 'self' data:; "
        "script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; "
        "frame-ancestors 'none'; base-uri 'none'"
    ),
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
}


def build_wizard_command(
    design: str | None, *, read_only: bool, options: Collection[str] = ()
) -> str:
    """Build the shell command that starts a wizard process."""
    words = [sys.executable, "-P", "-m", "advisor", "open", *options]
    words += ["--read-only"] if read_only else []
    return shlex.join([*words, "--", design] if design is not None else words)


def serve_forever(
    listening: socket.socket, key: str, wizard: str, allowed_hosts: Collection[str]
) -> None:
    """Serve until interrupted. ``allowed_hosts`` are the DNS names that requests may use."""
    logging.getLogger("textual-serve").setLevel(logging.WARNING)
    web.run_app(
        _WizardServer(wizard, key, allowed_hosts).build_application(),
        sock=listening,
        shutdown_timeout=_SHUTDOWN_TIMEOUT_SECONDS,
        print=None,
        access_log=None,
    )


class _WizardServer(Server):  # type: ignore[misc, unused-ignore]
    """Textual's web server with a custom page, served under a secret path."""

    def __init__(self, wizard: str, key: str, allowed_hosts: Collection[str]) -> None:
        super().__init__(wizard)
        self._key = key
        self._allowed_hosts = allowed_hosts

    def build_application(self) -> web.Application:
        """Build the aiohttp application. Each download has a separate single-use key."""
        application = web.Application(middlewares=[self._check_headers])
        below = f"/{self._key}"
        application.add_routes(
            [
                web.get(f"{below}/", self._serve_page),
                web.get(f"{below}/ws", self.handle_websocket),
                web.static(f"{below}/static", self.statics_path),
                web.get("/download/{key}", self.handle_download),
            ]
        )
        application.on_response_prepare.append(_add_security_headers)
        return application

    @web.middleware
    async def _check_headers(self, request: web.Request, handler: Handler) -> web.StreamResponse:
        host, origin = request.headers.get("Host", ""), request.headers.get("Origin")
        if reason := find_rejection(host, origin, self._allowed_hosts):
            raise web.HTTPForbidden(text=reason)
        return await handler(request)

    async def _serve_page(self, _: web.Request) -> web.Response:
        return web.Response(text=_PAGE.read_text(encoding="utf-8"), content_type="text/html")


async def _add_security_headers(_: web.Request, response: Any) -> None:
    response.headers.update(_HEADERS)
