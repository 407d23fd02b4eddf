"""Apply manifests without resetting the size of autoscaled groups.

If an update has no replicas, Cluster API keeps the current number within the autoscaler's limits
(1.13: internal/webhooks/machinedeployment.go and machinepool.go).
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import replace

from advisor.formats.capa.planner.worker_groups import WORKER_KINDS
from advisor.formats.exporting.cluster_steps.common import COMMON
from advisor.formats.steps.calls import (
    Call,
    Word,
    call_function,
    call_program,
    expand_variable,
)

ManifestSource = Sequence[Word] | Call
"""The files, or the call that prints the manifests."""


def apply_manifests(source: ManifestSource, kept: Sequence[str] = ()) -> list[Call]:
    """Return the calls that apply ``source``, without the replicas of the ``kept`` groups."""
    command = ("create", "--dry-run=client", "--output", "json") if kept else ("apply",)
    into = "objects" if kept else ""
    if isinstance(source, Call):
        calls = [
            replace(source, into="manifest"),
            _pipe_variable("manifest", "kubectl", *command, "-f", "-", into=into),
        ]
    else:
        files = (word for file in source for word in ("-f", file))
        calls = [call_program("kubectl", *command, *files, into=into)]
    if not kept:
        return calls
    kinds, names = (", ".join(map(json.dumps, each)) for each in (WORKER_KINDS, kept))
    query = f"del(select((.kind | IN({kinds})) and (.metadata.name | IN({names}))).spec.replicas)"
    return [
        *calls,
        _pipe_variable("objects", "jq", query, into="objects"),
        _pipe_variable("objects", "kubectl", "apply", "-f", "-"),
    ]


def _pipe_variable(name: str, *command: str, into: str = "") -> Call:
    return call_function(COMMON, "pipe_text", expand_variable(name), *command, into=into)
