"""The guides' tables show the options that the wizard shows, and their text agrees with them."""

from __future__ import annotations

import re

import pytest

from tools import option_tables
from tools.option_tables import NEEDS, TABLES, list_guides, list_table_names, update_tables

GUIDES = {path.name: path.read_text("utf-8") for path in list_guides()}


def read_row(table, label):
    """Return the cells of an option by heading, as a guide shows them."""
    lines = "".join(GUIDES.values()).partition(f"<!-- options: {table} -->")[2].split("\n\n")[1]
    heading, _, *rows = (
        [cell.strip() for cell in line.split("|")[1:-1]] for line in lines.splitlines()
    )
    return next(dict(zip(heading, row, strict=True)) for row in rows if label in row[0])


@pytest.mark.long
@pytest.mark.parametrize("name", GUIDES)
def test_the_tables_are_current(name):
    assert update_tables(GUIDES[name]) == GUIDES[name], "A table is outdated. Run: make docs"


def test_the_four_guides_show_each_table_once():
    assert set(GUIDES) == {"regions.md", "control-plane.md", "network.md", "ingress.md"}
    names = [name for page in GUIDES.values() for name in list_table_names(page)]
    assert sorted(names) == sorted(TABLES)


@pytest.mark.parametrize("name", GUIDES)
def test_a_guide_names_the_example_cluster(name):
    assert f"{NEEDS['pods']} pods in {NEEDS['region']}" in " ".join(GUIDES[name].split())


@pytest.mark.parametrize(
    ("table", "label", "heading", "expected"),
    [
        ("zones-eks", "3 AZs", "Option", "★"),
        ("zones-eks", "2 AZs", "Change", "+$"),
        ("zones-self-managed", "2 AZs", "AZ down", "API down"),
        ("regions", "Warm standby", "Region impaired", "survives"),
        ("etcd-topology", "Managed by AWS", "Option", "★"),
        ("etcd-topology", "Stacked", "Change", "+$"),
        ("etcd-topology", "Stacked", "AZ impaired", "degraded"),
        ("control-plane-nodes", "3 nodes", "Option", "★"),
        ("egress", "per AZ", "Option", "★"),
        ("egress", "Single", "AZ down", "workloads down"),
        ("egress", "No internet", "Change", "+$"),
        ("ingress", "Gateway API with ALB", "Option", "★"),
    ],
)
def test_the_tables_support_the_advice_around_them(table, label, heading, expected):
    assert expected in read_row(table, label)[heading], "Rewrite the guide's advice."


@pytest.mark.parametrize("old_table", ["", "\n| old |\n|---|\n| row |\n"])
def test_only_the_marked_table_is_written(old_table, monkeypatch):
    monkeypatch.setattr(option_tables, "render_table", lambda table: f"| {table.question} |\n")
    page = "Before\n\n<!-- options: egress -->\n{}\nAfter\n\n| written |\n"
    assert update_tables(page.format(old_table)) == page.format("\n| nat |\n")


def test_a_change_is_the_difference_of_the_totals_as_shown():
    one, three = read_row("zones-eks", "1 AZ"), read_row("zones-eks", "3 AZs")
    amounts = (one["Monthly"], one["Change"], three["Monthly"])
    total, change, recommended = (int(re.sub(r"[$,]", "", amount)) for amount in amounts)
    assert total - change == recommended
