"""List what the install script installs, so that a later run can remove what a design dropped.

The list is stored in the cluster, because an exported folder may never have been applied.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.addons.addon import Addon, Manifest, Removal
from advisor.formats.exporting.bundle_model.description import ACCESS_STEP, Deployment
from advisor.formats.exporting.history import History

_ITEM: Final = "installed"
_CONFIG_MAP: Final = """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: k8s-advisor
  namespace: kube-system
data:
  # STEP NAMESPACE ITEM, in the order of removal. A later run removes the lines that are gone.
  installed: |
"""


def render_inventory(deployment: Deployment) -> str:
    """Render the ConfigMap, last step first: a controller must outlast its load balancers."""
    return _CONFIG_MAP + "".join(f"    {line}\n" for line in reversed(list_inventory(deployment)))


def track_inventory(deployment: Deployment, history: History) -> frozenset[str]:
    """Record the inventory, and return the add-ons with an item that only earlier exports had."""
    for line in list_inventory(deployment):
        history.track(_ITEM, line)
    # An add-on without a release has no items, but the design still has it.
    unsupported = {addon.name for addon in deployment.addons if addon.unsupported}
    for entry in history.list_latest(_ITEM):
        if entry.name.partition(" ")[0] in unsupported:
            history.track(_ITEM, entry.name)
    return frozenset(line.partition(" ")[0] for line in history.list_retired(_ITEM))


def list_inventory(deployment: Deployment) -> list[str]:
    """Return a line for each item, in the order of installation."""
    access = deployment.access_objects
    return [
        *(" ".join((ACCESS_STEP, *_locate(each, "default"))) for each in access),
        *(
            f"{addon.name} {namespace} {item}"
            for addon in deployment.addons
            for namespace, item in _list_items(addon)
        ),
    ]


def _list_items(addon: Addon) -> Iterator[tuple[str, str]]:
    """The items are the same with GitOps, so that turning it on or off removes no add-on."""
    deletes_objects = addon.removal is Removal.UNINSTALL
    if deletes_objects:
        # A Namespace can hold the user's objects and volumes.
        yield from (
            _locate(each, addon.namespace) for each in addon.before if each["kind"] != "Namespace"
        )
    if addon.chart and not addon.chart.server_side:
        items = {Removal.STOP: "workloads", Removal.MANUAL: "manual"}
        yield addon.namespace, items.get(addon.removal, "release")
    if deletes_objects:
        yield from (
            _locate(each, addon.namespace) for each in addon.after if each["kind"] != "Namespace"
        )


def _locate(manifest: Manifest, default_namespace: str) -> tuple[str, str]:
    group, metadata = manifest["apiVersion"].rpartition("/")[0], manifest["metadata"]
    resource = f"{manifest['kind'].lower()}.{group}".rstrip(".")
    return metadata.get("namespace", default_namespace), f"{resource}/{metadata['name']}"
