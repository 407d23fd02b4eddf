"""A fake account with a self-managed stack: its Auto Scaling groups, Run Command and backups.

What happens inside the instances is up to ``instances``, which are simulated or really booted.
"""

from __future__ import annotations

import json
from base64 import b64encode
from collections import Counter
from dataclasses import dataclass

from tests.support.fake_tools.aws import FakeAws, Stack, fail
from tests.support.self_managed_stacks import resolve, scripts

_GROUP = "AWS::AutoScaling::AutoScalingGroup"
_MAX_OUTPUT = 2500


@dataclass
class Instance:
    """An instance of an Auto Scaling group, and what it was launched with."""

    group: str
    template: str
    version: int
    type: str


def _get_launch_template(group):
    mixed = group.get("MixedInstancesPolicy", {}).get("LaunchTemplate", {})
    reference = group.get("LaunchTemplate") or mixed["LaunchTemplateSpecification"]
    return reference["LaunchTemplateId"]["Ref"], mixed.get("Overrides")


class StackAccount(FakeAws):
    """The stack exists, and its instances have the first version of their launch templates."""

    def __init__(self, cluster, name, template, instances):
        super().__init__()
        self.instances, self.stack = instances, Stack(template)
        self.stacks[name] = self.stack
        self.in_service: dict[str, Instance] = {}
        self.terminated: list[str] = []
        """The groups, in order."""
        self.ca_parameter = f"/k8s/{cluster}/{instances.stack_id}/ca"
        self.parameters_in_ssm[self.ca_parameter] = "a CA"
        self._versions = Counter(dict.fromkeys(scripts(template), 1))
        self._has_new_ami = False
        self._invocations: dict[str, dict] = {}
        self._polls = 0
        for instance, group in instances.list_running(self._list_sizes()):
            self._record(instance, group)

    def publish_ami(self):
        """Let the next update find a newer AMI."""
        self._has_new_ami = True

    def replace(self, instance):
        """Terminate an instance, and let its group launch another."""
        group = self.in_service.pop(instance).group
        self.terminated.append(group)
        self._record(self.instances.replace(instance, group), group)

    def list_outdated(self):
        """Return the groups of the instances with an earlier launch template version."""
        running = self.in_service.values()
        return [each.group for each in running if each.version != self._versions[each.template]]

    def _list_groups(self):
        resources = self.stack.template["Resources"].items()
        return {name: each["Properties"] for name, each in resources if each["Type"] == _GROUP}

    def _list_sizes(self):
        parameters = self.stack.template["Parameters"]
        sizes = {name: group["DesiredCapacity"] for name, group in self._list_groups().items()}
        return {
            name: int(parameters[size["Ref"]]["Default"] if isinstance(size, dict) else size)
            for name, size in sizes.items()
        }

    def _record(self, instance, group):
        template, overrides = _get_launch_template(self._list_groups()[group])
        data = self.stack.template["Resources"][template]["Properties"]["LaunchTemplateData"]
        kind = (overrides[-1] if overrides else data)["InstanceType"]
        self.in_service[instance] = Instance(group, template, self._versions[template], kind)

    def cloudformation_deploy(self, command, call):
        preview = super().cloudformation_deploy(command, call)
        if self.stack.change_set == self.stack.template and not self._has_new_ami:
            return "No changes to deploy.\n"
        return preview

    def cloudformation_execute_change_set(self, command, call):
        """Only other properties give a launch template a new version. Its metadata does not."""

        def read_data(tree, name):
            return resolve(tree["Resources"].get(name, {}).get("Properties"), tree)

        old = self.stack.template
        super().cloudformation_execute_change_set(command, call)
        new = self.instances.tree = self.stack.template
        for name in scripts(new):
            if self._has_new_ami or read_data(old, name) != read_data(new, name):
                self._versions[name] += 1
        self._has_new_ami = False

    def cloudformation_describe_stacks(self, command, call):
        (stack,) = super().cloudformation_describe_stacks(command, call)["Stacks"]
        for output in stack["Outputs"]:
            output["OutputValue"] = output["OutputKey"].lower()
        arn = resolve({"Ref": "AWS::StackId"}, {}, self.instances.stack_id)
        return {"Stacks": [stack | {"StackId": arn}]}

    def cloudformation_list_stack_resources(self, command, call):
        names = self._get_stack(command).template["Resources"]
        summaries = [{"LogicalResourceId": n, "PhysicalResourceId": n.lower()} for n in names]
        return {"StackResourceSummaries": summaries}

    def ssm_get_parameter(self, command, call):
        if command.get("name") not in self.parameters_in_ssm:
            fail(command, "ParameterNotFound", "")
        return {"Parameter": {"Value": self.parameters_in_ssm[command.get("name")]}}

    def ec2_describe_launch_template_versions(self, command, call):
        assert command.get("versions") == "$Latest"
        texts = {name.lower(): text for name, text in scripts(self.stack.template).items()}
        data = b64encode(texts[command.get("launch-template-id")].encode()).decode()
        return {"LaunchTemplateVersions": [{"LaunchTemplateData": {"UserData": data}}]}

    def ec2_describe_instances(self, command, call):
        running = self.in_service.items()
        members = [{"InstanceId": name} for name, each in running if "Workers" not in each.group]
        return {"Reservations": [{"Instances": members}]}

    def autoscaling_describe_auto_scaling_groups(self, command, call):
        groups = [self._describe_group(name, each) for name, each in self._list_groups().items()]
        if names := command.options.get("auto-scaling-group-names"):
            groups = [group for group in groups if group["AutoScalingGroupName"] in names]
        for text in command.options.get("filters", ()):
            name, _, value = text.removeprefix("Name=").partition(",Values=")
            wanted = {"Key": value} if name == "tag-key" else {"Key": name[4:], "Value": value}
            groups = [g for g in groups if any(wanted.items() <= t.items() for t in g["Tags"])]
        return {"AutoScalingGroups": groups}

    def _describe_group(self, name, properties):
        def refer_to(template, version):
            return {"LaunchTemplateId": template.lower(), "Version": str(version)}

        template, overrides = _get_launch_template(properties)
        reference = refer_to(template, self._versions[template])
        mixed = {"LaunchTemplateSpecification": reference, "Overrides": overrides}
        instances = [
            {
                "InstanceId": instance,
                "InstanceType": each.type,
                "LifecycleState": self.instances.get_lifecycle_state(instance),
                "LaunchTemplate": refer_to(each.template, each.version),
            }
            for instance, each in self.in_service.items()
            if each.group == name
        ]
        group = {
            "AutoScalingGroupName": name.lower(),
            "DesiredCapacity": self._list_sizes()[name],
            "Tags": properties["Tags"],
            "Instances": instances,
        }
        if overrides:
            return group | {"MixedInstancesPolicy": {"LaunchTemplate": mixed}}
        return group | {"LaunchTemplate": reference}

    def autoscaling_terminate_instance_in_auto_scaling_group(self, command, call):
        assert "no-should-decrement-desired-capacity" in command.options
        if command.get("instance-id") not in self.in_service:
            fail(command, "ValidationError", "No managed instance found for instance ID")
        self.replace(command.get("instance-id"))
        return {"Activity": {"StatusCode": "InProgress"}}

    def elbv2_describe_target_health(self, command, call):
        assert command.get("target-group-arn") == "apitargets"
        targets = [
            {"Target": {"Id": name}, "TargetHealth": {"State": "healthy" if ready else "unhealthy"}}
            for name, ready in self.instances.check_targets().items()
        ]
        return {"TargetHealthDescriptions": targets}

    def ssm_send_command(self, command, call):
        (text,) = json.loads(command.get("parameters"))["commands"]
        targets = command.options["instance-ids"]
        if not all(each in self.in_service and self.instances.has_agent(each) for each in targets):
            fail(command, "InvalidInstanceId", "Instances not in a valid state for account")
        self._invocations, self._polls = self.instances.run(targets, text), 0
        return {"Command": {"CommandId": "0" * 36}}

    def ssm_list_command_invocations(self, command, call):
        """The first answer lacks an instance, because the API is eventually consistent."""
        self._polls += 1
        invocations = [
            {
                "InstanceId": instance,
                "Status": "Failed" if result.returncode else "Success",
                "CommandPlugins": [{"Output": (result.stdout + result.stderr)[:_MAX_OUTPUT]}],
            }
            for instance, result in self._invocations.items()
        ]
        assert "details" in command.options
        return {"CommandInvocations": invocations[1:] if self._polls == 1 else invocations}

    def ssm_get_command_invocation(self, command, call):
        result = self._invocations[command.get("instance-id")]
        return {"StatusDetails": "Failed", "StandardErrorContent": result.stderr}

    def s3api_list_objects_v2(self, command, call):
        assert command.get("bucket") == "backupbucket"
        keys = [
            key for key in self.instances.list_backups() if key.startswith(command.get("prefix"))
        ]
        return {"Contents": [{"Key": key} for key in keys]} if keys else {"KeyCount": 0}

    def s3api_head_object(self, command, call):
        if command.get("key") not in self.instances.list_backups():
            fail(command, "404", "Not Found")

    def s3_ls(self, command, call):
        return "".join(f"2026-01-01 00:00:00 1 {key}\n" for key in self.instances.list_backups())
