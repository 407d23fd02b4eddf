"""A fake account in which CloudFormation and eksctl create and delete one EKS cluster.

It models what decides whether a README works: who can reach the API, what protects the cluster,
and what keeps a stack from being deleted.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from ipaddress import ip_address, ip_network
from typing import Any

from tests.support.cloudformation_templates import Template, resolve_network_outputs
from tests.support.fake_tools.aws import FakeAws, Response, fail
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call, ToolError


@dataclass
class Cluster:
    """``stack`` also has the VPC. ``admitted`` has the CIDRs with a rule for port 443."""

    name: str
    stack: str
    is_public: bool
    admitted: list[str]
    is_protected: bool = False
    is_updating: bool = False
    has_nodes: bool = True
    endpoints: set[str] = field(default_factory=set)
    """The gateway endpoints that no stack owns."""


class FakeEksAccount(FakeAws):
    """``operator`` is the address of the user's host, once ``is_connected`` to the VPC."""

    def __init__(self, operator: str) -> None:
        super().__init__()
        self.operator, self.is_connected = operator, False
        self.cluster: Cluster | None = None
        self.has_kubeconfig = False
        self.roles: set[str] = set()
        self.failed_stacks: dict[str, str] = {}
        """The reason why each stack was rolled back or could not be deleted."""

    def require_api(self) -> Cluster:
        """Fail as a Kubernetes client does if the operator cannot reach the API."""
        if self.cluster is None:
            raise ToolError("Unable to connect to the server: no such host")
        rules = map(ip_network, self.cluster.admitted)
        is_admitted = self.is_connected and any(ip_address(self.operator) in r for r in rules)
        if not (self.cluster.is_public or is_admitted):
            raise ToolError("Unable to connect to the server: i/o timeout")
        return self.cluster

    def list_resources(self, kind: str) -> list[dict[str, Any]]:
        """Return the properties of all deployed resources of a type, such as ``KMS::Alias``."""
        templates = (Template(stack.template) for stack in self.stacks.values())
        return [resource for template in templates for resource in template.of(kind).values()]

    # EKS

    def _get_cluster(self, command: AwsCommand) -> Cluster:
        name = command.get("name") or command.get("cluster-name")
        if self.cluster is None or self.cluster.name != name:
            fail(command, "ResourceNotFoundException", f"No cluster found for name: {name}.")
        return self.cluster

    def eks_describe_cluster(self, command: AwsCommand, call: Call) -> Response:
        protection = {"deletionProtection": self._get_cluster(command).is_protected}
        return {"cluster": super().eks_describe_cluster(command, call)["cluster"] | protection}

    def eks_update_kubeconfig(self, command: AwsCommand, call: Call) -> None:
        self._get_cluster(command)
        self.has_kubeconfig = True

    def eks_wait_cluster_active(self, command: AwsCommand, call: Call) -> None:
        self._get_cluster(command).is_updating = False

    def eks_update_cluster_config(self, command: AwsCommand, call: Call) -> None:
        cluster = self._get_cluster(command)
        if cluster.is_updating:
            fail(command, "ResourceInUseException", "Cluster has an update in progress")
        cluster.is_updating = True
        if command.options.keys() & {"deletion-protection", "no-deletion-protection"}:
            cluster.is_protected = "deletion-protection" in command.options
        cluster.is_public |= "endpointPublicAccess=true" in command.get("resources-vpc-config")

    def eks_create_access_entry(self, command: AwsCommand, call: Call) -> None:
        self._get_cluster(command)
        if command.get("principal-arn").rpartition("/")[2] not in self.roles:
            fail(command, "InvalidParameterException", "The specified principalArn is invalid")

    def kms_describe_key(self, command: AwsCommand, call: Call) -> Response:
        if all(a["AliasName"] != command.get("key-id") for a in self.list_resources("KMS::Alias")):
            fail(command, "NotFoundException", f"Alias {command.get('key-id')} is not found.")
        return {"KeyMetadata": {"Arn": "arn:aws:kms:eu-central-1:111122223333:key/1"}}

    # VPC endpoints outside a stack

    def ec2_create_vpc_endpoint(self, command: AwsCommand, call: Call) -> None:
        assert self.cluster is not None
        self.cluster.endpoints.add(command.get("service-name"))

    def ec2_describe_vpc_endpoints(self, command: AwsCommand, call: Call) -> Response:
        names = self.cluster.endpoints if self.cluster else ()
        wanted = [n for n in names if f"Name=service-name,Values={n}" in command.options["filters"]]
        return {"VpcEndpoints": [{"VpcEndpointId": name} for name in wanted]}

    def ec2_delete_vpc_endpoints(self, command: AwsCommand, call: Call) -> None:
        assert self.cluster is not None
        self.cluster.endpoints -= set(command.options["vpc-endpoint-ids"])

    # CloudFormation

    def cloudformation_deploy(self, command: AwsCommand, call: Call) -> str | None:
        """Create a stack. With ``FAKE_QUOTA``, its node groups fail and it is rolled back."""
        name = command.get("stack-name")
        if name in self.failed_stacks:
            fail(command, "ValidationError", f"Stack {name} is rolled back and can not be updated.")
        is_new = name not in self.stacks
        output = super().cloudformation_deploy(command, call)
        template = Template(self.stacks[name].template)
        reason = self._find_missing_dependency(template)
        if is_new and not reason and template.of("EKS::Cluster"):
            reason = self._create_cluster(name, template) or call.settings.get("FAKE_QUOTA", "")
        if reason:
            self._delete_resources(name)
            self.failed_stacks[name] = reason
            raise ToolError(f"Failed to create/update the stack. {reason}", 255)
        return output

    def cloudformation_describe_stacks(self, command: AwsCommand, call: Call) -> Response:
        response = super().cloudformation_describe_stacks(command, call)
        if command.get("stack-name"):
            values = resolve_network_outputs(self._get_stack(command).template)
            for output in response["Stacks"][0]["Outputs"]:
                output["OutputValue"] = values.get(output["OutputKey"], output["OutputValue"])
        return response

    def _find_missing_dependency(self, template: Template) -> str:
        exports = {name for stack in self.stacks.values() for name in _list_exports(stack.template)}
        if missing := _list_imports(template.tree) - exports:
            return f"No export named {min(missing)} found"
        if missing := _list_attached_roles(template) - self.roles:
            return f"The role with name {min(missing)} cannot be found"
        if template.of("EKS::PodIdentityAssociation") and not template.of("EKS::Cluster"):
            return "" if self.cluster else "No cluster found"
        return ""

    def _create_cluster(self, stack: str, template: Template) -> str:
        properties = template.one("EKS::Cluster")
        if self.cluster is not None:
            return f"Cluster already exists with name: {self.cluster.name}"
        rules = template.of("EC2::SecurityGroupIngress").values()
        self.cluster = Cluster(
            properties["Name"],
            stack,
            is_public=properties["ResourcesVpcConfig"]["EndpointPublicAccess"],
            admitted=[r["CidrIp"] for r in rules if "ClusterSecurityGroupId" in str(r["GroupId"])],
            is_protected=properties["DeletionProtection"],
        )
        return ""

    def cloudformation_delete_stack(self, command: AwsCommand, call: Call) -> None:
        name = command.get("stack-name")
        if name in self.stacks and self.stacks[name].is_protected:
            fail(command, "ValidationError", "TerminationProtection is enabled")
        self.delete_stack(name)

    def delete_stack(self, name: str) -> None:
        """Delete a stack. As in AWS, only a waiter sees that this failed."""
        if name not in self.stacks:
            return
        if reason := self._delete_resources(name):
            self.failed_stacks[name] = reason
        else:
            del self.stacks[name]
            self.failed_stacks.pop(name, None)

    def _delete_resources(self, name: str) -> str:
        template = self.stacks[name].template
        for other, stack in self.stacks.items():
            if used := _list_imports(stack.template) & _list_exports(template):
                return f"Export {min(used)} cannot be deleted as it is in use by {other}"
        if self.cluster and self.cluster.stack != name and Template(template).of("EC2::Subnet"):
            return "The subnets have dependencies: the network interfaces of the cluster"
        if self.cluster is None or self.cluster.stack != name:
            return ""
        kept = (r for r in template["Resources"].values() if r.get("DeletionPolicy") == "Retain")
        if any(resource["Type"] == "AWS::EKS::Cluster" for resource in kept):
            return "The subnets have dependencies: the network interfaces of the retained cluster"
        if self.cluster.is_protected:
            return "The cluster has deletion protection enabled"
        if self.is_connected or self.cluster.endpoints:
            return "The VPC has dependencies and cannot be deleted"
        self.cluster = None
        return ""

    def cloudformation_wait_stack_delete_complete(self, command: AwsCommand, call: Call) -> None:
        if (name := command.get("stack-name")) in self.stacks:
            raise ToolError(f"Waiter StackDeleteComplete failed: {self.failed_stacks[name]}", 255)

    def list_roles_with_stack_policies(self) -> set[str]:
        """Return the roles that cannot be deleted, because another stack has a policy on them."""
        return {r for s in self.stacks.values() for r in _list_attached_roles(Template(s.template))}


def _list_exports(template: dict[str, Any]) -> set[str]:
    outputs = template.get("Outputs", {}).values()
    return {output["Export"]["Name"] for output in outputs if "Export" in output}


def _list_imports(template: dict[str, Any]) -> set[str]:
    return set(re.findall(r"'Fn::ImportValue': '([^']+)'", str(template)))


def _list_attached_roles(template: Template) -> set[str]:
    roles = (role for policy in template.of("IAM::Policy").values() for role in policy["Roles"])
    return {role for role in roles if isinstance(role, str)}
