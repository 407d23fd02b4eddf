"""Import a running EKS cluster from AWS, using only the read-only calls in ``policy``.

Start with ``read_live``.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from advisor.formats.import_result import ImportResult
from advisor.formats.live.policy import policy, policy_text

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.live.client import AwsRetrySettings

__all__ = ["SOURCE", "LiveCluster", "policy", "policy_text", "read_live"]

SOURCE = "EKS"
"""The source name of a live import."""


@dataclass(frozen=True, slots=True)
class LiveCluster:
    """The cluster to import. Without a Region, the profile's or environment's is used."""

    name: str
    region: str | None = None
    profile: str | None = None


def read_live(
    cluster: LiveCluster,
    *,
    catalog: Catalog,
    tell: Callable[[str], None] = lambda _: None,
    timing: AwsRetrySettings | None = None,
) -> ImportResult:
    """Import the cluster as a design. ``tell`` receives progress messages.

    Raises:
        ClusterUnavailable: the AWS request failed.
        NotFoundError: the cluster or Region does not exist.
        AdvisorError: no Region is set.
    """
    from advisor.formats.importer import import_from_design_tree
    from advisor.formats.live.client import ReadOnlyAwsClient, resolve_region
    from advisor.formats.live.fetch import fetch_cluster_resources
    from advisor.formats.live.reader import read_aws_responses
    from advisor.model.documents.baseline import record_baseline

    region = resolve_region(cluster, catalog)
    aws = ReadOnlyAwsClient(region, cluster.profile, timing)
    try:
        answers = fetch_cluster_resources(aws, cluster.name, tell)
    finally:
        aws.close()
    record = read_aws_responses(answers, cluster.name, region, catalog)
    imported = import_from_design_tree(
        record.tree, record.readings, SOURCE, f"eks:{cluster.name}", catalog
    )
    return replace(imported, design=record_baseline(imported.design))
