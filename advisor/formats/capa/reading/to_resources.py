"""Describe an EKS cluster as the AWS resources that CAPA 2.13 creates (pkg/cloud/services).

The shared reader derives the declarations from them. The design has its own reader, because CAPA
has its own defaults. Values that CAPA looks up or generates are unknown here.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, Final

from advisor.formats.aws import resource_types
from advisor.formats.aws.builder import Located, ResourceBuilder
from advisor.formats.aws.cluster_import import declare_resources
from advisor.formats.aws.declarations.recorder import EBS_DRIVER_MARKERS
from advisor.formats.aws.evidence import Evidence
from advisor.formats.aws.values import GeneratedName, ResourceReference
from advisor.formats.aws.view_values import SET_BY_TOOL, ViewConverter
from advisor.formats.capa.reading.api_values import API_VALUES
from advisor.formats.capa.reading.context import CapaImportContext, get_object_spec
from advisor.formats.capa.reading.workers import CapaWorkerGroup
from advisor.formats.import_result import DECLARED
from advisor.formats.reader_context import DocumentView, reserve_unique_name, slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.model.sections.declarations import Credentials
from advisor.model.vocabulary import PoolKind, Tool

_UNLISTED_TYPES: Final = frozenset(
    {
        resource_types.SUBNET,
        resource_types.ROUTE,
        resource_types.ROLE,
        resource_types.LOG_GROUP,
        resource_types.INGRESS_RULE,
    }
)
_STANDARD_PROFILE_SUFFIX: Final = ".cluster-api-provider-aws.sigs.k8s.io"
"""Ends the names of the instance profiles that clusterawsadm creates."""
_MIME_HEADER: Final = "Content-Type: multipart/mixed"


def read_declarations(
    case: CapaImportContext, groups: Sequence[CapaWorkerGroup], documents: Sequence[Tree]
) -> None:
    """Record ``origin.declared``. Call this last, because it marks fields as read."""
    builder = _Converter(case).convert(groups)
    resource_sets = case.objects.filter_by_kind("ClusterResourceSet")
    # Resource sets and companion templates add resources that are not read.
    is_partial = (
        any(_may_select_cluster(case, resource_set) for resource_set in resource_sets)
        or any("Resources" in document for document in documents)
        or case.places.get("addons").place in case.blanks
    )
    unlisted = _UNLISTED_TYPES.union(resource_types.SOFTWARE if is_partial else ())
    evidence = Evidence(Tool.CAPA, case.ground.region, unlisted)
    declare_resources(builder.build(evidence), case.record, case.catalog)

    # The remaining facts come from Kubernetes objects, which are not AWS resources.
    declared = case.record.tree["origin"]["declared"]
    for node_group in declared.get("node_groups", ()):
        node_group.pop("has_autoscaler_tag", None)  # it also finds Cluster API's own objects
    mapped = case.places.get("iamAuthenticatorConfig")
    if mapped.get("mapRoles").value or mapped.get("mapUsers").value:
        case.record.read(f"{DECLARED}.aws_auth_mappings", True, mapped.place)
    text = str(documents)
    declared["mentions_ebs_driver"] = any(marker in text for marker in EBS_DRIVER_MARKERS)
    addons = declared.get("addons", ())
    # CAPA cannot declare Pod Identity associations. With the agent, they may exist elsewhere.
    if any(addon["name"] == "eks-pod-identity-agent" for addon in addons):
        for addon in addons:
            if addon.get("credentials") is Credentials.NONE:
                addon["credentials"] = None


def _may_select_cluster(case: CapaImportContext, resource_set: DocumentView) -> bool:
    """Return whether the Cluster has the labels that a resource set asks for, or may have them."""
    labels = case.objects.cluster.get("metadata", "labels")
    wanted = resource_set.get("spec", "clusterSelector", "matchLabels").text_entries()
    return all(
        labels.get(key).text() == value or labels.get(key).place in case.blanks
        for key, value in wanted.items()
    )


def _spell(field: str) -> Callable[[str], str]:
    """Return the function that translates a field's value. An invalid value stays as it is."""
    return lambda value: API_VALUES[field].get(value, value)


class _Converter:
    """Adds the resources of one cluster to a builder."""

    def __init__(self, case: CapaImportContext) -> None:
        self._case = case
        self._builder = ResourceBuilder()
        self._values = ViewConverter(case.blanks)
        self._names: set[str] = set()

    def convert(self, groups: Sequence[CapaWorkerGroup]) -> ResourceBuilder:
        cluster = self._add_cluster()
        self._add_access_entries()
        self._add_addons()
        self._add_helm_releases()
        self._add_fargate_profiles()
        for index, group in enumerate(groups):
            self._add_node_group(index, group, cluster)
        return self._builder

    def _reserve_name(self, name: str) -> str:
        """Return a unique name for findings. It has no dot, unlike those of other resources."""
        return reserve_unique_name(slugify_name(name) or "unnamed", self._names)

    def _convert_open_text(self, view: DocumentView) -> Located | None:
        """Convert a name or multi-line text, which can still contain unset variables."""
        if "${" in (view.text() or ""):
            return Located(SET_BY_TOOL, view.place)
        return self._values.text(view)

    def _add_cluster(self) -> ResourceReference:
        spec, values = self._case.places, self._values
        mode = spec.get("accessConfig", "authenticationMode")
        properties = {
            "Name": values.text(spec.get("eksClusterName")),
            "Version": values.minor_version(spec.get("version")) or SET_BY_TOOL,
            "Tags": values.tags(spec.get("additionalTags")),
            "BootstrapSelfManagedAddons": values.flag(spec.get("bootstrapSelfManagedAddons")),
            "AccessConfig": {"AuthenticationMode": values.text(mode, _spell("authenticationMode"))},
            "UpgradePolicy": {
                "SupportType": values.text(spec.get("upgradePolicy"), _spell("upgradePolicy"))
            },
            "ResourcesVpcConfig": {
                "SubnetIds": SET_BY_TOOL,
                "PublicAccessCidrs": values.texts(spec.get("endpointAccess", "publicCIDRs")),
            },
        }
        place = self._case.plane.place
        return self._builder.add("eks.cluster", resource_types.EKS_CLUSTER, place, properties)

    def _add_access_entries(self) -> None:
        values = self._values
        for index, entry in enumerate(self._case.places.get("accessEntries").items()):
            principal = entry.get("principalARN")
            properties = {
                "PrincipalArn": values.text(principal),
                "Type": values.text(entry.get("type"), _spell("type")),
                "KubernetesGroups": values.texts(entry.get("kubernetesGroups")),
                "Username": values.text(entry.get("username")),
                "AccessPolicies": values.access_policies(entry.get("accessPolicies")),
            }
            name = f"entry{index}.{(principal.word() or 'unknown').rpartition('/')[2]}"
            self._builder.add(name, resource_types.ACCESS_ENTRY, entry.place, properties)

    def _add_addons(self) -> None:
        for index, addon in enumerate(self._case.places.get("addons").items()):
            properties = {
                "AddonName": self._convert_open_text(addon.get("name")),
                "AddonVersion": self._values.text(addon.get("version")),
                "ConfigurationValues": self._convert_open_text(addon.get("configuration")),
                "ServiceAccountRoleArn": self._values.text(addon.get("serviceAccountRoleARN")),
            }
            self._builder.add(f"addon.{index}", resource_types.ADDON, addon.place, properties)

    def _add_helm_releases(self) -> None:
        for index, proxy in enumerate(self._case.objects.filter_by_kind("HelmChartProxy")):
            spec = proxy.get("spec")
            template = spec.get("valuesTemplate")
            is_computed = "{{" in (template.text() or "")
            properties = {
                "Chart": self._values.text(spec.get("chartName")),
                "Version": self._values.text(spec.get("version")),
                "Namespace": self._values.text(spec.get("namespace")),
                "Values": SET_BY_TOOL if is_computed else self._convert_open_text(template),
            }
            kind = resource_types.HELM_RELEASES[0]
            self._builder.add(f"chart.{index}", kind, proxy.place, properties)

    def _add_fargate_profiles(self) -> None:
        for profile in self._case.objects.filter_by_kind("AWSFargateProfile"):
            properties = {
                "FargateProfileName": self._values.text(profile.get("spec", "profileName")),
                "Selectors": self._values.fargate_selectors(profile.get("spec", "selectors")),
            }
            name = profile.get("metadata", "name").word() or "fargate"
            kind = resource_types.FARGATE_PROFILE
            self._builder.add(self._reserve_name(name), kind, profile.place, properties)

    def _add_node_group(
        self, index: int, group: CapaWorkerGroup, cluster: ResourceReference
    ) -> None:
        managed = group.pool.kind is PoolKind.MANAGED_NODE_GROUP
        spec = get_object_spec(group.machines)
        # The instances of a MachineDeployment have the settings of a launch template, without one.
        machine = spec.get("template", "spec") or spec.get("awsLaunchTemplate")
        template = None
        if machine.mapping():
            data = {"LaunchTemplateData": self._build_launch_data(machine, managed=managed)}
            kind = resource_types.LAUNCH_TEMPLATE
            template = self._builder.add(f"template.{index}", kind, machine.place, data)
        properties: dict[str, Any] = {"ClusterName": cluster}
        if managed:
            properties |= self._build_managed_group(spec) | {
                "LaunchTemplate": {"Id": template},
                "Version": self._values.minor_version(
                    group.object.get("spec", "template", "spec", "version")
                ),
            }
        else:
            properties |= self._build_auto_scaling_group(spec, template)
        name = GeneratedName(self._reserve_name(group.pool.name))
        stated = spec.get("eksNodegroupName")
        properties["NodegroupName"] = self._values.text(stated) if stated.word() else name
        kind = resource_types.NODEGROUP if managed else resource_types.AUTO_SCALING_GROUP
        self._builder.add(name, kind, group.place, properties)

    def _build_managed_group(self, spec: DocumentView) -> dict[str, Any]:
        values, remote, update = self._values, spec.get("remoteAccess"), spec.get("updateConfig")
        instance_type = values.text(spec.get("instanceType"))
        # Unless access is public, CAPA adds the cluster security group as a source.
        sources = None if remote.get("public").flag() else SET_BY_TOOL
        access = {"Ec2SshKey": SET_BY_TOOL, "SourceSecurityGroups": sources}
        has_ami = spec.has("awsLaunchTemplate", "ami", "id")
        return {
            # CAPA does not send the AMI type if the launch template has an AMI ID.
            "AmiType": None if has_ami else values.text(spec.get("amiType")),
            "InstanceTypes": instance_type and [instance_type],
            "CapacityType": values.text(spec.get("capacityType"), _spell("capacityType")),
            "DiskSize": values.integer(spec.get("diskSize")),
            "RemoteAccess": Located(access, remote.place) if remote else None,
            "NodeRole": self._find_role_arn(spec.get("roleName").word()),
            "ReleaseVersion": values.text(spec.get("amiVersion")),
            "Labels": values.labels(spec.get("labels")),
            "Subnets": SET_BY_TOOL,
            "ScalingConfig": {
                "MinSize": values.integer(spec.get("scaling", "minSize")),
                "MaxSize": values.integer(spec.get("scaling", "maxSize")),
            },
            "UpdateConfig": {
                "MaxUnavailable": values.integer(update.get("maxUnavailable")),
                "MaxUnavailablePercentage": values.integer(update.get("maxUnavailablePercentage")),
            },
            "Taints": values.elements(
                spec.get("taints"),
                lambda taint: {
                    "Key": values.text(taint.get("key")),
                    "Effect": values.text(taint.get("effect"), _spell("effect")),
                },
            ),
        }

    def _find_role_arn(self, name: str | None) -> str | None:
        """Return a role's ARN if an access entry shows it. CAPA itself takes only the name."""
        entries = self._case.places.get("accessEntries").items()
        arns = (entry.get("principalARN").word() or "" for entry in entries)
        return next((arn for arn in arns if ":role/" in arn and arn.endswith(f"/{name}")), None)

    def _build_auto_scaling_group(
        self, spec: DocumentView, template: ResourceReference | None
    ) -> dict[str, Any]:
        values, policy = self._values, spec.get("mixedInstancesPolicy")
        distribution = policy.get("instancesDistribution")
        percent = distribution.get("onDemandPercentageAboveBaseCapacity")
        settings = {
            "OnDemandPercentageAboveBaseCapacity": values.integer(percent),
            "SpotAllocationStrategy": values.text(distribution.get("spotAllocationStrategy")),
        }
        return {
            "VPCZoneIdentifier": SET_BY_TOOL,
            "Tags": [{"Key": "kubernetes.io/cluster/${name}", "Value": "owned"}],
            "MixedInstancesPolicy": {
                "InstancesDistribution": Located(settings, distribution.place),
                "LaunchTemplate": {
                    "LaunchTemplateSpecification": {"LaunchTemplateId": template},
                    "Overrides": values.elements(
                        policy.get("overrides"),
                        lambda entry: {"InstanceType": values.text(entry.get("instanceType"))},
                    ),
                },
            },
        }

    def _build_launch_data(self, machine: DocumentView, *, managed: bool) -> dict[str, Any]:
        values, imds = self._values, machine.get("instanceMetadataOptions")
        volumes = [machine.get("rootVolume"), *machine.get("nonRootVolumes").items()]
        # CAPA looks up an AMI for self-managed nodes, and for an explicit lookup type.
        image = SET_BY_TOOL if not managed or machine.has("ami", "eksLookupType") else None
        has_spot = machine.has("spotMarketOptions") or machine.get("marketType").word() == "Spot"
        profile = machine.get("iamInstanceProfile")
        is_standard = (profile.word() or "").endswith(_STANDARD_PROFILE_SUFFIX)
        return {
            "ImageId": values.text(machine.get("ami", "id")) or image,
            "InstanceType": values.text(machine.get("instanceType")),
            "IamInstanceProfile": {"Name": SET_BY_TOOL if is_standard else values.text(profile)},
            "InstanceMarketOptions": {"MarketType": "spot" if has_spot else None},
            "UserData": _MIME_HEADER,  # the bootstrap provider generates the rest
            "MetadataOptions": {
                "HttpTokens": values.text(imds.get("httpTokens")),
                "HttpEndpoint": values.text(imds.get("httpEndpoint")),
                "HttpPutResponseHopLimit": values.integer(imds.get("httpPutResponseHopLimit")),
            },
            "BlockDeviceMappings": [self._convert_volume(volume) for volume in volumes if volume],
        }

    def _convert_volume(self, volume: DocumentView) -> Located:
        values, key = self._values, volume.get("encryptionKey")
        settings = {
            "VolumeType": values.text(volume.get("type")),
            "VolumeSize": values.integer(volume.get("size")),
            "KmsKeyId": values.text(key),
            # A key turns encryption on (volumeToLaunchTemplateBlockDeviceMappingRequest).
            "Encrypted": True if values.text(key) else values.flag(volume.get("encrypted")),
        }
        is_root = volume.place[-1] == "rootVolume"  # CAPA looks up the AMI's root device
        device = None if is_root else values.text(volume.get("deviceName")) or SET_BY_TOOL
        return Located({"DeviceName": device, "Ebs": settings}, volume.place)
