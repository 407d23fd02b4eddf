"""Checks Ingresses and LoadBalancer Services against their backends and the cluster."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import (
    as_text,
    get_mappings,
    has_unknown,
    is_unknown,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.load_balancing import (
    CLASS_ANNOTATION,
    INGRESS_PREFIX,
    SERVICE_PREFIX,
    get_ingress_class_name,
    is_grpc_port,
    iter_backends,
)
from advisor.in_cluster.checks.annotations import check_annotations, read_listeners, split_list
from advisor.in_cluster.checks.backends import check_alb_backends
from advisor.in_cluster.checks.ingress_groups import check_groups
from advisor.in_cluster.checks.schemes import check_proxy_schemes, check_scheme
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import (
    Controller,
    LoadBalancer,
    lacks_service_webhook,
    list_default_ingress_classes,
    list_load_balancers,
)
from advisor.in_cluster.problems import Problem, annotation_path, quote, report
from advisor.in_cluster.software import INGRESS_NGINX, LOAD_BALANCER_CONTROLLER
from advisor.in_cluster.target_types import find_target_type
from advisor.model.design import is_imported

_ROLE_TAGS: Final = {
    "internet-facing": "kubernetes.io/role/elb",
    "internal": "kubernetes.io/role/internal-elb",
}
_ONLY_READ_BY_CONTROLLER: Final = ("nlb-target-type", "scheme", "name", "attributes")


def check_load_balancing(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the problems of the objects that ask for load balancers."""
    balancers = [each for each in list_load_balancers(cluster) if each.source.is_exact]
    yield from check_proxy_schemes(cluster, balancers)
    for balancer in balancers:
        yield from _check_controller(cluster, balancer)
        yield from check_scheme(cluster, balancer)
        if balancer.source.kind == "Gateway" or is_unknown(
            balancer.source.get("metadata", "annotations")
        ):
            continue
        yield from check_annotations(cluster, balancer)
        yield from _check_targets(cluster, balancer)
        yield from _check_subnets(cluster, balancer)
        yield from _check_security_groups(balancer)
        if balancer.source.kind == "Ingress":
            yield from check_alb_backends(cluster, balancer)
            yield from _check_certificate(balancer)
        else:
            yield from _check_service(cluster, balancer)
            yield from _check_alpn(balancer)
    yield from check_groups(cluster, balancers)
    served = {each.source for each in balancers}
    for ingress in cluster.list_exact("Ingress"):
        if ingress not in served:
            yield from _check_other_class(cluster, ingress)
    for ingress_class in cluster.list_exact("IngressClass"):
        yield from _check_class_parameters(ingress_class)


def _check_class_parameters(ingress_class: KubernetesObject) -> Iterator[Problem]:
    controller = ingress_class.get_text("spec", "controller")
    group = ingress_class.get_text("spec", "parameters", "apiGroup")
    expected = {
        "ingress.k8s.aws/alb": "elbv2.k8s.aws",
        "eks.amazonaws.com/alb": "eks.amazonaws.com",
    }
    if group and not is_unknown(group) and expected.get(controller, group) != group:
        fault = (
            f"takes its parameters from the group {quote(group)}, which {controller} does not read."
        )
        remedy = f"Use an IngressClassParams of the group {expected[controller]}."
        yield report("K8S-022", ingress_class, ("spec", "parameters"), fault, remedy)


def _check_controller(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    source, is_proven = balancer.source, False
    field = {"Ingress": "ingressClassName", "Service": "loadBalancerClass"}.get(source.kind, "")
    is_missing = cluster.seems_to_lack(LOAD_BALANCER_CONTROLLER)
    if balancer.controller is Controller.AUTO_MODE and cluster.has_auto_mode() is False:
        fault = "asks for a load balancer of EKS Auto Mode, which the cluster does not have."
        remedy = (
            "Use `ingress.k8s.aws/alb` or `service.k8s.aws/nlb` with the AWS Load Balancer "
            "Controller."
        )
        is_proven = source.is_applied
    elif balancer.controller is Controller.AWS_LBC and is_missing:
        fault = "needs the AWS Load Balancer Controller, which the input does not install."
        remedy = (
            f"Install the {LOAD_BALANCER_CONTROLLER} chart with an IAM role, unless it is "
            "installed elsewhere."
        )
        if cluster.has_auto_mode() and source.kind != "Gateway":
            remedy = (
                f"To use Auto Mode instead, select `eks.amazonaws.com/{balancer.kind}` in the "
                "class."
            )
    elif _is_claimed_by_no_controller(cluster, balancer):
        fault = (
            'has the load balancer type "external" without a target type. This installation of the '
            "AWS Load Balancer Controller then ignores it, and so does the legacy controller."
        )
        remedy = f"Set `{balancer.get_key('nlb-target-type')}` to `ip` or `instance`."
    elif source.kind == "Ingress" and balancer.controller is Controller.UNKNOWN and is_missing:
        if not cluster.has_auto_mode() or cluster.may_have("IngressClass", "alb"):
            return
        fault = (
            'uses the class "alb", but the input has no such IngressClass, and Auto Mode '
            "creates none."
        )
        remedy = (
            "Create an IngressClass with `controller: eks.amazonaws.com/alb`, and name it in "
            "`ingressClassName`."
        )
    else:
        return
    yield report(
        "K8S-022", source, ("spec", field or "gatewayClassName"), fault, remedy, is_proven=is_proven
    )


def _is_claimed_by_no_controller(cluster: JoinedCluster, balancer: LoadBalancer) -> bool:
    return (
        balancer.source.kind == "Service"
        and not balancer.source.get("spec", "loadBalancerClass")
        and balancer.get_annotation("type") == "external"
        and not balancer.get_annotation("nlb-target-type")
        and lacks_service_webhook(cluster)
        and not cluster.has_auto_mode()
    )


def _check_other_class(cluster: JoinedCluster, ingress: KubernetesObject) -> Iterator[Problem]:
    """Check an Ingress for which no ALB is created."""
    name = get_ingress_class_name(ingress)
    keys = [key for key in ingress.annotations if key.startswith(INGRESS_PREFIX)]
    if keys and name == "nginx" and f"{INGRESS_PREFIX}scheme" in keys:
        fault = 'has ALB annotations, but its class is "nginx", so they have no effect.'
        remedy = (
            "Set `ingressClassName: alb`, or configure the load balancer on the controller's "
            "Service."
        )
        yield report("K8S-024", ingress, annotation_path(keys[0]), fault, remedy)
    elif not name and keys and ingress.spec and not list_default_ingress_classes(cluster):
        release = cluster.inventory.find_release(LOAD_BALANCER_CONTROLLER)
        may_be_default = release and (
            not release.has_all_values or "ingressClassConfig.default" in release.values
        )
        if cluster.seems_complete and not may_be_default:
            fault = "has ALB annotations but no class, and the input has no default IngressClass."
            remedy = "Set `spec.ingressClassName: alb`."
            yield report("K8S-022", ingress, ("spec",), fault, remedy, is_proven=False)
    elif _seems_to_lack_class(cluster, name):
        fault = f"uses the class {quote(name)}, but the input installs no such controller."
        remedy = "Use the class of an installed controller, unless this one is installed elsewhere."
        field = (
            annotation_path(CLASS_ANNOTATION)
            if CLASS_ANNOTATION in ingress.annotations
            else ("spec", "ingressClassName")
        )
        yield report("K8S-022", ingress, field, fault, remedy, is_proven=False)


def _seems_to_lack_class(cluster: JoinedCluster, name: str) -> bool:
    """Files that install no chart say nothing about controllers. LB-024 checks a design."""
    releases = cluster.inventory.releases
    if not name or is_unknown(name) or not releases or not cluster.seems_complete:
        return False
    if not is_imported(cluster.design) or cluster.may_have("IngressClass", name):
        return False
    if any(word in each for word in name.split("-") for each in cluster.installations):
        return False
    if name == "nginx":
        return cluster.seems_to_lack(INGRESS_NGINX)
    # The values of any chart can give its class another name.
    return all(each.has_all_values and name not in each.values.values() for each in releases)


def _check_targets(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    source = balancer.source
    key = balancer.get_key("target-type" if source.kind == "Ingress" else "nlb-target-type")
    backends = [cluster.find("Service", name, source) for _, name, _ in iter_backends(source)]
    types = {find_target_type(cluster, balancer, each) for each in backends or [None]}
    if len(types) != 1:
        return
    (target,) = types
    is_ipv6 = cluster.get_known("network.ip_family") == "ipv6"
    remedy = f"Set `{key}: ip`."
    if balancer.controller is Controller.LEGACY:
        remedy = f"Install the AWS Load Balancer Controller, and set `{key}: ip`."
    if target.value == "instance" and cluster.runs_on_fargate(source):
        fault = "uses instance targets, but its pods run on Fargate."
    elif target.value == "instance" and is_ipv6 and cluster.is_eks:
        fault = "uses instance targets, but IPv6 pods need IP targets."
    elif target.value == "ip" and cluster.has_overlay_network:
        fault = "uses IP targets, but the VPC has no route to the pods of an overlay network."
        remedy, target = (
            f"Set `{key}: instance`, with node ports.",
            target._replace(is_proven=False),
        )
    elif target.value == "ip" and is_ipv6 and not _may_be_dual_stack(balancer):
        key = balancer.get_key("ip-address-type")
        fault, remedy = "targets IPv6 pods from an IPv4 load balancer.", f"Set `{key}: dualstack`."
        target = target._replace(is_proven=False)
    else:
        return
    # Other node groups can forward the traffic of a node port.
    is_proven = (
        target.is_proven and source.is_applied and (is_ipv6 or cluster.compute_kinds == {"fargate"})
    )
    yield report("K8S-021", source, annotation_path(key), fault, remedy, is_proven=is_proven)


def _may_be_dual_stack(balancer: LoadBalancer) -> bool:
    stated = (balancer.parameters or {}).get("ipAddressType") or balancer.get_annotation(
        "ip-address-type"
    )
    return (
        bool(balancer.group)
        or stated not in ("", "ipv4")
        or balancer.controller is not Controller.AWS_LBC
    )


def _check_subnets(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    source, scheme = balancer.source, balancer.scheme
    if (
        balancer.get_annotation("subnets")
        or balancer.parameters is None
        or "subnets" in balancer.parameters
    ):
        return
    field, tags = annotation_path(balancer.get_key("scheme")), cluster.declared.subnet_tags
    subnets = cluster.get_known("network.subnets") or ()
    if (
        scheme == "internet-facing"
        and tags is not None
        and subnets
        and not any(each.role == "public" for each in subnets)
        and _ROLE_TAGS[scheme] not in tags
    ):
        fault = "asks for an internet-facing load balancer, but the files define no public subnet."
        remedy = (
            f"Add public subnets with the tag `{_ROLE_TAGS[scheme]}`, or use the scheme `internal`."
        )
        yield report("K8S-028", source, field, fault, remedy)
        return
    if (
        scheme in _ROLE_TAGS
        and tags is not None
        and _ROLE_TAGS[scheme] not in tags
        and (
            balancer.controller is Controller.AUTO_MODE
            or (tags and balancer.controller is Controller.AWS_LBC)
        )
    ):
        fault = (
            f"asks for an {scheme} load balancer, but no subnet has the tag {_ROLE_TAGS[scheme]}."
        )
        remedy = (
            f"Tag one subnet in each AZ with `{_ROLE_TAGS[scheme]}: 1`, or list them in "
            f"`{balancer.get_key('subnets')}`."
        )
        yield report("K8S-028", source, field, fault, remedy)


def _check_security_groups(balancer: LoadBalancer) -> Iterator[Problem]:
    key = balancer.get_key("manage-backend-security-group-rules")
    if balancer.controller is not Controller.AWS_LBC or not balancer.get_annotation(
        "security-groups"
    ):
        return
    field = annotation_path(balancer.get_key("security-groups"))
    if key not in balancer.source.annotations and not balancer.group:
        fault = (
            "sets its security groups, so the controller no longer lets the load balancer "
            "reach the nodes or pods."
        )
        remedy = f'Set `{key}: "true"`, unless the node security group already allows this traffic.'
        yield report("K8S-032", balancer.source, field, fault, remedy)
    if balancer.get_annotation("inbound-cidrs") or balancer.source.get(
        "spec", "loadBalancerSourceRanges"
    ):
        fault = "sets its security groups, so its list of allowed CIDRs is ignored."
        yield report(
            "K8S-024",
            balancer.source,
            field,
            fault,
            "Allow the CIDRs in the security groups instead.",
        )


def _check_certificate(balancer: LoadBalancer) -> Iterator[Problem]:
    ingress, listeners, parameters = balancer.source, read_listeners(balancer), balancer.parameters
    if parameters is None or any(key.startswith("certificate") for key in parameters):
        return
    if balancer.get_annotation("certificate-arn") or balancer.get_annotation("create-acm-cert"):
        return
    tls, rules = get_mappings(ingress.spec, "tls"), get_mappings(ingress.spec, "rules")
    remedy = f"Set `{balancer.get_key('certificate-arn')}` to a certificate in ACM."
    has_host = any(each.get("hosts") for each in tls) or any(each.get("host") for each in rules)
    if any(each.get("secretName") for each in tls):
        fault = "names a TLS Secret, but an ALB takes certificates only from ACM or IAM."
        yield report("K8S-027", ingress, ("spec", "tls"), fault, remedy, is_proven=False)
    elif (
        listeners
        and "HTTPS" in listeners.values()
        and not has_host
        and not balancer.group
        and not has_unknown([ingress.get("spec", "rules"), ingress.get("spec", "tls")])
    ):
        fault = "has an HTTPS listener, but neither a certificate nor a host by which to find one."
        yield report(
            "K8S-027", ingress, annotation_path(balancer.get_key("listen-ports")), fault, remedy
        )


def _check_service(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    service = balancer.source
    protocols = {
        as_text(each.get("protocol")) or "TCP" for each in get_mappings(service.spec, "ports")
    }
    if balancer.controller is not Controller.LEGACY:
        if (
            balancer.get_annotation("nlb-target-type") == "instance"
            and service.get("spec", "allocateLoadBalancerNodePorts") is False
        ):
            fault = "uses instance targets, but allocates no node ports."
            remedy = f"Set `{SERVICE_PREFIX}nlb-target-type: ip`."
            yield report(
                "K8S-020",
                service,
                ("spec", "allocateLoadBalancerNodePorts"),
                fault,
                remedy,
                is_proven=False,
            )
        return
    remedy = f"Install the AWS Load Balancer Controller, and set `{SERVICE_PREFIX}type: external`."
    if cluster.has_software(LOAD_BALANCER_CONTROLLER):
        remedy = (
            f"Recreate the Service with `{SERVICE_PREFIX}type: external` and "
            f"`{SERVICE_PREFIX}nlb-target-type`. It gets a new load balancer."
        )
    ignored = [name for name in _ONLY_READ_BY_CONTROLLER if balancer.get_annotation(name)]
    if balancer.get_annotation("scheme") == balancer.scheme or balancer.get_annotation("internal"):
        ignored = [name for name in ignored if name != "scheme"]
    if "UDP" in protocols and (balancer.kind == "clb" or "TCP" in protocols):
        fault = "has UDP ports that the legacy service controller cannot put on its load balancer."
        yield report("K8S-030", service, ("spec", "ports"), fault, remedy)
    elif service.get("spec", "sessionAffinity") == "ClientIP":
        fault = "sets sessionAffinity, which the legacy service controller rejects."
        yield report("K8S-030", service, ("spec", "sessionAffinity"), fault, remedy)
    elif ignored:
        key = balancer.get_key(ignored[0])
        effect = " Its load balancer is internet-facing." if "scheme" in ignored else ""
        fault = f"has the annotation {key}, which the legacy service controller ignores.{effect}"
        yield report("K8S-030", service, annotation_path(key), fault, remedy)


def _check_alpn(balancer: LoadBalancer) -> Iterator[Problem]:
    policy, tls_ports = map(balancer.get_annotation, ("alpn-policy", "ssl-ports"))
    certificate = balancer.get_annotation("ssl-cert")
    if balancer.kind != "nlb" or not certificate or policy not in ("", "None", "HTTP1Only"):
        return
    remedy = f"Set `{balancer.get_key('alpn-policy')}: HTTP2Preferred`."
    if balancer.controller is Controller.LEGACY:
        remedy = f"Recreate the Service with the AWS Load Balancer Controller. {remedy}"
    remedy += " It applies to every TLS port of the Service, so each must accept HTTP/2."
    for port in filter(is_grpc_port, get_mappings(balancer.source.spec, "ports")):
        number, name = as_text(port.get("port")), as_text(port.get("name"))
        if tls_ports in ("", "*") or {number, name}.intersection(split_list(tls_ports)):
            fault = (
                f"serves gRPC or HTTP/2 on port {quote(name or number)}, but its NLB terminates "
                "TLS without an ALPN policy for HTTP/2."
            )
            field = annotation_path(balancer.get_key("alpn-policy" if policy else "ssl-cert"))
            yield report("K8S-037", balancer.source, field, fault, remedy)
            return
