"""The command line: a click group that imports each command on demand.

Start with ``COMMANDS``, which names the module of each. The subpackages follow the headings of
``--help``, and all commands print through ``output``. Keep top-level imports in command modules
light, because ``--help`` imports every one of them.
"""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping, Sequence
from importlib import import_module
from typing import TYPE_CHECKING, Any, Final, NamedTuple

import click

from advisor import __version__
from advisor.cli.help import add_examples, group_commands
from advisor.errors import ExitCode

if TYPE_CHECKING:
    from click.shell_completion import CompletionItem

PROGRAM = "k8s-advisor"

COMMANDS: dict[str, str] = {
    "open": "advisor.cli.creating.open:open_design",
    "new": "advisor.cli.creating.new:new",
    "import": "advisor.cli.creating.import_:import_file",
    "check": "advisor.cli.checking.check:check",
    "fix": "advisor.cli.checking.fix:fix",
    "advise": "advisor.cli.checking.advise:advise",
    "upgrade": "advisor.cli.checking.upgrade:upgrade",
    "rules": "advisor.cli.checking.rules:rules",
    "explain": "advisor.cli.checking.explain:explain",
    "cost": "advisor.cli.analyzing.cost:cost",
    "availability": "advisor.cli.analyzing.availability:availability",
    "whatif": "advisor.cli.analyzing.whatif:whatif",
    "compare": "advisor.cli.analyzing.compare:compare",
    "propose": "advisor.cli.creating.propose:propose",
    "explore": "advisor.cli.analyzing.explore:explore",
    "diagram": "advisor.cli.sharing.diagram:diagram",
    "report": "advisor.cli.sharing.report:report",
    "export": "advisor.cli.sharing.export:export",
    "prices": "advisor.cli.prices:prices",
    "designs": "advisor.cli.creating.designs:designs",
    "ask": "advisor.cli.creating.ask:ask",
    "serve": "advisor.cli.serve:serve",
    "mcp": "advisor.cli.mcp:mcp",
    "schema": "advisor.cli.schema:schema",
    "completion": "advisor.cli.completion:completion",
}
"""The ``module:attribute`` location of each command. ``help.GROUPS`` orders them."""
COMMAND_HINTS: Final = {
    "list": "To list the saved designs, run: k8s-advisor designs list",
    "help": "To list the commands, run: k8s-advisor --help",
    "wizard": "To start the wizard, run k8s-advisor without arguments.",
}
"""Words that people try as commands. A design or a file with such a name still opens."""

DEFAULT_COMMAND = "open"
"""Runs if the first argument is not a command, so ``k8s-advisor DESIGN`` opens DESIGN."""

COMPLETION_VARIABLE = "_K8S_ADVISOR_COMPLETE"


class RootOptions(NamedTuple):
    """The options given before the command name. Commands read them from ``ctx.obj``."""

    export: str | None = None
    output: str | None = None
    tool_version: str | None = None


class LazyGroup(click.Group):
    """A click group that imports each command from ``module:attribute`` on first use."""

    def __init__(
        self,
        *args: Any,
        lazy_commands: Mapping[str, str],
        default_command: str = "",
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.lazy_commands = lazy_commands
        self.default_command = default_command

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the command names in their declared order."""
        return list(self.lazy_commands)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import and return the command ``cmd_name``, or None if it does not exist."""
        target = self.lazy_commands.get(cmd_name)
        if target is None:
            return None
        module, _, attribute = target.partition(":")
        command = getattr(import_module(module), attribute)
        if not isinstance(command, click.Command):
            raise TypeError(f"{target} is not a click command")
        add_examples(command, cmd_name)
        return command

    def get_visible_commands(self, ctx: click.Context) -> dict[str, click.Command]:
        """Return the commands by name, without the hidden aliases."""
        commands = {name: self.get_command(ctx, name) for name in self.list_commands(ctx)}
        return {name: each for name, each in commands.items() if each and not each.hidden}

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the commands under headings that say what they are for."""
        commands = self.get_visible_commands(ctx)
        width = max(map(len, commands))
        for title, names in group_commands(list(commands)).items():
            rows = [
                (name.ljust(width), commands[name].get_short_help_str(formatter.width))
                for name in names
            ]
            with formatter.section(title):
                formatter.write_dl(rows)

    def is_default_argument(self, word: str) -> bool:
        """Return whether ``word`` is a design name that the default command would accept."""
        if self.default_command != DEFAULT_COMMAND:
            return False
        from advisor.cli.options import list_design_names

        return word in list_design_names()

    def shell_complete(self, ctx: click.Context, incomplete: str) -> list[CompletionItem]:
        """Complete commands, options and the arguments of the default command."""
        found = super().shell_complete(ctx, incomplete)
        default = self.get_command(ctx, self.default_command)
        if default is None or incomplete.startswith("-"):
            return found
        arguments = [p for p in default.get_params(ctx) if isinstance(p, click.Argument)]
        return found + [i for p in arguments for i in p.shell_complete(ctx, incomplete)]

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Find the command for ``args``, falling back to the default command.

        An unknown word followed by another positional argument is treated as a misspelled command.
        A single unknown word goes to the default command, which resolves it as a design.
        """
        known = args[0] in self.lazy_commands or args[0].startswith("-")
        if known or ctx.resilient_parsing:
            return super().resolve_command(ctx, args)
        default = self.get_command(ctx, self.default_command)
        if default is not None and all(word.startswith("-") for word in args[1:2]):
            return default.name, default, args
        if self.is_default_argument(args[0]):
            raise click.UsageError(
                f"{args[0]!r} is a design, not a command. To compare designs, run: {PROGRAM} "
                f"compare {' '.join(args[:2])}",
                ctx,
            )
        if hint := COMMAND_HINTS.get(args[0]):
            raise click.UsageError(f"No such command {args[0]!r}. {hint}", ctx)
        raise click.NoSuchCommand(args[0], possibilities=self.get_visible_commands(ctx), ctx=ctx)


@click.group(
    PROGRAM,
    cls=LazyGroup,
    lazy_commands=COMMANDS,
    default_command=DEFAULT_COMMAND,
    invoke_without_command=True,
    epilog=f"\b\nExamples:\n  {PROGRAM} eks-standard\n  {PROGRAM} check cluster.yaml\n"
    f"  {PROGRAM} compare ha-kops eks-standard",
    subcommand_metavar="[DESIGN | COMMAND [ARGS]...]",
    context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100},
)
@click.version_option(__version__, message="%(prog)s %(version)s")
@click.option("--export", metavar="TARGET", help="Export DESIGN for TARGET, such as kops.")
@click.option(
    "-o", "--output", metavar="FILE|DIR", help="Write the export to FILE or DIR (default: stdout)."
)
@click.option("--tool-version", metavar="VERSION", help="Export for this version of TARGET.")
@click.option(
    "--debug",
    is_flag=True,
    expose_value=False,
    help="Log the files, prices and caches used; show tracebacks.",
)
@click.pass_context
def root(
    ctx: click.Context, export: str | None, output: str | None, tool_version: str | None
) -> int:
    """Design and check Kubernetes clusters on AWS: cost, availability, risks and deployment files.

    Without a command, k8s-advisor opens the interactive wizard. DESIGN is a saved design, a preset
    or a path.
    """
    ctx.obj = RootOptions(export=export, output=output, tool_version=tool_version)
    if export is None and ctx.invoked_subcommand != DEFAULT_COMMAND:
        reject_options_without_export((("--output", output), ("--tool-version", tool_version)))
    if ctx.invoked_subcommand not in (None, DEFAULT_COMMAND) and export is not None:
        raise click.UsageError(
            f"--export cannot be combined with the command {ctx.invoked_subcommand!r}.", ctx
        )
    if ctx.invoked_subcommand is None:
        default = root.get_command(ctx, DEFAULT_COMMAND)
        if default is None:
            click.echo(ctx.get_help())
        else:
            code: int = ctx.invoke(default)
            return code
    return ExitCode.OK


def reject_options_without_export(given: Iterable[tuple[str, object]]) -> None:
    """Reject export options that were given without ``--export``."""
    for option, value in given:
        if value:
            raise click.UsageError(f"{option} requires --export TARGET.")


def run(arguments: Sequence[str]) -> int:
    """Run the command for ``arguments`` and return its exit code.

    Usage errors are printed here; all other exceptions propagate. Click's ``main`` is not used,
    because it turns a closed pipe into exit code 1, which means that there are findings.
    """
    instruction = os.environ.get(COMPLETION_VARIABLE)
    if instruction:
        from click.shell_completion import shell_complete

        return shell_complete(root, {}, PROGRAM, COMPLETION_VARIABLE, instruction)
    try:
        with root.make_context(PROGRAM, list(arguments)) as ctx:
            result = root.invoke(ctx)
    except click.exceptions.Exit as stop:
        return stop.exit_code
    except click.NoSuchOption as error:
        from advisor.cli.unknown_option import explain_unknown_option

        explain_unknown_option(error, arguments).show()
        return ExitCode.USAGE
    except click.ClickException as error:
        error.show()
        return ExitCode.USAGE
    except (click.Abort, EOFError):
        raise KeyboardInterrupt from None
    return result if isinstance(result, int) else ExitCode.OK
