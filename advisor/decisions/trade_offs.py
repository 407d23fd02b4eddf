"""Reads from ``data/trade_offs.json`` what each option is good for, and what it gives up.

An entry is keyed by question ID and value. Its ``eks`` and ``kops`` sections replace the texts that
differ on that platform. Other self-managed clusters get the entry as it is. An ``overlay`` section
applies to a design that keeps an overlay network.
"""

from __future__ import annotations

import json
from functools import cache
from typing import Any, Final, NamedTuple

from advisor.resources import find_bundled_directory

_PLATFORMS: Final = {"eks": "EKS", "kops": "kops", "overlay": "an overlay network"}


class WrittenTradeOff(NamedTuple):
    """What an option is good for on one platform, and what it gives up."""

    good_for: str
    drawback: str
    detail: str
    """Whole sentences that add to the two phrases."""
    source: str

    @property
    def sentences(self) -> dict[str, str]:
        """Each phrase, and the sentence that states it outside a table."""
        labels = {self.good_for: "Good for", self.drawback: "Drawback"}
        return {phrase: f"{label}: {phrase}." for phrase, label in labels.items() if phrase}

    @property
    def text(self) -> str:
        """The phrases and the detail as one paragraph."""
        return " ".join([*self.sentences.values(), self.detail]).strip()


def find_trade_off(question: str, value: object, *sections: str) -> WrittenTradeOff | None:
    """Return an option's trade-off in these sections, with its price placeholders."""
    entry = _find_entry(question, value)
    for section in sections:
        entry = entry | entry.get(section, {})
    return _build_trade_off(entry) if entry else None


def list_platform_differences(question: str, value: object) -> list[str]:
    """Return a sentence for each platform on which an option has another trade-off."""
    entry, sentences = _find_entry(question, value), []
    for platform, name in _PLATFORMS.items():
        if platform in entry:
            differences = _build_trade_off(entry[platform] | {"source": entry["source"]})
            if differences.text:
                sentences.append(f"(Instead, on {name}: {differences.text})")
    return sentences


def _find_entry(question: str, value: object) -> dict[str, Any]:
    entries: dict[str, dict[str, Any]] | None = _load_file()["questions"].get(question)
    if entries is None:
        return {}
    return entries.get(value if isinstance(value, str) else json.dumps(value), {})


def _build_trade_off(entry: dict[str, Any]) -> WrittenTradeOff:
    source = _load_file()["sources"][entry["source"]]
    return WrittenTradeOff(
        good_for=entry.get("good_for", ""),
        drawback=entry.get("drawback", ""),
        detail=entry.get("detail", ""),
        source=f"{source['ref']} (read {source['seen']})",
    )


@cache
def _load_file() -> Any:
    return json.loads((find_bundled_directory("data") / "trade_offs.json").read_bytes())
