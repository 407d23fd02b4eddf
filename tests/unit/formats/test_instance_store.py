"""Each target prepares the instance store of a node group, or names a manual step."""

import tomllib

import pytest
import yaml

from advisor import api, presets
from advisor.formats.aws.reading.launch_settings import find_instance_store_use
from advisor.formats.aws.writing.nodes import user_data
from advisor.model import paths
from tests.support.tables import named_cases


def export(preset, target, use, **fields):
    design = presets.load(preset)
    at = f"nodes.pools[{len(design.nodes.pools) - 1}]"
    fields = {"instance_types": ["m6id.xlarge"], "architecture": "amd64"} | fields
    changes = {f"{at}.{name}": value for name, value in fields.items()}
    design = paths.replace(design, changes | {f"{at}.instance_store": use})
    result = api.export(api.load(design), target)
    (verdict,) = (
        each
        for each in result.export.coverage
        if each.path == f"nodes.pools[{design.nodes.pools[-1].name}].instance_store"
    )
    return result.files, verdict


BOTTLEROCKET, AL2023 = {"image_family": "bottlerocket"}, {"image_family": "al2023"}


@pytest.mark.slow(except_first=True)
@named_cases(
    "preset, target, use, fields, written, step",
    {
        "CloudFormation": (
            "eks-standard",
            "cloudformation",
            "raid0",
            AL2023,
            "strategy: RAID0",
            "",
        ),
        "Terraform": ("eks-standard", "terraform", "volumes", AL2023, "strategy: Mount", "install"),
        "eksctl": ("eks-standard", "eksctl", "raid0", AL2023, "strategy: RAID0", ""),
        "Karpenter": ("spot-saver", "eksctl", "raid0", {}, "instanceStorePolicy: RAID0", ""),
        "Karpenter with volumes": ("spot-saver", "eksctl", "volumes", {}, "", "a NodePool"),
        "Auto Mode": ("eks-auto", "terraform", "raid0", {}, "", ""),
        "Auto Mode with volumes": ("eks-auto", "terraform", "volumes", {}, "", "a NodePool"),
        "Bottlerocket": ("eks-standard", "terraform", "raid0", BOTTLEROCKET, "apiclient", ""),
        "Bottlerocket volumes": (
            "eks-standard",
            "terraform",
            "volumes",
            BOTTLEROCKET,
            "",
            "format",
        ),
        "Bottlerocket in eksctl": ("eks-standard", "eksctl", "raid0", BOTTLEROCKET, "", "before"),
        "Cluster API": ("eks-standard", "capa", "raid0", {}, "", "before"),
        "kops": ("ha-kops", "kops", "volumes", {}, "", "format"),
        "kubeadm": ("ha-kops", "kubeadm", "raid0", {}, "", "before"),
        "self-managed CloudFormation": ("ha-kops", "cloudformation", "raid0", {}, "", "before"),
        "unused disks": ("eks-standard", "eksctl", "unused", AL2023, "", ""),
    },
)
def test_a_target_prepares_the_disks_or_names_the_step(preset, target, use, fields, written, step):
    files, verdict = export(preset, target, use, **fields)
    text = "\n".join(text for name, text in files.items() if not name.endswith(".md"))
    markers = ("strategy: RAID0", "strategy: Mount", "instanceStorePolicy: RAID0", "apiclient")
    assert [marker for marker in markers if marker in text] == [written] * bool(written)
    assert (verdict.state == "not expressible") is bool(step)
    assert verdict.note.startswith(step)


@pytest.mark.slow
@pytest.mark.parametrize("target", ["cloudformation", "terraform", "eksctl"])
@pytest.mark.parametrize(
    ("preset", "use"),
    [("eks-standard", "raid0"), ("eks-standard", "volumes"), ("spot-saver", "raid0")],
)
def test_the_exported_file_is_read_back(preset, use, target, tmp_path):
    files, _ = export(preset, target, use, **AL2023)
    for name, text in files.items():
        if "/" not in name and not name.startswith(".") and "design" not in name:
            (tmp_path / name).write_text(text)
    assert use in {pool.instance_store for pool in api.load(tmp_path).design.nodes.pools}


@pytest.mark.slow
def test_other_node_pools_leave_nvme_types_to_the_one_that_formats_them():
    design = presets.load("spot-saver")
    general = design.nodes.pools[-1].model_dump(mode="json")
    general |= {"instance_types": ["m6a.xlarge"], "instance_categories": ["m"]}
    general |= {"architecture": "amd64"}
    for use, count in (("raid0", 2), ("unused", 0)):
        own = general | {"name": "nvme", "instance_store": use}
        pools = [design.nodes.pools[0], general | {"spot_percent": 0}, own]
        files = api.export(api.load(paths.replace(design, {"nodes.pools": pools})), "eksctl").files
        (text,) = (text for name, text in files.items() if name.endswith("-karpenter.yaml"))
        wanted = {"key": "karpenter.k8s.aws/instance-local-nvme", "operator": "DoesNotExist"}
        node_pools = [each for each in yaml.safe_load_all(text) if each["kind"] == "NodePool"]
        assert count == sum(
            wanted in p["spec"]["template"]["spec"]["requirements"] for p in node_pools
        )


def test_the_bottlerocket_commands_are_valid_settings():
    text = "\n".join(user_data._BOTTLEROCKET_RAID0)
    (command,) = tomllib.loads(text)["settings"]["bootstrap-commands"].values()
    assert [each[2] for each in command["commands"]] == ["init", "bind"]
    assert find_instance_store_use(text) == "raid0"


@named_cases(
    "text, use",
    {
        "RAID10": ("localStorage:\n  strategy: RAID10", None),
        "flow style": ("localStorage: {strategy: 'RAID0'}", "raid0"),
        "Amazon Linux 2": ("/etc/eks/bootstrap.sh a --local-disks mount", "volumes"),
    },
)
def test_user_data_of_other_authors(text, use):
    assert find_instance_store_use(text) == use
