"""Folders that commit 7589e57a exported from an import, with the add-ons that nobody chose.

In two Regions, that release imported infra/cluster.yaml as saved.yaml, assuming the AZs a, b and c.
It exported that design for eksctl and CloudFormation, to folders of those names.
"""

import tarfile
from pathlib import Path

import pytest

from advisor import api
from advisor.actions.export_history.earlier_export import read_earlier_export
from tests.cli.test_export_of_imports import list_installed
from tests.cli.test_write_back import change

pytestmark = pytest.mark.slow


@pytest.fixture(params=["ap-northeast-1", "us-west-1"], autouse=True)
def region(request, run, monkeypatch):
    with tarfile.open(Path(__file__).parent / "folders" / "7589e57a.tar.xz") as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall()
    monkeypatch.chdir(request.param)
    return request.param


@pytest.mark.parametrize("tool", ["eksctl", "cloudformation"])
@pytest.mark.parametrize("source", ["saved.yaml", "infra/cluster.yaml", "the folder"])
def test_every_later_export_keeps_the_addons_and_azs(run, region, tool, source):
    installed = list_installed(tool)
    assert installed >= {"fluent-bit", "kube-prometheus-stack", "cluster-autoscaler", "labels"}
    for _ in range(2):
        done = run("export", tool, tool if source == "the folder" else source, "-o", f"{tool}/")
        assert done.code == 0, done.err
        assert list_installed(tool) == installed
        zones = read_earlier_export(Path(tool)).design.placement.zones
        assert zones == tuple(region + letter for letter in "abc")


def test_an_answer_removes_only_its_addon(run):
    installed = list_installed("eksctl")
    change({"observability.logging": "team"}, "saved.yaml")
    assert run("export", "eksctl", "saved.yaml", "-o", "eksctl/").code == 0
    assert list_installed("eksctl") == installed - {"fluent-bit"}


def test_a_folder_that_lost_its_record_keeps_them(run):
    installed = list_installed("eksctl")
    Path("eksctl/.k8s-advisor-files").unlink()
    assert run("export", "eksctl", "saved.yaml", "-o", "eksctl/", "--overwrite").code == 0
    assert list_installed("eksctl") == installed


def test_another_cluster_inherits_nothing(run):
    assert run("export", "terraform", "saved.yaml", "-o", "eksctl/", "--overwrite").code == 0
    assert "fluent-bit" not in list_installed("eksctl")


def test_the_stored_azs_are_no_edit_of_the_file(run):
    text = Path("infra/cluster.yaml").read_text()
    change({"nodes.pools[workers].max": 9}, "saved.yaml")
    done = run("export", "eksctl", "saved.yaml")
    assert done.out == text.replace("maxSize: 6", "maxSize: 9")
    assert "now read as" not in done.err
    assert run("export", "eksctl", "saved.yaml", "-o", "infra/cluster.yaml").code == 0
    assert Path("infra/cluster.yaml").read_text() == done.out
    assert api.load("saved.yaml").design.placement.zones[1].endswith("b")
    assert run("export", "eksctl", "saved.yaml").out == done.out


def test_a_conversion_warns_of_the_stored_az_until_it_is_corrected(run, region):
    assert f"assumed {region}b, which" in run("export", "cloudformation", "saved.yaml").err
    change({"placement.zones": [f"{region}a", f"{region}c"]}, "saved.yaml")
    assert f"{region}c" in run("export", "eksctl", "saved.yaml").out
    done = run("export", "cloudformation", "saved.yaml", "-o", "cloudformation/")
    assert "most accounts" not in done.err
    zones = read_earlier_export(Path("cloudformation")).design.placement.zones
    assert zones == (f"{region}a", f"{region}c")
