"""Edits of each kind of field in the schema, including list items and mapping keys."""

from collections.abc import Mapping
from decimal import Decimal
from enum import Enum

from pydantic import BaseModel
from pydantic_core import to_jsonable_python

from tests.support.field_edits import OTHER_VALUES, WORKERS

_ROLE = "arn:aws:iam::111122223333:role/"
FILLED = {
    "notes": {"network.cni": "Decided in May."},
    "sources": ["A review"],
    "account.tags": {"acme.test/cost center": "007"},
    "placement.zone_ids": {"eu-central-1a": "euc1-az2"},
    "workload.applications": [{"name": "web", "replicas": 3, "registries": ["ghcr.io"]}],
    "identity.creator_admin": True,
    "identity.roles": [
        {"arn": f"{_ROLE}admin", "permissions": "admin"},
        {"arn": f"{_ROLE}shop", "permissions": "edit", "namespaces": ["shop"]},
    ],
    "addons.installed": [{"name": "kyverno", "version": "1.15.0"}],
    "addons.webhooks": [{"name": "policy"}],
    "assumptions.availability": {"zone.rate_per_year": 0.5},
    "assumptions.cost": {"metrics.observations_per_pod": 8},
    "waivers": [{"rule": "ETCD-006", "reason": "Planned", "who": "ops", "until": "2027-06-01"}],
    f"{WORKERS}.labels": {"acme.test/team": "a"},
    f"{WORKERS}.taints": [{"key": "acme.test/team", "value": "a", "effect": "PreferNoSchedule"}],
}
"""Gives the lists and mappings of a preset something to edit."""

_VALUES = OTHER_VALUES | {
    "goals.compliance": ["pci"],
    "goals.required_scenarios": ["node"],
    "workload.protocols": ["grpc"],
    "workload.shapes": [{"name": "shop/web.v2", "replicas": 2, "cpu_millicores": 100}],
    "addons.eks_capabilities": ["kro"],
    f"{WORKERS}.purchase": {"on-demand": 100},
}
_NEW_KEYS = {
    "notes": {f"{WORKERS}.max": "For the sale."},
    "placement.zone_ids": {"eu-central-1b": "euc1-az3"},
    "assumptions.cost": {"traffic.zone_aware_leak": 0.5},
    "assumptions.availability": {"zone.rate_per_year": [0.1, 0.5, 1]},
}
_NOT_EDITED = ("origin", "schema_version", "provisioner.tool", "control_plane.managed")


def group_edits_by_kind(design):
    """Return paths with other values, by section and by the kind of edit. Some are invalid."""
    kinds = {}
    for kind, path, value in _iter_edits(design, ""):
        place = path.partition("[")[0] if "[" in path else path.partition(".")[0]
        kinds.setdefault(f"{place}: {kind}", []).append((path, to_jsonable_python(value)))
    return kinds


def _iter_edits(value, path):
    if path in _NOT_EDITED:
        return
    if path in _VALUES:
        verb = "replace" if value else "set"
        yield f"{verb} {type(_VALUES[path]).__name__}", path, _VALUES[path]
    if isinstance(value, BaseModel):
        for name, inner in value:
            yield from _iter_edits(inner, f"{path}.{name}".lstrip("."))
    elif isinstance(value, Mapping) and value:
        key = next(iter(value))
        yield "add key", path, {**value, **_NEW_KEYS.get(path, {"example.com/a-b": "yes"})}
        yield "remove key", path, {name: each for name, each in value.items() if name != key}
        for other in _list_other_scalars(value[key]):
            yield "change entry", path, {**value, key: other}
    elif isinstance(value, tuple) and value:
        yield from _iter_list_edits(value, path)
    elif path not in _VALUES:
        kind = "choice" if isinstance(value, Enum) else type(value).__name__
        yield from ((kind, path, other) for other in _list_other_scalars(value))


def _iter_list_edits(items, path):
    last = items[-1]
    yield "remove item", path, items[:-1]
    yield "reorder", path, items[::-1]
    if isinstance(last, BaseModel):
        key, name = next(iter(last))
        yield "add item", path, [*items, to_jsonable_python(last) | {key: f"{name}2"}]
        yield from _iter_edits(last, f"{path}[{getattr(last, 'name', len(items) - 1)}]")
    else:
        yield from (("add value", path, [*items, other]) for other in _list_other_scalars(last))


def _list_other_scalars(value):
    if isinstance(value, bool):
        return [not value]
    if isinstance(value, Enum):
        return [other for other in type(value) if other is not value]
    if isinstance(value, int):
        return [value + 1]
    if isinstance(value, float | Decimal):
        return [value / 2]
    if isinstance(value, str):
        return [f"{value}2"]
    return [True, 2] if value is None else []
