"""Check Cluster API manifests for errors that the design rules do not cover."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from advisor.formats.capa.eks_control_plane import ADDON_VERSION_PLACEHOLDER
from advisor.formats.capa.instructions import format_key_generation
from advisor.formats.capa.reading.api_values import API_VALUES
from advisor.formats.capa.reading.context import get_object_spec
from advisor.formats.capa.reading.objects import (
    NUMERIC_KEYS,
    get_object_name,
    is_cluster_api_object,
)
from advisor.formats.capa.self_managed import ENCRYPTION_KEY
from advisor.formats.import_result import Diagnostic, Place
from advisor.formats.reader_context import DocumentView, get_nested
from advisor.formats.yaml.documents import Tree
from advisor.model.text import printable
from advisor.rules import Severity

_EKS: Final = "AWSManagedControlPlane"
_KUBEADM: Final = "KubeadmControlPlane"


def diagnostics(documents: Sequence[Tree]) -> Iterator[Diagnostic]:
    """Yield all findings, in file order."""
    secrets = {get_object_name(each) for each in documents if each.get("kind") == "Secret"}
    for number, document in enumerate(documents):
        if is_cluster_api_object(document):
            view = DocumentView(document, (number,), set())
            yield from _check_quoted_numbers(document, (number,))
            yield from _check_allowed_values(view)
            if document.get("kind") == _EKS:
                yield from _check_addon_version_placeholders(view)
            elif document.get("kind") == _KUBEADM:
                yield from _check_missing_secrets(view, secrets)


def _check_quoted_numbers(value: Any, place: Place) -> Iterator[Diagnostic]:
    """Report quoted numbers, which the import accepts but Kubernetes rejects."""
    if isinstance(value, dict | list):
        pairs = value.items() if isinstance(value, dict) else enumerate(value)
        for key, inner in pairs:
            yield from _check_quoted_numbers(inner, (*place, key))
    elif isinstance(value, str) and place[-1] in NUMERIC_KEYS and value.isdecimal():
        yield Diagnostic(
            "CAPA-004",
            Severity.ERROR,
            place,
            f"{place[-1]} is the string {value!r}, but Kubernetes requires a number.",
            "Remove the quotes around the value.",
            refused="any",
            title="Numeric field is quoted as a string",
        )


def _check_allowed_values(owner: DocumentView) -> Iterator[Diagnostic]:
    """Report values that the CRD rejects, which include the spellings of AWS and Kubernetes."""
    spec, kind = get_object_spec(owner), owner.get("kind").text() or ""
    fields = []
    if kind.startswith(_EKS):
        fields += [spec.get("accessConfig", "authenticationMode"), spec.get("upgradePolicy")]
        fields += [entry.get("type") for entry in spec.get("accessEntries").items()]
    elif kind.startswith("AWSManagedMachinePool"):
        fields += [spec.get("capacityType")]
        fields += [taint.get("effect") for taint in spec.get("taints").items()]
    for field in fields:
        value, key = field.word(), str(field.place[-1])
        if value and "${" not in value and value not in API_VALUES[key]:
            yield Diagnostic(
                "CAPA-005",
                Severity.ERROR,
                field.place,
                f'{key} is "{printable(value)}", which the {kind} CRD does not allow.',
                f"Set {key} to one of: {', '.join(API_VALUES[key])}.",
                refused="any",
                title="Field has a value that Cluster API rejects",
            )


def _check_addon_version_placeholders(plane: DocumentView) -> Iterator[Diagnostic]:
    """Report add-ons whose version is still the placeholder from an export."""
    listed = [*plane.get("spec", "addons").items()]
    found = [
        each
        for each in listed
        if (each.get("version").text() or "").startswith(ADDON_VERSION_PLACEHOLDER)
    ]
    if found:
        names = ", ".join(each.get("name").text() or "" for each in found)
        yield Diagnostic(
            "CAPA-002",
            Severity.ERROR,
            found[0].get("version").place,
            f"The version is still a placeholder for {names}; CAPA requires an exact add-on "
            f"version.",
            "Apply the file with the commands in the export's README, which look up each version. "
            "Alternatively, run k8s-advisor prices refresh and export again.",
            refused="any",
            title="EKS add-on version is a placeholder",
        )


def _check_missing_secrets(plane: DocumentView, known: set[str]) -> Iterator[Diagnostic]:
    """Report node files that come from a missing Secret, which keeps new nodes from starting."""
    for each in plane.get("spec", "kubeadmConfigSpec", "files").items():
        secret = each.get("contentFrom", "secret", "name")
        name = secret.text() or ""
        if not name or name in known:
            continue
        remedy = "Create the Secret in the management cluster before you apply the manifests."
        if each.get("contentFrom", "secret", "key").text() == ENCRYPTION_KEY:
            labels = get_nested(plane.value, "metadata", "labels", "cluster.x-k8s.io/cluster-name")
            cluster = labels or name.removesuffix("-encryption")
            remedy = (
                f"Create the Secret in the management cluster first: "
                f"{format_key_generation(name, cluster)}"
            )
        yield Diagnostic(
            "CAPA-003",
            Severity.WARNING,
            secret.place,
            f'Control plane nodes read {each.get("path").text()} from Secret "{name}", which is '
            f"not in these manifests. New nodes cannot start without it.",
            remedy,
            title="Referenced Secret is not in the manifests",
        )
