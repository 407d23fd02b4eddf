"""Questions about etcd topology, storage and backups."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from advisor.decisions.conditions import build_tool_condition, is_eks, is_self_managed
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.etcd_maintenance import load_etcd_maintenance
from advisor.model.design import Design
from advisor.model.vocabulary import EtcdTopology, Tool, VolumeType

_STEP: Final = Step.ETCD
_TOOL_ALLOWS_EXTERNAL_ETCD: Final = build_tool_condition(
    Tool.KUBEADM, Tool.CLOUDFORMATION, Tool.CAPA, Tool.KUBE_AWS
)


def _has_external_etcd(design: Design) -> bool:
    return is_self_managed(design) and design.etcd.topology == EtcdTopology.DEDICATED


def _has_etcd_backups(design: Design) -> bool:
    return is_self_managed(design) and design.etcd.backup.enabled


def _supports_provisioned_iops(design: Design) -> bool:
    return is_self_managed(design) and design.etcd.volume.type in (
        VolumeType.GP3,
        VolumeType.IO1,
        VolumeType.IO2,
        VolumeType.GP3A,
        VolumeType.IO2A,
    )


def _make_default_iops_patcher(per_gib: int) -> Callable[[Design], dict[str, int]]:
    """Return a patch builder that sets io1 or io2 IOPS to the gp3 baseline, capped by size."""

    def patch_of(design: Design) -> dict[str, int]:
        volume = design.etcd.volume
        return {"etcd.volume.iops": volume.iops or min(3000, per_gib * volume.size_gib)}

    return patch_of


_TOPOLOGY_DECISIONS: Final = (
    Decision(
        id="etcd-topology",
        path="etcd.topology",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="etcd topology",
        why=(
            "Stacked etcd runs on the control plane nodes. External etcd runs on dedicated "
            "instances, which cost extra. With three control plane nodes, both topologies have "
            "almost the same API downtime."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        one_way=(
            "Moving etcd requires a new cluster or a tested member-by-member migration. kops "
            "cannot change the etcd topology."
        ),
        source="2018 talk; availability model (data/availability.json); kubernetes/kops#15168",
        options=(
            Option(
                "stacked",
                "Stacked",
                also=lambda d: {"etcd.members": d.control_plane.count, "etcd.zones": []},
                applies=is_self_managed,
            ),
            Option(
                "dedicated",
                "External",
                applies=lambda d: is_self_managed(d) and _TOOL_ALLOWS_EXTERNAL_ETCD(d),
            ),
            Option("managed", "Managed by AWS", applies=is_eks),
        ),
    ),
    Decision(
        id="etcd-members",
        path="etcd.members",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="etcd member count",
        why=(
            "etcd needs a majority of its members for quorum. Three or four members tolerate one "
            "failure, and five tolerate two. More members slow down writes, because each change "
            "is replicated to all of them."
        ),
        input=Input.CHOICE,
        applies=_has_external_etcd,
        one_way=(
            "With kops and CloudFormation, the count cannot shrink. CloudFormation also cannot "
            "add members to external etcd."
        ),
        source="etcd v3.6 docs faq; 2018 talk",
        options=(
            Option(1, "1 member"),
            Option(3, "3 members"),
            Option(5, "5 members"),
            Option(7, "7 members"),
        ),
    ),
    Decision(
        id="etcd-machine",
        path="etcd.instance_type",
        step=_STEP,
        in_dialogue=True,
        title="etcd instance type",
        why=(
            "Use 2 vCPUs and 8 GiB for up to 50 nodes, or 4 vCPUs and 16 GiB for up to 250. The "
            "database is memory-mapped, so memory must exceed the etcd storage quota."
        ),
        input=Input.CHOICE,
        options_from="instance-types",
        applies=_has_external_etcd,
        source="etcd v3.6 docs op-guide/hardware",
    ),
    Decision(
        id="etcd-zones",
        path="etcd.zones",
        step=_STEP,
        in_dialogue=True,
        title="etcd AZs",
        why=(
            "etcd members are spread round-robin across these Availability Zones. Select none to "
            "use the control plane AZs. Two AZs are no safer than one, because losing the AZ "
            "with the most members breaks quorum."
        ),
        input=Input.MANY,
        options_from="zones",
        applies=_has_external_etcd,
        one_way="An etcd volume cannot move to another AZ.",
        source="AZ-005; etcd v3.6 docs faq",
    ),
    Decision(
        id="etcd-database-size",
        path="etcd.expected_db_gib",
        step=_STEP,
        in_dialogue=True,
        title="Expected etcd database size",
        why=(
            "When the database reaches its quota (2 GiB by default, 8 GiB at most), etcd becomes "
            "read-only. A recommended design gets the quota and the memory for this size. Custom "
            "resources and events cause most of the growth."
        ),
        platform_notes={key: note for key, note in load_etcd_maintenance().items() if key != "eks"},
        input=Input.NUMBER,
        minimum=0,
        maximum=64,
        unit="GiB",
        optional=True,
        applies=is_self_managed,
        source="etcd v3.6 docs op-guide/maintenance",
    ),
)

_DISK: Final = (
    Decision(
        id="etcd-volume-type",
        path="etcd.volume.type",
        step=_STEP,
        in_dialogue=True,
        title="etcd volume type",
        why=(
            "etcd syncs every write to disk and needs a p99 latency below 10 ms. At 20 GiB, gp3 "
            "provides 3,000 IOPS and costs less than gp2, which provides only 100."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        source="etcd v3.6 docs faq; AWS EBS",
        options=(
            Option(
                "gp3",
                "gp3",
                "Includes 3,000 IOPS, which AWS designs the volume to deliver 99% of the time.",
            ),
            Option(
                "io2",
                "io2",
                "Has consistent latency and is 100 times more durable than gp3.",
                detail="You pay for all provisioned IOPS.",
                also=_make_default_iops_patcher(500),
            ),
            Option(
                "io1",
                "io1",
                "Charged per provisioned IOPS like io2, but no more durable than gp3.",
                detail="Prefer io2.",
                also=_make_default_iops_patcher(50),
            ),
            Option(
                "gp3a",
                "gp3a",
                "k8s-advisor has no bundled price for this type.",
                detail="Check that your provisioning tool supports this type.",
            ),
            Option(
                "io2a",
                "io2a",
                "Uses provisioned IOPS. k8s-advisor has no bundled price for this type.",
                also=_make_default_iops_patcher(500),
            ),
            Option(
                "gp2",
                "gp2",
                "Provides 3 IOPS per GiB, which is too slow at etcd volume sizes.",
                history=True,
            ),
            Option(
                "st1",
                "st1",
                "Throughput Optimized HDD.",
                detail="Unsuitable for etcd.",
                history=True,
            ),
            Option("sc1", "sc1", "Cold HDD.", detail="Unsuitable for etcd.", history=True),
            Option(
                "standard",
                "Magnetic",
                "Previous generation.",
                detail="Unsuitable for etcd.",
                history=True,
            ),
        ),
    ),
    Decision(
        id="etcd-volume-size",
        path="etcd.volume.size_gib",
        step=_STEP,
        in_dialogue=True,
        title="etcd volume size",
        why=(
            "Each volume stores the database (under 8 GiB), the write-ahead log and snapshots. "
            "kops defaults to 20 GiB and creates two volumes per member, one of them for events."
        ),
        input=Input.NUMBER,
        minimum=1,
        maximum=65_536,
        unit="GiB",
        applies=is_self_managed,
        one_way="An EBS volume can grow, but not shrink.",
        source="kops v1.36.2 pkg/model/master_volumes.go",
    ),
    Decision(
        id="etcd-iops",
        path="etcd.volume.iops",
        step=_STEP,
        in_dialogue=True,
        title="etcd volume IOPS",
        why=(
            "The etcd hardware guide recommends 3,600 IOPS for up to 50 nodes, 6,000 for up to "
            "250 and 8,000 for up to 1,000. On gp3, IOPS above the included 3,000 cost "
            "{gp3_1000_iops_month}/month per 1,000."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000_000,
        unit="IOPS",
        optional=True,
        applies=_supports_provisioned_iops,
        source="etcd v3.6 docs op-guide/hardware",
    ),
    Decision(
        id="etcd-encryption",
        path="etcd.volume.encrypted",
        step=_STEP,
        in_dialogue=True,
        title="etcd volume encryption",
        why=(
            "The etcd volumes contain every Secret in the cluster. kops creates unencrypted "
            "volumes unless the manifest enables encryption."
        ),
        input=Input.SWITCH,
        applies=is_self_managed,
        one_way=(
            "An existing volume cannot be encrypted in place. With kops, this requires a new "
            "cluster."
        ),
        source="kops docs etcd encryption; ONE-002",
        options=(
            Option(True, "Enabled", "Free with the AWS managed key."),
            Option(
                False, "Disabled", "No benefit.", detail="A copied snapshot exposes all Secrets."
            ),
        ),
    ),
)

_BACKUP: Final = (
    Decision(
        id="etcd-backup",
        path="etcd.backup.enabled",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="etcd backups",
        why=(
            "Without backups, losing a majority of the etcd volumes means losing the cluster. "
            "kops always backs up etcd. kubeadm and Cluster API take no backups by default."
        ),
        input=Input.SWITCH,
        applies=is_self_managed,
        source="2018 talk; etcd v3.6 docs op-guide/maintenance; k8s.af Nordstrom",
        options=(
            Option(True, "Enabled", "Lets you restore the cluster, for a few cents of S3 storage."),
            Option(
                False,
                "Disabled",
                "Suitable only if the cluster can be rebuilt from Git within an hour.",
            ),
        ),
    ),
    Decision(
        id="etcd-backup-interval",
        path="etcd.backup.interval_minutes",
        step=_STEP,
        in_dialogue=True,
        title="etcd backup interval",
        why=(
            "A restore loses everything written since the last backup. Keep the interval within "
            "your recovery point objective (RPO)."
        ),
        input=Input.NUMBER,
        minimum=1,
        maximum=10_080,
        unit="minutes",
        applies=_has_etcd_backups,
        source="kops docs operations/etcd_backup_restore_encryption",
    ),
    Decision(
        id="etcd-backup-versioned",
        path="etcd.backup.bucket_versioned",
        step=_STEP,
        in_dialogue=True,
        title="etcd backup bucket versioning",
        why=(
            "Without S3 Versioning, one bad sync or stolen access key can delete every backup at "
            "once. Versioning is a single bucket setting."
        ),
        input=Input.SWITCH,
        applies=_has_etcd_backups,
        source="kops docs aws.md",
        options=(
            Option(True, "Enabled", "Adds some storage cost for old versions."),
            Option(False, "Disabled", "A single mistake can delete all backups."),
        ),
    ),
    Decision(
        id="etcd-restore-drill",
        path="etcd.backup.restore_drill_days",
        step=_STEP,
        in_dialogue=True,
        title="Days since last etcd restore test",
        why=(
            "A practiced restore causes 15 to 60 minutes of API downtime, and an untested one "
            "takes much longer. k8s-advisor recommends a test every quarter."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=3_650,
        unit="days",
        optional=True,
        applies=_has_etcd_backups,
        source="k8s-advisor recommendation; kubernetes/kops#7054",
    ),
)

DECISIONS: Final = _TOPOLOGY_DECISIONS + _DISK + _BACKUP
