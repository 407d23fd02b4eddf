"""The preflight stops a first deployment that the account cannot hold, and nothing else."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from advisor.catalog import bundled
from advisor.plan.addresses.address_plan import plan_addresses
from tests.support.exported_folders import ExportedFolder, answer_preset
from tests.support.fake_tools.used_account import FakeUsedAccount

pytestmark = pytest.mark.conformance

STANDARD, SPOT, GPU = "L-1216C47A", "L-34B43A08", "L-DB2E81BA"
ELASTIC_IPS, VPCS = "L-0263D0A3", "L-F678F1CE"
OWN = [{"Key": "kubernetes.io/cluster/eks-standard", "Value": "owned"}]
INTERNAL_ELB = {"Key": "kubernetes.io/role/internal-elb", "Value": "1"}
GROUP = {"kind": "managed-node-group", "min": 3, "desired": 3, "max": 6}
GROUPS = {
    "nodes.pools": [
        {"name": "general", "instance_types": ["m6i.xlarge"], **GROUP},
        {"name": "spot", "instance_types": ["c6i.large"], "spot_percent": 100, **GROUP},
        {"name": "gpu", "instance_types": ["g5.xlarge"], **GROUP, "min": 0, "desired": 0},
    ]
}
"""12 to 24 On-Demand vCPUs, 6 to 12 Spot vCPUs and up to 24 GPU vCPUs."""


class Preflight:
    """An exported preflight script with its account."""

    def __init__(
        self,
        root: Path,
        changes: dict[str, Any],
        preset: str = "eks-standard",
        target: str = "terraform",
    ) -> None:
        self.folder = ExportedFolder(root, target, answer_preset(preset, changes))
        self.account = self.folder.toolbox.tools["aws"] = FakeUsedAccount()

    def run(self) -> tuple[list[str], list[str]]:
        """Return the failures and the warnings."""
        run = self.folder.run("preflight.sh", FAKE_KUBECTL_VERSION="v1.36.0")
        failures = re.findall(r"^FAILED +(.*)", run.output, re.MULTILINE)
        warnings = re.findall(r"^warning +(.*)", run.output, re.MULTILINE)
        assert run.code == bool(failures), run.output
        assert ("Ready to deploy" in run.output) == (not failures and not warnings)
        return failures, warnings


@pytest.fixture
def preflight(tmp_path: Path) -> Preflight:
    return Preflight(tmp_path, GROUPS)


def test_each_quota_counts_only_its_own_usage(preflight: Preflight) -> None:
    account = preflight.account
    for name in ("m5.xlarge", "m5.xlarge", "c5.large", "g5.2xlarge", "inf2.xlarge"):
        account.launch(name)
    account.launch("m5.xlarge", InstanceLifecycle="spot")
    account.launch("m5.xlarge", "stopped")
    account.launch("m5.xlarge", Placement={"Tenancy": "host"})
    account.launch("g5.2xlarge", InstanceLifecycle="capacity-block")
    address = {"PublicIp": "192.0.2.1", "PublicIpv4Pool": "amazon"}
    uncounted = ({"ServiceManaged": "alb"}, {"PublicIpv4Pool": "ipv4pool-ec2-1"}, {"Tags": OWN})
    account.addresses = [address, *(address | fields for fields in uncounted)]
    vpc = {"VpcId": "vpc-1", "OwnerId": "111122223333"}
    account.vpcs = [vpc, vpc | {"OwnerId": "444455556666"}, vpc | {"Tags": OWN}]
    account.quotas = {STANDARD: 34, SPOT: 16, GPU: 32, ELASTIC_IPS: 4, VPCS: 2}
    assert preflight.run() == ([], [])

    account.quotas = {STANDARD: 21, SPOT: 10, GPU: 0, ELASTIC_IPS: 3, VPCS: 1}
    failures, warnings = preflight.run()
    assert [line.partition(". Run")[0] for line in failures + warnings] == [
        "On-Demand Standard vCPUs (quota 21): 11 free, but the cluster needs 12",
        "Elastic IP addresses (quota 3): 2 free, but the cluster needs 3",
        "VPCs (quota 1): 0 free, but the cluster needs 1",
        (
            "Spot Standard vCPUs (quota 10): 6 free, but the cluster needs 12 to reach its "
            "maximum size"
        ),
        (
            "On-Demand G and VT vCPUs (quota 0): 0 free, but the cluster needs 24 to reach its "
            "maximum size"
        ),
    ]
    assert len(failures) == 3
    request = failures[0].partition("Run: ")[2]
    assert request.endswith(f"{STANDARD} --desired-value 34")
    assert preflight.folder.run_shell(request).code == 0


def test_an_existing_cluster_only_warns_and_is_not_counted_twice(preflight: Preflight) -> None:
    preflight.account.clusters = ["eks-standard"]
    preflight.account.launch("m5.xlarge", Tags=OWN)
    preflight.account.quotas = {STANDARD: 24, SPOT: 0}
    failures, (warning,) = preflight.run()
    assert not failures
    assert warning.startswith("Spot Standard vCPUs")


@pytest.mark.parametrize("denied", ["service-quotas", "ec2", "eks"])
def test_a_missing_permission_only_warns(preflight: Preflight, denied: str) -> None:
    preflight.account.quotas, preflight.account.denied = {STANDARD: 5}, {denied}
    failures, warnings = preflight.run()
    assert not failures
    assert any("On-Demand Standard vCPUs" in warning for warning in warnings)


def test_a_self_managed_control_plane_counts_until_it_exists(tmp_path: Path) -> None:
    sizes = {"control_plane.instance_type": "m6i.large", "nodes.pools": [{"name": "a"}]}
    preflight = Preflight(tmp_path, sizes, "ha-kops", "kops")
    preflight.account.quotas = {STANDARD: 5}
    assert "5 free, but the cluster needs 12." in preflight.run()[0][0]
    preflight.account.launch("c5.large", Tags=[{"Key": "kubernetes.io/cluster/ha-kops"}])
    assert not preflight.run()[0]


def test_kubeadm_creates_nothing_that_counts(tmp_path: Path) -> None:
    preflight = Preflight(tmp_path, {}, "dev", "kubeadm")
    assert "check_quota" not in (preflight.folder.path / "preflight.sh").read_text()


def test_az_names_are_resolved_in_the_account(tmp_path: Path) -> None:
    placement = {
        "region": "us-east-1",
        "zones": ["us-east-1a", "us-east-1b", "us-east-1c"],
        "zone_ids": {"us-east-1a": "use1-az1"},
    }
    preflight = Preflight(tmp_path, {"placement": placement})
    assert preflight.run() == ([], [])
    preflight.account.zone_numbers = {"a": 6, "b": 3, "d": 1}
    (missing, moved, rejected), _ = preflight.run()
    assert "has no AZ us-east-1c" in missing
    assert "us-east-1a is use1-az6 in this account, not use1-az1" in moved
    assert "us-east-1b is use1-az3 in this account, where EKS rejects" in rejected
    assert "Choose from us-east-1a (use1-az6), us-east-1d (use1-az1), and export" in rejected


def test_existing_subnets_must_hold_the_address_plan(tmp_path: Path) -> None:
    subnets = [
        {"id": f"subnet-0000000{n}", "zone": f"eu-central-1{letter}", "cidr": f"10.0.{n * 16}.0/20"}
        for n, letter in enumerate("abc" * 2)
    ]
    changes = {
        "network.vpc_id": "vpc-00000001",
        "network.subnets": [subnet | {"role": "private"} for subnet in subnets[:3]],
        "network.pod_subnets": subnets[3:],
        "network.custom_networking": True,
        "network.endpoints": [],
        "load_balancing.scheme": "internal",
    }
    rows = plan_addresses(answer_preset("eks-standard", changes), bundled()).subnets
    preflight = Preflight(tmp_path, changes)
    account, free = preflight.account, "AvailableIpAddressCount"
    account.quotas, account.vpcs = {VPCS: 0, ELASTIC_IPS: 0}, [{"VpcId": "vpc-00000001"}]
    account.subnets = [
        {"SubnetId": row.id, "AvailabilityZone": row.zone, free: row.used_at_max} for row in rows
    ]
    for number, subnet in enumerate(account.subnets):
        subnet.update(VpcId="vpc-00000001", Tags=[INTERNAL_ELB] if number < 3 else [])
    assert preflight.run() == ([], [])

    account.subnets[0]["AvailabilityZone"] = "eu-central-1b"
    account.subnets[1][free] = rows[1].used
    account.subnets[3][free] = rows[3].used - 1
    del account.subnets[5]
    (moved, full, missing), (tight,) = preflight.run()
    assert moved.startswith("subnet-00000000 is in eu-central-1b, not in eu-central-1a")
    assert tight.startswith("IP addresses in subnet-00000001")
    assert full.startswith("IP addresses in subnet-00000003")
    assert missing.startswith("Cannot find subnet-00000005")

    account.clusters = ["eks-standard"]
    assert not preflight.run()[0]
    account.clusters, account.denied = [], {"describe-subnets", "describe-vpcs"}
    assert not preflight.run()[0]


def enter_vpc(root: Path, changes: dict[str, Any], target: str = "terraform") -> Preflight:
    """Export into three isolated, tagged subnets with the route tables rtb-0 to rtb-2."""
    subnets = [
        {"id": f"subnet-0000000{n}", "zone": f"eu-central-1{letter}", "cidr": f"10.0.{n * 16}.0/20"}
        | {"role": "private", "route": {"egress": "none", "table_id": f"rtb-{n}"}}
        for n, letter in enumerate("abc")
    ]
    network = {
        "network.vpc_id": "vpc-00000001",
        "network.subnets": subnets,
        "security.image_registry": "111122223333.dkr.ecr.eu-central-1.amazonaws.com",
        "network.api_client_cidrs": ["192.168.8.0/22"],
        "network.endpoints": ["s3", "ec2", "ecr.api", "sts"],
    }
    preflight = Preflight(root, network | changes, "eks-private", target)
    preflight.account.vpcs = [{"VpcId": "vpc-00000001"}]
    preflight.account.subnets = [
        {"VpcId": "vpc-00000001", "SubnetId": subnet["id"], "AvailabilityZone": subnet["zone"]}
        | {"AvailableIpAddressCount": 4000, "Tags": [INTERNAL_ELB]}
        for subnet in subnets
    ]
    return preflight


def build_endpoint(service: str, **fields: object) -> dict[str, Any]:
    return {
        "VpcId": "vpc-00000001",
        "ServiceName": f"com.amazonaws.eu-central-1.{service}",
        "State": "available",
        "PrivateDnsEnabled": service != "s3",
        "RouteTableIds": ["rtb-0", "rtb-1", "rtb-2"] if service == "s3" else [],
        **fields,
    }


def test_load_balancers_must_find_the_chosen_subnets(tmp_path: Path) -> None:
    preflight = enter_vpc(tmp_path, {"network.endpoints": [], "network.vpc_id": None})
    subnets = preflight.account.subnets
    subnets[1]["Tags"] = []
    subnets.append(subnets[0] | {"SubnetId": "subnet-000000db"})
    failures, (untagged, other) = preflight.run()
    assert not failures
    assert "--resources subnet-00000001 --tags" in untagged
    assert "may use them: subnet-000000db." in other
    assert preflight.folder.run_shell(untagged.partition("Run: ")[2]).code == 0
    assert preflight.run() == ([], [other])


@pytest.mark.parametrize(
    ("target", "duplicates"), [("terraform", ["ecr.api"]), ("eksctl", ["ecr.api", "s3"])]
)
def test_duplicate_endpoints_stop_a_first_deployment(
    tmp_path: Path, target: str, duplicates: list[str]
) -> None:
    preflight = enter_vpc(tmp_path, {}, target)
    preflight.account.endpoints = [
        build_endpoint("s3"),
        build_endpoint("ecr.api"),
        build_endpoint("ec2", PrivateDnsEnabled=False),
        build_endpoint("ec2", State="deleted"),
        build_endpoint("ec2", VpcId="vpc-00000002"),
        build_endpoint("sts", Tags=[{"Key": "Name", "Value": "eks-private-sts"}]),
    ]
    failures, warnings = preflight.run()
    assert re.findall("endpoints for (.*?),", str(failures)) == duplicates
    assert not warnings


def test_missing_endpoints_are_named(tmp_path: Path) -> None:
    preflight = enter_vpc(tmp_path, {"network.endpoints_exist": True})
    account = preflight.account
    account.endpoints = [build_endpoint(name) for name in ("s3", "ec2", "ecr.api", "sts")]
    assert preflight.run() == ([], [])
    account.endpoints[:2] = [build_endpoint("s3", RouteTableIds=["rtb-0", "rtb-11", "rtb-2"])]
    failures, (interface, gateway) = preflight.run()
    assert not failures
    assert "for: ec2." in interface
    assert "for s3 in rtb-1." in gateway
    account.denied = {"describe-vpc-endpoints"}
    assert [line.partition(":")[0] for line in preflight.run()[1]] == ["Not checked"] * 2


def share_vpc(root: Path, changes: dict[str, Any]) -> Preflight:
    settings = {"network.endpoints": [], "network.flow_logs": False}
    preflight = enter_vpc(root, settings | changes)
    preflight.account.vpcs[0]["OwnerId"] = "444455556666"
    return preflight


@pytest.mark.parametrize(
    ("changes", "named"),
    [
        ({"network.flow_logs": True}, "a flow log (network.flow_logs)"),
        ({"network.endpoints": ["sts"]}, "VPC endpoints (network.endpoints_exist)"),
    ],
)
def test_only_the_owner_adds_to_a_shared_vpc(tmp_path: Path, changes, named) -> None:
    preflight = share_vpc(tmp_path, changes)
    (failure,), _ = preflight.run()
    assert f"444455556666 owns vpc-00000001, and no other account can create {named}." in failure
    preflight.account.clusters = ["eks-private"]
    assert preflight.run() == ([], [failure])
    preflight.account.clusters, preflight.account.vpcs[0]["OwnerId"] = [], "111122223333"
    assert preflight.run() == ([], [])


def test_a_shared_vpc_passes_if_the_export_adds_nothing_to_it(tmp_path: Path) -> None:
    preflight = share_vpc(tmp_path, {})
    assert preflight.run() == ([], [])
    preflight.account.denied = {"describe-vpcs"}
    assert any("Not checked: the owner of the VPC" in line for line in preflight.run()[1])


def test_an_internet_facing_load_balancer_needs_subnets_that_are_not_listed(tmp_path: Path) -> None:
    preflight = share_vpc(tmp_path, {"load_balancing.scheme": "public"})
    _, (warning,) = preflight.run()
    assert "no subnet of vpc-00000001 has the tag kubernetes.io/role/elb" in warning
    tag = {"Key": "kubernetes.io/role/elb", "Value": "1"}
    preflight.account.subnets.append({"VpcId": "vpc-00000001", "SubnetId": "s-9", "Tags": [tag]})
    assert preflight.run() == ([], [])


@pytest.mark.parametrize(
    ("launched", "is_allowed"),
    [("c6a.xlarge", True), ("r8i.16xlarge", True), ("m10i.large", True), ("m5.large", False),
     ("t3.large", False), ("mac2.metal", False)],
)  # fmt: skip
def test_the_smoke_test_accepts_what_the_node_pools_launch(tmp_path, launched, is_allowed) -> None:
    workers = {"name": "workers", "kind": "karpenter", "instance_types": ["m6a.large"]}
    pools = [GROUPS["nodes.pools"][0], workers | {"instance_categories": ["c", "m", "r"]}]
    design = answer_preset(
        "eks-standard", {"autoscaling.engine": "karpenter", "nodes.pools": pools}
    )
    nodes = "True m6i.xlarge\n" * 3 + f"True {launched}"
    run = ExportedFolder(tmp_path, "cloudformation", design).run("smoke.sh", FAKE_NODES=nodes)
    assert run.code == (0 if is_allowed else 1), run.output
    assert (f"{launched} is not in the design" in run.output) is not is_allowed


CALGARY = {"regions.backup_regions": ["ca-west-1"]}


@pytest.mark.parametrize(("preset", "target"), [("eks-standard", "terraform"), ("ha-kops", "kops")])
def test_an_opt_in_backup_region_must_be_enabled(tmp_path: Path, preset: str, target: str) -> None:
    preflight = Preflight(tmp_path, CALGARY | {"regions.mode": "backup-copy"}, preset, target)
    (failure,) = preflight.run()[0]
    assert failure.startswith("regions.backup_regions: ca-west-1 is not enabled in this account.")
    assert failure.endswith("Run: aws account enable-region --region-name ca-west-1")
    preflight.account.enabled_regions = {"ap-south-2"}
    assert preflight.run()[0] == [failure]
    preflight.account.enabled_regions = {"ca-west-1"}
    assert not preflight.run()[0]


def test_a_backup_region_that_cannot_be_checked_only_warns(tmp_path: Path) -> None:
    preflight = Preflight(tmp_path, CALGARY)
    preflight.account.denied = {"describe-regions"}
    failures, (warning,) = preflight.run()
    assert not failures
    assert warning.startswith("Not checked: whether backup Region ca-west-1 is enabled.")


NO_SNAPSHOTS = CALGARY | {"storage.snapshots": False}


@pytest.mark.parametrize(
    ("changes", "is_checked"),
    [
        ({"regions.backup_regions": ["us-west-2"]}, False),
        (CALGARY | {"platform.backup_tool": False}, True),
        (NO_SNAPSHOTS, True),
        (NO_SNAPSHOTS | {"platform.backup_tool": False}, False),
    ],
    ids=["a default Region", "only a vault", "only a bucket", "nothing to copy"],
)
def test_only_an_opt_in_region_with_copies_is_checked(tmp_path: Path, changes, is_checked) -> None:
    script = (Preflight(tmp_path, changes).folder.path / "preflight.sh").read_text()
    assert ("check_backup_region" in script) == is_checked
