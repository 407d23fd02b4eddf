"""An EKS add-on gets the IAM permissions that it needs, in a way that EKS accepts."""

import pytest
import yaml

from advisor.catalog import bundled
from advisor.formats.writing import export
from tests.support.exported_folders import answer_preset, list_text, read_values

TARGETS = ("eksctl", "cloudformation", "terraform")
POD_IDENTITY = {"identity.pod_identity": True, "identity.irsa": False}
IRSA = {"identity.pod_identity": False, "identity.irsa": True}
NODE_ROLE = {"identity.pod_identity": False, "identity.irsa": False}
CERT_MANAGER = {
    "load_balancing.tls": "cert-manager",
    "load_balancing.kind": "nlb",
    "load_balancing.ingress": "gateway-api-envoy",
}
IPV6 = {"network.ip_family": "ipv6", "network.service_cidr": None}
STORAGE_AND_METRICS = {"storage.efs": True, "observability.metrics": "cloudwatch"}


def export_standard(target, changes):
    return export(target, answer_preset("eks-standard", changes), bundled())


def list_eksctl_addons(changes):
    config = yaml.safe_load(export_standard("eksctl", changes).text)
    return {addon["name"]: addon for addon in config["addons"]}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize("credentials", [POD_IDENTITY, IRSA], ids=["pod-identity", "irsa"])
def test_cert_manager_gets_its_role_outside_the_eks_addon(target, credentials):
    """CreateAddon rejects a role for cert-manager (aws/containers-roadmap#2712 and #2653)."""
    exported = export_standard(target, CERT_MANAGER | credentials)
    files = list_text(exported)
    assert "route53:GetChange" not in exported.text
    assert "route53:GetChange" in files["aws/addons.yaml"]
    assert "rollout restart deployment/cert-manager\n" in files["addons/install.sh"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", TARGETS)
def test_cert_manager_can_use_the_node_role(target):
    files = list_text(export_standard(target, CERT_MANAGER | NODE_ROLE))
    assert any("route53:GetChange" in text for text in files.values())


def test_eksctl_gives_the_cloudwatch_agent_an_irsa_role():
    """Without Pod Identity, eksctl creates roles only for the VPC CNI and the CSI drivers."""
    addon = list_eksctl_addons(STORAGE_AND_METRICS | IRSA)["amazon-cloudwatch-observability"]
    assert addon["attachPolicyARNs"] == ["arn:aws:iam::aws:policy/CloudWatchAgentServerPolicy"]


def test_eksctl_gives_the_node_role_the_permissions_of_addons_that_it_waits_for():
    changes = STORAGE_AND_METRICS | NODE_ROLE | {"nodes.pools[0].imds.hops": 2}
    config = yaml.safe_load(export_standard("eksctl", changes).text)
    for group in config["managedNodeGroups"]:
        assert group["iam"]["withAddonPolicies"] == {"ebs": True, "efs": True, "cloudWatch": True}


def test_the_install_script_grants_what_eksctl_rejects_without_imds_for_pods():
    files = list_text(export_standard("eksctl", STORAGE_AND_METRICS | NODE_ROLE))
    assert "withAddonPolicies" not in files["eks-standard.yaml"]
    assert "policy/CloudWatchAgentServerPolicy" in files["addons/install.sh"]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("target", TARGETS)
@pytest.mark.parametrize("credentials", [POD_IDENTITY, IRSA], ids=["pod-identity", "irsa"])
def test_the_vpc_cni_can_discover_subnets_with_ipv6(target, credentials):
    """Since 1.22.1, aws-node does not start without these (eksctl-io/eksctl#8835 and #8837)."""
    text = export_standard(target, IPV6 | credentials).text
    policy = text[text.index("ec2:DescribeTags") :][:400]
    assert "ec2:DescribeSubnets" in policy
    assert "ec2:DescribeSecurityGroups" in policy


def test_fluent_bit_answers_its_liveness_probe_with_ipv6():
    """The chart listens on 0.0.0.0, so its pods would restart forever (aws/eks-charts#983)."""
    values = read_values(export_standard("eksctl", IPV6), "fluent-bit")
    assert "HTTP_Listen [::]" in values["service"]["extraService"]
