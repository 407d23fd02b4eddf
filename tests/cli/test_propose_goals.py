"""``propose`` and ``ask`` take each need as a goal, and say when they cannot meet one."""

import json
import re

import pytest
import yaml

from advisor.store.designs import DesignStore

pytestmark = pytest.mark.slow


def propose(run, *arguments):
    result = run("propose", "--format", "json", *arguments)
    document = json.loads(result.out)
    return result.code, document, [yaml.safe_load(p["design"]) for p in document["proposals"]]


@pytest.mark.long
@pytest.mark.parametrize(
    ("arguments", "level"),
    [
        ((), "normal"),
        (("--environment", "staging"), "wait"),
        (("--survive-zone",), "peak"),
        (("--survive", "zone"), "peak"),
        (("--environment", "development", "--zone-capacity", "normal"), "normal"),
    ],
)
def test_every_proposal_stores_the_same_capacity_level(run, arguments, level):
    _, _, designs = propose(run, "--pods", "20", *arguments)
    assert {design["goals"]["capacity_after_zone_loss"] for design in designs} == {level}


@pytest.mark.parametrize(
    "arguments",
    [
        ("--no-survive-zone", "--zone-capacity", "peak"),
        ("--no-survive-zone", "--survive", "zone"),
        ("--control-plane-access", "--tool", "eksctl"),
    ],
)
def test_contradictory_goals_are_both_named(run, arguments):
    result = run("propose", *arguments)
    assert result.code == 2
    assert arguments[0] in result.err
    assert " ".join(arguments[1:]) in " ".join(result.err.split())


def test_cloudformation_with_control_plane_access_is_a_self_managed_stack(run):
    code, _, designs = propose(
        run, "--pods", "20", "--control-plane-access", "--tool", "cloudformation"
    )
    platforms = {
        (d["provisioner"]["tool"], d["control_plane"].get("managed", False)) for d in designs
    }
    assert (code, platforms) == (0, {("cloudformation", False)})


@pytest.mark.long
@pytest.mark.parametrize("goal", [("--survive", "region"), ("--availability", "99.99")])
def test_a_goal_that_one_region_cannot_meet_gets_a_warm_standby(run, goal):
    code, _, designs = propose(run, "--pods", "20", *goal)
    assert (code, {design["regions"]["mode"] for design in designs}) == (0, {"warm-standby"})


@pytest.mark.long
def test_a_small_development_budget_says_what_it_gives_up(run):
    arguments = ("--environment", "development", "--pods", "10", "--region", "us-east-1")
    result = run("propose", *arguments, "--budget", "168")
    text = " ".join(result.out.split())
    assert result.code == 0
    assert (
        "avoids NAT charges with public nodes and runs a small self-managed control plane" in text
    )
    assert "Backups are copied" not in text


@pytest.mark.long
def test_each_title_is_saved_even_if_one_design_has_several(run):
    assert run("propose", "--pods", "20", "--no-spot", "-o", "shop").code == 0
    for title in ("recommended", "cheapest", "safest", "least-work", "runner-up"):
        assert run("cost", f"shop-{title}").code == 0


@pytest.mark.long
def test_few_addresses_lead_to_pod_subnets_and_name_ipv6(run, home):
    answers = ("pods=1500", "cpu-requests=300", "memory-requests=900", "vpc-range=10.20.0.0/22")
    options = (word for answer in answers for word in ("--answer", answer))
    result = run("ask", "eks-standard", "--name", "small", *options, "--recommended")
    network = DesignStore(home).load("small").design.network
    assert (network.cni, network.ip_family, network.vpc_cidr) == (
        "amazonvpc",
        "ipv4",
        "10.20.0.0/22",
    )
    assert (network.pod_vpc_cidr, network.custom_networking) == ("100.64.0.0/16", True)
    assert "IPv6" in result.out


@pytest.mark.long
def test_ask_saves_an_answer_that_misses_a_goal_and_says_so(run):
    result = run(
        "ask", "eks-private", "--name", "open", "--answer", "nat=per-zone", "--recommended"
    )
    assert result.code == 0
    assert "Isolated network: missed (the nodes have a route to the internet)" in result.err
    assert "GOAL-009" in run("check", "open").out


@pytest.mark.long
def test_no_other_design_of_an_isolated_cluster_has_a_nat_gateway(run):
    document = json.loads(run("explore", "eks-private", "--format", "json").out)
    text = json.dumps(document)
    assert "nodes.pools[workers].instance_types" in text
    assert "network.nat.mode" not in text


@pytest.mark.long
@pytest.mark.parametrize(
    ("arguments", "phrase"),
    [
        (
            ("--availability", "99.99", "--region", "eu-west-2"),
            "and a smaller standby cluster in eu-west-1.",
        ),
        (
            ("--network", "isolated"),
            "VPC endpoints and mirrored images instead of internet egress.",
        ),
        ((), "with 3 AZs, private nodes and 3 NAT gateways."),
    ],
)
def test_the_summary_names_the_decisions_that_the_table_does_not_show(run, arguments, phrase):
    assert phrase in " ".join(run("propose", "--pods", "20", *arguments).out.split())


@pytest.mark.long
@pytest.mark.parametrize(
    ("region", "letters"), [("ap-northeast-1", "acd"), ("ca-central-1", "abd")]
)
def test_a_proposal_uses_the_azs_that_accounts_have(run, region, letters):
    _, _, designs = propose(run, "--pods", "20", "--region", region)
    assert designs[0]["placement"]["zones"] == [region + letter for letter in letters]


@pytest.mark.long
def test_the_largest_pod_is_no_application_with_one_replica(run):
    result = run("propose", "--pods", "10", "--vcpus", "20", "--largest-pod", "2,4Gi")
    assert (result.code, "replica" in result.out) == (0, False)


@pytest.mark.long
@pytest.mark.parametrize(
    ("selector", "requests", "instance_type"),
    [
        ({"node.kubernetes.io/instance-type": "i3.2xlarge"}, {}, "i3.2xlarge"),
        ({"karpenter.k8s.aws/instance-gpu-name": "a10g"}, {"nvidia.com/gpu": 1}, "g5.xlarge"),
    ],
)
def test_pods_get_the_instances_that_they_select(run, tmp_path, selector, requests, instance_type):
    resources = {"requests": {"cpu": "1", "memory": "2Gi", **requests}}
    spec = {"nodeSelector": selector, "containers": [{"name": "app", "resources": resources}]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec}
    (tmp_path / "pod.yaml").write_text(yaml.safe_dump(pod), encoding="utf-8")
    _, _, designs = propose(run, "--load", str(tmp_path / "pod.yaml"), "--region", "us-east-1")
    assert instance_type in {pool["instance_types"][0] for pool in designs[0]["nodes"]["pools"]}


@pytest.mark.long
def test_the_price_gap_and_the_assumptions_come_from_the_estimates(run):
    arguments = ("propose", "--pods", "60", "--region", "us-east-1", "--survive", "region", "-v")
    summary, _, details = " ".join(run(*arguments).out.split()).partition("Also assumed")
    assert "on other Regions. EKS Auto Mode runs 1 node in us-west-2 instead of 3." in summary
    row = r"\$([\d.]+) (?:ask --answer|--zone-capacity|--graviton)"
    first, rest = ([*map(float, re.findall(row, text))] for text in (summary, details))
    assert len(first) == 3
    assert [*first, rest[0]] == sorted([*first, rest[0]], reverse=True)
    assert "The first total omits what your team provides" in details
