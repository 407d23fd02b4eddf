"""Whether an autoscaler grows a node group and a plugin advertises a device, in each format."""

import pytest

from advisor import api
from advisor.catalog import bundled
from advisor.model.vocabulary import PoolKind
from advisor.plan.nodes.device_plugins import (
    DevicePlugin,
    find_plugin,
    identify_plugins,
    list_needed_plugins,
    list_requested_plugins,
)
from advisor.plan.nodes.group_scaling import (
    GroupScaling,
    Obstacle,
    count_reachable_nodes,
    describe_obstacle,
    find_group_scaling,
    list_unscaled_groups,
)
from advisor.plan.presence import Presence
from advisor.scheduling import Resources
from tests.support.tables import build_design, named_cases, sizes, workers

INSTALLED, MISSING, UNKNOWN = Presence
NVIDIA, NEURON, EFA = DevicePlugin

TERRAFORM = """
provider "aws" { region = "eu-west-1" }
module "eks" {
  source             = "terraform-aws-modules/eks/aws"
  version            = "21.3.1"
  name               = "shop"
  kubernetes_version = "1.35"
  vpc_id             = "vpc-0123456789abcdef0"
  subnet_ids         = ["subnet-0123456789abcdef0", "subnet-0123456789abcdef1"]
  %s_node_groups = {
    work = {
      min_size     = 2
      desired_size = 2
      max_size     = 9
      %s
    }
  }
}
"""
EKSCTL = """
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: eu-west-1, version: "1.35"}
%s: [{name: work, minSize: 2, desiredCapacity: 2, maxSize: 9, %s}]
"""
KOPS = """
apiVersion: kops.k8s.io/v1alpha2
kind: Cluster
metadata: {name: shop.k8s.local}
spec:
  cloudProvider: aws
  kubernetesVersion: 1.35.2
  networking: {cilium: {}}
  subnets: [{name: a, zone: eu-west-1a, type: Public, cidr: 172.20.0.0/19}]
  etcdClusters: [{name: main, etcdMembers: [{name: a, instanceGroup: control}]}]
  %s
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: control}
spec: {role: Master, machineType: m6i.large, minSize: 1, maxSize: 1, subnets: [a]}
---
apiVersion: kops.k8s.io/v1alpha2
kind: InstanceGroup
metadata: {name: work}
spec: {role: Node, minSize: 2, maxSize: 9, subnets: [a], %s}
"""
DAEMONSET = """
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: kube-system}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: agent, image: "%s"}]}
"""
AUTOSCALER_IMAGE = "registry.k8s.io/autoscaling/cluster-autoscaler:v1.35.0"
SCALER = "clusterAutoscaler: {enabled: true}"
TAGS = 'autoscaling_group_tags = { "k8s.io/cluster-autoscaler/enabled" = "true" }'
UNREAD_MODULE = 'module "addons" { source = "example/addons/aws" }'
GROUP_TAG = 'resource "aws_autoscaling_group_tag" "t" { autoscaling_group_name = "work" }'


def install(chart, value="autoDiscovery.clusterName"):
    settings = f'set = [{{ name = "{value}", value = "shop" }}]'
    return f'resource "helm_release" "r" {{\nname = "r"\nchart = "{chart}"\n{settings}\n}}\n'


def managed(setting="", rest=""):
    return "main.tf", TERRAFORM % ("eks_managed", setting) + rest


def self_managed(setting="", rest=""):
    return "main.tf", TERRAFORM % ("self_managed", setting) + rest


def eksctl(settings, kind="managedNodeGroups"):
    return "cluster.yaml", EKSCTL % (kind, settings)


def kops(cluster="", group="machineType: m6i.large"):
    return "cluster.yaml", KOPS % (cluster, group)


def load(folder, file, image=""):
    (folder / file[0]).write_text(file[1])
    manifests = folder.parent / f"{folder.name}-objects.yaml"
    manifests.write_text(DAEMONSET % image)
    return api.load(str(folder), manifests=[str(manifests)] if image else [])


def list_fired(cluster):
    return {finding.rule for finding in api.check(cluster).findings}


AUTOSCALER = install("cluster-autoscaler")
NO_AUTOSCALER, ONLY_NODE_POOLS, NOT_DISCOVERED = Obstacle
GRANT = "iam: {withAddonPolicies: {autoScaler: true}}"
SCALING = {
    "kops without": (kops(), "", MISSING, NO_AUTOSCALER),
    "kops add-on": (kops(SCALER), "", INSTALLED, None),
    "kops manifest": (kops(), AUTOSCALER_IMAGE, INSTALLED, None),
    "kops opt-out": (kops(SCALER, "autoscale: false"), "", MISSING, NOT_DISCOVERED),
    "kops opt-out without the add-on": (
        kops("clusterAutoscaler: {enabled: false}", "autoscale: false"),
        AUTOSCALER_IMAGE,
        INSTALLED,
        None,
    ),
    "kops opt-in": (kops(SCALER, "autoscale: true"), "", INSTALLED, None),
    "kops own channel": (kops("addons: [{manifest: s3://a/b.yaml}]"), "", UNKNOWN, NO_AUTOSCALER),
    "eksctl permissions": (eksctl(GRANT), "", MISSING, NO_AUTOSCALER),
    "eksctl manifest": (eksctl(GRANT), AUTOSCALER_IMAGE, INSTALLED, None),
    "eksctl tagged": (eksctl(GRANT, "nodeGroups"), AUTOSCALER_IMAGE, INSTALLED, None),
    "eksctl untagged": (eksctl("", "nodeGroups"), AUTOSCALER_IMAGE, UNKNOWN, NOT_DISCOVERED),
    "GitOps": (eksctl(""), "quay.io/argoproj/argocd:v3.0.0", UNKNOWN, NO_AUTOSCALER),
    "Terraform without": (managed(), "", MISSING, NO_AUTOSCALER),
    "unread module": (managed(rest=UNREAD_MODULE), "", UNKNOWN, NO_AUTOSCALER),
    "chart": (managed(rest=AUTOSCALER), "", INSTALLED, None),
    "Karpenter": (managed(rest=install("karpenter")), "", MISSING, ONLY_NODE_POOLS),
    "tagged": (self_managed(TAGS, AUTOSCALER), "", INSTALLED, None),
    "untagged": (self_managed("", AUTOSCALER), "", MISSING, NOT_DISCOVERED),
    "separate tag": (self_managed("", AUTOSCALER + GROUP_TAG), "", UNKNOWN, NOT_DISCOVERED),
    "unknown tags": (
        self_managed("tags = var.tags", AUTOSCALER + 'variable "tags" {}'),
        "",
        UNKNOWN,
        NOT_DISCOVERED,
    ),
    "no discovery settings": (
        self_managed("", install("cluster-autoscaler", "awsRegion")),
        "",
        UNKNOWN,
        NOT_DISCOVERED,
    ),
    "listed by name": (
        self_managed("", install("cluster-autoscaler", "autoscalingGroups[0].name")),
        "",
        UNKNOWN,
        NOT_DISCOVERED,
    ),
}


@pytest.mark.parametrize(("file", "image", "presence", "obstacle"), SCALING.values(), ids=SCALING)
def test_autoscaler_of_a_node_group(tmp_path, file, image, presence, obstacle):
    cluster = load(tmp_path, file, image)
    design = cluster.design
    assert find_group_scaling(design.nodes.pools[0], design) == (presence, obstacle)
    is_undiscovered = (presence, obstacle) == (MISSING, NOT_DISCOVERED)
    assert ("NODE-162" in list_fired(cluster)) is is_undiscovered


GPU = 'instance_types = ["g5.xlarge"]\nami_type = "%s_x86_64_NVIDIA"'
INFERENTIA = 'instance_types = ["inf2.xlarge"]\nami_type = "BOTTLEROCKET_x86_64"'
KOPS_GPU = "machineType: g5.xlarge"
NVIDIA_RUNTIME = "containerd: {nvidiaGPU: {enabled: true}}"
NEURON_IMAGE = "public.ecr.aws/neuron/neuron-device-plugin:2.22.4.0"
PLUGINS = {
    "Amazon Linux": (managed(GPU % "AL2023"), "", NVIDIA, MISSING),
    "Bottlerocket GPU": (managed(GPU % "BOTTLEROCKET"), "", NVIDIA, INSTALLED),
    "Bottlerocket Neuron": (managed(INFERENTIA), "", NEURON, MISSING),
    "operator": (managed(GPU % "AL2023", install("gpu-operator")), "", NVIDIA, INSTALLED),
    "other plugin": (managed(GPU % "AL2023"), NEURON_IMAGE, NVIDIA, MISSING),
    "DaemonSet": (managed(INFERENTIA), NEURON_IMAGE, NEURON, INSTALLED),
    "unread module": (managed(INFERENTIA, UNREAD_MODULE), "", NEURON, UNKNOWN),
    "eksctl GPU": (eksctl("instanceType: g5.xlarge"), "", NVIDIA, INSTALLED),
    "eksctl Ubuntu": (
        eksctl("instanceType: g5.xlarge, amiFamily: Ubuntu2404"),
        "",
        NVIDIA,
        MISSING,
    ),
    "eksctl Amazon Linux 2": (
        eksctl("instanceType: g5.xlarge, amiFamily: AmazonLinux2"),
        "",
        NVIDIA,
        INSTALLED,
    ),
    "eksctl Neuron on Ubuntu": (
        eksctl("instanceType: inf2.xlarge, amiFamily: Ubuntu2404"),
        "",
        NEURON,
        INSTALLED,
    ),
    "eksctl Neuron": (eksctl("instanceType: inf2.xlarge"), "", NEURON, INSTALLED),
    "eksctl EFA": (eksctl("instanceType: c5n.18xlarge, efaEnabled: true"), "", EFA, INSTALLED),
    "kops without": (kops("", KOPS_GPU), "", NVIDIA, MISSING),
    "kops disabled": (kops(NVIDIA_RUNTIME.replace("true", "false"), KOPS_GPU), "", NVIDIA, MISSING),
    "kops own channel": (kops("addons: [{manifest: s3://a/b}]", KOPS_GPU), "", NVIDIA, UNKNOWN),
    "kops cluster": (kops(NVIDIA_RUNTIME, KOPS_GPU), "", NVIDIA, INSTALLED),
    "kops group": (kops("", f"{KOPS_GPU}, {NVIDIA_RUNTIME}"), "", NVIDIA, INSTALLED),
}


@pytest.mark.parametrize(("file", "image", "plugin", "presence"), PLUGINS.values(), ids=PLUGINS)
def test_plugin_of_a_node_group(tmp_path, file, image, plugin, presence):
    cluster = load(tmp_path, file, image)
    assert find_plugin(plugin, cluster.design.nodes.pools[0], cluster.design) is presence
    result = api.check(cluster)
    assert ("NODE-161" in list_fired(cluster)) is (presence is MISSING)
    assert ("NODE-161" in {each.rule for each in result.not_evaluated}) is (presence is UNKNOWN)


@pytest.mark.parametrize(
    ("name", "plugins"),
    [
        ("nvidia-device-plugin", [NVIDIA]),
        ("my-nvidia-plugin", [NVIDIA]),
        ("nvidia-dcgm-exporter", []),
        ("neuron-helm-chart", [NEURON]),
        ("aws-efa-k8s-device-plugin", [EFA]),
        ("neuron", [NEURON]),
        ("default-plugin", []),
    ],
)
def test_chart_is_a_plugin(name, plugins):
    assert identify_plugins([name]) == plugins


@named_cases(
    "file, software",
    {
        "no device": (eksctl("instanceType: m6i.large"), None),
        "eksctl installs the plugin": (eksctl("instanceType: g5.xlarge"), (NVIDIA,)),
        "Terraform installs none": (managed(GPU % "AL2023"), ()),
    },
)
def test_software_is_declared_only_for_nodes_with_a_device(tmp_path, file, software):
    assert load(tmp_path, file).design.origin.declared.software == software


def test_import_of_an_earlier_release_does_not_show_its_plugins(tmp_path):
    design = load(tmp_path, kops("", KOPS_GPU)).design
    declared = design.origin.declared.model_copy(update={"software": None})
    origin = design.origin.model_copy(update={"declared": declared})
    earlier = design.model_copy(update={"origin": origin})
    assert find_plugin(NVIDIA, earlier.nodes.pools[0], earlier) is UNKNOWN


@pytest.mark.parametrize(
    ("role", "is_reported"), [("eksctl-KarpenterNodeRole-shop", False), ("other", True)]
)
def test_access_entry_lets_karpenter_nodes_join(tmp_path, role, is_reported):
    name, text = eksctl("")
    entry = f"{{type: EC2_LINUX, principalARN: 'arn:aws:iam::111122223333:role/{role}'}}"
    text += "karpenter: {version: 1.8.0}\n"
    text += f"accessConfig: {{authenticationMode: API, accessEntries: [{entry}]}}\n"
    assert ("EKSCTL-055" in list_fired(load(tmp_path, (name, text)))) is is_reported


@pytest.mark.parametrize(
    ("kind", "presence"),
    [("karpenter", INSTALLED), ("auto-mode", INSTALLED), ("fargate", INSTALLED), ("kops", MISSING)],
)
def test_only_auto_scaling_groups_need_cluster_autoscaler(kind, presence):
    design = api.load("spot-saver").design
    pool = design.nodes.pools[0].model_copy(update={"kind": PoolKind(kind)})
    assert find_group_scaling(pool, design).presence is presence


@pytest.mark.parametrize(
    ("preset", "plugin", "presence"),
    [
        ("eks-standard", NEURON, INSTALLED),
        ("ha-kops", NVIDIA, INSTALLED),
        ("ha-kops", NEURON, MISSING),
    ],
)
def test_design_has_the_plugins_that_its_export_installs(preset, plugin, presence):
    design = api.load(preset).design
    assert find_plugin(plugin, design.nodes.pools[0], design) is presence


@named_cases(
    "fields, plugins",
    {
        "GPU": ({}, [NVIDIA]),
        "GPU and EFA": ({"efa": True}, [NVIDIA, EFA]),
        "Windows": ({"os": "windows"}, []),
        "Fargate": ({"kind": "fargate"}, []),
        "unknown instance type": ({"instance_types": ["g99.large"]}, []),
    },
)
def test_plugins_that_a_node_group_needs(fields, plugins):
    design = build_design(workers(**{"instance_types": ["g5.xlarge"]} | fields))
    assert list_needed_plugins(design.nodes.pools[0], bundled()) == plugins


@pytest.mark.parametrize(
    ("resource", "plugin"),
    [
        ("gpus", NVIDIA),
        ("neuron_devices", NEURON),
        ("neuron_cores", NEURON),
        ("efa_interfaces", EFA),
    ],
)
def test_plugin_that_a_pod_requests(resource, plugin):
    assert list_requested_plugins(Resources(**{resource: 1})) == [plugin]


@pytest.mark.parametrize(("plugin", "presence"), [(NEURON, INSTALLED), (EFA, MISSING)])
def test_auto_mode_includes_all_plugins_but_efa(plugin, presence):
    design = build_design(workers(kind="auto-mode"))
    assert find_plugin(plugin, design.nodes.pools[0], design) is presence


def describe_import(tags, *values, chart="cluster-autoscaler", others=()):
    """Return the self-managed group "work", with the tag state of each Auto Scaling group."""
    addons = [
        {"name": "cluster-autoscaler", "installer": "helm"},
        {"name": chart, "installer": "helm", "values": ["autoDiscovery.clusterName", *values]},
    ]
    return {
        "nodes.pools": [
            {"name": name, "kind": "self-managed", "instance_types": ["m6i.large"]}
            for name in ("work", *others)
        ],
        "autoscaling.engine": "cluster-autoscaler",
        "origin.tool": "terraform",
        "origin.declared.addons": addons[chart == "cluster-autoscaler" :],
        "origin.declared.node_groups": [
            {"name": name, "has_autoscaler_tag": tag} for name, tag in tags.items()
        ],
    }


@named_cases(
    "changes, presence",
    {
        "untagged": (describe_import({"work": False}), MISSING),
        "custom tags": (describe_import({"work": False}, "autoDiscovery.tags"), UNKNOWN),
        "listed groups": (describe_import({"work": False}, "autoscalingGroups"), UNKNOWN),
        "node arguments": (describe_import({"work": False}, "extraArgs.nodes"), UNKNOWN),
        "values of another chart": (describe_import({"work": False}, chart="other"), UNKNOWN),
        "untagged in one AZ": (describe_import({"work-a": True, "work-b": False}), MISSING),
        "another group is untagged": (describe_import({"work": True, "db": False}), INSTALLED),
        "a group with a longer name is untagged": (
            describe_import({"work": True, "work-2": False}, others=["work-2"]),
            INSTALLED,
        ),
        "our own design": (describe_import({}) | {"origin.tool": None}, INSTALLED),
        "Fargate without an autoscaler": (
            workers(kind="fargate") | {"autoscaling.engine": "none"},
            INSTALLED,
        ),
    },
)
def test_discovery_of_a_node_group(changes, presence):
    design = build_design(changes)
    assert find_group_scaling(design.nodes.pools[0], design).presence is presence


@named_cases(
    "engine, most, is_unscaled, reachable",
    {
        "no autoscaler": ("none", 5, True, 3),
        "fixed size": ("none", 3, False, 3),
        "autoscaler": ("cluster-autoscaler", 5, False, 5),
    },
)
def test_nodes_that_a_group_reaches(engine, most, is_unscaled, reachable):
    design = build_design(sizes(1, 3, most) | {"autoscaling.engine": engine})
    assert bool(list_unscaled_groups(design)) is is_unscaled
    assert list(count_reachable_nodes(design).values()) == [reachable]


@pytest.mark.parametrize("obstacle", Obstacle)
def test_obstacle_says_whether_it_is_certain(obstacle):
    assert describe_obstacle("work", GroupScaling(UNKNOWN, obstacle)).startswith("the input ")
    assert not describe_obstacle("work", GroupScaling(MISSING, obstacle)).startswith("the input ")
