"""Every need that a user can state for a new cluster, in the order of the wizard's form.

The options of ``propose``, the arguments of the API and the MCP tool, the form's rows and the
questions of ``ask`` follow from ``NEEDS``. CONTRIBUTING.md shows how to add one.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.needs import (
    disruption,
    monitoring,
    need_settings,
    need_tests,
    regulated_settings,
    stated_pods,
)
from advisor.decisions.needs.need import Need, Parts, Question
from advisor.model.design import Workload, is_imported
from advisor.model.needs import first_needs
from advisor.model.needs.frameworks import FRAMEWORK_NAMES, name_frameworks
from advisor.model.needs.need_form import (
    FormField,
    Number,
    OneOf,
    Row,
    Scenarios,
    Switch,
)
from advisor.model.vocabulary import (
    Framework,
    IpFamily,
    NetworkAccess,
    Purchase,
    Tool,
    ZoneLossCapacity,
)
from advisor.text import pluralize

DEFAULT_PEAK_FACTOR: Final[float] = Workload.model_fields["peak_factor"].default
_ALL_WEEK: Final[int] = Workload.model_fields["hours_per_week"].default

_REQUESTS_ROW: Final = Row(
    "Requests",
    "The total CPU and memory requests of all pods. If you load manifests, their requests "
    "are used instead.",
)
_LARGEST_POD_ROW: Final = Row(
    "Largest pod", "The requests of the largest pod, which must fit on one node."
)
_GPU_WHY: Final = (
    "Do not count GPU pods in the Size field. GPU memory is in GiB, so enter 22.3 for a GPU that "
    "is sold as 24 GB."
)
_GPU_ROW: Final = Row("GPUs", _GPU_WHY)
_DISK_WHY: Final = (
    "NVMe space for additional pods, or for all pods if you enter their count. Pods select it "
    "with the label instance-store=nvme."
)
_DISK_ROW: Final = Row("Local disk", _DISK_WHY)
_LARGEST_POD_WHY: Final = (
    "One node must hold the largest pod, so it sets the smallest instance type. Leave it empty if "
    "the pods are of similar size, or if you loaded manifests."
)


NEEDS: Final[tuple[Need, ...]] = (
    Need(
        "environment",
        "--environment",
        first_needs.ENVIRONMENT.kind,
        "What the cluster is for (default: production, or development with --no-survive-zone "
        "and an availability target of at most 99).",
        first_needs.ENVIRONMENT.form,
        path="goals.environment",
    ),
    Need(
        "pods",
        "--pods",
        first_needs.PODS.kind,
        f"Number of pods (default: {first_needs.DEFAULT_PODS}).",
        first_needs.PODS.form,
        path="workload.pods",
        is_in_manifests=True,
    ),
    Need(
        "budget_usd",
        "--budget",
        first_needs.BUDGET.kind,
        "Maximum monthly cost.",
        first_needs.BUDGET.form,
        metavar="USD",
        path="goals.monthly_budget_usd",
    ),
    Need(
        "region",
        "--region",
        first_needs.REGION.kind,
        "AWS Region (default: from your settings, or eu-central-1).",
        first_needs.REGION.form,
        metavar="REGION",
        path="placement.region",
    ),
    Need(
        "network",
        "--network",
        first_needs.NETWORK.kind,
        "Private-api makes the Kubernetes API internal, and private also the ingress. Isolated "
        "also removes internet egress (default: public).",
        first_needs.NETWORK.form,
        default=NetworkAccess.PUBLIC,
        path="goals.network_access",
        question=Question(
            "network-access",
            "Network access",
            "How far the cluster must be separated from the internet. No recommendation gives "
            "this up, whatever it would save.",
            "EKS user guide clusters/private-clusters",
            options=(
                Option("public", "Public", "The API and the ingress may face the internet."),
                Option(
                    "private-api",
                    "Private API",
                    "Applications may face the internet.",
                    detail="The API is internal, so kubectl and CI pipelines need a VPN or a "
                    "similar path.",
                    also=need_settings.build_private_api_and_nodes_patch,
                ),
                Option(
                    "private",
                    "Private",
                    "The API and the ingress are internal, so you need a VPN or a similar path.",
                    also=need_settings.build_private_patch,
                ),
                Option(
                    "isolated",
                    "Isolated",
                    "Private, and without internet egress.",
                    detail="Nodes use VPC endpoints and mirrored container images.",
                    also=need_settings.build_isolated_patch,
                    # IPv6 subnets get an egress-only internet gateway.
                    applies=lambda design: design.network.ip_family == IpFamily.IPV4,
                ),
            ),
        ),
        test=need_tests.check_network_access,
        summary=lambda access: (
            "private API" if access is NetworkAccess.PRIVATE_API else f"{access} network"
        ),
    ),
    Need(
        "runs",
        "--runs",
        first_needs.RUNS.kind,
        "What runs on the cluster (default: services). Jobs, databases and GPU inference must not "
        "be evicted to save cost.",
        first_needs.RUNS.form,
        default=(),
        metavar="KIND",
        path="workload.runs",
        question=Question(
            "runs",
            "What runs here",
            "A NodePool that mainly runs jobs, databases or GPU inference consolidates only empty "
            "nodes. Spot is no default where an interruption would fail the work.",
            "Karpenter docs concepts/disruption",
            options=(
                Option("services", "Services", "Their pods can move to another node at any time."),
                Option("jobs", "Jobs", "They must finish, such as builds. An eviction ends them."),
                Option("databases", "Databases", "A replica is down while it moves."),
                Option("gpu-inference", "GPU inference", "A moved pod loads its model again."),
            ),
            compared=False,
        ),
        settings=disruption.set_what_runs,
        is_read_by_stages=True,
        summary=lambda kinds: f"runs {', '.join(kinds)}",
        is_in_manifests=True,
    ),
    Need(
        "compliance",
        "--compliance",
        first_needs.COMPLIANCE.kind,
        "Add the regulated baseline for PCI DSS, HIPAA or NIST 800-53: a private API, a year of "
        "encrypted logs, access logs, a WAF and GuardDuty on EKS (default: none).",
        first_needs.COMPLIANCE.form,
        default=(),
        metavar="FRAMEWORK",
        path="goals.compliance",
        question=Question(
            "compliance",
            "Regulated baseline",
            "Each framework adds the same settings: a private API, all control plane logs, flow "
            "logs, a year of retention, keys for logs and Secrets, access logs, deletion "
            "protection, a WAF and, on EKS, GuardDuty. They are only a part of what an audit "
            "requires.",
            "Security Hub controls; Prowler compliance mappings",
            options=(
                Option("pci", FRAMEWORK_NAMES[Framework.PCI], "For payment card data."),
                Option(
                    "hipaa",
                    FRAMEWORK_NAMES[Framework.HIPAA],
                    "For US health data.",
                    detail="It also needs a business associate addendum with AWS.",
                ),
                Option("nist", FRAMEWORK_NAMES[Framework.NIST], "For US federal systems."),
            ),
        ),
        settings=regulated_settings.set_frameworks,
        summary=lambda frameworks: f"regulated baseline for {name_frameworks(frameworks)}",
    ),
    Need(
        "aws_operates_nodes",
        "--aws-operates-nodes",
        first_needs.AWS_OPERATES_NODES.kind,
        "AWS should operate the nodes, which EKS Auto Mode does for a fee per instance.",
        first_needs.AWS_OPERATES_NODES.form,
        default=False,
        summary=lambda _: "AWS operates the nodes",
    ),
    Need(
        "steady_demand",
        "--steady-demand",
        first_needs.STEADY_DEMAND.kind,
        "Demand does not vary: a peak factor of 1, all week.",
        first_needs.STEADY_DEMAND.form,
        default=False,
    ),
    Need(
        "monitoring",
        "--monitoring",
        first_needs.MONITORING.kind,
        "Your team has no monitoring and logs yet, so choose, install and price them (default: "
        "the team has them).",
        first_needs.MONITORING.form,
        default=False,
        path="goals.needs_monitoring",
        question=Question(
            "monitoring",
            "Monitoring and logs",
            "Most teams already collect metrics and logs. If yours does not, the design gets a "
            "backend for each, which the export installs and the estimate includes.",
            options=(
                Option(False, "Already in place", "No backend is chosen for you."),
                Option(True, "Needed", "Backends are chosen for the platform and size."),
            ),
        ),
        settings=monitoring.set_backends,
        is_read_by_stages=True,
        summary=lambda _: "monitoring and logs included",
    ),
    Need(
        "tool",
        "--tool",
        OneOf(Tool, without=(Tool.KUBE_AWS,)),
        "Propose only designs for this provisioning tool.",
        FormField(
            Row(
                "Tool",
                "Show only designs that the selected tool can create. With Any, you choose the "
                "tool in Export.",
            ),
            placeholder="Any",
        ),
        path="provisioner.tool",
    ),
    Need(
        "vcpus",
        "--vcpus",
        Number(0, 10**6, "vCPUs"),
        "Total CPU requests, such as 16 or 2500m (default: estimated from --pods).",
        FormField(_REQUESTS_ROW, placeholder="estimate"),
        path="workload.cpu_requests_vcpus",
        is_in_manifests=True,
        argument_help="Total CPU requests (default: estimated from pods).",
    ),
    Need(
        "memory_gib",
        "--memory",
        Number(0, 10**7, "GiB"),
        "Total memory requests, such as 64Gi; a plain number is GiB (default: estimated from "
        "--pods).",
        FormField(_REQUESTS_ROW, placeholder="estimate"),
        path="workload.memory_requests_gib",
        is_in_manifests=True,
        argument_help="Total memory requests (default: estimated from pods).",
    ),
    Need(
        "largest_pod",
        "--largest-pod",
        Parts(
            (
                Need(
                    "largest_pod_vcpus",
                    "",
                    Number(0, need_settings.LARGEST_REQUEST, "vCPUs"),
                    "",
                    FormField(_LARGEST_POD_ROW, placeholder="average"),
                    path="goals.largest_pod_vcpus",
                    question=Question(
                        "largest-pod-cpu", "CPU request of the largest pod", _LARGEST_POD_WHY
                    ),
                    settings=stated_pods.follow("largest_pod_vcpus"),
                ),
                Need(
                    "largest_pod_gib",
                    "",
                    Number(0, need_settings.LARGEST_REQUEST, "GiB"),
                    "",
                    FormField(_LARGEST_POD_ROW, placeholder="average"),
                    path="goals.largest_pod_gib",
                    question=Question(
                        "largest-pod-memory", "Memory request of the largest pod", _LARGEST_POD_WHY
                    ),
                    settings=stated_pods.follow("largest_pod_gib"),
                ),
            ),
            example="4,24Gi",
        ),
        "Requests of the largest pod, such as 4,24Gi (default: an average pod).",
        metavar="CPU,MEMORY",
        test=need_tests.check_largest_pod,
        is_in_manifests=True,
        argument_help="The vCPUs and GiB that the largest pod requests.",
    ),
    Need(
        "gpus",
        "--gpus",
        Number(1, stated_pods.MOST_PODS, "GPUs", whole=True),
        "NVIDIA GPUs for further pods (default: none, or those of one pod).",
        FormField(_GPU_ROW, placeholder="none"),
        path="goals.gpus",
        question=Question("gpus", "GPUs", _GPU_WHY),
        settings=stated_pods.follow("gpus"),
        test=stated_pods.check_gpus,
        summary=lambda count: f"{count:,} {pluralize('GPU', count)}",
        is_in_manifests=True,
    ),
    Need(
        "gpu_memory_gib",
        "--gpu-memory",
        Number(1, need_settings.LARGEST_REQUEST, "GiB"),
        "Memory of each GPU, such as 40Gi or 24G (default: the cheapest GPU).",
        FormField(_GPU_ROW, placeholder="any", suffix="GiB each"),
        metavar="SIZE",
        path="goals.gpu_memory_gib",
        question=Question("gpu-memory", "Memory of each GPU", _GPU_WHY),
        settings=stated_pods.follow("gpu_memory_gib"),
        test=stated_pods.check_gpu_memory,
        summary=lambda gib: f"{round(gib, 1):,g} GiB of memory per GPU",
        is_in_manifests=True,
        argument_help="Memory of each GPU (default: the cheapest GPU).",
    ),
    Need(
        "gpus_per_pod",
        "--gpus-per-pod",
        Number(1, 8, "GPUs", whole=True),
        "GPUs that each of those pods needs on one node, as for a large model (default: 1).",
        FormField(_GPU_ROW, placeholder="1", suffix="per pod"),
        path="goals.gpus_per_pod",
        question=Question("gpus-per-pod", "GPUs of each pod", _GPU_WHY),
        settings=stated_pods.follow("gpus_per_pod"),
        test=stated_pods.check_gpus_per_pod,
        summary=lambda count: f"{count} {pluralize('GPU', count)} per pod",
        is_in_manifests=True,
    ),
    Need(
        "local_disk_gib",
        "--local-disk",
        Number(1, need_settings.LARGEST_REQUEST, "GiB"),
        "NVMe scratch space for each of --local-disk-pods, such as 500Gi (default: none). "
        "The nodes get the label instance-store=nvme.",
        FormField(_DISK_ROW, placeholder="none", suffix="GiB for"),
        metavar="SIZE",
        path="goals.local_disk_gib",
        question=Question("local-disk", "Local disk of each pod", _DISK_WHY),
        settings=stated_pods.follow("local_disk_gib"),
        test=stated_pods.check_local_disk,
        summary=lambda gib: f"{round(gib, 1):,g} GiB of local disk per pod",
        is_in_manifests=True,
        argument_help="NVMe scratch space for each of local_disk_pods (default: none).",
    ),
    Need(
        "local_disk_pods",
        "--local-disk-pods",
        Number(1, stated_pods.MOST_PODS, "pods", whole=True),
        "Further pods that need --local-disk, or the number of --pods if they all do (default: 1).",
        FormField(_DISK_ROW, placeholder="1"),
        path="goals.local_disk_pods",
        question=Question("local-disk-pods", "Pods with local disk", _DISK_WHY),
        settings=stated_pods.follow("local_disk_pods"),
        summary=lambda count: f"{count:,} {pluralize('pod', count)} with local disk",
        is_in_manifests=True,
    ),
    Need(
        "peak_factor",
        "--peak-factor",
        Number(1, 100, "times"),
        "Peak demand as a multiple of the requests, for stateless pods without an HPA "
        f"(default: {DEFAULT_PEAK_FACTOR}).",
        FormField(
            Row("Peak", "The cluster must be able to scale out to this multiple of the requests."),
            initial=DEFAULT_PEAK_FACTOR,
            suffix="times the requests",
        ),
        metavar="FACTOR",
        path="workload.peak_factor",
    ),
    Need(
        "hours_per_week",
        "--hours-per-week",
        Number(1, _ALL_WEEK, "hours/week", whole=True),
        f"Hours that the pods run. Node groups scale to zero in between (default: {_ALL_WEEK}).",
        FormField(
            Row(
                "Running time",
                f"A week has {_ALL_WEEK} hours. If you enter fewer, the worker nodes scale to zero "
                "for the others.",
            ),
            suffix="hours per week",
        ),
        default=_ALL_WEEK,
        metavar="HOURS",
        path="workload.hours_per_week",
    ),
    Need(
        "longest_run_hours",
        "--longest-run",
        Number(1, 720, "hours", whole=True),
        "Hours that the longest job runs. A node that is being replaced waits one hour longer.",
        FormField(
            Row(
                "Longest job",
                "Enter how long your longest job runs. Before a node is replaced, its jobs get "
                "that time plus an hour to finish.",
            ),
            placeholder="not set",
        ),
        metavar="HOURS",
        path="workload.longest_run_hours",
        question=Question(
            "longest-run",
            "Longest run of a job",
            "It sets the terminationGracePeriod of NodePools, after which a node's pods are "
            "deleted despite any PDB. If it is not set, Karpenter waits indefinitely for a "
            "protected job, and Auto Mode for 24 hours.",
            "Karpenter docs concepts/disruption",
        ),
        settings=disruption.set_longest_run,
        test=disruption.check_longest_run,
        is_read_by_stages=True,
        summary=lambda hours: f"jobs of up to {hours} h",
    ),
    Need(
        "survive_zone",
        "--survive-zone/--no-survive-zone",
        Switch(),
        "Require capacity for the peak when one AZ fails, or require nothing (default: an AZ "
        "outage must be survived, except in development).",
        FormField(
            Row(
                "AZ failure",
                '"Survive" adds spare nodes, so that the other AZs can take over. '
                "By default, development clusters accept the outage.",
            ),
            {"Default": None, "Survive": True, "Accept outage": False},
        ),
        path="goals.survive_zone_loss",
    ),
    Need(
        "zone_capacity",
        "--zone-capacity",
        OneOf(ZoneLossCapacity),
        "What the nodes that remain after an AZ outage must hold: the peak, the normal load, or "
        "nothing until new nodes start (default: normal in full-time production, unless only jobs "
        "run; else wait).",
        FormField(
            Row(
                "After outage",
                "The load that the other AZs must hold without new nodes. In production, the "
                "default is the normal load, not the peak.",
            ),
            placeholder="Default",
        ),
        path="goals.capacity_after_zone_loss",
    ),
    Need(
        "required_scenarios",
        "--survive",
        Scenarios(),
        "Also require that this failure scenario is survived, such as no-launches or spot. "
        "Repeatable. `whatif` shows every scenario.",
        FormField(
            Row(
                "Also survive",
                "Another failure that must leave the workloads and the API unaffected.",
            ),
            placeholder="Nothing else",
        ),
        default=(),
        metavar="SCENARIO",
        path="goals.required_scenarios",
        argument_help="Further failure scenarios to survive, such as no-launches.",
    ),
    Need(
        "availability_percent",
        "--availability",
        Number(90, 99.9999, "%"),
        "Leave out designs whose estimated availability, at assumed failure rates, is lower "
        "(default: 99.9, or 99 in development).",
        FormField(
            Row(
                "Availability",
                "The target is 99.9% by default, or 99% in development. Designs that cannot reach "
                "the target are left out.",
            ),
            placeholder="default",
        ),
        metavar="PERCENT",
        path="goals.availability_percent",
    ),
    Need(
        "control_plane_access",
        "--control-plane-access",
        Switch(),
        "You need API server flags or access to etcd, which rules out EKS.",
        FormField(
            Row("Control plane", "EKS does not let you set API server flags or access etcd."),
            {"Any": False, "I need flags or etcd access": True},
        ),
        default=False,
        path="goals.needs_control_plane_access",
        question=Question(
            "control-plane-access",
            "API server flags or access to etcd",
            "EKS does not let you set arbitrary API server flags, enable alpha features or connect "
            "to etcd. This is the usual reason to run the control plane yourself.",
            "EKS best practices reliability/controlplane",
            options=(
                Option(False, "Not needed", "AWS can run the control plane."),
                Option(
                    True,
                    "Needed",
                    "You run the API servers and etcd.",
                    also=need_settings.build_control_plane_access_patch,
                ),
            ),
            compared=False,
        ),
        test=need_tests.check_control_plane_access,
        is_read_by_stages=True,
        summary=lambda _: "API server flags or access to etcd",
    ),
    Need(
        "spot",
        "--spot/--no-spot",
        Switch(),
        "Allow Spot Instances for stateless pods (default: allow).",
        FormField(
            Row(
                "Spot",
                "Spot Instances cost less, but AWS can reclaim them with two minutes' notice.",
            )
        ),
        default=True,
        path="goals.allow_spot",
        question=Question(
            "spot",
            "Spot Instances",
            "Spot Instances cost less, but EC2 can reclaim them at two minutes' notice. Even if "
            "they are allowed, production gets them only to meet a budget.",
            "EKS best practices cost/cost_opt_compute",
            options=(
                Option(True, "Allowed", "Stateless pods may run on Spot Instances."),
                Option(
                    False,
                    "Never",
                    "Every node is On-Demand.",
                    also=need_settings.build_no_spot_patch,
                ),
            ),
        ),
        test=need_tests.check_no_spot,
        is_read_by_stages=True,
    ),
    Need(
        "graviton",
        "--graviton",
        Switch(),
        "Use arm64 nodes for pods that select no architecture. Their images must support arm64.",
        FormField(
            Row("CPU", "Graviton instances cost less, but need container images built for arm64."),
            {"amd64": False, "arm64 (Graviton)": True},
        ),
        default=False,
        path="goals.allow_graviton",
        question=Question(
            "graviton",
            "Graviton instances",
            "Graviton instances cost less than x86 instances of the same size. They need container "
            "images that are built for arm64.",
            "AWS price list",
            options=(
                Option(False, "Not allowed", "Container images need amd64."),
                Option(True, "Allowed", "Pods that select no architecture may run on arm64."),
            ),
        ),
    ),
    Need(
        "commitment",
        "--commitment",
        OneOf(Purchase),
        "Price non-Spot instances with this commitment: compute-savings-plan-1y, savings-plan-1y "
        "(EC2 Instance Savings Plan) or committed-1y (Reserved Instances). Use -3y instead of "
        "-1y for three years (default: on-demand).",
        FormField(Row("Commitment", "How you pay for the instances that are not Spot.")),
        default=Purchase.ON_DEMAND,
        metavar="PLAN",
        path="control_plane.purchase",
        argument_help="How you pay for the instances that are not Spot, such as savings-plan-1y.",
    ),
    Need(
        "node_fee_usd",
        "--node-fee",
        Number(0, 100_000, "USD/month"),
        "Monthly fee per worker node for licensed agents (default: none).",
        FormField(
            Row(
                "Agent fee",
                "License fees of monitoring or security agents, which favor fewer, larger nodes.",
            ),
            suffix="USD per node and month",
            placeholder="none",
        ),
        metavar="USD",
        path="workload.node_fee_usd",
    ),
)

_CLUSTER_EXISTS: Final = Decision(
    id="cluster-exists",
    path="origin.exists",
    step=Step.WHAT_FOR,
    compared=False,
    applies=lambda design: not is_imported(design),
    title="Cluster exists",
    why=(
        "A design file cannot know that it was deployed. Once the cluster exists, no "
        "recommendation changes its irreversible settings, tool, node platform or instance "
        "types. Node counts still follow the workload."
    ),
    input=Input.SWITCH,
    source="k8s-advisor recommendation",
    options=(
        Option(False, "Not created yet", "Everything that you did not answer can change."),
        Option(True, "Created", "What would replace the cluster or its nodes stays."),
    ),
)

DECISIONS: Final = (
    _CLUSTER_EXISTS,
    *(part.build_decision(part.question) for need in NEEDS for part in need.parts if part.question),
)


def parse_needs(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return the value of every need by name. Raises ``AdvisorError`` for an invalid one."""
    return {need.name: need.parse(arguments.get(need.name)) for need in NEEDS}


def list_implied_settings(answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings that the needs among ``answers`` imply. Both are by field path."""
    settings: dict[str, Any] = {}
    for need in NEEDS:
        if need.path in answers:
            settings |= need.list_implied_settings(answers[need.path])
    return settings
