"""Decide what the export of an import sets up. An assumed value selects nothing.

Exporters take a design literally. They get the result of ``clear_stand_ins``, and a folder records
that result, so the record of any release says what its folder installs.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Final, NamedTuple

from advisor.addons.entries import load_entries
from advisor.addons.target import infer_target
from advisor.addons.variables import build_variables
from advisor.model import paths
from advisor.model.derived_fields import update_origin
from advisor.model.design import Design
from advisor.model.imported.assumed_fields import is_stand_in
from advisor.text import join_words


class _Selector(NamedTuple):
    """A field whose stand-in value ``on`` would make an export set something up."""

    path: str
    on: str | bool
    off: str | bool | None
    title: str = ""
    needed_by: tuple[str, ...] = ()
    """The fields whose chosen values do not work without it."""


_KIND: Final = "load_balancing.kind"
_INGRESS: Final = "load_balancing.ingress"
_CONTROLLER: Final = "load_balancing.controller"
_TLS: Final = "load_balancing.tls"
_DNS: Final = "load_balancing.dns"
_DOMAIN: Final = "load_balancing.domain"
_ENGINE: Final = "autoscaling.engine"
_CNI: Final = "network.cni"
_EBS_DRIVER: Final = "storage.ebs_csi"
_STORAGE_CLASS: Final = "storage.default_class"
_PRIVATE_PATH: Final = "control_plane.private_path"
_TRAFFIC: Final = (_INGRESS, _TLS, _DOMAIN)
_CLASS_SETTINGS: Final = ("storage.volume_type", "storage.binding_mode", "storage.encrypted")

_SELECTORS: Final = (
    _Selector("observability.metrics", "prometheus", "none", "Prometheus"),
    _Selector("observability.alerting", "external", "none", "", ("observability.metrics",)),
    _Selector("observability.logging", "cloudwatch", "none", "Fluent Bit"),
    _Selector("security.pod_security", "baseline", "none", "Pod Security labels"),
    _Selector(_INGRESS, "gateway-api-envoy", "none", "an ingress controller"),
    _Selector(_KIND, "nlb", "none", "", _TRAFFIC),
    _Selector(_TLS, "acm", "none", "an ACM certificate", _TRAFFIC),
    _Selector("load_balancing.access_logs", True, False, "", _TRAFFIC),
    _Selector(_CONTROLLER, "aws-lbc", "in-tree", "", (_INGRESS,)),
    _Selector(_DNS, "external-dns", "none"),
    _Selector(_DNS, "manual", "none", "", _TRAFFIC),
    _Selector("addons.cert_manager", True, False, "", ("addons.pod_identity_webhook", _TLS)),
    _Selector("addons.metrics_server", True, False, "", ("autoscaling.hpa", "autoscaling.vpa")),
    _Selector(_ENGINE, "cluster-autoscaler", "none", "a node autoscaler"),
    _Selector("autoscaling.interruption", "node-termination-handler", "none"),
    _Selector(_EBS_DRIVER, True, False, "the EBS CSI driver", (_STORAGE_CLASS,)),
    _Selector(_STORAGE_CLASS, "gp3", None, "a default StorageClass", _CLASS_SETTINGS),
    _Selector(_PRIVATE_PATH, "vpn", "none"),
)
SELECTING_FIELDS: Final = tuple(dict.fromkeys(selector.path for selector in _SELECTORS))

_RESTORED_WHEN_NEEDED: Final = (_KIND, _TLS, _STORAGE_CLASS, "observability.alerting")
"""A folder's design has these cleared, and a later answer in that design can need them."""

_ADDONS_BY_FIELD: Final = {
    _ENGINE: ("cluster-autoscaler", "karpenter"),
    _CONTROLLER: ("aws-load-balancer-controller",),
    _DNS: ("external-dns",),
    _CNI: ("cilium", "calico", "calico-crds", "flannel"),
}
"""These fields also shape node groups and networks, so an inferred value loses only its add-on."""
_DEVICE_PLUGINS: Final = (
    "nvidia-device-plugin", "neuron-device-plugin", "aws-efa-k8s-device-plugin",
)  # fmt: skip


def is_guess(design: Design, path: str) -> bool:
    """Return whether an import assumed the field, or only inferred it from a tag or a policy."""
    return is_stand_in(design, path) or path in design.origin.inferred


def list_essential_fields(design: Design, target: str) -> tuple[str, ...]:
    """Return the stand-ins that a new cluster needs, if ``target`` is not the imported tool."""
    origin = design.origin
    source = origin.location.format if origin.location else origin.tool
    if (source or design.provisioner.tool) == target and not origin.running:
        return ()
    return _EBS_DRIVER, _STORAGE_CLASS, _PRIVATE_PATH


def clear_stand_ins(design: Design, kept: Collection[str] = ()) -> Design:
    """Return ``design`` with its stand-ins turned off, except ``kept``. They stay assumed."""
    changes = {path: value for path, value in _choose_values(design) if path not in kept}
    if not changes:
        return design
    return update_origin(paths.replace(design, changes), assumed=design.origin.assumed | changes)


def list_uncleared_fields(design: Design) -> set[str]:
    """Return the selecting fields that ``clear_stand_ins`` leaves as they are."""
    return set(SELECTING_FIELDS).difference(dict(_choose_values(design)))


def _choose_values(design: Design) -> Iterator[tuple[str, str | bool | None]]:
    for selector in _SELECTORS:
        if not _can_clear(design, selector.path):
            continue
        value = paths.get(design, selector.path)
        if not any(_is_chosen(design, path) for path in selector.needed_by):
            if value == selector.on:
                yield selector.path, selector.off
        elif value == selector.off and selector.path in _RESTORED_WHEN_NEEDED:
            yield selector.path, selector.on


def _can_clear(design: Design, path: str) -> bool:
    return is_stand_in(design, path) if path in _ADDONS_BY_FIELD else is_guess(design, path)


def _is_chosen(design: Design, path: str) -> bool:
    return not is_guess(design, path) and paths.get(design, path) not in (None, False, "none")


def mark_external_addons(design: Design, unedited: Design, kept: Collection[str] = ()) -> Design:
    """Return ``design`` with the add-ons that the owner of its imported file installs, if anyone.

    ``unedited`` is the design of that file. The add-ons in ``kept`` stay with the export.
    """
    names = {*_DEVICE_PLUGINS, *_list_guessed_addons(design)}
    if _is_chosen(unedited, _DNS) and not design.load_balancing.domain:
        names.add("external-dns")  # the file installs it, and ours would ask for a domain
    names &= _list_addons(unedited) & _list_addons(design)
    return update_origin(design, external_addons=tuple(sorted(names.difference(kept))))


def list_kept_selections(design: Design, earlier: Design) -> frozenset[str]:
    """Return the fields and add-ons that ``design`` keeps in the folder that has ``earlier``."""
    fields = {
        selector.path
        for selector in _SELECTORS
        if _can_clear(design, selector.path) and paths.get(earlier, selector.path) == selector.on
    }
    return frozenset(fields | _list_addons(earlier))


def _list_addons(design: Design) -> set[str]:
    selected = load_entries().list_selected(build_variables(design, infer_target(design)))
    return set(selected).difference(design.origin.external_addons)


def _list_guessed_addons(design: Design) -> Iterator[str]:
    for path, names in _ADDONS_BY_FIELD.items():
        if is_guess(design, path):
            yield from names


def describe_selections(exported: Design) -> Iterator[str]:
    """Say what an export sets up and leaves out where its imported files were silent."""
    added = _list_titles(_list_addons(exported).intersection(_list_guessed_addons(exported)))
    omitted = []
    for selector in _SELECTORS:
        if not (selector.title and is_stand_in(exported, selector.path)):
            continue
        lacks_driver = selector.path == _STORAGE_CLASS and not exported.storage.ebs_csi
        if paths.get(exported, selector.path) == selector.off or lacks_driver:
            omitted.append(selector.title)
        elif selector.path not in _ADDONS_BY_FIELD:
            added.append(selector.title)
    if added:
        yield f"The export sets up {join_words(added)}, which the import did not find."
    if external := _list_titles(exported.origin.external_addons):
        yield f"The export leaves {join_words(external)} to your own configuration."
    if omitted:
        yield (
            f"The export leaves out {join_words(omitted)}, which the import did not find. To add "
            "one, set it in the design."
        )


def _list_titles(addons: Collection[str]) -> list[str]:
    return [load_entries().templates[name]["title"] for name in sorted(addons)]
