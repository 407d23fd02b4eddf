"""Apply the changes made to a design since its live import to the running resources.

Only settings that AWS updates in place are applied.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass
from typing import Any, Final

from advisor.formats.aws.writing.features import TIERS
from advisor.formats.aws.writing.nodes.pools import EKS_TAINT_EFFECTS
from advisor.formats.coverage import Field, fields
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.reader_context import slugify_name
from advisor.formats.terraform.takeover.blocks import AddressedResource
from advisor.formats.terraform.takeover.resources import ADDON, CLUSTER, LOG_GROUP, NODE_GROUP
from advisor.formats.terraform.writing.nodes import plan_node_group_resources
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool

_POOL: Final = "nodes.pools[]."
_ABSENT: Final = object()
_SETTINGS: Final[Mapping[str, tuple[str, str, Callable[[Any], Any]]]] = {
    "control_plane.logs": (CLUSTER, "enabled_cluster_log_types", lambda v: sorted(map(str, v))),
    "control_plane.deletion_protection": (CLUSTER, "deletion_protection", bool),
    "control_plane.endpoint.public": (CLUSTER, "vpc_config.endpoint_public_access", bool),
    "control_plane.endpoint.private": (CLUSTER, "vpc_config.endpoint_private_access", bool),
    "control_plane.endpoint.public_cidrs": (
        CLUSTER,
        "vpc_config.public_access_cidrs",
        lambda cidrs: list(cidrs or ["0.0.0.0/0"]),
    ),
    "control_plane.support_type": (CLUSTER, "upgrade_policy.support_type", str.upper),
    "control_plane.zonal_shift": (CLUSTER, "zonal_shift_config.enabled", bool),
    "control_plane.tier": (
        CLUSTER,
        "control_plane_scaling_config.tier",
        lambda tier: TIERS.get(tier, "standard"),
    ),
    "observability.log_retention_days": (LOG_GROUP, "retention_in_days", lambda days: days),
}
"""Design fields, each with its resource type, argument and value conversion."""
_GROUP_ARGUMENTS: Final = {
    "min": "scaling_config.min_size",
    "max": "scaling_config.max_size",
    "auto_repair": "node_repair_config.enabled",
    "labels": "labels",
    "taints": "taint",
}


@dataclass(frozen=True, slots=True)
class Setting:
    """The argument of a running resource that a design field sets, and the design's value."""

    owner: AddressedResource
    argument: str
    value: Any

    @property
    def address(self) -> str:
        return f"{self.owner.address}.{self.argument}"


def list_changed_paths(design: Design, baseline: Design) -> set[str]:
    """Return the paths of the fields that were added, changed or removed since the import."""
    before, after = (
        {each.path: each.value for each in fields(one) if not each.path.startswith("origin.")}
        for one in (baseline, design)
    )
    return {
        path for path in before | after if before.get(path, _ABSENT) != after.get(path, _ABSENT)
    }


class SettingFinder:
    """Finds the arguments of running resources that correspond to design fields."""

    def __init__(
        self, draft: ExportDraft, baseline: Design, resources: Sequence[AddressedResource]
    ) -> None:
        self._resources = resources
        self._imported_pools = {pool.name: pool for pool in baseline.nodes.pools}
        self._families = plan_node_group_resources(draft)

    def find_settings(self, field: Field) -> list[Setting]:
        """Return the settings for ``field``; none if it cannot be changed in place."""
        if field.pattern in _SETTINGS:
            kind, argument, convert = _SETTINGS[field.pattern]
            return [Setting(each, argument, convert(field.value)) for each in self._list(kind)]
        if field.pattern == "addons.installed[].version":
            name = field.owners[-1].model_dump()["name"]
            addons = (
                e for e in self._list(ADDON) if e.resource.arguments.get("addon_name") == name
            )
            return [Setting(each, "addon_version", field.value) for each in addons]
        name = field.pattern.removeprefix(_POOL).partition("[")[0]
        pool = next((each for each in field.owners if isinstance(each, NodePool)), None)
        if pool is None or name not in _GROUP_ARGUMENTS or pool.name not in self._imported_pools:
            return []
        return self._find_group_settings(pool, name)

    def _list(self, kind: str) -> Iterator[AddressedResource]:
        return (each for each in self._resources if each.resource.type == kind)

    def _find_group_settings(self, pool: NodePool, name: str) -> list[Setting]:
        running: dict[str, list[AddressedResource]] = {}
        for each in self._list(NODE_GROUP):
            slug = slugify_name(str(each.resource.arguments.get("node_group_name")))
            running.setdefault(slug, []).append(each)
        parts = [part for e in self._families if e.pool.name == pool.name for part in e.parts]
        if any(len(running.get(part.name, ())) != 1 for part in parts):
            return []  # the design now has other node groups than those that run
        settings = []
        for part in parts:
            (owner,) = running[part.name]
            values = {
                "min": part.min,
                "max": part.max,
                "auto_repair": bool(pool.auto_repair),
                "labels": self._merge_labels(pool, owner),
                "taints": _convert_taints(pool),
            }
            settings.append(Setting(owner, _GROUP_ARGUMENTS[name], values[name]))
        return settings

    def _merge_labels(self, pool: NodePool, owner: AddressedResource) -> dict[str, str]:
        """Keep the running labels that the import left out of the design, such as eksctl's."""
        imported = self._imported_pools[pool.name].labels
        running = owner.resource.arguments.get("labels") or {}
        return {key: value for key, value in running.items() if key not in imported} | pool.labels


def _convert_taints(pool: NodePool) -> list[dict[str, Any]]:
    return [
        {"key": each.key, "value": each.value or None, "effect": EKS_TAINT_EFFECTS[each.effect]}
        for each in pool.taints
    ]


def apply_settings(
    resources: Sequence[AddressedResource], settings: Sequence[Setting]
) -> list[AddressedResource]:
    """Return copies of ``resources`` with ``settings`` applied. An empty value is removed."""
    arguments = {each.address: deepcopy(each.resource.arguments) for each in resources}
    for setting in settings:
        *blocks, name = setting.argument.split(".")
        target = arguments[setting.owner.address]
        for block in blocks:
            target = target.setdefault(block, {})
        target[name] = None if setting.value in ([], {}) else setting.value
    return [
        each._replace(
            resource=each.resource.model_copy(update={"arguments": arguments[each.address]})
        )
        for each in resources
    ]
