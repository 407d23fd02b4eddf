"""A fake EKS cluster with access entries, and the stacks that own them.

As in AWS, the creator gets an entry, and a principal cannot get a second one.
"""

from __future__ import annotations

import base64
import hashlib
import json
from collections.abc import Sequence
from typing import Any

import yaml

from tests.support.fake_tools.aws import STARTED_UPDATE, FakeAws, Response, fail
from tests.support.fake_tools.aws_cli import AwsCommand
from tests.support.fake_tools.call import Call, ToolError, parse_flags

CLUSTER_ADMIN = "AmazonEKSClusterAdminPolicy"

_POLICY_PREFIX = "arn:aws:eks::aws:cluster-access-policy/"
_IN_USE = "ResourceInUseException: The specified access entry resource is already in use"
_DEFAULT_USERNAME = "{{SessionName}}"
_CLUSTER = "--cluster= --region="
_EKSCTL_FLAGS = {
    "create cluster": "-f,--config-file=",
    "create accessentry": f"{_CLUSTER} --principal-arn= -f,--config-file=",
    "delete accessentry": f"{_CLUSTER} --principal-arn=",
    "associate identityprovider": "-f,--config-file= --wait",
    "disassociate identityprovider": f"{_CLUSTER} --name= --type= --wait",
}

Policies = dict[str, list[str]]
"""The namespaces of each policy, by its name."""
Entry = tuple[str, Policies, list[str], Any]
"""The role, the policies, the groups and the tags of an entry in a stack."""


class FakeAccessEntries(FakeAws):
    """``caller`` is the role that runs the commands."""

    def __init__(self, caller: str) -> None:
        super().__init__()
        self.caller = caller
        self.entries: dict[str, Policies] = {}
        self.groups: dict[str, list[str]] = {}
        self.usernames: dict[str, str] = {}
        self.providers: list[str] = []
        self._owned: dict[str, Entry] = {}
        self._provider = ""

    def sts_get_caller_identity(self, command: AwsCommand, call: Call) -> Response:
        account, name = self.caller.split(":")[4], self.caller.rpartition("/")[2]
        return {"Account": account, "Arn": f"arn:aws:sts::{account}:assumed-role/{name}/me"}

    # EKS

    def create_entry(self, role: str, policies: Policies, groups: Sequence[str] = ()) -> None:
        if role in self.entries:
            raise ToolError(_IN_USE, 254)
        self.entries[role], self.groups[role] = dict(policies), list(groups)
        self.usernames[role] = _DEFAULT_USERNAME

    def list_groups(self) -> dict[str, list[str]]:
        """Return the groups of each entry that has any."""
        return {role: self.groups[role] for role in self.entries if self.groups[role]}

    def add_provider(self, name: str) -> None:
        if self.providers:
            raise ToolError("ResourceInUseException: the cluster has an identity provider", 254)
        self.providers.append(name)

    def _get_entry(self, command: AwsCommand) -> Policies:
        if command.get("principal-arn") not in self.entries:
            fail(command, "ResourceNotFoundException", "The principalArn could not be found.")
        return self.entries[command.get("principal-arn")]

    def eks_describe_access_entry(self, command: AwsCommand, call: Call) -> Response:
        self._get_entry(command)
        role = command.get("principal-arn")
        entry = {"kubernetesGroups": self.groups[role], "username": self.usernames[role]}
        return {"accessEntry": entry}

    def eks_update_access_entry(self, command: AwsCommand, call: Call) -> None:
        """Assume the worst: the update resets what it omits."""
        self._get_entry(command)
        role, update = command.get("principal-arn"), json.loads(command.get("cli-input-json"))
        assert update.keys() <= command.operation.input_shape.members.keys()
        self.groups[role] = update.get("kubernetesGroups", [])
        self.usernames[role] = update.get("username", _DEFAULT_USERNAME)

    def eks_list_access_entries(self, command: AwsCommand, call: Call) -> Response:
        policy = command.get("associated-policy-arn").removeprefix(_POLICY_PREFIX)
        return {"accessEntries": [r for r, own in self.entries.items() if policy in ("", *own)]}

    def eks_list_associated_access_policies(self, command: AwsCommand, call: Call) -> Response:
        names = self._get_entry(command)
        return {"associatedAccessPolicies": [{"policyArn": _POLICY_PREFIX + n} for n in names]}

    def eks_associate_access_policy(self, command: AwsCommand, call: Call) -> None:
        kind, _, listed = command.get("access-scope").partition(",namespaces=")
        assert kind == ("type=namespace" if listed else "type=cluster")
        name = command.get("policy-arn").removeprefix(_POLICY_PREFIX)
        self._get_entry(command)[name] = listed.split(",") if listed else []

    def eks_disassociate_access_policy(self, command: AwsCommand, call: Call) -> None:
        name = command.get("policy-arn").removeprefix(_POLICY_PREFIX)
        if self._get_entry(command).pop(name, None) is None:
            fail(command, "ResourceNotFoundException", "The policy is not associated.")

    def eks_list_identity_provider_configs(self, command: AwsCommand, call: Call) -> Response:
        return {"identityProviderConfigs": [{"name": name} for name in self.providers]}

    def eks_disassociate_identity_provider_config(
        self, command: AwsCommand, call: Call
    ) -> Response:
        if self.start_update(command, call):
            self.providers.remove(command.get("identity-provider-config").partition("name=")[2])
        return STARTED_UPDATE

    def deploy_entries(self, template: Any, values: dict[str, str]) -> None:
        """Create and update a stack's resources first, and delete the others last."""
        wanted = select_entries(template, values)
        for name, (role, policies, groups, _) in wanted.items():
            if name not in self._owned:
                self.create_entry(role, policies, groups)
            elif wanted[name] != self._owned[name]:
                self.entries[role], self.groups[role] = dict(policies), list(groups)
        for name in self._owned.keys() - wanted.keys():
            del self.entries[self._owned[name][0]]
        provider = template["Resources"].get("IdentityProvider", {}).get("Properties", {})
        name = provider.get("IdentityProviderConfigName", "")
        if name and name != self._provider:
            self.add_provider(name)
        elif not name:
            self.providers.clear()
        self._owned, self._provider = wanted, name


class FakeAccessAccount(FakeAccessEntries):
    """Has only the access entries of CloudFormation and eksctl."""

    def __init__(self, caller: str) -> None:
        super().__init__(caller)
        self.parameters: dict[str, str] | None = None
        """Those of the cluster's stack, once it exists."""
        self.has_failed_change_set = False
        self._entry_stacks: dict[str, str] = {}
        self._change_set: tuple[Any, dict[str, str]] = ({}, {})

    # CloudFormation

    def cloudformation_describe_stacks(self, command: AwsCommand, call: Call) -> Response:
        if not command.get("stack-name"):
            return {"Stacks": [{"StackName": name} for name in self._entry_stacks.values()]}
        if command.get("stack-name") in self._entry_stacks.values():
            return {"Stacks": [{"StackStatus": "CREATE_COMPLETE"}]}
        if self.parameters is None and self.has_failed_change_set:
            return {"Stacks": [{"StackStatus": "REVIEW_IN_PROGRESS"}]}
        if self.parameters is None:
            fail(command, "ValidationError", "Stack with id it does not exist")
        values = [{"ParameterKey": k, "ParameterValue": v} for k, v in self.parameters.items()]
        return {"Stacks": [{"StackStatus": "CREATE_COMPLETE", "Parameters": values}]}

    def cloudformation_get_template_summary(self, command: AwsCommand, call: Call) -> Response:
        return {"ResourceTypes": ["AWS::EKS::Cluster"]}

    def cloudformation_list_stack_resources(self, command: AwsCommand, call: Call) -> Response:
        kind = {"ResourceType": "AWS::EKS::AccessEntry"}
        return {"StackResourceSummaries": [kind | {"LogicalResourceId": n} for n in self._owned]}

    def cloudformation_deploy(self, command: AwsCommand, call: Call) -> str:
        template = yaml.load(call.read_file(command.get("template-file")), yaml.CSafeLoader)
        pairs = command.options.get("parameter-overrides", ())
        overrides = dict(pair.split("=", 1) for pair in pairs)
        values = {
            name: overrides.get(name, (self.parameters or {}).get(name, parameter.get("Default")))
            for name, parameter in template["Parameters"].items()
        }
        for name, parameter in template["Parameters"].items():
            assert values[name] in parameter.get("AllowedValues", [values[name]])
        self._change_set = template, values
        if "no-execute-changeset" in command.options:
            return "aws cloudformation describe-change-set --change-set-name 1\n"
        self.cloudformation_execute_change_set(command, call)
        return ""

    def cloudformation_describe_change_set(self, command: AwsCommand, call: Call) -> str:
        return ""

    def cloudformation_update_termination_protection(self, command: AwsCommand, call: Call) -> str:
        return ""

    def cloudformation_execute_change_set(self, command: AwsCommand, call: Call) -> None:
        template, values = self._change_set
        if self.parameters is None:
            self.create_entry(self.caller, {CLUSTER_ADMIN: []})
        self.deploy_entries(template, values)
        self.parameters = values

    # eksctl

    def run_eksctl(self, call: Call) -> str:
        """Answer the commands that concern access, and accept the others."""
        verb = " ".join(call.arguments[:2])
        if verb not in _EKSCTL_FLAGS:
            return ""
        flags = parse_flags(call.arguments[2:], _EKSCTL_FLAGS[verb])[1]
        files, roles = flags.get("--config-file"), flags.get("--principal-arn")
        config = yaml.load(call.read_file(files[0]), yaml.CSafeLoader) if files else {}
        for provider in config.get("identityProviders", ()):
            self.add_provider(provider["name"])
        if verb == "create cluster":
            self._create_eksctl_cluster(config)
        elif verb == "create accessentry" and config:
            self._create_entry_stacks(config)
        elif verb == "create accessentry":
            self._create_entry_stack(flags["--cluster"][0], roles[0], {})
        elif verb == "delete accessentry":
            del self.entries[roles[0]]
            self._entry_stacks.pop(roles[0], None)
        elif verb == "disassociate identityprovider":
            self.providers.remove(flags["--name"][0])
        return ""

    def _create_eksctl_cluster(self, config: dict[str, Any]) -> None:
        if config["accessConfig"].get("bootstrapClusterCreatorAdminPermissions", True):
            self.create_entry(self.caller, {CLUSTER_ADMIN: []})
        self._create_entry_stacks(config)

    def _create_entry_stacks(self, config: dict[str, Any]) -> None:
        for entry in config["accessConfig"].get("accessEntries") or ():
            policies = read_eksctl_policies(entry)
            self._create_entry_stack(config["metadata"]["name"], entry["principalARN"], policies)
            self.groups[entry["principalARN"]] = entry.get("kubernetesGroups", [])

    def _create_entry_stack(self, cluster: str, role: str, policies: Policies) -> None:
        self.create_entry(role, policies)
        self._entry_stacks[role] = name_entry_stack(cluster, role)


def name_entry_stack(cluster: str, role: str) -> str:
    """Return the name of the stack in which eksctl creates an entry."""
    digest = base64.b32encode(hashlib.sha1(role.encode(), usedforsecurity=False).digest())
    return f"eksctl-{cluster}-accessentry-{digest.decode()}"


def read_eksctl_policies(entry: dict[str, Any]) -> Policies:
    """Return the policies of an item of ``accessEntries``."""
    return {
        each["policyARN"].removeprefix(_POLICY_PREFIX): each["accessScope"].get("namespaces", [])
        for each in entry.get("accessPolicies", ())
    }


def select_entries(template: Any, values: dict[str, str]) -> dict[str, Entry]:
    """Return each entry for people, by logical ID."""
    entries = {}
    for name, resource in template["Resources"].items():
        is_for_people = resource["Type"] == "AWS::EKS::AccessEntry" and "Condition" in resource
        if is_for_people and _evaluate(template["Conditions"][resource["Condition"]], values):
            properties = resource["Properties"]
            policies = {
                _evaluate(each["PolicyArn"], values).rpartition("/")[2]: each["AccessScope"].get(
                    "Namespaces", []
                )
                for each in properties["AccessPolicies"]
            }
            role, groups = properties["PrincipalArn"], properties.get("KubernetesGroups", [])
            entries[name] = _evaluate(role, values), policies, groups, properties.get("Tags")
    return entries


def _evaluate(expression: Any, values: dict[str, str]) -> Any:
    if not isinstance(expression, dict):
        return expression
    ((function, argument),) = expression.items()
    if function in ("Ref", "Fn::Sub"):
        return values[argument] if function == "Ref" else argument
    operands = [_evaluate(each, values) for each in argument]
    assert (1 if function == "Fn::Not" else 2) <= len(operands) <= 10
    results = {
        "Fn::And": all(operands),
        "Fn::Or": any(operands),
        "Fn::Not": not operands[0],
        "Fn::Equals": operands[0] == operands[-1],
    }
    return results[function]
