"""The interactive wizard, which shows design questions alongside cost and downtime.

Start with ``run``, which starts ``application.app``, or with the view in ``screens``. Textual is
imported only by ``run``, so importing this package is cheap. The wizard draws on stderr to keep
stdout free for an export.
"""

from __future__ import annotations

import gc
import os
import sys
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from advisor.errors import AdvisorError, ExitCode

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence
    from datetime import date

    from advisor.actions.company_defaults import DefaultsByEnvironment
    from advisor.actions.fix.repair import FixProposer
    from advisor.actions.loading.cluster import Cluster
    from advisor.actions.local_clusters import LocalCluster
    from advisor.availability import Parameters
    from advisor.catalog import Catalog
    from advisor.explore import SearchContext
    from advisor.inputs import LoadedDesign
    from advisor.model.design import Design
    from advisor.model.sections.source_location import SourceLocation
    from advisor.model.vocabulary import Tool
    from advisor.rules import RuleBook
    from advisor.session import DesignEvaluator
    from advisor.store.designs import DesignStore
    from advisor.store.recovery import RecoveryStore
    from advisor.tui.early_start import EarlyStart

_NO_CURSOR: Final = frozenset({"", "dumb"})
_BROWSER: Final = "textual.drivers.web_driver:WebDriver"
"""The Textual driver used when the wizard is served to a browser."""


@dataclass(slots=True)
class WizardContext:
    """The wizard's dependencies and startup options.

    ``catalog`` and ``evaluator`` are replaced after a price refresh. Without ``source``, the wizard
    opens on the start screen, or on the questions for a user without designs. With
    ``export_target``, ``WizardResult.design`` is the design to export when the wizard exits.
    """

    catalog: Catalog
    evaluator: DesignEvaluator
    today: date
    store: DesignStore
    load: Callable[[str], LoadedDesign]
    """Loads a design by name or path, importing it if it is in another tool's format."""
    recoveries: RecoveryStore
    source: LoadedDesign | None = None
    load_by_name: Callable[[str], LoadedDesign] | None = None
    """Like ``load``, but ignores files and folders."""
    load_located: Callable[[SourceLocation], Cluster] | None = None
    """Loads the files of an opened cluster whose pending edits are recovered."""
    find_clusters: Callable[[Callable[[str], None]], Sequence[LocalCluster]] | None = None
    """Searches the working directory, and passes each step to a callback that may raise to stop."""
    parameters: Parameters | None = None
    """Availability model parameters. None selects the bundled ones."""
    export_target: str | None = None
    export_output: str | None = None
    """Where the export goes when the wizard exits. None means stdout."""
    bucket_suffix: str = field(default_factory=lambda: os.urandom(4).hex())
    """Makes a suggested bucket name unique in all of S3."""
    region: str = "eu-central-1"
    """The Region that a new design starts with."""
    load_defaults: Callable[[], DefaultsByEnvironment] | None = None
    """Reads the company's answers for a new design. Raises ``AdvisorError``."""
    theme: str | None = None
    keys: Mapping[str, Any] = field(default_factory=dict)
    """Custom key bindings by binding ID."""
    reload: Callable[[], tuple[Catalog, DesignEvaluator]] | None = None
    """Returns a new catalog and evaluation function after a price refresh."""
    rules: RuleBook | None = None
    """The rule set. Without it, searches, reports and transition checks are unavailable."""
    environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    """Where ``TF_VAR_`` values come from when a design's files are read again."""
    offer: FixProposer | None = None
    """Returns the fix for a finding, or why there is none. If None, no fixes are shown."""
    needs_environment: Callable[[Design], bool] | None = None
    """Returns whether neither a design nor the settings say what its cluster is used for."""
    who: Callable[[], str] | None = None
    """Returns the current user's name, which is the default owner of a waiver."""
    warning: str = ""
    """A warning to show at startup, for example about invalid settings."""
    read_only: bool = False
    """Whether price refresh is disabled. ``store`` and ``recoveries`` then write nothing."""

    @property
    def export_tool(self) -> Tool | None:
        """The ``tool`` answer of a new design. None for a plug-in's target, which is no tool."""
        from advisor.model.vocabulary import Tool

        return next((tool for tool in Tool if tool == self.export_target), None)

    @property
    def exports_to_terminal(self) -> bool:
        """Whether no file or program waits for the export. Textual replaces ``sys.stdout``."""
        return self.export_output is None and bool(sys.__stdout__ and sys.__stdout__.isatty())

    def load_listed(self, name: str) -> LoadedDesign:
        """Load a saved design or preset that was picked from a list, never a path of that name."""
        return (self.load_by_name or self.load)(name)

    def build_search_context(self) -> SearchContext | None:
        """Return the evaluation context for design searches, or None if there are no rules."""
        from advisor.availability import Parameters
        from advisor.explore import SearchContext

        if self.rules is None:
            return None
        parameters = self.parameters or Parameters.bundled()
        return SearchContext(self.catalog, self.rules, parameters, self.evaluator)


class WizardResult(NamedTuple):
    """The wizard's exit code, and the design to export if an export was requested."""

    exit_code: int = ExitCode.OK
    design: Design | None = None
    reference: str = ""
    """The name or path under which ``design`` is saved, if it is."""
    target: str = ""
    """What to export for. The user can leave the requested target in the wizard."""


def run(opening: WizardContext | EarlyStart) -> WizardResult:
    """Run the wizard until the user quits.

    Raises:
        AdvisorError: No usable terminal is attached.
    """
    require_terminal()
    from advisor.tui.application.app import AdvisorApp

    gc.freeze()  # or a collection scans all that was loaded, just before the first paint
    return AdvisorApp(opening).run_to_end()


def is_served_to_browser() -> bool:
    """Return whether the wizard is being served to a browser."""
    return os.environ.get("TEXTUAL_DRIVER") == _BROWSER


def require_terminal() -> None:
    """Fail without a usable terminal, where Textual would emit escape codes and hang.

    Raises:
        AdvisorError: stdin or stderr is not a terminal, or the terminal has no cursor control
            or no Unicode.
    """
    if is_served_to_browser():
        return
    if not (_is_terminal(sys.stdin) and _is_terminal(sys.stderr)):
        problem = "Cannot start the wizard: stdin and stderr must be a terminal."
    elif os.environ.get("TERM", "") in _NO_CURSOR:
        problem = "Cannot start the wizard: TERM is not set or is 'dumb'."
    elif not _can_encode(sys.stderr, "╭★✓"):
        problem = (
            f"Cannot start the wizard: the locale's encoding, {sys.stderr.encoding}, lacks the "
            "characters that it draws with. Set LC_ALL to a UTF-8 locale, such as C.UTF-8."
        )
    else:
        return
    raise AdvisorError(
        problem,
        hint=(
            "Use `k8s-advisor ask` to answer the same questions line by line, `k8s-advisor check "
            "DESIGN` to check a design, or `k8s-advisor --export TARGET DESIGN` to export it."
        ),
    )


def _can_encode(stream: object, text: str) -> bool:
    try:
        text.encode(getattr(stream, "encoding", None) or "utf-8")
    except (UnicodeError, LookupError):
        return False
    return True


def _is_terminal(stream: object) -> bool:
    isatty = getattr(stream, "isatty", None)
    return bool(isatty and isatty())
