"""Read the design fields that add-ons, Helm releases and controller IAM roles determine."""

from __future__ import annotations

from typing import Final, NamedTuple

from advisor.formats.aws.reading.addon_settings import (
    ADDON_BY_FIELD,
    CONFIGURABLE_ADDONS,
    AddonConfiguration,
    read_addon_settings,
)
from advisor.formats.aws.reading.context import (
    ResourceImport,
)
from advisor.formats.aws.reading.controllers import (
    EXTERNAL_DNS,
    LOAD_BALANCER_CONTROLLER,
    DetectedController,
)
from advisor.formats.aws.resource_types import (
    ADDON,
    AUTO_SCALING_GROUP,
    FARGATE_PROFILE,
    HELM_RELEASES,
    NODEGROUP,
    OIDC_PROVIDER,
    POD_IDENTITY_ASSOCIATION,
)
from advisor.formats.aws.resources import AwsResource, get_chart_name
from advisor.formats.import_result import Place
from advisor.formats.reader_context import parse_addon_configuration
from advisor.formats.yaml.documents import Tree
from advisor.model.vocabulary import (
    Cni,
    IngressController,
    LoadBalancerController,
    Metrics,
    Scheme,
    ServiceDns,
    SubnetRole,
    TargetType,
)

_CNI_CHARTS: Final = ("cilium", "tigera-operator", "aws-vpc-cni")
_AGENT: Final = "eks-pod-identity-agent"
_ADDON_BY_FIELD: Final = {**ADDON_BY_FIELD, "addons.metrics_server": "metrics-server"}
"""Boolean design fields, each with the add-on whose presence enables it."""


class ClusterAddon(NamedTuple):
    """An add-on resource with its parsed configuration values."""

    resource: AwsResource
    values: Tree

    @property
    def place(self) -> Place:
        return self.resource.place


class ClusterAddons:
    """A cluster's add-ons, indexed by name."""

    def __init__(self, context: ResourceImport) -> None:
        self._by_name: dict[str, ClusterAddon] = {}
        for addon in context.find_cluster_resources(ADDON):
            name = (addon.get("AddonName").text() or "").lower()
            values = addon.get("ConfigurationValues")
            for key in (
                "ResolveConflicts",
                "ClusterName",
                "ServiceAccountRoleArn",
                "PodIdentityAssociations",
                "PreserveOnDelete",
            ):
                addon.get(key).mark_all_read()
            self._by_name.setdefault(
                name, ClusterAddon(addon, parse_addon_configuration(values.placeholder_text()))
            )

    def get(self, name: str) -> ClusterAddon | None:
        """Return the add-on ``name``, if the template has it."""
        return self._by_name.get(name)

    def get_configurations(self) -> dict[str, AddonConfiguration]:
        """Return each add-on's configuration, keyed by name."""
        return {
            name: AddonConfiguration(addon.place, addon.values)
            for name, addon in self._by_name.items()
        }

    def names(self) -> tuple[str, ...]:
        """Return the names of all add-ons."""
        return tuple(self._by_name)


def read_addons(
    context: ResourceImport,
    addons: ClusterAddons,
    controllers: dict[str, DetectedController],
    *,
    auto: bool,
) -> None:
    """Read the design fields that add-ons and controller IAM roles determine."""
    _read_cni(context, addons, auto=auto)
    for path, name in _ADDON_BY_FIELD.items():
        _read_addon_presence(context, addons, path, name, auto=auto)
    _infer_pod_autoscaling(context, addons)
    insights = addons.get("amazon-cloudwatch-observability")
    if insights is not None:
        context.record.read("observability.metrics", Metrics.CLOUDWATCH.value, insights.place)
    _read_pod_identity_and_irsa(context, addons)
    _read_load_balancing(context, controllers, auto=auto)
    _read_external_dns(context, addons, controllers)
    known = {
        *_ADDON_BY_FIELD.values(),
        *CONFIGURABLE_ADDONS,
        _AGENT,
        "external-dns",
        "amazon-cloudwatch-observability",
    }
    for name in addons.names():
        addon = addons.get(name)
        if name not in known and addon is not None:
            context.record.record_unsupported(
                addon.place, name, "the design has no field for this add-on"
            )


def _find_release(context: ResourceImport, chart: str) -> AwsResource | None:
    releases = context.resources.find_by_type(*HELM_RELEASES)
    return next((release for release in releases if get_chart_name(release) == chart), None)


def _read_addon_presence(
    context: ResourceImport, addons: ClusterAddons, path: str, name: str, *, auto: bool
) -> None:
    addon = addons.get(name) or _find_release(context, name)
    if addon is not None:
        context.record.read(path, True, addon.place)
    elif path == "storage.ebs_csi" and auto:
        reason = "Auto Mode has a built-in EBS CSI driver"
        context.record.infer(path, True, context.cluster.place, reason)
    else:
        context.record.default(path, False, f"no {name} add-on is defined", context.cluster.place)


def _infer_pod_autoscaling(context: ResourceImport, addons: ClusterAddons) -> None:
    """Infer pod autoscaling from metrics-server, the only evidence that a template offers."""
    name = _ADDON_BY_FIELD["addons.metrics_server"]
    addon = addons.get(name) or _find_release(context, name)
    reason = (
        "metrics-server is installed, so pod autoscaling is assumed"
        if addon
        else "no metrics-server add-on is defined, so pod autoscaling is assumed to be off"
    )
    place = addon.place if addon else context.cluster.place
    context.record.infer("autoscaling.hpa", addon is not None, place, reason)


def _read_cni(context: ResourceImport, addons: ClusterAddons, *, auto: bool) -> None:
    addon, path = addons.get("vpc-cni"), "network.cni"
    bootstrap = context.cluster.get("BootstrapSelfManagedAddons")
    if addon is not None:
        context.record.read(path, Cni.AMAZON_VPC.value, addon.place)
    elif auto:
        context.record.infer(
            path, Cni.AMAZON_VPC.value, context.cluster.place, "Auto Mode includes the VPC CNI"
        )
    elif context.resources.evidence.installs_addons_separately:
        reason = "eksctl created this stack and installs its add-ons separately"
        context.record.infer(path, Cni.AMAZON_VPC.value, context.cluster.place, reason)
    elif context.resources.find_by_type(FARGATE_PROFILE) and not context.resources.find_by_type(
        NODEGROUP, AUTO_SCALING_GROUP
    ):
        reason = "the cluster runs only on Fargate, which includes the VPC CNI"
        context.record.infer(path, Cni.AMAZON_VPC.value, context.cluster.place, reason)
    elif bootstrap.flag() is False and _may_install_cni(context, addons):
        reason = "a Helm release or an add-on with an unknown name may install the CNI"
        context.record.assume(path, Cni.BYO.value, reason, bootstrap.place)
    elif bootstrap.flag() is False:
        reason = "the default add-ons are disabled and no vpc-cni add-on is defined"
        context.record.infer(path, Cni.BYO.value, bootstrap.place, reason)
    else:
        reason = "EKS installs the VPC CNI by default"
        context.record.default(path, Cni.AMAZON_VPC.value, reason, context.cluster.place)
    read_addon_settings(context.record, addons.get_configurations(), context.cluster.place)


def _may_install_cni(context: ResourceImport, addons: ClusterAddons) -> bool:
    charts = map(get_chart_name, context.resources.find_by_type(*HELM_RELEASES))
    return "" in addons.names() or any(chart in _CNI_CHARTS for chart in charts)


def _read_pod_identity_and_irsa(context: ResourceImport, addons: ClusterAddons) -> None:
    agent, path = addons.get(_AGENT), "identity.pod_identity"
    associations = [
        association.place
        for association in context.find_cluster_resources(POD_IDENTITY_ASSOCIATION)
    ]
    associations += [
        addon.get("PodIdentityAssociations").stated
        for addon in context.find_cluster_resources(ADDON)
        if addon.get("PodIdentityAssociations")
    ]
    if agent is not None:
        context.record.read(path, True, agent.place)
    elif associations:
        reason = (
            "Pod Identity associations exist; the agent comes from Auto Mode or a separate install"
        )
        context.record.infer(path, True, associations[0], reason)
    else:
        context.record.default(path, False, f"no {_AGENT} add-on is defined", context.cluster.place)
    issuers = context.resources.find_by_type(OIDC_PROVIDER)
    if issuers:
        context.record.read("identity.irsa", True, issuers[0].place)
        context.resources.mark_resource_read(issuers[0])
    else:
        reason = "no IAM OIDC provider is defined"
        context.record.default("identity.irsa", False, reason, context.cluster.place)


def _read_load_balancing(
    context: ResourceImport, controllers: dict[str, DetectedController], *, auto: bool
) -> None:
    path, controller = "load_balancing.controller", controllers.get(LOAD_BALANCER_CONTROLLER)
    if auto:
        reason = "Auto Mode provisions load balancers"
        choice = LoadBalancerController.AUTO_MODE.value
        context.record.infer(path, choice, context.cluster.place, reason)
    elif controller is not None:
        reason = controller.describe("the AWS Load Balancer Controller")
        choice = LoadBalancerController.AWS_LBC.value
        controller.record(context, path, choice, reason)
    else:
        reason = (
            "no IAM role for the AWS Load Balancer Controller is defined, so the in-tree "
            "controller is used"
        )
        context.record.default(
            path, LoadBalancerController.IN_TREE.value, reason, context.cluster.place
        )
    none = IngressController.NONE.value
    context.record.default(
        "load_balancing.ingress",
        none,
        "no ingress controller is defined",
        context.cluster.place,
    )
    roles = {subnet.role for subnet in context.layout.subnets}
    if roles and SubnetRole.PUBLIC not in roles:
        reason = "no public subnet is defined for an internet-facing load balancer"
        context.record.infer("load_balancing.scheme", Scheme.INTERNAL.value, None, reason)
    profiles = context.find_cluster_resources(FARGATE_PROFILE)
    if profiles:
        reason = "pods on Fargate require IP targets"
        place = profiles[0].place
        context.record.infer("load_balancing.target_type", TargetType.IP.value, place, reason)


def _read_external_dns(
    context: ResourceImport, addons: ClusterAddons, controllers: dict[str, DetectedController]
) -> None:
    path, addon, controller = (
        "load_balancing.dns",
        addons.get(EXTERNAL_DNS),
        controllers.get(EXTERNAL_DNS),
    )
    if addon is not None:
        context.record.read(path, ServiceDns.EXTERNAL_DNS.value, addon.place)
    elif controller is not None:
        reason = controller.describe("external-dns")
        controller.record(context, path, ServiceDns.EXTERNAL_DNS.value, reason)
    else:
        context.record.default(
            path,
            ServiceDns.MANUAL.value,
            "no external-dns add-on or IAM role is defined",
            context.cluster.place,
        )
