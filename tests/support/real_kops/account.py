"""An AWS account in moto, corrected where kops needs what only AWS does."""

from __future__ import annotations

import os
import threading
from io import BytesIO
from typing import Any, Final, NamedTuple

import yaml
from werkzeug.wrappers import Request, Response

from tests.support.mock_aws import correct_moto
from tests.support.mock_stacks import record_stacks_only

_ACCOUNT_ID: Final = "123456789012"
_SETTINGS: Final = {"MOTO_ACM_VALIDATION_WAIT": "0", "MOTO_EC2_LOAD_DEFAULT_AMIS": "false"}
_READS: Final = ("Describe", "Get", "List", "GET ", "HEAD ")


class Instance(NamedTuple):
    """A running instance."""

    id: str
    type: str
    zone: str
    tags: dict[str, str]

    @property
    def group(self) -> str:
        return self.tags["kops.k8s.io/instancegroup"]

    @property
    def is_control_plane(self) -> bool:
        return "k8s.io/role/control-plane" in self.tags


class Account:
    """moto's state is global, so a process can have only one account."""

    def __init__(self, region: str, channel: str) -> None:
        os.environ.update(_SETTINGS)  # moto reads them on import
        from moto.backends import get_backend
        from moto.moto_server.werkzeug_app import DomainDispatcherApplication, create_backend_app

        correct_moto()
        record_stacks_only()
        _correct_launch_templates()
        _correct_descriptions()
        _correct_warm_pools()
        self._moto = DomainDispatcherApplication(create_backend_app)
        self._ec2 = get_backend("ec2")[_ACCOUNT_ID][region]
        self._elb = get_backend("elbv2")[_ACCOUNT_ID][region]
        self._iam = get_backend("iam")[_ACCOUNT_ID]["aws"]
        self._s3 = get_backend("s3")[_ACCOUNT_ID]["aws"]
        self._lock = threading.Lock()  # moto's backends are not thread-safe
        self.writes: list[str] = []
        """Each request that can change something, by its action or its method and path."""
        self.crashes: list[str] = []
        """The requests at which moto failed. kops would repeat them for minutes."""
        self._publish_images(channel)

    def respond(self, request: Request) -> Response:
        """Answer a request to any AWS service."""
        body = request.get_data()
        target = request.headers.get("X-Amz-Target", "").rpartition(".")[2]
        action = target or request.values.get("Action") or f"{request.method} {request.full_path}"
        environment = request.environ | {"wsgi.input": BytesIO(body)}
        with self._lock:
            if not action.startswith(_READS) and not self._repeats_role_policy(action, request):
                self.writes.append(action)
            response = Response.from_app(self._moto, environment, buffered=True)
            self._provision_load_balancers()
        if response.status_code >= 500:
            self.crashes.append(action)
        return response

    def list_instances(self) -> list[Instance]:
        """Return the running instances."""
        with self._lock:
            return [
                Instance(each.id, each.instance_type, each.placement.zone, self._read_tags(each))
                for each in self._ec2.all_instances()
                if each.state == "running"
            ]

    def read_object(self, url: str) -> str:
        """Return the text at an ``s3://`` URL."""
        bucket, _, key = url.removeprefix("s3://").partition("/")
        with self._lock:
            return self._s3.get_object(bucket, key).value.decode()

    def _repeats_role_policy(self, action: str, request: Request) -> bool:
        """Return whether the request puts an inline policy that the role has, word for word."""
        if action != "PutRolePolicy":
            return False
        values = request.values
        return any(
            role.policies.get(values["PolicyName"]) == values["PolicyDocument"]
            for role in self._iam.get_roles()
            if role.name == values["RoleName"]
        )

    def _read_tags(self, resource: Any) -> dict[str, str]:
        return dict(self._ec2.tags[resource.id])

    def _publish_images(self, channel: str) -> None:
        from moto.ec2.models.amis import Ami

        images = yaml.safe_load(channel)["spec"]["images"]
        names = {image["name"] for image in images if image["providerID"] == "aws"}
        for number, full_name in enumerate(sorted(names)):
            owner, _, name = full_name.partition("/")
            architecture = "arm64" if "arm64" in name else "x86_64"
            image = Ami(
                self._ec2,
                f"ami-{number:017x}",
                name=name,
                owner_id=owner,
                public=True,
                architecture=architecture,
            )
            self._ec2.amis[image.id] = image

    def _provision_load_balancers(self) -> None:
        """Give each NLB an ENI in each of its subnets. kops puts their addresses in user data."""
        existing = {(each.description, each.subnet.id) for each in self._ec2.enis.values()}
        for balancer in self._elb.load_balancers.values():
            balancer.activate()
            description = f"ELB net/{balancer.name}/0"
            for subnet in balancer.subnets:
                if (description, subnet.id) not in existing:
                    eni = self._ec2.create_network_interface(subnet, None, description=description)
                    eni.interface_type = "network_load_balancer"


def _correct_launch_templates() -> None:
    """Make an instance keep the version that it started with, by which kops finds it outdated."""
    from moto.autoscaling.models import InstanceState
    from moto.ec2.models.launch_templates import LaunchTemplate
    from moto.ec2.utils import parse_user_data

    create_state, create_version = InstanceState.__init__, LaunchTemplate.create_version

    def create_state_with_version(state, *arguments, **options):
        create_state(state, *arguments, **options)
        group = state.auto_scaling_group
        template = group.ec2_launch_template
        version = template.get_version(group.launch_template_version).number
        state.launch_template = {"LaunchTemplateId": template.id, "Version": version}

    def create_version_with_user_data(template, data, description):
        if isinstance(data["UserData"], str):  # moto parses it only for the first version
            data["UserData"] = parse_user_data(data["UserData"])
        return create_version(template, data, description)

    del InstanceState.launch_template
    InstanceState.__init__ = create_state_with_version
    LaunchTemplate.create_version = create_version_with_user_data


def _correct_warm_pools() -> None:
    """Reject a missing group as AWS does. kops asks for one when it previews a new group."""
    from moto.autoscaling.exceptions import ValidationError
    from moto.autoscaling.models import AutoScalingBackend

    def describe_warm_pool(backend, group_name):
        if group_name not in backend.autoscaling_groups:
            raise ValidationError(f"Group {group_name} not found")
        return backend.autoscaling_groups[group_name].get_warm_pool()

    AutoScalingBackend.describe_warm_pool = describe_warm_pool


def _correct_descriptions() -> None:
    """Add the filters and the fields that moto lacks."""
    from moto.acm.models import CertBundle
    from moto.ec2.models.elastic_network_interfaces import NetworkInterface
    from moto.ec2.responses.subnets import Subnets
    from moto.ec2.utils import filter_dict_attribute_mapping

    describe, get_filter_value = CertBundle.describe, NetworkInterface.get_filter_value
    modify_subnet = Subnets.modify_subnet_attribute

    def describe_with_summaries(bundle):
        answer = describe(bundle)
        certificate = answer["Certificate"]
        certificate["SubjectAlternativeNameSummaries"] = certificate["SubjectAlternativeNames"]
        return answer

    def get_filter_value_or_type(eni, name, *others):
        if name == "interface-type":
            return eni.interface_type
        return get_filter_value(eni, name, *others)

    def modify_subnet_and_hostnames(response):
        if kind := response._get_param("PrivateDnsHostnameTypeOnLaunch"):
            subnet = response.ec2_backend.get_subnet(response._get_param("SubnetId"))
            subnet.private_dns_name_options_on_launch["HostnameType"] = kind
        return modify_subnet(response)

    CertBundle.describe = describe_with_summaries
    NetworkInterface.get_filter_value = get_filter_value_or_type
    Subnets.modify_subnet_attribute = modify_subnet_and_hostnames
    filter_dict_attribute_mapping["instance-lifecycle"] = "lifecycle"
