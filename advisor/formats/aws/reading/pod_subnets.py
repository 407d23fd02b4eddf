"""Find the subnets that hold only pod addresses.

Sources, read on 2026-12-28: amazon-vpc-cni-k8s, README.md (ENABLE_SUBNET_DISCOVERY) and its subnet
tags; Amazon EKS User Guide, "Create a Node Class".
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from ipaddress import ip_network
from typing import Any, Final

from advisor.formats.aws.reading.context import SUBNET_ID, ImportedSubnet, ResourceImport
from advisor.formats.aws.reading.controllers import KARPENTER_DISCOVERY_TAG
from advisor.formats.aws.resource_types import SUBNET, VPC_CIDR_BLOCK
from advisor.formats.aws.resources import AwsResource, list_tag_keys
from advisor.formats.objects.chart_values import mask_placeholders
from advisor.formats.objects.fields import as_mapping, as_text
from advisor.formats.reader_context import get_nested, parse_cidr
from advisor.model.values.cidrs import find_overlap
from advisor.plan.network.pod_subnets import plan_pod_subnets

_DISCOVERY_TAG: Final = "kubernetes.io/role/cni"
_CLUSTER_TAG_PREFIX: Final = "cni.networking.k8s.aws/cluster/"
_AUTO_MODE_TAG: Final = "kubernetes.io/role/pod"
"""The tag that the example NodeClass in the Amazon EKS User Guide selects."""
_CUSTOM_NETWORKING: Final = "AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG"
_SHARED_ADDRESS_SPACE: Final = "100.64.0.0/10"
_LONGEST_INFERRED_PREFIX: Final = 24
"""A smaller subnet is more likely to hold a transit gateway attachment or VPC endpoints."""


class PodSubnetSelector:
    """The settings by which a cluster chooses the subnets of its pods."""

    def __init__(
        self, cni_values: Mapping[str, Any], cluster_name: str | None, *, is_auto_mode: bool
    ) -> None:
        self._cni_values = cni_values
        self._cluster_name = cluster_name
        self._is_auto_mode = is_auto_mode
        self.uses_custom_networking = self._get_variable(_CUSTOM_NETWORKING) == "true"
        configs = as_mapping(get_nested(cni_values, "eniConfig", "subnets"))
        self.zones_by_id = {
            as_text(get_nested(config, "id")): str(zone)
            for zone, config in configs.items()
            if self.uses_custom_networking
        }
        """The ENIConfigs in the add-on's values. An ID can be a ``${...}`` reference."""

    def _get_variable(self, name: str) -> str:
        return str(get_nested(self._cni_values, "env", name)).lower()

    def matches_tags(self, tags: Mapping[str, str]) -> bool:
        """Return whether the tags of a subnet offer it to the pods of this cluster."""
        if KARPENTER_DISCOVERY_TAG in tags:
            return False
        if self._is_auto_mode:
            return _AUTO_MODE_TAG in tags
        if self.uses_custom_networking or self._get_variable("ENABLE_SUBNET_DISCOVERY") == "false":
            return False
        owners = [key.rpartition("/")[2] for key in tags if key.startswith(_CLUSTER_TAG_PREFIX)]
        is_foreign = bool(owners and self._cluster_name) and not any(
            owner == self._cluster_name or "${" in owner for owner in owners
        )
        return tags.get(_DISCOVERY_TAG, "0") != "0" and not is_foreign


def find_pod_subnets(
    context: ResourceImport, selector: PodSubnetSelector, unused: Collection[str]
) -> dict[str, str]:
    """Return the keys of the pod subnets among ``unused``, each with the evidence for it."""
    subnets = [subnet for subnet in context.resources.find_by_type(SUBNET) if subnet.key in unused]
    evidence = context.resources.evidence
    terms = list(evidence.pod_subnet_terms)
    if name := context.cluster.get("Name").nonempty_text():  # as an export tags its pod subnets
        terms.append({"tags": {_AUTO_MODE_TAG: name}})
    if selector.uses_custom_networking:
        ids = (*map(mask_placeholders, selector.zones_by_id), *evidence.eni_config_subnets)
        terms += [{"id": subnet_id} for subnet_id in ids]
    selected = [subnet.key for subnet in subnets if any(_matches(subnet, term) for term in terms)]
    if selected:
        return dict.fromkeys(selected, "an ENIConfig, a NodeClass or a tag selects these subnets")
    if selector.uses_custom_networking:
        reason = "custom networking is enabled, and no node uses these subnets of a secondary CIDR"
        return dict.fromkeys(_list_secondary_subnets(context, subnets), reason)
    tagged = [subnet.key for subnet in subnets if selector.matches_tags(_read_tags(subnet))]
    return dict.fromkeys(tagged, "these subnets are tagged for pods, and no node uses them")


def _read_tags(subnet: AwsResource) -> dict[str, str]:
    values = {key: subnet.tag(key) for key in list_tag_keys(subnet.get("Tags"))}
    return {key: value.placeholder_text() if value else "" for key, value in values.items()}


def _matches(subnet: AwsResource, term: Mapping[str, Any]) -> bool:
    if subnet_id := term.get("id"):
        # The inventory writes a direct reference to any identifier as one to the ARN.
        references = (f"${{{subnet.name}{end}}}" for end in ("", ".SubnetId", ".id", ".arn"))
        return subnet_id in (subnet.physical_id, *map(mask_placeholders, references))
    wanted, tags = as_mapping(term.get("tags")), _read_tags(subnet)
    return bool(wanted) and all(
        key in tags and as_text(value) in ("*", tags[key]) for key, value in wanted.items()
    )


def _list_secondary_subnets(context: ResourceImport, subnets: Sequence[AwsResource]) -> list[str]:
    """Return the subnets that ENIConfigs outside the source most likely name."""
    blocks = context.resources.find_by_type(VPC_CIDR_BLOCK)
    secondary = [cidr for block in blocks if (cidr := parse_cidr(block.get("CidrBlock")))]
    return [
        subnet.key
        for subnet in subnets
        if (cidr := parse_cidr(subnet.get("CidrBlock")))
        and ip_network(cidr).prefixlen <= _LONGEST_INFERRED_PREFIX
        and _overlaps(cidr, secondary)
        and subnet.tag(KARPENTER_DISCOVERY_TAG) is None
    ]


def _overlaps(cidr: str, others: Collection[str | None]) -> bool:
    return find_overlap(cidr, filter(None, others)) is not None


def is_added_for_pods(context: ResourceImport, block: AwsResource, cidr: str) -> bool:
    """Return whether the source adds a secondary CIDR that holds only its pod subnets."""
    layout = context.layout
    return (
        block.physical_id is None
        and _overlaps(cidr, [subnet.cidr for subnet in layout.pod_subnets])
        and not _overlaps(cidr, [subnet.cidr for subnet in layout.subnets])
    )


def record_pod_subnets(context: ResourceImport, selector: PodSubnetSelector) -> None:
    """Record the pod subnets, unless they are those that their secondary CIDR is divided into."""
    path, layout = "network.pod_subnets", context.layout
    subnets = layout.pod_subnets
    if not subnets:
        _record_pod_subnet_ids(context, selector)
        return
    if any(subnet.cidr is None for subnet in subnets):
        context.record.assume(path, [], "the CIDR of a pod subnet is unknown", subnets[0].place)
        return
    listed = list(map(_describe_pod_subnet, subnets))
    added = context.record.tree["network"].get("pod_vpc_cidr")
    planned = plan_pod_subnets(added, layout.zones) if added else ()
    is_planned = listed == [subnet.model_dump(exclude_none=True) for subnet in planned]
    context.record.infer(
        path, [] if is_planned else listed, subnets[0].place, layout.pod_subnet_evidence
    )


def _describe_pod_subnet(subnet: ImportedSubnet) -> dict[str, Any]:
    values = {name: getattr(subnet, name) for name in ("zone", "cidr", "id", "free_ips")}
    return {name: value for name, value in values.items() if value is not None}


def _record_pod_subnet_ids(context: ResourceImport, selector: PodSubnetSelector) -> None:
    """Record the existing subnets that the ENIConfigs name, of which only ID and AZ are known."""
    placeholders = ip_network(_SHARED_ADDRESS_SPACE).subnets(new_prefix=18)
    listed = [
        {"zone": zone, "cidr": str(cidr), "id": subnet_id}
        for (subnet_id, zone), cidr in zip(selector.zones_by_id.items(), placeholders, strict=False)
        if SUBNET_ID.fullmatch(subnet_id) and zone in context.layout.zones
    ]
    if listed and not context.resources.find_by_type(SUBNET):
        place = context.cluster.place
        context.record.infer("network.pod_subnets", listed, place, "from the ENIConfigs")
        reason = "subnet IDs do not show their CIDRs"
        context.record.assume_all("network.pod_subnets[].cidr", reason, place)
