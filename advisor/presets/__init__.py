"""Bundled example designs: current architectures, and historical ones from a 2018 talk.

A preset is an ordinary design file that sets only non-default values.

Start with ``names`` and ``load``.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor.errors import NotFoundError

if TYPE_CHECKING:
    from advisor.model.design import Design

_FOLDER: Final = Path(__file__).resolve().parent

# The order on the start screen: current designs first, then historical ones.
_NAMES: Final = (
    "eks-standard",
    "ha-kops",
    "eks-auto",
    "eks-private",
    "spot-saver",
    "dev",
    "2016-single-master",
    "2016-true-ha",
    "2018-kops",
    "2018-eks",
)


def names() -> tuple[str, ...]:
    """Return the names of all presets in display order."""
    return _NAMES


@cache
def load(name: str) -> Design:
    """Load a preset as a design. Raises ``NotFoundError`` for an unknown name."""
    import yaml

    from advisor.model.design import Design  # not needed to read a preset's text

    # CSafeLoader is missing where PyYAML was built without libyaml.
    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    return Design.model_validate(yaml.load(text(name), Loader=loader))


def text(name: str) -> str:
    """Return the YAML text of a preset. Raises ``NotFoundError`` for an unknown name."""
    if name not in _NAMES:
        from advisor.errors import did_you_mean

        raise NotFoundError(
            f'Unknown preset "{name}".',
            hint=did_you_mean(name, _NAMES, otherwise=f"Available presets: {', '.join(_NAMES)}."),
        )
    return (_FOLDER / f"{name}.yaml").read_text(encoding="utf-8")


@cache
def summary(name: str) -> tuple[str, str]:
    """Return a preset's title and the first sentence of its story, without building the design.

    Raises ``NotFoundError`` for an unknown name.
    """
    import yaml

    loader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
    document = yaml.load(text(name), Loader=loader)
    story = " ".join(str(document["story"]).split())
    first, _, rest = story.partition(". ")
    return document["title"], f"{first}." if rest else first
