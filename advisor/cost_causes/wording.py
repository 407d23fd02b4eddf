"""The sentences for the causes of a difference in cost."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final, NamedTuple

from advisor.cost.charges import Charge
from advisor.cost.rates import PURCHASE_NAMES
from advisor.cost_causes import causes
from advisor.cost_causes.causes import Cause, Change, Instances, PurchaseMix, Reserve
from advisor.text import format_count, format_usd, join_words

_ZONE_WORDS: Final = {
    2: ("two", "half"),
    3: ("three", "a third"),
    4: ("four", "a quarter"),
    5: ("five", "a fifth"),
    6: ("six", "a sixth"),
}
_FRACTION_TOLERANCE: Final = 0.1
_WORKLOAD_SIZES: Final = {
    "pods": "runs {} pods",
    "cpu": "runs pods that request {} vCPUs",
    "memory": "runs pods that request {} GiB of memory",
}
_SCARCE_RESOURCES: Final = {"pods": "pod capacity", "volumes": "volume attachments"}
_QUANTITIES: Final = {
    Charge.NAT_HOURS: ("NAT gateway", "NAT gateways"),
    Charge.BALANCER_HOURS: ("load balancer", "load balancers"),
    Charge.ENDPOINT_HOURS: ("VPC endpoint interface", "VPC endpoint interfaces"),
    Charge.PUBLIC_IPV4_HOURS: ("public IPv4 address", "public IPv4 addresses"),
}
_FEE_UNITS: Final = {Charge.RUNTIME_MONITORING: "vCPUs", Charge.NODE_FEE: "nodes"}
_VOLUMES: Final = {
    Charge.VOLUME_STORAGE: ("GiB", "EBS volumes"),
    Charge.SNAPSHOT_STORAGE: ("GB", "EBS snapshots"),
    Charge.FILE_STORAGE: ("GB", "EFS storage"),
    Charge.NAT_DATA: ("GB", "traffic through NAT gateways"),
    Charge.ENDPOINT_DATA: ("GB", "traffic through VPC endpoints"),
    Charge.CROSS_ZONE_DATA: ("GB", "cross-AZ traffic"),
    Charge.INTERNET_DATA: ("GB", "traffic to the internet"),
    Charge.INTER_REGION_DATA: ("GB", "cross-Region traffic"),
    Charge.LOG_INGESTION: ("GB", "log ingestion"),
    Charge.LOG_STORAGE: ("GB", "stored logs"),
}
_CHARGE_NAMES: Final = {
    Charge.INSTANCE_HOURS: "EC2 instances",
    Charge.AUTO_MODE_HOURS: "EKS Auto Mode on each node",
    Charge.WINDOWS_HOURS: "Windows licenses",
    Charge.NODE_FEE: "licensed agents",
    Charge.RUNTIME_MONITORING: "GuardDuty Runtime Monitoring",
    Charge.EKS_HOURS: "the EKS control plane",
    Charge.EKS_EXTENDED_HOURS: "extended support of its Kubernetes version",
    Charge.EKS_TIER_HOURS: "a provisioned EKS control plane",
    Charge.EKS_CAPABILITY_HOURS: "EKS Capabilities",
    Charge.OBJECT_STORAGE: "S3 storage",
    Charge.WRITE_REQUESTS: "S3 requests",
    Charge.ALARM: "CloudWatch alarms",
    Charge.CUSTOM_METRIC: "CloudWatch custom metrics",
    Charge.KMS_KEY: "KMS keys",
    Charge.HOSTED_ZONE: "Route 53 hosted zones",
    Charge.HEALTH_CHECK: "Route 53 health checks",
    Charge.WEB_ACL: "AWS WAF",
}


class _Names(NamedTuple):
    own: str
    baseline: str

    def say(self, predicate: str) -> _Sentence:
        """Return a sentence about the design that is compared."""
        return _Sentence(self.own, predicate)

    def say_of_baseline(self, predicate: str) -> _Sentence:
        """Return a sentence about what only the baseline has."""
        return _Sentence(f"Only {self.baseline}", predicate)


class _Sentence(NamedTuple):
    subject: str
    predicate: str


def describe_causes(found: Sequence[Cause], name: str, baseline: str, previous: str = "") -> str:
    """Return a sentence for each cause. "It" follows only a sentence about the same design.

    ``previous`` is the subject of the sentence before them.
    """
    texts = []
    for cause in found:
        subject, predicate = _describe_cause(cause, _Names(name, baseline))
        texts.append(f"{'It' if subject == previous == name else subject} {predicate}.")
        previous = subject
    return " ".join(texts)


def _describe_cause(cause: Cause, names: _Names) -> _Sentence:
    if isinstance(cause, causes.CapacityCause):
        return _describe_capacity(cause, names)
    if isinstance(cause, causes.PriceCause):
        return _describe_price(cause, names)
    return _describe_architecture(cause, names)


def _describe_capacity(cause: causes.CapacityCause, names: _Names) -> _Sentence:
    match cause:
        case causes.SpareNodes(reserve):
            return _describe_spare_nodes(reserve, names)
        case causes.PeakCapacity(holds_peak):
            say = names.say if holds_peak else names.say_of_baseline
            return say("always runs enough nodes for the peak load")
        case causes.WorkloadSize(measure, size):
            own = _WORKLOAD_SIZES[measure].format(_format_number(size.after))
            return names.say(f"{own} instead of {_format_number(size.before)}")
        case causes.AddonRequests(vcpus):
            own = f"{vcpus.after:.1f} vCPUs for cluster-wide add-ons"
            return names.say(f"needs {own} instead of {vcpus.before:.1f}")
        case causes.NodeShortfall():
            return _describe_shortfall(cause, names)
        case causes.InstanceCount(instances):
            return names.say(f"runs {_compare_instances(instances)}")
        case causes.RunningHours(hours):
            change = f"{hours.after} hours a week instead of {hours.before}"
            return names.say(f"runs its instances {change}")


def _describe_price(cause: causes.PriceCause, names: _Names) -> _Sentence:
    match cause:
        case causes.InstancePrice(types, ratio):
            if len(types.before) == len(types.after) == 1:
                change = f"{_format_ratio(ratio)} per vCPU than {types.before[0]}"
                return names.say(f"uses {types.after[0]}, which costs {change}")
            return names.say(f"uses instance types that cost {_format_ratio(ratio)} per vCPU")
        case causes.PurchaseOption(mix):
            old, new = _describe_mix(mix.before), _describe_mix(mix.after)
            return names.say(f"runs {new}, while {names.baseline} runs {old}")
        case causes.RegionPrices(region, ratio):
            change = f"{_format_ratio(ratio)} in {region.after} than in {region.before}"
            return _Sentence("AWS", f"charges {change}")
        case causes.ChargeQuantity(charge, quantity):
            return _describe_quantity(charge, quantity, names)
        case causes.ChargeAmount(charge, usd):
            return _describe_amount(charge, usd, names)


def _describe_architecture(cause: causes.ArchitectureCause, names: _Names) -> _Sentence:
    match cause:
        case causes.OtherRegions():
            return _describe_other_regions(cause, names)
        case causes.ControlPlaneType(is_managed, nodes):
            if is_managed:
                return names.say(f"pays for EKS instead of {_list_instances(nodes)}")
            return names.say(f"pays for {_list_instances(nodes)} instead of EKS")
        case causes.EtcdPlacement(place):
            return _describe_etcd(place.before, place.after, names)
        case causes.SystemNodes(is_added, nodes, hosts_karpenter):
            purpose = "Karpenter and other add-ons" if hosts_karpenter else "add-ons"
            say = names.say if is_added else names.say_of_baseline
            return say(f"reserves {_list_instances(nodes)} for {purpose}")


def _describe_shortfall(cause: causes.NodeShortfall, names: _Names) -> _Sentence:
    resource = _SCARCE_RESOURCES.get(cause.resource, cause.resource)
    load = "peak load" if cause.at_peak else "load"
    outage = " after an AZ outage" if cause.after_zone_outage else ""
    nodes = format_count(cause.nodes, "node")
    owner = names.baseline if cause.is_baseline else names.own
    return _Sentence(f"With {nodes}, {owner}", f"would lack the {resource} for the {load}{outage}")


def _describe_spare_nodes(reserve: Change[Reserve | None], names: _Names) -> _Sentence:
    old, new = reserve.before, reserve.after
    if old and new:
        own, other = _name_fraction(new), _name_fraction(old) or f"{old.spare_nodes} of {old.nodes}"
        share = f"{own} of the" if own else f"{new.spare_nodes} of {new.nodes}"
        return _Sentence(
            f"To hold the load after an AZ outage, {share} nodes",
            f"are spare with {_name_zone_count(new)} AZs, and {other} with {_name_zone_count(old)}",
        )
    kept = new or old
    assert kept is not None, "equal reserves are no cause"
    say = names.say if new else names.say_of_baseline
    share = _name_fraction(kept) or str(kept.spare_nodes)
    return say(f"keeps {share} of its nodes spare for an AZ outage")


def _name_zone_count(reserve: Reserve) -> str:
    return _ZONE_WORDS[reserve.zones][0] if reserve.zones in _ZONE_WORDS else str(reserve.zones)


def _name_fraction(reserve: Reserve) -> str:
    """Return "a third" for three AZs; empty if the nodes divide too unevenly for that."""
    is_even = reserve.spare_nodes * reserve.zones <= reserve.nodes * (1 + _FRACTION_TOLERANCE)
    return _ZONE_WORDS[reserve.zones][1] if is_even and reserve.zones in _ZONE_WORDS else ""


def _list_instances(instances: Instances) -> str:
    return join_words([f"{count} x {name}" for name, count in instances.counts.items()])


def _compare_instances(instances: Change[Instances]) -> str:
    old, new = instances.before, instances.after
    if len({*old.counts, *new.counts}) == 1:
        return f"{_list_instances(new)} instead of {old.total}"
    nodes = format_count(new.total, "instance")
    return f"{new.vcpus:,} vCPUs on {nodes}, instead of {old.vcpus:,} vCPUs on {old.total}"


def _describe_mix(mix: PurchaseMix) -> str:
    shares = [(mix.spot_percent, "Spot")] if mix.spot_percent else []
    shares += ((percent, f"{PURCHASE_NAMES[option]}s") for option, percent in mix.commitments)
    texts = [f"{percent}% of its vCPUs on {option}" for percent, option in shares]
    return join_words(texts) if texts else "only On-Demand instances"


def _describe_other_regions(cause: causes.OtherRegions, names: _Names) -> _Sentence:
    old, new = _describe_copies(cause.copies.before), _describe_copies(cause.copies.after)
    if not old:
        return names.say(f"also has {new}")
    if not new:
        return names.say_of_baseline(f"has {old}")
    if old == new:
        regions = join_words(cause.copies.after.clusters)
        if cause.nodes is not None:
            nodes = format_count(cause.nodes.after, "node")
            return names.say(f"runs {nodes} in {regions} instead of {cause.nodes.before}")
        return _Sentence("Each design", f"repeats its primary cluster in {regions}")
    return names.say(f"has {new} instead of {old}")


def _describe_copies(copies: causes.RegionCopies) -> str:
    if not copies.clusters:
        return f"backup copies in {join_words(copies.backups)}" if copies.backups else ""
    kind = "standby cluster" if copies.is_standby else "full-size cluster"
    clusters = f"{kind}s" if copies.clusters[1:] else f"a {kind}"
    size = f" for {copies.standby_percent}% of the pods" if copies.standby_percent else ""
    return f"{clusters}{size} in {join_words(copies.clusters)}"


def _describe_etcd(old: str | Instances, new: str | Instances, names: _Names) -> _Sentence:
    if isinstance(new, Instances):
        return names.say(f"runs etcd on dedicated instances ({_list_instances(new)})")
    if isinstance(old, Instances):
        return names.say_of_baseline(f"runs etcd on dedicated instances ({_list_instances(old)})")
    say = names.say_of_baseline if new == "eks" else names.say
    return say("pays for the storage of etcd, which the EKS fee includes")


def _describe_quantity(charge: Charge, quantity: Change[Decimal], names: _Names) -> _Sentence:
    def describe(amount: Decimal) -> str:
        number = _format_number(amount)
        if charge in _VOLUMES:
            unit, name = _VOLUMES[charge]
            return f"{number} {unit} of {name}"
        if charge in _FEE_UNITS:
            return f"{_CHARGE_NAMES[charge]} on {number} {_FEE_UNITS[charge]}"
        return f"{number} {_QUANTITIES[charge][number != '1']}"

    if not quantity.after:
        return names.say_of_baseline(f"pays for {describe(quantity.before)}")
    before = f" instead of {_format_number(quantity.before)}" if quantity.before else ""
    return names.say(f"pays for {describe(quantity.after)}{before}")


def _describe_amount(charge: Charge, usd: Change[Decimal], names: _Names) -> _Sentence:
    name = _name_charge(charge)
    if not usd.before:
        return names.say(f"pays for {name}")
    if not usd.after:
        return names.say_of_baseline(f"pays for {name}")
    return names.say(f"pays {format_usd(usd.after)} for {name} instead of {format_usd(usd.before)}")


def _name_charge(charge: Charge) -> str:
    if charge in _CHARGE_NAMES:
        return _CHARGE_NAMES[charge]
    names = _QUANTITIES.get(charge) or _VOLUMES.get(charge)
    return names[1] if names else str(charge)


def _format_ratio(ratio: float) -> str:
    percent = abs(ratio - 1) * 100
    return f"{percent:.{0 if percent >= 1 else 1}f}% {'more' if ratio > 1 else 'less'}"


def _format_number(number: float | Decimal) -> str:
    return f"{number:,.0f}" if number >= 10 else f"{number:.1f}".removesuffix(".0")
