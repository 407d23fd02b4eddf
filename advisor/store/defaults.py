"""Finds, reads and edits the user's defaults and the file of defaults that a team shares."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, Final

from advisor.debug import log_debug
from advisor.errors import AdvisorError, DocumentError
from advisor.model.parse import decode_text, parse_yaml
from advisor.store.boundary import require_inside
from advisor.store.files import format_path, lock_folder, read_file, write_file
from advisor.store.project import Project, list_project_folders

if TYPE_CHECKING:
    from advisor.model.documents.defaults import DefaultsFile

USER_FILE: Final = "defaults.yaml"
TEAM_FILE: Final = ".k8s-advisor-defaults.yaml"
_HEADER: Final = (
    "# Answers for new designs. To share them with your team, copy this file\n"
    f"# to {TEAM_FILE} in your repository.\n"
)
_CONTENT: Final = re.compile(r"^(?!---\s*$)\s*[^#\s]", re.MULTILINE)

Tree = dict[str, Any]


def read_defaults_files(home: Path | None, project: Project | None) -> list[tuple[Path, Tree]]:
    """Return the user's file and then the team's, if they exist, each with the keys that it sets.

    Raises:
        AdvisorError: A file is unreadable or invalid. Skipping it would drop tags and roles.
    """
    found = [home / USER_FILE] if home and os.path.lexists(home / USER_FILE) else []
    if project and (team_file := _find_team_file(project)):
        found.append(team_file)
    log_debug(__name__, "Defaults for new designs: %s", ", ".join(map(str, found)) or "none")
    return [(path, _parse_defaults(_read_text(path), path)) for path in found]


def _find_team_file(project: Project) -> Path | None:
    try:
        folders = [project.folder] if project.is_confined else list_project_folders(project.folder)
    except OSError:  # the working directory was deleted
        return None
    path = next(filter(os.path.lexists, (folder / TEAM_FILE for folder in folders)), None)
    if path and project.is_confined:
        require_inside(path, project.folder)
    return path


def _read_text(path: Path) -> str:
    if not os.path.isfile(path):  # noqa: PTH113 - never raises. Reading a pipe would block.
        raise DocumentError(
            f"Cannot read the defaults in {format_path(path)}: it is not a regular file.",
            hint="If it is a symbolic link, correct its target.",
        )
    return decode_text(read_file(path), str(path))


def _parse_defaults(text: str, path: Path) -> Tree:
    if not _CONTENT.search(text):
        return {}
    return _validate_text(text, path).model_dump(mode="json", exclude_unset=True)


def _validate_text(text: str, path: Path) -> DefaultsFile:
    # Imported lazily: most users have no defaults.
    from advisor.model.documents.defaults import DefaultsFile
    from advisor.model.documents.document import validate
    from advisor.model.documents.validation_errors import InvalidDesign

    try:
        return validate(DefaultsFile, parse_yaml(text, name=str(path)))
    except InvalidDesign as error:
        hint = "Correct the file, because new designs take their defaults from it."
        raise DocumentError(error.message, hint=hint) from None


def update_user_defaults(home: Path, update: Callable[[Tree], Tree]) -> str:
    """Replace the keys of the user's file with ``update`` of them, and keep its comments.

    Return the text that was replaced; empty if it had no keys or has not changed.

    Raises:
        AdvisorError: The file is invalid, or cannot be edited or written. It is unchanged.
    """
    path = home / USER_FILE
    with lock_folder(home):
        text = _read_text(path) if os.path.lexists(path) else _HEADER
        old = _parse_defaults(text, path)
        new = update(old)
        if new == old:
            return ""
        write_file(path, _edit_text(text, old, new, path))
    return text if old else ""


def _edit_text(text: str, old: Tree, new: Tree, path: Path) -> str:
    from advisor.model.documents.comment_anchors import (
        restore_comments,  # few commands save defaults
    )
    from advisor.model.documents.document import edit_yaml, emit_yaml

    if _CONTENT.search(text):
        edited = edit_yaml(text, dict(_iter_changes(old, new, "")))
        candidates = [restore_comments(text, edited), edited]
    else:
        candidates = [f"{text.rstrip()}\n{emit_yaml(new)}".lstrip()]
    for candidate in candidates:
        with suppress(AdvisorError):
            if _parse_defaults(candidate, path) == new:
                return candidate
    raise DocumentError(
        f"Cannot save the defaults: editing {format_path(path)} would change other values too.",
        hint="Nothing was saved. Replace its aliases (*name) with their values.",
    )


def _iter_changes(old: Tree, new: Tree, prefix: str) -> Iterator[tuple[str, Any]]:
    for key, value in new.items():
        # A tag key is not a valid step of a path, and only a whole mapping can lose a key.
        if isinstance(old.get(key), Mapping) and key not in ("tags", "oidc"):
            yield from _iter_changes(old[key], value, f"{prefix}{key}.")
        elif key not in old or value != old[key]:
            yield f"{prefix}{key}", value
