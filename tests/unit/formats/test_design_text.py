"""A design file keeps its comments when it takes over the edits of its cluster's files."""

import pytest

from advisor.formats.editing.design_text import edit_design_text
from advisor.model.documents.document import read_design

TEXT = """\
name: shop
workload:
  memory_requests_gib: 6.0  # measured
nodes:
  pools:
    # The storefront.
    - name: web
      max: 9  # Black Friday
    - name: jobs  # nightly
# Ours.
title: Shop
"""


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("max: 9", "max: 6"),
        ("6.0", '"10.0"'),
        ("name: web", "name: web-2"),
        ("pools:\n", "pools:\n    - name: first\n"),
        ("    - name: jobs  # nightly\n", ""),
    ],
)
def test_only_the_changed_lines_are_edited(old, new):
    expected = TEXT.replace(old, new)
    assert edit_design_text(TEXT, read_design(expected, "new")) == expected
