"""Resolves PersistentVolumeClaims to their StorageClasses and drivers."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from advisor.formats.objects.fields import Object, as_mapping, as_text, get_mappings
from advisor.formats.objects.inventory import FieldPath, KubernetesObject
from advisor.in_cluster.cluster import JoinedCluster
from advisor.model.values.storage_classes import (
    CLASS_ANNOTATION,
    DEFAULT_CLASS_ANNOTATIONS,
    EKS_CLASS,
    IN_TREE_PROVISIONER,
)


class Claim(NamedTuple):
    """A PersistentVolumeClaim, or a claim template of a StatefulSet."""

    owner: KubernetesObject
    path: FieldPath
    """Where its ``spec`` is in the owner."""
    spec: Object
    class_name: str | None
    """None if it asks for the default class."""
    storage_class: KubernetesObject | None
    provisioner: str
    """Empty if it is unknown, or if the claim binds to an existing volume."""


def iter_claims(cluster: JoinedCluster) -> Iterator[Claim]:
    """Yield every claim whose fields are known."""
    for owner in cluster.list_exact("PersistentVolumeClaim"):
        if owner.spec:
            yield _resolve_claim(cluster, owner, (), owner.body)
    for owner in cluster.list_exact("StatefulSet"):
        for i, template in enumerate(get_mappings(owner.spec, "volumeClaimTemplates")):
            if as_mapping(template.get("spec")):
                yield _resolve_claim(cluster, owner, ("spec", "volumeClaimTemplates", i), template)


def _resolve_claim(
    cluster: JoinedCluster, owner: KubernetesObject, path: FieldPath, whole: Object
) -> Claim:
    spec = as_mapping(whole.get("spec"))
    annotations = as_mapping(as_mapping(whole.get("metadata")).get("annotations"))
    stated = annotations.get(CLASS_ANNOTATION, spec.get("storageClassName"))
    name = None if stated is None else as_text(stated)
    storage_class = cluster.find("StorageClass", name) if name else None
    if name is None and len(defaults := list_default_classes(cluster)) == 1:
        storage_class = cluster.find("StorageClass", defaults[0].name)
    provisioner = storage_class.get_text("provisioner") if storage_class else ""
    if name == EKS_CLASS and cluster.is_eks and not cluster.list_named("StorageClass", name):
        provisioner = IN_TREE_PROVISIONER
    if spec.get("volumeName") or may_bind_existing_volume(cluster, name):
        provisioner = ""
    return Claim(owner, (*path, "spec"), spec, name, storage_class, provisioner)


def may_bind_existing_volume(cluster: JoinedCluster, class_name: str | None) -> bool:
    """Return whether the input has a PersistentVolume of this class."""
    return (class_name or "") in cluster.volume_classes


def list_default_classes(cluster: JoinedCluster) -> list[KubernetesObject]:
    """Return one object for each name of a StorageClass that is marked as the default."""
    marked = (
        one
        for one in cluster.list_all("StorageClass")
        if any(as_text(one.annotations.get(key)) == "true" for key in DEFAULT_CLASS_ANNOTATIONS)
    )
    return list({one.name: one for one in marked}.values())


def get_parameters(storage_class: KubernetesObject) -> dict[str, str]:
    """Return the parameters of an EBS StorageClass, whose driver ignores the case of their keys."""
    return {k.lower(): as_text(v) for k, v in as_mapping(storage_class.get("parameters")).items()}
