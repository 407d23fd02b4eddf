"""Words the nodes of options that differ in instance type, where a count alone would mislead."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping


def have_different_types(options: Iterable[Counter[str]]) -> bool:
    """Return whether the options differ in the instance type that most of their nodes have."""
    return len({counts.most_common(1)[0][0] for counts in options if counts.total()}) > 1


def describe_node_cells(
    options: Mapping[int, Counter[str]], width: int
) -> tuple[str, dict[int, str]]:
    """Return a heading, and cells such as ``14 x m6a.2xlarge + 3``.

    If those exceed ``width``, they have only the main type, as in ``14 m6a.2xl``.
    """
    main = {at: counts.most_common(1)[0] for at, counts in options.items() if counts.total()}
    digits = max(len(str(count)) for _, count in main.values())
    full, brief = dict.fromkeys(options, "none"), dict.fromkeys(options, "none")
    for at, (name, count) in main.items():
        others = options[at].total() - count
        full[at] = f"{count:>{digits}} x {name}" + (f" + {others}" if others else "")
        brief[at] = f"{count:>{digits}} {name.replace('xlarge', 'xl')}"
    if max(map(len, full.values())) <= width:
        return "Nodes", full
    has_others = any(len(+counts) > 1 for counts in options.values())
    return "Main nodes" if has_others else "Nodes", brief
