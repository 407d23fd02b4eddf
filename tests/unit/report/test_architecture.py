"""The architecture diagram: what it shows, how its costs add up, and the files it is written to."""

from __future__ import annotations

from decimal import Decimal
from itertools import pairwise
from xml.etree.ElementTree import fromstring

import pytest

from advisor.model.vocabulary import SubnetRole
from advisor.report.architecture import (
    Architecture,
    build_architecture,
    lay_out_diagram,
    render_drawio,
    render_svg,
)
from advisor.report.architecture.model import Part
from advisor.report.architecture.shapes import Rect
from advisor.report.architecture.text_fit import measure_text, wrap_to_width
from advisor.report.architecture.theme import NAME
from tests.support.diagrams import HOSTILE_NAME, LONG_NAME, NAMES, get_architecture, get_evaluation

SVG = "{http://www.w3.org/2000/svg}"


def get_part(architecture: Architecture, key: str) -> Part:
    return next(part for part in architecture.parts if part.key == key)


def get_rects(name: str) -> dict[str, Rect]:
    return {box.key: box.rect for box in lay_out_diagram(get_architecture(name)).boxes}


def list_arrows(architecture: Architecture, flow: str) -> set[tuple[str, str]]:
    return {(each.source, each.target) for each in architecture.connections if each.flow == flow}


def list_notes(architecture: Architecture) -> dict[str, str]:
    zones = {zone.name: zone.status.note for zone in architecture.zones}
    notes = zones | {part.key: part.status.note for part in architecture.parts}
    return {key: note for key, note in notes.items() if note}


def contains(outer: Rect, inner: Rect) -> bool:
    horizontally = outer.x <= inner.x and inner.right <= outer.right
    return horizontally and outer.y <= inner.y and inner.bottom <= outer.bottom


def overlaps(one: Rect, other: Rect) -> bool:
    horizontally = one.x < other.right and other.x < one.right
    return horizontally and one.y < other.bottom and other.y < one.bottom


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", NAMES)
def test_displayed_costs_add_up_to_the_estimate(name):
    bill = get_evaluation(name).bill
    svg = fromstring(render_svg(lay_out_diagram(get_architecture(name))))
    texts = [each.text or "" for each in svg.iter(f"{SVG}text")]
    amounts = [text.rpartition("$")[2].removesuffix("/mo") for text in texts if text[-3:] == "/mo"]
    assert sum(Decimal(amount.replace(",", "")) for amount in amounts) == bill.total
    costs = [part.cost for part in get_architecture(name).parts if part.cost]
    assert all(cost.complete for cost in costs) is not bool(bill.unpriced)
    assert ("at least" in get_architecture(name).notes[0]) is bill.is_lower_bound


def test_merged_node_groups_keep_their_nodes_and_cost():
    evaluation = get_evaluation("thirty-node-groups")
    merged = build_architecture(evaluation, max_node_groups=5)
    groups = [part for part in merged.parts if part.node_groups]
    assert [part.title for part in groups[3:]] == ["team-3-batch", "26 more node groups"]
    assert sum(member.count for part in groups for member in part.members) == 90
    assert sum(part.cost.usd for part in merged.parts if part.cost) == evaluation.bill.total


def test_missing_prices_and_assumed_values_are_not_shown_as_facts():
    assert str(get_part(get_architecture("long-names"), "nodes:etcd").cost).startswith("at least $")
    unknown = get_architecture("unknown-instances")
    assert [(part.detail, str(part.cost)) for part in unknown.parts] == [
        ("instances unknown", "unpriced")
    ]
    assert "10.0." not in render_svg(lay_out_diagram(unknown))


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("name", NAMES)
def test_boxes_stay_in_their_parents_and_arrows_avoid_parts(name):
    architecture = get_architecture(name)
    drawing = lay_out_diagram(architecture)
    rects = {box.key: box.rect for box in drawing.boxes}
    assert len(rects) == len(drawing.boxes)
    for box in drawing.boxes:
        assert contains(rects.get(box.parent, Rect(0, 0, drawing.width, drawing.height)), box.rect)
    for arrow in drawing.arrows:
        ends = {arrow.source, arrow.target.partition("@")[0]}
        for start, end in pairwise(arrow.points):
            assert start.x == end.x or start.y == end.y
            (left, right), (top, bottom) = sorted((start.x, end.x)), sorted((start.y, end.y))
            segment = Rect(left, top, right - left, bottom - top)
            crossed = {
                part.key for part in architecture.parts if overlaps(segment, rects[part.key])
            }
            assert crossed <= ends


def test_regional_services_and_the_eks_control_plane_are_outside_the_vpc():
    for name, key in (("ha-kops", "service:S3 bucket"), ("eks-standard", "eks")):
        rects = get_rects(name)
        assert contains(rects["region"], rects[key])
        assert not overlaps(rects["vpc"], rects[key])


def test_parts_span_only_their_availability_zones():
    rects = get_rects("long-names")

    def list_zones(key: str) -> str:
        return "".join(z for z in "abc" if overlaps(rects[key], rects[f"zone:eu-central-1{z}"]))

    assert list_zones("ingress-load-balancer") == "abc"
    assert list_zones(f"nodes:{LONG_NAME}") == "b"


def test_external_etcd_shows_its_members_per_zone():
    etcd = get_part(get_architecture("2016-true-ha"), "etcd")
    assert etcd.detail.startswith("external, 5 x m4.large")
    assert [member.count for member in etcd.members] == [2, 2, 1]


def test_traffic_follows_the_scheme_of_the_load_balancer():
    to_nodes = ("ingress-load-balancer", "nodes:workers")
    assert list_arrows(get_architecture("ha-kops"), "Ingress") == {
        ("internet", "internet-gateway"),
        ("internet-gateway", "ingress-load-balancer"),
        to_nodes,
    }
    internal = get_architecture("internal")
    assert list_arrows(internal, "Ingress") == {
        ("private-network", "ingress-load-balancer"),
        to_nodes,
    }
    assert get_part(internal, "api-load-balancer").place is SubnetRole.PRIVATE


def test_a_cluster_without_internet_egress_reaches_only_its_endpoints():
    assert list_arrows(get_architecture("eks-private"), "Egress") == {
        ("interface-endpoints", "services"),
        ("gateway-endpoints", "services"),
    }


def test_a_public_eksctl_node_group_bypasses_nat():
    architecture = get_architecture("public-and-private-nodes")
    assert get_part(architecture, "nodes:edge").place is SubnetRole.PUBLIC
    assert get_part(architecture, "nodes:workers").place is SubnetRole.PRIVATE
    assert ("nodes:edge", "internet-gateway") in list_arrows(architecture, "Egress")


def test_single_points_of_failure_are_marked():
    assert list_notes(get_architecture("eks-standard")) == {}
    assert list_notes(get_architecture("single-nat")) == {
        "eu-central-1a": "Single point of failure: workload",
        "nat": "Single point of failure: workload",
    }
    assert list_notes(get_architecture("existing-nat"))["nat"] == "Single point of failure: egress"
    assert list_notes(get_architecture("dev"))["control-plane"] == "Single point of failure: API"


@pytest.mark.parametrize(
    ("fail", "expected"),
    [
        (["node:workers/a/1"], {"nodes:workers": "1 of 8 lost"}),
        (["etcd-volume:c"], {"etcd": "1 of 3 lost"}),
        (
            ["machine:a", "machine:b"],
            {"control-plane": "2 of 3 lost", "etcd": "Quorum lost: 2 of 3 members down"},
        ),
        (["balancer"], {"ingress-load-balancer": "Lost"}),
        (["api"], {"control-plane": "API unavailable"}),
    ],
)
def test_a_failure_marks_only_what_it_takes_down(fail, expected):
    assert list_notes(get_architecture("ha-kops", *fail)) == expected


def test_losing_the_zone_of_a_single_nat_gateway_interrupts_all_egress():
    def list_interrupted(zone: str) -> set[str]:
        connections = get_architecture("single-nat", zone).connections
        return {each.source_zone[-1:] or each.source for each in connections if each.broken}

    assert list_interrupted("zone:a") == {"a", "b", "c", "nat", "internet-gateway"}
    assert list_interrupted("zone:b") == {"b"}


def test_losing_the_region_leaves_the_standby_cluster():
    architecture = get_architecture("two-regions", "region")
    survivors = {part.key for part in architecture.parts if not part.status.lost}
    assert survivors == {"internet", "cluster:eu-west-1", "backups:eu-west-1"}


def test_wrapping_keeps_every_character_of_a_name():
    lines = wrap_to_width(LONG_NAME, NAME, 100)
    assert "".join(lines) == LONG_NAME
    assert max(measure_text(line, NAME) for line in lines) <= 100


def test_names_stay_text_in_both_formats():
    plain = get_architecture("dev")
    drawing = lay_out_diagram(plain._replace(title=HOSTILE_NAME, vpc=HOSTILE_NAME))
    svg = fromstring(render_svg(drawing))
    expected = {each.tag for each in fromstring(render_svg(lay_out_diagram(plain))).iter()}
    assert {each.tag for each in svg.iter()} == expected
    assert "</text><script>" in "".join(svg.itertext())
    cells = [each for each in fromstring(render_drawio(drawing)).iter() if each.get("value")]
    assert any("</text><script>" in each.attrib["value"] for each in cells)
    assert all("html=0;" in each.attrib["style"] for each in cells)


def test_drawio_has_the_same_text_with_nested_boxes_and_attached_arrows():
    architecture = get_architecture("two-regions")
    drawing = lay_out_diagram(architecture)
    cells = {each.get("id"): each for each in fromstring(render_drawio(drawing)).iter("mxCell")}
    lines = [line for each in cells.values() for line in each.get("value", "").splitlines()]
    assert lines == [each.text for each in fromstring(render_svg(drawing)).iter(f"{SVG}text")]

    def get_absolute_x(name: str | None) -> int:
        cell = cells[name]
        return int(cell[0].attrib["x"]) + get_absolute_x(cell.get("parent")) if len(cell) else 0

    positions = [get_absolute_x(f"box{index}") for index in range(len(drawing.boxes))]
    assert positions == [box.rect.x for box in drawing.boxes]
    attached = [each for each in cells.values() if each.get("source")]
    assert len(attached) == len(architecture.connections)
    assert all({each.get("source"), each.get("target")} <= cells.keys() for each in attached)
