"""The Terraform export of each EKS preset, file by file. Update with UPDATE_GOLDEN=1."""

import os
import shutil
from pathlib import Path

import pytest

from advisor import __version__, presets
from advisor.catalog import bundled
from advisor.formats.writing import export

GOLDEN = Path(__file__).resolve().parents[3] / "golden" / "terraform"


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", ["eks-standard", "eks-auto", "eks-private", "spot-saver"])
def test_export_matches_the_golden_files(preset):
    result = export("terraform", presets.load(preset), bundled())
    texts = {
        file.name: file.text.replace(f"k8s-advisor {__version__}", "k8s-advisor V")
        for file in (*result.apart, *result.files)
    }
    folder = GOLDEN / preset
    if os.environ.get("UPDATE_GOLDEN"):
        shutil.rmtree(folder, ignore_errors=True)
        for name, text in texts.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text, encoding="utf-8")
    assert texts == {
        path.relative_to(folder).as_posix(): path.read_text(encoding="utf-8")
        for path in folder.rglob("*")
        if path.is_file()
    }


@pytest.mark.slow
def test_the_flow_log_role_can_write_to_the_log_streams():
    """Unlike in CloudFormation, the ARN of a log group has no ":*" and matches no stream."""
    text = export("terraform", presets.load("eks-standard"), bundled()).text
    assert 'Resource = "${aws_cloudwatch_log_group.flows.arn}:*"' in text
