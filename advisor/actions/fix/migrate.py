"""Plan the migration of a kube-aws cluster to a maintained tool."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from advisor.actions.fix.advise import read_original
from advisor.actions.loading.cluster import Cluster
from advisor.formats.kube_aws.migration import (
    MIGRATION_PATHS,
    MigrationPlan,
    build_migration_plan,
    build_successor_design,
)
from advisor.model.design import Design
from advisor.model.vocabulary import Tool


@dataclass(frozen=True, slots=True)
class MigrationResult:
    """The migration steps, and the replacement design for each candidate tool."""

    cluster: Cluster
    migration: MigrationPlan
    successors: Mapping[str, Design]


def plan_migration(cluster: Cluster, tool: str | None = None) -> MigrationResult:
    """Plan the migration to ``tool``, by default to both kops and EKS."""
    cluster.require_known_pods()
    _, imported = read_original(cluster)
    tools = (Tool(tool),) if tool else MIGRATION_PATHS
    successors = {
        each.value: build_successor_design(cluster.design, each, cluster.context.catalog)
        for each in tools
    }
    return MigrationResult(cluster, build_migration_plan(imported), successors)
