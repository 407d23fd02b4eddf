"""A fake account in which CloudFormation and eksctl create and delete one EKS cluster.

It models what decides whether a folder works: who can reach the API, what protects the cluster,
and what keeps a stack from being deleted.
"""

from __future__ import annotations

import re
from collections import defaultdict
from dataclasses import replace
from typing import Any

from tests.support.cloudformation_templates import Template, resolve_network_outputs
from tests.support.fake_tools.aws import Response, fail
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call, ToolError
from tests.support.fake_tools.change_sets import StackResources
from tests.support.fake_tools.eks import Cluster, FakeEks

_IN_REVIEW = "REVIEW_IN_PROGRESS"
_COMPLETE = ("CREATE_COMPLETE", "UPDATE_COMPLETE", "UPDATE_ROLLBACK_COMPLETE")


class FakeEksAccount(FakeEks):
    """Adds CloudFormation to the EKS API."""

    def __init__(self, operator: str) -> None:
        super().__init__(operator)
        self.failed_stacks: dict[str, str] = {}
        """The reason why each stack was rolled back or could not be deleted."""
        self._pending_parameters: dict[str, dict[str, str]] = {}
        self._texts: dict[tuple[str, str], str] = {}
        """The template of each stack, and that of its change set."""
        self._tags: dict[tuple[str, str], list[str]] = {}
        self._deployed: dict[str, StackResources] = defaultdict(StackResources)

    def list_resources(self, kind: str) -> list[dict[str, Any]]:
        """Return the properties of all deployed resources of a type, such as ``KMS::Alias``."""
        templates = (Template(stack.template) for stack in self.stacks.values())
        return [resource for template in templates for resource in template.of(kind).values()]

    def kms_describe_key(self, command: AwsCommand, call: Call) -> Response:
        if all(a["AliasName"] != command.get("key-id") for a in self.list_resources("KMS::Alias")):
            fail(command, "NotFoundException", f"Alias {command.get('key-id')} is not found.")
        return {"KeyMetadata": {"Arn": "arn:aws:kms:eu-central-1:111122223333:key/1"}}

    def cloudformation_deploy(self, command: AwsCommand, call: Call) -> str | None:
        """With ``FAKE_QUOTA``, the new node groups of a stack fail, and it is rolled back."""
        name = command.get("stack-name")
        status = self.stacks[name].status if name in self.stacks else _IN_REVIEW
        if status not in (_IN_REVIEW, *_COMPLETE):
            fail(command, "ValidationError", f"Stack is in {status} state and can not be updated.")
        preview = replace(command, options=command.options | {"no-execute-changeset": []})
        output = super().cloudformation_deploy(preview, call)
        stack = self.stacks[name]
        stack.status = status
        pairs = command.options.get("parameter-overrides", ())
        given = stack.parameters | dict(pair.split("=", 1) for pair in pairs)
        declared = stack.change_set.get("Parameters", {})
        values = {key: given.get(key, str(each.get("Default"))) for key, each in declared.items()}
        if status in _COMPLETE and (stack.change_set, values) == (stack.template, stack.parameters):
            stack.change_set = None
            return f"No changes to deploy. Stack {name} is up to date\n"
        self._pending_parameters[name] = values
        self._tags[name, "change set"] = command.options.get("tags", [])
        self._texts[name, "change set"] = call.read_file(command.get("template-file"))
        if "no-execute-changeset" in command.options:
            return output
        if reason := self._execute(name, call):
            raise ToolError(f"Failed to create/update the stack. {reason}", 255)
        return None

    def cloudformation_describe_change_set(self, command: AwsCommand, call: Call) -> Response:
        super().cloudformation_describe_change_set(command, call)
        name = command.get("stack-name")
        template = _apply_parameters(self.stacks[name].change_set, self._pending_parameters[name])
        changes = self._deployed[name].list_changes(template)
        return {"Changes": [{"ResourceChange": change} for change in changes]}

    def cloudformation_get_template(self, command: AwsCommand, call: Call) -> Response:
        self._get_stack(command)
        return {"TemplateBody": self._texts[command.get("stack-name"), "stack"]}

    def cloudformation_describe_stack_events(self, command: AwsCommand, call: Call) -> Response:
        self._get_stack(command)
        return {"StackEvents": self._deployed[command.get("stack-name")].events}

    def cloudformation_list_stacks(self, command: AwsCommand, call: Call) -> Response:
        wanted = command.options["stack-status-filter"]
        names = (name for name, stack in self.stacks.items() if stack.status in wanted)
        return {"StackSummaries": [{"StackName": name} for name in names]}

    def eks_describe_nodegroup(self, command: AwsCommand, call: Call) -> Response:
        found = super().eks_describe_nodegroup(command, call)
        deployed = self._deployed[self.cluster.stack]
        for name, group in deployed.names.items():
            if group == command.get("nodegroup-name"):
                properties = deployed.resources[name]["Properties"]
                for key in ("AmiType", "CapacityType", "InstanceTypes"):
                    found["nodegroup"][key[0].lower() + key[1:]] = properties[key]
                version = properties["LaunchTemplate"]["Version"]
                found["nodegroup"]["launchTemplate"] = {"version": version}
        return found

    def cloudformation_execute_change_set(self, command: AwsCommand, call: Call) -> None:
        self.cloudformation_describe_change_set(command, call)
        self._execute(command.get("stack-name"), call)

    def _execute(self, name: str, call: Call) -> str:
        stack, values = self.stacks[name], self._pending_parameters.pop(name)
        tree, stack.change_set, is_new = stack.change_set, None, stack.status == _IN_REVIEW
        template, deployed = _apply_parameters(tree, values), self._deployed[name]
        reason = self._find_missing_dependency(template) or deployed.find_rejected_update(template)
        has_cluster = template.of("EKS::Cluster") or "FirstMember" in tree.get("Outputs", ())
        if has_cluster and not reason:
            reason = self._create_cluster(name, template) if is_new else ""
            reason = reason or call.settings.get("FAKE_QUOTA", "")
        if reason and is_new:
            is_stuck = self._delete_resources(name)
            stack.status = "ROLLBACK_FAILED" if is_stuck else "ROLLBACK_COMPLETE"
            self.failed_stacks[name] = reason
        elif reason:
            stack.status, self.failed_stacks[name] = "UPDATE_ROLLBACK_COMPLETE", reason
            deployed.roll_back(template, self, name)
        else:
            deployed.cluster = self.cluster.name if self.cluster else ""
            deployed.update(template, self, name)
            self._texts[name, "stack"] = self._texts[name, "change set"]
            self._tags[name, "stack"] = self._tags[name, "change set"]
            stack.template, stack.parameters = tree, values
            stack.status = "CREATE_COMPLETE" if is_new else "UPDATE_COMPLETE"
            if template.of("EKS::Cluster"):
                self._update_cluster(template)
                self.deploy_entries(tree, values)
        return reason

    def cloudformation_wait_stack_create_complete(self, command: AwsCommand, call: Call) -> None:
        if self._get_stack(command).status not in _COMPLETE:
            raise ToolError("Waiter StackCreateComplete failed: terminal failure state", 255)

    def cloudformation_wait_stack_update_complete(self, command: AwsCommand, call: Call) -> None:
        if self._get_stack(command).status != "UPDATE_COMPLETE":
            raise ToolError("Waiter StackUpdateComplete failed: terminal failure state", 255)

    def cloudformation_describe_stacks(self, command: AwsCommand, call: Call) -> Response:
        if not command.get("stack-name"):
            stacks = self.stacks.items()
            return {"Stacks": [{"StackName": n, "StackStatus": s.status} for n, s in stacks]}
        stack = self._get_stack(command)
        (found,) = super().cloudformation_describe_stacks(command, call)["Stacks"]
        if "Outputs" in command.get("query"):
            values = resolve_network_outputs(stack.template)
            for output in found["Outputs"]:
                output["OutputValue"] = values.get(output["OutputKey"], output["OutputValue"])
        pairs = stack.parameters.items()
        tags = (
            tag.split("=", 1) for tag in self._tags.get((command.get("stack-name"), "stack"), ())
        )
        found |= {
            "StackName": command.get("stack-name"),
            "StackStatus": stack.status,
            "Tags": [{"Key": key, "Value": value} for key, value in tags],
            "EnableTerminationProtection": stack.is_protected,
            "Parameters": [{"ParameterKey": k, "ParameterValue": v} for k, v in pairs],
        }
        return {"Stacks": [found]}

    def cloudformation_list_stack_resources(self, command: AwsCommand, call: Call) -> Response:
        stack = self._get_stack(command)
        if role := stack.parameters.get("eksctl's access entry"):
            return {"StackResourceSummaries": [{"PhysicalResourceId": f"{role}|cluster"}]}
        resources = stack.template.get("Resources", {}) if stack.status in _COMPLETE else {}
        summaries = []
        for name, each in resources.items():
            if each["Type"] == "AWS::EKS::AccessEntry" and name not in self._owned:
                continue
            deployed = self._deployed[command.get("stack-name")]
            physical_id = deployed.get_physical_id(name) if name in deployed.resources else name
            ids = {"LogicalResourceId": name, "PhysicalResourceId": physical_id}
            summaries.append(ids | {"ResourceType": each["Type"]})
        return {"StackResourceSummaries": summaries}

    def _find_missing_dependency(self, template: Template) -> str:
        exports = {name for stack in self.stacks.values() for name in _list_exports(stack.template)}
        if missing := _list_imports(template.tree) - exports:
            return f"No export named {min(missing)} found"
        if missing := _list_attached_roles(template) - self.iam_roles:
            return f"The role with name {min(missing)} cannot be found"
        if template.of("EKS::PodIdentityAssociation") and not template.of("EKS::Cluster"):
            return "" if self.cluster else "No cluster found"
        return ""

    def _create_cluster(self, stack: str, template: Template) -> str:
        if self.cluster is not None:
            return f"Cluster already exists with name: {self.cluster.name}"
        if not template.of("EKS::Cluster"):  # admin.conf stands for an admin's entry
            self.add_cluster(Cluster(stack, stack, True, []), is_creator_admin=True)
            return ""
        properties = template.one("EKS::Cluster")
        is_public = properties["ResourcesVpcConfig"]["EndpointPublicAccess"]
        cluster = Cluster(properties["Name"], stack, is_public, [])
        cluster.is_protected = properties["DeletionProtection"]
        admin = properties["AccessConfig"].get("BootstrapClusterCreatorAdminPermissions", True)
        self.add_cluster(cluster, is_creator_admin=admin)
        return ""

    def _update_cluster(self, template: Template) -> None:
        cluster, vpc = self.cluster, template.one("EKS::Cluster")["ResourcesVpcConfig"]
        cluster.is_public, cluster.is_private = (
            vpc["EndpointPublicAccess"],
            vpc["EndpointPrivateAccess"],
        )
        rules = template.of("EC2::SecurityGroupIngress").values()
        own_rules = [rule for rule in rules if "ClusterSecurityGroupId" in str(rule["GroupId"])]
        cluster.admitted = [rule["CidrIp"] for rule in own_rules if "CidrIp" in rule]
        cluster.has_nodes = True
        cluster.allowlist = vpc.get("PublicAccessCidrs", cluster.allowlist)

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
            self.failed_stacks[name], self.stacks[name].status = reason, "DELETE_FAILED"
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
        owned = self._deployed[name].names.values()
        if any(each.owner == name and n not in owned for n, each in self.node_groups.items()):
            return "Cluster has nodegroups attached"
        if self.is_connected or self.cluster.endpoints:
            return "The VPC has dependencies and cannot be deleted"
        self.remove_cluster()
        del self._deployed[name]
        return ""

    def cloudformation_wait_stack_delete_complete(self, command: AwsCommand, call: Call) -> None:
        if (name := command.get("stack-name")) in self.stacks:
            raise ToolError(f"Waiter StackDeleteComplete failed: {self.failed_stacks[name]}", 255)

    def list_roles_with_stack_policies(self) -> set[str]:
        """Return the roles that cannot be deleted, because another stack has a policy on them."""
        return {r for s in self.stacks.values() for r in _list_attached_roles(Template(s.template))}


def _apply_parameters(tree: dict[str, Any], values: dict[str, str]) -> Template:
    parameters = {key: tree["Parameters"][key] | {"Default": each} for key, each in values.items()}
    return Template(tree | {"Parameters": parameters})


def _list_exports(template: dict[str, Any]) -> set[str]:
    outputs = template.get("Outputs", {}).values()
    return {output["Export"]["Name"] for output in outputs if "Export" in output}


def _list_imports(template: dict[str, Any]) -> set[str]:
    return set(re.findall(r"'Fn::ImportValue': '([^']+)'", str(template)))


def _list_attached_roles(template: Template) -> set[str]:
    roles = (role for policy in template.of("IAM::Policy").values() for role in policy["Roles"])
    return {role for role in roles if isinstance(role, str)}
