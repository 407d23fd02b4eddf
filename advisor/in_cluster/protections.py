"""Reads access logs, deletion protection and the web ACL from the objects of load balancers.

An object that omits a setting shows nothing: the controller leaves it as it is in AWS.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from advisor.formats.objects.fields import Object, as_text, get_mapping, get_mappings, has_unknown
from advisor.in_cluster.load_balancers import LoadBalancer
from advisor.model.queries.protections import FIELDS_BY_ATTRIBUTE, WAF_FIELD, combine_protections
from advisor.model.vocabulary import WafMode

_FLAGS: Final = {"true": True, "false": False}
_WEB_ACL: Final = "web ACL"
_MODE_LABEL: Final = "k8s-advisor/waf"
"""An export records the mode here, because the ARN of a web ACL does not show it."""


def read_protections(balancers: Sequence[LoadBalancer]) -> Iterator[tuple[str, bool | str]]:
    """Yield the fields that the objects show. A web ACL of unknown mode is taken to count."""
    settings: dict[object, dict[str, bool]] = {}
    albs = set()
    for position, balancer in enumerate(balancers):
        # One Ingress of a group sets it for the load balancer that all of them share.
        name = balancer.group or position
        settings[name] = settings.get(name, {}) | _read_settings(balancer)
        if balancer.kind == "alb":
            albs.add(name)
    for key, path in FIELDS_BY_ATTRIBUTE.items():
        value = combine_protections([each.get(key) for each in settings.values()])
        if value is not None:
            yield path, value
    has_web_acl = combine_protections([settings[name].get(_WEB_ACL) for name in albs])
    if has_web_acl is not None:
        mode = find_waf_mode(balancers) or WafMode.COUNT.value
        yield WAF_FIELD, mode if has_web_acl else WafMode.NONE.value


def find_waf_mode(balancers: Sequence[LoadBalancer]) -> str | None:
    """Return the weakest mode that the labels of an export record, if there is one."""
    labels = [each.source.get_text("metadata", "labels", _MODE_LABEL) for each in balancers]
    return next((mode.value for mode in (WafMode.COUNT, WafMode.BLOCK) if mode in labels), None)


def _read_settings(balancer: LoadBalancer) -> dict[str, bool]:
    spec = balancer.parameters
    if spec is None:
        return {}
    suffix = "load-balancer-attributes" if balancer.kind == "alb" else "attributes"
    pairs = (each.partition("=") for each in balancer.get_annotation(suffix).split(","))
    texts = {"access_logs.s3.enabled": balancer.get_annotation("access-log-enabled")}
    texts |= {key.strip(): value.strip() for key, _, value in pairs}
    for attribute in get_mappings(spec, "loadBalancerAttributes"):
        texts[as_text(attribute.get("key"))] = as_text(attribute.get("value"))
    settings = {key: _FLAGS[text] for key, text in texts.items() if text in _FLAGS}
    acl = _find_web_acl(balancer, spec)
    # The install script of an export fills in the ARN. Another placeholder can turn out empty.
    if acl and (find_waf_mode([balancer]) or not has_unknown(acl)):
        settings[_WEB_ACL] = acl != "none"
    return settings


def _find_web_acl(balancer: LoadBalancer, spec: Object) -> str:
    candidates = (
        as_text(get_mapping(spec, "wafV2").get("webACL")),
        as_text(spec.get("wafv2AclName")),
        balancer.get_annotation("wafv2-acl-name"),
        as_text(spec.get("wafv2AclArn")),
        balancer.get_annotation("wafv2-acl-arn"),
    )
    return next(filter(None, candidates), "")
