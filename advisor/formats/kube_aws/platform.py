"""Read the add-ons, identity, security, logging and storage settings of a kube-aws file."""

from __future__ import annotations

from advisor.formats.kube_aws.context import KubeAwsImportContext
from advisor.formats.reader_context import parse_cidr
from advisor.model.vocabulary import (
    Authorization,
    IngressController,
    Interruption,
    LoadBalancerController,
    LoadBalancerKind,
    Logging,
    Metrics,
    NodeAutoscaler,
    NodeUpgrade,
    PodSecurity,
    ServiceDns,
    UserAuthentication,
)


def read_platform(case: KubeAwsImportContext) -> None:
    """Read add-ons, access, logging, storage and Service load balancers."""
    _read_addons(case)
    _read_autoscaling(case)
    _read_identity(case)
    _read_security(case)
    _read_observability(case)
    _read_storage(case)
    _record_load_balancing_defaults(case)


def _read_addons(case: KubeAwsImportContext) -> None:
    metrics = case.root.get("addons", "metricsServer", "enabled")
    measured = case.flag(
        "addons.metrics_server", metrics, True, "kube-aws installs metrics-server by default"
    )
    case.record.default("addons.cert_manager", False, "kube-aws does not install cert-manager")
    reason = (
        f"the HPA needs metrics-server, which is {'installed' if measured else 'not installed'}"
    )
    case.record.infer("autoscaling.hpa", measured, metrics.place, reason)
    rescheduler = case.root.get("addons", "rescheduler", "enabled")
    if rescheduler:
        reason = "pod priority and preemption have replaced the rescheduler"
        case.record.record_unsupported(rescheduler.place, rescheduler.value, reason)


def _read_autoscaling(case: KubeAwsImportContext) -> None:
    scaler = case.root.get("addons", "clusterAutoscaler")
    enabled = scaler.get("enabled")
    word = NodeAutoscaler.CLUSTER_AUTOSCALER if enabled.flag() else NodeAutoscaler.NONE
    reason = "kube-aws installs no autoscaler by default"
    stated = word.value if enabled.flag() is not None else None
    case.choose("autoscaling.engine", enabled, stated, word.value, reason)
    expander = scaler.get("options", "expander")
    if enabled.flag() and expander.word():
        path = "autoscaling.cluster_autoscaler.expander"
        case.record.read(path, expander.word(), expander.place)
    drainer = case.root.get("experimental", "nodeDrainer", "enabled")
    on = drainer.flag() is True
    word_of = Interruption.NODE_TERMINATION_HANDLER if on else Interruption.NONE
    reason = (
        "the node drainer drains nodes that are replaced or interrupted"
        if on
        else "the node drainer is disabled"
    )
    case.record.infer("autoscaling.interruption", word_of.value, drainer.place, reason)
    reason = "CloudFormation performs rolling updates of the Auto Scaling groups"
    word_for = NodeUpgrade.ROLLING_UPDATE.value
    case.record.infer("upgrades.nodes", word_for, case.root.get("waitSignal").place, reason)


def _read_identity(case: KubeAwsImportContext) -> None:
    oidc = case.root.get("experimental", "oidc", "enabled")
    iam = case.get_first_set_key(
        ("kubernetes", "authentication", "awsIAM", "enabled"),
        ("kubeAwsPlugins", "awsIamAuthenticator", "enabled"),
    )
    path = "identity.authentication"
    if iam.flag():
        case.record.read(path, UserAuthentication.IAM.value, iam.place)
    elif oidc.flag():
        case.record.read(path, UserAuthentication.OIDC.value, oidc.place)
    else:
        reason = "kube-aws uses client certificates by default"
        case.record.default(path, UserAuthentication.CERTIFICATES.value, reason, oidc.place)
    rbac = case.root.get("experimental", "plugins", "rbac", "enabled")
    if rbac.flag() is False:
        word, reason = Authorization.ALWAYS_ALLOW, "RBAC is disabled"
        case.record.infer("identity.authorization", word.value, rbac.place, reason)
    else:
        stated = Authorization.RBAC.value if rbac.flag() else None
        reason = "kube-aws enables RBAC by default since v0.10"
        case.choose("identity.authorization", rbac, stated, Authorization.RBAC.value, reason)
    case.record.default("identity.irsa", False, "kube-aws does not support IRSA")


def _read_security(case: KubeAwsImportContext) -> None:
    secrets = case.root.get("kubernetes", "encryptionAtRest", "enabled")
    reason = "Secrets are not encrypted by default"
    case.flag("security.secrets_encryption", secrets, False, reason)
    audit = case.root.get("experimental", "auditLog", "enabled")
    case.flag("security.audit_log", audit, False, "audit logging is disabled by default")
    pods = case.root.get("experimental", "admission", "podSecurityPolicy", "enabled")
    reason = (
        "PodSecurityPolicy was removed from Kubernetes, and kube-aws has no other pod restrictions"
    )
    case.record.infer("security.pod_security", PodSecurity.NONE.value, pods.place, reason)
    ranges = case.root.get("sshAccessAllowedSourceCIDRs")
    found = [text for each in ranges.items() if (text := parse_cidr(each))]
    stated = found if isinstance(ranges.value, list) else None
    usual = [case.fact("default_open_cidr")]
    reason = "without sshAccessAllowedSourceCIDRs, any IP address is allowed"
    case.choose("security.ssh_cidrs", ranges, stated, usual, reason)


def _read_observability(case: KubeAwsImportContext) -> None:
    logs = case.root.get("cloudWatchLogging")
    enabled, days = logs.get("enabled"), logs.get("retentionInDays")
    word = Logging.CLOUDWATCH if enabled.flag() else Logging.NONE
    stated = word.value if enabled.flag() is not None else None
    reason = "kube-aws ships no logs by default"
    case.choose("observability.logging", enabled, stated, word.value, reason)
    if enabled.flag():
        path = "observability.log_retention_days"
        case.record_or_default(path, days, days.whole() or None, "default_log_retention_days")
    reason = "kube-aws installs no metrics storage"
    case.record.default("observability.metrics", Metrics.NONE.value, reason)


def _read_storage(case: KubeAwsImportContext) -> None:
    driver = case.root.get("experimental", "containerStorageInterface", "enabled")
    reason = "volumes use the in-tree EBS plugin, which Kubernetes has since removed"
    case.flag("storage.ebs_csi", driver, False, reason)
    shared = case.root.get("elasticFileSystemId")
    if shared.word():
        reason = "an existing EFS file system is mounted on every node"
        case.record.infer("storage.efs", True, shared.place, reason)


def _record_load_balancing_defaults(case: KubeAwsImportContext) -> None:
    record = case.record
    path, reason = (
        "load_balancing",
        "the in-tree cloud provider creates Classic Load Balancers for Services",
    )
    word = LoadBalancerController.IN_TREE.value
    record.default(f"{path}.controller", word, reason)
    record.assume(f"{path}.kind", LoadBalancerKind.CLB.value, reason)
    reason = (
        "kube-aws installs no ingress controller; one that you installed would not appear in the "
        "file"
    )
    record.default(f"{path}.ingress", IngressController.NONE.value, reason)
    reason = "kube-aws creates no DNS records for Services"
    record.default(f"{path}.dns", ServiceDns.MANUAL.value, reason)
