"""Arguments and options that several commands share."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Final

import click

from advisor.actions import input_spec
from advisor.actions.input_spec import ClusterInput
from advisor.errors import AdvisorError

if TYPE_CHECKING:
    from click.shell_completion import CompletionItem

INPUT_PREFIX: Final = "input_"
"""Keeps the parameter of an input apart from a command's own, such as the ``rules`` of --rule."""

Callback = Callable[..., Any]

SEVERITIES: Final = ("error", "warning", "advice")
"""The values of ``advisor.rules.Severity``, repeated so that a cache hit need not import it."""


class _DesignType(click.ParamType[str]):
    """A click parameter type for a saved design, a preset, a path or ``-`` for stdin."""

    name = "design"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Complete design names, preset names and file paths."""
        from click.shell_completion import CompletionItem

        names = [
            CompletionItem(name) for name in list_design_names() if name.startswith(incomplete)
        ]
        return [*names, CompletionItem(incomplete, type="file")]


class _TargetType(click.ParamType[str]):
    """A click parameter type for export targets."""

    name = "target"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Complete export target names."""
        from click.shell_completion import CompletionItem

        from advisor.formats.writing import targets

        return [CompletionItem(name) for name in targets() if name.startswith(incomplete)]


def list_design_names() -> list[str]:
    """Return the names of saved designs and presets."""
    from advisor import presets
    from advisor.store.designs import DesignStore

    try:
        saved = DesignStore().names()
    except AdvisorError:
        saved = []
    return [*saved, *(name for name in presets.names() if name not in saved)]


def _parse_minor_version(
    ctx: click.Context, param: click.Parameter, value: str | None
) -> str | None:
    """Reduce a version to major.minor, because patch releases accept the same files."""
    found = re.fullmatch(r"v?(\d{1,3}\.\d{1,3})(\.\d+)?", value, re.ASCII) if value else None
    if value is not None and found is None:
        raise click.BadParameter("expected a version such as 1.37.", ctx, param)
    return found[1] if found else None


def _set_color(ctx: click.Context, _param: click.Parameter, value: str | None) -> None:
    """Keep the choice in the context, where ``click.echo`` and ``detect_screen`` read it."""
    if value is not None:
        ctx.color = {"always": True, "never": False}.get(value)


DESIGN = _DesignType()

TARGET = _TargetType()

output_option = click.option(
    "-o",
    "--output",
    metavar="FILE|DIR",
    help=(
        "Write the main exported file to FILE, or all exported files and a README to DIR "
        "(default: stdout)."
    ),
)

overwrite_option = click.option(
    "--overwrite",
    is_flag=True,
    help="Replace files or values that you wrote or edited, and keep a copy of each file.",
)

force_option = click.option(
    "--force",
    is_flag=True,
    help="Export even if TARGET would reject the design or it cannot start.",
)

tool_version_option = click.option(
    "--tool-version",
    metavar="VERSION",
    help="Export for and check against this version of TARGET, such as 1.37 for kops.",
)

designs_argument = click.argument(
    "designs", nargs=-1, required=True, metavar="DESIGN...", type=DESIGN
)

format_option = click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json"]),
    default="text",
    help="Output format. JSON prints one object per line (default: text).",
)

verbose_option = click.option(
    "-v", "--verbose", is_flag=True, help="Add details below the summary."
)

color_option = click.option(
    "--color",
    type=click.Choice(["auto", "always", "never"]),
    callback=_set_color,
    expose_value=False,
    help="Color the text (default: auto, on a terminal unless NO_COLOR is set).",
)


class OptionWithHiddenAliases(click.Option):
    """An option whose help shows only its first spelling. The others are from earlier releases."""

    def get_help_record(self, ctx: click.Context) -> tuple[str, str] | None:
        """Return the first spelling and the description."""
        record = super().get_help_record(ctx)
        return record and (f"{self.opts[0]} {self.make_metavar(ctx)}", record[1])


def choose_design_destination(name: str | None, output: str | None) -> str | None:
    """Return the value of ``--name`` or ``-o``. For compatibility, ``-o`` also accepts a name."""
    if name is None:
        return output
    if output is not None:
        raise click.UsageError("Cannot combine --name with --output.")
    from advisor.store.files import is_path

    if name == "-" or is_path(name):
        raise click.UsageError(
            f'"{name}" is a file, not a design name. To write a file, use -o FILE.'
        )
    return name


report_output_option = click.option(
    "-o", "--output", metavar="FILE", help="Write the report to FILE (default: stdout)."
)

aws_profile_option = click.option(
    "--aws-profile",
    "--profile",
    "profile",
    metavar="NAME",
    help="AWS profile to use for --live (default: from your AWS CLI configuration).",
)

cache_option = click.option("--no-cache", is_flag=True, help="Do not read or write cached results.")


def create_input_option(entry: ClusterInput) -> Callable[[Callback], Callback]:
    """Return the option for an input. Pass it to ``common_options``, which collects its value."""
    description = entry.description
    if entry is input_spec.MANIFESTS:
        description += " Use - for stdin."
    if entry.is_repeatable:
        description += " Repeatable."
    return click.option(
        entry.option,
        INPUT_PREFIX + entry.name,
        multiple=entry.is_repeatable,
        metavar=entry.metavar or None,
        type=click.Choice(entry.choices) if entry.choices else None,
        callback=_parse_minor_version if entry is input_spec.TOOL_VERSION else None,
        help=description,
    )


# For the commands that read no cluster. The others use ``cluster_options``.
at_option = create_input_option(input_spec.AT)
rules_option = create_input_option(input_spec.RULES)
profile_option = create_input_option(input_spec.PROFILE)
