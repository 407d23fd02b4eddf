"""Settings without which an exported cluster cannot get credentials, be tested or be deleted."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.bundle.addon_files import SMOKE_OBJECTS
from advisor.formats.exporting.folder import list_files_with_readme
from advisor.formats.writing import Export, export
from tests.support.diagrams import evaluate_design
from tests.support.exported_folders import answer_preset, list_text, write_export_directory


def export_preset(target: str, name: str, changes: dict[str, Any] | None = None) -> Export:
    return export(target, answer_preset(name, changes), bundled())


def list_hop_limits(exported: Export) -> set[int]:
    return set(map(int, re.findall(r"(?i)httpPutResponseHopLimit: (\d)", exported.text)))


@pytest.mark.parametrize("target", ["capa", "cloudformation", "kops"])
@pytest.mark.parametrize(("cni", "hops"), [("cilium", 3), ("calico", 2)])
def test_controllers_on_the_control_plane_reach_imds(target: str, cni: str, hops: int) -> None:
    assert list_hop_limits(export_preset(target, "dev", {"network.cni": cni})) == {1, hops}


def test_kops_keeps_pods_from_the_control_plane_role_if_controllers_have_irsa() -> None:
    assert list_hop_limits(export_preset("kops", "ha-kops")) == {1}


def test_the_smoke_test_pulls_from_the_image_mirror() -> None:
    exported = export_preset("terraform", "eks-private", {"security.image_registry": "mirror.test"})
    assert "IMAGE=mirror.test/public.ecr.aws/" in list_text(exported)["smoke.sh"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", ["cloudformation", "eksctl", "terraform"])
def test_the_readme_names_every_image_that_the_smoke_test_needs_in_the_mirror(target: str) -> None:
    exported = export_preset(target, "eks-private", {"security.image_registry": "mirror.test"})
    images = re.findall(r"mirror\.test/([\w./:-]+)", list_text(exported)[SMOKE_OBJECTS])
    images = list(dict.fromkeys(images))
    readme = list_files_with_readme(exported)[-1].text
    assert len(images) == 2
    assert f"For the smoke test, copy {images[0]} and {images[1]} to your mirror." in readme


def test_the_command_that_lists_images_to_mirror_finds_the_prometheus_config_reloader() -> None:
    """The operator gets that image in a flag, and Prometheus cannot start without it."""
    flag = "- --prometheus-config-reloader=quay.io/prometheus-operator/prometheus-config-reloader"
    header = export_preset("terraform", "eks-private").header
    (instructions,) = (line for line in header if "helm template" in line)
    assert "--values addons/values/" in instructions
    assert any(pattern in flag for pattern in re.findall(r" -e ([\w=:-]+)", instructions))


def test_manual_steps_are_sentences() -> None:
    readme = list_files_with_readme(export_preset("capa", "ha-kops"))[-1].text
    section = readme.partition("## Manual steps")[2].partition("## Files")[0]
    steps = re.findall(r"^- `.*?`: (.*)", section, re.MULTILINE)
    assert len(steps) > 3
    assert all(step[0].isupper() and step.endswith(".") for step in steps)


@pytest.mark.slow
def test_files_of_an_earlier_export_are_moved_to_the_copies(tmp_path: Path) -> None:
    first = write_export_directory(
        export_preset("kops", "dev", {"platform.backup_tool": True}), tmp_path
    )
    assert first.leftovers == ()
    second = write_export_directory(export_preset("kops", "dev"), tmp_path)
    assert list(second.moved) == sorted(set(first.files) - set(second.files))
    assert "addons/values/velero.yaml" in second.moved
    assert all((tmp_path / second.copies_folder / f"{n}.bak").is_file() for n in second.moved)
    assert not any((tmp_path / name).exists() for name in second.moved)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "rule"),
    [
        ({"network.encryption": "ipsec"}, ("50", None)),
        ({"network.encryption": "wireguard"}, ("udp", 51871)),
        ({"network.encryption": "wireguard", "network.cni": "calico"}, ("udp", 51820)),
        ({}, ("tcp", 9100)),
    ],
)
def test_workers_reach_the_pods_and_exporters_on_the_control_plane(
    changes: dict[str, Any], rule: tuple[str, int | None]
) -> None:
    resources = yaml.safe_load(export_preset("cloudformation", "dev", changes).text)["Resources"]
    rules = [each["Properties"] for name, each in resources.items() if "PlaneFromWorker" in name]
    assert rule in [(each["IpProtocol"], each.get("FromPort")) for each in rules]


@pytest.mark.parametrize(
    ("target", "setting"),
    [("terraform", "instance_refresh {"), ("cloudformation", "UpdatePolicy:")],
)
@pytest.mark.parametrize("interruption", ["node-termination-handler", "none"])
def test_self_managed_nodes_are_replaced_only_if_they_are_drained(
    target: str, setting: str, interruption: str
) -> None:
    pools = [{"name": "workers", "kind": "self-managed", "instance_types": ["m6i.large"]}]
    changes = {"nodes.pools": pools, "autoscaling.interruption": interruption}
    exported = export_preset(target, "eks-standard", changes)
    is_manual = any("drain each old node" in line for line in exported.header)
    assert is_manual == (setting not in exported.text) == (interruption == "none")


@pytest.mark.slow
def test_s3_copies_the_velero_backups_of_a_cluster_without_egress() -> None:
    files = list_text(export_preset("terraform", "eks-private"))
    steps = (
        "create_bucket acme-backups-copy-",
        "versioning acme-backups ",
        "replicate_bucket acme",
    )
    positions = [files["prepare.sh"].index(step) for step in steps]
    assert positions == sorted(positions)
    assert "acme-backups-copy-" in files["aws/backups.yaml"]
    assert (
        "replicate_bucket" not in list_text(export_preset("eksctl", "eks-standard"))["prepare.sh"]
    )


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("second", "blocked"),
    [
        ({}, False),
        ({"taints": [{"key": "CriticalAddonsOnly"}]}, False),
        ({"taints": [{"key": "other"}]}, True),
        ({"min": 0, "desired": 0}, True),
        ({"os": "windows", "image_family": "windows"}, True),
    ],
)
def test_the_readme_and_check_agree_on_whether_eksctl_can_start_karpenter(
    second: dict[str, Any], blocked: bool
) -> None:
    pool = {"kind": "managed-node-group", "instance_types": ["m6i.large"], "min": 2, "desired": 2}
    pools = [
        {**pool, "name": "system", "taints": [{"key": "dedicated"}]},
        {**pool, "name": "second", **second},
    ]
    design = answer_preset("spot-saver", {"provisioner.tool": "eksctl", "nodes.pools": pools})
    header = export("eksctl", design, bundled()).header
    assert any("Helm timeout" in line for line in header) == blocked
    fired = evaluate_design(design).findings.fired
    assert any(each.rule == "NODE-110" for each in fired) == blocked


@pytest.mark.slow
def test_a_node_role_with_the_permissions_of_all_controllers_fits_the_iam_quotas() -> None:
    changes = {"identity.pod_identity": False, "identity.irsa": False}
    template = export_preset("cloudformation", "spot-saver", changes).text
    resources = {
        name: each["Properties"] for name, each in yaml.safe_load(template)["Resources"].items()
    }
    role = resources["NodeRole"]
    assert len(json.dumps(role["Policies"], separators=(",", ":"))) < 10_240
    assert len(json.dumps(resources["KarpenterPolicy"], separators=(",", ":"))) < 6_144
    assert {"Ref": "KarpenterPolicy"} in role["ManagedPolicyArns"]
    root = export_preset("terraform", "spot-saver", changes).text
    assert "policy_arn = aws_iam_policy.karpenter.arn" in root
    assert '"aws_iam_role_policy" "node_karpenter"' not in root


MANY_CONTROLLERS_ON_THE_NODE_ROLE = {
    "addons.cert_manager": True,
    "autoscaling.interruption": "node-termination-handler",
    "identity.irsa": False,
    "identity.pod_identity": False,
    "load_balancing.ingress": "traefik",
    "load_balancing.tls": "cert-manager",
    "network.cni": "cilium-eni",
    "regions.backup_regions": ["eu-west-1", "eu-west-2", "eu-west-3"],
}


@pytest.mark.slow
def test_the_largest_policy_becomes_managed_if_the_node_role_cannot_hold_all_inline() -> None:
    template = export_preset("cloudformation", "eks-standard", MANY_CONTROLLERS_ON_THE_NODE_ROLE)
    resources = yaml.safe_load(template.text)["Resources"]
    role, policy = resources["NodeRole"]["Properties"], resources["LoadBalancerControllerPolicy"]
    assert len(json.dumps(role["Policies"], separators=(",", ":"))) < 10_240
    assert len(json.dumps(policy, separators=(",", ":"))) < 6_144
    assert {"Ref": "LoadBalancerControllerPolicy"} in role["ManagedPolicyArns"]
    root = export_preset("terraform", "eks-standard", MANY_CONTROLLERS_ON_THE_NODE_ROLE).text
    assert "policy_arn = aws_iam_policy.load_balancer_controller.arn" in root
    assert '"aws_iam_policy" "load_balancer_controller"' in root


@pytest.mark.parametrize("target", ["cloudformation", "eksctl", "terraform"])
def test_a_fargate_profile_selects_the_example_application(target: str) -> None:
    pools = [{"name": "pods", "kind": "fargate"}]
    exported = export_preset(target, "eks-standard", {"nodes.pools": pools})
    assert re.search(r'(?i)namespace(:| +=) "?ingress-example', exported.text)


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", ["capa", "eksctl"])
def test_a_key_is_created_only_if_the_design_names_none(target: str) -> None:
    key = "arn:aws:kms:eu-central-1:111122223333:key/77777777-12ab-34cd-56ef-1234567890ab"
    exported = export_preset(target, "eks-standard")
    files = list_text(exported)
    stack = yaml.safe_load(files["aws/secrets-key.yaml"])["Resources"]
    assert stack["Key"]["DeletionPolicy"] == "Retain"
    assert "aws/secrets-key.yaml" in files["prepare.sh"]
    alias = stack["KeyAlias"]["Properties"]["AliasName"]
    assert sum(f"--key-id {alias} " in command for command in exported.commands) == 1
    named = export_preset(target, "eks-standard", {"security.kms_key": key})
    assert "aws/secrets-key.yaml" not in list_text(named)
    assert not any("describe-key" in command for command in named.commands)


@pytest.mark.long
def test_nothing_applies_the_files_that_an_earlier_export_left(tmp_path: Path) -> None:
    bare = {
        "load_balancing.dns": "manual",
        "load_balancing.tls": "none",
        "observability.logging": "none",
        "observability.metrics": "none",
        "platform.backup_tool": False,
        "regions.mode": "single",
        "security.secrets_delivery": "kubernetes",
        "storage.snapshots": False,
    }
    earlier = write_export_directory(export_preset("terraform", "eks-auto"), tmp_path)
    written = write_export_directory(export_preset("terraform", "eks-auto", bare), tmp_path)
    left = set(earlier.files) - set(written.files)
    assert {"addons/gitops/velero.yaml", "aws/backups.yaml"} <= left
    assert list(written.moved) == sorted(left)
    assert not any(name.endswith((".sh", ".tf")) for name in left)
    assert "resource" not in (tmp_path / "controllers.tf").read_text()
    acting = "".join(
        (tmp_path / name).read_text() for name in written.files if name.endswith((".sh", ".tf"))
    )
    assert [name for name in left if name in acting] == []
    assert not re.search(r"(addons|aws|policies)/\S*\*|-f addons", acting)
