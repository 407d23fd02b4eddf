"""What the input shows about the pods of each node group."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

from advisor.catalog import Catalog, InstanceType
from advisor.changes.guards.billing import has_capacity_reservation
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.sections.shapes import PodShape
from advisor.model.vocabulary import PoolKind
from advisor.plan.capacity.node_templates import build_node_template
from advisor.plan.capacity.required_sizes import is_workload_assumed
from advisor.plan.layout import pool_zones
from advisor.plan.node_facts import list_unknown_pool_fields
from advisor.plan.nodes.node_groups import hosts_addons
from advisor.plan.pods.pod_sets import collect_cluster_pods
from advisor.savings.saving import MACHINES
from advisor.scheduling import is_eligible
from advisor.scheduling.eligibility import iter_label_requirements

_OPTIONAL_FIELDS: Final = ("min", "spot_percent")
_DATA_WORDS: Final = frozenset(
    {
        "cache", "cassandra", "clickhouse", "data", "database", "db", "elasticsearch", "etcd",
        "kafka", "mongo", "mongodb", "monitoring", "mysql", "opensearch", "postgres", "postgresql",
        "prometheus", "rabbitmq", "redis", "stateful", "storage",
    }
)  # fmt: skip


class GroupUsage(NamedTuple):
    """A node group whose cost is known, and the workloads that may run on it."""

    pool: NodePool
    instance: InstanceType
    """The first instance type, which the cost estimate uses."""
    zone_count: int
    shapes: tuple[PodShape, ...] | None
    """The workloads that it admits, without DaemonSets; None if the pods are unknown."""
    machines_setting: str
    """The name by which ``--hold`` locks its instance types and sizes."""
    unknown_fields: frozenset[str]
    """Those of its size limits and purchase fields that hold an import's placeholder."""

    def path(self, field: str) -> str:
        """Return the design path of one of the group's fields."""
        return f"nodes.pools[{self.pool.name}].{field}"

    @property
    def hosts_addons(self) -> bool:
        """Whether the add-ons rely on the group."""
        return hosts_addons(self.pool)

    @property
    def holds_data(self) -> bool:
        """Whether stateful pods can run on it, or its name or labels say so.

        The name counts even if the pods are known, because manifests lack the pods of operators.
        """
        return (
            self.pool.hosts_zonal_volumes
            or self._is_named_for_data
            or any(shape.stateful for shape in self.shapes or ())
        )

    @property
    def lacks_its_pods(self) -> bool:
        """Whether it is named for a database, but no loaded pod is stateful or selects it."""
        if self.shapes is None or not self._is_named_for_data:
            return False
        own = {self.pool.name, *self.pool.labels.values()}
        return not any(
            shape.stateful
            or any(not own.isdisjoint(rule.values) for rule in iter_label_requirements(shape))
            for shape in self.shapes
        )

    @property
    def _is_named_for_data(self) -> bool:
        pool = self.pool
        words = re.findall("[a-z]+", " ".join((pool.name, *pool.labels, *pool.labels.values())))
        return not _DATA_WORDS.isdisjoint(words)


def list_group_usage(design: Design, catalog: Catalog) -> list[GroupUsage]:
    """Return the EC2 node groups whose nodes are known, and cost less if they change."""
    unknown = {
        path
        for field in ("instance_types", "desired", *_OPTIONAL_FIELDS)
        for path in list_unknown_pool_fields(design, field)
    }
    shapes = [shape for shape in design.workload.shapes if shape.kind != "DaemonSet"]
    knows_pods = bool(shapes) and not is_workload_assumed(design)
    pods, groups = collect_cluster_pods(design, catalog), []
    for pool in design.nodes.pools:
        instance = catalog.instance_type(pool.instance_types[0])
        if instance is None or pool.kind == PoolKind.FARGATE or not pool.desired:
            continue
        prefix = f"nodes.pools[{pool.name}]."
        fields = frozenset(path.removeprefix(prefix) for path in unknown if path.startswith(prefix))
        if not fields.issubset(_OPTIONAL_FIELDS) or has_capacity_reservation(pool, design):
            continue
        template = build_node_template(pool, design, catalog, pods) if knows_pods else None
        admitted = tuple(s for s in shapes if is_eligible(s, template)) if template else None
        setting = MACHINES if len(design.nodes.pools) == 1 else f"{MACHINES}:{pool.name}"
        zone_count = len(pool_zones(pool, design))
        groups.append(GroupUsage(pool, instance, zone_count, admitted, setting, fields))
    return groups
