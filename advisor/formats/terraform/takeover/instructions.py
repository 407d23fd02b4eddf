"""The README of a takeover."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.exporting.file_header import Instructions
from advisor.formats.exporting.header import build_title_lines
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.steps.lines import Command, Detail
from advisor.formats.terraform.takeover.resources import has_recorded_settings
from advisor.model.design import Design
from advisor.model.design_gaps import list_input_gaps
from advisor.model.gaps import GapKind

PATCH: Final = "improvements.patch"
_PLAN_AND_CHECK: Final = ("tofu plan -out=plan", "tofu show -json plan | k8s-advisor check -")


def build_header(design: Design, imports: int, *, has_patch: bool) -> Instructions:
    """Return the instructions for a takeover that imports ``imports`` resources."""
    name = design.origin.running["cluster"]
    summary = f"{imports} to import, 0 to add, 0 to change, 0 to destroy"
    title = build_title_lines(design, f"Import of the running cluster {name} for Terraform")
    file_steps = [
        *_describe_missing_settings(design),
        "Set a state backend first, because the state can include secrets. Then plan the import:",
        Command("tofu init && tofu plan -out=plan"),
        f'Apply only if the plan says "{summary}":',
        Command("tofu apply plan"),
    ]
    readme = [
        *title,
        "",
        (
            "The first apply adds the running resources to the state and changes nothing in AWS. "
            "If another tool or root module manages them, stop using it for these resources."
        ),
        *_describe_missing_settings(design),
        (
            "Set a state backend in backend.tf first. The state will contain the add-on "
            "configuration, which can include secrets. Then plan and check the plan (terraform "
            "accepts the same arguments as tofu):"
        ),
        *map(Command, ("tofu init", *_PLAN_AND_CHECK)),
        (
            f'Apply only if the plan says "{summary}". Otherwise the cluster has changed since '
            "the import, so import and export it again. The check also reports problems that the "
            "cluster already has; fix those after the import."
        ),
        Command("tofu apply plan"),
        *_describe_improvements(has_patch=has_patch),
        "These keep running outside this root module:",
        *map(Detail, _list_unmanaged_resources(design)),
    ]
    return Instructions(title, readme, file_steps)


def _describe_missing_settings(design: Design) -> Iterator[str]:
    if not has_recorded_settings(design):
        running = design.origin.running
        cluster, region = (quote_shell_word(e) for e in (running["cluster"], running["region"]))
        yield (
            "This design was imported by an earlier release, which recorded only the resource IDs. "
            "The files therefore have placeholder values and ignore all changes. To get files that "
            "you can edit, export again after you run: k8s-advisor import --live "
            f"eks:{cluster} --region {region} --overwrite"
        )


def _describe_improvements(*, has_patch: bool) -> Iterator[str]:
    if has_patch:
        yield (
            f"After the import, apply your changes to the design as a separate step. {PATCH} has "
            "those that AWS makes in place. Plan them:"
        )
        yield from map(Command, (f"patch -p1 -i {PATCH}", *_PLAN_AND_CHECK))
        yield "Apply it only if tofu plan succeeded, and shows what you expect:"
        yield Command("tofu apply plan")
    yield (
        'For later improvements, run "k8s-advisor fix ." in this folder. To upgrade '
        'Kubernetes, run "k8s-advisor upgrade .".'
    )


def _list_unmanaged_resources(design: Design) -> Iterator[str]:
    yield "The VPC, IAM roles, KMS keys and launch templates. The files refer to them by ID."
    yield "Helm releases and other Kubernetes objects, such as autoscalers and NodePools."
    yield "EKS Capabilities, OIDC user authentication and the access entries that EKS manages."
    groups = [each.id for each in design.origin.resources if each.type == "aws_autoscaling_group"]
    if groups:
        yield f"Self-managed Auto Scaling groups: {', '.join(groups)}."
    gaps = list_input_gaps(design)
    if unread := ", ".join(gap.subject for gap in gaps if gap.kind is GapKind.AWS):
        yield f"What the import could not read: {unread}."
