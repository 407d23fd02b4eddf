"""Describe and check what the network must provide: subnet tags, VPC endpoints and egress.

Sources: AWS Load Balancer Controller, "Subnet Auto-Discovery", seen 2026-12-28.
Amazon VPC User Guide, "Responsibilities and permissions for owners and participants", seen
2026-12-29.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.decisions.conditions import lacks_public_subnets
from advisor.formats.aws.writing.network.vpc import list_endpoint_services
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.draft import has_private_nodes
from advisor.formats.exporting.shell import format_command
from advisor.formats.steps.calls import Call, call_program
from advisor.formats.steps.lines import Command, Heading
from advisor.model.design import Design
from advisor.model.queries.existing_egress import list_tables_without_gateway_endpoint
from advisor.model.queries.ingress_traffic import list_load_balancer_groups
from advisor.model.vocabulary import Clients, Environment, NatMode, Scheme, SubnetRole
from advisor.plan.layout import subnets
from advisor.plan.network.pod_subnets import list_new_pod_subnets
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS
from advisor.plan.provisioning import vpc_exists

_ROLE_TAGS: Final = {
    Scheme.PUBLIC: "kubernetes.io/role/elb",
    Scheme.INTERNAL: "kubernetes.io/role/internal-elb",
}
_PREFERRED_ROLES: Final = {
    Scheme.PUBLIC: (SubnetRole.PUBLIC,),
    Scheme.INTERNAL: (SubnetRole.PRIVATE, SubnetRole.NODE, SubnetRole.PUBLIC),
}
_INTERNET_CLIENTS: Final = (Clients.INTERNET, Clients.BOTH)
_NO_DEFAULT_ROUTE: Final = (
    "The VPC and the nodes are created together, but with no attachment or default route to your "
    "egress. The nodes need both to join and to pull container images."
)


def describe_network_prerequisites(deployment: Deployment) -> Iterator[str]:
    """Yield the step for the owner of the network, if there is anything to do."""
    if _lacks_default_route(deployment):
        yield Heading("Create and connect the VPC first")
        yield _NO_DEFAULT_ROUTE
        yield (
            "Before you continue, have the VPC and its subnets created from the address plan in "
            "README.md. Attach the VPC to your egress, such as a transit gateway. Route 0.0.0.0/0 "
            "there from each private subnet, and route the VPC's CIDR back."
        )
        yield (
            "Then read the VPC into the design, and export to a new folder: k8s-advisor ask DESIGN "
            f"--vpc-from-aws --region {deployment.design.placement.region} --vpc-id VPC_ID"
        )
    if not vpc_exists(deployment.design):
        return
    steps = [
        *_describe_subnet_tags(deployment),
        *_describe_missing_public_subnets(deployment.design),
        *_describe_endpoints(deployment),
        *_describe_flow_logs(deployment.design),
    ]
    if steps:
        yield Heading("Prepare the existing VPC")
        yield "If another team owns the VPC, agree on this step with them."
        yield from steps


def summarize_network_prerequisites(deployment: Deployment) -> Iterator[str]:
    """Yield that step in a few lines, for the header of a main file."""
    if _lacks_default_route(deployment):
        yield f"{_NO_DEFAULT_ROUTE} Create and connect the VPC first."
    if not vpc_exists(deployment.design):
        return
    tags = _map_load_balancer_subnets(deployment.design)
    if tags and not deployment.tags_existing_subnets:
        yield f"Tag the subnets for load balancers with {' or '.join(f'{t}=1' for t in tags)}."
    if expected := _list_expected_endpoints(deployment):
        yield f"These VPC endpoints must exist: {', '.join(expected)}."
    if not GATEWAY_ENDPOINTS.issuperset(deployment.added_endpoints):
        yield "The new interface endpoints affect every client in the VPC, through private DNS."


def list_network_checks(deployment: Deployment) -> Iterator[Call]:
    """Yield the preflight commands that check that step."""
    design = deployment.design
    if _lacks_default_route(deployment):
        yield call_program("warn_if_new", f"{_NO_DEFAULT_ROUTE} See README.md.")
    if not vpc_exists(design):
        return
    if design.network.vpc_id:
        yield call_program("check_vpc", design.network.vpc_id)
    else:
        yield call_program("find_vpc", next(s.id for s in design.network.subnets if s.id))
    if added := _list_owner_resources(deployment):
        yield call_program("check_vpc_owner", ", ".join(added))
    else:
        yield call_program("check_vpc_owner")
    if _needs_unlisted_public_subnets(design):
        yield call_program("check_unlisted_subnets", _ROLE_TAGS[Scheme.PUBLIC])
    for tag, ids in _map_load_balancer_subnets(design).items():
        if not deployment.tags_existing_subnets:
            yield call_program("check_subnet_tags", tag, *ids)
        yield call_program("check_other_tagged_subnets", tag, *ids)
    yield from _list_endpoint_checks(deployment)


def _list_owner_resources(deployment: Deployment) -> list[str]:
    """Return what the export creates, although only the owner of a shared VPC can."""
    design = deployment.design
    has_new_subnets = any(subnet.id is None for subnet in subnets(design))
    creates = {
        "subnets (network.subnets)": has_new_subnets and deployment.creates_infrastructure,
        "pod subnets (network.pod_subnets)": bool(list_new_pod_subnets(design)),
        "VPC endpoints (network.endpoints_exist)": bool(deployment.added_endpoints),
        "a flow log (network.flow_logs)": design.network.flow_logs,
    }
    return [name for name, applies in creates.items() if applies]


def _has_public_load_balancer(design: Design) -> bool:
    return any(group.scheme == Scheme.PUBLIC for group in list_load_balancer_groups(design))


def _needs_unlisted_public_subnets(design: Design) -> bool:
    return _has_public_load_balancer(design) and lacks_public_subnets(design)


def _has_blocked_public_subnets(design: Design) -> bool:
    """A VPC whose public subnets are all blocked counts as having none."""
    return _has_public_load_balancer(design) and design.network.vpc_has_public_subnets is False


def _describe_missing_public_subnets(design: Design) -> Iterator[str]:
    if _needs_unlisted_public_subnets(design):
        yield (
            "The load balancer is internet-facing, but the design lists no public subnet "
            f"(NET-046). Tag the VPC's public subnets with {_ROLE_TAGS[Scheme.PUBLIC]}=1. If it "
            "has none, set load_balancing.scheme to internal and export again."
        )
    elif _has_blocked_public_subnets(design):
        yield (
            "When the VPC was read, VPC Block Public Access applied to its public subnets. The "
            "internet-facing load balancer is unreachable until they have an exclusion."
        )
    elif design.workload.clients in _INTERNET_CLIENTS and lacks_public_subnets(design):
        yield (
            "The load balancer is internal. Have your company's ingress forward the traffic from "
            "the internet to it."
        )


def _describe_flow_logs(design: Design) -> Iterator[str]:
    if design.network.flow_logs:
        yield (
            "The export adds a flow log for the whole VPC, which records the traffic of other "
            "teams too. Only the VPC's account can create it. To leave flow logs to the owner, "
            "set network.flow_logs to false and export again."
        )
    elif design.goals.environment is Environment.PRODUCTION:
        yield "The export creates no flow log. Ask the owner whether the VPC has one."


def _lacks_default_route(deployment: Deployment) -> bool:
    """A separate network step leaves time to connect the VPC, and says so itself."""
    design, nat = deployment.design, deployment.design.network.nat
    if vpc_exists(design) or deployment.network_step or not deployment.creates_infrastructure:
        return False
    return nat.mode == NatMode.EXTERNAL and not nat.gateway_id and has_private_nodes(design)


def _map_load_balancer_subnets(design: Design) -> dict[str, list[str]]:
    """Return the IDs of the existing subnets for the design's load balancers, by role tag."""
    listed, by_tag = design.network.subnets, {}
    roles = {subnet.role for subnet in listed}
    for group in list_load_balancer_groups(design):
        role = next((role for role in _PREFERRED_ROLES[group.scheme] if role in roles), None)
        if ids := [subnet.id for subnet in listed if subnet.id and subnet.role == role]:
            by_tag[_ROLE_TAGS[group.scheme]] = ids
    return by_tag


def _describe_subnet_tags(deployment: Deployment) -> Iterator[str]:
    by_tag = _map_load_balancer_subnets(deployment.design)
    if not by_tag:
        return
    if deployment.tags_existing_subnets:
        yield f"The creation tags the existing subnets for load balancers ({', '.join(by_tag)})."
        return
    yield (
        "Tag the subnets for load balancers. Otherwise, a load balancer is not created, or is "
        "placed in other subnets, such as those of databases or pods. Other clusters in the VPC "
        "follow these tags too, and the teardown keeps them."
    )
    create = ("aws", "ec2", "create-tags", "--region", deployment.design.placement.region)
    for tag, ids in by_tag.items():
        yield Command(format_command(*create, "--resources", *ids, "--tags", f"Key={tag},Value=1"))


def _list_expected_endpoints(deployment: Deployment) -> list[str]:
    services = list_endpoint_services(deployment.design)
    return [service for service in services if service not in deployment.added_endpoints]


def _describe_endpoints(deployment: Deployment) -> Iterator[str]:
    if added := deployment.added_endpoints:
        yield f"The creation adds these endpoints to the VPC: {', '.join(added)}."
    if not GATEWAY_ENDPOINTS.issuperset(added):
        yield (
            "Private DNS sends every client in the VPC to an interface endpoint, until the "
            "teardown deletes it. AWS rejects a second one for the same service. If the VPC has "
            "some, create the others yourself, set network.endpoints_exist to true and export "
            "again."
        )
    if expected := _list_expected_endpoints(deployment):
        yield (
            f"The export expects these VPC endpoints to exist: {', '.join(expected)}. "
            "A gateway endpoint must be in the route tables of the nodes."
        )
    yield from _describe_missing_s3_endpoint(deployment)
    if not GATEWAY_ENDPOINTS.issuperset(expected):
        yield "An interface endpoint needs private DNS, and must allow HTTPS from nodes and pods."


def _describe_missing_s3_endpoint(deployment: Deployment) -> Iterator[str]:
    design = deployment.design
    tables = list_tables_without_gateway_endpoint(design)
    if not tables or "s3" in deployment.added_endpoints or not has_private_nodes(design):
        return
    effect = "Add one for S3 first."
    if "s3" not in design.network.endpoints:
        effect = "Image pulls from ECR use the default route. A gateway endpoint for S3 is free."
    yield f"When the VPC was read, no gateway endpoint was in {', '.join(tables)}. {effect}"


def _list_endpoint_checks(deployment: Deployment) -> Iterator[Call]:
    design, added = deployment.design, deployment.added_endpoints
    interfaces = [service for service in added if service not in GATEWAY_ENDPOINTS]
    if interfaces:
        yield call_program("check_new_interface_endpoints", *interfaces)
    expected = _list_expected_endpoints(deployment)
    if interfaces := [service for service in expected if service not in GATEWAY_ENDPOINTS]:
        yield call_program("check_interface_endpoints", *interfaces)
    tables = _list_node_route_tables(design)
    for service in sorted(GATEWAY_ENDPOINTS):
        if service in expected:
            yield call_program("check_gateway_endpoint", service, *tables)
        elif service in added and all(subnet.id for subnet in subnets(design)):
            # In new route tables, a second gateway endpoint conflicts with nothing.
            yield call_program("check_new_gateway_endpoint", service, *tables)


def _list_node_route_tables(design: Design) -> list[str]:
    private = (SubnetRole.PRIVATE, SubnetRole.NODE)
    roles = private if has_private_nodes(design) else (SubnetRole.PUBLIC,)
    routes = (subnet.route for subnet in design.network.subnets if subnet.role in roles)
    return sorted({route.table_id for route in routes if route and route.table_id})
