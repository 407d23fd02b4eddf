"""Arguments and options that several commands share, and what their values mean.

Nothing here loads the rules: a remembered answer only needs to know that they are the same.
"""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Callable, Iterator
from datetime import date
from pathlib import Path
from typing import Any, Final, NamedTuple, TypeVar

import click
from click.shell_completion import CompletionItem

from advisor.errors import AdvisorError


class _Design(click.ParamType[str]):
    """The name of a saved design or of a preset, a path, or ``-`` for standard input."""

    name = "design"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Names that start so, and files."""
        names = [CompletionItem(name) for name in design_names() if name.startswith(incomplete)]
        return [*names, CompletionItem(incomplete, type="file")]


class _Target(click.ParamType[str]):
    """The name of a tool to export for."""

    name = "target"

    def shell_complete(
        self, ctx: click.Context, param: click.Parameter, incomplete: str
    ) -> list[CompletionItem]:
        """Targets that start so."""
        from advisor.formats.writing import targets

        return [CompletionItem(name) for name in targets() if name.startswith(incomplete)]


DESIGN = _Design()
TARGET = _Target()

output_option = click.option(
    "-o",
    "--output",
    metavar="FILE|DIR",
    help="Write to FILE, not to stdout; or all files of the export, with a README, to DIR.",
)

force_option = click.option(
    "--force", is_flag=True, help="Write even what TARGET is known to refuse."
)

tool_version_option = click.option(
    "--tool-version",
    metavar="VERSION",
    help="Write for, and judge by, this release of TARGET, such as 1.37 of kops.",
)

designs_argument = click.argument(
    "designs", nargs=-1, required=True, metavar="DESIGN...", type=DESIGN
)

format_option = click.option(
    "--format",
    "output_format",
    type=click.Choice(["text", "json"]),
    default="text",
    help="Plain text (the default), or JSON, one object a line.",
)

at_option = click.option(
    "--at",
    metavar="DATE",
    default=None,
    help="Judge as of this day (YYYY-MM-DD), not today: support ends, fees begin.",
)


def _chosen(ctx: click.Context, _: click.Parameter, value: tuple[str, ...]) -> None:
    if value:
        from advisor.store.folders import chosen_values

        token = chosen_values.set(value)
        ctx.call_on_close(lambda: chosen_values.reset(token))


var_file_option = click.option(
    "--var-file",
    multiple=True,
    metavar="FILE",
    expose_value=False,
    callback=_chosen,
    help="Of Terraform files: the values of their variables; may be repeated, the last one counts.",
)

cache_option = click.option(
    "--no-cache", is_flag=True, help="Work the answer out anew, and do not remember it."
)


def day(at: str | None) -> date:
    """The day that ``--at`` names; today when it is not given.

    Raises:
        AdvisorError: it names none.
    """
    if at is None:
        return date.today()  # noqa: DTZ011 - support dates are calendar days, as on the wall here
    try:
        return date.fromisoformat(at)
    except ValueError:
        raise AdvisorError(
            f"--at: {at!r} is not a day.", hint="Write it as year-month-day: --at 2027-06-01"
        ) from None


def design_names() -> list[str]:
    """The names of saved designs and of presets."""
    from advisor import presets
    from advisor.store.designs import Store

    try:
        saved = Store().names()
    except AdvisorError:
        saved = []
    return [*saved, *(name for name in presets.names() if name not in saved)]


PROFILES: Final = ("all", "production", "cost", "security", "learning")
"""As in ``rules/profiles.json``."""

_FEW: Final = 5_000

C = TypeVar("C", bound=Callable[..., Any])


class Judging(NamedTuple):
    """Which rules judge, and by which release of the tool.

    ``packs`` are folders or files beside the installed packs; ``profile`` goes before that of a
    design.
    """

    packs: tuple[str, ...] = ()
    profile: str | None = None
    release: str | None = None
    """The release of the tool that makes the cluster, whatever a design or file says."""
    lenient: bool = False
    """Whether files of ``packs`` that cannot be used are told, and no reason to stop."""

    def key(self, home: Path) -> str | None:
        """Differs whenever the rules may differ; None where that is too much to find out."""
        digest = hashlib.sha256(f"{self.profile}\n{self.release}\n".encode())
        for root in (str(own_rules(home)), *self.packs):
            for number, stamp in enumerate(_stamps(os.path.abspath(root))):  # noqa: PTH100 - cheap
                if number > _FEW:
                    return None
                digest.update(stamp.encode(errors="surrogateescape"))
        return digest.hexdigest()


def own_rules(home: Path) -> Path:
    """The folder for a person's own rules."""
    return home / "rules"


rules_option = click.option(
    "--rules",
    "packs",
    multiple=True,
    metavar="DIR",
    help="Judge by the rules of this pack as well: a folder or a file; may be repeated.",
)

profile_option = click.option(
    "--profile",
    type=click.Choice(PROFILES),
    default=None,
    help="Judge by these rules, whatever profile the design asks for.",
)


def _minor(ctx: click.Context, param: click.Parameter, value: str | None) -> str | None:
    """The release that a version is of: a patch reads what its minor reads."""
    found = re.fullmatch(r"v?(\d{1,3}\.\d{1,3})(\.\d+)?", value, re.ASCII) if value else None
    if value is not None and found is None:
        raise click.BadParameter("a version reads like 1.37.", ctx, param)
    return found[1] if found else None


release_option = click.option(
    "--tool-version",
    "release",
    metavar="VERSION",
    callback=_minor,
    help="Judge by this release of the tool that makes the cluster, such as 1.37 of kops.",
)


def judging_options(command: C) -> C:
    """Adds --rules and --profile: the parameters ``packs`` and ``profile``."""
    return rules_option(profile_option(command))


def _stamps(path: str, depth: int = 5) -> Iterator[str]:
    """What tells that a pack has changed: each file to the depth that packs have."""
    try:
        if os.path.isfile(path):  # noqa: PTH113 - asked on every run, and cheaper
            yield _stamp(path, os.stat(path))  # noqa: PTH116
            return
        with os.scandir(path) as entries:
            ordered = sorted(entries, key=lambda entry: entry.name)
    except OSError:
        yield f"{path} is not there\n"
        return
    for entry in ordered:
        if entry.is_dir() and depth > 1:
            yield from _stamps(entry.path, depth - 1)
        elif entry.is_file():
            yield _stamp(entry.path, entry.stat())


def _stamp(path: str, status: os.stat_result) -> str:
    return f"{path} {status.st_size} {status.st_mtime_ns}\n"
