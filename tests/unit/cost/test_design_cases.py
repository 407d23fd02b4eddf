"""From a design to dollars, at the round prices of ``price_book``. A month has 730 hours."""

from datetime import date
from decimal import Decimal

from advisor import plan
from advisor.catalog import bundled
from advisor.cost import Charge, bill
from advisor.cost.commitments import Commitment, evaluate_commitments
from advisor.cost.control_planes import compare_control_plane_costs
from advisor.cost.outlook import build_cost_outlook
from tests.support.dates import TODAY
from tests.support.tables import (
    EKS,
    HOSTED_ZONE,
    KUBEADM_STACK,
    build_design,
    named_cases,
    pick_all,
    sizes,
    workers,
)
from tests.unit.cost.price_book import REGION

M5 = {
    "control_plane.instance_type": "m5.large",
    "etcd.instance_type": "m5.large",
} | workers(instance_types=["m5.large"], root__size_gib=100)
HALF_WEEK = {"workload.hours_per_week": 84}
AUTO_MODE = EKS | {"autoscaling.engine": "auto-mode"} | workers(kind="auto-mode")
GUARDDUTY = EKS | {"security.runtime_monitoring": True}
WINDOWS = workers(os="windows", image_family="windows")
FARGATE = (
    EKS
    | workers(kind="fargate")
    | {"workload.pods": 3, "workload.cpu_requests_vcpus": 3, "workload.memory_requests_gib": 3}
)


def price(changes, today=TODAY):
    design = build_design(M5 | changes)
    resources = plan.build(design, bundled()).resources
    return design, resources, bill(resources, REGION, bundled(), today, design.kubernetes.version)


def analyze(changes, today=TODAY):
    return build_cost_outlook(*price(changes, today), REGION, bundled(), today)


def one_group(**fields):
    """All nodes in one AZ, so that they are one line that is rounded once."""
    return workers(zones=["eu-central-1a"], **fields)


@named_cases(
    "changes, charge, all_week, half_week",
    {
        "On-Demand": (one_group(), Charge.INSTANCE_HOURS, "219.00", "109.50"),
        "Spot, 60% off": (one_group(spot_percent=100), Charge.INSTANCE_HOURS, "87.60", "43.80"),
        "a commitment, 37% off, never stops": (
            one_group(purchase="committed-1y"),
            Charge.INSTANCE_HOURS,
            "137.97",
            "137.97",
        ),
        "30% of it committed": (
            one_group(purchase={"on-demand": 70, "committed-1y": 30}),
            Charge.INSTANCE_HOURS,
            "194.69",  # 153.30 + 41.39
            "118.04",
        ),
        "always on": (one_group(always_on=True), Charge.INSTANCE_HOURS, "219.00", "219.00"),
        "root volumes": (one_group(), Charge.VOLUME_STORAGE, "24.00", "12.00"),
        "their IOPS": (one_group(root__iops=4000), Charge.VOLUME_IOPS, "15.00", "7.50"),
        "their throughput": (
            one_group(root__throughput_mibps=225),
            Charge.VOLUME_THROUGHPUT,
            "12.00",
            "6.00",
        ),
        "public IPv4 addresses": (
            one_group(public_ip=True, desired=4),
            Charge.PUBLIC_IPV4_HOURS,
            "14.60",
            "7.30",
        ),
        "the Auto Mode fee": (AUTO_MODE | one_group(), Charge.AUTO_MODE_HOURS, "26.28", "13.14"),
        "Windows": (EKS | one_group() | WINDOWS, Charge.WINDOWS_HOURS, "201.48", "100.74"),
        "GuardDuty": (GUARDDUTY | one_group(), Charge.RUNTIME_MONITORING, "9.00", "4.50"),
        "GuardDuty skips Windows": (GUARDDUTY | WINDOWS, Charge.RUNTIME_MONITORING, "0", "0"),
        "agents cost a full month": ({"workload.node_fee_usd": 15}, Charge.NODE_FEE, "45", "45"),
        "Fargate vCPUs": (FARGATE, Charge.FARGATE_VCPU_HOURS, "87.60", "43.80"),
        "Fargate memory": (FARGATE, Charge.FARGATE_MEMORY_HOURS, "17.52", "8.76"),
    },
)
def test_worker_charges_follow_the_running_hours(changes, charge, all_week, half_week):
    for schedule, expected in (({}, all_week), (HALF_WEEK, half_week)):
        *_, estimate = price(changes | schedule)
        lines = [line for line in estimate.lines if line.group == "workers"]
        assert sum(line.amount for line in lines if line.charge is charge) == Decimal(expected)


@named_cases(
    "changes, category, usd",
    {
        # Three instances, their 64 GiB, the NLB and its three addresses.
        "kops": ({}, "Control plane", "261.74"),  # 219 + 15.36 + 16.43 + 10.95
        "a hosted zone for the API": (HOSTED_ZONE, "Control plane", "262.24"),
        "a Classic Load Balancer": (
            {"control_plane.api_load_balancer": "clb"},
            "Control plane",
            "263.56",
        ),
        "CloudFormation creates an NLB instead": (
            KUBEADM_STACK | {"control_plane.api_load_balancer": "clb"},
            "Control plane",
            "261.74",
        ),
        "it runs all week": (HALF_WEEK, "Control plane", "261.74"),
        "EKS": (EKS, "Control plane", "73.00"),
        "extended support": (
            EKS | {"kubernetes.version": "1.33", "control_plane.support_type": "extended"},
            "Control plane",
            "438.00",
        ),
        "an automatic upgrade": (EKS | {"kubernetes.version": "1.33"}, "Control plane", "73.00"),
        "a provisioned tier": (EKS | {"control_plane.tier": "xl"}, "Control plane", "1277.50"),
        # Six volumes of 20 GiB, 51.6 GB of backups and 5,840 requests.
        "stacked etcd": ({}, "etcd", "10.82"),
        "external etcd": (
            KUBEADM_STACK | {"etcd.topology": "dedicated", "etcd.backup.enabled": False},
            "etcd",
            "239.16",  # 219 + 15.36 + 4.80
        ),
        # Three gateways and addresses, and 150 GB.
        "NAT": (HALF_WEEK, "NAT and egress", "116.25"),
        "an interface endpoint": ({"network.endpoints": ["sts"]}, "Endpoints", "21.90"),
        # 400 GB are more capacity units than the connections, which need 292.
        "an NLB": (HALF_WEEK, "Load balancing", "30.28"),  # 16.43 + 2.40 + 10.95 + 0.50
        "volumes and snapshots": (
            {"workload.stateful_gib": 100, "storage.snapshots": True} | HALF_WEEK,
            "Storage",
            "14.50",
        ),
        "a key with its free requests": (
            EKS | {"security.secrets_encryption": True},
            "Security and keys",
            "1.00",
        ),
    },
)
def test_category_subtotal(changes, category, usd):
    *_, estimate = price(changes)
    assert estimate.by_category()[category] == Decimal(usd)


def test_subtotals_for_rules():
    *_, estimate = price({"network.endpoints": ["s3", "sts"], "network.flow_logs": True})
    expected = {
        "control_plane_usd": Decimal("272.56"),  # with etcd
        "eks_fee_usd": Decimal("73.00"),
        "nodes_usd": Decimal("243.00"),
        "nat_usd": Decimal("105.30"),  # without the addresses
        "endpoints_usd": Decimal("21.90"),
        "load_balancers_usd": Decimal("18.83"),  # without that of the API
        "public_ipv4_usd": Decimal("32.85"),
        "logs_usd": Decimal("22.72"),  # 45 GB above the allowance, and 7.397 GB stored
        "cross_zone_usd": Decimal("12.88"),  # 6.67 + 5.33 + 0.80 + 0.08
        "commitment_saves_usd": Decimal("162.06"),  # 37% of six instances
    }
    assert pick_all(estimate.facts(), expected) == expected


def test_budget_is_met_up_to_the_cent():
    *_, estimate = price({})
    assert estimate.fits_budget(estimate.total)
    assert not estimate.fits_budget(estimate.total - Decimal("0.01"))
    *_, unpriced = price(workers(instance_types=["z9.large"]))
    assert not unpriced.fits_budget(1_000_000)


def test_total_without_a_commitment_is_the_on_demand_total():
    *_, committed = price(workers(purchase={"on-demand": 40, "committed-3y": 60}))
    *_, on_demand = price({})
    assert committed.total < committed.total_without_commitment == on_demand.total


@named_cases(
    "changes, offers",
    {
        # 63% of 12 months is 7.6, and 43.2% of 36 is 15.6.
        "all week": ({}, [(1, False, "81.03", 8), (3, False, "124.39", 16)]),
        "half the week pays only for three years": (HALF_WEEK, [(3, False, "14.89", 32)]),
        "an idle commitment": (
            HALF_WEEK | workers(purchase="committed-1y"),
            [(1, True, "-28.47", None)],
        ),
        "Spot": (workers(spot_percent=100), []),
    },
)
def test_commitment_savings_and_break_even_month(changes, offers):
    _, resources, _ = price(EKS | one_group() | changes)
    commitments = evaluate_commitments(resources, REGION, bundled())
    assert [(c.years, c.taken, str(c.saved_usd), c.break_even_month) for c in commitments] == offers


def test_a_commitment_that_breaks_even_at_the_end_of_a_month_needs_no_more():
    assert Commitment(1, Decimal(1), False, Decimal(50), Decimal(100)).break_even_month == 6


def test_scaling_range_prices_the_minimum_and_the_maximum():
    *_, estimate = price(sizes(3, 6, 12))
    scaling = analyze(sizes(3, 6, 12)).fleet
    # A node costs $73 and $8 for its volume, and three nodes send $0.08 to the API.
    assert estimate.total - scaling.at_minimum == Decimal("243.08")
    assert scaling.at_maximum - estimate.total == Decimal("486.16")


def test_scaling_to_zero_saves_the_idle_hours_of_nodes_and_root_volumes():
    assert analyze(HALF_WEEK).sleep.saved_usd == Decimal("121.50")
    assert analyze({}).sleep is None


@named_cases(
    "changes, savings",
    {
        # NAT costs $0.045 a GB. An interface endpoint costs $0.01 a GB and $7.30 in each AZ.
        "both are missing": (
            {"network.endpoints": [], "workload.log_gb_month": 1000},
            [("s3", 0, "4.50"), ("logs", 626, "13.10")],
        ),
        "too few logs": ({"workload.log_gb_month": 100}, [("logs", 626, "-18.40")]),
        "both exist": ({"network.endpoints": ["s3", "logs"]}, []),
        "logs stay in the cluster": ({"observability.logging": "loki"}, []),
        "no NAT gateway": ({"network.endpoints": [], "network.node_subnets": "public"}, []),
    },
)
def test_endpoint_savings(changes, savings):
    endpoints = analyze(changes).endpoints
    assert [(e.service, e.break_even_gb, str(e.saved_usd)) for e in endpoints] == savings


# EKS 1.34 leaves standard support on 2026-12-02, and extended support a year later.
@named_cases(
    "support, today, steps",
    {
        "more than a year ahead": ("extended", date(2025, 12, 1), []),
        "a year ahead": ("extended", date(2025, 12, 2), [(2026, 365, False)]),
        "an automatic upgrade": ("standard", date(2026, 12, 1), [(2026, 0, True)]),
        "the end of extended support": ("extended", date(2026, 12, 2), [(2027, 0, True)]),
    },
)
def test_upcoming_fee_changes(support, today, steps):
    changes = EKS | {"kubernetes.version": "1.34", "control_plane.support_type": support}
    assert [(s.day.year, s.usd, s.upgraded) for s in analyze(changes, today).steps] == steps


def test_control_plane_is_compared_with_each_eks_fee():
    *_, estimate = price({})
    costs = compare_control_plane_costs(estimate, "1.36", REGION, bundled(), TODAY)
    assert [str(cost.monthly_usd) for cost in costs[:4]] == ["272.56", "73.00", "438.00", "1277.50"]
