"""Record what EKS configuration declares, in the shape that all formats share."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, Final

from advisor.errors import DocumentError
from advisor.formats.aws.properties import PropertyValue
from advisor.formats.import_result import DECLARED, ImportedField, Place, ValueOrigin
from advisor.formats.reader_context import DesignRecorder, slugify_name
from advisor.formats.yaml.documents import parse_documents
from advisor.model.sections.declarations import Credentials, Installer, UserDataFormat
from advisor.model.text import printable

Fields = dict[str, Any]

UNREAD: Final = object()
"""Record this for a value that was not read. None lets a rule pass as if the files left it out."""

AUTO_MODE_CAPABILITIES: Final = ("compute", "block storage", "load balancing")
EBS_DRIVER_MARKERS: Final = ("ebs-csi", "EBSCSI", "ebsCSI", "ebs_csi")
"""Substrings that identify the EBS CSI driver's add-on, chart, service account or policy."""
SERVICE_ACCOUNTS: Final = {
    "vpc-cni": "aws-node",
    "aws-ebs-csi-driver": "ebs-csi-controller-sa",
    "aws-efs-csi-driver": "efs-csi-controller-sa",
    "aws-load-balancer-controller": "aws-load-balancer-controller",
    "karpenter": "karpenter",
    "cluster-autoscaler": "cluster-autoscaler",
    "external-dns": "external-dns",
}
"""The add-ons that call AWS APIs, each with its usual service account."""
USER_DATA_FIELDS: Final = ("user_data", "calls_bootstrap_script", "bootstrap_cluster_name")
IMAGE_TAG: Final = "image.tag"
RESERVED_ENIS: Final = "settings.reservedENIs"
READINESS_PROBE: Final = "readinessProbe"

_IMAGE_VERSION: Final = re.compile(r"v?\d{1,3}\.\d{1,3}\.\d{1,3}")
_MAX_TEXT: Final = 300
_MAX_VALUES: Final = 200
_MAX_DEPTH: Final = 6
_OWN_CREDENTIALS: Final = re.compile(
    r"serviceAccount\.(create|name|annotations)|(?<!keepTLS)secret|accessKey|(^|\.)(extra)?env"
    r"|podAnnotations",
    re.IGNORECASE,
)
"""Helm values that can supply credentials in a way that the files do not show."""
_NARROW_POLICY: Final = re.compile(
    r"arn:[^:]+:iam::aws:policy/(?:service-role/)?((?:AmazonEKS|AmazonEC2ContainerRegistry"
    r"|AmazonEBSCSI|AmazonEFSCSI|AmazonSSM|AmazonS3|CloudWatch|AWSXray|AWSXRay)[\w-]*)"
)
"""AWS managed policies that are limited to one service. Others may include any permission."""
_BOOTSTRAP_CALL: Final = re.compile(
    r"^\s*(?:sudo |bash |exec )*/etc/eks/bootstrap\.sh\b", re.MULTILINE
)


class DeclarationRecorder:
    """Writes ``origin.declared`` of a design, and where each declaration is in the files."""

    def __init__(self, record: DesignRecorder, cluster: Place, *, is_eks: bool = True) -> None:
        self._record = record
        self._tree: Fields = {"imported": True} if is_eks else {}
        record.tree.setdefault("origin", {})["declared"] = self._tree
        self._locate(DECLARED, cluster)

    def set(self, name: str, value: Any, place: Place | None = None) -> None:
        """Record a cluster-level setting. None stands for one that the files leave out."""
        if value is UNREAD:
            self._tree.setdefault("unread", []).append(name)
        else:
            self._tree[name] = _limit_texts(value)
        if place is not None:
            self._locate(f"{DECLARED}.{name}", place)

    def add(
        self,
        section: str,
        name: str,
        place: Place,
        fields: Fields,
        field_places: Mapping[str, Place] | None = None,
    ) -> None:
        """Append a resource to the list ``section``. ``field_places`` locates single fields."""
        slug = slugify_name(name) or "unnamed"
        read = {field: value for field, value in fields.items() if value is not UNREAD}
        self._tree.setdefault(section, []).append({"name": slug, **_limit_texts(read)})
        for field in fields:
            if field not in read:
                self.set(f"{section}[{slug}].{field}", UNREAD)
        self._locate(f"{DECLARED}.{section}[{slug}]", place)
        for field, field_place in (field_places or {}).items():
            self._locate(f"{DECLARED}.{section}[{slug}].{field}", field_place)

    def add_addon(
        self,
        name: str,
        place: Place,
        fields: Fields,
        field_places: Mapping[str, Place] | None = None,
    ) -> None:
        """Append an add-on, and look up its credentials unless ``fields`` gives them.

        Call this after recording ``complete`` and the Pod Identity associations.
        """
        if name in SERVICE_ACCOUNTS and not fields.get("credentials"):
            fields = {**fields, "credentials": self._find_credentials(name, fields)}
        self.add("addons", name, place, fields, field_places)

    def _find_credentials(self, name: str, addon: Fields) -> object:
        """Return how an add-on gets its credentials, or ``UNREAD``."""
        values = addon.get("values")
        accounts = [each["name"] for each in self._tree.get("pod_identities", ())]
        if credentials := find_own_role(name, values, accounts):
            return credentials
        chart = addon.get("installer") is Installer.HELM
        if values is None or not self._tree.get("complete" if chart else "eks_resources_complete"):
            return UNREAD
        if "lists_all_pod_identities" in self._tree.get("unread", ()):
            return UNREAD
        # A chart names its service account after the release, so any association can be its own.
        unclaimed = set(accounts) - set(SERVICE_ACCOUNTS.values())
        if chart and (unclaimed or any(map(_OWN_CREDENTIALS.search, values))):
            return UNREAD
        return Credentials.NONE

    def _locate(self, path: str, place: Place) -> None:
        self._record.readings.append(ImportedField(path, ValueOrigin.READ, None, place))


def find_own_role(
    addon: str, values: Iterable[str] | None, accounts: Iterable[str]
) -> Credentials | None:
    """Return how an add-on gets a role, by its values and the accounts with an association."""
    if any(each.endswith("role-arn") for each in values or ()):
        return Credentials.IRSA
    if any(SERVICE_ACCOUNTS[addon] in account for account in accounts):
        return Credentials.POD_IDENTITY
    return None


def read_text(value: PropertyValue) -> object:
    """Return a property's text, None if the files leave it out, or ``UNREAD``."""
    return UNREAD if value.is_unresolved else value.nonempty_text()


def _limit_texts(value: Any) -> Any:
    """Return ``value`` with every string made short and printable, because findings quote them."""
    if type(value) is str:
        return printable(value, _MAX_TEXT)
    if isinstance(value, Mapping):
        return {key: _limit_texts(each) for key, each in value.items()}
    return [_limit_texts(each) for each in value] if isinstance(value, list | tuple) else value


def parse_values_text(text: str | None) -> Mapping[str, Any] | None:
    """Parse configuration values that are given as JSON or YAML text; None if they are invalid."""
    if not text or text.strip() in ("", "{}"):
        return {}
    try:
        documents = parse_documents(text, name="configuration values").documents
    except DocumentError:
        return None
    return documents[0] if documents else {}


def describe_values_text(text: str | None) -> Fields:
    """Describe configuration values that are given as JSON or YAML text."""
    values = parse_values_text(text)
    return {"invalid_values": True} if values is None else describe_values(values)


def describe_values(values: Mapping[str, Any]) -> Fields:
    """Describe which values are set, without their contents, which can be secret."""
    leaves: dict[str, Any] = {}
    for path, value in _walk_values(values, ()):
        leaves[path] = value
        if len(leaves) > _MAX_VALUES:
            return {}
    tag = leaves.get(IMAGE_TAG)
    has_probe = any(str(key).startswith(READINESS_PROBE) for key in values)
    return {
        "values": list(leaves),
        "image_tag": tag if is_image_version(tag) and not has_probe else None,
        "reserved_enis": read_reserved_enis(leaves),
        "non_string_values": [
            path for path, value in leaves.items() if isinstance(value, bool | int | float)
        ],
    }


def read_reserved_enis(leaves: Mapping[str, Any]) -> int | None:
    """Return the number of ENIs that Karpenter's values, by dotted key, leave out of maxPods."""
    text = str(leaves.get(RESERVED_ENIS))
    return int(text) if re.fullmatch("[0-9]{1,2}", text) else None


def is_image_version(value: Any) -> bool:
    """Return whether a value is a plain version such as v2.7.0, which cannot be a secret."""
    return isinstance(value, str) and _IMAGE_VERSION.fullmatch(value) is not None


def _walk_values(values: Mapping[str, Any], above: tuple[str, ...]) -> Iterator[tuple[str, Any]]:
    for key, value in values.items():
        path = (*above, str(key).replace("\\.", "."))
        if isinstance(value, Mapping) and len(path) < _MAX_DEPTH and not _is_intrinsic(value):
            yield from _walk_values(value, path)
        elif value is not None and value != "":
            yield ".".join(path), value


def _is_intrinsic(value: Mapping[str, Any]) -> bool:
    return len(value) == 1 and all(key == "Ref" or str(key).startswith("Fn::") for key in value)


def describe_user_data(text: str) -> Fields:
    """Describe a launch template's user data, which can contain ``${...}`` placeholders."""
    start = text.lstrip()
    if "multipart/mixed" in text.lower():
        kind = UserDataFormat.MIME
    elif start.startswith("${"):
        return dict.fromkeys(USER_DATA_FIELDS, UNREAD)
    elif start.startswith(("#!", "#cloud-config")):
        kind = UserDataFormat.SCRIPT
    else:
        kind = UserDataFormat.OTHER if start else UserDataFormat.NONE
    return {"user_data": kind, "calls_bootstrap_script": bool(_BOOTSTRAP_CALL.search(text))}


def list_managed_policy_names(arns: Iterable[str]) -> list[str] | None:
    """Return the names of AWS managed policies, or None if any ARN could grant more."""
    matches = [_NARROW_POLICY.fullmatch(re.sub(r"\$\{[^}]*\}", "aws", arn)) for arn in arns]
    return [match[1] for match in matches if match] if all(matches) else None


def describe_fargate_selectors(selectors: Sequence[tuple[str | None, bool]]) -> Fields:
    """Describe selectors, each given as its namespace (None if unknown) and if it has labels."""
    namespaces = [namespace for namespace, _ in selectors]
    return {
        "namespaces": None if None in namespaces else namespaces,
        "whole_namespaces": [each for each, labelled in selectors if each and not labelled],
    }
