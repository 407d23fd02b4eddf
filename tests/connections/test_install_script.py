"""The charts that an exported folder installs by script count as its Helm releases."""

from __future__ import annotations

from pathlib import Path

import pytest

from advisor.actions.loading.script_releases import build_script_source
from advisor.inputs.access import DiskAccess
from advisor.inputs.install_script import read_install_script
from tests.connections.bases import check_edited
from tests.connections.edits import replace_text

FUNCTION = "#!/usr/bin/env bash\nrender_values() { :; }\n"
COMMAND = "  install_chart web shop oci://example.com/nginx \\\n    --version 1.2.3"
SCRIPT = {"addons/install.sh": FUNCTION + COMMAND}
VALUES = {"addons/values/web.yaml": "clusterName: a"}


def write_files(folder: Path, files: dict[str, str]) -> None:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, "utf-8")


RELEASES = {
    "values": (SCRIPT | VALUES, "a", True),
    "overrides": (SCRIPT | VALUES | {"addons/overrides/web.yaml": "clusterName: b"}, "b", True),
    "missing values": (SCRIPT, None, False),
    "invalid values": (SCRIPT | {"addons/values/web.yaml": "a: ["}, None, False),
    "no values": (
        {"addons/install.sh": f"{FUNCTION}WITHOUT_VALUES='a web'\n{COMMAND}"},
        None,
        True,
    ),
    "flag": ({"addons/install.sh": f"{FUNCTION}{COMMAND} --set a=b"} | VALUES, "a", False),
}


@pytest.mark.parametrize(("files", "name", "has_all_values"), RELEASES.values(), ids=RELEASES)
def test_values_of_a_release(
    tmp_path: Path, files: dict[str, str], name: str | None, has_all_values: bool
) -> None:
    write_files(tmp_path, files)
    script = read_install_script(tmp_path, DiskAccess(None))
    assert script is not None
    (release,) = build_script_source(script).inventory.releases
    assert (release.name, release.namespace) == ("web", "shop")
    assert (release.chart, release.version) == ("nginx", "1.2.3")
    assert (release.values.get("clusterName"), release.has_all_values) == (name, has_all_values)


@pytest.mark.parametrize(
    "script",
    [
        pytest.param(f"#!/bin/sh\n{COMMAND}", id="not an export"),
        pytest.param(f"{FUNCTION}  #{COMMAND}", id="commented out"),
        pytest.param(f"{FUNCTION}  install_chart ../web shop nginx", id="path as a name"),
    ],
)
def test_script_installs_nothing(tmp_path: Path, script: str) -> None:
    write_files(tmp_path, {"addons/install.sh": script} | VALUES)
    assert read_install_script(tmp_path, DiskAccess(None)) is None


@pytest.mark.parametrize(
    ("provider", "command", "releases"),
    [
        ("clusterapi", "", ["web", "cluster-autoscaler"]),
        ("aws", "", ["web"]),
        ("clusterapi", "\n  install_chart cluster-autoscaler a b", ["web", "cluster-autoscaler"]),
    ],
)
def test_autoscaler_in_the_management_cluster_counts_once(
    tmp_path: Path, provider: str, command: str, releases: list[str]
) -> None:
    values = {"addons/values/cluster-autoscaler.yaml": f"cloudProvider: {provider}\n"}
    write_files(tmp_path, {"addons/install.sh": FUNCTION + COMMAND + command} | values)
    script = read_install_script(tmp_path, DiskAccess(None))
    assert script is not None
    assert [chart.release for chart in script.charts] == releases


@pytest.mark.slow
@pytest.mark.parametrize("key", ["region", "vpcId"])
def test_controller_without_a_value_needs_imds(key: str) -> None:
    edit = replace_text("addons/values/aws-load-*", f"{key}: .*")
    assert check_edited("eksctl/standard", [edit]).findings & {"EKSCTL-409", "LB-030"}
