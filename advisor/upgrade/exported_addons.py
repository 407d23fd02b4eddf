"""The add-on versions in an exported folder, and what an upgrade means for each."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

from advisor.addons.entries import load_entries
from advisor.errors import AdvisorError
from advisor.formats.exporting.addon_versions import read_addon_versions
from advisor.formats.exporting.folder import INSTALL
from advisor.formats.input_files import FileAccess
from advisor.upgrade.inventory import Component, ComponentKind
from advisor.versions import is_minor_in_range, next_minor_version, parse_major_minor, parse_version


class ExportedAddon(NamedTuple):
    """An add-on that the install script installs. ``version`` is empty if it cannot be read."""

    name: str
    version: str


def read_exported_addons(folder: Path, access: FileAccess) -> tuple[ExportedAddon, ...]:
    """Return the add-ons of the export in ``folder``, or nothing if it has no install script."""
    versions = read_addon_versions(lambda name: _read_text(folder / name, access))
    return tuple(ExportedAddon(name, version) for name, version in versions.items())


def describe_exported_addon(addon: ExportedAddon, start: str, end: str) -> Component:
    """Say with which steps from Kubernetes ``start`` to ``end`` an add-on must be upgraded."""
    template = load_entries().templates.get(addon.name, {})
    kind = ComponentKind.CHART if "chart" in template else ComponentKind.ADDON
    releases = list(_walk_releases(template))
    changes: list[str] = []
    installed, minor = addon.version, start
    while parse_major_minor(minor) < parse_major_minor(end):
        minor = next_minor_version(minor)
        supporting = [version for version, span in releases if is_minor_in_range(minor, *span)]
        if not supporting or not installed:
            how = f"Check which release supports Kubernetes {minor}, and upgrade to it first."
            how = f"{_describe_changes(addon, changes)} {how}" if changes else how
            return Component(kind, addon.name, how, addon.version, manual=True)
        if all(parse_version(installed) < parse_version(version) for version in supporting):
            installed = supporting[-1]
            changes.append(f"{installed} for Kubernetes {minor}")
    if changes:
        return Component(
            kind, addon.name, _describe_changes(addon, changes), addon.version, manual=True
        )
    return Component(kind, addon.name, "It needs no change.", addon.version)


def _describe_changes(addon: ExportedAddon, changes: list[str]) -> str:
    return (
        f"Upgrade it to {', then '.join(changes)}. To do so, export the design with that "
        f"Kubernetes version and run ./{INSTALL} {addon.name}."
    )


def _walk_releases(template: Any) -> Iterator[tuple[str, list[str]]]:
    """Yield each version with its Kubernetes range, whatever condition the catalog puts on it."""
    if isinstance(template, Mapping) and {"kubernetes", "version"} <= template.keys():
        yield str(template["version"]), template["kubernetes"]
    elif isinstance(template, Mapping | list):
        parts = template.values() if isinstance(template, Mapping) else template
        for part in parts:
            yield from _walk_releases(part)


def _read_text(path: Path, access: FileAccess) -> str:
    try:
        return access.read(path).text if access.allows(path) and access.is_file(path) else ""
    except AdvisorError:
        return ""
