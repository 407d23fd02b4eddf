"""Convert AWS API responses to the resources that the shared reader takes.

The APIs and the CloudFormation schemas use almost the same names, so most of the conversion is a
change of case. Every property is kept, including those that nothing reads yet.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, Final

from advisor.formats.aws import resource_types as types
from advisor.formats.aws.builder import Located, ResourceBuilder
from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.reading.controllers import KARPENTER, LOAD_BALANCER_CONTROLLER
from advisor.formats.aws.reading.pod_subnets import PodSubnetSelector
from advisor.formats.aws.reading.routes import classify_route
from advisor.formats.aws.resources import AwsResources
from advisor.formats.aws.values import ResourceReference, UnknownValue
from advisor.formats.live.context import MANAGED_GROUP_TAG, RunningCluster, get_tag
from advisor.formats.live.fetch import USER_SCRIPT_WITHHELD, get_launch_template_reference
from advisor.formats.live.load_balancers import find_controller_load_balancer
from advisor.formats.live.policy import RESOURCE_TYPES
from advisor.formats.reader_context import DocumentView, read_addon_configuration
from advisor.model.vocabulary import SubnetEgress
from advisor.text import capitalize_first

Properties = dict[str, Any]

_USER_KEYED: Final = frozenset({"tags", "labels"})
_GONE: Final = frozenset({"deleted", "deleting", "failed", "rejected", "expired", "create_failed"})
_SYSTEM_LABEL_PREFIXES: Final = ("eks.amazonaws.com/", "kubernetes.io/", "k8s.io/")
_SET_BY_EKS: Final = ("ImageId", "InstanceType", "IamInstanceProfile", "UserData")
"""Settings of a generated launch template that come from the node group instead of the user."""
_NEVER_READ: Final = (*types.HELM_RELEASES, types.ROLE, *types.POLICIES, types.INGRESS_RULE)


def convert_responses(running: RunningCluster) -> AwsResources:
    """Return the resources of a running cluster, located in the responses."""
    converter = _ResponseConverter(running)
    converter.add_network()
    converter.add_cluster()
    converter.add_nodes()
    converter.add_software()
    unread = [kind for part in running.unread for kind in RESOURCE_TYPES[part].resource_types]
    incomplete = frozenset((*_NEVER_READ, *unread))
    return converter.builder.build(
        Evidence(None, running.region, incomplete, is_deployed=True, is_running=True)
    )


def _convert(view: DocumentView) -> Properties:
    """Return the fields of a response under their property names. Empty lists mean not set."""
    return {
        capitalize_first(key): _convert_value(view.get(key), is_user_keyed=key in _USER_KEYED)
        for key in view.non_null_keys()
        if view.get(key).value != []
    }


def _convert_value(view: DocumentView, *, is_user_keyed: bool = False) -> Located:
    if view.mapping() and not is_user_keyed:
        return Located(_convert(view), view.place)
    if isinstance(view.value, list):
        return Located([_convert_value(element) for element in view.items()], view.place)
    return Located(view.value, view.place)


def _exists(view: DocumentView) -> bool:
    return (view.get("State").text() or view.get("status").text() or "").lower() not in _GONE


def _is_default_username(username: str, principal: str) -> bool:
    """Return whether EKS generated an access entry's username from its principal."""
    role = principal.rpartition("/")[2]
    return username == principal or username.endswith(f":assumed-role/{role}/{{{{SessionName}}}}")


def _filter_keys(view: DocumentView, *prefixes: str) -> Located:
    entries = view.text_entries().items()
    return Located({key: text for key, text in entries if not key.startswith(prefixes)}, view.place)


class _ResponseConverter:
    def __init__(self, running: RunningCluster) -> None:
        self._running = running
        self.builder = ResourceBuilder()
        self._subnets: dict[str, ResourceReference] = {}

    def _add(
        self, kind: str, view: DocumentView, overrides: Properties | None = None
    ) -> ResourceReference:
        """Add the resource that ``view`` describes, named after its position in the responses."""
        name = ".".join(map(str, view.place[1:]))
        properties = _convert(view) | (overrides or {})
        return self.builder.add(name, kind, view.place, properties, physical_id=str(view.place[-1]))

    # Network

    def add_network(self) -> None:
        vpc = None
        for view in self._running.get_resources("vpc").values():
            vpc = self._add(types.VPC, view)
            for block in view.get("CidrBlockAssociationSet").items():
                is_associated = block.get("CidrBlockState", "State").text() in (None, "associated")
                if is_associated and block.get("CidrBlock").text() != view.get("CidrBlock").text():
                    self._add(types.VPC_CIDR_BLOCK, block)
        for subnet_id, view in self._list_cluster_subnets():
            self._subnets[subnet_id] = self._add(types.SUBNET, view, {"VpcId": vpc})
        self._add_nat_gateways(self._add_routes())
        endpoints = self._running.get_resources("vpcEndpoint").values()
        for view in sorted(endpoints, key=lambda view: view.get("ServiceName").text() or ""):
            is_of_aws = f"amazonaws.{self._running.region}." in (
                view.get("ServiceName").text() or ""
            )
            if is_of_aws and _exists(view):
                self._add(types.VPC_ENDPOINT, view)

    def _list_cluster_subnets(self) -> list[tuple[str, DocumentView]]:
        """Return the subnets that the cluster uses or that are tagged for it, in a stable order."""
        running = self._running
        used = set(running.cluster.get("resourcesVpcConfig", "subnetIds").texts())
        for part in ("nodegroup", "fargateProfile", "autoScalingGroup", "instance", "loadBalancer"):
            for view in running.get_resources(part).values():
                used.update(view.get("subnets").texts(), view.get("Subnets").texts())
                used.update((view.get("VPCZoneIdentifier").text() or "").split(","))
                for owner in (view, *view.get("AvailabilityZones").items()):
                    used.add(owner.get("SubnetId").text() or "")
        used.update(self._list_pod_subnet_ids())
        tag = f"kubernetes.io/cluster/{running.name}"
        subnets = [
            (zone, subnet_id, view)
            for subnet_id, view in running.get_resources("subnet").items()
            if (zone := view.get("AvailabilityZone").word())
            and (subnet_id in used or get_tag(view, tag) is not None)
        ]
        return [(subnet_id, view) for _, subnet_id, view in sorted(subnets, key=lambda s: s[:2])]

    def _list_pod_subnet_ids(self) -> list[str]:
        running = self._running
        values = read_addon_configuration(running.get_resources("addon").get("vpc-cni"))
        selector = PodSubnetSelector(values, running.name, is_auto_mode=running.auto_mode)
        subnet_ids = list(selector.zones_by_id)
        for subnet_id, view in running.get_resources("subnet").items():
            tags = {
                tag.get("Key").text() or "": tag.get("Value").text() or ""
                for tag in view.get("Tags").items()
            }
            if selector.matches_tags(tags):
                subnet_ids.append(subnet_id)
        return subnet_ids

    def _add_routes(self) -> dict[str, DocumentView]:
        """Add the subnets' routes, and return the default routes to NAT gateways by their ID."""
        tables, main = {}, None
        for table in self._running.get_resources("routeTable").values():
            for association in table.get("Associations").items():
                tables[association.get("SubnetId").text()] = table
                main = table if association.get("Main").flag() else main
        nat_routes = {}
        for subnet_id, subnet in self._subnets.items():
            if (used := tables.get(subnet_id, main)) is None:
                continue
            owner = {"RouteTableId": self._add(types.ROUTE_TABLE, used)}
            properties = {"SubnetId": subnet, **owner}
            self.builder.add(
                f"{subnet_id}.table", types.ROUTE_TABLE_ASSOCIATION, used.place, properties
            )
            for route in used.get("Routes").items():
                # A route without a CIDR leads to a prefix list, such as that of an S3 endpoint.
                destination = route.get("DestinationCidrBlock").text()
                if not destination or classify_route(route.value) is SubnetEgress.NONE:
                    continue
                target = {}
                gateway_id = route.get("NatGatewayId").word()
                if gateway_id and destination.startswith("0.0.0.0/"):
                    nat_routes[gateway_id] = route
                    target["NatGatewayId"] = ResourceReference(0, gateway_id)
                self._add(types.ROUTE, route, owner | target)
        return nat_routes

    def _add_nat_gateways(self, nat_routes: dict[str, DocumentView]) -> None:
        """Add the gateways that the cluster routes to, or all of them if the routes are unknown."""
        gateways = self._running.get_resources("natGateway")
        if self._running.was_fully_read("routeTable") and self._subnets:
            used = {key: gateways.get(key, route) for key, route in nat_routes.items()}
        else:
            used = {key: view for key, view in gateways.items() if _exists(view)}
        for key, view in sorted(used.items()):
            subnet = self._subnets.get(view.get("SubnetId").text() or "")
            properties = _convert(view) | {"SubnetId": subnet}
            self.builder.add(key, types.NAT_GATEWAY, view.place, properties, physical_id=key)

    def _refer_to_subnets(self, view: DocumentView, subnet_ids: Iterable[str]) -> Located:
        references = [self._subnets[key] for key in sorted(subnet_ids) if key in self._subnets]
        references.sort(key=list(self._subnets.values()).index)
        return Located(references or UnknownValue("the subnets could not be read"), view.place)

    # The cluster

    def add_cluster(self) -> None:
        running, cluster = self._running, self._running.cluster
        config, logging = (
            cluster.get("resourcesVpcConfig"),
            cluster.get("logging", "clusterLogging"),
        )
        subnets = self._refer_to_subnets(config.get("subnetIds"), config.get("subnetIds").texts())
        enabled = [section for section in logging.items() if section.get("enabled").flag()]
        log_types = [name for section in enabled for name in section.get("types").texts()]
        overrides = {
            "Name": Located(running.name, cluster.get("name").place),
            "Tags": _filter_keys(cluster.get("tags"), "aws:"),
            "ResourcesVpcConfig": Located(_convert(config) | {"SubnetIds": subnets}, config.place),
            "Logging": None,
            "EnabledClusterLoggingTypes": Located(log_types, logging.place) if logging else None,
        }
        self._add(types.EKS_CLUSTER, cluster, overrides)
        for view in running.get_resources("logGroup").values():
            self._add(types.LOG_GROUP, view)
        for arn, view in running.get_resources("accessEntry").items():
            properties = _convert(view)
            properties["AccessPolicies"] = properties.pop("Policies", None)
            if not running.was_fully_read("accessEntry"):
                properties["AccessPolicies"] = UnknownValue("the policies could not be read")
            if _is_default_username(view.get("username").text() or "", arn):
                properties["Username"] = None
            # Findings name an entry by the text after the first dot.
            name = f"{view.place[1]} {arn.replace('.', ' ')}.{arn.rpartition('/')[2]}"
            self.builder.add(name, types.ACCESS_ENTRY, view.place, properties)
        if provider := running.find_oidc_provider():
            self._add(types.OIDC_PROVIDER, running.responses.get("oidcProvider", provider))

    # Nodes

    def add_nodes(self) -> None:
        running = self._running
        scaling_groups = running.get_resources("autoScalingGroup")
        for name, view in running.get_resources("nodegroup").items():
            # Not ``_exists``: a node group that failed to be created can still have instances.
            if view.get("status").text() == "DELETING":
                continue
            owned = (
                group.get("name").text()
                for group in view.get("resources", "autoScalingGroups").items()
            )
            scaling = next((scaling_groups[key] for key in owned if key in scaling_groups), None)
            self._add_managed_node_group(name, view, scaling)
        for name, view in scaling_groups.items():
            if (managed := get_tag(view, MANAGED_GROUP_TAG)) is None:
                self._add_self_managed_group(name, view)
            elif not running.was_fully_read("nodegroup"):
                self._add_group_from_scaling_group(managed, view)
        for name, view in running.get_resources("fargateProfile").items():
            self._add_fargate_profile(name, view)
        for view in running.get_resources("instance").values():
            subnet = self._subnets.get(view.get("SubnetId").text() or "")
            self._add(types.INSTANCE, view, {"SubnetId": subnet})

    def _add_managed_node_group(
        self, name: str, view: DocumentView, scaling: DocumentView | None
    ) -> None:
        template = self._add_launch_template(view)
        if template is None and scaling is not None:
            template = self._add_launch_template(scaling, without=_SET_BY_EKS)
        overrides = {
            "NodegroupName": name,
            "Subnets": self._refer_to_subnets(view.get("subnets"), view.get("subnets").texts()),
            "Labels": _filter_keys(view.get("labels"), *_SYSTEM_LABEL_PREFIXES),
            "LaunchTemplate": template,
        }
        if scaling:
            overrides |= _describe_scaling_settings(scaling)
        if not view.has("nodeRepairConfig", "enabled"):
            overrides["NodeRepairConfig"] = {"Enabled": False}
        self._add(types.NODEGROUP, view, overrides)

    def _add_group_from_scaling_group(self, name: str, view: DocumentView) -> None:
        """Add a managed node group that EKS did not describe, from its Auto Scaling group."""
        fields, mixed = _convert(view), view.get("MixedInstancesPolicy")
        overrides = mixed.get("LaunchTemplate", "Overrides")
        instance_types = [override.get("InstanceType").value for override in overrides.items()]
        on_demand = mixed.get("InstancesDistribution", "OnDemandPercentageAboveBaseCapacity")
        sizes = {"MinSize": "MinSize", "DesiredSize": "DesiredCapacity", "MaxSize": "MaxSize"}
        without: tuple[str, ...] = ("ImageId", "IamInstanceProfile")
        if instance_types:
            without += ("InstanceType",)
        properties = {
            "NodegroupName": name,
            "ScalingConfig": {key: fields.get(field) for key, field in sizes.items()},
            "Subnets": self._refer_to_group_subnets(view),
            "AmiType": UnknownValue("the node group could not be read"),
            "CapacityType": "SPOT" if on_demand.whole() == 0 else "ON_DEMAND",
            "InstanceTypes": Located(instance_types or None, overrides.place),
            "Instances": fields.get("Instances"),
            "LaunchTemplate": self._add_launch_template(view, without=without),
            **_describe_scaling_settings(view),
        }
        self.builder.add(f"group.{view.place[-1]}", types.NODEGROUP, view.place, properties)

    def _add_self_managed_group(self, name: str, view: DocumentView) -> None:
        # eksctl and CloudFormation add a prefix and a suffix to the name that the user chose.
        original = get_tag(view, "alpha.eksctl.io/nodegroup-name") or get_tag(
            view, "aws:cloudformation:logical-id"
        )
        settings = _describe_scaling_settings(view)
        overrides = {
            "NodegroupName": original if original and original != "NodeGroup" else name,
            "VPCZoneIdentifier": self._refer_to_group_subnets(view),
            "LaunchTemplate": self._add_launch_template(view),
            "SuspendedProcesses": settings["SuspendedProcesses"],
        }
        if get_tag(view, tag := f"kubernetes.io/cluster/{self._running.name}") is None:
            overrides["Tags"] = [{"Key": tag}]  # AWS selected the group by this tag
        if configuration := view.get("LaunchConfigurationName").word():
            described = self._running.responses.get("launchConfiguration", configuration)
            if described:
                overrides["LaunchConfigurationName"] = self._add(
                    types.LAUNCH_CONFIGURATION, described, _describe_user_data(described)
                )
        group = self._add(types.AUTO_SCALING_GROUP, view, overrides)
        if warm := view.get("WarmPoolConfiguration"):
            self._add("AWS::AutoScaling::WarmPool", warm, {"AutoScalingGroupName": group})

    def _refer_to_group_subnets(self, group: DocumentView) -> Located:
        listed = group.get("VPCZoneIdentifier")
        return self._refer_to_subnets(listed, (listed.text() or "").split(","))

    def _add_launch_template(
        self, group: DocumentView, without: Iterable[str] = ()
    ) -> Properties | None:
        """Add the launch template of a group, and return the property that refers to it."""
        reference = get_launch_template_reference(group.value) if group.mapping() else None
        if reference is None:
            return None
        view = self._running.responses.get("launchTemplate", ":".join(reference))
        if not view:
            return {"Id": reference[0]}
        data = view.get("LaunchTemplateData")
        fields = _convert(data) | _describe_user_data(data) | dict.fromkeys(without)
        properties = {"LaunchTemplateData": Located(fields, data.place)}
        name = ".".join(map(str, (*group.place[1:], "template")))
        return {"Id": self.builder.add(name, types.LAUNCH_TEMPLATE, view.place, properties)}

    def _add_fargate_profile(self, name: str, view: DocumentView) -> None:
        selectors = []
        for selector in view.get("selectors").items():
            labels = selector.get("labels")
            pairs = [{"Key": key, "Value": text} for key, text in labels.text_entries().items()]
            selectors.append(_convert(selector) | {"Labels": Located(pairs or None, labels.place)})
        overrides = {
            "FargateProfileName": name,
            "Subnets": self._refer_to_subnets(view.get("subnets"), view.get("subnets").texts()),
            "Selectors": Located(selectors, view.get("selectors").place),
        }
        self._add(types.FARGATE_PROFILE, view, overrides)

    # Software

    def add_software(self) -> None:
        running = self._running
        for name, view in running.get_resources("addon").items():
            self._add(types.ADDON, view, {"AddonName": name})
        for view in running.get_resources("podIdentity").values():
            self._add(types.POD_IDENTITY_ASSOCIATION, view)
        for view in filter(_exists, running.get_resources("capability").values()):
            self._add("AWS::EKS::Capability", view)
        # AWS does not show Helm releases, but it shows what these two controllers have created.
        instances = [] if running.auto_mode else running.get_resources("instance").values()
        for chart, created in (
            (KARPENTER, next(iter(instances), None)),
            (LOAD_BALANCER_CONTROLLER, find_controller_load_balancer(running)),
        ):
            if created is not None:
                unknown = UnknownValue("Helm releases are not visible through the AWS APIs")
                properties = {"Chart": chart, "Version": unknown, "Values": unknown}
                self.builder.add(chart, types.HELM_RELEASES[0], created.place, properties)


def _describe_scaling_settings(group: DocumentView) -> Properties:
    """Return the settings that only an Auto Scaling group shows, also for a managed node group."""
    suspended, warm = group.get("SuspendedProcesses"), group.get("WarmPoolConfiguration")
    processes = [process.get("ProcessName").value for process in suspended.items()]
    settings: Properties = {"SuspendedProcesses": Located(processes or None, suspended.place)}
    if warm:
        settings["WarmPoolConfig"] = _convert_value(warm)
    return settings


def _describe_user_data(settings: DocumentView) -> Properties:
    is_withheld = settings.get(USER_SCRIPT_WITHHELD).flag()
    user_data = UnknownValue("user data is not read") if is_withheld else None
    return {"UserData": user_data, USER_SCRIPT_WITHHELD: None}
