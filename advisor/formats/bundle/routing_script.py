"""Generate ``route-host.sh``, which gives one host its health check and its routing annotations.

The annotations follow source/annotations and provider/aws of ExternalDNS. Its TXT registry keeps
an owner for each name and set identifier, so each cluster changes only its own record.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.addons.ingress import IngressFacts
from advisor.addons.target import infer_target
from advisor.formats.aws.writing.stacks.template import to_stack_name
from advisor.formats.bundle import health_checks
from advisor.formats.bundle.script import format_assignments, render_script
from advisor.formats.exporting.bundle_model.description import Deployment
from advisor.formats.exporting.bundle_model.placeholders import get_domain
from advisor.formats.exporting.bundle_model.routing import Routing
from advisor.formats.exporting.result import ExportFile
from advisor.formats.steps.calls import Call, call_program
from advisor.model.design import Design
from advisor.model.vocabulary import IngressController, Tls, TrafficProtocol
from advisor.plan.regions.failover import TrafficSwitch

ROUTE_HOST: Final = "route-host.sh"
CONFIRMED_CHART: Final = "1.21.1"
"""The chart whose ExternalDNS (v0.21.0) was run with these annotations."""
ANNOTATION_PREFIX: Final = "external-dns.alpha.kubernetes.io/"
_NEWER_PREFIX: Final = "external-dns.kubernetes.io/"
"""The default from v0.22.0. The export does not choose the release that EKS or kops installs."""


def format_routing_usage(routing: Routing) -> str:
    """Return the script's command line."""
    checked = " NAMESPACE/SERVICE:PORT PATH" if routing.checks_hosts else ""
    return f"./{ROUTE_HOST} HOST{checked}"


def render_routing_script(deployment: Deployment, routing: Routing) -> ExportFile:
    """Render the script that the user runs once for each host and cluster."""
    return render_script(
        ROUTE_HOST,
        "Adds one host to the Route 53 routing between the Regions, and is safe to repeat",
        format_routing_usage(routing),
        _list_commands(deployment, routing),
    )


def list_route_kinds(design: Design, routing: Routing) -> list[str]:
    """Return the resources from which ExternalDNS takes the hosts that can fail over."""
    ingress = IngressFacts(design, infer_target(design))
    if ingress.ingress == IngressController.NONE:
        return ["services"]
    kinds = ["ingresses"]
    if ingress.uses_gateway_api:
        kinds = ["httproutes.gateway.networking.k8s.io"]
        if TrafficProtocol.GRPC in design.workload.protocols:
            kinds.append("grpcroutes.gateway.networking.k8s.io")
    # The switch needs no HTTP endpoint, so it also moves TCP and UDP.
    return [*kinds, "services"] if routing.failover.switch is TrafficSwitch.SCRIPT else kinds


def list_annotation_prefixes(deployment: Deployment) -> list[str]:
    """Return the prefixes that the cluster's ExternalDNS may read."""
    addon = deployment.installation.get("external-dns")
    return [ANNOTATION_PREFIX, _NEWER_PREFIX] if addon and addon.native else [ANNOTATION_PREFIX]


def _choose_policy(routing: Routing) -> str:
    if routing.failover.switch is TrafficSwitch.LATENCY_RECORDS:
        return f"aws-region={routing.region}"
    return "aws-failover=PRIMARY" if routing.is_primary else "aws-failover=SECONDARY"


def _list_commands(deployment: Deployment, routing: Routing) -> Iterator[str | Call]:
    design = deployment.design
    yield from format_assignments(
        USAGE=format_routing_usage(routing),
        DOMAIN=get_domain(design),
        ZONE_FILTER=health_checks.get_zone_filter(design),
        ROUTE_KINDS=" ".join(list_route_kinds(design, routing)),
        PREFIXES=" ".join(list_annotation_prefixes(deployment)),
        SET_IDENTIFIER=design.name,
        POLICY=_choose_policy(routing),
        HEALTH_CHECK_ID="",
        CHECK_ROUTE="",
    )
    yield ""
    yield 'read_check_arguments "$@"' if routing.checks_hosts else 'read_host "$@"'
    yield from ("check_tools aws kubectl", "check_placeholders", "stop_on_problems", "connect")
    yield 'look_up HOSTED_ZONE find_hosted_zone "$HOST" "$ZONE_FILTER"'
    yield "find_routes"
    if not routing.is_primary:
        yield call_program("require_primary_record", routing.primary.name)
    yield from _list_health_check_commands(design, routing)
    yield "\nstep 'DNS record'"
    yield from ("annotate_routes", "print_for_git", "wait_for_record")


def _list_health_check_commands(design: Design, routing: Routing) -> Iterator[str | Call]:
    if routing.creates_switch:
        name, file = health_checks.get_switch_name(design), health_checks.SWITCH_STACK_FILE
        yield "\nstep 'Failover switch'"
        yield call_program("create_switch", name, file, routing.failover.region)
    if not routing.checks_hosts:
        return
    yield "require_one_host"
    yield "\nstep 'Health check'"
    ingress = IngressFacts(design, infer_target(design))
    if ingress.ingress == IngressController.NONE:
        yield "check_through_service"
    else:
        # Route 53 accepts a redirect as healthy, so a check of port 80 would never fail.
        listener = ("HTTP", "80") if ingress.tls == Tls.NONE else ("HTTPS", "443")
        yield call_program("check_through_route", *listener)
    prefix = to_stack_name(f"{design.name}-check")
    yield call_program("create_health_check", prefix, health_checks.HOST_CHECK_STACK_FILE)
