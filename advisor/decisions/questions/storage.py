"""Questions about EBS and EFS storage for applications."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks, uses_kops
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.dependent_changes import Patch
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.queries.node_platforms import uses_auto_mode

_STEP: Final = Step.STORAGE


def _enable_snapshot_controller(design: Design) -> Patch:
    patch: Patch = {"addons.snapshot_controller": True}
    if uses_kops(design):
        patch["addons.cert_manager"] = True
    return patch


def _set_default_iops(design: Design) -> dict[str, int]:
    """The EBS CSI driver creates no io1 or io2 volume without IOPS, so start at gp3's baseline."""
    return {"storage.iops_per_volume": design.storage.iops_per_volume or 3000}


def _has_ebs_csi_driver(design: Design) -> bool:
    return design.storage.ebs_csi


DECISIONS: Final = (
    Decision(
        id="ebs-csi",
        path="storage.ebs_csi",
        step=_STEP,
        in_dialogue=True,
        title="EBS CSI driver",
        why=(
            "Pods need this driver to use EBS volumes. EKS 1.30 and later includes neither the "
            "driver nor a default StorageClass. PersistentVolumeClaims stay Pending until you "
            "add both."
        ),
        input=Input.SWITCH,
        applies=lambda d: is_eks(d) and not uses_auto_mode(d),
        source="EKS user guide storage/ebs-csi",
        options=(
            Option(True, "Enabled", "Adds one add-on with its own IAM role."),
            Option(
                False,
                "Disabled",
                "Suitable only for stateless clusters.",
                applies=lambda d: not d.workload.stateful_volumes,
                also={"storage.snapshots": False, "addons.snapshot_controller": False},
            ),
        ),
    ),
    Decision(
        id="volume-type",
        path="storage.volume_type",
        step=_STEP,
        in_dialogue=True,
        title="Default EBS volume type",
        why=(
            "gp3 costs up to 20% less than gp2 and includes 3,000 IOPS at any size. Each year, "
            "0.1% to 0.2% of gp3 volumes fail. io2 is 100 times more durable."
        ),
        input=Input.CHOICE,
        applies=_has_ebs_csi_driver,
        source=(
            "EKS best practices cost/cost_opt_storage; availability model (data/availability.json)"
        ),
        options=(
            Option("gp3", "gp3", "Inexpensive, and fast enough for almost all workloads."),
            Option(
                "io2",
                "io2",
                "For I/O-bound databases.",
                detail="You pay for all provisioned IOPS.",
                also=_set_default_iops,
            ),
            Option("io1", "io1", "Similar to io2, but less durable.", also=_set_default_iops),
            Option(
                "gp3a",
                "gp3a",
                "k8s-advisor has no bundled price for this type.",
                detail="Check that your EBS CSI driver supports this type.",
            ),
            Option(
                "io2a",
                "io2a",
                "Uses provisioned IOPS. k8s-advisor has no bundled price for this type.",
                detail="Check that your EBS CSI driver supports this type.",
                also=_set_default_iops,
            ),
            Option(
                "st1",
                "st1",
                "Low-cost throughput for data such as logs.",
                detail="Slow for small reads.",
            ),
            Option("sc1", "sc1", "The cheapest type, for rarely accessed data."),
            Option(
                "gp2",
                "gp2",
                "The former default.",
                detail="More expensive and slower than gp3.",
                history=True,
            ),
            Option("standard", "Magnetic", "Previous generation.", history=True),
        ),
    ),
    Decision(
        id="volume-encryption",
        path="storage.encrypted",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        title="EBS volume encryption",
        why=(
            "Encryption is free with the AWS managed key, and audits commonly require it. An "
            "existing volume cannot be encrypted in place."
        ),
        input=Input.SWITCH,
        applies=_has_ebs_csi_driver,
        source="checkov; EKS best practices security/data",
        options=(
            Option(
                True,
                "Enabled",
                "Free.",
                detail="A customer managed key costs {kms_key_month}/month.",
            ),
            Option(False, "Disabled", "Saves nothing and leaves data unencrypted."),
        ),
    ),
    Decision(
        id="volume-snapshots",
        path="storage.snapshots",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="EBS volume snapshots",
        why=(
            "A snapshot is the only copy of an unreplicated volume that survives the loss of its "
            "Availability Zone. Snapshots are incremental and cost {snapshot_gb_month}/GB-month "
            "for changed data."
        ),
        input=Input.SWITCH,
        applies=_has_ebs_csi_driver,
        source="STO-006; k8s.af Gravitational",
        options=(
            Option(
                True,
                "Enabled",
                "Adds some storage cost.",
                detail="Volumes can be restored in any AZ.",
                also=_enable_snapshot_controller,
            ),
            Option(
                False,
                "Disabled",
                "Suitable if the application replicates its own data.",
                also={"addons.snapshot_controller": False},
            ),
        ),
    ),
    Decision(
        id="efs",
        path="storage.efs",
        step=_STEP,
        in_dialogue=True,
        title="Shared file storage (EFS)",
        why=(
            "An EBS volume attaches to one node in one Availability Zone, so use EFS for files "
            "that many pods write. EFS costs about four times as much per GB and has millisecond "
            "latency."
        ),
        input=Input.SWITCH,
        source="EBS CSI driver multi-attach; STO-003",
        options=(
            Option(
                True, "Enabled", "Shared across all AZs, but slower and more expensive than EBS."
            ),
            Option(
                False, "Disabled", "Each volume has a single writer.", also={"storage.efs_gib": 0}
            ),
        ),
    ),
    Decision(
        id="efs-size",
        path="storage.efs_gib",
        step=_STEP,
        in_dialogue=True,
        title="EFS data size",
        why=(
            "EFS charges {efs_gb_month}/GB-month for stored data. Rarely accessed files can move "
            "to a storage class that costs a tenth as much."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000_000,
        unit="GiB",
        applies=lambda d: d.storage.efs,
        source="AWS price list",
    ),
)
