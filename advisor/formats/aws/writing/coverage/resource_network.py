"""Coverage of network fields in the exports that declare AWS resources."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.writing.coverage.pod_subnets import build_pod_subnet_coverage
from advisor.formats.aws.writing.coverage.shared_fields import build_pod_network_coverage
from advisor.formats.aws.writing.features import allows_hybrid_nodes
from advisor.formats.aws.writing.network.vpc import (
    creates_private_subnets,
    creates_vpc,
    list_endpoint_services,
)
from advisor.formats.aws.writing.stacks.logical_ids import get_addon_logical_id
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    not_expressible,
    only_when,
)
from advisor.formats.exporting.common_coverage import api_client_coverage, assess_subnet_layout
from advisor.formats.exporting.draft import ExportDraft, uses_ipv6
from advisor.model.design import Design
from advisor.model.sections.infrastructure import Subnet
from advisor.model.vocabulary import NatMode, NodeSubnets
from advisor.plan.layout import subnets
from advisor.plan.network.vpc_resources import GATEWAY_ENDPOINTS

_OTHER_CNI_NOTE: Final = (
    "the export uses the Amazon VPC CNI, because node groups need a CNI to become healthy. To "
    "use another CNI, install it and then replace the nodes"
)


def build_network_coverage(draft: ExportDraft) -> CoverageTable:
    """Build the coverage table for ``network``."""
    return {
        **_assess_vpc_and_cidrs(draft),
        **_assess_subnets(draft),
        **_assess_egress(draft),
        **build_pod_network_coverage(
            draft.design, get_addon_logical_id, "ConfigurationValues", _OTHER_CNI_NOTE
        ),
        **build_pod_subnet_coverage(
            draft,
            f"{get_addon_logical_id('vpc-cni')}.ConfigurationValues",
            in_network_stack=not creates_vpc(draft.design),
        ),
    }


def _assess_vpc_and_cidrs(draft: ExportDraft) -> CoverageTable:
    design = draft.design
    made = creates_vpc(design)
    six = uses_ipv6(design)

    def of_vpc(target: str) -> Verdict:
        return expressed(f"Vpc.{target}") if made else INFORMS

    ranges = of_vpc("CidrBlock")
    if not made and not design.network.subnets:
        ranges = expressed(
            "Subnet.CidrBlock", "the export allocates the subnet CIDRs from this VPC CIDR"
        )
    return {
        "network.vpc_id": only_when(bool, expressed("Outputs.VpcId")),
        "network.vpc_cidr": ranges,
        "network.additional_vpc_cidrs": only_when(
            len, expressed("VpcRange*.CidrBlock") if made else INFORMS
        ),
        "network.vpc_dns_hostnames": of_vpc("EnableDnsHostnames"),
        "network.vpc_dns_resolution": of_vpc("EnableDnsSupport"),
        "network.peer_cidrs": only_when(
            len,
            approximated(
                "PeerAccess*",
                "the export allows the peer CIDRs to reach the Kubernetes API; create the "
                "peering connections separately",
            ),
        ),
        **api_client_coverage(draft.design, expressed("PeerAccess*")),
        "network.ip_family": expressed("Cluster.KubernetesNetworkConfig.IpFamily"),
        "network.service_cidr": only_when(
            bool,
            not_expressible("EKS assigns the Service CIDR of an IPv6 cluster")
            if six
            else expressed("Cluster.KubernetesNetworkConfig.ServiceIpv4Cidr"),
        ),
        "network.remote_networks": only_when(
            len,
            approximated(
                "Cluster.RemoteNetworkConfig",
                "create the routes, IAM role and access entry for hybrid nodes separately",
            )
            if allows_hybrid_nodes(design)
            else not_expressible(
                "EKS does not support hybrid nodes with IPv6 or the CONFIG_MAP authentication mode"
            ),
        ),
    }


def _assess_subnets(draft: ExportDraft) -> CoverageTable:
    private = draft.design.network.node_subnets == NodeSubnets.PRIVATE
    return {
        "network.subnets[].zone": _assess_subnet_field("AvailabilityZone"),
        "network.subnets[].role": _assess_subnet_field("Tags"),
        "network.subnets[].cidr": _assess_subnet_field("CidrBlock"),
        "network.subnets[].id": _assess_subnet_field("id"),
        "network.subnet_layout": assess_subnet_layout(draft.design, "Subnet.CidrBlock"),
        "network.node_subnets": expressed(
            "node group subnets",
            "the export places the nodes in private subnets"
            if private
            else "the export places the nodes in public subnets and gives them public IP addresses",
        ),
    }


def _assess_subnet_field(target: str) -> VerdictFunction:
    def assessor(field: Field) -> Verdict:
        subnet = field.owners[-1]
        assert isinstance(subnet, Subnet)
        if subnet.id is None:
            return INFORMS if target == "id" else expressed(f"Subnet.{target}")
        if target == "CidrBlock":
            return INFORMS
        return expressed(
            "node group subnets", "the export refers to this existing subnet by its ID"
        )

    return assessor


def _assess_egress(draft: ExportDraft) -> CoverageTable:
    design = draft.design
    return {
        "network.nat.mode": lambda field: _assess_nat_mode(field, design),
        "network.nat.gateway_id": only_when(
            bool,
            expressed("PrivateDefaultRoute*.NatGatewayId")
            if creates_private_subnets(design)
            else INFORMS,
        ),
        "network.flow_logs": only_when(bool, expressed("FlowLog")),
        "network.endpoints": only_when(len, _assess_vpc_endpoints(design)),
        "network.zone_aware_routing": only_when(
            bool,
            not_expressible(
                "set spec.trafficDistribution on each Service to keep traffic within an AZ"
            ),
        ),
    }


def _assess_nat_mode(field: Field, design: Design) -> Verdict:
    if field.value == NatMode.EXTERNAL:
        return INFORMS
    if not creates_private_subnets(design):
        return INFORMS
    if design.network.nat.gateway_id:
        return INFORMS
    if design.network.node_subnets != NodeSubnets.PRIVATE:
        return INFORMS
    return expressed("Subnet" if field.value == NatMode.NONE else "NatGateway")


def _assess_vpc_endpoints(design: Design) -> Verdict:
    wanted = tuple(dict.fromkeys(design.network.endpoints))
    known = list_endpoint_services(design)
    if not known:
        return not_expressible(
            "the export creates no VPC endpoints, because no entry is a valid AWS service name, "
            "such as ecr.api"
        )
    if len(known) < len(wanted):
        lost = ", ".join(repr(each) for each in wanted if each not in known)
        return approximated(
            "Endpoint*", f"the export omits the VPC endpoints with invalid service names: {lost}"
        )
    routes = any(subnet.id is None for subnet in subnets(design))
    if routes or not GATEWAY_ENDPOINTS & set(known):
        return expressed("Endpoint*")
    note = (
        "the export does not change existing route tables; add the gateway endpoints to those of "
        "the nodes, unless they have them"
    )
    if set(known) <= GATEWAY_ENDPOINTS:
        return not_expressible(note)
    return approximated("Endpoint*", note)
