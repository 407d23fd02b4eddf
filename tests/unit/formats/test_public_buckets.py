"""The scripts read the account's S3 Block Public Access before they create a public bucket."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.exported_folders import ExportedFolder, answer_preset

IRSA = {"identity.irsa": True, "identity.discovery_store": "s3://keys"}
NO_SETTING = dict.fromkeys(
    ("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy", "RestrictPublicBuckets"), False
)


def export_to_account(path: Path, *settings: str) -> ExportedFolder:
    folder = ExportedFolder(path, "kops", answer_preset("ha-kops", IRSA))
    if settings:
        folder.toolbox.aws.public_access_block = NO_SETTING | dict.fromkeys(settings, True)
    return folder


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("setting", ["BlockPublicPolicy", "RestrictPublicBuckets"])
@pytest.mark.parametrize("script", ["prepare.sh", "preflight.sh"])
def test_a_script_stops_before_it_creates_anything(
    script: str, setting: str, tmp_path: Path
) -> None:
    folder = export_to_account(tmp_path, setting)
    run = folder.run(script)
    assert (run.code, folder.toolbox.aws.buckets) == (1, {})
    assert "Bucket keys must be public, which S3 Block Public Access forbids" in run.output
    assert "The bucket keys publishes" in (folder.path / "README.md").read_text()


@pytest.mark.long
@pytest.mark.parametrize("settings", [(), ("BlockPublicAcls", "IgnorePublicAcls")])
def test_an_account_may_block_public_acls(settings: tuple[str, ...], tmp_path: Path) -> None:
    folder = export_to_account(tmp_path, *settings)
    run = folder.run("prepare.sh")
    assert (run.code, "warning" in run.output) == (0, False), run.output
    assert "policy" in folder.toolbox.aws.buckets["keys"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("setting", "warns"), [("BlockPublicPolicy", False), ("RestrictPublicBuckets", True)]
)
def test_a_later_block_does_not_stop_a_change(setting: str, warns: bool, tmp_path: Path) -> None:
    folder = export_to_account(tmp_path, setting)
    folder.toolbox.aws.buckets["keys"] = {"policy"}
    run = folder.run("prepare.sh")
    assert (run.code, "must be public" in run.output) == (0, warns), run.output


@pytest.mark.slow
def test_settings_that_cannot_be_read_are_named(tmp_path: Path) -> None:
    run = export_to_account(tmp_path).run("preflight.sh", FAKE_FAILURE="get-public-access-block")
    assert run.code == 0, run.output
    assert "Not checked: whether the account lets bucket keys be public" in run.output


@pytest.mark.slow
def test_a_cluster_without_a_public_bucket_reads_no_settings(tmp_path: Path) -> None:
    folder = ExportedFolder(tmp_path, "kops", answer_preset("ha-kops", {"identity.irsa": False}))
    assert "s3control" not in (folder.path / "common.sh").read_text()
