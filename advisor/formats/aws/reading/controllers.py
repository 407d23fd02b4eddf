"""Detect the controllers that a cluster runs.

Controllers are installed with Helm, so most sources show only their IAM permissions. They are
therefore also detected by the actions that a role allows, regardless of its name.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any, Final

from advisor.formats.aws.reading.context import ResourceImport
from advisor.formats.aws.resource_types import (
    HELM_RELEASES,
    POD_IDENTITY_ASSOCIATION,
    POLICIES,
    ROLE,
    SUBNET,
)
from advisor.formats.aws.resources import AwsResource, AwsResources, get_chart_name
from advisor.formats.aws.values import render_with_placeholders, walk_strings
from advisor.formats.iam_policy import match_text
from advisor.formats.import_result import Place
from advisor.model.values.lists import wrap_in_list

CLUSTER_AUTOSCALER: Final = "cluster-autoscaler"
KARPENTER: Final = "karpenter"
LOAD_BALANCER_CONTROLLER: Final = "aws-load-balancer-controller"
EXTERNAL_DNS: Final = "external-dns"
TERMINATION_HANDLER: Final = "aws-node-termination-handler"

CONTROLLER_ACTIONS: Final = {
    KARPENTER: ("ec2:CreateFleet", "ec2:RunInstances", "ec2:TerminateInstances"),
    CLUSTER_AUTOSCALER: ("autoscaling:SetDesiredCapacity",
                         "autoscaling:DescribeAutoScalingGroups"),
    LOAD_BALANCER_CONTROLLER: ("elasticloadbalancing:CreateTargetGroup",
                               "elasticloadbalancing:RegisterTargets",
                               "acm:DescribeCertificate"),
    EXTERNAL_DNS: ("route53:ChangeResourceRecordSets", "route53:ListHostedZones"),
    TERMINATION_HANDLER: ("autoscaling:CompleteLifecycleAction", "sqs:ReceiveMessage"),
}  # fmt: skip
"""The combination of IAM actions that identifies each controller."""
KARPENTER_DISCOVERY_TAG: Final = "karpenter.sh/discovery"
_ACCOUNT: Final = "system:serviceaccount:"


@dataclass(frozen=True, slots=True)
class DetectedController:
    """A detected controller and the resource that reveals it."""

    name: str
    role: AwsResource
    is_installed: bool = False
    """Whether the resources install it. Otherwise they only grant its permissions."""

    @property
    def place(self) -> Place:
        return self.role.place

    def describe(self, title: str) -> str:
        """Say what shows that the controller, whose name in messages is ``title``, is installed."""
        if self.role.kind in HELM_RELEASES:
            return f"{title} is installed"
        return f"IAM permissions for {title} are defined"

    def record(self, context: ResourceImport, path: str, value: str, reason: str) -> None:
        """Record that the design field ``path`` selects this controller."""
        record = context.record.infer if self.is_installed else context.record.suspect
        record(path, value, self.place, reason)


def detect_controllers(resources: AwsResources) -> dict[str, DetectedController]:
    """Detect controllers from IAM policies, Pod Identity associations and Helm releases."""
    controllers: dict[str, DetectedController] = {}
    for role in resources.find_by_type(ROLE, *POLICIES):
        # Access to a whole service is typical of administrator and CI roles.
        allowed = list_allowed_actions(role.tree.get("Properties"))
        actions = {pattern for pattern in allowed if not pattern.endswith(":*")}
        for name, required in CONTROLLER_ACTIONS.items():
            if name not in controllers and all(
                _is_action_allowed(action, actions) for action in required
            ):
                controllers[name] = DetectedController(name, role)
                resources.mark_resource_read(role)
    for association in resources.find_by_type(POD_IDENTITY_ASSOCIATION):
        for name in CONTROLLER_ACTIONS:
            if association.get("ServiceAccount").nonempty_text() == name:
                assumed_role = resources.find_by_reference(association.get("RoleArn").reference)
                controllers.setdefault(
                    name,
                    DetectedController(name, association if assumed_role is None else assumed_role),
                )
                resources.mark_resource_read(association)
                if assumed_role is not None:
                    resources.mark_resource_read(assumed_role)
    for name, account in _detect_controllers_by_trust_policy(resources):
        controllers.setdefault(name, account)
    for name, release in dict(_detect_controllers_by_chart(resources)).items():
        controllers[name] = replace(controllers.get(name, release), is_installed=True)
    return controllers


def _detect_controllers_by_chart(
    resources: AwsResources,
) -> Iterator[tuple[str, DetectedController]]:
    for release in resources.find_by_type(*HELM_RELEASES):
        if (name := get_chart_name(release)) in CONTROLLER_ACTIONS:
            resources.mark_resource_read(release)
            yield name, DetectedController(name, release)


def find_karpenter_discovery_tag(resources: AwsResources) -> Place | None:
    """Return the location of the first Karpenter discovery tag on a subnet."""
    for subnet in resources.find_by_type(SUBNET):
        tag = subnet.tag(KARPENTER_DISCOVERY_TAG)
        if tag is not None:
            return tag.stated
    return None


def _detect_controllers_by_trust_policy(
    resources: AwsResources,
) -> Iterator[tuple[str, DetectedController]]:
    """Yield the controllers whose service account appears in a role's trust policy."""
    for role in resources.find_by_type(ROLE):
        for text in walk_strings(_get_trust_policy(role)):
            account = text.rpartition(_ACCOUNT)[2] if _ACCOUNT in text else ""
            for name in CONTROLLER_ACTIONS:
                if account.split(":", 1)[-1].split('"', 1)[0] == name:
                    yield name, DetectedController(name, role)


def _get_trust_policy(role: AwsResource) -> Any:
    properties = role.tree.get("Properties")
    return properties.get("AssumeRolePolicyDocument") if isinstance(properties, dict) else None


def _is_action_allowed(action: str, patterns: set[str]) -> bool:
    return any(
        match_text(pattern.lower(), action.lower())
        for pattern in patterns
        if pattern.lower().startswith(action.split(":", 1)[0])
    )


def list_allowed_actions(value: Any) -> Iterator[str]:
    """Yield the actions of all ``Allow`` statements."""
    if isinstance(value, dict):
        if value.get("Effect") == "Allow" and "Action" in value:
            actions = value["Action"]
            action_list = wrap_in_list(actions)
            for action in action_list:
                yield render_with_placeholders(action) or ""
            return
        for inner in value.values():
            yield from list_allowed_actions(inner)
    elif isinstance(value, list):
        for inner in value:
            yield from list_allowed_actions(inner)
