"""Assemble and render a CloudFormation template within the service quotas."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from advisor.errors import ExportError
from advisor.formats.aws.writing.stacks.intrinsics import Value, ref
from advisor.formats.coverage import Coverage
from advisor.formats.exporting.comments import (
    CommentedValue,
    list_commented_paths,
    render_comment,
    render_yaml_stream,
    strip_comments,
)
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.file_header import SEE_FOLDER, Instructions, build_file_header
from advisor.formats.exporting.header import list_remaining_notes
from advisor.formats.exporting.live_counts import has_live_count
from advisor.formats.exporting.result import Export
from advisor.formats.exporting.shell import quote_shell_word
from advisor.formats.exporting.yaml_documents import CompanionFile, render_companion_files
from advisor.formats.steps.lines import Command
from advisor.model.sections.infrastructure import NodePool
from advisor.model.text import format_yaml_scalar
from advisor.text import pluralize

MAX_INLINE_BYTES: Final = 51_200
"""Larger templates must be uploaded to S3 (CloudFormation quotas: template body in a request)."""
MAX_TEMPLATE_BYTES: Final = 1_000_000
"""The size limit in S3 (CloudFormation quotas: template body in an S3 object)."""
MAX_RESOURCES: Final = 500
"""Per template (CloudFormation quotas)."""
MAX_PARAMETERS: Final = 200
"""Per template (CloudFormation quotas)."""

_MAX_CONDENSED_BYTES: Final = MAX_INLINE_BYTES + 4_000
"""A pipeline without a bucket must outlast what a release adds. Larger templates stay readable."""
_PROPERTY_DEPTH: Final = 3
_FORMAT: Final = "2010-09-09"
_MAX_DESCRIPTION_LENGTH: Final = 1024
_IN_SUB: Final = re.compile(r"\$\{([A-Za-z0-9]+)")


def to_tag_list(found: Mapping[str, Value]) -> list[dict[str, Value]]:
    """Convert tags to the list of ``Key`` and ``Value`` pairs that most resource types use."""
    return [{"Key": key, "Value": value} for key, value in found.items()]


def reserve_logical_id(wanted: str, taken: set[str]) -> str:
    """Add ``wanted`` to ``taken`` and return it, with a number appended if it is in use."""
    name, number = wanted, 1
    while name in taken:
        number += 1
        name = f"{wanted}N{number}"
    taken.add(name)
    return name


@dataclass(frozen=True, slots=True)
class CloudFormationTemplate:
    """The sections of a template. Values may be ``CommentedValue``."""

    description: str
    resources: Mapping[str, Value]
    parameters: Mapping[str, Value] = field(default_factory=dict)
    conditions: Mapping[str, Value] = field(default_factory=dict)
    outputs: Mapping[str, Value] = field(default_factory=dict)
    metadata: Mapping[str, Value] = field(default_factory=dict)
    mappings: Mapping[str, Value] = field(default_factory=dict)

    def tree(self) -> dict[str, Any]:
        """Return the template document, without empty sections or unused parameters."""
        sections = {
            "Metadata": self.metadata,
            "Parameters": self.asked(),
            "Mappings": self.mappings,
            "Conditions": self.conditions,
            "Resources": self.resources,
            "Outputs": self.outputs,
        }
        return {
            "AWSTemplateFormatVersion": _FORMAT,
            "Description": self.description[:_MAX_DESCRIPTION_LENGTH],
            **{name: found for name, found in sections.items() if found},
        }

    def asked(self) -> dict[str, Value]:
        """Return the parameters that the template references."""
        names = set(_find_referenced_names([self.conditions, self.resources, self.outputs]))
        return {name: found for name, found in self.parameters.items() if name in names}

    def list_design_parameters(self) -> dict[str, CommentedValue]:
        """Return the parameters that hold a design field, whose new default a stack ignores."""
        # The parameter of an AZ is named after it, so its default never changes.
        return {
            name: each
            for name, each in self.asked().items()
            if isinstance(each, CommentedValue)
            and each.path != "placement.zones"
            and "Default" in each.value
        }

    def compact(self) -> str:
        """Return the template as minified JSON."""
        return json.dumps(strip_comments(self.tree()), separators=(",", ":"), ensure_ascii=False)

    def needs_named_iam_capability(self) -> bool:
        """Whether the template names IAM resources, which requires CAPABILITY_NAMED_IAM."""
        names = {"RoleName", "InstanceProfileName", "ManagedPolicyName"}
        return any(
            found["Type"].startswith("AWS::IAM::") and names & found.get("Properties", {}).keys()
            for found in strip_comments(self.resources).values()
        )


def _find_referenced_names(tree: Any) -> Iterator[str]:
    """Yield the names that ``Ref`` and ``Fn::Sub`` use in ``tree``."""
    if isinstance(tree, CommentedValue):
        yield from _find_referenced_names(tree.value)
    elif isinstance(tree, dict):
        for key, value in tree.items():
            if key == "Ref" and isinstance(value, str):
                yield value
            elif key == "Fn::Sub":
                yield from _IN_SUB.findall(value if isinstance(value, str) else value[0])
            if not isinstance(value, str):
                yield from _find_referenced_names(value)
    elif isinstance(tree, list | tuple):
        for value in tree:
            if not isinstance(value, str):
                yield from _find_referenced_names(value)


HeaderBuilder = Callable[[bool, bool], Instructions]
"""Builds the header, given whether the template deploys inline and whether it has comments."""


def render_export(
    draft: ExportDraft,
    template: CloudFormationTemplate,
    header: HeaderBuilder,
    coverage: tuple[Coverage, ...],
    companions: Sequence[CompanionFile],
    deploy_command: Command,
) -> Export:
    """Render ``template`` as YAML with its header and explanatory comments.

    The comments, then the header and then some line breaks are dropped if that makes the template
    small enough to deploy inline. Otherwise they are kept, and the template must be uploaded to S3.
    The shortest header has only ``deploy_command``.

    Raises:
        ExportError: the template exceeds the quota for resources, parameters or size.
    """
    _check_quotas(template)
    tree = template.tree()
    files = render_companion_files(draft, companions)

    def below_header(body: str, *, inline: bool, reasons: bool, steps: bool = True) -> Export:
        instructions = header(inline, reasons)
        lines = instructions.readme
        notes = list_remaining_notes(
            draft.notes, list_commented_paths([tree, companions]) if reasons else ()
        )
        comment = render_comment(
            build_file_header(instructions, body, coverage)
            if steps
            else [lines[0], deploy_command, SEE_FOLDER]
        )
        return Export(
            "cloudformation",
            comment + body + render_comment(notes if steps else ()),
            coverage,
            files,
            draft.file(),
            header=(*lines, *notes),
            header_comment=comment,
            file_steps=tuple(instructions.file_steps),
        )

    body = render_yaml_stream([tree], ())
    fits = below_header(body, inline=True, reasons=True)
    is_near_limit = _count_bytes_without_comments(body) <= _MAX_CONDENSED_BYTES
    if _count_bytes(fits) > MAX_INLINE_BYTES and is_near_limit:
        bare = render_yaml_stream([strip_comments(tree)], ())
        fits = below_header(bare, inline=True, reasons=False)
        if _count_bytes(fits) > MAX_INLINE_BYTES:
            fits = below_header(bare, inline=True, reasons=False, steps=False)
        if _count_bytes(fits) > MAX_INLINE_BYTES:
            fits = below_header(_condense(strip_comments(tree)), inline=True, reasons=False)
    if _count_bytes(fits) <= MAX_INLINE_BYTES:
        return fits
    large = below_header(body, inline=False, reasons=True)
    if _count_bytes(large) > MAX_TEMPLATE_BYTES:
        raise ExportError(
            f"The template is {_count_bytes(large):,} bytes; the CloudFormation limit is "
            f"{MAX_TEMPLATE_BYTES:,}.",
            hint="Use fewer node groups, or split the design.",
        )
    return large


def _condense(tree: Mapping[str, Any], depth: int = 0) -> str:
    """Render a template with each property of a resource on one line, in JSON's notation."""
    lines = []
    for key, value in tree.items():
        start = f"{'  ' * depth}{format_yaml_scalar(key)}:"
        if value and isinstance(value, Mapping) and depth < _PROPERTY_DEPTH:
            lines.append(f"{start}\n{_condense(value, depth + 1)}")
        else:
            text = json.dumps(value, ensure_ascii=False)
            lines.append(f"{start} {text if text.isprintable() else json.dumps(value)}\n")
    return "".join(lines)


def _count_bytes_without_comments(body: str) -> int:
    """Return a lower bound for the template's size in bytes without comments."""
    lines = body.splitlines(keepends=True)
    return sum(len(line.encode()) for line in lines if not line.lstrip().startswith("#"))


def _count_bytes(export: Export) -> int:
    return len(export.text.encode())


def _check_quotas(template: CloudFormationTemplate) -> None:
    counts = (
        ("resources", len(template.resources), MAX_RESOURCES),
        ("parameters", len(template.parameters), MAX_PARAMETERS),
    )
    for what, count, most in counts:
        if count > most:
            raise ExportError(
                f"The template has {count} {what}; the CloudFormation limit is {most}.",
                hint="Use fewer node groups, or set group_per_zone to false on some of them.",
            )


def to_stack_name(name: str) -> str:
    """Return the stack name for the design ``name``. Stack names must start with a letter."""
    return name if name[0].isalpha() else f"k8s-{name}"


def describe_template_bucket(region: str, *, inline: bool) -> list[str]:
    """Return the explanation of the S3 bucket, if a template needs one."""
    note = (
        f"The template exceeds {MAX_INLINE_BYTES:,} bytes, so the AWS CLI must upload it to S3 for "
        f"CloudFormation. Run export BUCKET=NAME with any private bucket of yours in {region}. To "
        f"create one, run aws s3 mb s3://NAME --region {region}. The stack does not need the "
        "bucket afterwards."
    )
    return [] if inline else [note]


def list_stack_deletion_commands(stack: str, region: str) -> list[str]:
    """Return the commands that delete a stack and wait for it."""
    where = f"--region {quote_shell_word(region)} --stack-name {quote_shell_word(stack)}"
    return [
        Command(f"aws cloudformation delete-stack {where}"),
        Command(f"aws cloudformation wait stack-delete-complete {where}"),
    ]


def describe_node_count(pool: NodePool) -> str:
    """Describe a node group's size for a comment, such as ``3 to 6 nodes``."""
    if pool.min < pool.max:
        return f"{pool.min} to {pool.max} nodes"
    return f"{pool.max} {pluralize('node', pool.max)}"


def add_count_parameter(
    draft: ExportDraft, pool: NodePool, group: str, desired: int, parameters: dict[str, Value]
) -> Value:
    """Add the parameter through which an update keeps the size of an autoscaled group.

    Returns the reference to it, or None if the group needs none or the quota leaves no room.
    """
    if not has_live_count(pool, draft.design) or len(parameters) >= MAX_PARAMETERS // 3:
        return None
    parameter = {
        "Type": "Number",
        "Default": desired,
        "Description": f"Number of nodes in {group}. For an update, pass the current number.",
    }
    name = f"{group}Desired"
    parameters[name] = draft.with_comment(parameter, f"nodes.pools[{pool.name}].desired", "")
    return ref(name)
