"""Connect the wizard to the application layer."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from advisor import api
from advisor.actions.company_defaults import load_defaults
from advisor.actions.loading.cluster import Cluster
from advisor.actions.loading.load import load_design_or_files, load_reference
from advisor.catalog import Catalog
from advisor.inputs import InputKind, InputOptions, LoadedDesign
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.sections.infrastructure import Placement
from advisor.model.sections.source_location import SourceLocation
from advisor.rules import Finding
from advisor.session import DesignEvaluator, Session
from advisor.store.settings import get_user_name
from advisor.tui import WizardContext, is_served_to_browser
from advisor.tui.early_start import open_stores

if TYPE_CHECKING:
    from advisor.actions.fix.repair import Repair, UnfixedFinding
    from advisor.actions.local_clusters import LocalCluster


def prepare_wizard(
    context: api.Context,
    reference: str | None,
    options: InputOptions,
    *,
    export_target: str | None = None,
    export_output: str | None = None,
    read_only: bool = False,
) -> WizardContext:
    """Load the initial design, if any, and bind the wizard's callbacks to ``context``."""
    home = context.home
    assert home is not None, "the wizard keeps designs and recovery files in a home directory"
    initial = load_design_or_files(reference, context, options) if reference else None
    if initial and initial.as_source().kind is InputKind.PRESET:
        load_defaults(context)  # report an invalid file before the wizard takes the terminal
    # --var-file and --cluster describe the initial design only. A browser must not reach the disk.
    later_options = InputOptions(
        environment=options.environment, allow_paths=not is_served_to_browser()
    )

    def load(name: str) -> LoadedDesign:
        return load_design_or_files(name, context, later_options).as_source()

    def load_by_name(name: str) -> LoadedDesign:
        return load_reference(name, context, InputOptions(allow_paths=False)).as_source()

    def load_located(location: SourceLocation) -> Cluster:
        from advisor.actions.opened import disk

        return disk.load_located(location, context, later_options)

    def find_clusters(progress: Callable[[str], None]) -> list[LocalCluster]:
        from advisor.actions.local_clusters import find_local_clusters

        return find_local_clusters(context, replace(later_options, progress=progress))

    def offer_fix(session: Session, finding: Finding) -> Repair | UnfixedFinding:
        from advisor.actions.fix.repair import propose_fix  # not needed for the first paint

        return propose_fix(session, context.rules, finding)

    def needs_environment(design: Design) -> bool:
        return is_assumed(context.apply_environment(design).origin.assumed, "goals.environment")

    def reload_prices() -> tuple[Catalog, DesignEvaluator]:
        refreshed = context.reload_prices()
        return refreshed.catalog, refreshed.evaluate

    store, recoveries = open_stores(home, read_only=read_only)
    return WizardContext(
        catalog=context.catalog,
        evaluator=context.evaluate,
        today=context.today,
        parameters=context.parameters,
        store=store,
        load=load,
        load_by_name=load_by_name,
        load_located=load_located if later_options.allow_paths else None,
        find_clusters=find_clusters if later_options.allow_paths else None,
        recoveries=recoveries,
        source=initial.as_source() if initial else None,
        export_target=export_target,
        export_output=export_output,
        region=context.settings.region or str(Placement().region),
        load_defaults=partial(load_defaults, context),
        theme=context.settings.theme,
        keys=context.settings.keys,
        reload=reload_prices,
        rules=context.rules,
        environment=options.environment,
        offer=offer_fix,
        needs_environment=needs_environment,
        who=get_user_name,
        warning="\n".join(context.warnings),
        read_only=read_only,
    )
