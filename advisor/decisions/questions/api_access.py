"""Questions about DNS, load balancing and network access for the Kubernetes API."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks, is_self_managed, uses_kops
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.dependent_changes import Patch, build_private_api_patch
from advisor.decisions.patches.placeholders import EXAMPLE_HOSTED_ZONE
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.vocabulary import ApiDns, ServiceDns

_STEP: Final = Step.CONTROL_PLANE


def _build_no_dns_patch(design: Design) -> Patch:
    patch: Patch = {
        "control_plane.api_load_balancer": "nlb",
        "control_plane.dns_zone": None,
        "control_plane.dedicated_apiservers": 0,
    }
    uses_addon = uses_kops(design) and not design.regions.dns_routing
    if uses_addon and design.load_balancing.dns == ServiceDns.EXTERNAL_DNS:
        patch["load_balancing.dns"] = "manual"
    return patch


def _build_hosted_zone_patch(design: Design) -> Patch:
    return {"control_plane.dns_zone": design.control_plane.dns_zone or EXAMPLE_HOSTED_ZONE}


DECISIONS: Final = (
    Decision(
        id="api-dns",
        path="control_plane.dns",
        step=_STEP,
        in_dialogue=True,
        title="API DNS name",
        why=(
            "How clients find the Kubernetes API. Without a hosted zone, the kubeconfig uses the "
            "load balancer's name, so there is no record to expire or misconfigure. A Route 53 "
            "hosted zone provides a name that stays the same if the load balancer is replaced."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        one_way=(
            "The address of the API is in its certificate and in the kubeconfig of every node."
        ),
        source="kops v1.36.2 validation.go; k8s.af Turnitin, SaleMove",
        options=(
            Option(
                "none",
                "Load balancer DNS name",
                "Needs no DNS setup, but requires an NLB. kops does not run external-dns with "
                "this option.",
                also=_build_no_dns_patch,
            ),
            Option(
                "public",
                "Public hosted zone",
                "Provides a custom name for {hosted_zone_month}/month.",
                detail="The hosted zone must already exist.",
                also=_build_hosted_zone_patch,
            ),
            Option(
                "private",
                "Private hosted zone",
                "The name resolves only inside the VPC.",
                detail="External clients need a resolver or a VPN.",
                also=_build_hosted_zone_patch,
            ),
            Option(
                "gossip",
                "Gossip (k8s.local)",
                "Retired. kops 1.37 rejects gossip DNS.",
                history=True,
            ),
        ),
    ),
    Decision(
        id="dns-zone",
        path="control_plane.dns_zone",
        step=_STEP,
        in_dialogue=True,
        title="API hosted zone",
        why=(
            "The Route 53 hosted zone in which kops creates the API record. kops does not create "
            "the zone. If other teams edit the zone, their mistakes can make the API unreachable."
        ),
        input=Input.TEXT,
        optional=True,
        applies=lambda d: (
            is_self_managed(d) and d.control_plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE)
        ),
        one_way=(
            "The address of the API is in its certificate and in the kubeconfig of every node."
        ),
        source="kops v1.36.2 validation validateCloudDNSTopology",
    ),
    Decision(
        id="api-load-balancer",
        path="control_plane.api_load_balancer",
        step=_STEP,
        in_dialogue=True,
        title="API load balancer",
        why=(
            "Clients need one address for all API servers. An NLB costs {nlb_month}/month and has "
            "static IP addresses. The IP addresses of a Classic Load Balancer can change, which "
            "caused two published outages."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        one_way=(
            "The address of the API is in its certificate and in the kubeconfig of every node."
        ),
        source="k8s.af Turnitin, SaleMove; kops v1.36.2 validation aws.go",
        options=(
            Option(
                "nlb",
                "Network Load Balancer",
                "Costs {nlb_month}/month and has static IP addresses.",
            ),
            Option(
                "none",
                "None (DNS only)",
                "Saves the load balancer cost.",
                detail="When a server fails, clients wait for DNS to update.",
                applies=lambda d: d.control_plane.dns != ApiDns.NONE,
            ),
            Option(
                "clb",
                "Classic Load Balancer",
                "Retired. kops 1.37 rejects Classic Load Balancers for the API.",
                history=True,
            ),
        ),
    ),
    Decision(
        id="api-scheme",
        path="control_plane.api_scheme",
        step=_STEP,
        in_dialogue=True,
        shown_in=Step.NETWORK,
        essential=True,
        title="API load balancer scheme",
        why=(
            "Whether the Kubernetes API is reachable from the internet. An internet-facing load "
            "balancer accepts any address on the allowlist. An internal one requires a VPN or a "
            "host in the VPC, for CI pipelines too."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        one_way=(
            "The address of the API is in its certificate and in the kubeconfig of every node."
        ),
        source="kops v1.36.2 validation aws.go; CP-009, CP-010",
        options=(
            Option(
                "public",
                "Internet-facing (allowlist)",
                also={"control_plane.endpoint.public": True},
            ),
            Option(
                "internal",
                "Internal",
                also=lambda d: {
                    "control_plane.endpoint.public": False,
                    "control_plane.api_internal_through_load_balancer": False,
                    **build_private_api_patch(d),
                },
            ),
        ),
    ),
    Decision(
        id="endpoint-public",
        path="control_plane.endpoint.public",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        shown_in=Step.NETWORK,
        essential=True,
        title="Public API endpoint",
        why=(
            "Whether the Kubernetes API is reachable from the internet. By default, EKS opens "
            "the endpoint to 0.0.0.0/0. A private-only endpoint blocks all clients outside the "
            "VPC or VPN, including CI pipelines."
        ),
        input=Input.SWITCH,
        applies=is_eks,
        one_way="With eksctl, a cluster cannot become fully private, or stop being so.",
        source="EKS user guide clusters/cluster-endpoint; checkov CKV_AWS_38/39",
        options=(
            Option(True, "Enabled (with allowlist)"),
            Option(False, "Disabled (private only)", also=build_private_api_patch),
        ),
    ),
    Decision(
        id="endpoint-private",
        path="control_plane.endpoint.private",
        step=_STEP,
        in_dialogue=True,
        shown_in=Step.NETWORK,
        title="Private API endpoint",
        why=(
            "Lets nodes reach the Kubernetes API inside the VPC. Without it, nodes reach the "
            "public endpoint through the NAT gateway, which adds NAT charges and a point of "
            "failure. The API allowlist must then include the NAT IP addresses."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks(d) and d.control_plane.endpoint.public,
        source="EKS user guide clusters/cluster-endpoint; CP-011",
        options=(
            Option(True, "Enabled", "Free, with no drawbacks."),
            Option(
                False,
                "Disabled",
                "The EKS default.",
                detail="Nodes depend on the public endpoint and its allowlist.",
            ),
        ),
    ),
    Decision(
        id="api-ranges",
        path="control_plane.endpoint.public_cidrs",
        step=_STEP,
        in_dialogue=True,
        keywords=(*keywords.COMPLIANCE, "admin access"),
        shown_in=Step.NETWORK,
        essential=True,
        title="API allowlist",
        why=(
            "The CIDRs that may connect to the Kubernetes API. Enter those of your "
            "offices, VPN egress and CI pipelines."
        ),
        platform_notes={"eks": "EKS defaults to 0.0.0.0/0.", "kops": "kops defaults to 0.0.0.0/0."},
        input=Input.RANGES,
        applies=lambda d: d.control_plane.endpoint.public or is_self_managed(d),
        source="kops v1.36.2 defaults; checkov CKV_AWS_38",
    ),
    Decision(
        id="private-path",
        path="control_plane.private_path",
        step=_STEP,
        in_dialogue=True,
        shown_in=Step.NETWORK,
        title="Private API access method",
        why=(
            "How users and CI pipelines reach an API that has no public endpoint. The access "
            "path must not run in the cluster, because you need it to repair the cluster."
        ),
        input=Input.CHOICE,
        applies=lambda d: not d.control_plane.endpoint.public or uses_kops(d),
        source="CP-010; eksctl v0.230.0 validation ErrClusterEndpointPrivateOnly",
        options=(
            Option("none", "None", applies=lambda d: d.control_plane.endpoint.public),
            Option("vpn", "VPN"),
            Option("direct-connect", "Direct Connect"),
            Option("session-manager", "Session Manager"),
            Option("in-vpc-runner", "CI runner in the VPC"),
            Option("bastion", "Bastion host"),
        ),
    ),
)
