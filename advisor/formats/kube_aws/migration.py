"""Plan the migration from kube-aws: replacements, ordered steps and what is lost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from advisor.decisions.patches.dependent_changes import (
    Patch,
    make_cni_patcher,
    patch_all_node_groups,
)
from advisor.decisions.patches.platform_switch import (
    build_switch_to_eks_patch,
    make_tool_switch_patcher,
)
from advisor.errors import AdvisorError
from advisor.formats.import_result import Diagnostic
from advisor.formats.reader_context import DocumentView
from advisor.formats.yaml.documents import Tree
from advisor.model import paths
from advisor.model.sections.infrastructure import WITHOUT_NAT
from advisor.model.vocabulary import Cni, NatMode, NodeAutoscaler, NodeSubnets, Tool
from advisor.rules import Severity
from advisor.text import pluralize

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.import_result import FilePosition, ImportResult
    from advisor.model.design import Design


# The successor design, for kops or EKS.

MIGRATION_PATHS: Final = (Tool.KOPS, Tool.EKSCTL)
"""The migration paths: self-managed with kops, or EKS."""
TARGETS: Final = (*MIGRATION_PATHS, Tool.TERRAFORM)
"""The tools that can create the new cluster. Terraform creates an EKS cluster."""

_CNI: Final = {Cni.CANAL: Cni.CALICO, Cni.FLANNEL: Cni.CILIUM}
"""The closest CNI that kops offers for new clusters."""
_VOLUME: Final = "gp3"
_EVENTS: Final = ({"name": "main"}, {"name": "events"})


def build_successor_design(design: Design, tool: Tool, catalog: Catalog) -> Design:
    """Convert a design imported from kube-aws to its equivalent for ``tool``.

    Only settings that the new tool rejects or handles differently change, so findings about the
    others still apply. Raises ``AdvisorError`` for an unsupported tool.
    """
    if tool not in TARGETS:
        names = " or ".join(TARGETS)
        raise AdvisorError(f"Cannot migrate from kube-aws to {tool}.", hint=f"Use {names}.")
    moved = paths.replace(design, _modernize_settings(design, catalog))
    if tool is not Tool.KOPS:
        managed = paths.replace(moved, _build_eks_patch(moved))
        if tool is Tool.EKSCTL:
            return managed
        return paths.replace(
            managed, {"provisioner.tool": tool.value, **make_tool_switch_patcher(tool)(managed)}
        )
    return paths.replace(moved, _build_kops_patch(moved))


def _modernize_settings(design: Design, catalog: Catalog) -> Patch:
    """Return the patch that replaces obsolete settings, whatever the target tool."""
    pool: Patch = {
        "runtime": "containerd", "cgroup": 2, "image_family": "ubuntu",
        "imds.tokens": "required", "root.type": _VOLUME, "root.iops": None,
        "root.encrypted": True, "kubernetes_version": None,
    }  # fmt: skip
    autoscaled = design.autoscaling.engine != NodeAutoscaler.NONE
    return (
        {
            "kubernetes.version": catalog.limit("kubernetes.recommended").text,
            "network.pod_cidr": None,
            "network.service_cidr": None,
            "network.subnets": [],
            "storage.ebs_csi": True,
            "security.pod_security": "baseline",
            "identity.authorization": "rbac",
            "autoscaling.interruption": "node-termination-handler" if autoscaled else "none",
            "control_plane.endpoint.private": True,
        }
        | patch_all_node_groups(design, lambda _: pool)
        | _move_nodes_to_private_subnets(design)
    )


def _move_nodes_to_private_subnets(design: Design) -> Patch:
    """Move mixed public and private node groups to private subnets.

    A design has one subnet type for all nodes, and private is the safer choice.
    """
    outside = [each.public_ip for each in design.nodes.pools]
    if design.network.node_subnets != NodeSubnets.PUBLIC or all(outside):
        return {}
    patch: Patch = {"network.node_subnets": NodeSubnets.PRIVATE.value}
    if design.network.nat.mode in WITHOUT_NAT:
        patch["network.nat.mode"] = NatMode.PER_ZONE.value
    return patch | patch_all_node_groups(design, lambda _: {"public_ip": False})


def _build_kops_patch(design: Design) -> Patch:
    count = choose_control_plane_count(design)
    cni = _CNI.get(design.network.cni, design.network.cni)
    return {
        "provisioner.tool": Tool.KOPS.value,
        **make_tool_switch_patcher(Tool.KOPS)(design),
        "control_plane.count": count,
        # With stacked etcd, the control plane should span all of the cluster's AZs.
        "control_plane.zones": [],
        "control_plane.api_load_balancer": "nlb",
        "control_plane.root.type": _VOLUME,
        "control_plane.root.iops": None,
        "control_plane.root.encrypted": True,
        "etcd.members": count,
        "etcd.zones": [],
        "etcd.version": None,
        "etcd.clusters": list(_EVENTS),
        "etcd.volume.type": _VOLUME,
        "etcd.volume.iops": None,
        "etcd.volume.encrypted": True,
        "etcd.backup.enabled": True,
        # The kops metrics-server add-on requires cert-manager.
        "addons.cert_manager": True,
        "network.cni": cni.value,
        **make_cni_patcher(cni)(design, managed=False),
        "autoscaling.interruption": "node-termination-handler",
        **patch_all_node_groups(design, lambda _: {"group_per_zone": True}),
    }


def _build_eks_patch(design: Design) -> Patch:
    return {
        "control_plane.managed": True,
        **build_switch_to_eks_patch(design),
        "identity.irsa": True,
        "load_balancing.controller": "aws-lbc",
        "load_balancing.kind": "nlb",
        "security.secrets_encryption": design.security.secrets_encryption,
    }


def choose_control_plane_count(design: Design) -> int:
    """Return the larger of the controller and etcd counts, rounded up to an odd number."""
    most = max(design.control_plane.count, design.etcd.members)
    return most if most % 2 else most + 1


# Replacements and migration steps.

SOURCE: Final = "kube-aws"
"""The import source that gets a migration plan."""


@dataclass(frozen=True, slots=True)
class ComponentReplacement:
    """A kube-aws component, its current configuration and its kops and EKS replacements.

    ``mark`` is its position in the file, or None if kube-aws provides it by default.
    """

    part: str
    today: str
    kops: str
    eks: str
    mark: FilePosition | None


@dataclass(frozen=True, slots=True)
class MigrationPlan:
    """A migration plan: replacements, ordered steps and what cannot be carried over."""

    replacements: tuple[ComponentReplacement, ...]
    steps: tuple[str, ...]
    lost: tuple[str, ...]


def build_migration_plan(imported: ImportResult) -> MigrationPlan:
    """Build the migration plan. ``imported`` must come from a kube-aws file."""
    found = tuple(_list_replacements(imported))
    return MigrationPlan(found, tuple(_list_migration_steps(imported.design)), _NOT_MIGRATED)


def _list_replacements(imported: ImportResult) -> Iterator[ComponentReplacement]:
    yield from _list_control_plane_replacements(imported)
    yield _build_cni_replacement(imported)
    yield from _list_node_replacements(imported)
    yield from _list_access_replacements(imported)
    yield from _list_addon_replacements(imported)


def _find_first_position(imported: ImportResult, *keys: str) -> FilePosition | None:
    """Return the first position in the file that is under one of ``keys``."""
    marks = [
        reading.mark
        for reading in imported.readings
        if reading.mark and reading.place and not set(keys).isdisjoint(map(str, reading.place))
    ]
    return min(marks, key=lambda mark: (mark.line, mark.column), default=None)


def _list_control_plane_replacements(imported: ImportResult) -> Iterator[ComponentReplacement]:
    design = imported.design
    controllers, members = design.control_plane.count, design.etcd.members
    wanted = choose_control_plane_count(design)
    yield ComponentReplacement(
        "controllers",
        f"{controllers} x {design.control_plane.instance_type} in one Auto Scaling group",
        f"{wanted} control plane {pluralize('node', wanted)}, each in a separate "
        f"single-AZ instance group",
        "not needed: AWS runs the control plane",
        _find_first_position(imported, "controller", "controllerCount"),
    )
    yield ComponentReplacement(
        "etcd",
        f"{members} x {design.etcd.instance_type} on dedicated nodes",
        f"{wanted} {pluralize('member', wanted)} stacked on the control plane nodes, "
        f"managed by etcd-manager; for external etcd, use CloudFormation",
        "no access to etcd; back up Kubernetes objects with Velero instead",
        _find_first_position(imported, "etcd", "etcdCount"),
    )
    yield ComponentReplacement(
        "etcd snapshots and disaster recovery",
        "automated snapshots" if design.etcd.backup.enabled else "off",
        "etcd-manager writes backups to S3 and restores them on request",
        "AWS keeps etcd available; use Velero to restore deleted objects",
        _find_first_position(imported, "snapshot", "disasterRecovery"),
    )


def _build_cni_replacement(imported: ImportResult) -> ComponentReplacement:
    cni = imported.design.network.cni
    kops = {
        Cni.CANAL: "Calico, which supports the same network policies, or Cilium",
        Cni.FLANNEL: "Cilium or Calico; unlike flannel, both enforce network policies",
    }.get(cni, f"{cni}, unchanged")
    return ComponentReplacement(
        "pod network",
        cni.value,
        kops,
        "Amazon VPC CNI; pods use subnet IP addresses, so size the subnets first",
        _find_first_position(imported, "networking", "useCalico"),
    )


def _list_node_replacements(imported: ImportResult) -> Iterator[ComponentReplacement]:
    pools = imported.design.nodes.pools
    yield ComponentReplacement(
        "node pools",
        ", ".join(f"{pool.name} ({pool.min} to {pool.max})" for pool in pools[:6]) or "none",
        "one instance group per node group and AZ",
        "one managed node group per kube-aws node pool",
        _find_first_position(imported, "nodePools", "workerCount"),
    )
    if fleet := _find_first_position(imported, "spotFleet"):
        yield ComponentReplacement(
            "spot fleets",
            "capacity units with a maximum price",
            "a mixed instances policy with a Spot percentage, or Karpenter",
            "a managed node group with Spot capacity, or Karpenter",
            fleet,
        )
    yield ComponentReplacement(
        "machine images",
        "CoreOS Container Linux with Docker, both no longer supported",
        "Ubuntu or Amazon Linux 2023, with containerd",
        "Amazon Linux 2023 or Bottlerocket, with containerd",
        _find_first_position(imported, "amiId", "releaseChannel", "containerRuntime"),
    )
    if units := _find_first_position(imported, "customFiles", "customSystemdUnits"):
        yield ComponentReplacement(
            "custom files and units",
            "cloud-init configuration generated by kube-aws",
            "fileAssets, hooks or a DaemonSet",
            "launch template user data, or a DaemonSet",
            units,
        )


def _list_access_replacements(imported: ImportResult) -> Iterator[ComponentReplacement]:
    yield ComponentReplacement(
        "TLS assets and their KMS key",
        "certificates generated locally and encrypted with the KMS key",
        "not needed: kops creates and rotates certificates in its state store",
        "not needed: EKS manages the certificates",
        _find_first_position(imported, "kmsKeyArn", "tlsCADurationDays", "tlsCertDurationDays"),
    )
    yield ComponentReplacement(
        "API endpoints",
        f"load balancer ({imported.design.control_plane.api_load_balancer}) and a custom DNS name",
        "a Network Load Balancer with a new DNS name; regenerate kubeconfigs",
        "an EKS endpoint with an AWS-assigned DNS name; regenerate kubeconfigs",
        _find_first_position(imported, "apiEndpoints", "externalDNSName"),
    )
    if pods := _find_first_position(imported, "kube2IamSupport", "kiamSupport"):
        yield ComponentReplacement(
            "kube2iam, kiam",
            "pods assume IAM roles through an agent on the node",
            "IRSA: one IAM role per service account, trusting the new OIDC issuer",
            "EKS Pod Identity, or IRSA trusting the new OIDC issuer",
            pods,
        )


def _list_addon_replacements(imported: ImportResult) -> Iterator[ComponentReplacement]:
    if scaler := _find_first_position(imported, "clusterAutoscaler"):
        yield ComponentReplacement(
            "cluster autoscaler",
            "an add-on that runs on the controller nodes",
            "the kops clusterAutoscaler add-on, or Karpenter",
            "Karpenter, EKS Auto Mode or Cluster Autoscaler",
            scaler,
        )
    if drainer := _find_first_position(imported, "nodeDrainer"):
        yield ComponentReplacement(
            "node drainer",
            "drains nodes that are replaced or interrupted",
            "AWS Node Termination Handler",
            "managed node groups drain nodes automatically",
            drainer,
        )
    if rescheduler := _find_first_position(imported, "rescheduler"):
        yield ComponentReplacement(
            "rescheduler",
            "evicts pods to free capacity for critical pods",
            "pod priority and preemption",
            "pod priority and preemption",
            rescheduler,
        )


def _list_migration_steps(design: Design) -> Iterator[str]:
    yield (
        "Choose kops or EKS and create the new design with fix FILE --to kops (or eksctl) -o "
        "NEW.yaml. Then run check, cost and compare on it."
    )
    yield (
        f"Update your manifests from the Kubernetes {design.kubernetes.version} APIs to current "
        f"ones. Newer releases have removed older API versions."
    )
    yield (
        "Back up the old cluster: take an etcd snapshot, and back up objects and volumes with "
        "Velero."
    )
    yield (
        "Create the new cluster alongside the old one. If databases must stay reachable, use new "
        "subnets in the same VPC. Otherwise, use a new VPC with VPC peering."
    )
    yield (
        "Install the prerequisites: CSI driver, DNS, ingress controller, autoscaler and "
        "permissions."
    )
    yield "Deploy workloads with GitOps, or restore them with Velero. Keep both clusters running."
    yield (
        "Move EBS volumes by snapshot, or create a PersistentVolume with the same volume ID in "
        "the same AZ. Let only one cluster write at a time."
    )
    yield (
        "Shift traffic with weighted DNS records, one service at a time. Lower the TTL a day "
        "earlier."
    )
    yield (
        "Monitor the new cluster for a week, then delete the old one with kube-aws destroy. "
        "Delete the KMS key and the S3 bucket last."
    )


_NOT_MIGRATED: Final = (
    (
        "The cluster itself: no tool can take it over in place, and its etcd data is not restored "
        "into the new cluster."
    ),
    (
        "Certificates, kubeconfigs and service account tokens: the new cluster has a new CA and "
        "issuer."
    ),
    "DNS names and IP addresses of load balancers, Services and pods: all of them change.",
    (
        "IAM role trust in the old nodes or issuer: list both clusters in the trust policies "
        "during the migration."
    ),
    (
        "With EKS: SSH access to the control plane, API server flags, admission plugins and direct "
        "access to etcd."
    ),
)


# Findings for settings that the successor has no equivalent for.


def find_migration_obstacles(documents: Sequence[Tree]) -> Iterator[Diagnostic]:
    """Yield the changes needed to migrate to a maintained tool."""
    root = DocumentView(documents[0], (0,), set())
    yield from _warn_dedicated_etcd(root)
    yield from _check_even_controller_count(root)
    yield from _check_canal_cni(root)
    yield from _check_tls_assets_key(root)
    yield _create_migration_warning(
        "KUBEAWS-010",
        root,
        "kube-aws is retired, and no other tool can take over its clusters in place.",
        "Create a new cluster, move the workloads with GitOps or Velero, then switch DNS. Run "
        "k8s-advisor fix for a migration plan.",
        "Migration: kube-aws cluster must be replaced",
    )


def _warn_dedicated_etcd(root: DocumentView) -> Iterator[Diagnostic]:
    yield _create_migration_warning(
        "KUBEAWS-011",
        root.get("etcd"),
        "etcd runs on dedicated nodes, which kops does not support.",
        "Run stacked etcd on the control plane nodes, or use CloudFormation to keep etcd external.",
        "Migration: kops does not support dedicated etcd",
    )


def _check_even_controller_count(root: DocumentView) -> Iterator[Diagnostic]:
    stated = root.get("controller", "count")
    count = stated.whole()
    if count is not None and count > 0 and count % 2 == 0:
        yield _create_migration_warning(
            "KUBEAWS-012",
            stated,
            f"With stacked etcd, the {count} controllers would form an etcd cluster with an even "
            f"number of members.",
            "Use three control plane nodes.",
            "Migration: controller count is even",
        )


def _check_canal_cni(root: DocumentView) -> Iterator[Diagnostic]:
    kind = root.get("kubernetes", "networking", "selfHosting", "type")
    if kind.text() == "canal":
        yield _create_migration_warning(
            "KUBEAWS-013",
            kind,
            "Canal is not available for new clusters.",
            "Use Calico or Cilium, and test your network policies with the new CNI.",
            "Migration: Canal CNI must be replaced",
        )


def _check_tls_assets_key(root: DocumentView) -> Iterator[Diagnostic]:
    key = root.get("kmsKeyArn")
    if key:
        yield _create_migration_warning(
            "KUBEAWS-014",
            key,
            "The TLS assets encrypted with this KMS key, and the bootstrap code that reads them, "
            "are not migrated.",
            "Keep the KMS key until the old cluster is deleted. The new cluster creates new "
            "certificates.",
            "Migration: TLS assets are not carried over",
        )


def _create_migration_warning(
    check: str, view: DocumentView, message: str, remedy: str, title: str
) -> Diagnostic:
    return Diagnostic(check, Severity.WARNING, view.place, message, remedy, title=title)
