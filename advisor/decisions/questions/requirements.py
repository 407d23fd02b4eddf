"""Questions about requirements and workload size."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.patches.suggested_buckets import build_rename_patch
from advisor.decisions.questions import keywords
from advisor.model.design import Design
from advisor.model.vocabulary import Environment

_STEP: Final = Step.WHAT_FOR


def _should_ask_running_hours(design: Design) -> bool:
    """Return whether to ask for running hours: outside production, or if already customized."""
    awake = type(design.workload).model_fields["hours_per_week"].default
    production = design.goals.environment == Environment.PRODUCTION
    return not production or design.workload.hours_per_week != awake


_GOALS: Final = (
    Decision(
        id="environment",
        path="goals.environment",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Environment",
        why=(
            "What the cluster is used for. About a dozen rules apply only to production, such as "
            "those for control plane redundancy and PodDisruptionBudgets. In other environments, "
            "those rules would only add cost."
        ),
        input=Input.CHOICE,
        source="k8s-advisor recommendation",
        options=(
            Option(
                "production",
                "Production",
                "k8s-advisor applies all of its rules, including those that require spare nodes "
                "and AZs, which add cost.",
                summary="All rules apply, including those that add cost",
            ),
            Option(
                "staging",
                "Staging",
                "Mirrors production so that you can test upgrades.",
                detail="Fewer rules apply than in production.",
            ),
            Option(
                "development",
                "Development",
                "Favors cost over availability.",
                detail="A single AZ and Spot capacity are acceptable.",
            ),
        ),
    ),
    Decision(
        id="availability-target",
        path="goals.availability_percent",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Availability target",
        why=(
            "The target sets a yearly downtime budget for your workloads, including planned "
            "maintenance. A single region cannot reliably deliver 99.99%. That target allows 53 "
            "minutes per year, but the October 2025 outage in us-east-1 alone lasted 14.5 hours."
        ),
        input=Input.CHOICE,
        source="availability model (data/availability.json)",
        options=(
            Option(
                99.0, "99% (3 d 16 h downtime/yr)", "One AZ is enough, and repairs can wait a day."
            ),
            Option(99.5, "99.5% (1 d 20 h downtime/yr)", "Allows for one long AZ outage per year."),
            Option(
                99.9,
                "99.9% (8 h 46 min downtime/yr)",
                "Requires two or three AZs with spare capacity.",
                detail="Achievable in one well-run region.",
            ),
            Option(
                99.95,
                "99.95% (4 h 23 min downtime/yr)",
                "Requires three AZs and tested upgrades.",
                detail="A major regional outage exceeds the budget.",
            ),
            Option(
                99.99,
                "99.99% (53 min downtime/yr)",
                "Requires a cluster and a copy of the data in a second region, which doubles the "
                "cost.",
            ),
        ),
    ),
    Decision(
        id="survive-zone-loss",
        path="goals.survive_zone_loss",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.HIGH_AVAILABILITY,
        essential=True,
        title="AZ failure tolerance",
        why=(
            "Whether the cluster must survive an Availability Zone outage. Doing so without "
            "new nodes requires 100% spare capacity with two AZs, or 50% with three. At least "
            "seven AZ outages have been reported since 2017, lasting up to 20 hours."
        ),
        input=Input.SWITCH,
        source="availability model (data/availability.json)",
        options=(
            Option(True, "Required"),
            Option(False, "Not required"),
        ),
    ),
    Decision(
        id="budget",
        path="goals.monthly_budget_usd",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.SAVINGS,
        essential=True,
        title="Monthly budget",
        why=(
            "The monthly cost estimate is checked against this amount after every change. "
            "Leave it empty for no limit."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=1_000_000,
        unit="USD/month",
        optional=True,
        source="k8s-advisor recommendation",
    ),
    Decision(
        id="name",
        path="name",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Cluster name",
        why=(
            "Used as the file name, the cluster name and the prefix of created resources. Use up "
            "to 63 lowercase letters, digits and hyphens."
        ),
        input=Input.TEXT,
        also=lambda design, name, _: build_rename_patch(design, name),
        one_way="A cluster cannot be renamed.",
        source="k8s-advisor recommendation",
    ),
    Decision(
        id="rpo",
        path="goals.rpo_minutes",
        step=_STEP,
        in_dialogue=True,
        title="Recovery point objective (RPO)",
        why=(
            "How many minutes of cluster state you can afford to lose. A restore loses "
            "everything written since the last etcd backup. kops backs up every 15 minutes, "
            "while kubeadm and Cluster API take no backups."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=525_600,
        unit="minutes",
        optional=True,
        source="kops docs operations/etcd_backup_restore_encryption",
    ),
    Decision(
        id="rto",
        path="goals.rto_minutes",
        step=_STEP,
        in_dialogue=True,
        title="Recovery time objective (RTO)",
        why=(
            "How many minutes a full restore may take. An etcd restore causes 15 to 60 minutes "
            "of API downtime. Moving to another region takes hours without a standby cluster. "
            "Untested procedures take longer."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=525_600,
        unit="minutes",
        optional=True,
        source="availability model (data/availability.json)",
    ),
    Decision(
        id="hours-per-week",
        path="workload.hours_per_week",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.SAVINGS,
        title="Node running hours per week",
        why=(
            "Scaling nodes to zero at night and on weekends saves money: nodes that run 60 hours "
            "per week cost about a third as much as always-on nodes. The control plane, volumes, "
            "load balancers, NAT gateways and commitments are still charged in full."
        ),
        input=Input.NUMBER,
        minimum=1,
        maximum=168,
        unit="hours/week",
        applies=_should_ask_running_hours,
        source="a week has 168 hours",
    ),
)


def _build_workload_size_decision(
    id_: str,
    field: str,
    title: str,
    why: str,
    unit: str,
    *,
    essential: bool = False,
    minimum: float = 0,
    maximum: float = 1_000_000,
    source: str = "k8s-advisor recommendation",
    shown_in: Step | None = None,
    search_terms: tuple[str, ...] = (),
) -> Decision:
    return Decision(
        id=id_,
        path=f"workload.{field}",
        step=_STEP,
        title=title,
        why=why,
        input=Input.NUMBER,
        unit=unit,
        minimum=minimum,
        maximum=maximum,
        essential=essential,
        source=source,
        shown_in=shown_in,
        keywords=search_terms,
    )


_RELEASED_WORKLOAD_DECISIONS: Final = (
    _build_workload_size_decision(
        "pods",
        "pods",
        "Size in pods",
        "The application pods that run at normal load. The peak and DaemonSets come on top. Small "
        "instances reach their pod limit before they run out of CPU. A t3.medium supports 17 pods, "
        "and DaemonSets use 5 to 8 of them. Kubernetes is tested with up to 150,000 pods.",
        "pods",
        essential=True,
        source="EKS user guide nodes/choosing-instance-type; Kubernetes docs cluster-large",
        search_terms=keywords.GROWTH,
    ),
    _build_workload_size_decision(
        "cpu-requests",
        "cpu_requests_vcpus",
        "Total CPU requests",
        "The sum of the CPU requests of all pods. The scheduler and autoscaler act on requests, "
        "not usage. This value and the peak load factor determine the worker capacity, which is "
        "usually the largest cost.",
        "vCPUs",
        essential=True,
    ),
    _build_workload_size_decision(
        "memory-requests",
        "memory_requests_gib",
        "Total memory requests",
        "The sum of the memory requests of all pods. It determines the instance family: C has 2 "
        "GiB per vCPU, M has 4 and R has 8. A node that runs out of memory kills pods, which has "
        "caused several published outages.",
        "GiB",
        essential=True,
        source="k8s.af NU.nl, Saltside, Blue Matador",
    ),
    _build_workload_size_decision(
        "peak-factor",
        "peak_factor",
        "Peak load factor",
        "Peak demand as a multiple of the total requests, so 1.5 means 50% more. The minimum "
        "node count must handle the peak during an AZ outage, because new nodes take 2 to 5 "
        "minutes and may fail to launch.",
        "times",
        essential=True,
        minimum=1,
        maximum=100,
        source="availability model (data/availability.json)",
    ),
    _build_workload_size_decision(
        "services",
        "services",
        "Kubernetes Service count",
        "Each Service uses an IP address from the Service CIDR, which cannot be expanded. "
        "kube-proxy in iptables mode slows down above about 1,000 Services.",
        "Services",
        source="EKS best practices scalability/cluster-services",
    ),
    _build_workload_size_decision(
        "stateful-gib",
        "stateful_gib",
        "Total persistent volume size",
        "The amount of data on persistent EBS volumes. Each volume ties its pod to one "
        "Availability Zone. The data size also determines how long a migration or restore takes.",
        "GiB",
        essential=True,
        maximum=100_000_000,
        source="2018 talk; cluster-autoscaler docs",
    ),
    _build_workload_size_decision(
        "stateful-volumes",
        "stateful_volumes",
        "Persistent volume count",
        "The number of EBS volumes that pods use. Instances of the sixth generation or older can "
        "attach at most 28 volumes and network interfaces combined. With 500 gp3 volumes, expect "
        "one volume to fail every 1 to 2 years.",
        "volumes",
        source="EBS CSI driver FAQ; availability model (data/availability.json)",
    ),
    _build_workload_size_decision(
        "ingress-traffic",
        "ingress_gb_month",
        "Inbound internet traffic",
        "Inbound data transfer is free, but load balancers charge for the data they process. "
        "This traffic adds to the load balancer capacity unit (LCU) cost.",
        "GB/month",
    ),
    _build_workload_size_decision(
        "egress-traffic",
        "egress_gb_month",
        "Outbound traffic to users",
        "Data transfer to the internet costs {internet_gb}/GB after the first 100 GB, and is "
        "often the second largest cost. The cost estimate excludes data transfer through an "
        "internal load balancer, which uses private connections.",
        "GB/month",
        essential=True,
        source="AWS price list",
    ),
    _build_workload_size_decision(
        "outbound-traffic",
        "outbound_gb_month",
        "Pod-initiated internet traffic",
        "Traffic from private nodes goes through a NAT gateway, which charges {nat_gb}/GB in "
        "addition to data transfer. Package mirrors and third-party APIs are the usual "
        "destinations.",
        "GB/month",
        source="AWS price list",
    ),
    _build_workload_size_decision(
        "image-pulls",
        "image_pull_gb_month",
        "Container image pull traffic",
        "Image layers come from S3 through the free gateway endpoint, or through the NAT gateway "
        "if there is no endpoint. The paid ECR endpoints carry only manifests and are intended "
        "for clusters without NAT.",
        "GB/month",
        source="EKS best practices cost/cost_opt_networking",
    ),
    _build_workload_size_decision(
        "east-west-traffic",
        "east_west_gb_month",
        "Pod-to-pod traffic",
        "Enter GB per month, or keep the estimate. A steady 1 MB/s is about 2,600 GB. With three "
        "AZs, two thirds of this traffic crosses AZs at {cross_az_gb}/GB in each direction. "
        "10 TB of cross-AZ traffic costs {cross_az_10_tb}/month.",
        "GB/month",
        shown_in=Step.INGRESS,
        source="EKS best practices cost/cost_opt_networking",
    ),
    _build_workload_size_decision(
        "log-volume",
        "log_gb_month",
        "Application log volume",
        "CloudWatch Logs charges {logs_gb}/GB for ingestion, far more than for storage. Debug "
        "logging that is left on is a common cause of unexpected cost.",
        "GB/month",
        source="AWS price list",
    ),
)

DECISIONS: Final = (
    *_GOALS,
    *(replace(each, in_dialogue=True) for each in _RELEASED_WORKLOAD_DECISIONS),
)
