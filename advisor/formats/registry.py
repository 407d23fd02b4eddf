"""The registry of file formats: the bundled ones, then plug-ins by name."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Final

from advisor.debug import log_debug
from advisor.errors import AdvisorError, NotFoundError, did_you_mean
from advisor.formats.base import Format, ManifestFormat
from advisor.formats.input_files import InputFile
from advisor.model.text import printable
from advisor.resources import has_entry_points

if TYPE_CHECKING:
    from importlib.metadata import EntryPoint

    from advisor.catalog import Catalog
    from advisor.formats.coverage import Coverage
    from advisor.formats.exporting.result import Export
    from advisor.model.design import Design

ENTRY_POINT: Final = "k8s_advisor.formats"
"""The entry point group for plug-ins.

``name = package.module:Class`` names a subclass of ``Format``. ``name = package.module`` names an
exporter module with ``export``, ``coverage`` and optionally ``VERSIONS``.
"""


def bundled_formats() -> dict[str, Format]:
    """Return the bundled formats by name."""
    # Loaded by name like a plug-in, because the formats themselves depend on the registry.
    formats: Sequence[Format] = import_module("advisor.formats.adapters").FORMATS
    return {each.name: each for each in formats}


def manifest_formats() -> list[ManifestFormat]:
    """Return the bundled formats whose files are YAML or JSON documents."""
    return [each for each in bundled_formats().values() if isinstance(each, ManifestFormat)]


def plugin_readers() -> list[Format]:
    """Return the plug-ins that read files. Exporter modules are not imported."""
    return [each for each in _plugin_classes() if each.can_read]


def readers() -> list[Format]:
    """Return every format that can be read."""
    return [*bundled_formats().values(), *plugin_readers()]


def reader_names() -> tuple[str, ...]:
    """Return the names that ``import --from`` accepts."""
    return tuple(each.name for each in readers())


def writer_names() -> tuple[str, ...]:
    """Return the names that ``export`` accepts."""
    bundled = (name for name, each in bundled_formats().items() if each.can_write)
    read_only = {each.name for each in _plugin_classes() if not each.can_write}
    return (*bundled, *(name for name in _entry_points() if name not in read_only))


def get_reader(name: str) -> Format:
    """Return the format that reads ``name``; raises ``AdvisorError`` if there is none."""
    found = bundled_formats().get(name)
    if found is None and (entry := _entry_points().get(name)):
        found = _load_plugin(entry)
    if found is None or not found.can_read:
        raise AdvisorError(
            f'Unknown import format "{printable(name)}".',
            hint=f"Supported formats: {', '.join(reader_names())}.",
        )
    return found


def get_writer(name: str) -> Format:
    """Return the format that writes ``name``; raises ``NotFoundError`` if there is none."""
    check_target(name)
    return bundled_formats().get(name) or _load_plugin(_entry_points()[name])


def check_target(target: str) -> None:
    """Raise ``NotFoundError`` unless ``target`` is an export target. No exporter is imported."""
    bundled = bundled_formats().get(target)
    if (bundled is None or not bundled.can_write) and target not in (known := writer_names()):
        raise NotFoundError(
            f"Unknown export target {target!r}.",
            hint=did_you_mean(target, known, otherwise=f"Supported targets: {', '.join(known)}."),
        )


def detect_standalone(files: Sequence[InputFile]) -> Format | None:
    """Return the bundled format with its own parser that recognizes one of the files."""
    formats = (each for each in bundled_formats().values() if not isinstance(each, ManifestFormat))
    return next((each for each in formats if any(map(each.detect, files))), None)


def detect_plugin(files: Sequence[InputFile]) -> Format | None:
    """Return the plug-in that recognizes one of the files."""
    return next((each for each in plugin_readers() if any(map(each.detect, files))), None)


def plugin_version(name: str) -> str:
    """Return the version of the package that provides a format; empty for a bundled format."""
    entry = None if name in bundled_formats() else _entry_points().get(name)
    return entry.dist.version if entry and entry.dist else ""


def _entry_points() -> dict[str, EntryPoint]:
    if not has_entry_points(ENTRY_POINT):
        return {}
    from importlib.metadata import entry_points

    found = {each.name: each for each in entry_points(group=ENTRY_POINT)}
    return {name: found[name] for name in sorted(found.keys() - bundled_formats().keys())}


def _plugin_classes() -> Iterator[Format]:
    for entry in _entry_points().values():
        if entry.attr:
            try:
                yield _load_plugin(entry)
            except AdvisorError as error:
                # A broken plug-in must not block other formats. Naming it shows the error.
                log_debug(__name__, "Skipping plug-in: %s", error.message)


def _load_plugin(entry: EntryPoint) -> Format:
    log_debug(__name__, "Loading format %s from %s", entry.name, entry.value)
    try:
        plugin = _instantiate(entry.load())
    except Exception as error:  # noqa: BLE001 - importing third-party code can raise anything
        kind = "format" if entry.attr else "target"
        raise AdvisorError(
            f"Cannot load the {kind} {entry.name!r}: {error}.",
            hint=f"Reinstall or remove the package that provides {entry.value}.",
        ) from None
    plugin.name = entry.name
    return plugin


def _instantiate(loaded: object) -> Format:
    if isinstance(loaded, ModuleType):
        return _ExporterModule(loaded)
    if isinstance(loaded, type) and issubclass(loaded, Format):
        return loaded()
    raise TypeError("expected a subclass of advisor.formats.base.Format")


class _ExporterModule(Format):
    """Adapts a module with ``export`` and ``coverage`` functions."""

    def __init__(self, module: ModuleType) -> None:
        self._export = module.export
        self._coverage = module.coverage
        self._versions = tuple(getattr(module, "VERSIONS", ()))

    def write(self, design: Design, catalog: Catalog) -> Export:
        exported: Export = self._export(design, catalog)
        return exported

    def coverage(self, design: Design, catalog: Catalog) -> tuple[Coverage, ...]:
        return tuple(self._coverage(design, catalog))

    def versions(self) -> tuple[str, ...]:
        return self._versions
