"""Describe the edits of a kops cluster spec that can make a running cluster's data unusable."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.formats.kops.specs import find_cluster_spec
from advisor.formats.reader_context import list_nested_mappings
from advisor.formats.yaml.documents import Tree
from advisor.model.text import printable

_ETCD_QUOTA: Final = "ETCD_QUOTA_BACKEND_BYTES"
_DEFAULT_ETCD_QUOTA_BYTES: Final = 2 * 1024**3


def describe_manifest_risks(before: Sequence[Tree], after: Sequence[Tree]) -> Iterator[str]:
    """Yield the risks of edited manifests."""
    old, new = find_cluster_spec(before), find_cluster_spec(after)
    old_quotas = _read_etcd_quotas(old)
    for name, quota in _read_etcd_quotas(new).items():
        if quota < old_quotas.get(name, 0):
            yield (
                f'Check that the database of etcd cluster "{printable(name)}" is smaller than the '
                f"new quota of {quota / 1024**3:g} GiB. Above its quota, etcd rejects all writes."
            )


def _read_etcd_quotas(spec: Any) -> dict[str, int]:
    quotas = {}
    for cluster in list_nested_mappings(spec, "etcdClusters"):
        variables = list_nested_mappings(cluster.get("manager"), "env")
        value = next((str(e.get("value")) for e in variables if e.get("name") == _ETCD_QUOTA), "")
        quota = int(value) if value.isdecimal() else 0
        quotas[str(cluster.get("name"))] = quota or _DEFAULT_ETCD_QUOTA_BYTES
    return quotas
