"""Export and import of the add-ons that kops installs, including DNS and autoscalers."""

from __future__ import annotations

from typing import Any, Final

from advisor.formats.exporting.draft import uses_load_balancer_controller
from advisor.formats.kops.capabilities import EXPANDERS, uses_external_dns
from advisor.formats.kops.draft import KopsExportContext, drop_none_values
from advisor.formats.kops.reader import KopsImportContext, read_dns_type
from advisor.formats.reader_context import DocumentView
from advisor.model.node_platforms import uses_karpenter
from advisor.model.vocabulary import (
    ApiDns,
    IngressController,
    Interruption,
    KarpenterHost,
    LoadBalancerController,
    NodeAutoscaler,
    ServiceDns,
)

_ANY_HOSTED_ZONE: Final = ["*"]
"""kops puts each ID into an ARN. The ID of the domain's hosted zone is not known offline."""


def build_addons(draft: KopsExportContext) -> dict[str, Any]:
    """Build the Cluster's add-on sections in a fixed order, cert-manager before its dependents."""
    return drop_none_values(
        {
            "kubeDNS": _build_kube_dns(draft),
            "cloudConfig": _build_cloud_config(draft),
            "certManager": _build_cert_manager(draft),
            "metricsServer": _build_metrics_server(draft),
            "awsLoadBalancerController": _build_load_balancer_controller(draft),
            "snapshotController": _build_snapshot_controller(draft),
            "podIdentityWebhook": _build_pod_identity_webhook(draft),
            "externalDns": _build_external_dns(draft),
            "clusterAutoscaler": _build_cluster_autoscaler(draft),
            "karpenter": _build_karpenter(draft),
            "nodeTerminationHandler": _build_node_termination_handler(draft),
        }
    )


def _build_kube_dns(draft: KopsExportContext) -> dict[str, Any]:
    dns = draft.design.network.dns
    found: dict[str, Any] = {"provider": "CoreDNS", "memoryLimit": f"{dns.memory_mib}Mi"}
    if dns.node_local:
        found["nodeLocalDNS"] = draft.with_comment(
            {"enabled": True},
            "network.dns.node_local",
            "Caches DNS on every node, reducing queries to the rate-limited VPC resolver.",
        )
    return found


def _build_cloud_config(draft: KopsExportContext) -> dict[str, Any]:
    found: dict[str, Any] = {
        "awsEBSCSIDriver": draft.with_comment(
            {"enabled": True}, "storage.ebs_csi", "Provides EBS volumes for pods. Required by kops."
        )
    }
    if draft.design.storage.default_class is None:
        found["manageStorageClasses"] = draft.with_comment(
            False,
            "storage.default_class",
            "The design has no default StorageClass, so kops installs none.",
        )
    return found


def _build_cert_manager(draft: KopsExportContext) -> Any:
    from advisor.formats.kops.installation import list_granted_addons

    if not draft.design.addons.cert_manager:
        return None
    reason = "Issues TLS certificates for webhooks. Five kops add-ons require it."
    settings: dict[str, Any] = {"enabled": True}
    if "cert-manager" in list_granted_addons(draft):
        settings["hostedZoneIDs"] = draft.with_comment(
            _ANY_HOSTED_ZONE,
            "load_balancing.tls",
            "Lets cert-manager write _acme-challenge TXT records in any hosted zone.",
        )
    return draft.with_comment(settings, "addons.cert_manager", reason)


def _build_metrics_server(draft: KopsExportContext) -> Any:
    if not draft.design.addons.metrics_server:
        return None
    insecure = draft.design.addons.metrics_server_insecure
    reason = "Provides CPU and memory metrics for pod autoscaling."
    return draft.with_comment(
        {"enabled": True, "insecure": insecure}, "addons.metrics_server", reason
    )


def _build_load_balancer_controller(draft: KopsExportContext) -> Any:
    from advisor.formats.kops.installation import resolve_kops_installation

    if not uses_load_balancer_controller(draft.design):
        return None
    reason = "Creates NLBs and ALBs for Services and Ingresses. Requires cert-manager."
    controller = {"enabled": True}
    # kops gives the controller the flag and the IAM permissions for AWS WAF only on request.
    if resolve_kops_installation(draft).protections.web_acl:
        controller["enableWAFv2"] = True
    return draft.with_comment(controller, "load_balancing.controller", reason)


def _build_snapshot_controller(draft: KopsExportContext) -> Any:
    if not draft.design.addons.snapshot_controller:
        return None
    reason = "Creates EBS snapshots from VolumeSnapshot objects. Requires cert-manager."
    return draft.with_comment({"enabled": True}, "addons.snapshot_controller", reason)


def _build_pod_identity_webhook(draft: KopsExportContext) -> Any:
    if not draft.design.addons.pod_identity_webhook:
        return None
    reason = "Injects IRSA credentials into pods whose service account has an IAM role."
    return draft.with_comment({"enabled": True}, "addons.pod_identity_webhook", reason)


def _build_external_dns(draft: KopsExportContext) -> Any:
    if not uses_external_dns(draft.design):
        return None
    reason = "Manages Route 53 records for Services and Ingresses."
    return draft.with_comment({"provider": "external-dns"}, "load_balancing.dns", reason)


def _build_cluster_autoscaler(draft: KopsExportContext) -> Any:
    if draft.design.autoscaling.engine != NodeAutoscaler.CLUSTER_AUTOSCALER:
        return None
    wanted = draft.design.autoscaling.cluster_autoscaler
    found = {
        "enabled": True,
        "expander": wanted.expander if wanted.expander in EXPANDERS else None,
        "balanceSimilarNodeGroups": wanted.balance_similar,
    }
    reason = (
        "Adds nodes for pending pods and removes idle nodes. kops selects a compatible version."
    )
    return draft.with_comment(drop_none_values(found), "autoscaling.engine", reason)


def _build_karpenter(draft: KopsExportContext) -> Any:
    if not uses_karpenter(draft.design):
        return None
    reason = "Launches nodes for pending pods. Requires IRSA."
    return draft.with_comment({"enabled": True}, "autoscaling.engine", reason)


def _build_node_termination_handler(draft: KopsExportContext) -> Any:
    path = "autoscaling.interruption"
    if uses_karpenter(draft.design):
        return draft.with_comment(
            {"enabled": False},
            path,
            "Disabled, because kops does not allow it together with Karpenter.",
        )
    if draft.design.autoscaling.interruption == Interruption.NODE_TERMINATION_HANDLER:
        return draft.with_comment(
            {"enabled": True, "enableSQSTerminationDraining": True},
            path,
            "Drains nodes before EC2 interrupts them, using an SQS queue and four EventBridge "
            "rules.",
        )
    return draft.with_comment(
        {"enabled": False},
        path,
        "Enabled by default in kops. Without it, interrupted nodes are not drained.",
    )


# Import


def read_addons(case: KopsImportContext) -> None:
    """Import the add-ons, load balancer controller, external DNS, storage and autoscalers."""
    spec = case.spec
    _read_addon_enabled_flag(case, "addons.cert_manager", spec.get("certManager"), "cert-manager")
    _read_addon_enabled_flag(
        case, "addons.metrics_server", spec.get("metricsServer"), "metrics-server"
    )
    measured = case.record.tree["addons"]["metrics_server"]
    reason = (
        "metrics-server is installed, so pod autoscaling is assumed to be on"
        if measured
        else ("metrics-server is not installed, so pod autoscaling is assumed to be off")
    )
    case.record.infer("autoscaling.hpa", measured, spec.get("metricsServer").place, reason)
    insecure = spec.get("metricsServer", "insecure")
    if insecure.flag() is not None:
        case.record.read("addons.metrics_server_insecure", insecure.flag(), insecure.place)
    snapshots = spec.get("snapshotController")
    _read_addon_enabled_flag(
        case, "addons.snapshot_controller", snapshots, "the snapshot controller"
    )
    identity = spec.get("podIdentityWebhook")
    _read_addon_enabled_flag(
        case, "addons.pod_identity_webhook", identity, "the Pod Identity Webhook"
    )
    _read_load_balancer_controller(case)
    _default_ingress_to_none(case)
    _read_external_dns(case)
    _read_storage(case)
    _read_autoscaling(case)


def _read_addon_enabled_flag(
    case: KopsImportContext, path: str, section: DocumentView, what: str
) -> None:
    case.flag(path, section.get("enabled"), False, f"kops does not install {what} by default")


def _read_load_balancer_controller(case: KopsImportContext) -> None:
    enabled = case.spec.get("awsLoadBalancerController", "enabled")
    # The flag only permits a web ACL. The objects of the load balancers show whether one is used.
    case.spec.get("awsLoadBalancerController", "enableWAFv2").mark_all_read()
    path = "load_balancing.controller"
    if enabled.flag():
        case.record.read(path, LoadBalancerController.AWS_LBC.value, enabled.place)
    else:
        reason = "the cloud controller manager creates load balancers for Services by default"
        case.record.default(path, LoadBalancerController.IN_TREE.value, reason, enabled.place)


def _default_ingress_to_none(case: KopsImportContext) -> None:
    """Record no ingress controller, unless the CNI import already found Cilium's Gateway API."""
    if "ingress" not in case.record.tree["load_balancing"]:
        reason = (
            "kops installs no ingress controller, and the manifest does not show one installed "
            "separately"
        )
        value = IngressController.NONE.value
        case.record.infer("load_balancing.ingress", value, None, reason)


def _read_external_dns(case: KopsImportContext) -> None:
    provider = case.spec.get("externalDns", "provider")
    path = "load_balancing.dns"
    if provider.text() == "external-dns":
        case.record.read(path, ServiceDns.EXTERNAL_DNS.value, provider.place)
        return
    if read_dns_type(case)[0] is ApiDns.NONE:
        reason = "without a hosted zone, kops creates no DNS records for Services"
    else:
        reason = "dns-controller creates DNS records only for annotated Services"
    case.record.infer(path, ServiceDns.MANUAL.value, provider.place, reason)


def _read_storage(case: KopsImportContext) -> None:
    config = case.spec.get("cloudConfig")
    driver = config.get("awsEBSCSIDriver")
    case.flag(
        "storage.ebs_csi",
        driver.get("enabled"),
        True,
        "kops installs the EBS CSI driver by default",
    )
    classes = config.get("manageStorageClasses")
    if classes.flag() is False:
        case.record.infer(
            "storage.default_class",
            None,
            classes.place,
            "manageStorageClasses is false, so kops installs no StorageClass",
        )


def _read_autoscaling(case: KopsImportContext) -> None:
    scaler, karpenter = case.spec.get("clusterAutoscaler"), case.spec.get("karpenter")
    on, built = scaler.get("enabled"), karpenter.get("enabled")
    if built.flag():
        case.record.read("autoscaling.engine", NodeAutoscaler.KARPENTER.value, built.place)
        reason = "kops runs Karpenter on the control plane nodes"
        host = KarpenterHost.CONTROL_PLANE.value
        case.record.infer("autoscaling.karpenter.runs_on", host, built.place, reason)
        if on.flag():
            reason = "Karpenter is also enabled, and a design supports only one node autoscaler"
            case.record.record_unsupported(on.place, True, reason)
    elif on.flag():
        case.record.read("autoscaling.engine", NodeAutoscaler.CLUSTER_AUTOSCALER.value, on.place)
        _read_cluster_autoscaler(case, scaler)
    else:
        reason = "neither clusterAutoscaler nor karpenter is enabled"
        case.record.default("autoscaling.engine", NodeAutoscaler.NONE.value, reason, on.place)
    _read_interruption_handling(case, by_karpenter=bool(built.flag()))


def _read_cluster_autoscaler(case: KopsImportContext, scaler: DocumentView) -> None:
    expander = scaler.get("expander")
    case.choose(
        "autoscaling.cluster_autoscaler.expander",
        expander,
        expander.word(),
        "random",
        "kops defaults to random",
        scaler,
    )
    case.flag(
        "autoscaling.cluster_autoscaler.balance_similar",
        scaler.get("balanceSimilarNodeGroups"),
        False,
        "kops does not balance similar node groups by default",
    )


def _read_interruption_handling(case: KopsImportContext, *, by_karpenter: bool) -> None:
    handler = case.spec.get("nodeTerminationHandler")
    enabled = handler.get("enabled")
    handler.get("enableSQSTerminationDraining")
    path = "autoscaling.interruption"
    if by_karpenter:
        reason = "Karpenter drains interrupted nodes"
        case.record.infer(path, Interruption.KARPENTER.value, enabled.place, reason)
    elif enabled.flag() is False:
        case.record.read(path, Interruption.NONE.value, enabled.place)
    else:
        value = Interruption.NODE_TERMINATION_HANDLER.value
        stated = value if enabled.flag() else None
        case.choose(
            path,
            enabled,
            stated,
            value,
            "kops installs Node Termination Handler by default",
            handler,
        )
