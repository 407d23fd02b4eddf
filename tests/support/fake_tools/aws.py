"""A fake AWS account behind the AWS CLI."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any, NoReturn

import yaml

from advisor.catalog.regions import zone_id_prefix
from tests.support.fake_tools.aws_cli import (
    AwsCommand,
    build_example,
    format_response,
    parse_command,
)
from tests.support.fake_tools.call import Call, ToolError

_MAX_INLINE_TEMPLATE_BYTES = 51_200
_CHANGE_SET = "arn:aws:cloudformation:eu-central-1:111122223333:changeSet/deploy/1"
_CERTIFICATE = "arn:aws:acm:eu-central-1:111122223333:certificate/test"
_MISSING_BUCKET_SETTINGS = {
    "lifecycle-configuration": "NoSuchLifecycleConfiguration",
    "tagging": "NoSuchTagSet",
    "policy": "NoSuchBucketPolicy",
    "replication": "ReplicationConfigurationNotFoundError",
}
_IAM_NAMES = ("RoleName", "ManagedPolicyName", "InstanceProfileName", "UserName", "GroupName")
_UPDATE_ID = "update-1"
STARTED_UPDATE = {"update": {"id": _UPDATE_ID, "status": "InProgress"}}
_QUOTA_CODES = {
    "ec2": ("L-1216C47A", "L-34B43A08", "L-DB2E81BA", "L-3819A6DF", "L-417A185B", "L-0263D0A3"),
    "vpc": ("L-F678F1CE",),
}
_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)

Response = dict[str, Any]


@dataclass
class Stack:
    """A deployed CloudFormation stack."""

    template: dict[str, Any]
    is_protected: bool = False
    change_set: dict[str, Any] | None = None
    status: str = "CREATE_COMPLETE"
    parameters: dict[str, str] = field(default_factory=dict)


def _get_update_scope(command: AwsCommand) -> tuple[str, str]:
    return command.get("nodegroup-name"), command.get("addon-name")


class FakeAws:
    """Keeps buckets, certificates, IAM roles and stacks.

    A method named after a command, such as ``s3_mb``, answers it. Any other valid command gets a
    response in which each string is ``looked-up``.
    """

    def __init__(self) -> None:
        self.buckets: dict[str, set[str]] = {}
        self.stacks: dict[str, Stack] = {}
        self.iam_roles: set[str] = set()
        self.parameters_in_ssm: dict[str, str] = {}
        self.quotas: dict[str, int] = {}
        self.zone_numbers = {"a": 1, "b": 2, "c": 4}
        self.enabled_regions: set[str] = set()
        """The opt-in Regions that the account has enabled."""
        self.public_access_block: dict[str, bool] = {}
        """The account's settings of S3 Block Public Access."""
        self.updates: dict[tuple[str, str], list[str]] = {}
        """The coming states of each running EKS update, by its node group and add-on."""
        self._update_states: dict[tuple[str, str], str] = {}
        self._certificate: Response = {}
        self._created: dict[str, list[Response]] = {"providers": [], "vaults": [], "workspaces": []}

    def __call__(self, call: Call) -> str:
        if call.arguments == ["--version"]:
            version = call.settings.get("FAKE_AWS_VERSION", "2.34.0")
            return f"aws-cli/{version} Python/3.13.11 Linux/6.12.0 exe/x86_64\n"
        command = parse_command(call.arguments)
        if not command.get("region", call.region):
            raise ToolError("You must specify a region.", 253)
        if command.name.startswith(("s3api get-bucket-", "s3api put-bucket-")):
            response = self._access_bucket_setting(command)
        elif handler := getattr(self, command.name.replace(" ", "_").replace("-", "_"), None):
            response = handler(command, call)
        elif command.operation and " wait " not in command.name:
            response = build_example(command.operation.output_shape)
        else:
            response = None
        if isinstance(response, str):
            return response
        return "" if response is None else format_response(command, response)

    def sts_get_caller_identity(self, command: AwsCommand, call: Call) -> Response:
        return {"Account": "111122223333", "Arn": "arn:aws:iam::111122223333:user/test"}

    def ec2_describe_availability_zones(self, command: AwsCommand, call: Call) -> Response:
        zones = [
            {
                "ZoneName": call.region + letter,
                "ZoneId": f"{zone_id_prefix(call.region)}-az{number}",
                "ZoneType": "availability-zone",
            }
            for letter, number in self.zone_numbers.items()
        ]
        return {"AvailabilityZones": zones}

    def ec2_describe_regions(self, command: AwsCommand, call: Call) -> Response:
        states = {"eu-central-1": "opt-in-not-required"}
        for name in ("ap-south-2", "ap-southeast-4", "ap-southeast-5", "ca-west-1"):
            if name in self.enabled_regions:
                states[name] = "opted-in"
            elif "all-regions" in command.options:
                states[name] = "not-opted-in"
        return {"Regions": [{"RegionName": n, "OptInStatus": s} for n, s in states.items()]}

    def service_quotas_get_service_quota(self, command: AwsCommand, call: Call) -> Response:
        code = command.get("quota-code")
        if code not in _QUOTA_CODES.get(command.get("service-code"), ()):
            fail(command, "NoSuchResourceException", "The specified quota does not exist.")
        return {"Quota": {"Value": float(self.quotas.get(code, 10_000))}}

    def ec2_describe_instances(self, command: AwsCommand, call: Call) -> Response:
        filters = " ".join(command.options.get("filters", ()))
        seeks_other_cluster = "tag:KubernetesCluster" in filters and "k8s.io" not in filters
        if seeks_other_cluster or "Name=instance-lifecycle,Values=spot" in filters:
            return {"Reservations": []}
        return build_example(command.operation.output_shape)

    def eks_describe_cluster(self, command: AwsCommand, call: Call) -> Response:
        cluster = build_example(command.operation.output_shape)["cluster"]
        return {"cluster": cluster | {"endpoint": "https://API.test"}}

    def start_update(self, command: AwsCommand, call: Call) -> bool:
        """Start an EKS update, and return whether it takes effect. ``FAKE_UPDATE`` is its end."""
        if _get_update_scope(command) in self.updates:
            fail(command, "ResourceInUseException", "An update is in progress")
        result = call.settings.get("FAKE_UPDATE", "Successful")
        self.updates[_get_update_scope(command)] = ["InProgress", result]
        return result == "Successful"

    def _answer_update(self, command: AwsCommand, call: Call) -> Response:
        self.start_update(command, call)
        return STARTED_UPDATE

    eks_update_cluster_config = eks_update_cluster_version = eks_update_addon = _answer_update
    eks_update_nodegroup_config = eks_update_nodegroup_version = _answer_update

    def eks_describe_update(self, command: AwsCommand, call: Call) -> Response:
        """Only this lets time pass. A waiter on the resource returns before the update starts."""
        scope = _get_update_scope(command)
        if scope in self.updates:
            self._update_states[scope] = self.updates[scope].pop(0)
            if not self.updates[scope]:
                del self.updates[scope]
        if scope not in self._update_states or command.get("update-id") != _UPDATE_ID:
            fail(command, "ResourceNotFoundException", "No update found")
        state = self._update_states[scope]
        errors = [{"errorCode": "InsufficientFreeAddresses"}] if state == "Failed" else []
        return {"update": {"status": state, "errors": errors}}

    def ssm_get_parameter(self, command: AwsCommand, call: Call) -> Response:
        name, release = command.get("name"), call.settings.get("FAKE_AMI_RELEASE", "v20260101")
        if name.startswith("/k8s-advisor/"):
            if name not in self.parameters_in_ssm:
                fail(command, "ParameterNotFound", "")
            return {"Parameter": {"Value": self.parameters_in_ssm[name]}}
        values = {
            "recommended/image_name": f"amazon-eks-node-al2023-x86_64-standard-1.36-{release}",
            "latest/image_version": "1.55.0-d93bb1b1",
        }
        return {"Parameter": {"Value": values.get("/".join(name.split("/")[-2:]), "looked-up")}}

    def ssm_put_parameter(self, command: AwsCommand, call: Call) -> Response:
        if {"overwrite", "tags"} <= command.options.keys():
            fail(command, "ValidationException", "Tags and overwrite can't be used together.")
        if command.get("name") in self.parameters_in_ssm and "overwrite" not in command.options:
            fail(command, "ParameterAlreadyExists", "The parameter already exists.")
        self.parameters_in_ssm[command.get("name")] = command.get("value")
        return {"Version": 1}

    def ssm_delete_parameter(self, command: AwsCommand, call: Call) -> None:
        if self.parameters_in_ssm.pop(command.get("name"), None) is None:
            fail(command, "ParameterNotFound", "")

    def route53_list_hosted_zones_by_name(self, command: AwsCommand, call: Call) -> Response:
        zone = {"Id": "/hostedzone/Z0TEST", "Name": command.get("dns-name")}
        return {
            "HostedZones": [
                zone | {"Config": {"PrivateZone": "FAKE_PRIVATE_ZONE" in call.settings}}
            ]
        }

    def s3_mb(self, command: AwsCommand, call: Call) -> None:
        self.buckets[command.positional[0].removeprefix("s3://")] = set()

    def s3api_head_bucket(self, command: AwsCommand, call: Call) -> None:
        if command.get("bucket") == call.settings.get("FAKE_FOREIGN_BUCKET"):
            fail(command, "403", "Forbidden")
        if command.get("bucket") not in self.buckets:
            fail(command, "404", "Not Found")

    def s3api_list_objects_v2(self, command: AwsCommand, call: Call) -> Response:
        key = call.settings.get("FAKE_OBJECT")
        return {"Contents": [{"Key": key}]} if key else {"KeyCount": 0}

    def s3control_get_public_access_block(self, command: AwsCommand, call: Call) -> Response:
        if not self.public_access_block:
            fail(command, "NoSuchPublicAccessBlockConfiguration", "It was not found")
        return {"PublicAccessBlockConfiguration": self.public_access_block}

    def _access_bucket_setting(self, command: AwsCommand) -> None:
        verb, _, setting = command.name.removeprefix("s3api ").partition("-bucket-")
        settings = self.buckets.get(command.get("bucket"))
        if settings is None:
            fail(command, "NoSuchBucket", "The specified bucket does not exist")
        if verb == "put":
            if setting == "replication" and "versioning" not in settings:
                fail(command, "InvalidRequest", "Versioning must be 'Enabled' on the bucket")
            is_public = '"Principal":"*"' in command.get("policy")
            if is_public and self.public_access_block.get("BlockPublicPolicy"):
                fail(command, "AccessDenied", "Public policies are blocked")
            settings.add(setting)
        elif setting not in settings and setting in _MISSING_BUCKET_SETTINGS:
            fail(command, _MISSING_BUCKET_SETTINGS[setting], "The setting does not exist")

    def acm_request_certificate(self, command: AwsCommand, call: Call) -> Response:
        record = {"Name": "_name.test.", "Value": "_value.test."}
        self._certificate = {
            "CertificateArn": _CERTIFICATE,
            "DomainName": command.get("domain-name"),
            "SubjectAlternativeNameSummaries": command.options["subject-alternative-names"],
            "DomainValidationOptions": [{"ResourceRecord": record}],
            "Status": "PENDING_VALIDATION",
        }
        return {"CertificateArn": _CERTIFICATE}

    def acm_list_certificates(self, command: AwsCommand, call: Call) -> Response:
        return {"CertificateSummaryList": [self._certificate] if self._certificate else []}

    def acm_describe_certificate(self, command: AwsCommand, call: Call) -> Response:
        return {"Certificate": self._certificate}

    def acm_wait_certificate_validated(self, command: AwsCommand, call: Call) -> None:
        self._certificate["Status"] = "ISSUED"

    def iam_create_open_id_connect_provider(self, command: AwsCommand, call: Call) -> None:
        issuer = command.get("url").removeprefix("https://")
        self._create(command, "providers", {"Arn": f"arn:aws:iam::1:oidc-provider/{issuer}"})

    def iam_create_service_linked_role(self, command: AwsCommand, call: Call) -> None:
        role = {"Service": command.get("aws-service-name")}
        if role in self._created.setdefault("roles", []):
            fail(command, "InvalidInput", "Service role name has been taken in this account")
        self._created["roles"].append(role)

    def iam_get_role(self, command: AwsCommand, call: Call) -> Response:
        name = command.get("role-name")
        if name not in self.iam_roles:
            fail(command, "NoSuchEntity", f"The role with name {name} cannot be found.")
        return {"Role": {"RoleName": name, "Arn": f"arn:aws:iam::111122223333:role/{name}"}}

    def iam_list_open_id_connect_providers(self, command: AwsCommand, call: Call) -> Response:
        return {"OpenIDConnectProviderList": self._created["providers"]}

    def backup_create_backup_vault(self, command: AwsCommand, call: Call) -> None:
        name, region = command.get("backup-vault-name"), command.get("region", call.region)
        self._create(command, "vaults", {"BackupVaultName": name, "Region": region})

    def backup_list_backup_vaults(self, command: AwsCommand, call: Call) -> Response:
        region = command.get("region", call.region)
        return {"BackupVaultList": [v for v in self._created["vaults"] if v["Region"] == region]}

    def amp_create_workspace(self, command: AwsCommand, call: Call) -> None:
        self._create(command, "workspaces", {"alias": command.get("alias"), "workspaceId": "ws-1"})

    def amp_list_workspaces(self, command: AwsCommand, call: Call) -> Response:
        return {"workspaces": self._created["workspaces"]}

    def _create(self, command: AwsCommand, kind: str, resource: Response) -> None:
        if resource in self._created[kind]:
            fail(command, "AlreadyExistsException", f"{resource} already exists")
        self._created[kind].append(resource)

    def cloudformation_deploy(self, command: AwsCommand, call: Call) -> str | None:
        text = call.read_file(command.get("template-file"))
        if len(text.encode()) > _MAX_INLINE_TEMPLATE_BYTES and not command.get("s3-bucket"):
            raise ToolError("Templates with a size greater than 51,200 bytes need --s3-bucket", 255)
        template = load_documents(text)[0]
        given = {pair.partition("=")[0] for pair in command.options.get("parameter-overrides", ())}
        if deployed := self.stacks.get(command.get("stack-name")):
            given |= set(deployed.template.get("Parameters", ()))
        for name, parameter in template.get("Parameters", {}).items():
            if "Default" not in parameter and name not in given:
                fail(command, "ValidationError", f"Parameters: [{name}] must have values")
        capabilities = {*command.options.get("capabilities", ())}
        for resource in template["Resources"].values():
            if resource["Type"].startswith("AWS::IAM::"):
                is_named = resource.get("Properties", {}).keys() & _IAM_NAMES
                needed = "CAPABILITY_NAMED_IAM" if is_named else "CAPABILITY_IAM"
                if not capabilities & {needed, "CAPABILITY_NAMED_IAM"}:
                    fail(command, "InsufficientCapabilitiesException", f"Requires [{needed}]")
        stack = self.stacks.setdefault(command.get("stack-name"), Stack(template))
        if "no-execute-changeset" in command.options:
            stack.change_set = template
            return f"aws cloudformation describe-change-set --change-set-name {_CHANGE_SET}\n"
        stack.template = template
        return None

    def cloudformation_describe_change_set(self, command: AwsCommand, call: Call) -> str:
        if not self._get_stack(command).change_set or command.get("change-set-name") != _CHANGE_SET:
            fail(command, "ChangeSetNotFound", "ChangeSet does not exist")
        return "DescribeChangeSet\n"

    def cloudformation_execute_change_set(self, command: AwsCommand, call: Call) -> None:
        self.cloudformation_describe_change_set(command, call)
        stack = self._get_stack(command)
        stack.template, stack.change_set = stack.change_set, None

    def cloudformation_describe_stacks(self, command: AwsCommand, call: Call) -> Response:
        outputs = [
            {"OutputKey": name, "OutputValue": "api.test" if name == "ApiHost" else "looked-up"}
            for name in self._get_stack(command).template.get("Outputs", {})
        ]
        return {"Stacks": [{"StackStatus": "CREATE_COMPLETE", "Outputs": outputs}]}

    def cloudformation_get_template_summary(self, command: AwsCommand, call: Call) -> Response:
        resources = self._get_stack(command).template["Resources"].values()
        return {"ResourceTypes": [each["Type"] for each in resources]}

    def cloudformation_describe_stack_resource(self, command: AwsCommand, call: Call) -> Response:
        name = command.get("logical-resource-id")
        if name not in self._get_stack(command).template["Resources"]:
            fail(command, "ValidationError", f"Resource {name} does not exist for the stack")
        return {"StackResourceDetail": {"PhysicalResourceId": "looked-up"}}

    def cloudformation_update_termination_protection(self, command: AwsCommand, call: Call) -> None:
        self._get_stack(command).is_protected = "enable-termination-protection" in command.options

    def cloudformation_delete_stack(self, command: AwsCommand, call: Call) -> None:
        name = command.get("stack-name")
        if name in self.stacks and self.stacks[name].is_protected:
            fail(command, "ValidationError", "TerminationProtection is enabled")
        self.stacks.pop(name, None)

    def _get_stack(self, command: AwsCommand) -> Stack:
        name = command.get("stack-name")
        if name not in self.stacks:
            fail(command, "ValidationError", f"Stack with id {name} does not exist")
        return self.stacks[name]


@lru_cache(maxsize=32)
def load_documents(text: str) -> list[Any]:
    """Parse YAML. Scripts pass the same files many times, so do not modify the result."""
    return [document for document in yaml.load_all(text, _LOADER) if document]


def fail(command: AwsCommand, code: str, message: str) -> NoReturn:
    """Fail as the CLI does when the service returns an error."""
    operation = command.operation.name if command.operation else command.name
    raise ToolError(
        f"An error occurred ({code}) when calling the {operation} operation: {message}", 254
    )
