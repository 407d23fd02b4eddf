"""Turn a design change into edits to the user's eksctl config.

A config can express the same design with different names and fields. Exports are converted to the
user's names and fields before they are compared with the file.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Any, Final

from advisor.formats.editing.corrected_values import is_az_rebalance_turned_off
from advisor.formats.editing.group_copies import (
    Identity,
    copy_sibling,
    differs_only_in_place,
    relabel,
    remove_keys,
)
from advisor.formats.eksctl.access_edits import align_access, identify_element
from advisor.formats.reader_context import get_nested, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.formats.yaml.merge import DocumentEdit, compute_three_way_edits
from advisor.formats.yaml.splice import NotMergedError
from advisor.plan.network.eksctl_network import needs_network_stack
from advisor.plan.network.pod_subnets import list_new_pod_subnets

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.model.design import Design

_GROUPS: Final = ("managedNodeGroups", "nodeGroups")
_ACCOUNTS: Final = ("serviceAccounts", "podIdentityAssociations")
_TYPES: Final = ("instanceType", "instanceTypes", "instancesDistribution")
_FIELDS_REQUIRING_VOLUME_SIZE: Final = frozenset(
    {"volumeEncrypted", "volumeKmsKeyID", "volumeName"}
)
"""Volume fields that eksctl accepts only together with ``volumeSize``."""
_PLACEMENT_FIELDS: Final = frozenset({"availabilityZones", "subnets", "localZones"})
"""Fields that set a node group's placement."""
_ZONAL_FIELDS: Final = ("capacityReservation.capacityReservationTarget", "placement", "outpostARN")
_LABELS: Final = ("labels", "tags", "taints", "instanceName", "instancePrefix")
_DESIRED: Final = "desiredCapacity"
_LIMITS: Final = ("minSize", "maxSize")
_SSH_KEY_FIELDS: Final = ("publicKeyName", "publicKeyPath", "publicKey")
_ALL_LOGS: Final = ("all", "*")


def compute_edits(
    documents: Sequence[Tree],
    base: list[Tree],
    ours: list[Tree],
    designs: tuple[Design, Design],
    catalog: Catalog,
) -> tuple[DocumentEdit, ...]:
    """Return the edits from export ``base`` to ``ours`` in the user's names; see ``Rewriter``."""
    del catalog
    if len({(needs_network_stack(d), list_new_pod_subnets(d)) for d in designs}) > 1:
        raise NotMergedError(
            "Cannot update the eksctl config: eksctl cannot create these subnets.",
            hint="Create them separately, and list them with their IDs in the design.",
        )
    theirs = documents[0]
    before, after = dict(base[0]), dict(ours[0])
    _preserve_all_logs_shorthand(theirs, before, after)
    for key in _GROUPS:
        groups = _list_named_groups(theirs.get(key))
        for tree, design in zip((before, after), designs, strict=True):
            if isinstance(tree.get(key), list):
                zones = set(design.placement.zones)
                tree[key] = [
                    _align_group_with_user_config(each, groups, zones) for each in tree[key]
                ]
        _add_empty_groups_to_base(groups, before, after, key)
        _disable_ssh_explicitly(groups, before, after, key)
        _omit_implied_limits(groups, before, after, key)
        _restore_az_rebalance(before.get(key), designs)
        _inherit_sibling_settings(groups, before, after, key)
    _ensure_volume_size_is_written(theirs, before, after)
    _merge_service_accounts(theirs, before, after)
    align_access(theirs, before, after)
    return compute_three_way_edits(
        documents, [before, *base[1:]], [after, *ours[1:]], called=identify_element
    )


def _list_named_groups(groups: Any) -> list[Tree]:
    """Return the user's node groups whose name is text. No exported group matches the others."""
    return [group for group in _iter_mappings(groups) if isinstance(group.get("name"), str)]


def _align_group_with_user_config(exported: Tree, theirs: Sequence[Tree], zones: set[str]) -> Tree:
    """Give an exported node group the name and instance type fields of the user's group."""
    for stated in theirs:
        name = stated["name"]
        if exported["name"] in (name, slugify_name(name)):
            return _align_instance_type_fields(
                _omit_implicit_zones(exported, stated, zones) | {"name": name}, stated
            )
    return _omit_implicit_zones(exported, {}, zones)


def _omit_implicit_zones(exported: Tree, stated: Tree, zones: set[str]) -> Tree:
    """Omit a list of all AZs if the user's group sets no placement and so uses all of them."""
    if set(exported.get("availabilityZones", ())) != zones or not _PLACEMENT_FIELDS.isdisjoint(
        stated
    ):
        return exported
    return {key: value for key, value in exported.items() if key != "availabilityZones"}


def _add_empty_groups_to_base(theirs: Sequence[Tree], base: Tree, ours: Tree, key: str) -> None:
    """Add the user's zero-size groups, which exports omit, to ``base`` with their types."""
    names = {each["name"] for each in base.get(key) or []}
    wanted = {each["name"] for each in ours.get(key) or []}
    added = [
        {field: stated[field] for field in ("name", *_TYPES) if field in stated}
        for stated in theirs
        if stated["name"] in wanted - names
    ]
    if added:
        base[key] = [*(base.get(key) or []), *added]


def _disable_ssh_explicitly(theirs: Sequence[Tree], base: Tree, ours: Tree, key: str) -> None:
    """Write ``allow: false`` for a group with a key, for which eksctl enables SSH by default."""
    had_ssh = {group["name"] for group in _iter_mappings(base.get(key)) if "ssh" in group}
    with_key = {
        group["name"]
        for group in theirs
        if any(get_nested(group, "ssh", field) for field in _SSH_KEY_FIELDS)
    }
    for group in _iter_mappings(ours.get(key)):
        if group["name"] in had_ssh & with_key:
            group.setdefault("ssh", {"allow": False})


def _omit_implied_limits(theirs: Sequence[Tree], base: Tree, ours: Tree, key: str) -> None:
    """Leave the limits of a fixed group to eksctl, which takes them from ``desiredCapacity``."""
    fixed = {g["name"] for g in theirs if g.keys() & {*_LIMITS, _DESIRED} == {_DESIRED}}
    for group in _iter_mappings(ours.get(key)):
        if group["name"] in fixed and all(group.get(k) == group.get(_DESIRED) for k in _LIMITS):
            old = (each for each in _iter_mappings(base.get(key)) if each["name"] == group["name"])
            group |= {limit: each[limit] for each in old for limit in _LIMITS if limit in each}


def _restore_az_rebalance(base_groups: Any, designs: tuple[Design, Design]) -> None:
    """Drop the suspension that an export adds on its own, so that the edit has to write it."""
    for group in _iter_mappings(base_groups):
        if is_az_rebalance_turned_off(slugify_name(group["name"]), *designs):
            group.pop("asgSuspendProcesses", None)


def _ensure_volume_size_is_written(theirs: Tree, base: Tree, ours: Tree) -> None:
    """Force a ``volumeSize`` edit on self-managed groups whose new volume fields require it."""
    stated = {group["name"]: group for group in _list_named_groups(theirs.get("nodeGroups"))}
    before = {each["name"]: each for each in _iter_mappings(base.get("nodeGroups"))}
    for wanted in _iter_mappings(ours.get("nodeGroups")):
        name = wanted["name"]
        was = before.get(name, {})
        if not _FIELDS_REQUIRING_VOLUME_SIZE.isdisjoint(
            _find_changed_keys(was, wanted)
        ) and "volumeSize" not in stated.get(name, {}):
            was.pop("volumeSize", None)


def _find_changed_keys(before: Tree, after: Tree) -> set[str]:
    return {key for key, value in after.items() if before.get(key) != value}


def _inherit_sibling_settings(theirs: Sequence[Tree], base: Tree, ours: Tree, key: str) -> None:
    """Copy the user's settings to each new node group from an existing group in the same pool.

    A group that is split by AZ thereby keeps its IAM, bootstrap and SSH settings.
    """
    before = {each["name"]: each for each in _iter_mappings(base.get(key))}
    stated = {group["name"]: group for group in theirs if group["name"] in before}
    groups: list[Tree] = ours.get(key) or []
    for i, group in enumerate(groups):
        if group["name"] in before:
            continue
        pool = _identify_group(group).pool
        siblings = [name for name in stated if _identify_group(before[name]).pool == pool]
        siblings += (name for name in stated if differs_only_in_place(group, before[name]))
        if siblings:
            groups[i] = _copy_group(stated[siblings[0]], before[siblings[0]], group)


def _copy_group(stated: Tree, exported: Tree, wanted: Tree) -> Tree:
    copy = copy_sibling(stated, exported, wanted)
    old, new = _identify_group(exported), _identify_group(wanted)
    remove_keys(copy, ["iam.instanceRoleName"])  # each group's stack would create this role
    if new.zone and new.zone != old.zone:
        remove_keys(copy, _ZONAL_FIELDS)
    if "availabilityZones" in wanted:
        copy.pop("subnets", None)  # eksctl accepts only one of the two
        copy["availabilityZones"] = wanted["availabilityZones"]
    return copy | {key: relabel(copy[key], old, new) for key in _LABELS if key in copy}


def _identify_group(group: Tree) -> Identity:
    zones = group.get("availabilityZones") or []
    return Identity(group["name"], zones[0] if len(zones) == 1 else "")


def _align_instance_type_fields(exported: Tree, stated: Tree) -> Tree:
    """Put a single instance type in the field that the user's group uses."""
    listed = exported.get("instanceTypes")
    rest = {key: value for key, value in exported.items() if key != "instanceTypes"}
    if "instanceType" in stated and isinstance(listed, list) and len(listed) == 1:
        return rest | {"instanceType": listed[0]}
    single = exported.get("instanceType")
    if single and isinstance(stated.get("instancesDistribution"), dict):
        rest = {key: value for key, value in exported.items() if key != "instanceType"}
        return rest | {"instancesDistribution": {"instanceTypes": [single]}}
    return exported


def _preserve_all_logs_shorthand(theirs: Tree, base: Tree, ours: Tree) -> None:
    """Keep the user's ``all`` or ``*`` log type while all log types remain enabled."""
    stated = get_nested(theirs, "cloudWatch", "clusterLogging", "enableTypes")
    logging = get_nested(base, "cloudWatch", "clusterLogging")
    if not isinstance(stated, list) or not isinstance(logging, dict):
        return
    if not any(each in _ALL_LOGS for each in stated if isinstance(each, str)):
        return
    wanted = get_nested(ours, "cloudWatch", "clusterLogging")
    same = isinstance(wanted, dict) and wanted.get("enableTypes") == logging.get("enableTypes")
    base["cloudWatch"] = {"clusterLogging": logging | {"enableTypes": list(stated)}}
    if same:
        ours["cloudWatch"] = {"clusterLogging": wanted | {"enableTypes": list(stated)}}


def _merge_service_accounts(theirs: Tree, base: Tree, ours: Tree) -> None:
    """Merge service account lists by namespace and name, keeping the user's entries."""
    for key in _ACCOUNTS:
        stated = get_nested(theirs, "iam", key)
        before, after = get_nested(base, "iam", key) or [], get_nested(ours, "iam", key) or []
        if not isinstance(stated, list) or before == after:
            continue
        gone = [_get_service_account_key(each) for each in before if each not in after]
        kept = [each for each in stated if _get_service_account_key(each) not in gone]
        known = [_get_service_account_key(each) for each in kept]
        wanted = kept + [
            each
            for each in after
            if each not in before and _get_service_account_key(each) not in known
        ]
        base["iam"] = base.get("iam", {}) | {key: stated}
        ours["iam"] = ours.get("iam", {}) | {key: wanted}
        if not wanted:
            del ours["iam"][key]


def _get_service_account_key(tree: Any) -> tuple[Any, Any]:
    """Return a service account's namespace and name."""
    metadata = get_nested(tree, "metadata") or {}
    return (
        get_nested(metadata, "namespace") or get_nested(tree, "namespace"),
        get_nested(metadata, "name") or get_nested(tree, "serviceAccountName"),
    )


def _iter_mappings(value: Any) -> Iterator[Tree]:
    if not isinstance(value, list):
        return
    for each in value:
        if isinstance(each, dict):
            yield each
