"""Recognizes controllers and add-ons by their Helm charts, container images and objects."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final, NamedTuple

from advisor.formats.objects.fields import as_known_text, as_mapping, get_mappings
from advisor.formats.objects.inventory import ChartRelease, Inventory, KubernetesObject
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.model.values.position import Position

LOAD_BALANCER_CONTROLLER: Final = "aws-load-balancer-controller"
CLOUD_CONTROLLER: Final = "aws-cloud-controller-manager"
EBS_DRIVER: Final = "aws-ebs-csi-driver"
EFS_DRIVER: Final = "aws-efs-csi-driver"
INGRESS_NGINX: Final = "ingress-nginx"
KARPENTER: Final = "karpenter"
CLUSTER_AUTOSCALER: Final = "cluster-autoscaler"

_CHART_ALIASES: Final = {
    "argocd": "argo-cd",
    "cluster-autoscaler-chart": CLUSTER_AUTOSCALER,
    "flux-operator": "flux2",
    "gateway-helm": "envoy-gateway",
    "linkerd2": "linkerd-control-plane",
    "tigera-operator": "calico",
}
_IMAGES: Final = {
    "argoproj/argocd": "argo-cd",
    "argoproj/argo-rollouts": "argo-rollouts",
    "autoscaling/cluster-autoscaler": CLUSTER_AUTOSCALER,
    "autoscaling/vpa-recommender": "vpa",
    "aws-ebs-csi-driver": EBS_DRIVER,
    "aws-efa-k8s-device-plugin": "aws-efa-k8s-device-plugin",
    "aws-efs-csi-driver": EFS_DRIVER,
    "aws-load-balancer-controller": LOAD_BALANCER_CONTROLLER,
    "aws-node-termination-handler": "aws-node-termination-handler",
    "calico/node": "calico",
    "cert-manager-controller": "cert-manager",
    "cilium/cilium": "cilium",
    "envoyproxy/gateway": "envoy-gateway",
    "external-dns": "external-dns",
    "fluxcd/kustomize-controller": "flux2",
    "ingress-nginx/controller": INGRESS_NGINX,
    "ingress-nginx/controller-chroot": INGRESS_NGINX,
    "istio/pilot": "istiod",
    "karpenter/controller": KARPENTER,
    "kedacore/keda": "keda",
    "kubernetes-ingress-controller/nginx-ingress-controller": INGRESS_NGINX,
    "metrics-server": "metrics-server",
    "neuron-device-plugin": "neuron-device-plugin",
    "nvidia/gpu-operator": "gpu-operator",
    "nvidia/k8s-device-plugin": "nvidia-device-plugin",
    "provider-aws/cloud-controller-manager": CLOUD_CONTROLLER,
    "snapshot-controller": "snapshot-controller",
    "traefik": "traefik",
}
"""The software that runs in each image, by the end of the image's repository."""
_VERSION: Final = re.compile(r"v?(\d{1,4}\.\d{1,4}\.\d{1,4})(?:[-+].*)?")


class Installation(NamedTuple):
    """The evidence that a cluster runs a piece of software."""

    name: str
    position: Position
    version: str = ""
    """The exact version of its chart or image; empty if it is unknown or a range."""
    release: ChartRelease | None = None
    workload: KubernetesObject | None = None

    @property
    def is_applied(self) -> bool:
        """Whether more than the location of a file shows that the cluster has it."""
        source = self.release or self.workload
        return source is not None and source.is_applied

    def get_setting(self, value: str, flag: str) -> str | None:
        """Return a Helm value or a container's flag: empty if it is not set, None if unknown."""
        if self.release is not None:
            if self.release.values.get(value) is None:
                return "" if self.release.has_all_values else None
            return as_known_text(self.release.values[value]) or None
        if self.workload is None or not self.workload.is_exact:
            return None
        flags = (each for container in list_containers(self.workload) for each in container["args"])
        stated = next((each for each in flags if each.partition("=")[0] == flag), None)
        return "" if stated is None else as_known_text(stated.partition("=")[2]) or None


def get_pod_spec(workload: KubernetesObject) -> dict[str, object]:
    """Return the kept fields of a workload's pods."""
    return as_mapping(workload.get("spec", "template", "spec"))


def list_containers(workload: KubernetesObject) -> list[dict[str, list[str]]]:
    """Return the kept fields of a workload's containers."""
    return get_mappings(get_pod_spec(workload), "containers")


def find_installations(inventory: Inventory) -> dict[str, Installation]:
    """Return the software in an inventory by its usual chart name.

    If sources disagree about a version, as the overlays of several environments do, it is unknown.
    """
    installations: dict[str, Installation] = {}
    for installation in _iter_installations(inventory):
        first = installations.setdefault(installation.name, installation)
        is_comparable = (first.release is None) == (installation.release is None)
        if is_comparable and first.version != installation.version:
            installations[first.name] = first._replace(version="")
    return installations


def _iter_installations(inventory: Inventory) -> Iterator[Installation]:
    for release in inventory.releases:
        if release.values.get("enabled") is not False:
            version = _parse_exact_version(release.version)
            yield Installation(identify_chart(release), release.position, version, release)
    for workload in inventory.of_kind(*WORKLOAD_KINDS):
        for container in list_containers(workload):
            image, _, tag = str(container.get("image")).partition("@")[0].rpartition(":")
            for suffix, name in _IMAGES.items():
                if (
                    f"/{image or tag}".endswith(f"/{suffix}")
                    and workload.get("spec", "replicas") != 0
                ):
                    version = _parse_exact_version(tag) if workload.is_exact else ""
                    yield Installation(name, workload.start, version, workload=workload)


def identify_chart(release: ChartRelease) -> str:
    """Return the usual name of a release's software."""
    # F5 publishes an unrelated controller as nginx-ingress, which was also the old name.
    is_old_name = release.chart == "nginx-ingress" and "charts.helm.sh" in release.repository
    if is_old_name or release.chart == "nginx-ingress-controller":
        return INGRESS_NGINX
    return _CHART_ALIASES.get(release.chart, release.chart)


def _parse_exact_version(text: str) -> str:
    match = _VERSION.fullmatch(text)
    return match[1] if match else ""
