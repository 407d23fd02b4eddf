"""What the wizard needs to paint its first screen while the engine loads.

The engine is pydantic, the design types, the rules and the prices. This module imports none of it.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from advisor.errors import AdvisorError, NotFoundError
from advisor.formats.input_files import DESIGN_FILE
from advisor.store.designs import DesignStore, ReadOnlyStore
from advisor.store.files import SETTINGS_FILE, iter_nearby_files, read_file
from advisor.store.recovery import NullRecoveryStore, RecoveryStore
from advisor.tui import is_served_to_browser

if TYPE_CHECKING:
    from advisor.tui import WizardContext


class EarlyStart(NamedTuple):
    """The user's data, and the function that loads the rest in a thread."""

    store: DesignStore
    recoveries: RecoveryStore
    theme: str | None
    load: Callable[[], WizardContext]


def plan_early_start(
    home: Path, load: Callable[[], WizardContext], *, read_only: bool = False
) -> EarlyStart | None:
    """Return None if the settings must be validated first: they are damaged, or change keys."""
    settings = _peek_at_settings(home / SETTINGS_FILE)
    if settings is None or settings.get("keys") or not isinstance(settings.get("theme", ""), str):
        return None
    return EarlyStart(*open_stores(home, read_only=read_only), settings.get("theme"), load)


def _peek_at_settings(path: Path) -> dict[str, Any] | None:
    try:
        data = read_file(path)
    except NotFoundError:
        return {}
    except AdvisorError:
        return None
    import tomllib

    try:
        return tomllib.loads(data.decode())
    except (ValueError, RecursionError):
        return None


def open_stores(home: Path, *, read_only: bool) -> tuple[DesignStore, RecoveryStore]:
    """Return the saved designs and the unsaved work in ``home``."""
    if read_only:
        return ReadOnlyStore(home), NullRecoveryStore(home)
    return DesignStore(home), RecoveryStore(home)


def is_near_exported_folder() -> bool:
    """Return whether the working directory or one of the nearest folders in it holds an export.

    The search for clusters needs the engine, so its result is too late for the first screen.
    """
    with suppress(OSError, RuntimeError):
        if is_served_to_browser() or Path.home().is_relative_to(Path.cwd()):
            return False  # the search leaves these out
        return any(iter_nearby_files(Path(), DESIGN_FILE))
    return False


def has_own_designs(store: DesignStore, recoveries: RecoveryStore) -> bool:
    """Return whether the start screen has saved or unsaved work to list, or an error to show."""
    try:
        return bool(store.names() or recoveries.pending())
    except AdvisorError:
        return True
