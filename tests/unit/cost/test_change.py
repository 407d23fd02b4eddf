"""What another design does to the bill: the questions people ask, and the laws of sums."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

import pytest
from hypothesis import given

from advisor import plan
from advisor.catalog import bundled
from advisor.cost import Bill, Category, bill
from advisor.cost.change import CostChangeKind, CostDiff, compare_cost_estimates
from advisor.model.design import Design
from advisor.report.cost.changes import bill_change_data, bill_change_text
from advisor.report.layout.screen import Screen
from tests.support.dates import TODAY
from tests.support.versions import KUBERNETES
from tests.unit.evaluations import judged
from tests.unit.random_designs import REGION, designs

STACKED = {"etcd.topology": "stacked", "etcd.members": 3}


def bill_of(design: Design) -> Bill:
    resources = plan.build(design, bundled()).resources
    return bill(resources, bundled().region(REGION), bundled(), TODAY)


def text(before: tuple[str, dict[str, Any]], after: tuple[str, dict[str, Any]]) -> str:
    was, becomes = judged(*before), judged(*after)
    change = compare_cost_estimates(was.bill, becomes.bill)
    shown = bill_change_text(change, (was, becomes), ("old", "new"), Screen(160))
    return "\n".join(" ".join(line.split()) for line in shown.splitlines())


# --- questions ---------------------------------------------------------------------------------


def test_a_nat_gateway_in_every_zone_instead_of_one() -> None:
    shown = text(("eks-standard", {"network.nat.mode": "single"}), ("eks-standard", {}))
    assert "new costs $81.22/month ($974.64/year) more than old" in shown
    answer = " ".join(shown.split())
    assert (
        "largest change is in NAT and egress (+$83.22), mainly NAT gateway (nat) +$75.92." in answer
    )
    assert "AZ down: down -> unaffected" in answer
    assert "~ nat: NAT gateway 1 -> 3 $37.96 -> $113.88 +$75.92" in shown
    assert "~ nat: public IPv4 address 1 -> 3 $3.65 -> $10.95 +$7.30" in shown
    # The traffic to the gateway in another zone is gone: that is what pays a part of it back.
    assert (
        "- cross-zone-nat: transfer between zones (to the NAT gateway) 200 GB $2.00 -$2.00" in shown
    )
    assert "NAT gateway: down -> degraded" in answer


def test_kops_makes_a_nat_gateway_in_every_zone_whatever_is_asked_for() -> None:
    single = judged("ha-kops", {"network.nat.mode": "single"})
    assert single.bill.total == judged("ha-kops").bill.total
    existing = {"network.nat.mode": "single", "network.nat.gateway_id": "nat-0123456789abcdef0"}
    assert judged("ha-kops", existing).bill.total < single.bill.total


def test_a_network_load_balancer_instead_of_a_classic_one() -> None:
    kind = "load_balancing.kind"
    shown = text(("ha-kops", {kind: "clb"}), ("ha-kops", {kind: "nlb"}))
    assert "new costs $2.99/month ($35.88/year) less than old" in shown
    assert "~ services: CLB -> NLB 1 $21.90 -> $19.71 -$2.19" in shown
    assert "- services: load balancer data processing 400 GB $3.20 -$3.20" in shown
    assert "+ services: NLB capacity units 400 NLCU-hour $2.40 +$2.40" in shown
    answer = " ".join(shown.split())
    assert "The largest change is in" not in answer, "there is one section only"
    assert "Largest changes: load balancer data processing (services) -$3.20;" in answer
    assert "No failure scenario differs." in answer
    assert "[unverified]" not in shown, "list prices carry no mark"


def test_three_stacked_masters_or_three_and_five_members_of_etcd() -> None:
    shown = text(("2016-true-ha", STACKED), ("2016-true-ha", {}))
    assert "etcd $7.14 -> $506.25 +$499.11" in shown
    assert "+ etcd: m4.large, On-Demand 5 $438.00 +$438.00" in shown
    assert "+ etcd: EBS gp2, 64 GiB 5 $38.10 +$38.10" in shown
    assert "~ etcd: EBS gp2, 20 GiB 3 -> 5" in shown or "20 GiB 6 -> 5" in shown
    assert "control-plane: m4.large" not in shown, "the masters stay as they are"
    assert "No failure scenario differs." in " ".join(shown.split())


def test_eks_instead_of_masters_of_ones_own() -> None:
    six_workers = {"nodes.pools[0].min": 6, "nodes.pools[0].desired": 6}
    shown = text(("ha-kops", six_workers), ("eks-standard", {}))
    assert "new costs $174.71/month ($2,096.52/year) less than old" in shown
    assert "Control plane $300.78 -> $73.00 -$227.78" in shown
    assert "- control-plane: m6i.large, On-Demand 3 $251.85 -$251.85" in shown
    assert f"+ eks: EKS fee, Kubernetes {KUBERNETES} 1 $73.00 +$73.00" in shown
    assert "etcd $41.27 -> $0.00 -$41.27" in shown
    assert "Worker nodes" not in shown, "what stays the same is only summed up"
    assert "Unchanged line items: $1,981.34/month." in shown


def test_the_same_design_twice() -> None:
    shown = text(("dev", {}), ("dev", {}))
    assert "No cost difference: both designs cost $366.29/month." in shown
    assert "+" not in shown


def test_another_instance_type_takes_the_place_of_the_old_one() -> None:
    shown = text(("ha-kops", {}), ("ha-kops", {"control_plane.instance_type": "m6i.xlarge"}))
    assert "~ control-plane: m6i.large, On-Demand -> m6i.xlarge, On-Demand 3" in shown


def test_plain_values_say_what_the_text_says() -> None:
    was, becomes = judged("ha-kops"), judged("eks-standard")
    data = bill_change_data(compare_cost_estimates(was.bill, becomes.bill), (was, becomes))
    assert data["change"] == "-748.53"
    assert data["by_category"]["Control plane"] == {
        "before": "300.78",
        "after": "73.00",
        "change": "-227.78",
    }
    amounts = [Decimal(each["amount"]) for each in data["changes"]]
    assert sum(amounts) == Decimal(data["change"])
    fee = next(each for each in data["changes"] if each["component"] == "eks")
    assert (fee["change"], fee["before"]) == ("added", None)
    assert fee["after"]["quantity"] == "1"


# --- laws --------------------------------------------------------------------------------------


def checked(change: CostDiff) -> None:
    assert sum((item.usd for item in change.items), Decimal(0)) == change.usd
    by_category = change.by_category().values()
    assert sum((new - old for old, new in by_category), Decimal(0)) == change.usd
    assert sum((item.usd for item in change.changed), Decimal(0)) == change.usd


@pytest.mark.long
@given(designs(), designs())
def test_what_changes_adds_up_to_the_difference_of_the_totals(a: Design, b: Design) -> None:
    before, after = bill_of(a), bill_of(b)
    forth, back = compare_cost_estimates(before, after), compare_cost_estimates(after, before)
    checked(forth)
    checked(back)
    assert forth.usd == -back.usd
    signs = [item.sign for item in forth.items]
    assert signs.count(CostChangeKind.ADDED) == [item.sign for item in back.items].count(
        CostChangeKind.REMOVED
    )


@pytest.mark.long
@given(designs())
def test_nothing_changes_between_a_bill_and_itself(design: Design) -> None:
    change = compare_cost_estimates(bill_of(design), bill_of(design))
    assert change.changed == ()
    assert change.by_category() == {}
    assert change.unchanged_usd == change.after.total


def test_from_nothing_everything_is_added() -> None:
    full = judged("ha-kops").bill
    change = compare_cost_estimates(Bill(full.region, (), full.hours_per_month), full)
    assert {item.sign for item in change.items} == {CostChangeKind.ADDED}
    assert [*change.by_category()] == [c for c in Category if c in full.by_category()]
