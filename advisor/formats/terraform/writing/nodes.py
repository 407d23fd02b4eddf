"""Generate ``nodes.tf``: launch templates, node groups and Fargate profiles."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from advisor.addons.autoscaler import runs_cluster_autoscaler
from advisor.errors import ExportError
from advisor.formats.aws.writing.addons.fargate import list_addon_profiles
from advisor.formats.aws.writing.addons.identities import ControllerIdentity
from advisor.formats.aws.writing.features import (
    ComputeForm,
    has_node_auto_repair,
    list_node_group_pools,
)
from advisor.formats.aws.writing.network.cluster_subnets import limit_cluster_zones
from advisor.formats.aws.writing.nodes import root_volumes
from advisor.formats.aws.writing.nodes.amis import (
    choose_ami_type,
    get_custom_ami,
    get_data_device,
    split_ami_parameter_path,
)
from advisor.formats.aws.writing.nodes.auto_mode import has_built_in_node_pools
from advisor.formats.aws.writing.nodes.auto_scaling import (
    DRAIN_HOOK,
    build_managed_group_tags,
    list_eks_group_tags,
)
from advisor.formats.aws.writing.nodes.efa import list_efa_interfaces
from advisor.formats.aws.writing.nodes.pools import (
    EKS_TAINT_EFFECTS,
    get_allowed_node_labels,
    get_fargate_profile_name,
    get_valid_taints,
    reject_windows_on_arm,
)
from advisor.formats.aws.writing.nodes.root_volumes import choose_bootable_volume_type
from advisor.formats.aws.writing.nodes.user_data import build_node_user_data
from advisor.formats.aws.writing.resource_selection import (
    NODE_JOIN_SECONDS,
    filter_pools_by_form,
    get_compute_form,
    is_fargate_only,
    needs_interruption_queue,
    needs_spot_split,
    uses_access_entries,
    uses_termination_handler,
)
from advisor.formats.aws.writing.stacks.account import LAUNCHED_TYPES
from advisor.formats.exporting.autoscaler_labels import add_autoscaler_labels
from advisor.formats.exporting.draft import (
    ExportDraft,
    ExportedNodeGroup,
    count_warm_instances,
    get_max_unavailable,
    split_pool_into_groups,
)
from advisor.formats.terraform.hcl.writer import (
    HclExpression,
    HclFunctionCall,
    NestedBlock,
    TopLevelBlock,
    interpolated_string,
    quote_string,
    reserve_identifier,
    resource_block,
)
from advisor.formats.terraform.writing.iam import (
    build_node_access_entry,
    build_node_class_iam,
    build_node_role,
    build_policy_attachments,
    build_role,
    build_service_trust_policy,
    convert_sub_string,
)
from advisor.formats.terraform.writing.naming import NAME_VARIABLE, REGION_VARIABLE, shorten_name
from advisor.formats.terraform.writing.vpc import TerraformNetwork
from advisor.model.sections.infrastructure import NodePool
from advisor.model.vocabulary import SubnetRole, TaintEffect
from advisor.plan.layout import deduplicate

_CLUSTER: Final = HclExpression("aws_eks_cluster.this.name")
_GROUP: Final = HclExpression("aws_eks_cluster.this.vpc_config[0].cluster_security_group_id")
_LONGEST_PREFIX: Final = 37


@dataclass(frozen=True, slots=True)
class NodeGroupResource:
    """One Terraform resource for the groups of a pool that differ only in their AZ and size."""

    pool: NodePool
    name: str
    parts: tuple[ExportedNodeGroup, ...]

    @property
    def has_equal_sizes(self) -> bool:
        """Whether all groups have the same sizes."""
        return len({(each.min, each.desired, each.max) for each in self.parts}) == 1

    @property
    def zones(self) -> tuple[str, ...]:
        return deduplicate([zone for each in self.parts for zone in each.zones])

    @property
    def is_per_zone(self) -> bool:
        """Whether there is one group per AZ."""
        return self.pool.group_per_zone

    def size(self, which: str) -> HclExpression:
        """Return the variable expression for the ``min``, ``desired`` or ``max`` size."""
        return HclExpression(
            f"var.{self.name}{'' if self.has_equal_sizes else '[each.key]'}.{which}"
        )


def plan_node_group_resources(draft: ExportDraft) -> tuple[NodeGroupResource, ...]:
    """Return the node group resources. Managed Spot and On-Demand groups are separate resources."""
    found: list[NodeGroupResource] = []
    names: set[str] = set()
    taken: set[str] = {"kubernetes_version", "api_cidrs", "admin_role_arns", "tags", "vpc_id",
                       "internet_gateway_id", "key_name", "source", "version", "providers",
                       "count", "for_each", "lifecycle", "depends_on", "locals", "node",
                       "karpenter_node", NAME_VARIABLE, REGION_VARIABLE}  # fmt: skip
    for pool in list_node_group_pools(draft.design):
        parts = tuple(
            split_pool_into_groups(pool, draft.design, names, halves=needs_spot_split(draft, pool))
        )
        for spot in (False, True):
            half = tuple(each for each in parts if each.spot == spot)
            if half:
                apart = spot and needs_spot_split(draft, pool)
                name = reserve_identifier(f"{pool.name}_spot" if apart else pool.name, taken)
                is_spot = spot and get_compute_form(pool, draft.design) == ComputeForm.MANAGED
                labeled = add_autoscaler_labels(draft, pool, on_eks=True, is_spot=is_spot)
                found.append(NodeGroupResource(labeled, name, half))
    return tuple(found)


class TerraformNodeBuilder:
    """Generates the node resources of one design."""

    def __init__(
        self, draft: ExportDraft, net: TerraformNetwork, before: Sequence[HclExpression]
    ) -> None:
        self.draft, self.design, self.net = draft, draft.design, net
        self.before = list(before)
        self.families = plan_node_group_resources(draft)

    def blocks(self, programs: Iterable[ControllerIdentity]) -> Iterator[TopLevelBlock]:
        """Yield the IAM roles, launch templates, node groups and Fargate profiles.

        Raises:
            ExportError: a node group has no usable AMI or subnet.
        """
        for pool in self.design.nodes.pools:
            reject_windows_on_arm(pool, self.draft.catalog)
        listed = list(programs)
        yield from build_node_class_iam(self.design)
        has_managed_groups = bool(filter_pools_by_form(self.design, ComputeForm.MANAGED))
        if has_managed_groups or has_built_in_node_pools(self.design):
            yield from build_node_role(self.draft, "node", listed)
        if filter_pools_by_form(self.design, ComputeForm.SELF_MANAGED):
            yield from self._build_self_managed_node_iam(listed)
        yield from self._build_ssh_and_efa_resources()
        for each in self.families:
            yield self._build_launch_template(each)
            managed = get_compute_form(each.pool, self.design) == ComputeForm.MANAGED
            yield (
                self._build_managed_node_group(each)
                if managed
                else self._build_auto_scaling_group(each)
            )
        yield from self._build_fargate_profiles()

    def addon_dependencies(self) -> list[HclExpression]:
        """Return the addresses that add-ons running on nodes must depend on."""
        kinds = {
            each.name: "aws_eks_node_group"
            if get_compute_form(each.pool, self.design) == ComputeForm.MANAGED
            else "aws_autoscaling_group"
            for each in self.families
        }
        found = [HclExpression(f"{kind}.{name}") for name, kind in kinds.items()]
        return found or (
            [HclExpression("aws_eks_fargate_profile.this")] if self._fargate_selectors() else []
        )

    # Roles and shared resources

    def _build_self_managed_node_iam(
        self, programs: list[ControllerIdentity]
    ) -> Iterator[TopLevelBlock]:
        """Yield the IAM role, instance profile and access entry for self-managed nodes."""
        yield from build_node_role(self.draft, "own_node", programs)
        yield resource_block(
            "aws_iam_instance_profile",
            "own_node",
            {
                "name_prefix": shorten_name(self.design, "-", 38),
                "role": HclExpression("aws_iam_role.own_node.name"),
            },
        )
        if uses_access_entries(self.design):
            yield build_node_access_entry("own_node")

    def _build_ssh_and_efa_resources(self) -> Iterator[TopLevelBlock]:
        machines = [each.pool for each in self.families]
        if any(pool.ssh for pool in machines):
            yield from self._build_ssh_security_group()
        if any(pool.efa for pool in machines):
            name = {"name": f"{self.design.name}-efa", "strategy": "cluster"}
            yield resource_block("aws_placement_group", "efa", name)
            yield resource_block(
                "aws_vpc_security_group_egress_rule",
                "efa",
                {
                    "security_group_id": _GROUP,
                    "description": "EFA between nodes asks for a rule of its own",  # stable value
                    "ip_protocol": "-1",
                    "referenced_security_group_id": _GROUP,
                },
            )

    def _build_ssh_security_group(self) -> Iterator[TopLevelBlock]:
        why = self.draft.with_comment(
            "", "security.ssh_cidrs", "SSH is allowed only from the CIDRs in security.ssh_cidrs."
        )
        yield resource_block(
            "aws_security_group",
            "ssh",
            {
                "name_prefix": f"{self.design.name}-ssh-",
                "description": f"Who reaches the nodes of {self.design.name} by SSH",
                "vpc_id": self.net.vpc,
                "lifecycle": NestedBlock(create_before_destroy=True),
            },
            why,
        )
        for six in (False, True):
            ranges = [each for each in self.design.security.ssh_cidrs if (":" in each) == six]
            if ranges:
                yield resource_block(
                    "aws_vpc_security_group_ingress_rule",
                    "ssh_ipv6" if six else "ssh",
                    {
                        "for_each": HclFunctionCall("toset", list(dict.fromkeys(ranges))),
                        "security_group_id": HclExpression("aws_security_group.ssh.id"),
                        "ip_protocol": "tcp",
                        "from_port": 22,
                        "to_port": 22,
                        "cidr_ipv6" if six else "cidr_ipv4": HclExpression("each.key"),
                    },
                )

    # Launch templates

    def _build_launch_template(self, of: NodeGroupResource) -> TopLevelBlock:
        pool, draft = of.pool, self.draft
        alone = get_compute_form(pool, self.design) == ComputeForm.SELF_MANAGED
        name = quote_string(self._instance_name(pool))
        reaches = pool.imds.hops > 1
        hops = (
            "Pods can reach IMDS and use the node's IAM role."
            if reaches
            else "Prevents pods from using the node's IAM role."
        )
        body = {
            "name_prefix": shorten_name(self.design, f"-{pool.name}", 90, end="-"),
            "image_id": self._choose_ami(pool, alone=alone),
            "instance_type": pool.instance_types[0] if alone else None,
            "key_name": HclExpression("var.key_name") if pool.ssh else None,
            "vpc_security_group_ids": None
            if pool.efa
            else self._security_group_ids(pool, alone=alone),
            "user_data": self._build_user_data(pool, alone=alone),
            "iam_instance_profile": NestedBlock(
                arn=HclExpression("aws_iam_instance_profile.own_node.arn")
            )
            if alone
            else None,
            "block_device_mappings": self._build_block_device_mapping(pool),
            "metadata_options": NestedBlock(
                http_tokens=str(pool.imds.tokens),
                http_put_response_hop_limit=draft.with_pool_comment(
                    pool, "imds.hops", pool.imds.hops, hops
                ),
            ),
            "network_interfaces": [
                NestedBlock(
                    network_card_index=interface.card_index,
                    device_index=interface.device_index,
                    interface_type=interface.type,
                    security_groups=self._security_group_ids(pool, alone=True),
                )
                for interface in list_efa_interfaces(pool, self.design, draft.catalog)
            ]
            if pool.efa
            else None,
            "placement": NestedBlock(group_name=HclExpression("aws_placement_group.efa.name"))
            if pool.efa
            else None,
            'dynamic "tag_specifications"': draft.with_comment(
                NestedBlock(
                    for_each=LAUNCHED_TYPES if self.design.account.tags else ["instance", "volume"],
                    content=NestedBlock(
                        resource_type=HclExpression("tag_specifications.value"),
                        tags=HclExpression(f"merge(local.tags, {{ Name = {name} }})"),
                    ),
                ),
                "",
                "The provider's default_tags do not propagate to instances or volumes.",
            ),
        }
        return resource_block("aws_launch_template", of.name, body)

    def _instance_name(self, pool: NodePool) -> str:
        return f"{self.design.name}-{pool.name}"

    def _security_group_ids(self, pool: NodePool, *, alone: bool) -> list[HclExpression] | None:
        """Return the security group IDs, or None to let EKS attach the cluster security group."""
        if pool.ssh:
            return [_GROUP, HclExpression("aws_security_group.ssh.id")]
        return [_GROUP] if alone else None

    def _choose_ami(self, pool: NodePool, *, alone: bool) -> Any:
        if own := get_custom_ami(pool):
            return self.draft.with_pool_comment(pool, "custom_image", own, "Custom AMI.")
        if not alone:
            return None
        before, after = split_ami_parameter_path(pool, self.draft.catalog)
        path = interpolated_string(
            f"resolve:ssm:{before}", HclExpression("var.kubernetes_version"), after
        )
        return self.draft.with_comment(
            path, "", "Resolves to the latest AMI each time an instance launches."
        )

    def _build_user_data(self, pool: NodePool, *, alone: bool) -> Any:
        """Return the launch template's user data, or None if the EKS default is sufficient."""
        by_itself = alone or get_custom_ami(pool) is not None
        found = build_node_user_data(self.draft, pool, by_itself=by_itself)
        if found is None:
            return None
        text = found["Fn::Base64"]
        text = text["Fn::Sub"] if isinstance(text, dict) else text
        region = self.design.placement.region
        lines = [convert_sub_string(line, region) for line in text.split("\n")]
        return HclFunctionCall("base64encode", HclFunctionCall("join", lines, "\n"))

    def _build_block_device_mapping(self, pool: NodePool) -> NestedBlock:
        """Map the container data volume. Bottlerocket has a separate OS volume."""
        volume = pool.root
        return NestedBlock(
            device_name=get_data_device(pool),
            ebs=NestedBlock(
                volume_type=str(choose_bootable_volume_type(volume.type)),
                volume_size=volume.size_gib,
                iops=root_volumes.cap_iops(volume, self.draft),
                throughput=root_volumes.cap_throughput(volume, self.draft),
                encrypted=volume.encrypted,
                delete_on_termination=True,
            ),
        )

    # Node groups

    def _for_each_and_subnets(self, of: NodeGroupResource) -> tuple[Any, Any]:
        """Return the ``for_each`` expression and the subnet IDs of a node group resource."""
        side = self.net.node_subnet_tier(of.zones)
        if not of.is_per_zone:
            return None, side.ids(of.zones if set(of.zones) != set(side.zones) else ())
        if side.is_keyed_by_zone and of.zones == side.zones:
            return HclExpression(side.resource), [HclExpression("each.value.id")]
        return HclFunctionCall("toset", list(of.zones)), side.ids_for_each_zone(of.zones)

    def _zone_layout_comment(self, of: NodeGroupResource) -> Any:
        why = (
            "One group per AZ, so Auto Scaling never terminates nodes to rebalance AZs."
            if of.is_per_zone
            else "Spans several AZs, so Auto Scaling may terminate nodes to rebalance them."
        )
        why = why if len(of.zones) > 1 else "Runs in a single AZ."
        return self.draft.with_pool_comment(of.pool, "group_per_zone", "", why)

    def _build_managed_node_group(self, of: NodeGroupResource) -> TopLevelBlock:
        pool, design = of.pool, self.design
        keys, subnets = self._for_each_and_subnets(of)
        own, spot = get_custom_ami(pool) is not None, of.parts[0].spot
        number, percent = get_max_unavailable(pool, min(of.parts, key=lambda each: each.max))
        end = "-spot-" if spot and needs_spot_split(self.draft, pool) else "-"
        successor = (
            "A name prefix lets Terraform create a replacement before it deletes this node group."
        )
        scaled = runs_cluster_autoscaler(design)
        body = {
            "for_each": keys,
            "cluster_name": _CLUSTER,
            "node_group_name_prefix": self.draft.with_comment(
                _node_group_name_prefix(of, end), "", successor
            ),
            "version": None if own else HclExpression("aws_eks_cluster.this.version"),
            "node_role_arn": HclExpression("aws_iam_role.node.arn"),
            "subnet_ids": subnets,
            "ami_type": "CUSTOM" if own else choose_ami_type(pool, self.draft.catalog),
            "capacity_type": "SPOT" if spot else "ON_DEMAND",
            "instance_types": list(dict.fromkeys(pool.instance_types)),
            "labels": get_allowed_node_labels(pool) or None,
            "tags": build_managed_group_tags(self.draft, pool),
            "launch_template": _launch_template_reference(of),
            "scaling_config": NestedBlock(
                min_size=of.size("min"), desired_size=of.size("desired"), max_size=of.size("max")
            ),
            "update_config": NestedBlock(max_unavailable=number, max_unavailable_percentage=percent)
            if number or percent
            else None,
            "node_repair_config": NestedBlock(enabled=True)
            if has_node_auto_repair(pool, ComputeForm.MANAGED)
            else None,
            "taint": [_build_taint_block(each) for each in get_valid_taints(pool)] or None,
            "depends_on": self.draft.with_comment(
                [
                    HclExpression("aws_iam_role_policy_attachment.node"),
                    *self.net.egress_dependencies(),
                    *self.before,
                ],
                "",
                "Nodes need IAM permissions, egress and the CNI to join the cluster.",
            ),
            "lifecycle": NestedBlock(
                create_before_destroy=True,
                ignore_changes=self.draft.with_comment(
                    [HclExpression("scaling_config[0].desired_size")],
                    "",
                    "Cluster Autoscaler manages the desired size.",
                )
                if scaled
                else None,
            ),
        }
        return resource_block("aws_eks_node_group", of.name, body, self._zone_layout_comment(of))

    def _build_auto_scaling_group(self, of: NodeGroupResource) -> TopLevelBlock:
        """Build a self-managed Auto Scaling group, whose nodes EKS does not drain or replace."""
        pool = of.pool
        keys, subnets = self._for_each_and_subnets(of)
        mixed = len(pool.instance_types) > 1 or pool.spot_percent > 0
        launch = _launch_template_reference(of)
        scaled = runs_cluster_autoscaler(self.design)
        warm = pool.warm_pool and not pool.spot_percent
        warm_instances = [count_warm_instances(pool, group, self.design) for group in of.parts]
        prefix = f"{self._instance_name(pool)}-"
        name = (
            interpolated_string(prefix, HclExpression("each.key"), "-")
            if of.is_per_zone
            else prefix
        )
        still = not pool.az_rebalance and not of.is_per_zone
        body = {
            "for_each": keys,
            "name_prefix": name,
            "vpc_zone_identifier": subnets,
            "min_size": of.size("min"),
            "desired_capacity": of.size("desired"),
            "max_size": of.size("max"),
            "capacity_rebalance": True if pool.spot_percent else None,
            "suspended_processes": ["AZRebalance"] if still else None,
            "launch_template": None if mixed else launch,
            "mixed_instances_policy": _build_mixed_instances_policy(of) if mixed else None,
            "warm_pool": NestedBlock(
                pool_state="Stopped", min_size=_value_by_zone(of, warm_instances)
            )
            if warm
            else None,
            "instance_refresh": _build_instance_refresh()
            if uses_termination_handler(self.design)
            else None,
            "initial_lifecycle_hook": NestedBlock(
                name=DRAIN_HOOK.name,
                lifecycle_transition=DRAIN_HOOK.transition,
                default_result=DRAIN_HOOK.default_result,
                heartbeat_timeout=DRAIN_HOOK.timeout_seconds,
            )
            if needs_interruption_queue(self.design)
            else None,
            "tag": [NestedBlock(**tag._asdict()) for tag in list_eks_group_tags(self.draft, pool)],
            "depends_on": [*self.net.egress_dependencies(), *self.before],
            "lifecycle": NestedBlock(
                create_before_destroy=True,
                ignore_changes=[HclExpression("desired_capacity")] if scaled else None,
            ),
        }
        return resource_block("aws_autoscaling_group", of.name, body, self._zone_layout_comment(of))

    # Fargate

    def _fargate_selectors(self) -> dict[str, list[dict[str, Any]]]:
        """Return the selectors of each Fargate profile, by profile name."""
        fargate = filter_pools_by_form(self.design, ComputeForm.FARGATE)
        found: dict[str, list[dict[str, Any]]] = {}
        for i, pool in enumerate(fargate):
            selectors = [{"namespace": pool.name, "labels": get_allowed_node_labels(pool)}]
            if i == 0 and is_fargate_only(self.draft):
                selectors.append({"namespace": "kube-system", "labels": {}})
            found[get_fargate_profile_name(pool)] = selectors
        for profile in list_addon_profiles(self.draft):
            found[profile.name] = [each._asdict() for each in profile.selectors]
        return found

    def _build_fargate_profiles(self) -> Iterator[TopLevelBlock]:
        wanted = self._fargate_selectors()
        if not wanted:
            return
        side = self.net.sides.get(SubnetRole.PRIVATE)
        if side is None:
            raise ExportError(
                "Cannot export: Fargate pods require private subnets, but the network has none "
                "(network.node_subnets, network.subnets).",
                hint=(
                    "Set network.node_subnets to private, or add private subnets to "
                    "network.subnets."
                ),
            )
        yield build_role(
            self.design, "fargate", build_service_trust_policy("eks-fargate-pods.amazonaws.com")
        )
        yield build_policy_attachments(
            self.design, "fargate", ["AmazonEKSFargatePodExecutionRolePolicy"]
        )
        why = "Pods in these namespaces run on Fargate."
        selector = NestedBlock(
            for_each=HclExpression("each.value"),
            content=NestedBlock(
                namespace=HclExpression("selector.value.namespace"),
                labels=HclExpression("selector.value.labels"),
            ),
        )
        yield resource_block(
            "aws_eks_fargate_profile",
            "this",
            {
                "for_each": wanted,
                "fargate_profile_name": HclExpression("each.key"),
                "cluster_name": _CLUSTER,
                "pod_execution_role_arn": HclExpression("aws_iam_role.fargate.arn"),
                # An added AZ must not replace a profile, which would stop its pods.
                "subnet_ids": side.ids(limit_cluster_zones(self.design)),
                'dynamic "selector"': selector,
                "depends_on": [
                    HclExpression("aws_iam_role_policy_attachment.fargate"),
                    *self.net.egress_dependencies(),
                ],
            },
            why,
        )

    # Variables

    def build_size_variables(self) -> Iterator[TopLevelBlock]:
        """Yield a size variable for each node group resource."""
        for of in self.families:
            pool, parts = of.pool, of.parts
            sizes = {
                each.zones[0]: {"min": each.min, "desired": each.desired, "max": each.max}
                for each in parts
            }
            each = " per AZ" if of.is_per_zone and len(parts) > 1 else ""
            amount = f"{pool.min} to {pool.max}" if pool.min < pool.max else str(pool.max)
            why = f"{amount} {'node' if amount == '1' else 'nodes'}"
            if each:
                why += (
                    f" in total, split across {len(parts)} AZs because EBS volumes are tied to "
                    f"one AZ"
                )
            kind = HclExpression("object({ min = number, desired = number, max = number })")
            yield TopLevelBlock(
                "variable",
                (of.name,),
                {
                    "description": f"Size of node group {pool.name}{each}"
                    + (
                        " (Spot Instances)"
                        if parts[0].spot and needs_spot_split(self.draft, pool)
                        else ""
                    ),
                    "type": kind if of.has_equal_sizes else HclExpression(f"map({kind})"),
                    "default": self.draft.with_pool_comment(
                        pool,
                        "min",
                        sizes[parts[0].zones[0]] if of.has_equal_sizes else sizes,
                        f"{why}.",
                    ),
                },
            )


def _launch_template_reference(of: NodeGroupResource) -> NestedBlock:
    address = f"aws_launch_template.{of.name}"
    return NestedBlock(
        id=HclExpression(f"{address}.id"), version=HclExpression(f"{address}.latest_version")
    )


def _build_instance_refresh() -> NestedBlock:
    """Replace nodes after a launch template change, launching each new one first."""
    preferences = NestedBlock(
        min_healthy_percentage=100, max_healthy_percentage=110, instance_warmup=NODE_JOIN_SECONDS
    )
    return NestedBlock(strategy="Rolling", preferences=preferences)


def _build_taint_block(taint: dict[str, str]) -> NestedBlock:
    effect = EKS_TAINT_EFFECTS[TaintEffect(taint["effect"])]
    return NestedBlock(key=taint["key"], value=taint.get("value"), effect=effect)


def _build_mixed_instances_policy(of: NodeGroupResource) -> NestedBlock:
    pool, address = of.pool, f"aws_launch_template.{of.name}"
    return NestedBlock(
        instances_distribution=NestedBlock(
            on_demand_base_capacity=_value_by_zone(of, [each.on_demand_base for each in of.parts]),
            on_demand_percentage_above_base_capacity=100 - pool.spot_percent,
            spot_allocation_strategy="price-capacity-optimized" if pool.spot_percent else None,
        ),
        launch_template=NestedBlock(
            launch_template_specification=NestedBlock(
                launch_template_id=HclExpression(f"{address}.id"),
                version=HclExpression(f"{address}.latest_version"),
            ),
            override=[
                NestedBlock(instance_type=name) for name in dict.fromkeys(pool.instance_types)
            ],
        ),
    )


def _value_by_zone(of: NodeGroupResource, values: Sequence[int]) -> Any:
    """Return the value that all groups share, or else a lookup by AZ."""
    if len(set(values)) == 1:
        return values[0]
    by_zone = (f"{quote_string(p.zones[0])} = {n}" for p, n in zip(of.parts, values, strict=True))
    return HclExpression(f"{{ {', '.join(by_zone)} }}[each.key]")


def _node_group_name_prefix(of: NodeGroupResource, end: str) -> Any:
    """Return a managed node group's name prefix, which is limited to 37 characters."""
    longest = max(len(zone) for zone in of.zones) + 1 if of.is_per_zone else 0
    start = of.pool.name[: _LONGEST_PREFIX - longest - len(end)].rstrip("-")
    return (
        interpolated_string(f"{start}-", HclExpression("each.key"), end)
        if of.is_per_zone
        else f"{start}{end}"
    )
