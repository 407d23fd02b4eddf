"""The real kubelet and kubeadm reject what the bundled value rules reject.

No kubelet starts: it is told to exit on lock contention without a lock file, which it refuses right
after it has validated its configuration.
"""

import json
import subprocess

import pytest

from advisor.formats.importing.value_formats import load_value_rules
from tests.support.component_values import (
    KUBELET_COMBINATIONS,
    VALID_KUBELET,
    build_kubeadm_document,
    build_kubelet_document,
)
from tests.support.programs import require_program

pytestmark = [pytest.mark.conformance, pytest.mark.long, pytest.mark.needs("kubelet", "kubeadm")]

PASSED_VALIDATION = "cannot exit on lock file contention"
KUBELET_FAULTS = {
    name: {name: rule["invalid"]}
    for name, rule in load_value_rules("kubelet").items()
    if "invalid" in rule and not rule.get("late")
} | {name: fields for name, fields in KUBELET_COMBINATIONS.items() if name != "soft eviction"}


def run(program, document, folder, *arguments):
    path = folder / "config.json"
    path.write_text(json.dumps(document))
    command = [require_program(program), *arguments, f"--config={path}"]
    return subprocess.run(command, capture_output=True, text=True, check=False, timeout=120)


def is_accepted_by_kubelet(fields, folder):
    document = build_kubelet_document(fields) | {"volumePluginDir": str(folder)}
    folders = (f"--root-dir={folder}", f"--cert-dir={folder}")
    finished = run("kubelet", document, folder, *folders, "--exit-on-lock-contention")
    return PASSED_VALIDATION in finished.stderr


def test_kubelet_accepts_the_valid_settings(tmp_path):
    assert is_accepted_by_kubelet(VALID_KUBELET, tmp_path)


@pytest.mark.parametrize("name", KUBELET_FAULTS)
def test_kubelet_rejects(name, tmp_path):
    assert not is_accepted_by_kubelet(KUBELET_FAULTS[name], tmp_path)


def test_every_flag_exists():
    command = [require_program("kubelet"), "--help"]
    usage = subprocess.run(command, capture_output=True, text=True, check=True).stdout.split()
    flags = [f"--{rule['flag']}" for rule in load_value_rules("kubelet").values() if "flag" in rule]
    assert [flag for flag in flags if flag not in usage] == []


@pytest.mark.parametrize("field", load_value_rules("kubeadm"))
def test_kubeadm_rejects_only_the_invalid_value(field, tmp_path):
    codes = [
        run("kubeadm", build_kubeadm_document(field, valid=valid), tmp_path, "config", "validate")
        for valid in (True, False)
    ]
    assert [finished.returncode == 0 for finished in codes] == [True, False], codes
