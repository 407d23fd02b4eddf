"""CAPA coverage of the control plane and etcd."""

from __future__ import annotations

from typing import Final

from advisor.formats.capa import self_managed
from advisor.formats.capa.draft import (
    CapaDraft,
    control_plane_allows_all_zones,
    is_eks,
)
from advisor.formats.capa.self_managed import get_control_plane_max_surge
from advisor.formats.coverage import (
    INFORMS,
    CoverageTable,
    Field,
    Verdict,
    VerdictFunction,
    approximated,
    expressed,
    not_expressible,
    only_when,
)
from advisor.formats.exporting.common_coverage import (
    volume_throughput_verdict,
)
from advisor.formats.exporting.draft import has_api_load_balancer
from advisor.model.sections.infrastructure import Etcd, Volume
from advisor.model.vocabulary import (
    ApiDns,
    ControlPlaneTier,
    EtcdTopology,
    PrivatePath,
    Purchase,
    SupportType,
    VolumeType,
)
from advisor.plan.layout import count_stacked_control_plane_nodes
from advisor.plan.nodes.volumes import CAPA_MIN_VOLUME_GIB
from advisor.plan.provisioning import has_public_endpoint

_KCP: Final = "KubeadmControlPlane.spec"
KUBEADM_SPEC: Final = f"{_KCP}.kubeadmConfigSpec"
_MACHINE: Final = "AWSMachineTemplate.spec.template.spec"
_BALANCER: Final = "AWSCluster.spec.controlPlaneLoadBalancer"
_EKS: Final = "AWSManagedControlPlane.spec"
_REQUIRES_EKS: Final = not_expressible(
    "this setting requires EKS and is not exported, because this control plane is self-managed"
)
_BUY_SAVINGS_PLAN: Final = not_expressible(
    "buy the Savings Plan in your AWS account; it does not affect the manifests"
)
_REQUIRES_CLI_COMMAND: Final = not_expressible(
    "CAPA has no field for this setting; run the AWS CLI command in the export"
)
_EXACT_CRON_INTERVALS: Final = (
    1,
    2,
    3,
    4,
    5,
    6,
    10,
    12,
    15,
    20,
    30,
    60,
    120,
    180,
    240,
    360,
    480,
    720,
    1440,
)


def build_control_plane_coverage(draft: CapaDraft) -> CoverageTable:
    """Return the coverage of ``control_plane`` and ``etcd``."""
    path = only_when(
        lambda way: way not in (PrivatePath.NONE, PrivatePath.BASTION),
        not_expressible(
            "set up private access to the API, such as a VPN, separately; CAPA can create only a "
            "bastion host"
        ),
    )
    return {
        "control_plane.managed": expressed("Cluster.spec.controlPlaneRef"),
        "control_plane.private_path": path,
        **(
            _build_eks_control_plane_coverage(draft)
            if is_eks(draft.design)
            else _build_self_managed_coverage(draft)
        ),
    }


def assess_purchase_option(field: Field) -> Verdict:
    """Report a Savings Plan as a manual step, because manifests cannot buy one."""
    return INFORMS if field.value == Purchase.ON_DEMAND else _BUY_SAVINGS_PLAN


def _build_eks_control_plane_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD, _REQUIRES_CLI_COMMAND
        ),
        "control_plane.subnet_zones": only_when(
            bool,
            approximated(
                "", "CAPA keeps the subnets of a running control plane, but a new one gets them all"
            ),
        ),
        "control_plane.support_type": expressed(f"{_EKS}.upgradePolicy"),
        "control_plane.zonal_shift": only_when(bool, _REQUIRES_CLI_COMMAND),
        "control_plane.deletion_protection": only_when(bool, _REQUIRES_CLI_COMMAND),
        "control_plane.logs": only_when(len, expressed(f"{_EKS}.logging")),
        **_build_eks_endpoint_coverage(draft),
    }


def _build_eks_endpoint_coverage(draft: CapaDraft) -> CoverageTable:
    endpoint = draft.design.control_plane.endpoint
    public = has_public_endpoint(draft.design)
    access = f"{_EKS}.endpointAccess"
    opened: Verdict = expressed(f"{access}.public")
    if endpoint.public and not public:
        opened = approximated(
            f"{access}.public",
            "the public endpoint is disabled because no CIDR is allowed to use it",
        )
    ranges: Verdict = INFORMS
    if public:
        ranges = expressed(f"{access}.publicCIDRs") if endpoint.public_cidrs else INFORMS
    return {
        "control_plane.endpoint.public": opened,
        "control_plane.endpoint.private": expressed(f"{access}.private"),
        "control_plane.endpoint.public_cidrs": ranges,
    }


def _build_self_managed_coverage(draft: CapaDraft) -> CoverageTable:
    return {
        **_build_control_plane_node_coverage(draft),
        **_build_api_endpoint_coverage(draft),
        **_build_etcd_coverage(draft),
        **build_volume_coverage("etcd.volume", f"{_MACHINE}.nonRootVolumes[]"),
        **_build_etcd_backup_coverage(draft),
    }


def _build_control_plane_node_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    written = count_stacked_control_plane_nodes(design)
    count = (
        expressed(f"{_KCP}.replicas")
        if written == design.control_plane.count
        else approximated(
            f"{_KCP}.replicas",
            f"the export sets the control plane node count to {written}, because stacked etcd "
            f"needs an odd number",
        )
    )
    zones = INFORMS
    if not control_plane_allows_all_zones(design):
        zones = not_expressible(
            "the export cannot limit the control plane to these AZs; CAPA spreads it across "
            "every AZ that has a private subnet"
        )
    return {
        "control_plane.count": count,
        "control_plane.zones": zones,
        "control_plane.instance_type": expressed(f"{_MACHINE}.instanceType"),
        "control_plane.purchase": assess_purchase_option,
        "control_plane.spot": only_when(bool, expressed(f"{_MACHINE}.spotMarketOptions")),
        **build_volume_coverage("control_plane.root", f"{_MACHINE}.rootVolume"),
        "control_plane.max_surge": only_when(
            lambda asked: asked is not None,
            expressed(f"{_KCP}.rollout")
            if design.control_plane.max_surge == get_control_plane_max_surge(draft)
            else approximated(
                f"{_KCP}.rollout",
                f"the export sets maxSurge to {get_control_plane_max_surge(draft)}; Cluster API "
                f"allows only 1, or 0 with at least 3 control plane nodes",
            ),
        ),
        "control_plane.dedicated_apiservers": only_when(
            bool,
            not_expressible(
                "the export creates no dedicated API servers; every control plane node runs both "
                "the API server and etcd"
            ),
        ),
        "control_plane.tier": only_when(
            lambda tier: tier != ControlPlaneTier.STANDARD, _REQUIRES_EKS
        ),
        "control_plane.subnet_zones": INFORMS,
        "control_plane.support_type": only_when(
            lambda kind: kind != SupportType.STANDARD, _REQUIRES_EKS
        ),
        "control_plane.zonal_shift": only_when(bool, _REQUIRES_EKS),
        "control_plane.deletion_protection": only_when(bool, _REQUIRES_EKS),
        "control_plane.logs": only_when(
            len,
            not_expressible(
                "control plane logging requires EKS; ship the logs from the control plane nodes "
                "instead"
            ),
        ),
    }


def build_volume_coverage(prefix: str, target: str) -> CoverageTable:
    """Return the coverage of the volume fields under ``prefix``."""
    return {
        f"{prefix}.type": expressed(f"{target}.type"),
        f"{prefix}.size_gib": only_when(
            lambda size: size >= CAPA_MIN_VOLUME_GIB,
            expressed(f"{target}.size"),
            approximated(
                f"{target}.size",
                f"the export raises the volume size to the CAPA minimum of {CAPA_MIN_VOLUME_GIB} "
                f"GiB",
            ),
        ),
        f"{prefix}.iops": lambda field: assess_volume_iops(field, f"{target}.iops"),
        f"{prefix}.throughput_mibps": lambda field: volume_throughput_verdict(
            field, f"{target}.throughput"
        ),
        f"{prefix}.encrypted": expressed(f"{target}.encrypted"),
    }


def assess_volume_iops(field: Field, target: str) -> Verdict:
    """Assess a volume's IOPS, which are optional for gp3 and required for io1 and io2."""
    volume = field.owners[-1]
    assert isinstance(volume, Volume)
    if volume.type in (VolumeType.IO1, VolumeType.IO2, VolumeType.IO2A):
        if not field.value:
            return approximated(
                target,
                "the export sets 100 IOPS, because CAPA requires an IOPS value for this volume "
                "type",
            )
        return expressed(target)
    if field.value is None or volume.type not in (VolumeType.GP3, VolumeType.GP3A):
        return INFORMS
    return expressed(target)


def _build_api_endpoint_coverage(draft: CapaDraft) -> CoverageTable:
    design = draft.design
    balancer = expressed(f"{_BALANCER}.loadBalancerType")
    if not has_api_load_balancer(design):
        balancer = approximated(
            f"{_BALANCER}.loadBalancerType",
            "the export creates a Network Load Balancer, because nodes need a single API "
            "endpoint to join the cluster",
        )
    return {
        "control_plane.api_load_balancer": balancer,
        "control_plane.api_scheme": expressed(f"{_BALANCER}.scheme"),
        "control_plane.api_internal_through_load_balancer": only_when(
            bool,
            INFORMS,
            approximated(_BALANCER, "nodes always reach the API server through the load balancer"),
        ),
        "control_plane.api_cross_zone": expressed(f"{_BALANCER}.crossZoneLoadBalancing"),
        "control_plane.dns": lambda field: _assess_api_dns(field, draft),
        "control_plane.dns_zone": only_when(
            lambda _: self_managed.get_api_dns_name(draft) is not None,
            expressed(f"{KUBEADM_SPEC}.clusterConfiguration.apiServer.certSANs"),
        ),
        "control_plane.endpoint.public": expressed(f"{_BALANCER}.ingressRules")
        if design.control_plane.endpoint.public_cidrs
        else INFORMS,
        "control_plane.endpoint.public_cidrs": expressed(f"{_BALANCER}.ingressRules")
        if design.control_plane.endpoint.public
        else INFORMS,
    }


def _assess_api_dns(field: Field, draft: CapaDraft) -> Verdict:
    match field.value:
        case ApiDns.NONE:
            return INFORMS
        case ApiDns.GOSSIP:
            return not_expressible(
                "gossip DNS requires kops; use the DNS name of the load balancer"
            )
        case _ if self_managed.get_api_dns_name(draft):
            return approximated(
                f"{KUBEADM_SPEC}.clusterConfiguration.apiServer.certSANs",
                f"create the DNS record {self_managed.get_api_dns_name(draft)} and point it to "
                f"the load "
                f"balancer",
            )
        case _:
            return not_expressible("set control_plane.dns_zone to a valid lowercase domain name")


def _build_etcd_coverage(draft: CapaDraft) -> CoverageTable:
    etcd = draft.design.etcd
    local = f"{KUBEADM_SPEC}.clusterConfiguration.etcd.local"
    apart = not_expressible(
        "CAPA cannot create dedicated etcd nodes, so the export uses stacked etcd. To use an "
        "existing etcd cluster, set its endpoints and certificates in "
        "clusterConfiguration.etcd.external"
    )
    dedicated = etcd.topology == EtcdTopology.DEDICATED
    replicas = count_stacked_control_plane_nodes(draft.design)
    standard = Etcd.model_fields["election_timeout_ms"].default
    return {
        "etcd.topology": only_when(
            lambda topology: topology == EtcdTopology.STACKED, expressed(local), apart
        ),
        "etcd.members": only_when(
            lambda count: count == replicas,
            expressed(f"{_KCP}.replicas"),
            not_expressible(
                f"stacked etcd runs one member per control plane node ({replicas} in total)"
            ),
        ),
        "etcd.zones": only_when(lambda zones: zones and dedicated, apart),
        "etcd.instance_type": only_when(lambda _: dedicated, apart),
        "etcd.version": only_when(
            lambda version: version is not None,
            approximated(
                f"{local}.imageTag",
                "the export uses the first build of this etcd version's container image (tag "
                "suffix -0)",
            )
            if self_managed.get_etcd_image_tag(etcd.version)
            else not_expressible(
                "set a full etcd version (x.y.z); otherwise kubeadm uses its default version"
            ),
        ),
        "etcd.quota_gib": expressed(f"{local}.extraArgs"),
        "etcd.election_timeout_ms": only_when(
            lambda timeout: timeout != standard, expressed(f"{local}.extraArgs")
        ),
        "etcd.clusters[].name": _make_etcd_cluster_assessor(draft),
        "etcd.clusters[].backup_store": only_when(
            bool,
            not_expressible(
                "the export ignores this location and stores all etcd backups in one S3 bucket, "
                "with the cluster name as prefix"
            ),
        ),
    }


def _make_etcd_cluster_assessor(draft: CapaDraft) -> VerdictFunction:
    first = draft.design.etcd.clusters[0].name

    def assessor(field: Field) -> Verdict:
        if field.value == first:
            return INFORMS
        return not_expressible(
            "the export omits this setting, because kubeadm runs only one etcd cluster, with one "
            "volume per member"
        )

    return assessor


def _build_etcd_backup_coverage(draft: CapaDraft) -> CoverageTable:
    backup = draft.design.etcd.backup
    file = draft.file("etcd-backup")
    if not backup.enabled:
        return {}
    said = backup.interval_minutes in _EXACT_CRON_INTERVALS
    return {
        "etcd.backup.enabled": expressed(
            file,
            "the export includes a CronJob that saves etcd snapshots to S3; run the export's "
            "setup commands to install it",
        ),
        "etcd.backup.interval_minutes": expressed(f"{file}: spec.schedule")
        if said
        else approximated(
            f"{file}: spec.schedule",
            "the backup interval is rounded to an interval that a cron schedule can express",
        ),
        "etcd.backup.retention_days": only_when(
            bool,
            expressed(
                "prepare.sh",
                "a command in the export adds an S3 lifecycle rule that deletes etcd backups "
                "after the retention period",
            ),
        ),
        "etcd.backup.bucket_versioned": only_when(bool, expressed("prepare.sh")),
    }
