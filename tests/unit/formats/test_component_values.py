"""Values that a file passes on to an add-on, the kubelet or kubeadm are checked in every format."""

import json
from dataclasses import replace

import pytest
import yaml

from advisor import api
from advisor.formats.aws.api_server_calls import find_listener
from advisor.formats.aws.declarations.addon_schemas import is_addon_version_offered
from advisor.formats.importing.kubelet_checks import check_kubelet_settings
from advisor.formats.importing.value_formats import load_value_rules
from advisor.model.sections.declarations import Installer
from tests.support.component_values import (
    KUBELET_COMBINATIONS,
    VALID_KUBELET,
    build_kubeadm_document,
    build_kubelet_document,
)
from tests.unit.formats.same_cluster import terraform, yaml_formats
from tests.unit.formats.same_cluster.cluster import CNI, DNS, PROXY, Cluster

CONTEXT = api.Context.create()
WRITERS = {
    "template.yaml": yaml_formats.write_cloudformation,
    "eksctl.yaml": yaml_formats.write_eksctl,
    "capa.yaml": yaml_formats.write_capa,
    "resources.tf": terraform.write_resources,
    "module.tf": terraform.write_module,
}


@pytest.fixture
def check(tmp_path):
    def run(name, text):
        (tmp_path / name).write_text(text)
        source = tmp_path if name.endswith(".tf") else tmp_path / name
        return api.check(api.load(source, CONTEXT))

    return run


def list_messages(result, *rules):
    return [finding.message for finding in result.findings if finding.rule in rules]


# Add-on schemas


def configure_dns(values, version="v1.12.4-eksbuild.18"):
    dns = replace(DNS, version=version, configuration=json.dumps(values))
    return Cluster(addons=(CNI, dns, PROXY))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", WRITERS)
def test_unknown_addon_key_is_an_error(name, check):
    result = check(name, WRITERS[name](configure_dns({"replicaCounts": 3, "podLabels": {"a": 1}})))
    [message] = list_messages(result, "CP-070", "CP-071")
    assert "replicaCounts is not a known key (did you mean replicaCount?)" in message
    assert result.fails()


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("values", "version", "rule", "text"),
    [
        ({"replicaCount": "3"}, "v1.12.4", "CP-070", "must have the type integer"),
        ({"autoScaling": {"enabled": True}}, "v1.8.7-eksbuild.4", "CP-070", "autoScaling is not"),
        ({"minReplicas": 2}, "latest", "CP-071", "did you mean autoScaling.minReplicas?"),
        ({"replicas": 2}, "", "CP-071", "EKS probably installs v1.1"),
        ({"tolerations": [{"key": "a", "operator": "NoSchedule"}]}, "v1.12.4", "CP-070", "Equal"),
        ({"tolerations": [{"key": "a", "effect": "NO_SCHEDULE"}]}, "v1.12.4", "CP-070", "effect"),
        ({"tolerations": [{"operator": "Exists"}, {}]}, "v1.12.4", "CP-070", "[1] needs a key"),
        ({}, "v1.10.1-eksbuild.1", "CP-072", "does not offer coredns v1.10.1-eksbuild.1"),
    ],
)
def test_addon_values_are_checked_for_their_version(values, version, rule, text, check):
    result = check("eksctl.yaml", yaml_formats.write_eksctl(configure_dns(values, version)))
    assert [text in message for message in list_messages(result, rule)] == [True]


@pytest.mark.parametrize(
    ("version", "kubernetes", "expected"),
    [
        ("v1.11.4-eksbuild.2", "1.34", True),
        ("1.11.4", "1.34", True),
        ("v1.11.4-eksbuild.2", "1.35", False),
        ("v1.14.2-eksbuild.4", "1.34", False),
        ("v1.7.0-eksbuild.1", "1.34", False),  # older than all that are listed
        ("v9.0.0-eksbuild.1", "1.34", None),
        ("v1.11.4-eksbuild.2", "1.99", None),
        ("${VERSION}", "1.34", None),
    ],
)
def test_addon_version_is_offered(version, kubernetes, expected):
    assert is_addon_version_offered("coredns", version, kubernetes) is expected


def test_addon_version_without_a_schema_is_not_evaluated(check):
    cluster = configure_dns({"replicas": 2}, "v9.0.0-eksbuild.1")
    result = check("eksctl.yaml", yaml_formats.write_eksctl(cluster))
    skipped = {finding.rule for finding in result.cluster.evaluation.findings.not_evaluated}
    assert skipped & {"CP-070", "CP-071"}
    assert list_messages(result, "CP-070", "CP-071") == []


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", ["eks-standard", "eks-private", "eks-auto", "spot-saver"])
def test_exported_addon_values_match_the_schemas(preset, check):
    result = check("eksctl.yaml", api.export(api.load(preset, CONTEXT), "eksctl").text)
    addons = result.cluster.design.origin.declared.addons
    assert [addon.schema_problems for addon in addons if addon.schema_problems] == []
    assert all(addon.schema_version for addon in addons if addon.values)


# Ports

MODULE = """
provider "aws" {{ region = "eu-west-1" }}
module "eks" {{
  source                  = "terraform-aws-modules/eks/aws"
  version                 = "{version}"
  name                    = "orders"
  kubernetes_version      = "1.35"
  subnet_ids              = ["subnet-0a", "subnet-0b"]
  addons                  = {{ metrics-server = {{}} }}
  eks_managed_node_groups = {{ web = {{ {group} }} }}
}}
{extra}
"""
RULE = """
resource "aws_security_group_rule" "metrics" {{
  type              = "{}"
  security_group_id = module.eks.node_security_group_id
  protocol          = "tcp"
  from_port         = 10251
  to_port           = 10251
}}
"""
ISTIO = 'resource "helm_release" "istiod" {\n  name = "istiod"\n  chart = "istiod"\n}'


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("version", "group", "extra", "ports"),
    [
        ("21.3.1", "", "", ["10251"]),
        ("~> 21.6.0", "", "", ["10251"]),
        ("21.3.1", "", RULE.format("egress"), ["10251"]),
        ("21.3.1", "", ISTIO, ["10251", "15017"]),
        ("21.7.0", "", "", []),
        ("~> 21.0", "", "", []),
        ("21.3.1", "", RULE.format("ingress"), []),
        ("21.3.1", "attach_cluster_primary_security_group = true", "", []),
        ("21.3.1", 'vpc_security_group_ids = ["sg-0123"]', "", []),
    ],
)
def test_blocked_ports_of_the_eks_module(version, group, extra, ports, check):
    result = check("main.tf", MODULE.format(version=version, group=group, extra=extra))
    messages = list_messages(result, "NET-100")
    assert len(messages) == len(ports)
    assert all(port in message for port, message in zip(ports, sorted(messages), strict=True))


@pytest.mark.parametrize(("first", "last", "count"), [(443, 443, 1), (1025, 65535, 0)])
def test_blocked_kubelet_port_in_a_template(first, last, count, check):
    rule = {"IpProtocol": "tcp", "FromPort": first, "ToPort": last, "CidrIp": "10.0.0.0/16"}
    template = build_template({"SecurityGroupIds": [{"Ref": "Nodes"}]})
    template["Resources"]["Nodes"] = {
        "Type": "AWS::EC2::SecurityGroup",
        "Properties": {"GroupDescription": "Nodes", "SecurityGroupIngress": [rule]},
    }
    assert len(list_messages(check("stack.json", json.dumps(template)), "NET-100")) == count


def build_template(launch_data):
    subnets = ["subnet-0a", "subnet-0b"]
    cluster = {"Version": "1.35", "ResourcesVpcConfig": {"SubnetIds": subnets}}
    group = {"ClusterName": {"Ref": "Cluster"}, "LaunchTemplate": {"Id": {"Ref": "Launch"}}}
    resources = {
        "Cluster": ("AWS::EKS::Cluster", cluster),
        "Group": ("AWS::EKS::Nodegroup", group | {"Subnets": subnets}),
        "Launch": ("AWS::EC2::LaunchTemplate", {"LaunchTemplateData": launch_data}),
    }
    return {
        "Resources": {
            name: {"Type": kind, "Properties": properties}
            for name, (kind, properties) in resources.items()
        }
    }


# The kubelet

KUBELET_FAULTS = KUBELET_COMBINATIONS | {
    name: {name: rule["invalid"]}
    for name, rule in load_value_rules("kubelet").items()
    if "invalid" in rule
}


@pytest.mark.parametrize("name", KUBELET_FAULTS)
def test_invalid_kubelet_setting(name):
    assert check_kubelet_settings([build_kubelet_document(KUBELET_FAULTS[name])])


def test_valid_kubelet_settings_and_placeholders():
    placeholders = {"maxPods": "${MAX_PODS}", "systemReserved": {"memory": "{{ memory }}Mi"}}
    assert check_kubelet_settings([build_kubelet_document(VALID_KUBELET | placeholders)]) == []


def build_kubelet_inputs(memory):
    reserved, flag = {"kubeReserved": {"memory": memory}}, {"kube-reserved": f"memory={memory}"}
    config = {"apiVersion": "node.eks.aws/v1alpha1", "kind": "NodeConfig"}
    node_config = yaml.safe_dump(config | {"spec": {"kubelet": {"config": reserved}}})
    mime = f"Content-Type: multipart/mixed\n\n--B\n\n---\n{node_config}\n--B--\n"
    script = f"/etc/eks/bootstrap.sh a --kubelet-extra-args '--kube-reserved=memory={memory}'"
    registration = {"nodeRegistration": {"kubeletExtraArgs": flag}}
    return [
        {"kind": "InstanceGroup", "spec": {"kubelet": reserved}},
        {"kind": "ClusterConfig", "nodeGroups": [{"kubeletExtraConfig": reserved}]},
        {"kind": "ClusterConfig", "managedNodeGroups": [{"overrideBootstrapCommand": node_config}]},
        {"kind": "JoinConfiguration", **registration},
        {"kind": "KubeadmConfig", "spec": {"joinConfiguration": registration}},
        {"kind": "EKSConfigTemplate", "spec": {"template": {"spec": {"kubeletExtraArgs": flag}}}},
        {"kind": "NodeadmConfig", "spec": {"kubelet": {"config": reserved}}},
        build_template({"UserData": {"Fn::Base64": {"Fn::Sub": script}}}),
        build_template({"UserData": {"Fn::Base64": mime}}),
    ]


@pytest.mark.parametrize(("memory", "count"), [("1GB", 1), ("1Gi", 0)])
def test_kubelet_settings_are_found_in_every_format(memory, count):
    documents = build_kubelet_inputs(memory)
    counts = [len(check_kubelet_settings([document])) for document in documents]
    assert counts == [count] * len(documents)


def test_kubelet_settings_in_terraform_user_data(check):
    config = "apiVersion: node.eks.aws/v1alpha1\\nkind: NodeConfig\\nspec:\\n  kubelet:\\n"
    content = config + "    config:\\n      imageGCHighThresholdPercent: 70\\n"
    part = f'{{ content_type = "application/node.eks.aws", content = "{content}" }}'
    group = f"cloudinit_pre_nodeadm = [{part}]"
    result = check("main.tf", MODULE.format(version="21.7.0", group=group, extra=""))
    assert ["80%, must be below" in text for text in list_messages(result, "FILE-004")] == [True]


@pytest.mark.parametrize(("cgroup", "count"), [("/kube-reserved", 1), ("/runtime.slice", 0)])
def test_kops_does_not_create_reserved_cgroups(cgroup, count):
    kubelet = {"enforceNodeAllocatable": "pods,kube-reserved", "kubeReservedCgroup": cgroup}
    groups = [{"kind": "InstanceGroup"}] * 2
    diagnostics = check_kubelet_settings(
        [{"kind": "Cluster", "spec": {"kubelet": kubelet}}, *groups]
    )
    assert [diagnostic.severity for diagnostic in diagnostics] == ["warning"] * count


@pytest.mark.parametrize(
    ("script", "severities"),
    [
        ('bootstrap.sh a --kubelet-extra-args "--kube-reserved=\\"cpu=1\\" --max-pods=9"', []),
        ('bootstrap.sh a --kubelet-extra-args "--node-labels=\\"a=b\\" --max-pods=x"', ["error"]),
        ('bootstrap.sh a --kubelet-extra-args "--max-pods=110\\\n --v=2"', []),
        ("# bootstrap.sh a --kubelet-extra-args '--max-pods=many'", []),
        ("KUBELET_EXTRA_ARGS=--max-pods=110; bootstrap.sh a", []),
        ("bootstrap.sh a --kubelet-extra-args --image-gc-high-threshold=70", ["error"]),
        (
            (
                "sed -i s/80/60/ /etc/kubernetes/kubelet/kubelet-config.json\n"
                "bootstrap.sh a --kubelet-extra-args --image-gc-high-threshold=70"
            ),
            ["warning"],
        ),
    ],
)
def test_kubelet_arguments_are_read_as_the_shell_does(script, severities):
    document = {"kind": "ClusterConfig", "nodeGroups": [{"overrideBootstrapCommand": script}]}
    assert [diagnostic.severity for diagnostic in check_kubelet_settings([document])] == severities


# kubeadm


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("field", load_value_rules("kubeadm"))
def test_kubeadm_value(field, check):
    for valid in (True, False):
        document = build_kubeadm_document(field, valid=valid)
        cluster = {"apiVersion": document["apiVersion"], "kind": "ClusterConfiguration"}
        documents = [document] if document["kind"] == cluster["kind"] else [cluster, document]
        messages = list_messages(
            check("kubeadm.yaml", yaml.safe_dump_all(documents)), "KUBEADM-013"
        )
        assert len(messages) == (0 if valid else 1)
        assert not any("secret" in message for message in messages)


@pytest.mark.parametrize(("subnet", "count"), [("10.244.0.0/25", 1), ("10.244.0.0/24", 0)])
def test_pod_subnet_holds_a_node_range(subnet, count, check):
    document = build_kubeadm_document("Networking.podSubnet", valid=True)
    document["networking"]["podSubnet"] = subnet
    result = check("kubeadm.yaml", yaml.safe_dump(document))
    assert len(list_messages(result, "KUBEADM-013")) == count


@pytest.mark.parametrize("version", ["VERSION-OF-metrics-server", "v1.x"])
def test_placeholder_version_has_no_known_listener(version):
    assert find_listener("metrics-server", Installer.EKS, version, ()) is None
    assert find_listener("metrics-server", Installer.EKS, "v99.0.0-eksbuild.1", ()) is not None
