"""Leaves out of a new design what nothing uses, and what belongs to the owner of its VPC."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from advisor.addons.cluster import lacks_internet_egress
from advisor.decisions.conditions import has_load_balancer, is_eks, uses_kops
from advisor.decisions.decision import Value
from advisor.model import paths
from advisor.model.design import Design, cluster_exists
from advisor.model.queries.existing_egress import list_tables_without_gateway_endpoint
from advisor.model.vocabulary import Tls
from advisor.plan.provisioning import vpc_exists

FLOW_LOGS: Final = "network.flow_logs"
ENDPOINTS: Final = "network.endpoints"


def list_unused_addons(design: Design) -> list[str]:
    """Return the fields of the installed add-ons that only serve others, and have no user."""
    unused = []
    if design.addons.cert_manager and not _needs_cert_manager(design):
        unused.append("addons.cert_manager")
    if design.addons.snapshot_controller and not design.storage.snapshots:
        unused.append("addons.snapshot_controller")
    return unused


def remove_unused_addons(design: Design, keep: Collection[str]) -> Design:
    """Return ``design`` without the add-ons that nothing uses, except those in ``keep``."""
    changes = {path: False for path in list_unused_addons(design) if path not in keep}
    return paths.replace(design, changes) if changes else design


def _needs_cert_manager(design: Design) -> bool:
    """kops needs it for the webhooks of its add-ons. The Helm charts create their certificates."""
    if uses_kops(design) or (design.addons.pod_identity_webhook and not is_eks(design)):
        return True
    return has_load_balancer(design) and design.load_balancing.tls is Tls.CERT_MANAGER


def build_existing_vpc_settings(before: Design, after: Design) -> dict[str, Value]:
    """Return the settings of a new cluster that ``after`` places in an existing VPC."""
    settings: dict[str, Value] = {}
    if cluster_exists(after):
        return settings
    if vpc_exists(after) and not vpc_exists(before):
        # A flow log would record every other team's traffic, and only the owner can create it.
        settings[FLOW_LOGS] = False
    if _pulls_images_through_egress(after) and not _pulls_images_through_egress(before):
        settings[ENDPOINTS] = [name for name in after.network.endpoints if name != "s3"]
    return settings


def _pulls_images_through_egress(design: Design) -> bool:
    """No export changes an existing route table, so the estimate must not count on an endpoint."""
    return bool(list_tables_without_gateway_endpoint(design)) and not lacks_internet_egress(design)
