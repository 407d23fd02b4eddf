"""User settings, stored as ``settings.toml`` in the data folder.

An invalid setting is reported and falls back to its default, so k8s-advisor always starts.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Annotated, Any, Final, Literal, NamedTuple, TypeVar

from pydantic import BaseModel, ConfigDict, Field, ValidationError

from advisor.debug import log_debug
from advisor.errors import AdvisorError, DocumentError, NotFoundError
from advisor.model.base import RegionName
from advisor.model.design import RuleId
from advisor.model.documents.validation_errors import (
    ValidationProblem,
    explain_validation_error,
    format_problems,
    resolve_error_path,
)
from advisor.model.parse import PathPart, SourcePosition, decode_text
from advisor.model.text import printable
from advisor.model.vocabulary import RuleProfile
from advisor.store.files import SETTINGS_FILE, get_data_folder, read_file


class Settings(BaseModel):
    """The user's preferences for all designs."""

    model_config = ConfigDict(extra="forbid", frozen=True, defer_build=True)

    theme: str | None = Field(default=None, max_length=100)
    """Theme of the wizard. Defaults to the built-in theme."""
    keys: dict[str, Any] = Field(default_factory=dict)
    """Wizard key bindings by action, such as ``design.undo = "ctrl+u"``. The wizard validates them.
    """
    region: RegionName | None = None
    """Region of new designs. Defaults to the preset's Region."""
    fail_on: Literal["error", "warning", "advice"] = "error"
    """The lowest severity at which ``check`` fails."""
    profile: RuleProfile | None = None
    """Rule profile to check with. Defaults to the design's profile, or else all rules."""
    severity: dict[RuleId, Literal["error", "warning", "advice", "off"]] = Field(
        default_factory=dict
    )
    """Severity overrides by rule ID. ``off`` disables the rule."""
    availability: dict[str, float | tuple[float, float, float]] = Field(default_factory=dict)
    """Availability model overrides: one value, or optimistic, base and pessimistic values."""
    discounts: dict[str, Annotated[float, Field(ge=0, lt=1)]] = Field(default_factory=dict)
    """Negotiated AWS discounts by service, as a fraction of the list price: ``ec2 = 0.12``."""


class LoadedSettings(NamedTuple):
    """The valid settings, and the problems with those that were ignored."""

    settings: Settings
    problems: tuple[ValidationProblem, ...] = ()
    warning: str = ""
    """All problems as display text; empty if there are none."""


def load_settings(path: Path | None = None) -> LoadedSettings:
    """Load the settings from ``path``, by default the user's settings file. Never raises."""
    path = get_data_folder() / SETTINGS_FILE if path is None else path
    try:
        data = read_file(path)
    except NotFoundError:
        log_debug(__name__, "Settings: defaults (%s does not exist)", path)
        # Without a file there is nothing to validate, and no validator to build.
        return LoadedSettings(Settings.model_construct())
    except AdvisorError as error:
        return LoadedSettings(
            Settings.model_construct(), warning=f"{error.message} The default settings are used."
        )
    log_debug(__name__, "Settings: %s", path)
    settings, problems, warning = read_settings(Settings, data, str(path))
    return LoadedSettings(settings, problems, warning)


S = TypeVar("S", bound=BaseModel)


def read_settings(
    model: type[S], data: bytes, name: str
) -> tuple[S, tuple[ValidationProblem, ...], str]:
    """Parse TOML ``data`` as ``model``, and return it with the problems and a warning.

    All fields of ``model`` must have defaults. ``name`` identifies the file in the warning, which
    is empty if there are no problems.
    """
    import tomllib  # imported lazily: most users have no settings file

    shown = printable(name, 300)
    try:
        text = decode_text(data, name)
        tree = tomllib.loads(text)
    except DocumentError as error:
        return (
            model(),
            (ValidationProblem("", None, error.message),),
            f"{error}\nThe defaults are used.",
        )
    except (ValueError, RecursionError) as error:
        problem = ValidationProblem("", None, f"not valid TOML: {printable(str(error), 200)}")
        return model(), (problem,), f"{format_problems(shown, [problem])}. The defaults are used."
    try:
        return model.model_validate(tree), (), ""
    except ValidationError as error:
        problems = explain_validation_error(error, model, tree, _build_key_line_finder(text))
        wrong = [resolve_error_path(details["loc"], model, tree) for details in error.errors()]
    for place in wrong:
        _remove_setting(tree, place)
    warning = f"{format_problems(shown, problems)}\nThe default is used instead."
    return model.model_validate(tree), problems, warning


def _remove_setting(tree: dict[str, Any], path: Sequence[PathPart]) -> None:
    """Remove the setting at ``path`` from ``tree``: a top-level key or one table entry."""
    table, *rest = path
    inner = tree.get(str(table))
    if rest and isinstance(inner, dict):
        inner.pop(str(rest[0]), None)
    else:
        tree.pop(str(table), None)


def _build_key_line_finder(text: str) -> Callable[[Sequence[PathPart]], SourcePosition | None]:
    """Return a function that finds a key's line in TOML ``text``; tomllib keeps no positions."""
    lines: dict[tuple[str, ...], int] = {}
    table: tuple[str, ...] = ()
    for number, line in enumerate(text.splitlines(), start=1):
        stripped = line.strip()
        if stripped.startswith("["):
            table = _parse_toml_key(stripped.strip("[]") + " = 0")
            lines.setdefault(table, number)
        elif "=" in stripped:
            lines.setdefault((*table, *_parse_toml_key(stripped.partition("=")[0] + "= 0")), number)

    def where(path: Sequence[PathPart]) -> SourcePosition | None:
        for length in range(len(path), 0, -1):
            number = lines.get(tuple(str(part) for part in path[:length]))
            if number is not None:
                return SourcePosition(number, 1)
        return None

    return where


def _parse_toml_key(line: str) -> tuple[str, ...]:
    """Return the parts of the key that ``line`` sets: ``a."b.c" = 0`` gives (a, b.c)."""
    import tomllib

    try:
        tree: Any = tomllib.loads(line)
    except tomllib.TOMLDecodeError:
        return ()
    keys: list[str] = []
    while isinstance(tree, dict) and tree:
        key, tree = next(iter(tree.items()))
        keys.append(key)
    return tuple(keys)


_GIT_SECONDS: Final = 1.0


def get_user_name() -> str:
    """Return the Git user name, else the login name, else "". Never raises."""
    return _git_name() or _login_name()


def _git_name() -> str:
    import subprocess  # every command reads the settings, but few need the user name

    try:
        asked = subprocess.run(
            ("git", "config", "--get", "user.name"),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            timeout=_GIT_SECONDS,
            check=False,
        )
    except (OSError, subprocess.SubprocessError):
        return ""
    return asked.stdout.decode(errors="replace").strip()


def _login_name() -> str:
    import getpass

    try:
        return getpass.getuser()
    except (OSError, KeyError, ImportError):  # an account without a name, Windows
        return ""
