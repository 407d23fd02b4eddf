"""Exports EKS add-ons and controllers, including their IAM permissions."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.aws.writing.addons.configuration import (
    build_coredns_values,
    build_kube_proxy_values,
    build_vpc_cni_values,
)
from advisor.formats.aws.writing.addons.installation import configure_eks_addon, list_native_addons
from advisor.formats.aws.writing.addons.selection import list_optional_addons
from advisor.formats.aws.writing.network.stack_network import name_pod_subnets
from advisor.formats.aws.writing.pod_networking import add_eni_configs
from advisor.formats.eksctl.capabilities import get_node_group_form
from advisor.formats.eksctl.draft import EksctlExportContext
from advisor.formats.eksctl.network_stack import (
    format_output_placeholder,
)
from advisor.formats.eksctl.permissions import build_addon_iam
from advisor.formats.exporting.comments import CommentedValue
from advisor.formats.exporting.draft import uses_ipv6
from advisor.model.documents.document import emit_yaml
from advisor.model.queries.node_platforms import uses_auto_mode

_AGENT: Final = "eks-pod-identity-agent"


def format_addon_path(name: str) -> str:
    """Return the path of an add-on in the config."""
    return f"addons[{name}]"


def build_addons_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``addonsConfig``, the settings that apply to all add-ons."""
    found: dict[str, Any] = {}
    if draft.design.identity.pod_identity:
        found["autoApplyPodIdentityAssociations"] = draft.with_comment(
            True, "identity.pod_identity", "Gives each add-on the IAM role that EKS recommends."
        )
    if not draft.design.addons.metrics_server or "metrics-server" not in list_native_addons(
        draft.design
    ):
        found["disableDefaultAddons"] = draft.with_comment(
            True, "addons.metrics_server", "Stops eksctl from installing metrics-server by default."
        )
    return found or None


def build_addons(draft: EksctlExportContext) -> list[dict[str, Any]]:
    """Build ``addons``. Auto Mode already includes networking, DNS and EBS volumes."""
    optional = [
        _build_addon_entry(draft, draft.with_comment(each.name, each.path, each.why))
        for each in list_optional_addons(draft, get_node_group_form)
    ]
    if uses_auto_mode(draft.design):
        return optional
    return [*build_core_addons(draft), *optional]


def build_core_addons(draft: EksctlExportContext) -> list[dict[str, Any]]:
    """Build the add-ons that must exist before node groups can join."""
    design = draft.design
    cni = (
        f"Amazon VPC CNI: pods get {'IPv6' if uses_ipv6(design) else 'IP'} addresses from the VPC."
    )
    names = name_pod_subnets(design)
    cni_values = add_eni_configs(
        build_vpc_cni_values(design), design, lambda s: format_output_placeholder(names[s])
    )
    found = [
        _build_addon_entry(draft, draft.with_comment("vpc-cni", "network.cni", cni), cni_values),
        _build_addon_entry(
            draft,
            draft.with_comment("coredns", "network.dns.replicas", "Cluster DNS."),
            build_coredns_values(design.network.dns),
        ),
        _build_addon_entry(
            draft,
            draft.with_comment(
                "kube-proxy", "network.kube_proxy", "Routes Service traffic on every node."
            ),
            build_kube_proxy_values(design),
        ),
    ]
    if design.identity.pod_identity:
        reason = "Provides IAM credentials to pods. eksctl does not install it by default."
        found.append(
            _build_addon_entry(draft, draft.with_comment(_AGENT, "identity.pod_identity", reason))
        )
    return found


def _build_addon_entry(
    draft: EksctlExportContext, name: CommentedValue, values: dict[str, Any] | None = None
) -> dict[str, Any]:
    values = configure_eks_addon(draft, name.value, values)
    configuration = {"configurationValues": emit_yaml(values)} if values else {}
    return {"name": name, **configuration, **build_addon_iam(draft, name.value)}
