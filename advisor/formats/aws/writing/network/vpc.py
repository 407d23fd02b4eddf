"""VPC, endpoint and flow log settings shared by the CloudFormation and Terraform exports."""

from __future__ import annotations

import re
from typing import Any, Final

from advisor.formats.aws.writing.iam_policies import build_allow_statement
from advisor.formats.exporting.shell import quote_shell_word
from advisor.model.design import Design
from advisor.model.vocabulary import SubnetRole
from advisor.plan.layout import deduplicate, subnets
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import uses_existing_endpoints

PRIVATE_SUBNET_ROLES: Final = (SubnetRole.PRIVATE, SubnetRole.NODE, SubnetRole.CLUSTER)
"""Subnet roles whose instances have no public IP addresses."""
_SERVICE_NAME: Final = re.compile(r"[a-z0-9][a-z0-9.-]*")
FLOW_LOG_SERVICE: Final = "vpc-flow-logs.amazonaws.com"
FLOW_LOG_COMMENT: Final = "VPC Flow Logs record network traffic, billed per GB."


def creates_vpc(design: Design) -> bool:
    """Whether the export creates the VPC, which it does unless a VPC or subnet ID is set."""
    return design.network.vpc_id is None and not any(s.id for s in design.network.subnets)


def creates_private_subnets(design: Design) -> bool:
    """Whether the export creates private subnets, and therefore their routes."""
    return any(s.id is None and s.role in PRIVATE_SUBNET_ROLES for s in subnets(design))


def list_endpoint_services(design: Design) -> tuple[str, ...]:
    """Return the design's VPC endpoints that are valid service names."""
    return tuple(s for s in deduplicate(design.network.endpoints) if _SERVICE_NAME.fullmatch(s))


def list_created_endpoints(design: Design) -> tuple[str, ...]:
    """Return the endpoints to create. The route tables of existing subnets are left alone."""
    if uses_existing_endpoints(design):
        return ()
    has_tables = any(subnet.id is None for subnet in subnets(design))
    return tuple(
        s for s in list_endpoint_services(design) if has_tables or s not in GATEWAY_ENDPOINTS
    )


def get_flow_log_group_name(design: Design) -> str:
    """Return the name of the log group that receives VPC Flow Logs."""
    return f"/aws/vpc/{design.name}/flows"


def build_flow_log_statements(group: Any) -> list[Any]:
    """Build the IAM statements that let VPC Flow Logs write to the log group ``group``."""
    written = ("logs:CreateLogStream", "logs:DescribeLogStreams", "logs:PutLogEvents")
    return [
        build_allow_statement(written, group),
        build_allow_statement(["logs:DescribeLogGroups"]),
    ]


def format_endpoint_deletion(region: str, vpc: str, *, service: str = "*") -> str:
    """Return the command that deletes endpoints. ``vpc`` is a shell word for the VPC's ID."""
    where = f"--region {quote_shell_word(region)}"
    name = quote_shell_word(f"Name=service-name,Values=com.amazonaws.{region}.{service}")
    return (
        f"vpc={vpc} && endpoints=$(aws ec2 describe-vpc-endpoints {where} --filters "
        f'"Name=vpc-id,Values=$vpc" {name} '
        "--query 'VpcEndpoints[].VpcEndpointId' --output text) && "
        f'if [ -n "$endpoints" ]; then aws ec2 delete-vpc-endpoints {where} '
        '--vpc-endpoint-ids $(echo "$endpoints"); fi'  # zsh does not split a variable
    )
