"""The address plan of a decision record."""

from __future__ import annotations

from collections.abc import Iterator

from advisor.catalog import Catalog
from advisor.model.design import Design
from advisor.plan.addresses.table import (
    NUMBER_COLUMNS,
    RANGE_HEADINGS,
    SUBNET_HEADINGS,
    build_address_table,
)
from advisor.report.document import Block, Paragraph, TableBlock


def build_address_plan(design: Design, catalog: Catalog) -> Iterator[Block]:
    """Yield the CIDRs and the subnets, unless an import leaves them unknown."""
    table = build_address_table(design, catalog)
    if table is None:
        return
    yield TableBlock(RANGE_HEADINGS, table.ranges)
    if table.subnets:
        yield TableBlock(SUBNET_HEADINGS, table.subnet_rows, right=NUMBER_COLUMNS)
    yield from map(Paragraph, table.paragraphs)
