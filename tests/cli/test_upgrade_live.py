"""`upgrade --live` prints AWS CLI commands that upgrade what runs, under its names in AWS."""

import json

import pytest

from tests.support.aws_services import aws_services, error, of, sign_in
from tests.support.live_clusters import (
    REGION,
    World,
    addon,
    answer_insights,
    node_group,
    role,
    scaling_group,
    template,
)
from tests.support.step_scripts import find_scripts, read_scripts
from tests.support.tool_models.bash import run_in_shell
from tests.support.tool_models.eks import EksCluster, NodeGroup
from tests.support.tool_models.shell import parse_minor


@pytest.fixture
def plan(run, monkeypatch):
    def plan_world(world, *options):
        with aws_services() as server:
            sign_in(monkeypatch, server.url)
            world.answer_at(server)
            answer_insights(server)
            return run("upgrade", "--live", "eks:shop", "--region", REGION, *options)

    return plan_world


@pytest.mark.long
def test_commands_upgrade_the_running_cluster(plan):
    world = World(node_groups=[node_group("Web_1"), node_group("behind", version="1.33")])
    world.addons[3] = addon("aws-ebs-csi-driver", "v1.50.1", serviceAccountRoleArn=role("ebs"))
    data = json.loads(plan(world, "--to", "1.37", "--format", "json").out)
    groups = {
        each["nodegroupName"]: NodeGroup(parse_minor(each["version"])) for each in world.node_groups
    }
    cluster = EksCluster(
        "shop", REGION, 35, groups, {each["addonName"]: 35 for each in world.addons}
    )
    cluster.addon_roles["aws-ebs-csi-driver"] = role("ebs")
    replay(data, cluster)
    assert set(cluster.list_versions().values()) == {37}
    assert data["insights"][0]["status"] == "ERROR"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("version", "has_old", "skipped"),
    [
        ("1.32", "true", []),
        ("1.33", "true", ["update-cluster-version"]),
        ("1.33", "false", ["update-cluster-version", "describe-nodegroup"]),
    ],
)
def test_a_repeated_script_skips_what_would_fail(plan, version, has_old, skipped):
    world = World(node_groups=[node_group("web", version="1.32", amiType="AL2_x86_64")])
    world.cluster["version"], world.addons = "1.32", []
    (script,) = find_scripts(plan(world, "--to", "1.33", "-v").out)
    answers = {"describe-cluster": version, "list-nodegroups": has_old}
    done = run_in_shell(lambda words: answers.get(words[2], "Successful"), [f"bash {script}"])
    calls = ("update-cluster-version", "describe-nodegroup")
    assert [call for call in calls if not done.find(call)] == skipped


def replay(data, cluster):
    for step in data["steps"]:
        done = run_in_shell(cluster.execute, step["commands"])
        assert done.code == 0, done.output
        cluster.check_skew(set())


@pytest.mark.slow
@pytest.mark.needs("jq")
@pytest.mark.parametrize("control_plane", [32, 33])
def test_amazon_linux_2_group_is_replaced_and_the_vpc_cni_skips_no_release(plan, control_plane):
    world = World(node_groups=[node_group("web", version="1.32", amiType="AL2_x86_64")])
    world.cluster["version"] = f"1.{control_plane}"
    world.addons = [addon("vpc-cni", "v1.20.1")]
    done = plan(world, "--to", "1.34", "--format", "json")
    groups = {"web": NodeGroup(32, al2=True)}
    cluster = EksCluster("shop", REGION, control_plane, groups, {"vpc-cni": control_plane})
    replay(json.loads(done.out), cluster)
    assert (done.code, cluster.groups) == (0, {"web-al2023": NodeGroup(34)})
    assert cluster.vpc_cni_releases[:3] == [21, 22, 23]


@pytest.mark.long
def test_self_managed_group_gets_a_launch_template_version_and_a_refresh(plan):
    world = World()
    world.scaling_groups.append(scaling_group("Edge-Nodes", None))
    world.templates["lt-Edge-Nodes"] = template(ImageId="ami-0123456789abcdef0")
    out = plan(world, "--to", "1.36", "-v").out
    assert out.index("Self-managed node group Edge-Nodes") < out.index("What the steps upgrade")
    out += read_scripts(out)
    assert "--launch-template-id lt-Edge-Nodes --source-version 1 " in out
    assert 'LaunchTemplateId=lt-Edge-Nodes,Version="$TEMPLATE_VERSION"' in out
    assert "start-instance-refresh --auto-scaling-group-name Edge-Nodes" in out
    assert 'ImageId="${AMI_EDGE_NODES_1_36:?' in out
    assert "--in-place" not in out
    assert "no source file to edit" in plan(world, "--step", "1").err


@pytest.mark.slow
def test_unread_addons_are_not_called_missing(run, monkeypatch):
    with aws_services() as server:
        World().answer_at(server)
        server.fail(error("AccessDeniedException", 403), of("ListAddons"))
        sign_in(monkeypatch, server.url)
        text = " ".join(run("upgrade", "--live", "eks:shop", "--region", REGION).out.split())
    assert "Not read: add-ons" in text
    assert [
        word for word in ("Add it as an EKS add-on", "cilium", "cert-manager") if word in text
    ] == []
