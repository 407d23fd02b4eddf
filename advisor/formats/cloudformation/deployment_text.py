"""The instructions that the EKS and the self-managed template share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from advisor.formats.aws.writing.stacks.steps import BUCKET, list_override_flags
from advisor.formats.aws.writing.stacks.template import (
    CloudFormationTemplate,
    describe_template_bucket,
    to_stack_name,
)
from advisor.formats.exporting.comments import strip_comments
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.result import Placeholder
from advisor.formats.steps.calls import call_program
from advisor.formats.steps.lines import Command


def build_deploy_command(
    draft: ExportDraft,
    template: CloudFormationTemplate,
    *,
    inline: bool,
    flags: Sequence[str] = (),
    values: Mapping[str, str] | None = None,
) -> Command:
    """Build the command that deploys the file without its folder. It ends in the parameters."""
    is_named = template.needs_named_iam_capability()
    overrides = {**dict.fromkeys(_list_required_parameters(template), "..."), **(values or {})}
    deploy = call_program(
        *("aws", "cloudformation", "deploy", "--region", draft.design.placement.region),
        *("--stack-name", to_stack_name(draft.design.name), "--template-file", draft.file()),
        *("--capabilities", "CAPABILITY_NAMED_IAM" if is_named else "CAPABILITY_IAM"),
    )
    if not inline:
        deploy = deploy.extend("--s3-bucket", BUCKET)
    return Command(deploy.extend(*flags, *list_override_flags(overrides)).format())


def list_deploy_placeholders(template: CloudFormationTemplate) -> list[Placeholder]:
    """Return the values to replace in the deploy command."""
    names = _list_required_parameters(template)
    return [Placeholder("", f"{name}=...", "Set this parameter.") for name in names]


def describe_needed_variables(
    draft: ExportDraft, template: CloudFormationTemplate, *, inline: bool
) -> Iterator[str]:
    """Yield what to set before ``apply.sh`` creates the stack."""
    yield from describe_template_bucket(draft.design.placement.region, inline=inline)
    if names := _list_required_parameters(template):
        assignments = " ".join(f"{name}=VALUE" for name in names)
        yield f"To set the template parameters that have no default, run export {assignments}."


def _list_required_parameters(template: CloudFormationTemplate) -> list[str]:
    parameters = strip_comments(template.asked())
    return [name for name, each in parameters.items() if "Default" not in each]
