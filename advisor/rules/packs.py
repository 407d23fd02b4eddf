"""Rule packs: named, versioned directories of rules that extend the bundled rules.

A pack contains only data. Its name prefixes its rule IDs (``acme/NET-001``), so packs with
different names cannot collide. A subdirectory with a ``pack.yaml`` is a separate pack. Example
``pack.yaml``::

    name: acme
    version: 1.2.0
    about: Cluster requirements of the Acme platform team.
"""

from __future__ import annotations

import json
import os
import re
import zlib
from binascii import a2b_base64, b2a_base64
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final, NamedTuple

from advisor.cel.runtime import Code
from advisor.errors import DocumentError, RuleError
from advisor.resources import RULES_ENTRY_POINT, has_entry_points
from advisor.rules.environment import BEFORE
from advisor.rules.rule import Rule

MANIFEST: Final = "pack.yaml"
ENTRY_POINT: Final = RULES_ENTRY_POINT
"""Python entry point group for packs. The value is ``package`` or ``package:folder``."""

MAX_RULES: Final = 1_000
MAX_BYTES: Final = 1024 * 1024
MAX_EXPRESSIONS: Final = 200_000
"""Maximum total length of conditions and messages; checking them dominates load time."""
MAX_ENTRIES: Final = 20_000
"""Maximum number of files and directories to scan, including unrelated ones."""
MAX_DEPTH: Final = 5
"""Maximum directory depth. ``advisor/cli/cached_results.py`` scans to the same depth."""

_NAME: Final = re.compile(r"[a-z0-9][a-z0-9-]{0,30}")
_VERSION: Final = re.compile(r"[0-9A-Za-z][0-9A-Za-z.+-]{0,39}")


class RulePack(NamedTuple):
    """A directory of rules or a single rule file. The bundled pack has no name."""

    path: Path
    name: str = ""
    version: str = ""
    about: str = ""
    required: bool = False
    """Whether the user requested the pack explicitly, so that an invalid file is fatal."""

    def qualify_rule_id(self, rule_id: str) -> str:
        """Return the rule ID with the pack prefix, such as ``acme/NET-001``."""
        return f"{self.name}/{rule_id}" if self.name else rule_id


def read_pack(path: Path, name: str = "") -> RulePack:
    """Return the pack at ``path``, which is a directory or a single rule file.

    The pack name comes from ``pack.yaml``, then ``name``, then the directory name. Raises
    ``RuleError`` if the path does not exist or the manifest is invalid.
    """
    folder = path if path.is_dir() else path.parent
    if not path.exists():
        raise RuleError(
            f"Cannot find rule pack {path}.", hint="Specify a directory or a rule file."
        )
    manifest = folder / MANIFEST
    if manifest.is_file():
        return _read_pack_manifest(manifest, path)
    return RulePack(path, name or _slugify_pack_name(folder.resolve().name))


def find_packs_under(path: Path, name: str = "") -> tuple[RulePack, ...]:
    """Return the pack at ``path`` and any packs nested in it."""
    own = read_pack(path, name)
    if path.is_file():
        return (own,)
    found = (Path(each.path).parent for each in _walk_directory(str(path), packs=True))
    inner = sorted({each for each in found if each != path and (each / MANIFEST).is_file()})
    return (own, *map(read_pack, inner))


def find_installed_packs() -> tuple[RulePack, ...]:
    """Return the packs provided by installed Python packages, without importing them."""
    if not has_entry_points(ENTRY_POINT):
        return ()
    from importlib.metadata import entry_points

    found = []
    for each in sorted(entry_points(group=ENTRY_POINT), key=lambda each: (each.name, each.value)):
        version = each.dist.version if each.dist else ""
        package, _, inside = each.value.partition(":")
        path = _find_package_directory(package)
        # Keep a pack that cannot be found, so that it is reported instead of silently skipped.
        found.append(
            RulePack((path or Path(package)) / inside, _slugify_pack_name(each.name), version)
        )
    return tuple(found)


def list_rule_files(pack: RulePack) -> list[tuple[Path, str]]:
    """Return the path and display name of each rule file in ``pack``, in a stable order.

    Raises ``RuleError`` before reading any file if the pack exceeds the size limits.
    """
    if pack.path.is_file():
        return [(pack.path, pack.path.name)]
    start = len(str(pack.path)) - len(pack.path.name)
    ordered = sorted(map(Path, scan_rule_paths(pack)), key=lambda path: path.parts)
    return [(path, str(path)[start:].replace("\\", "/")) for path in ordered]


def scan_rule_paths(pack: RulePack) -> list[str]:
    """Return the rule file paths as unsorted strings. This runs on every start, so must be fast."""
    if pack.path.is_file():
        return [str(pack.path)]
    found: list[str] = []
    size = 0
    try:
        for looked_at, entry in enumerate(_walk_directory(str(pack.path))):
            if entry.name.endswith(".yaml") and entry.name != MANIFEST and entry.is_file():
                found.append(entry.path)
                size += entry.stat().st_size
            if looked_at > MAX_ENTRIES or len(found) > MAX_RULES:
                raise RuleError(
                    f"{pack.path}: the directory has more than {MAX_RULES:,} rule files or "
                    f"{MAX_ENTRIES:,} entries",
                    hint="Split the pack, and move unrelated files out of its directory.",
                )
    except OSError as error:
        raise RuleError(f"{pack.path}: cannot read the directory: {error.strerror}") from None
    if size > MAX_BYTES:
        raise RuleError(
            f"{pack.path}: the rule files total {size / 1024 / 1024:,.1f} MiB, but the limit is "
            f"{MAX_BYTES // 1024 // 1024} MiB per pack"
        )
    return found


def _walk_directory(
    folder: str, depth: int = MAX_DEPTH, *, packs: bool = False
) -> Iterator[os.DirEntry[str]]:
    """Yield the entries under ``folder``, descending into nested packs only if ``packs`` is set."""
    with os.scandir(folder) as entries:
        for entry in entries:
            yield entry
            if depth == 1 or entry.name.startswith(".") or not entry.is_dir():
                continue
            if packs or not Path(entry.path, MANIFEST).is_file():
                yield from _walk_directory(entry.path, depth - 1, packs=packs)


def _read_pack_manifest(manifest: Path, path: Path) -> RulePack:
    from advisor.model.parse import parse_yaml

    try:
        tree = parse_yaml(manifest.read_bytes()[:65_536], name=str(manifest)).tree
    except OSError as error:
        raise RuleError(f"{manifest}: cannot read the file: {error.strerror}") from None
    except DocumentError as error:
        raise RuleError(error.message, hint=error.hint) from None
    strangers = [key for key in tree if key not in ("name", "version", "about")]
    if strangers:
        raise RuleError(
            f"{manifest}: unknown key {strangers[0]!r}", hint="Valid keys: name, version, about."
        )
    name, version = str(tree.get("name", "")), str(tree.get("version", ""))
    if not _NAME.fullmatch(name):
        raise RuleError(
            f"{manifest}: name: invalid name {name!r}; use up to 31 lowercase letters, digits and "
            f"hyphens"
        )
    if not _VERSION.fullmatch(version):
        raise RuleError(
            f"{manifest}: version: invalid version {version!r}; expected a version such as 1.2.0"
        )
    return RulePack(path, name, version, str(tree.get("about", ""))[:500])


def _find_package_directory(package: str) -> Path | None:
    """Return the directory of a package without importing it, so that none of its code runs."""
    from importlib.machinery import PathFinder

    top, *inner = package.split(".")
    spec = PathFinder.find_spec(top)
    places = spec and spec.submodule_search_locations
    return Path(next(iter(places)), *inner) if places else None


def _slugify_pack_name(text: str) -> str:
    return re.sub(r"[^a-z0-9]+", "-", text.lower()).strip("-")[:31].strip("-") or "pack"


class FindingCode(NamedTuple):
    """The compiled message and fix of a rule.

    The message is built by interleaving ``texts`` with the values of ``expressions``.
    """

    texts: Sequence[str]
    expressions: Sequence[str]
    values: Sequence[Code]
    """Compiled code for each of ``expressions``."""
    fix_code: Mapping[str, Code]
    """The compiled code of each expression of the fix, by its source."""

    def encode(self) -> str:
        """Return the text for ``CompiledRule.finding_code``."""
        return b2a_base64(zlib.compress(json.dumps(self).encode()), newline=False).decode()

    @classmethod
    def decode(cls, text: str) -> FindingCode:
        """Read the result of ``encode``."""
        texts, expressions, values, fix_code = json.loads(zlib.decompress(a2b_base64(text)))
        return cls(
            tuple(texts),
            tuple(expressions),
            tuple(Code(*each) for each in values),
            {source: Code(*code) for source, code in fix_code.items()},
        )


class CompiledRule(NamedTuple):
    """A rule with its expressions compiled."""

    rule: Rule
    reads: tuple[str, ...]
    """Every field the condition reads, such as ``design.nodes.pools[].min``."""
    condition: Code
    finding_code: str
    """An encoded ``FindingCode``. Few rules fire, and compressed it takes a fifth of the memory."""

    @property
    def about_change(self) -> bool:
        """Whether the rule checks a change between two designs instead of a single design."""
        return any(path.partition(".")[0] == BEFORE for path in self.reads)


class RuleFileProblem(NamedTuple):
    """An invalid rule file. ``text`` names the file, the key and the reason."""

    file: str
    text: str
    hint: str


class CompiledRuleBundle(NamedTuple):
    """The compiled rules and loading problems of one or more packs."""

    rules: tuple[CompiledRule, ...]
    problems: tuple[RuleFileProblem, ...]
