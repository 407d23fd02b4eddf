"""The commands of the Cluster API README."""

import base64
import re
import subprocess

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.capa.instructions import format_key_generation
from advisor.formats.writing import export
from tests.support.exported_folders import (
    ExportedFolder,
    answer_preset,
    read_install_script,
    read_values,
)
from tests.support.pasting import join_block


@pytest.mark.parametrize(
    ("preset", "command"),
    [("eks-standard", "describe-addon-versions"), ("ha-kops", "create secret")],
)
def test_commands_for_one_cluster_are_not_in_the_one_time_setup(preset: str, command: str) -> None:
    header = "\n".join(export("capa", answer_preset(preset), bundled()).header)
    once, _, per_cluster = header.partition("Then run these commands")
    assert command not in once
    assert per_cluster.index("export AWS_REGION=") < per_cluster.index(command)
    assert per_cluster.index(command) < per_cluster.index("kubectl apply -f")


def export_preset(preset, changes=None):
    return export("capa", answer_preset(preset, changes), bundled())


def find_command(exported, text):
    (command,) = [command for command in exported.commands if text in command]
    return command


@pytest.mark.slow
@pytest.mark.parametrize("layout", [r"\g<0>", r'"\g<0>" '], ids=["exported", "reformatted"])
def test_add_on_versions_are_filled_in_without_editing_the_manifest(tmp_path, layout):
    folder = ExportedFolder(tmp_path, "capa", answer_preset("eks-standard"))
    versions = [
        {"addonVersion": "v2.0.0-eksbuild.1", "compatibilities": [{"defaultVersion": False}]},
        {"addonVersion": "v1.2.3-eksbuild.1", "compatibilities": [{"defaultVersion": True}]},
    ]
    folder.toolbox.aws.eks_describe_addon_versions = lambda *_: {
        "addons": [{"addonVersions": versions}]
    }
    exported = export_preset("eks-standard")
    manifest = re.sub(r"VERSION-OF-[\w-]+", layout, (folder.path / exported.file).read_text())
    (folder.path / exported.file).write_text(manifest)
    commands = [each for each in exported.commands if re.search("fill_addon|pipe_text", each)]
    run = folder.run_shell(join_block(["export AWS_REGION=eu-central-1", *commands]))
    assert run.code == 0, run.output
    (plane,) = [o for o in folder.toolbox.kubectl.objects if o["kind"] == "AWSManagedControlPlane"]
    assert {addon["version"] for addon in plane["spec"]["addons"]} == {"v1.2.3-eksbuild.1"}
    assert (folder.path / exported.file).read_text() == manifest


@pytest.mark.slow
@pytest.mark.parametrize("preset", ["eks-standard", "ha-kops"])
def test_the_commands_fit_in_the_header_of_a_single_file(preset):
    key = "arn:aws:kms:eu-central-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab"
    changes = {"security.secrets_encryption": True, "security.kms_key": key}
    assert "kubectl apply -f" in export_preset(preset, {"nodes.pools[0].ssh": True} | changes).text


def test_the_encryption_secret_gets_a_key_of_32_bytes():
    kubectl = 'kubectl() { if [ "$1" = create ]; then cat; fi; }'
    script = join_block([kubectl, format_key_generation("shop-encryption", "shop")])
    config = yaml.safe_load(subprocess.check_output(["bash", "-c", script]))
    (key,) = config["resources"][0]["providers"][0]["secretbox"]["keys"]
    assert len(base64.b64decode(key["secret"], validate=True)) == 32


def test_the_providers_are_running_before_the_manifest_is_applied():
    assert find_command(export_preset("ha-kops"), "clusterctl init").endswith(" --wait-providers")


def test_the_ami_check_uses_the_name_that_capa_looks_up():
    exported = export_preset("ha-kops", {"kubernetes.version": "1.35.2"})
    assert "version: v1.35.2" in exported.text
    assert "capa-ami-ubuntu-24.04-?1.35.2-*" in find_command(exported, "describe-images")


def test_teardown_deletes_the_secret_that_would_stop_a_second_deployment():
    assert "kubectl delete secret ha-kops-encryption" in " ".join(export_preset("ha-kops").teardown)


@pytest.mark.slow
def test_managed_node_groups_are_scaled_through_aws():
    """They have no Machines, which the autoscaler's Cluster API provider needs to remove a node."""
    exported = export_preset("eks-standard")
    assert read_values(exported, "cluster-autoscaler").get("cloudProvider", "aws") == "aws"
    assert "begin_step cluster-autoscaler" in read_install_script(exported)
    assert not [command for command in exported.commands if command.startswith("helm")]
    pools = [o for o in yaml.safe_load_all(exported.text) if o["kind"] == "MachinePool"]
    assert pools
    for pool in pools:
        assert "cluster.x-k8s.io/replicas-managed-by" in pool["metadata"]["annotations"]


@pytest.mark.slow
def test_autoscaler_in_the_management_cluster_keeps_its_access_to_eks():
    exported = export_preset("eks-standard", {"nodes.pools[workers].kind": "self-managed"})
    values = read_values(exported, "cluster-autoscaler")
    assert values["cloudProvider"] == "clusterapi"
    assert values["extraArgs"]["kubeconfig"] == "/etc/kubernetes/relative"
    assert "EXP_MACHINE_POOL_MACHINES=true" in find_command(exported, "clusterctl init")
    assert "replicas-managed-by" not in exported.text
