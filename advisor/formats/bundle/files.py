"""Add the add-ons, scripts and additional Regions to a target's own files."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache

from advisor.catalog import Catalog
from advisor.errors import ExportError
from advisor.formats.aws.writing.stacks.account import render_stack_file
from advisor.formats.bundle.account import add_tag_change, drop_unused_tag_options, format_tag_list
from advisor.formats.bundle.account_scripts import (
    list_required_tools,
    render_preflight_script,
    render_prepare_script,
)
from advisor.formats.bundle.addon_files import render_addon_files
from advisor.formats.bundle.addon_stack import ADDON_STACK_FILE, build_addon_stack
from advisor.formats.bundle.backups import BACKUP_STACK_FILE, build_backup_stack
from advisor.formats.bundle.failover_notes import add_routing_change, describe_routed_region
from advisor.formats.bundle.failover_script import render_failover_script
from advisor.formats.bundle.health_checks import (
    HOST_CHECK_STACK_FILE,
    SWITCH_STACK_FILE,
    build_host_check_stack,
    build_switch_stack,
)
from advisor.formats.bundle.install_script import ADDONS_WITH_REMOVAL_STEPS, render_install_script
from advisor.formats.bundle.inventory import track_inventory
from advisor.formats.bundle.key_stack import build_key_stack
from advisor.formats.bundle.network_step import plan_network_first
from advisor.formats.bundle.protection_commands import (
    NONE_DROPPED,
    DroppedProtections,
    track_protections,
)
from advisor.formats.bundle.protection_notes import describe_dropped_key
from advisor.formats.bundle.protection_stacks import (
    ACCESS_LOG_STACK_FILE,
    LOG_KEY_STACK_FILE,
    WEB_ACL_STACK_FILE,
    build_access_log_stack,
    build_log_key_stack,
    build_web_acl_stack,
)
from advisor.formats.bundle.readme import build_teardown, describe_dns_change
from advisor.formats.bundle.regions import derive_regional_designs
from advisor.formats.bundle.routing_script import ROUTE_HOST, render_routing_script
from advisor.formats.bundle.script import render_common_file
from advisor.formats.bundle.smoke_script import render_smoke_objects, render_smoke_script
from advisor.formats.bundle.stacks import delete_retired_stacks, track_stacks
from advisor.formats.bundle.teardown_script import render_teardown_script
from advisor.formats.coverage import State
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.placeholders import list_placeholders
from advisor.formats.exporting.bundle_model.routing import Routing, plan_routing
from advisor.formats.exporting.bundle_model.secrets_key import KEY_STACK_FILE
from advisor.formats.exporting.change_plan import ChangePlan, ChangePlanner, Retirement
from advisor.formats.exporting.change_steps import add_first_steps
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.exporting.history import History
from advisor.formats.exporting.result import Export, ExportFile
from advisor.formats.exporting.script_setup import check_account, check_folder
from advisor.formats.exporting.standbys import REGIONS_FOLDER
from advisor.formats.steps.blocks import list_step_lines
from advisor.formats.steps.calls import Word
from advisor.formats.steps.step import Consent, Notice, Prose, Step
from advisor.model.design import Design
from advisor.model.setup import Setup
from advisor.model.vocabulary import Tool
from advisor.plan.addresses.table import build_address_table
from advisor.plan.provisioning import with_provisioner

Exporter = Callable[[Design, Catalog, Routing | None], Export]


def complete_export(
    export: Export,
    deployment: Deployment,
    *,
    delete: Sequence[str],
    change: ChangePlanner,
    exporter: Exporter,
    routing: Routing | None,
) -> Export:
    """Return ``export`` with the shared files and the teardown instructions.

    ``delete`` has the steps that delete the cluster, and ``change`` plans those that update it.
    ``exporter`` writes each additional Region, and passes on the ``routing`` that it is given.

    Raises:
        ExportError: the cluster of an additional Region cannot be exported.
    """
    if routing:
        export = replace(export, header=(*export.header, *describe_routed_region(routing)))
    deployment = replace(deployment, routing=routing or plan_routing(deployment.design))
    regions = dict(_export_additional_regions(deployment, exporter))
    partly_manual = {each.path for each in export.coverage if each.setup is Setup.PARTLY_MANUAL}
    partly_manual |= {
        each.path
        for each in export.coverage
        if each.path.startswith("account.") and each.state is State.APPROXIMATED
    }
    as_exported = with_provisioner(Tool(export.target), deployment.design)
    dns_change = describe_dns_change(deployment)
    render = cache(lambda: (*export.deployment_files, *_render_files(deployment, regions)))

    def plan_change(files: Mapping[str, str], history: History) -> ChangePlan:
        names = {*files, *(file.name for file in render())}
        plan = plan_network_first(deployment, change, files, history)
        plan = add_tag_change(plan, deployment.design, history)
        plan = add_routing_change(plan, deployment.routing, history)
        retirement = _plan_retirement(deployment, names, history)
        return replace(_add_setup(plan, deployment), retirement=retirement, dns_change=dns_change)

    completed = replace(
        export,
        teardown=build_teardown(deployment, delete),
        placeholders=list_placeholders(deployment),
        partly_manual=frozenset(partly_manual),
        design=deployment.design,
        addresses=build_address_table(as_exported, deployment.draft.catalog),
        regions=regions,
        plan_change=plan_change,
        dns_steps=tuple(list_step_lines(Step("", dns_change))),
        render_deployment=render,
        unsupported_addons=deployment.installation.unsupported_titles,
    )
    if not deployment.has_apply_script:
        return completed
    return replace(completed, render_creation=cache(lambda: _list_creation_lines(completed)))


def _list_creation_lines(export: Export) -> Sequence[str]:
    render = add_first_steps(export).render_creation
    assert render is not None, "a target with apply.sh has a lifecycle"
    return render()


def _add_setup(plan: ChangePlan, deployment: Deployment) -> ChangePlan:
    design = deployment.design
    shared: dict[str, Word | tuple[Word, ...]] = {
        "CLUSTER": deployment.cluster,
        "REGION": design.placement.region,
        "TAG_LIST": tuple(format_tag_list(design.account)),
    }
    if lifecycle := plan.lifecycle:
        checks = [check_folder(list_required_tools(deployment)), *check_account(design)]
        lifecycle = replace(lifecycle, setup=[*checks, *lifecycle.setup])
    return replace(plan, variables={**shared, **plan.variables}, lifecycle=lifecycle)


def _plan_retirement(
    deployment: Deployment, files: Collection[str], history: History
) -> Retirement:
    # Earlier releases recorded neither, so their folders may have had any add-on.
    is_incomplete = history.track("record", "stacks and add-ons")
    stacks = list(track_stacks(deployment, files, history, is_incomplete=is_incomplete))
    addons = track_inventory(deployment, history)
    if is_incomplete:
        addons |= ADDONS_WITH_REMOVAL_STEPS
    dropped = track_protections(deployment, history)
    if not stacks and not addons and not any(dropped):
        return Retirement()
    deleted = [stack.name for stack in stacks if not stack.is_kept]
    kept_key = [describe_dropped_key(deployment.design)] if dropped.log_key else []
    notes = [*(stack.describe_retirement() for stack in stacks), *kept_key]
    scripts = _render_scripts(deployment, addons, deleted, dropped)
    return Retirement(
        notes=[Notice(Prose(note, Consent.REVIEW)) for note in notes],
        deletions=list(delete_retired_stacks(deployment, history)),
        teardown=[*(stack.describe_retirement() for stack in stacks if stack.is_kept), *kept_key],
        scripts={file.name: file.text for file in scripts},
    )


def _render_scripts(
    deployment: Deployment,
    retired_addons: Collection[str] = (),
    retired_stacks: Sequence[str] = (),
    dropped: DroppedProtections = NONE_DROPPED,
) -> Iterator[ExportFile]:
    scripts = [
        render_preflight_script(deployment),
        render_prepare_script(deployment),
        render_install_script(deployment, retired_addons, dropped),
        render_smoke_script(deployment),
        render_teardown_script(deployment, retired_stacks, dropped),
    ]
    if routing := deployment.routing:
        scripts.append(render_routing_script(deployment, routing))
        if routing.turns_switch:
            scripts.append(render_failover_script(deployment, routing))
    for file in (*scripts, render_common_file(deployment, scripts)):
        yield replace(file, text=drop_unused_tag_options(file.text, deployment.design.account))


def _render_files(deployment: Deployment, regions: Mapping[str, Export]) -> Iterator[ExportFile]:
    yield from _render_scripts(deployment)
    yield render_smoke_objects(deployment)
    yield from render_addon_files(deployment)
    yield from _render_stacks(deployment)
    if deployment.network_step:
        yield from deployment.network_step.files
    for region, export in regions.items():
        for file in list_files_with_readme(export):
            yield replace(file, name=f"{REGIONS_FOLDER}{region}/{file.name}")


def _render_stacks(deployment: Deployment) -> Iterator[ExportFile]:
    stacks = (
        (ADDON_STACK_FILE, build_addon_stack(deployment), "install.sh"),
        (BACKUP_STACK_FILE, build_backup_stack(deployment), "prepare.sh"),
        (KEY_STACK_FILE, build_key_stack(deployment), "prepare.sh"),
        (LOG_KEY_STACK_FILE, build_log_key_stack(deployment), "prepare.sh"),
        (ACCESS_LOG_STACK_FILE, build_access_log_stack(deployment), "prepare.sh"),
        (WEB_ACL_STACK_FILE, build_web_acl_stack(deployment), "install.sh"),
        (HOST_CHECK_STACK_FILE, build_host_check_stack(deployment.routing), ROUTE_HOST),
        (SWITCH_STACK_FILE, build_switch_stack(deployment.routing), ROUTE_HOST),
    )
    for name, template, script in stacks:
        if template:
            about = f"{template.description} (CloudFormation, deployed by {script})"
            yield render_stack_file(name, template, deployment.design.account, about)


def _export_additional_regions(
    deployment: Deployment, exporter: Exporter
) -> Iterator[tuple[str, Export]]:
    for design in derive_regional_designs(deployment.design, deployment.draft.catalog):
        region = design.placement.region
        routing = plan_routing(deployment.design, region)
        try:
            yield region, exporter(design, deployment.draft.catalog, routing)
        except ExportError as error:
            raise ExportError(
                f"Cannot export the cluster in {region} (regions.additional): {error.message}",
                hint=f"Remove {region} from regions.additional and export it separately.",
            ) from None
