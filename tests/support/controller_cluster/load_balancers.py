"""Read the load balancers that the controller has built."""

from __future__ import annotations

from typing import Any, Final, NamedTuple

from tests.support.controller_cluster.account import Account

_KINDS: Final = {"application": "alb", "network": "nlb"}


class Targets(NamedTuple):
    """A target group. ``type`` is ip or instance, and ``registered`` has addresses or IDs."""

    type: str
    registered: frozenset[str]


class Listener(NamedTuple):
    protocol: str
    tls_policy: str | None
    redirect: str | None
    """Where it redirects all requests, as PROTOCOL:PORT."""
    targets: dict[str, Targets]
    """The target group for each host name, and under "" that for any host."""


class LoadBalancer(NamedTuple):
    kind: str
    scheme: str
    zones: frozenset[str]
    listeners: dict[int, Listener]
    attributes: dict[str, str]
    has_web_acl: bool


def describe_load_balancers(account: Account) -> dict[str, LoadBalancer]:
    """Return each load balancer by the NAMESPACE/NAME of its object, or by its IngressGroup."""
    elb, described = account.elb, {}
    for balancer in elb.describe_load_balancers()["LoadBalancers"]:
        arn = balancer["LoadBalancerArn"]
        tags = elb.describe_tags(ResourceArns=[arn])["TagDescriptions"][0]["Tags"]
        (owner,) = (tag["Value"] for tag in tags if tag["Key"].endswith("/stack"))
        assert owner not in described, f"{owner} has two load balancers."
        listeners = elb.describe_listeners(LoadBalancerArn=arn)["Listeners"]
        attributes = elb.describe_load_balancer_attributes(LoadBalancerArn=arn)["Attributes"]
        described[owner] = LoadBalancer(
            _KINDS[balancer["Type"]],
            balancer["Scheme"],
            frozenset(zone["ZoneName"] for zone in balancer["AvailabilityZones"]),
            {listener["Port"]: _describe_listener(elb, listener) for listener in listeners},
            {attribute["Key"]: attribute["Value"] for attribute in attributes},
            "WebACL" in account.waf.get_web_acl_for_resource(ResourceArn=arn),
        )
    return described


def _describe_listener(elb: Any, listener: dict[str, Any]) -> Listener:
    redirect, targets = None, {}
    for rule in elb.describe_rules(ListenerArn=listener["ListenerArn"])["Rules"]:
        (action,) = rule["Actions"]
        hosts = _list_hosts(rule)
        if action["Type"] == "redirect" and not hosts:
            redirect = "{Protocol}:{Port}".format(**action["RedirectConfig"])
        elif action["Type"] == "forward":
            (group,) = action["ForwardConfig"]["TargetGroups"]
            targets |= dict.fromkeys(hosts or [""], describe_targets(elb, group["TargetGroupArn"]))
    protocol = listener["Protocol"]
    # moto gives AWS's default policy to every listener that names none, also without TLS.
    policy = listener["SslPolicy"] if protocol in ("HTTPS", "TLS") else None
    return Listener(protocol, policy, redirect, targets)


def _list_hosts(rule: dict[str, Any]) -> list[str]:
    conditions = (each for each in rule.get("Conditions", ()) if each["Field"] == "host-header")
    return [host for condition in conditions for host in condition["HostHeaderConfig"]["Values"]]


def describe_targets(elb: Any, arn: str) -> Targets:
    """Return the type and the targets of a target group."""
    (group,) = elb.describe_target_groups(TargetGroupArns=[arn])["TargetGroups"]
    described = elb.describe_target_health(TargetGroupArn=arn)["TargetHealthDescriptions"]
    return Targets(group["TargetType"], frozenset(each["Target"]["Id"] for each in described))
