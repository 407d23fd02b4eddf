"""Checks that the user's objects do not install what an add-on installs too."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.formats.objects.fields import as_known_text
from advisor.formats.objects.inventory import Inventory
from advisor.in_cluster.cluster import JoinedCluster
from advisor.in_cluster.problems import Problem, quote, report
from advisor.in_cluster.software import find_installations

_API_OWNERS: Final = {
    "v1beta1.metrics.k8s.io": "metrics-server",
    "v1beta1.external.metrics.k8s.io": "keda",
}
"""The software that registers each APIService, with a Service that has its name."""
_MAY_RUN_TWICE: Final = ("external-dns", "traefik")


def check_clashes(cluster: JoinedCluster) -> Iterator[Problem]:
    """Yield the objects that take the place of an add-on's."""
    yield from _check_api_services(cluster)
    yield from _check_second_installations(cluster)


def _check_api_services(cluster: JoinedCluster) -> Iterator[Problem]:
    for api in cluster.list_exact("APIService"):
        owner = _API_OWNERS.get(api.name)
        service = as_known_text(api.get("spec", "service", "name"))
        if owner and service and owner not in service and cluster.has_software(owner):
            fault = (
                f"points at the Service {quote(service)}, but {owner} registers the same API. "
                "The one that is applied last takes it over."
            )
            remedy = f"Remove the APIService, or {_describe_removal(cluster, owner)}."
            yield report("K8S-090", api, ("spec", "service"), fault, remedy)


def _check_second_installations(cluster: JoinedCluster) -> Iterator[Problem]:
    if cluster.export is None:
        return
    # What kubectl lists with a UID can be the add-on itself.
    objects = (
        each
        for each in cluster.inventory.objects
        if each.is_applied
        and each not in cluster.export.objects
        and not each.get("metadata", "uid")
    )
    releases = (e for e in cluster.inventory.releases if e.is_applied and not e.is_exported)
    for name, own in find_installations(Inventory(tuple(objects), tuple(releases))).items():
        addon = cluster.export.addons.get(name)
        source = own.workload or own.release
        if addon and source and name not in _MAY_RUN_TWICE:
            message = f"{source.label} runs {addon.title}, which the export installs too."
            remedy = f"Leave it out of your manifests, or {_describe_removal(cluster, name)}."
            yield Problem("K8S-090", own.position, name, message, remedy)


def _describe_removal(cluster: JoinedCluster, name: str) -> str:
    addon = cluster.export.addons.get(name) if cluster.export else None
    if addon and addon.delivers:
        return f"change `{addon.delivers[0]}` in the design so that it does not install {name}"
    return f"do not install {name}"
