"""Checks the annotations of one Ingress or Service as the AWS Load Balancer Controller does."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from difflib import get_close_matches
from typing import Final

from advisor.formats.objects.fields import get_mappings, has_unknown, is_json, is_unknown
from advisor.formats.objects.load_balancing import CLASS_ANNOTATION, INGRESS_PREFIX, SERVICE_PREFIX
from advisor.in_cluster.checks.facts import load_object_facts
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.load_balancers import Controller, LoadBalancer
from advisor.in_cluster.problems import Problem, annotation_path, quote, report
from advisor.model.base import is_cidr

Fault = tuple[str, str, str]
"""An annotation without its prefix, what is wrong with it, and the remedy."""

_NAME: Final = re.compile(r"(?!internal-)[A-Za-z0-9](?:[A-Za-z0-9-]{0,30}[A-Za-z0-9])?")
_GROUP_NAME: Final = re.compile(r"[a-z0-9](?:[-a-z0-9.]{0,61}[a-z0-9])?")
_ARN: Final = re.compile(r"arn:[\w-]+:(acm|iam|wafv2):([a-z0-9-]*):[^:]*:(.+)")
_ARN_ANNOTATIONS: Final = ("certificate-arn", "ssl-cert", "wafv2-acl-arn")
_PAIR_ANNOTATIONS: Final = ("tags", "additional-resource-tags", "target-node-labels")
_JSON_ANNOTATIONS: Final = (
    "actions.",
    "conditions.",
    "transforms.",
    "auth-idp-",
    "mutual-authentication",
)
_TYPO_SIMILARITY: Final = 0.8
_MAX_GROUP_ORDER: Final = 1_000
_ALB_HEALTH_CHECK_DEFAULTS: Final = {"interval": 15, "timeout": 5}


def check_annotations(cluster: JoinedCluster, balancer: LoadBalancer) -> Iterator[Problem]:
    """Yield the annotations that are rejected or have no effect."""
    source, prefix = balancer.source, balancer.get_key("")
    values = {
        key.removeprefix(prefix): value
        for key, value in source.annotations.items()
        if key.startswith(prefix)
    }
    yield from _check_names(balancer, list(values))
    if balancer.controller is Controller.LEGACY or has_unknown(list(source.annotations)):
        return
    known = {k: v for k, v in values.items() if isinstance(v, str) and not is_unknown(v)}
    region = cluster.get_known("placement.region")
    faults = [
        fault for name in known for fault in _check_value(source.kind, name, known[name], region)
    ]
    faults += (
        _iter_ingress_faults(balancer)
        if source.kind == "Ingress"
        else _iter_service_faults(balancer)
    )
    # IngressClassParams win over annotations, and the legacy controller ignores many of them.
    is_read = balancer.parameters == {} and (
        source.kind == "Ingress" or balancer.controller is not Controller.UNKNOWN
    )
    for name, fault, remedy in faults:
        field = annotation_path(prefix + name)
        yield report("K8S-023", source, field, f"{fault}.", remedy, is_proven=is_read)


def _check_names(balancer: LoadBalancer, names: list[str]) -> Iterator[Problem]:
    source, facts = balancer.source, load_object_facts()["annotations"][balancer.source.kind]
    for name in names:
        is_known = name in facts["names"] or name.partition(".")[0] in facts["with_suffix"]
        if not is_known and not is_unknown(name):
            # A name that resembles none may belong to a newer release.
            close = get_close_matches(name, facts["names"], n=1, cutoff=_TYPO_SIMILARITY)
            if correct := facts["confused"].get(name) or next(iter(close), ""):
                yield report(
                    "K8S-024",
                    source,
                    annotation_path(balancer.get_key(name)),
                    f"has the unknown annotation {quote(balancer.get_key(name))}.",
                    f"Rename it to `{balancer.get_key(correct)}`.",
                )
    other = SERVICE_PREFIX if source.kind == "Ingress" else INGRESS_PREFIX
    misplaced = [key for key in source.annotations if key.startswith(other)]
    if misplaced and not names:
        yield report(
            "K8S-024",
            source,
            annotation_path(misplaced[0]),
            f"has the annotation {quote(misplaced[0])}, which does not configure the load balancer "
            f"of {'an Ingress' if source.kind == 'Ingress' else 'a Service'}.",
            f"Use the annotations that start with `{balancer.get_key('')}`.",
        )
    if balancer.controller is Controller.AUTO_MODE:
        for key, remedy in facts["not_in_auto_mode"].items():
            if key in source.annotations and not (
                key == CLASS_ANNOTATION and source.get("spec", "ingressClassName")
            ):
                fault = f"has the annotation {key}, which Auto Mode does not support."
                yield report("K8S-029", source, annotation_path(key), fault, remedy)


def _check_value(kind: str, name: str, value: str, region: str | None) -> Iterator[Fault]:
    facts, stated = load_object_facts()["annotations"][kind], f"sets {name} to {quote(value)}"
    if (allowed := facts["values"].get(name)) and value not in allowed:
        yield name, stated, f"Use {' or '.join(allowed)}."
    elif name in facts["numbers"] and not re.fullmatch("-?[0-9]{1,9}", value):
        yield name, stated, "Use a whole number without a unit."
    elif name in ("load-balancer-name", "name") and value and not _NAME.fullmatch(value):
        yield (
            name,
            stated,
            'Use at most 32 letters, digits and inner hyphens, without "internal-" first.',
        )
    elif (kind, name) == ("Ingress", "group.name") and not _GROUP_NAME.fullmatch(value):
        yield name, stated, "Use at most 63 lowercase letters, digits, hyphens and dots."
    elif (kind, name) == ("Ingress", "group.order") and abs(int(value)) > _MAX_GROUP_ORDER:
        yield name, stated, f"Use a number from -{_MAX_GROUP_ORDER} to {_MAX_GROUP_ORDER}."
    else:
        yield from _check_structured_value(name, value, region)


def _check_structured_value(name: str, value: str, region: str | None) -> Iterator[Fault]:
    items, stated = split_list(value), f"sets {name} to {quote(value)}"
    if name in _ARN_ANNOTATIONS and value != "none":
        yield from (fault for arn in items for fault in _check_arn(name, arn, region))
    elif name == "inbound-cidrs" and not all(map(is_cidr, items)):
        yield name, stated, "List CIDRs with their prefix length, separated by commas."
    elif name.startswith(_JSON_ANNOTATIONS) and not is_json(value):
        yield name, f"has invalid JSON in {name}", "Correct the JSON."
    elif name in _PAIR_ANNOTATIONS or name.endswith("attributes"):
        yield from _check_pairs(name, items)


def _check_pairs(name: str, items: list[str]) -> Iterator[Fault]:
    if items and "=" not in items[0]:
        yield name, f"has an entry without a value in {name}", "Write `key=value,key=value`."
    facts = load_object_facts()["attributes"]
    others = {
        "attributes": {"target group": facts["target_group"], "ALB": facts["alb"]},
        "load-balancer-attributes": {"target group": facts["target_group"]},
        "target-group-attributes": {"load balancer": facts["alb"] + facts["load_balancer"]},
    }
    for owner, prefixes in others.get(name, {}).items():
        if item := next((each for each in items if each.startswith(tuple(prefixes))), None):
            remedy = "Move it to the annotation for its resource, or remove it."
            yield name, f"sets the {owner} attribute {quote(item)} in {name}", remedy


def _check_arn(name: str, arn: str, region: str | None) -> Iterator[Fault]:
    parts = _ARN.fullmatch(arn)
    if not arn.startswith("arn:"):
        yield name, f"sets {name} to {quote(arn)}, which is not an ARN", "Use the full ARN."
    elif parts and parts[1] == "wafv2" and parts[3].startswith("global/"):
        yield name, "uses a web ACL for CloudFront", "Use a web ACL with the scope REGIONAL."
    elif parts and region and re.fullmatch(r"[a-z-]+-\d", parts[2]) and parts[2] != region:
        resource = "web ACL" if parts[1] == "wafv2" else "certificate"
        yield (
            name,
            f"uses a {resource} in {parts[2]}, but the cluster is in {region}",
            f"Use a {resource} in {region}.",
        )


def read_listeners(balancer: LoadBalancer) -> dict[int, str] | None:
    """Return the protocol of each port of an Ingress, or None if they are unknown or invalid."""
    text = balancer.get_annotation("listen-ports")
    if not text:
        parameters = balancer.parameters
        stated = parameters is not None and any(key.startswith("certificate") for key in parameters)
        has_certificate = (
            stated
            or balancer.get_annotation("certificate-arn")
            or balancer.get_annotation("create-acm-cert")
        )
        if has_certificate:
            return {443: "HTTPS"}
        return None if parameters is None else {80: "HTTP"}
    try:
        listeners = {
            port: protocol for entry in json.loads(text) for protocol, port in entry.items()
        }
    except (ValueError, TypeError, AttributeError, RecursionError):
        return None
    is_valid = all(
        type(k) is int and 0 < k < 2**16 and v in ("HTTP", "HTTPS") for k, v in listeners.items()
    )
    return listeners if listeners and is_valid else None


def _iter_ingress_faults(balancer: LoadBalancer) -> Iterator[Fault]:
    get, listeners = balancer.get_annotation, read_listeners(balancer)
    if listeners is None and get("listen-ports") and not is_unknown(get("listen-ports")):
        remedy = """Write JSON with numbers as ports: `'[{"HTTP": 80}, {"HTTPS": 443}]'`."""
        yield "listen-ports", f"sets listen-ports to {quote(get('listen-ports'))}", remedy
    # The listener can belong to another Ingress of the group.
    if (
        listeners
        and not balancer.group
        and re.fullmatch("[0-9]{1,5}", get("ssl-redirect"))
        and listeners.get(int(get("ssl-redirect"))) != "HTTPS"
    ):
        remedy = (
            f"""Add `{{"HTTPS": {get("ssl-redirect")}}}` to listen-ports, with a certificate."""
        )
        yield (
            "ssl-redirect",
            f"redirects to port {get('ssl-redirect')}, which has no HTTPS listener",
            remedy,
        )
    if (
        listeners
        and "HTTP" in listeners.values()
        and not get("ssl-redirect")
        and not balancer.group
    ):
        if get("backend-protocol-version") in ("GRPC", "HTTP2"):
            fault = (
                f"forwards {get('backend-protocol-version')} from an HTTP listener, which an "
                "ALB rejects"
            )
            yield (
                "backend-protocol-version",
                fault,
                "Use only HTTPS in listen-ports, or set ssl-redirect.",
            )
        if get("auth-type") in ("cognito", "oidc") and "HTTPS" not in listeners.values():
            yield (
                "auth-type",
                "authenticates users without an HTTPS listener",
                "Add a certificate and an HTTPS listener.",
            )
    if len(split_list(get("subnets"))) == 1 and not is_unknown(get("subnets")):
        yield (
            "subnets",
            "lists one subnet, but an ALB needs two AZs",
            "List one subnet in each of at least two AZs.",
        )
    seconds = {
        k: get(f"healthcheck-{k}-seconds") or str(v) for k, v in _ALB_HEALTH_CHECK_DEFAULTS.items()
    }
    if all(re.fullmatch("[0-9]{1,9}", each) for each in seconds.values()) and int(
        seconds["timeout"]
    ) >= int(seconds["interval"]):
        name = "timeout" if get("healthcheck-timeout-seconds") else "interval"
        fault = (
            f"has a health check timeout of {seconds['timeout']} seconds and an interval of "
            f"{seconds['interval']}"
        )
        yield (
            f"healthcheck-{name}-seconds",
            fault,
            "Make the timeout shorter than the interval.",
        )


def _iter_service_faults(balancer: LoadBalancer) -> Iterator[Fault]:
    get = balancer.get_annotation
    subnets = None if is_unknown(get("subnets")) else split_list(get("subnets"))
    for name, scheme in (
        ("eip-allocations", "internet-facing"),
        ("private-ipv4-addresses", "internal"),
    ):
        if not get(name):
            continue
        if balancer.scheme not in ("", scheme):
            yield (
                name,
                f"sets {name} for an {balancer.scheme} load balancer",
                f"Set `{SERVICE_PREFIX}scheme: {scheme}`, or remove it.",
            )
        elif subnets and not is_unknown(get(name)) and len(split_list(get(name))) != len(subnets):
            fault = f"lists {len(split_list(get(name)))} {name} for {len(subnets)} subnets"
            yield name, fault, "List exactly one for each subnet."
    ports = get_mappings(balancer.source.spec, "ports")
    if ports and get("ssl-cert") and not has_unknown([ports, get("ssl-ports")]):
        names = {str(port.get(key)) for port in ports for key in ("port", "name")} | {"*"}
        if unused := [each for each in split_list(get("ssl-ports")) if each not in names]:
            yield (
                "ssl-ports",
                f"lists {quote(unused[0])} in ssl-ports, but has no such port",
                "List only the Service's ports.",
            )


def split_list(value: str) -> list[str]:
    """Return the items of a comma-separated annotation."""
    return [item for each in value.split(",") if (item := each.strip())]
