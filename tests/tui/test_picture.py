"""The architecture as text: what it shows of a design, a change and a failure, at any size."""

import re

import pytest

from advisor import presets
from advisor.decisions import find_decision_by_id
from advisor.model import paths
from advisor.report.architecture import describe_architecture
from advisor.report.architecture.zone_failure import mark_zone_failure
from advisor.scenarios import Impact, Outcome
from advisor.session import Session
from advisor.tui.picture import build_picture, render_picture
from tests.support.tables import named_cases


@pytest.fixture
def describe(judge):
    return lambda preset, changes=None: describe_architecture(
        judge(paths.replace(presets.load(preset), changes or {}))
    )


def draw(architecture, baseline=None, width=90, height=None, subject=""):
    picture = build_picture(architecture, baseline)._replace(subject=subject, is_detailed=True)
    return [line.plain for line in render_picture(picture, width, height)]


def find_line(lines, label):
    return next(line for line in lines if line.startswith(label))


def read_boxes(line):
    return [box.strip() for box in re.findall(r"[│┆]([^│┆]+)[│┆]", line)]


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize("preset", presets.names())
def test_the_picture_fits_its_pane_and_its_costs_add_up(describe, judge, preset):
    architecture, other = describe(preset), describe("dev")
    for width, height in ((38, 3), (56, 6), (76, 12), (110, 32)):
        for baseline in (None, other):
            lines = draw(architecture, baseline, width, height)
            assert len(lines) <= height
            assert max(map(len, lines)) <= width
    *rows, total = (re.search(r" ([\d,]+)$", line) for line in draw(architecture))
    amounts = [int(row[1].replace(",", "")) for row in rows if row]
    assert total[1] == f"{round(judge(presets.load(preset)).bill.total):,}"
    assert sum(amounts) == int(total[1].replace(",", ""))


def test_no_name_of_the_software_is_cut(describe):
    architecture = describe("eks-standard")
    whole = " · ".join(architecture.software)
    assert whole in draw(architecture, width=len(whole))
    assert whole.rpartition(" · ")[0] in "\n".join(draw(architecture, width=len(whole) - 1))
    assert whole[:-3] not in "\n".join(draw(architecture, width=len(whole) - 1))


def test_instances_are_drawn_in_their_azs(describe):
    lines = draw(describe("ha-kops"))
    assert read_boxes(find_line(lines, "workers m6i.2xlarge")) == ["■ ■ ■", "■ ■ ■", "■ ■"]
    assert read_boxes(find_line(lines, "etcd stacked")) == ["■"] * 3
    assert "NLB, internet-facing" in find_line(lines, "Ingress")


def test_a_change_is_marked_in_words_with_its_cost(describe):
    single = describe("eks-standard", {"network.nat.mode": "single"})
    per_zone = describe("eks-standard")
    removed = find_line(draw(single, per_zone), "NAT")
    assert read_boxes(removed) == ["■", "□ removed", "□ removed"]
    assert re.search(r" -\d+ +\d+$", removed)
    assert read_boxes(find_line(draw(per_zone, single), "NAT")) == ["■", "■ +1", "■ +1"]


def test_the_azs_of_another_region_are_not_additions(describe):
    ireland = describe("dev", {"placement.region": "eu-west-1", "placement.zones": ["eu-west-1a"]})
    lines = draw(ireland, describe("dev"))
    assert lines[0].count("╭") == 1
    assert "removed" not in "".join(lines)


def test_a_large_node_group_is_drawn_as_a_number(describe):
    sizes = {f"nodes.pools[0].{size}": 90 for size in ("min", "desired", "max")}
    assert read_boxes(find_line(draw(describe("ha-kops", sizes)), "workers")) == ["■ 30"] * 3


def test_a_low_pane_keeps_the_subject_of_the_question(describe):
    assert not any(line.startswith("etcd") for line in draw(describe("ha-kops"), height=5))
    assert find_line(draw(describe("ha-kops"), height=5, subject="etcd"), "etcd")


def test_a_failed_az_shows_its_losses_and_the_outcome(describe, judge):
    zone = "eu-central-1a"
    result = judge(presets.load("dev")).scenarios.fail_zone(zone)
    lines = draw(mark_zone_failure(describe("dev"), zone, result))
    assert lines[0].startswith("✖ Workloads  Down")
    assert lines[1].startswith("✖ API  Down")
    assert set(read_boxes(find_line(lines, "workers"))[0].split()) == {"✖"}


def test_the_eks_control_plane_is_in_none_of_the_subnets(describe):
    lines = draw(describe("eks-standard"), height=32)
    control_plane, subnet = (find_line(lines, text) for text in ("Control plane", "Public subnet"))
    assert lines.index(control_plane) < lines.index(subnet)


def test_an_unknown_outcome_is_no_warning(describe, judge):
    result = judge(presets.load("ha-kops")).scenarios.fail_zone("eu-central-1a")
    result = result._replace(workloads=Impact(Outcome.UNKNOWN, "the load is not known"))
    lines = draw(mark_zone_failure(describe("ha-kops"), "eu-central-1a", result))
    assert lines[0].startswith("? Workloads")


def test_no_label_is_cut_beside_the_problems(describe):
    lines = draw(describe("eks-standard"), width=60, height=30)
    assert find_line(lines, "Private subnet")
    assert find_line(lines, "CloudWatch Logs")


@pytest.mark.parametrize("nodes", [50, 500, 5000])
def test_large_amounts_are_not_cut(describe, nodes):
    large = describe("ha-kops", {"nodes.pools[0].max": nodes, "nodes.pools[0].desired": nodes})
    total = find_line(draw(large, describe("ha-kops"), width=74), "Total")
    assert re.fullmatch(r"Total +\+\d+(,\d{3})+ +\d+(,\d{3})+", total)


def test_an_internal_load_balancer_is_drawn_apart_from_a_public_one(describe):
    both = describe("eks-standard", {"workload.clients": "both"})
    lines = draw(both, height=32)
    labels = ("Public subnet", "Ingress", "Private subnet", "Internal ingress")
    found = [find_line(lines, label) for label in labels]
    assert found == sorted(found, key=lines.index)
    assert " ALB, internet-facing " in found[1]
    assert " ALB, internal " in found[3]
    arrows = {(each.source, each.target) for each in both.connections}
    assert ("private-network", "internal-load-balancer") in arrows
    assert ("internal-load-balancer", "nodes:workers") in arrows


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"load_balancing.scheme": "internal"}, "ALB, internal"),
        ({"load_balancing.count": 2}, "2 x ALB, internet-facing"),
        ({"workload.protocols": ["http", "tcp"]}, "ALB + NLB, internet-facing"),
    ],
)
def test_load_balancers_of_one_scheme_share_a_row(describe, changes, expected):
    lines = draw(describe("eks-standard", changes))
    assert f"━ {expected} ━" in find_line(lines, "Ingress")
    assert not any(line.startswith("Internal") for line in lines)


def read_costs(lines):
    costs = ((line.split()[0], re.search(r" ([\d,]+)$", line)) for line in lines if line.strip())
    return [(label, int(cost[1].replace(",", ""))) for label, cost in costs if cost]


@pytest.mark.parametrize("preset", ["dev", "eks-standard"])
def test_the_costs_add_up_at_every_height(describe, judge, preset):
    architecture, total = describe(preset), round(judge(presets.load(preset)).bill.total)
    for height in range(3, 20):
        costs = read_costs(draw(architecture, height=height))
        assert sum(usd for label, usd in costs if label != "Total") == total, height
    assert read_costs(draw(architecture, height=2)) == []


@pytest.mark.parametrize(
    ("height", "last_lines"),
    [
        pytest.param(6, ["workers", "Other╰"], id="the bottom border has the other parts"),
        pytest.param(7, ["Other╰", "Total"], id="the total comes first"),
        pytest.param(8, ["╰", "Other", "Total"], id="the other parts are named"),
    ],
)
def test_a_low_pane_ends_with_the_other_parts(describe, height, last_lines):
    lines = draw(describe("eks-standard"), height=height)[-len(last_lines) :]
    starts = ["".join(re.match(r"([A-Za-z]*) *(╰?)", line).groups()) for line in lines]
    assert starts == last_lines


@pytest.mark.parametrize(
    ("height", "width", "label"),
    [
        (6, 90, "Other"),
        (5, 90, "Ingress, other"),
        (4, 90, "NAT, Ingress, other"),
        (4, 50, "All the rest"),
    ],
)
def test_the_bottom_line_names_the_main_parts_that_it_adds(describe, height, width, label):
    lines = draw(describe("eks-standard"), height=height, width=width)
    assert lines[-1].partition("╰")[0].strip() == label


def test_all_azs_of_a_row_have_the_same_spacing(describe):
    counts = {f"nodes.pools[0].{size}": 17 for size in ("max", "desired", "min")}
    architecture = describe("eks-standard", counts | {"nodes.pools[0].group_per_zone": False})
    seen = set()
    for width in range(60, 100):
        boxes = read_boxes(find_line(draw(architecture, width=width), "workers"))
        gaps = {"■ ■" in box for box in boxes if box.count("■") > 1}
        assert len(gaps) <= 1, boxes
        seen |= gaps
    assert seen == {True, False}


@pytest.mark.parametrize(("height", "has_costs"), [(5, False), (20, True)])
def test_a_failure_takes_the_room_of_the_costs(describe, judge, height, has_costs):
    result = judge(presets.load("ha-kops")).scenarios.fail_zone("eu-central-1a")
    lines = draw(mark_zone_failure(describe("ha-kops"), "eu-central-1a", result), height=height)
    assert find_line(lines, "workers")
    assert (bool(read_costs(lines[2:])), "$/month" in "".join(lines)) == (has_costs, has_costs)


@pytest.mark.parametrize(
    ("width", "cause", "expected"),
    [
        pytest.param(36, "no quorum", ["✖ Workloads  Down: no quorum"], id="it fits"),
        pytest.param(57, "word " * 9 + "end", ["✖ Workloads  Down"], id="a narrow pane"),
        pytest.param(58, "word " * 8 + "end", ["✖ Workloads  Down:" + " word" * 8, "  end"]),
    ],
)
def test_the_cause_of_an_outcome_is_never_cut(describe, judge, width, cause, expected):
    result = judge(presets.load("dev")).scenarios.fail_zone("eu-central-1a")
    result = result._replace(workloads=Impact(Outcome.DOWN, cause))
    lines = draw(mark_zone_failure(describe("dev"), "eu-central-1a", result), width=width)
    assert lines[: len(expected)] == expected


@pytest.mark.parametrize(
    ("width", "note"),
    [
        (90, "excludes ingress load balancers, pod logs"),
        (62, "excludes ingress load balancers, pod logs"),
        (36, "excludes 2 items"),
    ],
)
def test_the_total_says_whole_what_it_excludes(describe, width, note):
    architecture = describe("dev")._replace(unseen=("ingress load balancers", "pod logs"))
    assert re.fullmatch(rf"Total +{note} +\d+", draw(architecture, width=width)[-1])


def test_the_preview_of_a_gateway_that_kops_cannot_create_is_drawn(judge):
    session = Session(presets.load("ha-kops"), judge)
    row = session.preview(find_decision_by_id("nat"), "single")
    assert row.with_prerequisite is not None
    costs = dict(read_costs(draw(describe_architecture(row.evaluation))))
    assert costs["Total"] == round(row.monthly_usd)


@pytest.mark.parametrize(("width", "has_subnets"), [(36, False), (37, True)])
def test_subnets_are_drawn_only_with_their_whole_titles(describe, width, has_subnets):
    lines = draw(describe("eks-standard"), width=width, height=32)
    assert any(line.startswith("Private") for line in lines) is has_subnets


@pytest.mark.slow
def test_a_part_has_its_own_rounding_and_other_takes_the_remainder(describe):
    for size_gib in range(50, 56):
        architecture = describe("eks-standard", {"nodes.pools[0].root.size_gib": size_gib})
        lines = draw(architecture, describe("eks-standard"))
        for row in build_picture(architecture).rows:
            if row.label in ("NAT", "Ingress"):
                assert find_line(lines, row.label).rsplit("│")[-1].split() == [str(round(row.usd))]


def test_outside_cost_more_room_adds_no_row_and_the_parts_add_up(describe):
    picture, forms = build_picture(describe("eks-standard")), []
    for height in (None, 20, 99):
        lines = [line.plain for line in render_picture(picture, 90, height)]
        figures = filter(None, (re.search(r" ([\d,]+)$", line) for line in lines))
        *parts, total = (int(figure[1].replace(",", "")) for figure in figures)
        assert sum(parts) == total
        forms.append([line for line in lines if line[:1].strip()])
    assert forms[0] == forms[1] == forms[2]


@named_cases(
    "preset, changes, sizes",
    {
        "heights": ("ha-kops", None, [(76, height) for height in (2, 3, 5, 8, 10, 12, 17, 32)]),
        "widths": ("eks-standard", None, [(width, 13) for width in (38, 44, 57, 58, 120)]),
        "spot": ("spot-saver", None, [(56, 7), (90, None), (110, 40)]),
        "addition": ("ha-kops", {"etcd.topology": "dedicated"}, [(50, 12), (76, 6), (90, 30)]),
        "removal": ("eks-standard", {"network.nat.mode": "single"}, [(76, 5), (90, 24)]),
        "public": ("dev", None, [(44, 9), (90, 24)]),
    },
)
def test_the_picture_at_each_size(describe, screens, preset, changes, sizes):
    architecture, baseline = describe(preset, changes), describe(preset) if changes else None
    lines = []
    for width, height in sizes:
        lines += [f"{width}x{height}", *draw(architecture, baseline, width, height), ""]
    assert "\n".join(line.rstrip() for line in lines) == screens
