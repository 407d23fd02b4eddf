"""The prices, rules, settings and date against which designs are evaluated."""

from __future__ import annotations

import os
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, partial
from pathlib import Path
from typing import TYPE_CHECKING, Final

from advisor.actions.dates import parse_date
from advisor.actions.input_spec import InputValues
from advisor.availability import Parameters
from advisor.catalog import Catalog, bundled
from advisor.cost.discounts import with_discounts
from advisor.errors import (
    AdvisorError,
)
from advisor.evaluate import Evaluation, evaluate
from advisor.model import paths
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.needs.frameworks import FRAMEWORKS_FIELD
from advisor.model.queries.node_platforms import uses_karpenter
from advisor.model.vocabulary import Environment, Framework
from advisor.rules import RuleBook, build_rule_environment
from advisor.rules.packs import find_installed_packs, find_packs_under
from advisor.store.designs import DesignStore
from advisor.store.files import SETTINGS_FILE
from advisor.store.prices import load_price_catalog
from advisor.store.project import Project
from advisor.store.settings import Settings, load_settings

if TYPE_CHECKING:
    from advisor.explore import SearchContext

StrPath = str | os.PathLike[str]

_ENVIRONMENT_PATH: Final = "goals.environment"
_PRODUCTION_PROFILE: Final = "production"


@dataclass(frozen=True, slots=True, repr=False)
class Context:
    """Everything an evaluation depends on besides the design. Build one with ``create``."""

    catalog: Catalog
    parameters: Parameters
    """Parameters of the availability model."""
    settings: Settings
    today: date
    load_rules: Callable[[], RuleBook]
    """Loads the rules on the first call. Cost estimates never need them."""
    home: Path | None = None
    tool_version: str | None = None
    warnings: tuple[str, ...] = ()
    """Describes each invalid setting that was replaced by its default."""
    environment: Environment | None = None
    """The environment that the rules assume, whatever a design says."""
    profile: str | None = None
    """The rule profile that overrides each design's, from the caller or the settings."""
    project: Project | None = None
    """Where to find the defaults that a team shares."""
    compliance: tuple[Framework, ...] = ()
    """The frameworks whose controls the rules check, besides those of a design."""

    @classmethod
    def create(
        cls,
        *,
        at: date | str | None = None,
        rules: Sequence[StrPath] = (),
        profile: str | None = None,
        environment: str | None = None,
        tool_version: str | None = None,
        home: StrPath | None = None,
        allow_broken_rules: bool = False,
        project: StrPath | None = None,
        compliance: Sequence[str] = (),
    ) -> Context:
        """Create a context, by default from bundled prices, bundled rules and installed packs.

        Args:
            at: The evaluation date, which decides support status and fees (default: today).
            rules: Additional rule packs, each a directory or a rule file.
            profile: A rule profile that overrides those of the design and the settings.
            environment: Check designs as production, staging or development clusters. The
                production profile implies production for an input that does not say.
            tool_version: The release of the provisioning tool to check against, such as "1.37".
            home: A k8s-advisor data directory. Its settings, defaults, rules, refreshed prices and
                saved designs are used, and compiled rules are cached in it.
            allow_broken_rules: Report an invalid file in ``rules`` as a finding, not an error.
            project: A folder from which to search upward, within its Git repository, for the
                team's ``.k8s-advisor-defaults.yaml``. New designs take their defaults from it.
            compliance: Check the controls of the regulated baseline for pci, hipaa or nist.

        Raises:
            AdvisorError: The date, profile, environment, a framework or a rule pack is invalid.
        """
        assumed_environment, today = _parse_environment(environment), parse_date(at)
        folder = None if home is None else Path(home)
        settings, catalog, parameters, warnings = _load_configuration(folder)
        load_rules = cache(
            partial(
                _load_rules,
                catalog,
                settings,
                folder,
                path_list(rules),
                profile,
                allow_broken_rules,
            )
        )
        if rules or profile:
            load_rules()  # report an invalid argument now, not as a fault of the first cluster
        return cls(
            catalog=catalog,
            parameters=parameters,
            settings=settings,
            today=today,
            load_rules=load_rules,
            home=folder,
            tool_version=tool_version,
            warnings=warnings,
            environment=assumed_environment,
            profile=profile or (settings.profile.value if settings.profile else None),
            project=None if project is None else Project(Path(project)),
            compliance=_parse_frameworks(compliance),
        )

    @property
    def rules(self) -> RuleBook:
        """The bundled rules and those of all packs."""
        return self.load_rules()

    @property
    def store(self) -> DesignStore | None:
        """The saved designs, or ``None`` without a home directory."""
        return None if self.home is None else DesignStore(self.home)

    @property
    def judgement(self) -> SearchContext:
        """This context in the form that the design search accepts."""
        from advisor.explore import SearchContext  # slow to import, and few commands search

        return SearchContext(self.catalog, self.rules, self.parameters, self.evaluate)

    def apply_inputs(self, inputs: InputValues) -> Context:
        """Return a copy with the inputs of one request, for a front end that serves many."""
        context = replace(
            self,
            today=parse_date(inputs.at),
            environment=_parse_environment(inputs.environment) or self.environment,
            tool_version=inputs.tool_version or self.tool_version,
            compliance=_parse_frameworks(inputs.compliance) or self.compliance,
        )
        if inputs.profile is None:
            return context
        rules = self.rules.adjusted(profile=inputs.profile)
        return replace(context, profile=inputs.profile, load_rules=lambda: rules)

    def without_rules(self) -> Context:
        """Return a copy that calculates cost and availability but reports no findings."""
        no_rules = RuleBook.load((), build_rule_environment(self.catalog))
        return replace(self, load_rules=lambda: no_rules)

    def reload_prices(self) -> Context:
        """Return a copy that includes prices refreshed since this context was created."""
        if self.home is None:
            return self
        return replace(
            self, catalog=load_price_catalog(self.home).with_discounts(self.catalog.discounts)
        )

    def evaluate(self, design: Design) -> Evaluation:
        """Evaluate a design alone. ``Cluster.evaluation`` adds the findings about its files."""
        checked = self.apply_environment(design)
        evaluation = evaluate(checked, self.catalog, self.rules, self.today, self.parameters)
        # The environment applies to this run only, so it must not reach a design that is saved.
        return evaluation if checked is design else replace(evaluation, design=design)

    def apply_environment(self, design: Design) -> Design:
        """Return the design as the rules see it, with this run's environment and frameworks."""
        if self.compliance:
            frameworks = _parse_frameworks((*design.goals.compliance, *self.compliance))
            design = paths.replace(design, {FRAMEWORKS_FIELD: list(frameworks)})
        environment = self.environment
        if environment is None and (self.profile or design.profile) == _PRODUCTION_PROFILE:
            unknown = is_assumed(design.origin.assumed, _ENVIRONMENT_PATH)
            environment = Environment.PRODUCTION if unknown else None
        if environment is None:
            return design
        return paths.replace(design, {_ENVIRONMENT_PATH: environment.value})

    def resize_for_workload(self, evaluation: Evaluation) -> Evaluation | None:
        """Evaluate the design with enough nodes for its workload; ``None`` if it has enough."""
        from advisor.sizing.counts import add_missing_nodes

        design = evaluation.design
        # Karpenter packs the pods itself, in whatever order they arrive.
        simulate = not uses_karpenter(design)
        grown = add_missing_nodes(design, self.catalog, simulate=simulate)
        if grown is design:
            return None
        return self.evaluate(grown)


def path_list(values: Sequence[StrPath]) -> tuple[str, ...]:
    """Convert paths to strings. A bare string is one path, not a sequence of characters."""
    return (values,) if isinstance(values, str) else tuple(os.fspath(each) for each in values)


def _parse_environment(name: str | None) -> Environment | None:
    if name not in (None, *Environment):
        raise AdvisorError(f"Invalid environment {name!r}: expected {', '.join(Environment)}.")
    return Environment(name) if name else None


def _parse_frameworks(names: Sequence[str]) -> tuple[Framework, ...]:
    names = (names,) if isinstance(names, str) else names
    for name in names:
        if name not in list(Framework):
            raise AdvisorError(f"Invalid framework {name!r}: expected {', '.join(Framework)}.")
    return tuple(framework for framework in Framework if framework in names)


def _load_configuration(home: Path | None) -> tuple[Settings, Catalog, Parameters, tuple[str, ...]]:
    """Read the settings in ``home`` and apply them, with a warning for each invalid one."""
    parameters = Parameters.bundled()
    if home is None:
        return Settings.model_construct(), bundled(), parameters, ()
    file = home / SETTINGS_FILE
    loaded, catalog = load_settings(file), load_price_catalog(home)
    warnings = [loaded.warning] if loaded.warning else []
    try:
        parameters = parameters.with_overrides(loaded.settings.availability)
    except AdvisorError as error:
        warnings.append(
            f"{file}: availability: {error.message} {error.hint}\n"
            "The bundled parameters are used instead."
        )
    try:
        catalog = with_discounts(catalog, loaded.settings.discounts)
    except AdvisorError as error:
        warnings.append(
            f"{file}: discounts: {error.message} {error.hint}\nList prices are used instead."
        )
    return loaded.settings, catalog, parameters, tuple(warnings)


def _load_rules(
    catalog: Catalog,
    settings: Settings,
    home: Path | None,
    pack_paths: Sequence[str],
    profile: str | None,
    allow_broken: bool,
) -> RuleBook:
    packs = list(find_installed_packs())
    if home is not None and (home / "rules").is_dir():
        packs += find_packs_under(home / "rules", "my")
    for path in pack_paths:
        packs += (pack._replace(required=not allow_broken) for pack in find_packs_under(Path(path)))
    book = RuleBook.bundled(catalog, packs=packs, cache=home / "cache" / "rules" if home else None)
    profile = profile or (settings.profile.value if settings.profile else None)
    if profile is None and not settings.severity:
        return book
    return book.adjusted(profile=profile, severities=settings.severity)
