"""Read the labels and taints that user data passes to the kubelet."""

from __future__ import annotations

import re
from typing import Any, Final

from advisor.formats.aws.properties import PropertyValue
from advisor.formats.import_result import ValueOrigin
from advisor.formats.importing.node_groups import ImportedNodeGroup
from advisor.formats.reader_context import DesignRecorder, SourcedValue, get_nested
from advisor.model.values.lists import wrap_in_list
from advisor.model.vocabulary import TaintEffect

_SUBSTITUTION: Final = r"\$\([^)\n]*\)|\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|`[^`\n]*`"
"""Text that a shell, a template or the deployment replaces. It can contain spaces and quotes."""
_FLAG_VALUE: Final = rf"[= ][\"']?((?:{_SUBSTITUTION}|[^\s\"'\\])+)"
_LABELS: Final = re.compile(f"--node-labels{_FLAG_VALUE}")
_TAINTS: Final = re.compile(f"--register-with-taints{_FLAG_VALUE}")
_RESOLVED_LATER: Final = re.compile(r"[$`]|\{\{")
_LATER_REASON: Final = "the user data sets it to a value that is resolved later"


def read_kubelet_settings(
    record: DesignRecorder, group: ImportedNodeGroup, user_data: PropertyValue
) -> None:
    """Read the labels and taints of a self-managed group from flags or Bottlerocket settings."""
    text, place = user_data.placeholder_text(), user_data.stated
    labels, taints = _list_bottlerocket_settings(text)
    labels = labels or _list_flag_values(_LABELS, text)
    taints = taints or _list_flag_values(_TAINTS, text)
    known_labels = {}
    for label in labels:
        key, has_value, value = label.partition("=")
        if _RESOLVED_LATER.search(label):
            name = "a label" if _RESOLVED_LATER.search(key) else f"label {key}"
            record.record_unsupported(place, name, f"{name} is not imported; {_LATER_REASON}")
        elif has_value:
            known_labels[key] = value
    if known_labels:
        group.fields["labels"] = SourcedValue(
            known_labels, ValueOrigin.READ, place, "from the user data"
        )
    known_taints = [taint for entry in taints if (taint := _parse_taint(entry))]
    if any(map(_RESOLVED_LATER.search, taints)):
        reason = f"a taint is not known in full; {_LATER_REASON}"
        group.fields["taints"] = SourcedValue(known_taints, ValueOrigin.ASSUMED, place, reason)
    elif known_taints:
        group.fields["taints"] = SourcedValue(known_taints, ValueOrigin.READ, place)


def _list_flag_values(flag: re.Pattern[str], text: str) -> list[str]:
    match = flag.search(text)
    return re.sub(_SUBSTITUTION, "$", match[1]).split(",") if match else []


def _list_bottlerocket_settings(text: str) -> tuple[list[str], list[str]]:
    """Return the labels and taints of Bottlerocket user data, written as the kubelet's flags."""
    if "[settings.kubernetes" not in text:
        return [], []
    import tomllib  # imported lazily: few node groups use Bottlerocket

    try:
        settings = get_nested(tomllib.loads(text), "settings", "kubernetes")
    except tomllib.TOMLDecodeError:
        return [], []
    labels, taints = (get_nested(settings, key) for key in ("node-labels", "node-taints"))
    return _list_assignments(labels), _list_assignments(taints)


def _list_assignments(table: Any) -> list[str]:
    if not isinstance(table, dict):
        return []
    pairs = []
    for key, entry in table.items():
        values = wrap_in_list(entry)
        pairs += [f"{key}={value}" for value in values]
    return pairs


def _parse_taint(text: str) -> dict[str, str] | None:
    """Parse a taint in the ``key=value:effect`` format, without a value that is resolved later."""
    pair, _, effect = text.rpartition(":")
    key, _, value = pair.partition("=")
    if not key or _RESOLVED_LATER.search(key) or effect not in tuple(TaintEffect):
        return None
    return build_taint(key, "" if _RESOLVED_LATER.search(value) else value, TaintEffect(effect))


def build_taint(key: str, value: str, effect: TaintEffect) -> dict[str, str]:
    """Return a taint as it appears in a design."""
    if value:
        return {"key": key, "value": value, "effect": effect.value}
    return {"key": key, "effect": effect.value}
