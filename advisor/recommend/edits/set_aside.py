"""Keeps the answers that a later answer displaces, and brings them back when that one is changed.

External etcd displaces kops, for example, and a smaller number of AZs the subnets of the others.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Final

from advisor.catalog import Catalog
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
from advisor.recommend.answers.given import Given, read_given
from advisor.recommend.answers.patches import build_patch
from advisor.recommend.layouts import get_chosen_spot_share

MOVING_QUESTIONS: Final = ("region", "zones", "zone-count")
"""Their dependent changes move the other answers along, such as the AZs of the control plane."""
_REGION: Final = "placement.region"
_ZONES: Final = "placement.zones"
_VPC: Final = "network.vpc_id"
"""The key under which an existing VPC is set aside, whichever answer moved the design."""
_VPC_FIELDS: Final = (
    _REGION, _ZONES, "placement.zone_ids", _VPC, "network.subnets", "network.pod_subnets",
    "network.nat.gateway_id", "network.vpc_has_public_subnets",
)  # fmt: skip


def restore_vpc(design: Design, answer: Answer) -> Design:
    """Return ``design`` with the whole VPC that was set aside, if the answer stays in its Region.

    A return to that Region keeps the present number of AZs.
    """
    entry = design.origin.set_aside.get(_VPC)
    if entry is None or answer.decision.id not in MOVING_QUESTIONS or answer.holds_in(design):
        return design
    region = answer.value if answer.decision.id == "region" else design.placement.region
    if entry.values.get(_REGION) != region:
        return design
    values = {path: value for path, value in entry.values.items() if path in _VPC_FIELDS}
    try:
        moved = apply_changes(design, build_patch(design, _REGION, region))
        restored = _forget(apply_changes(moved, values), _VPC)
    except AdvisorError:  # the file was edited
        return design
    restored = record_given_fields(restored, list_given_fields(design).union(values))
    count = len(design.placement.zones)
    if answer.decision.id != "region" or count >= len(restored.placement.zones):
        return restored
    fewer = apply_changes(restored, build_patch(restored, _ZONES, restored.placement.zones[:count]))
    return _set_vpc_aside(restored, record_given_fields(fewer, list_given_fields(restored)))


def restore_answers(design: Design, answer: Answer, derive: Callable[[Given], Design]) -> Design:
    """Return ``design`` as it would be without the earlier answer to the same question."""
    path = answer.decision.path
    entry = design.origin.set_aside.get(path)
    if entry is None or path == _VPC or answer.holds_in(design):
        return design
    if path == "etcd.topology" and cluster_exists(design):
        return design  # the cluster holds the tool that built it
    if answer.value == Tool.CAPA and entry.values.get("etcd.topology") == EtcdTopology.DEDICATED:
        return design  # Cluster API accepts external etcd, but does not create it
    fields = list(filter(is_field, entry.values))
    others = list_given_fields(design) - {path, *entry.implied, *fields}
    design = _forget(design, path)
    try:
        values = {field: _read_value(entry, field, design) for field in fields}
        given = read_given(_keep_nodes_in_one_zone(design, values), others).add(values)
        if SPOT_SHARE in entry.values:
            given = given.add({SPOT_SHARE: entry.values[SPOT_SHARE]})
        restored = derive(given)
    except (AdvisorError, TypeError, ValueError):  # the file was edited, or the pods changed
        return design
    for field in filter(is_field, others):
        if paths.get(restored, field) != paths.get(design, field):
            return design  # a later answer needs what the earlier one brought
    return restored


def _read_value(entry: SetAside, field: str, design: Design) -> Value:
    """A fraction is kept as text."""
    value = entry.values[field]
    if isinstance(value, str) and not isinstance(paths.get_plain(design, field), str):
        with suppress(ValueError):
            return float(value)
    return value


def _keep_nodes_in_one_zone(design: Design, values: Mapping[str, Value]) -> Design:
    """EKS has a second AZ even then, so only the node groups show that answer."""
    if _ZONES not in values or count_node_zones(design) > 1:
        return design
    pinned = pin_node_groups(design, list(design.placement.zones[:1]))
    return paths.replace(design, {_ZONES: values[_ZONES], **pinned})


def set_answers_aside(before: Design, after: Design, answer: Answer, catalog: Catalog) -> Design:
    """Return ``after`` with a record of what the answer displaced in ``before``."""
    path = answer.decision.path
    if answer.decision.id in MOVING_QUESTIONS:
        entries = after.origin.set_aside
        for field in _VPC_FIELDS:  # their earlier values belong to another place
            entries = _drop_field(entries, field)
        return _set_vpc_aside(before, update_origin(after, set_aside=entries))
    if path in _VPC_FIELDS:
        after = forget_vpc(after)
    entries = _drop_field(after.origin.set_aside, path)
    old, new = list_given_fields(before), list_given_fields(after)
    displaced = _list_displaced(before, after, old - {path})
    if SPOT_SHARE in old - new:
        displaced[SPOT_SHARE] = get_chosen_spot_share(before, catalog)
    implied = tuple(sorted(filter(is_field, new - old - {path})))
    if (displaced or implied) and path != _VPC:
        own = {path: paths.get_plain(before, path)} if path in old else {}
        entries[path] = SetAside(values=own | displaced, implied=implied)
    return update_origin(after, set_aside=entries)


def forget_vpc(design: Design) -> Design:
    """Return ``design`` without the VPC that was set aside."""
    return _forget(design, _VPC)


def _list_displaced(before: Design, after: Design, fields: frozenset[str]) -> dict[str, Value]:
    kept, displaced = list_given_fields(after), {}
    for path in sorted(filter(is_field, fields)):
        value = paths.get_plain(before, path)
        if path not in kept or value != paths.get_plain(after, path):
            displaced[path] = value
    return displaced


def _drop_field(entries: dict[str, SetAside], path: str) -> dict[str, SetAside]:
    """An answer that was given again is not brought back."""
    remaining = {}
    for key, entry in entries.items():
        if key in (_VPC, path):
            remaining[key] = entry
            continue
        values = {field: value for field, value in entry.values.items() if field != path}
        implied = tuple(field for field in entry.implied if field != path)
        if implied or values.keys() - {key}:
            remaining[key] = SetAside(values=values, implied=implied)
    return remaining


def _set_vpc_aside(before: Design, after: Design) -> Design:
    old, new = before.network, after.network
    loses_part = old.vpc_id != new.vpc_id or len(new.subnets) < len(old.subnets)
    if not loses_part or _VPC in after.origin.set_aside:
        return after
    given = list_given_fields(before) | {_REGION, _ZONES}
    entry = SetAside(values={p: paths.get_plain(before, p) for p in _VPC_FIELDS if p in given})
    return update_origin(after, set_aside={**after.origin.set_aside, _VPC: entry})


def _forget(design: Design, key: str) -> Design:
    entries = {path: entry for path, entry in design.origin.set_aside.items() if path != key}
    return update_origin(design, set_aside=entries)
