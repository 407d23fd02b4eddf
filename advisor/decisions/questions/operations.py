"""Questions about upgrades, quotas and workload backups."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks, is_self_managed
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.questions.team_option import TEAM_OPTION
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.queries.team_addons import installs_velero
from advisor.model.vocabulary import AMI_UPDATE_INTERVAL

_STEP: Final = Step.OPERATIONS


_UPGRADES: Final = (
    Decision(
        id="minors-per-year",
        path="upgrades.minors_per_year",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Minor version upgrades per year",
        why=(
            "Kubernetes releases a minor version every 15 weeks and supports it for 14 months, "
            "with no LTS release. You need three upgrades per year to keep up. With two, the "
            "cluster eventually falls out of support."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=12,
        unit="upgrades/year",
        source="2018 talk; EKS best practices upgrades",
    ),
    Decision(
        id="upgrade-strategy",
        path="upgrades.strategy",
        step=_STEP,
        in_dialogue=True,
        title="Cluster upgrade strategy",
        why=(
            "An in-place upgrade moves one minor version at a time and is hard to roll back. A "
            "blue/green upgrade uses a second cluster that you can test and abandon, and proves "
            "that you can rebuild."
        ),
        input=Input.CHOICE,
        source="EKS user guide clusters/update-cluster; UPG-004",
        options=(
            Option(
                "in-place",
                "In-place",
                "No second cluster to pay for, but rollback is limited (on EKS, to 7 days after "
                "the upgrade).",
            ),
            Option(
                "blue-green",
                "Blue/green",
                "You can roll back at any time.",
                detail="Costs double for a few days, and you must migrate state.",
            ),
        ),
    ),
    Decision(
        id="node-upgrades",
        path="upgrades.nodes",
        step=_STEP,
        in_dialogue=True,
        title="Node upgrade method",
        why=(
            "A control plane upgrade does not upgrade worker nodes. The kubelet can be up to "
            "three minor versions older than the control plane, but never newer. Except on Auto "
            f"Mode, patch them {AMI_UPDATE_INTERVAL}, as the export's README describes."
        ),
        input=Input.CHOICE,
        source="2018 talk; EKS user guide nodes/update-workers",
        options=(
            Option(
                "rolling-update",
                "Rolling update",
                "You run one command in the provisioning tool, which drains nodes one at a time.",
                applies=lambda d: not uses_auto_mode(d),
            ),
            Option(
                "managed",
                "Managed node group update",
                "You start an update of each node group, and EKS drains and replaces its nodes.",
                detail="The update fails if a PodDisruptionBudget blocks it for 15 minutes.",
                applies=is_eks,
            ),
            Option(
                "drift",
                "Drift (Karpenter, Auto Mode)",
                "Karpenter replaces nodes when you update its pinned AMI. Auto Mode needs no step.",
                detail="Both keep to the disruption budgets that you set.",
                applies=lambda d: uses_karpenter(d) or uses_auto_mode(d),
            ),
            Option(
                "none",
                "None",
                "Worker nodes stay on the old version until you replace them manually.",
            ),
        ),
    ),
    Decision(
        id="rolls-per-year",
        path="upgrades.rolls_per_year",
        step=_STEP,
        in_dialogue=True,
        title="Control plane updates per year",
        why=(
            "Minor versions, patches and new AMIs add up to about 12 rolling updates per year. "
            "With a single control plane node, each one causes 6 minutes of API downtime."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=365,
        unit="updates/year",
        applies=is_self_managed,
        source="availability model (data/availability.json)",
    ),
    Decision(
        id="vcpu-quota",
        path="quotas.on_demand_vcpus",
        step=_STEP,
        in_dialogue=True,
        title="On-Demand vCPU quota",
        why=(
            "The On-Demand vCPU quota of your AWS account. New accounts start with 5 vCPUs, and "
            "Spot has a separate quota. Request the same quota in a failover region before you "
            "need it."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000_000,
        unit="vCPUs",
        optional=True,
        source="EKS best practices scalability/quotas",
    ),
)

_ADDONS: Final = (
    Decision(
        id="object-backup",
        path="platform.backup_tool",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Kubernetes resource and volume backups",
        why=(
            "An etcd backup can only restore the whole cluster, and EKS does not provide one. "
            "Velero and AWS Backup can restore a single namespace, to the same or another "
            "cluster."
        ),
        input=Input.SWITCH,
        source="aws/containers-roadmap#591; k8s.af Spotify",
        options=(
            Option(
                True,
                "Enabled (Velero or AWS Backup)",
                "Adds some storage cost.",
                detail="Test restores regularly.",
                also={"platform.backup_provider": "velero"},
            ),
            Option(
                False,
                "Disabled",
                "Suitable if all resources are in Git and no volume has important data.",
            ),
        ),
    ),
    Decision(
        id="backup-provider",
        path="platform.backup_provider",
        step=_STEP,
        title="Backup tool",
        why=(
            "The export can install Velero with a daily schedule. Leave it out if your team "
            "already has a way to back up Kubernetes resources."
        ),
        input=Input.CHOICE,
        applies=lambda d: d.platform.backup_tool,
        also=lambda *_: {"platform.backup_tool": True},
        source="Velero plugin for AWS, setup",
        options=(
            Option("velero", "Velero", "Needs an S3 bucket, which the export creates."),
            TEAM_OPTION,
        ),
    ),
    Decision(
        id="backup-bucket",
        path="platform.backup_bucket",
        step=_STEP,
        in_dialogue=True,
        title="Backup bucket",
        why=(
            "The S3 bucket in which Velero stores Kubernetes resources. Bucket names are global, "
            "so include your organization's name. Keep the bucket when you delete the cluster."
        ),
        input=Input.TEXT,
        optional=True,
        compared=False,
        applies=installs_velero,
        source="Velero plugin for AWS, setup",
    ),
    Decision(
        id="image-registry",
        path="security.image_registry",
        step=_STEP,
        in_dialogue=True,
        title="Container image mirror",
        why=(
            "Nodes without internet egress cannot pull add-on images from public registries. "
            "Enter a registry that has one path for each upstream registry, such as "
            "REGISTRY/quay.io. An ECR pull through cache can provide this."
        ),
        input=Input.TEXT,
        optional=True,
        compared=False,
        applies=lambda d: d.security.image_mirror,
        source="Amazon ECR user guide, pull through cache rules",
    ),
)

DECISIONS: Final = _UPGRADES + _ADDONS
