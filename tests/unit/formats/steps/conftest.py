import pytest

from tests.unit.formats.steps.sandbox import Sandbox


@pytest.fixture
def empty(tmp_path):
    """An account without the cluster."""
    return Sandbox(tmp_path)


@pytest.fixture
def earlier(empty):
    """A cluster that an earlier folder created, without a mark or receipts."""
    return empty.set(cluster=True, api=True)


@pytest.fixture
def running(earlier):
    """A cluster on which a run has finished."""
    return earlier.set(receipts="finished")
