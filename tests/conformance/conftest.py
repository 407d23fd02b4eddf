"""Fixtures shared by the conformance tests."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.support.opentofu import OpenTofu, run_opentofu
from tests.support.scheduler.cluster import SchedulerCluster, run_scheduler_cluster


@pytest.fixture(scope="module")
def tofu() -> Iterator[OpenTofu]:
    """OpenTofu with the real AWS provider, and one mock account for each test module."""
    with run_opentofu() as opentofu:
        yield opentofu


@pytest.fixture(scope="module")
def scheduler() -> Iterator[SchedulerCluster]:
    """A control plane with kube-scheduler. It stops with the module, because it is never idle."""
    with run_scheduler_cluster() as cluster:
        yield cluster
