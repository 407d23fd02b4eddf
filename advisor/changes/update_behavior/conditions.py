"""The conditions that the rows of ``data/update_behavior.yaml`` name."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from advisor.addons.autoscaler import has_autoscaler_labels
from advisor.addons.mesh import installs_ambient_mesh
from advisor.catalog import bundled
from advisor.errors import NotFoundError
from advisor.model import paths
from advisor.model.design import Design, is_imported
from advisor.model.imported.assumed_fields import is_assumed
from advisor.model.queries.node_platforms import uses_auto_mode, uses_karpenter
from advisor.model.sections.declarations import DeclaredNodeGroup
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import (
    NODE_POOL_KINDS,
    ApiDns,
    ApiLoadBalancer,
    Cni,
    EksAuthMode,
    EtcdTopology,
    ImageFamily,
    Interruption,
    NatMode,
    PoolKind,
    Tool,
    UserAuthentication,
)
from advisor.plan.addresses.reserved_enis import uses_eni_configs
from advisor.plan.facts import choose_max_pods
from advisor.plan.layout import control_plane_zones, etcd_zones, subnets, zones_in_use
from advisor.plan.network.eks_subnets import (
    has_pods_bound_to_eks_subnets,
    list_eks_subnet_zones,
    list_node_only_zones,
)
from advisor.plan.network.eksctl_network import (
    OPTIONAL_ENDPOINTS,
    has_vpc_in_network_stack,
    is_fully_private,
    is_vpc_provided,
    list_required_endpoints,
)
from advisor.plan.network.pod_subnets import (
    get_added_pod_cidr,
    list_new_pod_subnets,
    list_pod_subnets,
    uses_pod_node_class,
)
from advisor.plan.provisioning import (
    get_effective_nat_mode,
    nat_zones,
    uses_existing_endpoints,
    uses_interruption_queue,
    vpc_exists,
)
from advisor.versions import parse_major_minor, parse_version

TOOLS_THAT_REPLACE_MEMBERS: Final = frozenset({Tool.CAPA, Tool.KUBEADM})
"""With these, a new control plane instance joins with an empty volume and etcd replicates to it."""

_AUTH_MODES: Final = (EksAuthMode.CONFIG_MAP, EksAuthMode.API_AND_CONFIG_MAP, EksAuthMode.API)


class ChangedField(NamedTuple):
    """A field that differs between two designs."""

    before: Design
    after: Design
    path: str
    group: NodePool | None
    """The node group of ``before`` that has the field."""

    @property
    def tool(self) -> Tool | None:
        """The tool that manages the cluster, if the input shows it."""
        is_unknown = is_assumed(self.before.origin.assumed, "provisioner.tool")
        return None if is_unknown else self.before.provisioner.tool

    @property
    def old(self) -> Any:
        """The value before the change."""
        return _find_value(self.before, self.path)

    @property
    def new(self) -> Any:
        """The value after it; None if its node group is gone."""
        return _find_value(self.after, self.path)

    def changes(self, describe: Callable[[Design], object]) -> bool:
        """Return whether ``describe`` tells the two designs apart."""
        return describe(self.before) != describe(self.after)


def _find_value(design: Design, path: str) -> Any:
    try:
        return paths.get(design, path)
    except NotFoundError:
        return None


def _has_manual_account_settings(change: ChangedField) -> bool:
    """Whether the tool's own files get neither the tags nor the permissions boundary."""
    if change.before.control_plane.managed:
        return change.tool == Tool.CAPA
    return change.tool != Tool.KOPS


def _moves_etcd_member(change: ChangedField) -> bool:
    return not Counter(etcd_zones(change.before)) <= Counter(etcd_zones(change.after))


def _removes_etcd_cluster(change: ChangedField) -> bool:
    kept = {cluster.name for cluster in change.after.etcd.clusters}
    return any(cluster.name not in kept for cluster in change.before.etcd.clusters)


def _index_subnets(design: Design) -> dict[tuple[str, str], set[str]]:
    found: dict[tuple[str, str], set[str]] = {}
    for subnet in subnets(design):
        found.setdefault((subnet.zone, subnet.role), set()).add(subnet.id or subnet.cidr)
    return found


def _list_pod_ranges(design: Design) -> set[tuple[str, str]]:
    return {(subnet.zone, subnet.cidr) for subnet in list_pod_subnets(design)}


def _plans_subnets(change: ChangedField) -> bool:
    """Whether the tool takes the subnets from the design's plan."""
    return not _has_eksctl_vpc(change) and change.tool != Tool.KUBEADM


def _replaces_subnet(change: ChangedField) -> bool:
    if change.changes(lambda design: (design.network.vpc_cidr, design.network.vpc_id)):
        return False  # that change is the cause
    old, new = _index_subnets(change.before), _index_subnets(change.after)
    return any(old[key] - new[key] for key in old.keys() & new.keys())


def _replaces_pod_subnet(change: ChangedField) -> bool:
    before, after = change.before, change.after
    created = {(subnet.zone, subnet.cidr) for subnet in list_new_pod_subnets(before)}
    added_cidrs = {get_added_pod_cidr(before), get_added_pod_cidr(after)} - {None}
    if created - _list_pod_ranges(after) or len(added_cidrs) > 1:
        return True
    return uses_auto_mode(before) and uses_auto_mode(after) and change.changes(uses_pod_node_class)


def _assigns_pod_subnets(change: ChangedField) -> bool:
    designs = (change.before, change.after)
    return any(uses_eni_configs(design) or uses_pod_node_class(design) for design in designs)


def _has_unmanaged_vpc(change: ChangedField) -> bool:
    if change.tool == Tool.KUBEADM:
        return True
    creates_gateways = bool(nat_zones(change.before) or nat_zones(change.after))
    return vpc_exists(change.before) and not creates_gateways


def _has_eksctl_vpc(change: ChangedField) -> bool:
    return change.tool == Tool.EKSCTL and not is_vpc_provided(change.before)


def _describe_eksctl_egress(design: Design) -> object:
    return get_effective_nat_mode(design) if nat_zones(design) else None


def _keeps_nat_gateways(change: ChangedField) -> bool:
    return bool(nat_zones(change.before)) and not change.changes(nat_zones)


def _asks_for_one_nat_gateway(change: ChangedField) -> bool:
    return change.new in (NatMode.SINGLE, NatMode.REGIONAL) and len(nat_zones(change.after)) > 1


def _list_eksctl_endpoints(design: Design) -> set[str]:
    if uses_existing_endpoints(design) or has_vpc_in_network_stack(design):
        return set()
    optional = set(design.network.endpoints) & set(OPTIONAL_ENDPOINTS)
    return {*list_required_endpoints(design), *optional}


def _changes_eksctl_endpoints(change: ChangedField) -> bool:
    stays_private = is_fully_private(change.before) and is_fully_private(change.after)
    return stays_private and change.changes(_list_eksctl_endpoints)


def _is_known_to_lack_nat(change: ChangedField) -> bool:
    is_unknown = is_assumed(change.before.origin.assumed, "network.nat.mode")
    return not is_unknown and change.before.network.nat.mode == NatMode.NONE


def _relabels_nodes(change: ChangedField) -> bool:
    before, after, on_eks = change.before, change.after, change.before.control_plane.managed
    earlier = {p.name: has_autoscaler_labels(p, before, on_eks=on_eks) for p in before.nodes.pools}
    now = {p.name: has_autoscaler_labels(p, after, on_eks=on_eks) for p in after.nodes.pools}
    return any(earlier[name] != now[name] for name in earlier.keys() & now.keys())


def _adds_karpenter(change: ChangedField) -> bool:
    return uses_karpenter(change.after) and not uses_karpenter(change.before)


def _adds_interruption_queue(change: ChangedField) -> bool:
    lacks_queue = uses_karpenter(change.before) and not uses_interruption_queue(change.before)
    return lacks_queue and uses_interruption_queue(change.after)


def _has_kind(change: ChangedField, *kinds: PoolKind) -> bool:
    return change.group is not None and change.group.kind in kinds


def _is_node_pool(change: ChangedField) -> bool:
    is_of_karpenter = _has_kind(change, PoolKind.KARPENTER) and uses_karpenter(change.before)
    return is_of_karpenter or _has_kind(change, PoolKind.AUTO_MODE)


def _is_managed_group(change: ChangedField) -> bool:
    """On EKS, a kind that belongs to another tool is exported as a managed node group."""
    others = [PoolKind.SELF_MANAGED, PoolKind.FARGATE]
    if change.tool == Tool.CAPA:
        others += [PoolKind.MACHINE_DEPLOYMENT, PoolKind.MACHINE_POOL]
    is_other = _has_kind(change, *others) or _is_node_pool(change)
    return change.before.control_plane.managed and not is_other


def is_moved_by_zones(before: Design, after: Design, group: NodePool) -> bool:
    """Return whether a change of ``placement.zones`` replaces the nodes of ``group``."""
    if group.zones:
        return False
    if not set(before.placement.zones) <= set(after.placement.zones):
        return True
    # An added AZ gets another group, or another subnet. A group's subnets cannot be updated.
    change = ChangedField(before, after, "placement.zones", group)
    is_group = not (_is_node_pool(change) or _has_kind(change, PoolKind.FARGATE))
    return is_group and not group.group_per_zone


def _moves_node_group(change: ChangedField) -> bool:
    before, after = change.before, change.after
    return any(is_moved_by_zones(before, after, pool) for pool in before.nodes.pools)


def _changes_only_node_zones(change: ChangedField) -> bool:
    """Whether the subnets are the same, apart from those in AZs that are added or removed."""
    old, new = _index_subnets(change.before), _index_subnets(change.after)
    shared = {zone for zone, _ in old} & {zone for zone, _ in new}
    return all(old.get(key) == new.get(key) for key in old.keys() | new.keys() if key[0] in shared)


def _has_ubuntu_or_custom_ami(change: ChangedField) -> bool:
    group = change.group
    return group is not None and (
        group.image_family == ImageFamily.UBUNTU or bool(group.custom_image)
    )


def _find_declared_group(change: ChangedField) -> DeclaredNodeGroup | None:
    """The groups of several AZs are read as one, under the start that their names share."""
    name = change.group.name if change.group else ""
    declared = change.before.origin.declared.node_groups
    candidates = [
        group for group in declared if group.name.lower().replace("_", "-").startswith(name)
    ]
    return min(candidates, key=lambda group: len(group.name), default=None)


def _has_launch_template(change: ChangedField) -> bool:
    if not is_imported(change.before):
        return True
    declared = _find_declared_group(change)
    return declared is not None and declared.has_launch_template


def _has_type_in_launch_template(change: ChangedField) -> bool:
    if not is_imported(change.before):
        return change.tool == Tool.CAPA
    declared = _find_declared_group(change)
    has_one_type = len(change.new or ()) == 1
    return declared is not None and declared.has_type_in_launch_template and has_one_type


def _uses_oidc(change: ChangedField) -> bool:
    ways = (change.before.identity.authentication, change.after.identity.authentication)
    return UserAuthentication.OIDC in ways


def _toggles_authenticator(change: ChangedField) -> bool:
    """kops runs aws-iam-authenticator for IAM authentication, and for any listed role."""
    before, after = (
        bool(identity.roles) or identity.authentication == UserAuthentication.IAM
        for identity in (change.before.identity, change.after.identity)
    )
    return before != after


def _changes_kops_release(change: ChangedField) -> bool:
    """A version without a patch number stands for any patch release."""
    default = bundled().limit("kops.default_release").text
    old, new = (parse_version(version or default) for version in (change.old, change.new))
    return old[: len(new)] != new[: len(old)]


def _list_subnet_zones(design: Design) -> set[str]:
    return {subnet.zone for subnet in subnets(design)}


def _moves_eks_subnets(change: ChangedField) -> bool:
    old, new = (set(list_eks_subnet_zones(design)) for design in (change.before, change.after))
    # Cluster API never sends the subnets of a running control plane to EKS again.
    return not old <= new if change.tool == Tool.CAPA else old != new


def _runs_termination_handler(design: Design) -> bool:
    """Return whether kops installs it, which it cannot do together with Karpenter."""
    is_chosen = design.autoscaling.interruption == Interruption.NODE_TERMINATION_HANDLER
    return is_chosen and not uses_karpenter(design)


def _keeps_launch_type(change: ChangedField) -> bool:
    """Return whether a group keeps its first instance type and the pod limit of all its types."""
    old = change.group
    assert old is not None, "only rows for the fields of a node group have this condition"
    new = _find_value(change.after, f"nodes.pools[{old.name}]")
    if new is None or new.instance_types[0] != old.instance_types[0]:
        return False
    return _find_pod_limit(old, change.before) == _find_pod_limit(new, change.after)


def _find_pod_limit(pool: NodePool, design: Design) -> int | None:
    kinds = list(filter(None, map(bundled().instance_type, pool.instance_types)))
    return choose_max_pods(pool, kinds, design) if kinds else None


CLUSTER_CONDITIONS: Final[Mapping[str, Callable[[ChangedField], bool]]] = {
    "eks": lambda change: change.before.control_plane.managed,
    "imported": lambda change: is_imported(change.before),
    "external-etcd": lambda change: change.before.etcd.topology == EtcdTopology.DEDICATED,
    "keeps-etcd-volumes": lambda change: change.tool not in TOOLS_THAT_REPLACE_MEMBERS,
    "vpc-cni": lambda change: change.after.network.cni == Cni.AMAZON_VPC,
    "cilium": lambda change: change.after.network.cni in (Cni.CILIUM, Cni.CILIUM_ENI),
    "cilium-eni": lambda change: change.after.network.cni == Cni.CILIUM_ENI,
    "api-nlb": lambda change: change.before.control_plane.api_load_balancer == ApiLoadBalancer.NLB,
    "api-hosted-zone": lambda change: (
        change.before.control_plane.dns in (ApiDns.PUBLIC, ApiDns.PRIVATE)
    ),
    "eksctl-vpc": _has_eksctl_vpc,
    "no-nat": _is_known_to_lack_nat,
    "plans-subnets": _plans_subnets,
    "has-pod-subnets": lambda change: bool(list_pod_subnets(change.before)),
    "manual-account-settings": _has_manual_account_settings,
    "has-instances": lambda change: any(
        pool.kind != PoolKind.FARGATE for pool in change.before.nodes.pools
    ),
    "has-node-groups": lambda change: any(
        pool.kind not in (PoolKind.FARGATE, *NODE_POOL_KINDS) for pool in change.before.nodes.pools
    ),
}
"""The conditions that can be decided for a cluster without knowing the change."""

CONDITIONS: Final[Mapping[str, Callable[[ChangedField], bool]]] = {
    **CLUSTER_CONDITIONS,
    # The field's node group
    "fargate": lambda change: _has_kind(change, PoolKind.FARGATE),
    "node-pool": _is_node_pool,
    "managed-group": _is_managed_group,
    "ubuntu-or-custom-ami": _has_ubuntu_or_custom_ami,
    "launch-template": _has_launch_template,
    "type-in-launch-template": _has_type_in_launch_template,
    "keeps-launch-type": _keeps_launch_type,
    # The field's values
    "was-set": lambda change: bool(change.old),
    "disables": lambda change: bool(change.old) and not change.new,
    "switches": lambda change: bool(change.old) != bool(change.new),
    "lowers": lambda change: change.new < change.old,
    "adds-items": lambda change: not set(change.new or ()) <= set(change.old or ()),
    "removes-items": lambda change: not set(change.old or ()) <= set(change.new or ()),
    "downgrades": lambda change: parse_major_minor(change.new) < parse_major_minor(change.old),
    "changes-kops-release": _changes_kops_release,
    "from-kubenet": lambda change: change.old == Cni.KUBENET,
    "switches-cilium-gateway": lambda change: "gateway-api-cilium" in (change.old, change.new),
    "reverts-auth-mode": lambda change: (
        _AUTH_MODES.index(change.new) < _AUTH_MODES.index(change.old)
    ),
    # What follows from the whole change
    "aws-auth-only": lambda change: change.after.identity.eks_auth_mode == EksAuthMode.CONFIG_MAP,
    "uses-oidc": _uses_oidc,
    "toggles-authenticator": _toggles_authenticator,
    "unmanaged-vpc": _has_unmanaged_vpc,
    "adds-zone": lambda change: (
        not set(zones_in_use(change.after)) <= set(zones_in_use(change.before))
    ),
    "adds-subnet-zone": lambda change: bool(
        _list_subnet_zones(change.after) - _list_subnet_zones(change.before)
    ),
    "removes-subnet-zone": lambda change: bool(
        _list_subnet_zones(change.before) - _list_subnet_zones(change.after)
    ),
    "leaves-single-control-plane": lambda change: change.changes(
        lambda design: len(control_plane_zones(design)) > 1
    ),
    "switches-ambient-mesh": lambda change: change.changes(installs_ambient_mesh),
    "switches-termination-handler": lambda change: change.changes(_runs_termination_handler),
    "moves-eks-subnets": _moves_eks_subnets,
    "changes-only-node-zones": _changes_only_node_zones,
    "moves-node-group": _moves_node_group,
    "leaves-zone-unused": lambda change: (
        bool(list_node_only_zones(change.after)) and has_pods_bound_to_eks_subnets(change.after)
    ),
    "has-eksctl-endpoints": lambda change: (
        is_fully_private(change.after) and bool(_list_eksctl_endpoints(change.after))
    ),
    "moves-etcd-member": _moves_etcd_member,
    "removes-etcd-cluster": _removes_etcd_cluster,
    "changes-subnets": lambda change: change.changes(_index_subnets),
    "changes-pod-subnets": lambda change: change.changes(_list_pod_ranges),
    "assigns-pod-subnets": _assigns_pod_subnets,
    "replaces-subnet": _replaces_subnet,
    "replaces-pod-subnet": _replaces_pod_subnet,
    "moves-eksctl-vpc": lambda change: (
        change.tool == Tool.EKSCTL and change.changes(has_vpc_in_network_stack)
    ),
    "keeps-nat-gateways": _keeps_nat_gateways,
    "asks-for-one-nat-gateway": _asks_for_one_nat_gateway,
    "changes-eksctl-egress": lambda change: change.changes(_describe_eksctl_egress),
    "changes-eksctl-endpoints": _changes_eksctl_endpoints,
    "switches-private-cluster": lambda change: change.changes(is_fully_private),
    "relabels-nodes": _relabels_nodes,
    "adds-karpenter": _adds_karpenter,
    "adds-interruption-queue": _adds_interruption_queue,
}
