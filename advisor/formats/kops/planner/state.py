"""What the planner knows of a kops cluster, from an export or from the user's manifests."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from advisor.formats.kops.draft import KopsExportContext
from advisor.formats.kops.planner.api_migration import ApiMigration
from advisor.formats.kops.planner.commands import KopsCluster
from advisor.formats.steps.calls import Call
from advisor.formats.steps.step import Prose, Step


class ClusterState(NamedTuple):
    """What a cluster should be. A folder and the user's manifests differ only in these values."""

    cluster: KopsCluster
    draft: KopsExportContext
    documents: Sequence[Mapping[str, Any]]
    region: str
    """Empty if it is unknown."""
    set_up: Sequence[Step]
    store_manifests: Step
    prepare_instances: Sequence[Step]
    """What needs the stored manifests, and must precede any new instance."""
    install_gateway_crds: Call | Prose
    mirror_assets: Sequence[Step] = ()
    """What needs the stored manifests, and must precede any ``kops update``."""
    api_migration: ApiMigration = ApiMigration()
    installs_addons: bool = False
    """Whether a script waits for the add-ons between the update and the last steps."""
