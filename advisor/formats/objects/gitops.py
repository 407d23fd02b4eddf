"""Reads Helm's hooks, and the releases that Argo CD, Flux, Cluster API and charts declare."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any, Final

from advisor.formats.objects.chart_values import flatten_values, get_chart_name, redact_values
from advisor.formats.objects.fields import (
    UNKNOWN,
    Object,
    as_known_text,
    as_mapping,
    as_text,
    get_mapping,
    get_mappings,
)
from advisor.formats.objects.inventory import ChartRelease
from advisor.model.values.position import Position

RELEASE_KINDS: Final = frozenset(
    {
        ("argoproj.io", "Application"),
        ("argoproj.io", "ApplicationSet"),
        ("helm.toolkit.fluxcd.io", "HelmRelease"),
        ("addons.cluster.x-k8s.io", "HelmChartProxy"),
        ("kustomize.config.k8s.io", "Kustomization"),
    }
)
_HOOKS_OF_A_RUNNING_RELEASE: Final = ("install", "upgrade")


def is_inactive_hook(whole: Object) -> bool:
    """Return whether only a Helm test, rollback or deletion creates the object."""
    hooks = as_text(get_mapping(whole, "metadata", "annotations").get("helm.sh/hook"))
    return bool(hooks) and not any(word in hooks for word in _HOOKS_OF_A_RUNNING_RELEASE)


def iter_declared_releases(whole: Object, position: Position) -> Iterator[ChartRelease]:
    """Yield the releases of an object whose kind is in ``RELEASE_KINDS``."""
    spec = as_mapping(whole.get("spec"))
    match whole.get("kind"):
        case "Application":
            name = get_mapping(whole, "metadata").get("name")
            releases = _iter_argo_releases(spec, position, name)
        case "ApplicationSet":
            # Generators decide which clusters get it, and can override any value.
            template = get_mapping(spec, "template", "spec")
            releases = _iter_argo_releases(template, position, has_other_values=True)
        case "HelmRelease":
            releases = _iter_flux_releases(whole, position)
        case "HelmChartProxy":
            fields = (spec.get(key) for key in ("chartName", "version", "namespace", "repoURL"))
            releases = iter([build_release(position, fields, [spec.get("valuesTemplate")])])
        case _:
            releases = _iter_kustomize_releases(whole, position)
    return (each for each in releases if each.chart)


def build_release(
    position: Position, fields: Iterable[Any], layers: Iterable[Any], name: Any = None
) -> ChartRelease:
    """Return a release. ``fields`` are its chart, version, namespace and repository.

    ``layers`` are its values, of which later ones win. ``UNKNOWN`` stands for an unread layer.
    """
    chart, *others = fields
    version, namespace, repository = map(as_known_text, others)
    flattened = list(map(flatten_values, layers))
    values = {key: value for each in flattened for key, value in (each or {}).items()}
    return ChartRelease(
        get_chart_name(as_text(chart)),
        position,
        version,
        namespace,
        # A repository URL can include credentials.
        repository.rpartition("@")[2],
        redact_values(values),
        has_all_values=None not in flattened,
        name=as_known_text(name),
    )


def _iter_argo_releases(
    spec: Object, position: Position, name: Any = None, *, has_other_values: bool = False
) -> Iterator[ChartRelease]:
    namespace = get_mapping(spec, "destination").get("namespace")
    for source in get_mappings(spec, "sources") or [get_mapping(spec, "source")]:
        helm, repository = get_mapping(source, "helm"), as_text(source.get("repoURL"))
        chart = source.get("chart") or (repository if repository.startswith("oci://") else "")
        is_unread = has_other_values or helm.get("valueFiles") or helm.get("fileParameters")
        parameters = {
            as_text(e.get("name")): e.get("value") for e in get_mappings(helm, "parameters")
        }
        # Argo CD ignores `values` if `valuesObject` is set.
        inline = helm.get("valuesObject") or helm.get("values")
        fields = (chart, source.get("targetRevision"), namespace, repository)
        layers = [UNKNOWN if is_unread else None, inline, parameters]
        yield build_release(position, fields, layers, helm.get("releaseName") or name)


def _iter_flux_releases(whole: Object, position: Position) -> Iterator[ChartRelease]:
    spec = as_mapping(whole.get("spec"))
    chart = get_mapping(spec, "chart", "spec")
    # The source that chartRef names is almost always named after its chart.
    name = chart.get("chart") or get_mapping(spec, "chartRef").get("name")
    namespace = spec.get("targetNamespace") or get_mapping(whole, "metadata").get("namespace")
    is_unread = spec.get("valuesFrom") or chart.get("valuesFiles") or spec.get("postRenderers")
    layers = [UNKNOWN if is_unread else None, spec.get("values")]
    parts = (spec.get("targetNamespace"), get_mapping(whole, "metadata").get("name"))
    release = spec.get("releaseName") or "-".join(map(as_text, filter(None, parts)))
    yield build_release(position, (name, chart.get("version"), namespace, ""), layers, release)


def _iter_kustomize_releases(whole: Object, position: Position) -> Iterator[ChartRelease]:
    for chart in get_mappings(whole, "helmCharts"):
        is_unread = chart.get("valuesFile") or chart.get("additionalValuesFiles")
        fields = (chart.get(key) for key in ("name", "version", "namespace", "repo"))
        layers = [UNKNOWN if is_unread else None, chart.get("valuesInline")]
        yield build_release(position, fields, layers, chart.get("releaseName"))


def iter_chart_dependencies(chart: Object, position: Position) -> Iterator[ChartRelease]:
    """Yield the charts that a local ``Chart.yaml`` always installs, without their values."""
    for each in get_mappings(chart, "dependencies"):
        if not each.get("condition") and not each.get("tags"):
            fields = (each.get("name"), each.get("version"), "", each.get("repository"))
            yield build_release(position, fields, [UNKNOWN])
