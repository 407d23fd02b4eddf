"""Assemble a Bash script from the shared functions in ``shell/`` and generated commands."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache
from importlib.resources import files
from pathlib import PurePosixPath
from textwrap import fill
from typing import Final

from advisor.addons.resolution import PLACEHOLDER
from advisor.formats.bundle.account import define_tag_variables, list_account_checks
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.placeholders import (
    list_placeholders,
    mark_missing_answers,
)
from advisor.formats.exporting.result import ExportFile
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.calls import WIDTH, Call, Expansion, call_program
from advisor.formats.steps.library import drop_unused_functions

COMMON_FILE: Final = "common.sh"


def call_with_lookups(*words: str) -> Call:
    """Like ``call_program``, but placeholders such as ``${VPC_ID}`` are expanded."""

    def expand(word: str) -> Expansion:
        parts = PLACEHOLDER.split(mark_missing_answers(word))
        quoted = (
            f'"${part}"' if i % 2 else quote_shell_word(part)
            for i, part in enumerate(parts)
            if part
        )
        return Expansion("".join(quoted) or "''")

    return call_program(*map(expand, words))


def call_lookup(name: str, command: str) -> Call:
    """Return the call that sets the variable ``name`` to the output of a shell command."""
    return call_program("look_up", name, Expansion(command))


def format_assignments(**values: str) -> list[str]:
    """Return a line that sets each shell variable."""
    return [f"{name}={quote_shell_word(value)}" for name, value in values.items()]


def render_script(
    name: str, about: str, usage: str, lines: Iterable[str | Call], *, cleans_up: bool = False
) -> ExportFile:
    """Render a script that runs in the export's folder, with the functions that it calls.

    With ``cleans_up``, it keeps its ``clean_up`` function, which only the exit trap calls.
    """
    path, body = PurePosixPath(name), "\n".join(format_lines(lines))
    usage = fill(f"# Usage: {usage}", WIDTH, subsequent_indent="#   ")
    root = "/.." * (len(path.parts) - 1)
    callers = f"{body}\nclean_up" if cleans_up else body
    functions = drop_unused_functions(_read_shell_file(path.name), callers)
    text = (
        f"#!/usr/bin/env bash\n# {about}.\n{usage}\nset -euo pipefail\n"
        f'cd "$(dirname "${{BASH_SOURCE[0]}}"){root}"\n'
        f"# shellcheck source={COMMON_FILE}\n. ./{COMMON_FILE}\n\n"
        f"{functions.strip()}\n\n{body.strip()}\n"
    )
    return ExportFile(name, text, about)


def render_common_file(deployment: Deployment, scripts: Iterable[ExportFile]) -> ExportFile:
    """Render the settings, and the shared functions that at least one of ``scripts`` calls."""
    about = "Settings and functions that the scripts share"
    settings = [
        f"# {about}.",
        "# shellcheck shell=bash",
        f"CLUSTER={quote_shell_word(deployment.cluster)}",
        f"REGION={quote_shell_word(deployment.design.placement.region)}",
        f"CONNECT={quote_shell_word(deployment.guard.connect)}",
    ]
    lines = [
        _read_shell_file(COMMON_FILE),
        *_define_function("check_placeholders", _list_placeholder_checks(deployment)),
        "",
        *_define_function("connect", _list_guard_commands(deployment)),
    ]
    callers = "\n".join(script.text for script in scripts)
    functions = drop_unused_functions("\n".join(lines) + "\n", callers)
    settings += define_tag_variables(deployment.design.account, functions + callers)
    return ExportFile(COMMON_FILE, "\n".join((*settings, functions)), about)


def _define_function(name: str, commands: Iterable[str | Call]) -> list[str]:
    return [f"{name}() {{", *format_lines(list(commands) or [":"], "  "), "}"]


def format_lines(lines: Iterable[str | Call], indent: str = "") -> Iterator[str]:
    """Yield shell text as it is, and calls as continued lines."""
    for line in lines:
        yield from line.wrap(indent) if isinstance(line, Call) else [indent + line]


def _list_placeholder_checks(deployment: Deployment) -> Iterator[str | Call]:
    for each in list_placeholders(deployment):
        if not each.text:
            report = "problem" if each.stops_scripts else "warn"
            yield call_program(report, f"{each.title}:", each.advice, "Then export again.")
            continue
        # The brackets keep a search and replace of the placeholder from changing this pattern.
        pattern = f"[{each.text[0]}]" + each.text[1:].replace(".", "[.]")
        yield call_program("check_placeholder", pattern, f"{each.title}:", each.advice)


def _list_guard_commands(deployment: Deployment) -> Iterator[str | Call]:
    guard = deployment.guard
    yield from list_account_checks(deployment.design.account)
    if guard.kubeconfig:
        yield f'export KUBECONFIG="$PWD"/{quote_shell_word(guard.kubeconfig)}'
    for name in re.findall(r"\$(\w+)", guard.expected):
        if name in deployment.lookups:
            yield call_lookup(name, deployment.lookups[name])
    yield f"require_cluster {guard.key} {guard.expected}"


@cache
def _read_shell_file(name: str) -> str:
    return (files(__package__) / "shell" / name).read_text(encoding="utf-8")
