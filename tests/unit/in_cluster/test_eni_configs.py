"""Custom networking gives a pod no IP address without an ENIConfig."""

import json

import pytest
import yaml

from advisor import api
from advisor.report.wording.scheduling import describe_verdict
from tests.support.open_needs import build_deployment
from tests.unit.recommend.sessions import get_context

ZONES = ["eu-west-1a", "eu-west-1b"]
ENABLED = {"env": {"AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG": "true"}}
IN_VALUES = {"eniConfig": {"create": True, "subnets": {zone: {"id": "subnet-1"} for zone in ZONES}}}
OBJECTS = [
    {"apiVersion": "crd.k8s.amazonaws.com/v1alpha1", "kind": "ENIConfig", "metadata": {"name": z}}
    for z in ZONES
]


def build_release(chart, values):
    spec = {"chart": {"spec": {"chart": chart}}, "values": values}
    return {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "spec": spec}


@pytest.mark.parametrize(
    ("values", "objects", "is_reported", "is_assumed"),
    [
        (ENABLED, [], True, True),
        (ENABLED, [build_release("other", {})], False, True),  # Flux can apply more
        (ENABLED, OBJECTS, False, False),
        (ENABLED, [build_release("aws-vpc-cni", IN_VALUES)], False, False),
        (ENABLED | IN_VALUES, [], False, False),
        ({}, [], False, False),
    ],
)
def test_missing_eni_configs_qualify_the_verdict(
    tmp_path, values, objects, is_reported, is_assumed
):
    config = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": {"name": "shop", "region": "eu-west-1", "version": "1.35"},
        "availabilityZones": ZONES,
        "managedNodeGroups": [{"name": "main", "instanceType": "m6i.large"}],
        "addons": [{"name": "vpc-cni", "configurationValues": json.dumps(values)}],
    }
    (tmp_path / "cluster.yaml").write_text(yaml.safe_dump(config))
    (tmp_path / "app.yaml").write_text(yaml.safe_dump_all([build_deployment("web"), *objects]))
    cluster = api.load(tmp_path / "cluster.yaml", get_context(), manifests=[tmp_path / "app.yaml"])
    assert ("K8S-082" in {each.check for each in cluster.objects.problems}) is is_reported
    assert any("ENIConfig" in e for e in cluster.scheduling.conditions.assumptions) is is_assumed
    assert ("all pods run" in describe_verdict(cluster.scheduling)) is not is_assumed
