"""Export and import of the top-level ClusterConfig: IAM, access, encryption, logs and support."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Final

from advisor.addons.capacity import is_fargate_only
from advisor.formats.aws.network_record import (
    RECORD_COMMENT,
    RECORD_KEY,
    apply_network_record,
    build_network_record,
    parse_network_record,
)
from advisor.formats.aws.writing.auto_mode import list_built_in_node_pools
from advisor.formats.aws.writing.features import (
    TIERS,
    get_control_plane_log_retention,
    get_kubernetes_minor,
    get_secrets_key_arn,
)
from advisor.formats.aws.writing.installation import list_native_addons
from advisor.formats.aws.writing.pools import reject_windows_on_arm
from advisor.formats.eksctl import network
from advisor.formats.eksctl.access import build_access_entries, build_identity_providers
from advisor.formats.eksctl.access_reading import read_user_access
from advisor.formats.eksctl.account import add_account_settings, read_account
from advisor.formats.eksctl.addons import build_addons, build_addons_config, read_addons
from advisor.formats.eksctl.capabilities import needs_oidc_provider
from advisor.formats.eksctl.draft import (
    EksctlExportContext,
    EksctlImportContext,
    get_default_kubernetes_version,
)
from advisor.formats.eksctl.network import read_network
from advisor.formats.eksctl.node_groups import build_node_groups, read_node_groups
from advisor.formats.eksctl.nodes import (
    build_fargate_profiles,
    build_karpenter_discovery_tag,
    build_karpenter_section,
    read_nodes,
)
from advisor.formats.exporting.draft import (
    drop_none_values,
    uses_cluster_autoscaler,
    uses_load_balancer_controller,
)
from advisor.formats.import_result import Place
from advisor.formats.reader_context import (
    DesignRecorder,
    DocumentView,
    find_unread_values,
    parse_addon_configuration,
    slugify_name,
)
from advisor.formats.yaml.documents import Tree
from advisor.model.design import Design
from advisor.model.document import emit_yaml
from advisor.model.infrastructure import Placement
from advisor.model.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.vocabulary import (
    ControlPlaneLog,
    ControlPlaneTier,
    EksAuthMode,
    EtcdTopology,
    ServiceDns,
    SupportType,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog


@dataclass(frozen=True, slots=True)
class ControllerServiceAccount:
    """The service account and IAM policy of an in-cluster controller that calls AWS."""

    account: str
    policy: str
    """The key under eksctl's ``wellKnownPolicies``."""
    path: str
    """The design field that enables the controller."""
    why: str
    namespace: str = "kube-system"


def list_controllers_needing_iam(design: Design) -> tuple[ControllerServiceAccount, ...]:
    """Return the separately installed controllers that need IAM credentials."""
    found: list[ControllerServiceAccount] = []
    if is_fargate_only(design) and (design.identity.pod_identity or not design.identity.irsa):
        return ()  # Fargate has no Pod Identity, so they get IRSA roles from the add-on stack
    if uses_load_balancer_controller(design) and not uses_auto_mode(design):
        found.append(
            ControllerServiceAccount(
                "aws-load-balancer-controller",
                "awsLoadBalancerController",
                "load_balancing.controller",
                "IAM role for the AWS Load Balancer Controller.",
            )
        )
    if uses_cluster_autoscaler(design) and not uses_auto_mode(design):
        found.append(
            ControllerServiceAccount(
                "cluster-autoscaler",
                "autoScaler",
                "autoscaling.engine",
                "IAM role for Cluster Autoscaler.",
            )
        )
    by_chart = "external-dns" not in list_native_addons(design)
    if design.load_balancing.dns == ServiceDns.EXTERNAL_DNS and by_chart:
        found.append(
            ControllerServiceAccount(
                "external-dns",
                "externalDNS",
                "load_balancing.dns",
                "IAM role for external-dns.",
                namespace="external-dns",
            )
        )
    return tuple(found)


def build_iam(draft: EksctlExportContext) -> dict[str, Any]:
    """Build ``iam``, with an explicit ``withOIDC`` and a role for each controller."""
    needs = needs_oidc_provider(draft.design)
    if needs and not draft.design.identity.irsa:
        reason = (
            "eksctl requires IRSA to install Karpenter."
            if uses_karpenter(draft.design)
            else "The Amazon VPC CNI requires IRSA for IPv6."
        )
    else:
        reason = "Enables IAM roles for service accounts (IRSA)." if needs else "IRSA is not used."
    pod_identity = draft.design.identity.pod_identity
    found: dict[str, Any] = {"withOIDC": draft.with_comment(needs, "identity.irsa", reason)}
    wanted = list_controllers_needing_iam(draft.design)
    if pod_identity and wanted:
        found["podIdentityAssociations"] = [
            _build_pod_identity_association(draft, each) for each in wanted
        ]
    elif draft.design.identity.irsa and wanted:
        found["serviceAccounts"] = [_build_irsa_service_account(draft, each) for each in wanted]
    return found


def _build_pod_identity_association(
    draft: EksctlExportContext, each: ControllerServiceAccount
) -> dict[str, Any]:
    return {
        "namespace": each.namespace,
        "serviceAccountName": draft.with_comment(each.account, each.path, each.why),
        "wellKnownPolicies": {each.policy: True},
    }


def _build_irsa_service_account(
    draft: EksctlExportContext, each: ControllerServiceAccount
) -> dict[str, Any]:
    return {
        "metadata": {
            "name": draft.with_comment(each.account, each.path, each.why),
            "namespace": each.namespace,
        },
        "roleOnly": True,  # Helm creates the service account
        "wellKnownPolicies": {each.policy: True},
    }


def build_access_config(draft: EksctlExportContext) -> dict[str, Any]:
    """Build ``accessConfig``. EKS can change the mode only toward access entries."""
    mode = draft.design.identity.eks_auth_mode
    reason = (
        "Only access entries grant access to the cluster."
        if mode == EksAuthMode.API
        else "The aws-auth ConfigMap grants access to the cluster."
    )
    return drop_none_values(
        {
            "authenticationMode": draft.with_comment(str(mode), "identity.eks_auth_mode", reason),
            "bootstrapClusterCreatorAdminPermissions": True,
            "accessEntries": build_access_entries(draft.design) or None,
        }
    )


def build_upgrade_policy(draft: EksctlExportContext) -> dict[str, Any]:
    """Build ``upgradePolicy``. It is always set, because the default is paid extended support."""
    kind = draft.design.control_plane.support_type
    reason = (
        "EKS upgrades the cluster when standard support ends. The default, EXTENDED, costs six "
        "times as much from then on."
        if kind == SupportType.STANDARD
        else "The cluster fee rises sixfold when standard support ends."
    )
    return {"supportType": draft.with_comment(kind.upper(), "control_plane.support_type", reason)}


def build_control_plane_scaling(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``controlPlaneScalingConfig``, or return None for the standard tier."""
    tier = TIERS.get(draft.design.control_plane.tier)
    reason = "Provisioned Control Plane, charged per hour."
    return {"tier": draft.with_comment(tier, "control_plane.tier", reason)} if tier else None


def build_zonal_shift(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``zonalShiftConfig``, or return None if zonal shift is disabled."""
    if not draft.design.control_plane.zonal_shift:
        return None
    reason = "Allows traffic to be shifted away from an impaired AZ."
    return {"enabled": draft.with_comment(True, "control_plane.zonal_shift", reason)}


def build_secrets_encryption(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``secretsEncryption``, or return None to use the AWS owned key."""
    key = get_secrets_key_arn(draft.design)
    reason = "Encrypts Secrets with a customer managed KMS key. This cannot be undone."
    return {"keyARN": draft.with_comment(key, "security.kms_key", reason)} if key else None


def build_cloudwatch_logging(draft: EksctlExportContext) -> dict[str, Any] | None:
    """Build ``cloudWatch``, or return None if control plane logging is disabled."""
    kinds = sorted({str(kind) for kind in draft.design.control_plane.logs})
    if not kinds:
        return None
    days = get_control_plane_log_retention(draft.design)
    found = {
        "enableTypes": draft.with_comment(
            kinds, "control_plane.logs", "Control plane logs, charged per GB."
        ),
        "logRetentionInDays": draft.with_comment(
            days, "observability.log_retention_days", "By default, logs never expire."
        )
        if days
        else None,
    }
    return {"clusterLogging": drop_none_values(found)}


def build_cluster_config(draft: EksctlExportContext) -> dict[str, Any]:
    """Build the ``ClusterConfig`` document.

    Raises:
        ExportError: eksctl cannot create or use the VPC, or a node group has no suitable AMI.
    """
    network.validate_vpc(draft.design)
    for pool in draft.design.nodes.pools:
        reject_windows_on_arm(pool, draft.catalog)
    tree = {
        "apiVersion": "eksctl.io/v1alpha5",
        "kind": "ClusterConfig",
        "metadata": _build_metadata(draft),
        "availabilityZones": network.build_availability_zones(draft),
        "kubernetesNetworkConfig": network.build_kubernetes_network_config(draft),
        "remoteNetworkConfig": network.build_remote_network_config(draft),
        "vpc": network.build_vpc(draft),
        "privateCluster": network.build_private_cluster(draft),
        "iam": build_iam(draft),
        "accessConfig": build_access_config(draft),
        "identityProviders": build_identity_providers(draft),
        "upgradePolicy": build_upgrade_policy(draft),
        "controlPlaneScalingConfig": build_control_plane_scaling(draft),
        "zonalShiftConfig": build_zonal_shift(draft),
        "secretsEncryption": build_secrets_encryption(draft),
        "cloudWatch": build_cloudwatch_logging(draft),
        "addonsConfig": build_addons_config(draft),
        "addons": build_addons(draft) or None,
        "autoModeConfig": _build_auto_mode_config(draft),
        "karpenter": build_karpenter_section(draft),
        "fargateProfiles": build_fargate_profiles(draft),
    }
    groups = {} if uses_auto_mode(draft.design) else build_node_groups(draft)
    return add_account_settings(drop_none_values({**tree, **groups}), draft)


def _build_metadata(draft: EksctlExportContext) -> dict[str, Any]:
    design = draft.design
    reason = "Pinned so that eksctl's default does not apply. EKS selects the patch version."
    return drop_none_values(
        {
            "name": design.name,
            "region": draft.with_comment(
                design.placement.region, "placement.region", "AWS Region of the cluster."
            ),
            "version": draft.with_comment(
                get_kubernetes_minor(design), "kubernetes.version", reason
            ),
            "tags": build_karpenter_discovery_tag(draft),
            "annotations": _build_annotations(draft),
        }
    )


def _build_annotations(draft: EksctlExportContext) -> dict[str, Any] | None:
    record = build_network_record(draft.design)
    return record and {RECORD_KEY: draft.with_comment(emit_yaml(record), "", RECORD_COMMENT)}


def _build_auto_mode_config(draft: EksctlExportContext) -> dict[str, Any] | None:
    if not uses_auto_mode(draft.design):
        return None
    reason = (
        "EKS manages nodes, volumes and load balancers, for a fee on top of the instance price."
    )
    return {
        "enabled": draft.with_comment(True, "autoscaling.engine", reason),
        "nodePools": list_built_in_node_pools(draft),
    }


# Import

_TIERS: Final = {f"tier-{tier}": tier.value for tier in ControlPlaneTier} | {
    "standard": ControlPlaneTier.STANDARD.value
}
_ALL_LOGS: Final = ("all", "*")
_NO_DESIGN_FIELD_REASON: Final = "valid in eksctl, but the design has no equivalent field"


def read_config(documents: Sequence[Tree], catalog: Catalog, release: str) -> DesignRecorder:
    """Import the first ClusterConfig in a file, which is the only one that eksctl reads."""
    seen: set[Place] = set()
    record = DesignRecorder()
    case = EksctlImportContext(DocumentView(documents[0], (0,), seen), catalog, record, release)
    for key in ("apiVersion", "kind"):
        case.config.get(key)
    _read_metadata(case)
    _read_control_plane(case)
    read_network(case)
    read_access(case)
    read_addons(case)
    read_account(case)
    read_nodes(case, read_node_groups(case))
    if case.config.has("metadata", "annotations", RECORD_KEY):
        text = case.config.get("metadata", "annotations", RECORD_KEY)
        apply_network_record(
            record, parse_network_record(parse_addon_configuration(text.text()), text.place)
        )
    for place, value in find_unread_values(documents[0], (0,), seen):
        if value is not None:
            record.record_unsupported(place, value, _NO_DESIGN_FIELD_REASON)
    for i, document in enumerate(documents[1:], 1):
        record.record_unsupported((i,), document, "eksctl reads only the first document in a file")
    from advisor.formats.eksctl.to_resources import read_declarations  # exports do not need it

    read_declarations(case)
    return record


def _read_metadata(case: EksctlImportContext) -> None:
    metadata, record = case.config.get("metadata"), case.record
    name = metadata.get("name")
    stated = name.word() or ""
    found = slugify_name(stated)
    if found and found == stated:
        record.read("name", found, name.place)
    else:
        reason = (
            "normalized to lowercase letters, digits and hyphens"
            if found
            else "the config has no cluster name"
        )
        record.infer("name", found or "cluster", name.place, reason)
    region = metadata.get("region")
    if region.word():
        record.read("placement.region", region.word(), region.place)
    else:
        reason = "the config has no metadata.region"
        record.assume("placement.region", str(Placement().region), reason)
    record.infer("provisioner.tool", "eksctl", (0,), "the input is an eksctl config")
    record.infer("control_plane.managed", True, (0,), "eksctl creates EKS clusters")
    record.infer("etcd.topology", EtcdTopology.MANAGED.value, (0,), "EKS manages etcd")
    _read_kubernetes_version(case, metadata.get("version"))


def _read_kubernetes_version(case: EksctlImportContext, view: DocumentView) -> None:
    stated, path = view.word(), "kubernetes.version"
    if stated in (None, "auto"):
        default = get_default_kubernetes_version(case.catalog, case.release)
        reason = f"not set, and each eksctl release has its own default; assuming {default}"
        case.record.assume(path, default, reason, view.place)
    elif stated == "latest":
        newest = case.catalog.calendar.versions("eks")[-1]
        case.record.infer(path, newest, view.place, "the latest version that EKS offers")
    else:
        case.record.read(path, str(stated).removeprefix("v"), view.place)


def _read_control_plane(case: EksctlImportContext) -> None:
    config = case.config
    support = config.get("upgradePolicy", "supportType")
    kinds = {kind.upper(): kind.value for kind in SupportType}
    reason = "EKS defaults to EXTENDED"
    found = kinds.get(support.word() or "")
    case.choose("control_plane.support_type", support, found, SupportType.EXTENDED.value, reason)
    tier = config.get("controlPlaneScalingConfig", "tier")
    case.choose(
        "control_plane.tier",
        tier,
        _TIERS.get(tier.word() or ""),
        ControlPlaneTier.STANDARD.value,
        "EKS defaults to the standard tier",
    )
    shift = config.get("zonalShiftConfig", "enabled")
    case.flag("control_plane.zonal_shift", shift, False, "zonal shift is disabled by default")
    case.record.default(
        "control_plane.deletion_protection", False, "eksctl has no deletion protection field"
    )
    _read_control_plane_logs(case, config.get("cloudWatch", "clusterLogging"))
    key = config.get("secretsEncryption", "keyARN")
    case.choose(
        "security.secrets_encryption",
        key,
        True if key.word() else None,
        False,
        "no customer managed KMS key is set; EKS encrypts its disks with an AWS owned key",
    )
    if key.word():
        case.record.read("security.kms_key", key.word(), key.place)


def _read_control_plane_logs(case: EksctlImportContext, logging: DocumentView) -> None:
    view = logging.get("enableTypes")
    stated = view.texts()
    known = [log.value for log in ControlPlaneLog]
    if any(kind in _ALL_LOGS for kind in stated):
        case.record.read("control_plane.logs", known, view.place, "all log types are enabled")
    else:
        found = [kind for kind in stated if kind in known] or None
        case.choose(
            "control_plane.logs", view, found, [], "eksctl enables no control plane logs by default"
        )
    days = logging.get("logRetentionInDays")
    if days.whole():
        case.record.read("observability.log_retention_days", days.whole(), days.place)
    elif stated:
        reason = "CloudWatch logs never expire by default"
        case.record.default("observability.log_retention_days", None, reason, days.place)


_AGENT = "eks-pod-identity-agent"


def read_access(case: EksctlImportContext) -> None:
    """Import the authentication settings for users and pods."""
    config = case.config
    mode = config.get("accessConfig", "authenticationMode")
    known = {each.value for each in EksAuthMode}
    case.choose(
        "identity.eks_auth_mode",
        mode,
        mode.word() if mode.word() in known else None,
        EksAuthMode.API_AND_CONFIG_MAP.value,
        "eksctl defaults to API_AND_CONFIG_MAP",
    )
    stays = config.get("accessConfig", "bootstrapClusterCreatorAdminPermissions")
    if stays.flag() is False:  # if true, the access may since have been revoked
        case.record.read("identity.creator_admin", False, stays.place)
    read_user_access(case)
    oidc = config.get("iam", "withOIDC")
    case.flag("identity.irsa", oidc, False, "eksctl creates no IAM OIDC provider by default")
    _read_pod_identity(case)


def _read_pod_identity(case: EksctlImportContext) -> None:
    agent, path = case.addon(_AGENT), "identity.pod_identity"
    auto = case.config.get("addonsConfig", "autoApplyPodIdentityAssociations")
    associations = case.config.get("iam", "podIdentityAssociations")
    if agent is not None:
        case.record.read(path, True, agent.place)
    elif case.auto_mode and (auto.flag() or associations):
        place = auto.place if auto.flag() else associations.place
        case.record.infer(
            path, True, place, "Auto Mode includes the Pod Identity Agent, and the config uses it"
        )
    elif case.auto_mode:
        case.record.default(
            path, False, "Auto Mode includes the Pod Identity Agent, but the config does not use it"
        )
    else:
        case.record.default(path, False, f"eksctl does not install {_AGENT} by default")
