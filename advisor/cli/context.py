"""What a command works with: the catalog, the rules, the day, the settings, saved designs."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from advisor import resources
from advisor.availability import Parameters
from advisor.catalog import Catalog, UnknownRegion
from advisor.cli.options import Judging, day, own_rules
from advisor.cost.assumptions import with_assumptions
from advisor.cost.discounts import with_discounts
from advisor.errors import AdvisorError, DesignError
from advisor.evaluate import Evaluation, evaluate
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.infrastructure import Placement
from advisor.model.parse import Parsed, parse_yaml
from advisor.rules import RuleBook, design_environment
from advisor.rules.packs import Pack, installed_packs, packs_at
from advisor.store.designs import Store
from advisor.store.files import SETTINGS_FILE, home
from advisor.store.prices import price_catalog
from advisor.store.references import Document, Source, find
from advisor.store.settings import LoadedSettings, Settings, load_settings

if TYPE_CHECKING:
    from advisor.explore import Judgement


@dataclass(frozen=True, slots=True)
class AppContext:
    """Everything needed to judge designs by name."""

    catalog: Catalog
    rules: RuleBook
    today: date
    settings: Settings
    store: Store
    parameters: Parameters
    release: str | None = None
    """The release of the tool by which designs and files are judged; their own by default."""
    warning: str = ""
    """Settings that could not be used; whoever opened the context says it."""

    @classmethod
    def open(
        cls, at: str | None = None, *, rules: bool = True, judging: Judging | None = None
    ) -> AppContext:
        """The context as of ``at`` (an ISO date), or today.

        Without ``rules`` none are loaded: prices and minutes do not wait for them. ``judging``
        adds packs, and goes before the profile of the settings.

        Raises:
            RuleError: a pack of ``judging`` is not there.
        """
        resources.kept_in = home() / "cache"
        today = day(at)
        loaded = load_settings()
        parameters, warning = _parameters(loaded)
        catalog, refused = _catalog(loaded)
        warning = "\n".join(filter(None, (warning, refused)))
        return cls(
            catalog=catalog,
            rules=_rules(catalog, loaded.settings, judging or Judging())
            if rules
            else _no_rules(catalog),
            today=today,
            settings=loaded.settings,
            store=Store(),
            parameters=parameters,
            release=judging.release if judging else None,
            warning=warning,
        )

    def load(self, reference: str) -> Source:
        """A design by path, saved name or preset.

        Raises:
            AdvisorError: there is none, or it is not valid.
        """
        return self.read(find(reference, self.store))

    def read(self, document: Document) -> Source:
        """The design that ``document`` holds; raises as ``load`` does.

        A file of another tool is imported. Its cluster may run in a region without prices here;
        for a design of ours such a region is a mistake.
        """
        if document.foreign:
            from advisor.cli.importing import imported_source  # a design pays for no importer

            return imported_source(document, self.catalog, self.release)
        try:
            design = document.design()
        except DesignError as problem:
            # A misspelt region makes strangers of its zones: then the region is the mistake.
            if "placement.zones" in problem.message:
                self._check_region(document, _stated_region(document))
            raise
        if design.origin.tool is None:
            self._check_region(document, design.placement.region)
        self._check_assumptions(document, design)
        if self.release is not None:
            design = _of_release(design, self.release)
        return Source(document.kind, design, document.saved)

    def _check_region(self, document: Document, region: str) -> None:
        try:
            self.catalog.region(region)
        except UnknownRegion as problem:
            line = _parsed(document).where(("placement", "region")).line
            raise DesignError(
                f"{document.name}, line {line}: placement.region: {problem.message}",
                hint=problem.hint,
            ) from None

    def _check_assumptions(self, document: Document, design: Design) -> None:
        checks: tuple[tuple[str, Callable[[], object]], ...] = (
            (
                "availability",
                lambda: self.parameters.with_overrides(design.assumptions.availability),
            ),
            ("cost", lambda: with_assumptions(self.catalog, design.assumptions.cost)),
        )
        for name, check in checks:
            try:
                check()
            except AdvisorError as problem:
                line = _parsed(document).where(("assumptions", name)).line
                raise DesignError(
                    f"{document.name}, line {line}: assumptions.{name}: {problem.message}",
                    hint=problem.hint,
                ) from None

    def with_present_prices(self) -> AppContext:
        """The same context over the prices that lie on this machine now."""
        discounts = self.catalog.discounts
        return replace(self, catalog=price_catalog().with_discounts(discounts))

    @property
    def judgement(self) -> Judgement:
        """By what a search for designs judges them."""
        from advisor.explore import Judgement  # few commands search

        return Judgement(self.catalog, self.rules, self.parameters, self.evaluate)

    def evaluate(self, design: Design) -> Evaluation:
        """Judge one design; this is the ``Judge`` of a session."""
        return evaluate(design, self.catalog, self.rules, self.today, self.parameters)

    def fitted(self, evaluation: Evaluation) -> Evaluation | None:
        """The same design with the machines that its load takes; None where it has them."""
        from advisor.plan.fitting import missing_machines

        if not missing_machines(evaluation.design, self.catalog):
            return None
        from advisor.explore.fitted import fitted  # a design that is large enough pays for none

        return fitted(evaluation, self.catalog, self.evaluate)


def _of_release(design: Design, release: str) -> Design:
    """``design`` as one for this release of its tool."""
    from advisor.actions.export import known_release  # only who asks pays for exporters

    version = known_release(design.provisioner.tool.value, release)
    return paths.replace(design, {"provisioner.version": version})


def _catalog(loaded: LoadedSettings) -> tuple[Catalog, str]:
    """The prices of this machine and person, and what is wrong with the discounts stated."""
    catalog = price_catalog()
    try:
        return with_discounts(catalog, loaded.settings.discounts), ""
    except AdvisorError as problem:
        wrong = f"{home() / SETTINGS_FILE}: discounts: {problem.message} {problem.hint}"
        return catalog, f"{wrong}\nList prices are used instead."


def _parameters(loaded: LoadedSettings) -> tuple[Parameters, str]:
    """The parameters of this person, and all that is wrong with the settings."""
    bundled_ones = Parameters.bundled()
    try:
        return bundled_ones.with_overrides(loaded.settings.availability), loaded.warning
    except AdvisorError as problem:
        wrong = f"{home() / SETTINGS_FILE}: availability: {problem.message} {problem.hint}"
        said = f"{wrong}\nThe bundled parameters are used instead."
        return bundled_ones, "\n".join(filter(None, (loaded.warning, said)))


def _stated_region(document: Document) -> str:
    return str(_parsed(document).tree["placement"].get("region", Placement().region))


def _parsed(document: Document) -> Parsed:
    return parse_yaml(document.data, name=document.name)


def _no_rules(catalog: Catalog) -> RuleBook:
    return RuleBook.load((), design_environment(catalog))


def _rules(catalog: Catalog, settings: Settings, judging: Judging) -> RuleBook:
    named = [
        replace(pack, required=not judging.lenient)
        for each in judging.packs
        for pack in packs_at(Path(each))
    ]
    packs = [*installed_packs(), *_own_packs(), *named]
    book = RuleBook.bundled(catalog, packs=packs, cache=home() / "cache" / "rules")
    profile = judging.profile or (settings.profile.value if settings.profile else None)
    if profile is None and not settings.severity:
        return book
    return book.adjusted(profile=profile, severities=settings.severity)


def _own_packs() -> tuple[Pack, ...]:
    folder = own_rules(home())
    return packs_at(folder, "my") if folder.is_dir() else ()
