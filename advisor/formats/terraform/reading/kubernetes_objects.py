"""Read the Kubernetes objects and Helm releases that Terraform resources create."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final

from advisor.errors import DocumentError
from advisor.formats.aws.values import ResourceReference, UnknownValue
from advisor.formats.input_files import InputFile, Role
from advisor.formats.objects.builder import UNKNOWN_REASON, InventoryBuilder
from advisor.formats.objects.chart_values import mask_placeholders, mask_reference
from advisor.formats.objects.documents import iter_document_objects, split_documents
from advisor.formats.objects.fields import (
    UNKNOWN,
    Object,
    as_mapping,
    as_text,
    get_list,
    get_mappings,
    is_unknown,
)
from advisor.formats.objects.gitops import build_release
from advisor.formats.objects.inventory import ChartRelease, FieldPath, IamRole, Inventory
from advisor.formats.objects.trust_policies import read_role
from advisor.formats.terraform.reading.kubernetes_resources import (
    convert_to_strings,
    convert_typed_resource,
    get_typed_kind,
    guess_kind,
)
from advisor.formats.terraform.references import TerraformResourceInstance
from advisor.model.values.position import Position

if TYPE_CHECKING:
    from advisor.formats.terraform.hcl.values import SourceRanges

HELM_RELEASE: Final = "helm_release"
OBJECT_TYPE_PREFIXES: Final = ("kubernetes_", "kubectl_", HELM_RELEASE)
_PRINCIPAL_TYPES: Final = ("aws_eks_access_entry", "aws_eks_cluster", "aws_eks_node_group")
_NODE_ACCESS_WORDS: Final = (b"aws_auth", b"aws-auth", b"modules/karpenter", b"self_managed_node")
_MANIFEST_TYPES: Final = ("kubectl_manifest", "kubernetes_manifest")
_PATCH_TYPES: Final = ("kubernetes_env", "kubernetes_labels", "kubernetes_node_taint")
_UNESCAPED_ANNOTATION: Final = re.compile(r"[aA]nnotations\.[^/]*[^\\]\.[^/]*/")
_ANNOTATIONS: Final = "kubernetes_annotations"
_SET_ARGUMENTS: Final = ("set", "set_list", "set_string")
_SECRET_SET_ARGUMENTS: Final = ("set_sensitive", "set_wo")


def creates_checked_object(resource_type: str) -> bool:
    """Return whether the arguments of such a resource are needed for the inventory."""
    is_generic = resource_type in (*_MANIFEST_TYPES, _ANNOTATIONS)
    return is_generic or get_typed_kind(resource_type) is not None


def read_terraform_objects(
    instances: Iterable[TerraformResourceInstance],
    name: str,
    lines: SourceRanges,
    files: Sequence[InputFile],
) -> Inventory:
    """Return the inventory of resources in a plan, a state or a configuration called ``name``."""
    reader, listed = _ResourceReader(name, lines, files), list(instances)
    managed = [each for each in listed if each.managed]
    for instance in managed:
        if instance.kind.startswith(OBJECT_TYPE_PREFIXES):
            reader.add(instance)
    principals = _list_principals(managed, files)
    for instance in managed:
        if instance.kind == "aws_iam_role" and not instance.count_depends_on:
            position = reader.locate(instance.address, "assume_role_policy")
            role = read_role(instance.address, read_arguments(instance), position)
            reader.builder.roles.append(
                replace(role, is_used_by_cluster=_is_principal(role, principals))
            )
    return reader.builder.build()


def _list_principals(
    instances: Sequence[TerraformResourceInstance], files: Sequence[InputFile]
) -> list[str] | None:
    """Return the roles that can join as nodes, or None if a module or aws-auth can add others."""
    if not files or any(word in file.data for file in files for word in _NODE_ACCESS_WORDS):
        return None
    values = [read_arguments(each) for each in instances if each.kind in _PRINCIPAL_TYPES]
    computes = [as_mapping(e) for value in values for e in get_list(value, "compute_config")]
    keys = ("principal_arn", "node_role_arn")
    return [as_text(value[key]) for value in (*values, *computes) for key in keys if value.get(key)]


def _is_principal(role: IamRole, principals: Sequence[str] | None) -> bool | None:
    if principals is None:
        return None
    own = f"$({mask_reference(role.address)}.arn)"
    if any(each == own or (role.name and each.endswith(f"/{role.name}")) for each in principals):
        return True
    is_other = all("aws_iam_role." in each or not is_unknown(each) for each in principals)
    return False if is_other and role.name else None


def read_arguments(instance: TerraformResourceInstance) -> Object:
    """Return a resource's arguments, with placeholders for unknown and sensitive values."""
    return as_mapping(_mask(instance.values, (instance.unknown, instance.sensitive)))


def _mask(value: Any, marks: Sequence[Any]) -> Any:
    if isinstance(value, UnknownValue):
        return mask_placeholders(value.text) if is_unknown(value.text) else UNKNOWN
    if isinstance(value, ResourceReference):
        return f"$({mask_reference(value.resource)}.arn)"
    if any(each is True for each in marks):
        return UNKNOWN
    if isinstance(value, dict):
        # A plan leaves out the values that are unknown.
        keys = dict.fromkeys((*value, *(k for k, e in as_mapping(marks[0]).items() if e is True)))
        return {key: _mask(value.get(key), [as_mapping(e).get(key) for e in marks]) for key in keys}
    if isinstance(value, list):
        return [
            _mask(each, [m[i] if isinstance(m, list) and i < len(m) else None for m in marks])
            for i, each in enumerate(value)
        ]
    return value


def read_helm_release(instance: TerraformResourceInstance, position: Position) -> ChartRelease:
    """Return the release of a ``helm_release`` resource."""
    values = read_arguments(instance)
    documents = values.get("values") or []
    layers = list(documents) if isinstance(documents, list) else [UNKNOWN]
    for argument in (*_SET_ARGUMENTS, *_SECRET_SET_ARGUMENTS):
        entries = values.get(argument) or []
        for entry in map(as_mapping, entries if isinstance(entries, list) else [None]):
            key = as_text(entry.get("name"))
            value = entry.get("value") if argument in _SET_ARGUMENTS else UNKNOWN
            if isinstance(value, str):
                value = value.replace("\\,", ",")
            if key and not is_unknown(key):
                layers.append({key: UNKNOWN if value is None else value})
            else:
                layers.append(UNKNOWN)
    namespace = values.get("namespace") or "default"
    fields = (values.get("chart"), values.get("version"), namespace, values.get("repository"))
    return build_release(position, fields, layers, values.get("name"))


class _ResourceReader:
    """Adds resources to an inventory, with the positions of their arguments."""

    def __init__(self, name: str, lines: SourceRanges, files: Sequence[InputFile]) -> None:
        self.builder = InventoryBuilder()
        self._name, self._lines = name, lines
        self._sources = {each.name: each.data for each in files}
        self._included = {each.text: each.name for each in files if each.role is Role.INCLUDED}

    def locate(self, address: str, *argument: str | int) -> Position:
        """Return the position of an argument or of its closest parent."""
        for length in range(len(argument), -1, -1):
            if spot := self._lines.get((address, *argument[:length])):
                return Position(spot.file, spot.line)
        return Position(self._name, 1, address)

    def add(self, instance: TerraformResourceInstance) -> None:
        """Add what a resource of the Kubernetes, kubectl or Helm provider creates."""
        address, start = instance.address, self.locate(instance.address)
        if instance.count_depends_on:
            if instance.kind == HELM_RELEASE or creates_checked_object(instance.kind):
                self.builder.add_unread(address, UNKNOWN_REASON)
        elif instance.kind == HELM_RELEASE:
            if (release := read_helm_release(instance, start)).chart:
                unescaped = tuple(self._iter_unescaped_keys(instance))
                self.builder.releases.append(replace(release, unescaped_keys=unescaped))
            else:
                self.builder.add_unread(address, UNKNOWN_REASON)
        elif instance.kind == "kubectl_manifest":
            self._add_manifest_text(instance)
        elif instance.kind == "kubernetes_manifest":
            self._add_manifest(address, read_arguments(instance).get("manifest"))
        elif creates_checked_object(instance.kind):
            self._add_typed_resource(instance)
        elif instance.kind not in _PATCH_TYPES:
            self.builder.add_unchecked_kind(guess_kind(instance.kind))

    def _iter_unescaped_keys(
        self, release: TerraformResourceInstance
    ) -> Iterator[tuple[str, Position]]:
        for i, entry in enumerate(get_mappings(read_arguments(release), "set")):
            if _UNESCAPED_ANNOTATION.search(key := as_text(entry.get("name"))):
                yield key, self.locate(release.address, "set", i, "name")

    def _add_manifest(self, address: str, whole: Any) -> None:
        if not isinstance(whole, dict) or is_unknown(whole.get("kind")):
            self.builder.add_unread(address, UNKNOWN_REASON)
            return
        self.builder.add(
            convert_to_strings(whole),
            self.locate(address),
            lambda path: self.locate(address, "manifest", *path),
            is_exact=True,
        )

    def _add_typed_resource(self, instance: TerraformResourceInstance) -> None:
        address, values = instance.address, read_arguments(instance)
        whole, arguments = convert_typed_resource(instance.kind, values)
        is_patch = instance.kind == _ANNOTATIONS
        if is_patch:
            metadata = as_mapping(whole.get("metadata")) | {"annotations": whole.get("annotations")}
            whole |= {"apiVersion": values.get("api_version"), "kind": values.get("kind")}
            whole["metadata"] = metadata

        def locate(path: FieldPath) -> Position | None:
            return self.locate(address, *arguments[path]) if path in arguments else None

        self.builder.add(whole, self.locate(address), locate, is_exact=not is_patch)

    def _add_manifest_text(self, instance: TerraformResourceInstance) -> None:
        address, values = instance.address, read_arguments(instance)
        # A plan marks every yaml_body as sensitive, and has a copy without the sensitive fields.
        texts = [values.get(name) for name in ("yaml_body_parsed", "yaml_body")]
        text = next((each for each in texts if isinstance(each, str) and "kind" in each), "")
        parsed = [
            each
            for line, document in split_documents(text.encode(errors="replace"))
            for each in iter_document_objects(document, address, line)
        ]
        objects = [each for each in parsed if not isinstance(each, DocumentError)]
        if not objects or len(objects) < len(parsed):
            is_invalid = text and not is_unknown(text)
            self.builder.add_unread(
                address, "the YAML is invalid" if is_invalid else UNKNOWN_REASON
            )
            return
        # The provider applies only the first document.
        first, count = objects[0], len(self.builder.objects)
        file, offset = self._locate_text(address, text)
        if offset is None:
            position = self.locate(address, "yaml_body")
            self.builder.add(first.body, position, lambda _: None, is_exact=True)
        else:
            key_lines = [(mapping, key, line + offset) for mapping, key, line in first.key_lines]
            self.builder.add_parsed(first._replace(key_lines=key_lines), file)
        if values.get("override_namespace"):
            self.builder.objects[count:] = [
                replace(each, namespace=as_text(values["override_namespace"]))
                for each in self.builder.objects[count:]
            ]

    def _locate_text(self, address: str, text: str) -> tuple[str, int | None]:
        """Return the file that has the lines of a manifest, and the number of lines before it."""
        if text in self._included:
            return self._included[text], 0
        spot = self._lines.get((address, "yaml_body"))
        source = self._sources.get(spot.file, b"")[spot.start : spot.end] if spot else b""
        # An interpolation or a directive can add lines to a heredoc, or remove them.
        if spot and source.startswith(b"<<") and source.count(b"\n") == text.count("\n") + 1:
            return spot.file, spot.line
        return "", None
