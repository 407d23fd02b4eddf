"""The notice of an export follows from the text of the old and the new files."""

from functools import cache

import pytest

from advisor import presets
from advisor.actions.export.effect_wording import describe_file_effects
from advisor.actions.export.file_effects import Count, FileEffects, find_file_effects
from advisor.catalog import bundled
from advisor.formats import writing
from advisor.formats.exporting.folder import list_files_with_readme
from tests.support.versions import KUBERNETES, NEXT_KUBERNETES

WORKERS = FileEffects(replaced_groups=("workers",))
NOTHING = FileEffects()
NODE_POOL = """
kind: EC2NodeClass
metadata: {name: default}
spec: {role: nodes}
---
kind: NodePool
metadata: {name: workers}
spec:
  limits: {cpu: 100}
  template:
    metadata: {labels: {team: a}}
    spec:
      nodeClassRef: {kind: EC2NodeClass, name: default}
      expireAfter: 720h
      requirements:
        - {key: category, operator: In, values: [c, m]}
        - {key: family, operator: NotIn, values: [t2, t3]}
        - {key: cpu, operator: Gt, values: ["2"]}
        - {key: cpu, operator: Lt, values: ["17"]}
        - {key: nvme, operator: Exists}
"""
PLACEHOLDERS = """
kind: Deployment
metadata: {name: workers, namespace: spare-capacity}
spec:
  replicas: 3
  template: {spec: {containers: [{resources: {requests: {cpu: 500m}}}]}}
"""
ONE_PER_NODE = PLACEHOLDERS.replace(
    "{containers", "{affinity: {podAntiAffinity: {a: b}}, containers"
)
STACK = """
Resources:
  Files: {Type: AWS::EFS::FileSystem}
  Backups: {Type: AWS::S3::Bucket, DeletionPolicy: Retain}
  Topic: {Type: AWS::SNS::Topic}
"""


@cache
def export(preset, target):
    exported = writing.export(target, presets.load(preset), bundled())
    return {file.name: file.text for file in list_files_with_readme(exported)}


def compare(files, old, new, preset="eks-standard"):
    edited = {name: text.replace(old, new) for name, text in files.items()}
    assert edited != files
    return find_file_effects([files], edited, [presets.load(preset)])


@pytest.mark.parametrize(
    ("preset", "target", "old", "new", "expected"),
    [
        ("eks-standard", "eksctl", "name: workers-eu-central-1a", "name: workers-1a2b3", WORKERS),
        ("eks-standard", "eksctl", "maxSize: ", "maxSize: 1", NOTHING),
        ("eks-standard", "cloudformation", "VolumeSize: ", "VolumeSize: 1", WORKERS),
        ("eks-standard", "cloudformation", "x86_64_STANDARD", "x86_64_NVIDIA", WORKERS),
        ("eks-standard", "cloudformation", "MaxSize:", "MaxSize: &size", NOTHING),
        ("eks-standard", "terraform", "volume_size", "throughput", WORKERS),
        ("eks-standard", "terraform", "AL2023_x86_64_STANDARD", "BOTTLEROCKET_x86_64", WORKERS),
        ("eks-standard", "terraform", "node_repair_config", "update_config", NOTHING),
        ("eks-standard", "capa", "instanceType: m", "instanceType: r", WORKERS),
        ("eks-standard", "capa", "maxSize: ", "maxSize: 1", NOTHING),
        ("ha-kops", "kops", "role: Node", "role: Node\n  tenancy: dedicated", WORKERS),
        ("ha-kops", "kops", "maxSize: ", "maxSize: 1", NOTHING),
        ("ha-kops", "cloudformation", "read_status_with_leader", "read_status",
         FileEffects(("control-plane",))),
        ("ha-kops", "kops", "  kubelet:\n", "  kubelet:\n    cpuCFSQuota: false\n",
         FileEffects(kops_settings=("spec.kubelet.cpuCFSQuota",))),
    ],
)  # fmt: skip
def test_only_a_launch_setting_replaces_nodes(preset, target, old, new, expected):
    assert compare(export(preset, target), old, new, preset) == expected


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("preset", "target", "old", "new"),
    [
        ("eks-standard", "eksctl", "desiredCapacity: ", "desiredCapacity: 1"),
        ("eks-standard", "capa", "replicas: ", "replicas: 1"),
        ("eks-standard", "terraform", "= var.workers.desired", "= 20"),
        ("eks-standard", "cloudformation", "Desired:\n    Type: Number\n    Default: ",
         "Desired:\n    Type: Number\n    Default: 1"),
        ("ha-kops", "kops", "minSize: ", "minSize: 1"),
    ],
)  # fmt: skip
def test_added_nodes_are_counted(preset, target, old, new):
    effects = compare(export(preset, target), old, new, preset)
    assert 0 < effects.nodes.before < effects.nodes.after
    assert all(count.before < count.after for _, count in effects.resized_groups)
    assert effects._replace(nodes=None, resized_groups=()) == NOTHING


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("role: nodes", "role: other", WORKERS),
        ("team: a", "team: b", WORKERS),
        ("720h", "24h", WORKERS),
        ("cpu: 100", "cpu: 200", NOTHING),
        ("[c, m]", "[c]", WORKERS),
        ("[c, m]", "[c, m, r]", NOTHING),
        ("[t2, t3]", "[t2, t3, t3a]", WORKERS),
        ("[t2, t3]", "[t2]", NOTHING),
        ('["2"]', '["3"]', WORKERS),
        ('["2"]', '["1"]', NOTHING),
        ('["17"]', '["9"]', WORKERS),
        ('["17"]', '["33"]', NOTHING),
        ("key: nvme", "key: gpu", WORKERS),
        ("        - {key: nvme, operator: Exists}\n", "", NOTHING),
        ("{name: workers}", "{name: batch}", FileEffects(("workers",), ("batch",))),
    ],
)
def test_a_node_pool_drifts_only_if_its_nodes_no_longer_match(old, new, expected):
    assert compare({"pools.yaml": NODE_POOL}, old, new) == expected


@pytest.mark.parametrize(
    ("old", "new", "expected", "words"),
    [
        ("replicas: 3", "replicas: 5", Count(3, 5), "go from 3 to 5, which can add nodes"),
        ("replicas: 3", "replicas: 2", Count(3, 2), "go from 3 to 2, which can remove nodes"),
    ],
)
def test_placeholder_pods_count_as_nodes(old, new, expected, words):
    effects = compare({"addons/manifests.yaml": ONE_PER_NODE}, old, new)
    assert effects == FileEffects(placeholders=expected)
    assert words in next(describe_file_effects(effects))


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [
        ("replicas: 3", "replicas: 8", "from 2 to 4 vCPUs, which can add nodes"),
        ("500m", "400m", "from 2 to 1 vCPUs, which can remove nodes"),
    ],
)
def test_spare_capacity_is_stated_in_vcpus(old, new, words):
    (effect,) = describe_file_effects(compare({"addons/manifests.yaml": PLACEHOLDERS}, old, new))
    assert effect == f"the spare capacity for an AZ outage goes {words}"


def test_pods_that_kept_whole_nodes_are_not_compared_in_vcpus():
    effects = compare({"addons/manifests.yaml": ONE_PER_NODE}, ONE_PER_NODE, PLACEHOLDERS)
    assert (effects.spare_vcpus, effects.has_effects) == (None, True)


def test_placeholder_pods_of_another_size_are_not_counted():
    old = {"addons/manifests.yaml": PLACEHOLDERS}
    new = PLACEHOLDERS.replace("500m", "100m").replace("replicas: 3", "replicas: 15")
    effects = compare(old, PLACEHOLDERS, new)
    assert effects == FileEffects(resizes_placeholders=True)
    assert "change in size" in next(describe_file_effects(effects))


def test_nodes_that_move_to_a_node_pool_are_not_counted_as_removed():
    config = "kind: ClusterConfig\nnodeGroups: [{name: workers, minSize: 9}]\n"
    effects = find_file_effects([{"a.yaml": config}], {"a.yaml": NODE_POOL}, [presets.load("dev")])
    assert effects == WORKERS


@pytest.mark.slow
@pytest.mark.parametrize(
    ("preset", "target"),
    [("ha-kops", "kops"), ("ha-kops", "capa"), ("eks-standard", "eksctl"), ("eks-standard", "capa"),
     ("eks-standard", "cloudformation"), ("eks-standard", "terraform")],
)  # fmt: skip
def test_an_older_kubernetes_version_is_named(preset, target):
    files = export(preset, target)
    assert compare(files, KUBERNETES, "1.35", preset).older_version.lstrip("v").startswith("1.35")
    assert not compare(files, KUBERNETES, NEXT_KUBERNETES, preset).older_version
    assert not compare(files, "k8s-advisor", "advisor", preset).older_version


@pytest.mark.parametrize(
    "key",
    ["AmiType", "CapacityType", "DiskSize", "InstanceTypes", "NodegroupName", "NodeRole",
     "ReleaseVersion", "RemoteAccess", "Subnets", "Version", "Labels", "Taints"],
)  # fmt: skip
def test_the_properties_of_a_node_group_that_replace_its_nodes(key):
    template = f"Resources:\n  Workers: {{Type: AWS::EKS::Nodegroup, Properties: {{{key}: old}}}}"
    expected = NOTHING if key in ("Labels", "Taints") else WORKERS
    assert compare({"a.yaml": template}, "old", "new") == expected


@pytest.mark.parametrize(
    "key",
    ["ami_type", "capacity_type", "disk_size", "instance_types", "node_group_name",
     "node_group_name_prefix", "release_version", "remote_access", "version", "labels"],
)  # fmt: skip
def test_the_arguments_of_a_node_group_that_replace_its_nodes(key):
    module = f"""
    resource "aws_eks_cluster" "this" {{}}
    resource "aws_eks_node_group" "workers" {{
      {key} = "old"
      scaling_config {{ desired_size = 1 }}
    }}
    """
    assert compare({"a.tf": module}, "old", "new") == (NOTHING if key == "labels" else WORKERS)


@pytest.mark.parametrize(
    ("kind", "key", "expected"),
    [
        *(("InstanceGroup", key, NOTHING) for key in
          ("maxSize", "rollingUpdate", "subnets", "mixedInstancesPolicy", "suspendProcesses")),
        ("Cluster", "kubernetesVersion", WORKERS),
        ("InstanceGroup", "image", WORKERS),
    ],
)  # fmt: skip
def test_the_kops_settings_that_replace_nodes(kind, key, expected):
    specs = {"Cluster": "a: 1", "InstanceGroup": "minSize: 1"}
    specs[kind] += f", {key}: old"
    documents = (f"kind: {k}\nmetadata: {{name: workers}}\nspec: {{{v}}}" for k, v in specs.items())
    assert compare({"a.yaml": "\n---\n".join(documents)}, "old", "new") == expected


def test_other_deployments_and_helm_values_are_not_placeholder_pods():
    other = PLACEHOLDERS.replace("spare-capacity", "shop")
    files = {"addons/manifests.yaml": other, "addons/values/chart.yaml": PLACEHOLDERS}
    assert compare(files, "replicas: 3", "replicas: 5") == NOTHING


@pytest.mark.parametrize(
    ("old", "new", "deleted"),
    [
        ("Files:", "Shared:", ("EFS file system Files",)),
        ("FileSystem}", "FileSystem, DeletionPolicy: Retain}", ()),
        ("Backups:", "Archive:", ()),
        ("Topic:", "Alerts:", ()),
    ],
)
def test_a_resource_with_data_is_named_if_it_goes_with_its_definition(old, new, deleted):
    assert compare({"aws/addons.yaml": STACK}, old, new) == FileEffects(deleted_stores=deleted)


def test_data_of_terraform_and_kops_is_named():
    effects = compare(export("eks-standard", "terraform"), '"aws_cloudwatch_log_group"', '"other"')
    assert effects.deleted_stores[0].startswith("log group aws_cloudwatch_log_group.")
    effects = compare(export("ha-kops", "kops"), "name: events", "name: other", "ha-kops")
    assert len(effects.deleted_stores) == 3
    assert "is deleted with its data" in next(describe_file_effects(effects))


@pytest.mark.parametrize(
    ("name", "deleted"), [("logs", ()), ("secrets", ("KMS key aws_kms_key.secrets",))]
)
def test_the_key_that_the_change_steps_keep_is_not_named(name, deleted):
    files = {"main.tf": f'resource "aws_kms_key" "{name}" {{}}\n'}
    assert compare(files, "aws_kms_key", "other").deleted_stores == deleted


def test_an_additional_region_is_compared_by_itself():
    files = {
        "pools.yaml": NODE_POOL.replace("720h", "1h"),
        "regions/eu-west-1/pools.yaml": NODE_POOL,
    }
    assert compare(files, "720h", "24h") == FileEffects(("workers in regions/eu-west-1",))


@pytest.mark.parametrize(
    ("name", "unread"), [("pools.yaml", "pools.yaml"), ("nodes.tf", "the Terraform files")]
)
def test_an_invalid_file_has_an_unknown_effect(name, unread):
    effects = find_file_effects([{name: "a: [ {"}], {name: ""}, [presets.load("dev")])
    assert effects == FileEffects(unread_files=(unread,))
    assert not effects.has_effects
    assert "unknown" in next(describe_file_effects(effects))


def test_both_sides_of_a_merge_count():
    new = {"pools.yaml": NODE_POOL, "aws/addons.yaml": STACK}
    ours = new | {"pools.yaml": NODE_POOL.replace("720h", "24h")}
    theirs = new | {"aws/addons.yaml": STACK.replace("Files:", "Old:")}
    effects = find_file_effects([ours, theirs], new, [presets.load("eks-standard")])
    assert effects == WORKERS._replace(deleted_stores=("EFS file system Old",))
    assert effects.has_effects


@pytest.mark.parametrize(
    "key",
    ["replicas", "scaling", "minSize", "maxSize", "labels", "taints", "updateConfig",
     "additionalTags", "instanceType"],
)  # fmt: skip
def test_the_settings_of_a_machine_pool_that_replace_its_nodes(key):
    manifests = (
        "kind: MachinePool\nmetadata: {name: workers}\n"
        "spec: {template: {spec: {infrastructureRef: {kind: AWSMachinePool, name: aws}}}}\n---\n"
        f"kind: AWSMachinePool\nmetadata: {{name: aws}}\nspec: {{{key}: old}}"
    )
    expected = WORKERS if key == "instanceType" else NOTHING
    assert compare({"a.yaml": manifests}, "old", "new") == expected


@pytest.mark.parametrize(
    "text",
    [
        "kind: InstanceGroup\nspec: {minSize: old}",
        "kind: NodePool\nspec: {role: old}",
        "kind: InstanceGroup\nspec: [old]",
        "kind: InstanceGroup\nspec: {minSize: [old]}",
    ],
)
def test_a_file_that_was_edited_into_another_shape_has_an_unknown_effect(text):
    assert compare({"a.yaml": text}, "old", "new") == FileEffects(unread_files=("a.yaml",))


def test_the_total_counts_no_control_plane_node():
    groups = "---\n".join(
        f"kind: InstanceGroup\nmetadata: {{name: {name}}}\nspec: {{minSize: {size}}}\n"
        for name, size in (("control-plane-eu-central-1a", 1), ("workers", 3))
    )
    assert compare({"a.yaml": groups}, "minSize: 3", "minSize: 6", "ha-kops").nodes == Count(3, 6)
