"""The list finds the expected savings, with their amounts, and no harmful one."""

from decimal import Decimal

import pytest

from advisor.actions.savings import advise_savings, list_savings
from advisor.actions.upgrade.plan import plan_upgrade
from advisor.catalog import bundled
from advisor.catalog.instance_types import find_cheaper_type
from advisor.changes import Assessor
from advisor.errors import AdvisorError
from advisor.explore import list_variable_settings
from advisor.model.changes import apply_changes
from advisor.savings import build_saving, list_candidates
from advisor.savings.saving import Risk
from tests.unit.savings.clusters import (
    PRODUCTION,
    PRODUCTION_PODS,
    STAGING,
    WEB,
    eksctl,
    group,
    kops,
    manifests,
    workload,
)


def rank(cluster, **options):
    context = cluster.context.judgement
    return context.search_savings(cluster.design_evaluation, **options).find()


def get_amounts(ranked):
    return {row.id: round(row.monthly_usd) for row in ranked.rows}


def list_candidate_ids(cluster):
    return {each.id for each in list_candidates(cluster.design_evaluation, bundled())}


@pytest.mark.long
def test_each_node_group_of_a_production_cluster_gets_its_savings(open_cluster):
    ranked = rank(open_cluster(PRODUCTION, PRODUCTION_PODS))
    amounts = get_amounts(ranked)
    expected = {
        "commitment": 3011,
        "right-size:web": 1201,  # 14 nodes keep 9 without an AZ, for 60 vCPUs and the add-ons
        "right-size:ci": 1053,
        "spot:ci": 1092,
        "graviton:web": 757,  # m7g, which costs less than 7% more than m6g
        "instance-type:web": 505,
        "extended-support": 365,
        "volume-type:web": 72,
    }
    assert {name: amounts.get(name) for name in expected} == expected
    assert list(amounts.values()) == sorted(amounts.values(), reverse=True)
    assert not {"spot:data", "right-size:data"} & amounts.keys(), "a StatefulSet runs there"
    first = [row for row in ranked.rows if row.risk is Risk.ROLLOUT]
    assert {row.candidate.kind for row in first} == {"instance-type"}
    assert ranked.safe_total is None
    rows = {row.id: row for row in ranked.rows}
    assert rows["right-size:ci"].cautions == (
        "ci has 32 vCPUs and 64 GiB instead of 64 and 128, and has nodes in only 2 of 3 AZs",
    )
    assert rows["volume-type:web"].cautions == (
        "the root volumes of web have 125 MiB/s instead of 250",
    )
    assert rows["instance-type:web"].replaces_nodes
    assert not rows["right-size:web"].replaces_nodes
    assert [ranked.get_number(row) for row in first] == list(range(1, len(first) + 1))


@pytest.mark.long
def test_terraform_rows_have_their_line_and_a_diff_where_one_can_be_written(open_cluster):
    savings = list_savings(open_cluster(STAGING, name="main.tf"))
    amounts = get_amounts(savings.ranked)
    expected = {
        "volume-type:apps": 1840,
        "scale-to-zero:gpu": 861,
        "spot:apps": 703,
        "extended-support": 365,
        "instance-type:apps": 141,
    }
    assert {name: amounts.get(name) for name in expected} == expected
    assert "endpoints:interface" in amounts
    source = savings.sources["volume-type:apps"]
    assert '"io1"' in STAGING.splitlines()[source.line - 1]
    assert [name for name in expected if not savings.sources[name].has_diff] == ["extended-support"]
    assert "Billing console" in savings.sources["commitment"].no_diff_reason


@pytest.mark.slow
def test_a_self_managed_control_plane_is_sized_for_its_nodes(open_cluster):
    amounts = get_amounts(rank(open_cluster(kops(), manifests(workload("web", 24, "1", "2Gi")))))
    assert (amounts["control-plane"], amounts["volume-type:etcd.data"]) == (761, 405)
    assert {"right-size:nodes", "instance-type:nodes", "graviton:nodes", "spot:nodes"} < {*amounts}


@pytest.mark.parametrize(
    ("current", "expected"),
    [
        ("i4i.2xlarge", None),  # r5a has no instance store
        ("r6id.4xlarge", None),
        ("c6in.2xlarge", None),  # c6a has a quarter of the bandwidth
        ("c7a.4xlarge", None),  # c7i has half the cores
        ("m7i.2xlarge", None),  # m6a is older, and m7i-flex is throttled
        ("g5.2xlarge", None),
        ("m5.2xlarge", "m6a.2xlarge"),  # m5a costs 0.5% less
        ("t3.large", "t3a.large"),
        ("t3.small", None),  # t3a.small runs fewer pods
    ],
)
def test_a_replacement_type_loses_nothing(current, expected):
    instance = bundled().require_instance_type(current)
    assert find_cheaper_type(instance, instance.arch, "us-east-1", 3, bundled()) == expected


@pytest.mark.slow
def test_the_trade_offs_keep_the_instance_store_and_can_vary_one_group(open_cluster):
    text = eksctl(group("cassandra", "i4i.2xlarge", 6), group("web", "m5.2xlarge", 6))
    cluster = open_cluster(text)
    for options in ({}, {"free": ["machines:web"], "hold": ["all"]}):
        settings = list_variable_settings(cluster.design, bundled(), **options)
        assert [each.id for each in settings if "machines" in each.id] == ["machines:web"]
    ranked = rank(cluster, free=["machines:web"], hold=["all"])
    assert get_amounts(ranked).keys() == {"instance-type:web", "graviton:web"}
    assert "spot:cassandra" not in list_candidate_ids(cluster)


@pytest.mark.slow
def test_pods_that_select_an_instance_type_keep_it(open_cluster):
    selector = {"node.kubernetes.io/instance-type": "m5.2xlarge"}
    pods = manifests(workload("web", 6, "1", "1Gi", selector=selector))
    amounts = get_amounts(rank(open_cluster(eksctl(group("web", "m5.2xlarge", 6)), pods)))
    assert "right-size:web" in amounts
    assert not {"instance-type:web", "graviton:web"} & amounts.keys()


@pytest.mark.long
def test_two_groups_do_not_both_give_up_the_spare_capacity(open_cluster):
    text = eksctl(group("a", "m6a.2xlarge", 12), group("b", "m6a.2xlarge", 12))
    cluster = open_cluster(text, manifests(WEB))
    names = [row.id for row in rank(cluster).rows if row.candidate.kind == "right-size"]
    total = advise_savings(cluster, names).total
    assert 12 <= sum(pool.desired for pool in total.evaluation.design.nodes.pools) < 24


def test_without_the_pods_only_a_reserved_group_for_jobs_gets_spot(open_cluster):
    names = ("metrics", "ci")
    text = eksctl(*(group(name, "r6i.xlarge", 3, 6, reserved=True) for name in names))
    assert {name for name in list_candidate_ids(open_cluster(text)) if "spot" in name} == {
        "spot:ci"
    }


@pytest.mark.slow
def test_rows_name_erased_disks_and_the_last_on_demand_node(open_cluster):
    local = group("scratch", "i4i.2xlarge", 3, reserved=True, volumeType="gp2", volumeSize=100)
    text = eksctl(local, group("web", "m6a.xlarge", 3), group("db", "r6a.xlarge", 3, reserved=True))
    rows = {row.id: row for row in rank(open_cluster(text)).rows}
    for name in ("graviton:scratch", "volume-type:scratch"):
        assert "erases 1,875 GB" in rows[name].cautions[0]
        assert rows[name].risk is Risk.TRADE_OFF
    assert "last On-Demand node" in rows["spot:web"].cautions[0]


def test_a_group_that_is_named_for_a_database_gets_no_spot(open_cluster):
    text = eksctl(
        group("db", "r6a.xlarge", 2), group("x", "r6a.xlarge", 2, labels={"role": "redis"})
    )
    assert not [name for name in list_candidate_ids(open_cluster(text)) if "spot" in name]


def test_no_node_is_removed_without_the_pods(open_cluster):
    assert not [name for name in list_candidate_ids(open_cluster(PRODUCTION)) if "size" in name]


@pytest.mark.long
def test_only_an_upgrade_ends_extended_support_and_no_diff_skips_a_version(open_cluster):
    cluster = open_cluster(PRODUCTION)
    assert rank(cluster, free=["support-type"], hold=["all"]).rows == ()
    result = advise_savings(cluster, ["extended-support"])
    ((_, reason),) = result.manual
    assert "upgrade --to 1.35" in reason
    assert "1.33" in result.advice.diff
    assert "1.35" not in result.advice.diff
    assert (result.monthly_usd, result.advice.complete) == (0, False)


@pytest.mark.long
def test_the_version_row_is_the_upgrade_step_and_stays_out_of_other_diffs(open_cluster):
    cluster = open_cluster(PRODUCTION.replace("1.32", "1.34"))
    alone = advise_savings(cluster, ["extended-support"])
    assert alone.advice.edits == plan_upgrade(cluster, new_cluster=False).list_edits(0)
    assert alone.monthly_usd == 365
    for selector in ("safe", "extended-support,instance-type:web"):
        assert "1.35" not in advise_savings(cluster, [selector]).advice.diff


@pytest.mark.slow
def test_less_assumed_usage_is_no_saving(open_cluster, context):
    logging = {"clusterLogging": {"enableTypes": ["*"]}}
    cluster = open_cluster(eksctl(group("web", "m5.2xlarge", 30), cloudWatch=logging))
    assert not {"logs", "endpoints:s3"} & get_amounts(rank(cluster)).keys()
    measured = {"workload.log_gb_month": 5_000, "observability.logging": "cloudwatch"}
    now = context.evaluate(apply_changes(cluster.design, measured))
    (logs,) = (each for each in list_candidates(now, bundled()) if each.id == "logs")
    saving = build_saving(Assessor(now, bundled(), context.evaluate), logs)
    assert saving.monthly_usd > Decimal(100)
    assert saving.risk is Risk.TRADE_OFF


@pytest.mark.slow
def test_a_group_that_pods_select_by_name_is_not_renamed(open_cluster):
    selector = {"eks.amazonaws.com/nodegroup": "web"}
    pods = manifests(workload("web", 6, "1", "1Gi", selector=selector))
    cluster = open_cluster(eksctl(group("web", "m5.2xlarge", 3)), pods)
    ((_, reason),) = advise_savings(cluster, ["instance-type:web"]).manual
    assert 'select it by its name "web"' in reason


def test_savings_that_exclude_each_other_are_rejected(open_cluster):
    cluster = open_cluster(eksctl(group("web", "m5.2xlarge", 3)))
    with pytest.raises(AdvisorError, match="Cannot combine instance-type:web and graviton:web"):
        advise_savings(cluster, ["instance-type:web,graviton:web"])


@pytest.mark.long
def test_small_groups_share_a_row_and_can_still_be_chosen_alone(open_cluster, monkeypatch):
    monkeypatch.setattr("advisor.savings.ranking._MAX_ROWS_PER_KIND", 2)
    cluster = open_cluster(eksctl(*(group(f"g{n}", "m5.xlarge", 6 - n) for n in range(4))))
    ranked = rank(cluster, free=["machines"], hold=["all"])
    assert [row.id for row in ranked.listed[:2]] == ["instance-type:g1+2", "instance-type:g0"]
    diff = advise_savings(cluster, ["instance-type:g3"]).advice.diff
    assert diff.count("m6a.xlarge") == 1


@pytest.mark.parametrize(
    "fields",
    [
        {"capacityReservation": {"capacityReservationTarget": {"capacityReservationID": "cr-1"}}},
        {"instanceType": None, "launchTemplate": {"id": "lt-0123456789abcdef0"}},
        {"instanceType": None, "instanceSelector": {"vCPUs": 16}},
    ],
    ids=["reserved capacity", "type in a launch template", "type from a selector"],
)
def test_a_group_whose_type_is_fixed_or_unknown_gets_no_row(open_cluster, fields):
    text = eksctl(group("web", "m5.large", 6), group("api", "m5.large", 3, 4) | fields)
    cluster = open_cluster(text.replace("  instanceType: null\n", ""))
    candidates = list_candidates(cluster.design_evaluation, bundled())
    changed = {path.partition("]")[0] for each in candidates for path in each.values}
    assert {name for name in changed if "pools" in name} == {"nodes.pools[web"}


def list_staging_ids(open_cluster, old, new):
    assert old in STAGING
    text = f'variable "unset" {{}}\n{STAGING.replace(old, new)}'
    return list_candidate_ids(open_cluster(text, name="main.tf"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("old", "new", "dropped"),
    [
        ("iops = 3000", "iops = var.unset", {"volume-type:apps"}),
        ("max_size       = 12", "max_size = 12\ncapacity_type = var.unset", {"spot:apps"}),
        (
            "max_size       = 4",
            'max_size = 4\ncapacity_type = "CAPACITY_BLOCK"',
            {"scale-to-zero:gpu"},
        ),
        (
            "max_size       = 4",
            """max_size = 4
            capacity_reservation_specification = {
              capacity_reservation_target = { capacity_reservation_id = "cr-1" }
            }""",
            {"scale-to-zero:gpu"},
        ),
    ],
)
def test_no_row_rests_on_an_unknown_value_or_on_reserved_capacity(open_cluster, old, new, dropped):
    assert list_staging_ids(open_cluster, old, old) - list_staging_ids(open_cluster, old, new) == (
        dropped
    )


@pytest.mark.slow
def test_no_commitment_covers_an_unknown_minimum(open_cluster):
    text = 'variable "unset" {}\n' + STAGING.replace("min_size       = 9", "min_size = var.unset")
    rows = {row.id: row for row in rank(open_cluster(text, name="main.tf")).rows}
    assert list(rows["commitment"].candidate.values) == ["nodes.pools[gpu].purchase"]


@pytest.mark.slow
def test_the_endpoint_of_a_privatelink_service_stays(open_cluster):
    service = "com.amazonaws.vpce.eu-west-1.vpce-svc-0123456789abcdef0"
    text = f"""{STAGING}
    resource "aws_vpc_endpoint" "vendor" {{
      vpc_id            = module.vpc.vpc_id
      service_name      = "{service}"
      vpc_endpoint_type = "Interface"
    }}"""
    rows = {row.id: row for row in rank(open_cluster(text, name="main.tf")).rows}
    (kept,) = rows["endpoints:interface"].candidate.values["network.endpoints"]
    assert service.endswith(kept)
    assert round(rows["endpoints:interface"].monthly_usd) == 96


@pytest.mark.slow(except_first=True)
@pytest.mark.parametrize(
    ("old", "new", "dropped"),
    [
        ("machineType: m4.2xlarge", "machineType: m5.large", "control-plane"),
        ("volumeIops: 1000", "volumeIops: 500", "volume-type:etcd.data"),
    ],
)
def test_a_row_does_not_level_control_plane_nodes_that_differ(open_cluster, old, new, dropped):
    uniform = list_candidate_ids(open_cluster(kops()))
    assert uniform - list_candidate_ids(open_cluster(kops().replace(old, new, 1))) == {dropped}


@pytest.mark.long
def test_a_diff_has_all_of_its_row_or_there_is_none(open_cluster):
    shared = STAGING.replace('["m5.xlarge"]', "[var.type]").replace('["g4dn.xlarge"]', "[var.type]")
    text = f'variable "type" {{ default = "m5.xlarge" }}\n{shared}'
    source = list_savings(open_cluster(text, name="main.tf")).sources["spot:apps"]
    assert 'cannot edit "Instance types"' in source.no_diff_reason
    assert "instance_types" in text.splitlines()[source.line - 1]


@pytest.mark.slow
def test_windows_nodes_do_not_keep_the_addons_running(open_cluster):
    windows = group("win", "m6a.xlarge", 3, amiFamily="WindowsServer2022CoreContainer")
    cluster = open_cluster(eksctl(group("web", "m6a.xlarge", 3), windows))
    risks = {row.id: row.losses[0].label for row in rank(cluster).rows if row.losses}
    assert (risks["spot:web"], risks["spot:win"]) == ("add-ons on Spot", "interruptions")


@pytest.mark.slow
def test_spot_in_an_auto_scaling_group_names_the_handler_that_its_diff_lacks(open_cluster):
    cluster = open_cluster(eksctl(nodeGroups=[group("web", "m6a.xlarge", 6)]))
    (row,) = advise_savings(cluster, ["spot:web"]).written
    assert "Node Termination Handler" in row.candidate.confirm[-1]


@pytest.mark.slow
def test_measured_control_plane_logs_get_a_row_that_keeps_the_audit_trail(open_cluster, context):
    logging = {"clusterLogging": {"enableTypes": ["*"]}}
    design = open_cluster(eksctl(group("web", "m6a.large", 3), cloudWatch=logging)).design
    volumes = {"audit": 500, "controllerManager": 40, "scheduler": 20}
    measured = {f"logs.control_plane_gb.{name}": gb for name, gb in volumes.items()}
    savings = []
    for each in (design, apply_changes(design, {"assumptions.cost": measured})):
        now = context.evaluate(each)
        (logs,) = (c for c in list_candidates(now, bundled()) if c.id == "logs:control-plane")
        savings.append(build_saving(Assessor(now, bundled(), context.evaluate), logs))
    assumed, saving = savings
    assert assumed is None
    assert saving.candidate.values == {"control_plane.logs": ["api", "audit", "authenticator"]}
    assert 30 <= saving.monthly_usd < 35, "60 GB at $0.50, and their storage"
    assert (saving.risk, saving.assessment.added_findings) == (Risk.TRADE_OFF, ())


@pytest.mark.slow
def test_fewer_nodes_get_a_diff_although_the_import_then_assumes_other_pods(open_cluster):
    pods = manifests(workload("web", 6, "1", "2Gi"))
    cluster = open_cluster(eksctl(group("web", "m6a.2xlarge", 40)), pods)
    result = advise_savings(cluster, ["right-size:web"])
    assert result.manual == ()
    assert "+  desiredCapacity: 3" in result.advice.diff


@pytest.mark.long
def test_a_database_group_without_its_pods_is_not_taken_for_empty(open_cluster):
    text = eksctl(group("web", "m6a.2xlarge", 12), group("kafka", "r6a.2xlarge", 6))
    web = workload("web", 10, "1", "2Gi")
    rows = {row.id: row for row in rank(open_cluster(text, manifests(web))).rows}
    assert "right-size:kafka" not in rows
    assert "uses the capacity of kafka" in rows["right-size:web"].confirm[-1]
    broker = workload("broker", 3, "1", "2Gi", kind="StatefulSet")
    rows = {row.id: row for row in rank(open_cluster(text, manifests(web, broker))).rows}
    assert "kafka" not in " ".join(rows["right-size:web"].confirm)
    assert "right-size:kafka" in rows


@pytest.mark.slow
def test_a_large_gp2_volume_keeps_its_throughput(open_cluster):
    cluster = open_cluster(eksctl(group("web", "m6a.large", 3, volumeType="gp2", volumeSize=500)))
    result = advise_savings(cluster, ["volume-type:web"])
    assert result.total.risk is Risk.ROLLOUT
    assert "volumeThroughput: 250" in result.advice.diff
    assert result.monthly_usd == 3 * (500 * Decimal("0.02") - 125 * Decimal("0.04"))


@pytest.mark.long
def test_rows_that_need_a_measurement_or_an_upgrade_plan_are_not_safe(open_cluster):
    rows = {row.id: row for row in rank(open_cluster(STAGING, name="main.tf")).rows}
    rows |= {row.id: row for row in rank(open_cluster(kops(), manifests(WEB))).rows}
    names = ("endpoints:interface", "extended-support", "control-plane", "right-size:nodes")
    kinds = ("traffic", "version", "capacity", "capacity")
    for name, kind in zip(names, kinds, strict=True):
        assert kind in {loss.kind for loss in rows[name].losses}, name


@pytest.mark.long
def test_a_desired_size_that_terraform_ignores_saves_nothing_by_itself(open_cluster):
    text = STAGING.replace("min_size       = 9", "min_size       = 2")
    cluster = open_cluster(text, manifests(workload("web", 4, "1", "1Gi")), name="main.tf")
    result = advise_savings(cluster, ["right-size:apps"])
    assert (result.monthly_usd, list(result.unscaled_groups)) == (0, ["apps"])
    assert result.total.monthly_usd > 0
