"""Build a section of the upgrade report."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import groupby

from advisor.formats.steps.command_blocks import format_block, separate_blocks
from advisor.formats.steps.lines import Command
from advisor.formats.steps.summary import ListedStep
from advisor.report.check.ci_results import strip_control_characters
from advisor.report.document import Block, CodeBlock, ListBlock, Section


def build_section(
    title: str, lines: Iterable[str] = (), code: Iterable[str] = (), after: Iterable[str] = ()
) -> Section:
    """Return a section of text, code and closing text, without the input's control characters.

    ``code`` is shown as it is. The ``Command`` lines of the text become blocks to paste.
    """
    listing = tuple(map(strip_control_characters, code))
    middle = [CodeBlock(listing)] if listing else []
    blocks = (*_build_blocks(lines), *middle, *_build_blocks(after))
    return Section(strip_control_characters(title), blocks)


def _format_item(line: str) -> str:
    main = line.summary if isinstance(line, ListedStep) else ""
    return strip_control_characters(f"{line}: `{main}`" if main else line)


def _build_blocks(steps: Iterable[str]) -> Iterator[Block]:
    for is_block, lines in groupby(separate_blocks(steps), lambda line: isinstance(line, Command)):
        if is_block:
            yield CodeBlock(tuple(map(strip_control_characters, format_block(lines))), "sh")
        else:
            yield ListBlock(tuple(map(_format_item, lines)), has_code=True)
