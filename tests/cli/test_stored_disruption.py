"""Manifests change the NodePools of a stored design only if the user asks for it."""

import pytest
import yaml

from advisor import presets
from advisor.__main__ import main
from advisor.model.documents.comments import write_keeping_comments
from tests.cli.test_what_runs import build_job


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("start", "options", "changes"),
    [
        ("old.yaml", ["--no-input"], False),
        ("old.yaml", ["--no-input", "--answer", "runs=jobs"], True),
        ("old.yaml", ["--recommended"], True),
        ("spot-saver", ["--no-input"], True),
    ],
)
def test_the_policy_is_kept_or_offered(start, options, changes, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "old.yaml").write_text(write_keeping_comments(presets.load("spot-saver"), ""))
    (tmp_path / "jobs.yaml").write_text(yaml.safe_dump(build_job(parallelism=2)))
    assert main(["ask", start, "--load", "jobs.yaml", *options]) == 0
    status = " ".join(capsys.readouterr().err.split())
    assert ("consolidates only empty nodes" in status) is changes
    assert ("ask old.yaml --answer runs=jobs" in status) is not changes
