"""A package can add a reader. The plug-in under test is the example in CONTRIBUTING.md."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path

import pytest

from advisor.formats.registry import reader_names, writer_names

GUIDE = Path(__file__).parents[2] / "CONTRIBUTING.md"


@pytest.fixture(autouse=True)
def _installed(tmp_path, monkeypatch):
    examples = re.findall(r"```python\n(.*?)```", GUIDE.read_text("utf-8"), re.DOTALL)
    metadata = tmp_path / "site" / "acme-1.0.dist-info"
    metadata.mkdir(parents=True)
    (metadata / "METADATA").write_text("Metadata-Version: 2.1\nName: acme\nVersion: 1.0\n")
    (metadata / "entry_points.txt").write_text(
        "[k8s_advisor.formats]\nacme = acme_format:AcmeFormat\nabsent = not_installed:Format\n"
    )
    (metadata.parent / "acme_format.py").write_text(
        next(each for each in examples if "AcmeFormat" in each)
    )
    monkeypatch.syspath_prepend(metadata.parent)
    (tmp_path / "shop.yaml").write_text('acmeCluster: shop\nversion: "1.36"\ncolor: red\n')
    yield
    sys.modules.pop("acme_format", None)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("reference", ["shop.yaml", "."])
def test_check_reports_its_findings_and_none_about_unread_fields(run, reference):
    done = run("check", reference, "--format", "json")
    assert done.code == 1
    findings = [each for each in json.loads(done.out)["findings"] if each["state"] == "fires"]
    assert [(each["rule"], each["line"]) for each in findings] == [("ACME-002", 3)]


@pytest.mark.slow
def test_import_and_reopen(run):
    assert run("import", "-v", "shop.yaml", "--from", "acme").code == 0
    assert "Kubernetes 1.36" in run("cost", "-v", "shop").out


@pytest.mark.slow
@pytest.mark.parametrize("command", ["advise --in-place", "upgrade"])
def test_a_reader_without_patch_leaves_the_file_unchanged(run, command):
    text = 'acmeCluster: shop\nversion: "1.30"\n'
    Path("shop.yaml").write_text(text)
    done = run(*command.split(), "shop.yaml")
    assert done.code in (0, 1), done.err
    assert "terraform" not in (done.out + done.err).lower()
    assert Path("shop.yaml").read_text() == text


def test_a_reader_is_not_an_export_target():
    assert "acme" in reader_names()
    assert "acme" not in writer_names()


def test_naming_a_broken_plugin_shows_the_cause(run):
    done = run("import", "shop.yaml", "--from", "absent")
    assert done.code == 2
    assert "No module named 'not_installed'" in done.err
