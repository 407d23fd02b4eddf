"""Checks controllers, workloads and API versions against the cluster that they run in."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import (
    as_mapping,
    get_mapping,
    has_unknown,
    is_non_string,
    is_unknown,
)
from advisor.formats.objects.inventory import KubernetesObject
from advisor.formats.objects.kept_fields import WORKLOAD_KINDS
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import (
    CLOUD_CONTROLLER,
    CLUSTER_AUTOSCALER,
    KARPENTER,
    LOAD_BALANCER_CONTROLLER,
    get_pod_spec,
    list_containers,
)
from advisor.plan.presence import lacks_eni_configs
from advisor.versions import parse_major_minor

_CLUSTER_NAME_SETTINGS: Final = {
    LOAD_BALANCER_CONTROLLER: ("clusterName", "--cluster-name"),
    KARPENTER: ("settings.clusterName", "--cluster-name"),
    CLUSTER_AUTOSCALER: ("autoDiscovery.clusterName", ""),
}
_POD_SPEC: Final = ("spec", "template", "spec")
_TEXT_SECTIONS: Final = tuple(
    (*owner, "metadata", name)
    for owner in ((), ("spec", "template"))
    for name in ("annotations", "labels")
)
_DISCOVERY_FLAG: Final = re.compile(
    r"--node-group-auto-discovery=.*k8s\.io/cluster-autoscaler/(?!enabled)([^,=]+)"
)


def check_controllers(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the controllers that are missing or set up for another cluster."""
    position = cluster.inventory.external_cloud_provider
    if position and cluster.seems_to_lack(CLOUD_CONTROLLER):
        yield Problem(
            "K8S-080",
            position,
            "cloud-provider",
            "The kubelets use an external cloud provider, but the input does not install the AWS "
            "cloud controller manager. Until it runs, no node gets a provider ID or "
            "becomes usable.",
            f"Install the {CLOUD_CONTROLLER} chart, for example with a HelmChartProxy or a "
            "ClusterResourceSet. Ignore this if it is installed elsewhere.",
        )
    yield from _check_cluster_names(cluster)
    yield from _check_eni_configs(cluster)
    for workload in cluster.list_exact(*WORKLOAD_KINDS):
        yield from _check_fargate(cluster, workload)
    for one in cluster.inventory.objects:
        yield from _check_api_version(cluster, one)
        yield from _check_metadata_types(one)


def _check_cluster_names(cluster: JoinedCluster) -> Iterator[Problem]:
    own = cluster.declared.cluster_name
    for name, (value, flag) in _CLUSTER_NAME_SETTINGS.items():
        installation = cluster.installations.get(name)
        if not own or installation is None or not installation.is_applied:
            continue
        stated = installation.get_setting(value, flag)
        if installation.workload:
            for container in list_containers(installation.workload):
                for match in filter(None, map(_DISCOVERY_FLAG.match, container["args"])):
                    # The upstream example is often applied with its placeholder.
                    stated = (
                        match[1] if match[1].startswith("<") or not is_unknown(match[1]) else None
                    )
        if stated and stated != own:
            message = (
                f"The {name} is configured for the cluster {quote(stated)}, but this one is "
                f"{quote(own)}."
            )
            setting = value if installation.release else flag or "--node-group-auto-discovery"
            remedy = f"Use this cluster's name in `{setting}`."
            yield Problem("K8S-081", installation.position, name, message, remedy)


def _check_eni_configs(cluster: JoinedCluster) -> Iterator[Problem]:
    configs, zones = cluster.list_all("ENIConfig"), cluster.get_known("placement.zones")
    names = [each.name for each in configs]
    if lacks_eni_configs(cluster.design) and cluster.seems_complete:
        yield Problem(
            "K8S-082",
            None,
            "network.custom_networking",
            "Custom networking is enabled, but the input has no ENIConfig. Without one, no pod "
            "gets an IP address.",
            "Create one ENIConfig for each AZ, for example with `eniConfig.create` and "
            "`eniConfig.subnets` in the configuration of the vpc-cni add-on. If they are applied "
            "elsewhere, add them with --load.",
        )
    if not configs or has_unknown(names):
        return
    is_by_zone = all(re.fullmatch(r"[a-z]+(?:-[a-z]+)+-\d[a-z]", name) for name in names)
    used = {zone for pool in cluster.design.nodes.pools for zone in pool.zones or zones or ()}
    missing = sorted(used - set(names))
    if cluster.get_known("network.custom_networking") is False and cluster.seems_complete:
        fault = "has no effect, because the input does not enable custom networking."
        remedy = (
            'Set `AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG: "true"` and `ENI_CONFIG_LABEL_DEF` in '
            "the vpc-cni add-on."
        )
        if not cluster.inventory.find_release("aws-vpc-cni"):
            yield report("K8S-082", configs[0], ("metadata", "name"), fault, remedy)
    elif is_by_zone and zones and missing and cluster.seems_complete:
        fault = (
            f"has no counterpart for {', '.join(missing)}, so pods on nodes there get no IP "
            "address."
        )
        yield report(
            "K8S-082", configs[0], ("metadata", "name"), fault, "Create one ENIConfig for each AZ."
        )


def _check_fargate(cluster: JoinedCluster, workload: KubernetesObject) -> Iterator[Problem]:
    if not cluster.runs_on_fargate(workload):
        return
    pod, containers = get_pod_spec(workload), list_containers(workload)
    ports = [
        as_mapping(port)
        for each in containers
        if isinstance(each.get("ports"), list)
        for port in each["ports"]
    ]
    if workload.kind == "DaemonSet":
        feature = "is a DaemonSet" if cluster.compute_kinds == {"fargate"} else ""
    elif pod.get("hostNetwork") is True or any(port.get("hostPort") for port in ports):
        feature = "uses the host network or a host port"
    else:
        contexts = (get_mapping(each, "securityContext") for each in containers)
        is_privileged = any(each.get("privileged") is True for each in contexts)
        feature = "has a privileged container" if is_privileged else ""
    if feature:
        fault = f"{feature}, which Fargate does not support, but its pods can run only on Fargate."
        remedy = "Run it on nodes, in a namespace that no Fargate profile selects."
        yield report("K8S-083", workload, _POD_SPEC, fault, remedy)


def _check_api_version(cluster: JoinedCluster, one: KubernetesObject) -> Iterator[Problem]:
    for api in cluster.catalog.upgrades.removed_apis:
        if (
            (api.version, api.kind) == (one.api_version, one.kind)
            and not api.removed_by
            and cluster.version
            and cluster.version >= parse_major_minor(api.removed)
        ):
            fault = f"uses {one.api_version}, which Kubernetes {api.removed} removed."
            remedy = f"Convert it to {api.use}."
            yield report(
                "K8S-084",
                one,
                ("apiVersion",),
                fault,
                remedy,
                is_proven=one.is_applied and one.is_exact,
            )


def _check_metadata_types(one: KubernetesObject) -> Iterator[Problem]:
    sections = _TEXT_SECTIONS[:2] if one.kind == "Pod" else _TEXT_SECTIONS  # it is its own template
    if not one.is_exact:
        return
    for section in sections:
        for key, value in as_mapping(one.get(*section)).items():
            if is_non_string(value):
                fault = (
                    f"has a value for {quote(key)} that is not a string, so the API server "
                    "rejects it."
                )
                remedy = "Put the value in quotes."
                # Kustomize converts the values of annotations to strings.
                yield report(
                    "K8S-085", one, (*section, key), fault, remedy, is_proven=one.is_applied
                )
