"""The theme that was last chosen in the wizard.

It has a separate file, so that the wizard never rewrites the user's ``settings.toml``.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final

from advisor.errors import AdvisorError
from advisor.store.files import make_folder, read_file, write_file

_FILE: Final = "theme"
_MAX_BYTES: Final = 200


def load_chosen_theme(home: Path) -> str:
    """Return the theme's name, or "" if there is none that can be read."""
    try:
        return read_file(home / _FILE, _MAX_BYTES).decode(errors="replace").strip()
    except AdvisorError:
        return ""


def save_chosen_theme(home: Path, name: str) -> None:
    """Remember the theme's name. Raises ``StorageError``."""
    make_folder(home)
    write_file(home / _FILE, f"{name}\n", durable=False)
