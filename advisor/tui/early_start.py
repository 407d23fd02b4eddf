"""What the wizard needs to paint its first screen while the engine loads.

The engine is pydantic, the design types, the rules and the prices. This module imports none of it.
"""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from advisor.errors import AdvisorError, NotFoundError
from advisor.store.designs import DesignStore, ReadOnlyStore
from advisor.store.files import SETTINGS_FILE, read_file
from advisor.store.recovery import NullRecoveryStore, RecoveryStore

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


def has_own_designs(store: DesignStore, recoveries: RecoveryStore) -> bool:
    """Return whether the start screen has saved or unsaved work to list, or an error to show."""
    try:
        return bool(store.names() or recoveries.pending())
    except AdvisorError:
        return True
