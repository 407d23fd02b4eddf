"""``schema``, ``completion`` and ``mcp``: what editors, shells and assistants ask for."""

from __future__ import annotations

import click


@click.command("schema")
@click.argument("what", type=click.Choice(["design", "mcp"]), default="design")
def schema(what: str) -> None:
    """Print the JSON Schema of a design file.

    With mcp: the schemas of the answers to an assistant.
    """
    import json

    if what == "mcp":
        from advisor.cli.assistant.answers import schemas

        document = schemas()
    else:
        from advisor.report.reference import described_schema

        document = described_schema()
    click.echo(json.dumps(document, indent=2, ensure_ascii=False))


@click.command("completion")
@click.argument("shell", type=click.Choice(["bash", "zsh", "fish"]))
def completion(shell: str) -> None:
    """Print the completion script for SHELL.

    Load it from the shell's start-up file: eval "$(k8s-advisor completion bash)"
    """
    from click.shell_completion import get_completion_class

    from advisor.cli import COMPLETION_VARIABLE, PROGRAM, root

    found = get_completion_class(shell)
    if found is None:
        raise click.UsageError(f"No completion for {shell}.")
    click.echo(found(root, {}, PROGRAM, COMPLETION_VARIABLE).source())


@click.command("mcp", short_help="Answer the questions of an assistant (Model Context Protocol).")
@click.option(
    "--root",
    required=True,
    metavar="DIR",
    type=click.Path(exists=True, file_okay=False),
    help="Read files below this folder, and no others.",
)
def mcp(root: str) -> None:
    """Let an assistant ask what this program knows: check, cost, propose, upgrade and others.

    Speaks the Model Context Protocol on standard input and output; the assistant starts it. Every
    tool only reads: presets, and files below DIR. No price is refreshed, no cluster is asked.
    """
    from pathlib import Path

    from advisor.cli.output import say
    from advisor.errors import AdvisorError

    try:
        from advisor.cli.assistant.server import server
    except ModuleNotFoundError as missing:
        if missing.name is None or missing.name.partition(".")[0] != "mcp":
            raise
        raise AdvisorError(
            "The library of the Model Context Protocol is not installed.",
            hint="pip install 'k8s-advisor[mcp]'",
        ) from None
    from advisor.cli.assistant.tools import Desk
    from advisor.cli.context import AppContext

    context = AppContext.open()
    if context.warning:
        say(f"Warning: {context.warning}")
    server(Desk(Path(root), context)).run("stdio")
