"""Infer the Region and AZs from names, labels and addresses in kubeadm files."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Final

from advisor.formats.import_result import ValueOrigin
from advisor.formats.kubeadm.configurations import KubeadmDocuments
from advisor.formats.kubeadm.registration import infer_node_zone
from advisor.formats.kubeadm.settings import KubeadmImportContext, get_component_flag, get_flag_text
from advisor.formats.reader_context import DocumentView, SourcedValue
from advisor.model.sections.infrastructure import Placement
from advisor.model.values.zone_names import list_zone_names
from advisor.model.vocabulary import ApiLoadBalancer, Scheme

_REGION: Final = r"([a-z]{2,4}(?:-[a-z]+)+-\d)"
_HOSTS: Final = (
    re.compile(rf"{_REGION}\.compute\.(?:internal|amazonaws\.com)"),
    re.compile(rf"\.elb\.{_REGION}\.amazonaws\.com"),
    re.compile(rf"\.{_REGION}\.elb\.amazonaws\.com"),
)
"""DNS name patterns of EC2 instances and load balancers."""
_US_EAST_1_DNS_SUFFIX: Final = "ec2.internal"
_US_EAST_1: Final = "us-east-1"
"""The one Region whose instance DNS names omit the Region."""
_BUCKET: Final = re.compile(rf"s3[.-]{_REGION}\.amazonaws\.com")
_MEMBER: Final = re.compile(r"(?:^|,)etcd-([a-z]{2,4}(?:-[a-z]+)+-\d[a-z])(?:-\d+)?=")
_PROVIDERS: Final = ("aws", "external")
_PROVIDER: Final = "cloud-provider"


@dataclass(frozen=True, slots=True)
class CloudProviderEvidence:
    """What the files reveal about the cloud provider."""

    aws: bool
    """Whether anything indicates AWS."""
    provider: DocumentView
    """The ``cloud-provider`` flag; absent if it is not set."""


def read_region_and_zones(
    case: KubeadmImportContext, found: KubeadmDocuments
) -> CloudProviderEvidence:
    """Record the Region and AZs, inferred from names where possible and assumed otherwise."""
    zones = [*_infer_zones(found)]
    region = next(iter(_infer_regions(zones, found)), None)
    if region is not None:
        case.record.put("placement.region", region)
        name = region.value
    else:
        keys = get_component_flag(found.cluster.get("apiServer"), "service-account-issuer")
        bucket = _BUCKET.search(get_flag_text(keys))
        name = bucket[1] if bucket else str(Placement().region)
        reason = (
            "assuming the Region of the OIDC issuer's S3 bucket" if bucket else f"assuming {name}"
        )
        case.record.assume("placement.region", name, f"the kubeadm files name no Region; {reason}")
    here = [*dict.fromkeys(each.value for each in zones if each.value[:-1] == name)]
    if here:
        reason = "based on the AZs in node names, labels or provider IDs"
        case.record.infer("placement.zones", here, zones[0].place, reason)
    else:
        assumed = list_zone_names(name, 3)
        reason = f"the kubeadm files name no AZs; assuming {len(assumed)}"
        case.record.assume("placement.zones", assumed, reason)
    provider = next(filter(None, [*list_cloud_provider_flags(found)]), found.cluster.get(_PROVIDER))
    return CloudProviderEvidence(
        region is not None or get_flag_text(provider) == _PROVIDERS[0], provider
    )


def _list_node_registrations(found: KubeadmDocuments) -> Iterator[DocumentView]:
    for each in (found.init, *found.planes, *(worker.view for worker in found.workers)):
        yield each.get("nodeRegistration")


def _infer_zones(found: KubeadmDocuments) -> Iterator[SourcedValue]:
    yield from filter(None, map(infer_node_zone, _list_node_registrations(found)))
    for each in found.members[:1]:
        listed = get_component_flag(each.get("etcd", "local"), "initial-cluster")
        for name in _MEMBER.findall(get_flag_text(listed)):
            yield SourcedValue(
                name, ValueOrigin.INFERRED, listed.place, "based on the etcd member names"
            )


def _infer_regions(zones: list[SourcedValue], found: KubeadmDocuments) -> Iterator[SourcedValue]:
    for each in zones:
        yield SourcedValue(
            each.value[:-1], ValueOrigin.INFERRED, each.place, f"based on the AZ {each.value}"
        )
    for at in _list_host_names(found):
        text = at.text() or ""
        for match in filter(None, (each.search(text) for each in _HOSTS)):
            yield SourcedValue(
                match[1], ValueOrigin.INFERRED, at.place, f"based on the DNS name {text}"
            )
        if text.endswith(_US_EAST_1_DNS_SUFFIX):
            yield SourcedValue(
                _US_EAST_1, ValueOrigin.INFERRED, at.place, f"based on the DNS name {text}"
            )


def _list_host_names(found: KubeadmDocuments) -> Iterator[DocumentView]:
    """Yield the values that may contain an AWS-assigned DNS name."""
    yield found.cluster.get("controlPlaneEndpoint")
    yield from found.cluster.get("apiServer", "certSANs").items()
    for each in _list_node_registrations(found):
        yield each.get("name")
    for each in (*found.planes, *(worker.view for worker in found.workers)):
        yield each.get("discovery", "bootstrapToken", "apiServerEndpoint")


def list_cloud_provider_flags(found: KubeadmDocuments) -> Iterator[DocumentView]:
    """Yield the ``cloud-provider`` flag of each component, set or not."""
    for name in ("controllerManager", "apiServer"):
        yield get_component_flag(found.cluster.get(name), _PROVIDER)
    for each in _list_node_registrations(found):
        yield get_component_flag(each, _PROVIDER, "kubeletExtraArgs")


def read_api_load_balancer(case: KubeadmImportContext, endpoint: DocumentView) -> bool:
    """Record the API load balancer and return True if the endpoint has an ELB DNS name."""
    host = endpoint.text() or ""
    network, classic = (each.search(host) for each in _HOSTS[1:])
    if not (network or classic):
        return False
    kind = ApiLoadBalancer.NLB if network else ApiLoadBalancer.CLB
    reason = "controlPlaneEndpoint is the DNS name of an AWS load balancer"
    case.record.infer("control_plane.api_load_balancer", kind.value, endpoint.place, reason)
    if classic:
        inside = host.startswith("internal-")
        scheme = Scheme.INTERNAL if inside else Scheme.PUBLIC
        case.record.infer("control_plane.api_scheme", scheme.value, endpoint.place, reason)
    return True
