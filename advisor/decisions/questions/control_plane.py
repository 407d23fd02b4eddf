"""Questions about the control plane type, provisioning tool, version and instances."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks, is_self_managed
from advisor.decisions.decision import Decision, Input, Option, Step, Value
from advisor.decisions.etcd_maintenance import load_etcd_maintenance
from advisor.decisions.patches.dependent_changes import Patch
from advisor.decisions.patches.platform_switch import (
    build_switch_to_eks_patch,
    build_switch_to_self_managed_patch,
    make_tool_switch_patcher,
)
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import EtcdTopology, Tool
from advisor.versions import minor_version

_STEP: Final = Step.CONTROL_PLANE


def _sync_autoscaler_version(design: Design, version: Value, _: NodePool | None) -> Patch:
    if design.autoscaling.cluster_autoscaler.version is None:
        return {}
    minor = minor_version(str(version))
    return {"autoscaling.cluster_autoscaler.version": minor}


def _sync_etcd_with_node_count(design: Design, count: Value, _: NodePool | None) -> Patch:
    patch: Patch = {}
    if design.etcd.topology == EtcdTopology.STACKED:
        patch["etcd.members"] = count
    # Clear the AZ list, or the added members would all be placed in the AZs already listed.
    if count > len(set(design.control_plane.zones)):
        patch["control_plane.zones"] = []
    return patch


def _has_state_store(design: Design) -> bool:
    """Return whether the tool uses a state store, or one is left over from another tool."""
    used = design.provisioner.tool in (Tool.KOPS, Tool.CAPA)
    return is_self_managed(design) and (used or design.provisioner.state_store is not None)


_TYPE_AND_TOOL_DECISIONS: Final = (
    Decision(
        id="control-plane",
        path="control_plane.managed",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Control plane type",
        why=(
            "Who runs the control plane. With EKS, AWS operates it for {eks_month}/month. Running "
            "it yourself takes three instances, their volumes and a load balancer. A self-managed "
            "control plane allows any API server flag and any CNI, and has no extended support "
            "fee."
        ),
        input=Input.SWITCH,
        one_way=(
            "Switching requires a new cluster, because the API endpoint, etcd, certificates and "
            "OIDC issuer all change (kubernetes/kops#8560; kops and EKS documentation)."
        ),
        source="EKS user guide; 2018 talk; CP-012",
        options=(
            Option(True, "Amazon EKS", also=build_switch_to_eks_patch),
            Option(False, "Self-managed", also=build_switch_to_self_managed_patch),
        ),
    ),
    Decision(
        id="tool",
        path="provisioner.tool",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        keywords=("platform",),
        title="Provisioning tool",
        why=(
            "The tool that creates the cluster limits what you can configure and how you "
            "upgrade. For example, kops has no external etcd, eksctl has no deletion protection, "
            "and neither can create a regional NAT gateway."
        ),
        input=Input.CHOICE,
        one_way="Another tool creates its own cluster, instead of managing the one that runs.",
        source="2018 talk; export facts A-D",
        options=(
            Option(
                "kops",
                "kops",
                "Creates a complete self-managed cluster from one manifest, including etcd "
                "backups. Lags Kubernetes releases by a few months.",
                summary="Runs the whole cluster from one manifest",
                also=make_tool_switch_patcher(Tool.KOPS),
                applies=is_self_managed,
            ),
            Option(
                "eksctl",
                "eksctl",
                "The quickest way to create an EKS cluster. Validates its config file strictly "
                "and supports most settings, but not deletion protection.",
                summary="The shortest config file",
                also=make_tool_switch_patcher(Tool.EKSCTL),
                applies=is_eks,
            ),
            Option(
                "cloudformation",
                "CloudFormation",
                "Defines an EKS or self-managed cluster, and any new VPC, in one stack. It is the "
                "choice for external etcd. Changing a property such as the cluster name replaces "
                "the cluster.",
                summary="One stack, and AWS keeps its state",
                also=make_tool_switch_patcher(Tool.CLOUDFORMATION),
                applies=is_eks,
            ),
            Option(
                "terraform",
                "Terraform",
                "A good fit if you already use Terraform. You get plain resources in your own "
                "files and manage the state.",
                summary="Plain resources, and you keep the state",
                also=make_tool_switch_patcher(Tool.TERRAFORM),
                applies=is_eks,
            ),
            Option(
                "capa",
                "Cluster API",
                "Defines self-managed or EKS clusters as Kubernetes objects. Requires a "
                "management cluster. You set up the CNI and backups yourself.",
                summary="Needs a management cluster",
                also=make_tool_switch_patcher(Tool.CAPA),
            ),
            Option(
                "kubeadm",
                "kubeadm",
                "Gives full control. You script the instances, load balancer, certificates and "
                "upgrades.",
                summary="You create the instances and network",
                also=make_tool_switch_patcher(Tool.KUBEADM),
                applies=is_self_managed,
            ),
            Option(
                "kube-aws",
                "kube-aws",
                "Built for multi-master clusters in 2016. Unmaintained since September 2020.",
                summary="Unmaintained since 2020",
                also=make_tool_switch_patcher(Tool.KUBE_AWS),
                applies=is_self_managed,
                history=True,
            ),
        ),
    ),
    Decision(
        id="kubernetes-version",
        path="kubernetes.version",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Kubernetes version",
        why=(
            "Kubernetes releases three minor versions per year and supports each for 14 months, "
            "with no LTS release. Falling two years behind means six consecutive upgrades. On "
            "EKS, the fee rises from {eks_month} to {eks_extended_month}/month when standard "
            "support ends."
        ),
        input=Input.CHOICE,
        options_from="kubernetes-versions",
        also=_sync_autoscaler_version,
        one_way=(
            "Upgrades move one minor version at a time, and a downgrade requires a new cluster "
            "(EKS can roll back only within 7 days)."
        ),
        source="2018 talk; EKS user guide clusters/kubernetes-versions; endoflife.date",
    ),
    Decision(
        id="state-store",
        path="provisioner.state_store",
        step=_STEP,
        in_dialogue=True,
        compared=False,
        title="State store bucket",
        why=(
            "The S3 bucket in which kops keeps the cluster specification, certificates and etcd "
            "backups. The bucket must be private and belong to you. Example: s3://acme-kops-state."
        ),
        input=Input.TEXT,
        optional=True,
        applies=_has_state_store,
        one_way="In another state store, kops creates a second set of CAs for the same instances.",
        source="kops docs state",
    ),
)

_NODE_DECISIONS: Final = (
    Decision(
        id="control-plane-count",
        path="control_plane.count",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.HIGH_AVAILABILITY,
        essential=True,
        title="Control plane node count",
        why=(
            "With one node, the API is down during every rolling update and whenever that node "
            "fails. Three nodes in three AZs keep the API available during updates and node "
            "failures. Five nodes also tolerate two failures at once."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        also=_sync_etcd_with_node_count,
        one_way=(
            "With kops and CloudFormation, the count cannot shrink, because the tool deletes "
            "instances without taking them out of etcd."
        ),
        source="availability model (data/availability.json); 2018 talk",
        options=(
            Option(1, "1 node"),
            Option(3, "3 nodes"),
            Option(5, "5 nodes"),
        ),
    ),
    Decision(
        id="control-plane-zones",
        path="control_plane.zones",
        step=_STEP,
        in_dialogue=True,
        title="Control plane AZs",
        why=(
            "Control plane nodes are spread round-robin across these Availability Zones. Select "
            "none to use all cluster AZs. With only two AZs, one AZ holds two of the three etcd "
            "members, so its failure breaks quorum."
        ),
        input=Input.MANY,
        options_from="zones",
        applies=is_self_managed,
        one_way=(
            "An etcd volume cannot move to another AZ, and kops cannot change a member's "
            "instance group (kubernetes/kops#2069, #5567)."
        ),
        source="AZ-005; kops v1.36.2 validation cluster.go",
    ),
    Decision(
        id="control-plane-machine",
        path="control_plane.instance_type",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Control plane instance type",
        why=(
            "Size the instance by worker node count. The etcd hardware guide recommends 2 vCPUs "
            "for up to 50 nodes, 4 for up to 250 and 8 for up to 1,000, with 4 GiB of memory per "
            "vCPU. Burstable instances run out of CPU credits when the API is busiest."
        ),
        input=Input.CHOICE,
        options_from="instance-types",
        applies=is_self_managed,
        source="etcd v3.6 docs op-guide/hardware; k8s.af Civis",
    ),
    Decision(
        id="control-plane-purchase",
        path="control_plane.purchase",
        step=_STEP,
        in_dialogue=True,
        title="Control plane purchase option",
        why=(
            "Control plane nodes run all year, so a commitment is low risk. A 1-year commitment "
            "saves about a third, and a 3-year commitment saves more. Spot is not offered, "
            "because losing two of three nodes at once loses etcd quorum."
        ),
        input=Input.CHOICE,
        applies=is_self_managed,
        source="AWS price list; CP-004",
        options=(
            Option("on-demand", "On-Demand", "Full price, with no commitment."),
            Option(
                "savings-plan-1y",
                "EC2 Instance Savings Plan, 1 year",
                "Saves about a third on any size in this instance family.",
                detail="Charged even if unused. The cost estimate uses Reserved Instance rates.",
            ),
            Option(
                "savings-plan-3y",
                "EC2 Instance Savings Plan, 3 years",
                "Saves more than half, but commits you to this instance family for three years.",
                detail="The cost estimate uses Reserved Instance rates.",
            ),
            Option(
                "committed-1y",
                "Reserved Instances, 1 year",
                "Saves about a third.",
                detail="Charged even if unused, but can be resold.",
            ),
            Option(
                "committed-3y",
                "Reserved Instances, 3 years",
                "Saves more than half, but commits you to this instance family for three years.",
            ),
            Option(
                "compute-savings-plan-1y",
                "Compute Savings Plan, 1 year",
                "Costs about 25% less than On-Demand, in any instance family and region.",
            ),
            Option(
                "compute-savings-plan-3y",
                "Compute Savings Plan, 3 years",
                "Costs about 50% less than On-Demand, in any instance family and region.",
            ),
        ),
    ),
)

_EKS: Final = (
    Decision(
        id="support-type",
        path="control_plane.support_type",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="EKS upgrade policy",
        why=(
            "What happens when standard support for the Kubernetes version ends. The default is "
            "extended support, which raises the cluster fee from {eks_month} to "
            "{eks_extended_month}/month for up to a year. If you opt out, AWS upgrades the "
            "control plane automatically when standard support ends, but not nodes or add-ons."
        ),
        input=Input.CHOICE,
        applies=is_eks,
        source="EKS user guide clusters/kubernetes-versions-extended",
        options=(
            Option(
                "standard",
                "Standard support (auto-upgrade)",
                "No extra fee.",
                detail="AWS upgrades the control plane when support ends, even if you are not "
                "ready.",
            ),
            Option(
                "extended",
                "Extended support",
                "Adds 12 months of support for an extra {eks_surcharge_month}/month per cluster.",
            ),
        ),
    ),
    Decision(
        id="control-plane-tier",
        path="control_plane.tier",
        step=_STEP,
        in_dialogue=True,
        title="EKS control plane tier",
        why=(
            "The standard tier scales automatically and supports about 1,000 nodes or 50,000 "
            "pods. Provisioned tiers reserve capacity in advance, starting at an extra "
            "{tier_xl_month}/month."
        ),
        platform_notes={"eks": load_etcd_maintenance()["eks"]},
        input=Input.CHOICE,
        applies=is_eks,
        source="EKS best practices scalability; AWS price list",
        options=(
            Option(
                "standard",
                "Standard",
                "No extra charge.",
                detail="The control plane scales automatically, but lags behind load spikes.",
            ),
            Option("xl", "XL", "Adds {tier_xl_month}/month."),
            Option("2xl", "2XL", "Adds {tier_2xl_month}/month."),
            Option("4xl", "4XL", "Adds {tier_4xl_month}/month."),
            Option("8xl", "8XL", "Adds {tier_8xl_month}/month."),
        ),
    ),
    Decision(
        id="zonal-shift",
        path="control_plane.zonal_shift",
        step=_STEP,
        in_dialogue=True,
        title="Zonal shift",
        why=(
            "Zonal shift removes an impaired Availability Zone from load balancers and cordons "
            "its nodes for up to 72 hours, at no charge. It helps only if the remaining AZs can "
            "handle the load."
        ),
        input=Input.SWITCH,
        applies=is_eks,
        source="EKS user guide clusters/zone-shift",
        options=(
            Option(
                True,
                "Enabled",
                "Free.",
                detail="Moves traffic out of an impaired AZ within minutes. Pods are not evicted.",
            ),
            Option(
                False,
                "Disabled",
                "During an AZ outage, you must identify the impaired AZ and move traffic away "
                "from it manually.",
            ),
        ),
    ),
    Decision(
        id="deletion-protection",
        path="control_plane.deletion_protection",
        step=_STEP,
        in_dialogue=True,
        title="Cluster deletion protection",
        why=(
            "Prevents accidental deletion of the cluster. Spotify, for example, has deleted "
            "production clusters by mistake. Protection is free, and one API call disables it "
            "when you do want to delete the cluster."
        ),
        input=Input.SWITCH,
        applies=is_eks,
        source="k8s.af Spotify; PRW",
        options=(
            Option(
                True,
                "Enabled",
                "Free. eksctl has no setting for it, so you enable it with one AWS API call.",
            ),
            Option(
                False,
                "Disabled",
                "Suitable for short-lived clusters that a pipeline creates and deletes.",
            ),
        ),
    ),
)

DECISIONS: Final = _TYPE_AND_TOOL_DECISIONS + _NODE_DECISIONS + _EKS
