"""Find the changes of a managed node group that a stack update fails on or ignores.

It needs no edited template, so that ``check`` and ``explore`` can ask about every change.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from advisor.changes import EditFacts
from advisor.formats.aws.resource_types import NODEGROUP
from advisor.formats.aws.values import walk_strings
from advisor.formats.import_result import ImportResult
from advisor.formats.reader_context import get_nested
from advisor.formats.yaml.documents import Tree

_FIXED_FIELDS: Final = ("image_family", "architecture", "os", "spot_percent", "zones", "public_ip")
"""AmiType, CapacityType and Subnets, which the schema of the resource lists as create-only."""
_FIXED_WITHOUT_TEMPLATE: Final = ("instance_types", "root.size_gib", "ssh")
"""InstanceTypes, DiskSize and RemoteAccess, which a launch template can set instead."""
_TEMPLATE_FIELDS: Final = (
    "imds",
    "root",
    "max_pods",
    "custom_image",
    "efa",
    "instance_store",
    "instance_types",
    "ssh",
)
# aws/aws-cdk#26931
_NAME_TAKEN: Final = (
    "The stack update fails unless you also change NodegroupName, because the new node group is "
    "created while the old one exists."
)
_NO_TEMPLATE: Final = (
    "EKS cannot add a launch template to a node group. Also change the group's logical ID and any "
    "NodegroupName, which replaces its nodes."
)
_PINNED_TEMPLATE: Final = (
    "The node group keeps its version of the launch template. Set LaunchTemplate.Version to the "
    "template's LatestVersionNumber, which replaces the nodes."
)


def inspect_node_group_updates(
    templates: Sequence[Tree], imported: ImportResult, paths: Iterable[str]
) -> EditFacts:
    """Return which of the changed design ``paths`` do not reach their node group, and why."""
    changed, instructions = list(paths), dict[str, str]()
    for prefix, properties in _list_node_groups(templates, imported):
        fields = [path.removeprefix(prefix) for path in changed if path.startswith(prefix)]
        blocked, instruction = _find_blocked_fields(properties, fields)
        instructions |= {prefix + field: instruction for field in blocked}
    return EditFacts(ignored_fields=tuple(instructions), instructions=tuple(instructions.items()))


def _list_node_groups(
    templates: Sequence[Tree], imported: ImportResult
) -> Iterator[tuple[str, Tree]]:
    """Yield the start of each managed node group's design paths, and its properties."""
    for reading in imported.readings:
        match reading.place:
            case (int(number), "Resources", str(name)) if reading.path.endswith("].kind"):
                resource = get_nested(templates[number], "Resources", name)
                if get_nested(resource, "Type") == NODEGROUP:
                    yield reading.path.removesuffix("kind"), resource.get("Properties")


def _find_blocked_fields(properties: Tree, fields: Sequence[str]) -> tuple[list[str], str]:
    template = get_nested(properties, "LaunchTemplate")
    fixed = set(_FIXED_FIELDS)
    if not template:
        fixed.update(_FIXED_WITHOUT_TEMPLATE)
    if get_nested(properties, "InstanceTypes"):
        fixed.add("instance_types")
    replacing = [field for field in fields if field in fixed]
    in_template = [f for f in fields if f not in fixed and f.partition(".")[0] in _TEMPLATE_FIELDS]
    # An edit gives the group a new name itself, unless a function computes the name.
    if replacing and isinstance(get_nested(properties, "NodegroupName"), dict):
        return [*replacing, *in_template], _NAME_TAKEN
    if not template:
        return [] if replacing else in_template, _NO_TEMPLATE
    follows = any("LatestVersionNumber" in text for text in walk_strings(template))
    return [] if follows else in_template, _PINNED_TEMPLATE
