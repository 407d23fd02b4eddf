"""The AWS account in which a design's tool has created the VPC and the nodes."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from ipaddress import IPv4Network
from typing import Any, Final, NamedTuple

from advisor.model.design import Design
from advisor.plan.layout import subnets
from tests.support.controller_cluster import mock_elb
from tests.support.fake_tools.aws import FakeAws, Response
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call
from tests.support.mock_aws import connect_to_mock, run_mock_aws

_CNIS_WITH_VPC_ADDRESSES: Final = ("amazonvpc", "cilium-eni")
_OVERLAY_CIDR: Final = "100.96.0.0/11"
_ROLE_TAGS: Final = {
    "public": "kubernetes.io/role/elb",
    "private": "kubernetes.io/role/internal-elb",
}


class Instance(NamedTuple):
    id: str
    zone: str
    address: str
    network_interface: str


class Account:
    """A VPC with the design's subnets, tagged as kops and eksctl do, and a node in each AZ."""

    def __init__(self, design: Design, url: str, stack: ExitStack) -> None:
        self.url, self._design = url, design
        self.ec2, self.elb, self.acm, self.waf = (
            stack.enter_context(connect_to_mock(service, url, design.placement.region))
            for service in ("ec2", "elbv2", "acm", "wafv2")
        )
        self._overlay_addresses = IPv4Network(_OVERLAY_CIDR).hosts()
        self.vpc_id = self.ec2.create_vpc(CidrBlock=design.network.vpc_cidr)["Vpc"]["VpcId"]
        node_subnets = self._create_subnets()
        group = self.ec2.create_security_group(
            GroupName="nodes", Description="nodes", VpcId=self.vpc_id
        )["GroupId"]
        self._tag(group)
        launched = (self._launch(subnet, group) for subnet in node_subnets)
        self.instances = {instance.id: instance for instance in launched}

    def assign_pod_address(self, node: str) -> str:
        """Return the address that the design's CNI would give a new pod on this node."""
        if self._design.network.cni not in _CNIS_WITH_VPC_ADDRESSES:
            return str(next(self._overlay_addresses))
        assigned = self.ec2.assign_private_ip_addresses(
            NetworkInterfaceId=self.instances[node].network_interface,
            SecondaryPrivateIpAddressCount=1,
        )
        return assigned["AssignedPrivateIpAddresses"][-1]["PrivateIpAddress"]

    def _create_subnets(self) -> list[str]:
        """Return the subnets of the nodes."""
        node_subnets = []
        for planned in subnets(self._design):
            subnet = self.ec2.create_subnet(
                VpcId=self.vpc_id, CidrBlock=planned.cidr, AvailabilityZone=planned.zone
            )["Subnet"]["SubnetId"]
            self._tag(subnet, {"Key": _ROLE_TAGS[planned.role], "Value": "1"})
            if planned.role == self._design.network.node_subnets:
                node_subnets.append(subnet)
        return node_subnets

    def _launch(self, subnet: str, group: str) -> Instance:
        (instance,) = self.ec2.run_instances(
            ImageId="ami-12345678",
            MinCount=1,
            MaxCount=1,
            SubnetId=subnet,
            SecurityGroupIds=[group],
        )["Instances"]
        return Instance(
            instance["InstanceId"],
            instance["Placement"]["AvailabilityZone"],
            instance["PrivateIpAddress"],
            instance["NetworkInterfaces"][0]["NetworkInterfaceId"],
        )

    def _tag(self, resource: str, *tags: dict[str, str]) -> None:
        owned = {"Key": f"kubernetes.io/cluster/{self._design.name}", "Value": "owned"}
        self.ec2.create_tags(Resources=[resource], Tags=[owned, *tags])


class AccountCli(FakeAws):
    """The fake AWS CLI, with the IDs of moto for whatever the controller will look up there."""

    def __init__(self, account: Account) -> None:
        super().__init__()
        self._account = account

    def eks_describe_cluster(self, command: AwsCommand, call: Call) -> Response:
        response = super().eks_describe_cluster(command, call)
        response["cluster"]["resourcesVpcConfig"]["vpcId"] = self._account.vpc_id
        return response

    def acm_request_certificate(self, command: AwsCommand, call: Call) -> Response:
        super().acm_request_certificate(command, call)
        requested = self._account.acm.request_certificate(DomainName=command.get("domain-name"))
        self._certificate["CertificateArn"] = requested["CertificateArn"]
        return {"CertificateArn": requested["CertificateArn"]}

    def cloudformation_describe_stacks(self, command: AwsCommand, call: Call) -> Response:
        response = super().cloudformation_describe_stacks(command, call)
        for output in response["Stacks"][0]["Outputs"]:
            if output["OutputKey"] == "WebAclArn":
                output["OutputValue"] = self._find_or_create_web_acl()["ARN"]
        return response

    def _find_or_create_web_acl(self) -> dict[str, Any]:
        waf = self._account.waf
        if existing := waf.list_web_acls(Scope="REGIONAL")["WebACLs"]:
            return existing[0]
        metrics = {"SampledRequestsEnabled": False, "CloudWatchMetricsEnabled": False}
        return waf.create_web_acl(
            Name="ingress",
            Scope="REGIONAL",
            DefaultAction={"Allow": {}},
            VisibilityConfig={**metrics, "MetricName": "ingress"},
        )["Summary"]


@contextmanager
def run_account(design: Design) -> Iterator[Account]:
    """Start moto, and create the design's network and nodes in it."""
    with run_mock_aws(mock_elb.__name__) as url, ExitStack() as stack:
        yield Account(design, url, stack)
