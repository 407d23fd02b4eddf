"""Names of design fields for people, also of those that no question asks for."""

from __future__ import annotations

import re
from typing import Final

from advisor.decisions.registry import find_decision_by_path
from advisor.model.text import printable

_SELECTOR: Final = re.compile(r"\[[^\]]*\]")
_SECTION_TITLES: Final = {
    "control_plane": "Control plane",
    "etcd.backup": "etcd backups",
    "network": "Network",
    "nodes.pools": "Node groups",
    "nodes.pools[]": "Node group",
    "security": "Security",
}
_TITLES: Final = {
    "addons.cert_manager": "cert-manager",
    "addons.installed[].version": "Add-on version",
    "addons.metrics_server": "Metrics Server",
    "addons.metrics_server_insecure": "Metrics Server TLS verification",
    "addons.webhooks[].catch_all": "Webhook matching of all resources",
    "addons.webhooks[].replicas": "Webhook replicas",
    "addons.webhooks[].timeout_seconds": "Webhook timeout (seconds)",
    "autoscaling.cluster_autoscaler.balance_similar": "Balancing of similar node groups",
    "autoscaling.cluster_autoscaler.expander": "Cluster Autoscaler expander",
    "autoscaling.cluster_autoscaler.groups_without_labels": "Node groups without autoscaler labels",
    "autoscaling.cluster_autoscaler.local_storage_eviction": "Eviction of pods with local storage",
    "autoscaling.cluster_autoscaler.max_unready_percent": "Limit of unready nodes",
    "autoscaling.cluster_autoscaler.provision_minutes": "Node provisioning timeout",
    "autoscaling.cluster_autoscaler.version": "Cluster Autoscaler version",
    "autoscaling.karpenter.cpu_millicores": "Karpenter CPU request (millicores)",
    "autoscaling.karpenter.memory_mib": "Karpenter memory (MiB)",
    "autoscaling.karpenter.version": "Karpenter version",
    "control_plane.api_cross_zone": "Cross-zone load balancing for the API",
    "control_plane.api_internal_through_load_balancer": "Internal API access by load balancer",
    "control_plane.dedicated_apiservers": "Dedicated API server nodes",
    "control_plane.max_surge": "Control plane surge nodes",
    "control_plane.root.encrypted": "Control plane root volume encryption",
    "control_plane.root.size_gib": "Control plane root volume size (GiB)",
    "control_plane.root.type": "Control plane root volume type",
    "control_plane.spot": "Spot for the control plane",
    "etcd.backup.retention_days": "etcd backup retention (days)",
    "etcd.clusters": "etcd clusters",
    "etcd.clusters[].backup_store": "etcd backup location",
    "etcd.clusters[].name": "etcd cluster",
    "etcd.election_timeout_ms": "etcd election timeout (ms)",
    "etcd.quota_gib": "etcd storage quota (GiB)",
    "etcd.version": "Pinned etcd version",
    "identity.authorization": "API authorization mode",
    "load_balancing.dns_txt_prefix": "Prefix of DNS ownership records",
    "load_balancing.gateways": "Gateways",
    "load_balancing.public_by_default": "Internet-facing by default",
    "load_balancing.readiness_gates": "Pod readiness gates",
    "load_balancing.tls_policy": "TLS security policy",
    "network.cilium_identity": "Cilium identity store",
    "network.dns.autoscale": "CoreDNS autoscaling",
    "network.dns.memory_mib": "CoreDNS memory (MiB)",
    "network.dns.max_replicas": "Maximum CoreDNS replicas",
    "network.dns.replicas": "CoreDNS replicas",
    "network.nat.imported_gateways": "Extra NAT gateways",
    "network.subnet_layout": "Subnet layout",
    "network.non_masquerade_cidr": "Non-masquerade CIDR",
    "network.security_group_mode": "Pod security group enforcing mode",
    "nodes.pools[].az_rebalance": "AZRebalance",
    "nodes.pools[].cgroup": "cgroup version",
    "nodes.pools[].consolidation_policy": "Consolidation policy",
    "nodes.pools[].custom_image": "Custom AMI",
    "nodes.pools[].expected_root_gib": "Expected root volume usage (GiB)",
    "nodes.pools[].imds.tokens": "IMDSv2 tokens",
    "nodes.pools[].instance_categories": "Instance categories",
    "nodes.pools[].instance_store": "Instance store",
    "nodes.pools[].kubernetes_version": "Pinned node version",
    "nodes.pools[].max_pods": "Maximum pods per node",
    "nodes.pools[].public_ip": "Public IP addresses of nodes",
    "nodes.pools[].rollout.max_unavailable": "Unavailable nodes during an update",
    "nodes.pools[].rollout.max_unavailable_percent": "Unavailable nodes during an update (%)",
    "nodes.pools[].root.encrypted": "Root volume encryption",
    "nodes.pools[].root.iops": "Root volume IOPS",
    "nodes.pools[].root.throughput_mibps": "Root volume throughput (MiB/s)",
    "nodes.pools[].root.type": "Root volume type",
    "nodes.pools[].runtime": "Container runtime",
    "nodes.pools[].runtime_version": "Pinned container runtime version",
    "nodes.pools[].ssh": "SSH access to nodes",
    "nodes.pools[].termination_grace_period": "Node termination grace period",
    "nodes.pools[].warm_pool": "Warm pool size",
    "provisioner.version": "Tool version",
    "security.image_mirror": "Container image mirror",
    "security.image_scanning": "Container image scanning",
    "storage.binding_mode": "Volume binding mode",
    "storage.default_class": "Default StorageClass",
    "storage.iops_per_volume": "IOPS per volume",
    "workload.active_connections": "Active connections",
    "workload.applications": "Applications",
    "workload.applications[].liveness_checks_dependencies": "Dependency checks in liveness probes",
    "workload.applications[].memory_limit": "Memory limits",
    "workload.applications[].pdb_max_unavailable": "PDB maxUnavailable",
    "workload.applications[].pdb_min_available": "PDB minAvailable",
    "workload.applications[].priority_class": "PriorityClass",
    "workload.applications[].replicas": "Application replicas",
    "workload.applications[].requests": "Resource requests",
    "workload.applications[].runs_on": "Node group restriction",
    "workload.applications[].volume": "Application volume",
    "workload.applications[].zone_spread": "Spreading of replicas across AZs",
    "workload.daemonsets": "DaemonSet pods per node",
    "workload.shapes": "Pod templates",
    "workload.new_connections_per_second": "New connections per second",
}
"""The fields without a question that a fix sets, an estimate changes or an export notes."""


def generalize_path(path: str) -> str:
    """Return ``nodes.pools[].min`` for ``nodes.pools[web].min``."""
    return _SELECTOR.sub("[]", path)


def name_field(path: str) -> str:
    """Return the title of a field's question, or else its own title, or else its path."""
    field = generalize_path(path)
    decision = find_decision_by_path(field)
    return decision.title if decision else _TITLES.get(field) or _SECTION_TITLES.get(field, path)


def name_setting(path: str) -> str:
    """Return ``Instance types (batch)`` for ``nodes.pools[batch].instance_types``."""
    title = name_field(path)
    if title == path:  # a field without a title: spell out its path
        words = _SELECTOR.sub("", path).replace("nodes.pools", "node group")
        title = re.sub(r"[._]", " ", words).capitalize().replace("Etcd", "etcd")
    item = next(iter(_SELECTOR.findall(path)), "")[1:-1]
    return printable(f"{title} ({item})" if item else title, 300)
