"""How the eksctl export covers the design's network fields."""

from __future__ import annotations

from typing import Final

from advisor.formats.aws.network_stack_names import NETWORK_STACK_FILE
from advisor.formats.aws.writing.coverage.pod_subnets import build_pod_subnet_coverage
from advisor.formats.aws.writing.coverage.shared_fields import build_pod_network_coverage
from advisor.formats.aws.writing.features import allows_hybrid_nodes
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
from advisor.formats.eksctl.addons import format_addon_path
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.extra_endpoints import (
    list_extra_gateway_endpoints,
    list_extra_interface_endpoints,
)
from advisor.formats.eksctl.network import get_exported_nat_mode
from advisor.formats.exporting.common_coverage import api_client_coverage, assess_subnet_layout
from advisor.formats.exporting.draft import has_private_nodes, uses_ipv6
from advisor.model.sections.infrastructure import Subnet
from advisor.model.vocabulary import NatMode, SubnetRole, Tool
from advisor.plan.layout import zones_in_use
from advisor.plan.network.eksctl_network import (
    has_vpc_in_network_stack,
    is_fully_private,
    list_required_endpoints,
)
from advisor.plan.provisioning import (
    get_effective_nat_mode,
    nat_zones,
    vpc_exists,
    with_provisioner,
)

_OTHER_CNI_NOTE: Final = (
    "eksctl bootstraps nodes only with the Amazon VPC CNI; to use another CNI, create the "
    "cluster without node groups, install the CNI, then create the node groups"
)


def build_network_coverage(draft: EksctlExportContext) -> CoverageTable:
    """Build the coverage table for ``network``."""
    coverage = {
        **_build_addressing_coverage(draft),
        **_build_subnet_coverage(draft),
        **_build_egress_coverage(draft),
        **build_pod_network_coverage(
            draft.design, format_addon_path, "configurationValues", _OTHER_CNI_NOTE
        ),
        **build_pod_subnet_coverage(
            draft, f"{format_addon_path('vpc-cni')}.configurationValues", in_network_stack=True
        ),
    }
    if has_vpc_in_network_stack(draft.design):
        coverage.update(_build_network_stack_coverage(draft))
    return coverage


def _build_network_stack_coverage(draft: EksctlExportContext) -> CoverageTable:
    design, in_stack = draft.design, expressed(NETWORK_STACK_FILE)
    mode, nat = get_effective_nat_mode(with_provisioner(Tool.EKSCTL, design)), in_stack
    if not has_private_nodes(design) or design.network.nat.gateway_id:
        nat = INFORMS
    elif mode == NatMode.EXTERNAL:
        nat = approximated(NETWORK_STACK_FILE, "add the default routes to your egress")
    elif mode != design.network.nat.mode:
        nat = approximated(NETWORK_STACK_FILE, f"with eksctl, the NAT mode is {mode}")
    always = ("vpc_cidr", "vpc_dns_hostnames", "vpc_dns_resolution")
    if_set = ("additional_vpc_cidrs", "endpoints", "nat.gateway_id")
    return {
        **{f"network.{name}": in_stack for name in always},
        **{f"network.{name}": only_when(bool, in_stack) for name in if_set},
        **{f"network.subnets[].{name}": in_stack for name in ("zone", "role", "cidr")},
        "network.subnet_layout": assess_subnet_layout(design, NETWORK_STACK_FILE),
        "network.nat.mode": nat,
    }


def _build_addressing_coverage(draft: EksctlExportContext) -> CoverageTable:
    exists = vpc_exists(draft.design)
    dns = not_expressible("eksctl always enables this DNS setting in a VPC that it creates")
    six = uses_ipv6(draft.design)
    return {
        "network.vpc_id": only_when(bool, expressed("vpc.id")),
        "network.vpc_cidr": INFORMS if exists else expressed("vpc.cidr"),
        "network.additional_vpc_cidrs": only_when(
            len,
            INFORMS
            if exists
            else not_expressible(
                "associate the additional CIDRs with the VPC manually; eksctl creates a VPC with "
                "one CIDR"
            ),
        ),
        "network.vpc_dns_hostnames": only_when(lambda on: not on, dns),
        "network.vpc_dns_resolution": only_when(lambda on: not on, dns),
        "network.peer_cidrs": only_when(
            len,
            approximated(
                "vpc.extraCIDRs",
                "the export allows the peer CIDRs to reach the Kubernetes API; create the "
                "peering connections separately",
            ),
        ),
        **api_client_coverage(draft.design, expressed("vpc.extraCIDRs")),
        "network.ip_family": expressed("kubernetesNetworkConfig.ipFamily"),
        "network.service_cidr": only_when(
            bool,
            not_expressible("EKS assigns the Service CIDR of an IPv6 cluster")
            if six
            else expressed("kubernetesNetworkConfig.serviceIPv4CIDR"),
        ),
        "network.remote_networks": only_when(
            len,
            approximated(
                "remoteNetworkConfig.remoteNodeNetworks",
                "add routes to the remote networks with aws ec2 create-route; pods on hybrid "
                "nodes need a separate CIDR",
            )
            if allows_hybrid_nodes(draft.design)
            else not_expressible(
                "eksctl does not support hybrid nodes with IPv6 or with CONFIG_MAP authentication"
            ),
        ),
    }


def _build_subnet_coverage(draft: EksctlExportContext) -> CoverageTable:
    planned = approximated("vpc.cidr", "eksctl calculates the subnets from the VPC CIDR")
    table: dict[str, Verdict | VerdictFunction] = dict.fromkeys(("zone", "role", "cidr"), planned)
    if vpc_exists(draft.design):
        places = {"zone": "az", "role": "", "cidr": "id", "id": "id"}
        table = {
            name: _make_existing_subnet_assessor(draft, target) for name, target in places.items()
        }
    return {
        **{f"network.subnets[].{name}": entry for name, entry in table.items()},
        "network.subnet_layout": INFORMS,
        "network.node_subnets": expressed("privateNetworking of each group"),
    }


def _make_existing_subnet_assessor(draft: EksctlExportContext, target: str) -> VerdictFunction:
    """Return a function that assesses one field of a subnet in an existing VPC."""
    private_only = is_fully_private(draft.design)

    def assess_field(field: Field) -> Verdict:
        subnet = field.owners[-1]
        assert isinstance(subnet, Subnet)
        if subnet.id is None:
            return not_expressible("eksctl does not create subnets in an existing VPC")
        if subnet.role == SubnetRole.CLUSTER:
            return expressed("vpc.controlPlaneSubnetIDs")
        if subnet.role == SubnetRole.PUBLIC and private_only:
            return not_expressible("a fully private cluster accepts only private subnets")
        side = "public" if subnet.role == SubnetRole.PUBLIC else "private"
        where = f"vpc.subnets.{side}[]"
        if field.pattern.endswith(".cidr"):
            return INFORMS
        if subnet.role == SubnetRole.NODE:
            return approximated(where, "the control plane also uses this subnet")
        return expressed(f"{where}.{target}" if target else where)

    return assess_field


def _build_egress_coverage(draft: EksctlExportContext) -> CoverageTable:
    return {
        "network.nat.mode": lambda field: _assess_nat_mode(field, draft),
        "network.nat.imported_gateways": only_when(
            lambda count: (
                count
                and not has_private_nodes(draft.design)
                and nat_zones(with_provisioner(Tool.EKSCTL, draft.design))
            ),
            approximated(
                "vpc.nat.gateway", "the export keeps the NAT gateways of the imported file"
            ),
        ),
        "network.nat.gateway_id": only_when(
            bool,
            INFORMS
            if vpc_exists(draft.design)
            else not_expressible(
                "eksctl cannot use an existing NAT gateway in a VPC that it creates"
            ),
        ),
        "network.endpoints": only_when(
            len, _assess_vpc_endpoints(draft), _assess_empty_vpc_endpoints(draft)
        ),
        "network.zone_aware_routing": only_when(
            bool,
            not_expressible(
                "set spec.trafficDistribution on each Service to keep traffic within an AZ"
            ),
        ),
    }


def _assess_nat_mode(field: Field, draft: EksctlExportContext) -> Verdict:
    design = draft.design
    if vpc_exists(design):
        return INFORMS
    target = "vpc.nat.gateway"
    if uses_ipv6(design):
        if is_fully_private(design):
            return expressed("privateCluster.enabled")
        if field.value == NatMode.SINGLE or len(zones_in_use(design)) == 1:
            return expressed(
                "kubernetesNetworkConfig.ipFamily",
                "eksctl creates one NAT gateway for an IPv6 cluster",
            )
        return not_expressible(
            "eksctl always creates a single NAT gateway for IPv4 traffic in an IPv6 cluster"
        )
    if get_exported_nat_mode(design) != field.value:
        return INFORMS
    if field.value == NatMode.EXTERNAL:
        return approximated(
            target,
            "the export sets vpc.nat.gateway to Disable; add a route from the private subnets to "
            "your own egress, such as a transit gateway",
        )
    if field.value == NatMode.REGIONAL:
        return not_expressible(
            "eksctl does not support regional NAT gateways; the export creates one NAT gateway "
            "per AZ"
        )
    return expressed(target)


def _assess_vpc_endpoints(draft: EksctlExportContext) -> Verdict:
    design = draft.design
    parts = []
    if list_extra_interface_endpoints(design):
        parts.append(
            f"{draft.file('endpoints')} creates the interface endpoints that eksctl cannot create"
        )
    if list_extra_gateway_endpoints(design):
        parts.append("commands in the export create the gateway endpoints")
    note = "; ".join(parts)
    if is_fully_private(design):
        missing = [s for s in list_required_endpoints(design) if s not in design.network.endpoints]
        if missing:
            note = (
                f"eksctl also creates endpoints for "
                f"{', '.join(missing)}{'; ' if note else ''}{note}"
            )
            return approximated("privateCluster", note)
        return expressed("privateCluster.additionalEndpointServices", note)
    if list_extra_interface_endpoints(design):
        return expressed(draft.file("endpoints"), note)
    if list_extra_gateway_endpoints(design):
        return approximated(
            "header",
            "commands in the export create these VPC endpoints, because eksctl does not",
        )
    return not_expressible(
        "create the gateway endpoints in the existing VPC manually. Without one for S3, image "
        "layers and other S3 traffic are billed as egress"
    )


def _assess_empty_vpc_endpoints(draft: EksctlExportContext) -> Verdict:
    if is_fully_private(draft.design):
        made = ", ".join(list_required_endpoints(draft.design))
        return approximated(
            "privateCluster",
            f"eksctl always creates these VPC endpoints for a fully private cluster: {made}",
        )
    return INFORMS
