"""A kops cluster in several files gets the same edits as in one."""

from pathlib import Path

import pytest
import yaml

from tests.support.harmful_changes import KOPS

pytestmark = pytest.mark.slow

TEXT = KOPS["cluster.yaml"].replace('r6id.2xlarge, maxPrice: "1"', "r5.2xlarge")
CLUSTER, CONTROL_PLANE, NODES = TEXT.split("---\n")


def write_folder(texts):
    Path("kops").mkdir()
    for name, text in texts.items():
        Path("kops", name).write_text(text)


def read_documents(*paths):
    return [document for path in paths for document in yaml.safe_load_all(Path(path).read_text())]


@pytest.mark.long
@pytest.mark.parametrize("options", [("--rule", "SEC-001"), ("--saving", "instance-type:nodes")])
def test_each_edit_goes_to_the_file_of_its_document(run, options):
    groups = f"---\n# The instance groups\n{CONTROL_PLANE}---\n{NODES}"
    write_folder({"cluster.yaml": CLUSTER, "groups.yaml": groups})
    Path("one.yaml").write_text(TEXT)
    codes = [run("advise", name, *options, "--in-place").code for name in ("kops", "one.yaml")]
    assert codes[0] == codes[1]
    assert Path("one.yaml").read_text() != TEXT
    assert read_documents("kops/cluster.yaml", "kops/groups.yaml") == read_documents("one.yaml")
    assert Path("kops/groups.yaml").read_text().startswith("---\n# The instance groups\n")


def test_a_misspelled_key_is_corrected_in_its_own_file(run):
    misspelled = NODES.replace("machineType", "machinetype")
    write_folder({"a.yaml": CLUSTER, "b.yaml": CONTROL_PLANE, "c.yaml": misspelled})
    run("advise", "kops", "--warnings", "--in-place")
    assert read_documents("kops/c.yaml")[0]["spec"]["machineType"] == "r5.2xlarge"


@pytest.mark.long
def test_another_cluster_in_the_same_files_is_kept(run):
    other = TEXT.replace("shop.example.com", "blog.example.com").split("---\n")
    clusters = "---\n".join((CLUSTER, other[0]))
    groups = "---\n".join((*other[1:], CONTROL_PLANE, NODES))
    write_folder({"clusters.yaml": clusters, "groups.yaml": groups})
    options = ("--cluster", "shop.example.com", "--saving", "instance-type:nodes", "--in-place")
    assert run("advise", "kops", *options).code == 0
    assert Path("kops/clusters.yaml").read_text() == clusters
    edited = groups.replace(NODES, NODES.replace("r5.2xlarge", "r6a.2xlarge"))
    assert Path("kops/groups.yaml").read_text() == edited


@pytest.mark.long
def test_encryption_is_enabled_only_by_name_and_with_the_step_that_creates_its_secret(run):
    Path("one.yaml").write_text(TEXT)
    unnamed = run("fix", "one.yaml")
    assert "encryptionConfig" not in unnamed.out
    assert "encryptionconfig secret exists" in " ".join(unnamed.err.split())
    done = run("fix", "one.yaml", "--in-place", "--rule", "SEC-001")
    assert "encryptionConfig: true" in Path("one.yaml").read_text()
    assert "kops create secret encryptionconfig" in " ".join((done.out + done.err).split())


@pytest.mark.long
@pytest.mark.parametrize("is_located", [True, False])
def test_a_saved_import_is_written_back_to_the_file_of_each_document(run, is_located):
    write_folder({"a.yaml": CLUSTER, "b.yaml": CONTROL_PLANE, "c.yaml": NODES})
    run("import", "kops", "-o", "design.yaml")
    design = yaml.safe_load(Path("design.yaml").read_text())
    if not is_located:
        del design["origin"]["location"]
    design["nodes"]["pools"][0]["max"] = 77
    Path("design.yaml").write_text(yaml.safe_dump(design))
    Path("kops/c.yaml").write_text(f"# Edited since the import\n{NODES}")
    assert run("export", "kops", "design.yaml", "-o", "kops/a.yaml").code == 0
    assert [Path("kops", name).read_text() for name in ("a.yaml", "b.yaml")] == [
        CLUSTER,
        CONTROL_PLANE,
    ]
    assert Path("kops/c.yaml").read_text().startswith("# Edited since the import\n")
    assert read_documents("kops/c.yaml")[0]["spec"]["maxSize"] == 77
