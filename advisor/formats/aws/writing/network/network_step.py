"""Build the CloudFormation stack that is deployed before an EKS cluster, and its instructions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.aws.network_stack_names import NETWORK_STACK_FILE, VPC_CIDR_OUTPUT
from advisor.formats.aws.writing.network.stack_network import (
    VPC_PARAMETER,
    VpcBuilder,
    build_pod_subnets,
    get_export_name,
    get_network_stack_name,
    name_pod_subnets,
)
from advisor.formats.aws.writing.pod_networking import (
    describe_vpc_additions,
    extends_existing_vpc,
    find_node_subnet,
    get_route_table_id,
)
from advisor.formats.aws.writing.stacks.account import list_stack_tag_options, render_stack_file
from advisor.formats.aws.writing.stacks.intrinsics import Value, build_cfn_resource, ref
from advisor.formats.aws.writing.stacks.steps import Stack, list_override_flags
from advisor.formats.aws.writing.stacks.template import (
    CloudFormationTemplate,
    list_stack_deletion_commands,
)
from advisor.formats.exporting.bundle_model.description import NetworkStep
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.steps.calls import Call, call_program, expand_variable
from advisor.model.design import Design

ADDITIONS_TITLE: Final = "Add the pod subnets to the VPC"
_MAIN_TABLE: Final = "main"


def build_stack_step(
    design: Design,
    title: str,
    template: CloudFormationTemplate,
    explanation: Sequence[str],
    lookups: Sequence[Call] = (),
) -> NetworkStep:
    """Build the step that deploys ``template``. Each of ``lookups`` sets a parameter."""
    stack, region = get_network_stack_name(design), design.placement.region
    overrides = list_override_flags({each.into: expand_variable(each.into) for each in lookups})
    deploy = Stack(stack, ("--region", region)).deploy(
        NETWORK_STACK_FILE, *list_stack_tag_options(design.account), *overrides
    )
    about = f"{template.description} (CloudFormation, deployed before the cluster)"
    return NetworkStep(
        title,
        [render_stack_file(NETWORK_STACK_FILE, template, design.account, about)],
        explanation,
        [*lookups, *deploy],
        list_stack_deletion_commands(stack, region),
        f"aws cloudformation deploy --template-file {NETWORK_STACK_FILE}",
    )


def build_additions_step(draft: ExportDraft) -> NetworkStep | None:
    """Build the step that adds the pod subnets to an existing VPC, if the design needs it."""
    design = draft.design
    if not extends_existing_vpc(design):
        return None
    explanation = describe_vpc_additions(design, NETWORK_STACK_FILE)
    template, parameters = _build_additions_template(draft), list(_look_up_parameters(design))
    return build_stack_step(design, ADDITIONS_TITLE, template, explanation, parameters)


def _list_existing_node_subnets(design: Design) -> Iterator[tuple[str, str]]:
    """Yield the logical ID of each pod subnet routed like an existing subnet, and its ID."""
    for subnet, name in name_pod_subnets(design).items():
        if subnet_id := find_node_subnet(design, subnet.zone).id:
            yield name, subnet_id


def _build_additions_template(draft: ExportDraft) -> CloudFormationTemplate:
    design, vpc = draft.design, VpcBuilder(draft)
    resources = build_pod_subnets(draft, vpc.vpc, vpc.zones, [])
    parameters, conditions = dict(vpc.parameters), dict[str, Value]()
    for name, subnet_id in _list_existing_node_subnets(design):
        table: Value = get_route_table_id(design, subnet_id)
        condition = None
        if table is None:
            # Like its node subnet, a pod subnet without an association uses the main route table.
            table, condition = ref(f"{name}RouteTable"), f"{name}HasRouteTable"
            conditions[condition] = {"Fn::Not": [{"Fn::Equals": [table, _MAIN_TABLE]}]}
            parameters[f"{name}RouteTable"] = {
                "Type": "String",
                "AllowedPattern": f"{_MAIN_TABLE}|rtb-[0-9a-f]+",
                "Description": f"ID of the route table of {subnet_id}, or {_MAIN_TABLE}",
            }
        resources[f"{name}Routes"] = build_cfn_resource(
            "AWS::EC2::SubnetRouteTableAssociation",
            {"SubnetId": ref(name), "RouteTableId": table},
            condition=condition,
        )
    outputs: dict[str, Value] = {
        name: {"Value": ref(name), "Export": {"Name": get_export_name(design, name)}}
        for name in name_pod_subnets(design).values()
    }
    outputs[VPC_CIDR_OUTPUT] = {"Value": design.network.vpc_cidr}
    description = f"Pod subnets of the cluster {design.name}"
    return CloudFormationTemplate(description, resources, parameters, conditions, outputs)


def _look_up_parameters(design: Design) -> Iterator[Call]:
    def look_up(parameter: str, *arguments: str) -> Call:
        options = ("--region", design.placement.region, "--output", "text")
        return call_program("aws", "ec2", *arguments, *options, into=parameter)

    if design.network.vpc_id is None:
        first = next(subnet.id for subnet in design.network.subnets if subnet.id)
        query = ("--query", "Subnets[0].VpcId")
        yield look_up(VPC_PARAMETER, "describe-subnets", "--subnet-ids", first, *query)
    for name, subnet_id in _list_existing_node_subnets(design):
        if get_route_table_id(design, subnet_id) is None:
            yield look_up(
                *(f"{name}RouteTable", "describe-route-tables"),
                *("--filters", f"Name=association.subnet-id,Values={subnet_id}"),
                *("--query", f'RouteTables[0].RouteTableId || `"{_MAIN_TABLE}"`'),
            )
