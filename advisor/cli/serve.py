"""``serve``: run the wizard in a browser."""

from __future__ import annotations

from typing import TYPE_CHECKING

import click

from advisor.actions.input_spec import INPUTS_BY_USE_CASE
from advisor.cli.common import CommonOptions, cluster_options
from advisor.cli.creating.open import require_design
from advisor.cli.extras import format_install_command
from advisor.cli.options import DESIGN
from advisor.cli.output import (
    print_status,
)
from advisor.errors import AdvisorError

if TYPE_CHECKING:
    import socket


@click.command("serve", short_help="Serve the wizard in a web browser.")
@click.argument("design", required=False, type=DESIGN)
@click.option(
    "--host",
    default="127.0.0.1",
    metavar="ADDRESS",
    help="Address to listen on (default: 127.0.0.1, local access only).",
)
@click.option(
    "--port",
    default=8000,
    type=click.IntRange(0, 65535),
    metavar="PORT",
    help="Port to listen on, or 0 for any free port (default: 8000).",
)
@click.option("--read-only", is_flag=True, help="Disable saving designs and refreshing prices.")
@click.option(
    "--allow-host",
    multiple=True,
    metavar="NAME",
    help="Also accept requests for this DNS name, such as a proxy's. Repeatable.",
)
@cluster_options("serve")
def serve(
    design: str | None,
    host: str,
    port: int,
    read_only: bool,
    allow_host: tuple[str, ...],
    common: CommonOptions,
) -> None:
    """Serve the wizard in a web browser and print its URL.

    The URL contains a secret key. Anyone who has the URL can use the wizard with your permissions.
    Exports are downloaded in the browser instead of being written on the server. Only DESIGN and
    saved designs can be opened.
    """
    import secrets
    import socket
    from ipaddress import ip_address

    try:
        from advisor.cli.serving import build_wizard_command, serve_forever
    except ModuleNotFoundError as missing:
        if missing.name not in ("aiohttp", "textual_serve"):
            raise
        raise AdvisorError(
            "The web server dependencies are not installed.",
            hint=format_install_command("serve"),
        ) from None
    # Report invalid input and options in the terminal, not later in the browser.
    require_design(design, common)
    if design is None:
        common.open_context()
    else:
        common.load(design, prefers_design=True)
    listening = _open_listening_socket(host, port)
    address, bound = listening.getsockname()[:2]
    key = secrets.token_urlsafe(16)
    allowed_hosts = [host, *allow_host]
    if not ip_address(address).is_loopback:
        allowed_hosts.append(socket.gethostname())
        does = "view" if read_only else "view and change"
        print_status(
            f"Warning: anyone who can reach {host} and has this URL can {does} your designs. The "
            f"connection is not encrypted."
        )
    shown = f"[{address}]" if ":" in address else address
    click.echo(f"http://{shown}:{bound}/{key}/")
    print_status("Open this URL in a browser. Press Ctrl+C to stop the server.")
    serve_forever(
        listening,
        key,
        build_wizard_command(design, read_only=read_only, options=_wizard_options(common)),
        allowed_hosts,
    )


def _wizard_options(common: CommonOptions) -> list[str]:
    """Repeat the shared options for the wizard process that each browser session starts."""
    words = common.list_options(*INPUTS_BY_USE_CASE["serve"])
    return [f"{option}={value}" for option, value in zip(words[::2], words[1::2], strict=True)]


def _open_listening_socket(host: str, port: int) -> socket.socket:
    import socket  # imported late to keep --help fast

    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    try:
        return socket.create_server((host, port), family=family)
    except OSError as error:
        raise AdvisorError(
            f"Cannot listen on {host}, port {port}: {error.strerror}.",
            hint="Check --host, or use --port 0 to pick a free port.",
        ) from None
