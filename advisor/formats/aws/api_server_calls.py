"""The default ports on which the API server calls common charts and EKS add-ons."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from functools import cache
from typing import Any, NamedTuple

from advisor.model.sections.declarations import Installer
from advisor.resources import find_bundled_directory
from advisor.rules.functions import version_at_least


class Listener(NamedTuple):
    """An admission webhook or an aggregated API."""

    port: int
    effect: str
    """What happens if the API server cannot reach it."""
    switches: tuple[str, ...]
    """The values that remove it when they are false."""


def find_listener(
    name: str, installer: Installer, version: str, keys: Iterable[str]
) -> Listener | None:
    """Return the listener of a chart or add-on, unless one of its ``keys`` may move the port."""
    row = _load_listeners().get((name, installer))
    if row is None or any(key.lower().endswith("port") for key in keys):
        return None
    release = version.removeprefix("latest").removeprefix("v").partition("-")[0]
    # A placeholder such as VERSION does not show whether the release has the listener.
    is_version = all(part.isdecimal() for part in release.split("."))
    if release and "since" in row and not (is_version and version_at_least(release, row["since"])):
        return None
    return Listener(row["port"], row["effect"], tuple(row.get("switches", ())))


@cache
def _load_listeners() -> Mapping[tuple[str, str], Any]:
    text = (find_bundled_directory("data") / "api_server_calls.json").read_text("utf-8")
    return {(row["name"], row["installer"]): row for row in json.loads(text)["rows"]}
