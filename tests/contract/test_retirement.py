"""What only an earlier export had is removed or named, whichever export was deployed."""

import json
import re

import pytest

from advisor.catalog import bundled
from advisor.formats.writing import export
from advisor.model.documents.document import read_design
from advisor.model.paths import replace
from advisor.store.output_folder import RECORD
from tests.support.exported_folders import ExportedFolder, write_export_directory
from tests.support.pasting import read_blocks

pytestmark = pytest.mark.slow

SHOP = """\
schema_version: 1
name: shop
provisioner: {tool: eksctl}
control_plane: {managed: true, endpoint: {public_cidrs: [192.88.99.0/24]}}
etcd: {topology: managed}
network: {cni: amazonvpc, kube_proxy: iptables, service_cidr: 172.20.0.0/16, flow_logs: false}
load_balancing: {kind: alb, ingress: gateway-api-alb, target_type: ip, domain: shop.acme.test}
nodes: {pools: [{name: workers, kind: managed-node-group, image_family: al2023}]}
autoscaling: {interruption: managed}
identity: {irsa: false, pod_identity: true}
storage: {snapshots: false}
security: {secrets_delivery: team, secrets_encryption: false}
observability: {metrics: team, logging: team}
upgrades: {nodes: managed}
platform: {gitops: team}
"""
MORE_STACKS = {"network.flow_logs": True, "storage.snapshots": True, "network.endpoints": ["sts"]}
STACKS = {"shop-addons", "shop-backups", "shop-endpoints"}


def build_shop(changes=None):
    return replace(read_design(SHOP, "shop.yaml"), changes or {})


def export_to(path, changes=None):
    write_export_directory(export("eksctl", build_shop(changes), bundled()), path)


def read_apply_script(path):
    return "".join((path / name).read_text() for name in ("apply.sh", "apply/steps.sh"))


def apply_change(folder):
    skip = "function ./preflight.sh { :; }; function ./smoke.sh { :; }"
    run = folder.run_shell(f"{skip}; . ./apply.sh --yes", REMOVE="yes")
    assert run.code == 0, run.output


def record_as_earlier_release(path):
    record = json.loads((path / RECORD).read_text())
    new_entries = r"(?m)^(installed\||record\||stack\|(?!.*endpoints)).*\n?"
    record["export"]["history"] = re.sub(new_entries, "", record["export"]["history"])
    (path / RECORD).write_text(json.dumps(record))


def test_deploying_two_exports_leaves_the_stacks_of_the_second(tmp_path):
    folder = ExportedFolder(tmp_path, "eksctl", build_shop(MORE_STACKS))
    stacks = folder.toolbox.aws.stacks
    apply_change(folder)
    deployed = dict(stacks)
    assert set(deployed) == STACKS
    export_to(folder.path)
    export_to(folder.path, {"title": "The export before this one was skipped"})
    apply_change(folder)
    assert not stacks
    stacks |= deployed  # as if the change was never applied
    assert folder.run("teardown.sh", "--yes").code == 0
    assert not stacks


@pytest.mark.parametrize("forget", [record_as_earlier_release, lambda p: (p / RECORD).unlink()])
def test_a_folder_of_an_earlier_release_gets_its_removals(tmp_path, forget):
    export_to(tmp_path, MORE_STACKS)
    forget(tmp_path)
    for _ in range(2):
        export_to(tmp_path)
        teardown = (tmp_path / "teardown.sh").read_text()
        assert set(re.findall(r"delete_stack (\S+)", teardown)) == STACKS
        install = (tmp_path / "addons/install.sh").read_text()
        assert all(word in install for word in ("helm uninstall", "--take-ownership", "traefik"))


def test_a_stack_that_returns_or_never_existed_is_not_deleted(tmp_path):
    for changes in (MORE_STACKS, {}, MORE_STACKS):
        export_to(tmp_path / "returned", changes)
    export_to(tmp_path / "never")
    record_as_earlier_release(tmp_path / "never")
    export_to(tmp_path / "never")
    for name in ("returned", "never"):
        assert "delete_stack" not in read_apply_script(tmp_path / name)


def test_a_stack_with_a_key_is_named_and_kept(tmp_path):
    export_to(tmp_path, {"security.secrets_encryption": True})
    export_to(tmp_path)
    readme = (tmp_path / "README.md").read_text()
    assert "stack shop-secrets-key. It holds the KMS key" in readme.partition("## Tear down")[2]
    script = re.sub(
        r"(?ms)^notices\(\).*?^}|^CURRENT_RESOURCES=.*?\)", "", read_apply_script(tmp_path)
    )
    commands = (*read_blocks(readme), script, (tmp_path / "teardown.sh").read_text())
    assert "shop-secrets-key" not in "".join(commands)


def test_the_script_removes_only_what_the_folder_had(tmp_path):
    def find_branches(changes):
        export_to(tmp_path, changes)
        script = (tmp_path / "addons/install.sh").read_text()
        return set(re.findall("helm uninstall|argo|traefik|skipper|gitops", script.lower()))

    assert find_branches({}) == find_branches({"network.flow_logs": True}) == set()
    find_branches({"load_balancing.ingress": "traefik", "load_balancing.kind": "nlb"})
    assert find_branches({}) == {"helm uninstall", "traefik"}
