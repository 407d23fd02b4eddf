"""The first kops release that has a setting. The facts are in ``data/kops_settings.json``."""

from __future__ import annotations

import json
from functools import cache
from typing import Any, NamedTuple

from advisor.catalog.snapshot import bundled
from advisor.model.imported.assumed_fields import is_path_prefix, split_field_path
from advisor.resources import find_bundled_directory
from advisor.versions import parse_major_minor


class KopsSetting(NamedTuple):
    """The setting that kops needs for a design field, or for some of the field's ``values``."""

    path: str
    setting: str
    since: str
    values: tuple[Any, ...]
    is_for_spot: bool
    """Whether only a node group with Spot Instances needs the setting."""


@cache
def load_kops_settings() -> tuple[KopsSetting, ...]:
    """Return the settings that not every kops release since 1.8 has."""
    text = (find_bundled_directory("data") / "kops_settings.json").read_text("utf-8")
    return tuple(
        KopsSetting(
            row["path"], row["setting"], row["since"], tuple(row.get("values", ())), "spot" in row
        )
        for row in json.loads(text)["rows"]
    )


def find_missing_kops_setting(
    release: str, path: str, value: Any, *, uses_spot: bool
) -> KopsSetting | None:
    """Return the setting that ``release`` lacks to give the design field ``path`` this value."""
    for setting in load_kops_settings():
        if (
            parse_major_minor(release) < parse_major_minor(setting.since)
            and is_path_prefix(split_field_path(setting.path), split_field_path(path))
            and (not setting.values or value in setting.values)
            and (uses_spot or not setting.is_for_spot)
        ):
            return setting
    return None


def get_gossip_migration_release() -> str:
    """Return the only kops release with which a running cluster can leave gossip DNS."""
    (fix,) = (each.fix for each in bundled().upgrades.breaks if each.id == "gossip" and each.fix)
    return fix.since
