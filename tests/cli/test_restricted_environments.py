"""Commands in containers and CI jobs: no home, a read-only home, stale state and logged output."""

from __future__ import annotations

import difflib
import errno
import json
import os
import subprocess
import sys
from pathlib import Path
from random import Random

import pytest
import yaml

from advisor.errors import StorageError
from advisor.formats.editing.diff import unified_diff
from advisor.store import designs
from advisor.store.designs import DesignStore
from tests.cli.conftest import Run

CONFIG = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-central-1, version: "1.35"}
addons:
  - name: kube-proxy
    version: v1.35.0-eksbuild.2
    configurationValues: |
      {"podAnnotations": {"token": "hunter2"}}
managedNodeGroups:
  - name: web
    disableIMDSv1: false
    preBootstrapCommands:
      - echo hunter2 > /etc/token
"""


@pytest.fixture
def config(run: Run) -> Path:
    Path("cluster.yaml").write_text(CONFIG, encoding="utf-8")
    return Path("cluster.yaml")


@pytest.fixture
def no_home(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    def find_no_user(uid: int):
        raise KeyError(uid)

    for name in [name for name in os.environ if name.startswith("XDG_")]:
        monkeypatch.delenv(name)
    monkeypatch.delenv("HOME", raising=False)
    monkeypatch.delenv("K8S_ADVISOR_HOME")
    monkeypatch.setattr("pwd.getpwuid", find_no_user)


@pytest.fixture
def read_only_home(home: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    # Permissions would not stop root, as which CI jobs often run.
    def protect(function):
        def call(path, *arguments, **options):
            if Path(path).is_relative_to(home) and not Path(path).exists():
                raise OSError(errno.EROFS, "Read-only file system", str(path))
            return function(path, *arguments, **options)

        return call

    access = os.access
    monkeypatch.setattr(os, "mkdir", protect(os.mkdir))
    monkeypatch.setattr(os, "open", protect(os.open))
    monkeypatch.setattr(os, "access", lambda path, mode: Path(path) != home and access(path, mode))


@pytest.mark.slow
@pytest.mark.usefixtures("no_home")
def test_without_a_home_only_saving_by_name_fails(run: Run, config: Path) -> None:
    checked = run("check", "cluster.yaml", "--fail-on", "never")
    assert (checked.code, "data directory" in checked.err) == (0, False), checked.err
    assert run("import", "cluster.yaml", "-o", "shop.yaml").code == 0
    saved = run("import", "cluster.yaml")
    assert saved.code == 2
    assert "no home directory" in saved.err
    assert "K8S_ADVISOR_HOME" in saved.err
    assert sorted(file.name for file in Path().iterdir()) == [
        "cluster.yaml",
        "origins",
        "shop.yaml",
    ]


@pytest.mark.usefixtures("no_home")
def test_crash_without_a_home_has_no_traceback(run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("advisor.cli.run", lambda _: 1 / 0)
    crashed = run("check")
    assert crashed.code == 70
    assert "K8S_ADVISOR_DEBUG=1" in crashed.err
    assert not any(Path().iterdir())


@pytest.mark.long
@pytest.mark.usefixtures("read_only_home")
def test_files_are_written_with_a_read_only_home(run: Run, config: Path) -> None:
    assert run("import", "cluster.yaml", "-o", "shop.yaml").code == 0
    assert run("export", "eksctl", "shop.yaml", "--force").out == CONFIG
    run("fix", "2018-kops", "--rule", "ETCD-002", "-o", "fixed.yaml")
    assert Path("fixed.yaml").is_file()
    edited = run("advise", "cluster.yaml", "--rule", "NODE-013", "--in-place")
    assert "disableIMDSv1: true" in config.read_text(encoding="utf-8")
    assert "The previous version was not kept" in edited.err
    by_name = run("import", "cluster.yaml")
    assert by_name.code == 2
    assert "set K8S_ADVISOR_HOME" in by_name.err


@pytest.mark.usefixtures("read_only_home")
def test_failed_edit_is_undone_without_a_journal(run: Run, monkeypatch) -> None:
    write_file = designs.write_file

    def fill_disk(path: Path, data: bytes) -> None:
        if path.name == "b.tf":
            raise StorageError("the disk is full")
        write_file(path, data)

    for name in ("a.tf", "b.tf"):
        Path(name).write_text("old", encoding="utf-8")
    monkeypatch.setattr(designs, "write_file", fill_disk)
    with pytest.raises(StorageError):
        DesignStore().save_together({"a.tf": ("old", "new"), "b.tf": ("old", "new")})
    assert Path("a.tf").read_text(encoding="utf-8") == "old"


def test_file_is_replaced_without_fchmod(run: Run, config: Path, monkeypatch) -> None:
    monkeypatch.delattr(os, "fchmod")
    config.chmod(0o666)
    DesignStore().save("cluster.yaml", "new", overwrite=True)
    assert (config.read_text(encoding="utf-8"), config.stat().st_mode & 0o777) == ("new", 0o666)


def test_damaged_prices_are_named_also_in_a_cached_result(run: Run, home: Path) -> None:
    (home / "cache/prices").mkdir(parents=True)
    (home / "cache/prices/eu-central-1.json").write_text("{", encoding="utf-8")
    for _ in range(2):
        result = run("cost", "dev", "--format", "json")
        assert "eu-central-1.json" in result.err
        assert "bundled prices are used" in json.loads(result.out)["input_warnings"][0]


@pytest.mark.slow
def test_cached_result_follows_a_pack_on_the_python_path(run: Run, monkeypatch) -> None:
    def find_severities() -> list[str]:
        findings = json.loads(run("check", "dev", "--format", "json").out)["findings"]
        return [finding["severity"] for finding in findings if finding["rule"] == "acme/ACME-001"]

    assert find_severities() == []
    Path("site/acme/rules").mkdir(parents=True)
    run("rules", "new", "ACME-001", "--title", "Ours", "--pack", "site/acme/rules")
    Path("site/acme/__init__.py").touch()
    metadata = Path("site/acme-1.0.dist-info")
    metadata.mkdir()
    (metadata / "METADATA").write_text("Name: acme\nVersion: 1.0\n", encoding="utf-8")
    (metadata / "entry_points.txt").write_text("[k8s_advisor.rules]\nacme = acme:rules\n", "utf-8")
    monkeypatch.setattr(sys, "path", [str(Path("site").absolute()), *sys.path])
    [rule] = Path("site/acme/rules").rglob("ACME-*.yaml")
    document = yaml.safe_load(rule.read_bytes()) | {"when": "design.control_plane.count > 0"}
    for severity in ("warning", "error"):
        rule.write_text(yaml.safe_dump(document | {"severity": severity}), encoding="utf-8")
        assert find_severities() == [severity]


@pytest.mark.slow
@pytest.mark.parametrize(
    "command", [("import",), ("upgrade", "--to", "1.36"), ("advise", "--rule", "NODE-013")]
)
def test_json_has_no_scripts_or_addon_configuration(run: Run, config: Path, command) -> None:
    output = run(*command, "cluster.yaml", "--format", "json").out
    assert "hunter2" not in output
    data = json.loads(output)
    if command == ("import",):
        assert ["(hidden)"] in [reading["value"] for reading in data["readings"]]
    else:
        diff = data.get("steps", [data])[0]["diff"]
        subprocess.run(["patch", "-sp1", "-F0"], input=diff, text=True, check=True)
        assert config.read_text(encoding="utf-8") != CONFIG


def test_diff_equals_that_of_difflib() -> None:
    random = Random(1)
    for _ in range(200):
        old, new = (random.choices(["a\n", "b\n", "c\n"], k=random.randrange(20)) for _ in "12")
        expected = "".join(difflib.unified_diff(old, new, "a/f", "b/f"))
        assert unified_diff("f", "".join(old), "".join(new)) == expected
