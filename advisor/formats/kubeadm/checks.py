"""Check kubeadm configuration for settings that kubeadm rejects or ignores.

The checks follow how the kubeadm 1.37 source splits, decodes and validates documents. Cluster
API objects embed the same sections, and use the public checks.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from typing import TYPE_CHECKING, Any, Final

from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.importing.component_sections import DocumentNode, iter_extra_args
from advisor.formats.importing.file_checks import (
    CheckOutcome,
    FileCheck,
    define_checks,
    describe_value_type,
)
from advisor.formats.importing.key_suggestions import Fields, ToolSchema
from advisor.formats.importing.value_formats import (
    find_invalid_values,
    list_host_bits,
    load_value_rules,
)
from advisor.formats.kubeadm.component_flags import find_rejected_flags, find_unmounted_files
from advisor.formats.kubeadm.configurations import KubeadmDocuments, is_kubeadm_document
from advisor.formats.kubeadm.placement import list_cloud_provider_flags, read_region_and_zones
from advisor.formats.kubeadm.settings import (
    KubeadmImportContext,
    get_flag_text,
    parse_kubernetes_version,
)
from advisor.formats.reader_context import DesignRecorder, DocumentView
from advisor.formats.yaml.documents import ParsedDocuments, Tree
from advisor.model.text import printable
from advisor.resources import find_bundled_directory
from advisor.rules import Severity
from advisor.rules.functions import version_at_least
from advisor.versions import minor_version, next_minor_version

if TYPE_CHECKING:
    from advisor.catalog import Catalog

_of = partial(define_checks, "KUBEADM")
_ALL: Final = (
    *_of(
        "cmd/kubeadm/app/util/marshal.go SplitYAMLDocuments",
        (3, CheckOutcome.REFUSED, "Document kind appears twice in one file"),
    ),
    *_of(
        "cmd/kubeadm/app/util/config/common.go validateSupportedVersion",
        (4, CheckOutcome.REFUSED, "kubeadm API version is not supported by this release"),
    ),
    *_of(
        "cmd/kubeadm/app/util/config/initconfiguration.go",
        (2, CheckOutcome.TRAP, "Configuration field is ignored by kubeadm"),
        (5, CheckOutcome.REFUSED, "Extra arguments use the format of another API version"),
        (6, CheckOutcome.REFUSED, "Extra argument value is not a string"),
    ),
    *_of(
        "cmd/kubeadm/app/apis/kubeadm/validation/validation.go",
        (13, CheckOutcome.REFUSED, "kubeadm rejects the value of a field"),
        (7, CheckOutcome.REFUSED, "etcd is configured as both local and external"),
    ),
    *_of(
        "cmd/kubeadm/app/cmd/phases/join/preflight.go",
        (8, CheckOutcome.LATE, "controlPlaneEndpoint is missing for a multi-node control plane"),
    ),
    *_of(
        "cmd/kube-controller-manager and cmd/kubelet: --cloud-provider",
        (9, CheckOutcome.LATE, "In-tree AWS cloud provider has been removed"),
    ),
    *_of(
        "pkg/kubeapiserver/options",
        (11, CheckOutcome.LATE, "API server rejects its flags and cannot start"),
    ),
    *_of(
        "cmd/kubeadm/app/phases/controlplane/volumes.go",
        (12, CheckOutcome.TRAP, "API server flag names a file that is not mounted"),
    ),
)
CATALOGUE: Final[Mapping[int, FileCheck]] = {each.number: each for each in _ALL}
_READ: Final = "any"
_KUBEADM: Final = "kubeadm"
_ROOTS: Final = ("ClusterConfiguration", "InitConfiguration", "JoinConfiguration")
_META: Final = {"apiVersion", "kind", "metadata"}
_FLAGS: Final = "flags"
_MAX_NODE_BITS: Final = 16
_LIST: Final = "[]"
_FIRST_API_WITH_FLAG_LISTS: Final = "v1beta4"
"""The first API version in which extra arguments are a list."""


def diagnostics(
    documents: Sequence[Tree], found: KubeadmDocuments, catalog: Catalog
) -> Iterator[Diagnostic]:
    """Yield all findings for one cluster's documents."""
    version = parse_kubernetes_version(found.cluster.get("kubernetesVersion"))
    for number, document in enumerate(documents):
        if is_kubeadm_document(document) and document.get("kind") in _ROOTS:
            yield from _check_api_version(document, number, version, catalog)
            api = _get_api_version(document)
            has_lists = api >= _FIRST_API_WITH_FLAG_LISTS
            checker = SectionChecker(document["kind"], api, has_lists, get_fields_by_type())
            yield from checker.check(document, (number,))
    yield from check_etcd_local_or_external(found.cluster.get("etcd"))
    yield from check_api_server_flags(found.cluster)
    yield from _check_control_plane_endpoint(found)
    yield from check_in_tree_provider(list_cloud_provider_flags(found), version, catalog)
    yield from _check_runs_on_aws(found, catalog)


def check_duplicate_kinds(foreign: ParsedDocuments) -> Iterator[Diagnostic]:
    """Report document kinds that appear twice in one file. Each file is checked separately."""
    first = 0
    for text in foreign.texts:
        seen: Counter[str] = Counter()
        for number in range(first, first + len(text.starts)):
            kind = str(foreign.documents[number].get("kind"))
            seen[kind] += 1
            if seen[kind] == 2:
                message = (
                    f"{printable(kind)} appears more than once in this file, so kubeadm rejects "
                    f"the file."
                )
                remedy = "Put the configuration of each node in a separate file."
                yield _create_diagnostic(3, (number, "kind"), message, remedy)
        first += len(text.starts)


def _create_diagnostic(
    number: int, place: Place, message: str, remedy: str, rename: str = ""
) -> Diagnostic:
    found = CATALOGUE[number].diagnostic(place, message, remedy, _READ)
    return (
        found
        if not rename
        else Diagnostic(
            found.check, found.severity, place, message, remedy, title=found.title, rename=rename
        )
    )


# Versions and fields


def _get_api_version(document: Tree) -> str:
    return str(document.get("apiVersion")).rpartition("/")[2].strip()


def _check_api_version(
    document: Tree, number: int, version: str | None, catalog: Catalog
) -> Iterator[Diagnostic]:
    """Check the API version, assuming kubeadm matches Kubernetes or is one minor version newer."""
    api, find = _get_api_version(document), catalog.limits.find
    last, first = find(f"kubeadm.api_until.{api}"), find(f"kubeadm.api_from.{api}")
    if version is None:
        return
    if last and not version_at_least(last.text, minor_version(version)):
        message = (
            f"kubeadm for Kubernetes {version} does not support {api}; the last version that does "
            f"is {last.text}."
        )
        remedy = (
            f"Convert the file with kubeadm {last.text}: kubeadm config migrate --old-config FILE"
        )
        yield _create_diagnostic(4, (number, "apiVersion"), message, remedy)
    elif first and not version_at_least(next_minor_version(version), first.text):
        message = (
            f"{api} requires kubeadm {first.text} or later, but this file is for Kubernetes "
            f"{version}."
        )
        yield _create_diagnostic(
            4, (number, "apiVersion"), message, "Use an older kubeadm apiVersion."
        )


@lru_cache(maxsize=1)
def _load_field_schema() -> list[dict[str, Any]]:
    text = (find_bundled_directory("data") / "kubeadm_fields.json").read_text(encoding="utf-8")
    rows: list[dict[str, Any]] = json.loads(text)["rows"]
    return rows


@lru_cache(maxsize=1)
def get_fields_by_type() -> Mapping[str, Fields]:
    """Return the fields of each kubeadm type, across all API versions."""
    return {row["type"]: row["fields"] for row in _load_field_schema()}


@lru_cache(maxsize=2)
def _get_field_version_bounds(name: str) -> Mapping[str, Fields]:
    """Return the ``since`` or ``until`` API version of each field that has one, by type."""
    return {row["type"]: row.get(name, {}) for row in _load_field_schema()}


@dataclass(frozen=True, slots=True)
class SectionChecker:
    """Checks the fields and flags of one kubeadm section, as the program that decodes it would."""

    root: str
    """The section's type, such as ClusterConfiguration."""
    api: str
    has_flag_lists: bool
    types: Mapping[str, Fields]
    decoder: str = _KUBEADM

    def check(self, section: Any, place: Place) -> Iterator[Diagnostic]:
        """Yield the findings for the section at ``place``."""
        if isinstance(section, dict):
            section = {key: value for key, value in section.items() if key not in _META}
        return self._check_value(section, place, self.root)

    def _check_value(self, value: Any, place: Place, kind: str) -> Iterator[Diagnostic]:
        fields = self.types.get(kind)
        if kind.startswith(_LIST):
            if isinstance(value, list):
                for i, element in enumerate(value):
                    yield from self._check_value(element, (*place, i), kind.removeprefix(_LIST))
        elif kind == _FLAGS:
            yield from self._check_extra_args(value, place)
        elif fields is not None and isinstance(value, dict):
            for key, inner in value.items():
                if key not in fields:
                    yield self._report_unknown_field((*place, key), value, kind)
                    continue
                if self.decoder == _KUBEADM:
                    yield from _check_field_in_api_version((*place, key), kind, self.api)
                yield from _check_allowed_value(inner, (*place, key), kind)
                yield from self._check_value(inner, (*place, key), fields[key])
            if kind == "ClusterConfiguration":
                yield from _check_node_mask(DocumentNode(value, place))

    def _report_unknown_field(self, place: Place, section: Tree, kind: str) -> Diagnostic:
        key = str(place[-1])
        schema = ToolSchema(self.decoder, self.types, {root: root for root in _ROOTS})
        suggestion = schema.suggest_key_fix(key, section[key], kind, section.keys(), self.root)
        effect = (
            " and ignores it with a warning"
            if self.decoder == _KUBEADM
            else ". kubectl rejects the object, and less strict clients drop the field"
        )
        message = f"{self.decoder} does not recognize the field {printable(key)} here{effect}."
        remedy = suggestion.remedy or "Remove the field or correct its name."
        return _create_diagnostic(2, place, message, remedy, suggestion.rename)

    def _check_extra_args(self, value: Any, place: Place) -> Iterator[Diagnostic]:
        start = f"In {self.api}, {place[-1]} must be"
        if isinstance(value, dict) and value and self.has_flag_lists:
            message = f"{start} a list of names and values; {self.decoder} rejects a mapping."
            remedy = "Write each flag as a list item with `name: FLAG` and `value: VALUE`."
            yield _create_diagnostic(5, place, message, remedy)
        elif isinstance(value, list) and value and not self.has_flag_lists:
            message = f"{start} a mapping; {self.decoder} rejects a list."
            yield _create_diagnostic(5, place, message, "Write each flag as `FLAG: VALUE`.")
        else:
            for at, flag in _list_flag_values(value, place):
                if flag is not None and not isinstance(flag, str):
                    message = (
                        f"The flag value is {describe_value_type(flag)}, but {self.decoder} "
                        f"requires a string."
                    )
                    yield _create_diagnostic(6, at, message, "Put the value in quotes.")


def _check_allowed_value(value: Any, place: Place, kind: str) -> Iterator[Diagnostic]:
    if rule := load_value_rules(_KUBEADM).get(f"{kind}.{place[-1]}"):
        for problem in find_invalid_values(str(place[-1]), value, rule):
            message = f"kubeadm rejects the configuration: {problem}."
            yield _create_diagnostic(13, place, message, "Correct the value.")


def _check_node_mask(cluster: DocumentNode) -> Iterator[Diagnostic]:
    """The controller manager divides the pod subnet into at most 2^16 ranges, one for each node."""
    subnet = cluster.get("networking", "podSubnet")
    flags = [name for name, _, _ in iter_extra_args(cluster.get("controllerManager", "extraArgs"))]
    if any(name.startswith("node-cidr-mask-size") for name in flags):
        return
    for version, bits in list_host_bits(subnet.text).items():
        node_bits, sizes = (8, "/8 to /24") if version == 4 else (64, "/48 to /64")
        if not 0 <= bits - node_bits <= _MAX_NODE_BITS:
            message = (
                f"kubeadm rejects the configuration: podSubnet is {printable(subnet.text)}, but "
                f"the default size of a node's range needs a subnet from {sizes}."
            )
            remedy = "Resize podSubnet, or set the controller manager's node-cidr-mask-size."
            yield _create_diagnostic(13, subnet.place, message, remedy)


def _check_field_in_api_version(place: Place, kind: str, api: str) -> Iterator[Diagnostic]:
    """Report a field that the API version lacks. Versions compare correctly as strings."""
    key = str(place[-1])
    since, until = (_get_field_version_bounds(name)[kind].get(key) for name in ("since", "until"))
    if since and api < since:
        message = f"{key} requires {since} or later; in {api}, kubeadm ignores it with a warning."
        yield _create_diagnostic(2, place, message, f"Convert the document to {since}.")
    elif until and api > until:
        message = f"{key} was removed after {until}; in {api}, kubeadm ignores it with a warning."
        yield _create_diagnostic(
            2, place, message, "Run kubeadm config migrate to convert the field to its replacement."
        )


def _list_flag_values(value: Any, place: Place) -> Iterator[tuple[Place, Any]]:
    if isinstance(value, dict):
        yield from (((*place, key), flag) for key, flag in value.items())
    elif isinstance(value, list):
        for i, entry in enumerate(value):
            if isinstance(entry, dict) and "value" in entry:
                yield (*place, i, "value"), entry["value"]


# Cluster-wide checks


def check_etcd_local_or_external(etcd: DocumentView) -> Iterator[Diagnostic]:
    """Report the ``etcd`` section of a ClusterConfiguration if it sets both kinds of etcd."""
    if etcd.has("local") and etcd.has("external"):
        message = "Both etcd.local and etcd.external are set, but kubeadm accepts only one."
        yield _create_diagnostic(
            7, etcd.get("external").place, message, "Remove etcd.local or etcd.external."
        )


def check_api_server_flags(cluster: DocumentView) -> Iterator[Diagnostic]:
    """Report the flags of a ClusterConfiguration with which the API server cannot start."""
    for problem in find_rejected_flags(cluster.get("apiServer")):
        yield _create_diagnostic(11, *problem)
    for problem in find_unmounted_files(cluster):
        yield replace(_create_diagnostic(12, *problem), blocks_startup=True)


def _check_control_plane_endpoint(found: KubeadmDocuments) -> Iterator[Diagnostic]:
    if found.cluster and found.planes and not found.cluster.get("controlPlaneEndpoint").word():
        message = "controlPlaneEndpoint is not set, so additional control plane nodes cannot join."
        remedy = (
            "Set controlPlaneEndpoint to a stable DNS name that does not depend on any one node."
        )
        yield _create_diagnostic(8, found.planes[0].place, message, remedy)


def check_in_tree_provider(
    flags: Iterable[DocumentView], version: str | None, catalog: Catalog
) -> Iterator[Diagnostic]:
    """Report the first ``cloud-provider`` flag that names a provider which ``version`` lacks."""
    removed_in = catalog.limit("kubernetes.in_tree_aws_gone_in").text
    flag = next((flag for flag in flags if get_flag_text(flag) == "aws"), None)
    if flag and version and version_at_least(version, removed_in):
        message = (
            f"Kubernetes {version} has no in-tree AWS cloud provider; it was removed in "
            f"{removed_in}. Components with `cloud-provider: aws` fail to start."
        )
        remedy = (
            "Set `cloud-provider: external` for the kubelets and the controller manager, remove "
            "the flag from the API server, and install the AWS cloud controller manager."
        )
        yield _create_diagnostic(9, flag.place, message, remedy)


def _check_runs_on_aws(found: KubeadmDocuments, catalog: Catalog) -> Iterator[Diagnostic]:
    ground = read_region_and_zones(KubeadmImportContext(catalog, DesignRecorder()), found)
    name = get_flag_text(ground.provider)
    if not ground.aws and name != "external":
        where = (
            f"The cloud provider is {printable(name)}"
            if name
            else "The files set no cloud provider"
        )
        yield Diagnostic(
            "KUBEADM-010",
            Severity.ADVICE,
            ground.provider.place if name else found.cluster.place,
            f"{where}, so only the Kubernetes settings are checked. AWS prices, AZs and other "
            f"AWS-specific results do not apply.",
            "If the cluster runs on AWS, set `cloud-provider: external` in the kubeadm files and "
            "placement.region in the design.",
            title="Cluster does not appear to run on AWS",
        )
