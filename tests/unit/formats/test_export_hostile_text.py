"""Users' text stays text: no shell, comment or page takes what a design holds for its own."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from functools import cache
from itertools import cycle
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st
from markdown_it import MarkdownIt
from pydantic import BaseModel, ValidationError
from yaml import CSafeLoader

from advisor.catalog.snapshot import bundled
from advisor.errors import AdvisorError
from advisor.formats.coverage import fields
from advisor.formats.exporting.change_steps import add_first_steps, add_steps, get_own_files
from advisor.formats.exporting.comments import collapse_to_one_line
from advisor.formats.exporting.folder import README, list_files_with_readme
from advisor.formats.exporting.history import History
from advisor.formats.exporting.readme_sections import list_readme_lines
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.command_blocks import format_block
from advisor.formats.writing import Command, Export, export
from advisor.model.design import Design
from advisor.model.paths import replace
from advisor.presets import load
from advisor.rules.functions import MissingFact

CATALOG = bundled()
PAGE = MarkdownIt("commonmark").enable("table")

RUN = "touch MARK"
"""What must never run, nor stand where it looks as if it should."""

HOSTILE = (
    f"$({RUN})",
    f"`{RUN}`",
    f"'; {RUN}; '",
    f'"; {RUN}; "',
    f"x\n{RUN}\n",
    f"\r{RUN}",
    f"\u2028{RUN}",
    f"$ {RUN}",
    f"  $ {RUN}",
    f"a' \\' \n{RUN}",
    f"s3://$({RUN})",
    f"s3://b'`{RUN}`",
    f"```\n{RUN}\n```",
    f"| {RUN} |",
    f"<!-- {RUN} -->",
    f"[{RUN}](x)",
    f"- {RUN}",
    f"1. {RUN}",
    f"&lt;{RUN}",
    f"+ {RUN}",
    f"# {RUN}",
    f"=== {RUN}",
    f"--- {RUN}",
    f"{RUN} (3):",
    f"EOF\n{RUN}",
)

TARGETS = (
    ("ha-kops", "kops"), ("ha-kops", "kubeadm"), ("ha-kops", "capa"), ("ha-kops", "cloudformation"),
    ("eks-standard", "eksctl"), ("eks-standard", "cloudformation"), ("eks-standard", "capa"),
    ("eks-standard", "terraform"),
)  # fmt: skip

ANY = "any\n$ text"
LISTS: dict[str, Any] = {
    "addons.installed": [{"name": "velero", "version": "9.0"}],
    "nodes.pools[workers].taints": [{"key": "team", "value": "a"}],
    "waivers": [{"rule": "ETCD-001", "reason": "tested", "who": "us", "until": "2030-01-01"}],
}
"""So that the fields inside are there."""

_TOKEN = re.compile(r""""(?:\\.|[^"\\])*"|\$'(?:\\.|[^'\\])*'|'[^']*'|\\.""", re.DOTALL)


def live(command: str) -> str:
    """What a shell reads for itself: all but what stands in single quotes or behind a backslash."""
    return _TOKEN.sub(lambda found: found[0] if found[0][0] == '"' else "''", command)


def commands(found: Export) -> list[str]:
    history = History()
    change = add_steps(
        found, found.plan_change(get_own_files(found), history), history
    ).change_steps
    return [
        line for line in (*found.commands, *change, *found.teardown) if isinstance(line, Command)
    ]


def runs_nothing_of_it(found: Export) -> None:
    """No command holds live text of the design, and a shell finds all of them whole."""
    for command in commands(found):
        assert RUN not in live(command), command
    script = "\n".join(format_block(commands(found)))
    asked = subprocess.run(["bash", "-n"], input=script, text=True, stderr=-1, check=False)
    assert not asked.stderr


def files_stay_whole(found: Export) -> None:
    """No text ends the comment, the value or the block of code that it stands in."""
    for file in list_files_with_readme(found):
        if file.name.endswith(".yaml"):
            assert all(isinstance(each, dict) for each in yaml.load_all(file.text, CSafeLoader))
        if file.name.endswith(".sh"):
            script = re.sub(r"(?ms)<<'OBJECTS'$.*?^OBJECTS$", "", file.text)
            assert not any(RUN in live(line) for line in script.splitlines())
    fences = [token.content for token in PAGE.parse(_readme(found)) if token.type == "fence"]
    lines = (*list_readme_lines(add_first_steps(found)), *found.teardown)
    pasted = format_block(line for line in lines if isinstance(line, Command))
    assert " &&\n".join(map(str.rstrip, fences)).splitlines() == pasted


@cache
def free_fields(preset: str) -> tuple[tuple[str, type], ...]:
    """The fields of a preset that take any text, or a list or mapping of texts."""
    design = replace(load(preset), LISTS)
    shapes: tuple[Any, ...] = (ANY, [ANY], {ANY: ANY})
    found = []
    for field in fields(design):
        if field.path.startswith("origin."):
            continue  # what an import writes; no export says it
        for shape in shapes:
            try:
                replace(design, {field.path: shape})
            except (ValidationError, AdvisorError):
                continue
            found.append((field.path, type(shape)))
    return tuple(found)


@pytest.mark.long
@given(st.sampled_from(TARGETS), st.permutations(HOSTILE))
def test_any_text_in_any_field_stays_text(chosen: tuple[str, str], texts: list[str]) -> None:
    preset, target = chosen
    changes = dict(LISTS)
    for (path, kind), text in zip(free_fields(preset), cycle(texts), strict=False):
        changes[path] = {str: text, list: [text], dict: {text: text}}[kind]
    changes["control_plane.dns_zone"] = "example.com"  # anything else is refused
    found = export(target, replace(load(preset), changes), CATALOG)
    runs_nothing_of_it(found)
    files_stay_whole(found)


def _unchecked(section: BaseModel, text: str) -> Iterator[BaseModel]:
    """``section`` with one name after the other replaced by ``text``, whatever the model says."""
    for name, value in section:
        if isinstance(value, BaseModel):
            for inner in _unchecked(value, text):
                yield section.model_copy(update={name: inner})
        elif isinstance(value, tuple) and value and isinstance(value[0], BaseModel):
            for inner in _unchecked(value[0], text):
                yield section.model_copy(update={name: (inner, *value[1:])})
        elif type(value) is str:
            yield section.model_copy(update={name: text})


@pytest.mark.long
@pytest.mark.parametrize(("preset", "target"), TARGETS)
def test_names_are_quoted_although_the_model_checks_them(preset: str, target: str) -> None:
    written = 0
    for design in _unchecked(load(preset), f"a$({RUN})'`{RUN}`"):
        assert isinstance(design, Design)
        try:
            found = export(target, design, CATALOG)
        except (AdvisorError, ValueError, MissingFact):
            continue  # no name at all: no range, no version
        runs_nothing_of_it(found)
        written += 1
    assert written > 5


@pytest.mark.long
def test_a_page_shows_text_as_it_is_and_holds_the_commands_alone() -> None:
    plain = export("kops", replace(load("ha-kops"), {"title": "A title"}), CATALOG)
    expected = [token.type for token in PAGE.parse(_readme(plain))]
    for text in HOSTILE:
        found = export("kops", replace(load("ha-kops"), {"title": text}), CATALOG)
        tokens = PAGE.parse(_readme(found))
        assert [token.type for token in tokens] == expected, text
        shown = ["".join(each.content for each in token.children or ()) for token in tokens]
        assert collapse_to_one_line(text) in shown


@pytest.mark.slow
def test_notes_of_no_field_are_no_commands() -> None:
    design = replace(load("ha-kops"), {"notes": {f"$ {RUN}": "why"}})
    assert commands(export("kops", design, CATALOG)) == commands(
        export("kops", load("ha-kops"), CATALOG)
    )


@given(st.text("aä1 '\"\\$`\n\x1b\u2028;~-"))
def test_a_word_is_one_word_on_one_line(text: str) -> None:
    found = quote_shell_word(text)
    assert found.isprintable()
    assert re.fullmatch(r"""(?:''|"'"|[a1-])*""", live(found))


def _readme(found: Export) -> str:
    return next(file.text for file in list_files_with_readme(found) if file.name == README)
