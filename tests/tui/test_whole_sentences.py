"""A text that is too long for its pane ends after a sentence."""

import pytest

from advisor.tui.rendering.wrapping import fit_whole_sentences

TEXT = "It costs $3.65. Nodes are large."


@pytest.mark.parametrize(
    ("width", "height", "expected"),
    [
        pytest.param(32, 1, TEXT, id="fits one line"),
        pytest.param(31, 2, TEXT, id="fits two lines"),
        pytest.param(31, 1, "It costs $3.65.", id="one cell short"),
        pytest.param(0, 0, "It costs $3.65.", id="the first always stays"),
    ],
)
def test_whole_sentences(width, height, expected):
    assert fit_whole_sentences(TEXT, width, height) == expected
