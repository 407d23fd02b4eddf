"""Questions about the clients of the applications, from which the load balancers follow."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import has_load_balancer, lacks_public_subnets, may_face_internet
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.dependent_changes import Patch
from advisor.model.design import Design


def _admit_internet_clients(design: Design) -> Patch:
    """Without a public subnet, they arrive through an ingress outside the VPC."""
    return {} if lacks_public_subnets(design) else {"load_balancing.scheme": "public"}


CLIENTS: Final = Decision(
    id="clients",
    path="workload.clients",
    sets_up=True,
    step=Step.INGRESS,
    title="Application clients",
    why=(
        "Who connects to your applications. A load balancer is either internet-facing or "
        "internal, and changing that replaces it."
    ),
    input=Input.CHOICE,
    optional=True,
    applies=has_load_balancer,
    source="AWS Load Balancer Controller guide/service/annotations",
    options=(
        Option(None, "Not set"),
        Option(
            "internet",
            "Internet",
            also=_admit_internet_clients,
            applies=may_face_internet,
        ),
        Option("internal", "Internal", also={"load_balancing.scheme": "internal"}),
        Option("both", "Both", also=_admit_internet_clients, applies=may_face_internet),
    ),
)
PROTOCOLS: Final = Decision(
    id="protocols",
    path="workload.protocols",
    step=Step.INGRESS,
    title="Application protocols",
    why=(
        "Select the protocols that external clients use (default: HTTP). An ALB "
        "carries HTTP and gRPC, and other protocols need an NLB."
    ),
    input=Input.MANY,
    applies=has_load_balancer,
    source="EKS best practices networking/loadbalancing",
    options=(
        Option("http", "HTTP"),
        Option("grpc", "gRPC"),
        Option("tcp", "TCP"),
        Option("udp", "UDP"),
    ),
)
CLIENT_IP: Final = Decision(
    id="client-ip",
    path="workload.needs_client_ip",
    step=Step.INGRESS,
    title="Client IP address",
    why=(
        "Allowlists, rate limits and audit logs need the client's IP address. An ALB always "
        "passes it in X-Forwarded-For, but an NLB with IP targets hides it by default."
    ),
    input=Input.SWITCH,
    applies=has_load_balancer,
    source="AWS Load Balancer Controller guide/service/nlb",
    options=(
        Option(False, "Not needed"),
        Option(True, "Needed"),
    ),
)
TRAFFIC_QUESTIONS: Final = (CLIENTS, PROTOCOLS, CLIENT_IP)
