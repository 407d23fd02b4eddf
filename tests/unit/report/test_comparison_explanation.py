"""A comparison names only causes that account for its difference, and the risks of saving."""

from decimal import Decimal
from functools import cache

import pytest

from advisor import api, presets
from advisor.compare import _build_instance_count_rows, compare, split_compared_costs
from advisor.compare.explanation import explain_differences
from advisor.compare.risks import _may_be_worse, find_risks
from advisor.cost.charges import Category, Charge
from advisor.cost_causes.causes import (
    Change,
    ChargeAmount,
    ChargeQuantity,
    RegionPrices,
    Reserve,
    SpareNodes,
)
from advisor.cost_causes.instance_causes import (
    PricedInstances,
    _grow_to_requirements,
    _sum_requested_vcpus,
    find_instance_causes,
)
from advisor.cost_causes.part_causes import COUNTED_CHARGES, METERED_CHARGES
from advisor.cost_causes.wording import describe_causes
from advisor.model import paths
from advisor.recommend import choose_design
from advisor.report.architecture.describe import describe_architecture
from advisor.report.comparison import format_comparison_details
from advisor.report.layout.screen import Screen
from advisor.report.summary.comparison_explanation import serialize_explanations, summarize_design
from advisor.report.summary.comparison_table import ComparisonTable
from advisor.scenarios import ScenarioChange, ScenarioId
from tests.support.tables import named_cases
from tests.unit.recommend.records import eks, sketch

POOL = "nodes.pools[0]"
TWO_AZS = {"placement.zones": ["eu-central-1a", "eu-central-1b"]}
VIRGINIA = {
    "placement.region": "us-east-1",
    "placement.zones": ["us-east-1a", "us-east-1b", "us-east-1c"],
    "regions.mode": "single",
    "regions.backup_regions": [],
}
ONE_NAT = {"network.nat.mode": "single"}
WAITS = {"goals.capacity_after_zone_loss": "wait"}
NO_AZ_GOAL = {"goals.survive_zone_loss": False}
SPOT = {f"{POOL}.spot_percent": 100, f"{POOL}.on_demand_base": 0}
RESERVED = {f"{POOL}.purchase": "committed-3y"}
UNPRICED = {f"{POOL}.instance_types": ["z9.large"]}
EXTERNAL_ETCD = {"provisioner.tool": "kubeadm", "etcd.topology": "dedicated", "etcd.members": 3}
ONE_REGION = {"regions.mode": "single", "regions.backup_regions": []}
STANDBY = {
    "regions.mode": "warm-standby",
    "regions.additional": ["eu-west-1"],
    "regions.standby_percent": 25,
}
NO_BACKUPS = {"storage.snapshots": False, "platform.backup_tool": False}
WORKERS = "Worker nodes"


def nodes(count, instance_type="m6i.2xlarge"):
    sizes = {"min": count, "desired": count, "max": 60, "instance_types": [instance_type]}
    return {f"{POOL}.{field}": value for field, value in sizes.items()}


def workload(pods=100, cpu=16, memory=32):
    sizes = {"pods": pods, "cpu_requests_vcpus": cpu, "memory_requests_gib": memory}
    return {f"workload.{field}": value for field, value in sizes.items()}


BASE = (
    nodes(6)
    | workload()
    | {f"{POOL}.purchase": "on-demand", "goals.capacity_after_zone_loss": "normal"}
)


@cache
def get_context():
    return api.Context.create()


def build(changes):
    """Return eks-standard with six On-Demand nodes, or the preset that ``changes`` names."""
    changes = dict(changes)
    preset = changes.pop("preset", None)
    design = presets.load(preset or "eks-standard")
    return get_context().evaluate(paths.replace(design, changes if preset else BASE | changes))


def explain(*designs):
    return explain_differences(list(map(build, designs)))


def list_paragraphs(*evaluations):
    """Return everything that is said about the second design."""
    return serialize_explanations(evaluations, "ab")[0]["text"]


def tell_risks(before, after):
    """Return the risks and the findings of both designs, each after the name of its design."""
    lines = []
    for pair, name, other in (((before, after), "b", "a"), ((after, before), "a", "b")):
        remarks = summarize_design(explain_differences(pair)[0], name, other).remarks
        lines += [f"{name}: {r.text}" for r in remarks if r.label.text in ("Risk:", "Warning:")]
    return " ".join(lines)


def find_reason(before, after, part):
    (explanation,) = explain(before, after)
    causes = {each.label: each.causes for each in explanation.difference.price_parts}
    return describe_causes(causes[part], "b", "a")


HOLD = "To hold the load after an AZ outage"
SPARE = f"{HOLD}, half of the nodes are spare with two AZs, and a third with three."
EIGHT = "b runs 8 x m6i.2xlarge instead of 6."
AND_EIGHT = "It runs 8 x m6i.2xlarge instead of 6."


@pytest.mark.slow(except_first=True)
@named_cases(
    "before, after, reason",
    {
        "two AZs": ({}, TWO_AZS | nodes(8), f"{SPARE} {EIGHT}"),
        "far more nodes than two AZs need": (
            {},
            TWO_AZS | nodes(12),
            "b runs 12 x m6i.2xlarge instead of 6.",
        ),
        "far fewer than that": (
            nodes(15),
            TWO_AZS | nodes(16),
            "b runs 16 x m6i.2xlarge instead of 15.",
        ),
        "two AZs with fewer nodes": (
            nodes(9),
            TWO_AZS | nodes(8),
            "b runs 8 x m6i.2xlarge instead of 9.",
        ),
        "two AZs without the goal": (NO_AZ_GOAL, NO_AZ_GOAL | TWO_AZS | nodes(8), EIGHT),
        "nodes that are all needed are not spare": (
            workload(cpu=40),
            workload(cpu=40) | TWO_AZS | nodes(8),
            EIGHT,
        ),
        "more nodes for no reason": ({}, nodes(8), EIGHT),
        "no spare nodes": (
            {},
            WAITS | nodes(4),
            (
                "Only a keeps a third of its nodes spare for an AZ outage. "
                "b runs 4 x m6i.2xlarge instead of 6."
            ),
        ),
        "the peak": (
            {"workload.peak_factor": 1.4},
            {"workload.peak_factor": 1.4, "goals.capacity_after_zone_loss": "peak"} | nodes(8),
            f"b always runs enough nodes for the peak load. {AND_EIGHT}",
        ),
        "no peak": (
            {"workload.peak_factor": 1.4, "goals.capacity_after_zone_loss": "peak"} | nodes(8),
            {"workload.peak_factor": 1.4},
            (
                "Only a always runs enough nodes for the peak load. "
                "b runs 6 x m6i.2xlarge instead of 8."
            ),
        ),
        "more pods": (
            {},
            workload(130, 21, 42) | nodes(8),
            f"b runs 130 pods instead of 100. {AND_EIGHT}",
        ),
        "larger pods": (
            {},
            workload(cpu=21) | nodes(8),
            f"b runs pods that request 21 vCPUs instead of 16. {AND_EIGHT}",
        ),
        "more memory": (
            workload(memory=80),
            workload(memory=106) | nodes(8),
            f"b runs pods that request 106 GiB of memory instead of 80. {AND_EIGHT}",
        ),
        "more pods that are not the limit": (
            workload(50),
            workload(66) | nodes(8),
            EIGHT,
        ),
        "less CPU does not explain more nodes": ({}, workload(cpu=12) | nodes(8), EIGHT),
        "larger nodes": (
            {},
            nodes(6, "m6i.4xlarge"),
            "b runs 96 vCPUs on 6 instances, instead of 48 vCPUs on 6.",
        ),
        "Graviton": (
            {},
            nodes(6, "m6g.2xlarge") | {f"{POOL}.architecture": "arm64"},
            "b uses m6g.2xlarge, which costs 20% less per vCPU than m6i.2xlarge.",
        ),
        "a cheaper type does not explain a higher cost": (
            {},
            nodes(12, "m6a.2xlarge"),
            "b runs 96 vCPUs on 12 instances, instead of 48 vCPUs on 6.",
        ),
        "Spot": (
            {},
            SPOT,
            "b runs 100% of its vCPUs on Spot, while a runs only On-Demand instances.",
        ),
        "a commitment": (
            {},
            RESERVED,
            (
                "b runs 100% of its vCPUs on 3-year Reserved Instances, "
                "while a runs only On-Demand instances."
            ),
        ),
        "a Region": ({}, VIRGINIA, "AWS charges 17% less in us-east-1 than in eu-central-1."),
        "a cheaper Region does not explain a higher cost": (
            {},
            VIRGINIA | nodes(12),
            "b runs 12 x m6i.2xlarge instead of 6.",
        ),
        "a schedule": (
            {},
            {"workload.hours_per_week": 60},
            "b runs its instances 60 hours a week instead of 168.",
        ),
        "no autoscaler": (
            {"workload.peak_factor": 1.4},
            {"workload.peak_factor": 1.4, "autoscaling.engine": "none"} | nodes(8),
            f"b always runs enough nodes for the peak load. {AND_EIGHT}",
        ),
        "more pods that request far more": (
            {},
            workload(110, 21, 32) | nodes(8),
            f"b runs pods that request 21 vCPUs instead of 16. {AND_EIGHT}",
        ),
        "the baseline has no spare nodes to compare": (
            workload(cpu=40) | TWO_AZS | nodes(8),
            workload(cpu=40) | nodes(12),
            "b runs 12 x m6i.2xlarge instead of 8.",
        ),
        "the limit is that of the larger design": (
            workload(memory=8),
            workload(memory=200) | nodes(12),
            (
                "b runs pods that request 200 GiB of memory instead of 8. With 6 nodes, b would "
                "lack the memory for the load after an AZ outage. "
                "b runs 12 x m6i.2xlarge instead of 6."
            ),
        ),
        "a Region and more nodes": (
            {},
            VIRGINIA | nodes(5),
            (
                "b runs 5 x m6i.2xlarge instead of 6. "
                "AWS charges 17% less in us-east-1 than in eu-central-1."
            ),
        ),
        "a dearer volume type": (
            {f"{POOL}.root.size_gib": 500},
            {f"{POOL}.root.size_gib": 510, f"{POOL}.root.type": "gp2"},
            "b pays $364.14 for EBS volumes instead of $285.60.",
        ),
        "root volumes": (
            {f"{POOL}.root.size_gib": 50},
            {f"{POOL}.root.size_gib": 500},
            "b pays for 3,000 GiB of EBS volumes instead of 300.",
        ),
    },
)
def test_the_cause_of_the_cost_of_nodes(before, after, reason):
    assert find_reason(before, after, WORKERS) == reason


@pytest.mark.slow
def test_add_ons_explain_the_nodes_that_follow_their_requests():
    mesh = {"mesh.kind": "istio", "mesh.mode": "ambient", "mesh.install": True}
    small = workload(cpu=4)
    assert find_reason(small, small | mesh | nodes(7), WORKERS).startswith("b needs ")
    assert find_reason({}, mesh | nodes(7), WORKERS) == "b runs 7 x m6i.2xlarge instead of 6."


KOPS = {"preset": "ha-kops"}
EKS = {"preset": "eks-standard"}
KUBEADM = {"provisioner.tool": "kubeadm"}
LACKS_CPU = "would lack the CPU for the peak load after an AZ outage."


@pytest.mark.slow(except_first=True)
@named_cases(
    "before, after, reason",
    {
        "add-ons tip the count over": (
            EKS,
            KOPS,
            (
                "b needs 1.4 vCPUs for cluster-wide add-ons instead of 0.6. "
                f"With 6 nodes, b {LACKS_CPU} {EIGHT}"
            ),
        ),
        "in the baseline": (
            KOPS,
            EKS,
            (
                "b needs 0.6 vCPUs for cluster-wide add-ons instead of 1.4. "
                f"With 6 nodes, a {LACKS_CPU} b runs 6 x m6i.2xlarge instead of 8."
            ),
        ),
        "more nodes than it lacks": (EKS, KOPS | nodes(9), "b runs 9 x m6i.2xlarge instead of 6."),
        "the other design is too small already": (
            NO_AZ_GOAL | workload(50, 8, 60) | nodes(2),
            NO_AZ_GOAL | workload(50, 8, 62) | nodes(3),
            (
                "With 2 nodes, b would lack the memory for the load. "
                "b runs 3 x m6i.2xlarge instead of 2."
            ),
        ),
        "without an AZ goal": (
            NO_AZ_GOAL | workload(50, 8, 54) | nodes(2),
            NO_AZ_GOAL | workload(50, 8, 60) | nodes(3),
            (
                "b runs pods that request 60 GiB of memory instead of 54. With 2 nodes, b would "
                "lack the memory for the load. b runs 3 x m6i.2xlarge instead of 2."
            ),
        ),
    },
)
def test_a_small_need_explains_only_the_nodes_that_it_forces(before, after, reason):
    assert find_reason(before, after, WORKERS) == reason


@pytest.mark.slow(except_first=True)
@named_cases(
    "before, after, part, reason",
    {
        "one NAT gateway": (
            {},
            ONE_NAT,
            "NAT and egress",
            "b pays for 1 NAT gateway instead of 3.",
        ),
        "self-managed": (
            {},
            KOPS,
            "Control plane",
            "b pays for 3 x m6i.large instead of EKS.",
        ),
        "EKS": (
            KOPS,
            {},
            "Control plane",
            "b pays for EKS instead of 3 x m6i.large.",
        ),
        "control plane nodes": (
            KOPS,
            KOPS | {"control_plane.count": 5},
            "Control plane",
            "b runs 5 x m6i.large instead of 3.",
        ),
        "external etcd": (
            KOPS,
            KOPS | EXTERNAL_ETCD | {"etcd.instance_type": "m6i.large"},
            "etcd",
            "b runs etcd on dedicated instances (3 x m6i.large).",
        ),
        "more etcd members": (
            KOPS | EXTERNAL_ETCD | {"etcd.instance_type": "m6i.large"},
            KOPS | EXTERNAL_ETCD | {"etcd.instance_type": "m6i.large", "etcd.members": 5},
            "etcd",
            "b runs 5 x m6i.large instead of 3.",
        ),
        "stacked etcd again": (
            KOPS | EXTERNAL_ETCD | {"etcd.instance_type": "m6i.large"},
            KOPS,
            "etcd",
            "Only a runs etcd on dedicated instances (3 x m6i.large).",
        ),
        "larger etcd volumes": (
            KOPS,
            KOPS | {"etcd.volume.size_gib": 500},
            "etcd",
            "b pays for 3,000 GiB of EBS volumes instead of 120.",
        ),
        "logs in another Region": (
            {"workload.log_gb_month": 9000},
            VIRGINIA | {"workload.log_gb_month": 9000},
            Category.OBSERVABILITY,
            "AWS charges 21% less in us-east-1 than in eu-central-1.",
        ),
        "more logs in another Region": (
            {"workload.log_gb_month": 900},
            VIRGINIA | {"workload.log_gb_month": 9000},
            Category.OBSERVABILITY,
            "b pays for 9,034 GB of log ingestion instead of 934.",
        ),
        "larger system nodes": (
            {"preset": "spot-saver"},
            {"preset": "spot-saver", f"{POOL}.instance_types": ["m6i.2xlarge"]},
            "System nodes",
            "b runs 24 vCPUs on 3 instances, instead of 6 vCPUs on 3.",
        ),
        "system nodes": (
            {"preset": "spot-saver"},
            nodes(2),
            "System nodes",
            "Only a reserves 3 x m6i.large for Karpenter and other add-ons.",
        ),
        "Auto Mode": (
            nodes(3),
            {"preset": "eks-auto"},
            "EKS Auto Mode fee",
            "b pays for EKS Auto Mode on each node.",
        ),
        "a standby": (
            {"regions.mode": "single", "regions.backup_regions": []},
            {"regions.mode": "warm-standby", "regions.additional": ["eu-west-1"]},
            "Other Regions",
            "b also has a standby cluster in eu-west-1.",
        ),
        "a standby that becomes active": (
            STANDBY,
            STANDBY | {"regions.mode": "independent"},
            "Other Regions",
            (
                "b has a full-size cluster in eu-west-1 instead of a standby cluster for 25% of "
                "the pods in eu-west-1."
            ),
        ),
        "no standby": (
            STANDBY | {"regions.additional": ["eu-west-1", "eu-west-2"]},
            ONE_REGION,
            "Other Regions",
            "Only a has standby clusters for 25% of the pods in eu-west-1 and eu-west-2.",
        ),
        "a second cluster that grows with the first": (
            STANDBY | {"regions.mode": "independent"},
            STANDBY | {"regions.mode": "independent"} | nodes(12),
            "Other Regions",
            "Each design repeats its primary cluster in eu-west-1.",
        ),
        "more backups in the same Region": (
            {"workload.stateful_gib": 1000},
            {"workload.stateful_gib": 9000},
            "Other Regions",
            "b pays for 11,700 GB of EBS snapshots instead of 1,300.",
        ),
        "cross-AZ traffic": (
            {"workload.east_west_gb_month": 3000},
            {"workload.east_west_gb_month": 30000},
            "Traffic",
            "b pays for 40,000 GB of cross-AZ traffic instead of 4,000.",
        ),
    },
)
def test_the_cause_of_another_part(before, after, part, reason):
    assert find_reason(before, after, part) == reason


@named_cases(
    "before, after, sentence",
    {
        "uneven": (
            Reserve(3, 2, 4),
            Reserve(2, 2, 4),
            f"{HOLD}, half of the nodes are spare with two AZs, and 2 of 4 with three.",
        ),
        "nearly even": (Reserve(3, 6, 17), Reserve(2, 11, 22), SPARE),
        "only the other": (
            None,
            Reserve(3, 2, 4),
            "b keeps 2 of its nodes spare for an AZ outage.",
        ),
    },
)
def test_a_fraction_stands_only_for_nodes_that_divide_about_evenly(before, after, sentence):
    assert describe_causes([SpareNodes(Change(before, after))], "b", "a") == sentence


def test_a_fraction_needs_a_word_for_its_number_of_azs():
    reserve = Change(None, Reserve(7, 2, 14))
    assert "2 of its nodes" in describe_causes([SpareNodes(reserve)], "b", "a")


@named_cases(
    "charge, phrase",
    {
        "counted": (Charge.NAT_HOURS, "NAT gateways"),
        "metered": (Charge.VOLUME_STORAGE, "EBS volumes"),
    },
)
def test_an_amount_names_what_it_pays_for(charge, phrase):
    cause = ChargeAmount(charge, Change(Decimal(2), Decimal(3)))
    assert phrase in describe_causes([cause], "b", "a")


def test_every_charge_can_be_named():
    change = Change(Decimal(2), Decimal(3))
    for charge in Charge:
        assert describe_causes([ChargeAmount(charge, change)], "b", "a").endswith(
            "instead of $2.00."
        )
    for charge in COUNTED_CHARGES | METERED_CHARGES:
        assert describe_causes([ChargeQuantity(charge, change)], "b", "a").endswith("instead of 2.")


NO_RISK = "a: None in the failure scenarios"


@pytest.mark.slow(except_first=True)
@named_cases(
    "before, after, present, absent",
    {
        "three AZs": ({}, TWO_AZS | nodes(8), NO_RISK, "b: None"),
        "one NAT gateway": ({}, ONE_NAT, "b: It also does worse in 2 other failure", "Spot"),
        "its finding": (ONE_NAT, {}, "a: Single NAT gateway serves multiple", "b: None"),
        "Spot": ({}, SPOT, "Its Spot nodes can be reclaimed", "commitment"),
        "Spot in both": (SPOT, SPOT | nodes(9), NO_RISK, "reclaimed"),
        "a commitment": ({}, RESERVED, "Its 3-year commitment is charged", "Spot"),
        "a longer commitment": (
            {f"{POOL}.purchase": "committed-1y"},
            RESERVED,
            "b: It commits more money in advance",
            "a: None",
        ),
        "no backups": (
            {},
            NO_BACKUPS,
            "Only a backs up its volumes and Kubernetes objects.",
            "etcd",
        ),
        "no backups in both": (NO_BACKUPS, NO_BACKUPS | nodes(9), NO_RISK, "backs up"),
        "no volumes to back up": (
            {"workload.stateful_gib": 0, "workload.stateful_volumes": 0},
            {"workload.stateful_gib": 0, "workload.stateful_volumes": 0} | NO_BACKUPS | nodes(5),
            "Only a backs up its Kubernetes objects.",
            "volumes",
        ),
        "no etcd backups": (
            KOPS | KUBEADM | {"control_plane.count": 5},
            KOPS | KUBEADM | {"etcd.backup.enabled": False},
            "Only a backs up its etcd.",
            "volumes",
        ),
        "EKS looks after etcd": (
            KOPS,
            EKS,
            "b: Its Kubernetes API is degraded",
            "backs up its etcd",
        ),
        "no copies": ({}, ONE_REGION, "Only a copies its backups to another Region.", "backs up"),
        "neither": (
            {},
            NO_BACKUPS | ONE_REGION,
            "objects, with copies in another Region.",
            "a copies",
        ),
        "both do worse": ({"preset": "2018-kops"}, EKS, "a: Only b backs up", "b: Only a backs up"),
        "no copies in both": (ONE_REGION, ONE_REGION | nodes(9), NO_RISK, "copies"),
        "a commitment in both": (RESERVED, RESERVED | nodes(9), NO_RISK, "commitment"),
        "a lower capacity level": (
            {},
            WAITS | nodes(4),
            "18% of the pods wait about 20 min",
            "a: None",
        ),
        "a higher capacity level": ({}, WAITS | nodes(9), NO_RISK, "AZ outage"),
        "no ingress": (
            {},
            {"load_balancing.kind": "none"},
            "Unlike in a, no load balancer receives ingress traffic.",
            "a: None",
        ),
        "internet exposure": (
            {"preset": "eks-standard"},
            {"preset": "eks-private"},
            "Unlike in b, the Kubernetes API faces the internet",
            "privacy",
        ),
        "each is worse in one scenario": (
            {"preset": "eks-standard"},
            KOPS,
            "a: Its Kubernetes API is degraded when DNS fails in the VPC, because nodes",
            "risks more",
        ),
        "the costlier design is down": (
            {},
            TWO_AZS | nodes(8),
            "b: Its workloads are down when an AZ is down, because database loses its",
            "b: None",
        ),
        "only the cheaper design is down": (
            {},
            TWO_AZS,
            "b: Its workloads are down when an AZ",
            "a: Its",
        ),
        "both are down": (TWO_AZS | nodes(8), TWO_AZS | nodes(10), NO_RISK, "are down"),
        "a missing price": (ONE_NAT, UNPRICED, "a: Its workloads are down", "None"),
        "a lower total with an unpriced charge": (
            {},
            ONE_NAT | {"observability.logging": "vendor"},
            "b: Its workloads are down",
            "None",
        ),
    },
)
def test_the_risks_of_each_design(before, after, present, absent):
    text = tell_risks(build(before), build(after))
    assert present in text
    assert absent not in text


def build_unread(changes, *fields):
    design = build(changes).design
    assumed = {path: paths.get_plain(design, path) for path in fields}
    origin = design.origin.model_copy(update={"assumed": assumed})
    return get_context().evaluate(design.model_copy(update={"origin": origin}))


@pytest.mark.slow
def test_a_backup_that_an_import_did_not_read_is_not_called_lost():
    assert not find_risks(build_unread(NO_BACKUPS, *NO_BACKUPS), build({})).lost_backups
    assert not find_risks(build(NO_BACKUPS), build_unread({}, *NO_BACKUPS)).lost_backups
    changes = KOPS | KUBEADM | ONE_REGION | {"etcd.backup.enabled": False}
    risks = find_risks(build_unread(changes, "regions.mode", "etcd.backup.enabled"), build(KOPS))
    assert (risks.lost_backups, risks.lacks_backup_copies) == ((), False)


def test_volumes_that_a_backup_tool_may_cover_are_not_called_unprotected():
    assert not find_risks(build({"storage.snapshots": False}), build({})).lost_backups
    assert not find_risks(build_unread(NO_BACKUPS, "platform.backup_tool"), build({})).lost_backups


@pytest.mark.long
def test_a_smaller_served_share_is_given_in_figures_and_not_denied_by_the_details():
    two = api.propose(get_context(), pods=60, environment="development").recommended
    three = paths.replace(two, {"placement.zones": [two.placement.region + z for z in "abc"]})
    pair = [get_context().evaluate(design) for design in (two, three)]
    text = tell_risks(*pair)
    assert "serve 36% of the peak load instead of 44% when an AZ is impaired" in text
    assert "health checks, because" not in text
    details = format_comparison_details(ComparisonTable(compare(pair), "ab"), "", Screen(100))
    assert "only in the share of the load that is served" in str(list(details))


def test_an_unknown_outcome_is_neither_a_risk_nor_a_pass():
    one_sided = tell_risks(build({}), build(UNPRICED))
    assert "b: It may do worse in 3 failure scenarios, because the outcome is unknown." in one_sided
    assert "Its workloads" not in one_sided
    assert "None" not in one_sided
    risks = explain_differences([build(UNPRICED)] * 2)[0].risks
    assert risks.unknown
    assert not risks.worse + risks.undecided


def test_totals_that_omit_different_items_get_no_amounts():
    (explanation,) = explain({}, UNPRICED)
    assert (explanation.usd, explanation.difference.price_parts) == (None, ())
    assert "unknown cost difference from a" in summarize_design(explanation, "b", "a").lead


@pytest.mark.slow
def test_the_lead_has_the_amount_and_the_baseline():
    assert list_paragraphs(build({}), build(ONE_NAT))[0] == "b costs $81/month less than a (-3%)."
    assert list_paragraphs(build({}), build({})) == [
        "b costs the same as a.",
        "Risk: None in the failure scenarios.",
    ]


@named_cases(
    "designs, parts",
    {
        "of the minor parts, only the fees of nodes": (({}, nodes(12)), [WORKERS, "GuardDuty"]),
        "a part that goes against the total": (
            (nodes(6, "m6i.xlarge"), ONE_NAT | nodes(7, "m6i.xlarge")),
            [WORKERS, "NAT and egress", "GuardDuty"],
        ),
        "the same parts among several designs": (
            (nodes(6, "m6i.xlarge"), ONE_NAT | nodes(7, "m6i.xlarge"), {}),
            [WORKERS, "NAT and egress", "GuardDuty"],
        ),
    },
)
def test_the_parts_that_are_explained(designs, parts):
    assert [part.label for part in explain(*designs)[0].difference.price_parts] == parts


@pytest.mark.parametrize("others", [(), ({},)])
def test_the_first_part_goes_the_way_of_the_total(others):
    costlier = nodes(5) | {"workload.egress_gb_month": 2500, "workload.log_gb_month": 500}
    explanation = explain({}, costlier, *others)[0]
    assert explanation.usd > 0
    assert explanation.difference.price_parts[0].usd > 0


def test_the_picture_and_the_table_agree_on_the_cost_of_the_nodes():
    evaluation = build(EKS)
    table = {part.label: part.amounts[0] for part in split_compared_costs([evaluation])}
    drawn = {p.title: p.cost.usd for p in describe_architecture(evaluation).parts if p.cost}
    assert (drawn["workers"], drawn["GuardDuty"]) == (table[WORKERS], table["GuardDuty"])


def test_the_verdict_rounds_the_difference_that_the_table_shows():
    first, other = build(EKS), build(KOPS)
    difference = round(other.bill.total) - round(first.bill.total)
    assert f"${difference:,.0f}/month more" in choose_design([first, other], "ab").reason


@pytest.mark.slow
def test_no_risk_is_claimed_only_for_the_known_outcomes():
    design = api.propose(get_context(), pods=60).recommended
    pair = [get_context().evaluate(d) for d in (design, paths.replace(design, nodes(12)))]
    assert f"{NO_RISK}, as far as their outcomes are known." in tell_risks(*pair)
    assert f"{NO_RISK}." in tell_risks(build({}), build(nodes(9)))


@named_cases(
    "before, after, is_undecided",
    {
        "the other survives": ("unaffected", "unknown", True),
        "the other is down, and nothing is worse": ("down", "unknown", False),
        "it survives": ("unknown", "unaffected", False),
    },
)
def test_an_unknown_outcome_may_be_worse_only_if_there_is_room(before, after, is_undecided):
    results = (sketch(zone=each).scenarios[ScenarioId.ZONE] for each in (before, after))
    assert _may_be_worse(ScenarioChange(*results)) is is_undecided


def test_a_shortfall_is_computed_only_for_a_single_node_group():
    one = build({}).design
    (pool,) = one.nodes.pools
    groups = [pool, pool.model_copy(update={"name": "more"})]
    two = paths.replace(one, {"nodes.pools": [each.model_dump(mode="json") for each in groups]})
    assert _grow_to_requirements(build({}), 6) is not None
    assert _grow_to_requirements(get_context().evaluate(two), 6) is None


@pytest.mark.slow
def test_a_third_az_wins_although_both_designs_survive_an_outage():
    three = api.propose(get_context(), pods=60).recommended
    two = paths.replace(three, {"placement.zones": three.placement.zones[:2]})
    pair = [get_context().evaluate(d) for d in (three, paths.replace(two, nodes(20)))]
    both = "a and b survive an AZ outage, but a loses a third of its nodes instead of half."
    assert choose_design(pair, "ab").reason.startswith(f"{both} Choosing b would cost $")
    assert (
        "a and b survive" not in choose_design([pair[0], get_context().evaluate(two)], "ab").reason
    )


def test_the_components_that_a_design_leaves_to_the_team_whatever_it_costs():
    assert "a: Your team must also manage" in tell_risks(build(KOPS), build(nodes(30)))
    text = tell_risks(build(EKS), build(KOPS))
    assert "b: Your team must also manage" in text
    assert "a: Your team" not in text


def test_many_components_are_counted():
    count = len(find_risks(build(KOPS), build(nodes(30))).own_components) - 2
    assert f" and {count} other components." in tell_risks(build(KOPS), build(nodes(30)))


@named_cases(
    "own, other, outages",
    {
        "the other is up": ("down", "degraded", 1),
        "both are down": ("down", "down", 0),
        "the other is unknown": ("down", "unknown", 0),
    },
)
def test_an_outage_is_its_own_only_if_the_rival_is_known_to_be_up(own, other, outages):
    assert len(find_risks(sketch(zone=own), sketch(zone=other)).worse) == outages


def test_a_scenario_that_is_known_to_be_worse_is_not_also_undecided():
    risks = find_risks(sketch(zone=("down", "unknown")), sketch())
    assert (len(risks.worse), risks.undecided) == (1, ())


def test_a_component_that_both_teams_manage_is_no_risk():
    (text,) = explain({"preset": "dev"}, {"preset": "eks-auto"})
    components = text.gains.own_components
    assert "etcd" in components
    assert "metrics store" not in components


def test_more_traffic_in_the_same_region_is_not_put_down_to_its_prices():
    (text,) = explain({"workload.egress_gb_month": 100}, {"workload.egress_gb_month": 9000})
    causes = [cause for part in text.difference.price_parts for cause in part.causes]
    assert causes
    assert not any(isinstance(cause, RegionPrices) for cause in causes)


def test_fargate_pods_are_counted_only_if_a_design_has_them():
    nodes_only, fargate = build({}), build({f"{POOL}.kind": "fargate"})
    assert _build_instance_count_rows((nodes_only, fargate))[-1].values == (0, 6)
    assert _build_instance_count_rows((nodes_only, nodes_only))[-1].label == "Workers"


def test_an_outage_that_both_designs_fail_is_not_called_survived():
    three = eks()
    two = paths.replace(three, {"placement.zones": three.placement.zones[:2]})
    pair = [sketch(1000, three, zone="degraded"), sketch(1000, two, zone="degraded")]
    assert "better because an AZ outage takes a third" in choose_design(pair, "ab").reason


def price_workers(evaluation):
    lines = [line for line in evaluation.bill.lines if line.category is Category.NODES]
    return PricedInstances(evaluation, lines)


def list_cause_kinds(before, after):
    causes = find_instance_causes(price_workers(before), price_workers(after), runs_workload=True)
    return [type(cause).__name__ for cause in causes]


def build_with_group(changes, **fields):
    design = build(changes).design
    (pool,) = design.nodes.pools
    more = pool.model_dump(mode="json") | {"name": "more", "min": 2, "desired": 2} | fields
    return get_context().evaluate(
        paths.replace(design, {"nodes.pools": [pool.model_dump(mode="json"), more]})
    )


def test_instances_of_an_unknown_type_on_either_side_have_no_cause():
    assert list_cause_kinds(build({}), build(UNPRICED)) == []
    assert list_cause_kinds(build(UNPRICED), build({})) == []


@pytest.mark.slow
def test_a_workload_that_either_design_only_assumes_explains_no_nodes():
    larger = workload(130, 21, 42) | nodes(8)
    assert list_cause_kinds(build({}), build(larger)) == ["WorkloadSize", "InstanceCount"]
    assert list_cause_kinds(build_unread({}, *workload()), build(larger)) == ["InstanceCount"]
    assert list_cause_kinds(build({}), build_unread(larger, *workload())) == ["InstanceCount"]


@pytest.mark.slow
def test_no_node_is_called_spare_if_the_node_groups_span_different_azs():
    two = TWO_AZS | nodes(8)
    assert "SpareNodes" in list_cause_kinds(build_with_group({}), build_with_group(two))
    uneven = build_with_group({}, zones=TWO_AZS["placement.zones"])
    assert list_cause_kinds(uneven, build_with_group(two)) == ["InstanceCount"]
    assert list_cause_kinds(build_with_group(two), uneven) == ["InstanceCount"]


def test_add_ons_on_their_own_nodes_do_not_explain_the_workers():
    taint = {"key": "CriticalAddonsOnly", "value": "true", "effect": "NoSchedule"}
    mesh = {"mesh.kind": "istio", "mesh.mode": "ambient", "mesh.install": True}
    before = build(workload(cpu=4))
    after = build_with_group(workload(cpu=4) | mesh | nodes(5), taints=[taint])
    assert _sum_requested_vcpus(after) == 0 < _sum_requested_vcpus(before)
    assert list_cause_kinds(before, after) == ["InstanceCount"]
    assert list_cause_kinds(after, before) == ["InstanceCount"]


def test_more_nodes_that_still_hold_too_little_are_no_shortfall():
    hopeless = workload(cpu=5000) | nodes(7)
    assert list_cause_kinds(build(workload(cpu=4000)), build(hopeless))[-1] == "InstanceCount"
    assert "NodeShortfall" not in list_cause_kinds(build({}), build(hopeless))


def test_system_nodes_host_karpenter_only_if_it_runs_on_them():
    on_fargate = {"preset": "spot-saver", "autoscaling.karpenter.runs_on": "fargate"}
    assert "Karpenter" not in find_reason(on_fargate, nodes(2), "System nodes")
