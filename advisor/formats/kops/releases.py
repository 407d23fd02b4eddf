"""kops releases: the export target, the release that a file needs, and each release's fields."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, Final

from advisor.catalog import Catalog, bundled
from advisor.formats.exporting.versions import choose_tool_release, list_tool_releases
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.importing.key_suggestions import Fields, ToolSchema
from advisor.formats.yaml.documents import ParsedDocuments, Tree
from advisor.model.design import Design
from advisor.model.text import printable
from advisor.model.vocabulary import Tool
from advisor.resources import find_bundled_directory
from advisor.rules import Severity
from advisor.versions import parse_version


def get_default_release(catalog: Catalog) -> str:
    """Return the release to assume if neither a design nor a manifest names one."""
    return catalog.limit("kops.default_release").text


WRITTEN_FOR: Final = get_default_release(bundled())
"""The kops release that exports target by default."""

VERSIONS: Final = list_tool_releases(Tool.KOPS, WRITTEN_FOR, bundled())
"""The releases whose code the exports were validated against, the default first."""

BASELINE_RELEASE: Final = min(VERSIONS, key=parse_version)
"""The release that the reader and the checks were derived from. Later ones are exceptions to it."""


def select_export_release(design: Design) -> str:
    """Return the kops release to export for: the design's if supported, else the default."""
    return choose_tool_release(design, Tool.KOPS, VERSIONS)


# Fields

CHECK: Final = "KOPS-002"
_DOCUMENTS: Final = ("Cluster", "InstanceGroup", "SSHCredential")
_TOP: Final = {"apiVersion": "string", "kind": "string", "metadata": "Metadata", "status": "Status"}
_LIST: Final = "[]"
_MAP: Final = "map[string]"

Types = Mapping[str, Fields]


@lru_cache(maxsize=1)
def load_field_types() -> Types:
    """Return each kops API type's fields and their types, from the Go JSON tags.

    The result includes the fields of all known releases.
    """
    types = {row["type"]: row["fields"] for row in _load_schema_rows()}
    return types | {kind: _TOP | types[kind] for kind in _DOCUMENTS}


@lru_cache(maxsize=1)
def _load_field_first_releases() -> Mapping[str, Fields]:
    """Return the release that introduced each field that the oldest known release lacks."""
    return {row["type"]: row["since"] for row in _load_schema_rows() if "since" in row}


@lru_cache(maxsize=1)
def _load_schema_rows() -> list[dict[str, Any]]:
    text = (find_bundled_directory("data") / "kops_fields.json").read_text(encoding="utf-8")
    rows: list[dict[str, Any]] = json.loads(text)["rows"]
    return rows


def find_release_specific_fields(documents: Sequence[Tree]) -> Iterator[tuple[Place, str]]:
    """Yield the location of each newer field, with the release that introduced it."""
    for place, _, kind in _walk_manifest_keys(documents):
        if since := _load_field_first_releases().get(kind, {}).get(str(place[-1])):
            yield place, since


def report_unknown_fields(documents: Sequence[Tree], release: str) -> Iterator[Diagnostic]:
    """Yield a finding, with a suggestion, for each field that ``release`` ignores."""
    types = load_field_types()
    schema = ToolSchema("kops", types, {kind: kind for kind in _DOCUMENTS})
    for place, section, kind in _walk_manifest_keys(documents):
        key = str(place[-1])
        if key not in types[kind]:
            document = str(documents[int(place[0])]["kind"])
            found = schema.suggest_key_fix(key, section[key], kind, section.keys(), document)
            yield _build_unknown_field_diagnostic(
                place,
                found.remedy or "Remove the field, or check its name in the kops documentation.",
                found.rename,
            )
        elif (since := _load_field_first_releases().get(kind, {}).get(key)) and parse_version(
            since
        ) > parse_version(release):
            yield _build_unknown_field_diagnostic(
                place,
                f"Upgrade to kops {since} or later, which added this field. The file is checked "
                f"against kops {release}.",
            )


def _walk_manifest_keys(documents: Sequence[Tree]) -> Iterator[tuple[Place, Tree, str]]:
    """Yield every key's location, its parent mapping and that mapping's type."""
    for at, document in enumerate(documents):
        kind = document.get("kind")
        if kind in _DOCUMENTS:
            yield from _walk_nested_keys(document, (at,), kind)


def _walk_nested_keys(value: Any, place: Place, kind: str) -> Iterator[tuple[Place, Tree, str]]:
    if kind.startswith(_LIST):
        if isinstance(value, list):
            for i, each in enumerate(value):
                yield from _walk_nested_keys(each, (*place, i), kind.removeprefix(_LIST))
    elif kind.startswith(_MAP):
        if isinstance(value, dict):
            for key, each in value.items():
                yield from _walk_nested_keys(each, (*place, key), kind.removeprefix(_MAP))
    elif (fields := load_field_types().get(kind)) is not None and isinstance(value, dict):
        for key, each in value.items():
            yield (*place, key), value, kind
            yield from _walk_nested_keys(each, (*place, key), fields.get(key, ""))


def _build_unknown_field_diagnostic(place: Place, remedy: str, rename: str = "") -> Diagnostic:
    return Diagnostic(
        CHECK,
        Severity.WARNING,
        place,
        f"kops does not recognize the field {printable(str(place[-1]))} here. It silently ignores "
        f"the field and uses its defaults.",
        remedy,
        title="Field is silently ignored by kops",
        rename=rename,
    )


# Detecting the release from a manifest

_HEADER: Final = re.compile(r"# Cluster \S+ for kops (\d{1,3}\.\d{1,3}),")
"""Matches the first line of an export's header."""
_KUBERNETES: Final = re.compile(r"v?(\d{1,3}\.\d{1,3})(?:\.\d+)?(?:[-+].*)?")


def detect_release(foreign: ParsedDocuments, catalog: Catalog) -> str:
    """Return the oldest kops release, not below the default, that accepts the file.

    A release supports only its own fields and Kubernetes versions up to its own. The result can be
    a release that is not in the catalog.
    """
    required = (release for _, release in _find_release_requirements(foreign.documents))
    shown = [*list_named_releases(foreign), *required]
    return max([get_default_release(catalog), *shown], key=parse_version)


def list_named_releases(foreign: ParsedDocuments) -> list[str]:
    """Return the releases in the headers of exported files. A spec itself names none."""
    return [found[1] for text in foreign.texts if (found := _HEADER.match(text.content))]


def find_field_requiring_release(documents: Sequence[Tree], release: str) -> Place | None:
    """Return the location of the first field that requires ``release``, or None."""
    return next(
        (place for place, needed in _find_release_requirements(documents) if needed == release),
        None,
    )


def _find_release_requirements(documents: Sequence[Tree]) -> Iterator[tuple[Place, str]]:
    """Yield the fields that require a minimum kops release, each with that release."""
    for at, document in enumerate(documents):
        spec: Any = document.get("spec")
        stated = spec.get("kubernetesVersion") if isinstance(spec, dict) else None
        if isinstance(stated, str) and (found := _KUBERNETES.fullmatch(stated)):
            yield (at, "spec", "kubernetesVersion"), found[1]
    yield from find_release_specific_fields(documents)
