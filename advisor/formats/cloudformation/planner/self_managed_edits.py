"""The edits of a self-managed stack that need a person besides the replacement of instances."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from advisor.catalog import Catalog
from advisor.changes.guards import find_disk_losses
from advisor.formats.cloudformation.tags import BOOTSTRAP_FOLDER
from advisor.formats.exporting.draft import uses_irsa
from advisor.formats.exporting.history import History
from advisor.formats.kubeadm.planner.steps import apply_kube_proxy_mode
from advisor.formats.steps.step import Consent, Mode, Notice, Once, Prose, Step
from advisor.model.design import Design
from advisor.versions import minor_version

_STARTS_ENCRYPTING: Final = (
    "If the cluster does not encrypt Secrets yet, its API servers cannot read the Secrets that "
    "their replacements write. Replace all control plane nodes in one run, at a quiet time. "
    "Existing Secrets are encrypted when they are next written."
)
_CHANGES_ISSUER: Final = (
    "This changes the issuer of service account tokens. The new control plane nodes reject the "
    "tokens of running pods until those are renewed. Replace all control plane nodes in one run, "
    "at a quiet time. Then restart the pods that use the Kubernetes API, starting with the CNI."
)
# etcd documentation, "Upgrade policy" and "Downgrade etcd from v3.6 to v3.5" (2027-01).
_CHANGES_ETCD_MINOR: Final = (
    "This can change the minor version of etcd, so check which one the members run. etcd moves by "
    "only one minor version at a time. Before a downgrade, run etcdctl downgrade enable with the "
    "target version. Otherwise the first replaced member cannot start."
)
_WITH_INSTANCE_STORE: Final = "instance store"


def announce_disruptions(design: Design, catalog: Catalog, history: History) -> Iterator[Notice]:
    """Yield warnings of the harm that the health checks between replacements cannot prevent."""
    # Turning the encryption off needs a new cluster.
    is_edited = history.track_field(design, "security.secrets_encryption")
    if is_edited and design.security.secrets_encryption:
        yield Notice(Prose(_STARTS_ENCRYPTING, Consent.PERSON))
    if history.track_derived(design, "token issuer", _get_issuer_store):
        yield Notice(Prose(_CHANGES_ISSUER, Consent.PERSON), _get_issuer_store(design))
    if history.track_derived(design, "etcd minor version", _get_etcd_minor):
        yield Notice(Prose(_CHANGES_ETCD_MINOR, Consent.PERSON), _get_etcd_minor(design))
    for group in _track_dropped_instance_store(design, catalog, history):
        text = f'This erases the instance store of any older nodes of node group "{group}".'
        yield Notice(Prose(text, Consent.PERSON))


def plan_kube_proxy_update(design: Design, history: History) -> Iterator[Step]:
    """Yield the step for another mode. It is in a ConfigMap, which new instances leave as it is."""
    if not history.track_field(design, "network.kube_proxy"):
        return
    when = Prose("Run these commands as root, once the control plane nodes are replaced.")
    yield Step(
        "Reconfigure kube-proxy",
        [when, *apply_kube_proxy_mode(design, f"{BOOTSTRAP_FOLDER}/init.yaml")],
        mode=Mode.MANUAL,
        once=Once("kube-proxy", design.network.kube_proxy),
    )


def _get_issuer_store(design: Design) -> str | None:
    return design.identity.discovery_store if uses_irsa(design) else None


def _get_etcd_minor(design: Design) -> str | None:
    """None stands for kubeadm's default."""
    return minor_version(design.etcd.version) if design.etcd.version else None


def _track_dropped_instance_store(design: Design, catalog: Catalog, history: History) -> list[str]:
    """The step that replaces the workers names only the groups that still have instance store."""
    if history.previous is not None:
        history.add_latest(_WITH_INSTANCE_STORE, find_disk_losses(history.previous, catalog))
    for group in find_disk_losses(design, catalog):
        history.track(_WITH_INSTANCE_STORE, group)
    return history.list_retired(_WITH_INSTANCE_STORE)
