"""Reads a cluster's workloads from Kubernetes objects.

The input is a Pod listing (``kubectl get pods -A -o json``) or workload manifests, such as a
rendered chart. Only the fields that affect scheduling are kept.

Start with ``collector``, and then ``totals``.
"""

from __future__ import annotations

from collections.abc import Iterable
from io import BytesIO

from advisor.formats.workloads.summary import Application, WorkloadTotals

__all__ = ["Application", "WorkloadTotals", "calculate_workload_totals"]


def calculate_workload_totals(files: Iterable[tuple[str, str]]) -> WorkloadTotals:
    """Calculate the workload from (name, text) pairs.

    Raises:
        DocumentError: the files define no pods, or none of them can be read.
    """
    from advisor.formats.workloads.collector import ObjectCollector  # slow to import
    from advisor.formats.workloads.totals import compute_totals

    collector = ObjectCollector()
    for name, text in files:
        collector.read(BytesIO(text.encode(errors="replace")), name)
    return compute_totals(collector)
