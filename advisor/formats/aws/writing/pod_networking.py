"""What the EKS exports create for pod subnets, and the settings that send pods there.

Sources: charts/aws-vpc-cni/templates/eniconfig.yaml and pkg/awsutils of amazon-vpc-cni-k8s, and the
Amazon EKS User Guide, "Create a Node Class".
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from advisor.errors import ExportError
from advisor.formats.aws.writing.features import needs_network_addons
from advisor.formats.exporting.draft import has_private_nodes
from advisor.model.design import Design, is_imported
from advisor.model.sections.infrastructure import PodSubnet
from advisor.model.vocabulary import SubnetRole
from advisor.plan.addresses.reserved_enis import uses_eni_configs
from advisor.plan.layout import PlannedSubnet, deduplicate, pool_zones, subnets
from advisor.plan.network.pod_subnets import (
    get_added_pod_cidr,
    has_separate_pod_addresses,
    list_new_pod_subnets,
    list_pod_subnets,
    list_vpc_cidrs,
    supports_pod_subnets,
)
from advisor.plan.provisioning import vpc_exists

POD_SUBNET_TAG: Final = "kubernetes.io/role/pod"
"""Marks the pod subnets of one cluster. No controller discovers subnets by it on its own."""
_CNI_DISCOVERY_TAG: Final = "kubernetes.io/role/cni"
POD_CIDR_COMMENT: Final = (
    "For pods only. Traffic that leaves the VPC gets the node's address, so other networks need no "
    "route to this CIDR."
)


def extends_existing_vpc(design: Design) -> bool:
    """Return whether pod subnets are added to a VPC that another team may own."""
    return vpc_exists(design) and bool(list_new_pod_subnets(design))


def validate_pod_subnets(design: Design) -> None:
    """Raise ``ExportError`` if the pods of a new cluster would get no addresses."""
    network, pod_subnets = design.network, list_pod_subnets(design)
    if is_imported(design) or not supports_pod_subnets(design):
        return
    if network.pod_vpc_cidr and not pod_subnets:
        raise ExportError(
            f"Cannot split {network.pod_vpc_cidr} (network.pod_vpc_cidr) into one subnet per AZ.",
            hint="Use a larger IPv4 CIDR, such as 100.64.0.0/16.",
        )
    if any(subnet.id for subnet in pod_subnets) and not vpc_exists(design):
        raise ExportError(
            "Cannot use existing pod subnets (network.pod_subnets) in a new VPC.",
            hint="Set network.vpc_id, or remove the IDs of the pod subnets.",
        )
    served = {subnet.zone for subnet in pod_subnets}
    for pool in design.nodes.pools:
        missing = ", ".join(zone for zone in pool_zones(pool, design) if zone not in served)
        if served and missing and has_separate_pod_addresses(pool, design):
            raise ExportError(
                f'Node group "{pool.name}" runs in {missing}, where network.pod_subnets has no '
                "subnet. Its pods would get no IP addresses.",
                hint=f"Add a pod subnet in {missing}.",
            )


def find_node_subnet(design: Design, zone: str) -> PlannedSubnet:
    """Return the subnet whose route table the pod subnets in ``zone`` share.

    Raises:
        ExportError: the AZ has no subnet.
    """
    order = [SubnetRole.NODE, SubnetRole.PRIVATE, SubnetRole.CLUSTER]
    order.insert(len(order) if has_private_nodes(design) else 0, SubnetRole.PUBLIC)
    candidates = [subnet for subnet in subnets(design) if subnet.zone == zone]
    if not candidates:
        raise ExportError(
            f"Cannot route the pod subnet in {zone}: the design has no node subnet there.",
            hint=f"Add a node subnet in {zone}, or remove the pod subnet.",
        )
    return min(candidates, key=lambda subnet: order.index(subnet.role))


def get_route_table_id(design: Design, subnet_id: str) -> str | None:
    """Return the route table of an existing subnet, if it was read."""
    routes = (subnet.route for subnet in design.network.subnets if subnet.id == subnet_id)
    return next((route.table_id for route in routes if route), None)


def build_pod_subnet_tags(design: Design) -> dict[str, str]:
    """Build tags that attract neither nodes nor load balancers.

    The VPC CNI of every cluster in the VPC follows its discovery tag, so that is set only if
    nothing else sends the pods to these subnets.
    """
    is_selected = uses_eni_configs(design) or not needs_network_addons(design)
    return {POD_SUBNET_TAG: design.name} | ({} if is_selected else {_CNI_DISCOVERY_TAG: "1"})


def list_endpoint_client_cidrs(design: Design) -> tuple[str, ...]:
    """Return the CIDRs that interface endpoints admit. Inside the VPC, pods keep their address."""
    if not vpc_exists(design):
        return list_vpc_cidrs(design)
    node_cidrs = [subnet.cidr for subnet in subnets(design)]
    return deduplicate([*node_cidrs, *(subnet.cidr for subnet in list_pod_subnets(design))])


def add_eni_configs(
    values: dict[str, Any], design: Design, refer_to: Callable[[PodSubnet], Any]
) -> dict[str, Any]:
    """Return the ``vpc-cni`` values with custom networking. ``refer_to`` gives a new subnet's ID.

    An ENIConfig is named after its AZ and takes one subnet. It lists no security groups, so the
    pods get those of their node, as they do without custom networking.
    """
    if not uses_eni_configs(design):
        return values
    by_zone: dict[str, Any] = {}
    for subnet in list_pod_subnets(design):
        by_zone.setdefault(subnet.zone, {"id": subnet.id or refer_to(subnet)})
    env = {
        **values.get("env", {}),
        "AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG": "true",
        "ENI_CONFIG_LABEL_DEF": "topology.kubernetes.io/zone",
    }
    eni_config = {"create": True, "region": design.placement.region, "subnets": by_zone}
    return {**values, "env": env, "eniConfig": eni_config}


def describe_vpc_additions(design: Design, location: str) -> list[str]:
    """Return what the owner of the VPC must know about the files at ``location``."""
    added = get_added_pod_cidr(design)
    listed = ", ".join(f"{s.cidr} in {s.zone}" for s in list_new_pod_subnets(design))
    additions = (
        f"{location} adds {f'the secondary CIDR {added} and ' if added else ''}these pod subnets "
        f"to {design.network.vpc_id or 'the VPC'}: {listed}. Each uses the route table of the "
        "nodes in its AZ, and the VPC's default network ACL."
    )
    owner = (
        "If another team owns the VPC, send them this step. If they use another account or tool, "
        "list the new subnets with their IDs in network.pod_subnets and export again."
    )
    routing = (
        "Traffic that leaves the VPC gets the node's address. A transit gateway attachment with "
        "route propagation advertises every CIDR of the VPC, so use static routes to keep the pod "
        "CIDR private."
    )
    access = (
        "Inside the VPC, pods keep their addresses. Allow the pod subnets in the network ACLs, and "
        "in the security groups of existing VPC endpoints and databases."
    )
    return [additions, owner, routing, access]
