"""The way off kube-aws: what replaces each of its parts, in which order, and what is lost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from advisor.decisions.consequences import Patch, for_pools, to_cni
from advisor.decisions.handover import to_managed, to_tool
from advisor.errors import AdvisorError
from advisor.formats.context import View
from advisor.formats.imported import Diagnostic
from advisor.formats.yaml.documents import Tree
from advisor.model import paths
from advisor.model.infrastructure import WITHOUT_NAT
from advisor.model.vocabulary import Cni, NatMode, NodeAutoscaler, NodeSubnets, Tool
from advisor.rules import Severity

if TYPE_CHECKING:
    from advisor.catalog import Catalog
    from advisor.formats.imported import FileMark, Imported
    from advisor.model.design import Design


# The design that takes the place of one of kube-aws: with kops, or with EKS.

WAYS: Final = (Tool.KOPS, Tool.EKSCTL)
"""Where a cluster of kube-aws can go: another that you run, or EKS."""
TARGETS: Final = (*WAYS, Tool.TERRAFORM)
"""The tools that can make the new cluster; Terraform makes that of EKS as well."""

_CNI: Final = {Cni.CANAL: Cni.CALICO, Cni.FLANNEL: Cni.CILIUM}
"""The nearest network that kops gives to new clusters."""
_VOLUME: Final = "gp3"
_EVENTS: Final = ({"name": "main"}, {"name": "events"})


def successor(design: Design, tool: Tool, catalog: Catalog) -> Design:
    """``design``, read from a file of kube-aws, as it would be with ``tool``.

    What a maintained tool refuses or does otherwise is changed; the rest stays, so that findings
    about it stay, too. Raises ``AdvisorError`` for a tool that is none of ``TARGETS``.
    """
    if tool not in TARGETS:
        names = " or ".join(TARGETS)
        raise AdvisorError(f"kube-aws is not left for {tool}.", hint=f"Take {names}.")
    moved = paths.replace(design, _modern(design, catalog))
    if tool is not Tool.KOPS:
        managed = paths.replace(moved, _eks(moved))
        if tool is Tool.EKSCTL:
            return managed
        return paths.replace(managed, {"provisioner.tool": tool.value, **to_tool(tool)(managed)})
    return paths.replace(moved, _kops(moved))


def _modern(design: Design, catalog: Catalog) -> Patch:
    """What no cluster of today has any more."""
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
        | for_pools(design, lambda _: pool)
        | _inside(design)
    )


def _inside(design: Design) -> Patch:
    """Pools on both sides go inside: a design has one answer, and none of them gets less safe."""
    outside = [each.public_ip for each in design.nodes.pools]
    if design.network.node_subnets != NodeSubnets.PUBLIC or all(outside):
        return {}
    patch: Patch = {"network.node_subnets": NodeSubnets.PRIVATE.value}
    if design.network.nat.mode in WITHOUT_NAT:
        patch["network.nat.mode"] = NatMode.PER_ZONE.value
    return patch | for_pools(design, lambda _: {"public_ip": False})


def _kops(design: Design) -> Patch:
    count = quorum_size(design)
    cni = _CNI.get(design.network.cni, design.network.cni)
    return {
        "provisioner.tool": Tool.KOPS.value,
        **to_tool(Tool.KOPS)(design),
        "control_plane.count": count,
        # With etcd on them they belong into as many zones as the cluster has.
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
        # metrics-server of kops asks for it.
        "addons.cert_manager": True,
        "network.cni": cni.value,
        **to_cni(cni)(design, managed=False),
        "autoscaling.interruption": "node-termination-handler",
        **for_pools(design, lambda _: {"group_per_zone": True}),
    }


def _eks(design: Design) -> Patch:
    return {
        "control_plane.managed": True,
        **to_managed(design),
        "identity.irsa": True,
        "load_balancing.controller": "aws-lbc",
        "load_balancing.kind": "nlb",
        "security.secrets_encryption": design.security.secrets_encryption,
    }


def quorum_size(design: Design) -> int:
    """How many control-plane nodes: as many as either had, and an odd number of them."""
    most = max(design.control_plane.count, design.etcd.members)
    return most if most % 2 else most + 1


# What replaces each part, and in which order.

SOURCE: Final = "kube-aws"
"""The source of files that are left behind this way."""


@dataclass(frozen=True, slots=True)
class Replacement:
    """One part of kube-aws: what the file has of it, and what takes its place.

    ``mark`` is where the file says so; None where it is silent and kube-aws does it all the same.
    """

    part: str
    today: str
    kops: str
    eks: str
    mark: FileMark | None


@dataclass(frozen=True, slots=True)
class Migration:
    """The proposal: what replaces what, the steps in order, and what cannot be carried over."""

    replacements: tuple[Replacement, ...]
    steps: tuple[str, ...]
    lost: tuple[str, ...]


def migration(imported: Imported) -> Migration:
    """The proposal for a file of kube-aws; of another file it would mean nothing."""
    found = tuple(_replacements(imported))
    return Migration(found, tuple(_steps(imported.design)), _LOST)


def _replacements(imported: Imported) -> Iterator[Replacement]:
    yield from _control_plane(imported)
    yield _network(imported)
    yield from _nodes(imported)
    yield from _access(imported)
    yield from _installed(imported)


def _mark(imported: Imported, *keys: str) -> FileMark | None:
    """The first place of the file that says something below one of these keys."""
    marks = [
        reading.mark
        for reading in imported.readings
        if reading.mark and reading.place and not set(keys).isdisjoint(map(str, reading.place))
    ]
    return min(marks, key=lambda mark: (mark.line, mark.column), default=None)


def _control_plane(imported: Imported) -> Iterator[Replacement]:
    design = imported.design
    controllers, members = design.control_plane.count, design.etcd.members
    wanted = quorum_size(design)
    yield Replacement(
        "controllers",
        f"{controllers} of {design.control_plane.instance_type}, in one scaling group",
        f"{wanted} control-plane nodes, each an instance group of its own in one zone",
        "none: AWS runs the control plane",
        _mark(imported, "controller", "controllerCount"),
    )
    yield Replacement(
        "etcd",
        f"{members} of {design.etcd.instance_type}, on machines of their own",
        f"{wanted} members stacked on the control-plane nodes, kept by etcd-manager; external "
        "etcd stays possible with Cluster API or kubeadm",
        "none that you reach: back up objects in its place (Velero)",
        _mark(imported, "etcd", "etcdCount"),
    )
    yield Replacement(
        "etcd snapshots and disaster recovery",
        "automated snapshots" if design.etcd.backup.enabled else "off",
        "etcd-manager writes backups to S3 and restores them by command",
        "AWS keeps etcd alive; a deleted object comes back from Velero alone",
        _mark(imported, "snapshot", "disasterRecovery"),
    )


def _network(imported: Imported) -> Replacement:
    cni = imported.design.network.cni
    kops = {
        Cni.CANAL: "Calico, which takes the same network policies, or Cilium",
        Cni.FLANNEL: "Cilium, or Calico: both apply network policies, which flannel does not",
    }.get(cni, f"{cni}, as it is")
    return Replacement(
        "pod network",
        cni.value,
        kops,
        "Amazon VPC CNI: pods take addresses of the subnets, so plan those first",
        _mark(imported, "networking", "useCalico"),
    )


def _nodes(imported: Imported) -> Iterator[Replacement]:
    pools = imported.design.nodes.pools
    yield Replacement(
        "node pools",
        ", ".join(f"{pool.name} ({pool.min} to {pool.max})" for pool in pools[:6]) or "none",
        "an instance group for each pool and zone",
        "a managed node group for each pool",
        _mark(imported, "nodePools", "workerCount"),
    )
    if fleet := _mark(imported, "spotFleet"):
        yield Replacement(
            "spot fleets",
            "units of capacity for a price at most",
            "a mixed instances policy with a share of spot capacity, or Karpenter",
            "a managed node group on spot capacity, or Karpenter",
            fleet,
        )
    yield Replacement(
        "machine images",
        "CoreOS Container Linux with Docker, both at their end",
        "Ubuntu or Amazon Linux 2023, with containerd",
        "Amazon Linux 2023 or Bottlerocket, with containerd",
        _mark(imported, "amiId", "releaseChannel", "containerRuntime"),
    )
    if units := _mark(imported, "customFiles", "customSystemdUnits"):
        yield Replacement(
            "custom files and units",
            "cloud-init of kube-aws",
            "fileAssets, hooks or a DaemonSet",
            "user data of a launch template, or a DaemonSet",
            units,
        )


def _access(imported: Imported) -> Iterator[Replacement]:
    yield Replacement(
        "TLS assets and their KMS key",
        "certificates rendered on a laptop, encrypted with the key",
        "dropped: kops makes and rotates its own in the state store",
        "dropped: AWS makes its own",
        _mark(imported, "kmsKeyArn", "tlsCADurationDays", "tlsCertDurationDays"),
    )
    yield Replacement(
        "API endpoints",
        f"{imported.design.control_plane.api_load_balancer} load balancer, a name of your own",
        "a Network Load Balancer and a new name; kubeconfigs are made anew",
        "an endpoint of EKS with a name that AWS gives; kubeconfigs are made anew",
        _mark(imported, "apiEndpoints", "externalDNSName"),
    )
    if pods := _mark(imported, "kube2IamSupport", "kiamSupport"):
        yield Replacement(
            "kube2iam, kiam",
            "pods take roles through an agent on the node",
            "IRSA: a role for each service account, trusted through the new issuer",
            "Pod Identity or IRSA, trusted through the new issuer",
            pods,
        )


def _installed(imported: Imported) -> Iterator[Replacement]:
    if scaler := _mark(imported, "clusterAutoscaler"):
        yield Replacement(
            "cluster autoscaler",
            "an add-on on the controllers",
            "clusterAutoscaler of kops, or Karpenter",
            "Karpenter, Auto Mode, or the cluster autoscaler",
            scaler,
        )
    if drainer := _mark(imported, "nodeDrainer"):
        yield Replacement(
            "node drainer",
            "drains what is replaced or taken back",
            "the node termination handler",
            "managed node groups drain by themselves",
            drainer,
        )
    if rescheduler := _mark(imported, "rescheduler"):
        yield Replacement(
            "rescheduler",
            "makes room for critical pods",
            "priorities of pods, with preemption",
            "priorities of pods, with preemption",
            rescheduler,
        )


def _steps(design: Design) -> Iterator[str]:
    yield (
        "Decide for kops or EKS, and make the design: advise FILE --to kops (or eksctl) "
        "-o NEW.yaml; then check, cost and compare it."
    )
    yield (
        f"Bring manifests from Kubernetes {design.kubernetes.version} to APIs of today; those of "
        "its time are gone from newer releases."
    )
    yield (
        "Save the old cluster: a snapshot of etcd, and a backup of its objects and volumes "
        "(Velero)."
    )
    yield (
        "Create the new cluster beside it: in the same VPC, in new subnets, where databases must "
        "stay reachable; else in a VPC of its own with a peering."
    )
    yield "Install what the cluster needs first: storage driver, DNS, ingress, autoscaler, rights."
    yield "Deploy workloads by GitOps, or restore them with Velero; keep both clusters serving."
    yield (
        "Move data: EBS volumes by snapshot, or as a PersistentVolume with the same volume id in "
        "the same zone; one cluster at a time writes."
    )
    yield "Switch DNS by weights, service by service; lower its TTL a day before."
    yield (
        "Watch for a week, then delete the old cluster (kube-aws destroy); the KMS key and the "
        "bucket go last."
    )


_LOST: Final = (
    "The cluster itself: no tool takes it over in place, and its etcd is not restored elsewhere.",
    "Certificates, kubeconfigs, tokens of service accounts: authority and issuer are new.",
    "Names and addresses of load balancers, of Services and of pods: all are made anew.",
    "Roles that trust the old nodes or an old issuer: trust policies list both while both run.",
    "With EKS: SSH to the control plane, flags of the API server, admission plug-ins, etcd itself.",
)


# What the successor has no equal for, each at its line in the file.


def obstacles(documents: Sequence[Tree]) -> Iterator[Diagnostic]:
    """What to change on the way to a maintained tool."""
    root = View(documents[0], (0,), set())
    yield from _etcd(root)
    yield from _controllers(root)
    yield from _obstacles_network(root)
    yield from _keys(root)
    yield _step(
        "KUBEAWS-010",
        root,
        "kube-aws is retired, and no tool takes over its cluster in place.",
        "Build a new cluster beside this one, move workloads by GitOps or Velero, then switch DNS; "
        "k8s-advisor advise proposes how.",
        "Migration: a new cluster beside this one",
    )


def _etcd(root: View) -> Iterator[Diagnostic]:
    yield _step(
        "KUBEAWS-011",
        root.get("etcd"),
        "etcd runs on machines of its own; kops has no equal for that.",
        "Stack etcd on the control plane, or keep it apart with Cluster API or kubeadm.",
        "Migration: dedicated etcd",
    )


def _controllers(root: View) -> Iterator[Diagnostic]:
    stated = root.get("controller", "count")
    count = stated.whole()
    if count is not None and count > 0 and count % 2 == 0:
        yield _step(
            "KUBEAWS-012",
            stated,
            f"{count} controllers become members of etcd where it is stacked: an even quorum.",
            "Take three.",
            "Migration: an even number of controllers",
        )


def _obstacles_network(root: View) -> Iterator[Diagnostic]:
    kind = root.get("kubernetes", "networking", "selfHosting", "type")
    if kind.text() == "canal":
        yield _step(
            "KUBEAWS-013",
            kind,
            "canal is not offered to new clusters.",
            "Take calico or cilium; check network policies against it.",
            "Migration: the pod network",
        )


def _keys(root: View) -> Iterator[Diagnostic]:
    key = root.get("kmsKeyArn")
    if key:
        yield _step(
            "KUBEAWS-014",
            key,
            "TLS assets encrypted with this key, and the bootstrap that reads them, are dropped.",
            "The new cluster makes its own certificates; keep the key until the old one is gone.",
            "Migration: TLS assets and KMS",
        )


def _step(check: str, view: View, message: str, remedy: str, title: str) -> Diagnostic:
    return Diagnostic(check, Severity.WARNING, view.place, message, remedy, title=title)
