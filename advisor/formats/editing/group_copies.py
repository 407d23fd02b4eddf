"""Builds a new node group as a copy of the owner's sibling, and says how the two differ.

A copy keeps the settings that a design has no field for, such as security groups and user data.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple

from advisor.formats.reader_context import get_nested, list_nested_mappings, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import apply_edits, compute_three_way_edits
from advisor.model.text import printable
from advisor.text import join_words

_OWN_KEYS: Final = re.compile(
    r"(?:^|\.)(?:(?:metadata\.|Properties\.Nodegroup|Properties\.AutoScalingGroup)?name|zones?"
    r"|subnets|availabilityZones|failureDomains?|VPCZoneIdentifier|(?:ipv6)?cidr|replicas"
    r"|(?:min|max|desired)(?:Size|Capacity)|onDemandBase\w*"
    r"|DependsOn|creationTimestamp|generation|resourceVersion|uid)(?:$|\[)",
    re.IGNORECASE,
)
"""A group's name, place and size, and what its tool records about it."""
_LABEL_KEYS: Final = re.compile(r"(?:labels|tags)\.", re.IGNORECASE)
_NAMING_KEYS: Final = re.compile(r"instancegroup$|nodegroup-name$|^name$", re.IGNORECASE)
_GROUP_KINDS: Final = ("InstanceGroup", "MachineDeployment", "MachinePool")
_RESOURCE_NOUNS: Final = {
    "AWS::EKS::Nodegroup": "group",
    "AWS::AutoScaling::AutoScalingGroup": "group",
    "AWS::EC2::LaunchTemplate": "launch template",
}
_ZONE: Final = re.compile(r"[a-z]{2}(?:-[a-z]+)+-\d[a-z]")
_MOST_DIFFERENCES: Final = 8
"""With more, a new group is no copy."""


class Identity(NamedTuple):
    """What tells a group from its siblings."""

    name: str
    zone: str
    """Empty if the group has several AZs."""

    @property
    def pool(self) -> str:
        """The name that it shares with its siblings in other AZs."""
        return slugify_name(self.name).removesuffix(f"-{self.zone}")


def copy_sibling(stated: Tree, exported: Tree, wanted: Tree) -> Tree:
    """Return the owner's ``stated`` sibling with what ``wanted`` changes in its export."""
    edits = compute_three_way_edits([stated], [exported], [wanted])
    copy: Tree = apply_edits([stated], edits)[0]
    return copy


def differs_only_in_place(one: Tree, other: Tree) -> bool:
    """Return whether two exported groups are the same apart from their names, AZs and sizes."""
    return _list_settings(one) == _list_settings(other)


def relabel(labels: Any, old: Identity, new: Identity, key: str = "") -> Any:
    """Return labels, tags or taints in which the sibling's AZ and own name are the copy's.

    Any other label that equals the name stays, because pods may select the whole pool by it.
    """
    if isinstance(labels, Mapping):
        return {k: relabel(v, old, new, str(labels.get("Key", k))) for k, v in labels.items()}
    if isinstance(labels, list):
        return [relabel(each, old, new) for each in labels]
    if labels == old.name and _NAMING_KEYS.search(key):
        return new.name
    is_moved = isinstance(labels, str) and old.zone and new.zone
    return labels.replace(old.zone, new.zone) if is_moved else labels


def remove_keys(tree: Tree, places: Iterable[str]) -> None:
    """Remove dotted keys from ``tree``, and any section that this leaves empty."""
    for place in places:
        key, _, rest = place.partition(".")
        if not rest:
            tree.pop(key, None)
        elif isinstance(section := tree.get(key), dict) and len(section) > 0:
            remove_keys(section, [rest])
            if len(section) == 0:
                del tree[key]


def describe_copies(
    before: Sequence[Mapping[str, Any]],
    after: Sequence[Mapping[str, Any]],
    renamed: Container[str] = (),
) -> Iterator[str]:
    """Say of each new group whose copy it is, and name what it does not or should not share."""
    old, new = dict(_list_groups(before)), dict(_list_groups(after))
    for noun, name in (key for key in new if key not in old and key[1] not in renamed):
        own = _list_settings(new[noun, name])
        siblings = {key[1]: new.get(key, old[key]) for key in old if key[0] == noun}
        differing = {
            other: [key for key in settings | own if settings.get(key) != own.get(key)]
            for other, settings in zip(
                siblings, map(_list_settings, siblings.values()), strict=True
            )
        }
        like = min(differing, key=lambda other: len(differing[other]), default=None)
        if like is None or len(differing[like]) > _MOST_DIFFERENCES:
            continue
        stale = _list_zones(siblings[like]) - _list_zones(new[noun, name]) | {like}
        parts = {
            "It has its own {}.": [key for key in differing[like] if key in own],
            "It leaves out {}. Set another value if it needs one.": [
                key for key in differing[like] if key not in own
            ],
            "Review {}, where it still names that sibling or its AZ.": [
                key
                for key, value in own.items()
                if any(
                    value == word or (_ZONE.match(word) and word in str(value)) for word in stale
                )
            ],
        }
        notes = [text.format(join_words(keys)) for text, keys in parts.items() if keys]
        if notes or noun == "group":
            yield printable(" ".join((f'The new {noun} "{name}" copies "{like}".', *notes)), 900)


def _list_groups(documents: Sequence[Mapping[str, Any]]) -> Iterator[tuple[tuple[str, str], Tree]]:
    for document in documents:
        if document.get("kind") in _GROUP_KINDS:
            yield ("group", str(get_nested(document, "metadata", "name"))), dict(document)
        for key in ("managedNodeGroups", "nodeGroups"):
            for group in list_nested_mappings(document, key):
                yield ("group", str(group.get("name"))), dict(group)
        for subnet in list_nested_mappings(document.get("spec"), "subnets"):
            yield ("subnet", str(subnet.get("name"))), dict(subnet)
        if isinstance(resources := document.get("Resources"), dict):
            for name, resource in resources.items():
                if noun := _RESOURCE_NOUNS.get(str(get_nested(resource, "Type"))):
                    yield (noun, name), resource


def _list_zones(group: Tree) -> set[str]:
    """Return the AZs that a group's name and place mention."""
    own = (str(value) for key, value in _flatten(group) if _is_own_key(key))
    return {zone for value in own for zone in _ZONE.findall(value)}


def _list_settings(group: Tree) -> dict[str, Any]:
    return {key: value for key, value in _flatten(group) if not _is_own_key(key)}


def _is_own_key(key: str) -> bool:
    return bool(_OWN_KEYS.search(key)) and not _LABEL_KEYS.search(key)


def _flatten(value: Any, path: str = "") -> Iterator[tuple[str, Any]]:
    """Yield the values by dotted key. A list or a CloudFormation function is one value."""
    if isinstance(value, Mapping) and not any(k == "Ref" or "Fn::" in str(k) for k in value):
        for key, each in value.items():
            yield from _flatten(each, f"{path}.{key}" if path else str(key))
    else:
        yield path, value
