"""The change sets that must come before that of the whole template.

Each deploys a temporary template, which is built from the running stack. They therefore apply
after any earlier export, and have nothing to do when they are repeated.
"""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.aws.resource_types import NODEGROUP
from advisor.formats.aws.writing.added_cidrs import describe_cidr_wait
from advisor.formats.aws.writing.change_sets import (
    EXECUTE_CHANGE_SET,
    REVIEW_CHANGE_SET,
    Stack,
    select_resources,
)
from advisor.formats.cloudformation.node_counts import VERSION_PROPERTIES
from advisor.formats.cloudformation.stack_update import StackUpdate, evaluate_resources
from advisor.formats.exporting.history import History
from advisor.formats.exporting.shell import format_command, quote_shell_word
from advisor.formats.exporting.step_kinds import Step
from advisor.formats.exporting.steps import Note, as_step
from advisor.formats.reader_context import get_nested
from advisor.formats.steps.lines import Command
from advisor.formats.yaml.documents import Tree
from advisor.model.text import printable

TEMPORARY_TEMPLATE: Final = '"$staged"'
_WRITE_TEMPLATE: Final = Command("""staged=$(mktemp) && printf '%s\\n' "$template" > "$staged\"""")
_SETTINGS, _LAUNCH_TEMPLATE = "node group settings", "node group launch template"
_ADD_CIDRS: Final = Step("Build a template that only adds the new CIDRs")
_LATEST: Final = "LatestVersionNumber"
# aws/containers-roadmap#1258
TWO_UPDATES: Final = Note(
    "CloudFormation cannot update the launch template of a managed node group together with its "
    "other settings. The first change set keeps the launch template versions, and the second "
    "applies them."
)


class HeldGroup(NamedTuple):
    """A managed node group that keeps its launch template version in the first change set."""

    logical_id: str
    launch_template: str
    """The logical ID of its launch template."""
    is_kept: str = "nodegroupName"
    """A JMESPath condition on the running group. A replacement needs the new version at once."""


def associate_cidrs_first(
    stack: Stack, template: Mapping[str, Any], flags: str, cidrs: Sequence[str]
) -> Iterator[str]:
    """Yield the steps that add only the resources for ``cidrs`` to the deployed template."""
    blocks = {
        name: resource
        for name, resource in select_resources(template, "AWS::EC2::VPCCidrBlock").items()
        if get_nested(resource, "Properties", "CidrBlock") in cidrs
    }
    if not blocks:
        return
    yield from stack.begin_update()
    yield from as_step(_ADD_CIDRS, _add_to_deployed_template(stack, blocks))
    yield from stack.preview_file(TEMPORARY_TEMPLATE, flags, {})
    yield f"{REVIEW_CHANGE_SET} This one only extends the VPC. {EXECUTE_CHANGE_SET}"
    yield stack.execute()
    yield describe_cidr_wait(cidrs)


def _add_to_deployed_template(stack: Stack, blocks: Mapping[str, Any]) -> Iterator[Command]:
    yield Command(f"template=$({stack.run('get-template', '--query TemplateBody --output text')})")
    for name, resource in blocks.items():
        key = quote_shell_word(f"  {name}:")
        insert = format_command(
            *("awk", "-v", f"block=  {name}: {json.dumps(resource)}"),
            "{ print } /^Resources:/ { print block }",
        )
        yield Command(
            f"if [[ $template != *{key}* ]]; then "
            f"""template=$(printf '%s\\n' "$template" | {insert}); fi"""
        )
        problem = quote_shell_word(f"Cannot add {name}: the deployed template has another layout.")
        yield Command(f"if [[ $template != *{key}* ]]; then echo {problem} >&2; false; fi")
    yield _WRITE_TEMPLATE


def track_combined_updates(
    template: Tree, resized: Collection[str], history: History, *, has_new_launch_settings: bool
) -> list[HeldGroup]:
    """Return the groups whose launch template and other settings both differ from an export's.

    The groups in ``resized`` get their current size. ``has_new_launch_settings`` stands in for
    each group's own entry, which the records of earlier releases lack.
    """
    is_recorded, held = bool(history.list_latest(_SETTINGS)), []
    launch_templates = _find_launch_templates(template)
    resources = evaluate_resources(template) if launch_templates else {}
    for name, launch_template in launch_templates.items():
        properties = resources[name]["Properties"]
        is_new = is_recorded and not history.was_exported(_SETTINGS, name)
        is_initial = is_new if is_recorded else not has_new_launch_settings
        launch_settings = template["Resources"][launch_template]
        rolls = history.track(_LAUNCH_TEMPLATE, name, launch_settings, is_initial=is_initial)
        updates = history.track(_SETTINGS, name, _select_settings(properties), is_initial=is_new)
        if rolls and (updates or name in resized):
            held.append(HeldGroup(name, launch_template, _match_fixed_settings(properties)))
    return held


def list_combined_updates(before: Tree, after: Tree) -> list[HeldGroup]:
    """Return the groups whose launch template and other settings are both edited."""
    old, new = evaluate_resources(before), evaluate_resources(after)
    replaced = StackUpdate(before, after).list_replaced_resources()
    return [
        HeldGroup(name, launch_template)
        for name, launch_template in _find_launch_templates(after).items()
        if name in old
        and name not in replaced
        and old.get(launch_template) != new[launch_template]
        and _select_settings(old[name].get("Properties") or {})
        != _select_settings(new[name]["Properties"])
    ]


def hold_template_versions(
    stack: Stack, file: str, text: str, groups: Sequence[HeldGroup]
) -> Iterator[str]:
    """Yield the steps that write ``TEMPORARY_TEMPLATE``: ``file`` with the running versions."""
    references = {group: _find_version_reference(text, group.launch_template) for group in groups}
    for group in (group for group, reference in references.items() if not reference):
        yield (
            f'Set LaunchTemplate.Version of "{printable(group.logical_id)}" to the number that it '
            "runs now, and restore it before the second change set."
        )
    yield _define_hold_function(stack)
    yield Command(f"template=$(cat {file})")
    for group, reference in references.items():
        if reference:
            escaped = reference.replace("\r", "\\r").replace("\n", "\\n")
            yield Command(format_command("hold_version", group.logical_id, group.is_kept, escaped))
    yield _WRITE_TEMPLATE


def _define_hold_function(stack: Stack) -> Command:
    """Define ``hold_version LOGICAL_ID CONDITION REFERENCE``, which edits ``$template``."""
    return Command(rf"""hold_version() {{
  id=$({stack.run("list-stack-resources", "--output text")} \
    --query "StackResourceSummaries[?LogicalResourceId=='$1'].PhysicalResourceId") || return
  [ -z "$id" ] && return
  version=$(aws eks describe-nodegroup --cluster-name "${{id%/*}}" --nodegroup-name "${{id#*/}}" \
   {stack.options} --query "[nodegroup] | [?$2].launchTemplate.version" --output text) || return
  [ -z "$version" ] && return
  reference=$(printf '%b' "$3") version="\"$version\""
  template=${{template//"$reference"/$version}}
}}""")


def _find_launch_templates(template: Tree) -> dict[str, str]:
    """Return the launch template of each managed node group that follows its latest version."""
    known, found = select_resources(template, "AWS::EC2::LaunchTemplate"), {}
    for name, group in select_resources(template, NODEGROUP).items():
        source = get_nested(group, "Properties", "LaunchTemplate", "Version", "Fn::GetAtt")
        match source.split(".") if isinstance(source, str) else source:
            case [str(launch_template), attribute] if attribute == _LATEST:
                if launch_template in known:
                    found[name] = launch_template
    return found


def _select_settings(properties: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in properties.items() if key not in VERSION_PROPERTIES}


def _match_fixed_settings(properties: Mapping[str, Any]) -> str:
    """With another AMI type or instance type, the old user data or AMI may not work."""
    types = ",".join(sorted(map(str, properties.get("InstanceTypes") or ())))
    wanted = {
        "amiType": properties.get("AmiType"),
        "capacityType": properties.get("CapacityType"),
        "join(',', sort(instanceTypes))": types,
    }
    return " && ".join(f"{query}=='{value}'" for query, value in wanted.items())


def _find_version_reference(text: str, launch_template: str) -> str:
    """Return the text of the ``Fn::GetAtt`` for the latest version, in YAML or JSON, if any."""
    quote, name = "[\"']?", re.escape(launch_template)
    first, second = (f"{quote}{word}{quote}" for word in (name, _LATEST))
    arguments = (
        rf"""(?:{name}\.{_LATEST}|(?:"{name}\.{_LATEST}"|'{name}\.{_LATEST}')"""
        rf"|\[\s*{first}\s*,\s*{second}\s*\]|-\s+{first}\s+-\s+{second})"
    )
    in_braces = rf"\{{\s*{quote}Fn::GetAtt{quote}\s*:\s*{arguments}\s*\}}"
    found = re.search(rf"{in_braces}|(?:!GetAtt|Fn::GetAtt:)\s+{arguments}", text)
    return found[0] if found else ""
