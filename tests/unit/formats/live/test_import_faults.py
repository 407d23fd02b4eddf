"""What keeps AWS from being asked, or from showing everything; and that nothing is ever written."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

import pytest

from advisor.catalog import bundled
from advisor.errors import AdvisorError, ExitCode, NotFoundError
from advisor.formats.import_result import ImportedField, ImportResult, ValueOrigin
from advisor.formats.live import LiveCluster, policy, read_live
from advisor.formats.live.client import (
    AwsRetrySettings,
    ClusterUnavailable,
    InvalidAwsResponse,
    NoCredentials,
    NoNetwork,
    NoPermission,
    NotAnEksCluster,
    Throttled,
    UnknownCluster,
)
from advisor.formats.live.policy import (
    ACTIONS,
    INSIGHTS,
    RESOURCE_TYPES,
    get_iam_action,
)
from advisor.model.imported.assumed_fields import is_assumed
from tests.support import aws_services as aws
from tests.support.aws_services import AwsServices, Call, aws_services, of, sign_in
from tests.support.live_clusters import (
    REGION,
    World,
    add_launch_configuration,
    scaling_group,
    template,
)

QUICK = AwsRetrySettings(connect_seconds=2, read_seconds=10, attempts=2, first_attempts=2)
HASTY = replace(QUICK, read_seconds=0.3)
_READS = re.compile(r"(Describe|List)[A-Z]\w+")


@pytest.fixture(scope="module")
def running() -> Iterator[AwsServices]:
    with aws_services() as server:
        yield server


@pytest.fixture
def server(running: AwsServices, monkeypatch: pytest.MonkeyPatch) -> Iterator[AwsServices]:
    sign_in(monkeypatch, running.url)
    World().answer_at(running)
    yield running
    assert running.mistakes == []
    running.heal()


def ask(
    name: str = "shop",
    region: str | None = REGION,
    profile: str | None = None,
    timing: AwsRetrySettings = QUICK,
) -> ImportResult:
    return read_live(LiveCluster(name, region, profile), catalog=bundled(), timing=timing)


def unread(found: ImportResult) -> dict[str, str]:
    return {str(each.value): each.reason for each in found.of(ValueOrigin.UNREADABLE)}


def service(name: str) -> aws.When:
    return lambda call: call.service == name


# Nothing but reading


@pytest.mark.long
def test_every_call_reads_and_is_in_the_policy(server: AwsServices) -> None:
    world = add_launch_configuration(World())
    balancer = {"LoadBalancerName": "old", "VPCId": world.cluster["resourcesVpcConfig"]["vpcId"]}
    world.classic, world.classic_tags = [balancer], {"old": [{"Key": "a", "Value": "b"}]}
    world.profiles = [{"fargateProfileName": "jobs", "selectors": [{"namespace": "jobs"}]}]
    world.answer_at(server)
    ask()
    server.fail(aws.error("ResourceNotFoundException", 404), of("DescribeCluster"))
    with pytest.raises(UnknownCluster):
        ask("shopp")
    asked = server.operations()
    assert all(_READS.fullmatch(operation) for _, operation in asked)
    assert {get_iam_action(*each) for each in asked} == set(ACTIONS) - set(INSIGHTS.actions)


def test_the_policy_allows_reading_alone() -> None:
    document = policy()
    statements = document["Statement"]
    actions = [action for each in statements for action in each["Action"]]
    assert sorted(actions) == sorted(ACTIONS)
    assert {each["Effect"] for each in statements} == {"Allow"}
    assert all(_READS.fullmatch(action.partition(":")[2]) for action in actions)


# Nothing can be read at all


def refused(server: AwsServices, fault: aws.Fault, kind: type[ClusterUnavailable]) -> str:
    server.fail(fault, of("DescribeCluster"))
    with pytest.raises(kind) as caught:
        ask()
    assert caught.value.exit_code == ExitCode.AWS
    assert "\n" not in caught.value.message
    assert caught.value.hint
    return str(caught.value)


def test_no_permission_names_the_statement(server: AwsServices) -> None:
    text = refused(server, aws.error("AccessDeniedException", 403), NoPermission)
    assert '"Action": ["eks:DescribeCluster"]' in text
    assert "import --policy" in text


@pytest.mark.parametrize(
    "code", ["ExpiredTokenException", "UnrecognizedClientException", "InvalidSignatureException"]
)
def test_credentials_that_are_no_good(server: AwsServices, code: str) -> None:
    text = refused(server, aws.error(code, 403), NoCredentials)
    assert code in text
    assert "aws sso login" in text


def test_a_region_that_is_not_enabled(server: AwsServices) -> None:
    text = refused(server, aws.error("UnrecognizedClientException", 403), NoCredentials)
    assert "also occurs if the Region eu-central-1 is not enabled" in text


def test_no_credentials(server: AwsServices, monkeypatch: pytest.MonkeyPatch) -> None:
    del server
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")
    monkeypatch.delenv("AWS_SECRET_ACCESS_KEY")
    with pytest.raises(NoCredentials, match="Unable to locate credentials"):
        ask()


def test_a_profile_that_is_not_there(server: AwsServices) -> None:
    with pytest.raises(NoCredentials, match="nobody"):
        ask(profile="nobody")
    assert server.calls == []


def test_throttled_even_after_retries(server: AwsServices) -> None:
    text = refused(server, aws.error("ThrottlingException", 429), Throttled)
    assert "few minutes" in text
    assert len(server.calls) == QUICK.first_attempts


@pytest.mark.parametrize(
    "fault",
    [aws.page_of_a_proxy, aws.nothing_said, aws.error("ServerException", 500)],
    ids=["proxy", "nothing", "failed"],
)
def test_an_answer_that_is_none(server: AwsServices, fault: aws.Fault) -> None:
    refused(server, fault, InvalidAwsResponse)


@pytest.mark.slow
def test_a_connection_that_is_cut(server: AwsServices) -> None:
    assert "HTTPS_PROXY" in refused(server, aws.reset, NoNetwork)


@pytest.mark.slow
def test_no_answer_in_time(server: AwsServices) -> None:
    server.fail(aws.slow, of("DescribeCluster"))
    with pytest.raises(NoNetwork, match=r"[Tt]imed? ?out"):
        ask(timing=replace(HASTY, first_attempts=1))


def test_no_network(server: AwsServices, monkeypatch: pytest.MonkeyPatch) -> None:
    del server
    monkeypatch.setenv("AWS_ENDPOINT_URL", "http://127.0.0.1:9")
    with pytest.raises(NoNetwork, match=r"127\.0\.0\.1:9"):
        ask()


# The wrong question


def test_an_unknown_cluster_with_near_names(server: AwsServices) -> None:
    server.fail(aws.error("ResourceNotFoundException", 404), of("DescribeCluster"))
    with pytest.raises(UnknownCluster) as caught:
        ask("shop-stagin")
    assert caught.value.exit_code == ExitCode.USAGE
    assert 'no EKS cluster "shop-stagin" in eu-central-1' in caught.value.message
    assert "shop-staging" in caught.value.hint


def test_an_unknown_cluster_unlike_any(server: AwsServices) -> None:
    server.fail(aws.error("ResourceNotFoundException", 404), of("DescribeCluster"))
    with pytest.raises(UnknownCluster) as caught:
        ask("zzzz")
    assert "Clusters in this Region: shop, shop-staging, billing" in caught.value.hint


def test_an_unknown_cluster_in_a_region_without_any(server: AwsServices) -> None:
    server.answers["eks", "ListClusters"] = {"clusters": []}
    server.fail(aws.error("ResourceNotFoundException", 404), of("DescribeCluster"))
    with pytest.raises(UnknownCluster) as caught:
        ask()
    assert "Check --region" in caught.value.hint


def test_an_unknown_cluster_where_listing_is_denied(server: AwsServices) -> None:
    server.fail(aws.error("ResourceNotFoundException", 404), of("DescribeCluster"))
    server.fail(aws.error("AccessDeniedException", 403), of("ListClusters"))
    with pytest.raises(UnknownCluster) as caught:
        ask()
    assert "eks:ListClusters" in caught.value.hint


def test_a_region_that_is_none(server: AwsServices) -> None:
    with pytest.raises(NotFoundError, match="eu-centrl-1") as caught:
        ask(region="eu-centrl-1")
    assert "eu-central-1" in caught.value.hint
    assert server.calls == []


def test_no_region_at_all(server: AwsServices) -> None:
    with pytest.raises(AdvisorError, match="no AWS Region is set") as caught:
        ask(region=None)
    assert "--region" in caught.value.hint
    assert server.calls == []


@pytest.mark.long
def test_the_region_of_the_environment(
    server: AwsServices, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("AWS_DEFAULT_REGION", REGION)
    assert ask(region=None).design.placement.region == REGION
    assert {call.region for call in server.calls if call.service != "iam"} == {REGION}


def test_a_cluster_that_is_only_connected(server: AwsServices) -> None:
    world = World()
    world.cluster = {"name": "shop", "connectorConfig": {"provider": "GKE"}, "status": "ACTIVE"}
    world.answer_at(server)
    with pytest.raises(NotAnEksCluster, match="runs elsewhere"):
        ask()


@pytest.mark.long
@pytest.mark.parametrize("lacks_routes", [False, True])
def test_endpoints_count_where_they_are_connected(server: AwsServices, lacks_routes: bool) -> None:
    world = World()
    world.endpoints, world.endpoints_lack_routes = ["s3", "ec2"], lacks_routes
    world.answer_at(server)
    declared = ask().design.origin.declared
    assert [each.service for each in declared.disconnected_endpoints] == ["s3"] * lacks_routes
    assert declared.unverified_endpoints == ("ec2",)  # security groups are not read
    assert declared.unrouted_nat_gateways == ()


# Parts that cannot be read

GUESSED_PRICES = {
    "subnet": ["[web].public_ip", "[legacy].public_ip"],
    "launchTemplate": ["[web].root.type"],
    "launchConfiguration": [
        "[legacy].root.type",
        "[legacy].root.size_gib",
        "[legacy].spot_percent",
    ],
}


@pytest.mark.long
@pytest.mark.parametrize("key", [key for key in RESOURCE_TYPES if key != "cluster"])
def test_every_part_may_be_denied(server: AwsServices, key: str) -> None:
    part = RESOURCE_TYPES[key]
    names = {action.partition(":")[2] for action in part.actions}
    services = {action.partition(":")[0] for action in part.actions}

    def mine(call: Call) -> bool:
        known = get_iam_action(call.service, call.operation).partition(":")[0]
        return call.operation in names and known in services

    add_launch_configuration(World()).answer_at(server)
    server.fail(aws.error("AccessDenied", 403), mine)
    found = ask()
    assert list(unread(found)) == [part.title]
    gap, *guesses = found.design.origin.gaps
    guessed = [f"nodes.pools{field}" for field in GUESSED_PRICES.get(key, [])]
    assert [(guess.fields, guess.remedy) for guess in guesses] == [
        ((path,), f"Set {path} in a saved design.") for path in guessed
    ]
    assert re.match(r"AWS returned AccessDenied for \w+:\w+, so ", gap.reason)
    assert gap.remedy.startswith("Add the IAM statement")
    assert all(f'"{action}"' in gap.remedy for action in part.actions)
    assert gap.omits_cost is (part.is_billed and not part.substitute)
    assert found.design.name == "shop"


@pytest.mark.slow
def test_ec2_refuses_in_its_own_words(server: AwsServices) -> None:
    server.fail(aws.error("UnauthorizedOperation", 403), service("ec2"))
    found = ask()
    missing = unread(found)
    assert missing["subnets"].startswith(
        "AWS returned UnauthorizedOperation for ec2:DescribeSubnets"
    )
    assert len(missing) == 7
    assert found.design.placement.zones == tuple(f"{REGION}{letter}" for letter in "abc")
    (zones,) = [each for each in found.readings if each.path == "placement.zones"]
    assert (zones.how, zones.reason) == (ValueOrigin.ASSUMED, "could not read subnets from AWS")
    assert found.design.network.subnets == ()
    assert [pool.name for pool in found.design.nodes.pools] == ["web"]


@pytest.mark.long
def test_the_cluster_alone(server: AwsServices) -> None:
    """The least that gives a design: the permission to describe the cluster."""
    server.fail(aws.error("AccessDenied", 403), lambda call: call.operation != "DescribeCluster")
    found = ask()
    untouched = {
        "cluster",
        "launchTemplate",
        "launchConfiguration",
    }  # no group, no template to ask about
    assert set(unread(found)) == {
        part.title for key, part in RESOURCE_TYPES.items() if key not in untouched
    }
    assert found.design.kubernetes.version == "1.35"
    assert found.design.nodes.pools == ()


@pytest.mark.long
def test_without_node_groups_their_auto_scaling_groups_tell(server: AwsServices) -> None:
    server.fail(aws.error("AccessDeniedException", 403), of("ListNodegroups"))
    server.answers["ec2", "DescribeLaunchTemplateVersions"] = {
        "LaunchTemplateVersions": [{"LaunchTemplateData": template(InstanceType="m7g.large")}]
    }
    (pool,) = ask().design.nodes.pools
    assert (pool.name, pool.kind, pool.instance_types) == (
        "web",
        "managed-node-group",
        ("m7g.large",),
    )
    assert (pool.min, pool.desired, pool.max) == (3, 4, 9)


@pytest.mark.slow
def test_unknown_instance_type_is_assumed_and_is_a_gap(server: AwsServices) -> None:
    world = World(node_groups=[])
    world.scaling_groups = [scaling_group("own", None)]
    world.answer_at(server)
    server.fail(aws.error("UnauthorizedOperation", 403), of("DescribeLaunchTemplateVersions"))
    found = ask()
    (each,) = [each for each in found.readings if each.path.endswith("instance_types")]
    assert (each.how, each.value) == (ValueOrigin.ASSUMED, ["t3.medium"])
    (gap,) = [g for g in found.design.origin.gaps if "nodes.pools[own].instance_types" in g.fields]
    assert (gap.fields, gap.omits_cost) == (("nodes.pools[own].instance_types",), True)


@pytest.mark.slow
def test_nodes_that_could_not_be_read_make_the_cost_a_lower_bound(server: AwsServices) -> None:
    server.fail(aws.error("AccessDenied", 403), of("ListNodegroups"))
    server.fail(aws.error("Throttling", 400), service("autoscaling"))
    origin = ask().design.origin
    assert [gap.omits_cost for gap in origin.gaps] == [True, True]
    assert "nodes.pools" in origin.assumed


@pytest.mark.long
def test_addons_that_could_not_be_read_are_assumed(server: AwsServices) -> None:
    server.fail(aws.error("AccessDenied", 403), of("ListAddons"))
    design = ask().design
    assert (design.network.cni, design.addons.cert_manager) == ("amazonvpc", False)
    for path in ("network.cni", "addons.cert_manager", "storage.ebs_csi", "network.kube_proxy"):
        assert is_assumed(design.origin.assumed, path)


@pytest.mark.slow
def test_without_route_tables_tags_tell(server: AwsServices) -> None:
    server.fail(aws.error("UnauthorizedOperation", 403), of("DescribeRouteTables"))
    design = ask().design
    assert [each.role.value for each in design.network.subnets].count("public") == 3
    assert design.network.nat.mode == "per-zone"  # as many as there are


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fault", "words"),
    [
        (aws.error("Throttling", 400), "AWS throttled the request"),
        (aws.error("InternalError", 500), "AWS returned an invalid response"),
        (aws.reset, "AWS did not respond"),
        (aws.page_of_a_proxy, "AWS returned an invalid response"),
    ],
    ids=["throttled", "failed", "cut", "proxy"],
)
def test_a_service_that_fails_is_left_out(
    server: AwsServices, fault: aws.Fault, words: str
) -> None:
    server.fail(fault, service("autoscaling"))
    found = ask()
    (reason,) = unread(found).values()
    assert words in reason
    assert (
        "self-managed node groups and the Auto Scaling settings of managed node groups "
        "are not detected" in reason
    )


@pytest.mark.slow
def test_a_slow_service_is_left_out(server: AwsServices) -> None:
    server.fail(aws.slow, service("logs"))
    found = ask(timing=HASTY)
    assert list(unread(found)) == ["log groups"]


@pytest.mark.slow
def test_a_token_that_expires_on_the_way_ends_it(server: AwsServices) -> None:
    server.fail(aws.error("ExpiredToken", 403), of("DescribeSubnets"))
    with pytest.raises(NoCredentials, match="ExpiredToken"):
        ask()


@pytest.mark.slow
def test_a_group_that_is_deleted_meanwhile(server: AwsServices) -> None:
    server.fail(aws.error("ResourceNotFoundException", 404), of("DescribeNodegroup"))
    found = ask()
    assert unread(found) == {}
    assert found.design.nodes.pools == ()


@pytest.mark.long
def test_a_load_balancer_that_is_deleted_meanwhile(server: AwsServices) -> None:
    before = ask().design.load_balancing
    gone = "arn:aws:elasticloadbalancing:eu-central-1:111122223333:loadbalancer/net/gone/0a1"
    listed = server.answers["elbv2", "DescribeLoadBalancers"]
    assert isinstance(listed, dict)
    other = {**listed["LoadBalancers"][0], "LoadBalancerName": "gone", "LoadBalancerArn": gone}
    server.answers["elbv2", "DescribeLoadBalancers"] = {
        "LoadBalancers": [other, *listed["LoadBalancers"]]
    }
    server.fail(
        aws.error("LoadBalancerNotFound"),
        lambda call: call.operation == "DescribeTags" and gone in call.asked.values(),
    )
    found = ask()
    assert unread(found) == {}
    assert found.design.load_balancing == before


@pytest.mark.long
def test_throttling_that_passes_is_waited_for(server: AwsServices) -> None:
    first = iter([True])
    server.fail(aws.error("ThrottlingException", 429), lambda _: next(first, False))
    assert unread(ask()) == {}


@pytest.mark.slow
def test_what_is_asked_is_told(server: AwsServices) -> None:
    del server
    told: list[str] = []
    read_live(LiveCluster("shop", REGION), catalog=bundled(), tell=told.append, timing=QUICK)
    assert told == [part.title for part in RESOURCE_TYPES.values()]


@pytest.mark.slow
def test_ctrl_c_goes_through(server: AwsServices) -> None:
    del server

    def tell(about: str) -> None:
        if about == "subnets":
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        read_live(LiveCluster("shop", REGION), catalog=bundled(), tell=tell, timing=QUICK)


@pytest.mark.slow
def test_readings_of_unread_parts_have_no_field(server: AwsServices) -> None:
    server.fail(aws.error("AccessDenied", 403), service("iam"))
    (each,) = ask().of(ValueOrigin.UNREADABLE)
    assert isinstance(each, ImportedField)
    assert (each.path, each.place, each.mark) == ("", (0, "oidcProvider"), None)
