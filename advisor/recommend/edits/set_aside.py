"""Saves the answers that a later answer displaces, and restores them when that one changes.

For example, choosing external etcd displaces the answer "kops", and going back to stacked etcd
restores it. Likewise, fewer AZs displace some subnets of an existing VPC.

``design.origin.set_aside`` maps the field of the later answer to an entry. The entry's ``values``
are the displaced answers. Its ``implied`` fields became given only through the later answer.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Final

from advisor.catalog import Catalog
from advisor.decisions.conditions import SELF_MANAGED_ONLY_TOOLS
from advisor.decisions.decision import Value
from advisor.decisions.questions.zone_count import pin_node_groups
from advisor.errors import AdvisorError
from advisor.model import paths
from advisor.model.changes import apply_changes
from advisor.model.derived_fields import (
    SPOT_SHARE,
    is_field,
    list_given_fields,
    record_given_fields,
    update_origin,
)
from advisor.model.design import Design, SetAside, cluster_exists
from advisor.model.queries.node_zones import count_node_zones
from advisor.model.vocabulary import EtcdTopology, Tool
from advisor.recommend.answers.applying import Answer
from advisor.recommend.answers.given import TOOL, Given, read_given
from advisor.recommend.answers.patches import build_patch
from advisor.recommend.layouts import get_chosen_spot_share

LOCATION_QUESTIONS: Final = ("region", "zones", "zone-count")
"""The questions about location. They adapt other answers, such as the control plane's AZs."""
_REGION: Final = "placement.region"
_ZONES: Final = "placement.zones"
_VPC: Final = "network.vpc_id"
"""The key under which an existing VPC is set aside, whichever answer moved the design."""
_VPC_FIELDS: Final[tuple[str, ...]] = (
    _REGION, _ZONES, "placement.zone_ids", _VPC, "network.subnets", "network.pod_subnets",
    "network.nat.gateway_id", "network.vpc_has_public_subnets",
)  # fmt: skip


def restore_vpc(design: Design, answer: Answer) -> Design:
    """Restore the VPC that was set aside, before an answer about the Region or the AZs.

    This happens only if the design ends up in the VPC's Region. A design that returns from another
    Region keeps its current number of AZs.
    """
    entry = design.origin.set_aside.get(_VPC)
    if entry is None or answer.decision.id not in LOCATION_QUESTIONS or answer.is_set_in(design):
        return design
    region = answer.value if answer.decision.id == "region" else design.placement.region
    if entry.values.get(_REGION) != region:
        return design
    vpc_values = {path: value for path, value in entry.values.items() if path in _VPC_FIELDS}
    try:
        moved = apply_changes(design, build_patch(design, _REGION, region))
        restored = _remove_entry(apply_changes(moved, vpc_values), _VPC)
    except AdvisorError:  # the saved values no longer suit the design
        return design
    restored = record_given_fields(restored, list_given_fields(design).union(vpc_values))
    if answer.decision.id == "region":
        return _limit_zone_count(restored, len(design.placement.zones))
    return restored


def _limit_zone_count(design: Design, zone_count: int) -> Design:
    """Keep only the first ``zone_count`` AZs, and set the whole VPC aside if it loses subnets."""
    zones = design.placement.zones
    if zone_count >= len(zones):
        return design
    reduced = apply_changes(design, build_patch(design, _ZONES, zones[:zone_count]))
    reduced = record_given_fields(reduced, list_given_fields(design))
    return _set_vpc_aside(design, reduced)


def restore_answers(design: Design, answer: Answer, derive: Callable[[Given], Design]) -> Design:
    """Restore the answers that were displaced by the earlier answer to the same question.

    ``answer`` itself is not applied. ``derive`` builds the design from the restored answers.
    """
    path = answer.decision.path
    entry = design.origin.set_aside.get(path)
    if entry is None or path == _VPC or answer.is_set_in(design):
        return design
    if path == "etcd.topology" and cluster_exists(design):
        return design  # a running cluster cannot go back to another tool
    if answer.value == Tool.CAPA and entry.values.get("etcd.topology") == EtcdTopology.DEDICATED:
        return design  # Cluster API accepts external etcd, but does not create it
    if _continues_on_eks(design, answer, entry):
        return design
    displaced_fields = list(filter(is_field, entry.values))
    other_given_fields = list_given_fields(design) - {path, *entry.implied, *displaced_fields}
    design = _remove_entry(design, path)
    try:
        values = {field: _read_saved_value(entry, field, design) for field in displaced_fields}
        given = read_given(_keep_nodes_in_one_zone(design, values), other_given_fields).add(values)
        if SPOT_SHARE in entry.values:
            given = given.add({SPOT_SHARE: entry.values[SPOT_SHARE]})
        restored = derive(given)
    except (AdvisorError, TypeError, ValueError):  # the saved answers no longer suit the design
        return design
    for field in filter(is_field, other_given_fields):
        if paths.get(restored, field) != paths.get(design, field):
            return design  # restoring would change another of the user's answers
    return restored


def _continues_on_eks(design: Design, answer: Answer, entry: SetAside) -> bool:
    """Return whether a tool is one more for EKS, and not the way back to a self-managed design."""
    if answer.decision.path != TOOL or answer.value in SELF_MANAGED_ONLY_TOOLS:
        return False
    is_earlier_tool = entry.values.get(TOOL) == answer.value
    had_external_etcd = entry.values.get("etcd.topology") == EtcdTopology.DEDICATED
    return design.control_plane.managed and not (is_earlier_tool or had_external_etcd)


def _read_saved_value(entry: SetAside, field: str, design: Design) -> Value:
    """Return a saved value. Entries store floats as text, so these are converted back."""
    value = entry.values[field]
    if isinstance(value, str) and not isinstance(paths.get_plain(design, field), str):
        with suppress(ValueError):
            return float(value)
    return value


def _keep_nodes_in_one_zone(design: Design, restored_values: Mapping[str, Value]) -> Design:
    """Pin the node groups of a single-AZ design to that AZ, if the list of AZs is restored.

    EKS always lists two AZs, so only pinned node groups show that the user chose one.
    """
    if _ZONES not in restored_values or count_node_zones(design) > 1:
        return design
    pinned_groups = pin_node_groups(design, list(design.placement.zones[:1]))
    return paths.replace(design, {_ZONES: restored_values[_ZONES], **pinned_groups})


def set_answers_aside(before: Design, after: Design, answer: Answer, catalog: Catalog) -> Design:
    """Return ``after`` with a record of what the answer displaced in ``before``."""
    path = answer.decision.path
    if answer.decision.id in LOCATION_QUESTIONS:
        entries = after.origin.set_aside
        for field in _VPC_FIELDS:  # their saved values belong to the former Region or AZs
            entries = _drop_field(entries, field)
        return _set_vpc_aside(before, update_origin(after, set_aside=entries))
    if path in _VPC_FIELDS:
        after = forget_vpc(after)
    entries = _drop_field(after.origin.set_aside, path)
    given_before = list_given_fields(before)
    given_after = list_given_fields(after)
    displaced = _list_displaced_answers(before, after, given_before - {path})
    if SPOT_SHARE in given_before - given_after:
        displaced[SPOT_SHARE] = get_chosen_spot_share(before, catalog)
    implied = tuple(sorted(filter(is_field, given_after - given_before - {path})))
    if (displaced or implied) and path != _VPC:
        earlier_answer = {path: paths.get_plain(before, path)} if path in given_before else {}
        entries[path] = SetAside(values=earlier_answer | displaced, implied=implied)
    return update_origin(after, set_aside=entries)


def forget_vpc(design: Design) -> Design:
    """Return ``design`` without the VPC that was set aside."""
    return _remove_entry(design, _VPC)


def _list_displaced_answers(
    before: Design, after: Design, fields: frozenset[str]
) -> dict[str, Value]:
    """Return the earlier values of those ``fields`` that changed or are no longer given."""
    still_given = list_given_fields(after)
    displaced = {}
    for path in sorted(filter(is_field, fields)):
        value = paths.get_plain(before, path)
        if path not in still_given or value != paths.get_plain(after, path):
            displaced[path] = value
    return displaced


def _drop_field(entries: dict[str, SetAside], path: str) -> dict[str, SetAside]:
    """Remove ``path`` from the entries of other answers, and drop those that become empty.

    The user has answered that field again, so its old value must not be restored.
    """
    remaining = {}
    for key, entry in entries.items():
        if key in (_VPC, path):
            remaining[key] = entry
            continue
        values = {field: value for field, value in entry.values.items() if field != path}
        implied = tuple(field for field in entry.implied if field != path)
        displaced_fields = values.keys() - {key}
        if implied or displaced_fields:
            remaining[key] = SetAside(values=values, implied=implied)
    return remaining


def _set_vpc_aside(before: Design, after: Design) -> Design:
    """Save the VPC of ``before`` in ``after``, if ``after`` has left it or has fewer subnets."""
    old, new = before.network, after.network
    loses_vpc_or_subnets = old.vpc_id != new.vpc_id or len(new.subnets) < len(old.subnets)
    if not loses_vpc_or_subnets or _VPC in after.origin.set_aside:
        return after
    given_fields = list_given_fields(before) | {_REGION, _ZONES}
    values = {path: paths.get_plain(before, path) for path in _VPC_FIELDS if path in given_fields}
    entry = SetAside(values=values)
    return update_origin(after, set_aside={**after.origin.set_aside, _VPC: entry})


def _remove_entry(design: Design, key: str) -> Design:
    entries = {path: entry for path, entry in design.origin.set_aside.items() if path != key}
    return update_origin(design, set_aside=entries)
