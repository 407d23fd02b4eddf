"""Questions about metrics, logs, alerts and tracing."""

from __future__ import annotations

from typing import Final

from advisor.decisions.conditions import is_eks
from advisor.decisions.decision import Decision, Input, Option, Step
from advisor.decisions.questions import keywords
from advisor.decisions.questions.team_option import TEAM_OPTION
from advisor.model.design import Design

_STEP: Final = Step.OBSERVABILITY


def _uses_licensed_agents(design: Design) -> bool:
    tools = design.observability
    has_vendor = "vendor" in (tools.metrics, tools.logging, tools.tracing)
    return has_vendor or design.workload.node_fee_usd is not None


DECISIONS: Final = (
    Decision(
        id="metrics",
        path="observability.metrics",
        step=_STEP,
        in_dialogue=True,
        essential=True,
        title="Metrics backend",
        why=(
            "Almost all Kubernetes components expose metrics in Prometheus format. The main "
            "choice is who operates the metrics store."
        ),
        input=Input.CHOICE,
        source="2018 talk; k8s-advisor recommendation",
        options=(
            Option(
                "prometheus",
                "Self-managed Prometheus",
                "No fees and widely supported.",
                detail="You manage memory, storage and upgrades, and Prometheus goes down with "
                "the cluster.",
            ),
            Option(
                "managed-prometheus",
                "Amazon Managed Prometheus",
                "AWS operates it outside the cluster.",
                detail="Charged per sample. The export installs no Grafana.",
            ),
            Option(
                "cloudwatch",
                "CloudWatch Container Insights",
                "Needs one agent.",
                detail="Charged per observation, which is expensive with many pods.",
            ),
            Option(
                "vendor",
                "Third-party vendor",
                "Keeps all telemetry in one place.",
                detail="Usually charged per host.",
            ),
            Option("none", "None", "You learn about problems from your users."),
            TEAM_OPTION,
        ),
    ),
    Decision(
        id="logging",
        path="observability.logging",
        step=_STEP,
        in_dialogue=True,
        title="Logging backend",
        why=(
            "Logs stored on a node are lost with the node. Ingestion costs more than storage: "
            "CloudWatch Logs charges {logs_gb}/GB ingested."
        ),
        input=Input.CHOICE,
        source="AWS price list",
        options=(
            Option("cloudwatch", "CloudWatch", "Nothing to operate, but expensive at high volume."),
            Option("loki", "Loki", "Stores logs cheaply in S3.", detail="You operate it."),
            Option(
                "opensearch",
                "OpenSearch",
                "Provides full-text search, but needs a separate cluster.",
            ),
            Option("vendor", "Third-party vendor", "Convenient, and charged per GB."),
            Option("none", "None", "Logs are lost when the pod is deleted."),
            TEAM_OPTION,
        ),
    ),
    Decision(
        id="log-retention",
        path="observability.log_retention_days",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        title="Log retention",
        why=(
            "By default, CloudWatch Logs keeps logs indefinitely and charges for the storage. 30 "
            "to 90 days is enough for most investigations."
        ),
        input=Input.NUMBER,
        minimum=1,
        maximum=3_653,
        unit="days",
        optional=True,
        source="checkov CKV_AWS_37; OBS-001",
    ),
    Decision(
        id="control-plane-logs",
        path="control_plane.logs",
        step=_STEP,
        in_dialogue=True,
        keywords=keywords.COMPLIANCE,
        essential=True,
        title="EKS control plane logs",
        why=(
            "All five log types are disabled by default, and they are your only view into the "
            "control plane. The audit and authenticator logs show who did what. The API server "
            "log shows why requests failed."
        ),
        input=Input.MANY,
        applies=is_eks,
        source="EKS user guide observability/control-plane-logs; OBS-001",
        options=(
            Option("api", "API server", "Shows why requests failed."),
            Option(
                "audit",
                "Audit",
                "Shows who did what.",
                detail="This is the largest of the five logs.",
            ),
            Option("authenticator", "Authenticator", "Shows successful and failed sign-ins."),
            Option("controllerManager", "Controller manager", "Rarely needed."),
            Option("scheduler", "Scheduler", "Rarely needed."),
        ),
    ),
    Decision(
        id="alerting",
        path="observability.alerting",
        step=_STEP,
        in_dialogue=True,
        title="Alerting location",
        why=(
            "In-cluster alerting fails with the cluster, as it did in Zalando's 2019 DNS outage. "
            "One external monitor that also alerts on missing heartbeats is enough."
        ),
        input=Input.CHOICE,
        source="k8s.af Zalando, Fullstaq",
        options=(
            Option(
                "external",
                "In-cluster and external",
                "Adds a probe outside the cluster, and an alert that fires if in-cluster "
                "monitoring goes silent.",
            ),
            Option(
                "in-cluster", "In-cluster only", "Sends no alerts when the cluster itself is down."
            ),
            Option("none", "None", "You learn about outages from your users."),
        ),
    ),
    Decision(
        id="alerts",
        path="observability.alerts",
        step=_STEP,
        in_dialogue=True,
        title="Early-warning alerts",
        why=(
            "Select the alerts that you have. They can warn you days before a control plane "
            "outage. The etcd database size is available as a metric even on EKS."
        ),
        input=Input.MANY,
        source="etcd v3.6 docs metrics; EKS best practices scalability/kcp_monitoring; OBS-003",
        options=(
            Option("etcd-db-size", "etcd database size", "Fires above 70% of the etcd quota."),
            Option(
                "apiserver-latency",
                "API latency",
                "Warns of slow API requests, and of etcd fsync latency above 10 ms.",
            ),
            Option(
                "subnet-free-ips",
                "Free subnet IPs",
                "Pods cannot start when a subnet runs out of IP addresses.",
            ),
            Option(
                "cert-expiry",
                "Certificate expiry",
                "Warns before an expired certificate causes an outage.",
            ),
        ),
    ),
    Decision(
        id="tracing",
        path="observability.tracing",
        step=_STEP,
        in_dialogue=True,
        title="Distributed tracing",
        why=(
            "Traces show which of many services made a request slow. Tracing requires "
            "application instrumentation, and sampling to limit cost."
        ),
        input=Input.CHOICE,
        source="k8s-advisor recommendation",
        options=(
            Option("none", "None", "You rely on logs and metrics."),
            Option(
                "opentelemetry",
                "OpenTelemetry",
                "Open and portable.",
                detail="You operate a collector.",
            ),
            Option(
                "x-ray",
                "AWS X-Ray",
                "Nothing to operate.",
                detail="Charged per trace, and specific to AWS.",
            ),
            Option("vendor", "Third-party vendor", "Convenient, and charged per span or host."),
        ),
    ),
    Decision(
        id="node-fee",
        path="workload.node_fee_usd",
        step=_STEP,
        in_dialogue=True,
        title="Agent license cost per node",
        why=(
            "Monitoring and security vendors often charge per host. The cost estimate adds this "
            "fee for every worker node, which makes fewer, larger nodes cheaper."
        ),
        input=Input.NUMBER,
        minimum=0,
        maximum=100_000,
        unit="USD/month",
        optional=True,
        applies=_uses_licensed_agents,
        source="your vendor contracts",
    ),
)
