"""Store something of every kind, as the program of this tree stores it, for later releases to open.

    python -m tests.released.store_data tests/released/0.1.0.zip

Run it in a tree of the release: `git worktree add --detach ../released v0.1.0`.
"""

from __future__ import annotations

import json
import os
import sys
import tempfile
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import pytest

MANIFEST = """\
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata: {name: shop.example.com}
spec: # ours since 2019
  cloudProvider: aws
  configBase: s3://example-state/shop.example.com
  kubernetesVersion: 1.33.4
  networkCIDR: 10.0.0.0/16
  networking: {calico: {}}
  subnets:
    - {name: a, zone: eu-central-1a, type: Public, cidr: 10.0.0.0/20}
  etcdClusters:
    - name: main
      etcdMembers: [{name: a, instanceGroup: control}]
    - name: events
      etcdMembers: [{name: a, instanceGroup: control}]
  kubeAPIServer: {auditLogMaxAge: 7}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: control, labels: {kops.k8s.io/cluster: shop.example.com}}
spec: {role: ControlPlane, machineType: m5.large, minSize: 1, maxSize: 1, subnets: [a]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: nodes, labels: {kops.k8s.io/cluster: shop.example.com}}
spec: {role: Node, machineType: m5.large, minSize: 2, maxSize: 4, subnets: [a]}
"""
SETTINGS = """\
theme = "nord"
region = "eu-central-1"
fail_on = "warning"
profile = "production"

[severity]
STO-010 = "off"
IAM-002 = "error"

[availability]
"instance.rate_per_year" = 0.5

[discounts]
ec2 = 0.12
"""
WAIVER = """\
waivers:
  - rule: CP-009
    reason: We move in May
    who: platform team
    until: "2099-12-31"
"""
AT = ("--at", "2026-12-01")


RELEASES = sorted(Path(__file__).parent.glob("*.zip"))


def unpack(release: Path, *, home: Path, work: Path) -> None:
    """Put what a release has stored into the program's folder and into a person's own."""
    with ZipFile(release) as archive:
        for name in archive.namelist():
            folder, _, inside = name.partition("/")
            file = (home if folder == "home" else work) / inside
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(archive.read(name))


def store(home: Path, work: Path) -> None:
    """Fill the program's folder, and a folder of a person's own files."""
    from advisor.__main__ import main
    from advisor.model.documents.document import read_design
    from advisor.store.recovery import RecoveryStore

    def run(*arguments: str) -> None:
        assert main(list(arguments)) in (0, 1), arguments

    os.chdir(work)
    (work / "cluster.yaml").write_text(MANIFEST, encoding="utf-8")
    run("new", "prod", "--preset", "2018-kops")
    prod = home / "designs" / "prod.yaml"
    prod.write_text(prod.read_text("utf-8") + WAIVER, encoding="utf-8")
    run("fix", "prod")
    run("new", "gone", "--preset", "dev")
    run("designs", "delete", "gone")
    run("import", "cluster.yaml", "--name", "shop")
    run("check", "2018-kops", *AT, "--write-baseline", "known.json")
    run("rules", "new", "NET-901", "--title", "Ours", "--pack", str(home / "rules"))
    unsaved = RecoveryStore(home).begin()
    unsaved.write(read_design(prod.read_text("utf-8"), "prod"), origin="prod")
    unsaved.close()
    run("prices", "refresh", "--region", "eu-central-1")
    (home / "settings.toml").write_text(SETTINGS, encoding="utf-8")
    read = {
        name: read_design((home / "designs" / f"{name}.yaml").read_text("utf-8"), name)
        for name in ("prod", "shop")
    }
    values = {name: design.model_dump(mode="json") for name, design in read.items()}
    (work / "values.json").write_text(json.dumps(values, indent=1), encoding="utf-8")


def main() -> None:
    """Write the archive; prices come from a server of our own."""
    from tests.support.price_items import global_items, region_items
    from tests.support.price_list_server import price_list_server, sign_in

    archive = Path(sys.argv[1]).absolute()
    with (
        tempfile.TemporaryDirectory() as folder,
        pytest.MonkeyPatch.context() as patch,
        price_list_server() as server,
    ):
        home, work = Path(folder, "home"), Path(folder, "work")
        work.mkdir()
        patch.setenv("K8S_ADVISOR_HOME", str(home))
        sign_in(patch, server)
        server.items = [*region_items("eu-central-1"), *global_items()]
        store(home, work)
        with ZipFile(archive, "w", ZIP_DEFLATED) as packed:
            for file in sorted(Path(folder).rglob("*")):
                name = file.relative_to(folder).as_posix()
                # Of the cache, only the refreshed prices are stable.
                is_rebuilt = name.startswith("home/cache/") and "/prices/" not in name
                if file.is_file() and not is_rebuilt:
                    packed.writestr(ZipInfo(name), file.read_bytes(), ZIP_DEFLATED)


if __name__ == "__main__":
    main()
