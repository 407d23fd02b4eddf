"""``ask``: the wizard's questions as plain lines, for screen readers, dumb terminals and pipes."""

from __future__ import annotations

import shlex
import sys
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

import click

from advisor.cli.common import CommonOptions, cluster_options, report_gaps
from advisor.cli.creating.ask_sibling import (
    StartedSibling,
    print_sibling_notes,
    sibling_option,
    start_sibling,
)
from advisor.cli.creating.company_defaults import (
    PresetDefaults,
    no_defaults_option,
    print_missing_oidc_answers,
    save_defaults_option,
)
from advisor.cli.creating.need_options import read_region
from advisor.cli.creating.new import adapt_design, sizing_manifests_option, workload_option
from advisor.cli.creating.vpc_options import VpcOptions, vpc_options
from advisor.cli.options import DESIGN, color_option
from advisor.cli.output import (
    detect_screen,
    print_status,
    report_displaced_design,
)
from advisor.errors import AdvisorError, ExitCode
from advisor.store.designs import DesignStore
from advisor.store.files import format_path

if TYPE_CHECKING:
    from advisor.actions.designs import SaveTarget
    from advisor.actions.loading.cluster import Cluster
    from advisor.cli.creating.ask_edit import AppliedAnswers
    from advisor.cli.creating.dialogue import DialogueOutcome
    from advisor.formats.vpc.selection import VpcSelection
    from advisor.model.design import Design
    from advisor.session import Session
    from advisor.store.designs import SavedDesignFile


@click.command("ask", short_help="Create or edit a design with plain-text prompts or options.")
@click.argument("design", required=False, type=DESIGN)
@click.option("--all", "every", is_flag=True, help="Include the advanced questions.")
@click.option("--name", help="Save the design under this name.")
@click.option(
    "--in-place", is_flag=True, help="Edit the design of an exported folder, instead of a copy."
)
@click.option(
    "--answer",
    "answers",
    multiple=True,
    metavar="ID[:GROUP]=VALUE",
    help="Set an answer and hold it fixed. Repeatable. ID can also be a title from the wizard, a "
    "synonym such as masters, azs or etcd, or a field path. VALUE is an option's label, or as in "
    "the design file.",
)
@click.option(
    "--recommended",
    is_flag=True,
    help="Accept the recommendation for every other architecture question, ask nothing and save.",
)
@click.option(
    "--keep-answers",
    is_flag=True,
    help="Hold the answers of earlier runs, and derive only the rest again, as the wizard does.",
)
@click.option("--no-input", is_flag=True, help="Keep every other answer, ask nothing and save.")
@click.option(
    "--region",
    type=read_region,
    metavar="REGION",
    help="Move the design to this AWS Region (default for a preset with --no-input: the Region in "
    "your settings).",
)
@sibling_option
@no_defaults_option
@save_defaults_option
@workload_option
@sizing_manifests_option
@vpc_options
@color_option
@cluster_options("ask")
def ask(
    design: str | None,
    every: bool,
    name: str | None,
    in_place: bool,
    answers: tuple[str, ...],
    recommended: bool,
    keep_answers: bool,
    no_input: bool,
    region: str | None,
    sibling: str | None,
    no_defaults: bool,
    save_defaults: bool,
    workload: str | None,
    files: tuple[str, ...],
    vpc: VpcOptions,
    common: CommonOptions,
) -> int:
    """Answer the wizard's questions line by line, and save the design.

    DESIGN is a preset (default: ha-kops), a saved design or a file. A saved design or file is
    updated in place, and its earlier versions are kept. A preset is saved as a new design, with
    the newest Kubernetes version that its tool and add-ons support. An exported folder gives a copy
    of its design, unless you add --in-place.

    You can pipe in answers, one per line. If the input ends early or you press Ctrl+C, the answers
    so far are saved. Scripts should prefer --answer, which does not depend on the order of the
    questions. An unknown ID or value exits with 2 and lists the closest questions or the valid
    values. Nothing is applied by a guess.
    """
    from advisor.cli.creating.ask_edit import apply_answers, print_cautions, print_remaining_advice
    from advisor.cli.creating.dialogue import DialogueOutcome
    from advisor.inputs import InputKind

    pairs, asks = [_split_answer(answer) for answer in answers], not (no_input or recommended)
    _reject_stdin(design, files, vpc, asks=asks)
    _reject_copy_in_place(name, sibling, in_place=in_place)
    start, store = design or "ha-kops", DesignStore()
    cluster = common.load(
        start, for_writing=not sibling and name in (None, start), prefers_design=True
    )
    if sibling is not None:
        started = start_sibling(cluster, sibling, name, workload, files, no_defaults=no_defaults)
        return _finish_sibling(started, pairs, vpc, region, asks=asks, save_defaults=save_defaults)
    report_gaps(cluster)
    target, initial = _choose_target(cluster, start, name, store, in_place=in_place)
    is_preset, reference = cluster.input.kind is InputKind.PRESET, target.reference
    selection = vpc.read(cluster.context, region)
    region = _choose_region(region, selection, cluster, no_input=no_input)
    adapted = adapt_design(
        initial,
        region,
        workload,
        files,
        takes_newest_version=is_preset,
        at=common.at,
        kept_reference=None
        if is_preset or recommended or any(_find_question_id(key) == "runs" for key, _ in pairs)
        else reference,
    )
    is_adapted = bool(region or workload or files) and adapted != initial
    defaults = PresetDefaults(cluster.context, pairs) if is_preset and not no_defaults else None
    adapted = defaults.apply(adapted) if defaults else adapted
    # A preset's newer Kubernetes version and the company's defaults are no edit.
    before = adapted if is_preset and not is_adapted else initial
    session = _start_session(
        cluster, adapted, keep_answers, recommended, has_only_prompts=asks and not pairs
    )
    pairs = _enter_vpc(session, selection, pairs) if selection else pairs
    # A preset's values are not the user's answers.
    applied = apply_answers(session, pairs, recommended, keep_answers and not is_preset)
    ending = DialogueOutcome.DONE
    if asks:
        ending = _run_dialogue(session, adapted, start, applied.fields, every=every)
    is_new = target.saved is None and (ending is DialogueOutcome.DONE or bool(pairs))
    if ending is DialogueOutcome.GIVEN_UP:
        print_status("Nothing was saved.")
    elif session.is_saved and not is_adapted and not is_new:
        print_remaining_advice(applied)
        print_status("No changes to save.")
    else:
        _save(session, (before, applied), target, store, defaults, is_preset=is_preset)
        print_cautions(adapted, session.design, reference, applied, is_preset=is_preset)
    if save_defaults:
        _save_defaults(session.design, store, ending)
    _print_folder_notes(cluster, session, target, store)
    _print_routing_offer(session, reference, applied.fields, recommended=recommended)
    return _choose_exit_code(ending)


def _run_dialogue(
    session: Session, opened: Design, start: str, answered: set[str], *, every: bool
) -> DialogueOutcome:
    """Ask the questions, and add the fields that the user sets to ``answered``."""
    from advisor.cli.creating.dialogue import Dialogue

    dialogue = Dialogue(session, session.catalog, every=every)
    ending = dialogue.run(f"Editing design {opened.name}, based on {start}.")
    answered.update(dialogue.answered)
    # The dialogue asks for the budget before the pods, which it must select for.
    is_new = session.design.goals.monthly_budget_usd != opened.goals.monthly_budget_usd
    if is_new and session.can_fit_budget:
        session.commit(session.prepare_fit(), "Fit the budget")
    return ending


def _finish_sibling(
    start: StartedSibling,
    pairs: list[tuple[str, str]],
    vpc: VpcOptions,
    region: str | None,
    *,
    asks: bool,
    save_defaults: bool,
) -> int:
    """Take the answers that a sibling does not copy, and save it."""
    from advisor.actions.designs import SaveTarget
    from advisor.actions.recommend import fix_answers, start_session
    from advisor.actions.sibling import list_own_questions
    from advisor.cli.creating.ask_edit import AppliedAnswers
    from advisor.cli.creating.dialogue import Dialogue, DialogueOutcome

    name, store, ending = start.sibling.name, DesignStore(), DialogueOutcome.DONE
    session = start_session(start.cluster, start.sibling, keeps_answers=True)
    if selection := vpc.read(start.cluster.context, region):
        pairs = _enter_vpc(session, selection, pairs)
    elif region:
        pairs = [*pairs, ("region", region)]
    applied = AppliedAnswers(fix_answers(session, pairs, session.catalog), {}, None)
    if asks:
        dialogue = Dialogue(session, session.catalog, every=False, only=list_own_questions())
        ending = dialogue.run(f"{name} does not copy these answers from {start.original.name}.")
        applied.fields.update(dialogue.answered)
    if ending is DialogueOutcome.GIVEN_UP:
        print_status("Nothing was saved.")
    else:
        _save(
            session, (start.sibling, applied), SaveTarget(name, None), store, None, is_preset=False
        )
        print_sibling_notes(start, session.design)
    if save_defaults:
        _save_defaults(session.design, store, ending)
    return _choose_exit_code(ending)


def _choose_region(
    requested: str | None, selection: VpcSelection | None, cluster: Cluster, *, no_input: bool
) -> str | None:
    from advisor.inputs import InputKind

    if selection:
        return selection.vpc.region
    if cluster.input.kind is InputKind.PRESET and no_input:
        return requested or cluster.context.settings.region
    return requested


def _start_session(
    cluster: Cluster,
    design: Design,
    keep_answers: bool,
    recommended: bool,
    *,
    has_only_prompts: bool,
) -> Session:
    from advisor.actions.recommend import start_session

    session = start_session(cluster, design, keeps_answers=keep_answers, recommends=recommended)
    if has_only_prompts and not sys.stdin.isatty():
        # In a file of answers, an empty line stands for the node count that its author saw.
        session.keep_node_counts()
    return session


def _choose_target(
    cluster: Cluster, start: str, name: str | None, store: DesignStore, *, in_place: bool
) -> tuple[SaveTarget, Design]:
    """Return where to save, and the design to start from."""
    from advisor.actions.designs import choose_save_target, copy_design
    from advisor.inputs import InputKind

    source = cluster.as_source()
    if in_place and source.saved is None:
        raise AdvisorError(
            f"Cannot edit {format_path(Path(start))} in place, because it is neither an exported "
            "folder with a design nor a saved design.",
            hint="Leave out --in-place to save the answers as a new design.",
        )
    if cluster.input.exported and source.saved and Path(start).expanduser().is_dir():
        if in_place:
            start = source.saved.name
        else:
            source = replace(source, saved=None)
    target = choose_save_target(source, start, name, store)
    if target.saved is not None:
        _warn_of_newer_folder(target.saved, cluster.design, store)
        return target, cluster.design
    is_preset = cluster.input.kind is InputKind.PRESET
    return target, copy_design(cluster.design, target.reference, keep_description=not is_preset)


def _warn_of_newer_folder(saved: SavedDesignFile, design: Design, store: DesignStore) -> None:
    from advisor.actions.linked_folder import find_linked_folder

    folder = find_linked_folder(saved, design, store)
    if folder is not None and folder.is_newer:
        from advisor.actions.loading.folder_design import format_ask_command

        print_status(
            f"Warning: This saved copy is behind the design in {folder.label}. To edit that one, "
            f"run: {format_ask_command(folder.file.path.parent)}"
        )


def _save_defaults(design: Design, store: DesignStore, ending: DialogueOutcome) -> None:
    from advisor.actions.company_defaults import save_defaults
    from advisor.cli.creating.dialogue import DialogueOutcome

    if ending is DialogueOutcome.DONE:
        print_status(save_defaults(design, store))
    else:
        print_status("The defaults were not saved, because the questions were not finished.")


def _print_folder_notes(
    cluster: Cluster, session: Session, target: SaveTarget, store: DesignStore
) -> None:
    """After editing the design of an exported folder, say how the change reaches the folder."""
    folder = None if cluster.imported else cluster.folder_design
    if folder is None:
        return
    from advisor.actions.export.design_file import DesignPlace
    from advisor.actions.export.node_offers import offer_deriving_again
    from advisor.report.changes.node_offers import format_derivation

    if target.saved is None:
        copy = DesignPlace(store.folder / f"{target.reference}.yaml", store)
        copy.remember(folder.folder.path, cluster.input.data, is_copy=True)
        print_status(folder.describe_editing_in_place())
        return
    if offer := offer_deriving_again(session.design, session.start_variant):
        screen = detect_screen(stderr=True)
        print_status("\n".join(format_derivation(offer, target.reference, screen)))
    if session.design != cluster.design:
        print_status(f"To update the files, run: {folder.format_update_command(session.design)}")


def _print_routing_offer(
    session: Session, reference: str, answered: set[str], *, recommended: bool
) -> None:
    from advisor.report.wording.routing_offer import describe_routing_offer

    if not recommended or "network.zone_aware_routing" in answered:
        return
    if offer := describe_routing_offer(session.evaluation, reference):
        print_status(offer)


def _choose_exit_code(ending: DialogueOutcome) -> int:
    from advisor.cli.creating.dialogue import DialogueOutcome

    exit_codes = {
        DialogueOutcome.INTERRUPTED: ExitCode.INTERRUPTED,
        DialogueOutcome.LOST: ExitCode.USAGE,
    }
    return exit_codes.get(ending, ExitCode.OK)


def _enter_vpc(
    session: Session, selection: VpcSelection, pairs: list[tuple[str, str]]
) -> list[tuple[str, str]]:
    """Move the design into the VPC, and return the answers with its connected networks added."""
    from advisor.decisions import list_offered_options
    from advisor.decisions.lookup.typed_values import find_option
    from advisor.recommend.answers.applying import get_question

    vpc = selection.vpc
    session.move_into_vpc(selection.build_answers())
    completed = []
    for key, text in pairs:
        question = _find_question_id(key)
        if question == "region":
            decision = get_question(question)
            regions = list_offered_options(decision, session.design, session.catalog)
            region = find_option(decision, regions, text)
            vpc.require_region(region.value if region else text)
        if question == "vpc" and text != vpc.id:
            raise click.UsageError(f"--answer {key} contradicts {vpc.id}. Use --vpc-id instead.")
        if question == "peer-ranges":
            typed = text.strip("[] ").replace(",", " ").split()
            completed.append((key, ",".join(dict.fromkeys((*typed, *vpc.routed_cidrs)))))
        else:
            completed.append((key, text))
    return completed


def _reject_copy_in_place(name: str | None, sibling: str | None, *, in_place: bool) -> None:
    if in_place and (name is not None or sibling is not None):
        raise click.UsageError("Cannot combine --in-place with --name or --sibling.")


def _reject_stdin(
    design: str | None, files: tuple[str, ...], vpc: VpcOptions, *, asks: bool
) -> None:
    if asks and "-" in vpc.vpc_files:
        raise click.UsageError("--vpc-file - requires --no-input or --recommended.")
    if asks and "-" in files:
        raise click.UsageError("--load - requires --no-input or --recommended.")
    if design == "-":
        raise AdvisorError(
            "Cannot read the design from stdin, because ask reads its answers from stdin.",
            hint="Save the design to a file and pass its path.",
        )


def _save(
    session: Session,
    edit: tuple[Design, AppliedAnswers],
    target: SaveTarget,
    store: DesignStore,
    defaults: PresetDefaults | None,
    *,
    is_preset: bool,
) -> None:
    """Save, and say what has changed since the design in ``edit``, and what is still missing."""
    from advisor.cli.creating.ask_edit import print_difference
    from advisor.cli.creating.ask_verdict import print_export_verdict
    from advisor.cli.creating.dialogue import summarize_design_status
    from advisor.model.queries.api_access import describe_allowlist_fault
    from advisor.plan.addresses.table import build_address_table
    from advisor.recommend.answers.estimates import mark_default_estimates

    if defaults:
        session.amend(defaults.finish(session.design))
    # The folder of an earlier release has no design file yet, and so no digest.
    digest = target.saved.digest if target.saved and target.saved.digest else None
    design = session.design
    if is_preset:
        design = mark_default_estimates(design, session.catalog)
    saved = store.save(target.reference, design, expected=digest)
    print_difference(session, *edit, target.reference)  # only now, as stdout may be closed
    print_status(
        f"Saved {saved.path}. To check it, run: k8s-advisor check {shlex.quote(target.reference)}"
    )
    report_displaced_design(saved)
    print_status(summarize_design_status(session))
    addresses = build_address_table(session.design, session.catalog)
    if addresses and addresses.shortage:
        print_status(addresses.shortage)
    if fault := describe_allowlist_fault(session.design):
        print_status(f"Warning: {fault}")
    print_missing_oidc_answers(session.design, target.reference)
    print_export_verdict(session, edit, saved.path, target.reference, store)
    _print_offer(session, target.reference)
    _print_newer_choice(session, target.reference)
    _print_budget_offer(session, target.reference)


def _print_offer(session: Session, reference: str) -> None:
    """Offer what follows from the answers and was not applied."""
    from advisor.recommend.answers.given import follows_from_answers
    from advisor.recommend.answers.given_counts import list_undersized_groups
    from advisor.report.wording import recommendations
    from advisor.report.wording.totals import format_monthly_total
    from advisor.sizing.unschedulable import UnschedulableWorkloadError

    undersized = list_undersized_groups(session.design, session.catalog)
    for group in undersized:
        print_status(recommendations.describe_undersized_group(group, reference))
    if follows_from_answers(session.design):
        with suppress(UnschedulableWorkloadError):  # the saved design has a finding for it
            best = session.find_best_design(keep_answers=True)
            derived = session.evaluate(best.design)
            if faults := recommendations.describe_underived_faults(session.evaluation, derived):
                print_status(faults)
            if (changes := best.applied) or faults:
                total = format_monthly_total(derived.bill)
                print_status(recommendations.describe_derivation_offer(changes, total, reference))
                return
    if not undersized and (offer := session.resize_offer):
        print_status(recommendations.describe_resize_offer(offer))


def _print_budget_offer(session: Session, reference: str) -> None:
    from advisor.report.wording.recommendations import describe_fitting_again

    budget = session.design.goals.monthly_budget_usd
    if budget is None or session.evaluation.bill.total <= budget:
        return
    variant = session.start_variant(session.design)
    if variant.can_fit_budget and session.design.origin.fitted_usd == budget:
        with suppress(AdvisorError):  # the saved design has a finding for it
            fitted = variant.prepare_fit()
            if (total := fitted.evaluation.bill.total) <= budget:
                concessions = fitted.require_derivation().concessions
                print_status(describe_fitting_again(concessions, total, budget, reference))


def _print_newer_choice(session: Session, reference: str) -> None:
    from advisor.report.wording.designs import describe_excess
    from advisor.report.wording.recommendations import describe_newer_choice
    from advisor.report.wording.totals import format_monthly_total

    with suppress(AdvisorError):  # the saved design has a finding for it
        if (newer := session.find_newer_choice()) and newer.applied:
            evaluation = session.evaluate(newer.design)
            total = format_monthly_total(evaluation.bill)
            if excess := describe_excess(evaluation):
                total += f", {excess}"
            print_status(describe_newer_choice(newer.applied, total, reference))


def _find_question_id(key: str) -> str | None:
    from advisor.decisions.lookup.question_names import find_question

    question = find_question(key)
    return question.id if question else None


def _split_answer(answer: str) -> tuple[str, str]:
    key, equals, value = answer.partition("=")
    if not equals:
        from advisor.model.text import printable

        raise AdvisorError(
            f'Invalid --answer "{printable(answer)}": expected ID=VALUE or ID:GROUP=VALUE.',
            hint="For example: --answer nat=per-zone --answer pool-min:workers=6",
        )
    return key, value
