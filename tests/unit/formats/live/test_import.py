"""A running cluster, read through the real boto3 from AWS on loopback."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import pytest

from advisor.actions.context import Context
from advisor.catalog import bundled
from advisor.evaluate import evaluate
from advisor.formats.import_result import ImportedField, ImportResult, ValueOrigin
from advisor.formats.live import LiveCluster, read_live
from advisor.formats.live.client import AwsRetrySettings
from advisor.model import paths
from advisor.model.documents.document import read_design, write_design
from advisor.plan import build
from advisor.plan.resources import ResourceKind
from tests.support.aws_services import AwsServices, aws_services, error, of, sign_in
from tests.support.dates import TODAY
from tests.support.live_clusters import (
    PRIVATE,
    PUBLIC,
    REGION,
    VPC,
    World,
    add_launch_configuration,
    addon,
    arn,
    node_group,
    role,
    route_table,
    scaling_group,
    subnet_id,
    tags,
    template,
)

QUICK = AwsRetrySettings(connect_seconds=2, read_seconds=10, attempts=2, first_attempts=1)
RULES = Context.create().rules
ReadWorld = Callable[[World], ImportResult]


@pytest.fixture(scope="module")
def running() -> Iterator[AwsServices]:
    with aws_services() as server:
        yield server


@pytest.fixture
def imported(running: AwsServices, monkeypatch: pytest.MonkeyPatch) -> Iterator[ReadWorld]:
    sign_in(monkeypatch, running.url)

    def read(world: World) -> ImportResult:
        world.answer_at(running)
        name = world.cluster["name"]
        return read_live(LiveCluster(name, REGION), catalog=bundled(), timing=QUICK)

    yield read
    assert running.mistakes == []
    running.heal()


def reading(found: ImportResult, path: str) -> ImportedField:
    return next(each for each in found.readings if each.path == path)


def said(found: ImportResult, path: str) -> tuple[ValueOrigin, Any, str]:
    each = reading(found, path)
    return each.how, each.value, each.reason


def left(found: ImportResult) -> dict[tuple[Any, ...], str]:
    return {
        each.place[1:]: each.reason for each in found.of(ValueOrigin.NOT_UNDERSTOOD) if each.place
    }


def list_rules(result: ImportResult) -> tuple[set[str], set[str]]:
    """The rules that fire, and those that are not evaluated."""
    findings = evaluate(result.design, bundled(), RULES, TODAY).findings
    return {each.rule for each in findings.fired}, {each.rule for each in findings.not_evaluated}


@pytest.mark.slow
def test_nothing_stays_unread(imported: ReadWorld) -> None:
    found = imported(World())
    assert found.source == "EKS"
    assert found.running
    assert list(found.of(ValueOrigin.UNREADABLE)) == []


# The control plane


@pytest.mark.slow
def test_the_control_plane_is_what_eks_says(imported: ReadWorld) -> None:
    design = imported(World()).design
    plane = design.control_plane
    assert (design.name, design.placement.region) == ("shop", REGION)
    assert design.kubernetes.version == "1.35"
    assert (plane.managed, plane.tier, plane.support_type) == (True, "xl", "standard")
    assert (plane.zonal_shift, plane.deletion_protection) == (True, True)
    assert plane.logs == ("api", "audit")
    assert (plane.endpoint.public, plane.endpoint.private) == (True, True)
    assert plane.endpoint.public_cidrs == ("203.0.113.0/24",)
    assert design.security.secrets_encryption
    assert design.security.kms_key == arn("kms", "key/1234abcd")
    assert design.observability.log_retention_days == 90
    assert design.identity.eks_auth_mode == "API"


@pytest.mark.slow
def test_readings_name_the_answer_they_come_from(imported: ReadWorld) -> None:
    found = imported(World())
    assert said(found, "nodes.pools[web].min") == (
        ValueOrigin.READ,
        3,
        "read from node group web, scalingConfig.minSize",
    )
    assert said(found, "control_plane.deletion_protection")[2] == (
        "read from cluster, deletionProtection"
    )
    assert said(found, "nodes.pools[web].root.size_gib")[2] == (
        "read from launch template lt-eks-web-1234:1, "
        "LaunchTemplateData.BlockDeviceMappings[0].Ebs.VolumeSize"
    )
    assert all(each.mark is None for each in found.readings)


@pytest.mark.slow
def test_an_old_cluster_states_less(imported: ReadWorld) -> None:
    world = World()
    for key in (
        "accessConfig",
        "upgradePolicy",
        "zonalShiftConfig",
        "deletionProtection",
        "encryptionConfig",
        "logging",
        "controlPlaneScalingConfig",
    ):
        del world.cluster[key]
    world.retention = None
    found = imported(world)
    plane = found.design.control_plane
    assert said(found, "control_plane.support_type")[:2] == (ValueOrigin.DEFAULTED, "extended")
    assert found.design.identity.eks_auth_mode == "CONFIG_MAP"
    assert (plane.zonal_shift, plane.deletion_protection, plane.logs) == (False, False, ())
    assert not found.design.security.secrets_encryption
    assert found.design.observability.log_retention_days is None


@pytest.mark.long
@pytest.mark.parametrize(
    ("stated", "tool", "reason"),
    [
        ({"alpha.eksctl.io/cluster-name": "shop"}, "eksctl", "alpha.eksctl.io/cluster-name"),
        ({"terraform-aws-modules": "eks"}, "terraform", "terraform-aws-modules"),
        ({"sigs.k8s.io/cluster-api-provider-aws/cluster/shop": "owned"}, "capa", "cluster-api"),
        ({"aws:cloudformation:stack-name": "prod"}, "cloudformation", "stack prod"),
        ({"team": "shop"}, "eksctl", "no tag identifies the provisioning tool"),
    ],
)
def test_what_made_the_cluster_is_inferred(
    imported: ReadWorld, stated: dict[str, str], tool: str, reason: str
) -> None:
    world = World()
    world.cluster["tags"] = stated
    how, value, why = said(imported(world), "provisioner.tool")
    assert (how, value) == (ValueOrigin.ASSUMED if "team" in stated else ValueOrigin.INFERRED, tool)
    assert reason in why


@pytest.mark.slow
def test_a_name_that_no_design_can_have(imported: ReadWorld) -> None:
    world = World()
    world.cluster["name"] = "Shop_Prod"
    found = imported(world)
    assert said(found, "name")[:2] == (ValueOrigin.INFERRED, "shop-prod")


@pytest.mark.slow
def test_what_ails_the_cluster_is_told(imported: ReadWorld) -> None:
    world = World()
    issue = {"code": "AsgInstanceLaunchFailures", "message": "no capacity", "resourceIds": ["x"]}
    world.node_groups = [node_group(status="DEGRADED", health={"issues": [issue]})]
    reasons = left(imported(world))
    assert reasons["nodegroup", "web", "status"] == "AWS reports the status DEGRADED"
    assert reasons["nodegroup", "web", "health", "issues", 0] == (
        "AWS reports AsgInstanceLaunchFailures: no capacity"
    )


@pytest.mark.slow
def test_what_has_no_field_is_listed(imported: ReadWorld) -> None:
    world = World()
    world.cluster["outpostConfig"] = {
        "outpostArns": [arn("outposts", "outpost/op-1")],
        "controlPlaneInstanceType": "m5.large",
    }
    reasons = left(imported(world))
    assert {place for place in reasons if place[0] == "cluster"} == {
        ("cluster", "outpostConfig"),
        ("cluster", "resourcesVpcConfig", "securityGroupIds"),
    }
    assert not any("Arn" in str(place[-1]) or "createdAt" in place for place in reasons)


# Who may do what


@pytest.mark.slow
def test_people_and_pods(imported: ReadWorld) -> None:
    found = imported(World())
    identity = found.design.identity
    assert (identity.irsa, identity.pod_identity, identity.authentication) == (True, True, "iam")
    reasons = left(found)
    assert reasons["accessEntry", role("admins")] == (
        "the access entry grants: AmazonEKSClusterAdminPolicy"
    )
    assert ("accessEntry", role("shop-nodes")) not in reasons
    assert reasons["podIdentity", "kube-system/cluster-autoscaler"] == (
        f"pods with this service account assume {role('cas')}"
    )


@pytest.mark.long
def test_an_issuer_that_iam_does_not_trust(imported: ReadWorld) -> None:
    found = imported(World(trusted=["arn:aws:iam::1:oidc-provider/oidc.example.com/id/ABCD"]))
    assert said(found, "identity.irsa")[:2] == (ValueOrigin.DEFAULTED, False)


@pytest.mark.slow
def test_addon_role_without_an_oidc_provider_is_reported(imported: ReadWorld) -> None:
    world = World(trusted=[])
    world.addons = [addon("vpc-cni", "v1.21.1", serviceAccountRoleArn=role("cni"))]
    found = imported(world)
    assert "IAM-034" in list_rules(found)[0]
    assert found.design.identity.pod_identity  # service accounts are associated


@pytest.mark.slow
def test_an_identity_provider_of_people(imported: ReadWorld) -> None:
    found = imported(World(providers=[{"type": "oidc", "name": "corp"}]))
    assert found.design.identity.authentication == "oidc"


@pytest.mark.slow
def test_no_entries_are_asked_for_where_eks_has_none(
    imported: ReadWorld, running: AwsServices
) -> None:
    world = World()
    world.cluster["accessConfig"] = {"authenticationMode": "CONFIG_MAP"}
    running.calls.clear()
    found = imported(world)
    assert list(found.of(ValueOrigin.UNREADABLE)) == []
    assert ("eks", "ListAccessEntries") not in running.operations()


# Network


@pytest.mark.slow
def test_the_network_is_the_one_that_is_there(imported: ReadWorld) -> None:
    network = imported(World()).design.network
    assert (network.vpc_id, network.vpc_cidr) == (VPC, "10.42.0.0/16")
    assert network.additional_vpc_cidrs == ("100.64.0.0/16",)
    assert (network.vpc_dns_hostnames, network.vpc_dns_resolution) == (True, True)
    assert {each.id: each.role.value for each in network.subnets} == (
        dict.fromkeys(PRIVATE, "private") | dict.fromkeys(PUBLIC, "public")
    )
    assert {each.free_ips for each in network.subnets} == {201, 202, 203, 211, 212, 213}
    assert network.nat.mode == "per-zone"
    assert network.endpoints == ("ecr.api", "s3")
    assert network.node_subnets == "private"
    assert network.service_cidr == "172.20.0.0/16"


@pytest.mark.slow
def test_zones_are_those_of_the_subnets(imported: ReadWorld) -> None:
    found = imported(World())
    assert found.design.placement.zones == tuple(f"{REGION}{letter}" for letter in "abc")
    assert found.design.placement.zone_ids[f"{REGION}b"] == "euc1-az2"


@pytest.mark.slow
def test_subnets_of_others_in_the_vpc_are_left_out(imported: ReadWorld) -> None:
    world = World()
    world.cluster["resourcesVpcConfig"]["subnetIds"] = PRIVATE
    assert {each.id for each in imported(world).design.network.subnets} == set(PRIVATE)


@pytest.mark.long
@pytest.mark.parametrize(
    ("targets", "mode", "reason"),
    [
        ([{"NatGatewayId": "nat-0a"}], "single", "nat-0a"),
        (
            [{"NatGatewayId": "nat-0a"}, {"NatGatewayId": "nat-0b"}],
            "per-zone",
            "gateways: 2, AZs: 3",
        ),
        ([{"TransitGatewayId": "tgw-1"}], "external", "uses tgw-1"),
        ([{"NatGatewayId": "nat-0a", "State": "blackhole"}], "none", "no NAT gateway"),
    ],
    ids=["one for all", "fewer than zones", "through a transit gateway", "to a deleted one"],
)
def test_egress(imported: ReadWorld, targets: list[dict[str, Any]], mode: str, reason: str) -> None:
    world = World()
    world.route_tables = [route_table("rtb-public", PUBLIC, {"GatewayId": "igw-1"}, main=True)]
    world.route_tables += [
        route_table(f"rtb-{letter}", [subnet_id(letter)], targets[number % len(targets)])
        for number, letter in enumerate("abc")
    ]
    how, value, why = said(imported(world), "network.nat.mode")
    assert (how, value) == (ValueOrigin.DEFAULTED if mode == "none" else ValueOrigin.INFERRED, mode)
    assert reason in why


@pytest.mark.slow
def test_a_regional_gateway(imported: ReadWorld) -> None:
    world = World()
    for each in world.nat_gateways:
        each["AvailabilityMode"] = "regional"
    assert imported(world).design.network.nat.mode == "regional"


@pytest.mark.slow
def test_subnets_without_their_own_table_take_the_main_one(imported: ReadWorld) -> None:
    world = World()
    world.route_tables = [route_table("rtb-main", [], {"GatewayId": "igw-1"}, main=True)]
    found = imported(world)
    assert {each.role.value for each in found.design.network.subnets} == {"public"}
    assert found.design.network.node_subnets == "public"
    assert said(found, "network.nat.mode")[:2] == (ValueOrigin.DEFAULTED, "none")


# Nodes


@pytest.mark.slow
def test_a_managed_group_and_the_machines_it_starts(imported: ReadWorld) -> None:
    (pool,) = imported(World()).design.nodes.pools
    assert (pool.name, pool.kind, pool.instance_types) == (
        "web",
        "managed-node-group",
        ("m7g.large",),
    )
    assert (pool.min, pool.desired, pool.max) == (3, 4, 9)
    assert (pool.architecture, pool.image_family) == ("arm64", "al2023")
    root = pool.root
    assert (root.size_gib, root.type, root.iops, root.throughput_mibps, root.encrypted) == (
        80,
        "gp3",
        4000,
        250,
        True,
    )
    assert (pool.imds.tokens, pool.imds.hops) == ("required", 2)
    assert pool.labels == {"tier": "web"}
    assert [(each.key, each.value, each.effect) for each in pool.taints] == [
        ("dedicated", "web", "NoSchedule")
    ]
    assert pool.rollout.max_unavailable == 1
    assert (pool.public_ip, pool.az_rebalance, pool.ssh) == (False, True, False)


@pytest.mark.slow
def test_what_an_auto_scaling_group_says_of_its_node_group(imported: ReadWorld) -> None:
    world = World()
    world.scaling_groups = [
        scaling_group(
            SuspendedProcesses=[{"ProcessName": "AZRebalance", "SuspensionReason": "by hand"}],
            WarmPoolConfiguration={"MinSize": 2},
        )
    ]
    (pool,) = imported(world).design.nodes.pools
    assert (pool.az_rebalance, pool.warm_pool) == (False, 2)


@pytest.mark.long
def test_a_spot_group_behind_the_cluster(imported: ReadWorld) -> None:
    world = World()
    world.node_groups = [node_group(capacityType="SPOT", version="1.34")]
    (pool,) = imported(world).design.nodes.pools
    assert (pool.spot_percent, pool.kubernetes_version) == (100, "1.34")


@pytest.mark.long
def test_groups_that_are_one_pool_in_three_zones(imported: ReadWorld) -> None:
    """As exported: one group in each zone, sizes dealt out."""
    world = World(scaling_groups=[], templates={})
    world.node_groups = [
        node_group(
            f"web-{REGION}{letter}",
            subnets=[subnet_id(letter)],
            labels={"tier": "web"},
            scalingConfig={"minSize": 1, "desiredSize": 1, "maxSize": 3},
        )
        for letter in "abc"
    ]
    (pool,) = imported(world).design.nodes.pools
    assert (pool.name, pool.group_per_zone) == ("web", True)
    assert (pool.min, pool.desired, pool.max) == (3, 3, 9)


def zonal(sizes: dict[str, tuple[int, int, int]]) -> World:
    """A group in each zone, of these sizes."""
    world = World(scaling_groups=[], templates={})
    world.node_groups = [
        node_group(
            f"web-{REGION}{letter}",
            subnets=[subnet_id(letter)],
            scalingConfig={"minSize": low, "desiredSize": now, "maxSize": high},
        )
        for letter, (low, now, high) in sizes.items()
    ]
    return world


@pytest.mark.long
def test_what_an_autoscaler_did_does_not_part_a_pool(imported: ReadWorld) -> None:
    found = imported(zonal({"a": (1, 1, 4), "b": (1, 4, 4), "c": (1, 2, 4)}))
    (pool,) = found.design.nodes.pools
    assert (pool.name, pool.min, pool.desired, pool.max) == ("web", 3, 7, 12)


@pytest.mark.long
def test_groups_with_their_own_bounds_stay_apart(imported: ReadWorld) -> None:
    found = imported(zonal({"a": (1, 1, 4), "b": (1, 4, 9), "c": (1, 2, 4)}))
    pools = found.design.nodes.pools
    assert [(pool.name, pool.desired) for pool in pools] == [
        (f"web-{REGION}a", 1),
        (f"web-{REGION}b", 4),
        (f"web-{REGION}c", 2),
    ]


@pytest.mark.slow
def test_self_managed_groups(imported: ReadWorld) -> None:
    world = World(node_groups=[])
    mixed = {
        "LaunchTemplate": {
            "LaunchTemplateSpecification": {"LaunchTemplateId": "lt-own", "Version": "$Latest"},
            "Overrides": [{"InstanceType": "c6i.large"}, {"InstanceType": "c5.large"}],
        },
        "InstancesDistribution": {
            "OnDemandBaseCapacity": 2,
            "OnDemandPercentageAboveBaseCapacity": 25,
        },
    }
    own = scaling_group("batch-NodeGroup-XYZ", None, MixedInstancesPolicy=mixed)
    own["Tags"] += tags(**{"alpha.eksctl.io/nodegroup-name": "batch"})
    del own["LaunchTemplate"]
    world.scaling_groups = [own]
    world.templates = {
        "lt-own": template(ImageId="ami-0123456789abcdef0", KeyName="ops", MetadataOptions={})
    }
    (pool,) = imported(world).design.nodes.pools
    assert (pool.name, pool.kind, pool.instance_types) == (
        "batch",
        "self-managed",
        ("c6i.large", "c5.large"),
    )
    assert (pool.spot_percent, pool.on_demand_base) == (75, 2)
    assert (pool.custom_image, pool.ssh) == ("ami-0123456789abcdef0", True)


@pytest.mark.slow
def test_a_volume_on_another_device_is_not_the_root_volume(imported: ReadWorld) -> None:
    mappings = [{"DeviceName": "/dev/sda1", "Ebs": {"VolumeSize": 500}}]
    world = World(templates={"lt-eks-web-1234": template(BlockDeviceMappings=mappings)})
    assert imported(world).design.nodes.pools[0].root.size_gib == 20


@pytest.mark.long
def test_a_group_whose_template_is_gone(imported: ReadWorld, running: AwsServices) -> None:
    running.fail(error("InvalidLaunchTemplateId.NotFound"), of("DescribeLaunchTemplateVersions"))
    found = imported(World())
    (pool,) = found.design.nodes.pools
    assert pool.root.size_gib == 20  # the node group itself says so
    assert list(found.of(ValueOrigin.UNREADABLE)) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "family", "os"),
    [
        ("AL2_x86_64", "al2", "linux"),
        ("BOTTLEROCKET_ARM_64", "bottlerocket", "linux"),
        ("WINDOWS_CORE_2022_x86_64", "windows", "windows"),
    ],
)
def test_image_families(imported: ReadWorld, kind: str, family: str, os: str) -> None:
    world = World()
    world.node_groups = [node_group(amiType=kind)]
    (pool,) = imported(world).design.nodes.pools
    assert (pool.image_family, pool.os) == (family, os)


@pytest.mark.long
def test_imds_where_the_template_is_silent(imported: ReadWorld) -> None:
    """Amazon Linux 2023 requires IMDSv2. Amazon Linux 2 leaves it to the account's defaults."""
    for kind, origin, tokens in (
        ("AL2_x86_64", ValueOrigin.ASSUMED, "optional"),
        ("AL2023_x86_64_STANDARD", ValueOrigin.DEFAULTED, "required"),
    ):
        world = World()
        world.node_groups = [node_group(amiType=kind)]
        del world.templates["lt-eks-web-1234"]["MetadataOptions"]
        found = imported(world)
        assert said(found, "nodes.pools[web].imds.tokens")[:2] == (origin, tokens)


@pytest.mark.slow
def test_fargate(imported: ReadWorld) -> None:
    world = World(node_groups=[], scaling_groups=[])
    world.profiles = [
        {
            "fargateProfileName": "jobs",
            "subnets": PRIVATE,
            "status": "ACTIVE",
            "selectors": [{"namespace": "jobs", "labels": {"run": "batch"}}],
        },
        {
            "fargateProfileName": "karp",
            "subnets": PRIVATE,
            "status": "ACTIVE",
            "selectors": [{"namespace": "karpenter"}],
        },
    ]
    design = imported(world).design
    assert [(pool.name, pool.kind, pool.labels) for pool in design.nodes.pools] == [
        ("jobs", "fargate", {"run": "batch"})
    ]
    assert design.autoscaling.karpenter.runs_on == "fargate"


def machine(number: int, key: str, pool: str, kind: str, *, spot: bool = False) -> dict[str, Any]:
    zone = "abc"[number % 3]
    return {
        "InstanceId": f"i-{number}",
        "InstanceType": kind,
        "Architecture": "x86_64",
        "SubnetId": subnet_id(zone),
        "Placement": {"AvailabilityZone": f"{REGION}{zone}"},
        "Tags": tags(**{key: pool, "kubernetes.io/cluster/shop": "owned"}),
    } | ({"InstanceLifecycle": "spot"} if spot else {})


@pytest.mark.long
def test_machines_of_karpenter_are_pools(imported: ReadWorld) -> None:
    key = "karpenter.sh/nodepool"
    world = World()
    world.instances = [
        *(machine(number, key, "general", "m6i.xlarge", spot=number < 2) for number in range(3)),
        machine(3, key, "general", "m5.xlarge"),
        machine(4, key, "gpu", "g5.xlarge") | {"Tags": tags(**{key: "other-cluster"})},
    ]
    found = imported(world)
    pool = found.design.nodes.pools[-1]
    assert (pool.name, pool.kind) == ("general", "karpenter")
    assert pool.instance_types == ("m6i.xlarge", "m5.xlarge")
    assert (pool.desired, pool.spot_percent) == (4, 50)
    assert len(found.design.nodes.pools) == 2
    assert found.design.upgrades.nodes == "drift"
    assert found.design.autoscaling.engine == "karpenter"


@pytest.mark.long
def test_auto_mode(imported: ReadWorld) -> None:
    world = World(node_groups=[], scaling_groups=[], load_balancers=[])
    world.cluster["computeConfig"] = {"enabled": True, "nodePools": ["general-purpose", "system"]}
    world.cluster["kubernetesNetworkConfig"]["elasticLoadBalancing"] = {"enabled": True}
    world.instances = [
        machine(number, "eks:kubernetes-node-pool-name", "general-purpose", "c6a.large")
        for number in range(2)
    ]
    design = imported(world).design
    (pool,) = design.nodes.pools
    assert (pool.name, pool.kind, pool.desired) == ("general-purpose", "auto-mode", 2)
    assert (design.autoscaling.engine, design.load_balancing.controller) == (
        "auto-mode",
        "auto-mode",
    )


@pytest.mark.long
def test_auto_mode_at_rest(imported: ReadWorld) -> None:
    world = World(node_groups=[], scaling_groups=[])
    world.cluster["computeConfig"] = {"enabled": True, "nodePools": ["general-purpose"]}
    (pool,) = imported(world).design.nodes.pools
    assert (pool.kind, pool.desired) == ("auto-mode", 0)


@pytest.mark.long
def test_what_scales_nodes_is_inferred_from_its_rights_or_its_room(imported: ReadWorld) -> None:
    assert imported(World()).design.autoscaling.engine == "cluster-autoscaler"
    world = World(associations=[])
    how, value, why = said(imported(world), "autoscaling.engine")
    assert (how, value) == (ValueOrigin.ASSUMED, "cluster-autoscaler")
    assert "web can scale from 3 to 9 nodes" in why
    world.node_groups = [node_group(scalingConfig={"minSize": 3, "desiredSize": 3, "maxSize": 3})]
    design = imported(world).design
    assert design.autoscaling.engine == design.origin.assumed["autoscaling.engine"] == "none"


# Software


@pytest.mark.slow
def test_addons_and_their_values(imported: ReadWorld) -> None:
    design = imported(World()).design
    assert {each.name: each.version for each in design.addons.installed}["kube-proxy"] == (
        "v1.35.0-eksbuild.2"
    )
    assert (design.network.cni, design.network.prefix_delegation) == ("amazonvpc", True)
    assert (design.network.network_policy_agent, design.security.network_policy) == (True, True)
    assert design.network.dns.replicas == 3
    assert design.storage.ebs_csi
    assert not design.storage.efs


@pytest.mark.long
def test_a_metrics_server_of_a_chart_is_not_missed(imported: ReadWorld) -> None:
    """AWS shows no charts: what it cannot show must not end in an error."""
    assert "addons.metrics_server" in imported(World()).design.origin.assumed


@pytest.mark.slow
@pytest.mark.parametrize("values", ["{", "- 1", "x", "env: 3", "autoScaling: 3", "\x00"])
def test_values_that_make_no_sense_are_no_stumbling_block(imported: ReadWorld, values: str) -> None:
    world = World()
    world.addons = [
        addon(name, "v1", configurationValues=values)
        for name in ("vpc-cni", "coredns", "kube-proxy")
    ]
    assert imported(world).design.network.cni == "amazonvpc"


@pytest.mark.slow
def test_unmapped_addon_settings_are_named_without_their_values(imported: ReadWorld) -> None:
    configurations = {
        "coredns": "replicaCount: 3\ncorefile: hunter2",
        "vpc-cni": "env: {ENABLE_POD_ENI: 'true', WARM_IP_TARGET: hunter2}",
        "vendor-agent": "token: hunter2",
    }
    addons = [addon(name, "v1", configurationValues=text) for name, text in configurations.items()]
    found = imported(World(addons=addons))
    listed = [e.value for e in found.of(ValueOrigin.NOT_UNDERSTOOD) if e.place[1] == "addon"]
    assert listed == [["corefile"], ["env.WARM_IP_TARGET"], ["token"]]
    assert "hunter2" not in repr(found)


@pytest.mark.slow
def test_load_balancers_of_the_cluster_are_counted(imported: ReadWorld) -> None:
    balancing = imported(World()).design.load_balancing
    assert (balancing.count, balancing.kind, balancing.scheme) == (2, "alb", "public")
    assert (balancing.controller, balancing.ingress) == ("aws-lbc", "alb")


@pytest.mark.slow
def test_classic_load_balancers_are_those_of_kubernetes(imported: ReadWorld) -> None:
    world = World(load_balancers=[], associations=[])
    world.classic = [
        {"LoadBalancerName": name, "VPCId": VPC, "Scheme": "internal", "Subnets": PUBLIC}
        for name in ("a1", "b2")
    ]
    world.classic_tags = {"a1": tags(**{"kubernetes.io/cluster/shop": "owned"})}
    balancing = imported(world).design.load_balancing
    assert (balancing.count, balancing.kind, balancing.scheme) == (1, "clb", "internal")
    assert balancing.controller == "in-tree"


@pytest.mark.slow
def test_hostile_names_stay_text(imported: ReadWorld) -> None:
    world = World()
    world.node_groups = [
        node_group('"; rm -rf {{ x }}', labels={"a\x1b[31m": "!Ref x\n- y", "b": "no"})
    ]
    found = imported(world)
    (pool,) = found.design.nodes.pools
    assert pool.name == "rm-rf-x"
    assert pool.labels.get("b", "no") == "no"


@pytest.mark.slow
def test_nat_gateways_in_use_are_part_of_the_plan(imported: ReadWorld) -> None:
    design = imported(World()).design
    for changes, count in (
        ({}, 3),
        ({"network.nat.mode": "single"}, 1),
        ({"network.nat.imported_gateways": 0}, 0),
    ):
        resources = build(paths.replace(design, changes), bundled()).resources
        assert resources.count(ResourceKind.NAT_GATEWAY) == count
        assert resources.count(ResourceKind.ELASTIC_IP) == count


@pytest.mark.slow
def test_capabilities_are_read_unless_their_creation_failed(imported: ReadWorld) -> None:
    capabilities = [
        {"capabilityName": "cd", "type": "ARGOCD", "status": "ACTIVE"},
        {"capabilityName": "ack", "type": "ACK", "status": "CREATE_FAILED"},
    ]
    assert imported(World(capabilities=capabilities)).design.addons.eks_capabilities == ("argocd",)


@pytest.mark.slow
def test_the_spot_count_of_running_nodes_survives_rounding(imported: ReadWorld) -> None:
    world = World()
    world.instances = [
        machine(number, "karpenter.sh/nodepool", "general", "m6i.xlarge", spot=number < 2)
        for number in range(3)
    ]
    instances = build(imported(world).design, bundled()).resources.of(ResourceKind.INSTANCE)
    assert sum(each.quantity for each in instances if each.size.spot) == 2


# The same facts as in configuration files


@pytest.mark.long
def test_spot_is_read_from_a_launch_template(imported: ReadWorld) -> None:
    world = World(node_groups=[], scaling_groups=[scaling_group("batch", None)])
    market = {"MarketType": "spot"}
    world.templates = {"lt-batch": template(InstanceType="m6i.large", InstanceMarketOptions=market)}
    assert imported(world).design.nodes.pools[0].spot_percent == 100


@pytest.mark.long
def test_launch_configuration_is_read_without_its_user_data(imported: ReadWorld) -> None:
    result = imported(add_launch_configuration(World(), SpotPrice="0.5"))
    pool = result.design.nodes.pools[1]
    assert (pool.instance_types, pool.spot_percent, pool.root.size_gib) == (
        ("m5.4xlarge",),
        100,
        60,
    )
    assert "c2VjcmV0" not in repr(result)


@pytest.mark.long
def test_instances_show_the_type_of_a_deleted_launch_configuration(imported: ReadWorld) -> None:
    world = add_launch_configuration(World())
    world.launch_configurations.clear()
    design = imported(world).design
    assert design.nodes.pools[1].instance_types == ("m5.4xlarge",)
    assert "nodes.pools[legacy].spot_percent" in design.origin.assumed


@pytest.mark.long
@pytest.mark.parametrize("source_groups", [[], ["sg-0123456789abcdef2"]])
def test_ssh_is_open_only_without_source_groups(
    imported: ReadWorld, source_groups: list[str]
) -> None:
    access = {"ec2SshKey": "ops", "sourceSecurityGroups": source_groups}
    fired, _ = list_rules(imported(World(node_groups=[node_group(remoteAccess=access)])))
    assert ("SEC-007" in fired) is not bool(source_groups)


@pytest.mark.long
def test_rules_check_the_declared_resources(imported: ReadWorld) -> None:
    group = node_group(instanceTypes=["g5.xlarge"], amiType="AL2023_x86_64_STANDARD")
    world = World(node_groups=[group], addons=[addon("kube-proxy", "v1.30.0-eksbuild.1")])
    fired, _ = list_rules(imported(world))
    assert {"NODE-091", "UPG-030", "IAM-032"} <= fired


@pytest.mark.long
def test_template_that_eks_generated_is_not_the_users(imported: ReadWorld) -> None:
    generated = template(ImageId="ami-0a1b", IamInstanceProfile={"Name": "eks-1234"})
    result = imported(World(templates={"lt-eks-web-1234": generated}))
    assert result.design.nodes.pools[0].custom_image is None
    assert list_rules(result)[0].isdisjoint({"NODE-092", "NODE-093", "NODE-094", "NODE-097"})


@pytest.mark.long
def test_rules_about_roles_helm_values_and_user_data_are_not_evaluated(imported: ReadWorld) -> None:
    world = World(addons=[addon("vpc-cni", "v1.21.1-eksbuild.1")])
    result = imported(world)
    assert {"IAM-028", "IAM-031", "LB-031", "NODE-096", "STO-020"} <= list_rules(result)[1]
    saved = read_design(write_design(result.design), "shop.yaml")
    assert saved.origin.assumed == result.design.origin.assumed


@pytest.mark.long
@pytest.mark.parametrize(
    ("release", "is_old"),
    [
        ("1.35.0-20260129", True),
        ("1.35-2026.02.10", True),
        ("1.35.2-20261101", False),
        ("1.52.0-4b1a9e07", False),
    ],
)
def test_old_ami_release_is_reported(imported: ReadWorld, release: str, is_old: bool) -> None:
    fired, _ = list_rules(imported(World(node_groups=[node_group(releaseVersion=release)])))
    assert ("NODE-122" in fired) is is_old


@pytest.mark.long
def test_subnets_tagged_for_the_cni_are_pod_subnets(imported: ReadWorld) -> None:
    world = World()
    tagged = {"CidrBlock": "10.42.64.0/18", "Tags": tags(**{"kubernetes.io/role/cni": "1"})}
    world.subnets.append(world.subnets[0] | tagged | {"SubnetId": "subnet-0f"})
    world.route_tables[1]["Associations"].append({"SubnetId": "subnet-0f"})
    network = imported(world).design.network
    assert [(s.id, s.free_ips) for s in network.pod_subnets] == [("subnet-0f", 201)]
    assert "subnet-0f" not in {subnet.id for subnet in network.subnets}


@pytest.mark.long
@pytest.mark.parametrize("target", [{"GatewayId": "vpce-1"}, {"CoreNetworkArn": "arn:aws:wan"}])
def test_firewall_and_cloud_wan_routes_are_egress(imported: ReadWorld, target: dict) -> None:
    world = World()
    world.route_tables[1:] = [route_table("rtb-1", PRIVATE, target)]
    peering = {"DestinationCidrBlock": "192.168.4.0/24", "VpcPeeringConnectionId": "pcx-1"}
    world.route_tables[1]["Routes"].append(peering)
    network = imported(world).design.network
    assert (network.nat.mode, network.peer_cidrs) == ("external", ("192.168.4.0/24",))
    routes = {(s.route.egress, s.route.table_id) for s in network.subnets if s.id in PRIVATE}
    assert routes == {("external", "rtb-1")}


@pytest.mark.slow
def test_a_gateway_load_balancer_is_named_and_not_counted(imported: ReadWorld) -> None:
    world = World()
    world.load_balancers = [each | {"Type": "gateway"} for each in world.load_balancers]
    design = imported(world).design
    assert design.load_balancing.count == 0
    assert any(gap.subject.startswith("Gateway Load Balancer") for gap in design.origin.gaps)


@pytest.mark.slow
def test_a_node_group_that_is_being_deleted_is_omitted(imported: ReadWorld) -> None:
    world = World()
    world.node_groups.append(node_group("retired") | {"status": "DELETING"})
    assert "retired" not in [pool.name for pool in imported(world).design.nodes.pools]
