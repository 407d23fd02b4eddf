import pytest

from advisor.actions.context import Context
from advisor.actions.loading.load import add_manifests, load
from advisor.actions.loading.manifests import read_manifests


@pytest.fixture(scope="session")
def context():
    return Context.create()


@pytest.fixture
def open_cluster(tmp_path, context):
    """Write a cluster's file and its pods, and load both."""

    def open_files(text, pods=None, name="cluster.yaml"):
        folder = tmp_path / "cluster"
        folder.mkdir(exist_ok=True)
        (folder / name).write_text(text)
        cluster = load(folder if name.endswith(".tf") else folder / name, context)
        if pods is None:
            return cluster
        (tmp_path / "pods.json").write_text(pods)
        loaded = read_manifests([str(tmp_path / "pods.json")])
        return add_manifests(cluster, loaded, for_sizing=True)

    return open_files
