"""Both sides of the conditions about subnets, NAT gateways and quotas of a running cluster."""

from advisor.catalog import bundled
from advisor.changes.guards.network import _removes_nat_gateway
from advisor.formats.aws.writing.network.added_cidrs import track_added_cidrs
from advisor.formats.exporting.history import History
from advisor.model import paths
from advisor.plan.network.eks_subnets import list_eligible_zones
from advisor.plan.quotas import _list_workers_at_max
from advisor.plan.vcpu_facts import build_vcpu_facts
from tests.contract.test_added_zone import A, B, C, build, in_existing_vpc
from tests.support.tables import named_cases

MODE, WORKERS = "network.nat.mode", "nodes.pools[workers]"
EXISTING = in_existing_vpc([A, B])
PUBLIC_NODES = {"network.node_subnets": "public"}
PODS = {"network.pod_vpc_cidr": "100.64.0.0/16"}
EXTRA = {"network.additional_vpc_cidrs": ["100.65.0.0/16"]}
EXTRA_PODS = EXTRA | {"network.pod_subnets": [{"zone": A, "cidr": "100.65.0.0/18"}]}
SIZES = {f"{WORKERS}.instance_types": ["m6i.large"], f"{WORKERS}.max": 12}


@named_cases(
    "base, old, new, is_removed",
    {
        "ours become one": ({}, "per-zone", "single", True),
        "ours become two": ({}, "single", "per-zone", False),
        "existing ones become one": (EXISTING, "per-zone", "single", True),
        "existing ones become two": (EXISTING, "single", "per-zone", False),
        "existing ones stay": (EXISTING, "single", "single", False),
        "the VPC had none": (EXISTING, "external", "none", False),
        "public nodes had none": (PUBLIC_NODES, "per-zone", "none", False),
        "an import had some": (
            PUBLIC_NODES | {"network.nat.imported_gateways": 1},
            "single",
            "none",
            True,
        ),
    },
)
def test_when_a_nat_gateway_goes(base, old, new, is_removed):
    before = build([A, B], base | {MODE: old})
    assert _removes_nat_gateway(before, paths.replace(before, {MODE: new})) == is_removed


@named_cases(
    "preset, old, new, added",
    {
        "pod subnets": ("eks-standard", {}, PODS, ["100.64.0.0/16"]),
        "they were there": ("eks-standard", PODS, PODS, []),
        "a CIDR without subnets": ("eks-standard", {}, EXTRA, []),
        "a CIDR with subnets": ("eks-standard", {}, EXTRA_PODS, ["100.65.0.0/16"]),
        "a CIDR of an existing VPC": ("eks-standard", EXISTING, EXISTING | EXTRA_PODS, []),
        "a self-managed cluster": ("ha-kops", {}, PODS, []),
    },
)
def test_which_cidrs_eks_has_to_learn(preset, old, new, added):
    history = History((), build([A, B], old, preset))
    assert track_added_cidrs(build([A, B], new, preset), history) == added


@named_cases(
    "roles, zones",
    {
        "dedicated subnets": ({"public": A, "private": B, "cluster": C}, (C,)),
        "private subnets": ({"public": A, "private": B}, (B,)),
        "public subnets": ({"node": B, "public": A}, (A,)),
        "none of them": ({"node": B}, (A, B, C)),
    },
)
def test_where_the_control_plane_can_be(roles, zones):
    subnets = [
        {"role": role, "zone": zone, "cidr": f"10.0.{n}.0/24"}
        for n, (role, zone) in enumerate(roles.items())
    ]
    assert list_eligible_zones(build([A, B, C], {"network.subnets": subnets})) == zones


@named_cases(
    "preset, changes, nodes, vcpus",
    {
        "On-Demand nodes": ("eks-standard", {}, 12, 24),
        "Spot nodes": ("eks-standard", {f"{WORKERS}.spot_percent": 100}, 12, 0),
        "Fargate": ("eks-standard", {f"{WORKERS}.kind": "fargate"}, 0, 0),
        "GPUs": ("eks-standard", {f"{WORKERS}.instance_types": ["g5.xlarge"]}, 12, 0),
    },
)
def test_what_counts_toward_the_quotas(preset, changes, nodes, vcpus):
    design = build([A, B], SIZES | changes, preset)
    assert sum(each.quantity for each in _list_workers_at_max(design, bundled())) == nodes
    assert build_vcpu_facts(design, bundled()) == {"on_demand_vcpus_max": vcpus}
