"""moto, corrected where the AWS Load Balancer Controller needs what only AWS does."""

from __future__ import annotations

import os
from functools import cache
from typing import Any, Final

from tests.support.mock_aws import serve_mock_aws

_REPLIES: Final = {
    "AWSShield_20160616.GetSubscriptionState": {"SubscriptionState": "INACTIVE"},
    "AWSWAF_Regional_20161128.GetWebACLForResource": {},
}


def _correct_moto() -> None:
    from moto.elbv2.exceptions import PriorityInUseError
    from moto.elbv2.models import ELBv2Backend

    create_balancer = ELBv2Backend.create_load_balancer
    modify_listener = ELBv2Backend.modify_listener

    def create_active_balancer(backend, *arguments: Any, **options: Any) -> Any:
        """The controller would look at one that is provisioning only after two minutes."""
        balancer = create_balancer(backend, *arguments, **options)
        balancer.activate()
        return balancer

    def modify_listener_with_tls(backend, arn, port=None, protocol=None, *others: Any) -> Any:
        """moto rejects the protocol TLS."""
        accepted = "HTTPS" if protocol == "TLS" else protocol
        listener = modify_listener(backend, arn, port, accepted, *others)
        listener.protocol = protocol or listener.protocol
        return listener

    def set_priorities_at_once(backend, rule_priorities: list[dict[str, Any]]) -> list[Any]:
        """moto rejects a priority that the same request frees."""
        wanted = {each["RuleArn"]: each["Priority"] for each in rule_priorities}
        rules = backend.describe_rules(listener_arn=None, rule_arns=list(wanted))
        (listener,) = backend.describe_listeners(None, [rules[0].listener_arn])
        priorities = [str(wanted.get(rule.arn, rule.priority)) for rule in listener.rules.values()]
        if len(set(priorities)) < len(priorities):
            raise PriorityInUseError
        for rule in rules:
            rule.priority = wanted[rule.arn]
        return rules

    ELBv2Backend.create_load_balancer = create_active_balancer
    ELBv2Backend.modify_listener = modify_listener_with_tls
    ELBv2Backend.set_rule_priorities = set_priorities_at_once


if __name__ == "__main__":
    from tests.support.mock_eks import MockEks

    os.environ["MOTO_EC2_LOAD_DEFAULT_AMIS"] = "false"  # they take seconds to load
    _correct_moto()
    serve_mock_aws(cache(MockEks), replies=_REPLIES)
