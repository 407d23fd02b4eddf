"""An endpoint or a gateway counts only where it is connected."""

import json

import pytest

from advisor import presets
from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats.aws.declarations.connections import may_hide_connections
from advisor.formats.aws.declarations.endpoint_ingress import admits_https
from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.network_record import RECORD_KEY
from advisor.formats.aws.resources import AwsResources
from advisor.formats.aws.values import ResourceReference, UnknownValue
from advisor.formats.importer import import_file
from advisor.formats.terraform.reading.network_connections import fold_network_connections
from advisor.formats.terraform.references import ReferenceResolver, TerraformResourceInstance
from advisor.model import paths
from advisor.model.vocabulary import Tool
from advisor.plan.network.endpoint_connections import build_endpoint_connection_facts
from advisor.plan.network.endpoints import can_join_without_nat
from advisor.plan.provisioning import count_imported_nat_gateways
from advisor.plan.resources import ResourceKind
from advisor.plan.traffic.data_transfer import endpoint_usage, estimate_nat_gb
from advisor.rules import RuleBook
from tests.support.dates import TODAY
from tests.support.tables import named_cases
from tests.support.terraform_roots import LOCAL_MODULES, PUBLIC_MODULES, import_root
from tests.unit.formats.aws.test_worker_subnets import ROOT as NETWORK
from tests.unit.formats.aws.test_workload_connections import MAYBE, UNKNOWN_CONDITION

RULES = RuleBook.bundled(bundled())
DNS = "enable_dns_hostnames = true"
TABLES = "route_table_ids = slice(aws_route_table.all[*].id, 3, 6)"
PRIVATE_DNS = "private_dns_enabled = true"
SUBNETS = "subnet_ids = [aws_subnet.all[3].id]"
GROUPS = "security_group_ids = [aws_security_group.https.id]"
SOURCE = "cidr_blocks = [aws_vpc.main.cidr_block]"
END = "# end"
ROOT = (
    NETWORK.replace('{ cidr_block = "10.8.0.0/16" }', f'{{\ncidr_block = "10.8.0.0/16"\n{DNS}\n}}')
    + f"""
resource "aws_vpc_endpoint" "s3" {{
  vpc_id       = aws_vpc.main.id
  service_name = "com.amazonaws.eu-west-1.s3"
  {TABLES}
}}
resource "aws_vpc_endpoint" "ec2" {{
  vpc_id = aws_vpc.main.id
  service_name = "com.amazonaws.eu-west-1.ec2"
  vpc_endpoint_type = "Interface"
  {PRIVATE_DNS}
  {SUBNETS}
  {GROUPS}
}}
resource "aws_security_group" "https" {{
  ingress {{
    protocol = "tcp"
    from_port = 443
    to_port = 443
    {SOURCE}
  }}
}}
{END}
"""
)
HIDDEN = {END: 'module "more" { source = "example/more/aws" }'}
OTHER_PORT = {"from_port = 443": "from_port = 80", "to_port = 443": "to_port = 80"}


def add(kind, *arguments):
    return {END: "\n".join((f'resource "aws_{kind}" "added" {{', *arguments, "}"))}


def associate(endpoint, name, value, *more):
    kind = f"vpc_endpoint_{name}_association"
    return add(kind, f"vpc_endpoint_id = {endpoint}", f"{name}_id = {value}", *more)


def allow(group, source='cidr_ipv4 = "10.0.0.0/8"', port=443):
    ports = ('ip_protocol = "tcp"', f"from_port = {port}", f"to_port = {port}")
    rule = add("vpc_security_group_ingress_rule", f"security_group_id = {group}", source, *ports)
    return OTHER_PORT | rule


S3, EC2, GROUP = "aws_vpc_endpoint.s3.id", "aws_vpc_endpoint.ec2.id", "aws_security_group.https.id"
LAST_TABLE = "aws_route_table.all[5].id"
TWO_TABLES = {TABLES: TABLES.replace("6", "5")}
SECOND_S3 = ("vpc_id = aws_vpc.main.id", 'service_name = "com.amazonaws.eu-west-1.s3"')
BLOCKED = {"ec2": "https-blocked 3 4 5"}
UNKNOWN_EC2 = {"ec2": "unknown"}
OTHER_NETWORK = 'cidr_blocks = ["10.9.0.0/16"]'
UNKNOWN_CIDRS = {'cidrsubnet("10.8.0.0/16", 3, count.index)': "var.unset"}
CLUSTER_GROUP = "aws_eks_cluster.main.vpc_config[0].cluster_security_group_id"
ENDPOINT_CASES = {
    "connected": ({}, {}),
    "connected, with an unread module": (HIDDEN, {}),
    "no route table": ({TABLES: ""}, {"s3": "no-route-table"}),
    "no route table, with an unread module": ({TABLES: ""} | HIDDEN, {"s3": "unknown"}),
    "one table is missing": (TWO_TABLES, {"s3": "other-route-tables 5"}),
    "unknown tables": ({TABLES: "route_table_ids = var.unset"}, {"s3": "unknown"}),
    "unknown table of a subnet": ({"6 # associations": "5"}, {"s3": "unknown"}),
    "public nodes": ({TABLES: "", "subnet.all[*].id, 3, 6": "subnet.all[*].id, 0, 3"}, {}),
    "associated table": (TWO_TABLES | associate(S3, "route_table", LAST_TABLE), {}),
    "association of another endpoint": (
        TWO_TABLES | associate(EC2, "route_table", LAST_TABLE),
        {"s3": "other-route-tables 5"},
    ),
    "association of an unknown endpoint": (
        TWO_TABLES | associate("var.unset", "route_table", LAST_TABLE),
        {"s3": "unknown"},
    ),
    "association that may not exist": (
        TWO_TABLES | associate(S3, "route_table", LAST_TABLE, "count = var.unset"),
        {"s3": "unknown"},
    ),
    "two endpoints share the tables": (
        TWO_TABLES | add("vpc_endpoint", *SECOND_S3, f"route_table_ids = [{LAST_TABLE}]"),
        {},
    ),
    "a second endpoint with unknown tables": (
        TWO_TABLES | add("vpc_endpoint", *SECOND_S3, "route_table_ids = var.unset"),
        {"s3": "unknown"},
    ),
    "separate private DNS without a known value": (
        {PRIVATE_DNS: ""} | add("vpc_endpoint_private_dns", f"vpc_endpoint_id = {EC2}"),
        {"ec2": "unknown"},
    ),
    "an unused second endpoint": (add("vpc_endpoint", *SECOND_S3), {}),
    "default type": ({'vpc_endpoint_type = "Interface"': ""}, {"ec2": "wrong-type"}),
    "unknown type": ({'"Interface"': "var.unset"}, {"ec2": "unknown"}),
    "no subnet": ({SUBNETS: ""}, {"ec2": "no-subnet"}),
    "associated subnet": ({SUBNETS: ""} | associate(EC2, "subnet", "aws_subnet.all[3].id"), {}),
    "no private DNS": ({PRIVATE_DNS: ""}, {"ec2": "no-private-dns"}),
    "API Gateway without private DNS": ({PRIVATE_DNS: "", "1.ec2": "1.execute-api"}, {}),
    "unknown private DNS": ({PRIVATE_DNS: "private_dns_enabled = var.unset"}, {"ec2": "unknown"}),
    "separate private DNS": (
        {PRIVATE_DNS: ""}
        | add("vpc_endpoint_private_dns", f"vpc_endpoint_id = {EC2}", PRIVATE_DNS),
        {},
    ),
    "private hosted zone": (
        {PRIVATE_DNS: ""} | add("route53_zone", "vpc { vpc_id = aws_vpc.main.id }"),
        {"ec2": "unknown"},
    ),
    "private DNS beside a Resolver rule": (add("route53_resolver_rule_association"), {}),
    "Resolver rule": (
        {PRIVATE_DNS: ""} | add("route53_resolver_rule_association"),
        {"ec2": "unknown"},
    ),
    "public hosted zone": ({PRIVATE_DNS: ""} | add("route53_zone"), {"ec2": "no-private-dns"}),
    "no DNS hostnames": ({DNS: ""}, {"ec2": "no-vpc-dns"}),
    "no DNS resolution": ({DNS: f"{DNS}\nenable_dns_support = false"}, {"ec2": "no-vpc-dns"}),
    "unknown DNS hostnames": ({DNS: "enable_dns_hostnames = var.unset"}, {"ec2": "unknown"}),
    "default security group": ({GROUPS: ""}, {"ec2": "unknown"}),
    "associated group": ({GROUPS: ""} | associate(EC2, "security_group", GROUP), {}),
    "another port": (OTHER_PORT, BLOCKED),
    "unknown port": ({"to_port = 443": "to_port = var.unset"}, {"ec2": "unknown"}),
    "all protocols": ({'"tcp"': '"-1"', "to_port = 443": ""}, {}),
    "unknown protocol": ({'"tcp"': "var.unset"}, {"ec2": "unknown"}),
    "another network": ({SOURCE: 'cidr_blocks = ["10.9.0.0/16"]'}, BLOCKED),
    "one subnet": ({SOURCE: 'cidr_blocks = ["10.8.96.0/19"]'}, {"ec2": "https-blocked 4 5"}),
    "part of a subnet": (
        {SOURCE: 'cidr_blocks = ["10.8.96.0/20", "10.8.128.0/17"]'},
        {"ec2": "unknown"},
    ),
    "unknown CIDRs": ({SOURCE: "cidr_blocks = var.unset"}, {"ec2": "unknown"}),
    "its own members": ({SOURCE: "self = true"}, {"ec2": "unknown"}),
    "its own members and another network": (
        {SOURCE: 'self = true\ncidr_blocks = ["10.9.0.0/16"]'},
        {"ec2": "unknown"},
    ),
    "separate rule": (allow(GROUP), {}),
    "rule for a source group": (
        allow(GROUP, "referenced_security_group_id = var.unset"),
        {"ec2": "unknown"},
    ),
    "rule of an unknown group": (allow("var.unset"), {"ec2": "unknown"}),
    "rule of the cluster security group": (allow(CLUSTER_GROUP), BLOCKED),
    "all protocols by name": ({'"tcp"': '"all"', "to_port = 443": ""}, {}),
    "unknown first port": ({"from_port = 443": "from_port = var.unset"}, UNKNOWN_EC2),
    "higher ports": ({"m_port = 443": "m_port = 444", "o_port = 443": "o_port = 500"}, BLOCKED),
    "unknown protocol from another network": (
        {'"tcp"': "var.unset", SOURCE: OTHER_NETWORK},
        BLOCKED,
    ),
    "no source": ({SOURCE: ""}, UNKNOWN_EC2),
    **{
        f"{name} beside another network": (
            {SOURCE: f'{OTHER_NETWORK}\n{name} = ["{value}"]'},
            UNKNOWN_EC2,
        )
        for name, value in [
            ("security_groups", "sg-0a"),
            ("prefix_list_ids", "pl-0a"),
            ("ipv6_cidr_blocks", "::/0"),
        ]
    },
    "unknown subnet CIDRs": (UNKNOWN_CIDRS, UNKNOWN_EC2),
    "unknown subnet CIDRs, open to all": (
        UNKNOWN_CIDRS | {SOURCE: 'cidr_blocks = ["0.0.0.0/0"]'},
        {},
    ),
    "external security group": ({GROUPS: 'security_group_ids = ["sg-0a"]'}, UNKNOWN_EC2),
    "unknown service": ({'"com.amazonaws.eu-west-1.ec2"': "var.unset", SUBNETS: ""}, {}),
    "empty list of tables": ({TABLES: "route_table_ids = []"}, {"s3": "no-route-table"}),
    "one unknown table": (
        {TABLES: f"route_table_ids = [{LAST_TABLE}, var.unset]"},
        {"s3": "unknown"},
    ),
    "two endpoints leave out one table": (
        {TABLES: TABLES.replace("6", "4")}
        | add("vpc_endpoint", *SECOND_S3, f"route_table_ids = [{LAST_TABLE}]"),
        {"s3": "other-route-tables 4"},
    ),
    "DNS hostnames are off": ({DNS: "enable_dns_hostnames = false"}, {"ec2": "no-vpc-dns"}),
    "unknown DNS resolution": ({DNS: f"{DNS}\nenable_dns_support = var.unset"}, UNKNOWN_EC2),
    "SSH rule of an unknown group": (allow("var.unset", port=22), BLOCKED),
}


def read(edits, text=ROOT):
    for old, new in edits.items():
        assert old in text
        text = text.replace(old, new)
    return import_root({"main.tf": text})


def list_states(imported):
    """Return the state of each endpoint that is not connected, with the indexes of its subnets."""
    declared = imported.design.origin.declared
    return dict.fromkeys(declared.unverified_endpoints, "unknown") | {
        endpoint.service: " ".join((endpoint.state, *(name[-2] for name in endpoint.subnets)))
        for endpoint in declared.disconnected_endpoints
    }


def check(design):
    return evaluate(design, bundled(), RULES, TODAY).findings


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", ENDPOINT_CASES)
def test_endpoint_resources(case):
    edits, expected = ENDPOINT_CASES[case]
    assert list_states(read(edits)) == expected


MODULE = (
    PUBLIC_MODULES["main.tf"]
    + """
module "endpoints" {
  source = "terraform-aws-modules/vpc/aws//modules/vpc-endpoints"
  vpc_id = module.vpc.vpc_id
  subnet_ids = module.vpc.private_subnets
  create_security_group = true
  security_group_rules = { https = { cidr_blocks = [module.vpc.vpc_cidr_block] } }
  endpoints = {
    s3 = { service = "s3", service_type = "Gateway", route_table_ids = module.vpc.private_route_table_ids }
    ec2 = { service = "ec2", private_dns_enabled = true }
  }
}
"""  # noqa: E501
)
MODULE_CASES = {
    "connected": ({}, {}),
    "public tables": ({"private_route": "public_route"}, {"s3": "other-route-tables 0 1"}),
    "default type": ({'service_type = "Gateway", ': ""}, {"s3": "no-private-dns"}),
    "no private DNS": ({f", {PRIVATE_DNS}": ""}, {"ec2": "no-private-dns"}),
    "no subnets": ({"subnet_ids = module.vpc.private_subnets": ""}, {"ec2": "no-subnet"}),
    "egress rule": ({"https = {": 'https = { type = "egress",'}, {"ec2": "https-blocked 0 1"}),
    "default group": ({"create_security_group = true": ""}, {"ec2": "unknown"}),
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", MODULE_CASES)
def test_endpoints_module(case):
    edits, expected = MODULE_CASES[case]
    assert list_states(read(edits, MODULE)) == expected


def build_template(added=(), attributes=(), metadata=(), **changes):
    """Return a small stack with more resources or properties. None removes a resource."""
    vpc = {"VpcId": {"Ref": "Vpc"}}
    https = {"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443}
    resources = {
        "Vpc": ("EC2::VPC", {"CidrBlock": "10.0.0.0/16", "EnableDnsHostnames": True}),
        "Other": ("EC2::VPC", {"CidrBlock": "10.1.0.0/16"}),
        "Nodes": ("EC2::Subnet", vpc | {"CidrBlock": "10.0.0.0/20"}),
        "Table": ("EC2::RouteTable", vpc),
        "Gateway": ("EC2::InternetGateway", {}),
        "Attachment": ("EC2::VPCGatewayAttachment", {"InternetGatewayId": {"Ref": "Gateway"}}),
        "Route": (
            "EC2::Route",
            {"RouteTableId": {"Ref": "Table"}, "GatewayId": {"Ref": "Gateway"}},
        ),
        "Zone": ("Route53::HostedZone", {}),
        "Cluster": ("EKS::Cluster", {"ResourcesVpcConfig": {"SubnetIds": [{"Ref": "Nodes"}]}}),
        "Group": ("EKS::Nodegroup", {"Subnets": [{"Ref": "Nodes"}]}),
        "Https": (
            "EC2::SecurityGroup",
            {"SecurityGroupIngress": [https | {"CidrIp": {"Fn::GetAtt": ["Vpc", "CidrBlock"]}}]},
        ),
        "Ec2": (
            "EC2::VPCEndpoint",
            vpc
            | {
                "ServiceName": "com.amazonaws.eu-west-1.ec2",
                "VpcEndpointType": "Interface",
                "PrivateDnsEnabled": True,
                "SubnetIds": [{"Ref": "Nodes"}],
                "SecurityGroupIds": [{"Fn::GetAtt": ["Https", "GroupId"]}],
            },
        ),
    }
    section = {
        name: {"Type": f"AWS::{kind}", "Properties": properties | changes.get(name, {})}
        for name, (kind, properties) in (*resources.items(), *added)
        if changes.get(name, {}) is not None
    }
    for name, values in dict(attributes).items():
        section[name] |= values
    sections = {"Metadata": dict(metadata), "Resources": section}
    text = json.dumps(UNKNOWN_CONDITION | sections, indent=1)
    return import_file(text.encode(), "stack.json", catalog=bundled())


NO_DNS = {"Ec2": {"PrivateDnsEnabled": "false"}}
IMPORTED = {"Fn::ImportValue": "elsewhere"}
SOME_SUBNETS = {"added": [("More", ("EKS::Nodegroup", {"Subnets": IMPORTED}))]}
EXISTING_VPC = {"attributes": {"Vpc": {"PhysicalId": "vpc-1"}}}
FOREIGN_RULE = {"IpProtocol": "tcp", "FromPort": 443, "ToPort": 443, "CidrIp": "10.9.0.0/16"}
TEMPLATE_CASES = {
    "connected": ({}, None),
    "another VPC": ({"Ec2": {"VpcId": {"Ref": "Other"}}}, "other-vpc"),
    "another VPC ID": ({"Ec2": {"VpcId": "vpc-1"}, "Nodes": {"VpcId": "vpc-2"}}, "other-vpc"),
    "the same VPC ID": ({"Ec2": {"VpcId": "vpc-1"}, "Nodes": {"VpcId": "vpc-1"}}, None),
    "the subnet shows the VPC": ({"Ec2": {"VpcId": "vpc-1"}}, None),
    "unknown VPC": ({"Ec2": {"VpcId": "vpc-1", "SubnetIds": ["subnet-1"]}}, "unknown"),
    "no private DNS": (NO_DNS, "no-private-dns"),
    "private hosted zone": (NO_DNS | {"Zone": {"VPCs": []}}, "unknown"),
    "Route 53 profile": (
        NO_DNS | {"added": [("Profile", ("Route53Profiles::ProfileAssociation", {}))]},
        "unknown",
    ),
    "another VPC with a private hosted zone": (
        {"Ec2": {"VpcId": {"Ref": "Other"}}, "Zone": {"VPCs": []}},
        "unknown",
    ),
    "only the subnet has a VPC ID": ({"Nodes": {"VpcId": "vpc-1"}}, None),
    "some unknown subnets": (SOME_SUBNETS, "unknown"),
    "no nodes": ({"Group": None}, "unknown"),
    "endpoint that may not exist": ({"attributes": {"Ec2": MAYBE}}, "unknown"),
    "the ID of the existing VPC": (EXISTING_VPC | {"Ec2": {"VpcId": "vpc-1"}}, None),
    "another ID than the existing VPC": (EXISTING_VPC | {"Ec2": {"VpcId": "vpc-2"}}, "other-vpc"),
    "an unknown ID beside the existing VPC": (EXISTING_VPC | {"Ec2": {"VpcId": IMPORTED}}, None),
    "unknown ingress": ({"Https": {"SecurityGroupIngress": IMPORTED}}, "unknown"),
    "another network": ({"Https": {"SecurityGroupIngress": [FOREIGN_RULE]}}, "https-blocked e"),
    **{
        f"{name} beside another network": (
            {"Https": {"SecurityGroupIngress": [FOREIGN_RULE | {name: IMPORTED}]}},
            "unknown",
        )
        for name in (
            "SourceSecurityGroupId",
            "SourceSecurityGroupName",
            "ReferencedSecurityGroupId",
            "SourcePrefixListId",
            "PrefixListId",
            "CidrIpv6",
            "CidrBlocks",
        )
    },
    "no ingress": ({"Https": {"SecurityGroupIngress": []}}, "https-blocked e"),
    "unknown subnets": ({"Group": {"Subnets": {"Fn::ImportValue": "subnets"}}}, "unknown"),
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", TEMPLATE_CASES)
def test_endpoints_in_a_template(case):
    changes, expected = TEMPLATE_CASES[case]
    assert list_states(build_template(**changes)).get("ec2") == expected


@named_cases(
    "changes, expected",
    {
        "known subnets": ({}, None),
        "some unknown subnets": (SOME_SUBNETS, "unknown"),
        "only unknown subnets": ({"Group": {"Subnets": IMPORTED}}, "unknown"),
        "no nodes": ({"Group": None}, "unknown"),
    },
)
def test_gateway_endpoint_must_serve_all_node_subnets(changes, expected):
    endpoint = {"ServiceName": "com.amazonaws.eu-west-1.s3", "RouteTableIds": [{"Ref": "Table"}]}
    link = {"SubnetId": {"Ref": "Nodes"}, "RouteTableId": {"Ref": "Table"}}
    added = [
        ("S3", ("EC2::VPCEndpoint", endpoint)),
        ("Link", ("EC2::SubnetRouteTableAssociation", link)),
    ]
    changes = changes | {"Route": None, "added": [*added, *changes.get("added", ())]}
    assert list_states(build_template(**changes)).get("s3") == expected


@named_cases(
    "recorded, source, expected",
    {
        "the recorded CIDR is admitted": ("subnet-0a", "10.9.0.0/16", None),
        "the recorded CIDR is blocked": ("subnet-0a", "10.7.0.0/16", "https-blocked 0"),
        "the record is of another subnet": ("subnet-0b", "10.7.0.0/16", "unknown"),
        "no record": (None, "10.7.0.0/16", "unknown"),
    },
)
def test_cidr_of_an_existing_subnet(recorded, source, expected):
    subnet = {"id": recorded, "zone": "eu-west-1a", "role": "private", "cidr": "10.9.0.0/20"}
    record = {"vpc_id": "vpc-0a", "vpc_cidr": "10.9.0.0/16", "subnets": [subnet]}
    imported = build_template(
        metadata={RECORD_KEY: record} if recorded else {},
        **dict.fromkeys(("Vpc", "Other", "Nodes", "Table", "Route")),
        Cluster={"ResourcesVpcConfig": {"SubnetIds": ["subnet-0a"]}},
        Group={"Subnets": ["subnet-0a"]},
        Https={"SecurityGroupIngress": [FOREIGN_RULE | {"CidrIp": source}]},
        Ec2={"VpcId": "vpc-0a", "SubnetIds": ["subnet-0a"]},
    )
    assert list_states(imported).get("ec2") == expected


@named_cases(
    "edits, order",
    {
        "as written": ({SUBNETS: ""}, ["s3", "ec2"]),
        "blocked HTTPS first": (OTHER_PORT, ["ec2", "s3"]),
        "what nodes need first": ({SUBNETS: "", "1.s3": "1.dynamodb"}, ["ec2", "dynamodb"]),
    },
)
def test_order_of_disconnected_endpoints(edits, order):
    assert list(list_states(read({TABLES: ""} | edits))) == order


@pytest.mark.parametrize(
    ("expressions", "expected"),
    [({}, []), ({"route_table_ids": {"references": ["local.tables"]}}, [UnknownValue])],
    ids=["not set", "known after apply"],
)
def test_route_tables_in_a_plan(expressions, expected):
    address = "aws_vpc_endpoint.s3"
    marks = {"route_table_ids": True}
    instances = {address: TerraformResourceInstance(address, "aws_vpc_endpoint", True, {}, marks)}
    block = {"address": address, "expressions": expressions}
    references = ReferenceResolver(instances, {"root_module": {"resources": [block]}})
    resources = {address: {"Properties": {}}}
    fold_network_connections(resources, instances, references)
    assert list(map(type, resources[address]["Properties"]["RouteTableIds"])) == expected


@named_cases(
    "name, is_exact, admits, may_hide",
    {
        "configuration": ("aws_security_group.a", True, False, False),
        "plan": ("aws_security_group.a", False, None, True),
        "module": ("module.a.aws_security_group.a", True, False, True),
    },
)
def test_what_a_source_proves_of_a_group_without_rules(name, is_exact, admits, may_hide):
    section = {
        name: {"Type": "AWS::EC2::SecurityGroup"},
        "ec2": {
            "Type": "AWS::EC2::VPCEndpoint",
            "Properties": {"SecurityGroupIds": [ResourceReference(0, name)]},
        },
    }
    resources = AwsResources(
        [{"Resources": section}], Evidence(Tool.TERRAFORM, has_exact_references=is_exact)
    )
    group, endpoint = resources.all
    assert admits_https(resources, endpoint.get("SecurityGroupIds"), "10.0.0.0/20") is admits
    assert may_hide_connections(resources, group) is may_hide


def declare(preset, unknown=(), **states):
    broken = [{"service": service, "state": state} for service, state in states.items()]
    changes = {
        "network.endpoints": ["s3", "ecr.api", "ecr.dkr", "ec2", "sts", "logs"],
        "observability.logging": "cloudwatch",
        "origin.declared.disconnected_endpoints": broken,
        "origin.declared.unverified_endpoints": list(unknown),
    }
    return paths.replace(presets.load(preset), changes)


@pytest.mark.parametrize(
    ("preset", "declared", "admits_nodes", "is_reported"),
    [
        ("eks-private", {}, True, False),
        ("eks-private", {"s3": "no-route-table"}, False, True),
        ("eks-private", {"logs": "no-private-dns"}, True, True),
        ("eks-private", {"unknown": ["s3"]}, None, None),
        ("eks-private", {"unknown": ["s3"], "ec2": "no-subnet"}, False, True),
        ("eks-private", {"unknown": ["kms"], "sqs": "no-subnet"}, True, False),
        ("eks-standard", {"ec2": "no-private-dns"}, True, True),
        ("eks-standard", {"ec2": "https-blocked"}, False, True),
        ("eks-standard", {"ecr.api": "https-blocked"}, False, True),
        ("eks-standard", {"ecr.dkr": "https-blocked"}, False, True),
        ("eks-standard", {"unknown": ["ec2"]}, None, None),
        ("eks-standard", {}, True, False),
        ("eks-standard", {"logs": "https-blocked"}, True, True),
        ("eks-standard", {"unknown": ["s3"]}, True, None),
    ],
)
def test_consequences(preset, declared, admits_nodes, is_reported):
    facts = build_endpoint_connection_facts(declare(preset, **declared), bundled())
    text = facts["disconnected_endpoints"]
    assert facts["endpoints_admit_nodes"] is admits_nodes
    assert (None if text is None else bool(text)) is is_reported


def test_ipv6_nodes_have_egress_without_a_nat_gateway():
    design = paths.replace(
        declare("eks-private", s3="no-route-table"), {"network.ip_family": "ipv6"}
    )
    assert build_endpoint_connection_facts(design, bundled())["endpoints_admit_nodes"] is True


@named_cases(
    "state, subnets, cause",
    {
        "another VPC": ("other-vpc", "", "in another VPC"),
        "three subnets": (
            "other-route-tables",
            "abc",
            "not associated with the route table of a, b, c",
        ),
        "four subnets": (
            "other-route-tables",
            "abcd",
            "not associated with the route table of a, b, c and 1 more",
        ),
    },
)
def test_cause_of_a_disconnected_endpoint(state, subnets, cause):
    broken = [{"service": "s3", "state": state, "subnets": list(subnets)}]
    design = paths.replace(
        declare("eks-standard"), {"origin.declared.disconnected_endpoints": broken}
    )
    facts = build_endpoint_connection_facts(design, bundled())
    assert facts["disconnected_endpoints"] == f"endpoint for s3 ({cause})"


def test_a_disconnected_endpoint_is_paid_for_and_carries_nothing():
    working = declare("eks-standard")
    broken = declare("eks-standard", s3="no-route-table", logs="no-private-dns")
    without = paths.replace(working, {"network.endpoints": []})
    assert estimate_nat_gb(broken) == estimate_nat_gb(without) != estimate_nat_gb(working)
    assert endpoint_usage("logs", working)
    assert not endpoint_usage("logs", broken)
    assert can_join_without_nat(working)
    assert not can_join_without_nat(broken)
    assert evaluate(broken, bundled(), RULES, TODAY).bill.facts()["endpoints_usd"] > 0


def test_the_finding_names_the_connection_and_its_line():
    imported = read(TWO_TABLES | OTHER_PORT)
    (finding,) = (f for f in check(imported.design).fired if f.rule in ("NET-130", "NET-131"))
    assert finding.message == (
        "New nodes cannot join, because they cannot use the VPC endpoints for ec2 (no security "
        "group rule allows port 443 from aws_subnet.all[3], aws_subnet.all[4], aws_subnet.all[5]) "
        "and for s3 (not associated with the route table of aws_subnet.all[5])."
    )
    assert GROUPS in ROOT.splitlines()[imported.locate_field(finding.place).line - 1]


DETACHED = {'"main" { vpc_id = aws_vpc.main.id }': '"main" {}'}
ATTACHMENT = ("internet_gateway_id = aws_internet_gateway.main.id", "vpc_id = aws_vpc.main.id")
TWO_ROUTED = {"main[count.index]": "main[count.index % 2]"}
GATEWAY_CASES = {
    "connected": ({}, (), ()),
    "connected, with an unread module": (HIDDEN, (), ()),
    "detached": (DETACHED, ("aws_internet_gateway.main",), ()),
    "attachment resource": (DETACHED | add("internet_gateway_attachment", *ATTACHMENT), (), ()),
    "unused NAT gateway": (TWO_ROUTED, (), ("aws_nat_gateway.main[2]",)),
    "NAT gateway as gateway_id": ({"nat_gateway_id =": "gateway_id ="}, (), ()),
    "unknown route target": ({"aws_nat_gateway.main[count.index].id": "var.unset"}, (), None),
    "unread module": (DETACHED | TWO_ROUTED | HIDDEN, None, None),
}


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("case", GATEWAY_CASES)
def test_gateways(case):
    edits, detached, unrouted = GATEWAY_CASES[case]
    declared = read(edits).design.origin.declared
    assert declared.detached_internet_gateways == detached
    assert declared.unrouted_nat_gateways == unrouted


@pytest.mark.parametrize(
    ("changes", "expected"), [({}, ()), ({"Attachment": None}, ("Gateway",))], ids=["yes", "no"]
)
def test_gateway_attachment_in_a_template(changes, expected):
    assert build_template(**changes).design.origin.declared.detached_internet_gateways == expected


def test_gateways_that_may_not_be_needed_are_not_reported():
    added, optional = [("Nat", ("EC2::NatGateway", {}))], {"Route": MAYBE, "Nat": MAYBE}
    declared = build_template(added, optional, Attachment=None).design.origin.declared
    assert (declared.detached_internet_gateways, declared.unrouted_nat_gateways) == ((), ())


@pytest.mark.parametrize(
    ("edits", "billed"),
    [
        ({"main[count.index]": "main[0]"}, 3),
        (TWO_ROUTED, 3),
        ({"3 # gateways": "1", "3 # routes": "0"}, 1),
    ],
    ids=["one of three", "two of three", "none of one"],
)
def test_unused_nat_gateways_are_paid_for(edits, billed):
    plan = evaluate(read(edits).design, bundled(), RULES, TODAY).plan
    assert plan.resources.count(ResourceKind.NAT_GATEWAY) == billed


def test_the_used_gateway_of_a_running_cluster_is_still_paid_for():
    design = read({"3 # gateways": "1", "main[count.index]": "main[0]"}).design
    running = {"network.nat.gateway_id": "nat-1", "network.nat.imported_gateways": 1}
    assert count_imported_nat_gateways(paths.replace(design, running)) == 1


def test_nat_gateways_of_database_subnets_have_routes():
    subnets = 'database_subnets = ["10.0.50.0/24", "10.0.51.0/24", "10.0.52.0/24"]'
    declared = read({"single_nat_gateway = true": subnets}, MODULE).design.origin.declared
    assert declared.unrouted_nat_gateways == ()


def test_a_mapped_volume_is_priced_whichever_device_is_the_root():
    device = 'device_name = "/dev/xvda"'
    nodes = LOCAL_MODULES["nodes/main.tf"].replace(
        "  name = var.name\n", '  name = var.name\n  image_id = "ami-0123456789abcdef0"\n', 1
    )
    assert device in nodes
    design = import_root(LOCAL_MODULES | {"nodes/main.tf": nodes}).design
    assert design.nodes.pools[0].custom_image
    assert design.nodes.pools[0].root.size_gib == 80
    assert not [path for path in design.origin.assumed if path.endswith("root.size_gib")]
