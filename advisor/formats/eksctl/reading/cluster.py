"""Reads the cluster settings and all other parts of an eksctl config."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from advisor.formats.aws.network_record import (
    RECORD_KEY,
    apply_network_record,
    parse_network_record,
)
from advisor.formats.eksctl.draft import (
    EksctlImportContext,
    get_default_kubernetes_version,
)
from advisor.formats.eksctl.reading.access import read_user_access
from advisor.formats.eksctl.reading.account import read_account
from advisor.formats.eksctl.reading.addons import read_addons
from advisor.formats.eksctl.reading.network import read_network
from advisor.formats.eksctl.reading.node_groups import read_node_groups
from advisor.formats.eksctl.reading.nodes import read_nodes
from advisor.formats.import_result import Place
from advisor.formats.reader_context import (
    DesignRecorder,
    DocumentView,
    find_unread_values,
    parse_addon_configuration,
    slugify_name,
)
from advisor.formats.yaml.documents import Tree
from advisor.model.sections.infrastructure import Placement
from advisor.model.vocabulary import (
    ControlPlaneLog,
    ControlPlaneTier,
    EksAuthMode,
    EtcdTopology,
    SupportType,
)

if TYPE_CHECKING:
    from advisor.catalog import Catalog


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
