"""Joins the objects of a user with those that the export of a design installs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from advisor.addons.addon import Addon, Manifest
from advisor.addons.resolution import describe_missing_releases, resolve
from advisor.addons.target import Distribution, Target, infer_target
from advisor.catalog import Catalog
from advisor.formats.exporting.comments import CommentedValue
from advisor.formats.exporting.draft import ExportDraft
from advisor.formats.exporting.storage_class import build_storage_class
from advisor.formats.objects.builder import InventoryBuilder
from advisor.formats.objects.fields import as_mapping, is_unknown
from advisor.formats.objects.gitops import build_release
from advisor.formats.objects.inventory import ChartRelease, KubernetesObject
from advisor.in_cluster.cluster import Export, JoinedCluster
from advisor.model.design import Design, is_imported
from advisor.model.queries.node_platforms import uses_auto_mode
from advisor.model.values.position import Position
from advisor.plan.pods.namespaces import ENFORCE_LABEL, list_namespace_levels

IN_EXPORT: Final = Position("the export")
"""The position of an object that no file states yet."""


def join_export(cluster: JoinedCluster) -> JoinedCluster:
    """Return ``cluster`` with what its export installs. An imported cluster has no export.

    An object or a release of the input replaces its namesake, because it is applied later or is
    the exported file itself.
    """
    design, inventory, catalog = cluster.design, cluster.inventory, cluster.catalog
    if is_imported(design):
        return cluster
    addons = resolve(design, catalog, _describe_target(design)).addons
    exported = {_identify(each): each for each in _build_objects(design, addons, catalog)}
    stated = {_identify(each) for each in inventory.objects}
    # They lead, so that a conflict between two objects is reported at the user's.
    objects = [each for key, each in exported.items() if key not in stated]
    others = []
    for each in inventory.objects:
        if namesake := exported.get(_identify(each)):
            objects.append(_apply_over(each, namesake, design))
        else:
            others.append(each)
    charts = {each.chart for each in inventory.releases if each.is_exported or not each.is_applied}
    releases = [each for each in _iter_releases(addons) if each.chart not in charts]
    joined = replace(
        inventory, objects=(*objects, *others), releases=(*releases, *inventory.releases)
    )
    installed = {each.name: each for each in addons if each.native or each.chart or each.urls}
    return JoinedCluster(design, joined, catalog, Export(installed, frozenset(objects)))


def describe_unsupported_addons(design: Design, catalog: Catalog) -> str:
    """Return the warning of the design's export about add-ons without a release, if it has one."""
    installation = resolve(design, catalog, _describe_target(design))
    return describe_missing_releases(installation.unsupported_titles, design.kubernetes.version)


def _describe_target(design: Design) -> Target:
    """The tools of one distribution differ only in what no check of objects reads."""
    target = infer_target(design)
    if target.distribution is Distribution.EKS:
        from advisor.formats.aws.writing.addons.installation import (
            list_native_addons,  # slow to import
        )

        return target._replace(native=list_native_addons(design))
    if target.distribution is Distribution.KOPS:
        from advisor.formats.kops.installation import list_kops_addons  # slow to import

        return target._replace(native=list_kops_addons(design))
    return target


def _identify(one: KubernetesObject) -> tuple[str, str]:
    return one.kind, one.qualified_name


def _build_objects(
    design: Design, addons: Sequence[Addon], catalog: Catalog
) -> list[KubernetesObject]:
    manifests = [manifest for addon in addons for manifest in (*addon.before, *addon.after)]
    classes = build_storage_class(ExportDraft(design, catalog), built_in=uses_auto_mode(design))
    manifests += map(_remove_comments, classes)
    for name, level in list_namespace_levels(design, addons).items():
        metadata = {"name": name, "labels": {ENFORCE_LABEL: level} if level else {}}
        manifests.append({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})
    builder = InventoryBuilder()
    for manifest in manifests:
        builder.add(manifest, IN_EXPORT, lambda _: None, is_exact=True)
    return builder.objects


def _remove_comments(manifest: Manifest) -> Manifest:
    def unwrap(value: Any) -> Any:
        value = value.value if isinstance(value, CommentedValue) else value
        return _remove_comments(value) if isinstance(value, dict) else value

    return {key: unwrap(value) for key, value in manifest.items()}


def _apply_over(
    stated: KubernetesObject, exported: KubernetesObject, design: Design
) -> KubernetesObject:
    """A Namespace that is applied later keeps the labels that it does not set itself."""
    body, labels = stated.body, stated.get("metadata", "labels")
    # A listing of the running cluster shows all labels.
    is_listed = design.origin.exists and stated.get("metadata", "uid")
    if stated.kind == "Namespace" and not (is_listed or is_unknown(labels)):
        merged = as_mapping(exported.get("metadata", "labels")) | as_mapping(labels)
        body = body | {"metadata": body["metadata"] | {"labels": merged}}
    return replace(stated, body=body, is_applied=True)


def _iter_releases(addons: Sequence[Addon]) -> Iterator[ChartRelease]:
    for addon in addons:
        if chart := addon.chart:
            fields = (chart.name, chart.version, addon.namespace, chart.repository)
            release = build_release(IN_EXPORT, fields, [dict(addon.values)], addon.name)
            yield replace(release, is_exported=True)
