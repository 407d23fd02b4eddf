"""The decision record: the same words in both formats, and every name stays text."""

from __future__ import annotations

import re
from html.parser import HTMLParser

import pytest
from hypothesis import given
from hypothesis import strategies as st
from markdown_it import MarkdownIt
from markdown_it.token import Token

from advisor.model.text import printable
from advisor.model.vocabulary import SubnetRole
from advisor.report.architecture.model import Architecture, Member, Part, SubnetRow, Symbol, Zone
from advisor.report.document import (
    DecisionRecord,
    DiagramBlock,
    KeyFigure,
    KeyFigures,
    ListBlock,
    Paragraph,
    Section,
    TableBlock,
)
from advisor.report.record import html, markdown
from advisor.report.record.overflow import split_section

HOSTILE = [
    "<script>alert(1)</script>",
    '"><img src=x onerror=alert(1)>',
    "</style></title></svg><b>",
    "[click](javascript:alert(1)) ![x](http://x.example/y.png)",
    "a | b\n\n# heading\n---\n===",
    "```\n~~~ `code` **bold** __init__ $x$",
    "- item\n1. item\n+ item",
    '"]; click region "http://x.example"; %%{init: {}}%%',
    "&lt;b&gt; &#60;",
    "@team #12 :tada: https://x.example",
    "\x1b[31mred\x00\u202eltr",
]


def record_of(text: str) -> DecisionRecord:
    """Every kind of block with ``text`` wherever text can stand."""
    role, zone = SubnetRole.PRIVATE, "eu-west-1a"
    part = Part("nodes", text, text, Symbol.INSTANCE, role, (zone,), (Member(zone, 1, text),))
    subnets = SubnetRow(role, text, {zone: text})
    diagram = Architecture(text, (text,), text, text, (Zone(zone, text),), (subnets,), (part,), ())
    blocks = (
        Paragraph(text),
        KeyFigures((KeyFigure(text, text, text),)),
        ListBlock((text, text), numbered=True),
        ListBlock((text,)),
        TableBlock((text, text), ((text, text), (text, text)), right=(1,), sums=(1,)),
        DiagramBlock(diagram),
    )
    sections = (Section(text, blocks),)
    return DecisionRecord(text, text, sections, (Section(text, (Paragraph(text),)),))


class Page(HTMLParser):
    """The elements of a page with the names of their attributes, and its text.

    A long name is wrapped in the diagram, so its text elements are left out.
    """

    def __init__(self, record: DecisionRecord) -> None:
        super().__init__()
        self.elements: list[tuple[str, ...]] = []
        self.text: list[str] = []
        self._drawing = False
        self.feed(html(record))
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self._drawing = self._drawing or tag == "svg"
        if tag != "text":
            self.elements.append((tag, *(name for name, _ in attrs)))

    def handle_endtag(self, tag: str) -> None:
        self._drawing = self._drawing and tag != "svg"

    def handle_data(self, data: str) -> None:
        if not self._drawing:
            self.text.append(data)


NAMES = st.text(min_size=1, max_size=60).filter(str.split)


@pytest.mark.slow
@given((NAMES | st.sampled_from(HOSTILE)).filter(str.strip))
def test_no_name_becomes_markup_of_the_page(name: str) -> None:
    found, plain = Page(record_of(name)), Page(record_of("name"))
    assert found.elements == plain.elements
    shown = printable(" ".join(name.split()), 20_000)
    assert found.text == [text.replace("name", shown) for text in plain.text]


@pytest.mark.slow
@given((NAMES | st.sampled_from(HOSTILE)).filter(str.strip))
def test_no_name_becomes_markup_of_markdown(name: str) -> None:
    parser = MarkdownIt("commonmark").enable(["table", "strikethrough"])
    found = parser.parse(markdown(record_of(name)))
    assert list(map(_shape, found)) == list(map(_shape, parser.parse(markdown(record_of("name")))))
    (drawing,) = (each.content for each in found if each.type == "fence")
    labels = re.findall(r"\[(.*)\]$", drawing, re.MULTILINE)
    assert len(labels) == 6
    for label in labels:
        assert re.fullmatch(r'"([\w ./,:+()%·-]|#\d+;|<br>)*"', label)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", HOSTILE)
def test_known_attacks_stay_text(name: str) -> None:
    test_no_name_becomes_markup_of_the_page.hypothesis.inner_test(name)  # type: ignore[attr-defined]
    test_no_name_becomes_markup_of_markdown.hypothesis.inner_test(name)  # type: ignore[attr-defined]


@pytest.mark.parametrize("text", [*HOSTILE, "`a``<b>`", "`<b>` `|` <i>`", "\\`<b>`", "`a\\`<b>`"])
def test_backticks_in_rule_text_create_nothing_but_code(text: str) -> None:
    table = TableBlock(("Remediation",), ((f"Set `key: <value>` {text}",),), code=(0,))
    record = DecisionRecord("name", "about", (Section("Findings", (table,)),))
    rendered = MarkdownIt("commonmark").enable("table").render(markdown(record))
    for page in (html(record), rendered):
        (cell,) = re.findall(r"<td[^>]*>(.*)</td>", page)
        assert "key: &lt;value&gt;" in cell
        assert set(re.findall(r"</?(\w+)", cell)) <= {"code"}
    assert "<code>key: &lt;value&gt;</code>" in html(record)


def test_a_long_table_continues_in_the_appendix_with_its_total() -> None:
    rows = tuple((f"row {number}",) for number in range(10))
    section = Section("Cost", (TableBlock(("Item",), rows, sums=(9,)),))
    main, continued = split_section(section, max_lines=6)
    assert main.blocks == (
        TableBlock(("Item",), rows[:4]),
        Paragraph("The table continues in the appendix (6 more rows)."),
    )
    assert continued.blocks == (TableBlock(("Item",), rows[4:], sums=(5,)),)
    assert split_section(section, max_lines=15) == (section, Section("Cost (continued)", ()))


def _shape(token: Token) -> tuple[object, ...]:
    """Type and inline markup of a token; text may come in several pieces."""
    inside = [
        each.type for each in token.children or () if each.type not in ("text", "text_special")
    ]
    return token.type, token.tag, tuple(inside)
