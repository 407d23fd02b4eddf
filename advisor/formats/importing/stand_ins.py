"""Choose the values that stand in for a file's placeholders while it is read.

The first value of each placeholder lets the rest of the file be read. The others are as different
from it as its key allows, so that comparing the readings shows what depends on it.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import IntEnum
from typing import Any, Final

from advisor.formats.import_result import Place
from advisor.formats.importing.placeholders import (
    EMBEDDED_DOCUMENT,
    EXPRESSION,
    LIST_KEYS,
    Scalar,
    apply_defaults,
    find_placeholders,
    iter_scalars,
    replace_scalars,
)
from advisor.formats.reader_context import slugify_name
from advisor.formats.yaml.documents import Tree
from advisor.model.sections.infrastructure import Placement
from advisor.model.values.zone_names import list_zone_names


class Kind(IntEnum):
    """What a placeholder stands for. Of its uses, the one with the highest kind decides."""

    SETTING = 0
    """A number, a switch or a choice. The file is read as if the key were not set."""
    TEXT = 1
    """A name or a label, which may be referred to elsewhere."""
    IDENTIFIER = 2
    """An ID or an ARN. That it is set is a fact, such as that the VPC already exists."""
    LOCATION = 3
    """A Region or an AZ."""


_ACCOUNTS: Final = ("000000000000", "000000000001")
_ID_PREFIXES: Final = {
    r"subnets?\.(?:.*\.)?id$|subnetids?$|properties\.subnets$|vpczoneidentifier$": "subnet",
    r"vpc\.id$|vpcid$|networkid$": "vpc",
    r"securitygroups?(?:ids?|\.id|\.attachids)?$": "sg",
    r"launchtemplate\.id$|launchtemplateid$": "lt",
    r"(?:ami|amiid|ami\.id|imageid)$": "ami",
    r"egress$|natgateway\.?id$": "nat",
}
_ARN_RESOURCES: Final = {
    r"key(?:arn)$|encryptionconfig\.provider$": "kms:{region}:{account}:key/{name}",
    r"policy_?arns?$": "iam::{account}:policy/{name}",
    r"profile(?:arn)?$": "iam::{account}:instance-profile/{name}",
    r"certificate(?:arn)?$": "acm:{region}:{account}:certificate/{name}",
    r"arns?$|noderole$": "iam::{account}:role/{name}",
}
_SETTINGS: Final[Mapping[str, tuple[Any, ...]]] = {
    r"(?:instance|machine)types?$|policy\.instances$": ("m5.large", "m7g.2xlarge", "t3.micro"),
    r"(?:metadata\.|kubernetes|spec\.|properties\.|topology\.)version$": (None, "1.23", "v1.23.0"),
    r"cidr(?:s|blocks?|ip)?$|(?:api|ssh)access$|(?:pod|service)subnet$|iprange$": (
        None, "172.29.0.0/16", "0.0.0.0/0",
    ),
    r"(?:size|count|capacity|replicas|iops|throughput|percentage\w*|limit|days|pods\w*)$": (
        None, 1, 3, 100,
    ),
    r"ami(?:family|type)$|image$": (
        None, "Bottlerocket", "AmazonLinux2", "WindowsServer2022CoreContainer", "AL2_x86_64",
        "BOTTLEROCKET_ARM_64", "CUSTOM",
    ),
    r"capacitytype$": (None, "SPOT", "spot"),
    r"maxprice$": (None, "0.5"),
    r"gateway$": (None, "HighlyAvailable", "Disable"),
    r"ipfamily$": (None, "IPv6", "ipv6"),
    r"spec\.role$": ("Node", "ControlPlane", "Master", "Bastion"),
    r"subnets\.type$": ("Private", "Public", "Utility"),
    r"volume\.?type$": (None, "io2", "gp2", "gp3"),
    r"(?:type|topology\.\w+|class)$": (
        None, "Public", "Internal", "Private", "Network", "public", "private", "STANDARD",
    ),
    r"(?:nodegroups|nodepools)$": (None, [{"name": "unknown"}]),
    r"addons\.name$|addonname$": (
        "unknown", "vpc-cni", "coredns", "kube-proxy", "aws-ebs-csi-driver",
        "eks-pod-identity-agent",
    ),
}  # fmt: skip
"""The values to try, by the end of the key path. Any other setting is tried as each JSON type."""
_TEXT_KEYS: Final = re.compile(
    r"(?:name|names|namespace|id|key|keys|url|uri|bucket|store|base|path|endpoint|domain|dnszone"
    r"|sans|subnets|instancegroup|account|groups|value|ref|dependson)$"
    r"|(?:labels|tags|annotations)\."
)
_ZONE_KEYS: Final = re.compile(r"(?:^|\.|availability)zones?$|failuredomains?$")
_REFERENCE_KEYS: Final = {
    r"^metadata\.name$": r"k8s\.io/cluster(?:-name)?$|\.clustername$|instancegroup$|ref\.name$",
    r"subnets\.name$": r"^spec\.subnets$",
}
"""For each key that names something, the keys that refer to it."""
_ETCD_CLUSTERS: Final = ("main", "events")
_VPC_CIDR_KEYS: Final = re.compile(
    r"(?:vpc\.?|network)cidr(?:block)?$|vpc\w*\.properties\.cidrblock$"
)
_ZONE: Final = re.compile(r"([a-z]{2}(?:-gov)?-[a-z]+-\d)([a-z]?)")
_SUBNET_CIDR: Final = re.compile(r"(\d+\.\d+)\.\d+\.\d+/(?:1[7-9]|2\d)")


@dataclass(slots=True)
class Placeholder:
    """One placeholder, however often the file uses it."""

    text: str
    kind: Kind
    values: tuple[Any, ...]
    uses: list[Scalar] = field(default_factory=list)


class Template:
    """Documents that can be rendered with a value for each of their placeholders."""

    def __init__(self, documents: Sequence[Tree], quoted_variables: Collection[str] = ()) -> None:
        scalars = list(iter_scalars(documents))
        self._documents = apply_defaults(documents, scalars, quoted_variables)
        if self._documents is not documents:
            scalars = list(iter_scalars(self._documents))
        self._scalars = [scalar for scalar in scalars if find_placeholders(scalar)]
        self.placeholders: dict[str, Placeholder] = {}
        self._original_keys: dict[Any, str] = {}
        if self._scalars:
            self._collect(_StandInChooser(scalars))

    def _collect(self, chooser: _StandInChooser) -> None:
        for scalar in self._scalars:
            for text in _list_unknown_parts(scalar):
                known = self.placeholders.get(text)
                kind, values = chooser.choose(text, scalar, list(self.placeholders.values()))
                if known is None or kind > known.kind:
                    known = Placeholder(text, kind, values, known.uses if known else [])
                    self.placeholders[text] = known
                known.uses.append(scalar)

    def render(self, values: Mapping[str, Any] | None = None) -> Sequence[Tree]:
        """Return the documents with ``values``, and with the first stand-in for the others."""
        if not self._scalars:
            return self._documents
        chosen = {text: placeholder.values[0] for text, placeholder in self.placeholders.items()}
        chosen |= values or {}

        def embed(match: re.Match[str]) -> str:
            value = chosen[match[0]]
            return value if isinstance(value, str) else _derive_name(match[0])

        def substitute(scalar: Scalar) -> Any:
            if scalar.is_key:
                key = EXPRESSION.sub(embed, scalar.text)
                self._original_keys[key] = scalar.text
                return key
            if scalar.text not in chosen:
                return EXPRESSION.sub(embed, scalar.text)
            value = chosen[scalar.text]
            return [value] if _is_list(scalar) and isinstance(value, str) else value

        return replace_scalars(self._documents, self._scalars, substitute)

    def restore_place(self, place: Place) -> Place:
        """Return the place in the file for a place in rendered documents."""
        return tuple(self._original_keys.get(step, step) for step in place)


def _list_unknown_parts(scalar: Scalar) -> list[str]:
    """Return the placeholders of a string, or all of it for a value such as ``1.${MINOR}``."""
    is_setting = not scalar.is_key and _match_key(_SETTINGS, scalar) is not None
    return [scalar.text] if is_setting else find_placeholders(scalar)


def _is_list(scalar: Scalar) -> bool:
    return isinstance(scalar.place[-1], str) and LIST_KEYS.search(scalar.keys) is not None


def _vary_length(values: tuple[str, ...]) -> tuple[list[str], ...]:
    return list(values[:3]), list(values[1:3])


def _match_key(table: Mapping[str, Any], scalar: Scalar) -> Any:
    keys = _get_deciding_keys(scalar)
    return next((value for pattern, value in table.items() if re.search(pattern, keys)), None)


def _get_deciding_keys(scalar: Scalar) -> str:
    """A CloudFormation parameter is named after what its default is."""
    return scalar.keys.removesuffix(".default")


def _derive_name(text: str) -> str:
    """Return ``cluster-name`` for ``${CLUSTER_NAME}``."""
    return slugify_name(text.partition("|")[0])[:30].strip("-") or "unknown"


class _StandInChooser:
    """Chooses values that agree with the literal Regions, AZs and CIDRs of the file."""

    def __init__(self, scalars: Sequence[Scalar]) -> None:
        self._literals = [s for s in scalars if not s.is_key and not find_placeholders(s)]
        kops = {s.place[0] for s in scalars if s.keys == "apiversion" and s.text.startswith("kops")}
        self._kops_clusters = kops & {s.place[0] for s in scalars if s[1:3] == ("Cluster", "kind")}
        matches = [(_ZONE.fullmatch(scalar.text), scalar) for scalar in scalars]
        self._zones = [scalar for match, scalar in matches if match and match[2]]
        self._region = next((match[1] for match, _ in matches if match), str(Placement().region))
        self._other_region = "us-west-2" if self._region == "us-east-2" else "us-east-2"
        subnets = (_SUBNET_CIDR.fullmatch(s.text) for s in scalars if "subnet" in s.keys)
        self._vpc_cidr = next((f"{match[1]}.0.0/16" for match in subnets if match), None)

    def choose(
        self, text: str, scalar: Scalar, earlier: Sequence[Placeholder]
    ) -> tuple[Kind, tuple[Any, ...]]:
        """Return the kind and the values of the placeholder ``text`` in ``scalar``."""
        keys, name = _get_deciding_keys(scalar), _derive_name(text)
        is_whole = text == scalar.text and not scalar.is_key
        is_zone = _ZONE_KEYS.search(keys) or (
            scalar.is_key and keys.endswith(("subnets.private", "subnets.public"))
        )
        before_letter = is_zone and scalar.text[:-1] == text
        if before_letter or (is_whole and keys.endswith("region")) or name.endswith("region"):
            return Kind.LOCATION, (self._region, self._other_region)
        if is_zone and text == scalar.text:
            zones = self._choose_zones(scalar, earlier)
            return Kind.LOCATION, _vary_length(zones) if is_whole and _is_list(scalar) else zones
        if is_whole and (identifiers := self._choose_identifiers(scalar, len(earlier))):
            return Kind.IDENTIFIER, _vary_length(identifiers) if _is_list(scalar) else identifiers
        if re.search(f"arn:.*:{re.escape(text)}:[a-z-]+[/:]", scalar.text) or "account-id" in name:
            return Kind.IDENTIFIER, _ACCOUNTS
        return self._choose_value(text, scalar, earlier)

    def _choose_value(
        self, text: str, scalar: Scalar, earlier: Sequence[Placeholder]
    ) -> tuple[Kind, tuple[Any, ...]]:
        keys, name = _get_deciding_keys(scalar), _derive_name(text)
        is_whole = text == scalar.text and not scalar.is_key
        if is_whole and _VPC_CIDR_KEYS.search(keys) and self._vpc_cidr:
            return Kind.SETTING, (self._vpc_cidr, "172.29.0.0/16")
        if is_whole and (values := _match_key(_SETTINGS, scalar)):
            return Kind.SETTING, values
        if EMBEDDED_DOCUMENT.search(keys):
            return Kind.SETTING, (None, "2", "true") if is_whole else (name, "2", "true")
        if is_whole and (target := self._find_referenced_name(scalar)):
            return Kind.TEXT, (target,)
        if is_whole and keys.endswith("name"):
            return Kind.TEXT, self._choose_names(scalar, name, earlier)
        if not is_whole or _TEXT_KEYS.search(keys):
            return Kind.TEXT, (name, f"other-{name}")
        return Kind.SETTING, (None, True, False, 3, name, [name])

    def _list_literals(self, keys: str) -> list[str]:
        return [literal.text for literal in self._literals if re.search(keys, literal.keys)]

    def _find_referenced_name(self, scalar: Scalar) -> str:
        """Return the literal name that a reference in a kops manifest most likely stands for."""
        if scalar.keys.endswith("kops.k8s.io/cluster"):
            clusters = (s for s in self._literals if s.place[0] in self._kops_clusters)
            return next((s.text for s in clusters if s.keys == "metadata.name"), "")
        if scalar.keys.endswith("etcdmembers.instancegroup"):
            members = [s for s in self._literals if s.keys == scalar.keys]
            beside = {s.text for s in members if s.place[:-2] == scalar.place[:-2]}
            return next((s.text for s in members if s.text not in beside), "")
        return ""

    def _choose_names(
        self, scalar: Scalar, name: str, earlier: Sequence[Placeholder]
    ) -> tuple[str, ...]:
        """Prefer a name that the file refers to, but that nothing else has."""
        wanted = self._list_literals(keys) if (keys := _match_key(_REFERENCE_KEYS, scalar)) else []
        if scalar.keys.endswith("etcdclusters.name"):
            wanted += _ETCD_CLUSTERS
        taken = self._list_literals(f"^{re.escape(scalar.keys)}$")
        taken += (known.values[0] for known in earlier)
        if scalar.keys == "metadata.name" and scalar.place[0] in self._kops_clusters:
            # The name of a kops cluster is a domain, which selects its DNS mode.
            zones = (*self._list_literals("dnszone$"), "example.com")
            wanted += (f"{name}.{zone}" for zone in zones if "." in zone)
            others: tuple[str, ...] = (f"other-{name}.k8s.local", f"other-{name}.example.org")
        else:
            others = (f"other-{name}",)
        return next((text for text in wanted if text not in taken), name), *others

    def _choose_zones(self, scalar: Scalar, earlier: Sequence[Placeholder]) -> tuple[str, ...]:
        """Prefer an AZ that the file uses elsewhere, but not beside this placeholder."""
        taken = {zone.text for zone in self._zones if zone.keys == scalar.keys}
        taken |= {known.values[0] for known in earlier if known.kind is Kind.LOCATION}
        used = [zone.text for zone in self._zones]
        zones = dict.fromkeys((*used, *list_zone_names(self._region)))
        return tuple(sorted(zones, key=lambda zone: zone in taken))

    def _choose_identifiers(self, scalar: Scalar, number: int) -> tuple[str, ...]:
        if prefix := _match_key(_ID_PREFIXES, scalar):
            return tuple(f"{prefix}-{variant}{number:016x}" for variant in range(3))
        return tuple(self._iter_arns(scalar))

    def _iter_arns(self, scalar: Scalar) -> Iterator[str]:
        if resource := _match_key(_ARN_RESOURCES, scalar):
            name = _derive_name(scalar.text)
            for account in _ACCOUNTS:
                yield "arn:aws:" + resource.format(region=self._region, account=account, name=name)
