"""``diagram``: formats, simulated failures and errors."""

from __future__ import annotations

from pathlib import Path
from xml.etree.ElementTree import fromstring

import pytest

EKSCTL = """\
apiVersion: eksctl.io/v1alpha5
kind: ClusterConfig
metadata: {name: shop, region: us-east-1, version: "1.35"}
availabilityZones: [us-east-1a, us-east-1b, us-east-1c]
vpc: {nat: {gateway: Single}}
managedNodeGroups:
  - {name: general, instanceType: m6i.large, desiredCapacity: 3, privateNetworking: true}
"""


def read_text(svg: str) -> str:
    return " ".join(" ".join(fromstring(svg).itertext()).split())


@pytest.mark.parametrize(
    ("arguments", "root"),
    [
        (["-o", "out.svg"], "<svg "),
        (["-o", "out.DRAWIO"], "<mxfile "),
        (["-o", "out.xml", "--format", "drawio"], "<mxfile "),
    ],
)
def test_the_format_follows_the_option_or_the_extension(run, arguments, root):
    done = run("diagram", "dev", *arguments)
    assert (done.code, done.out) == (0, "")
    assert Path(arguments[1]).read_text(encoding="utf-8").startswith(root)


def test_another_extension_is_rejected(run):
    done = run("diagram", "dev", "-o", "out.png")
    assert done.code == 2
    assert 'Cannot write a ".png" file. Use a file name that ends in .svg or .drawio' in done.err
    assert not Path("out.png").exists()


def test_an_eksctl_file_is_drawn_with_its_single_point_of_failure(run):
    Path("shop.yaml").write_text(EKSCTL, encoding="utf-8")
    text = read_text(run("diagram", "shop.yaml").out)
    assert "general managed node group, 3 x m6i.large" in text
    assert "Ingress load balancer" not in text
    assert "Excludes ingress load balancers" in text
    assert "Private subnet CIDR unknown" in text
    assert "AZ us-east-1a Single point of failure: workload" in text


def test_fail_shows_what_is_lost(run):
    text = read_text(run("diagram", "ha-kops", "--fail", "zone:b").out)
    assert "Simulated failure at peak load: AZ eu-central-1b" in text
    assert "API: OK 2 of 3 etcd members are healthy" in text
    assert "3 of 8 lost" in text


def test_an_unknown_component_lists_the_valid_ones(run):
    done = run("diagram", "ha-kops", "--fail", "zone:z")
    assert (done.code, done.out) == (2, "")
    assert "zone:eu-central-1a" in done.err
